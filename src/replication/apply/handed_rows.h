/*-------------------------------------------------------------------------
 *
 * handed_rows.h
 *	  Collecting what the rows of split tables bring that a branch hands in.
 *
 * core/copy/lost_moves.h says what is news.  handed_moves.c acts on it at the end of the entry.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_HANDED_ROWS_H
#define CVG_APPLY_HANDED_ROWS_H

#include "node/compat.h"

#include "core/copy/lost_moves.h"
#include "replication/apply/apply_values.h"

/* A key under which the office has a version of a row. */
typedef struct CvgVersionKey
{
	CvgSlice	key;			/* as in a change */
	bool		is_born;		/* these two are from its CvgMoveNews, if it was handed in */
	bool		was_live;
	CvgSlice	image;			/* the values that it had before the hand-in, or empty */
	CvgSlice	struck;			/* the state that was handed in, if it is struck; else empty */
	CvgSlice	displaced;		/* the state that it had, if it is displaced; else empty */
} CvgVersionKey;

/* A row that has news. */
typedef struct CvgHandedRow
{
	CvgLineage	lineage;		/* begins with the hash key */
	bool		is_alone;		/* it has never moved, and so has no other version */
	List	   *keys;			/* of CvgVersionKey */
	List	   *notes;			/* of CvgMoveNote, not stored yet */
} CvgHandedRow;

/* What a hand-in has brought for one table. */
typedef struct CvgHandedTable
{
	Oid			rootid;
	MemoryContext mcxt;
	HTAB	   *rows;			/* of CvgHandedRow */
	List	   *born;			/* CvgBufs with the tag and key of each other row that is new */
	bool		needs_all;		/* the search has met a row whose whole key has changed */
} CvgHandedTable;

/* What the current entry has brought. */
typedef struct CvgHanded
{
	MemoryContext mcxt;
	List	   *tables;			/* of CvgHandedTable */
} CvgHanded;

/* Does a branch send us a row that it has only logged again, and not written in this entry? */
static inline bool
cvg_is_handed_in(const CvgApply *ap, const CvgChange *change)
{
	return unlikely(ap->branch != NULL) && change->op == CVG_OP_INSERT && ap->origin != NULL &&
		cvg_rowstate_latest(change->state, ap->header.origin) <= ap->origin->reached.horizon;
}

/* Take note of such a change, which was just applied. */
extern void cvg_note_handed_change(RowWork *w);

/* Likewise for one that has inserted the row in a slot of a leaf, under a key that was absent. */
extern void cvg_note_handed_row(CvgApply *ap, CvgRel *leaf, TupleTableSlot *slot, CvgSlice state);

/* Add a key to the versions of a row, and return that row.  Call in the table's memory context. */
extern CvgHandedRow *cvg_handed_version_add(CvgHandedTable *table, const CvgLineage *lineage,
											CvgVersionKey key);

#endif							/* CVG_APPLY_HANDED_ROWS_H */
