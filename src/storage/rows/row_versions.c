/*-------------------------------------------------------------------------
 *
 * row_versions.c
 *	  Searching a split table for the other versions of rows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "access/xact.h"
#include "catalog/pg_index.h"
#include "miscadmin.h"
#include "storage/rows/row_versions.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/datum.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/* Reading the rows of a page with their states costs about as much as this many index lookups. */
#define LOOKUPS_PER_PAGE	50

/* The search of one table or partition by the index of its key. */
typedef struct Probing
{
	const CvgVersionSearch *search;
	Relation	leaf;
	CvgRel	   *rel;
	Relation	index;
	Snapshot	snapshot;
	TupleTableSlot *slot;
	int			place;			/* of the split column in the key */
	ScanKeyData equal[CVG_MAX_KEY_COLUMNS];
	int64		budget;			/* how many more lookups are cheaper than reading all rows */
} Probing;

/* Pass a live row to the search that "arg" points to.  A CvgRowFn. */
static bool
report_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const CvgVersionSearch *search = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgBuf		key = cvg_new_buf();
	CvgLineage	lineage;

	if (state.len == 0)
		return true;
	cvg_rel_put_key(rel, slot, &key);
	lineage = cvg_row_lineage(rel, cvg_buf_slice(&key), state);
	search->found(search->arg, cvg_buf_slice(&key), &lineage);
	return true;
}

/* Fetch the row with the lowest split value that meets these conditions.  Is there one? */
static bool
fetch_first(Probing *p, ScanKeyData *keys, int nkeys)
{
	IndexScanDesc scan = cvg_index_beginscan(p->leaf, p->index, p->snapshot, NULL, nkeys, 0);
	bool		found;

	CHECK_FOR_INTERRUPTS();
	p->budget--;
	index_rescan(scan, keys, nkeys, NULL, 0);
	found = index_getnext_slot(scan, (p->index->rd_indoption[p->place] & INDOPTION_DESC) != 0 ?
							   BackwardScanDirection : ForwardScanDirection, p->slot);
	index_endscan(scan);
	return found;
}

/* Return the split values (Datum *) of the rows that agree with p->equal in the columns before. */
static List *
split_values(Probing *p)
{
	AttrNumber	attnum = p->rel->columns[p->rel->desc->keycols[p->place]].attnum;
	Form_pg_attribute att = TupleDescAttr(RelationGetDescr(p->leaf), attnum - 1);
	Oid			type = p->index->rd_opcintype[p->place];
	ScanKeyData keys[CVG_MAX_KEY_COLUMNS];
	List	   *values = NIL;

	memcpy(keys, p->equal, sizeof(ScanKeyData) * p->place);
	ScanKeyEntryInitialize(&keys[p->place], 0, p->place + 1, BTGreaterStrategyNumber, InvalidOid,
						   p->index->rd_indcollation[p->place],
						   get_opcode(get_opfamily_member(p->index->rd_opfamily[p->place], type,
														  type, BTGreaterStrategyNumber)),
						   (Datum) 0);
	while (p->budget > 0 && fetch_first(p, keys, p->place + (values != NIL)))
	{
		Datum	   *value = palloc_object(Datum);

		*value = datumCopy(slot_getattr(p->slot, attnum, &(bool) {false}), att->attbyval,
						   att->attlen);
		keys[p->place].sk_argument = *value;
		values = lappend(values, value);
	}
	return values;
}

/* Report the rows that differ from a key only in the split column.  "values" may be NIL. */
static void
probe_key(Probing *p, CvgSlice bytes, List *values)
{
	int			nkeys = p->rel->desc->nkeys;
	CvgKey		key;

	cvg_key_of_bytes(p->rel, bytes, &key);
	for (int i = 0; i < nkeys; i++)
		p->equal[i].sk_argument = key.values[i];
	foreach_ptr(Datum, value, values != NIL ? values : split_values(p))
	{
		p->equal[p->place].sk_argument = *value;
		if (fetch_first(p, p->equal, nkeys))
			(void) report_row(p->rel, p->slot, unconstify(CvgVersionSearch *, p->search));
	}
}

/* Search a leaf by its index.  Returns false once reading all its rows would have been cheaper. */
static bool
probe_leaf(const CvgVersionSearch *search, Relation leaf, Snapshot snapshot, MemoryContext per_key)
{
	CvgRel	   *rel = cvg_rel(leaf);
	Probing		p = {search, leaf, rel, index_open(rel->key_index, AccessShareLock), snapshot,
					 table_slot_create(leaf, NULL), cvg_split_place(rel),
					 .budget = ((int64) RelationGetNumberOfBlocks(leaf) + 1) * LOOKUPS_PER_PAGE};
	List	   *values;

	cvg_key_scan_init(p.index, rel->desc->nkeys, p.equal);
	values = p.place == 0 ? split_values(&p) : NIL;
	if ((int64) list_length(search->keys) * list_length(values) > p.budget)
		p.budget = 0;
	foreach_ptr(CvgSlice, key, search->keys)
	{
		MemoryContext old;

		if (p.budget <= 0)
			break;
		old = MemoryContextSwitchTo(per_key);
		probe_key(&p, *key, values);
		MemoryContextSwitchTo(old);
		MemoryContextReset(per_key);
	}
	ExecDropSingleTupleTableSlot(p.slot);
	index_close(p.index, AccessShareLock);
	return p.budget > 0;
}

/* Report all rows of the table that are on a shelf. */
static void
read_shelf(const CvgVersionSearch *search, CvgShelf shelf, Snapshot snapshot, MemoryContext per_row)
{
	CvgRel	   *root = cvg_rel_by_oid(search->rootid);
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, shelf, search->rootid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(per_row);
		CvgShelved	row;
		CvgLineage	lineage;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		lineage = cvg_row_lineage(root, row.key, row.state);
		search->found(search->arg, cvg_rel_ordinary_key(root, row.key), &lineage);
		MemoryContextSwitchTo(old);
		MemoryContextReset(per_row);
	}
	cvg_shelf_end(&scan);
}

void
cvg_search_versions(const CvgVersionSearch *search)
{
	MemoryContext per_row = AllocSetContextCreate(CurrentMemoryContext, "pg_converge version",
												  ALLOCSET_DEFAULT_SIZES);
	List	   *tree = cvg_table_tree(search->rootid, AccessShareLock);
	Snapshot	snapshot;

	cvg_tombstones_write();
	CommandCounterIncrement();
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		if (search->reads_all || !probe_leaf(search, leaf, snapshot, per_row))
			(void) cvg_rel_scan(cvg_rel(leaf), leaf, snapshot, report_row,
								unconstify(CvgVersionSearch *, search));
	}
	if (!search->only_live)
	{
		read_shelf(search, CVG_TOMBSTONES, snapshot, per_row);
		read_shelf(search, CVG_QUARANTINE, snapshot, per_row);
	}
	UnregisterSnapshot(snapshot);
	MemoryContextDelete(per_row);
}
