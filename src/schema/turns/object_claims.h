/*-------------------------------------------------------------------------
 *
 * object_claims.h
 *	  Finding the objects whose names a DDL command has to claim on all nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_OBJECT_CLAIMS_H
#define CVG_TURNS_OBJECT_CLAIMS_H

#include "node/compat.h"

#include "core/schema/migrations.h"
#include "core/schema/turns.h"

/*
 * Before a command runs, return the claims (CvgTurnClaim *) on the objects that it names.  Only
 * their names and kinds are set.  locks is the result of cvg_command_locks().
 */
extern List *cvg_command_claims(Node *stmt, List *locks);

/* Return the claim for one effect that a command has had.  Only its name and kind are set. */
extern CvgTurnClaim cvg_claim_of_touch(const CvgTouch *touch);

#endif							/* CVG_TURNS_OBJECT_CLAIMS_H */
