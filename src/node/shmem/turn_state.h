/*-------------------------------------------------------------------------
 *
 * turn_state.h
 *	  This node's part in the turns of migrations (core/schema/turns.h), and the holds on its
 *	  tables.
 *
 * Covered by CvgDb.lock, which the functions take unless they say otherwise.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_TURN_STATE_H
#define CVG_SHMEM_TURN_STATE_H

#include "node/compat.h"

#include "node/shmem/member_slots.h"

/*
 * A node that has a turn reports twice a second.  After so long without a report it counts as lost.
 */
#define CVG_TURN_SILENCE_MS		5000

#define CVG_MAX_HOLDS			(4 * CVG_TURN_TABLES)
#define CVG_MAX_ARRIVED			256
#define CVG_MAX_LOCKED_EARLY	8

/* The stages of a hold, in their order. */
typedef enum CvgHoldStage
{
	CVG_NOT_HELD,
	CVG_HOLD_CLOSING,			/* transactions that have begun to write may go on, others wait */
	CVG_HOLD_CLOSED,			/* only those that have written to the table may go on */
	CVG_HOLD_QUIET				/* they have ended */
} CvgHoldStage;

/* A table whose writers wait for another node's migration. */
typedef struct CvgHold
{
	Oid			rootid;			/* InvalidOid: all tables */
	uint32		name;			/* as that node has asked for it */
	char		node[CVG_NAME_LEN];
	int64		ticket;
	CvgHoldStage stage;
	TimestampTz since;
	int64		needed;			/* see cvg_hold_is_over() */
} CvgHold;

/* What this node has given up waiting for. */
typedef struct CvgPassedOver
{
	int64		generation;		/* a report of the member with at least this generation */
	int64		own_seq;		/* the member to apply this entry of ours */
	int64		its_seq;		/* to apply this one of the member's */
} CvgPassedOver;

/* A table that another node's migration has written to, or a command of it. */
typedef struct CvgArrived
{
	uint64		key;
	TimestampTz at;				/* after its commit */
} CvgArrived;

typedef struct CvgTurnState
{
	/* the sessions of this node share its turn */
	CvgTurn		own;
	int			sessions;
	int			wanting_all;	/* those that have asked for all tables */
	pid_t		askers[CVG_TURN_TABLES];	/* of own.tables */
	int64		wanted_at;		/* when any node last wanted a turn, by cvg_boot_clock() */
	CvgPassedOver passed_over[CVG_MAX_MEMBERS]; /* by the slots of the members */

	/* tables that migrations have locked before their first command; see statement_holds.c */
	CvgArrived	locked_early[CVG_MAX_LOCKED_EARLY];

	/* only the manager changes these */
	volatile int nholds;
	CvgHold		holds[CVG_MAX_HOLDS];

	/* see stale_reads.c */
	int			arriving;		/* commits in progress */
	TimestampTz arrived_at;		/* of the last migration */
	TimestampTz forgotten_at;	/* of the last one whose keys are not all listed */
	CvgArrived	arrived[CVG_MAX_ARRIVED];
} CvgTurnState;

extern CvgDbArea cvg_turn_area;

/* The caller holds CvgDb.lock. */
static inline CvgTurnState *
cvg_db_turn(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_turn_area, db);
}

/* This node or another one wants a turn.  The caller holds CvgDb.lock exclusively. */
extern void cvg_turn_is_wanted(CvgDb *db);

/* What our next report says.  The caller holds CvgDb.lock, and reads the report's clocks later. */
extern CvgTurn cvg_turn_to_report(CvgDb *db);

/*
 * Take a member's turn from the horizon clock of its report; true if it has changed.  The caller
 * holds CvgDb.lock exclusively.
 */
extern bool cvg_turn_absorb(CvgDb *db, CvgMemberSlot *member, CvgSlice horizon);

/* A turn has changed: have the reports sent at once, and wake whoever waits.  Never an error. */
extern void cvg_turn_announce(CvgDb *db);

/* The hash by which nodes name a table in a turn.  Needs a transaction. */
extern uint32 cvg_turn_table_name(Oid relid);

/* Is any table of this database held?  Takes no lock. */
extern bool cvg_any_holds(void);

/* The latest stage of the holds on a table of this database.  That hold is copied, unless NULL. */
extern CvgHoldStage cvg_hold_of(Oid rootid, CvgHold *hold);

/* Since when has a hold been waiting for writers?  0 if none is. */
extern TimestampTz cvg_holds_draining_since(CvgDb *db);

/* Can the entries of a member be expected to be applied here, without anybody's help? */
extern bool cvg_entries_can_come(CvgDb *db, const CvgMemberSlot *member);

/* The last entry of the member's present replica id that is applied here. */
extern int64 cvg_applied_of_member(CvgDb *db, const CvgMemberSlot *member);

#endif							/* CVG_SHMEM_TURN_STATE_H */
