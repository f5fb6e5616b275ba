/*-------------------------------------------------------------------------
 *
 * rowstate_parts.c
 *	  A decoded row state: its memory, and finding and changing its entries.
 *
 * rowstate_parts.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/rowstate_parts.h"

void
cvg_row_init(CvgRowParts *parts)
{
	memset(parts, 0, offsetof(CvgRowParts, replicas));
	parts->max_replicas = CVG_ROW_INLINE_REPLICAS;
	parts->max_units = CVG_ROW_INLINE_UNITS;
	parts->replicas = parts->inline_replicas;
	parts->units = parts->inline_units;
}

void
cvg_row_free(CvgRowParts *parts)
{
	if (parts->replicas != parts->inline_replicas)
		pfree(parts->replicas);
	if (parts->units != parts->inline_units)
		pfree(parts->units);
	for (int i = 0; i < parts->ncells; i++)
	{
		if (parts->cells[i].owned != NULL)
			pfree(parts->cells[i].owned);
	}
	if (parts->cells != NULL)
		pfree(parts->cells);
	if (parts->ended != NULL)
		pfree(parts->ended);
	cvg_row_init(parts);
}

/*
 * Return an array enlarged to "size" bytes.  If it is still the inline one, copy its "used" bytes
 * to palloc'ed memory.
 */
static void *
widen(void *array, void *inline_array, size_t used, size_t size)
{
	Assert(used <= size);
	return array == inline_array ? memcpy(palloc(size), array, used) : repalloc(array, size);
}

void
cvg_row_reserve(CvgRowParts *parts, int nreplicas, int nunits)
{
	if (nreplicas > parts->max_replicas)
	{
		parts->replicas = widen(parts->replicas, parts->inline_replicas,
								sizeof(CvgRowReplica) * parts->nreplicas,
								sizeof(CvgRowReplica) * nreplicas);
		parts->max_replicas = nreplicas;
	}
	if (nunits > parts->max_units)
	{
		parts->units = widen(parts->units, parts->inline_units,
							 sizeof(CvgRowUnit) * parts->nunits, sizeof(CvgRowUnit) * nunits);
		parts->max_units = nunits;
	}
}

/* Return an array resized to "size" bytes, allocating it if it is NULL. */
static void *
resize(void *array, size_t size)
{
	return array == NULL ? palloc(size) : repalloc(array, size);
}

/* Return the index of a unit's cell, or the index at which to insert it. */
static int
cell_index(const CvgRowParts *parts, uint32 unit)
{
	int			at = 0;

	while (at < parts->ncells && parts->cells[at].unit < unit)
		at++;
	return at;
}

const CvgRowCell *
cvg_row_cell(const CvgRowParts *parts, uint32 unit)
{
	int			at = cell_index(parts, unit);

	return at < parts->ncells && parts->cells[at].unit == unit ? &parts->cells[at] : NULL;
}

void
cvg_row_set_cell(CvgRowParts *parts, uint32 unit, CvgBuf *body)
{
	int			at = cell_index(parts, unit);
	bool		found = at < parts->ncells && parts->cells[at].unit == unit;

	if (found && parts->cells[at].owned != NULL)
		pfree(parts->cells[at].owned);
	if (found && body == NULL)
		memmove(&parts->cells[at], &parts->cells[at + 1],
				sizeof(CvgRowCell) * (--parts->ncells - at));
	if (body == NULL)
		return;
	if (!found)
	{
		parts->cells = resize(parts->cells, sizeof(CvgRowCell) * (parts->ncells + 1));
		memmove(&parts->cells[at + 1], &parts->cells[at],
				sizeof(CvgRowCell) * (parts->ncells++ - at));
	}
	parts->cells[at] = (CvgRowCell) {unit, cvg_buf_slice(body), body->data};
}

/* Return the index of a unit, or the index at which to insert it. */
static inline int
unit_index(const CvgRowParts *parts, uint32 id)
{
	int			low = 0;
	int			high = parts->nunits;

	while (low < high)
	{
		int			mid = (low + high) / 2;

		if (parts->units[mid].id < id)
			low = mid + 1;
		else
			high = mid;
	}
	return low;
}

CvgRowUnit *
cvg_row_unit(const CvgRowParts *parts, uint32 id)
{
	int			at = unit_index(parts, id);

	return at < parts->nunits && parts->units[at].id == id ? &parts->units[at] : NULL;
}

CvgRowUnit *
cvg_row_enter_unit(CvgRowParts *parts, uint32 id, int room)
{
	int			at = unit_index(parts, id);

	Assert(room > 0);
	if (at == parts->nunits || parts->units[at].id != id)
	{
		cvg_row_reserve(parts, 0, parts->nunits + room);
		memmove(&parts->units[at + 1], &parts->units[at],
				sizeof(CvgRowUnit) * (parts->nunits++ - at));
		parts->units[at] = (CvgRowUnit) {.id = id};
	}
	return &parts->units[at];
}

const CvgRowReplica *
cvg_row_replica(const CvgRowParts *parts, CvgSlice id)
{
	for (int i = 0; i < parts->nreplicas; i++)
	{
		if (cvg_slice_eq(parts->replicas[i].id, id))
			return &parts->replicas[i];
	}
	return NULL;
}

bool
cvg_row_covers(const CvgRowParts *parts, CvgDot dot)
{
	const CvgRowReplica *rep = cvg_row_replica(parts, dot.replica);

	return rep != NULL && dot.stamp <= rep->vc;
}

bool
cvg_row_is_over(const CvgRowParts *parts, CvgDot dot)
{
	const CvgRowReplica *rep = parts->ends ? cvg_row_replica(parts, dot.replica) : NULL;

	return rep != NULL && dot.stamp <= rep->o &&
		parts->birth.stamp > parts->replicas[parts->birth.replica].o;
}

void
cvg_row_add_end(CvgRowParts *parts, CvgRowEnd end)
{
	parts->ended = resize(parts->ended, sizeof(CvgRowEnd) * (parts->nended + 1));
	parts->ended[parts->nended++] = end;
}

CvgDot
cvg_row_public_dot(const CvgRowParts *parts, CvgRowDot dot)
{
	return dot.stamp != 0 ? (CvgDot) {parts->replicas[dot.replica].id, dot.stamp} : CVG_NO_DOT;
}

CvgDot
cvg_row_unit_dot(const CvgRowParts *parts, uint32 unit)
{
	const CvgRowUnit *own = cvg_row_unit(parts, unit);

	return cvg_row_public_dot(parts, own != NULL ? own->dot : parts->birth);
}

CvgRowDot
cvg_row_max_dot(const CvgRowParts *parts, size_t field)
{
	CvgRowDot	max = {0, 0};

	for (int i = 0; i < parts->nreplicas; i++)
	{
		CvgStamp	stamp = cvg_row_clock_entry(&parts->replicas[i], field);

		/* ids ascend: of equal stamps the last one is the largest dot */
		if (stamp != 0 && stamp >= max.stamp)
			max = (CvgRowDot) {stamp, i};
	}
	return max;
}
