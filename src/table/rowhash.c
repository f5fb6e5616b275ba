/*-------------------------------------------------------------------------
 *
 * rowhash.c
 *	  All rows of a table by a hash that is the same on all nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/table.h"
#include "access/tableam.h"
#include "catalog/pg_inherits.h"
#include "catalog/sql.h"
#include "core/base/backoff.h"
#include "executor/tuptable.h"
#include "table/relcache.h"
#include "table/relinfo.h"
#include "table/relkey.h"
#include "table/relrow.h"
#include "table/rowhash.h"
#include "table/typeform.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/timestamp.h"

/* How often a scan checks whether somebody is waiting for the table. */
#define LOOK_MS		1000
#define LOOK_ROWS	1024

typedef struct Hashing
{
	Relation	root;
	Snapshot	snapshot;
	bool		gives_way;
	TimestampTz looked_at;
	uint64		rows;
	MemoryContext row_mcxt;
	CvgRowHashFn fn;
	void	   *arg;
} Hashing;

/* Column indexes of a descriptor by name, generated ones left out. */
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

/* Rewrite the value at the end of the buffer with its attributes sorted by name. */
static void
order_value(CvgBuf *out, size_t start, CvgSlice form)
{
	CvgReader	r;
	CvgValue	value;
	CvgValue	ordered;

	cvg_reader_init(&r, cvg_slice(out->data + start, out->len - start));
	value = cvg_get_value(&r);
	ordered = cvg_form_order_value(form, value);
	if (ordered.bytes.data == value.bytes.data)
		return;
	out->len = start;
	cvg_put_value(out, ordered.kind, ordered.bytes.data, ordered.bytes.len);
}

/* The portable form of a row; returns its key. */
static CvgSlice
put_row(CvgRel *rel, TupleTableSlot *slot, Snapshot snapshot, const int *order, int n, CvgBuf *out)
{
	CvgSlice	state = cvg_rel_state_as_of(rel, slot, snapshot);
	CvgBuf		key;
	CvgBuf		part;

	cvg_buf_init(&key);
	if (rel->desc->flags & CVG_DESC_KEYLESS)
		cvg_rowstate_birth_bytes(state, &key);
	else
		cvg_rel_put_key(rel, slot, &key);
	cvg_put_slice(out, cvg_buf_slice(&key));
	cvg_buf_init(&part);
	cvg_rowstate_clock(state, &part);
	cvg_put_slice(out, cvg_buf_slice(&part));
	for (int i = 0; i < n; i++)
	{
		CvgRelColumn *col = &rel->columns[order[i]];
		bool		isnull;
		Datum		value = slot_getattr(slot, col->attnum, &isnull);
		size_t		start = out->len;

		cvg_codec_put(&col->codec, value, isnull, out);
		if (col->codec.text)
			order_value(out, start, rel->desc->columns[order[i]].type_name);
	}
	return cvg_buf_slice(&key);
}

/* ERROR if a command waits for the table.  Only ALTER TABLE and the like have to wait for a reader. */
static void
give_way(Hashing *h)
{
	if (!h->gives_way || ++h->rows % LOOK_ROWS != 0 || !cvg_has_passed(h->looked_at, GetCurrentTimestamp(), LOOK_MS))
		return;
	h->looked_at = GetCurrentTimestamp();
	if (cvg_trusted_sql("SELECT FROM pg_catalog.pg_locks l, pg_catalog.pg_partition_tree($1::pg_catalog.regclass) t "
						"WHERE l.locktype OPERATOR(pg_catalog.=) 'relation' AND NOT l.granted "
						"AND l.mode OPERATOR(pg_catalog.=) 'AccessExclusiveLock' "
						"AND l.relation OPERATOR(pg_catalog.=) t.relid "
						"AND l.database OPERATOR(pg_catalog.=) (SELECT d.oid FROM pg_catalog.pg_database d "
						"WHERE d.datname OPERATOR(pg_catalog.=) pg_catalog.current_database())",
						"o", RelationGetRelid(h->root)) > 0)
		ereport(ERROR,
				(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
				 errmsg("the comparison of table \"%s\" gives way to a command that waits for the table",
						RelationGetRelationName(h->root)),
				 errhint("Compare again when it is done.")));
}

static void
hash_leaf(Relation rel, Hashing *h)
{
	CvgRel	   *info = cvg_rel(rel);
	TupleTableSlot *slot = table_slot_create(rel, NULL);
	TableScanDesc rows = cvg_table_beginscan(rel, h->snapshot);
	int			n;
	int		   *order = columns_by_name(info->desc, &n);

	while (table_scan_getnextslot(rows, ForwardScanDirection, slot))
	{
		MemoryContext old = MemoryContextSwitchTo(h->row_mcxt);
		CvgBuf		row;
		CvgSlice	key;

		CHECK_FOR_INTERRUPTS();
		cvg_buf_init(&row);
		key = put_row(info, slot, h->snapshot, order, n, &row);
		h->fn(key, XXH3_128bits(row.data, row.len), h->arg);
		give_way(h);
		MemoryContextSwitchTo(old);
		MemoryContextReset(h->row_mcxt);
	}
	table_endscan(rows);
	ExecDropSingleTupleTableSlot(slot);
}

void
cvg_rows_hash(Relation root, Snapshot snapshot, bool gives_way, CvgRowHashFn fn, void *arg)
{
	Hashing		h = {root, snapshot, gives_way, GetCurrentTimestamp(), 0, NULL, fn, arg};
	List	   *relids = find_all_inheritors(RelationGetRelid(root), AccessShareLock, NULL);
	CvgAsOwner	outer = cvg_as_owner_begin(root->rd_rel->relowner);
	int			nest = cvg_rel_codec_enter(cvg_rel(root));

	h.row_mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge row to hash",
										  ALLOCSET_DEFAULT_SIZES);
	foreach_oid(relid, relids)
	{
		Relation	rel = table_open(relid, NoLock);

		if (rel->rd_rel->relkind == RELKIND_RELATION)
			hash_leaf(rel, &h);
		table_close(rel, NoLock);
	}
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
	MemoryContextDelete(h.row_mcxt);
}

uint64
cvg_columns_hash(Relation root)
{
	const CvgDescriptor *desc = cvg_rel(root)->desc;
	int			n;
	int		   *order = columns_by_name(desc, &n);
	CvgBuf		buf;

	cvg_buf_init(&buf);
	for (int i = 0; i < n; i++)
	{
		const CvgColumn *column = &desc->columns[order[i]];

		cvg_put_slice(&buf, column->name);
		cvg_put_slice(&buf, cvg_form_order(column->type_name));
	}
	return XXH3_64bits(buf.data, buf.len);
}
