/*-------------------------------------------------------------------------
 *
 * table_options.h
 *	  Changing how a table is replicated, or that it is, on all nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_TABLE_OPTIONS_H
#define CVG_REPLICATE_TABLE_OPTIONS_H

#include "node/compat.h"

#include "schema/notes/note_kinds.h"

/* CvgNoteHandlers: another node has called set_table_options(), or make_local(). */
extern const char *cvg_options_arrived(const CvgNote *note);
extern const char *cvg_made_local_arrived(const CvgNote *note);

#endif							/* CVG_REPLICATE_TABLE_OPTIONS_H */
