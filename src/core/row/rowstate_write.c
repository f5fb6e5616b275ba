/*-------------------------------------------------------------------------
 *
 * rowstate_write.c
 *	  Local writes to row states, and converting a state to a later definition of its table.
 *
 * rowstate.h describes the exported functions, and explains row states.  Each function here decodes
 * a state into CvgRowParts, changes that, and encodes it again.
 *
 * rowstate.h explains the clocks vc, w, d, o and e, and rowcell.h the contents of cells.
 * A write is *over* if it belongs to an earlier row of the same key
 * (cvg_row_is_over()).
 *
 * In the functions below, "parts" is the state that is being changed, "seen" is the state before
 * the write, and "old" is the bytes of that.
 *
 * An update or delete of a tombstone is accepted.  The caller knows the table's policy for deletes,
 * and a row that is dead under one policy is alive under another.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/rowstate.h"

#include "core/row/old_cells.h"
#include "core/row/row_facts.h"

/*
 * Return the index of a replica in the state.  If it is missing, insert an entry without dots, and
 * renumber the dots of the replicas after it.
 */
static int
enter_replica(CvgRowParts *parts, CvgSlice id)
{
	CvgRowReplica *rep;
	int			at = 0;
	int			c = 1;

	while (at < parts->nreplicas &&
		   (c = cvg_slice_cmp(parts->replicas[at].id, id)) < 0)
		at++;
	if (at < parts->nreplicas && c == 0)
		return at;

	cvg_row_reserve(parts, parts->nreplicas + 1, 0);
	rep = &parts->replicas[at];
	memmove(rep + 1, rep, sizeof(CvgRowReplica) * (parts->nreplicas - at));
	*rep = (CvgRowReplica) {.id = id};
	parts->nreplicas++;
	if (parts->birth.stamp != 0 && parts->birth.replica >= at)
		parts->birth.replica++;
	for (int i = 0; i < parts->nunits; i++)
		parts->units[i].dot.replica += parts->units[i].dot.replica >= at;
	for (int i = 0; i < parts->nended; i++)
	{
		parts->ended[i].dot.replica += parts->ended[i].dot.replica >= at;
		parts->ended[i].birth.replica += parts->ended[i].birth.replica >= at;
	}
	return at;
}

/* Decode a unit's cell for a write, and clear what it says about paths. */
static void
open_without_paths(const CvgRowParts *parts, uint32 unit, CvgCell *cell)
{
	cvg_row_open_cell(parts, unit, cell);
	cell->by_path = false;
	cell->whole = CVG_NO_DOT;
	cell->nmarks = 0;
}

/*
 * Replace a cell's values.  A unit with counts stores its written value in the cell, as the base to
 * which they are added.  Otherwise the value is only in the row.
 */
static void
set_base(CvgCell *cell, CvgDot dot, CvgSlice value)
{
	cell->npairs = 0;
	if (value.len > 0 && cell->nshares > 0)
		cell->pairs[cell->npairs++] = (CvgCellPair) {.dot = dot,.value = value};
}

/*
 * If a replica's contributions to a counter are over, take them back for good by raising the floor;
 * its total keeps growing from there.  The floor never falls below a reset that is known elsewhere.
 */
static void
reset_share_if_over(const CvgRowParts *seen, CvgCellShare *share)
{
	if (!cvg_row_is_over(seen, (CvgDot) {share->id, share->last}))
		return;
	share->fc = Max(share->fc, share->last);
	share->floor = share->amount;
}

/*
 * Record a new value in a unit's cell.  It replaces all other values, and takes back what was
 * counted.
 */
static void
write_cell(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot,
		   const CvgCellWrite *write)
{
	CvgCell		cell;

	open_without_paths(parts, write->unit, &cell);
	cell.multi |= write->multi;
	if (!cell.multi && cell.nshares == 0 && (write->facts != NULL || cell.facts.len > 0))
	{
		cvg_cell_free(&cell);
		cvg_row_facts_write(parts, seen, dot, write);
		return;
	}
	if (!cell.multi && cell.nshares == 0 && (write->edit != NULL || cell.edits.len > 0))
	{
		cvg_old_edits_write(parts, seen, dot, write, &cell);
		return;
	}
	cell.facts.len = cell.edits.len = 0;
	for (CvgCellShare *share = cell.shares; share < cell.shares + cell.nshares; share++)
	{
		const CvgRowReplica *rep = cvg_row_replica(seen, share->id);

		/*
		 * Keep the floor of a share without contributions.  An empty floor would replace one that
		 * others still have from before this node removed the row's tombstone.
		 */
		if (share->last == 0 || rep == NULL)
			continue;
		share->fc = rep->vc;
		share->floor = share->amount;
	}
	set_base(&cell, dot, write->value);
	cvg_row_close_cell(parts, write->unit, &cell);
}

/*
 * Record the writer's new total in a counter's cell.  old_dot is the dot of the value that the row
 * has, which becomes the base if this is the first count.
 */
static void
count_cell(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot, CvgDot old_dot,
		   const CvgCellWrite *write)
{
	CvgCell		cell;
	CvgCellShare *share;
	bool		counted;

	open_without_paths(parts, write->unit, &cell);
	cell.facts.len = cell.edits.len = 0;
	counted = cell.nshares > 0;
	share = cell.shares;
	while (share < cell.shares + cell.nshares && cvg_slice_cmp(share->id, dot.replica) < 0)
		share++;
	if (share == cell.shares + cell.nshares || !cvg_slice_eq(share->id, dot.replica))
	{
		memmove(share + 1, share, sizeof(CvgCellShare) * (cell.shares + cell.nshares++ - share));
		*share = (CvgCellShare) {.id = dot.replica};
	}
	if (share->last == 0)
		share->start = dot.stamp;
	else
		reset_share_if_over(seen, share);
	share->last = dot.stamp;
	share->amount = write->amount;
	if (!counted && cell.npairs == 0)
		set_base(&cell, old_dot, write->value);
	cvg_row_close_cell(parts, write->unit, &cell);
}

/* Record the parts of an insert or update that go into cells. */
static void
write_cells(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot, const CvgLocalWrite *write)
{
	bool		insert = write->op == CVG_OP_INSERT;

	Assert(write->op != CVG_OP_DELETE);
	for (int i = 0; i < write->ncells; i++)
	{
		const CvgCellWrite *cell = &write->cells[i];

		if (cell->count)
			count_cell(parts, seen, dot, insert ? dot : cvg_row_unit_dot(seen, cell->unit), cell);
		else
			write_cell(parts, seen, dot, cell);
	}
}

/*
 * Begin a new tenure in the state of a deleted row.  Nothing of the old one may stay: another
 * insert over the same delete may have seen other writes to the old row, and will be merged.
 */
static void
vacate(CvgRowParts *parts)
{
	for (int i = 0; i < parts->nreplicas; i++)
		parts->replicas[i].e = parts->replicas[i].d;
	parts->tenure = cvg_row_max_dot(parts, offsetof(CvgRowReplica, d)).stamp;
	parts->left = 0;
	parts->anew = parts->ends = false;
	parts->nunits = parts->nended = 0;
	while (parts->ncells > 0)
		cvg_row_set_cell(parts, parts->cells[parts->ncells - 1].unit, NULL);
}

bool
cvg_rowstate_vacate(CvgSlice tombstone, CvgBuf *out)
{
	CvgRowParts parts;

	if (cvg_row_vacate_sole(tombstone, out))
		return true;
	if ((cvg_rowstate_alive(tombstone, CVG_ON_DELETE_LWW) && !cvg_rowstate_has_left(tombstone)) ||
		cvg_row_parse(tombstone, &parts, NULL) != CVG_OK)
		return false;
	vacate(&parts);
	cvg_row_encode(&parts, out);
	cvg_row_free(&parts);
	return true;
}

/*
 * Apply an insert with this dot to the state, which is empty or that of a tombstone.  The caller
 * advances the row clock.
 */
static void
insert_row(CvgRowParts *parts, CvgRowDot dot, const CvgLocalWrite *write, CvgSlice old)
{
	CvgRowParts seen;

	if (parts->left != 0)
		vacate(parts);

	/* the insert has observed all deletes so far */
	for (int i = 0; i < parts->nreplicas; i++)
		parts->replicas[i].e = parts->replicas[i].d;
	parts->replicas[dot.replica].w = dot.stamp;
	parts->birth = dot;
	parts->anew |= write->marked && parts->deleted;
	parts->nunits = 0;			/* all of them are older than the birth */
	parts->nended = 0;
	if (write->ncells == 0 && parts->ncells == 0)
		return;

	/* the tombstone's cells start afresh; go backwards, since that may remove them */
	(void) cvg_row_load(old, &seen);
	for (int i = parts->ncells - 1; i >= 0; i--)
		write_cell(parts, &seen, CVG_NO_DOT, &(CvgCellWrite) {.unit = parts->cells[i].unit});
	write_cells(parts, &seen, cvg_row_public_dot(parts, dot), write);
	cvg_row_free(&seen);
}

/*
 * Apply an update with this dot to the state.  The caller advances the row clock.  Returns
 * CVG_E_FORBIDDEN for the unit 0, and CVG_E_LIMIT for too many units.
 */
static CvgStatus
update_row(CvgRowParts *parts, CvgRowDot dot, const CvgLocalWrite *write, CvgSlice old)
{
	CvgRowParts seen;

	Assert(!write->marked || (write->nunits == 0 && write->ncells == 0));
	if (!write->marked)
		parts->replicas[dot.replica].w = dot.stamp;
	Assert(write->nmarks <= write->nunits);
	for (int i = 0; i < write->nmarks; i++)
		cvg_row_enter_unit(parts, write->marks[i], write->nmarks - i)->dot = dot;
	for (int i = 0; i < write->nunits; i++)
	{
		uint32		unit = write->units[i];
		CvgCell		cell;

		if (unit == 0)
			return CVG_E_FORBIDDEN;
		cvg_row_enter_unit(parts, unit, write->nunits - i)->dot = dot;
		if (parts->nunits > CVG_MAX_UNITS)
			return CVG_E_LIMIT;
		if (parts->ncells == 0 || cvg_row_cell(parts, unit) == NULL ||
			cvg_row_facts(parts, unit).len > 0)
			continue;

		/* a document that is written as a whole has no paths */
		open_without_paths(parts, unit, &cell);
		cvg_row_close_cell(parts, unit, &cell);
	}
	if (write->ncells > 0)
	{
		(void) cvg_row_load(old, &seen);
		write_cells(parts, &seen, cvg_row_public_dot(parts, dot), write);
		cvg_row_free(&seen);
	}
	return CVG_OK;
}

/*
 * Before a delete, remove the values and counts that are over from a unit's cell.  They must stay
 * removed even if an update that has not seen this delete brings the row back.
 */
static void
drop_over_writes(CvgRowParts *parts, const CvgRowParts *seen, uint32 unit)
{
	CvgCell		cell;
	int			n = 0;

	cvg_row_open_cell(parts, unit, &cell);
	for (int i = 0; i < cell.nshares; i++)
		reset_share_if_over(seen, &cell.shares[i]);
	for (int i = 0; i < cell.npairs; i++)
	{
		if (!cvg_row_is_over(seen, cell.pairs[i].dot))
			cell.pairs[n++] = cell.pairs[i];
	}
	if (n > 0 && n < cell.npairs)
	{
		/*
		 * A single value with the unit's own dot is not stored in the cell, unless it is the base
		 * of counts: it is in the row.  place_values() does the same in a merge.
		 */
		cell.npairs = n == 1 && (cell.nshares == 0 || cell.pairs[0].value.len == 0) &&
			cvg_dots_cmp(cell.pairs[0].dot, cvg_row_unit_dot(seen, unit)) == 0 ? 0 : n;
	}
	cvg_row_close_cell(parts, unit, &cell);
}

/* Apply a delete with this dot to the state.  The caller advances the row clock. */
static void
delete_row(CvgRowParts *parts, CvgRowDot dot, const CvgLocalWrite *write, CvgSlice old)
{
	if (parts->ends && parts->ncells > 0)
	{
		CvgRowParts seen;

		(void) cvg_row_load(old, &seen);
		for (int i = parts->ncells - 1; i >= 0; i--)
			drop_over_writes(parts, &seen, parts->cells[i].unit);
		cvg_row_free(&seen);
	}

	/* the delete has observed all writes so far */
	for (int i = 0; i < parts->nreplicas; i++)
		parts->replicas[i].o = parts->replicas[i].vc;
	parts->replicas[dot.replica].d = dot.stamp;
	parts->deleted = true;
	if (write->leaves)
		parts->left = dot.stamp;

	/* a marked delete ends the row: a concurrent insert inherits nothing that the delete saw */
	if (write->marked)
	{
		parts->ends = true;
		cvg_row_add_end(parts, (CvgRowEnd) {dot, parts->birth, write->undone});
	}
}

CvgStatus
cvg_rowstate_write_at(const CvgLocalWrite *write, CvgSlice old, CvgSlice replica, CvgStamp stamp,
					  CvgBuf *out)
{
	CvgRowParts parts;
	CvgRowDot	dot = {.stamp = stamp};
	CvgStatus	status;

	if (old.len == 0 && write->op != CVG_OP_INSERT)
		return CVG_E_FORBIDDEN;
	if (!cvg_replica_id_valid(replica))
		return CVG_E_BAD_ID;
	status = cvg_row_load(old, &parts);
	if (status != CVG_OK)
		return status;
	dot.replica = enter_replica(&parts, replica);
	if (stamp <= cvg_row_max_dot(&parts, offsetof(CvgRowReplica, vc)).stamp)
		status = CVG_E_FORBIDDEN;
	else if (parts.nreplicas > CVG_MAX_CLOCK)
		status = CVG_E_LIMIT;
	else if (write->op == CVG_OP_INSERT)
		insert_row(&parts, dot, write, old);
	else if (write->op == CVG_OP_UPDATE)
		status = update_row(&parts, dot, write, old);
	else
		delete_row(&parts, dot, write, old);
	if (status == CVG_OK)
	{
		parts.replicas[dot.replica].vc = stamp;
		cvg_row_encode(&parts, out);
	}
	cvg_row_free(&parts);
	return status;
}

CvgStatus
cvg_rowstate_insert(CvgSlice old, CvgSlice replica, CvgStamp stamp, bool anew, CvgBuf *out)
{
	return cvg_rowstate_write_at(&(CvgLocalWrite) {.op = CVG_OP_INSERT,.marked = anew}, old,
								 replica, stamp, out);
}

CvgStatus
cvg_rowstate_write(const CvgLocalWrite *write, CvgSlice old, const CvgStamper *stamper, CvgBuf *out)
{
	CvgStamp	stamp = stamper->draw(stamper->arg);
	CvgStatus	status;

	/* a fast path with the same result, for a row that only this replica has written */
	if (write->op != CVG_OP_UPDATE && !write->marked && !write->leaves && write->ncells == 0 &&
		cvg_row_write_sole(write->op == CVG_OP_INSERT, old, stamper->replica, stamp, out))
		return CVG_OK;
	status = cvg_rowstate_write_at(write, old, stamper->replica, stamp, out);
	if (status != CVG_E_FORBIDDEN)
		return status;

	/* the state may be ahead of our clock: catch up, and try again with a later timestamp */
	stamper->observe(stamper->arg, cvg_rowstate_last_dot(old).stamp);
	return cvg_rowstate_write_at(write, old, stamper->replica, stamper->draw(stamper->arg), out);
}

/* --- converting a state --- */

/* Does the state have a dot or cell that this move applies to? */
static bool
move_applies(const CvgRowParts *parts, const CvgUnitMove *move)
{
	return (cvg_row_unit(parts, move->from) != NULL || cvg_row_cell(parts, move->from) != NULL) &&
		(move->before == 0 || cvg_row_unit_dot(parts, move->from).stamp < move->before);
}

/* Remove a unit's own dot and its cell from the state. */
static void
remove_unit(CvgRowParts *parts, uint32 id)
{
	CvgRowUnit *unit = cvg_row_unit(parts, id);

	if (unit != NULL)
	{
		parts->nunits--;
		memmove(unit, unit + 1, sizeof(CvgRowUnit) * (parts->units + parts->nunits - unit));
	}
	cvg_row_set_cell(parts, id, NULL);
}

/*
 * Copy a unit from the state "old" to the move's target in "parts": its dot unless the target has a
 * later one, and its cell unless the target has one.
 */
static void
copy_moved_unit(CvgRowParts *parts, const CvgRowParts *old, const CvgUnitMove *move)
{
	const CvgRowUnit *from = cvg_row_unit(old, move->from);
	const CvgRowCell *cell = cvg_row_cell(old, move->from);
	CvgRowUnit *to = from != NULL ? cvg_row_enter_unit(parts, move->to, 1) : NULL;
	CvgBuf		body;

	Assert(move->to != 0);
	if (to != NULL && cvg_row_dot_cmp(to->dot, from->dot) < 0)
		to->dot = from->dot;
	if (cell == NULL || cvg_row_cell(parts, move->to) != NULL)
		return;
	cvg_buf_init(&body);
	cvg_put_bytes(&body, cell->body.data, cell->body.len);
	cvg_row_set_cell(parts, move->to, &body);
}

/*
 * Append a state with some of its units moved to other ids; rowstate.h has the arguments.
 *
 * Units are named after columns.  When a column is renamed, or joins a column group, a state still
 * has it under the former name.  All moves start from the state as it was, so columns may have
 * exchanged their names.  The clocks are left alone, so a state compares equal to its conversion.
 * Where two dots arrive at one unit the larger is kept, so it does not matter whether states are
 * merged before or after the conversion.
 */
CvgStatus
cvg_rowstate_move_units(CvgSlice state, const CvgUnitMove *moves, int n,
						bool *moved, CvgBuf *out)
{
	CvgRowParts old;
	CvgRowParts parts;
	CvgStatus	status = cvg_row_load(state, &old);

	*moved = false;
	if (status != CVG_OK)
		return status;
	for (int i = 0; i < n; i++)
		*moved |= move_applies(&old, &moves[i]);
	if (*moved)
	{
		(void) cvg_row_load(state, &parts);
		for (int i = 0; i < n; i++)
		{
			if (move_applies(&old, &moves[i]))
				remove_unit(&parts, moves[i].from);
		}
		for (int i = 0; i < n; i++)
		{
			if (moves[i].to != 0 && move_applies(&old, &moves[i]))
				copy_moved_unit(&parts, &old, &moves[i]);
		}
		cvg_row_encode(&parts, out);
		cvg_row_free(&parts);
	}
	cvg_row_free(&old);
	return CVG_OK;
}

CvgStatus
cvg_rowstate_shift_birth(CvgSlice state, uint64 hash, CvgBuf *out)
{
	CvgRowParts parts;
	CvgStatus	status = cvg_row_parse(state, &parts, NULL);

	if (status != CVG_OK)
		return status;
	if (parts.birth.stamp <= CVG_MAX_BIRTH_SHIFT)
		status = CVG_E_FORBIDDEN;
	else
	{
		parts.birth.stamp -= 1 + (CvgStamp) (hash % CVG_MAX_BIRTH_SHIFT);
		cvg_row_encode(&parts, out);
	}
	cvg_row_free(&parts);
	return status;
}

void
cvg_rowstate_bare(CvgSlice state, CvgBuf *out)
{
	CvgRowParts parts;

	if (cvg_row_parse(state, &parts, NULL) != CVG_OK)
		return;
	parts.ends |= parts.ncells > 0 && parts.deleted;
	parts.nended = 0;
	while (parts.ncells > 0)
		cvg_row_set_cell(&parts, parts.cells[parts.ncells - 1].unit, NULL);
	cvg_row_encode(&parts, out);
	cvg_row_free(&parts);
}

bool
cvg_rowstate_is_bare(CvgSlice state)
{
	CvgRowParts parts;
	bool		is_bare;

	if (state.len == 0 || !(state.data[0] & ROW_FLAG_ENDS) ||
		cvg_row_parse(state, &parts, NULL) != CVG_OK)
		return false;

	/* otherwise a delete that ends the row is listed until a row is born after it */
	is_bare = parts.nended == 0 && parts.ncells == 0 &&
		cvg_row_dot_cmp(cvg_row_max_dot(&parts, offsetof(CvgRowReplica, d)), parts.birth) > 0;
	cvg_row_free(&parts);
	return is_bare;
}
