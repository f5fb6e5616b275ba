/*-------------------------------------------------------------------------
 *
 * replicated_again.h
 *	  Asking all nodes to send the rows of a table again.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_REPLICATED_AGAIN_H
#define CVG_SCHEMA_NOTES_REPLICATED_AGAIN_H

#include "node/compat.h"

#include "schema/notes/note_kinds.h"

/*
 * Announce that an unreplicated table is replicated again, or that a partition is back after being
 * written to separately.  Other nodes' writes to it were skipped meanwhile, and its rows have new
 * states here that know nothing of theirs.  So all nodes are asked to send their rows again
 * (storage/table/relog.h); a node without that partition sends the whole table.  Returns false, and
 * does nothing, while there are older members.
 */
extern bool cvg_note_replicated_again(Oid relid);

/* Ask for the same because changes used a former key; once for each writer and definition. */
extern void cvg_note_changes_skipped(Oid relid, CvgSlice writer, uint64 descriptor);

/* Send the rows of a table again, after the rest of the entry that is being applied. */
extern void cvg_send_rows_again(Oid relid);

/* A CvgNoteHandler. */
extern const char *cvg_replicated_again_arrived(const CvgNote *note);

#endif							/* CVG_SCHEMA_NOTES_REPLICATED_AGAIN_H */
