/*-------------------------------------------------------------------------
 *
 * resync.h
 *	  A receiver's part in catching up without the log (core/copy/resync.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_H
#define CVG_COPY_RESYNC_H

#include "node/compat.h"

#include "core/stream/links.h"
#include "node/catalog/resyncs.h"
#include "node/peer/conn.h"
#include "node/shmem.h"
#include "node/shmem/peer_slots.h"

/*
 * One per receiver process.  The receiver sets the first five fields once it has greeted its peer.
 */
typedef struct CvgResync
{
	CvgDb	   *db;
	CvgPeerSlot *slot;
	CvgConn    *conn;
	const char *peer;
	const char *replica_id;		/* the peer's */

	MemoryContext mcxt;			/* reset with each look */
	int			looks;
	int64		looked_at;		/* by cvg_boot_clock() */
	bool		prepared;		/* the peer has the functions of a resync */
	bool		all_rows;		/* it is older, and can only send all its rows */
	bool		has_spool;
	bool		running;
	uint32		request;		/* the latest call of converge.resync() that this run answers */
	CvgResyncRow row;			/* in mcxt */
	CvgSlice	sent_ahead;		/* for a join: the end of the request of copy_rest(); or empty */
} CvgResync;

/* ---- resync.c ---- */

/*
 * Call between an answer and the next request, outside a transaction.  Runs a resync if one is
 * due, and then returns true; the connection cannot be used after that.  "theirs" is the peer's
 * latest progress.  Takes CvgDb.lock.
 */
extern bool cvg_resync_tend(CvgResync *rs, CvgSlice theirs, const CvgLack *lack,
							const CvgBlocks *blocks);

/*
 * The receiver ends with this error, which is already noted in its slot.  Never fails.  Takes
 * CvgDb.lock.
 */
extern void cvg_resync_failed(CvgResync *rs, const ErrorData *error);

/*
 * ---- both of these begin and commit transactions, and keep rs->row and its table row current ----
 */

/* Fill the spool, or what is missing of it (resync_receive.c). */
extern void cvg_resync_receive(CvgResync *rs, const CvgLogBounds *bounds);

/*
 * Run the spool's commands, merge its rows and take over its progress (resync_merge.c).  Switches
 * to rs->mcxt, and does not switch back.  If it finds that the spool lacks something, it sets the
 * stage back, and raises a serialization failure.
 */
extern void cvg_resync_merge(CvgResync *rs);

#endif							/* CVG_COPY_RESYNC_H */
