/*-------------------------------------------------------------------------
 *
 * cell_brief.c
 *	  What a change says about a fact cell.
 *
 * cell_brief.h has the format.  It and fact_cell.h describe the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/facts/cell_brief.h"

#include <xxhash.h>

#include "core/facts/eras.h"

#define SENT_SHIFT		5
#define SENT_OF(first)	((CvgSentValue) (((first) & ~CVG_FORM_MARKED) >> SENT_SHIFT))

/* A receiver may have dropped the passages that a new one hangs on.  So many of them are sent. */
#define SENT_ANCESTORS	4

/* A receiver works a larger plan out by itself. */
#define SENT_PLAN		300

uint32
cvg_cell_hash(CvgSlice bytes)
{
	return (uint32) XXH3_64bits(bytes.data, bytes.len) | 1;
}

bool
cvg_fact_cell_is_brief(CvgSlice cell)
{
	return cell.len > 0 && (cell.data[0] & CVG_FORM_BRIEF) == CVG_FORM_BRIEF;
}

bool
cvg_fact_cell_is_partial(CvgSlice cell)
{
	return cvg_fact_cell_is_brief(cell) && SENT_OF(cell.data[0]) == CVG_SENT_INSERTED;
}

bool
cvg_cell_brief_decode(CvgArena *mem, CvgSlice bytes, CvgCellBrief *out)
{
	CvgReader	r = cvg_reader(bytes);
	CvgSentValue sent = SENT_OF(cvg_get_u8(&r));
	CvgOpenCell before;

	if (!cvg_cell_decode_head(mem, (CvgStoredCell) {cvg_get_slice(&r, r.len)}, &before))
		return false;
	*out = (CvgCellBrief) {sent, before.clock};
	if (cvg_reader_has_more(&r))
	{
		out->result = cvg_get_u32(&r);
		out->plan = (uint32) cvg_get_varint_max(&r, PG_UINT32_MAX);
		out->delta = cvg_get_slice(&r, r.len);
		out->translated = cvg_get_slice(&r, r.len);
	}
	while (cvg_reader_has_more(&r))
		*CVG_APPEND(mem, out->seams) = cvg_get_u32(&r);
	return cvg_reader_ok(&r);
}

bool
cvg_fact_cell_covered(CvgStoredCell cell, CvgSlice clock)
{
	CvgArena	mem = {0};
	CvgOpenCell open = {0};
	CvgCellBrief brief;
	bool		is_covered = cvg_is_seen(clock, cell.written);

	if (!cvg_fact_cell_is_brief(cell.bytes))
		(void) cvg_cell_decode_head(&mem, cell, &open);
	else if (cvg_cell_brief_decode(&mem, cell.bytes, &brief))
		open.clock = brief.needs;

	/* later writes have only let the cell forget */
	cvg_vector_foreach(const CvgSpan, s, open.clock.spans)
		is_covered &= s->to > cell.written.stamp ||
			cvg_is_seen(clock, (CvgDot) {s->replica, s->to});
	cvg_arena_free(&mem);
	return is_covered;
}

/* --- making a brief --- */

/* Cut those passages of a delta down to their names that are not near its new facts. */
static void
name_far_passages(CvgOpenCell *delta)
{
	int		   *reach = CVG_ARENA_ARRAY(delta->mem, int, delta->passages.n);

	cvg_vector_foreach(const CvgFact, f, delta->facts)
	{
		if (!(f->flags & CVG_FACT_GONE))
			reach[f->key] = reach[f->by] = 1 + SENT_ANCESTORS;
	}
	for (int i = delta->passages.n - 1; i > 0 && delta->passages.at[i].parent != CVG_NO_PARENT; i--)
	{
		CvgPassage *p = &delta->passages.at[i];

		reach[p->parent] = Max(reach[p->parent], reach[i] - 1);
		if (reach[i] == 0)
			*p = (CvgPassage) {p->dot, p->number, .hang = CVG_HANG_ITEM};
	}
	cvg_cell_drop_passages(delta);
}

/* Has a write to a set or document to say that it no longer stores this fact? */
static bool
is_taken_away(const CvgOpenCell *new, const CvgFact *f)
{
	return (f->flags & CVG_FACT_HIDDEN) ||
		(f->kind == CVG_FACT_REMOVED && !cvg_clock_has_forgotten(&new->clock, f->dot));
}

/* Return the delta between two cells, which are used up.  Adds the new value's runs to *runs. */
static CvgOpenCell
delta_of(CvgOpenCell *old, CvgOpenCell *new, CvgRunList *runs)
{
	bool		is_sequence = cvg_is_sequence(new->shape);
	CvgFactPairs pairs = {{old, new}};
	CvgOpenCell delta;

	if (is_sequence)
		(void) cvg_cells_share_passages(old, new);
	delta = *new;
	delta.facts = (CvgFactList) {0};
	while (cvg_fact_pairs_next(&pairs))
	{
		CvgFact    *was = &pairs.part[0];
		CvgFact    *is = &pairs.part[1];

		if (new->shape == CVG_SHAPE_TEXT && is->len > 0 && is->kind == CVG_FACT_VALUE &&
			!(is->flags & CVG_FACT_HIDDEN))
			*CVG_APPEND(new->mem, *runs) = (CvgItemRun) {(int64) is->position,
														was->len > 0 ? (int64) was->position : -1,
														is->len};
		if (was->len == 0 && is->dot.stamp != 0)
			*CVG_APPEND(new->mem, delta.facts) = *is;
		else if (is->len == 0 && (is_sequence || is_taken_away(new, was)))
		{
			was->flags = CVG_FACT_GONE;
			*CVG_APPEND(new->mem, delta.facts) = *was;
		}
	}
	if (is_sequence)
		name_far_passages(&delta);
	return delta;
}

/* Return the content that has only the new items of a delta, and let them refer to that. */
static CvgSlice
inserted_items(CvgOpenCell *delta)
{
	CvgBuf		items = cvg_new_buf();
	uint64		n = 0;
	CvgSlice	content;

	cvg_vector_foreach(CvgFact, f, delta->facts)
	{
		if (f->kind != CVG_FACT_VALUE || (f->flags & (CVG_FACT_GONE | CVG_FACT_HIDDEN)))
			continue;
		cvg_put_bytes(&items, f->bytes.data, f->bytes.len);
		f->position = n;
		n += f->len;
	}
	if (delta->shape == CVG_SHAPE_TEXT)
		cvg_put_u8(&items, '\n');
	content = cvg_arena_copy(delta->mem, cvg_buf_slice(&items));
	delta->hash = cvg_content_hash(delta->shape, content);
	cvg_buf_free(&items);
	return content;
}

/* Append what follows the needs.  "content" is the new one, if it is sent in part. */
static void
put_deltas(CvgBriefing *b, CvgOpenCell *old, CvgOpenCell *new, CvgSlice content, CvgBuf *out)
{
	bool		is_new_plan = cvg_dots_cmp(old->planned, new->planned) != 0;
	bool		sends_plan = is_new_plan && (new->plan.len <= SENT_PLAN || !cvg_has_plan(new));
	int			ndeltas = 1 + (cvg_has_plan(new) && !is_new_plan);
	CvgOpenCell cells[2][2] = {{*old, *new}};
	CvgRunList	runs[2] = {0};
	CvgHashList seams = {0};

	for (int i = 0; i < 2 && ndeltas == 2; i++)
	{
		cells[1][i] = cvg_cell_copy(&cells[0][i]);
		cvg_era_translate(&cells[1][i]);
	}
	cvg_put_u32(out, cvg_cell_hash(b->new.bytes));
	cvg_put_varint(out, is_new_plan && !sends_plan ? cvg_cell_hash(new->plan) : 0);
	for (int i = 0; i < ndeltas; i++)
	{
		CvgOpenCell delta = delta_of(&cells[i][0], &cells[i][1], &runs[i]);

		delta.plan.len = sends_plan ? delta.plan.len : 0;
		if (b->sent == CVG_SENT_INSERTED)
			b->inserted = inserted_items(&delta);
		cvg_put_slice(out, cvg_cell_bytes(&delta));
	}
	if (ndeltas == 1)
		cvg_put_varint(out, 0);
	if (b->sent == CVG_SENT_INSERTED && new->shape == CVG_SHAPE_TEXT)
		seams = cvg_seams(new->mem, content, runs[0]);
	cvg_vector_foreach(const uint32, hash, seams)
		cvg_put_u32(out, *hash);
}

/* Decode the cells before and after a write; false if one is not an edit of the other. */
static bool
open_cells(CvgArena *mem, CvgBriefing *b, CvgOpenCell *old, CvgOpenCell *new, CvgSlice *content)
{
	if (!cvg_cell_decode(mem, b->old, old) || !cvg_cell_decode(mem, b->new, new) ||
		cvg_dots_cmp(old->clock.whole, new->clock.whole) != 0 ||
		cvg_dots_cmp(old->birth, new->birth) != 0 ||
		(old->shape != new->shape && old->shape != CVG_SHAPE_NONE))
		return false;
	old->shape = new->shape;
	if (!cvg_is_sequence(new->shape))
		return true;
	if (old->passages.n == 0 && !cvg_items_attach(old, b->read(b->arg, false, new->shape)))
		return false;
	if (b->sent != CVG_SENT_INSERTED)
		return true;
	*content = b->read(b->arg, true, new->shape);
	return cvg_items_attach(new, *content);
}

bool
cvg_fact_cell_brief(CvgArena *mem, CvgBriefing *briefing, CvgBuf *out)
{
	bool		is_unchanged = briefing->sent == CVG_SENT_NOTHING &&
		cvg_slice_eq(briefing->old.bytes, briefing->new.bytes);
	CvgSlice	content = {0};
	CvgOpenCell old;
	CvgOpenCell new;

	if (briefing->new.bytes.len <= 1 ||
		!(is_unchanged ? cvg_cell_decode_head(mem, briefing->old, &old) :
		  open_cells(mem, briefing, &old, &new, &content)))
		return false;
	cvg_put_u8(out, CVG_FORM_BRIEF | old.shape | briefing->sent << SENT_SHIFT |
			   (briefing->new.bytes.data[0] & CVG_FORM_MARKED));
	cvg_put_slice(out, cvg_cell_bytes(&(CvgOpenCell) {mem, .clock = old.clock}));
	if (is_unchanged)
		return true;
	if (cvg_is_in_era(&new, old.planned))
		cvg_era_translate(&old);
	put_deltas(briefing, &old, &new, content, out);
	return true;
}
