/*-------------------------------------------------------------------------
 *
 * change_quarantine.h
 *	  converge.change_quarantine: changes from peers that have failed here, and wait for a retry.
 *
 * converge.quarantine holds rows that are merged but cannot be visible.  This table holds changes
 * that could not even be merged or written, because the table is missing or a trigger fails, for
 * example.  The rest of their entry is applied, and the entry counts as applied.  A change is kept
 * as it arrived, so that a retry does exactly what the receiver would have done.
 *
 * Applying a change late is safe because it carries the whole row state.  A later change that
 * carries only a difference from it finds the earlier value missing, and asks the peer for the
 * whole row.  The danger is a tombstone (the record of a delete) that is removed meanwhile, which
 * would let a deleted row come back.  So while changes are in this table:
 *
 * - The horizon that this node reports for their origin stays below them (the "limit",
 *   horizon_limit in CvgOriginSlot), so that no other node removes a tombstone that covers one of
 *   them.
 * - This node removes no tombstones, and a retry uses the stable clock of the first attempt.
 * - This node serves no snapshot (a copy of its rows for another node), since that would claim
 *   entries whose changes its rows lack.
 *
 * A row of a resync is quarantined in the same way.  It may contain writes of any origin, so it
 * limits the horizons of all other nodes to what they were before the resync.
 *
 * A limit is set before the row that needs it commits, and lifted after the row's removal has
 * committed.
 *
 * All functions need a transaction unless they say otherwise, and work for any role.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_CHANGE_QUARANTINE_H
#define CVG_CATALOG_CHANGE_QUARANTINE_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "node/shmem.h"
#include "node/shmem/origin_slots.h"

/* A quarantined change, with all that a retry needs. */
typedef struct CvgQuarantinedChange
{
	int64		id;				/* of its row in the table */
	CvgEntryHeader entry;		/* header of the entry that it came in, without prev_seq */
	CvgSlice	stable;			/* the stable clock at the first attempt */
	uint64		descriptor;		/* hash of its table's definition; see descriptors.h */
	int			descriptor_index;	/* that definition's index in the entry, by which "bytes" refers
									 * to it */
	CvgSlice	bytes;			/* the encoded change */

	/* for a row that came with a resync; "entry" is then the last entry that the resync replaces */
	const char *resync_peer;	/* replica id of the peer; NULL for other changes */
	CvgSlice	resync_horizons;	/* the limits; not set by cvg_change_quarantine_next() */
} CvgQuarantinedChange;

/* What converge.quarantined_changes shows about a change. */
typedef struct CvgChangeLabel
{
	const char *table;
	const char *operation;
	const char *key;			/* or NULL */
	int			sqlerrcode;
	const char *error;
} CvgChangeLabel;

/* The calls of converge.retry_quarantined(), which are numbered, and which the manager serves. */
typedef struct CvgRetryRequests
{
	uint64		asked;			/* number of the latest request */
	uint64		done;			/* a whole pass over the table has begun after this request, and has
								 * ended */
} CvgRetryRequests;

/* Request the shared memory.  Called from _PG_init(). */
extern void cvg_change_quarantine_init(void);

/*
 * Might any changes be quarantined?  Reads only the limits in shared memory, and needs no
 * transaction.
 */
extern bool cvg_change_quarantine_any(CvgDb *db);

/*
 * Is there a quarantined change with this table name in its label, and with this error code, or
 * with any error if sqlerrcode is 0?
 */
extern bool cvg_change_quarantine_has(const char *table, int sqlerrcode);

/* Is there a quarantined change of this replicated table, under its present or a former name? */
extern bool cvg_change_quarantine_concerns(Oid rootid);

/* Return the number of quarantined changes of one entry, or of all entries if origin is NULL. */
extern int64 cvg_change_quarantine_count(const char *origin, int64 seq);

/*
 * Quarantine a change, and set the limits that it needs.  "horizon" is that of the change's origin
 * before its entry; a row of a resync uses resync_horizons as its limits instead.
 */
extern void cvg_change_quarantine_add(CvgDb *db, const CvgQuarantinedChange *change,
									  const CvgChangeLabel *label, CvgStamp horizon);

/*
 * Read the first change whose id is above "after" into the current memory context.  Returns false
 * if there is none.
 */
extern bool cvg_change_quarantine_next(int64 after, CvgQuarantinedChange *out);

/* Record the error of a change's latest retry. */
extern void cvg_change_quarantine_set_error(int64 id, int sqlerrcode, const char *error);

/* Delete one change.  Its limit stays until cvg_change_quarantine_lift_limits(). */
extern void cvg_change_quarantine_remove(int64 id);

/* Delete all changes, if the table exists. */
extern void cvg_change_quarantine_clear(void);

/* Set horizon_limit in an array of origin slots in local memory, from the rows of the table. */
extern void cvg_change_quarantine_read_limits(CvgOriginSlot *slots, int nslots);

/*
 * Lift the limits that no committed row needs.  Does nothing while another transaction is writing
 * to the table.
 */
extern void cvg_change_quarantine_lift_limits(CvgDb *db);

/*
 * Raise an ERROR if quarantined changes keep this node from serving a snapshot.  Call this after
 * the snapshot is taken.
 */
extern void cvg_change_quarantine_check_empty(CvgDb *db);

/*
 * Return the retry requests in shared memory.  The caller holds CvgDb.lock, and needs no
 * transaction.
 */
extern CvgRetryRequests *cvg_retry_requests(CvgDb *db);

#endif							/* CVG_CATALOG_CHANGE_QUARANTINE_H */
