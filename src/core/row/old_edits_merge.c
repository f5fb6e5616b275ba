/*-------------------------------------------------------------------------
 *
 * old_edits_merge.c
 *	  Histories of edits: merging two of them, and finding edits that clash.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/old_edits_state.h"

/* A history in a merge. */
typedef struct Side
{
	CvgEdits	had;			/* as it was; only valid afterwards unless is_intact */
	CvgEdits	kept;			/* what stays of it, on the merged base */
	bool		is_intact;		/* nothing is dropped, so "kept" describes the side's value */
} Side;

/* Compare the bases of two histories.  Those with one dot differ only if a node's value did. */
static int
base_cmp(const CvgEdits *a, CvgDot dot, CvgItemSum sum)
{
	int			c = cvg_dots_cmp(a->edits[0].dot, dot);

	if (c != 0)
		return c;
	return a->length != sum.length ? CVG_SIGN_OF(a->length, sum.length) :
		CVG_SIGN_OF(a->edits[0].hash, sum.hash);
}

/* Return the history that describes a side's value. */
static const CvgEdits *
history_of(const Side *side)
{
	return side->is_intact ? &side->kept : &side->had;
}

/* Set side->kept, given the other side's base.  If that is earlier, all stays as it is. */
static void
move_to_base(Side *side, CvgDot dot, CvgItemSum sum)
{
	int			base = cvg_edits_find(&side->had, dot);

	if (base_cmp(&side->had, dot, sum) >= 0)
	{
		side->kept = side->had;
		side->is_intact = true;
		cvg_edits_init(&side->had, dot, sum);
		return;
	}
	if (base > 0)
	{
		side->is_intact = cvg_edits_rebase(&side->had, base, &side->kept);
		if (base_cmp(&side->kept, dot, sum) == 0)
			return;
		cvg_edits_free(&side->kept);
	}
	side->is_intact = false;
	cvg_edits_init(&side->kept, dot, sum);
}

/* Append an edit to another history with the same base, and note its number in sources[]. */
static void
copy_edit(const CvgEdits *h, int source, int *sources, CvgEdits *out)
{
	const CvgEdit *edit = &h->edits[source];

	sources[source] = out->n;
	cvg_edits_begin(out, edit->dot, edit->hash, edit->exclusive);
	for (int k = 0; k < edit->nparents; k++)
		cvg_edits_add_parent(out, sources[h->parents[edit->parent + k]]);
	for (int k = 0; k < edit->nparts; k++)
	{
		CvgEditPart part = h->parts[edit->part + k];

		part.source = sources[part.source];
		cvg_edits_add_part(out, part);
		for (int i = part.range; i < part.range + part.nranges; i++)
			cvg_edits_add_range(out, (CvgEditRange) {sources[h->ranges[i].source],
													 h->ranges[i].from, h->ranges[i].to});
	}
}

/*
 * Make the union of the first "na" sources of one history, and those of another from "first_of_b"
 * on.  They have the same base, and may be the same history.
 */
static void
unite(const CvgEdits *a, int na, const CvgEdits *b, int first_of_b, CvgEdits *out)
{
	int		   *in_a = cvg_array_alloc(a->n, sizeof(int));
	int		   *in_b = a == b ? in_a : cvg_array_alloc(b->n, sizeof(int));

	cvg_edits_init(out, a->edits[0].dot, (CvgItemSum) {a->length, a->edits[0].hash});
	for (int i = 1, j = first_of_b; i < na || j < b->n;)
	{
		int			c = i == na ? 1 : j == b->n ? -1 :
			cvg_dots_cmp(a->edits[i].dot, b->edits[j].dot);

		if (c == 0)
			in_b[j] = out->n;
		if (c <= 0)
			copy_edit(a, i, in_a, out);
		else
			copy_edit(b, j, in_b, out);
		i += c <= 0;
		j += c >= 0;
	}
	if (in_b != in_a)
		pfree(in_b);
	pfree(in_a);
}

/* --- the merged value --- */

/* A value from which items can be taken. */
typedef struct Stock
{
	const CvgEdits *history;
	CvgEditsView view;
	bool		has_base;		/* its source 0 is that of the merged history */
} Stock;

/* Append items to a splice. */
static void
add_piece(CvgSplice *splice, CvgSide side, uint32 from, uint32 len)
{
	CvgSplicePiece *pieces = splice->pieces;
	int			last = splice->n - 1;

	if (last >= 0 && pieces[last].side == side && pieces[last].from + pieces[last].len == from)
		pieces[last].len += len;
	else
		*CVG_PUSH(splice->pieces, splice->n, splice->max) = (CvgSplicePiece) {side, from, len};
}

/*
 * Add as many items of a range of the merged history as one side has in a row, and return their
 * number.
 */
static uint32
take_items(CvgSplice *splice, Stock *stocks, CvgSide side, const CvgEdits *merged, CvgEditRange r)
{
	Stock	   *stock = &stocks[side];
	int			source = r.source == 0 ? (stock->has_base ? 0 : -1) :
		cvg_edits_find(stock->history, merged->edits[r.source].dot);
	const CvgDocSpan *s = source < 0 ? NULL : cvg_edits_span(&stock->view, source, r.from);
	uint32		len;

	if (s == NULL || s->text == NULL)
		return 0;
	len = Min(r.to, s->from + s->len) - r.from;
	add_piece(splice, side, (uint32) s->position + (r.from - s->from), len);
	return len;
}

/* Say how to make the merged value from the values of two histories; false if they lack items. */
static bool
plan_splice(const CvgEdits *merged, Stock *stocks, CvgSplice *splice)
{
	CvgEditsView view;
	bool		found = true;

	cvg_edits_view(&view, merged, NULL);
	for (int i = 0; i < view.order.nspans && found; i++)
	{
		const CvgDocSpan *s = &view.order.spans[i];
		CvgEditRange r = {s->write, s->from, s->from + s->len};

		while (s->text != NULL && r.from < r.to && found)
		{
			uint32		len = take_items(splice, stocks, CVG_SIDE_A, merged, r);

			len = len > 0 ? len : take_items(splice, stocks, CVG_SIDE_B, merged, r);
			r.from += len;
			found = len > 0;
		}
	}
	cvg_edits_close_view(&view);
	return found;
}

/* Merge two whole histories, which are in "had" of both sides. */
static CvgSide
merge_histories(Side *sides, CvgSplice *splice, CvgBuf *out)
{
	CvgEdits	merged;
	Stock		stocks[2];
	CvgSide		result = CVG_SIDE_VALUE;

	move_to_base(&sides[0], sides[1].had.edits[0].dot,
				 (CvgItemSum) {sides[1].had.length, sides[1].had.edits[0].hash});
	move_to_base(&sides[1], sides[0].kept.edits[0].dot,
				 (CvgItemSum) {sides[0].kept.length, sides[0].kept.edits[0].hash});
	unite(&sides[0].kept, sides[0].kept.n, &sides[1].kept, 1, &merged);
	cvg_edits_encode(&merged, out);
	for (int i = 1; i >= 0; i--)
	{
		if (sides[i].is_intact && sides[i].kept.n == merged.n)
			result = (CvgSide) i;
	}
	if (result == CVG_SIDE_VALUE)
	{
		for (int i = 0; i < 2; i++)
		{
			stocks[i] = (Stock) {history_of(&sides[i]), .has_base = sides[i].is_intact};
			cvg_edits_view(&stocks[i].view, stocks[i].history, NULL);
			splice->lengths[i] = (uint32) stocks[i].view.order.length;
		}

		/* a dropped edit has deleted items of one that stays; the next write mends the value */
		if (!plan_splice(&merged, stocks, splice))
			result = sides[0].is_intact ? CVG_SIDE_A : CVG_SIDE_B;
		cvg_edits_close_view(&stocks[0].view);
		cvg_edits_close_view(&stocks[1].view);
	}
	cvg_edits_free(&merged);
	return result;
}

/* --- briefs --- */

/*
 * Open a stock that has the items of one edit, as the value of a change with this form does.  Its
 * history is put into *h.  "length" is that of the value before the edit.
 */
static void
open_inserted(Stock *stock, CvgEdits *h, const CvgBriefEdit *edit, CvgBriefForm form, uint32 length)
{
	CvgEditsView before;
	CvgEditWrite write = edit->write;
	CvgDiff		all = {0};

	if (form == CVG_BRIEF_INSERTED)
	{
		for (int i = 0; i < write.n; i++)
			all.blen += write.script[i].blen;
		write.script = &all;
		write.n = all.blen > 0;
	}
	cvg_edits_init(h, CVG_NO_DOT, (CvgItemSum) {form == CVG_BRIEF_INSERTED ? 0 : length});
	cvg_edits_view(&before, h, NULL);
	cvg_edits_begin(h, edit->dot, 0, false);
	cvg_edits_add_script(h, &before, &write);
	cvg_edits_close_view(&before);
	*stock = (Stock) {h};
	cvg_edits_view(&stock->view, h, NULL);
}

/*
 * Append the edit of a brief to a history that has its parents, perhaps out of order.  Returns the
 * length of the value that it was made on, or -1 if it does not fit that.
 */
static int64
append_edit(CvgEdits *h, const CvgBriefEdit *edit)
{
	bool	   *in = cvg_array_alloc(h->n, sizeof(bool));
	const CvgDiff *last = edit->write.n > 0 ? &edit->write.script[edit->write.n - 1] : NULL;
	int			n = h->n;
	CvgEditsView view;
	int64		length;

	for (int k = 0; k < edit->nparents; k++)
		in[cvg_edits_find(h, edit->parents[k])] = true;
	cvg_edits_begin(h, edit->dot, edit->write.new.hash, edit->write.exclusive);
	for (int i = 0; i < n; i++)
	{
		if (in[i])
			cvg_edits_add_parent(h, i);
	}
	in[n] = true;
	cvg_edits_mark_ancestors(h, in);
	cvg_edits_view(&view, h, in);
	length = view.order.length;
	if (length > CVG_MAX_EDITED_ITEMS || (last != NULL && last->a + last->alen > length))
		length = -1;
	else
		cvg_edits_add_script(h, &view, &edit->write);
	cvg_edits_close_view(&view);
	pfree(in);
	return length;
}

/* Merge the edit of a brief into a history that has its parents. */
static CvgSide
merge_edit(CvgEdits *h, const CvgBriefEdit *edit, CvgBriefForm form, CvgSplice *splice, CvgBuf *out)
{
	CvgEdits	before;
	CvgEdits	inserted;
	CvgEdits	merged;
	Stock		stocks[2] = {{&before, .has_base = true}};
	int64		length = append_edit(h, edit);
	bool		found;

	if (length < 0)
		return CVG_SIDE_FOLD;
	before = *h;
	before.n--;
	unite(h, before.n, h, before.n, &merged);
	cvg_edits_view(&stocks[0].view, &before, NULL);
	open_inserted(&stocks[1], &inserted, edit, form, (uint32) length);
	found = plan_splice(&merged, stocks, splice);
	if (found)
		cvg_edits_encode(&merged, out);
	splice->has_hash = true;
	splice->hash = edit->write.new.hash;
	for (int i = 0; i < before.n; i++)
		splice->has_hash &= h->edits[i].is_parent;
	for (int i = 0; i < 2; i++)
	{
		splice->lengths[i] = (uint32) stocks[i].view.order.length;
		cvg_edits_close_view(&stocks[i].view);
	}
	cvg_edits_free(&inserted);
	cvg_edits_free(&merged);
	return found ? CVG_SIDE_VALUE : CVG_SIDE_FOLD;
}

/* Merge a brief into the whole history in side->had, whose row has this clock. */
static CvgSide
merge_brief(Side *side, const CvgRowParts *clock, CvgSlice brief, CvgSplice *splice, CvgBuf *out)
{
	CvgReader	r = cvg_reader(brief);
	CvgEditsHead head = cvg_edits_head(&r);
	CvgSide		result = CVG_SIDE_A;
	CvgBriefEdit edit;
	bool		has_parents = true;

	move_to_base(side, head.base, head.sum);
	if (!side->is_intact)
		return CVG_SIDE_FOLD;
	if (!cvg_edits_covered(brief, clock))
	{
		if (!cvg_edits_read_brief(brief, &edit) || head.form < CVG_BRIEF_INSERTED ||
			cvg_edits_find(&side->kept, edit.dot) >= 0)
			result = CVG_SIDE_FOLD;
		for (int k = 0; k < edit.nparents && result == CVG_SIDE_A; k++)
		{
			/* an edit whose parent was overridden here is overridden too */
			has_parents &= cvg_edits_find(&side->kept, edit.parents[k]) >= 0;
			if (!cvg_row_covers(clock, edit.parents[k]))
				result = CVG_SIDE_FOLD;
		}
		if (cvg_dots_cmp(side->kept.edits[0].dot, head.base) == 0)
			has_parents &= base_cmp(&side->kept, head.base, head.sum) == 0;
		if (result == CVG_SIDE_A && has_parents)
			result = merge_edit(&side->kept, &edit, head.form, splice, out);
		cvg_edits_free_brief(&edit);
	}
	if (result == CVG_SIDE_A)
		cvg_edits_encode(&side->kept, out);
	return result;
}

/* Decode side A into *h.  Without a history, its value is the base of the first edit of B. */
static bool
read_first(const CvgEditsSide *a, const CvgEditsSide *b, CvgEdits *h)
{
	CvgReader	r = cvg_reader(b->history);
	CvgEditsHead head;

	if (a->history.len > 0)
		return cvg_edits_read(a->history, h);
	head = cvg_edits_head(&r);
	cvg_edits_init(h, head.base, head.sum);
	return cvg_dots_cmp(head.base, a->dot) == 0 && !cvg_edits_covered(b->history, a->clock);
}

CvgSide
cvg_edits_merge(const CvgEditsSide *a, const CvgEditsSide *b, CvgSplice *splice, CvgBuf *out)
{
	Side		sides[2];
	bool		a_is_whole = read_first(a, b, &sides[0].had);
	bool		b_is_whole = cvg_edits_read(b->history, &sides[1].had);
	size_t		start = out->len;
	CvgSlice	kept = a->history.len > 0 ? a->history : b->history;
	CvgSide		result = CVG_SIDE_FOLD;

	*splice = (CvgSplice) {0};
	if (b_is_whole && (a->history.len == 0 ||
					   (!a_is_whole && cvg_edits_covered(a->history, b->clock))))
	{
		result = CVG_SIDE_B;
		kept = b->history;
	}
	else if (a_is_whole && b->history.len == 0)
		result = CVG_SIDE_A;
	else if (a_is_whole && b_is_whole)
	{
		result = merge_histories(sides, splice, out);
		cvg_edits_free(&sides[0].kept);
		cvg_edits_free(&sides[1].kept);
	}
	else if (a_is_whole)
	{
		result = merge_brief(&sides[0], a->clock, b->history, splice, out);
		cvg_edits_free(&sides[0].kept);
	}
	if (out->len == start)
		cvg_put_bytes(out, kept.data, kept.len);
	cvg_edits_free(&sides[0].had);
	cvg_edits_free(&sides[1].had);
	return result;
}

/* --- clashes --- */

/* Items that an edit of one side deletes, or the place between two items where it inserts. */
typedef struct Touch
{
	CvgEditRange range;
	int			source;			/* of the edit */
	const CvgEditPart *part;
	bool		is_mine;
} Touch;

/* qsort() comparator: order touches by where they begin. */
static int
touch_cmp(const void *pa, const void *pb)
{
	const CvgEditRange *a = pa;
	const CvgEditRange *b = pb;

	return a->source != b->source ? CVG_SIGN_OF(a->source, b->source) :
		CVG_SIGN_OF(a->from, b->from);
}

/* Return what the edits touch that only one of two clocks covers, sorted; their number in *n. */
static Touch *
touches_of(const CvgEdits *h, const CvgRowParts *mine, const CvgRowParts *other, int *n)
{
	Touch	   *touches = cvg_array_alloc((size_t) h->nranges + h->nparts, sizeof(Touch));

	*n = 0;
	for (int i = 1; i < h->n; i++)
	{
		const CvgEdit *edit = &h->edits[i];
		bool		is_mine = cvg_row_covers(mine, edit->dot);

		if (is_mine == cvg_row_covers(other, edit->dot))
			continue;
		for (const CvgEditPart *p = &h->parts[edit->part]; p < &h->parts[edit->part + edit->nparts];
			 p++)
		{
			/* new words in a deleted passage lose their sense; new elements of a list do not */
			if (p->nranges == 0 && edit->exclusive && p->place == CVG_DOC_BEFORE)
				touches[(*n)++] = (Touch) {{p->source, p->offset, p->offset}, i, p, is_mine};
			for (int k = p->range; k < p->range + p->nranges; k++)
				touches[(*n)++] = (Touch) {h->ranges[k], i, p, is_mine};
		}
	}
	qsort(touches, *n, sizeof(Touch), touch_cmp);
	return touches;
}

/* Do two touches clash, of which y begins within x?  Not if both only delete, or do the same. */
static bool
touches_clash(const CvgEdits *h, const Touch *x, const Touch *y)
{
	const CvgEditPart *p = x->part;
	const CvgEditPart *q = y->part;

	if (x->is_mine == y->is_mine || x->range.from >= y->range.to)
		return false;

	/* in a list, an element in the place of one that the other side has removed is just added */
	if (p->diff.blen == 0 || q->diff.blen == 0)
		return p->diff.blen + q->diff.blen > 0 && h->edits[x->source].exclusive;
	return p->diff.alen != q->diff.alen || p->hash != q->hash ||
		touch_cmp(&h->ranges[p->range], &h->ranges[q->range]) != 0;
}

/* Find an edit that only "mine" covers, and that clashes with one that only "other" covers. */
static bool
find_overlap(const CvgEdits *h, const CvgRowParts *mine, const CvgRowParts *other, CvgDot *dot)
{
	int			n;
	Touch	   *touches = touches_of(h, mine, other, &n);
	bool		found = false;

	for (const Touch *x = touches; x < touches + n && !found; x++)
	{
		for (const Touch *y = x + 1; y < touches + n && !found &&
			 y->range.source == x->range.source && y->range.from < x->range.to; y++)
		{
			found = touches_clash(h, x, y);
			*dot = h->edits[x->is_mine ? x->source : y->source].dot;
		}
	}
	pfree(touches);
	return found;
}

bool
cvg_edits_clash(const CvgEditsSide *mine, const CvgEditsSide *other, CvgSlice merged, CvgDot *dot)
{
	CvgReader	r = cvg_reader(mine->history);
	CvgEditsHead head = mine->history.len > 0 ? cvg_edits_head(&r) :
		(CvgEditsHead) {.base = mine->dot};
	CvgEdits	h;
	bool		is_whole = cvg_edits_read(merged, &h);
	bool		found = false;

	for (int i = 0; i < Max(head.nheads, 1) && is_whole && !found; i++)
	{
		*dot = head.nheads > 0 ? cvg_edits_get_dot(&head.heads) : head.base;
		found = !cvg_row_covers(other->clock, *dot) && cvg_edits_find(&h, *dot) < 0;
	}
	found = found || (is_whole && find_overlap(&h, mine->clock, other->clock, dot));
	cvg_edits_free(&h);
	return found;
}
