/*-------------------------------------------------------------------------
 *
 * won_columns.h
 *	  Sending a column's values again, after this node's migration has won a conflict about it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MIGRATION_WON_COLUMNS_H
#define CVG_MIGRATION_WON_COLUMNS_H

#include "compat.h"

#include "migration/note_kinds.h"

/* The CvgNoteHandler of a migration's record. */
extern const char *cvg_migration_arrived(const CvgNote *note);

#endif							/* CVG_MIGRATION_WON_COLUMNS_H */
