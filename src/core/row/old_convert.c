/*-------------------------------------------------------------------------
 *
 * old_convert.c
 *	  Turning the cells of 0.8.0 and earlier into fact cells.
 *
 * old_convert.h describes the functions.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/old_convert.h"

#include "core/facts/cell_brief.h"
#include "core/facts/eras.h"
#include "core/facts/members.h"
#include "core/row/old_edits_state.h"

/* Return the beginning of a history. */
static CvgEditsHead
head_of(CvgSlice history)
{
	return cvg_edits_head(&(CvgReader) {history.data, history.len});
}

/* Return the dot that the facts of an old write have. */
static CvgDot
converted(const CvgOpenCell *cell, CvgDot dot)
{
	return cvg_dots_cmp(dot, cell->clock.whole) <= 0 ? cell->clock.whole :
													   (CvgDot) {dot.replica, -dot.stamp};
}

CvgDot
cvg_old_cell_written(const CvgCellSide *old)
{
	CvgDot		dot = old->cell.edits.len > 0 ? head_of(old->cell.edits).latest : old->dot;

	for (int i = 0; i < old->cell.nmarks; i++)
		dot = cvg_dot_later(dot, old->cell.marks[i].dot);
	return dot;
}

/* --- paths --- */

/* Return a fact for each member of a content, with the dot of its mark, or else the null dot. */
static CvgOpenCell
marked_members(const CvgOpenCell *like, const CvgCell *old, CvgSlice content, CvgRecodeFn recode)
{
	CvgOpenCell cell = {like->mem, like->shape,
						.facts = cvg_members_of(like->mem, content, CVG_NO_DOT)};
	size_t	   *lengths = CVG_ARENA_ARRAY(cell.mem, size_t, cell.facts.n);	/* by depth */
	CvgReader	r = cvg_reader(content);
	CvgBuf		path = cvg_new_buf();

	cvg_vector_foreach(CvgFact, f, cell.facts)
	{
		CvgSlice	name;
		CvgSlice	value;
		int			depth = cvg_get_member(&r, &name, &value);
		const CvgMark *mark;

		path.len = lengths[depth];
		cvg_put_slice(&path, recode != NULL && cell.shape == CVG_SHAPE_JSON ? recode(name) : name);
		lengths[depth + 1] = path.len;
		mark = bsearch(&(CvgMark) {cvg_unit_id(cvg_buf_slice(&path)),
								  value.len > 0 ? CVG_MARK_VALUE : CVG_MARK_BELOW},
					   old->marks, old->nmarks, sizeof(CvgMark), cvg_mark_cmp);
		f->dot = mark != NULL ? converted(like, mark->dot) : CVG_NO_DOT;
	}
	cvg_buf_free(&path);
	cvg_cell_sort(&cell);
	return cell;
}

/* Convert paths.  A mark has only a hash, so it becomes a removal only for a member of "other". */
static void
convert_paths(CvgOpenCell *cell, const CvgCellSide *old, CvgSlice content, CvgSlice other,
			  CvgRecodeFn recode)
{
	CvgFactClock clock = {old->whole};
	CvgOpenCell present;
	CvgOpenCell others;
	int			at = 0;

	for (const CvgRowReplica *r = old->clock->replicas;
		 r < old->clock->replicas + old->clock->nreplicas; r++)
		*CVG_APPEND(cell->mem, clock.spans) = (CvgSpan) {r->id, CVG_SPAN_CONVERTED, r->vc};
	cvg_clock_join(cell->mem, &cell->clock, &clock);
	cell->birth = converted(cell, old->dot);
	if (old->cell.nmarks == 0)
		return;
	present = marked_members(cell, &old->cell, content, recode);
	others = marked_members(cell, &old->cell, other, recode);
	cvg_vector_foreach(const CvgFact, f, present.facts)
	{
		if (f->dot.stamp != 0)
			*CVG_APPEND(cell->mem, cell->facts) = *f;
	}
	cvg_vector_foreach(const CvgFact, f, others.facts)
	{
		while (at < present.facts.n && present.facts.at[at].key < f->key)
			at++;
		if (f->dot.stamp < 0 && (at == present.facts.n || present.facts.at[at].key != f->key))
			*CVG_APPEND(cell->mem, cell->facts) =
				(CvgFact) {f->key, .len = 1, .kind = CVG_FACT_REMOVED, .dot = f->dot};
	}
	cvg_cell_sort(cell);
	cvg_members_detach(cell);
}

/* --- edits --- */

/* The conversion of a history. */
typedef struct Replay
{
	CvgOpenCell *cell;
	CvgEdits	own;			/* the history of the value */
	CvgEdits	all;			/* with the edits of the root that it lacks */
	int			last;			/* the latest source of that which belongs to the root */
	CvgEditsView root;
	int		   *passages;		/* by part */
	uint32	   *offsets;		/* by part: that of its first item in its source */
} Replay;

/* Return how many items of the root come before an item of one of its sources. */
static uint32
root_position(Replay *r, int source, uint32 offset, bool with_it)
{
	const CvgDocSpan *s = cvg_edits_span(&r->root, source, offset);

	return s == NULL ? 0 :
					   (uint32) s->position + (s->text != NULL ? offset - s->from + with_it : 0);
}

/* Return a fact about the first items of a range that are in one passage, and cut them off. */
static CvgFact
take_items(Replay *r, CvgEditRange *range)
{
	const CvgEdit *edit = &r->all.edits[range->source];
	CvgFact		fact = {.dot = converted(r->cell, edit->dot)};
	int			part = edit->part;
	uint32		end = range->to;

	for (int high = edit->part + edit->nparts - 1; range->source > r->last && part < high;)
	{
		int			middle = high - (high - part) / 2;

		if (r->offsets[middle] <= range->from)
			part = middle;
		else
			high = middle - 1;
	}
	if (range->source <= r->last)
	{
		fact.from = 1 + root_position(r, range->source, range->from, false);
		fact.len = Max(1 + root_position(r, range->source, end - 1, true), fact.from) - fact.from;
	}
	else if (edit->nparts > 0 && range->from < r->offsets[part] + r->all.parts[part].diff.blen)
	{
		end = Min(end, r->offsets[part] + r->all.parts[part].diff.blen);
		fact.key = r->passages[part];
		fact.from = 1 + range->from - r->offsets[part];
		fact.len = end - range->from;
	}
	range->from = end;
	return fact;
}

/*
 * Add the passage and the removals of one part of an edit.  A rank keeps the old order of siblings.
 */
static void
convert_part(Replay *r, const CvgEdit *edit, int index)
{
	const CvgEditPart *part = &r->all.parts[index];
	CvgOpenCell *cell = r->cell;

	r->offsets[index] = index > edit->part ? r->offsets[index - 1] + part[-1].diff.blen : 0;
	if (part->diff.blen > 0)
	{
		CvgFact		on = take_items(r,
									&(CvgEditRange) {part->source, part->offset, part->offset + 1});
		bool		is_after = part->place == CVG_DOC_AFTER;

		r->passages[index] = cell->passages.n;
		*CVG_APPEND(cell->mem, cell->passages) = (CvgPassage) {
			edit->dot, index - edit->part, (int) on.key,
			on.key != 0 ? on.from : root_position(r, part->source, part->offset, is_after),
			on.key == 0 || is_after ? CVG_HANG_AFTER : CVG_HANG_BEFORE, .rank = {0, 1}
		};
	}
	for (int i = part->range; i < part->range + part->nranges; i++)
	{
		for (CvgEditRange rest = r->all.ranges[i]; rest.from < rest.to;)
		{
			CvgFact		items = take_items(r, &rest);

			*CVG_APPEND(cell->mem, cell->facts) = (CvgFact) {
				items.key, items.from, items.len, CVG_FACT_REMOVED, .by = r->passages[index],
				.dot = converted(cell, edit->dot)
			};
		}
	}
}

/* Add the values, and return the length of the one that the old cell describes. */
static int64
convert_values(Replay *r)
{
	CvgEditsView all;
	CvgEditsView own;
	int64		length;

	cvg_edits_view(&all, &r->all, NULL);
	cvg_edits_view(&own, &r->own, NULL);
	for (const CvgDocSpan *s = all.order.spans; s < all.order.spans + all.order.nspans; s++)
	{
		int			source = cvg_edits_find(&r->own, r->all.edits[s->write].dot);

		for (CvgEditRange rest = {s->write, s->from, s->from + s->len};
			 s->text != NULL && rest.from < rest.to;)
		{
			const CvgDocSpan *mine = cvg_edits_span(&own, source, rest.from);
			int64		position = mine != NULL ? mine->position + rest.from - mine->from : 0;
			CvgFact		fact = take_items(r, &rest);

			fact.position = position;
			fact.flags = mine != NULL ? 0 : CVG_FACT_UNREAD;
			*CVG_APPEND(r->cell->mem, r->cell->facts) = fact;
		}
	}
	length = own.order.length;
	cvg_edits_close_view(&all);
	cvg_edits_close_view(&own);
	return length;
}

/* Return a history with the edits of the one that a fact cell has kept, if they have one base. */
static CvgSlice
with_kept_edits(const CvgCellSide *old, const CvgOpenCell *other)
{
	CvgSlice	history = old->cell.edits;
	CvgSlice	kept;
	CvgSplice	splice;
	CvgBuf		both;

	if (other->plan.len <= 1 || cvg_has_plan(other))
		return history;
	kept = cvg_slice(other->plan.data + 1, other->plan.len - 1);
	if (cvg_dots_cmp(head_of(kept).base, head_of(history).base) != 0)
		return history;
	cvg_buf_init(&both);
	(void) cvg_edits_merge(&(CvgEditsSide) {history, old->dot, old->clock},
						   &(CvgEditsSide) {kept, old->dot, old->clock}, &splice, &both);
	history = cvg_arena_copy(other->mem, cvg_buf_slice(&both));
	cvg_buf_free(&both);
	if (splice.pieces != NULL)
		pfree(splice.pieces);
	return history;
}

/*
 * Add the root: that of the other cell if that was converted from this history, or else the base.
 */
static void
convert_root(Replay *r, const CvgOpenCell *other)
{
	bool	   *in = CVG_ARENA_ARRAY(r->cell->mem, bool, r->all.n);
	const CvgPassage *theirs = other->passages.n > 0 ? other->passages.at : NULL;
	const CvgEdit *last;

	r->last = Max(cvg_edits_find(&r->all, other->clock.whole), 0);
	last = &r->all.edits[r->last];
	memset(in, true, r->last + 1);
	cvg_edits_view(&r->root, &r->all, in);
	r->cell->clock.whole = r->cell->birth = last->dot;

	/* the value that concurrent edits have left has no hash in the history */
	*CVG_APPEND(r->cell->mem, r->cell->passages) =
		cvg_root_passage(last->dot, (uint32) r->root.order.length,
						 r->last > 0 && theirs != NULL ? (uint32) theirs->twin[0] : last->hash);
}

/* Convert a history for its merge with a fact cell; false if it does not describe the content. */
static bool
convert_edits(CvgOpenCell *cell, const CvgCellSide *old, CvgSlice content, const CvgOpenCell *other)
{
	Replay		r = {cell};
	bool		fits = cvg_edits_read(old->cell.edits, &r.own);
	CvgFactClock clock = {0};

	fits &= cvg_edits_read(with_kept_edits(old, other), &r.all);
	if (fits)
	{
		int64		length;

		r.passages = CVG_ARENA_ARRAY(cell->mem, int, r.all.nparts);
		r.offsets = CVG_ARENA_ARRAY(cell->mem, uint32, r.all.nparts);
		convert_root(&r, other);
		for (const CvgEdit *e = r.all.edits + r.last + 1; e < r.all.edits + r.all.n; e++)
		{
			*CVG_APPEND(cell->mem, clock.spans) = (CvgSpan) {e->dot.replica, CVG_SPAN_CONVERTED,
															e->dot.stamp};
			for (int i = 0; i < e->nparts; i++)
				convert_part(&r, e, e->part + i);
		}
		length = convert_values(&r);
		if (cell->shape == CVG_SHAPE_TEXT)
			*CVG_APPEND(cell->mem, cell->facts) = (CvgFact) {0, 1 + (uint32) r.root.order.length, 1,
															.position = length++,
															.dot = cell->birth};
		fits = length == cvg_content_index(cell, content).length;
		cvg_edits_close_view(&r.root);
	}
	cvg_edits_free(&r.own);
	cvg_edits_free(&r.all);
	cvg_clock_join(cell->mem, &cell->clock, &clock);
	cvg_cell_sort(cell);
	cell->hash = cvg_content_hash(cell->shape, content);
	return fits;
}

/* --- writes --- */

bool
cvg_old_edits_can_convert(CvgSlice history, CvgSeenFn seen)
{
	CvgEditsHead head = history.len > 0 ? head_of(history) : (CvgEditsHead) {0};
	CvgSlice	stable = head.nheads > 0 ? seen(true) : cvg_slice(NULL, 0);
	bool		is_seen = true;

	for (int i = 0; i < head.nheads; i++)
		is_seen &= cvg_is_seen(stable, cvg_edits_get_dot(&head.heads));
	return is_seen;
}

CvgStoredCell
cvg_old_cell_before_write(CvgArena *mem, const CvgCellSide *old, CvgFactWrite *write,
						  CvgRecodeFn recode)
{
	CvgStoredCell stored = {.written = cvg_old_cell_written(old)};
	CvgSlice	history = old->cell.edits;
	CvgOpenCell cell = {mem, write->shape};

	if (write->op != CVG_FACTS_UPDATE || cvg_is_sequence(write->shape) != (history.len > 0))
		return stored;
	if (history.len == 0)
	{
		convert_paths(&cell, old, write->old, cvg_slice(NULL, 0), recode);
		stored.bytes = cvg_cell_bytes(&cell);
	}
	else if (head_of(history).nedits > 0 && head_of(history).nedits < CVG_MANY_FACTS)
	{
		uint8	   *plan = cvg_arena_bytes(mem, 1 + history.len);

		plan[0] = CVG_PLAN_HISTORY;
		write->plan = cvg_slice(plan, cvg_store_bytes(plan + 1, history.data, history.len) - plan);
	}
	return stored;
}

/* --- merges --- */

/* Has a fact cell seen all writes to an old one? */
static bool
has_all_of(const CvgOpenCell *cell, const CvgCellSide *old)
{
	CvgEditsHead head = old->cell.edits.len > 0 ? head_of(old->cell.edits) :
												  (CvgEditsHead) {.base = old->dot};
	bool		has_all = cvg_clock_covers(&cell->clock, converted(cell, head.base));

	for (int i = 0; i < head.nheads; i++)
		has_all &= cvg_clock_covers(&cell->clock, converted(cell, cvg_edits_get_dot(&head.heads)));
	for (int i = 0; i < old->cell.nmarks; i++)
		has_all &= cvg_clock_covers(&cell->clock, converted(cell, old->cell.marks[i].dot));
	return has_all;
}

/* Put the converted cell of one side into a merge; false if that needs a value that is missing. */
static bool
convert_side(CvgFactMerge *merge, int side, const CvgCellSide *old, CvgShape shape,
			 CvgRecodeFn recode)
{
	CvgStoredCell *stored = &merge->sides[side];
	CvgOpenCell cell = {merge->mem, shape};
	CvgContent	contents[2] = {0};
	CvgCellBrief brief;
	CvgOpenCell other;

	*stored = (CvgStoredCell) {.written = cvg_old_cell_written(old)};
	if (cvg_fact_cell_is_brief(merge->sides[1 - side].bytes))
		return old->cell.edits.len > 0 &&
			cvg_cell_brief_decode(merge->mem, merge->sides[1 - side].bytes, &brief) &&
			cvg_dots_cmp(brief.needs.whole, stored->written) == 0;
	if (!cvg_cell_decode(merge->mem, merge->sides[1 - side], &other))
		other = (CvgOpenCell) {merge->mem};
	if (!has_all_of(&other, old))
	{
		if (cvg_old_edits_are_brief(old->cell.edits) ||
			!merge->read(merge->arg, side, shape, &contents[0]))
			return false;
		merge->is_irregular = true;
		if (old->cell.edits.len == 0)
		{
			(void) merge->read(merge->arg, 1 - side, shape, &contents[1]);
			convert_paths(&cell, old, contents[0].bytes, contents[1].bytes, recode);
		}
		else if (head_of(old->cell.edits).nedits == 0 ||
				 !convert_edits(&cell, old, contents[0].bytes, &other))
			return true;
	}
	stored->bytes = cvg_cell_bytes(&cell);
	return true;
}

void
cvg_old_cell_merge(CvgFactMerge *merge, int side, const CvgCellSide *old, CvgShape shape,
				   CvgRecodeFn recode, CvgBuf *out)
{
	/* a brief without its needs makes the value count as missing */
	static const uint8 lacking = CVG_FORM_BRIEF;

	if (!convert_side(merge, side, old, shape, recode))
		merge->sides[CVG_THEIRS].bytes = cvg_slice(&lacking, 1);
	cvg_fact_cell_merge(merge, out);
	if (merge->value == CVG_MERGED_MISSING && side == CVG_OURS)
		cvg_buf_reset(out);
}
