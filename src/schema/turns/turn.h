/*-------------------------------------------------------------------------
 *
 * turn.h
 *	  This transaction's claims: locks on the names of objects, which count on all reachable nodes.
 *
 * Claims last until the transaction ends, or until the subtransaction that made them is rolled
 * back, as locks do.  At a branch there are no claims, and these functions do nothing.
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

/* Return the id of this transaction's migrator, or 0 if it has none. */
extern int64 cvg_turn_migrator(void);

/*
 * Add a claim on the object with this name (claim_names.h).  Other nodes learn of it only at
 * cvg_turn_await(), cvg_turn_await_if_needed() or cvg_turn_presume().  Returns false if no claim
 * was added, usually because the transaction has one that covers it.
 */
extern bool cvg_turn_claim(uint32 name, CvgTurnClaimKind kind);

/*
 * Add a claim on a relation as cvg_turn_claim() does, with a hold that acts like a lock of this
 * mode.  A brief hold may end before the migration does.
 */
extern bool cvg_turn_claim_lock(Oid relid, LOCKMODE mode, bool is_brief);

/* Has this transaction claimed a hold that stops the writers of a table or partition? */
extern bool cvg_turn_holds(Oid relid);

/*
 * Wait until all claims are granted.  A claimed relation should not be locked yet, since what the
 * other nodes have written to it has to be applied here.  options are the CVG_AWAIT_ flags of
 * turn_wait.h; the result can be false only with CVG_AWAIT_MAY_FAIL.
 *
 * ERROR at lock_timeout, in a deadlock, or if fewer nodes answer than converge.ddl_consistency asks
 * for.
 */
extern bool cvg_turn_await(int options);

/*
 * Call cvg_turn_await() if the new claims are the first ones, need holds, or are known to conflict.
 * Otherwise go on as cvg_turn_presume() does, and return true.
 */
extern bool cvg_turn_await_if_needed(int options);

/*
 * Announce the new claims, none of which may need a hold, and act as if they were granted.  The
 * next wait verifies that, at the latest before the commit.  It fails if a conflicting migration
 * has got ahead of them.
 */
extern void cvg_turn_presume(void);

/*
 * Hold a table on all nodes for a change of its key or options, whether or not this transaction is
 * a migration.  Returns the number of earlier claims, for cvg_turn_take_back().
 */
extern int	cvg_turn_hold_for_barrier(Oid relid);

/*
 * Claim these tables (OIDs), though this transaction is no migration; with_holds, also hold them
 * briefly on all nodes.  Returns false if a member was passed over, or there is no room for the
 * claims.  ERROR as for cvg_turn_await().
 */
extern bool cvg_turn_claim_tables(List *relids, bool with_holds);

/* Withdraw the claims that were made after the first nkept, by cvg_turn_hold_for_barrier(). */
extern void cvg_turn_take_back(int nkept);

/* Return the names (String) of the members that this transaction has gone on without. */
extern List *cvg_turn_absent(void);

/*
 * Return, for each origin node, a timestamp up to which its writes were visible here when we first
 * went on without a member, or else when the first claims were granted.
 */
extern CvgSlice cvg_turn_seen(void);

#endif							/* CVG_TURNS_TURN_H */
