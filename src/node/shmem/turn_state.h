/*-------------------------------------------------------------------------
 *
 * turn_state.h
 *	  The shared memory through which migrations of all nodes lock objects and tables.
 *
 * core/schema/turns.h explains the protocol, and the files of schema/turns run it.  This file
 * stores the turn of this node, the latest turn of each member, and the holds on this node's
 * tables.  All of it is covered by CvgDb.lock, which the functions take unless they say otherwise.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_TURN_STATE_H
#define CVG_SHMEM_TURN_STATE_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "core/row/truncation.h"
#include "core/schema/turns.h"
#include "node/shmem/member_slots.h"
#include "storage/lockdefs.h"

/*
 * A node that migrates reports twice a second.  After this long without a report it counts as
 * unreachable, and its claims lapse.
 */
#define CVG_TURN_SILENCE_MS		5000

/* A migration's wait for the network or a backlog may exceed lock_timeout by this much. */
#define CVG_TURN_GRACE_MS		2000

/*
 * Return how many milliseconds a migration may wait for the network or for another node's backlog.
 * Returns INT_MAX if no lock_timeout is set.
 */
static inline int
cvg_network_timeout_ms(void)
{
	return LockTimeout > 0 ? (int) Min((int64) LockTimeout + CVG_TURN_GRACE_MS, INT_MAX) : INT_MAX;
}

/*
 * An attempt to establish holds waits for the transactions that have locked the tables.  The first
 * attempt lasts this long, and each later one twice as long, up to a limit.
 */
#define CVG_FIRST_ATTEMPT_MS	500
#define CVG_LONGEST_ATTEMPT_MS	4000

#define CVG_MAX_HOLDS			(CVG_MAX_CLAIMS + 128)
#define CVG_MAX_ARRIVED			1024
#define CVG_MAX_TOOL_TABLES		16
#define CVG_MAX_LOCKED_EARLY	8
#define CVG_MAX_OPEN_STEPS		32

/* Bytes for the turns of all members.  A turn with the maximum number of claims takes 14 kB. */
#define CVG_TURNS_SIZE			(96 * 1024)

/* Stands for this node where the index of a member slot is expected. */
#define CVG_THIS_NODE			CVG_MAX_MEMBERS

/* The stages of a hold, in their order. */
typedef enum CvgHoldStage
{
	CVG_NOT_HELD,
	CVG_HOLD_CLOSING,			/* transactions that have written anything may still use the
								 * table */
	CVG_HOLD_CLOSED,			/* only transactions that have the table locked may go on */
	CVG_HOLD_QUIET				/* those transactions have ended */
} CvgHoldStage;

/* A hold: statements on a relation wait for a migration. */
typedef struct CvgHold
{
	CvgTurnClaim claim;			/* the claim that asks for the hold, with its lock mode */
	int64		migrator;		/* id of the migrator that has the claim */
	Oid			relid;			/* with its partitions; InvalidOid means all replicated tables */
	Oid			rootid;			/* the root of its partition tree, or else relid */
	bool		is_child;		/* it is a partition, or inherits from a table */
	uint8		member;			/* the slot of the migrator's node, or CVG_THIS_NODE */
	uint8		stage;			/* a CvgHoldStage */
	TimestampTz since;			/* when the hold began */
	int64		needed;			/* the entry that must be applied first; see cvg_hold_is_over() */
	TimestampTz committed_at;	/* when we learned that the migration has ended; 0 until then */
	CvgStamp	applied_until;	/* see cvg_holds_note_entry() */
} CvgHold;

/* What a migrator of this node has given up waiting for from one member. */
typedef struct CvgPassedOver
{
	int64		generation;		/* a report of the member with at least this generation */
	int64		own_seq;		/* the member's applying this entry of ours */
	int64		its_seq;		/* our applying this entry of the member's */
} CvgPassedOver;

/* When something last happened to a table, an object or a command. */
typedef struct CvgArrivalTime
{
	uint64		key;			/* a table's OID, or a hash of an object's name or of a command */
	TimestampTz at;
} CvgArrivalTime;

/* A migration of this node that has changed a schema's tables, and that no tool has recorded. */
typedef struct CvgOpenStep
{
	Oid			schema;
	bool		was_apart;		/* it has gone on without some node */
	TimestampTz at;
} CvgOpenStep;

/* Where a member's turn is stored in CvgTurnState.turns. */
typedef struct CvgTurnExtent
{
	int			offset;
	int			len;
	int64		generation;		/* of the report that the turn came with */
} CvgTurnExtent;

/* The state of one database. */
typedef struct CvgTurnState
{
	/* These three are read without the lock. */
	volatile int nholds;
	volatile bool no_key_holds; /* converge.key_holds is known to stop no writer */
	volatile int64 postpone_until;	/* by cvg_boot_clock(); see cvg_postpones_changes() */

	int			nwaiters;		/* sessions that wait; see migration_waiters.h */
	int64		wanted_at;		/* when any node last had a migrator, by cvg_boot_clock() */
	CvgTurn		own;			/* this node's turn */
	int64		lapses_at[CVG_MAX_MIGRATORS];	/* for its migrators, or 0; see turns/tool_lock.c */
	CvgPassedOver passed_over[CVG_MAX_MEMBERS]; /* by member slot */

	/* the first nholds are in use; only the manager changes them, but for applied_until */
	CvgHold		holds[CVG_MAX_HOLDS];

	/* tables that migrations have locked before their first command; see statement_claims.c */
	CvgArrivalTime	locked_early[CVG_MAX_LOCKED_EARLY];

	/* the latest of a schema, by its OID modulo their number; see turns/tool_session.c */
	CvgOpenStep open_steps[CVG_MAX_OPEN_STEPS];

	/* what recently applied migrations have touched; see schema/turns/stale_reads.c */
	int			arriving;		/* transactions that are committing such a migration */
	TimestampTz unknown_at;		/* when a migration arrived that may have touched anything */
	CvgArrivalTime	tool_tables[CVG_MAX_TOOL_TABLES];	/* writes to the version tables of migration
													 * tools */
	CvgArrivalTime	arrived[CVG_MAX_ARRIVED];	/* changed objects, and commands that were run */

	/* the members' turns, still encoded (core/schema/turn_formats.h), and packed without gaps */
	CvgTurnExtent extents[CVG_MAX_MEMBERS];
	int			turns_len;
	uint8		turns[CVG_TURNS_SIZE];
} CvgTurnState;

/* A copy of a member's state with the turn of its latest report, or of this node's own turn. */
typedef struct CvgNodeTurn
{
	int			slot;			/* index of the member slot, or CVG_THIS_NODE */
	char		name[CVG_NAME_LEN];
	char		replica_id[CVG_NAME_LEN];
	int64		generation;		/* timestamp of the report */
	TimestampTz received_at;
	int64		last_seq;		/* number of the member's own last entry */
	int64		applied;		/* the member's last entry that is applied here */
	int64		has;			/* our last entry that the member has applied */
	CvgTurn		turn;
} CvgNodeTurn;

extern CvgDbArea cvg_turn_area;

/* Return the turn state of a database.  The caller holds CvgDb.lock. */
static inline CvgTurnState *
cvg_db_turn(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_turn_area, db);
}

/*
 * Return the turn state without the lock.  Use it only for the volatile fields, and in the manager
 * to read what only the manager changes.
 */
static inline CvgTurnState *
cvg_db_turn_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_turn_area, db);
}

/*
 * Record that this node or another one has a migrator now, so that our reports include our turn for
 * a while.  The caller holds CvgDb.lock exclusively.
 */
extern void cvg_turn_note_migrator(CvgDb *db);

/*
 * Return our turn for the next report, encoded as a vector clock.  The result is empty if no node
 * has had a migrator lately.  Call this before reading the report's other clocks.
 */
extern CvgSlice cvg_turn_to_report(CvgDb *db);

/*
 * Store the turn of a member's new report, and take note of its tickets.  "clock" is the encoded
 * turn, and "turn" the decoded one, or NULL if "clock" is empty.  Returns true if something has
 * changed that calls for cvg_turn_announce().  The caller holds CvgDb.lock exclusively.
 */
extern bool cvg_turn_absorb(CvgDb *db, const CvgMemberSlot *member, CvgSlice clock,
							const CvgTurn *turn);

/*
 * Return a member's encoded turn, which is empty if it has none.  The bytes are in shared memory,
 * so the caller holds CvgDb.lock for as long as it uses them.
 */
extern CvgSlice cvg_turn_of_member(const CvgDb *db, const CvgMemberSlot *member);

/* Return this node and then all members that have data, as a palloc'ed list of CvgNodeTurn *. */
extern List *cvg_node_turns(CvgDb *db);

/* Has the node reported so recently that its claims count? */
extern bool cvg_node_is_heard(const CvgNodeTurn *node);

/*
 * Announce that a turn has changed: have reports sent at once, and wake the manager and all waiting
 * sessions.  Never raises an error.
 */
extern void cvg_turn_announce(CvgDb *db);

/*
 * Can a member's entries be expected to be applied here without an operator's help?  Not if no link
 * works, a resync is running, or one of its entries fails for a reason other than locks.
 */
extern bool cvg_entries_can_come(CvgDb *db, const CvgNodeTurn *member);

/*
 * Return the last entry of an origin that a working link is about to deliver, or 0 if none is.  A
 * link whose receiver only waits for locks counts as working.  Unless "peer" is NULL, the name of
 * that link's peer is copied there.  Takes CvgDb.lock.
 */
extern int64 cvg_backlog_end(CvgDb *db, const char *replica_id, char *peer);

/*
 * Return since when a lock on this node has kept a member's entries from being applied, or 0 if no
 * lock does.
 */
extern TimestampTz cvg_entries_blocked_since(CvgDb *db, const CvgNodeTurn *member);

/*
 * Should receivers set changes of locked rows aside instead of waiting, in order to break a
 * deadlock with a migration (schema/turns/deadlocks.c)?  Takes no lock.
 */
extern bool cvg_postpones_changes(const CvgDb *db);

/*
 * Might a statement of this database have to wait for a hold?  If "writes" is true, the stored
 * holds of converge.key_holds count too.  Takes no lock, so every statement can afford it.
 */
extern bool cvg_any_holds(bool writes);

/*
 * Return the most advanced stage among the holds that conflict with a lock mode on this very
 * relation, or CVG_NOT_HELD.  Holds of the migrator "except" are ignored.  The hold that was found
 * is copied to *hold, unless that is NULL.  is_replicated says whether the relation is a replicated
 * table.
 */
extern CvgHoldStage cvg_hold_on(Oid relid, bool is_replicated, LOCKMODE mode, int64 except,
								CvgHold *hold);

/* Like cvg_hold_on(), but for a partitioned table the holds on its partitions count too. */
extern CvgHoldStage cvg_hold_of(Oid rootid, bool is_replicated, LOCKMODE mode, int64 except,
								CvgHold *hold);

/* Return the OIDs of the partitions and inheritance children that have holds of their own. */
extern List *cvg_held_children(void);

/*
 * Are all writers of a table stopped by a hold for another node, which began before "stamp"?  That
 * is a timestamp by the clock of the node that has asked for the hold.
 */
extern bool cvg_was_held_at(Oid rootid, CvgStamp stamp);

/*
 * Record in the holds on a table and its partitions that an entry for it is being applied, unless
 * the entry is of the node that has asked for the hold.
 */
extern void cvg_holds_note_entry(Oid rootid, const CvgEntryHeader *entry);

/*
 * Has a table no row that another node's truncation does not cover?  That is known if its writers
 * have been stopped since before the truncation, and no third node's later entry has changed it.
 */
extern bool cvg_was_held_for(Oid rootid, const CvgTruncation *truncation);

#endif							/* CVG_SHMEM_TURN_STATE_H */
