/*-------------------------------------------------------------------------
 *
 * rowstate_write.c
 *	  Local writes to row states.
 *
 * An update or delete of a tombstone is accepted: policy is the caller's, and
 * a row that is dead under one policy is alive under another.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/rowstate.h"

#include "core/row/rowcell.h"

/* Index of the replica; a new one gets an entry without dots. */
static int
enter_replica(CvgRowParts *parts, CvgSlice id)
{
	CvgRowReplica *rep;
	int			at = 0;
	int			c = 1;
	int			i;

	while (at < parts->nreplicas &&
		   (c = cvg_slice_cmp(parts->replicas[at].id, id)) < 0)
		at++;
	if (at < parts->nreplicas && c == 0)
		return at;

	cvg_row_reserve(parts, parts->nreplicas + 1, 0);
	rep = &parts->replicas[at];
	memmove(rep + 1, rep, sizeof(CvgRowReplica) * (parts->nreplicas - at));
	memset(rep, 0, sizeof(CvgRowReplica));
	rep->id = id;
	parts->nreplicas++;
	if (parts->birth.stamp != 0 && parts->birth.replica >= at)
		parts->birth.replica++;
	for (i = 0; i < parts->nunits; i++)
	{
		if (parts->units[i].dot.replica >= at)
			parts->units[i].dot.replica++;
	}
	for (i = 0; i < parts->nended; i++)
	{
		parts->ended[i].dot.replica += parts->ended[i].dot.replica >= at;
		parts->ended[i].birth.replica += parts->ended[i].birth.replica >= at;
	}
	return at;
}

/*
 * What every local write begins with: the old state, and the writer's entry
 * in it.  The row clock is not moved yet.
 */
static CvgStatus
begin_write(CvgSlice old, CvgSlice replica, CvgStamp stamp,
			CvgRowParts *parts, CvgRowDot *dot)
{
	CvgStatus	status;

	if (!cvg_replica_id_valid(replica))
		return CVG_E_BAD_ID;
	status = cvg_row_load(old, parts);
	if (status != CVG_OK)
		return status;
	if (stamp <= cvg_row_max_dot(parts, offsetof(CvgRowReplica, vc)).stamp)
		status = CVG_E_FORBIDDEN;
	else
	{
		dot->stamp = stamp;
		dot->replica = enter_replica(parts, replica);
		if (parts->nreplicas > CVG_MAX_CLOCK)
			status = CVG_E_LIMIT;
	}
	if (status != CVG_OK)
		cvg_row_free(parts);
	return status;
}

static void
end_write(CvgRowParts *parts, CvgBuf *out)
{
	cvg_row_encode(parts, out);
	cvg_row_free(parts);
}

/* Where the unit's value is not in the row, as it is counted on top of. */
static void
set_base(CvgCell *cell, CvgDot dot, CvgSlice value)
{
	cell->npairs = 0;
	if (value.len == 0 || cell->nshares == 0)
		return;
	memset(&cell->pairs[0], 0, sizeof(CvgCellPair));
	cell->pairs[0].dot = dot;
	cell->pairs[0].value = value;
	cell->npairs = 1;
}

static CvgDot
later(CvgDot a, CvgDot b)
{
	return cvg_dot_cmp(a.stamp, a.replica, b.stamp, b.replica) >= 0 ? a : b;
}

/*
 * A new value of a unit: alone, and what was counted is taken back.  seen is
 * the clock before the write.
 */
static void
write_cell(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot,
		   const CvgCellWrite *write)
{
	CvgCell		cell;

	cvg_row_open_cell(parts, write->unit, &cell);
	cvg_cell_drop_paths(&cell);
	cell.multi |= write->multi;
	if (cell.nshares > 0)
		cvg_cell_floor(&cell, seen);
	set_base(&cell, dot, write->value);
	cvg_row_store_cell(parts, write->unit, &cell);
	cvg_cell_free(&cell);
}

/* Contributions of the writer; old_dot is the unit's, of what is in the row; seen as below. */
static void
count_cell(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot, CvgDot old_dot,
		   const CvgCellWrite *write)
{
	CvgCell		cell;
	CvgCellShare *share;
	bool		counted;

	cvg_row_open_cell(parts, write->unit, &cell);
	cvg_cell_drop_paths(&cell);
	counted = cell.nshares > 0;
	share = cvg_cell_share(&cell, dot.replica);
	if (share->last == 0)
		share->start = dot.stamp;
	else if (cvg_row_is_over(seen, (CvgDot) {share->id, share->last}))
	{
		/* it stays so, though the total goes on; never less than a reset that is known elsewhere */
		share->fc = Max(share->fc, share->last);
		share->floor = share->amount;
	}
	share->last = dot.stamp;
	share->amount = write->amount;
	if (!counted && cell.npairs == 0)
		set_base(&cell, old_dot, write->value);
	cvg_row_store_cell(parts, write->unit, &cell);
	cvg_cell_free(&cell);
}

/*
 * Marks of a document, on top of those that the row has.  insert: what follows
 * from the document has the new birth for its dot, and the deletes before it were as good as a write
 * of the whole.
 */
static void
mark_cell(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot, bool insert,
		  const CvgCellWrite *write)
{
	CvgCell		cell;
	CvgMark    *marks;

	cvg_row_open_cell(seen, write->unit, &cell);
	Assert(!cell.multi && cell.nshares == 0);
	marks = palloc(sizeof(CvgMark) * (cell.nmarks + write->nmarks + 1));
	cell.whole = cvg_row_whole_dot(seen, write->unit, &cell);
	if (insert && seen->nended > 0)
		cell.whole = later(cell.whole, cvg_row_public_dot(seen, seen->ended[seen->nended - 1].dot));
	cell.nmarks = cvg_marks_write(cell.marks, cell.nmarks, write->marks, write->nmarks,
								  dot, cvg_row_unit_dot(seen, write->unit), cell.whole, marks);
	if (cell.marks != NULL)
		pfree(cell.marks);
	cell.marks = marks;
	cell.by_path |= insert;
	if (!cell.by_path)
		cell.whole.stamp = 0;
	cvg_row_store_cell(parts, write->unit, &cell);
	cvg_cell_free(&cell);
}

/* A write to a unit that has a cell, or may get one. */
static void
write_any_cell(CvgRowParts *parts, const CvgRowParts *seen, CvgDot dot, bool insert,
			   const CvgCellWrite *write)
{
	if (write->count)
		count_cell(parts, seen, dot, insert ? dot : cvg_row_unit_dot(seen, write->unit), write);
	else if (write->paths)
		mark_cell(parts, seen, dot, insert, write);
	else
		write_cell(parts, seen, dot, write);
}

/* A re-insert: every cell begins anew, over what the tombstone knew. */
static void
renew_cells(CvgRowParts *parts, const CvgRowParts *seen)
{
	int			i = 0;

	while (i < parts->ncells)
	{
		int			before = parts->ncells;
		uint32		unit = parts->cells[i].unit;
		CvgCell		cell;

		cvg_row_open_cell(parts, unit, &cell);
		if (cell.nshares > 0)
			cvg_cell_floor(&cell, seen);
		cvg_cell_drop_paths(&cell);
		cell.npairs = 0;
		cvg_row_store_cell(parts, unit, &cell);
		cvg_cell_free(&cell);
		i += parts->ncells == before;
	}
}

CvgStatus
cvg_rowstate_insert_cells(CvgSlice old, CvgSlice replica, CvgStamp stamp,
						  bool anew, const CvgCellWrite *cells, int ncells, CvgBuf *out)
{
	CvgRowParts parts;
	CvgRowParts seen;
	CvgRowDot	dot;
	CvgStatus	status = begin_write(old, replica, stamp, &parts, &dot);
	CvgDot		own = {replica, stamp};
	int			i;

	if (status != CVG_OK)
		return status;
	/* only cells ask what was seen */
	(void) cvg_row_load(ncells > 0 || parts.ncells > 0 ? old : cvg_slice(NULL, 0), &seen);
	for (i = 0; i < parts.nreplicas; i++)
		parts.replicas[i].e = parts.replicas[i].d;
	parts.replicas[dot.replica].vc = stamp;
	parts.replicas[dot.replica].w = stamp;
	parts.birth = dot;
	parts.anew |= anew && parts.deleted;
	parts.nunits = 0;			/* all of them are older than the birth */
	parts.nended = 0;
	renew_cells(&parts, &seen);
	for (i = 0; i < ncells; i++)
		write_any_cell(&parts, &seen, own, true, &cells[i]);
	cvg_row_free(&seen);
	end_write(&parts, out);
	return CVG_OK;
}

CvgStatus
cvg_rowstate_insert(CvgSlice old, CvgSlice replica, CvgStamp stamp, bool anew, CvgBuf *out)
{
	return cvg_rowstate_insert_cells(old, replica, stamp, anew, NULL, 0, out);
}

/* Documents that were written as a whole have no paths. */
static void
drop_paths(CvgRowParts *parts, const uint32 *units, int nunits)
{
	int			i;

	for (i = 0; i < nunits && parts->ncells > 0; i++)
	{
		CvgCell		cell;
		bool		found;

		(void) cvg_row_find_cell(parts, units[i], &found);
		if (!found)
			continue;
		cvg_row_open_cell(parts, units[i], &cell);
		cvg_cell_drop_paths(&cell);
		cvg_row_store_cell(parts, units[i], &cell);
		cvg_cell_free(&cell);
	}
}

/* The units that an update writes get its dot. */
static CvgStatus
write_units(CvgRowParts *parts, CvgRowDot dot, const uint32 *units, int nunits)
{
	int			i;

	for (i = 0; i < nunits; i++)
	{
		bool		found;
		int			at = cvg_row_find_unit(parts, units[i], &found);

		if (units[i] == 0 || (!found && parts->nunits >= CVG_MAX_UNITS))
			return units[i] == 0 ? CVG_E_FORBIDDEN : CVG_E_LIMIT;
		if (!found)
		{
			/* the caller's remaining units are room enough */
			cvg_row_reserve(parts, 0, parts->nunits + nunits - i);
			memmove(&parts->units[at + 1], &parts->units[at],
					sizeof(CvgRowUnit) * (parts->nunits - at));
			parts->units[at].id = units[i];
			parts->nunits++;
		}
		parts->units[at].dot = dot;
	}
	return CVG_OK;
}

CvgStatus
cvg_rowstate_update_cells(CvgSlice old, CvgSlice replica, CvgStamp stamp,
						  const uint32 *units, int nunits,
						  const CvgCellWrite *cells, int ncells, CvgBuf *out)
{
	CvgRowParts parts;
	CvgRowParts seen;
	CvgRowDot	dot;
	CvgStatus	status;
	CvgDot		own = {replica, stamp};
	int			i;

	if (old.len == 0)
		return CVG_E_FORBIDDEN;
	status = begin_write(old, replica, stamp, &parts, &dot);
	if (status != CVG_OK)
		return status;
	parts.replicas[dot.replica].vc = stamp;
	parts.replicas[dot.replica].w = stamp;
	status = write_units(&parts, dot, units, nunits);
	if (status == CVG_OK)
		drop_paths(&parts, units, nunits);
	if (status == CVG_OK && ncells > 0)
	{
		(void) cvg_row_load(old, &seen);
		for (i = 0; i < ncells; i++)
			write_any_cell(&parts, &seen, own, false, &cells[i]);
		cvg_row_free(&seen);
	}
	if (status == CVG_OK)
		cvg_row_encode(&parts, out);
	cvg_row_free(&parts);
	return status;
}

CvgStatus
cvg_rowstate_update(CvgSlice old, CvgSlice replica, CvgStamp stamp,
					const uint32 *units, int nunits, CvgBuf *out)
{
	return cvg_rowstate_update_cells(old, replica, stamp, units, nunits, NULL, 0, out);
}

/* What it is over for stays so, even if an update that has not seen this delete brings the row back. */
static void
settle_cells(CvgRowParts *parts, const CvgRowParts *seen)
{
	int			i = 0;

	while (i < parts->ncells)
	{
		int			before = parts->ncells;
		uint32		unit = parts->cells[i].unit;
		CvgCell		cell;
		int			n = 0;
		int			k;

		cvg_row_open_cell(parts, unit, &cell);
		for (k = 0; k < cell.nshares; k++)
		{
			CvgCellShare *share = &cell.shares[k];

			if (!cvg_row_is_over(seen, (CvgDot) {share->id, share->last}))
				continue;
			share->fc = Max(share->fc, share->last);
			share->floor = share->amount;
		}
		for (k = 0; k < cell.npairs; k++)
		{
			if (!cvg_row_is_over(seen, cell.pairs[k].dot))
				cell.pairs[n++] = cell.pairs[k];
		}
		if (n > 0 && n < cell.npairs)
		{
			CvgDot		dot = cvg_row_unit_dot(seen, unit);

			/* the only one stands in the row, or is nothing to count on, as in place_values() */
			cell.npairs = n == 1 && (cell.nshares == 0 || cell.pairs[0].value.len == 0) &&
				cvg_dot_cmp(cell.pairs[0].dot.stamp, cell.pairs[0].dot.replica, dot.stamp, dot.replica) == 0 ? 0 : n;
		}
		cvg_row_store_cell(parts, unit, &cell);
		cvg_cell_free(&cell);
		i += parts->ncells == before;
	}
}

/* undone: NULL for one that ends nothing. */
static CvgStatus
delete_row(CvgSlice old, CvgSlice replica, CvgStamp stamp, const CvgSlice *undone, CvgBuf *out)
{
	CvgRowParts parts;
	CvgRowDot	dot;
	CvgStatus	status;
	int			i;

	if (old.len == 0)
		return CVG_E_FORBIDDEN;
	status = begin_write(old, replica, stamp, &parts, &dot);
	if (status != CVG_OK)
		return status;
	if (parts.ends && parts.ncells > 0)
	{
		CvgRowParts seen;

		(void) cvg_row_load(old, &seen);
		settle_cells(&parts, &seen);
		cvg_row_free(&seen);
	}
	for (i = 0; i < parts.nreplicas; i++)
		parts.replicas[i].o = parts.replicas[i].vc;
	parts.replicas[dot.replica].vc = stamp;
	parts.replicas[dot.replica].d = stamp;
	parts.deleted = true;
	if (undone != NULL)
	{
		parts.ends = true;
		cvg_row_add_end(&parts, (CvgRowEnd) {dot, parts.birth, *undone});
	}
	end_write(&parts, out);
	return CVG_OK;
}

CvgStatus
cvg_rowstate_delete(CvgSlice old, CvgSlice replica, CvgStamp stamp, CvgBuf *out)
{
	return delete_row(old, replica, stamp, NULL, out);
}

CvgStatus
cvg_rowstate_end(CvgSlice old, CvgSlice replica, CvgStamp stamp, CvgSlice undone, CvgBuf *out)
{
	return delete_row(old, replica, stamp, &undone, out);
}

static CvgStatus
write_once(const CvgLocalWrite *write, CvgSlice old, CvgSlice replica, CvgStamp stamp, CvgBuf *out)
{
	switch (write->op)
	{
		case CVG_OP_INSERT:
			return cvg_rowstate_insert_cells(old, replica, stamp, write->marked, write->cells, write->ncells, out);
		case CVG_OP_UPDATE:
			return cvg_rowstate_update_cells(old, replica, stamp, write->units, write->nunits, write->cells, write->ncells, out);
		case CVG_OP_DELETE:
			break;
	}
	return delete_row(old, replica, stamp, write->marked ? &write->undone : NULL, out);
}

CvgStatus
cvg_rowstate_write(const CvgLocalWrite *write, CvgSlice old, const CvgStamper *stamper, CvgBuf *out)
{
	size_t		start = out->len;
	CvgStatus	status = write_once(write, old, stamper->replica, stamper->draw(stamper->arg), out);

	if (status != CVG_E_FORBIDDEN)
		return status;
	stamper->observe(stamper->arg, cvg_rowstate_last_dot(old).stamp);
	out->len = start;
	return write_once(write, old, stamper->replica, stamper->draw(stamper->arg), out);
}
