/*-------------------------------------------------------------------------
 *
 * rowstate.c
 *	  Merging row states.
 *
 * A merge joins every component: vc, w, d, o and e by the larger stamp per replica, and the birth and each unit
 * by the larger dot.  A unit is stored only if its dot is larger than the birth, so together they map every unit
 * id to a dot, and merging takes the pointwise maximum.  That is commutative, associative and idempotent for all
 * states, reachable or not.  Nothing is decided by comparing the two clocks, so even a corrupt state leads to the
 * same result on all nodes.
 *
 * Births that began a row anew take precedence.  They are totally ordered, and states with the same one are
 * joined as above, so the whole is still a lattice (the lexicographic product).  A clock covers a write made after
 * such a birth only if the state has that birth or a later one, so clocks can be trusted within it.
 *
 * Tenures come before that in the same way.  But the earlier one loses w, d, o and e too, so they
 * are compared before any clock is joined.
 *
 * Whether a row is alive is computed from the merged clocks.  Deciding it by comparing two row clocks would not be
 * associative: think of two deletes that together saw every write, or a re-insert that saw one of two deletes.
 *
 * Values that are merged by their parts are the exception, since their cells leave out what is in the row.  If one
 * side has seen all of the other's writes to such a value, the other has nothing to add, and neither value
 * is read; this holds for states made by writes and merges.  If a value is needed but not available, the caller
 * is told (missing), and must fetch the whole row.
 *
 * An empty slice stands for "no row" in every function but validate.  Merging with it gives the other side, it is
 * not alive, and its clock is empty.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/rowstate.h"

#include "core/row/old_cells.h"
#include "core/row/row_facts.h"

/* --- clocks, births and units --- */

/* Make a side's dots comparable with the other's: indexes into the union. */
static void
renumber(CvgRowParts *side)
{
	if (side->nreplicas == 0)
		return;
	side->birth.replica = side->replicas[side->birth.replica].to;
	for (int i = 0; i < side->nunits; i++)
		side->units[i].dot.replica = side->replicas[side->units[i].dot.replica].to;
	for (int i = 0; i < side->nended; i++)
	{
		side->ended[i].dot.replica = side->replicas[side->ended[i].dot.replica].to;
		side->ended[i].birth.replica = side->replicas[side->ended[i].birth.replica].to;
	}
}

/*
 * Give "out" the later tenure.  If the two differ, leave the earlier side only its row clock, and
 * return which is the later one.  No row at all is on a par with any.
 */
static CvgOrder
choose_tenure(CvgRowParts *a, CvgRowParts *b, CvgRowParts *out)
{
	CvgRowParts *earlier = a->tenure < b->tenure ? a : b;

	out->tenure = Max(a->tenure, b->tenure);
	if (likely(a->tenure == b->tenure) || earlier->nreplicas == 0)
		return CVG_EQUAL;
	for (CvgRowReplica *r = earlier->replicas; r < earlier->replicas + earlier->nreplicas; r++)
		r->w = r->d = r->o = r->e = 0;
	earlier->anew = earlier->ends = false;
	earlier->left = 0;
	return earlier == b ? CVG_AFTER : CVG_BEFORE;
}

/* Join all clocks into out.  From then on, the dots of both sides refer to the replicas of out. */
static CvgOrder
join_clocks(CvgRowParts *a, CvgRowParts *b, CvgRowParts *out)
{
	bool		a_more = false;
	bool		b_more = false;
	int			i = 0;
	int			j = 0;

	cvg_row_reserve(out, a->nreplicas + b->nreplicas, 0);
	while (i < a->nreplicas || j < b->nreplicas)
	{
		CvgRowReplica *ra = &a->replicas[i];
		CvgRowReplica *rb = &b->replicas[j];
		CvgRowReplica *to = &out->replicas[out->nreplicas];
		int			c = i == a->nreplicas ? 1 : j == b->nreplicas ? -1 : cvg_slice_cmp(ra->id, rb->id);

		*to = c <= 0 ? *ra : *rb;
		if (c == 0)
		{
			a_more |= ra->vc > rb->vc;
			b_more |= rb->vc > ra->vc;
			to->vc = Max(ra->vc, rb->vc);
			to->w = Max(ra->w, rb->w);
			to->d = Max(ra->d, rb->d);
			to->o = Max(ra->o, rb->o);
			to->e = Max(ra->e, rb->e);
		}
		a_more |= c < 0;
		b_more |= c > 0;
		if (c <= 0)
			a->replicas[i++].to = out->nreplicas;
		if (c >= 0)
			b->replicas[j++].to = out->nreplicas;
		out->nreplicas++;
	}
	out->deleted = a->deleted || b->deleted;
	out->ends = a->ends || b->ends;
	out->left = Max(a->left, b->left);
	renumber(a);
	renumber(b);
	return cvg_order_of(a_more, b_more);
}

/*
 * If the tenures differ, or the births of rows inserted anew, empty the earlier side: only its
 * clocks count.  "tenures" is the result of choose_tenure().
 */
static CvgOrder
choose_birth(CvgRowParts *a, CvgRowParts *b, CvgRowParts *out, CvgOrder tenures)
{
	int			c;

	out->anew = a->anew || b->anew;
	if (tenures != CVG_EQUAL)
	{
		cvg_row_free(tenures == CVG_AFTER ? b : a);
		return tenures;
	}
	if (!out->anew || a->nreplicas == 0 || b->nreplicas == 0)
		return CVG_EQUAL;
	c = a->anew != b->anew ? (a->anew ? 1 : -1) : cvg_row_dot_cmp(a->birth, b->birth);
	if (c == 0)
		return CVG_EQUAL;
	cvg_row_free(c > 0 ? b : a);
	return c > 0 ? CVG_AFTER : CVG_BEFORE;
}

/* The larger birth, and the larger dot of each unit where that is larger than the birth. */
static void
join_units(const CvgRowParts *a, const CvgRowParts *b, CvgRowParts *out)
{
	int			i = 0;
	int			j = 0;

	out->birth = cvg_row_dot_cmp(a->birth, b->birth) >= 0 ? a->birth : b->birth;
	cvg_row_reserve(out, 0, a->nunits + b->nunits);
	while (i < a->nunits || j < b->nunits)
	{
		const CvgRowUnit *ua = &a->units[i];
		const CvgRowUnit *ub = &b->units[j];
		int			c = i == a->nunits ? 1 : j == b->nunits ? -1 : (ua->id > ub->id) - (ua->id < ub->id);
		const CvgRowUnit *unit = c < 0 || (c == 0 && cvg_row_dot_cmp(ua->dot, ub->dot) >= 0) ? ua : ub;

		i += c <= 0;
		j += c >= 0;
		if (cvg_row_dot_cmp(unit->dot, out->birth) > 0)
			out->units[out->nunits++] = *unit;
	}
}

/* Join the deletes that ended a row, and tell the caller what they mean for a row that was born since. */
static void
join_ended(const CvgRowParts *a, const CvgRowParts *b, CvgRowParts *out, CvgRowMerge *merge)
{
	int			i = 0;
	int			j = 0;

	merge->ended = CVG_NO_DOT;
	merge->nundone = 0;
	merge->undone = NULL;
	while (i < a->nended || j < b->nended)
	{
		int			c = i == a->nended ? 1 : j == b->nended ? -1 :
			cvg_row_dot_cmp(a->ended[i].dot, b->ended[j].dot);
		const CvgRowEnd *end = c <= 0 ? &a->ended[i] : &b->ended[j];

		if (end->undone.len > 0 && cvg_row_dot_cmp(end->birth, out->birth) < 0)
		{
			merge->undone = cvg_grow(merge->undone, merge->nundone, sizeof(CvgSlice));
			merge->undone[merge->nundone++] = end->undone;
		}
		if (cvg_row_dot_cmp(end->dot, out->birth) > 0)
			cvg_row_add_end(out, *end);
		else
			merge->ended = cvg_row_public_dot(out, end->dot);
		i += c <= 0;
		j += c >= 0;
	}
}

/* --- cells --- */

/* Open a unit on one side.  A value that is in the row becomes the cell's only pair. */
static void
open_side(const CvgRowParts *parts, uint32 unit, CvgSide side, CvgCellSide *out)
{
	CvgCell    *cell = &out->cell;

	cvg_row_open_cell(parts, unit, cell);
	out->clock = parts;
	out->dot = cvg_row_unit_dot(parts, unit);
	out->whole = cvg_row_whole_dot(parts, unit, cell);
	if (cell->npairs == 0 && parts->nreplicas > 0)
		cell->pairs[cell->npairs++] = (CvgCellPair) {.dot = out->dot,.in_row = cell->nshares == 0,.side = side};
}

/*
 * Decide what to store of a merged cell, and return where the unit's value comes from.  A single value with the
 * unit's dot is kept in the row; any other is stored in the cell.  "at" is the unit's index in the caller's list, or -1.
 */
static CvgSide
place_values(CvgRowMerge *merge, int at, CvgDot dot, CvgCell *cell)
{
	CvgCellPair *first = &cell->pairs[0];
	bool		by_unit = cell->npairs == 1 && cvg_dots_cmp(first->dot, dot) == 0;

	if (by_unit && cell->nshares == 0)
	{
		if (at >= 0 && !first->in_row && merge->values != NULL)
			merge->values[at] = first->value;
		cell->npairs = 0;
		return first->in_row ? first->side : CVG_SIDE_VALUE;
	}
	for (CvgCellPair *pair = first; pair < first + cell->npairs; pair++)
	{
		if (!pair->in_row || (at >= 0 && merge->value != NULL && merge->value(merge->arg, pair->side, at, &pair->value)))
			continue;
		pair->value = cvg_slice(NULL, 0);
		cvg_note_missing(merge, at);
	}
	if (by_unit && first->value.len == 0)
		cell->npairs = 0;		/* counted on top of nothing */
	return CVG_SIDE_FOLD;
}

/* Does a cell have several values or counts?  They prevail over other cells, if either side has them. */
static bool
has_values(const CvgCell *cell)
{
	return cell->multi || cell->npairs > 1 || cell->nshares > 0;
}

static void
merge_cell(CvgRowParts *a, CvgRowParts *b, CvgRowParts *out, uint32 unit, CvgRowMerge *merge)
{
	const uint32 *listed = merge->nunits == 0 ? NULL :
		bsearch(&unit, merge->units, merge->nunits, sizeof(uint32), cvg_uint32_cmp);
	int			at = listed != NULL ? listed - merge->units : -1;
	CvgCellSide sa;
	CvgCellSide sb;
	CvgCell		merged;
	CvgCell    *cell = &merged;
	CvgBuf		bytes = {0};
	CvgSide		side;

	open_side(a, unit, CVG_SIDE_A, &sa);
	open_side(b, unit, CVG_SIDE_B, &sb);
	cvg_cell_init(&merged, sa.cell.npairs + sb.cell.npairs, sa.cell.nshares + sb.cell.nshares);
	if (sa.cell.facts.len + sb.cell.facts.len > 0 && !has_values(&sa.cell) && !has_values(&sb.cell))
	{
		cvg_buf_init(&bytes);
		side = cvg_row_facts_merge(&sa, &sb, merge, at, &bytes);
		cell->facts = cvg_buf_slice(&bytes);
		cell = bytes.len > 0 ? cell : &sa.cell;
		cell->npairs = 0;
	}
	else if (a->nreplicas == 0 || b->nreplicas == 0)
	{
		/* there is only one side */
		cell = a->nreplicas == 0 ? &sb.cell : &sa.cell;
		side = place_values(merge, at, cvg_row_unit_dot(out, unit), cell);
		if (cvg_old_edits_are_brief(cell->edits))
		{
			cvg_note_missing(merge, at);
			side = CVG_SIDE_FOLD;
		}
	}
	else if (has_values(&sa.cell) || has_values(&sb.cell))
	{
		cvg_cell_merge(&sa, &sb, cell);
		side = place_values(merge, at, cvg_row_unit_dot(out, unit), cell);
	}
	else if (sa.cell.edits.len > 0 || sb.cell.edits.len > 0)
	{
		cvg_buf_init(&bytes);
		side = cvg_old_edits_merge(&sa, &sb, merge, at, &bytes);
		cell->edits = cvg_buf_slice(&bytes);
	}
	else
	{
		side = cvg_old_paths_merge(&sa, &sb, merge, at, cell);
		if (side == CVG_SIDE_A)
			cell = &sa.cell;
		else if (side == CVG_SIDE_B)
			cell = &sb.cell;
		cell->npairs = 0;		/* the document is in the row */
	}
	if (at >= 0)
		merge->sides[at] = side;

	/* closing frees that cell, which leaves the other two */
	cvg_row_close_cell(out, unit, cell);
	cvg_cell_free(cell == &sa.cell ? &merged : &sa.cell);
	cvg_cell_free(cell == &sb.cell ? &merged : &sb.cell);
	if (bytes.data != NULL)
		cvg_buf_free(&bytes);
}

/*
 * Cells name replicas by id, and the dots in the caller's parts have been renumbered, so parse both
 * states again.
 */
static CvgStatus
merge_all_cells(CvgSlice state_a, CvgSlice state_b, CvgRowParts *out, CvgRowMerge *merge)
{
	CvgRowParts a;
	CvgRowParts b;
	int			i = 0;
	int			j = 0;

	(void) cvg_row_load(state_a, &a);
	(void) cvg_row_load(state_b, &b);
	while (i < a.ncells || j < b.ncells)
	{
		uint32		unit = i == a.ncells ? b.cells[j].unit :
			j == b.ncells ? a.cells[i].unit : Min(a.cells[i].unit, b.cells[j].unit);

		merge_cell(&a, &b, out, unit, merge);
		i += i < a.ncells && a.cells[i].unit == unit;
		j += j < b.ncells && b.cells[j].unit == unit;
	}
	cvg_row_free(&a);
	cvg_row_free(&b);
	return out->ncells > CVG_MAX_UNITS || merge->too_many ? CVG_E_LIMIT : CVG_OK;
}

CvgStatus
cvg_rowstate_merge_cells(CvgSlice a, CvgSlice b, CvgRowMerge *merge, CvgBuf *out)
{
	CvgRowParts pa;
	CvgRowParts pb;
	CvgRowParts merged;
	CvgSlice	none = {NULL, 0};
	CvgStatus	status = cvg_row_load(a, &pa);
	bool		cells;

	if (status == CVG_OK)
		status = cvg_row_load(b, &pb);
	if (status != CVG_OK)
	{
		cvg_row_free(&pa);
		return status;
	}
	cvg_row_init(&merged);
	cells = pa.ncells > 0 || pb.ncells > 0;
	merge->too_many = false;
	merge->births = choose_tenure(&pa, &pb, &merged);
	merge->order = join_clocks(&pa, &pb, &merged);
	merge->births = choose_birth(&pa, &pb, &merged, merge->births);
	join_units(&pa, &pb, &merged);
	join_ended(&pa, &pb, &merged, merge);
	for (int k = 0, i = 0, j = 0; k < merge->nunits; k++)
	{
		CvgRowDot	da = cvg_row_walk_unit(&pa, &i, merge->units[k]);
		CvgRowDot	db = cvg_row_walk_unit(&pb, &j, merge->units[k]);

		merge->sides[k] = cvg_row_dot_cmp(da, db) >= 0 ? CVG_SIDE_A : CVG_SIDE_B;
	}
	if (cells)
		status = merge_all_cells(merge->births == CVG_BEFORE ? none : a,
								 merge->births == CVG_AFTER ? none : b, &merged, merge);
	if (merged.nreplicas > CVG_MAX_CLOCK || merged.nunits > CVG_MAX_UNITS)
		status = CVG_E_LIMIT;
	else if (status == CVG_OK && merged.nreplicas > 0)
		cvg_row_encode(&merged, out);
	cvg_row_free(&pa);
	cvg_row_free(&pb);
	cvg_row_free(&merged);
	return status;
}

CvgStatus
cvg_rowstate_merge(CvgSlice a, CvgSlice b, CvgBuf *out)
{
	CvgRowMerge merge = {0};
	CvgStatus	status = cvg_rowstate_merge_cells(a, b, &merge, out);

	if (status == CVG_OK && merge.undone != NULL)
		pfree(merge.undone);
	return status;
}
