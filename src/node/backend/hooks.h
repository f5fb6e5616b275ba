/*-------------------------------------------------------------------------
 *
 * hooks.h
 *	  Our hooks for analysis, planning, access to objects, calls and shared memory.
 *
 * There is one hook of each kind, and src/steps.c lists its steps, in order.  A hook calls them one
 * after the other.  Other extensions come first, unless something else is said below.  The steps
 * stay installed, so one that is needed only for a while looks whether that time has come.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_HOOKS_H
#define CVG_BACKEND_HOOKS_H

#include "node/compat.h"

#include "catalog/objectaccess.h"
#include "fmgr.h"
#include "nodes/pathnodes.h"
#include "parser/parse_node.h"

typedef void (*CvgAnalysisStep) (ParseState *pstate, Query *query);
typedef Query *(*CvgPlannerStep) (Query *query);
typedef void (*CvgRelationStep) (PlannerInfo *root, RelOptInfo *rel);
typedef void (*CvgShmemStep) (void);

/* Each list ends with NULL. */
typedef struct CvgHookSteps
{
	/* A statement has been analyzed.  Other extensions see it between these two lists. */
	const CvgAnalysisStep *replace_query;
	const CvgAnalysisStep *examine_query;

	/* Before other extensions and the planner.  Each step returns the query to go on with. */
	const CvgPlannerStep *planner;

	/* The planner has looked up a relation, and has not yet given it its conditions. */
	const CvgRelationStep *plan_relation;

	const object_access_hook_type *object_access;

	/*
	 * If a step of watches_function says so, the function is not inlined, and all steps of
	 * function_call run before and after each call of it.
	 */
	const needs_fmgr_hook_type *watches_function;
	const fmgr_hook_type *function_call;

	const CvgShmemStep *shmem_request;
	const CvgShmemStep *shmem_startup;
} CvgHookSteps;

/* Install the hooks.  Call once, from _PG_init(). */
extern void cvg_hooks_init(const CvgHookSteps *steps);

#endif							/* CVG_BACKEND_HOOKS_H */
