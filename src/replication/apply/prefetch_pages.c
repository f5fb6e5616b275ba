/*-------------------------------------------------------------------------
 *
 * prefetch_pages.c
 *	  Requesting the pages that a batch of coming changes will need.
 *
 * A change is another node's write to one row.  To apply it we need a chain of pages, each of which
 * names the next: the levels of the key index, the heap page, and then the levels of every index
 * that gets a new entry.  If the row's state is kept outside the table, that has chains of its own.
 * A *search* follows its chain as far as the pages are in shared buffers, requests the first page
 * that is not, and joins a queue.  It continues when all other searches have had their turn.  So a
 * batch waits once for each link of the longest chain, and not once for each page.  The last page
 * of a chain is only requested.
 *
 * Only B-trees on plain columns are followed, with built-in operator classes, so that no user's
 * code runs (prefetch_open.c).  The pages of TOAST values and of tombstones are not requested.
 *
 * Concurrency.  Only one page is locked at a time, and its links may be outdated when they are
 * followed.  A page that was split or deleted meanwhile ends the search, or leads to a page that
 * apply will not need; either costs one read.  Our locks keep the relations from being truncated.
 *
 * Errors.  A page that cannot be read is an error here, as it would be in apply a moment later.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "replication/apply/prefetch_open.h"
#include "replication/apply/prefetch_pages.h"
#include "storage/state/rowhints.h"
#include "storage/state/state_pack_search.h"
#include "storage/state/state_packs.h"
#include "storage/state/state_singles.h"
#include "utils/datum.h"
#include "utils/snapmgr.h"

/*
 * At most this many index entries of one key are followed.  A key has several until its old row
 * versions are dead.
 */
#define MAX_VERSIONS	4

/* What a change says about a column. */
typedef enum Carried
{
	CARRIED_NOT = 0,
	CARRIED_VALUE,
	CARRIED_NULL,
	CARRIED_UNKNOWN				/* a value that we cannot decode */
} Carried;

/* The indexed columns of the row that a change writes; arrays by attribute number less one. */
typedef struct NewRow
{
	uint8	   *carried;		/* Carried */
	Datum	   *values;
} NewRow;

/* A descent through one index, and possibly on to the heap. */
typedef struct Search
{
	CvgPrefetchRel *index;
	CvgPrefetchRel *table;		/* the index's table; NULL if the search ends with the leaf */
	NewRow	   *row;			/* the new values of an update, whose search goes on after the heap
								 * page; or NULL */
	BTScanInsert key;
	bool		or_next;		/* the first entry at or after the key will do */
	BlockNumber block;			/* the next page of the index ... */
	uint32		level;			/* ... and its level */
	ItemPointerData tid;		/* valid once the next page is the heap's */
} Search;

/* How the columns of a descriptor, the table definition of a change, correspond to our table. */
typedef struct Source
{
	const CvgDescriptor *desc;
	CvgPrefetchRel *root;		/* NULL: its changes are skipped */
	int		   *local;			/* column there -> column here, or -1 */
} Source;

/* The Sources of this batch. */
static List *sources = NIL;
static List *queue = NIL;		/* searches whose next page has been requested */

/*
 * Start to read a page, without waiting.  Returns true if it is in shared buffers already.  A block
 * beyond the end of the relation is ignored.
 */
static bool
request_page(CvgPrefetchRel *rel, BlockNumber block)
{
	if (block != rel->last_block)
	{
		rel->last_block = block;
		rel->last_resident = cvg_has_block(rel->rel, block) &&
			BufferIsValid(PrefetchBuffer(rel->rel, MAIN_FORKNUM, block).recent_buffer);
	}
	return rel->last_resident;
}

/* ----------------------------------------------------------------
 *		Searching a btree
 * ----------------------------------------------------------------
 */

/*
 * Return the first item of a locked btree page that is not less than the key, or the offset after
 * its last item.
 */
static OffsetNumber
find_item(const Search *search, Page page)
{
	OffsetNumber low = P_FIRSTDATAKEY(BTPageGetOpaque(page));
	OffsetNumber high = OffsetNumberNext(PageGetMaxOffsetNumber(page));

	while (low < high)
	{
		OffsetNumber middle = low + (high - low) / 2;

		if (_bt_compare(search->index->rel, search->key, page, middle) > 0)
			low = OffsetNumberNext(middle);
		else
			high = middle;
	}
	return low;
}

/*
 * Store the heap TIDs for the key from a locked leaf page in "tids", at most MAX_VERSIONS, and
 * return their number.
 */
static int
read_leaf(const Search *search, Page page, ItemPointerData *tids)
{
	int			n = 0;

	for (OffsetNumber off = find_item(search, page);
		 off <= PageGetMaxOffsetNumber(page) &&
		 (search->or_next ? n == 0 : _bt_compare(search->index->rel, search->key, page, off) == 0);
		 off++)
	{
		ItemId		item = PageGetItemId(page, off);
		IndexTuple	tuple = (IndexTuple) PageGetItem(page, item);
		bool		posting = BTreeTupleIsPosting(tuple);
		int			count = ItemIdIsDead(item) ? 0 : posting ? BTreeTupleGetNPosting(tuple) : 1;

		for (int i = 0; i < count && n < MAX_VERSIONS; i++)
			tids[n++] = posting ? *BTreeTupleGetPostingN(tuple, i) : tuple->t_tid;
	}
	return n;
}

/*
 * Request the heap pages of n TIDs.  For an update, queue a search that continues at each of them.
 */
static void
request_rows(const Search *search, const ItemPointerData *tids, int n)
{
	for (int i = 0; i < n; i++)
	{
		Search	   *next;

		(void) request_page(search->table, ItemPointerGetBlockNumberNoCheck(&tids[i]));
		if (search->row == NULL)
			continue;
		next = palloc(sizeof(Search));
		*next = *search;
		next->tid = tids[i];
		queue = lappend(queue, next);
	}
}

/*
 * Read the search's next index page.  For an inner page, advance the search to the child and return
 * true.  For a leaf, request the heap pages and return false.  Also returns false if the page is no
 * longer what its parent said.
 */
static bool
read_index_page(Search *search)
{
	Buffer		buffer = ReadBuffer(search->index->rel, search->block);
	Page		page = BufferGetPage(buffer);
	ItemPointerData tids[MAX_VERSIONS];
	int			ntids = 0;
	bool		descends = false;

	LockBuffer(buffer, BUFFER_LOCK_SHARE);
	if (!PageIsNew(page) && !P_IGNORE(BTPageGetOpaque(page)) &&
		BTPageGetOpaque(page)->btpo_level == search->level)
	{
		descends = search->level > 0;
		if (descends)
		{
			/* the first item of an inner page is less than every key */
			ItemId		item = PageGetItemId(page, OffsetNumberPrev(find_item(search, page)));

			search->block = BTreeTupleGetDownLink((IndexTuple) PageGetItem(page, item));
			search->level--;
		}
		else
			ntids = read_leaf(search, page, tids);
	}
	UnlockReleaseBuffer(buffer);
	request_rows(search, tids, ntids);
	return descends;
}

/*
 * Advance a search as far as its pages are in shared buffers.  Request the first one that is not,
 * and queue the search if it has to read that page.
 */
static void
descend(Search *search)
{
	do
	{
		bool		resident = request_page(search->index, search->block);

		if (search->level == 0 && search->table == NULL)
			return;
		if (!resident)
		{
			queue = lappend(queue, search);
			return;
		}
	} while (read_index_page(search));
}

/*
 * Return a new search from the root, for values of the first n columns of an index.  "nulls" may be
 * NULL.
 */
static Search *
new_search(CvgPrefetchRel *index, const Datum *values, const bool *nulls, int n)
{
	Size		size = offsetof(BTScanInsertData, scankeys) + n * sizeof(ScanKeyData);
	Search	   *search = palloc(sizeof(Search));

	Assert(n > 0 && n <= INDEX_MAX_KEYS);
	*search = (Search) {.index = index,.block = index->root,.level = index->root_level};
	ItemPointerSetInvalid(&search->tid);
	search->key = memcpy(palloc(size), index->key, size);
	search->key->keysz = n;
	for (int i = 0; i < n; i++)
	{
		search->key->scankeys[i].sk_argument = values[i];
		if (nulls == NULL || !nulls[i])
			search->key->scankeys[i].sk_flags &= ~SK_ISNULL;
	}
	return search;
}

/* ----------------------------------------------------------------
 *		Index entries of a new row version
 * ----------------------------------------------------------------
 */

/*
 * Get a column of the new row version: from the change, or else from the old version "old", which
 * is NULL for an insert.  Returns false if the value is unknown, or stored out of line.
 */
static bool
get_new_value(const NewRow *row, HeapTuple old, TupleDesc desc, AttrNumber attnum,
			  Datum *value, bool *isnull)
{
	Carried		carried = row->carried[attnum - 1];

	*value = row->values[attnum - 1];
	*isnull = carried == CARRIED_NULL;
	if (carried != CARRIED_NOT || old == NULL)
		return carried == CARRIED_VALUE || carried == CARRIED_NULL;
	*value = heap_getattr(old, attnum, desc, isnull);
	return *isnull || TupleDescAttr(desc, attnum - 1)->attlen != -1 ||
		!VARATT_IS_EXTERNAL(DatumGetPointer(*value));
}

/*
 * Start a search in each index of the table, for the leaf where the entry of the new row version
 * belongs.  "old" is NULL for an insert.
 */
static void
request_entries(CvgPrefetchRel *table, const NewRow *row, HeapTuple old)
{
	foreach_ptr(CvgPrefetchRel, index, cvg_prefetch_indexes(table))
	{
		Datum		values[INDEX_MAX_KEYS];
		bool		nulls[INDEX_MAX_KEYS];
		int			n = 0;
		Search	   *search;

		while (n < index->key->keysz &&
			   get_new_value(row, old, RelationGetDescr(table->rel),
							 index->rel->rd_index->indkey.values[n], &values[n], &nulls[n]))
			n++;
		if (n == 0)
			continue;
		search = new_search(index, values, nulls, n);

		/* equal entries are sorted by TID, and the new version is usually on the old one's page */
		if (old != NULL && index->key->heapkeyspace &&
			n == IndexRelationGetNumberOfKeyAttributes(index->rel))
			search->key->scantid = &old->t_self;
		descend(search);
	}
}

/* May the change give an indexed column another value than it has in "old"? */
static bool
changes_indexed_column(const NewRow *row, HeapTuple old, TupleDesc desc)
{
	for (int i = 0; i < desc->natts; i++)
	{
		Form_pg_attribute attr = TupleDescAttr(desc, i);
		bool		isnull;
		Datum		value;

		if (row->carried[i] == CARRIED_NOT)
			continue;
		value = heap_getattr(old, i + 1, desc, &isnull);
		if (row->carried[i] == CARRIED_UNKNOWN || isnull != (row->carried[i] == CARRIED_NULL))
			return true;
		if (!isnull && ((attr->attlen == -1 && VARATT_IS_EXTERNAL(DatumGetPointer(value))) ||
						!datum_image_eq(value, row->values[i], attr->attbyval, attr->attlen)))
			return true;
	}
	return false;
}

/*
 * Read the row that an update will replace.  Unless the update is likely to be HOT, start the
 * searches for its new index entries.
 */
static void
read_row(Search *search)
{
	Relation	rel = search->table->rel;
	Buffer		buffer = ReadBuffer(rel, ItemPointerGetBlockNumber(&search->tid));
	Page		page = BufferGetPage(buffer);
	HeapTupleData found;
	HeapTuple	old = NULL;
	bool		has_room = false;

	Assert(search->row != NULL);
	LockBuffer(buffer, BUFFER_LOCK_SHARE);
	if (heap_hot_search_buffer(&search->tid, rel, buffer, SnapshotSelf, &found, NULL, true))
	{
		old = heap_copytuple(&found);
		has_room = PageGetHeapFreeSpace(page) >= MAXALIGN(old->t_len) ||
			TransactionIdIsValid(((PageHeader) page)->pd_prune_xid);
	}
	UnlockReleaseBuffer(buffer);
	if (old != NULL &&
		(!has_room || changes_indexed_column(search->row, old, RelationGetDescr(rel))))
		request_entries(search->table, search->row, old);
}

/* ----------------------------------------------------------------
 *		Changes
 * ----------------------------------------------------------------
 */

/*
 * Return the Source for a descriptor, and build it if this batch has none yet.  The table is found
 * by its name, and columns must agree in name and type.
 */
static const Source *
find_source(const CvgDescriptor *desc)
{
	Source	   *source;
	CvgPrefetchRel *root;
	const CvgDescriptor *ours;

	foreach_ptr(Source, known, sources)
	{
		if (known->desc == desc)
			return known;
	}
	source = palloc0(sizeof(Source));
	source->desc = desc;
	sources = lappend(sources, source);
	root = cvg_prefetch_open_table(cvg_relation_named(cvg_slice_string(desc->schema),
													  cvg_slice_string(desc->table)));
	if (root == NULL || root->info == NULL || root->info->desc->nkeys != desc->nkeys)
		return source;
	ours = root->info->desc;
	source->local = palloc(sizeof(int) * desc->ncolumns);
	for (int i = 0; i < desc->ncolumns; i++)
	{
		int			at = cvg_descriptor_column_near(ours, desc->columns[i].name, i);

		if (at >= 0 && !cvg_slice_eq(ours->columns[at].type_name, desc->columns[i].type_name))
			at = -1;
		source->local[i] = at;
	}
	source->root = root;
	return source;
}

/* Decode the key of a change into *key.  Returns false if that is not possible. */
static bool
decode_key(const CvgRel *info, const CvgChange *change, CvgKey *key)
{
	key->bytes = change->key;
	for (int i = 0; i < change->nkeys; i++)
	{
		if (!cvg_prefetch_decode(&info->columns[info->desc->keycols[i]].codec, change->keys[i],
								 &key->values[i]))
			return false;
	}
	return true;
}

/* Is a column part of an index that we can search? */
static bool
is_indexed(CvgPrefetchRel *table, AttrNumber attnum)
{
	foreach_ptr(CvgPrefetchRel, index, cvg_prefetch_indexes(table))
	{
		for (int i = 0; i < index->rel->rd_index->indnatts; i++)
		{
			if (index->rel->rd_index->indkey.values[i] == attnum)
				return true;
		}
	}
	return false;
}

/* Return the values that a change carries for indexed columns. */
static NewRow *
decode_row(const Source *source, CvgPrefetchRel *table, const CvgChange *change)
{
	int			natts = RelationGetNumberOfAttributes(table->rel);
	NewRow	   *row = palloc(sizeof(NewRow));

	row->carried = palloc0(natts);
	row->values = palloc0(sizeof(Datum) * natts);
	for (int i = 0; i < change->ncolumns; i++)
	{
		int			at = source->local[change->cols[i]];
		const CvgRelColumn *column = at >= 0 ? &table->info->columns[at] : NULL;

		if (column == NULL || !is_indexed(table, column->attnum))
			continue;
		if (change->values[i].kind == CVG_VALUE_NULL)
			row->carried[column->attnum - 1] = CARRIED_NULL;
		else if (cvg_prefetch_decode(&column->codec, change->values[i],
									 &row->values[column->attnum - 1]))
			row->carried[column->attnum - 1] = CARRIED_VALUE;
		else
			row->carried[column->attnum - 1] = CARRIED_UNKNOWN;
	}
	return row;
}

/*
 * Request the pages where shared memory says that a row or its state was last seen, since apply
 * looks there first (storage/state/rowhints.h).
 */
static void
request_hinted(CvgPrefetchRel *table, CvgHinted what, Oid relid, int64 keyhash)
{
	ItemPointerData tids[CVG_MAX_HINTS];
	int			n = cvg_hints_find(what, relid, keyhash, tids);

	for (int i = 0; i < n; i++)
		(void) request_page(table, ItemPointerGetBlockNumber(&tids[i]));
}

/*
 * Start a search for n values in an index of one of this extension's tables.  Returns that table,
 * or NULL if it cannot be searched now.
 */
static CvgPrefetchRel *
search_own_table(Oid relid, Oid indexid, const Datum *values, int n, bool or_next)
{
	CvgPrefetchRel *table = cvg_prefetch_open_table(relid);
	CvgPrefetchRel *index = table != NULL ? cvg_prefetch_open_index(indexid) : NULL;
	Search	   *search;

	if (index == NULL)
		return NULL;
	search = new_search(index, values, NULL, n);
	search->table = table;
	search->or_next = or_next;
	descend(search);
	return table;
}

/*
 * Start the searches for a row's state outside its table.  That either has a row of converge.states
 * to itself (a *single*), or shares a row of converge.state_packs (a *pack*) with up to 255 others.
 * The packs of one *layer* have disjoint ranges of key hashes, and are indexed by where those end.
 */
static void
search_state(CvgRel *rel, int64 keyhash)
{
	Datum		relid = ObjectIdGetDatum(rel->relid);
	uint32		layers = cvg_state_packs_layers(rel, keyhash);
	CvgPrefetchRel *singles = search_own_table(cvg_singles_table(), cvg_singles_index(),
											   (Datum[]) {relid, Int64GetDatum(keyhash)}, 2, false);

	if (singles != NULL)
		request_hinted(singles, CVG_HINTED_STATE, rel->relid, keyhash);
	for (int layer = 0; layer < CVG_STATE_LAYERS; layer++)
	{
		if (layers >> layer & 1)
			(void) search_own_table(cvg_state_packs_table(), cvg_state_packs_index(),
									(Datum[]) {relid, Int16GetDatum(layer), Int64GetDatum(keyhash)},
									3, true);
	}
}

/* Start the search for the row that a change updates or, if "row" is NULL, deletes. */
static void
search_row(CvgPrefetchRel *table, const CvgKey *key, int64 keyhash, NewRow *row)
{
	CvgPrefetchRel *index = cvg_prefetch_open_index(table->info->key_index);
	Search	   *search;

	if (index == NULL || index->key->keysz != table->info->desc->nkeys)
		return;
	request_hinted(table, CVG_HINTED_ROW, table->relid, keyhash);
	search = new_search(index, key->values, NULL, index->key->keysz);
	search->table = table;

	/* if the key has the only index, an update needs no further pages */
	search->row = list_length(cvg_prefetch_indexes(table)) > 1 ? row : NULL;
	descend(search);
}

void
cvg_prefetch_batch_begin(void)
{
	sources = queue = NIL;
	cvg_prefetch_forget_all();
}

void
cvg_prefetch_batch_add(const CvgDescriptor *desc, const CvgChange *change)
{
	const Source *source = find_source(desc);
	CvgPrefetchRel *table;
	CvgKey		key = {0};
	int64		keyhash;

	if (source->root == NULL || !decode_key(source->root->info, change, &key))
		return;
	table = cvg_prefetch_route(source->root, key.values);
	if (table == NULL)
		return;
	if (change->op == CVG_OP_INSERT)
		request_entries(table, decode_row(source, table, change), NULL);
	if (desc->nkeys == 0)
		return;
	keyhash = cvg_key_hash(table->info, &key);
	if (change->op != CVG_OP_INSERT)
		search_row(table, &key, keyhash,
				   change->op == CVG_OP_UPDATE ? decode_row(source, table, change) : NULL);

	/* the table has no column for its row states */
	if (table->info->state_attnum == 0)
		search_state(table->info, keyhash);
}

void
cvg_prefetch_batch_finish(void)
{
	/* take the searches in the order of their requests; the queue grows meanwhile */
	for (int i = 0; i < list_length(queue); i++)
	{
		Search	   *search = list_nth(queue, i);

		CHECK_FOR_INTERRUPTS();
		if (ItemPointerIsValid(&search->tid))
			read_row(search);
		else if (read_index_page(search))
			descend(search);
	}
	cvg_prefetch_close_all();
}
