/*-------------------------------------------------------------------------
 *
 * turns.h
 *	  How migrations lock objects and tables on all nodes that can reach each other.
 *
 * A transaction that runs DDL is a *migrator*.  It makes a *claim* on the name of each object that
 * it touches.  Migrators of different nodes take turns if their claims conflict, and do not affect
 * each other otherwise.  A claim on a table may also have a lock mode.  Then every node puts a
 * *hold* on the table, which keeps out the statements that such a lock would keep out.
 *
 * A node's *turn* (CvgTurn) lists its migrators, their claims, and its answers about holds.  It
 * travels in the reports that nodes pass on about each other.  So it reaches all members, linked or
 * not, and does not queue behind entries.  Nothing is stored: a node that stops responding has no
 * claims.
 *
 * Conflicting claims are ordered as in Lamport's bakery algorithm:
 *
 *  1. A new claim gets a ticket that is higher than any its node has heard of.
 *  2. It waits until each member has heard of a ticket as high, and has no conflicting claim with
 *     a lower one.  Whatever ticket that member takes later is higher.
 *  3. The claims of a migration that has committed stay until all members have applied it.  A
 *     conflicting claim waits until it is applied here.
 *
 * Holds are taken in short attempts, so that a long transaction on one node stops no writers:
 *
 *  4. The migrator asks whether the members are ready.  A member is ready if it has applied what
 *     the migrator's node had written by then, and has no long transaction in the way.
 *  5. The migrator begins an attempt.  Each member stops new statements, waits a short time for the
 *     transactions that have the table locked, and says whether they have ended.
 *  6. If one member fails or is slow, the attempt is withdrawn, and it is step 4 again.  Otherwise
 *     the claims are granted once the migrator's node has applied all that the members had written.
 *  7. A hold ends when its claim is withdrawn, or when the migration is applied on the member.
 *
 * Each migrator also says which other one it waits for, so every node can find cycles.
 *
 * A member that does not respond or cannot keep up is passed over.  Its migrations and rows are
 * then concurrent with ours, and migrations.h says what becomes of them.  A change of the key by
 * which nodes identify a table's rows cannot allow that, so it adds a barrier that is stored and
 * has no time limit (key_barrier.h).
 *
 * test/sim/turns.c has a model of this; schema/turns/turn.c and holds.c are the server's side.
 *
 * A *locker* is a transaction that has a table locked.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_TURNS_H
#define CVG_CORE_SCHEMA_TURNS_H

#include "core/base/base.h"

/* The most that one node's turn can contain. */
#define CVG_MAX_MIGRATORS	32
#define CVG_MAX_CLAIMS		1024
#define CVG_MAX_ANSWERS		64

/* The name in the claim of a migrator that has no room left to name its tables. */
#define CVG_ALL_TABLES		0

/* The strength of a claim.  Each kind includes the ones before it.  The values are sent. */
typedef enum CvgTurnClaimKind
{
	CVG_CLAIM_USES = 0,			/* conflicts with CVG_CLAIM_EXCLUSIVE */
	CVG_CLAIM_CHANGES = 1,		/* also with itself */
	CVG_CLAIM_EXCLUSIVE = 2		/* with all: it drops or renames the object, or locks out readers */
} CvgTurnClaimKind;

/* A migrator's claim on one object. */
typedef struct CvgTurnClaim
{
	int64		ticket;			/* its place in the queue */
	uint32		name;			/* a hash of the object's name */
	uint8		migrator;		/* index into CvgTurn.migrators */
	uint8		kind;			/* a CvgTurnClaimKind */
	uint8		lock_mode;		/* the server's LOCKMODE for the hold; 0 if it needs none */
	bool		is_brief;		/* the hold may end early: it only makes way for the lock */
} CvgTurnClaim;

/* A transaction that runs DDL.  All fields must be int64, which turn_formats.c relies on. */
typedef struct CvgMigrator
{
	int64		id;				/* higher for a later migrator; 0 if the slot is free */
	int64		pid;
	int64		ticket;			/* its latest ticket */
	int64		granted;		/* its claims up to this ticket are granted */
	int64		committed;		/* the seq of its entry, or a later one; 0 while it runs */
	CvgStamp	asked;			/* timestamp of its latest question about holds, or 0 */
	int64		attempt_ms;		/* how long members may wait for lockers; 0 between attempts */
	int64		is_waiting;		/* 1 while it waits for its claims */
	int64		waits_for;		/* the id of the migrator that it waits for, or 0 */
	int64		waits_behind;	/* the ticket of that one's claim; 0 if it waits for a lock */

	/* for monitoring: the claim that it waits for, and the node and process in its way */
	int64		awaited_name;
	int64		awaited_node;	/* a hash of its name */
	int64		awaited_pid;
} CvgMigrator;

/* How far a member is with the holds that a migrator wants.  The values are sent. */
typedef enum CvgHoldState
{
	CVG_HOLD_BEHIND = 0,		/* the member has yet to apply earlier entries */
	CVG_HOLD_DRAINING = 1,		/* it stops new statements, and waits for lockers */
	CVG_HOLD_HELD = 2,			/* the holds are in place */
	CVG_HOLD_UNABLE = 3,		/* it cannot apply the entries of the migrator's node */
	CVG_HOLD_BUSY = 4,			/* a long transaction is in the way, and nobody is stopped */
	CVG_HOLD_READY = 5			/* an attempt is likely to succeed */
} CvgHoldState;

/* A node's answer to a migrator, which may be one of its own.  All fields must be int64. */
typedef struct CvgHoldAnswer
{
	int64		migrator;		/* its id */
	CvgStamp	asked;			/* the CvgMigrator.asked that it answers */
	int64		state;			/* a CvgHoldState */

	/* a transaction that is in the way: its table, its process, and the migrator it waits for */
	int64		name;
	int64		pid;
	int64		waits_for;
} CvgHoldAnswer;

/* What a node reports about its migrators and holds.  It is all zeroes while nobody migrates. */
typedef struct CvgTurn
{
	int64		heard;			/* the highest ticket that it knows of */
	int64		migrated;		/* the seq of its last migration that is no longer listed */
	int64		ticket;			/* drawn when its first running migrator began; 0 if none runs */

	int			nclaims;
	int			nanswers;
	CvgMigrator migrators[CVG_MAX_MIGRATORS];
	CvgHoldAnswer answers[CVG_MAX_ANSWERS];
	CvgTurnClaim claims[CVG_MAX_CLAIMS];
} CvgTurn;

/* What a migrator has to wait for, as far as one node is concerned. */
typedef enum CvgTurnWait
{
	CVG_TURN_CLEAR,				/* nothing */
	CVG_TURN_ANSWER,			/* the node has not heard the ticket */
	CVG_TURN_OTHER,				/* a migrator of that node goes first */
	CVG_TURN_MIGRATION,			/* a conflicting migration has committed, but is not applied here */
	CVG_TURN_BACKLOG,			/* the node has not answered, or lacks entries of ours */
	CVG_TURN_LOCKERS,			/* it waits for transactions, within an attempt */
	CVG_TURN_BUSY,				/* it has given up on them for now */
	CVG_TURN_ARRIVAL,			/* we lack entries of the node */
	CVG_TURN_HOPELESS			/* it is unable to put the holds */
} CvgTurnWait;

/* The details of a wait.  What does not apply is 0. */
typedef struct CvgTurnObstacle
{
	uint32		name;			/* the name in the claim that has to wait */
	int64		pid;			/* of the other migrator or the locker */
	int64		migrator;		/* for CvgMigrator.waits_for */
	int64		ticket;			/* for CvgMigrator.waits_behind */
	int64		seq;			/* the entry that has to arrive */
} CvgTurnObstacle;

/* What a migrator is to do about a cycle of waits. */
typedef enum CvgCycle
{
	CVG_CYCLE_NONE,				/* there is none, or another migrator breaks it */
	CVG_CYCLE_REQUEUE,			/* take a new ticket for the claims that it waits for */
	CVG_CYCLE_FAIL				/* fail, if the cycle lasts: reports may be out of date */
} CvgCycle;

/* Is this slot used by a migrator that has not committed yet? */
static inline bool
cvg_migrator_runs(const CvgMigrator *migrator)
{
	return migrator->id != 0 && migrator->committed == 0;
}

/* Has this claim of a turn been granted? */
static inline bool
cvg_claim_is_granted(const CvgTurn *turn, const CvgTurnClaim *claim)
{
	return claim->ticket <= turn->migrators[claim->migrator].granted;
}

/* Return the migrator with this id, or NULL. */
extern const CvgMigrator *cvg_turn_find(const CvgTurn *turn, int64 id);

/*
 * Add a migrator to our turn, and return it; NULL if there is no room.  "now" is a new timestamp,
 * and "node" is any number that differs between nodes.
 */
extern CvgMigrator *cvg_turn_enter(CvgTurn *own, CvgStamp now, uint32 node);

/* Give the migrator a new ticket (step 1), and return the ticket.  "now" is a new timestamp. */
extern int64 cvg_turn_new_ticket(CvgTurn *own, CvgMigrator *migrator, CvgStamp now);

/* Grant all claims of the migrator. */
extern void cvg_turn_grant(CvgTurn *own, CvgMigrator *migrator);

/* Remove all claims of the migrator. */
extern void cvg_turn_withdraw(CvgTurn *own, const CvgMigrator *migrator);

/*
 * End a migrator.  "seq" is that of its entry, and it then stays listed until cvg_turn_retire().
 * If it has written no entry, pass 0, and it is removed at once.
 */
extern void cvg_turn_leave(CvgTurn *own, CvgMigrator *migrator, int64 seq);

/* Remove the migrators that have committed up to this seq.  Returns true if there were any. */
extern bool cvg_turn_retire(CvgTurn *own, int64 seq);

/*
 * Raise own->heard to the tickets in a member's turn.  Returns true if it has grown, and must be
 * reported.
 */
extern bool cvg_turn_hear(CvgTurn *own, const CvgTurn *member);

/*
 * Return what our migrator's claims that are not granted yet have to wait for at one member (steps
 * 2 and 3), and set *obstacle.  "before" says that our node's name sorts before the member's.
 * "applied" is the seq of the member's last entry that is applied here.
 */
extern CvgTurnWait cvg_claims_wait(const CvgTurn *own, const CvgMigrator *migrator,
								   const CvgTurn *member, bool before, int64 applied,
								   CvgTurnObstacle *obstacle);

/* Return the seq of the last migration that a node has committed, listed or not. */
extern int64 cvg_turn_last_migration(const CvgTurn *turn);

/*
 * Return what our migrator has to wait for, by a node's answer to its latest question about holds
 * (steps 4 and 5), and set *obstacle.
 */
extern CvgTurnWait cvg_hold_wait(const CvgMigrator *migrator, const CvgTurn *node,
								 CvgTurnObstacle *obstacle);

/*
 * Add the wait for a member's rows (step 6) to so_far, the result of the functions above.  Returns
 * CVG_TURN_ARRIVAL until we have applied what the member had written when so_far became
 * CVG_TURN_CLEAR.
 *
 * last_seq is the member's last seq, from the same report as so_far, and "applied" the last one
 * that is applied here.  *needed starts as PG_INT64_MAX, and keeps the seq that is waited for.
 */
extern CvgTurnWait cvg_rows_wait(CvgTurnWait so_far, int64 last_seq, int64 applied, int64 *needed);

/* Should every node have a hold for this claim of a turn now? */
extern bool cvg_claim_needs_hold(const CvgTurn *turn, const CvgTurnClaim *claim);

/*
 * Can the hold that we have put for a claim be released (step 7)?  "node" is the present turn of
 * the claim's node, which must still be responding.  "migrator" is the id of the claim's migrator,
 * and "applied" that node's last seq that is applied here.  *needed starts as -1, and keeps the seq
 * that is waited for.
 */
extern bool cvg_hold_is_over(const CvgTurn *node, int64 migrator, const CvgTurnClaim *claim,
							 int64 applied, int64 *needed);

/*
 * Look for a cycle of waits that includes our migrator, and return what the migrator is to do.
 * "turns" has the turns of all nodes, including our own.
 */
extern CvgCycle cvg_turn_cycle(const CvgTurn *const *turns, int nturns,
							   const CvgMigrator *migrator);

#endif							/* CVG_CORE_SCHEMA_TURNS_H */
