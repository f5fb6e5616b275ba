/*-------------------------------------------------------------------------
 *
 * resync.h
 *	  A receiver's part in a resync: catching up by merging a peer's rows (core/copy/resync.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_H
#define CVG_COPY_RESYNC_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "core/stream/links.h"
#include "node/catalog/resyncs.h"
#include "node/peer/conn.h"
#include "node/shmem.h"
#include "node/shmem/peer_slots.h"

/*
 * A receiver's state for resyncs and joins; one per process.  The receiver sets the first five
 * fields after its handshake with the peer.
 */
typedef struct CvgResync
{
	CvgDb	   *db;
	CvgPeerSlot *slot;
	CvgConn    *conn;
	const char *peer;
	const char *replica_id;		/* the peer's */

	MemoryContext mcxt;			/* reset with each look */
	int			looks;			/* how often cvg_resync_tend() has looked at the link */
	int64		looked_at;		/* by cvg_boot_clock() */
	bool		prepared;		/* the functions of a resync are prepared */
	bool		has_spool;		/* "row" is an unfinished resync with this peer */
	bool		running;		/* this receiver is the one that runs a resync */
	uint32		request;		/* the latest call of converge.resync() that this run answers */
	CvgResyncRow row;			/* the row of converge.resyncs, in mcxt */
	CvgSlice	sent_ahead;		/* for a join: the end of the request of copy_rest(); or empty */
} CvgResync;

/* ---- resync.c ---- */

/*
 * Run a resync if one is due, and then return true; the connection cannot be used after that.  Call
 * between an answer and the next request, outside a transaction.  lack and blocks say
 * which entries the receiver is waiting for.  Takes CvgDb.lock.
 */
extern bool cvg_resync_tend(CvgResync *rs, const CvgLack *lack, const CvgBlocks *blocks);

/*
 * Record the error with which the receiver is about to exit, so that the next receiver considers a
 * resync.  The error is already in the peer's slot.  Never fails.  Takes CvgDb.lock.
 */
extern void cvg_resync_failed(CvgResync *rs, const ErrorData *error);

/*
 * Become the receiver that copies rows, if no other does, and return whether it has.  This is for
 * other copies than those of cvg_resync_tend(), and lasts until the process ends.
 */
extern bool cvg_resync_claim(CvgResync *rs);

/*
 * Likewise in any case, or raise an ERROR, and set rs->has_spool.  Switches to rs->mcxt.  Call
 * outside a transaction.
 */
extern void cvg_resync_prepare(CvgResync *rs);

/*
 * After that, receive the rows of a new or unfinished resync, for cvg_resync_merge().  With
 * all_rows, ask for those that we seem to have too.
 */
extern void cvg_resync_receive_now(CvgResync *rs, bool all_rows);

/* Set up rs->row for a new resync, with the clock of the writes that we have.  Stores nothing. */
extern void cvg_resync_begin(CvgResync *rs, CvgResyncReason reason);

/* Can the spool in rs->row still be merged?  Not if either node has a new replica id. */
extern bool cvg_resync_can_go_on(const CvgResync *rs);

/* Delete a spool, and mark its resync as canceled unless it is done.  Needs a transaction. */
extern void cvg_resync_drop(CvgResyncRow *row);

/* Drop the spool that was merged, and tell other processes.  Call outside a transaction. */
extern void cvg_resync_finish(CvgResync *rs);

/*
 * ---- all of these begin and commit transactions, and keep rs->row and its table row current ----
 */

/* Receive into the spool the peer's rows that it still lacks (resync_receive.c). */
extern void cvg_resync_receive(CvgResync *rs, const CvgLogBounds *bounds);

/*
 * Run the spool's commands, merge its rows and take over its progress (resync_merge.c).  Switches
 * to rs->mcxt, and does not switch back.  If it finds that the spool lacks something, it sets the
 * stage back, and raises a serialization failure.
 */
extern void cvg_resync_merge(CvgResync *rs);

struct Merge;

/*
 * Replace rows by those of a snapshot, with cvg_resync_merge_message().  Other receivers apply
 * nothing meanwhile.  Returns false, having changed no row, if they must not be merged.
 */
typedef bool (*CvgReplaceFn) (struct Merge *m, const CvgJoinStart *start, void *arg);

/*
 * Call fn in a transaction that is repeated after a lock conflict, and return its result.  Our
 * progress and stable clock stay as they are.  Switches to rs->mcxt.
 */
extern bool cvg_resync_replace(CvgResync *rs, CvgReplaceFn fn, void *arg);

/* Apply a message with rows. */
extern void cvg_resync_merge_message(struct Merge *m, CvgSlice message);

/* Return the id of the command or note in a message of the pass CVG_SPOOL_COMMANDS. */
extern char *cvg_spooled_command_id(CvgSlice message, const char *peer);

/* Have check() report the views that the steps of a canceled resync have left unfilled. */
extern void cvg_steps_abandon(const char *peer);

#endif							/* CVG_COPY_RESYNC_H */
