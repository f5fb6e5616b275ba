/*-------------------------------------------------------------------------
 *
 * table_options.h
 *	  Changing the options of a replicated table, or making it local, on all nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_TABLE_OPTIONS_H
#define CVG_REPLICATE_TABLE_OPTIONS_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "schema/notes/note_kinds.h"

/*
 * Handle the note that another node has called set_table_options(), by giving our table the same
 * options.  Returns NULL, or a message if the options are invalid.
 */
extern const char *cvg_options_arrived(const CvgNote *note);

/* Handle the note that another node has called make_local(), by doing the same.  Returns NULL. */
extern const char *cvg_made_local_arrived(const CvgNote *note);

/* Give a replicated table of the current user other options, on all nodes. */
extern void cvg_table_options_set(Oid relid, CvgGranularity granularity, CvgOnDelete on_delete);

/*
 * Stop the other nodes from writing to a table, and then lock it exclusively.  Returns NULL, or the
 * reason if a node has not complied, or has quarantined rows of the table.  A second call only
 * checks again.  See cvg_raise_key_barrier() for "patient".
 */
extern const char *cvg_stop_all_writers(Oid relid, bool patient);

#endif							/* CVG_REPLICATE_TABLE_OPTIONS_H */
