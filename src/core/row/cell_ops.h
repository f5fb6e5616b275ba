/*-------------------------------------------------------------------------
 *
 * cell_ops.h
 *	  What the caller supplies when the cells of a row state are written or merged.
 *
 * rowstate.h has the functions that take these structures.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_CELL_OPS_H
#define CVG_CORE_ROW_CELL_OPS_H

#include "core/base/vclock.h"
#include "core/facts/fact_cell.h"
#include "core/row/old_leaves.h"

/* Return the name of a JSON member in the server's encoding, as old cells have it.  May be NULL. */
typedef CvgSlice (*CvgRecodeFn) (CvgSlice name);

/*
 * What a write does to a unit that has a cell, or gets one.  Values and amounts are opaque, and not
 * empty.  Units of an update that are not mentioned must have no values or counts.
 *
 *	 write	The unit has a new value, which must be in "value" if it ever counted.  With "multi" it
 *			is recorded as one of several values.
 *	 count	The writer's contributions now add up to "amount"; the unit's dot does not move.
 *			"value" is the row's value, to which counts are added; it is empty in an insert.
 *	 facts	A write to a fact cell.  CVG_FACTS_FORGET does not move the unit's dot.  If the cell has
 *			paths, all members must be listed.
 *
 * The others are for the cells of older releases (old_cells.h):
 *
 *	 edit	A write with the history of a text or list (old_edits.h).
 *	 seen	If this clock is not empty, the history forgets what it covers.  Without "edit", the
 *			unit is not written.
 */
typedef struct CvgCellWrite
{
	uint32		unit;
	bool		count;
	bool		multi;
	CvgSlice	amount;
	CvgSlice	value;
	const struct CvgEditWrite *edit;
	CvgSlice	seen;
	const CvgFactWrite *facts;
	CvgRecodeFn recode;
} CvgCellWrite;

/* A document as its leaves. */
typedef struct CvgLeaves
{
	int			n;
	CvgLeaf    *leaves;
} CvgLeaves;

/* The result of putting an edited value together. */
typedef enum CvgSpliced
{
	CVG_SPLICED,
	CVG_SPLICE_LACKS,			/* the value of a side is not available */
	CVG_SPLICE_MISFITS			/* it is not the one that its history describes */
} CvgSpliced;

struct CvgSplice;

/* How a merge reads and makes the values of fact cells.  "unit" is an index, as in CvgRowMerge. */
typedef struct CvgFactValues
{
	/* Read a side's value; false if it does not have it. */
	bool		(*read) (void *arg, CvgSide side, int unit, CvgShape shape, CvgContent *out);

	/* Take note of a merge, whose memory is then freed.  Return its value unless a side has it. */
	CvgSlice	(*merged) (void *arg, int unit, const CvgFactMerge *merge);

	/* Return the shape of a unit whose old cell has a history, or else paths. */
	CvgShape	(*shape) (void *arg, int unit, bool has_history);
	CvgRecodeFn recode;
} CvgFactValues;

/*
 * A merge that can read the two rows.  value() fetches a side's value of units[unit], and leaves()
 * the sorted leaves of a document.  Both return false if that side does not have it.
 */
typedef struct CvgRowMerge
{
	const uint32 *units;		/* the table's, ascending */
	int			nunits;
	CvgSide    *sides;			/* by unit: whose value is current */
	CvgSlice   *values;			/* by unit, set if its side is CVG_SIDE_VALUE */
	bool	   *missing;		/* by unit: set if a value was not available */
	bool		(*value) (void *arg, CvgSide side, int unit, CvgSlice *out);
	void	   *arg;
	bool		(*leaves) (void *arg, CvgSide side, int unit, CvgLeaves *out);
	CvgLeaves  *documents;		/* by unit, set (palloc'ed) if CVG_SIDE_DOCUMENT */
	CvgOrder	order;			/* of the two row clocks */
	CvgOrder	births;			/* unless equal, all values are those of the later one */
	bool		too_many;		/* a document has too many marks */
	CvgDot		ended;			/* the latest delete that the row was born after, if a side did not
								 * know */
	int			nundone;		/* see CvgLocalWrite */
	CvgSlice   *undone;			/* palloc'ed */
	CvgSpliced	(*splice) (void *arg, int unit, const struct CvgSplice *how, CvgSlice *out);
	const CvgFactValues *facts;
	CvgStamp	started;		/* these two are as in a CvgFactMerge */
	bool		is_fetched;
} CvgRowMerge;

/* Note that a value of units[at] is not available.  "at" is -1 for a unit that is not listed. */
static inline void
cvg_note_missing(CvgRowMerge *merge, int at)
{
	if (at >= 0 && merge->missing != NULL)
		merge->missing[at] = true;
}

#endif							/* CVG_CORE_ROW_CELL_OPS_H */
