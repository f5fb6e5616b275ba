/*-------------------------------------------------------------------------
 *
 * inserts.h
 *	  Letting equal inserts of a set or document count once.
 *
 * London inserts a row with the default {ads,news}, and removes "ads".  Later Paris, which has seen
 * neither write, inserts the same row.  Its "ads" is the latest fact, but says nothing new.  So a
 * cell keeps a hash of each inserted value, and the members of equal inserts are all as old as the
 * first of them.  In lists and texts, equal roots are twins instead (layout.h).
 *
 * That also holds against a third, different insert between the two.  But a node that lacks the
 * first insert lets the last one win, and its next write drops the loser.  If our writes dropped
 * our losers too, no fact of the member would be left.  So where a repeated insert has lost, all
 * facts of the member stay until all nodes have seen all inserts.  Until then, the inserts are
 * *unsettled*.
 *
 * An INSERT does not read its value.  The hash is taken by the first write or merge after it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_FACTS_INSERTS_H
#define CVG_CORE_FACTS_INSERTS_H

#include "core/facts/open_cell.h"

/* Take that hash, if the cell still lacks it. */
extern void cvg_inserts_hash(CvgOpenCell *cell, CvgSlice content);

/* Add the inserts of another cell, except those that a whole write has overridden. */
extern void cvg_inserts_join(CvgOpenCell *cell, const CvgOpenCell *other);

extern bool cvg_has_insert(const CvgOpenCell *cell, CvgDot dot);

/* Has a cell seen several inserts, and any other write? */
extern bool cvg_has_edited_inserts(const CvgOpenCell *cell);

/* Is a fact hidden, and from an insert that repeats an earlier one? */
extern bool cvg_is_repeated_loser(const CvgOpenCell *cell, const CvgFact *f);

/* Has a cell such a fact, while some node may not have seen all inserts yet? */
extern bool cvg_inserts_are_unsettled(const CvgOpenCell *cell, CvgSeenFn seen);

/* Return the first of several equal inserts, if one of them has this dot; else NULL. */
extern const CvgInsert *cvg_first_equal_insert(const CvgOpenCell *cell, CvgDot dot);

#endif							/* CVG_CORE_FACTS_INSERTS_H */
