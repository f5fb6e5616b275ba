/*-------------------------------------------------------------------------
 *
 * leaps.h
 *	  Moving sequences past what other lives and other nodes have used, and back again.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_LEAPS_H
#define CVG_IDS_LEAPS_H

#include "schema/ids/sequence.h"

/* ---- leaps.c ---- */

extern void cvg_leaps_init(void);

/* Skip the margin after a bound from which another life may have drawn. */
extern void cvg_sequence_leap(CvgSequence *seq, int64 known);

/* Is a change being applied that a former life of this node may have applied too? */
extern bool cvg_change_is_replayed(void);

/*
 * Go on from a bound, or leap if the change that asks for it is replayed.  The values from "first"
 * on are skipped on purpose; CVG_ID_EXHAUSTED says that all may be in use.
 */
extern void cvg_sequence_follow(CvgSequence *seq, int64 first, int64 bound);

/* Likewise for the id of a row that arrives. */
extern void cvg_sequence_follow_row(CvgSequence *seq, int64 id);

/* Move a sequence as the marks that are here demand, or as one that arrives. */
extern void cvg_marks_obey(CvgSequence *seq);
extern void cvg_mark_arrived(TupleTableSlot *row);

/* Put an unlogged sequence back where it was, if a crash or a promotion has reset it. */
extern void cvg_marks_recover(CvgSequence *seq);

/* With the node ready: when its present life began. */
extern TimestampTz cvg_life_began(void);

/* ---- narrowest.c ---- */

/*
 * The last value that all columns can take which a sequence feeds, or CVG_ID_EXHAUSTED.  A limit
 * before "reached" has evidently not stopped the application, and does not count.
 */
extern int64 cvg_narrowest_limit(const CvgSequence *seq, int64 reached);

/* ---- way_back.c ---- */

/*
 * Return the skipped value to which a sequence may go back from "next" if the user asks for a
 * bound.  If there is none, return "next", with a NOTICE if the bound is before it.
 */
extern int64 cvg_way_back(CvgSequence *seq, int64 next, int64 bound, bool by_setval);

/* Go back for setval(), by the ALTER SEQUENCE that takes the same locks and reaches all nodes. */
extern void cvg_restart_with(const CvgSequence *seq, int64 value);

#endif							/* CVG_IDS_LEAPS_H */
