/*-------------------------------------------------------------------------
 *
 * first_value.h
 *	  The values that existing rows get in a column that is added, or whose type changes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PAST_FIRST_VALUE_H
#define CVG_PAST_FIRST_VALUE_H

#include "node/compat.h"

#include "node/catalog/history.h"
#include "nodes/parsenodes.h"
#include "storage/table/relinfo.h"

/* A column's default as SQL if it depends on time, chance or place; NULL if it is a constant. */
extern char *cvg_derived_text(Relation rel, AttrNumber attnum);

/*
 * Turn a default into the value of column i for the row with this state.  The result is the same on
 * every node.
 */
extern Datum cvg_first_value(CvgRel *rel, int i, CvgSlice state, Datum value, bool isnull);

/* A column that ALTER TABLE has added to a table or to one of its children, or given a new type. */
typedef struct CvgNewColumn
{
	Oid			relid;
	const char *name;
	bool		added;
} CvgNewColumn;

/*
 * After ALTER TABLE, list the columns whose values are not yet the same on all nodes, and fix those
 * values.  Call the second after the table's history is recorded.  began is cvg_history_now() of
 * when the table was locked for the command.
 */
extern List *cvg_first_values_wanted(const AlterTableStmt *stmt, CvgStamp began);
extern void cvg_first_values_give(List *wanted);

/* What existing rows got when a column was added. */
typedef struct CvgFill
{
	CvgRel	   *rel;
	int			column;			/* of the table's description */
	CvgSlice	name;			/* that the column had then */
	CvgCodec   *codec;			/* of the type that it had then */
	struct CvgDerived *derived; /* if each row has its own value; else NULL */
	CvgValue	value;
} CvgFill;

/*
 * Prepare from the column's oldest record, as the table's owner.  False if each node would get
 * other values.
 */
extern bool cvg_fill_prepare(CvgFill *fill, CvgRel *rel, int column, const CvgPastColumn *first,
							 CvgCodec *codec);

/* The value for the row with this state and key, in the current context. */
extern CvgValue cvg_fill_value(const CvgFill *fill, CvgSlice state, CvgSlice key);

#endif							/* CVG_PAST_FIRST_VALUE_H */
