/*-------------------------------------------------------------------------
 *
 * utility.h
 *	  Utility statements on their way to the server.
 *
 * There is one hook, and src/steps.c lists the steps that look at a statement, in order.  Each does
 * its part and calls the next, so it runs both before and after all later ones.
 *
 * A statement such as ROLLBACK or CALL may end the transaction that its tree belongs to, so the
 * tree may be gone afterwards.  A step must save what it needs beforehand: statement and text
 * become NULL.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_UTILITY_H
#define CVG_BACKEND_UTILITY_H

#include "node/compat.h"

#include "tcop/utility.h"

typedef struct CvgUtility CvgUtility;
typedef void (*CvgUtilityStep) (CvgUtility *u);

struct CvgUtility
{
	PlannedStmt *statement;		/* both NULL once it has run */
	const char *text;
	bool		read_only_tree;
	ProcessUtilityContext context;
	ParamListInfo params;
	QueryEnvironment *environment;
	DestReceiver *dest;
	QueryCompletion *completion;
	const CvgUtilityStep *next;
};

/* Run the later steps, and then the statement. */
extern void cvg_utility_go_on(CvgUtility *u);

/* Does the server itself come after our last step, and no other extension? */
extern bool cvg_utility_is_last(void);

/* From _PG_init; the list ends with NULL. */
extern void cvg_utility_init(const CvgUtilityStep *steps);

#endif							/* CVG_BACKEND_UTILITY_H */
