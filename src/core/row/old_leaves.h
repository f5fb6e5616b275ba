/*-------------------------------------------------------------------------
 *
 * old_leaves.h
 *	  Merging of nested documents path by path (strategy jsonb_merge).
 *
 * A document is a list of leaves, each with the path of keys that leads to it.  A leaf is an empty object or
 * an opaque value other than an object.  A document that is not an object is one leaf with the empty path.
 *
 * Meaning.  A write gives its dot to *marks* of paths:
 *	 value(p)	the leaf p was set, changed or removed.  An update that turns a null into an object does not
 *				count, since concurrent updates that do the same should fill one object.
 *	 empty(p)	the object p was left empty.
 *	 below(p)	something below p changed, or the object p was created, emptied or filled.
 * An update marks what differs between the old and the new document.  An insert marks its whole document, and
 * what it knows the deleted row to have had besides.  A write can also be *whole*: if it was made under another
 * strategy, from or to something that is not an object, or with too many paths.  A whole write overrides all
 * that is older.  Each mark, like the whole write, keeps the latest dot, so this is a pointwise maximum, and a
 * lattice whatever the writes have seen.  The document follows from the marks and the latest values:
 *	 - A leaf has the later dot of value(p) and the whole write, and is present or absent as that write left
 *	   it.  It is hidden if below(p), or value() of an object that contains it, is later.
 *	 - An empty object has the dot of empty(p).  It is hidden by a later below(p), or value() of itself or of
 *	   an object that contains it.  It is shown if nothing is below it.
 * Marks only grow, so what is hidden stays hidden and need not be kept.
 *
 * Storage.  The marks that an insert would give the document are *derived* from it.  They have the unit's dot
 * (that of the birth or of a later whole write) unless they are stored with another.  So a row that was
 * inserted once and never changed stores none.  An update stores the marks it writes.  A derived mark that it
 * removes with a leaf is either among those, or value(p) of a null, which is stored with its old dot, or
 * empty(p) of an object that it fills or removes, which below(p) overrides and which is not stored.
 *
 * When two concurrent births meet, both documents are at hand.  Their marks are joined, and those that cannot
 * be derived from the merged document are stored.  What is stored is a function of the marks, the unit's dot
 * and the document, and those are functions of the set of writes, whenever and wherever they meet.  So a third
 * birth may arrive at a node that has only the merged row, and equal clocks mean equal bytes.
 *
 * The id of a mark is the hash of its path.  Two paths with the same hash share their dots, and move as one.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_OLD_LEAVES_H
#define CVG_CORE_ROW_OLD_LEAVES_H

#include "core/base/buf.h"

typedef struct CvgLeaf
{
	CvgSlice	path;			/* keys as slices, one after the other */
	bool		empty;			/* an object without members, not a value */
	bool		null;			/* JSON null, which an object may replace */
	CvgSlice	value;
} CvgLeaf;

typedef enum CvgMarkKind
{
	CVG_MARK_VALUE,
	CVG_MARK_BELOW,
	CVG_MARK_EMPTY
} CvgMarkKind;

typedef struct CvgMark
{
	uint32		id;				/* of the path */
	uint8		kind;
	bool		derived;		/* in a write: it follows from the new document */
	bool		kept;			/* in a write: it keeps its old dot */
	CvgDot		dot;			/* not set in a write, which has its own */
} CvgMark;

/* Order of leaves in a document: by path. */
extern int	cvg_leaf_cmp(const void *a, const void *b);

/* Order of marks: by id and kind. */
extern int	cvg_mark_cmp(const void *a, const void *b);

/*
 * The marks of an update from old to new, or of an insert of new over a row that had old; sorted and palloc'ed.
 * Both documents are objects, with their leaves in order.
 */
extern CvgMark *cvg_leaves_changed(const CvgLeaf *old, int nold, const CvgLeaf *new,
								   int nnew, bool insert, int *nmarks);

/* Drop marks without effect: those older than the whole write, and an empty(p) older than below(p). */
extern int	cvg_marks_prune(CvgMark *marks, int n, CvgDot whole);

/* Where a unit's value is after a merge. */
typedef enum CvgSide
{
	CVG_SIDE_A = 0,				/* in a's row; also when both have the same dot */
	CVG_SIDE_B = 1,
	CVG_SIDE_VALUE,				/* it was stored in one of the states */
	CVG_SIDE_FOLD,				/* to be computed from the merged state's cell */
	CVG_SIDE_DOCUMENT			/* a document that was merged by its paths */
} CvgSide;

/* A version of a document, and what is stored of its marks. */
typedef struct CvgLeafSide
{
	CvgDot		unit;			/* of derived marks */
	CvgDot		whole;			/* the latest whole write, or none */
	int			nmarks;
	CvgMark    *marks;
	int			n;
	CvgLeaf    *leaves;			/* in order */
} CvgLeafSide;

/*
 * Return the dot with which a side has written a value, or has removed it if it is not "present".
 * That is the null dot if the side is not known to have had it.
 */
extern CvgDot cvg_leaf_written(const CvgLeafSide *side, CvgSlice path, bool present);

/* Merge two versions.  Leaves and marks are palloc'ed. */
extern void cvg_leaves_merge(const CvgLeafSide *a, const CvgLeafSide *b, CvgLeafSide *out);

#endif							/* CVG_CORE_ROW_OLD_LEAVES_H */
