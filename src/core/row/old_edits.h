/*-------------------------------------------------------------------------
 *
 * old_edits.h
 *	  The history by which a text or a list is merged (the strategies "text" and "list").
 *
 * The value stays in the row.  Here it is only a number of *items*, bytes or elements, and a merge
 * says which ranges of the two sides' values make up the result.  The order of the items is that of
 * core/crdt/document.h, for a document whose text is left out.
 *
 * A *history* is a *base*, and the *edits* that were made on it since.  The base is the value as
 * some write left it, and has that write's dot.  An edit names its *parents*, the latest edits that
 * its writer had seen, and has a *part* for each place that it changes.  The *heads* are the edits
 * that are nobody's parent.
 *
 * Merging.  The later base wins, and the edits of both sides stay if they descend from it alone.
 * So a *whole write*, which makes a new base, overrides all edits that are concurrent with it.  If
 * two edits replace exactly the same items, the earlier one's new items are hidden: always if the
 * later is *exclusive*, and otherwise if they are the same.  That only ever hides more, so each
 * item of the result is in the value of one side.
 *
 * Forgetting.  Once all nodes have seen an edit, and what they wrote before is here, no edit can be
 * concurrent with it any more.  If none is, the next write makes it the base.  Later edits are then
 * renumbered as if they had been made on that base, and a merge does the same to the other side.
 *
 * Changes.  A change has a *brief* of each history: the base and the heads, and the positions of
 * the edit that it makes.  Its value may be just the inserted items.  The receiver finds their
 * place in its own history, so a change is small however long that is.  If the receiver lacks an
 * earlier edit, or arrives at another checksum, the value counts as missing, and the whole row is
 * fetched.
 *
 * Gentle, Kleppmann 2025 (Eg-walker: critical versions).
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_OLD_EDITS_H
#define CVG_CORE_ROW_OLD_EDITS_H

#include "core/base/diff.h"
#include "core/row/rowstate_parts.h"

/* A longer value, or one with more edits that cannot be forgotten, is written whole. */
#define CVG_MAX_EDITED_ITEMS	(1 << 26)
#define CVG_MAX_EDITS			10000

/* What is known of a value without having it. */
typedef struct CvgItemSum
{
	uint32		length;
	uint32		hash;
} CvgItemSum;

/* A local write to a text or list. */
typedef struct CvgEditWrite
{
	bool		whole;			/* then only "new" is set */
	bool		exclusive;
	CvgItemSum	old;
	CvgItemSum	new;
	const CvgDiff *script;
	const uint32 *hashes;		/* of what each of its edits inserts */
	int			n;
} CvgEditWrite;

/*
 * Append the history after a write.  If there is none yet, the old value was written at "former".
 * The write counts as whole if that value is not the one that the history describes.
 */
extern void cvg_edits_write(CvgSlice history, CvgDot former, CvgDot dot, const CvgEditWrite *write,
							CvgBuf *out);

/* Append a history without the edits that can be forgotten if all nodes have seen this clock. */
extern void cvg_edits_forget(CvgSlice history, CvgSlice seen, CvgBuf *out);

/* What the change with a brief has as its value.  These numbers are sent. */
typedef enum CvgBriefForm
{
	CVG_BRIEF_NONE = 0,			/* it is a whole history */
	CVG_BRIEF_UNCHANGED = 1,
	CVG_BRIEF_INSERTED = 2,		/* only the inserted items */
	CVG_BRIEF_VALUE = 3
} CvgBriefForm;

/* Append the brief of a history.  Unless the form is "unchanged", it has the latest edit. */
extern void cvg_edits_brief(CvgSlice history, CvgBriefForm form, CvgBuf *out);

/* The beginning of a history or brief, which is quick to read. */
typedef struct CvgEditsHead
{
	CvgBriefForm form;
	int			nedits;			/* of a whole history */
	CvgDot		base;
	CvgItemSum	sum;			/* of the base */
	CvgDot		latest;			/* of the base and the edits */
	int			nheads;
	CvgReader	heads;
} CvgEditsHead;

/* Read that beginning.  What is wrong goes into the reader's status. */
extern CvgEditsHead cvg_edits_head(CvgReader *r);

/* Does a row clock cover all writes in a history or brief? */
extern bool cvg_edits_covered(CvgSlice history, const CvgRowParts *clock);

/* A range of the items of one side's value. */
typedef struct CvgSplicePiece
{
	CvgSide		side;
	uint32		from;
	uint32		len;
} CvgSplicePiece;

/* How to put a merged value together. */
typedef struct CvgSplice
{
	uint32		lengths[2];		/* that the two values must have, by side */
	bool		has_hash;
	uint32		hash;			/* that the result must have */
	CvgSplicePiece *pieces;		/* NULL, or palloc'ed */
	int			n;
	int			max;
} CvgSplice;

/* A unit on one side of a merge. */
typedef struct CvgEditsSide
{
	CvgSlice	history;		/* empty if it was written without one */
	CvgDot		dot;			/* of the unit */
	const CvgRowParts *clock;
} CvgEditsSide;

/*
 * Append the merge of two histories, and return where the value is: CVG_SIDE_A or CVG_SIDE_B,
 * CVG_SIDE_VALUE if it is to be spliced, or CVG_SIDE_FOLD if a brief builds on what is not there.
 * A side with a history prevails over one without.
 */
extern CvgSide cvg_edits_merge(const CvgEditsSide *a, const CvgEditsSide *b, CvgSplice *splice,
							   CvgBuf *out);

/*
 * Has a merge dropped a write of "mine" that "other" had not seen, or have both changed the same
 * items?  If so, *dot is set to such a write.
 */
extern bool cvg_edits_clash(const CvgEditsSide *mine, const CvgEditsSide *other, CvgSlice merged,
							CvgDot *dot);

/* Return the parts of the latest edit of a whole history, palloc'ed, and their number in *n. */
extern CvgDiff *cvg_edits_latest_script(CvgSlice history, int *n);

#endif							/* CVG_CORE_ROW_OLD_EDITS_H */
