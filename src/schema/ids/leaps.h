/*-------------------------------------------------------------------------
 *
 * leaps.h
 *	  Moving sequences past values that may be in use, and back again.
 *
 * Values and bounds count up, as in core/schema/id_values.h.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_LEAPS_H
#define CVG_IDS_LEAPS_H

#include "schema/ids/sequence.h"

/* ---- leaps.c ---- */

/* Arrange that all shared sequences leap whenever the node gets a new replica id. */
extern void cvg_leaps_init(void);

/* Make a sequence leap, since an earlier incarnation may have generated values from "known" on. */
extern void cvg_sequence_leap(CvgSequence *seq, int64 known);

/* Is a change being applied that an earlier incarnation of this node may have applied too? */
extern bool cvg_change_is_replayed(void);

/*
 * Move a sequence to a bound, or leap from there if the change that asks for this is replayed.  The
 * values from "first" on are recorded as skipped on purpose; CVG_ID_EXHAUSTED for "first" says that
 * all may be in use.
 */
extern void cvg_sequence_follow(CvgSequence *seq, int64 first, int64 bound);

/*
 * Is a row being applied that an earlier incarnation may have applied too?  is_ours says that its
 * id is in our share of this sequence.
 */
extern bool cvg_row_is_replayed(const CvgSequence *seq, bool is_ours);

/*
 * Leap from the bound after such rows, unless the sequence is a margin past it already, and record
 * that all values before the bound may be in use.
 */
extern void cvg_sequence_leap_over_rows(CvgSequence *seq, int64 bound);

/*
 * Move a sequence as all its stored marks demand: to floors, and past runs of earlier incarnations.
 */
extern void cvg_sequence_follow_marks(CvgSequence *seq);

/* Move a sequence as a row of converge.sequence_marks demands that is about to be applied. */
extern void cvg_mark_arrived(TupleTableSlot *row);

/*
 * If the marks of an unlogged sequence show that a crash or a promotion has reset it, leap past
 * where it was.  Clears seq->may_be_reset, unless this transaction has restarted the sequence.
 */
extern void cvg_sequence_recover_unlogged(CvgSequence *seq);

/* Return when this node got its present replica id.  ERROR unless the node is ready (cvg_db()). */
extern TimestampTz cvg_incarnation_began(void);

/* ---- column_limits.c ---- */

/*
 * Return the last value of a sequence that all columns which take its values can store, or
 * CVG_ID_EXHAUSTED if they have no limit.  A limit before the value "reached" has evidently not
 * stopped the application, and is ignored.
 */
extern int64 cvg_narrowest_limit(const CvgSequence *seq, int64 reached);

/* ---- way_back.c ---- */

/*
 * Return the skipped value to which a sequence may go back from its next value, "next", if the user
 * asks it to continue at "bound".  If there is none, return "next", with a NOTICE if the bound is
 * before that.  by_setval says that the user has called setval() rather than RESTART WITH.
 */
extern int64 cvg_rewind_target(CvgSequence *seq, int64 next, int64 bound, bool by_setval);

/*
 * Take a sequence back for setval(), by running ALTER SEQUENCE ... RESTART WITH.  That command
 * takes the necessary locks, and reaches all nodes.
 */
extern void cvg_restart_with(const CvgSequence *seq, int64 value);

#endif							/* CVG_IDS_LEAPS_H */
