/*-------------------------------------------------------------------------
 *
 * run_step.h
 *	  Running one command of a received migration, adapted to concurrent migrations of this node.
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

/*
 * Run a step as its ruling says; it must not be a twin.  accept is a value of converge.accept_ddl.
 * ERROR if the command fails.
 */
extern void cvg_step_run(const CvgCommand *command, const CvgArrivedStep *arrived, int accept);

/* A column whose values this node has to send again, because its migration has won a conflict. */
typedef struct CvgWonColumn
{
	Oid			relid;
	AttrNumber	attnum;
} CvgWonColumn;

/*
 * Return the columns (CvgWonColumn *) that steps of this transaction have noted, and clear the
 * list.
 */
extern List *cvg_columns_won(void);

#endif							/* CVG_SCHEMA_RUN_RUN_STEP_H */
