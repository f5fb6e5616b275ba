/*-------------------------------------------------------------------------
 *
 * turn_state.h
 *	  The turns of all nodes (core/schema/turns.h), and the holds on the tables of this one.
 *
 * Covered by CvgDb.lock, which the functions take unless they say otherwise.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_TURN_STATE_H
#define CVG_SHMEM_TURN_STATE_H

#include "node/compat.h"

#include "core/schema/turns.h"
#include "node/shmem/member_slots.h"
#include "storage/lockdefs.h"

/* The first release in which migrators have claims. */
#define CVG_RELEASE_MIGRATORS		CVG_RELEASE(0, 6, 0)

/*
 * A node that migrates reports twice a second.  After so long without a report it counts as lost.
 */
#define CVG_TURN_SILENCE_MS		5000

/* The first attempt at holds lasts this long, and each later one twice as long, up to a limit. */
#define CVG_FIRST_ATTEMPT_MS	500
#define CVG_LONGEST_ATTEMPT_MS	4000

#define CVG_MAX_HOLDS			(CVG_MAX_CLAIMS + 128)
#define CVG_MAX_ARRIVED			1024
#define CVG_MAX_TOOL_TABLES		16
#define CVG_MAX_LOCKED_EARLY	8

/* Room for the turns of all members.  One that has all the claims it can have takes 14 kB. */
#define CVG_TURNS_SIZE			(96 * 1024)

/* In place of the slot of a member. */
#define CVG_THIS_NODE			CVG_MAX_MEMBERS

/* The stages of a hold, in their order. */
typedef enum CvgHoldStage
{
	CVG_NOT_HELD,
	CVG_HOLD_CLOSING,			/* transactions that have written anything may still come in */
	CVG_HOLD_CLOSED,			/* only those that have the relation locked may go on */
	CVG_HOLD_QUIET				/* they have ended */
} CvgHoldStage;

/* A relation whose statements wait for a migration. */
typedef struct CvgHold
{
	CvgTurnClaim claim;
	int64		migrator;
	Oid			relid;			/* never a partition; InvalidOid: all replicated tables */
	uint8		member;			/* the slot of the migrator's node, or CVG_THIS_NODE */
	uint8		stage;			/* a CvgHoldStage */
	bool		is_whole;		/* the claim is from a whole turn, and its lock mode is a guess */
	TimestampTz since;
	int64		needed;			/* see cvg_hold_is_over() */
	TimestampTz committed_at;	/* when we heard that its migration has ended; 0 until then */
} CvgHold;

/* What this node has given up waiting for. */
typedef struct CvgPassedOver
{
	int64		generation;		/* a report of the member with at least this generation */
	int64		own_seq;		/* the member to apply this entry of ours */
	int64		its_seq;		/* to apply this one of the member's */
} CvgPassedOver;

/* Something that happened to a table, an object or a command at some time. */
typedef struct CvgArrived
{
	uint64		key;
	TimestampTz at;
} CvgArrived;

/* Where a member's turn is in CvgTurnState.turns, and of which report it is. */
typedef struct CvgTurnPlace
{
	int			offset;
	int			len;
	int64		generation;
} CvgTurnPlace;

typedef struct CvgTurnState
{
	/* These three are read without the lock. */
	volatile int nholds;
	volatile bool no_key_holds; /* converge.key_holds is known to stop nobody */
	volatile int64 postpone_until;	/* by cvg_boot_clock(); see schema/turns/deadlocks.c */

	int			nwaiters;		/* see migration_waiters.h */
	int64		wanted_at;		/* when any node last had a migrator, by cvg_boot_clock() */
	CvgTurn		own;
	CvgPassedOver passed_over[CVG_MAX_MEMBERS]; /* by the slots of the members */

	/* only the manager changes these */
	CvgHold		holds[CVG_MAX_HOLDS];

	/* tables that migrations have locked before their first command; see statement_claims.c */
	CvgArrived	locked_early[CVG_MAX_LOCKED_EARLY];

	/* see stale_reads.c */
	int			arriving;		/* commits in progress */
	TimestampTz unknown_at;		/* when a migration arrived that may have touched anything */
	CvgArrived	tool_tables[CVG_MAX_TOOL_TABLES];
	CvgArrived	arrived[CVG_MAX_ARRIVED];

	/* the turns of the members as they came (core/schema/turn_formats.h), without gaps */
	CvgTurnPlace places[CVG_MAX_MEMBERS];
	int			turns_len;
	uint8		turns[CVG_TURNS_SIZE];
} CvgTurnState;

/* A member with the turn of its latest report, or this node with its own. */
typedef struct CvgNodeTurn
{
	int			slot;			/* or CVG_THIS_NODE */
	char		name[CVG_NAME_LEN];
	char		replica_id[CVG_NAME_LEN];
	int64		generation;
	TimestampTz received_at;
	int64		last_seq;
	int64		applied;		/* its last entry that is applied here */
	int64		has;			/* our last entry that is applied there */
	CvgTurn		turn;
} CvgNodeTurn;

extern CvgDbArea cvg_turn_area;

/* The caller holds CvgDb.lock. */
static inline CvgTurnState *
cvg_db_turn(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_turn_area, db);
}

/* For the volatile fields, and for the manager to read what only it changes. */
static inline CvgTurnState *
cvg_db_turn_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_turn_area, db);
}

/* Note that this node or another one has a migrator.  The caller holds CvgDb.lock exclusively. */
extern void cvg_turn_is_wanted(CvgDb *db);

/*
 * Return our turn for the next report, as a clock.  Call before the report's other clocks are read.
 */
extern CvgSlice cvg_turn_to_report(CvgDb *db);

/*
 * Keep the turn of a member's new report, as a clock and decoded; that is NULL if the clock is
 * empty.  Returns true if anybody has to be told.  The caller holds CvgDb.lock exclusively.
 */
extern bool cvg_turn_absorb(CvgDb *db, const CvgMemberSlot *member, CvgSlice clock,
							const CvgTurn *turn);

/* Return a member's turn as a clock in shared memory.  The caller holds CvgDb.lock. */
extern CvgSlice cvg_turn_of_member(const CvgDb *db, const CvgMemberSlot *member);

/* Return this node and then all members that have data, as a list of CvgNodeTurn *. */
extern List *cvg_node_turns(CvgDb *db);

/* Has the node reported so recently that its claims count? */
extern bool cvg_node_is_heard(const CvgNodeTurn *node);

/* A turn has changed: have the reports sent at once, and wake whoever waits.  Never an error. */
extern void cvg_turn_announce(CvgDb *db);

/* Can the entries of a member be expected to be applied here, without anybody's help? */
extern bool cvg_entries_can_come(CvgDb *db, const CvgNodeTurn *member);

/*
 * Since when has a lock on this node kept a member's entries from being applied?  0 if none does.
 */
extern TimestampTz cvg_entries_blocked_since(CvgDb *db, const CvgNodeTurn *member);

/* Are receivers to postpone changes of locked rows (schema/turns/deadlocks.c)?  Takes no lock. */
extern bool cvg_postpones_changes(const CvgDb *db);

/* May a statement of this database have to wait for a hold?  Takes no lock. */
extern bool cvg_any_holds(bool writes);

/*
 * Return the latest stage of the holds that keep this lock off a relation, other than those of one
 * migrator.  That hold is copied, unless hold is NULL.  is_replicated says whether the relation is.
 */
extern CvgHoldStage cvg_hold_of(Oid relid, bool is_replicated, LOCKMODE mode, int64 except,
								CvgHold *hold);

/* Have all writers of a table been held since before this stamp of the node that has asked? */
extern bool cvg_was_held_at(Oid rootid, CvgStamp stamp);

#endif							/* CVG_SHMEM_TURN_STATE_H */
