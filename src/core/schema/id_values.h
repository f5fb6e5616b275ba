/*-------------------------------------------------------------------------
 *
 * id_values.h
 *	  Which values of a sequence a node may draw.
 *
 * The values of a sequence are dealt to the id shares in turn.  If its step is more than 1, each
 * value stands for a block of ids, before or after it as the application likes.
 *
 * That keeps nodes apart.  Three rules keep a node apart from other lives of its share, and from
 * ids that no sequence gave out:
 *
 * - Marks.  A transaction that draws says so in its entry, unless an earlier mark covers the value.
 * - Leaps.  A new life skips a margin after the last value that it knows of, for what was drawn and
 *   has not arrived.  It does so again whenever it learns of a later value: from a mark, or from an
 *   import that is older than itself, which its former life may have followed.
 * - Imports.  A row or a setval() moves the sequence past its value.  Nothing moves it back.
 *
 * Two lives may start from the same copy and never hear of each other.  So a leap is between one
 * and two margins long, as the clock says.
 *
 * All values here count up: those of a descending sequence are negated.  A "bound" is the lowest
 * value that may still be drawn; it need not be in the node's share.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_SCHEMA_ID_VALUES_H
#define CVG_CORE_SCHEMA_ID_VALUES_H

#include "core/base/base.h"

#define CVG_ID_NO_BOUND		PG_INT64_MIN
#define CVG_ID_EXHAUSTED	PG_INT64_MAX

/* In this time leaps go through all their lengths.  No scheduler has such a period. */
#define CVG_LEAP_PERIOD_MS	67000

/* One node's share of one sequence. */
typedef struct CvgIdShare
{
	int64		low;
	int64		high;
	int64		step;			/* as declared */
	int64		stride;			/* between two values of this share */
	int64		phase;			/* their remainder */
} CvgIdShare;

/* Where blocks begin, from 1 to step.  Nodes must agree on it, as on the step. */
extern int64 cvg_id_anchor(int64 start, int64 step);

/* Returns false if the step is too large to be multiplied. */
extern bool cvg_id_share_init(CvgIdShare *share, int64 low, int64 high, int64 start, int64 step,
							  int number, int total);

/* The first value of the share from a bound on, or CVG_ID_EXHAUSTED. */
extern int64 cvg_id_next(const CvgIdShare *share, int64 bound);

/* The bound after a value that was drawn or set, and after an id in a row. */
extern int64 cvg_id_after_value(const CvgIdShare *share, int64 value);
extern int64 cvg_id_after_row(const CvgIdShare *share, int64 id);

/* Could an application on this node come to this id? */
extern bool cvg_id_is_in_share(const CvgIdShare *share, int64 id);

/*
 * The largest id that a sequence follows, if "next" is its next value.  One row with the id
 * 2147483647 must not use the sequence up.
 */
extern int64 cvg_id_plausible(const CvgIdShare *share, int64 next);

/* The last value that a mark covers.  margin is a number of ids of one node. */
extern int64 cvg_id_covered(const CvgIdShare *share, int64 marked, int margin);

/* Is a value so soon after a marked one that the sequence has not been moved in between? */
extern bool cvg_id_continues(const CvgIdShare *share, int64 marked, int64 value, int margin);

/*
 * The bound for a node whose next value is "next", if another life may have drawn from "known" on.
 */
extern int64 cvg_id_leap(const CvgIdShare *share, int64 next, int64 known, int margin,
						 int64 clock_ms);

/* The bound after a mark of another life of this share. */
extern int64 cvg_id_after_mark(const CvgIdShare *share, int64 next, int64 marked, int margin,
							   int64 clock_ms);

/* The bound after an import that ends before "bound".  replayed: it is older than this life. */
extern int64 cvg_id_after_import(const CvgIdShare *share, int64 next, int64 bound, bool replayed,
								 int margin, int64 clock_ms);

#endif							/* CVG_CORE_SCHEMA_ID_VALUES_H */
