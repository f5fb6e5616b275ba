/*-------------------------------------------------------------------------
 *
 * merge_losses.h
 *	  The losses of columns that merge, and what apply_losses.c shares with them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_MERGE_LOSSES_H
#define CVG_APPLY_MERGE_LOSSES_H

#include "node/compat.h"

#include "node/catalog/losses.h"
#include "replication/apply/apply_values.h"
#include "storage/loss/column_roles.h"

/* One of the two versions of the row in a conflict. */
typedef struct RowVersion
{
	CvgSlice	state;			/* empty if the row has none */
	Datum		row;			/* jsonb, or 0; for a change, only the columns that it has
								 * written */
} RowVersion;

/* The conflict that is being examined. */
typedef struct ConflictContext
{
	RowWork    *w;
	CvgRel	   *rel;			/* of the row's table or leaf partition */
	Relation	relation;
	RowVersion		here;
	RowVersion		there;
	CvgLoss		loss;			/* what all losses of the conflict have in common */
	NullableDatum *values[2];	/* of "there" and "here", once version_of() has read them */
} ConflictContext;

/* The value of one column in one version of the row. */
typedef struct ColumnValue
{
	Datum		json;			/* 0 if that version does not have the column */
	CvgTimedValue written;		/* as text; empty unless it is a string or number */
	CvgDot		dot;			/* the write that has set it; zeroes if unknown */
} ColumnValue;

/* Return the pg_attribute row of a column. */
extern Form_pg_attribute cvg_conflict_attribute(const ConflictContext *j, int column);

/* Return the value that a column has in one version of the row. */
extern ColumnValue cvg_conflict_value(const ConflictContext *j, const RowVersion *side, int column);

/*
 * Return a new slot with the values of the local version, those of the change, or with both flags
 * the change written over the local version.  include[attnum - 1] is set for those that are known.
 */
extern TupleTableSlot *cvg_conflict_slot(RowWork *w, bool here, bool there, bool **include);

/* Record the clashes that the merge of a column's fact cell has found. */
extern void cvg_judge_clashes(const ConflictContext *j, int column);

/*
 * Record what the merge of a column with a strategy other than "lww" has not kept of each side.  If
 * the change lacks the column, the local value can lose only to the base of a text or list.
 */
extern void cvg_judge_merged_column(const ConflictContext *j, int column, bool is_in_change);

/* Has a change brought a second initial count for a counter (storage/merge/counter_seeds.h)? */
extern bool cvg_seeds_meet(RowWork *w);

/* Record each such count. */
extern void cvg_judge_seeds(const ConflictContext *j);

/* Record a negative pncounter, hidden values of an ormap, and edits of a document that overlap. */
extern void cvg_judge_crdt_column(const ConflictContext *j, int column, bool inserted);

#endif							/* CVG_APPLY_MERGE_LOSSES_H */
