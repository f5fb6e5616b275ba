/*-------------------------------------------------------------------------
 *
 * member_slots.h
 *	  The latest report of each member of the group, and this node's own status, in shared memory.
 *
 * All of it is covered by CvgDb.lock, unless noted otherwise.  replication/reports/reports.c
 * creates the slots and fills them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_MEMBER_SLOTS_H
#define CVG_SHMEM_MEMBER_SLOTS_H

#include "node/compat.h"

#include "core/leader/appointment.h"
#include "core/members/heard.h"
#include "node/shmem.h"

/*
 * The large arrays of a member's report.  Room for them in every slot would take 75 MB, so the
 * nodes of a server share CVG_MEMBER_CLOCKS of these, and a slot gets one when it is first used.
 */
typedef struct CvgMemberClocks
{
	int64		progress[CVG_MAX_ORIGINS];
	CvgStamp	horizon[CVG_MAX_ORIGINS];
	CvgStamp	echoes[CVG_MAX_MEMBERS];
	uint8		remarks[CVG_MAX_MEMBERS + 1];
} CvgMemberClocks;

/* Where a member's remark about this node is. */
#define CVG_ABOUT_US		CVG_MAX_MEMBERS

#define CVG_MEMBER_CLOCKS	1024

/* How we know that a member is a branch (core/log/subset.h).  One reason is enough. */
#define CVG_BRANCH_LISTED	0x01	/* our list of peers says so */
#define CVG_BRANCH_DECLARED 0x02	/* it has a row in converge.branch_values */
#define CVG_BRANCH_REPORTED 0x04	/* the office that has passed on its report says so */

/*
 * What is known of one member, mostly from its latest report (CvgReport in core/log/wire.h), which
 * other nodes may have relayed.
 */
typedef struct CvgMemberSlot
{
	bool		in_use;
	bool		expected;		/* a peer that has never answered; other nodes are not told of it */
	bool		witness;		/* the member is a witness; see group/members/witness.c */
	uint8		branch;			/* CVG_BRANCH_* bits; 0 unless the member is a branch */
	int			ids_before;		/* of a branch: CvgBranchOrder.ids_before */
	char		node_name[CVG_NAME_LEN];
	char		replica_id[CVG_NAME_LEN];
	int64		generation;		/* timestamp of the report, which orders the member's reports */
	int64		last_seq;		/* the last seq that the member has assigned to an own entry */
	uint8		flags;			/* CVG_REPORT_* bits */
	TimestampTz received_at;	/* when the report arrived here */
	TimestampTz pulled_at;		/* when the member last asked us directly for entries; 0 if never */
	uint64		boot_id;		/* identifies the run of its server, as of that request; 0 if
								 * unknown */
	pid_t		server_pid;		/* the backend that sends entries to the member; 0 if none */
	bool		returning;		/* was forgotten and is back; see cvg_member_is_returning() */
	uint64		obituaries;		/* sum of the hashes of the obituaries that the member knows */
	CvgFreshness	heard;			/* which of our questions the member has answered */
	CvgStamp	asks;			/* its latest question, or CVG_ASKS_NOTHING; 0 if it wants no
								 * echoes */
	int64		status;			/* CVG_STATUS_* bits (core/members/gossip.h) */
	CvgAppointment appointment; /* of a leader: the latest that it has applied */
	uint64		digest;			/* changes with the clocks of its report; 0 if it has none */
	bool		lacks_origins;	/* its progress names origins that are unknown here */
	int			via;			/* with a fan-out: 1 + the slot of the member whose link with us
								 * is on a shortest way from it; else 0 */
	bits8		senders[(CVG_MAX_MEMBERS + 7) / 8];	/* by slot: who has sent us this report */
	int64		direct_at;		/* when a report last came from itself, by cvg_boot_clock() */
	int64		dated_at;		/* likewise, when one came with the time of its making */
	int64		announced;		/* the generation of its last report that all had to get at once */
	uint64		told;			/* changes when there is a new answer to pass on to the member */
	int			release;		/* the release that it runs (node/catalog/versions.h); 0 if old or
								 * unknown */
	CvgStamp	release_at;		/* when "release" was true; 0 if the release is unknown */
	bool		is_cleared;		/* its latest list of releases had no member below the floor */
	int64		clock_ahead;	/* its clock minus ours, in microseconds */
	int64		clock_error;	/* the maximum error of clock_ahead */
	TimestampTz clock_at;		/* when clock_ahead was measured; 0 if never */
	int64		taken;			/* the member's progress, summed over all origins */
	TimestampTz took_at;		/* when "taken" last grew, or the member had all our entries */
	int64		large_answer;	/* size of the last large batch sent to it since it had caught up,
								 * or 0 */
	int64		given;			/* our own progress, summed over all origins, at its last report */
	TimestampTz gave_at;		/* when "given" last grew, or we had all the member's entries */

	/* These point into a CvgMemberClocks, in each slot before CvgMemberTable.n. */
	int64	   *progress;		/* its two vector clocks, indexed like the origin slots */
	CvgStamp   *horizon;
	CvgStamp   *echoes;			/* by member slot: the reports of others that it has received; its
								 * own slot has its question */
	uint8	   *remarks;		/* by member slot: its CVG_REMARK_* bits about the others */
} CvgMemberSlot;

/*
 * Copy a member's slot.  Its arrays are copied to "room", the progress and horizon only for the
 * first norigins origins.  If room is NULL, the copy has none.  The caller holds CvgDb.lock.
 */
extern void cvg_member_copy(CvgMemberSlot *to, const CvgMemberSlot *from, CvgMemberClocks *room,
							int norigins);

/* Does this slot have a member that was not removed? */
static inline bool
cvg_member_is_current(const CvgMemberSlot *m)
{
	return m->in_use && (m->flags & CVG_REPORT_FORGOTTEN) == 0;
}

/* May the member in this slot be a voter?  A branch may not. */
static inline bool
cvg_member_votes(const CvgMemberSlot *m)
{
	return cvg_member_is_current(m) && m->branch == 0;
}

/* Does the member in this slot write and apply entries?  A branch does, and a witness does not. */
static inline bool
cvg_member_has_data(const CvgMemberSlot *m)
{
	return cvg_member_is_current(m) && !m->witness;
}

/* Does the member in this slot count as a trusted copy of all data?  A branch does not. */
static inline bool
cvg_member_counts(const CvgMemberSlot *m)
{
	return cvg_member_has_data(m) && m->branch == 0;
}

/*
 * This node's own status in its group.  Each flag has one writer at a time, and is read without a
 * lock.
 */
typedef struct CvgStanding
{
	volatile bool leaving;		/* the node is leaving, and refuses writes
								 * (group/setup/leave_group.c) */
	volatile bool closed;		/* no receiver may run, because the node is leaving or has left */
	volatile bool witness;		/* this node is a witness, according to converge.roster */
	volatile bool branch;		/* this node is a declared branch */
	int			presumed_release;	/* see node/catalog/versions.c; under CvgDb.lock */
} CvgStanding;

/*
 * A former replica id of a member, under which the member may yet come back; see
 * replication/reports/former_incarnations.c.
 */
typedef struct CvgFormerSlot
{
	char		replica_id[CVG_NAME_LEN];	/* "" if the slot is unused */
	char		node_name[CVG_NAME_LEN];
	TimestampTz since;			/* when the member first appeared under another replica id */
	int64		progress[CVG_MAX_ORIGINS];	/* its last progress, indexed like the origin slots */
} CvgFormerSlot;

/* A removed member whose slot was needed for another node; see replication/reports/obituaries.c. */
typedef struct CvgObituary
{
	char		node_name[CVG_NAME_LEN];
	char		replica_id[CVG_NAME_LEN];
	int64		generation;
} CvgObituary;

/* One message has room for this many obituaries, beside the members' reports and our own. */
#define CVG_MAX_OBITUARIES	(CVG_MAX_REPORTS - CVG_MAX_MEMBERS - 1)

/* The forgotten members that no longer have a slot. */
typedef struct CvgObituaries
{
	int			n;
	uint64		sum;			/* sum of cvg_obituary() over the items */
	uint64		version;		/* changes with the list, and so whenever a member slot is reused */
	CvgObituary items[CVG_MAX_OBITUARIES];
} CvgObituaries;

/* All that one database knows about its members. */
typedef struct CvgMemberTable
{
	pg_atomic_uint64 version;	/* see cvg_members_version(); never reset, since processes cache
								 * what depends on it */
	CvgMemberSlot slots[CVG_MAX_MEMBERS];
	CvgStanding standing;
	int			n;				/* slots from this one on were never used, so their memory need not
								 * be touched */

	/*
	 * For each member that we send entries to, the origins that it wants from us besides our own,
	 * as a set of cvg_origin_bit().
	 */
	uint64		wants[CVG_MAX_MEMBERS];
	CvgFormerSlot formers[CVG_MAX_FORMERS];
	CvgObituaries obituaries;

	/* Hashes of the names of the declared branches, including those that have no slot yet. */
	int			ndeclared;
	uint64		declared[CVG_MAX_REPORTS];
} CvgMemberTable;

extern CvgDbArea cvg_members_area;
extern CvgDbArea cvg_member_clocks_area;

/* Return the member table of a database.  The caller holds CvgDb.lock. */
static inline CvgMemberTable *
cvg_db_members(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_members_area, db);
}

/*
 * Return the member table without the lock.  Use it only for the address of a slot, and for single
 * words whose value may be out of date.
 */
static inline CvgMemberTable *
cvg_db_members_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_members_area, db);
}

/* Return the index of a member slot.  Needs no lock. */
static inline int
cvg_member_index(const CvgDb *db, const CvgMemberSlot *slot)
{
	return (int) (slot - cvg_db_members_unlocked(db)->slots);
}

/* Loop over the slots that were ever used.  The caller holds CvgDb.lock. */
#define cvg_foreach_member(m, db) \
	for (const CvgMemberSlot *m = cvg_db_members(db)->slots; \
		 m < cvg_db_members(db)->slots + cvg_db_members(db)->n; m++)

/* Return this node's own status.  Needs no lock. */
static inline CvgStanding *
cvg_standing(const CvgDb *db)
{
	return &cvg_db_members_unlocked(db)->standing;
}

/* Return a number that changes whenever the set of members does.  Needs no lock. */
static inline uint64
cvg_members_version(const CvgDb *db)
{
	return pg_atomic_read_u64(&cvg_db_members_unlocked(db)->version);
}

/* Announce that the set of members has changed, to processes that cache what depends on it. */
static inline void
cvg_members_version_bump(const CvgDb *db)
{
	pg_atomic_fetch_add_u64(&cvg_db_members_unlocked(db)->version, 1);
}

/*
 * Begin to use slot CvgMemberTable.n, and return it; NULL if there is none, or no room for its
 * clocks.  The caller holds CvgDb.lock exclusively.
 */
extern CvgMemberSlot *cvg_member_slot_append(CvgDb *db);

/* Make a slot unused, with empty clocks.  The caller holds CvgDb.lock exclusively. */
extern void cvg_member_slot_clear(CvgMemberSlot *slot);

/* Set or clear a CVG_BRANCH_* bit of a member.  The caller holds CvgDb.lock exclusively. */
extern void cvg_member_set_branch(CvgDb *db, CvgMemberSlot *slot, int reason, bool holds);

/* Record that a name is a declared branch's, for good.  Takes CvgDb.lock. */
extern void cvg_member_declare_branch(CvgDb *db, const char *node_name);

/* Has that been recorded?  The caller holds CvgDb.lock. */
extern bool cvg_member_is_declared(CvgDb *db, const char *node_name);

/* Is the member with this name a branch?  Needs no transaction; takes CvgDb.lock. */
extern bool cvg_member_is_branch(CvgDb *db, const char *node_name);

/* Return the slot of the member with this name, or NULL.  The caller holds CvgDb.lock. */
extern CvgMemberSlot *cvg_member_slot(CvgDb *db, CvgSlice node_name);

/*
 * Copy the slot of the member with this name, except for its progress and horizon.  Returns false
 * if there is no such member.  Takes CvgDb.lock.
 */
extern bool cvg_member_get(CvgDb *db, const char *node_name, CvgMemberSlot *copy);

/* Copy slot i, which may be unused, except for its progress and horizon.  Takes CvgDb.lock. */
extern void cvg_member_get_at(CvgDb *db, int i, CvgMemberSlot *copy);

/*
 * Return a palloc'ed array with copies of all member slots in use at one moment, except for their
 * progress and horizon, and set *n to their number.  Takes CvgDb.lock.
 */
extern CvgMemberSlot *cvg_members_get(CvgDb *db, int *n);

/*
 * Return a palloc'ed array of the forgotten members that no longer have a slot, and set *n to their
 * number.  Takes CvgDb.lock.
 */
extern CvgObituary *cvg_obituaries_get(CvgDb *db, int *n);

/* Is this a former replica id of a member, under which it may come back?  Takes CvgDb.lock. */
extern bool cvg_is_former_id(CvgDb *db, const char *replica_id);

/*
 * For a member that is behind, return the last seq of the origin in slot i that it had under its
 * former replica ids, as far as it has told us; PG_INT64_MAX for one of its own origins.  Returns 0
 * for any other member.  The caller holds CvgDb.lock.
 */
extern int64 cvg_member_once_had(CvgDb *db, const CvgMemberSlot *member, int i);

/*
 * Is this a member that is behind, but is known to have again all that it once had, as far as we
 * have that?  The caller holds CvgDb.lock.
 */
extern bool cvg_member_has_past(CvgDb *db, const CvgMemberSlot *member);

/*
 * Return the literal of a text[] with the names, or replica ids, of the other members that count.
 */
extern char *cvg_members_literal(CvgDb *db, bool replica_ids);

#endif							/* CVG_SHMEM_MEMBER_SLOTS_H */
