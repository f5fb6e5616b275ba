/*-------------------------------------------------------------------------
 *
 * first_value.h
 *	  What a row has in a column that merges and that nobody has written yet.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PAST_FIRST_VALUE_H
#define CVG_PAST_FIRST_VALUE_H

#include "compat.h"

#include "catalog/column_history.h"
#include "nodes/parsenodes.h"
#include "table/relinfo.h"

/*
 * The value of column i of a row with this state, from its default; the same on
 * every node.
 */
extern Datum cvg_first_value(CvgRel *rel, int i, CvgSlice state, Datum value, bool isnull);

/*
 * After an ALTER TABLE: which of its commands make values that are not the same on
 * all nodes yet?  To be asked before the table's history is noted, and to be done
 * after that.
 */
extern List *cvg_first_values_wanted(const AlterTableStmt *stmt);
extern void cvg_first_values_give(const AlterTableStmt *stmt, List *wanted);

/*
 * What a row that was there got when a column was added, ready for any number of
 * them.  first: what is recorded first of the column.  False: it is not known, or
 * was of another type.
 */
typedef struct CvgFill
{
	CvgRel	   *rel;
	int			column;			/* of the table's description */
	struct CvgDerived *derived; /* each row has its own; or NULL */
	CvgValue	value;
} CvgFill;

extern bool cvg_fill_prepare(CvgFill *fill, CvgRel *rel, int column, const CvgPastColumn *first);

/* That of the row with this state and key, in the current context. */
extern CvgValue cvg_fill_value(const CvgFill *fill, CvgSlice state, CvgSlice key);

#endif							/* CVG_PAST_FIRST_VALUE_H */
