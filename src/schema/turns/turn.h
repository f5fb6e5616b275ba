/*-------------------------------------------------------------------------
 *
 * turn.h
 *	  The turn of a transaction to migrate, and its holds on the writers of other nodes.
 *
 * Both last until the transaction ends.  While a member runs a release before 0.5.0 there are none,
 * and these functions do nothing.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_TURNS_TURN_H
#define CVG_SCHEMA_TURNS_TURN_H

#include "node/compat.h"

#include "core/base/base.h"

/*
 * Wait until no other node that answers is migrating, and their migrations are applied here.  False
 * if the transaction had its turn already, or there is none.  ERROR if fewer nodes answer than
 * converge.ddl_consistency asks for.
 */
extern bool cvg_turn_take(void);

extern bool cvg_has_turn(void);

/*
 * With the turn: have the other nodes hold these replicated tables, or all for InvalidOid, and wait
 * until what they have written is applied here.  Call before the tables are locked.  If our locks
 * are in the way all the same, those nodes are passed over; or with may_fail, false is returned.
 */
extern bool cvg_turn_hold(List *rootids, bool may_fail);

/* The names (String) of the members that were passed over, in the turn or in a hold. */
extern List *cvg_turn_absent(void);

/*
 * For each origin, a stamp up to which its writes were visible when a node was first passed over.
 */
extern CvgSlice cvg_turn_seen(void);

#endif							/* CVG_SCHEMA_TURNS_TURN_H */
