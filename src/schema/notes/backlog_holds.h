/*-------------------------------------------------------------------------
 *
 * backlog_holds.h
 *	  Stopping the writers of a new table until a change of its key has arrived.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_BACKLOG_HOLDS_H
#define CVG_SCHEMA_NOTES_BACKLOG_HOLDS_H

#include "node/compat.h"

#include "core/base/buf.h"

/*
 * Give a table a backlog hold, if its key may change later in the backlog.  Call after applying the
 * command by which the node with this replica id has created it, at "stamp", in our absence.
 */
extern void cvg_backlog_hold_begin(Oid rootid, const char *replica_id, CvgStamp stamp);

/* End a table's backlog hold, if the key barrier with this timestamp was its last. */
extern void cvg_backlog_hold_pass(Oid rootid, CvgStamp barrier);

/* Append this node's answer to the question CVG_ASK_BARRIERS. */
extern void cvg_put_barriers_answer(CvgBuf *out);

#endif							/* CVG_SCHEMA_NOTES_BACKLOG_HOLDS_H */
