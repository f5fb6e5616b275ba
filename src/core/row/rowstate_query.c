/*-------------------------------------------------------------------------
 *
 * rowstate_query.c
 *	  Questions about row states, and their text form.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/rowstate.h"

#include "core/base/scan.h"
#include "core/row/rowcell.h"
#include "core/row/share_stamps.h"

/*
 * Is a row gone because it has left for another key?  A later birth is another row's, unless an
 * insert of this tenure has followed a delete: that is how some programs update a row.
 */
static bool
is_elsewhere(const CvgRowParts *parts)
{
	return parts->left != 0 &&
		(parts->birth.stamp <= parts->left ||
		 cvg_row_max_dot(parts, offsetof(CvgRowReplica, e)).stamp > parts->tenure);
}

/* Is a row alive that has been both written and deleted? */
static bool
outlives_deletes(const CvgRowParts *parts, CvgOnDelete policy)
{
	bool		alive = false;

	switch (policy)
	{
		case CVG_ON_DELETE_LWW:
			alive = cvg_row_dot_cmp(cvg_row_max_dot(parts, offsetof(CvgRowReplica, w)),
									cvg_row_max_dot(parts, offsetof(CvgRowReplica, d))) > 0;
			alive &= !is_elsewhere(parts);
			break;
		case CVG_ON_DELETE_UPDATE_WINS:
			for (int i = 0; i < parts->nreplicas; i++)
				alive |= parts->replicas[i].w > parts->replicas[i].o;
			break;
		case CVG_ON_DELETE_DELETE_WINS:
			alive = true;		/* a valid state has a write: its birth */
			for (int i = 0; i < parts->nreplicas; i++)
				alive &= parts->replicas[i].d <= parts->replicas[i].e;
			break;
	}
	return alive;
}

bool
cvg_rowstate_alive(CvgSlice state, CvgOnDelete policy)
{
	CvgRowParts parts;
	bool		alive;

	if (!cvg_rowstate_ever_deleted(state))
		return state.len > 0;	/* every write is later than no delete */
	if (cvg_row_load(state, &parts) != CVG_OK)
		return false;
	alive = outlives_deletes(&parts, policy);
	cvg_row_free(&parts);
	return alive;
}

CvgStamp
cvg_rowstate_tenure(CvgSlice state)
{
	CvgRowParts parts;
	CvgStamp	tenure;

	if (state.len == 0 || !cvg_row_has_tenure(state.data[0]))
		return 0;
	(void) cvg_row_load(state, &parts);
	tenure = parts.tenure;
	cvg_row_free(&parts);
	return tenure;
}

bool
cvg_rowstate_has_left(CvgSlice state)
{
	CvgRowParts parts;
	bool		has_left;

	/* without ends and cells, that is in the last byte */
	if (state.len == 0 || !cvg_row_has_tenure(state.data[0]) ||
		(!(state.data[0] & (ROW_FLAG_ENDS | ROW_FLAG_CELLS)) && state.data[state.len - 1] == 0))
		return false;
	(void) cvg_row_load(state, &parts);
	has_left = parts.left != 0;
	cvg_row_free(&parts);
	return has_left;
}

bool
cvg_rowstate_cancels(CvgSlice merged, CvgSlice side)
{
	if (side.len > 0 && cvg_rowstate_tenure(side) < cvg_rowstate_tenure(merged))
		return true;
	return merged.len > 0 && side.len > 0 && (merged.data[0] & ROW_FLAG_ANEW) != 0 &&
		cvg_dots_cmp(cvg_rowstate_birth(merged), cvg_rowstate_birth(side)) != 0;
}

bool
cvg_rowstate_alive_until(CvgSlice state, CvgOnDelete policy, CvgDot last)
{
	CvgDot		birth = cvg_rowstate_birth(state);
	bool		keeps_birth = birth.stamp <= last.stamp && cvg_slice_eq(birth.replica, last.replica);
	bool		written = false;
	bool		deleted = false;
	bool		alive;
	CvgRowParts parts;

	if (cvg_row_load(state, &parts) != CVG_OK)
		return false;
	for (CvgRowReplica *r = parts.replicas; r < parts.replicas + parts.nreplicas; r++)
	{
		if (r->w > last.stamp && cvg_slice_eq(r->id, last.replica))
			r->w = keeps_birth ? birth.stamp : 0;
		if (r->d > last.stamp && cvg_slice_eq(r->id, last.replica))
		{
			parts.left = parts.left == r->d ? 0 : parts.left;
			r->d = 0;
		}
		written |= r->w != 0;
		deleted |= r->d != 0;
	}
	alive = written && (!deleted || outlives_deletes(&parts, policy));
	cvg_row_free(&parts);
	return alive;
}

bool
cvg_rowstate_deleted_by(CvgSlice state, CvgSlice clock)
{
	CvgRowParts parts;
	bool		found = false;

	if (cvg_row_load(state, &parts) != CVG_OK)
		return false;
	for (const CvgRowReplica *r = parts.replicas; r < parts.replicas + parts.nreplicas; r++)
		found |= r->d > r->e && r->d <= cvg_vclock_get(clock, r->id);
	cvg_row_free(&parts);
	return found;
}

void
cvg_rowstate_clock(CvgSlice state, CvgBuf *out)
{
	CvgRowParts parts;

	cvg_row_load_clock(state, &parts);
	cvg_put_u8(out, CVG_VCLOCK_VERSION);
	cvg_put_varint(out, (uint64) parts.nreplicas);
	for (int i = 0; i < parts.nreplicas; i++)
	{
		cvg_put_slice(out, parts.replicas[i].id);
		cvg_put_varint(out, (uint64) parts.replicas[i].vc);
	}
	cvg_row_free(&parts);
}

static CvgStamp
latest_of(const CvgRowParts *parts, CvgSlice replica)
{
	const CvgRowReplica *rep = cvg_row_replica(parts, replica);

	return rep != NULL ? rep->vc : 0;
}

CvgStamp
cvg_rowstate_latest(CvgSlice state, CvgSlice replica)
{
	CvgRowParts parts;
	CvgStamp	stamp;

	cvg_row_load_clock(state, &parts);
	stamp = latest_of(&parts, replica);
	cvg_row_free(&parts);
	return stamp;
}

/* Both lists are in id order, so one pass is enough. */
bool
cvg_rowstate_covered(CvgSlice state, CvgSlice clock)
{
	CvgRowParts parts;
	CvgClockIter it = cvg_vclock_begin(clock);
	CvgClockEntry entry;
	bool		more = cvg_vclock_next(&it, &entry);
	bool		covered = true;

	cvg_row_load_clock(state, &parts);
	for (int i = 0; i < parts.nreplicas && covered; i++)
	{
		const CvgRowReplica *rep = &parts.replicas[i];

		while (more && cvg_slice_cmp(entry.id, rep->id) < 0)
			more = cvg_vclock_next(&it, &entry);
		covered = more && cvg_slice_eq(entry.id, rep->id) &&
			rep->vc <= entry.value;
	}
	cvg_row_free(&parts);
	return covered;
}

CvgDot
cvg_rowstate_last_dot(CvgSlice state)
{
	CvgRowParts parts;
	CvgDot		dot;

	cvg_row_load_clock(state, &parts);
	dot = cvg_row_public_dot(&parts, cvg_row_max_dot(&parts, offsetof(CvgRowReplica, vc)));
	cvg_row_free(&parts);
	return dot;
}

/* Is the latest write of any replica a passive update? */
static bool
has_passive(CvgSlice state)
{
	return state.len > 0 && (state.data[0] & ROW_FLAG_PASSIVE) != 0;
}

CvgDot
cvg_rowstate_last_write(CvgSlice state)
{
	CvgRowParts parts;
	CvgDot		dot;

	if (!has_passive(state) || cvg_row_load(state, &parts) != CVG_OK)
		return cvg_rowstate_last_dot(state);
	dot = cvg_dot_later(cvg_row_public_dot(&parts, cvg_row_max_dot(&parts, offsetof(CvgRowReplica, w))),
						cvg_row_public_dot(&parts, cvg_row_max_dot(&parts, offsetof(CvgRowReplica, d))));
	cvg_row_free(&parts);
	return dot;
}

bool
cvg_rowstate_adds_only_passive(CvgSlice other, CvgSlice state)
{
	CvgRowParts parts;
	CvgRowParts clock;
	bool		covered = true;

	if (!has_passive(other) || cvg_row_load(other, &parts) != CVG_OK)
		return false;
	cvg_row_load_clock(state, &clock);
	for (const CvgRowReplica *rep = parts.replicas; rep < parts.replicas + parts.nreplicas; rep++)
		covered &= Max(rep->w, rep->d) <= latest_of(&clock, rep->id);
	cvg_row_free(&clock);
	cvg_row_free(&parts);
	return covered;
}

CvgDot
cvg_rowstate_birth(CvgSlice state)
{
	CvgRowParts parts;
	CvgDot		dot;

	cvg_row_load_clock(state, &parts);
	dot = cvg_row_public_dot(&parts, parts.birth);
	cvg_row_free(&parts);
	return dot;
}

bool
cvg_rowstate_born_again(CvgSlice earlier, CvgSlice later)
{
	CvgDot		first = cvg_rowstate_birth(earlier);
	CvgDot		second = cvg_rowstate_birth(later);

	return first.stamp != 0 && first.stamp < second.stamp && cvg_slice_eq(first.replica, second.replica) &&
		!cvg_rowstate_ever_deleted(later);
}

CvgDot
cvg_rowstate_unit_dot(CvgSlice state, uint32 unit)
{
	CvgRowParts parts;
	CvgDot		dot;

	(void) cvg_row_load(state, &parts);
	dot = cvg_row_unit_dot(&parts, unit);
	cvg_row_free(&parts);
	return dot;
}

/* Cells have one encoding, so equal ones have equal bytes. */
bool
cvg_rowstate_same_write(CvgSlice a, CvgSlice b, uint32 unit)
{
	CvgRowParts pa;
	CvgRowParts pb;
	const CvgRowCell *ca;
	const CvgRowCell *cb;
	bool		same;

	(void) cvg_row_load(a, &pa);
	(void) cvg_row_load(b, &pb);
	ca = cvg_row_cell(&pa, unit);
	cb = cvg_row_cell(&pb, unit);
	same = cvg_dots_cmp(cvg_row_unit_dot(&pa, unit), cvg_row_unit_dot(&pb, unit)) == 0 &&
		(ca == NULL || cb == NULL ? ca == cb : cvg_slice_eq(ca->body, cb->body));
	cvg_row_free(&pa);
	cvg_row_free(&pb);
	return same;
}

/* Both lists are in id order, so one pass is enough. */
CvgStamp
cvg_rowstate_written(CvgSlice state, CvgSlice replica, const uint32 *units, int nunits,
					 bool *written)
{
	CvgRowParts parts;
	CvgStamp	stamp;
	int			at = 0;

	memset(written, false, sizeof(bool) * nunits);
	if (cvg_row_load(state, &parts) != CVG_OK)
		return 0;
	stamp = latest_of(&parts, replica);
	for (int i = 0; i < nunits; i++)
	{
		CvgDot		dot = cvg_row_public_dot(&parts, cvg_row_walk_unit(&parts, &at, units[i]));

		written[i] = dot.stamp == stamp && cvg_slice_eq(dot.replica, replica);
	}
	cvg_row_free(&parts);
	return stamp;
}

void
cvg_rowstate_birth_bytes(CvgSlice state, CvgBuf *out)
{
	CvgDot		dot = cvg_rowstate_birth(state);

	cvg_put_slice(out, dot.replica);
	cvg_put_u64(out, (uint64) dot.stamp);
}

CvgSlice
cvg_rowstate_writer(CvgSlice state, CvgSlice origin)
{
	return cvg_rowstate_latest(state, origin) != 0 ? origin : cvg_rowstate_last_dot(state).replica;
}

bool
cvg_rowstate_has_base(CvgSlice here, CvgSlice write, CvgSlice writer, CvgStamp back)
{
	CvgRowParts ph;
	CvgRowParts pw;
	bool		covered = true;

	cvg_row_load_clock(here, &ph);
	cvg_row_load_clock(write, &pw);
	for (int i = 0, j = 0; i < pw.nreplicas && covered; i++)
	{
		const CvgRowReplica *rep = &pw.replicas[i];
		CvgStamp	base = !cvg_slice_eq(rep->id, writer) ? rep->vc : back == 0 ? 0 : rep->vc - back;

		while (j < ph.nreplicas && cvg_slice_cmp(ph.replicas[j].id, rep->id) < 0)
			j++;
		covered = base <= (j < ph.nreplicas && cvg_slice_eq(ph.replicas[j].id, rep->id) ? ph.replicas[j].vc : 0);
	}
	cvg_row_free(&ph);
	cvg_row_free(&pw);
	return covered;
}

/* Values that are over (cvg_row_is_over()) are hidden, unless all of them are. */
static void
view_pairs(const CvgRowParts *parts, const CvgCell *cell, CvgCellView *view)
{
	int			over = 0;

	view->dots = palloc(sizeof(CvgDot) * (cell->npairs + 1));
	view->values = palloc(sizeof(CvgSlice) * (cell->npairs + 1));
	for (int i = 0; i < cell->npairs; i++)
		over += cvg_row_is_over(parts, cell->pairs[i].dot);
	for (int i = 0; i < cell->npairs; i++)
	{
		if (over > 0 && over < cell->npairs && cvg_row_is_over(parts, cell->pairs[i].dot))
			continue;
		view->dots[view->npairs] = cell->pairs[i].dot;
		view->values[view->npairs++] = cell->pairs[i].value;
	}
}

/* A share that is over counts as taken back. */
static void
view_shares(const CvgRowParts *parts, const CvgCell *cell, CvgCellView *view)
{
	view->counted = cell->nshares > 0;
	view->nshares = cell->nshares;
	view->latest_share = -1;
	view->replicas = palloc(sizeof(CvgSlice) * (cell->nshares + 1));
	view->amounts = palloc(sizeof(CvgSlice) * (cell->nshares + 1));
	view->floors = palloc0(sizeof(CvgSlice) * (cell->nshares + 1));
	view->over = palloc(sizeof(bool) * (cell->nshares + 1));
	for (int i = 0; i < cell->nshares; i++)
	{
		const CvgCellShare *share = &cell->shares[i];

		view->replicas[i] = share->id;
		view->amounts[i] = share->amount;
		view->over[i] = cvg_row_is_over(parts, (CvgDot) {share->id, share->last});
		if (view->over[i])
		{
			view->floors[i] = share->amount;
			continue;
		}
		if (share->last != 0 && share->fc >= share->start)
			view->floors[i] = share->floor;
		if (share->last > share->fc &&
			(view->latest_share < 0 || share->last > cell->shares[view->latest_share].last))
			view->latest_share = i;
	}
}

static void
view_cell(const CvgRowParts *parts, uint32 unit, CvgCellView *view)
{
	CvgCell		cell;

	*view = (CvgCellView) {.there = cvg_row_cell(parts, unit) != NULL};
	view->facts.bytes = cvg_row_facts(parts, unit);
	if (view->facts.bytes.len > 0)
		view->facts.written = cvg_row_unit_dot(parts, unit);
	if (!view->there || view->facts.bytes.len > 0)
		return;
	cvg_row_open_cell(parts, unit, &cell);
	view->multi = cell.multi;
	view->nmarks = cell.nmarks;
	view->by_path = cell.by_path;
	view->edits = cell.edits;
	for (int i = 0; i < cell.nmarks; i++)
		view->latest_mark = cvg_dot_later(view->latest_mark, cell.marks[i].dot);
	view_pairs(parts, &cell, view);
	view_shares(parts, &cell, view);
	cvg_cell_free(&cell);
}

bool
cvg_rowstate_cell(CvgSlice state, uint32 unit, CvgCellView *view)
{
	CvgRowParts parts;

	memset(view, 0, sizeof(*view));
	if (!cvg_rowstate_has_cells(state) || cvg_row_load(state, &parts) != CVG_OK)
		return false;
	view_cell(&parts, unit, view);
	cvg_row_free(&parts);
	return view->there;
}

CvgCellView *
cvg_rowstate_cells(CvgSlice state, const uint32 *units, int nunits)
{
	CvgRowParts parts;
	CvgCellView *views;

	if (!cvg_rowstate_has_cells(state) || cvg_row_load(state, &parts) != CVG_OK)
		return NULL;
	views = palloc(sizeof(CvgCellView) * (nunits + 1));
	for (int i = 0; i < nunits; i++)
		view_cell(&parts, units[i], &views[i]);
	cvg_row_free(&parts);
	return views;
}

CvgShareStamps *
cvg_rowstate_share_stamps(CvgSlice state, uint32 unit)
{
	CvgShareStamps *stamps;
	CvgRowParts parts;
	CvgCell		cell;

	(void) cvg_row_load(state, &parts);
	cvg_row_open_cell(&parts, unit, &cell);
	stamps = palloc(sizeof(CvgShareStamps) * (cell.nshares + 1));
	for (int i = 0; i < cell.nshares; i++)
		stamps[i] = (CvgShareStamps) {cell.shares[i].start, cell.shares[i].last};
	cvg_cell_free(&cell);
	cvg_row_free(&parts);
	return stamps;
}

bool
cvg_rowstate_knows_unit(CvgSlice state, CvgSlice other, uint32 unit)
{
	CvgRowParts clock;
	CvgRowParts parts;
	CvgCell		cell;
	bool		knows;

	cvg_row_load_clock(state, &clock);
	(void) cvg_row_load(other, &parts);
	cvg_row_open_cell(&parts, unit, &cell);
	knows = cvg_row_covers(&clock, cvg_row_unit_dot(&parts, unit)) &&
		cvg_row_covers_cell(&clock, &cell);
	if (knows && cell.facts.len > 0)
	{
		CvgBuf		seen = cvg_new_buf();

		cvg_rowstate_clock(state, &seen);
		knows = cvg_fact_cell_covered((CvgStoredCell) {cell.facts, cvg_row_unit_dot(&parts, unit)}, cvg_buf_slice(&seen));
		cvg_buf_free(&seen);
	}
	cvg_cell_free(&cell);
	cvg_row_free(&parts);
	cvg_row_free(&clock);
	return knows;
}

CvgOrder
cvg_rowstate_compare(CvgSlice a, CvgSlice b)
{
	CvgRowParts pa;
	CvgRowParts pb;
	bool		a_more = false;
	bool		b_more = false;
	int			i = 0;
	int			j = 0;

	cvg_row_load_clock(a, &pa);
	cvg_row_load_clock(b, &pb);
	while (i < pa.nreplicas || j < pb.nreplicas)
	{
		int			c = i == pa.nreplicas ? 1 : j == pb.nreplicas ? -1 : cvg_slice_cmp(pa.replicas[i].id, pb.replicas[j].id);

		a_more |= c < 0 || (c == 0 && pa.replicas[i].vc > pb.replicas[j].vc);
		b_more |= c > 0 || (c == 0 && pb.replicas[j].vc > pa.replicas[i].vc);
		i += c <= 0;
		j += c >= 0;
	}
	cvg_row_free(&pa);
	cvg_row_free(&pb);
	return cvg_order_of(a_more, b_more);
}

/* --- text --- */

static void
print_dot(CvgBuf *out, const char *before, CvgDot dot)
{
	cvg_print_string(out, before);
	cvg_print_slice(out, dot.replica);
	cvg_put_u8(out, ':');
	cvg_print_int64(out, dot.stamp);
}

/* Append a label and a stamp, unless that is 0. */
static void
print_stamp(CvgBuf *out, const char *label, CvgStamp stamp)
{
	if (stamp == 0)
		return;
	cvg_print_string(out, label);
	cvg_print_int64(out, stamp);
}

static void
print_clock(CvgBuf *out, const char *label, const CvgRowParts *parts, size_t field)
{
	int			n = 0;

	cvg_print_string(out, label);
	cvg_put_u8(out, '{');
	for (int i = 0; i < parts->nreplicas; i++)
	{
		CvgDot		dot = {parts->replicas[i].id, cvg_row_clock_entry(&parts->replicas[i], field)};

		if (dot.stamp != 0)
			print_dot(out, n++ == 0 ? "" : ",", dot);
	}
	cvg_put_u8(out, '}');
}

/* Only the dots of a cell are shown, since its values are opaque here. */
static void
print_cell(CvgBuf *out, const CvgRowParts *parts, uint32 unit)
{
	static const char *const kinds[] = {"", "below ", "empty "};
	CvgCell		cell;
	char		text[64];

	cvg_row_open_cell(parts, unit, &cell);
	snprintf(text, sizeof(text), " cell %08x%s%s", unit,
			 cell.multi ? " several" : "", cell.by_path ? " by path" : cell.facts.len > 0 ? " facts" : "");
	cvg_print_string(out, text);
	if (cell.whole.stamp != 0)
		print_dot(out, " whole ", cell.whole);
	for (int i = 0; i < cell.nmarks; i++)
	{
		snprintf(text, sizeof(text), "%s%s%08x=", i == 0 ? " paths " : ",",
				 kinds[cell.marks[i].kind], cell.marks[i].id);
		print_dot(out, text, cell.marks[i].dot);
	}
	for (int i = 0; i < cell.npairs; i++)
		print_dot(out, i == 0 ? " values " : ",", cell.pairs[i].dot);
	for (int i = 0; i < cell.nshares; i++)
	{
		print_dot(out, i == 0 ? " counts " : ",", (CvgDot) {cell.shares[i].id, cell.shares[i].last});
		print_stamp(out, " reset ", cell.shares[i].fc);
	}
	cvg_cell_free(&cell);
}

void
cvg_rowstate_print(CvgSlice state, CvgBuf *out)
{
	CvgRowParts parts;
	char		unit[32];

	if (cvg_row_load(state, &parts) != CVG_OK)
	{
		cvg_print_string(out, "(invalid)");
		return;
	}
	print_clock(out, "", &parts, offsetof(CvgRowReplica, vc));
	if (parts.nreplicas > 0)
		print_dot(out, parts.anew ? " birth anew " : " birth ", cvg_row_public_dot(&parts, parts.birth));
	for (int i = 0; i < parts.nunits; i++)
	{
		snprintf(unit, sizeof(unit), "%s %08x=", i == 0 ? " units" : "", parts.units[i].id);
		print_dot(out, unit, cvg_row_public_dot(&parts, parts.units[i].dot));
	}
	if (parts.deleted || has_passive(state))
		print_clock(out, parts.ends ? " ends w " : " w ", &parts, offsetof(CvgRowReplica, w));
	if (parts.deleted)
	{
		print_clock(out, " d ", &parts, offsetof(CvgRowReplica, d));
		print_clock(out, " o ", &parts, offsetof(CvgRowReplica, o));
		print_clock(out, " e ", &parts, offsetof(CvgRowReplica, e));
	}
	print_stamp(out, " tenure ", parts.tenure);
	print_stamp(out, " left ", parts.left);
	for (int i = 0; i < parts.ncells; i++)
		print_cell(out, &parts, parts.cells[i].unit);
	cvg_row_free(&parts);
}

bool
cvg_rowstate_knows(CvgSlice state, CvgSlice other)
{
	CvgBuf		both = cvg_new_buf();
	bool		knows;

	knows = cvg_rowstate_merge(state, other, &both) == CVG_OK &&
		cvg_slice_eq(cvg_buf_slice(&both), state);
	cvg_buf_free(&both);
	return knows;
}
