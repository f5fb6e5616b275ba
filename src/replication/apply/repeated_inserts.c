/*-------------------------------------------------------------------------
 *
 * repeated_inserts.c
 *	  Recognizing, in a resync, the rows of a migration that two nodes have both run.
 *
 * repeated_inserts.h says why.  A resync adds each such migration as it gets to its commands, and
 * apply_dispatch.c then asks about each row.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/row/rowstate.h"
#include "core/schema/tables.h"
#include "node/catalog/history.h"
#include "replication/apply/repeated_inserts.h"
#include "storage/log/xactlog.h"
#include "utils/lsyscache.h"

/*
 * The rows of a table that one node, named by its replica id, has inserted between two timestamps,
 * both included.
 */
typedef struct InsertRange
{
	Oid			relid;
	CvgSlice	origin;
	CvgStamp	first;
	CvgStamp	last;
} InsertRange;

/* Add a copy of a range. */
static void
add_range(CvgRepeatedInserts *repeated, InsertRange range)
{
	MemoryContext old = MemoryContextSwitchTo(repeated->mcxt);

	range.origin = cvg_slice_copy(range.origin);
	repeated->ranges = lappend(repeated->ranges,
							   memcpy(palloc(sizeof(range)), &range, sizeof(range)));
	MemoryContextSwitchTo(old);
}

void
cvg_repeated_inserts_add(CvgRepeatedInserts *repeated, CvgSlice origin, List *inserted)
{
	foreach_ptr(CvgInsertedRows, rows, inserted)
	{
		/* the table may have been renamed since; the number tells tables of one name apart */
		Oid			relid = cvg_history_oid(cvg_slice_cstring(rows->schema),
											cvg_numbered_name(cvg_slice_cstring(rows->table),
															  rows->number));

		add_range(repeated, (InsertRange) {relid, origin, rows->first, rows->last});
	}
}

bool
cvg_is_repeated_insert(const CvgRepeatedInserts *repeated, Oid relid, CvgSlice state)
{
	foreach_ptr(InsertRange, range, repeated->ranges)
	{
		CvgDot		birth;

		if (range->relid != relid)
			continue;

		/* the replica id and timestamp of the row's insert */
		birth = cvg_rowstate_birth(state);
		if (cvg_slice_eq(birth.replica, range->origin) && birth.stamp >= range->first &&
			birth.stamp <= range->last)
			return true;
	}
	return false;
}

void
cvg_repeated_inserts_encode(const CvgRepeatedInserts *repeated, CvgBuf *out)
{
	foreach_ptr(InsertRange, range, repeated->ranges)
	{
		if (get_rel_name(range->relid) == NULL)
			continue;
		cvg_put_u32(out, range->relid);
		cvg_put_slice(out, range->origin);
		cvg_put_varint(out, range->first);
		cvg_put_varint(out, range->last);
	}
}

void
cvg_repeated_inserts_decode(CvgRepeatedInserts *repeated, CvgReader *r)
{
	while (cvg_reader_has_more(r))
	{
		InsertRange range = {cvg_get_u32(r)};

		range.origin = cvg_get_slice(r, r->len);
		range.first = cvg_get_int64(r);
		range.last = cvg_get_int64(r);
		add_range(repeated, range);
	}
}
