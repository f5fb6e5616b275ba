/*-------------------------------------------------------------------------
 *
 * duplicate_cells.h
 *	  Merging a set, document, list or text of two duplicates, for converge.unite_latest().
 *
 * Their fact cells are merged as apply would merge those of one row (core/facts/duplicates.h).  An
 * ordinary UPDATE then writes the value, so the kept row's own cell takes all that the duplicate
 * has brought for one new edit.  A further duplicate must be weighed against the writes themselves.
 * So the merged cell is noted in converge.united_times, and the next merge begins with that, plus
 * an edit for whatever has changed since.  Only the repairing node has the note.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_DUPLICATE_CELLS_H
#define CVG_MEND_DUPLICATE_CELLS_H

#include "node/compat.h"

#include "core/facts/fact_cell.h"
#include "storage/table/relinfo.h"

/* One unit of the kept row and of the removed one, in that order. */
typedef struct CvgCellPairing
{
	CvgRel	   *rel;
	int			unit;			/* an index of rel->units */
	CvgShape	shape;
	int64		rows[2];		/* from cvg_row_hash() */
	CvgSlice	states[2];
	NullableDatum values[2];	/* of its one column, in the base type and detoasted */
	bool		was_merged[2];	/* the row is known to have been part of an earlier repair */
	bool		lived_apart;	/* see core/facts/duplicates.h */

	/* the results */
	NullableDatum merged;
	bool		has_clashed;	/* a write has lost, or the result needs a review */
	bool		is_no_repetition;	/* the cells would lose an insert that may be meant as new */
} CvgCellPairing;

/* Set the results, and note the cell.  Returns false if the cells cannot or must not be merged. */
extern bool cvg_merge_duplicate_cells(CvgCellPairing *pair);

/*
 * After that has failed, set pair->merged to the list or text of one side, followed by what the
 * other has beyond that.  Returns false if one is opaque.  Texts are joined only if an era or a
 * repeated insert was the obstacle, since else one may be a newer version of the other.
 */
extern bool cvg_join_duplicate_values(CvgCellPairing *pair, int first);

#endif							/* CVG_MEND_DUPLICATE_CELLS_H */
