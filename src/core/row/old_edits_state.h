/*-------------------------------------------------------------------------
 *
 * old_edits_state.h
 *	  A decoded history of edits (old_edits.h), and what its files share.
 *
 *	  old_edits_codec.c		histories and briefs as bytes
 *	  old_edits_order.c		the order of the items, local writes, forgetting
 *	  old_edits_merge.c		merging, and finding clashes
 *
 * An item is identified by its *source*, the index of the edit that has inserted it, and its offset
 * among that edit's new items.  Source 0 is the base.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_OLD_EDITS_STATE_H
#define CVG_CORE_ROW_OLD_EDITS_STATE_H

#include "core/crdt/document_state.h"
#include "core/row/old_edits.h"

/* The items from .. to - 1 of a source. */
typedef struct CvgEditRange
{
	int			source;
	uint32		from;
	uint32		to;
} CvgEditRange;

/* One place that an edit changes. */
typedef struct CvgEditPart
{
	CvgDiff		diff;			/* in the value that the writer had */
	uint32		hash;			/* of the new items, if it replaces some */
	CvgDocPlace place;			/* the new items hang before or after this one: */
	int			source;
	uint32		offset;
	int			range;			/* first of nranges, which it deletes */
	int			nranges;
} CvgEditPart;

/* An edit, or the base. */
typedef struct CvgEdit
{
	CvgDot		dot;
	uint32		hash;			/* of the value that it has left on its node */
	bool		exclusive;
	bool		is_parent;
	int			parent;			/* first of nparents */
	int			nparents;
	int			part;			/* first of nparts */
	int			nparts;
} CvgEdit;

/* A history.  Replica ids are borrowed. */
typedef struct CvgEdits
{
	uint32		length;			/* of the base */
	CvgEdit    *edits;			/* the base, and then by ascending dot */
	int			n;
	int			max;
	int		   *parents;		/* sources */
	int			nparents;
	int			max_parents;
	CvgEditPart *parts;
	int			nparts;
	int			max_parts;
	CvgEditRange *ranges;
	int			nranges;
	int			max_ranges;
} CvgEdits;

/* Begin a history with its base, or free one. */
extern void cvg_edits_init(CvgEdits *h, CvgDot base, CvgItemSum sum);
extern void cvg_edits_free(CvgEdits *h);

/* Parents and parts go to the edit that was begun last, and ranges to its last part. */
extern void cvg_edits_begin(CvgEdits *h, CvgDot dot, uint32 hash, bool exclusive);
extern void cvg_edits_add_parent(CvgEdits *h, int source);
extern void cvg_edits_add_part(CvgEdits *h, CvgEditPart part);
extern void cvg_edits_add_range(CvgEdits *h, CvgEditRange range);

/* Return the source with this dot, or -1. */
extern int	cvg_edits_find(const CvgEdits *h, CvgDot dot);

/* Decode a whole history; false if it is a brief, or damaged.  *h must be freed in any case. */
extern bool cvg_edits_read(CvgSlice bytes, CvgEdits *h);
extern void cvg_edits_encode(const CvgEdits *h, CvgBuf *out);

/* Read a dot of CvgEditsHead.heads. */
extern CvgDot cvg_edits_get_dot(CvgReader *r);

/* The edit in a brief.  Its arrays are palloc'ed. */
typedef struct CvgBriefEdit
{
	CvgDot		dot;
	CvgDot	   *parents;
	int			nparents;
	CvgEditWrite write;			/* without "old", and the length of "new" */
} CvgBriefEdit;

/*
 * Decode the edit of a brief that has one; false if it is damaged.  It must be freed in any case.
 */
extern bool cvg_edits_read_brief(CvgSlice bytes, CvgBriefEdit *edit);
extern void cvg_edits_free_brief(CvgBriefEdit *edit);

/* The items of some edits in their order.  A span's "write" is its source. */
typedef struct CvgEditsView
{
	CvgDoc		doc;
	CvgDocOrder order;
	CvgDocSpan *by_source;		/* the spans by source and offset */
	uint8	   *blank;			/* stands for all texts, and is never read */
} CvgEditsView;

/* Open a view of the sources for which "in" is set, or of all if that is NULL. */
extern void cvg_edits_view(CvgEditsView *view, const CvgEdits *h, const bool *in);
extern void cvg_edits_close_view(CvgEditsView *view);

/* Return the span that has an item, deleted or not; NULL if there is none. */
extern const CvgDocSpan *cvg_edits_span(CvgEditsView *view, int source, uint32 offset);

/* Set "in" for all ancestors of the sources for which it is set. */
extern void cvg_edits_mark_ancestors(const CvgEdits *h, bool *in);

/* Add the parts of a write to the last edit.  "view" is of the edits that its writer had seen. */
extern void cvg_edits_add_script(CvgEdits *h, const CvgEditsView *view, const CvgEditWrite *write);

/*
 * Make a history with the source "base" as its base, and the edits that descend from that alone.
 * Returns false if that drops an edit which is no ancestor of it.
 */
extern bool cvg_edits_rebase(const CvgEdits *h, int base, CvgEdits *out);

#endif							/* CVG_CORE_ROW_OLD_EDITS_STATE_H */
