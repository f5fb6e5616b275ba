/*-------------------------------------------------------------------------
 *
 * fact_cell.h
 *	  The cell by which sets, JSON documents, lists and texts are merged.
 *
 * A *fact cell* has a clock and a set of *facts*, each with the dot of the write that has stated
 * it: that a member or some items are there, that they were removed, or that they have moved.  A
 * write states facts and takes others away.  A merge keeps a fact unless the other side's clock
 * covers it and that side lacks it.  So there is no history, and a cell grows with its value, not
 * with its age.
 *
 * The value is a function of the facts, so nodes agree whatever that function decides.  What it
 * shows stays in the row.  A fact that loses is *hidden*, and keeps its bytes in the cell until a
 * later write.  A row that was only inserted stores one byte.
 *
 * That function never changes for a stored cell.  A rule that 0.9.0 lacks applies only where a
 * write has left a *mark* for it (core/row/rowcell.h).
 *
 * A *whole write* replaces the value without regard to its parts.  It overrides all earlier writes,
 * and also the later edits of a list or text that have not seen it.
 *
 * A change has a *brief* of the cell: the facts that its write has stated and taken away.  If the
 * receiver lacks an earlier write, the value counts as missing, and the whole row is fetched.
 *
 * README.md in this folder leads through the files.
 *
 * Bieniusa et al. 2012 (observed remove without tombstones); Almeida et al. 2018 (delta states).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_FACTS_FACT_CELL_H
#define CVG_CORE_FACTS_FACT_CELL_H

#include "core/base/buf.h"
#include "core/base/arena.h"

/* What a value is.  These numbers are stored. */
typedef enum CvgShape
{
	CVG_SHAPE_NONE = 0,			/* it was only written whole */
	CVG_SHAPE_SET = 1,
	CVG_SHAPE_JSON = 2,
	CVG_SHAPE_LIST = 3,
	CVG_SHAPE_TEXT = 4
} CvgShape;

/* Is it a list or a text?  Their *items* are elements and bytes. */
static inline bool
cvg_is_sequence(CvgShape shape)
{
	return shape >= CVG_SHAPE_LIST;
}

/*
 * A value as core sees it, in UTF-8:
 *	 set, JSON	members, as cvg_put_member() writes them; an object is followed by its own
 *	 list		each element's text, followed by a NUL
 *	 text		the text, followed by a line feed so that all lines are alike
 */
typedef struct CvgContent
{
	CvgSlice	bytes;
	bool		is_opaque;		/* NULL, or of another shape; "bytes" are those of an empty value */
	bool		is_foreign;		/* a migration has left the unit without values of this shape */
} CvgContent;

/* Append a member that is inside of "depth" others.  An object has the empty value. */
static inline void
cvg_put_member(CvgBuf *out, int depth, CvgSlice name, CvgSlice value)
{
	cvg_put_varint(out, depth);
	cvg_put_slice(out, name);
	cvg_put_slice(out, value);
}

/* Read such a member, and return its depth. */
static inline int
cvg_get_member(CvgReader *r, CvgSlice *name, CvgSlice *value)
{
	int			depth = (int) cvg_get_varint(r);

	*name = cvg_get_slice(r, r->len);
	*value = cvg_get_slice(r, r->len);
	return depth;
}

/* This is set in the first byte of a cell that has any mark, and in that of its brief. */
#define CVG_FORM_MARKED		0x80

/* A unit of a row state. */
typedef struct CvgStoredCell
{
	CvgSlice	bytes;			/* a cell or brief; if empty, the unit was written whole */
	CvgDot		written;		/* the unit's dot */
} CvgStoredCell;

/* ---- writes ---- */

/*
 * Return a vector clock of writes that all nodes have seen, such that all that they wrote before is
 * here.  Unless "at_once", it also waits for the retention, within which backups may be restored.
 */
typedef CvgSlice (*CvgSeenFn) (bool at_once);

/* From so many facts or edits on, a cell forgets at once. */
#define CVG_MANY_FACTS	32

typedef enum CvgFactOp
{
	CVG_FACTS_WHOLE,
	CVG_FACTS_INSERT,
	CVG_FACTS_INSERT_NULL,
	CVG_FACTS_UPDATE,
	CVG_FACTS_FORGET			/* the value stays, and the cell gets smaller */
} CvgFactOp;

/* A local write.  Only the last two operations need "seen" and the contents. */
typedef struct CvgFactWrite
{
	CvgFactOp	op;
	CvgShape	shape;
	CvgStamp	started;		/* when this server began to run */
	CvgSeenFn	seen;
	CvgSlice	old;			/* contents; members that are in both may be left out */
	CvgSlice	new;
	CvgSlice	plan;			/* with which a cell begins that is converted (eras.h) */
	CvgSlice	inserted;		/* all of the old content, if cvg_fact_cell_is_as_inserted() */
	bool		is_unmarked;	/* it leaves no marks, as the writes of 0.9.0 did */
} CvgFactWrite;

/*
 * Append the cell after a write.  For an insert, "old" is of the deleted row, if any, and "ended"
 * is the dot of the delete.  An update counts as whole if the cell describes another old value.
 */
extern void cvg_fact_cell_write(CvgStoredCell old, CvgDot ended, CvgDot dot,
								const CvgFactWrite *write, CvgBuf *out);

/* Would an update be the first since the insert of a set or document?  See inserts.h. */
extern bool cvg_fact_cell_is_as_inserted(CvgStoredCell cell);

/* Would CVG_FACTS_FORGET do anything? */
extern bool cvg_fact_cell_can_forget(CvgStoredCell cell, CvgSeenFn seen);

/* Return the shape of a cell or brief. */
extern CvgShape cvg_fact_cell_shape(CvgSlice cell);

/* Return the latest insert or whole write of a cell, and say whether it was a whole write. */
extern CvgDot cvg_fact_cell_birth(CvgStoredCell cell, bool *is_whole);

/* Does a vector clock cover all writes to the value of a cell or brief? */
extern bool cvg_fact_cell_covered(CvgStoredCell cell, CvgSlice clock);

/* ---- changes ---- */

/* What the change with a brief has as its value.  These numbers are sent. */
typedef enum CvgSentValue
{
	CVG_SENT_NOTHING = 0,
	CVG_SENT_WHOLE = 1,
	CVG_SENT_INSERTED = 2		/* only the new items of a list or text */
} CvgSentValue;

/* One update, of which a brief is to be made. */
typedef struct CvgBriefing
{
	CvgStoredCell old;
	CvgStoredCell new;
	CvgSentValue sent;

	/* Return the old or new content of a list or text. */
	CvgSlice	(*read) (void *arg, bool is_new, CvgShape shape);
	void	   *arg;
	CvgSlice	inserted;		/* the result for CVG_SENT_INSERTED */
} CvgBriefing;

/* Append the brief, or return false if the whole cell and value have to be sent. */
extern bool cvg_fact_cell_brief(CvgArena *mem, CvgBriefing *briefing, CvgBuf *out);

/* Is this a brief, and does it come with CVG_SENT_INSERTED? */
extern bool cvg_fact_cell_is_brief(CvgSlice cell);
extern bool cvg_fact_cell_is_partial(CvgSlice cell);

/* ---- merges ---- */

/* The two sides of a merge.  Only the second may be a brief. */
#define CVG_OURS	0
#define CVG_THEIRS	1

typedef enum CvgClashKind
{
	CVG_CLASH_SAME,				/* both sides have given a member the same value */
	CVG_CLASH_REPEATED,			/* an insert equals an earlier one, and undoes no edit of that */
	CVG_CLASH_OVERLAP,			/* both edits are kept, but together they may be wrong */
	CVG_CLASH_LOST
} CvgClashKind;

/* Something that the writers of a merged value should hear of. */
typedef struct CvgClash
{
	CvgClashKind kind;
	int			side;
	CvgDot		dot;			/* a write of that side */

	/* if two values of one member have met: that side's, and the winner */
	CvgSlice	lost;
	CvgSlice	kept;
	CvgDot		kept_dot;
} CvgClash;

/* Where the merged value is. */
typedef enum CvgMergedValue
{
	CVG_MERGED_OURS = CVG_OURS,
	CVG_MERGED_THEIRS = CVG_THEIRS,
	CVG_MERGED_CONTENT,
	CVG_MERGED_NULL,
	CVG_MERGED_MISSING			/* a value or an earlier write is not at hand; our cell stays */
} CvgMergedValue;

typedef struct CvgFactMerge
{
	CvgArena *mem;			/* has the results */
	CvgStoredCell sides[2];		/* ours is zeroed if there is no row */
	CvgDot		ended;			/* a delete that the row was born after, or the null dot */

	/* Read a side's value; false if it does not have it. */
	bool		(*read) (void *arg, int side, CvgShape shape, CvgContent *out);

	/* Does a side's row clock cover a dot? */
	bool		(*has_seen) (void *arg, int side, CvgDot dot);
	void	   *arg;
	CvgStamp	started;		/* when this server began to run */
	bool		is_fetched;		/* ours includes all that the peer has, so a brief cannot be
								 * missed */

	/* the results */
	CvgMergedValue value;
	CvgShape	shape;			/* none unless facts were joined */
	CvgSlice	content;
	CvgSlice	their_content;	/* if an edit that was sent in part has lost: the value with it */
	CVG_VECTOR(CvgClash) clashes;

	/*
	 * One side was restored from before what the other has forgotten, or is damaged.  Other nodes
	 * may then get another result, so the merged row has to be sent to them.
	 */
	bool		is_irregular;
} CvgFactMerge;

/*
 * May another cell change ours?  After an irregular merge it may even if ours has seen all its
 * writes, provided that it has seen all of ours too, or has facts of an older release.
 */
extern bool cvg_fact_cell_may_differ(CvgSlice ours, CvgSlice other);

/* Append the merged cell. */
extern void cvg_fact_cell_merge(CvgFactMerge *merge, CvgBuf *out);

#endif							/* CVG_CORE_FACTS_FACT_CELL_H */
