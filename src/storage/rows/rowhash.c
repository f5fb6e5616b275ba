/*-------------------------------------------------------------------------
 *
 * rowhash.c
 *	  Hashing the rows of a table so that all nodes get the same result.
 *
 * rowhash.h says what is hashed.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/tableam.h"
#include "core/base/backoff.h"
#include "executor/tuptable.h"
#include "node/catalog/replicated.h"
#include "node/sql/giving_way.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"
#include "storage/rows/rowhash.h"
#include "storage/rows/subset_scan.h"
#include "storage/table/relcache.h"
#include "storage/table/relinfo.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/value/typeform.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* How often a scan checks whether somebody is waiting.  A received command waits 200 ms. */
#define LOOK_MS		100
#define LOOK_ROWS	16

/* The state of one call of cvg_rows_hash(). */
typedef struct HashScan
{
	Relation	root;
	Snapshot	snapshot;
	bool		gives_way;		/* fail if a command waits for the table? */
	TimestampTz looked_at;		/* when we last checked for that */
	uint64		rows;			/* number of rows read, if gives_way */
	CvgRowHashFn fn;
	void	   *arg;
	int		   *order;			/* indexes of the columns to hash, sorted by name */
	int			ncolumns;
	CvgRule		rule;			/* of the filter */
} HashScan;

/*
 * Return the indexes of a descriptor's columns sorted by name, without the generated columns, and
 * set *n to their number.
 */
static int *
columns_by_name(const CvgDescriptor *desc, int *n)
{
	int		   *order = palloc(sizeof(int) * Max(desc->ncolumns, 1));
	int			j;

	*n = 0;
	for (int i = 0; i < desc->ncolumns; i++)
	{
		if (desc->columns[i].flags & CVG_COL_GENERATED)
			continue;
		for (j = *n; j > 0 && cvg_slice_cmp(desc->columns[order[j - 1]].name,
											desc->columns[i].name) > 0; j--)
			order[j] = order[j - 1];
		order[j] = i;
		(*n)++;
	}
	return order;
}

/*
 * Sort the attributes of a composite value by name, since nodes may have them in different orders.
 * The value is the last in the buffer, from offset "start"; "form" describes its type (typeform.h).
 */
static void
order_value(CvgBuf *out, size_t start, CvgSlice form)
{
	CvgReader	r = cvg_reader_since(out, start);
	CvgValue	value = cvg_get_value(&r);
	CvgValue	ordered = cvg_form_order_value(form, value);

	if (ordered.bytes.data == value.bytes.data)
		return;
	out->len = start;
	cvg_put_value(out, ordered.kind, ordered.bytes.data, ordered.bytes.len);
}

/* Check now and then whether a command is waiting for us, and raise an ERROR if so. */
static void
give_way(HashScan *h)
{
	if (!h->gives_way || ++h->rows % LOOK_ROWS != 0 ||
		!cvg_has_passed(h->looked_at, GetCurrentTimestamp(), LOOK_MS))
		return;
	h->looked_at = GetCurrentTimestamp();
	if (cvg_is_in_the_way(MyProcPid))
		ereport(ERROR,
				(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
				 errmsg("canceling comparison of table \"%s\" because another command is waiting "
						"for a lock on it",
						RelationGetRelationName(h->root)),
				 errhint("Compare the table again after that command has finished.")));
}

/* Hash one row, unless the filter hides it, and pass the result to the callback. */
static void
hash_row(HashScan *h, CvgRel *rel, TupleTableSlot *slot)
{
	CvgSlice	state = cvg_rel_state_as_of(rel, slot, h->snapshot);
	CvgBuf		key = cvg_new_buf();
	CvgBuf		clock = cvg_new_buf();
	CvgBuf		row = cvg_new_buf();

	if (rel->desc->flags & CVG_DESC_KEYLESS)
		cvg_rowstate_birth_bytes(state, &key);
	else
		cvg_rel_put_key(rel, slot, &key);
	give_way(h);
	if (!cvg_rule_reads(&h->rule, cvg_buf_slice(&key)))
		return;
	cvg_rowstate_clock(state, &clock);
	cvg_put_slice(&row, cvg_buf_slice(&key));
	cvg_put_slice(&row, cvg_buf_slice(&clock));
	for (int i = 0; i < h->ncolumns; i++)
	{
		CvgRelColumn *col = &rel->columns[h->order[i]];
		bool		isnull;
		Datum		value = slot_getattr(slot, col->attnum, &isnull);
		size_t		start = row.len;

		cvg_codec_put(&col->codec, value, isnull, &row);
		if (col->codec.text)
			order_value(&row, start, rel->desc->columns[h->order[i]].type_name);
	}
	h->fn(cvg_buf_slice(&key), XXH3_128bits(row.data, row.len), h->arg);
}

/* Hash the rows of a relation that stores some. */
static void
hash_leaf(HashScan *h, Relation leaf)
{
	CvgRel	   *rel = cvg_rel(leaf);
	TupleTableSlot *slot = table_slot_create(leaf, NULL);
	CvgSubsetScan *scan = cvg_subset_scan_begin(leaf, &h->rule, h->snapshot, InvalidBlockNumber);
	MemoryContext per_row = AllocSetContextCreate(CurrentMemoryContext, "pg_converge hashed row",
												  ALLOCSET_DEFAULT_SIZES);

	while (cvg_subset_scan_next(scan, slot))
	{
		MemoryContext old = MemoryContextSwitchTo(per_row);

		CHECK_FOR_INTERRUPTS();
		hash_row(h, rel, slot);
		MemoryContextSwitchTo(old);
		MemoryContextReset(per_row);
	}
	MemoryContextDelete(per_row);
	cvg_subset_scan_end(scan);
	ExecDropSingleTupleTableSlot(slot);
}

void
cvg_rows_hash(Relation root, Snapshot snapshot, CvgRowFilter filter, bool gives_way,
			  CvgRowHashFn fn, void *arg)
{
	HashScan		h = {root, snapshot, gives_way, GetCurrentTimestamp(), 0, fn, arg};
	List	   *relids = cvg_table_tree(RelationGetRelid(root), AccessShareLock);
	int			nest = cvg_rel_codec_enter(cvg_rel(root));

	Assert(CheckRelationLockedByMe(root, AccessShareLock, true));
	if (gives_way)
		cvg_promise_to_give_way();
	h.order = columns_by_name(cvg_rel(root)->desc, &h.ncolumns);
	foreach_oid(relid, relids)
	{
		Relation	rel = table_open(relid, NoLock);

		if (rel->rd_rel->relkind == RELKIND_RELATION)
		{
			h.rule = cvg_filter_rule(filter, cvg_rel(rel)->desc);
			hash_leaf(&h, rel);
		}
		table_close(rel, NoLock);
	}
	cvg_codec_leave(nest);
}

uint64
cvg_columns_hash(Relation root)
{
	const CvgDescriptor *desc = cvg_rel(root)->desc;
	int			n;
	int		   *order = columns_by_name(desc, &n);
	CvgBuf		buf = cvg_new_buf();

	for (int i = 0; i < n; i++)
	{
		const CvgColumn *column = &desc->columns[order[i]];

		cvg_put_slice(&buf, column->name);
		cvg_put_slice(&buf, cvg_form_order(column->type_name));
	}
	return XXH3_64bits(buf.data, buf.len);
}
