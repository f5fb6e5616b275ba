/*-------------------------------------------------------------------------
 *
 * shmem.h
 *	  Everything pg_converge keeps in shared memory, and which lock covers
 *	  what.
 *
 * One CvgDb per database that has the extension: its identity, two locks, and condition variables.
 * All other state of a database is in areas (CvgDbArea), each a struct of the module that owns it.
 * It is a cache of tables (node, origins, progress, log) plus statistics: it is rebuilt after a
 * restart by identity.c, and nothing here is needed for recovery.
 *
 * Locks of a CvgDb, to be taken in this order, never around I/O, SPI, or anything that can raise an
 * error.  Several areas share one, so that they can be read in one critical section.
 *	 commit_lock  the last seq that was taken (node/shmem/own_commits.h) and the insert position of
 *	              storage/log/ownlog.c.  Taken once by every commit that captured something.
 *	 lock         in shmem/: origin_slots, member_slots, peer_slots, join_state, own_past,
 *	              manager_state, report_requests, read_repairs; CvgFigures; and the areas that are
 *	              private to other modules, unless they say otherwise.
 *	 report_lock  is apart from these.  It is held while this node makes a report, and takes the others.
 *	 neither      node/shmem/stamps.h, storage/quarantine/counter.c and storage/tombstone/deleters.c use atomics.  So do
 *	              the in-flight slots, which only their owners write, and what own_commits.h says of ended commits.
 *
 * An accessor such as cvg_db_members() asserts the lock.  Its twin cvg_db_members_unlocked() marks
 * the few places that do without, and says what they may rely on.
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_H
#define CVG_SHMEM_H

#include "node/compat.h"

#include "access/xlogdefs.h"
#include "core/base/base.h"
#include "core/base/histogram.h"
#include "core/log/wire.h"
#include "core/majority/bids.h"
#include "core/majority/lease.h"
#include "core/members/peers.h"
#include "core/members/quorum.h"
#include "port/atomics.h"
#include "storage/condition_variable.h"
#include "storage/lwlock.h"
#include "utils/timestamp.h"

#define CVG_MAX_DATABASES	16	/* databases of one server with the extension */
#define CVG_MAX_ORIGINS		1024	/* replica ids known to one database */
#define CVG_MAX_MEMBERS		255	/* other nodes of a group; one more number still fits a byte */
#define CVG_MAX_FORMERS		16	/* former incarnations that the log keeps something for */
#define CVG_ERROR_LEN		512
#define CVG_NAME_LEN		(CVG_MAX_REPLICA_ID + 1)

/* Statistics of the waits at one consistency level: converge.stat_consistency. */
typedef struct CvgLevelStats
{
	int64		commits;
	int64		statements;
	int64		reached;
	int64		timeouts;
	CvgHistogram waits;

	/* statements with converge.max_staleness */
	int64		within_bound;
	int64		waited_for_bound;
	int64		beyond_bound;	/* failed, or went on with a warning */
	int64		staleness_known;
	int64		staleness_us;	/* sum of those */
} CvgLevelStats;

/*
 * How well this node and the others keep up; see latency_stats.h.  All under CvgDb.lock,
 * except that a commit starts a probe under commit_lock.
 */
typedef struct CvgFigures
{
	TimestampTz reset_at;
	CvgHistogram everywhere;	/* from commit here until all members have it */
	pg_atomic_uint64 probe_seq; /* own entry that is being watched; 0 = the next one will be */
	int32		probe_origin;	/* the own origin then */
	TimestampTz probe_at;		/* when it was committed */
	TimestampTz facts_wanted_at;	/* somebody wanted to know what peers say of themselves */
	CvgLevelStats levels[CVG_NUM_LEVELS];
	CvgHistogram here[CVG_MAX_ORIGINS]; /* from commit there to commit here; indexed like the origin slots */
} CvgFigures;

/* Makes a field begin a cache line, so that writes to it do not slow down the readers of earlier fields. */
#define CVG_NEW_CACHE_LINE	pg_attribute_aligned(PG_CACHE_LINE_SIZE)

typedef struct CvgDb
{
	LWLock		commit_lock CVG_NEW_CACHE_LINE;
	LWLock		lock CVG_NEW_CACHE_LINE;
	LWLock		report_lock CVG_NEW_CACHE_LINE;
	Oid			dboid CVG_NEW_CACHE_LINE;	/* InvalidOid = free; under CvgShared.lock */

	/*
	 * The identity is set by storage/log/identity.c under both locks, before "ready".  It then stays the same
	 * until the next incarnation, and is read without a lock.
	 */
	bool		ready;
	bool		awaits_id;		/* this branch was reinitialized; see node/catalog/orders.h */
	Oid			node_table;		/* converge.node that it was read from */
	int32		origin;			/* own origins.id */
	char		replica_id[CVG_NAME_LEN];
	char		node_name[CVG_NAME_LEN];
	uint64		boot_id;

	/*
	 * Several, because a backend that waits for news for its peer must not wake up
	 * whenever something is applied here that the peer gets elsewhere.
	 */
	ConditionVariable changed CVG_NEW_CACHE_LINE;	/* progress moves, or config changes */
	ConditionVariable hurry;	/* ends pauses: a commit waits, or there was a kick */
	ConditionVariable news;		/* a peer may be served: a seq has ended, kick */
} CvgDb;

/*
 * One per backend, in a cache line of its own.  Others read it without a lock; see
 * cvg_inflight_read() in node/shmem/own_commits.h.
 */
typedef struct CvgInflight
{
	pg_atomic_uint64 first_stamp CVG_NEW_CACHE_LINE;	/* lower bound of its stamps, 0 = none drawn */
	int			db;				/* index of its CvgDb; valid if first_stamp <> 0 */
	pg_atomic_uint64 seq;		/* taken, not yet committed or aborted; 0 none */
	TransactionId xid;			/* valid while seq is */

	/* after the commit; written by its owner only, see storage/log/commit_wait.c */
	int			wait_db;
	pg_atomic_uint64 wait_seq;	/* other nodes are to have it; 0 none */
	Latch	   *wait_latch;
	pid_t		peer_pid;		/* the backend, if it serves a peer; see smart_stop.c */
} CvgInflight;

#define CVG_MAX_VOTERS		15
#define CVG_MAX_QUESTIONS	64
#define CVG_GUARD_LEN		2048
#define CVG_MAX_LEASES		1024	/* that the databases of a server have at a time */

typedef enum CvgQuestionState
{
	CVG_QUESTION_FREE = 0,
	CVG_QUESTION_ASKED,
	CVG_QUESTION_TAKEN_UP,		/* by the asker, which owns the other fields until it answers */
	CVG_QUESTION_ANSWERED,
	CVG_QUESTION_GIVEN_UP		/* by the session; the asker frees it */
} CvgQuestionState;

/* A question that a session hands to the process that talks to the voters: replication/session/vote_request.h. */
typedef struct CvgQuestion
{
	CvgQuestionState state;
	bool		unattended;		/* nobody waits for the answer */
	Oid			dboid;
	int			wish;			/* CvgAskKind */
	bool		only_mine;
	char		name[CVG_NAME_LEN];
	int64		length;			/* microseconds */
	int			nvoters;
	char		voters[CVG_MAX_VOTERS][CVG_NAME_LEN];
	int64		patience;		/* microseconds */
	int			session;		/* index into cvg_bidders */
	CvgBid		rival;			/* the bid that the question is about */
	int			index_len;
	uint8		index[CVG_GUARD_LEN];	/* to be guarded: replication/session/unique_values.h */
	/* the answer */
	int			result;			/* CvgAskResult; 0: there was no majority */
	CvgLease	lease;
	bool		behind;			/* this node lacks entries that voters go by */
	int			word;			/* CvgVoteWord, about a rival, */
	int64		last_seq;		/* and its latest entry */
	char		problem[CVG_ERROR_LEN]; /* the last one, or "" */
} CvgQuestion;

#define CVG_MAX_RIVALS		32

/* Of a session: the places that its transaction takes, under CvgMajority.lock; replication/session/unique_values.h. */
typedef struct CvgBidderSlot
{
	Oid			dboid;
	CvgBidder	bidder;
	int			nrivals;		/* what the voters have said */
	CvgBid		rivals[CVG_MAX_RIVALS];
	bool		more;			/* there was no room for all */
} CvgBidderSlot;

/* What a node has of a lease: replication/session/vote_request.c. */
typedef struct CvgOwnLease
{
	Oid			dboid;			/* InvalidOid: free */
	char		name[CVG_NAME_LEN];
	CvgTenure		held;
	int64		changed_at;
	int64		release_at;		/* not 0: voters may count it as ours beyond "held" */
} CvgOwnLease;

/* The process of a database: group/majority/vote_worker.c. */
typedef struct CvgAsker
{
	pid_t		pid;			/* 0: it does not run */
	Latch	   *latch;			/* valid while it does */
	int64		started_at;		/* by the clock since boot; 0: it is not to run */
	int64		mended_at;		/* voters were looked after then */
} CvgAsker;

typedef struct CvgMajority
{
	LWLock		lock;			/* covers all but the next two fields */
	uint64		start;			/* random: which start of the server this is, ... */
	int64		started_at;		/* ... when that was by the clock since boot */
	CvgAsker	askers[CVG_MAX_DATABASES];	/* as CvgShared.db */
	ConditionVariable answered;
	CvgQuestion questions[CVG_MAX_QUESTIONS];
	int			nleases;		/* later ones were never used */
	CvgOwnLease leases[CVG_MAX_LEASES];
} CvgMajority;

/* What has happened to the row states of some tables, of any database: storage/state/state_watch.h. */
#define CVG_STATE_WATCHES	256

typedef struct CvgStateWatch
{
	pg_atomic_uint64 singles;
	pg_atomic_uint64 packs;
	pg_atomic_uint64 packer;
} CvgStateWatch;

typedef struct CvgShared
{
	LWLock		lock;			/* dboid of all slots, launcher fields */
	TimestampTz started_at;		/* when this memory was set up, at a start or after a crash */
	pid_t		launcher_pid;
	Latch	   *launcher_latch;
	uint32		probe_requests; /* bumped to have all databases looked at */
	CvgDb		db[CVG_MAX_DATABASES];
	CvgFigures	figures[CVG_MAX_DATABASES];
	CvgMajority majority;
	pg_atomic_uint64 packers;	/* commits of packs (storage/tombstone/packs.c), counted as in storage/tombstone/deleters.c */
	CvgStateWatch state_watches[CVG_STATE_WATCHES];
	pg_atomic_uint32 inflight_used; /* later slots were never used */
	CvgInflight inflight[FLEXIBLE_ARRAY_MEMBER];
} CvgShared;

/* Hints for as many rows as fit into shared_buffers, shared by all databases: storage/state/rowhints.c. */
#define CVG_ROW_HINTS		(Min((uint32) NBuffers, 512 * 1024) * 8)

extern CvgShared *cvg_shared;	/* NULL when not preloaded */
extern pg_atomic_uint64 *cvg_row_hints;	/* likewise */
extern CvgBidderSlot *cvg_bidders;	/* likewise; by CVG_MY_SLOT() */

/*
 * Shared state of one module, once for each database.  When a database takes or releases a slot, it is
 * zeroed except for its first "lasting" bytes, which are zeroed only when the server starts.  Then
 * "reset" is called, if there is one; no lock of the CvgDb is held.
 */
typedef struct CvgDbArea
{
	const char *name;
	Size		size;
	Size		lasting;
	void		(*reset) (void *state);
	bool		common;			/* all databases use all of it, so it is never zeroed again */
	char	   *base;
	struct CvgDbArea *next;
} CvgDbArea;

extern void cvg_db_area_add(CvgDbArea *area);	/* from _PG_init */

/* The part of an area that belongs to a database.  The module says which lock covers it. */
static inline void *
cvg_db_area(const CvgDbArea *area, const CvgDb *db)
{
	return area->base + (db - cvg_shared->db) * area->size;
}


/* ereport(ERROR) unless the library was preloaded. */
extern void cvg_require_preload(void);

/* The slot if there is one (ready or not), else NULL.  Never an error. */
extern CvgDb *cvg_db_find(Oid dboid);

/*
 * Like cvg_db_find(MyDatabaseId), but without a lock, for what every statement or row needs.  The
 * caller must be prepared for the slot to be released at any time.
 */
extern CvgDb *cvg_db_peek(void);

/* Find or make the slot (not ready).  ERROR when all are taken. */
extern CvgDb *cvg_db_acquire(Oid dboid);
extern void cvg_db_release(Oid dboid);

static inline CvgFigures *
cvg_figures(CvgDb *db)
{
	return &cvg_shared->figures[db - cvg_shared->db];
}

static inline CvgAsker *
cvg_asker(const CvgDb *db)
{
	return &cvg_shared->majority.askers[db - cvg_shared->db];
}

/* Reset the statistics.  The caller holds CvgDb.lock, or is alone. */
extern void cvg_figures_reset(CvgDb *db);

/* Wake the launcher: a database may have something for it. */
extern void cvg_wake_launcher(void);

/* Microseconds since the machine booted, by a clock that cannot be set and keeps running during sleep. */
extern int64 cvg_boot_clock(void);

/* Wake everybody who waits for something of this database. */
extern void cvg_tell_all(CvgDb *db);

/* My in-flight slot. */
extern CvgInflight *cvg_my_inflight(void);

/*
 * How many in-flight slots have ever been used.  Scans stop there, since max_connections may be
 * much larger.
 */
static inline int
cvg_inflight_used(void)
{
	return (int) pg_atomic_read_u32(&cvg_shared->inflight_used);
}

#endif							/* CVG_SHMEM_H */
