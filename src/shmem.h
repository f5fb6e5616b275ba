/*-------------------------------------------------------------------------
 *
 * shmem.h
 *	  Everything pg_converge keeps in shared memory, and which lock covers
 *	  what.
 *
 * One CvgDb per database that has the extension.  All of it is a cache of
 * tables (node, origins, progress, log) plus statistics: it is rebuilt after
 * a restart by identity.c, and nothing here is needed for recovery.
 *
 * Locks of a CvgDb, to be taken in this order, never around I/O, SPI, or
 * anything that can raise an error:
 *	 commit_lock  last_seq, last_committed_seq, last_commit_lsn, *_logged,
 *	              own_*, and the seq fields of this database's in-flight
 *	              slots.
 *	              Taken by every commit that captured something.
 *	 lock         all the rest: identity, origins, peers, members.
 * hlc is atomic.  The in-flight slots' first_stamp is atomic and written by
 * its owner only.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_H
#define CVG_SHMEM_H

#include "compat.h"

#include "access/xlogdefs.h"
#include "core/base/base.h"
#include "core/base/histogram.h"
#include "core/base/wall_clock.h"
#include "core/gossip/heard.h"
#include "core/gossip/horizon.h"
#include "core/gossip/peers.h"
#include "core/gossip/quorum.h"
#include "core/gossip/wire.h"
#include "core/majority/bids.h"
#include "core/majority/lease.h"
#include "peer/route.h"
#include "port/atomics.h"
#include "resync_state.h"
#include "storage/condition_variable.h"
#include "storage/lwlock.h"
#include "storage/spin.h"
#include "utils/timestamp.h"

#define CVG_MAX_DATABASES	16	/* databases of one server with the extension */
#define CVG_MAX_ORIGINS		1024	/* replica ids known to one database */
#define CVG_MAX_MEMBERS		64
#define CVG_MAX_FORMERS		16	/* former incarnations that the log keeps something for */
#define CVG_DELETER_COUNTERS	64
#define CVG_ERROR_LEN		512
#define CVG_NAME_LEN		(CVG_MAX_REPLICA_ID + 1)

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
	CvgStamp	horizon_limit;	/* no more is reported; 0: none.  See catalog/change_quarantine.h */
	int64		floor;			/* entries <= floor are no longer in the log */
	int64		moved_seq;		/* a former id of ours: entries up to here were moved to a later one */
	uint64		seq_version;	/* CvgDb.progress_version when seq or pending_seq grew last */
	uint64		stable_version; /* CvgDb.stable_version when its entry in S did */
} CvgOriginSlot;

typedef enum CvgPeerState
{
	CVG_PEER_OFF = 0,			/* no worker runs: back-off, or not started yet */
	CVG_PEER_CONNECTING,
	CVG_PEER_STREAMING,			/* connected and pulling */
	CVG_PEER_PAUSED,
	CVG_PEER_FAILED				/* stopped by an error; retried */
} CvgPeerState;

/* One entry of converge.peers; owned by manager (config) and receiver (rest). */
typedef struct CvgPeerSlot
{
	bool		in_use;
	char		name[CVG_NAME_LEN];
	uint64		conninfo_hash;	/* the manager restarts the receiver when it changes */
	bool		paused;
	CvgPeerState state;
	pid_t		pid;			/* receiver, 0 if none */
	bool		stopping;		/* the manager has told it to end */
	bool		greeted;		/* the last attempt to connect got a greeting */
	bool		admitted;		/* it may apply what comes; see members.c */
	int			failures;		/* in a row */
	bool		invalid;			/* the last failure was caused by an invalid value */
	TimestampTz retry_at;		/* not before ... */
	bool		back;			/* ... unless it has greeted us since we last tried */
	char		replica_id[CVG_NAME_LEN];	/* as the peer said, "" if unknown */
	CvgRoute	route;			/* see peer/route.h */
	TimestampTz connected_at;
	TimestampTz last_contact;	/* last complete response */
	TimestampTz worked_at;		/* see CvgLink */
	int64		head_seq;		/* peer's own last seq, as last told ... */
	TimestampTz heard_at;		/* ... then, also if nothing of it is applied yet */
	bool		waits;			/* an entry that has come cannot be applied yet */
	/* counters since the slot was created */
	int64		entries;
	int64		rows;
	int64		bytes;			/* as they have travelled, ... */
	int64		unpacked_bytes; /* ... and before compression */
	int64		transactions;	/* local commits that applied them */
	int64		conflicts;
	int64		fetches;
	int64		retries;		/* deadlock and serialization failures */
	int64		errors;			/* that ended the link */
	double		apply_rate;		/* rows/s, decaying average */
	TimestampTz rate_at;
	TimestampTz facts_at;		/* it was asked for facts; see group/facts.c */
	TimestampTz facts_heard;	/* the facts are as of then, or later */
	TimestampTz last_error_at;
	char		last_error[CVG_ERROR_LEN];
	CvgResyncState resync;
} CvgPeerSlot;

/* Latest report of a member (possibly via others); see core/gossip/wire.h. */
typedef struct CvgMemberSlot
{
	bool		in_use;
	bool		expected;		/* a peer that has never answered: nobody else hears of it */
	bool		witness;		/* it has no data: group/witness.c */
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
	CvgStamp	echoes[CVG_MAX_MEMBERS];	/* what it had heard of others, by slot; what it asks is its own */
	uint64		told;			/* changes when there is an answer for it */
	int			release;		/* what it runs (catalog/versions.h), 0 old or unknown ... */
	CvgStamp	release_at;		/* ... as of then; 0 = unknown */
	int64		clock_ahead;	/* its clock less ours, in microseconds ... */
	int64		clock_error;	/* ... with at most this error ... */
	TimestampTz clock_at;		/* ... as of then; 0 = unknown */
	int64		taken;			/* sum of its progress, ... */
	TimestampTz took_at;		/* ... when that grew last, or it had all that we have */
	int64		given;			/* and of ours ... */
	TimestampTz gave_at;		/* ... when that grew last, or we had all that it has */
	/* by origin, indexed like CvgDb.origins */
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

/* This node's place in its group.  Each flag has one writer at a time, and is read without a lock. */
typedef struct CvgStanding
{
	volatile bool leaving;		/* writes are refused: setup/leave_group.c */
	volatile bool witness;		/* as converge.roster says */
} CvgStanding;

/* A replica id that a member had, and may be back with; see group/former_incarnations.c. */
typedef struct CvgFormerSlot
{
	char		replica_id[CVG_NAME_LEN];	/* "": slot unused */
	char		node_name[CVG_NAME_LEN];
	TimestampTz since;			/* when the member came under another one */
	int64		progress[CVG_MAX_ORIGINS];	/* what it had, indexed like CvgDb.origins */
} CvgFormerSlot;

/* How far this node is in taking over the rows of a peer: group/join.c. */
typedef enum CvgJoinState
{
	CVG_JOIN_NONE = 0,			/* in all other states, replicated tables cannot be written */
	CVG_JOIN_FENCING,			/* waiting for writers and receivers to end */
	CVG_JOIN_COPYING,			/* only the receiver of that peer runs */
	CVG_JOIN_CATCHING_UP		/* all receivers run */
} CvgJoinState;

typedef struct CvgJoin
{
	volatile CvgJoinState state;
	char		peer[CVG_NAME_LEN];
	char		table_name[2 * NAMEDATALEN];	/* whose rows came last */
	int64		rows;
	int64		bytes;
	char		error[CVG_ERROR_LEN];	/* why it has ended without success; or "" */
	char		replica_id[CVG_NAME_LEN];	/* catching up: the peer's when it gave its rows, */
	int64		last_seq;		/* and its latest entry that they show */
	TimestampTz greeted_at;		/* when that peer was greeted; since then others hear of this node */
	uint64		kick;			/* the kick with which members were asked; 0: not yet */
} CvgJoin;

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
	CvgHistogram here[CVG_MAX_ORIGINS]; /* from commit there to commit here; indexed like CvgDb.origins */
} CvgFigures;

/* A row that was read, and is to be compared with that of a peer: worker/compare_worker.c. */
#define CVG_READ_REPAIRS	64
#define CVG_READ_KEY_LEN	128

typedef struct CvgReadRepair
{
	Oid			relid;			/* InvalidOid: free */
	char		peer[CVG_NAME_LEN];
	int			len;
	uint8		key[CVG_READ_KEY_LEN];	/* as in a change */
} CvgReadRepair;

/* What sessions here ask all other nodes: core/gossip/heard.h. */
typedef struct CvgAsking
{
	pg_atomic_uint64 told;		/* bumped when all are to hear what somebody asks */
	CvgStamp	latest;			/* question of a session here; the rest is under lock, too */
	int64		loud_until;		/* by cvg_boot_clock(): all are told of it, also if all pull from here */
	CvgMarks	marks;			/* of our reports */
} CvgAsking;

typedef struct CvgDb
{
	Oid			dboid;			/* InvalidOid = free; under CvgShared.lock */
	LWLock		commit_lock;
	LWLock		lock;

	/* identity: set once by identity.c before ready is set, then constant
	 * until incarnation changes (which takes both locks) */
	bool		ready;
	Oid			node_table;		/* converge.node that it was read from */
	int32		origin;			/* own origins.id */
	char		replica_id[CVG_NAME_LEN];
	char		node_name[CVG_NAME_LEN];
	uint64		boot_id;
	bool		renewing;		/* the manager is making a new incarnation */
	bool		members_read;	/* the manager has read the members since this server started */
	int64		reset_at;		/* by cvg_boot_clock(): when the slot began without them */
	int32		log_segment;	/* where inserts go */
	int64		boot_seq;		/* own last seq when this server started */

	pg_atomic_uint64 hlc;		/* last stamp drawn or seen */
	pg_atomic_uint64 stamp_ceiling; /* durable: no horizon above it is told */
	slock_t		wall_lock;
	CvgWallClock wall;			/* under wall_lock, which may be taken under any other */

	/* under commit_lock */
	int64		last_seq;		/* taken */
	int64		last_committed_seq;
	XLogRecPtr	last_commit_lsn;	/* flush to here before telling anyone */
	uint64		stable_logged;	/* stable_version known to be in a committed entry */
	uint64		deps_logged;	/* progress_version likewise */

	/* where the next own entry goes; see log/ownlog.c */
	Oid			own_file;		/* file number of the table, 0 = begin anew */
	uint32		own_block;		/* block that is being filled */
	uint32		own_blocks;		/* number of blocks that exist */
	uint32		own_room;		/* bytes that are left in own_block */
	int32		own_segment;	/* of the latest place, -1: none was given yet ... */
	int64		own_since;		/* ... nor has it been another since this own seq */

	pg_atomic_uint64 progress_version;	/* bumped when any pending_seq moves */
	pg_atomic_uint64 stable_version;	/* bumped when stable grows */
	pg_atomic_uint64 members_version;	/* bumped when there is another set of members */
	pg_atomic_uint64 kick;		/* bumped to make long polls answer at once */
	pg_atomic_uint32 waiting;	/* commits that wait for other nodes: meanwhile nothing pauses */

	/* Transactions that write tombstones: tombstone/deleters.c. */
	pg_atomic_uint64 deleters[CVG_DELETER_COUNTERS];

	/*
	 * Are there quarantined rows?  quarantined changes with every row that is quarantined, before
	 * that commits, and is never 0.  none_quarantined is the value it had when the manager last
	 * found none; after a start they differ until the manager has looked.
	 */
	pg_atomic_uint64 quarantined;
	pg_atomic_uint64 none_quarantined;

	/*
	 * Several, because a backend that waits for news for its peer must not wake up
	 * whenever something is applied here that the peer gets elsewhere.
	 */
	ConditionVariable changed;	/* progress moves, or config changes */
	ConditionVariable hurry;	/* ends pauses: waiting or kick has changed */
	ConditionVariable news;		/* a peer may be served: a seq has ended, kick */

	/* under lock */
	int64		claimed_seq;	/* smallest own seq of which a peer has an entry that we lack, or 0 */
	int64		confirmed_seq;	/* an own entry that a peer has, and all before it */
	CvgAsking	asking;
	pid_t		manager_pid;
	uint32		orders;			/* counts the commits that have changed our settings, or paused or forgotten peers */
	uint32		orders_read;	/* how many of them the manager has followed */
	bool		out_of_ids;		/* no replica id is left for this node */
	bool		manager_wanted; /* cleared while DROP DATABASE etc. wants it gone */
	Latch	   *manager_latch;	/* valid while manager_pid <> 0 */
	TimestampTz manager_retry_at;
	int			norigins;
	int			nmembers;		/* later slots were never used; each is on a page of its own */
	CvgJoin		join;

	/* The rest is large.  It is not touched until a database takes the slot, and is zeroed then. */
	CvgOriginSlot origins[CVG_MAX_ORIGINS];
	XLogRecPtr	apply_lsn;		/* flush to here before acknowledging progress */
	CvgStamp	stable[CVG_MAX_ORIGINS];	/* the stable clock S, durable */
	CvgPeerSlot peers[CVG_MAX_PEERS];
	CvgMemberSlot members[CVG_MAX_MEMBERS];

	/*
	 * Of each member that is served here, the origins that it wants from us
	 * besides ours, as bits: see cvg_origin_bit().
	 */
	uint64		wants[CVG_MAX_MEMBERS];
	CvgFormerSlot formers[CVG_MAX_FORMERS];
	CvgStanding standing;
	int			nread_repairs;
	CvgReadRepair read_repairs[CVG_READ_REPAIRS];
	CvgAdaptive adaptive;
} CvgDb;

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

/* One per backend.  seq is under the database's commit_lock. */
typedef struct CvgInflight
{
	pg_atomic_uint64 first_stamp;	/* lower bound of its stamps, 0 = none drawn */
	int			db;				/* index of its CvgDb; valid if first_stamp <> 0 */
	int64		seq;			/* taken, not yet committed or aborted; 0 none */
	TransactionId xid;			/* valid while seq is */

	/* after the commit; written by its owner only, see log/commit_wait.c */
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

/* A question that a session hands to the process that talks to the voters: majority/vote_request.h. */
typedef struct CvgQuestion
{
	CvgQuestionState state;
	bool		unattended;		/* nobody waits for the answer */
	Oid			dboid;
	int			wish;			/* CvgAskWish */
	bool		only_mine;
	char		name[CVG_NAME_LEN];
	int64		length;			/* microseconds */
	int			nvoters;
	char		voters[CVG_MAX_VOTERS][CVG_NAME_LEN];
	int64		patience;		/* microseconds */
	int			session;		/* index into cvg_bidders */
	CvgBid		rival;			/* the bid that the question is about */
	int			index_len;
	uint8		index[CVG_GUARD_LEN];	/* to be guarded: majority/unique_values.h */
	/* the answer */
	int			result;			/* CvgAskResult; 0: there was no majority */
	CvgLease	lease;
	bool		behind;			/* this node lacks entries that voters go by */
	int			word;			/* CvgVoteWord, about a rival, */
	int64		last_seq;		/* and its latest entry */
	char		problem[CVG_ERROR_LEN]; /* the last one, or "" */
} CvgQuestion;

#define CVG_MAX_RIVALS		32

/* Of a session: the places that its transaction takes, under CvgMajority.lock; majority/unique_values.h. */
typedef struct CvgBidderSlot
{
	Oid			dboid;
	CvgBidder	bidder;
	int			nrivals;		/* what the voters have said */
	CvgBid		rivals[CVG_MAX_RIVALS];
	bool		more;			/* there was no room for all */
} CvgBidderSlot;

/* What a node has of a lease: majority/vote_request.c. */
typedef struct CvgOwnLease
{
	Oid			dboid;			/* InvalidOid: free */
	char		name[CVG_NAME_LEN];
	CvgTenure		held;
	int64		changed_at;
	int64		release_at;		/* not 0: voters may count it as ours beyond "held" */
} CvgOwnLease;

/* The process of a database: majority/vote_worker.c. */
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

typedef struct CvgShared
{
	LWLock		lock;			/* dboid of all slots, launcher fields */
	pid_t		launcher_pid;
	Latch	   *launcher_latch;
	uint32		probe_requests; /* bumped to have all databases looked at */
	CvgDb		db[CVG_MAX_DATABASES];
	CvgFigures	figures[CVG_MAX_DATABASES]; /* separate, because a CvgDb is often copied */
	CvgMajority majority;
	pg_atomic_uint64 packers;	/* commits of packs (tombstone/packs.c), counted as in tombstone/deleters.c */
	pg_atomic_uint32 inflight_used; /* later slots were never used */
	CvgInflight inflight[FLEXIBLE_ARRAY_MEMBER];
} CvgShared;

/*
 * Which keys may have a tombstone: tombstone/filter.c.  One for each of
 * CvgShared.db, apart from it, so that memory is used only where there are some.
 */
#define CVG_GRAVE_BITS		(2 * 1024 * 1024)
#define CVG_GRAVE_TABLES	(64 * 1024)

typedef struct CvgGraves
{
	pg_atomic_uint32 version;	/* odd: an unset bit says that there is none */
	pg_atomic_uint32 vain;		/* looks that found nothing though a bit was set */
	uint32		rows;			/* tombstones that it was made from; the manager's */
	pg_atomic_uint32 bits[(CVG_GRAVE_BITS + CVG_GRAVE_TABLES) / 32];	/* of keys, then of tables */
} CvgGraves;

/* Hints for as many rows as fit into shared_buffers, shared by all databases: table/rowhints.c. */
#define CVG_ROW_HINTS		(Min((uint32) NBuffers, 512 * 1024) * 8)

extern CvgShared *cvg_shared;	/* NULL when not preloaded */
extern CvgGraves *cvg_graves;	/* likewise */
extern pg_atomic_uint64 *cvg_row_hints;	/* likewise */
extern CvgBidderSlot *cvg_bidders;	/* likewise; by CVG_MY_SLOT() */

/* Stop using the filter until the manager has rebuilt it. */
extern void cvg_graves_distrust(CvgGraves *graves);

/* Shared state of one module, once for each database.  It is zeroed when a database takes a slot. */
typedef struct CvgDbArea
{
	const char *name;
	Size		size;
	char	   *base;
	struct CvgDbArea *next;
} CvgDbArea;

extern void cvg_db_area_add(CvgDbArea *area);	/* from _PG_init */
extern void *cvg_db_area(const CvgDbArea *area, const CvgDb *db);

extern void cvg_shmem_init(void);	/* from _PG_init: installs the hooks */

/* ereport(ERROR) unless the library was preloaded. */
extern void cvg_require_preload(void);

/* The slot if there is one (ready or not), else NULL.  Never an error. */
extern CvgDb *cvg_db_find(Oid dboid);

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
extern void cvg_wake_manager(CvgDb *db);

/*
 * Answer all who pull from here at once.  Their next requests bring reports that are newer than
 * the number returned.  Never an error.
 */
extern uint64 cvg_kick(CvgDb *db);

/*
 * Like cvg_kick(), but also asks, through other nodes, those that do not pull from here.  A report counts
 * as an answer if its node has heard a stamp of ours no older than *asked.
 */
extern uint64 cvg_ask(CvgDb *db, CvgStamp *asked);

/* Like cvg_ask(), but the peers we pull from also answer at once, which frees our receivers for other work. */
extern uint64 cvg_ask_loudly(CvgDb *db);

/* Microseconds since the machine booted, by a clock that cannot be set and keeps running during sleep. */
extern int64 cvg_boot_clock(void);

/* Wake everybody who waits for something of this database. */
extern void cvg_tell_all(CvgDb *db);

/* My in-flight slot. */
extern CvgInflight *cvg_my_inflight(void);

/*
 * How many in-flight slots have ever been used.  Each commit scans them, and max_connections may
 * be much larger.
 */
static inline int
cvg_inflight_used(void)
{
	return (int) pg_atomic_read_u32(&cvg_shared->inflight_used);
}

/* Stamps.  All of them bump hlc; never an error. */
extern CvgStamp cvg_stamps_draw(CvgDb *db, TimestampTz now, int n);	/* the first of n */
extern void cvg_stamp_observe(CvgDb *db, CvgStamp seen);

/* The largest stamp that we accept from others now: converge.max_clock_skew ahead of our clock. */
extern CvgStamp cvg_latest_stamp(void);

/* A stamp for something other than a write. */
extern CvgStamp cvg_stamp_draw(CvgDb *db);

/*
 * The wall clock, without leaps that are in doubt (core/base/wall_clock.h).  Use it for all that
 * cannot be taken back: promises, and dropping what is old.
 */
extern TimestampTz cvg_believed_time(CvgDb *db);
extern void cvg_wall_clock_heard(CvgDb *db, TimestampTz peer_time);
extern void cvg_wall_clock_check(CvgDb *db);	/* by the manager */

/*
 * Origin slots: caller holds db->lock.  Slots are appended only, so an index
 * stays good.  By name, a slot that another process has not committed yet
 * does not exist.
 */
extern CvgOriginSlot *cvg_origin_slot(CvgDb *db, int32 id);
extern CvgOriginSlot *cvg_origin_slot_by_name(CvgDb *db, CvgSlice replica_id);

/* Index of the own origin's slot, -1 if there is none yet. */
extern int	cvg_own_slot(CvgDb *db);

/* The last own seq that was taken, and the last that has committed. */
extern int64 cvg_last_seq(CvgDb *db);
extern int64 cvg_committed_seq(CvgDb *db);

/* Slot of a peer, or of a member; the caller holds db->lock.  NULL if there is none. */
extern CvgPeerSlot *cvg_peer_slot(CvgDb *db, const char *name);
extern CvgMemberSlot *cvg_member_slot(CvgDb *db, CvgSlice node_name);

/* Clock of some entries, palloc'ed; sorts them. */
extern CvgSlice cvg_make_clock(CvgClockEntry *entries, int n);

/*
 * Begin a horizon of our own stamps, held back for transactions in progress; under
 * commit_lock.  unseen: for those, too, whose seq is taken and whose rows may not be
 * visible yet.
 */
extern void cvg_horizon_inflight(CvgDb *db, bool unseen, CvgHorizon *own);

/*
 * Clocks of the node, palloc'ed vclock bytes; they take db->lock (and
 * commit_lock for the own origin) themselves.
 */
extern CvgSlice cvg_progress_clock(CvgDb *db);	/* with own last committed seq */
extern CvgSlice cvg_horizon_clock(CvgDb *db, int64 *own_last_seq);
extern CvgSlice cvg_stable_clock(CvgDb *db);

/* The entries of S that have grown since this version; see cvg_is_unsaid(). */
extern CvgSlice cvg_stable_news(CvgDb *db, uint64 said);

/*
 * Raise an entry of S; false if it is that high already.  The caller holds db->lock, and bumps
 * stable_version afterwards.
 */
extern bool cvg_stable_raise(CvgDb *db, int slot, CvgStamp value);

/*
 * For each origin, a stamp up to which every write is visible from now on, or never will be.  Must
 * not be sent as a horizon, because it does not say which entries hold those writes.
 */
extern CvgSlice cvg_visible_clock(CvgDb *db);

/* How far entries of our former replica ids were moved to later ones (core/gossip/incarnation.h). */
extern CvgSlice cvg_past_clock(CvgDb *db);

/*
 * Have a row that was read compared with that of a peer.  The reader never waits: it leaves the
 * key in one of a few slots, for worker/compare_worker.c.  If none is free, or the key is long, nothing is
 * compared.
 */
extern void cvg_read_repair_ask(CvgDb *db, Oid relid, const char *peer, CvgSlice key);

/* Take one that is waiting; false if there is none. */
extern bool cvg_read_repair_take(CvgDb *db, CvgReadRepair *out);

#endif							/* CVG_SHMEM_H */
