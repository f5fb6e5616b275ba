/*-------------------------------------------------------------------------
 *
 * run_step.h
 *	  Running a step of another node's migration as it was ruled.
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_RUN_STEP_H
#define CVG_SCHEMA_RUN_RUN_STEP_H

#include "node/compat.h"

#include "node/catalog/commands.h"
#include "schema/run/rulings.h"

/* accept is a value of converge.accept_ddl.  ERROR if the command fails. */
extern void cvg_step_run(const CvgCommand *command, const CvgArrivedStep *arrived, int accept);

/* A column whose values this node has to send again, because its migration has won a conflict. */
typedef struct CvgWonColumn
{
	Oid			relid;
	AttrNumber	attnum;
} CvgWonColumn;

/* Those (CvgWonColumn *) that steps have left since the last call, in this transaction. */
extern List *cvg_columns_won(void);

#endif							/* CVG_SCHEMA_RUN_RUN_STEP_H */
