/*-------------------------------------------------------------------------
 *
 * utility.h
 *	  Our ProcessUtility hook, and the steps that it runs.
 *
 * The hook runs a list of our functions, called steps, which src/steps.c lists in order.  The steps
 * nest like chained hooks: each calls cvg_utility_go_on() to run the later steps and the statement,
 * and can do its own work before or after that call.
 *
 * A statement such as ROLLBACK or CALL may end the transaction that its parse tree belongs to, so
 * the tree may be freed when cvg_utility_go_on() returns.  A step must save what it needs
 * beforehand: the fields "statement" and "text" become NULL.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_UTILITY_H
#define CVG_BACKEND_UTILITY_H

#include "node/compat.h"

#include "tcop/utility.h"

typedef struct CvgUtility CvgUtility;
typedef void (*CvgUtilityStep) (CvgUtility *u);

/* The arguments of one call of ProcessUtility(), and how far that call is through the steps. */
struct CvgUtility
{
	PlannedStmt *statement;		/* this and "text" are NULL once the statement has run */
	const char *text;
	bool		read_only_tree;
	ProcessUtilityContext context;
	ParamListInfo params;
	QueryEnvironment *environment;
	DestReceiver *dest;
	QueryCompletion *completion;
	const CvgUtilityStep *next; /* the next step to run */
};

/* Run the later steps, then the hooks of other extensions, and then the statement. */
extern void cvg_utility_go_on(CvgUtility *u);

/* Does our hook call the server directly, with no other extension's hook in between? */
extern bool cvg_utility_is_last(void);

/*
 * Return the client's utility statement if it may have begun before the library was loaded, so that
 * no step has seen it.  Otherwise return NULL.
 */
extern const Node *cvg_utility_unseen(void);

/*
 * Install the hook, with lists of steps that end with NULL.  The second is for BEGIN, COMMIT and
 * the like, which come too often for all steps.  Call once, from _PG_init().
 */
extern void cvg_utility_init(const CvgUtilityStep *steps, const CvgUtilityStep *transaction_steps);

#endif							/* CVG_BACKEND_UTILITY_H */
