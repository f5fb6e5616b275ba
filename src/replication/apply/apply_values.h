/*-------------------------------------------------------------------------
 *
 * apply_values.h
 *	  The contents of the row that a change is applied to: merging states,
 *	  and collecting each column's value from where it is current.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_APPLY_VALUES_H
#define CVG_APPLY_APPLY_VALUES_H

#include "node/compat.h"

#include "node/catalog/conflictlog.h"
#include "replication/apply/apply_int.h"
#include "storage/merge/crdt_column.h"
#include "storage/merge/lost_writes.h"
#include "storage/merge/strategy.h"

/* Where the current value of a unit comes from: one of these, or the number of an input. */
#define FROM_LOCAL		(-1)
#define FROM_NOWHERE	(-2)
#define FROM_STATE		(-3)	/* it was kept in the state of one side, or merged by paths */
#define FROM_FOLD		(-4)	/* of several values, or counts, in the merged state */

#define MAX_INPUTS		8

/* A state with some or all values: the change, or a whole row. */
typedef struct RowInput
{
	CvgSlice	state;
	CvgMap	   *map;
	int			ncolumns;
	const int  *cols;
	const CvgValue *values;
	bool	   *carries;		/* by unit */
	bool		has_keys;		/* key columns are among the columns */
	bool		whole;			/* values of merged columns are whole, not deltas */
} RowInput;

/* The value of a column that merges by its type, while inputs are folded in. */
typedef struct RowMerged
{
	bool		known;			/* value is what the row's clock says */
	bool		changed;		/* not what the row has here */
	bool		in_row;			/* value is that of the live row, and not read yet */
	CvgCrdtValue value;
} RowMerged;

/* One change being applied.  All memory is the row context's. */
typedef struct RowWork
{
	CvgArrival	at;				/* first */
	CvgApply   *ap;
	CvgMap	   *map;
	CvgRel	   *rel;			/* the root table */
	const CvgChange *change;
	bool		keyless;
	CvgKey		key;
	const char *unreadable;			/* why the key has no values here: relkey.h; or NULL */
	bool		unreadable_taken;		/* what came while the key was unreadable is among the inputs */

	/* where it is here */
	CvgTarget  *target;			/* NULL: keyless and not found */
	CvgTarget  *routed;			/* where we tried to insert it */
	CvgViolation violation;		/* of the latest write */
	bool		as_it_is;		/* the row is moved, and not merged with anything */
	CvgShelved	shelved[CVG_ROW_QUARANTINED + 1];	/* by place, as it was found last */

	/* what goes in: whole rows first, the change last */
	int			ninputs;
	RowInput	inputs[MAX_INPUTS];
	RowInput	local;			/* the image of a row that is not live; no map if there is none */
	uint64		calm;			/* cvg_deleters_calm() before we looked */

	/* what comes out */
	Datum		state_datum;
	CvgSlice	state;			/* its content */
	CvgOrder	order;			/* of the local state and the change */
	bool		is_reborn;		/* see unchecked_rows.h */
	bool		incomplete;		/* the value of some unit is not known */
	int			key_from;		/* whose spelling of the key counts */
	bool		any_remote;		/* some unit comes from an input */
	int			source[CVG_MAX_UNITS];
	CvgSide		sides[CVG_MAX_UNITS];
	CvgSlice	kept[CVG_MAX_UNITS];	/* values that are FROM_STATE */
	int			merging;		/* the input that is being merged */
	bool		paths_merged;	/* some unit is a document, text or list made of both sides' */
	struct UnitClash *clashes;	/* by unit; NULL if no fact cell has had any */
	bool		is_irregular;	/* other nodes may merge a fact cell otherwise, and need our row */
	bool		is_disputed;	/* likewise if they may put it into another table: detached_tables.c */
	RowMerged  *merged;			/* by our columns; NULL if none merges by type */
	bool		merged_unknown; /* the value of some such column is not known */
	CvgColumnValue *shown;		/* by our columns; NULL unless a unit is FROM_STATE or FROM_FOLD */
	CvgInvalid  *invalid;		/* values that the row has, and its columns cannot have */
} RowWork;

/* What the merge of a fact cell has made of the writes of each side, ours first. */
typedef struct UnitClash
{
	CvgWriteFate fates[2];
	CvgDot		dots[2];
	NullableDatum theirs;		/* their value, as far as it is known */
} UnitClash;

/* Is the work on the change that has arrived, and not on a row that was stored here? */
static inline bool
cvg_is_arriving(const RowWork *w)
{
	return w->change == &w->ap->change || w->change == &w->ap->translated;
}

/* An input by its number, or the local image for FROM_LOCAL. */
static inline RowInput *
cvg_values_input(RowWork *w, int number)
{
	return number == FROM_LOCAL ? &w->local : &w->inputs[number];
}

/* Add a whole row or tombstone as an input.  fetched: it comes from the peer. */
extern void cvg_values_add_image(RowWork *w, CvgSlice state, CvgSlice image, bool fetched);

/* Decode the image of a row with this state.  An empty one has no map and no columns. */
extern RowInput cvg_values_of_image(CvgApply *ap, CvgStore *store, CvgSlice state, CvgSlice bytes, bool fetched);

/* Set in->carries from its columns. */
extern void cvg_values_note_carried(RowInput *in);

/* Fold all inputs into the local state; apply_merge.c. */
extern void cvg_values_merge(RowWork *w);

/* After the merged row is stored, log it again if other nodes may have merged it otherwise. */
extern void cvg_relog_if_irregular(RowWork *w);

/*
 * Put the merged row into target->fresh.  For a live row, the result is "changed" for cvg_row_update().  For
 * any other, w->target is set if it was not known.
 */
extern Bitmapset *cvg_values_fill_live(RowWork *w);
extern void cvg_values_fill_absent(RowWork *w);

/* Image of the merged row as far as its values are known; may be empty. */
extern CvgSlice cvg_values_dead_image(RowWork *w);

/* Compute what a column shows from the state; see cvg_strategy_fold(). */
extern Datum cvg_values_fold(CvgFold *fold, int at, CvgInvalid **invalid, bool *isnull);

/* Put the valid values of an input into a slot, and mark them in "include". */
extern void cvg_values_put_input(CvgRel *rel, const RowInput *in, TupleTableSlot *slot, bool *include);

/* Return a unit column's merged value, or false if it is the local one or is not known. */
extern bool cvg_values_replacing(RowWork *w, int column, NullableDatum *out);

/*
 * Put in the same way the counters to which the change has added, which are only in its state.  Of
 * a text or list that it has only in part, put the merged value.
 */
extern void cvg_values_put_counts(RowWork *w, TupleTableSlot *slot, bool *include);

extern void cvg_values_log_conflict(RowWork *w, CvgConflictType type, CvgConflictDecision decision);

/* If a conflict is with a move of the row, record what it has lost and return true; late_writes.c. */
extern bool cvg_losses_of_move(RowWork *w, const CvgConflict *conflict);

/* Record what a conflict has lost, and afterwards take note of any change; apply_losses.c. */
extern void cvg_losses_of_conflict(RowWork *w, const CvgConflict *conflict);
extern void cvg_losses_note_change(RowWork *w, bool refused);

/* May an insert over a tombstone bring the deleted row, moved to another partition? */
extern bool cvg_may_be_moved(const RowWork *w);

#endif							/* CVG_APPLY_APPLY_VALUES_H */
