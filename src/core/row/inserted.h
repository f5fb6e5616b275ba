/*-------------------------------------------------------------------------
 *
 * inserted.h
 *	  Reconciling a locally inserted row with what else exists under its key.
 *
 * By now we hold the key, so nobody else can write to it.  But a delete may have been in
 * progress when the insert looked for a tombstone, and a row with the key may be quarantined,
 * where no index of the table shows it.  The new row is written over both, since it is what
 * the user has now, and to the other nodes they are all one row.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_INSERTED_H
#define CVG_CORE_ROW_INSERTED_H

#include "core/row/rowstate.h"

typedef struct CvgInserted CvgInserted;

typedef struct CvgInsertedOps
{
	/* May a tombstone have been written since the insert looked for one? */
	bool		(*delete_possible) (CvgInserted *i);

	/* One that still counts, in "found"; *known: it is the one that the insert has found.  Take it away. */
	bool		(*find_tombstone) (CvgInserted *i, bool *known);
	bool		(*take_tombstone) (CvgInserted *i);

	/* A quarantined row of the key, in "found". */
	bool		(*find_quarantined) (CvgInserted *i);

	/* Is the row still there, as this transaction has inserted it or changed it since? */
	bool		(*is_there) (CvgInserted *i);

	/* Write it anew over another state, and what was found; sets "state". */
	void		(*write_over) (CvgInserted *i, CvgSlice old);
} CvgInsertedOps;

struct CvgInserted
{
	const CvgInsertedOps *ops;
	CvgSlice	state;			/* of the row */
	CvgSlice	found;
};

extern CvgStatus cvg_inserted_settle(CvgInserted *i);

#endif							/* CVG_CORE_ROW_INSERTED_H */
