/*-------------------------------------------------------------------------
 *
 * change_quarantine.h
 *	  converge.change_quarantine: changes of peers that failed here, and wait for a retry.
 *
 * converge.quarantine holds rows that are merged but cannot be visible.  This table holds changes
 * that could not even be merged or written: the table is missing, a trigger fails.  The rest of
 * their entry is applied, and progress covers it.  A change is kept as it came, so that a retry
 * does exactly what the receiver would have done.
 *
 * Applying a change late is safe because it carries the whole row state: a later change that
 * builds on it finds its base missing, and fetches the row.  The danger is a tombstone that is
 * forgotten meanwhile, which would let a deleted row come back.  So while changes are here,
 *
 *  - the horizon that this node reports for their origin stays below them (horizon_limit in
 *    CvgOriginSlot), so that no other node forgets a tombstone that includes one;
 *  - this node drops no tombstones, and a retry uses the stable clock of the first attempt;
 *  - this node gives no snapshot, whose progress would claim what its rows lack.
 *
 * A row of a resync is quarantined in the same way.  It may have writes of any origin, so it limits
 * the horizons of all other nodes to what they were before the resync.
 *
 * A limit is set before the row that needs it commits, and lifted after the row's removal has
 * committed.  The table is missing until ALTER EXTENSION UPDATE.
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

/* What a retry needs. */
typedef struct CvgQuarantinedChange
{
	int64		id;
	CvgEntryHeader entry;		/* without prev_seq */
	CvgSlice	stable;
	uint64		descriptor;
	int			descriptor_index;	/* in its entry, as the bytes refer to it */
	CvgSlice	bytes;

	/* of a row that came with a resync; "entry" is then the last one that the resync stands for */
	const char *resync_peer;	/* its replica id; NULL for other changes */
	CvgSlice	resync_horizons;	/* not read back */
} CvgQuarantinedChange;

/* What people are told about it. */
typedef struct CvgChangeLabel
{
	const char *table;
	const char *operation;
	const char *key;			/* or NULL */
	int			sqlerrcode;
	const char *error;
} CvgChangeLabel;

/* The position of the manager's retries, and what sessions have asked for. */
typedef struct CvgRetryRequests
{
	uint64		asked;
	uint64		done;			/* a whole pass has begun after this request, and ended */
} CvgRetryRequests;

extern void cvg_change_quarantine_init(void);
extern bool cvg_change_quarantine_exists(void);

/* May there be any changes?  Reads only shared memory, and needs no transaction. */
extern bool cvg_change_quarantine_any(CvgDb *db);

/* Is there one of this table, with this error (0: any)? */
extern bool cvg_change_quarantine_has(const char *table, int sqlerrcode);

/* Is there one of this replicated table, under any of its names? */
extern bool cvg_change_quarantine_concerns(Oid rootid);

/* How many are there: of one entry, or in all if origin is NULL? */
extern int64 cvg_change_quarantine_count(const char *origin, int64 seq);

/* Add a change.  horizon: that of its origin before its entry. */
extern void cvg_change_quarantine_add(CvgDb *db, const CvgQuarantinedChange *change,
									  const CvgChangeLabel *label, CvgStamp horizon);

/* Read the first change after an id into the current memory context; false if there is none. */
extern bool cvg_change_quarantine_next(int64 after, CvgQuarantinedChange *out);

extern void cvg_change_quarantine_set_error(int64 id, int sqlerrcode, const char *error);
extern void cvg_change_quarantine_remove(int64 id);
extern void cvg_change_quarantine_clear(void);

/* Set horizon_limit in origin slots that are not in shared memory yet. */
extern void cvg_change_quarantine_read_limits(CvgOriginSlot *slots, int nslots);

/* Lift the limits that no committed row needs.  Does nothing while somebody adds a change. */
extern void cvg_change_quarantine_lift_limits(CvgDb *db);

/* ERROR if this node must not give a snapshot.  Call after the snapshot is taken. */
extern void cvg_change_quarantine_check_empty(CvgDb *db);

/* The caller holds CvgDb.lock; no transaction is needed. */
extern CvgRetryRequests *cvg_retry_requests(CvgDb *db);

#endif							/* CVG_CATALOG_CHANGE_QUARANTINE_H */
