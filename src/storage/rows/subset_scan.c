/*-------------------------------------------------------------------------
 *
 * subset_scan.c
 *	  Scanning the rows of one relation that may be in a branch's subset.
 *
 * Like a bitmap scan, this first collects the TIDs from the index, and then reads their pages in
 * order.  The index is locked only for the first part.  A TID that VACUUM frees meanwhile can only
 * go to a row that the snapshot does not see.
 *
 * The whole relation is read instead if that is about as cheap, or if the TIDs would need more than
 * maintenance_work_mem.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/heapam.h"
#include "access/tableam.h"
#include "catalog/pg_am.h"
#include "lib/qunique.h"
#include "mb/pg_wchar.h"
#include "node/backend/varlena.h"
#include "pgstat.h"
#include "port/pg_bswap.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/rows/subset_scan.h"
#include "storage/table/relcache.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/typcache.h"

/* So many searches of an index cost about as much as testing the rows of one page. */
#define SEARCHES_PER_PAGE	8

struct CvgSubsetScan
{
	Relation	rel;
	Snapshot	snapshot;
	TableScanDesc all;			/* NULL if the TIDs are read */

	/* what the index has, sorted.  Each is the root of a HOT chain. */
	ItemPointer roots;
	size_t		nroots;
	size_t		next_root;
	IndexFetchTableData *fetch;

	/* the visible rows of the current page, sorted */
	ItemPointerData rows[MaxHeapTuplesPerPage];
	int			nrows;
	int			next_row;
};

/* The collection of TIDs from an index. */
typedef struct Collector
{
	CvgSubsetScan *scan;
	Relation	index;
	IndexScanDesc search;
	Oid			type;			/* of the values that are searched for */
	BlockNumber first;
	size_t		room;			/* in scan->roots */
	size_t		max_roots;
	int64		searches_left;
	MemoryContext scratch;
} Collector;

/* ----------------------------------------------------------------
 *		Collecting TIDs
 * ----------------------------------------------------------------
 */

/* Does an index have all rows for any snapshot, in the plain order of this column? */
static bool
is_ordered_by(Relation index, Form_pg_attribute att, Oid type)
{
	return index->rd_rel->relam == BTREE_AM_OID && index->rd_index->indisvalid &&
		!index->rd_index->indcheckxmin && index->rd_index->indkey.values[0] == att->attnum &&
		heap_attisnull(index->rd_indextuple, Anum_pg_index_indpred, NULL) &&
		(index->rd_indoption[0] & INDOPTION_DESC) == 0 &&
		index->rd_indcollation[0] == att->attcollation &&
		index->rd_opfamily[0] == lookup_type_cache(type, TYPECACHE_BTREE_OPFAMILY)->btree_opf;
}

/* Open such an index of a relation, or return NULL.  This waits for no lock. */
static Relation
open_index(Relation rel, AttrNumber attnum, Oid type)
{
	foreach_oid(id, RelationGetIndexList(rel))
	{
		Relation	index;

		if (!ConditionalLockRelationOid(id, AccessShareLock))
			continue;
		index = try_relation_open(id, NoLock);
		if (index != NULL &&
			is_ordered_by(index, TupleDescAttr(RelationGetDescr(rel), attnum - 1), type))
			return index;
		if (index != NULL)
			relation_close(index, NoLock);
		UnlockRelationOid(id, AccessShareLock);
	}
	return NULL;
}

/* Begin a search for the entries that compare with a value in this way. */
static void
search(Collector *c, StrategyNumber strategy, Datum value)
{
	ScanKeyData key;
	Oid			operator = get_opfamily_member(c->index->rd_opfamily[0], c->index->rd_opcintype[0],
											   c->type, strategy);

	CHECK_FOR_INTERRUPTS();
	ScanKeyEntryInitialize(&key, 0, 1, strategy, c->type, c->index->rd_indcollation[0],
						   get_opcode(operator), value);
	index_rescan(c->search, &key, 1, NULL, 0);
	c->searches_left--;
}

/* Collect the TIDs of one value.  Returns false if there are too many by now. */
static bool
collect_value(Collector *c, Datum value)
{
	CvgSubsetScan *scan = c->scan;
	ItemPointer tid;

	search(c, BTEqualStrategyNumber, value);
	while ((tid = index_getnext_tid(c->search, ForwardScanDirection)) != NULL)
	{
		CHECK_FOR_INTERRUPTS();
		if (ItemPointerGetBlockNumber(tid) < c->first)
			continue;
		if (scan->nroots == c->max_roots)
			return false;
		if (scan->nroots == c->room)
		{
			c->room = Min(2 * c->room, c->max_roots);
			scan->roots = repalloc_huge(scan->roots, c->room * sizeof(ItemPointerData));
		}
		scan->roots[scan->nroots++] = *tid;
	}
	return true;
}

/* Return one of the values in a CvgOwned as a Datum of this type.  It lasts until the next. */
static Datum
datum_of(Collector *c, CvgSlice value)
{
	MemoryContext old;
	uint64		number;
	Datum		datum = PointerGetDatum(value.data);

	MemoryContextReset(c->scratch);
	old = MemoryContextSwitchTo(c->scratch);
	if (c->type == TEXTOID)
		datum = CStringGetTextDatum(pg_any_to_server(cvg_slice_string(value), (int) value.len,
													 PG_UTF8));
	else if (c->type == INT8OID)
	{
		memcpy(&number, value.data, sizeof(number));
		datum = Int64GetDatum((int64) pg_ntoh64(number));
	}
	MemoryContextSwitchTo(old);
	return datum;
}

/* Collect the TIDs of a branch's values.  Returns false if that does not pay. */
static bool
collect_owned(Collector *c, CvgOwned owned)
{
	bool		pays = owned.n <= c->searches_left;

	for (int i = 0; pays && i < owned.n; i++)
		pays = collect_value(c, datum_of(c, owned.values[i]));
	return pays;
}

/* Likewise for the labels that a rule reads.  They may have any reader, so all are looked at. */
static bool
collect_labels(Collector *c, CvgRule rule)
{
	CvgBuf		key = cvg_new_buf();
	Datum		label = datum_of(c, cvg_slice_cstring(""));

	rule.keypos = 1;
	c->search->xs_want_itup = true;
	for (search(c, BTGreaterStrategyNumber, label);
		 index_getnext_tid(c->search, ForwardScanDirection) != NULL;
		 search(c, BTGreaterStrategyNumber, label))
	{
		MemoryContext old = MemoryContextSwitchTo(c->scratch);
		Datum		values[INDEX_MAX_KEYS];
		bool		nulls[INDEX_MAX_KEYS];
		char	   *name;

		MemoryContextReset(c->scratch);
		index_deform_tuple(c->search->xs_itup, c->search->xs_itupdesc, values, nulls);
		name = TextDatumGetCString(values[0]);
		label = CStringGetTextDatum(name);
		name = pg_server_to_any(name, (int) strlen(name), PG_UTF8);
		MemoryContextSwitchTo(old);
		cvg_buf_reset(&key);
		cvg_put_value(&key, CVG_VALUE_BINARY, (const uint8 *) name, strlen(name));
		if (c->searches_left < 0 ||
			(cvg_rule_reads(&rule, cvg_buf_slice(&key)) && !collect_value(c, label)))
			return false;
	}
	return true;
}

static int
compare_tids(const void *a, const void *b)
{
	return ItemPointerCompare((ItemPointer) a, (ItemPointer) b);
}

/* Fill in the roots of a scan, and return true; or return false if all rows are to be read. */
static bool
collect(CvgSubsetScan *scan, const CvgRule *rule, BlockNumber first)
{
	Relation	rel = scan->rel;
	double		max_roots = maintenance_work_mem * 1024.0 / sizeof(ItemPointerData);
	Collector	c = {scan,.first = first,.room = 64};
	bool		pays;

	if (rule->read != CVG_REACH_OWN || rule->keypos == 0 ||
		rel->rd_tableam != GetHeapamTableAmRoutine())
		return false;
	c.type = rule->type == CVG_SPLIT_INTEGER ? INT8OID :
		rule->type == CVG_SPLIT_UUID ? UUIDOID : TEXTOID;
	c.index = open_index(rel, cvg_rel(rel)->columns[rule->column - 1].attnum, c.type);
	if (c.index == NULL)
		return false;
	if (rel->rd_rel->reltuples > 0)
		max_roots = Min(max_roots, rel->rd_rel->reltuples / 2);
	c.max_roots = Max((size_t) max_roots, c.room);
	c.searches_left = (int64) SEARCHES_PER_PAGE * RelationGetNumberOfBlocks(rel);
	c.search = cvg_index_beginscan(rel, c.index, scan->snapshot, NULL, 1, 0);
	c.scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge split value",
									  ALLOCSET_SMALL_SIZES);
	scan->roots = palloc_array(ItemPointerData, c.room);
	pays = rule->type == CVG_SPLIT_LABEL ? collect_labels(&c, *rule) :
		collect_owned(&c, rule->owned);
	index_endscan(c.search);
	index_close(c.index, AccessShareLock);
	MemoryContextDelete(c.scratch);
	if (!pays)
	{
		pfree(scan->roots);
		return false;
	}

	/* a branch may own two spellings of one number */
	qsort(scan->roots, scan->nroots, sizeof(ItemPointerData), compare_tids);
	scan->nroots = qunique(scan->roots, scan->nroots, sizeof(ItemPointerData), compare_tids);
	return true;
}

/* ----------------------------------------------------------------
 *		Reading rows
 * ----------------------------------------------------------------
 */

CvgSubsetScan *
cvg_subset_scan_begin(Relation rel, const CvgRule *rule, Snapshot snapshot, BlockNumber first)
{
	CvgSubsetScan *scan = palloc_object(CvgSubsetScan);

	Assert(IsMVCCSnapshot(snapshot));
	*scan = (CvgSubsetScan) {rel, snapshot};
	if (collect(scan, rule, first != InvalidBlockNumber ? first : 0))
		scan->fetch = table_index_fetch_begin(rel);
	else if (first == InvalidBlockNumber)
		scan->all = cvg_table_beginscan(rel, snapshot);
	else
	{
		BlockNumber nblocks;

		scan->all = table_beginscan_strat(rel, snapshot, 0, NULL, true, false);
		nblocks = ((HeapScanDesc) scan->all)->rs_nblocks;
		heap_setscanlimits(scan->all, first < nblocks ? first : 0, nblocks - Min(first, nblocks));
	}
	return scan;
}

/* Find the visible rows for the roots of the next page.  Updates have changed their order. */
static void
read_page(CvgSubsetScan *scan, TupleTableSlot *slot)
{
	BlockNumber block = ItemPointerGetBlockNumber(&scan->roots[scan->next_root]);

	scan->nrows = scan->next_row = 0;
	for (; scan->next_root < scan->nroots &&
		 ItemPointerGetBlockNumber(&scan->roots[scan->next_root]) == block; scan->next_root++)
	{
		ItemPointerData tid = scan->roots[scan->next_root];

		if (table_index_fetch_tuple(scan->fetch, &tid, scan->snapshot, slot, &(bool) {false}, NULL))
			scan->rows[scan->nrows++] = slot->tts_tid;
	}
	qsort(scan->rows, scan->nrows, sizeof(ItemPointerData), compare_tids);
}

bool
cvg_subset_scan_next(CvgSubsetScan *scan, TupleTableSlot *slot)
{
	if (scan->all != NULL)
		return table_scan_getnextslot(scan->all, ForwardScanDirection, slot);
	while (scan->next_row == scan->nrows)
	{
		CHECK_FOR_INTERRUPTS();
		if (scan->next_root == scan->nroots)
			return false;
		read_page(scan, slot);
	}
	if (!table_tuple_fetch_row_version(scan->rel, &scan->rows[scan->next_row++], scan->snapshot,
									   slot))
		elog(ERROR, "could not fetch a row of \"%s\" again", RelationGetRelationName(scan->rel));
	pgstat_count_heap_fetch(scan->rel);
	return true;
}

void
cvg_subset_scan_end(CvgSubsetScan *scan)
{
	if (scan->all != NULL)
		table_endscan(scan->all);
	else
	{
		table_index_fetch_end(scan->fetch);
		pfree(scan->roots);
	}
	pfree(scan);
}
