/*-------------------------------------------------------------------------
 *
 * member_slots.h
 *	  The latest report of each member of the group, and the standing of this node in it.
 *
 * Covered by CvgDb.lock.  group/members/reports.c makes the slots and fills them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_MEMBER_SLOTS_H
#define CVG_SHMEM_MEMBER_SLOTS_H

#include "node/compat.h"

#include "core/members/heard.h"
#include "node/shmem.h"

/* Latest report of a member (possibly via others); see core/log/wire.h. */
typedef struct CvgMemberSlot
{
	bool		in_use;
	bool		expected;		/* a peer that has never answered: nobody else hears of it */
	bool		witness;		/* it has no data: group/members/witness.c */
	char		node_name[CVG_NAME_LEN];
	char		replica_id[CVG_NAME_LEN];
	int64		generation;
	int64		last_seq;
	uint8		flags;
	TimestampTz received_at;
	TimestampTz pulled_at;		/* its last direct request to us; 0 = never */
	uint64		boot_id;		/* as of that request; 0 unknown */
	pid_t		server_pid;		/* backend that serves it here, 0 if none */
	bool		returning;		/* see cvg_member_is_returning() */
	uint64		obituaries;		/* which members it knows to be forgotten */
	CvgHeard	heard;
	CvgStamp	asks;			/* its latest question, or CVG_ASKS_NOTHING; 0: wants no echoes */
	CvgStamp	echoes[CVG_MAX_MEMBERS];	/* what it had heard of others, by slot; what it asks is
											 * its own */
	uint64		told;			/* changes when there is an answer for it */
	int			release;		/* what it runs (node/catalog/versions.h), 0 old or unknown ... */
	CvgStamp	release_at;		/* ... as of then; 0 = unknown */
	int64		clock_ahead;	/* its clock less ours, in microseconds ... */
	int64		clock_error;	/* ... with at most this error ... */
	TimestampTz clock_at;		/* ... as of then; 0 = unknown */
	int64		taken;			/* sum of its progress, ... */
	TimestampTz took_at;		/* ... when that grew last, or it had all that we have */
	int64		large_answer;	/* size of the last one since it had all that we have, or 0 */
	int64		given;			/* and of ours ... */
	TimestampTz gave_at;		/* ... when that grew last, or we had all that it has */
	/* by origin, indexed like the origin slots */
	int64		progress[CVG_MAX_ORIGINS];
	CvgStamp	horizon[CVG_MAX_ORIGINS];
} CvgMemberSlot;

/* Copy a member, but of its clocks only the entries in use. */
static inline void
cvg_member_copy(CvgMemberSlot *to, const CvgMemberSlot *from, int norigins)
{
	memcpy(to, from, offsetof(CvgMemberSlot, progress));
	memcpy(to->progress, from->progress, norigins * sizeof(int64));
	memcpy(to->horizon, from->horizon, norigins * sizeof(CvgStamp));
}

/* May the member be a voter?  Not after it was removed with forget_peer(). */
static inline bool
cvg_member_votes(const CvgMemberSlot *m)
{
	return m->in_use && (m->flags & CVG_REPORT_FORGOTTEN) == 0;
}

/* Does the member count as a copy of the data? */
static inline bool
cvg_member_counts(const CvgMemberSlot *m)
{
	return cvg_member_votes(m) && !m->witness;
}

/*
 * This node's place in its group.  Each flag has one writer at a time, and is read without a lock.
 */
typedef struct CvgStanding
{
	volatile bool leaving;		/* writes are refused: group/setup/leave_group.c */
	volatile bool closed;		/* no receiver may run: likewise, and once the node has left */
	volatile bool witness;		/* as converge.roster says */
	volatile bool has_id;		/* the group has a final id: node/catalog/versions.c */
} CvgStanding;

/* A replica id that a member had, and may be back with; see group/members/former_incarnations.c. */
typedef struct CvgFormerSlot
{
	char		replica_id[CVG_NAME_LEN];	/* "": slot unused */
	char		node_name[CVG_NAME_LEN];
	TimestampTz since;			/* when the member came under another one */
	int64		progress[CVG_MAX_ORIGINS];	/* what it had, indexed like the origin slots */
} CvgFormerSlot;

/* A removed member whose slot was needed for another node; see group/members/obituaries.c. */
typedef struct CvgObituary
{
	char		node_name[CVG_NAME_LEN];
	char		replica_id[CVG_NAME_LEN];
	int64		generation;
} CvgObituary;

/* One message has room for these, the members' reports, and our own. */
#define CVG_MAX_OBITUARIES	(CVG_MAX_REPORTS - CVG_MAX_MEMBERS - 1)

typedef struct CvgObituaries
{
	int			n;
	uint64		sum;			/* of cvg_obituary() */
	uint64		version;		/* changes with the list, and so when a slot changes hands */
	CvgObituary items[CVG_MAX_OBITUARIES];
} CvgObituaries;

typedef struct CvgMemberTable
{
	pg_atomic_uint64 version;	/* never reset, for processes cache what depends on it */
	CvgStanding standing;
	int			n;				/* later slots were never used; each is on a page of its own */

	/*
	 * of each member that is served here, the origins that it wants besides ours: cvg_origin_bit()
	 */
	uint64		wants[CVG_MAX_MEMBERS];
	CvgMemberSlot slots[CVG_MAX_MEMBERS];
	CvgFormerSlot formers[CVG_MAX_FORMERS];
	CvgObituaries obituaries;
} CvgMemberTable;

extern CvgDbArea cvg_members_area;

/* The caller holds CvgDb.lock. */
static inline CvgMemberTable *
cvg_db_members(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_members_area, db);
}

/* For the address of a slot, and for single words whose value may be out of date. */
static inline CvgMemberTable *
cvg_db_members_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_members_area, db);
}

/* The number of a slot; needs no lock. */
static inline int
cvg_member_index(const CvgDb *db, const CvgMemberSlot *slot)
{
	return (int) (slot - cvg_db_members_unlocked(db)->slots);
}

/* Loop over the slots that were ever used.  The caller holds CvgDb.lock. */
#define cvg_foreach_member(m, db) \
	for (const CvgMemberSlot *m = cvg_db_members(db)->slots; \
		 m < cvg_db_members(db)->slots + cvg_db_members(db)->n; m++)

/* Needs no lock. */
static inline CvgStanding *
cvg_standing(const CvgDb *db)
{
	return &cvg_db_members_unlocked(db)->standing;
}

/* Changes with the set of members; needs no lock. */
static inline uint64
cvg_members_version(const CvgDb *db)
{
	return pg_atomic_read_u64(&cvg_db_members_unlocked(db)->version);
}

static inline void
cvg_members_version_bump(const CvgDb *db)
{
	pg_atomic_fetch_add_u64(&cvg_db_members_unlocked(db)->version, 1);
}

/* The slot of a member; NULL if there is none.  The caller holds CvgDb.lock. */
extern CvgMemberSlot *cvg_member_slot(CvgDb *db, CvgSlice node_name);

/* Copy the slot of a member, except for its clocks; false if there is none.  Takes CvgDb.lock. */
extern bool cvg_member_get(CvgDb *db, const char *node_name, CvgMemberSlot *copy);

/* Like cvg_member_get(), by the number of a slot, which may be unused. */
extern void cvg_member_get_at(CvgDb *db, int i, CvgMemberSlot *copy);

/*
 * Copy all members that are known at one moment, except for their clocks, into an array in the
 * current memory context.  Takes CvgDb.lock.
 */
extern CvgMemberSlot *cvg_members_get(CvgDb *db, int *n);

/* Likewise for the removed members that have no slot. */
extern CvgObituary *cvg_obituaries_get(CvgDb *db, int *n);

/* Is this a replica id that a member had, and may be back with?  Takes CvgDb.lock. */
extern bool cvg_is_former_id(CvgDb *db, const char *replica_id);

#endif							/* CVG_SHMEM_MEMBER_SLOTS_H */
