/*-------------------------------------------------------------------------
 *
 * missing_parents.h
 *	  Running another node's ALTER TABLE at a branch, which may lack the parents of its rows.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_MISSING_PARENTS_H
#define CVG_SCHEMA_RUN_MISSING_PARENTS_H

#include "node/compat.h"

#include "nodes/parsenodes.h"

/*
 * At a branch, keep a statement that the current role is about to run from validating existing
 * foreign keys.  Pass the result to cvg_validations_resume() afterwards.
 */
extern List *cvg_validations_suspend(Node *stmt);

/* Mark the foreign keys that cvg_validations_suspend() has returned as valid again. */
extern void cvg_validations_resume(List *keys);

#endif							/* CVG_SCHEMA_RUN_MISSING_PARENTS_H */
