/*-------------------------------------------------------------------------
 *
 * won_columns.h
 *	  Sending a column's values again, after this node's migration has won a conflict about it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_WON_COLUMNS_H
#define CVG_SCHEMA_NOTES_WON_COLUMNS_H

#include "node/compat.h"

#include "schema/notes/note_kinds.h"

/*
 * Handle the note that ends another node's migration: write all values of the columns again about
 * which that migration has lost a conflict here.  Always returns NULL.
 */
extern const char *cvg_migration_arrived(const CvgNote *note);

#endif							/* CVG_SCHEMA_NOTES_WON_COLUMNS_H */
