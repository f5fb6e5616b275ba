/*-------------------------------------------------------------------------
 *
 * edit.c
 *	  Stating the facts for a write to a list or text.
 *
 * A write goes in rounds.  Each lays the cell out, compares what it shows with the new value, and
 * states facts for the difference.  One round is the rule; a second puts right what the first could
 * not do, such as moving a line that is part of an inline passage.
 *
 * Dropping a fact that has lost can change what the cell shows, as when a twin takes its own place
 * again.  That is put right first, so that the first round has only what the user has changed.
 *
 * A passage keeps those that it hangs on in the cell, even when their items are gone.  So that
 * these do not pile up, a new passage hangs as close to the root as its place allows.
 *
 *-------------------------------------------------------------------------
 */
#include "core/facts/edit.h"

#include <xxhash.h>

#include "core/facts/changes.h"
#include "core/facts/layout.h"

#define MAX_ROUNDS		6

/* From this round on, nothing moves, and new passages hang right on their neighbors. */
#define PLAIN_ROUND		2

/* From this depth on, a replacement climbs out of passages that still have items. */
#define DEEP			8

/* One round of a write. */
typedef struct Round
{
	CvgOpenCell *cell;
	const CvgLayout *layout;	/* from before the round */
	CvgDot		dot;
	CvgIndexedContent new;
	CvgSlice	seen;			/* by all nodes */
	bool		marks;			/* see fact_cell.h */
	int			number;			/* of the last round that has stated facts, from 1 */
	bool		renews;			/* the hunks are the user's, so a move may be a new entry */
	CvgSlice	old;			/* what the layout shows */
	int			nmoved;			/* lines, in all hunks */
	uint64		old_hash;
	bool		climbs;
	CvgShownItem left;			/* the neighbors of the current hunk */
	CvgShownItem right;
} Round;

/* --- where a new passage hangs --- */

/* Return a new passage that hangs on an item of another. */
static CvgPassage
hanging_on(const Round *r, int parent, uint32 item, CvgHang hang)
{
	const CvgPassage *last = &r->cell->passages.at[r->cell->passages.n - 1];

	return (CvgPassage) {r->dot, cvg_dots_cmp(last->dot, r->dot) == 0 ? last->number + 1 : 0,
						 r->layout->laid[parent].earliest, item, hang, cvg_hangs_before(hang)};
}

/* Return a new passage that hangs on a shown item, or unless it is inline on the item's slot. */
static CvgPassage
hanging_by(const Round *r, CvgShownItem on, CvgHang hang)
{
	const CvgSegment *s = cvg_hangs_inline(hang) ? on.segment : on.segment->carrier;

	if (!cvg_hangs_inline(hang) && s->move != NULL)
		return hanging_on(r, s->move->by, s->move->slot, hang);
	return hanging_on(r, s->passage, s == on.segment ? on.item : s->from, hang);
}

/* Would a new passage be shown between the neighbors? */
static bool
fits(const Round *r, const CvgPassage *p)
{
	CvgPlace	place = cvg_layout_place(r->layout, p);

	return cvg_place_cmp(r->left.place, place) < 0 && cvg_place_cmp(place, r->right.place) < 0 &&
		(cvg_hangs_inline(p->hang) || place.slot == place.own) &&
		!r->layout->laid[p->parent].is_hidden;
}

/* Is the left neighbor in a passage, or in one that hangs on it? */
static bool
has_left_neighbor(const Round *r, int passage)
{
	const CvgLaidPassage *laid = &r->layout->laid[passage];

	return r->left.place.own >= laid->start && r->left.place.own < laid->start + laid->size;
}

/*
 * Let a new passage that fits climb towards the root, and return the least depth that it can have.
 *
 * An insertion stays inside of one by the same writer that it goes on with, so that what two
 * writers type in several saves is not interleaved.  A replacement takes the place of another one.
 */
static int
climb(const Round *r, CvgPassage *p)
{
	const CvgPassage *all = r->cell->passages.at;
	const CvgLaidPassage *laid = r->layout->laid;
	CvgPassage	highest = *p;

	for (int at = p->parent; r->climbs && all[at].parent != CVG_NO_PARENT;
		 at = laid[all[at].parent].earliest)
	{
		CvgPassage	higher = hanging_on(r, all[at].parent, all[at].item, p->hang);
		bool		replaces = cvg_hangs_instead(all[at].hang);

		if (cvg_hangs_inline(all[at].hang) != cvg_hangs_inline(p->hang) ||
			(cvg_hangs_instead(p->hang) && laid[at].depth < DEEP &&
			 (!replaces || has_left_neighbor(r, at))))
			break;
		if (cvg_hangs_before(all[at].hang) != cvg_hangs_before(p->hang) || !fits(r, &higher))
			continue;
		*p = !replaces && cvg_slice_eq(all[at].dot.replica, r->dot.replica) ? highest : higher;
		highest = higher;
	}
	return laid[highest.parent].depth;
}

/* Hang a new passage on an item, and return its least depth; or -1 if it does not fit there. */
static int
try_item(const Round *r, CvgShownItem on, CvgHang hang, CvgPassage *p)
{
	if (on.segment != NULL)
	{
		*p = hanging_by(r, on, hang);
		return fits(r, p) ? climb(r, p) : -1;
	}
	for (int i = 0; hang == CVG_HANG_AFTER && i < r->cell->passages.n &&
		 r->cell->passages.at[i].parent == CVG_NO_PARENT; i++)
	{
		*p = hanging_on(r, i, 0, hang);
		if (fits(r, p))
			return 0;
	}
	return -1;
}

/* Return the old item on which a hunk would like to hang. */
static CvgShownItem
anchor_of(const Round *r, const CvgHunk *hunk)
{
	return cvg_hangs_before(hunk->hang) ? r->right :
		cvg_layout_item(r->layout, hunk->range.a + hunk->range.alen - 1);
}

/* Find where the passage of a hunk hangs; false if there is no such place. */
static bool
find_place(const Round *r, const CvgHunk *hunk, CvgPassage *p)
{
	CvgShownItem anchor = anchor_of(r, hunk);
	bool		is_inline = cvg_hangs_inline(hunk->hang);
	int			depth = try_item(r, anchor, hunk->hang, p);
	CvgPassage	other;
	int			other_depth;

	if (depth == 0 || (depth > 0 && depth < DEEP && hunk->hang != CVG_HANG_AFTER))
		return true;
	other_depth = try_item(r, r->right, is_inline ? CVG_HANG_INLINE_BEFORE : CVG_HANG_BEFORE,
						   &other);

	/* a passage that goes on with the one before it stays there, unless that is deep */
	if (other_depth >= 0 && (depth < 0 || other_depth + DEEP / 2 < depth))
		*p = other;
	return depth >= 0 || other_depth >= 0 ||
		(!is_inline && try_item(r, r->left, CVG_HANG_AFTER, p) >= 0) ||
		(hunk->range.alen > 0 && try_item(r, anchor, CVG_HANG_INLINE_INSTEAD, p) >= 0) ||
		try_item(r, r->left, CVG_HANG_INLINE_AFTER, p) >= 0 ||
		try_item(r, r->right, CVG_HANG_INLINE_BEFORE, p) >= 0;
}

/* Return a hash of two numbers and a seed that no passage of the cell has. */
static uint64
twin_hash(const Round *r, uint64 a, uint64 b, uint64 seed)
{
	uint8		bytes[2 * CVG_MAX_VARINT_SIZE];
	size_t		len = cvg_store_varint(cvg_store_varint(bytes, a), b) - bytes;

	do
		seed = XXH3_64bits_withSeed(bytes, len, seed);
	while ((seed & CVG_TWIN_MASK) == 0 || cvg_layout_has_twin(r->layout, seed & CVG_TWIN_MASK));
	return seed & CVG_TWIN_MASK;
}

/*
 * Make a passage the twin of those that insert the same at the same item.  Since an era renames
 * the items, the same position in the same value will do too.
 */
static void
set_twins(const Round *r, const CvgHunk *hunk, CvgPassage *p)
{
	CvgSlice	bytes = cvg_content_items(&r->new, hunk->range.b, hunk->range.blen);
	uint64		hash = XXH3_64bits_withSeed(bytes.data, bytes.len, hunk->moved.n);
	CvgShownItem anchor = anchor_of(r, hunk);
	const CvgPassage *on =
		&r->cell->passages.at[anchor.segment != NULL ? anchor.segment->passage : 0];

	p->twin[0] = twin_hash(r,
						   on->twin[0] != 0 ? on->twin[0] :
											  (uint64) on->dot.stamp ^ (uint64) on->number << 12,
						   2 * (uint64) anchor.item + cvg_hangs_before(hunk->hang), hash);
	p->twin[1] = twin_hash(r, r->old_hash, 8 * (uint64) hunk->range.a + hunk->hang, hash);
}

/* --- the marks of a new passage of a text --- */

/* Has a new passage climbed out of one by the same writer, to hang on the same item? */
static bool
follows_own(const Round *r, const CvgHunk *hunk, const CvgPassage *p)
{
	const CvgPassage *all = r->cell->passages.at;
	const CvgSegment *on = (cvg_hangs_before(hunk->hang) ? r->right : r->left).segment;

	for (int at = on != NULL ? cvg_layout_lead(r->layout, on->passage) : 0; at > p->parent;
		 at = all[at].parent)
	{
		if (all[at].parent == p->parent)
			return all[at].item == p->item && cvg_slice_eq(all[at].dot.replica, r->dot.replica);
	}
	return false;
}

/* Return the item of some whole lines with which the end of the last that is not empty begins. */
static uint32
last_line_end(CvgSlice lines)
{
	while (lines.len > 0 &&
		   (lines.data[lines.len - 1] == '\n' || lines.data[lines.len - 1] == '\r'))
		lines.len--;
	return (uint32) lines.len + 1;
}

/* Does a hunk fill a line that was cleared?  The two saves together have rewritten that line. */
static bool
refills_line(const Round *r, const CvgHunk *hunk)
{
	const CvgSegment *old = hunk->removes_lines && hunk->range.alen > 0 ?
		anchor_of(r, hunk).segment : NULL;

	return old != NULL && r->cell->passages.at[old->passage].traits >> CVG_PASSAGE_END_SHIFT == 1;
}

/* Return the marks for the passage of a hunk. */
static uint32
traits_of(const Round *r, const CvgHunk *hunk, const CvgPassage *p)
{
	CvgSlice	bytes = cvg_content_items(&r->new, hunk->range.b, hunk->range.blen);
	bool		is_at_edge;

	if (hunk->moved.n > 0)
		return 0;
	if (cvg_hangs_instead(hunk->hang))
		return hunk->removes_lines ? last_line_end(bytes) << CVG_PASSAGE_END_SHIFT : 0;
	if (refills_line(r, hunk))
		return last_line_end(bytes) << CVG_PASSAGE_END_SHIFT | CVG_PASSAGE_MAY_PART;

	/* an indent or a CR belongs to the old line, but more may be typed after a space at its end */
	is_at_edge = hunk->hang == CVG_HANG_INLINE_BEFORE ? !cvg_is_blank(bytes) :
		hunk->hang == CVG_HANG_INLINE_AFTER &&
		(bytes.data[bytes.len] == '\n' || bytes.data[bytes.len] == '\r');
	return CVG_PASSAGE_MAY_PART | (follows_own(r, hunk, p) ? CVG_PASSAGE_FOLLOWS : 0) |
		(is_at_edge && p->hang == hunk->hang ? CVG_PASSAGE_AT_EDGE : 0);
}

/* --- the facts of a hunk --- */

/* State a fact about the items of a segment from "from" on, and return it. */
static CvgFact *
state(const Round *r, CvgFact fact, const CvgSegment *s, uint32 from, uint32 len)
{
	fact.key = cvg_layout_lead(r->layout, s->passage);
	fact.from = from;
	fact.len = len;
	fact.dot = r->dot;
	if (fact.kind == CVG_FACT_REMOVED && fact.by == 0 &&
		(r->layout->laid[s->passage].depth == 0 ||
		 cvg_is_seen(r->seen, r->cell->passages.at[s->passage].dot)))
		fact.flags |= CVG_FACT_LASTING;
	return memcpy(CVG_APPEND(r->cell->mem, r->cell->facts), &fact, sizeof(fact));
}

/* Return how many items from a shown one on are in its segment, but at most n. */
static uint32
run_from(CvgShownItem first, int n)
{
	return Min(first.segment->from + first.segment->len - first.item, (uint32) n);
}

/* Have the items before and at a position one carrier, so that they can only move together? */
static bool
is_tied(const Round *r, int position)
{
	const CvgSegment *a = cvg_layout_item(r->layout, position - 1).segment;
	const CvgSegment *b = cvg_layout_item(r->layout, position).segment;

	return a != NULL && b != NULL && a->carrier == b->carrier && (a != b || a != a->carrier);
}

/* Could a passage be shown by itself, because it or one above it parts from its twins? */
static bool
may_part(const CvgOpenCell *cell, int passage)
{
	const CvgPassage *p = &cell->passages.at[passage];

	while (p->parent != CVG_NO_PARENT && !(p->traits & CVG_PASSAGE_MAY_PART))
		p = &cell->passages.at[p->parent];
	return p->parent != CVG_NO_PARENT;
}

/* Does a passage need a keeper?  A root does for twins to come, and a lead for those it has. */
static bool
needs_keeper(const Round *r, int passage)
{
	const CvgPassage *p = &r->cell->passages.at[passage];
	const CvgLaidPassage *laid = &r->layout->laid[r->layout->laid[passage].earliest];

	if (p->parent == CVG_NO_PARENT)
		return p->twin[0] != 0;
	return laid->copies > 1 && laid->alive_at != 0 && may_part(r->cell, passage);
}

/* State the keeper of a segment's passage, if it needs one and has none. */
static void
state_keeper(const Round *r, const CvgSegment *s)
{
	if (!r->marks || cvg_layout_segment(r->layout, s->passage, CVG_KEEPER_ITEM)->value != NULL ||
		!needs_keeper(r, cvg_layout_lead(r->layout, s->passage)))
		return;

	/* if a round does this again, cvg_cell_sort() drops the copies */
	(void) state(r, (CvgFact) {.bytes = cvg_slice("", 1)}, s, CVG_KEEPER_ITEM, 1);
	(void) state(r, (CvgFact) {.kind = CVG_FACT_REMOVED}, s, CVG_KEEPER_ITEM, 1);
}

/* State that some old items are removed, or replaced by the passage "by". */
static void
remove_items(const Round *r, const CvgHunk *hunk, CvgDiff range, int by)
{
	CvgFact		fact = {.kind = CVG_FACT_REMOVED, .by = by};

	if (hunk->rewrites && by != 0)
		fact.flags = CVG_FACT_REWRITES;
	if (hunk->removes_lines && !is_tied(r, range.a) && !is_tied(r, range.a + range.alen))
		fact.flags = CVG_FACT_LINES;
	for (int done = 0; done < range.alen;)
	{
		CvgShownItem first = cvg_layout_item(r->layout, range.a + done);
		const CvgSegment *carrier = first.segment->carrier;

		done += (int) state(r, fact, first.segment, first.item, run_from(first, range.alen - done))
					->len;
		if (fact.flags == CVG_FACT_LINES && !carrier->is_shown)
			(void) state(r, fact, carrier, carrier->from, carrier->len);
		state_keeper(r, first.segment);
	}
}

/* Is b a later segment of a's passage, with nothing between them that is shown elsewhere? */
static bool
is_next_carrier(const CvgSegment *a, const CvgSegment *b)
{
	if (a == NULL || a->passage != b->passage || a >= b)
		return false;
	while (++a < b && !a->carries_shown && !a->has_blocks)
		;
	return a == b;
}

/*
 * State that a line moves to the slots of a passage from "slot" on.  Its removed items go along,
 * since concurrent edits may hang on them.  If it is one of several, so do lines that are
 * concurrently inserted after it.
 */
static void
move_line(const Round *r, CvgDiff line, int passage, uint32 slot, bool in_block)
{
	const CvgSegment *last = NULL;
	CvgFact    *fact = NULL;

	if (is_tied(r, line.a) || is_tied(r, line.a + line.alen))
		return;
	for (int done = 0; done < line.alen;)
	{
		CvgShownItem first = cvg_layout_item(r->layout, line.a + done);
		const CvgSegment *s = first.segment->carrier;
		uint32		from = s == first.segment ? first.item : s->from;
		uint32		len = run_from(first, line.alen - done);

		if (fact == NULL || (s != last && !is_next_carrier(last, s)))
			fact = state(r,
						 (CvgFact) {.kind = CVG_FACT_MOVED,
								   .flags = in_block ? CVG_FACT_LINES : 0,
								   .by = passage,
								   .slot = slot + Min(done, line.blen - 1)},
						 s, from, 0);
		fact->len = from + (s == first.segment ? len : 1) - fact->from;
		fact->flags = s->has_blocks ? 0 : fact->flags;
		done += (int) len;
		last = s;
	}
}

/* Is the i-th of the lines that move to a hunk followed by its old neighbor? */
static bool
moves_with_next(const CvgHunk *hunk, int i)
{
	const CvgDiff *moved = hunk->moved.at;

	return i >= 0 && i + 1 < hunk->moved.n && moved[i + 1].a == moved[i].a + moved[i].alen;
}

/* Could a hunk's items as well be at the start, because only copies of them come before? */
static bool
may_be_first(const Round *r, const CvgHunk *hunk)
{
	CvgSlice	before = cvg_content_items(&r->new, 0, hunk->range.b);
	CvgSlice	own = cvg_content_items(&r->new, hunk->range.b, hunk->range.blen);

	return before.len == 0 || (before.len % own.len == 0 &&
							   memcmp(before.data, before.data + own.len, before.len) == 0);
}

/*
 * Could the lines that move to a hunk be new entries of a capped list?  Those come at one end, and
 * nothing else moves.  Several lines of a text are rather a section, and if most elements move, the
 * list is rather sorted the other way.
 */
static bool
may_be_new(const Round *r, const CvgHunk *hunk)
{
	uint32		end = hunk->range.b + hunk->range.blen;

	return r->nmoved == (r->cell->shape == CVG_SHAPE_TEXT ? 1 : hunk->moved.n) &&
		2 * (uint32) r->nmoved <= r->new.length &&
		(may_be_first(r, hunk) ||
		 cvg_is_blank(cvg_content_items(&r->new, end, r->new.length - end)));
}

/*
 * Is the only move that of the first line behind the second?  Then the second may as well have
 * moved to the front, as a page does that is opened again.
 */
static bool
swaps_first_two(const Round *r, const CvgHunk *hunk, CvgDiff line)
{
	CvgSlice	second;
	size_t		offset;

	if (r->nmoved != 1 || line.a != 0 || line.b == 0 || line.alen != line.blen ||
		hunk->range.a != line.alen + line.b)
		return false;
	second = cvg_content_items(&r->new, 0, line.b);
	offset = cvg_content_items(&r->new, line.b, line.blen).len;
	if (r->cell->shape == CVG_SHAPE_TEXT ? memchr(second.data, '\n', second.len - 1) != NULL :
		line.b > 1)
		return false;
	return offset + second.len <= r->old.len &&
		memcmp(r->old.data + offset, second.data, second.len) == 0;
}

/*
 * State the value of a moved line again, unless words of it have been edited: entries of a log are
 * not.  An element may well have replaced another, since that is how 7,7,7 seems to become 7,7,8.
 */
static void
renew_line(const Round *r, CvgDiff line)
{
	CvgShownItem first = cvg_layout_item(r->layout, line.a);
	CvgShownItem last = cvg_layout_item(r->layout, line.a + line.alen - 1);

	/* it may have got or lost a CR on its way */
	if (line.alen != line.blen || first.segment->passage != last.segment->passage ||
		last.item - first.item != (uint32) line.alen - 1 ||
		(r->cell->shape == CVG_SHAPE_TEXT &&
		 cvg_hangs_inline(r->cell->passages.at[first.segment->passage].hang)))
		return;
	for (const CvgSegment *s = first.segment; s <= last.segment; s++)
	{
		if (!s->is_shown || s->position - s->from != line.a - first.item)
			return;
	}
	(void) state(r,
				 (CvgFact) {.flags = CVG_FACT_RENEWED,
							.bytes = cvg_content_items(&r->new, line.b, line.blen)},
				 first.segment, first.item, line.alen);
}

/* State the facts for one hunk. */
static void
state_hunk(Round *r, const CvgHunk *hunk)
{
	CvgDiff		range = hunk->range;
	bool		is_text = r->cell->shape == CVG_SHAPE_TEXT;
	int			index = 0;
	bool		claims = cvg_hangs_instead(hunk->hang);
	CvgPassage	passage;

	r->left = cvg_layout_item(r->layout, range.a - 1);
	r->right = cvg_layout_item(r->layout, range.a + range.alen);
	if (range.blen > 0 && find_place(r, hunk, &passage))
	{
		/* two equal additions to a list are two */
		if (is_text || cvg_hangs_instead(hunk->hang))
			set_twins(r, hunk, &passage);
		passage.parent = cvg_layout_lead(r->layout, passage.parent);
		passage.traits = is_text && r->marks ? traits_of(r, hunk, &passage) : 0;
		claims |= passage.traits >> CVG_PASSAGE_END_SHIFT != 0;
		index = r->cell->passages.n;
		*CVG_APPEND(r->cell->mem, r->cell->passages) = passage;
	}
	cvg_vector_foreach(const CvgDiff, removed, hunk->removed)
		remove_items(r, hunk, *removed, claims ? index : 0);
	for (int i = 0, at = range.b; index > 0 && i <= hunk->moved.n; i++)
	{
		CvgDiff		line = i < hunk->moved.n ? hunk->moved.at[i] :
											   (CvgDiff) {.b = range.b + range.blen};

		*CVG_APPEND(r->cell->mem, r->cell->facts) = (CvgFact) {
			index, 1 + at - range.b, line.b - at, .dot = r->dot,
			.bytes = cvg_content_items(&r->new, at, line.b - at)
		};
		if (line.alen > 0 && !cvg_hangs_inline(passage.hang))
			move_line(r, line, index, 1 + line.b - range.b,
					  is_text && (moves_with_next(hunk, i) || moves_with_next(hunk, i - 1)));
		if (line.alen > 0 && r->renews && may_be_new(r, hunk))
			renew_line(r, line);
		if (line.alen > 0 && r->renews && swaps_first_two(r, hunk, line))
			renew_line(r, (CvgDiff) {.a = line.alen, .alen = line.b, .blen = line.b});
		at = line.b + line.blen;
	}
}

/* --- dropping what is not needed --- */

/* Has the write "dot" taken away a value of a renewed segment, by removing or renewing that? */
static bool
is_superseded(const CvgSegment *s, const CvgFact *value, CvgDot dot)
{
	return (s->removal != NULL && cvg_dots_cmp(s->removal->dot, dot) == 0) ||
		(s->value != value && cvg_dots_cmp(s->value->dot, dot) == 0);
}

/* Has an earlier removal lost to a renewal?  If it stayed, it would hide later edits there. */
static bool
is_overruled(const CvgLayout *l, const CvgFact *removal, CvgDot dot)
{
	cvg_segments_foreach(s, l, removal)
	{
		if (s->is_renewed && s->is_live)
			return cvg_dots_cmp(removal->dot, dot) != 0;
	}
	return false;
}

/* Has this node removed a line of a passage, and put no other in its place? */
static bool
has_lost_line(const Round *r, int passage)
{
	for (const CvgSegment *s = cvg_layout_segment(r->layout, passage, 0); s->len <= CVG_MAX_ITEMS;
		 s++)
	{
		if (s->in_removed_line && s->claimed_by == 0 &&
			cvg_slice_eq(s->removal->dot.replica, r->dot.replica))
			return true;
	}
	return false;
}

/*
 * May the writer of a twin still go on with it, unaware that the lead has lost these items, which
 * are not shown?  The twin would then part, and must have no holes in its lines.
 */
static bool
is_awaited(const Round *r, const CvgFact *f, const CvgSegment *s)
{
	const CvgPassage *all = r->cell->passages.at;
	int			lead = cvg_layout_lead(r->layout, s->passage);
	const CvgFact *keeper = cvg_layout_segment(r->layout, lead, CVG_KEEPER_ITEM)->value;

	/* a value that keeps showing in the place of the lead's must not make the write fail */
	if (lead == (int) f->key || !may_part(r->cell, (int) f->key) || r->number > PLAIN_ROUND)
		return false;

	/* once all of a lead is removed, a twin shows instead; the next round takes all twins away */
	if (r->number > 1 && r->layout->laid[s->passage].alive_at == 0)
		return false;

	/* what earlier writes have kept for a line goes with that line */
	if ((f->flags & CVG_FACT_HIDDEN) && s->removal != NULL &&
		!cvg_is_seen(r->seen, s->removal->dot))
		return keeper == NULL || cvg_dots_cmp(keeper->dot, r->dot) == 0 || !has_lost_line(r, lead);

	/* whoever has seen both twins goes on with the lead, as this node does */
	return !s->is_live && !cvg_slice_eq(all[f->key].dot.replica, r->dot.replica) &&
		!(cvg_is_seen(r->seen, all[lead].dot) && cvg_is_seen(r->seen, all[f->key].dot)) &&
		!has_lost_line(r, lead);
}

/* Append those parts of a value that are needed.  Returns whether that is all of it. */
static bool
keep_value(const Round *r, const CvgFact *f, CvgFactList *kept)
{
	const CvgLayout *l = r->layout;
	CvgFact		rest = *f;
	bool		is_all = true;

	/* the usual case needs no cutting, which in a list has to walk the elements */
	cvg_segments_foreach(s, l, f)
		is_all &= s->is_shown && !s->is_renewed;
	if (is_all)
	{
		*CVG_APPEND(l->cell->mem, *kept) = *f;
		return true;
	}
	is_all = true;
	cvg_segments_foreach(s, l, f)
	{
		CvgFact		part = cvg_fact_take(l->cell->shape, &rest, s->len);
		bool		stays = s->is_shown ? !(s->is_renewed && is_superseded(s, f, r->dot)) :
			(f->from == CVG_KEEPER_ITEM ? needs_keeper(r, (int) f->key) : is_awaited(r, f, s));

		is_all &= stays;
		if (stays)
			*CVG_APPEND(l->cell->mem, *kept) = part;
	}
	return is_all;
}

/* Append those parts of a move that win, if any is of use.  Returns whether that is all of it. */
static bool
keep_move(const CvgLayout *l, const CvgFact *f, CvgFactList *kept)
{
	CvgFact		rest = *f;
	int			first = kept->n;
	bool		is_used = false;
	bool		is_all = true;

	cvg_segments_foreach(s, l, f)
	{
		CvgFact		part = cvg_fact_take(l->cell->shape, &rest, s->len);

		is_all &= s->move == f;
		is_used |= s->move == f && s->carries_shown;
		if (s->move == f && kept->n > first && s[-1].move == f)
			kept->at[kept->n - 1].len += part.len;
		else if (s->move == f)
			*CVG_APPEND(l->cell->mem, *kept) = part;
	}
	kept->n = is_used ? kept->n : first;
	return is_all && is_used;
}

/*
 * Drop the facts that have no effect, and return whether there were any.
 *
 * A replacement of a replacement inherits its claims on the earliest passage, and on those that the
 * next era will have.  So it is still the rival of one that has seen neither.
 */
static bool
drop_unused(const Round *r)
{
	const CvgLayout *l = r->layout;
	CvgDot		dot = r->dot;
	CvgOpenCell *cell = l->cell;
	const CvgFact **heirs = CVG_ARENA_ARRAY(cell->mem, const CvgFact *, cell->passages.n);
	CvgFactList kept = {.max = cell->facts.n + l->nshown};
	bool		is_all = true;

	kept.at = cvg_arena_bytes(cell->mem, sizeof(CvgFact) * kept.max);
	cvg_vector_foreach(const CvgFact, f, cell->facts)
	{
		if (f->kind == CVG_FACT_REMOVED && f->by != 0 && cvg_dots_cmp(f->dot, dot) == 0 &&
			l->laid[f->by].alive_at != 0)
			heirs[l->laid[f->key].earliest] = f;
	}
	cvg_vector_foreach(const CvgFact, f, cell->facts)
	{
		int			by = l->laid[f->by].earliest;

		if (f->kind != CVG_FACT_REMOVED)
			is_all &= f->kind == CVG_FACT_VALUE ? keep_value(r, f, &kept) : keep_move(l, f, &kept);
		else if ((l->has_renewed && is_overruled(l, f, dot)) ||
				 (f->from == CVG_KEEPER_ITEM &&
				  cvg_layout_segment(l, (int) f->key, f->from)->value == NULL))
			is_all = false;
		else if (f->by == 0 || l->laid[by].alive_at != 0)
			*CVG_APPEND(cell->mem, kept) = *f;
		else
		{
			is_all = false;
			if (heirs[by] != NULL &&
				((int) f->key == l->laid[f->by].first_claimed ||
				 (cell->plan.len > 0 &&
				  cvg_dots_cmp(cell->passages.at[f->key].dot, cell->planned) <= 0)))
				*CVG_APPEND(cell->mem, kept) = (CvgFact) {f->key,
														 f->from,
														 f->len,
														 f->kind,
														 f->flags & heirs[by]->flags,
														 heirs[by]->by,
														 .dot = dot};
		}
	}
	if (!is_all)
		cell->facts = kept;
	return !is_all;
}

/* --- rounds --- */

/* Are two contents equal, but for a last line feed that a merge has left out of the first? */
static bool
shows(CvgShape shape, CvgSlice shown, CvgSlice content)
{
	content.len -= shape == CVG_SHAPE_TEXT && shown.len + 1 == content.len;
	return cvg_slice_eq(shown, content);
}

bool
cvg_edit_items(CvgOpenCell *cell, CvgDot dot, const CvgFactWrite *write)
{
	CvgSlice	content = write->new;
	bool		is_change = !cvg_slice_eq(write->old, content);
	bool		may_differ = is_change; /* what the cell shows, from write->old */
	CvgLayout	layout;
	Round		r = {cell, &layout, dot, cvg_content_index(cell, content),
					 cell->passages.n > 1 ? write->seen(true) : (CvgSlice) {0},
					 !write->is_unmarked};

	cvg_vector_foreach(CvgFact, f, cell->facts)
	{
		if ((f->flags & CVG_FACT_HIDDEN) && f->from != CVG_KEEPER_ITEM &&
			!may_part(cell, (int) f->key))
			f->len = 0;
	}
	while (r.number <= MAX_ROUNDS)
	{
		int			nfacts;
		CvgHunkList hunks;

		cvg_cell_sort(cell);
		cvg_cell_drop_passages(cell);
		layout = cvg_layout(cell, CVG_NO_DOT);
		if (drop_unused(&r))
			continue;
		r.old = cvg_layout_content(&layout);
		if (cvg_slice_eq(r.old, content))
		{
			cvg_layout_store(&layout, content);
			return cell->passages.n > 0;
		}
		if (may_differ && !shows(cell->shape, r.old, write->old))
		{
			CvgFactWrite restoring = *write;

			restoring.new = write->old;
			may_differ = false;
			if (!cvg_edit_items(cell, dot, &restoring))
				return false;
			continue;
		}
		may_differ = false;
		nfacts = cell->facts.n;
		r.renews = r.marks && is_change && r.number == 0;
		r.climbs = r.number++ < PLAIN_ROUND;
		r.old_hash = XXH3_64bits(r.old.data, r.old.len);
		hunks = cvg_find_changes(cell, r.old, content, r.climbs);
		r.nmoved = 0;
		cvg_vector_foreach(const CvgHunk, hunk, hunks)
			r.nmoved += hunk->moved.n;
		cvg_vector_foreach(const CvgHunk, hunk, hunks)
			state_hunk(&r, hunk);

		/* only a few at a time, so that a small write makes a small brief */
		cvg_cell_expire_removals(cell, dot, 2 * (cell->facts.n - nfacts));
	}
	return false;
}
