/*-------------------------------------------------------------------------
 *
 * origin_slots.h
 *	  For each replica id that this node knows: how far its entries are applied, and its stable
 *	  clock.
 *
 * This is a cache, in shared memory, of converge.origins and converge.progress.  It is covered by
 * CvgDb.lock.  Slots are only appended, so the index of a slot stays valid, and other arrays use
 * the same index.
 *
 * An entry is *moved* if this node has reissued it under its new replica id after a restore.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_ORIGIN_SLOTS_H
#define CVG_SHMEM_ORIGIN_SLOTS_H

#include "node/compat.h"

#include "node/shmem.h"

/* An origin whose entries we have or know of.  Its index may differ after a restart. */
typedef struct CvgOriginSlot
{
	int32		id;				/* converge.origins.id; 0 if the slot is unused */
	char		replica_id[CVG_NAME_LEN];
	pid_t		uncommitted;	/* pid of the process that inserts the origin's row, until that
								 * commits; then 0 */
	int64		seq;			/* last entry that is applied and committed here; unused for our own
								 * origin */
	int64		pending_seq;	/* like seq, but raised before the commit, so that a local
								 * transaction that sees the rows names the entry as a dependency */
	CvgStamp	stamp;			/* commit timestamp of entry seq */
	CvgStamp	horizon;		/* all the origin's writes up to this timestamp are applied here */
	CvgStamp	sampled_horizon;	/* for cvg_gossip_horizon() */
	CvgStamp	horizon_limit;	/* the highest horizon to report, or 0; see
								 * node/catalog/change_quarantine.h */
	int64		floor;			/* entries <= floor are no longer in the log */
	int64		moved_seq;		/* for a former replica id of this node: its entries up to this seq
								 * were moved to a later id */
	int64		ddl_seq;		/* no later entry has run DDL; may be ahead of seq */
	uint64		seq_version;	/* cvg_progress_version() when seq or pending_seq last grew */
	uint64		stable_version; /* cvg_stable_version() when its stable clock last grew */
} CvgOriginSlot;

/* The origins of one database. */
typedef struct CvgOriginTable
{
	pg_atomic_uint64 progress_version;
	pg_atomic_uint64 stable_version;
	XLogRecPtr	apply_lsn;		/* WAL must be flushed to here before progress is reported */
	int64		sampled_at;		/* when the horizons were, by cvg_boot_clock() */
	int			n;				/* number of slots */
	CvgOriginSlot slots[CVG_MAX_ORIGINS];
	CvgStamp	stable[CVG_MAX_ORIGINS];	/* the stable clock as it is on disk, by slot */
} CvgOriginTable;

extern CvgDbArea cvg_origins_area;

/* Return the origin table of a database.  The caller holds CvgDb.lock. */
static inline CvgOriginTable *
cvg_db_origins(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_origins_area, db);
}

/*
 * Return the origin table without the lock.  Use it only for the two versions, and for the id and
 * replica id of a committed slot, which do not change.
 */
static inline CvgOriginTable *
cvg_db_origins_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_origins_area, db);
}

/* Return the index of an origin slot.  Needs no lock. */
static inline int
cvg_origin_index(const CvgDb *db, const CvgOriginSlot *slot)
{
	return (int) (slot - cvg_db_origins_unlocked(db)->slots);
}

/* Return a counter that advances whenever any pending_seq changes.  Needs no lock. */
static inline uint64
cvg_progress_version(const CvgDb *db)
{
	return pg_atomic_read_u64(&cvg_db_origins_unlocked(db)->progress_version);
}

/* Advance cvg_progress_version(), after changing a seq or pending_seq. */
static inline void
cvg_progress_version_bump(const CvgDb *db)
{
	pg_atomic_fetch_add_u64(&cvg_db_origins_unlocked(db)->progress_version, 1);
}

/* Return a counter that advances whenever the stable clock grows.  Needs no lock. */
static inline uint64
cvg_stable_version(const CvgDb *db)
{
	return pg_atomic_read_u64(&cvg_db_origins_unlocked(db)->stable_version);
}

/* Advance cvg_stable_version(), after raising the stable clock. */
static inline void
cvg_stable_version_bump(const CvgDb *db)
{
	pg_atomic_fetch_add_u64(&cvg_db_origins_unlocked(db)->stable_version, 1);
}

/* How many origins have a bit to themselves in a set of origins. */
#define CVG_OWN_BITS	63

/*
 * Return the bit that stands for origin slot i in a set of origins, such as those whose entries a
 * peer wants.  Later origins share the last bit, which is in every peer's set, so the backend that
 * serves a peer may be woken needlessly but misses nothing.
 */
static inline uint64
cvg_origin_bit(int i)
{
	return UINT64CONST(1) << Min(i, CVG_OWN_BITS);
}

/* Return the slot of the origin with this local id, or NULL.  The caller holds CvgDb.lock. */
extern CvgOriginSlot *cvg_origin_slot(CvgDb *db, int32 id);

/*
 * Return the slot of a replica id, or NULL.  A slot that another process has added and not yet
 * committed is not found.  The caller holds CvgDb.lock.
 */
extern CvgOriginSlot *cvg_origin_slot_by_name(CvgDb *db, CvgSlice replica_id);

/*
 * Return the index of this node's own origin slot, or -1 if there is none yet.  Needs no lock once
 * CvgDb.ready is set.
 */
extern int	cvg_own_slot(CvgDb *db);

/* Copy the slots in use, at most CVG_MAX_ORIGINS, and return their number.  Takes CvgDb.lock. */
extern int cvg_origins_copy(CvgDb *db, CvgOriginSlot *slots);

/* Return a copy of the slot of an origin, or all zeroes if there is none.  Takes CvgDb.lock. */
extern CvgOriginSlot cvg_origin_get(CvgDb *db, int32 id);

/* Return a copy of the slot of a replica id, or all zeroes if there is none.  Takes CvgDb.lock. */
extern CvgOriginSlot cvg_origin_get_by_name(CvgDb *db, CvgSlice replica_id);

/*
 * Raise the stable clock of the origin in a slot.  Returns false if it is that high already.  The
 * caller holds CvgDb.lock exclusively, and calls cvg_stable_version_bump() before releasing it.
 */
extern bool cvg_stable_raise(CvgDb *db, int slot, CvgStamp value);

/*
 * Find the origins under which an entry of a former replica id of this node may be stored now.
 * Puts their ids into "ids", which has room for CVG_MAX_ORIGINS, and returns their number; that is
 * 0 if the entry was not moved.  Takes CvgDb.lock.
 */
extern int cvg_origins_moved_to(CvgDb *db, CvgSlice replica_id, int64 seq, int32 *ids);

/* Note that this entry of an origin runs DDL.  Takes CvgDb.lock. */
extern void cvg_origin_note_ddl(CvgDb *db, int32 id, int64 seq);

#endif							/* CVG_SHMEM_ORIGIN_SLOTS_H */
