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
 * Ask all other nodes to send their rows of a table or partition again.  A node that lacks the
 * partition sends the whole table.
 *
 * Call this when an unreplicated table is replicated again, or a partition is attached again after
 * it was written to.  Other nodes' writes were skipped meanwhile, and the rows have new row states
 * here that do not include those writes.  Returns false, and does nothing, if this session acts
 * as a replica.
 */
extern bool cvg_note_replicated_again(Oid relid);

/*
 * Lock a table against writers, and have all its rows logged again once the rest of the current
 * remote transaction has been applied.
 */
extern void cvg_send_rows_again(Oid relid);

/*
 * Return up to where a peer with these horizons surely has the writes to a table.  If this is a
 * branch of which an office has skipped changes to it, that leaves out our own replica ids.
 */
extern CvgSlice cvg_horizons_less_skipped(Oid relid, CvgSlice horizons);

/* Handle another node's request to send the rows of a table again.  Always returns NULL. */
extern const char *cvg_replicated_again_arrived(const CvgNote *note);

#endif							/* CVG_SCHEMA_NOTES_REPLICATED_AGAIN_H */
