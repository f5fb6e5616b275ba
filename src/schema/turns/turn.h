/*-------------------------------------------------------------------------
 *
 * turn.h
 *	  The claims of this transaction on objects and tables of all nodes.
 *
 * Claims last until the transaction ends, or until the subtransaction that made them is rolled
 * back, as locks do.  While a member runs a release before 0.5.0 there are none, and these
 * functions do nothing.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_TURN_H
#define CVG_TURNS_TURN_H

#include "node/compat.h"

#include "schema/turns/turn_wait.h"
#include "storage/lockdefs.h"

/* Make this transaction a migration.  Returns false if it is one already, or cannot be. */
extern bool cvg_turn_begin(void);

/* Is this transaction a migration? */
extern bool cvg_has_turn(void);

/* Do the nodes go by the rule of release 0.5.0? */
extern bool cvg_turn_is_whole(void);

/* The id of this transaction's migrator, or 0. */
extern int64 cvg_turn_migrator(void);

/*
 * Add a claim on an object, or one with a hold on a relation.  Nobody hears of it before one of the
 * next three functions is called.  They return false if the transaction has such a claim already.
 */
extern bool cvg_turn_claim(uint32 name, CvgTurnClaimKind kind);
extern bool cvg_turn_claim_lock(Oid relid, LOCKMODE mode, bool is_brief);

/* Has this transaction claimed a hold that stops the writers of a table? */
extern bool cvg_turn_holds(Oid rootid);

/*
 * Wait until the claims are granted.  A relation should not be locked yet, since what the other
 * nodes have written to it has to be applied here.  ERROR at lock_timeout, in a deadlock, or if
 * fewer nodes answer than converge.ddl_consistency asks for.
 */
extern bool cvg_turn_await(int options);

/* Wait only if the new claims need holds, or are known to conflict.  Otherwise go on as below. */
extern bool cvg_turn_await_if_needed(int options);

/*
 * Announce the new claims, and act as if they were granted.  The next wait makes sure of that, at
 * the latest before the commit.  It fails if a conflicting migration has got ahead of them.
 */
extern void cvg_turn_presume(void);

/*
 * Hold a table on all nodes for a change of its key or options, in a migration or not.  Returns a
 * mark, with which cvg_turn_take_back() removes that claim again.
 */
extern int	cvg_turn_hold_for_barrier(Oid relid);
extern void cvg_turn_take_back(int mark);

/* The names (String) of the members that were passed over. */
extern List *cvg_turn_absent(void);

/*
 * For each origin, a stamp up to which its writes were visible when a node was first passed over.
 */
extern CvgSlice cvg_turn_seen(void);

#endif							/* CVG_TURNS_TURN_H */
