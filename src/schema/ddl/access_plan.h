/*-------------------------------------------------------------------------
 *
 * access_plan.h
 *	  Which access the rules of converge.set_schema_access() give to some tables.
 *
 * A *plan* is made for the tables that may change, each with its rule.  All other tables count with
 * the access that they have.  Making it changes nothing, and its cost grows only with those tables
 * and their foreign keys.  Everything is allocated in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_DDL_ACCESS_PLAN_H
#define CVG_DDL_ACCESS_PLAN_H

#include "node/compat.h"

#include "node/catalog/schema_rules.h"
#include "node/catalog/terms.h"
#include "schema/replicate/references.h"

/* Where a table belongs. */
typedef enum CvgPlace
{
	CVG_PLACE_OTHERS,			/* it has nothing to do with a shop */
	CVG_PLACE_COLUMN,			/* it is split by the rule's column */
	CVG_PLACE_CHILD,			/* its rows follow their parents */
	CVG_PLACE_UNDECIDED			/* a person has to choose */
} CvgPlace;

/* A table in a plan.  The caller sets the first two fields, and cvg_plan_access() the others. */
typedef struct CvgPlanned
{
	Oid			relid;			/* locked */
	const CvgSchemaRule *rule;
	CvgPlace	place;
	const char *read;			/* NULL if the table is left as it is */
	const char *write;
	const char *source;			/* the column or the parents, or NULL */
	bool		has_label;
	const char *reason;
	const char *arguments;		/* of set_branch_access(); if read is NULL, a proposal or NULL */
	List	   *keys;			/* its foreign keys to other tables (CvgReference *) */
	List	   *sources;		/* of a child, those of them that lead to its parents */
} CvgPlanned;

/* Return a table for a plan. */
extern CvgPlanned *cvg_planned_table(Oid relid, const CvgSchemaRule *rule);

/* Place these tables (CvgPlanned *), and return them with parents before their children. */
extern List *cvg_plan_access(List *tables);

/* Return the call of converge.set_branch_access() for a table, or NULL. */
extern char *cvg_planned_call(const CvgPlanned *table);

/* Give a table the access in its plan, which must have one, as the current user. */
extern void cvg_place_table(const CvgPlanned *table);

#endif							/* CVG_DDL_ACCESS_PLAN_H */
