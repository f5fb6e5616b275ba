/*-------------------------------------------------------------------------
 *
 * object_claims.h
 *	  The objects that a command claims.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_OBJECT_CLAIMS_H
#define CVG_TURNS_OBJECT_CLAIMS_H

#include "node/compat.h"

#include "core/schema/migrations.h"
#include "core/schema/turns.h"

/*
 * Before a command runs: return the claims (CvgTurnClaim *) on what it names.  locks is from
 * cvg_command_locks().  Only their names and kinds are set.
 */
extern List *cvg_command_claims(Node *stmt, List *locks);

/* Afterwards: return the claim for one of its touches (CvgTouch). */
extern CvgTurnClaim cvg_claim_of_touch(const CvgTouch *touch);

#endif							/* CVG_TURNS_OBJECT_CLAIMS_H */
