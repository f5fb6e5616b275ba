/*-------------------------------------------------------------------------
 *
 * origin_slots.h
 *	  The replica ids that this node knows: how far each is applied, and the stable clock.
 *
 * Covered by CvgDb.lock.  Slots are only appended, so an index stays valid.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_ORIGIN_SLOTS_H
#define CVG_SHMEM_ORIGIN_SLOTS_H

#include "node/compat.h"

#include "node/shmem.h"

/* A replica id whose entries we have or know of; slot number is not stable. */
typedef struct CvgOriginSlot
{
	int32		id;				/* converge.origins.id; 0 = slot unused */
	char		replica_id[CVG_NAME_LEN];
	pid_t		uncommitted;	/* its origins row is not committed yet: pid of who inserts it */
	int64		seq;			/* applied here and committed (own: unused) */
	int64		pending_seq;	/* as seq, but set before the commit: for deps */
	CvgStamp	stamp;			/* commit stamp of entry seq */
	CvgStamp	horizon;		/* its writes stamped <= this are applied here */
	CvgStamp	horizon_limit;	/* no more is reported; 0: none.  See
								 * node/catalog/change_quarantine.h */
	int64		floor;			/* entries <= floor are no longer in the log */
	int64		moved_seq;		/* a former id of ours: entries up to here were moved to a later
								 * one */
	uint64		seq_version;	/* cvg_progress_version() when seq or pending_seq grew last */
	uint64		stable_version; /* cvg_stable_version() when its entry in S did */
} CvgOriginSlot;

typedef struct CvgOriginTable
{
	pg_atomic_uint64 progress_version;
	pg_atomic_uint64 stable_version;
	XLogRecPtr	apply_lsn;		/* flush to here before acknowledging progress */
	int			n;
	CvgOriginSlot slots[CVG_MAX_ORIGINS];
	CvgStamp	stable[CVG_MAX_ORIGINS];	/* the stable clock S, durable */
} CvgOriginTable;

extern CvgDbArea cvg_origins_area;

/* The caller holds CvgDb.lock. */
static inline CvgOriginTable *
cvg_db_origins(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_origins_area, db);
}

/* For the versions, and for the id and replica id of a committed slot, which do not change. */
static inline CvgOriginTable *
cvg_db_origins_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_origins_area, db);
}

/* The number of a slot; needs no lock. */
static inline int
cvg_origin_index(const CvgDb *db, const CvgOriginSlot *slot)
{
	return (int) (slot - cvg_db_origins_unlocked(db)->slots);
}

/* Changes when any pending_seq does; needs no lock. */
static inline uint64
cvg_progress_version(const CvgDb *db)
{
	return pg_atomic_read_u64(&cvg_db_origins_unlocked(db)->progress_version);
}

static inline void
cvg_progress_version_bump(const CvgDb *db)
{
	pg_atomic_fetch_add_u64(&cvg_db_origins_unlocked(db)->progress_version, 1);
}

/* Changes when S grows; needs no lock. */
static inline uint64
cvg_stable_version(const CvgDb *db)
{
	return pg_atomic_read_u64(&cvg_db_origins_unlocked(db)->stable_version);
}

static inline void
cvg_stable_version_bump(const CvgDb *db)
{
	pg_atomic_fetch_add_u64(&cvg_db_origins_unlocked(db)->stable_version, 1);
}

/*
 * The bit of origins[i].  Later origins share the last bit, which every puller always wants, so a
 * puller may be woken needlessly but misses nothing.
 */
#define CVG_OWN_BITS	63

static inline uint64
cvg_origin_bit(int i)
{
	return UINT64CONST(1) << Min(i, CVG_OWN_BITS);
}

/*
 * Find a slot; NULL if there is none.  By name, a slot that another process has not committed yet
 * does not exist.  The caller holds CvgDb.lock.
 */
extern CvgOriginSlot *cvg_origin_slot(CvgDb *db, int32 id);
extern CvgOriginSlot *cvg_origin_slot_by_name(CvgDb *db, CvgSlice replica_id);

/*
 * Index of the own origin's slot, -1 if there is none yet.  Needs no lock once the node is ready.
 */
extern int	cvg_own_slot(CvgDb *db);

/* Copy the slots in use, at most CVG_MAX_ORIGINS, and return their number.  Takes CvgDb.lock. */
extern int cvg_origins_copy(CvgDb *db, CvgOriginSlot *slots);

/* A copy of the slot of an origin; all zero if there is none.  Takes CvgDb.lock. */
extern CvgOriginSlot cvg_origin_get(CvgDb *db, int32 id);

/* Like cvg_origin_get(), by replica id. */
extern CvgOriginSlot cvg_origin_get_by_name(CvgDb *db, CvgSlice replica_id);

/*
 * Raise an entry of S; false if it is that high already.  The caller holds db->lock, and bumps
 * stable_version afterwards.
 */
extern bool cvg_stable_raise(CvgDb *db, int slot, CvgStamp value);

/*
 * If an entry of a former replica id of ours was moved, the origins that it may be under now.  ids
 * has room for CVG_MAX_ORIGINS; returns their number.  Takes CvgDb.lock.
 */
extern int cvg_origins_moved_to(CvgDb *db, CvgSlice replica_id, int64 seq, int32 *ids);

#endif							/* CVG_SHMEM_ORIGIN_SLOTS_H */
