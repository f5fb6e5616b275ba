/*-------------------------------------------------------------------------
 *
 * deleted_parents.c
 *	  Keeping the values of deleted rows that other rows still refer to.
 *
 * One node can delete a row while another inserts a row that refers to it.  The two writes concern
 * different rows, so apply sees no conflict.  The parent's values are then only in its tombstone,
 * from which converge.restore() can take them.
 *
 * A tombstone is removed when no concurrent write can arrive any more, so at that moment all such
 * orphans are here.  The manager looks for them then, and records their parents as losses.  That
 * takes only one query for each foreign key and batch of tombstones, whereas the foreign key checks
 * of the deletes took one for each row.  A large table without an index on the foreign key is not
 * searched, since that would keep the manager from its other tasks; group/worker/orphan_worker.c
 * records its parents.
 *
 * The children of a row that has come back after a delete are kept in the same way, for
 * api/mend/revived_choices.c.  After a long network partition their tombstones expire at once.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "node/backend/scope.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/losses.h"
#include "node/catalog/orphan_searches.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "parser/parse_relation.h"
#include "storage/history/stored_rows.h"
#include "storage/lmgr.h"
#include "storage/loss/deleted_parents.h"
#include "storage/loss/foreign_keys.h"
#include "storage/loss/rowjson.h"
#include "storage/table/label_sources.h"
#include "storage/table/user_tables.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

#define LOCK_TIMEOUT	"200ms"

/* The most quarantined rows of a table that are read for one parent.  They have no index. */
#define MAX_WAITING_CHILDREN	1000

/* Is there a partition of table $1 that is large, and has no index that begins with column $2? */
static const char unindexed_query[] =
"SELECT FROM pg_class t WHERE t.relkind = 'r'"
"   AND t.oid IN (SELECT $1 UNION SELECT relid FROM pg_partition_tree($1))"
"   AND NOT EXISTS (SELECT FROM pg_index i JOIN pg_attribute a"
"       ON a.attrelid = i.indrelid AND a.attnum = i.indkey[0]"
"     WHERE i.indrelid = t.oid AND i.indisvalid AND i.indpred IS NULL AND a.attname = $2)"
"   AND pg_relation_size(t.oid) > 16 * 1024 * 1024";

/* A table's possible children of revived rows are not recorded beyond this number. */
#define MAX_CHILDREN	10000

/* The expiring tombstones of one table. */
typedef struct ExpiringTable
{
	Oid			relid;
	List	   *foreign_keys;	/* those that refer to it */
	List	   *tombstones;		/* of CvgShelved */
	List	   *revived;		/* CvgRecordedDeletes of its ancestors */
	int			room;			/* for more children */
	List	   *children;		/* of CvgShelved */
} ExpiringTable;

/* The search for the orphans of one foreign key. */
typedef struct OrphanSearch
{
	const ExpiringTable *table;
	const CvgForeignKey *key;
} OrphanSearch;

/* ----------------------------------------------------------------
 *		The values in a tombstone
 * ----------------------------------------------------------------
 */

/* Has converge.erase() left only the key in the image of a row that has other columns? */
static bool
is_erased(CvgSlice bytes, const CvgDescriptor *descriptor)
{
	CvgImage   *image = palloc_object(CvgImage);
	bool		only_key = cvg_image_decode(bytes, image, NULL) == CVG_OK;
	bool		has_others = false;

	for (int i = 0; only_key && i < image->ncolumns; i++)
		only_key = image->cols[i] < descriptor->ncolumns &&
			descriptor->columns[image->cols[i]].keypos != 0;
	for (int i = 0; i < descriptor->ncolumns; i++)
		has_others |= descriptor->columns[i].keypos == 0 &&
			(descriptor->columns[i].flags & CVG_COL_GENERATED) == 0;
	pfree(image);
	return only_key && has_others;
}

/* Return the row that a tombstone holds, or NULL if it has no values. */
static CvgRowTexts *
row_of(Relation relation, const CvgShelved *tombstone)
{
	const CvgDescriptor *descriptor = cvg_descriptor_of_image(tombstone->image);

	if (descriptor == NULL || is_erased(tombstone->image, descriptor))
		return NULL;
	return cvg_image_texts(relation, cvg_rel(relation), tombstone->image, descriptor);
}

/* Return the position of a column in an earlier definition, or -1 if it has changed since. */
static int
unchanged_column(const CvgDescriptor *earlier, const CvgColumn *column)
{
	int			at = earlier != NULL ? cvg_descriptor_column(earlier, column->name) : -1;

	return at >= 0 && earlier->columns[at].number == column->number &&
		cvg_slice_eq(earlier->columns[at].type_name, column->type_name) ? at : -1;
}

/*
 * Return an array with one column's value in each tombstone, and nulls where a tombstone lacks it.
 * Only that column is decoded, since there may be millions of them, unless a migration has changed
 * it.
 */
static Datum
column_array(Relation relation, AttrNumber attnum, List *tombstones)
{
	CvgRel	   *rel = cvg_rel(relation);
	Oid			type = getBaseType(get_atttype(rel->relid, attnum));
	CvgSlice	name = cvg_slice_cstring(get_attname(rel->relid, attnum, false));
	int			column = cvg_descriptor_column(rel->desc, name);
	ArrayBuildState *array = initArrayResult(type, CurrentMemoryContext, false);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsVirtual);
	CvgImage   *image = palloc_object(CvgImage);

	foreach_ptr(CvgShelved, tombstone, column >= 0 ? tombstones : NIL)
	{
		int			stored = unchanged_column(cvg_descriptor_of_image(tombstone->image),
											  &rel->desc->columns[column]);
		Datum		value = (Datum) 0;
		bool		isnull = true;

		if (stored < 0 && cvg_image_to_slot(rel, tombstone->image, cvg_slice(NULL, 0), slot))
			value = slot_getattr(slot, attnum, &isnull);
		if (stored < 0 || cvg_image_decode(tombstone->image, image, NULL) != CVG_OK)
			image->ncolumns = 0;
		for (int i = 0; i < image->ncolumns; i++)
		{
			if (image->cols[i] == stored)
				value = cvg_codec_get(&rel->columns[column].codec, image->values[i], &isnull);
		}
		accumArrayResult(array, value, isnull, type, CurrentMemoryContext);
	}
	ExecDropSingleTupleTableSlot(slot);
	return makeArrayResult(array, CurrentMemoryContext);
}

/* ----------------------------------------------------------------
 *		Tombstones that expire
 * ----------------------------------------------------------------
 */

/* May the row with this state have been deleted together with a revived row? */
static bool
may_be_child(const ExpiringTable *table, CvgSlice state)
{
	foreach_ptr(CvgRecordedDelete, undone,
				list_length(table->children) < table->room ? table->revived : NIL)
	{
		if (cvg_deleted_together(undone->dot, cvg_rowstate_last_write(state)))
			return true;
	}
	return false;
}

/* Add a tombstone to the lists of its table. */
static void
add_tombstone(ExpiringTable *table, CvgShelved *tombstone, bool is_child)
{
	if (table->foreign_keys != NIL)
		table->tombstones = lappend(table->tombstones, tombstone);
	if (is_child)
		table->children = lappend(table->children, tombstone);
}

/* Return the ExpiringTable for a table, and create it if there is none yet. */
static ExpiringTable *
expiring_table(CvgExpiringTombstones *expiring, Oid relid)
{
	ExpiringTable *table = expiring->tables != NIL ? llast(expiring->tables) : NULL;

	/* tombstones come in the order of their tables */
	if (table != NULL && table->relid == relid)
		return table;
	table = palloc_object(ExpiringTable);
	*table = (ExpiringTable) {relid, cvg_foreign_keys_to(relid)};
	table->revived = cvg_revived_rows(relid, true);
	if (table->revived != NIL)
		table->room = MAX_CHILDREN - list_length(cvg_expired_children(relid));
	expiring->tables = lappend(expiring->tables, table);
	return table;
}

/* Accept any key.  This is the "matches" callback for a tombstone whose TID is known. */
static bool
is_any_key(CvgSlice key, void *arg)
{
	return true;
}

void
cvg_expiring_add_single(CvgExpiringTombstones *expiring, const CvgTombstone *tombstone)
{
	ExpiringTable *table = expiring_table(expiring, tombstone->relid);
	CvgShelfKey key = {tombstone->relid, tombstone->keyhash, is_any_key};
	ItemPointerData tid = tombstone->tid;
	bool		is_child = may_be_child(table, tombstone->state);
	CvgShelved *copy;

	if (table->foreign_keys == NIL && !is_child)
		return;
	copy = palloc_object(CvgShelved);
	if (cvg_tombstone_at(&tid, &key, copy))
		add_tombstone(table, copy, is_child);
}

void
cvg_expiring_add_packed(CvgExpiringTombstones *expiring, const CvgKeyedRow *tombstone)
{
	ExpiringTable *table = expiring_table(expiring, tombstone->relid);
	bool		is_child = may_be_child(table, cvg_keyed_state(tombstone));
	CvgShelved *copy;

	if (table->foreign_keys == NIL && !is_child)
		return;
	copy = palloc_object(CvgShelved);
	*copy = (CvgShelved) {.key = cvg_slice_copy(cvg_keyed_key(tombstone)),
						  .state = cvg_slice_copy(cvg_keyed_state(tombstone)),
						  .image = cvg_slice_copy(cvg_keyed_image(tombstone))};
	add_tombstone(table, copy, is_child);
}

bool
cvg_is_searchable(const CvgForeignKey *key)
{
	foreach_ptr(CvgKeyPair, pair, key->pairs)
	{
		if (cvg_trusted_sql(unindexed_query, "os", key->declared_on,
							get_attname(key->child, pair->referring, false)) == 0)
			return true;
	}
	return false;
}

/*
 * Return a FROM item for a list of shelved rows, and add its parameters.  It is called "p" for rows
 * of a foreign key's parent, and otherwise "c".  Its columns are named like the referring ones.
 */
static char *
shelved_rows_sql(const CvgForeignKey *key, bool of_parent, List *rows, CvgColumnArrays *arrays)
{
	Relation	relation = relation_open(of_parent ? key->parent : key->child, AccessShareLock);
	const char *columns = "";
	const char *names = "";

	foreach_ptr(CvgKeyPair, pair, key->pairs)
	{
		AttrNumber	attnum = of_parent ? pair->referred : pair->referring;

		arrays->types[arrays->n] = get_array_type(getBaseType(attnumTypeId(relation, attnum)));
		arrays->values[arrays->n++] = column_array(relation, attnum, rows);
		columns = psprintf("%s%spg_catalog.unnest($%d)", columns, *columns ? ", " : "", arrays->n);
		names = psprintf("%s%s, ", names,
						 quote_identifier(get_attname(key->child, pair->referring, false)));
	}
	relation_close(relation, NoLock);
	return psprintf("ROWS FROM (%s) WITH ORDINALITY %s (%s\"~place\")", columns,
					of_parent ? "p" : "c", names);
}

/* Return the condition that the shelved row "p" is the parent of "c". */
static const char *
match_sql(const CvgForeignKey *key)
{
	const char *match = "true";

	foreach_ptr(CvgKeyPair, pair, key->pairs)
	{
		const char *name = quote_identifier(get_attname(key->child, pair->referring, false));

		match = psprintf("%s AND p.%s %s c.%s", match, name, pair->equals, name);
	}
	return match;
}

char *
cvg_refers_to_shelved(const CvgForeignKey *key, List *parents, CvgColumnArrays *arrays)
{
	return psprintf("EXISTS (SELECT FROM %s WHERE %s)",
					shelved_rows_sql(key, true, parents, arrays), match_sql(key));
}

/*
 * Find the shelved rows in a list that a foreign key refers to: from its table, or from the shelved
 * rows "children" if there are any.  Their positions in the list, counted from 1, are left in
 * SPI_tuptable.  Users' casts between the two column types may run.
 */
static void
find_referenced(const CvgForeignKey *key, List *parents, List *children)
{
	CvgColumnArrays arrays = {0};
	const char *referred = shelved_rows_sql(key, true, parents, &arrays);
	const char *referring = children != NIL ? shelved_rows_sql(key, false, children, &arrays) :
		psprintf("%s c", cvg_own_rows(key->declared_on));
	const char *match = match_sql(key);
	CvgAsOwner	outer;

	LockRelationOid(key->declared_on, AccessShareLock);
	outer = cvg_as_owner(key->declared_on, CVG_ALL_SETTINGS);
	cvg_pin_setting(&outer.nest, false, "jit", "off");
	cvg_pin_setting(&outer.nest, false, "row_security", "off");	/* cvg_owner_plan_relation() */
	PushActiveSnapshot(GetLatestSnapshot());
	if (cvg_spi_execute(psprintf("SELECT p.\"~place\" FROM %s WHERE EXISTS (SELECT FROM %s "
								 "WHERE %s)",
								 referred, referring, match),
						arrays.n, arrays.types, arrays.values, NULL, true, 0) != SPI_OK_SELECT)
		elog(ERROR, "could not look for rows that refer to deleted rows");
	PopActiveSnapshot();
	cvg_as_owner_end(&outer);
}

bool
cvg_may_be_referred_to(Oid rootid, const CvgShelved *row)
{
	List	   *parents = list_make1(unconstify(CvgShelved *, row));
	bool		found = false;

	SPI_connect();
	foreach_ptr(CvgForeignKey, key, cvg_foreign_keys_to(rootid))
	{
		List	   *waiting = cvg_list_quarantined(key->child, PG_INT64_MIN, PG_INT64_MAX,
												   MAX_WAITING_CHILDREN + 1);

		find_referenced(key, parents, NIL);
		if (SPI_processed == 0 && waiting != NIL)
			find_referenced(key, parents, waiting);
		found = SPI_processed > 0 || list_length(waiting) > MAX_WAITING_CHILDREN;
		if (found)
			break;
	}
	SPI_finish();
	return found;
}

/*
 * Return the loss of a deleted row, whose field "lost" is 0 if the values are not known.  It is
 * acknowledged from the start, so that nobody has to act on it, because converge.check() reports
 * the orphans or the revived row instead.
 */
static CvgLoss
loss_of(Relation relation, const CvgShelved *tombstone)
{
	CvgRel	   *rel = cvg_rel(relation);
	CvgLoss		loss = {.relid = rel->rootid, .kind = CVG_LOSS_DELETED, .acknowledged = true};

	loss.key = cvg_key_json(relation, rel, tombstone->key);
	loss.lost = cvg_image_json(relation, rel, tombstone->image,
							   cvg_descriptor_of_image(tombstone->image));
	if (loss.lost != (Datum) 0)
		loss.texts = cvg_texts_to_array(row_of(relation, tombstone));
	return loss;
}

/* Record a deleted or moved parent as a loss, unless it is on record already. */
static void
record_parent(Relation relation, const CvgShelved *tombstone)
{
	CvgLoss		loss = loss_of(relation, tombstone);
	CvgLineage	lineage;

	if (cvg_has_moved_away(tombstone->state, cvg_slice(NULL, 0)) &&
		cvg_stored_lineage(tombstone->state, &lineage))
	{
		cvg_loss_of_move(&loss, CVG_MOVE_PARENT, &lineage.tag);
		loss.lost = loss.lost != (Datum) 0 ? loss.lost : loss.key;
	}
	if (loss.lost != (Datum) 0 && !cvg_loss_is_recorded(&loss))
		(void) cvg_loss_record(&loss);
}

/* Record the possible children of revived rows, with their deletes.  "arg" is an OrphanSearch. */
static void
keep_children(void *arg)
{
	const ExpiringTable *table = ((const OrphanSearch *) arg)->table;
	Relation	relation = relation_open(table->relid, AccessShareLock);

	foreach_ptr(CvgShelved, tombstone, cvg_rel(relation) != NULL ? table->children : NIL)
	{
		CvgLoss		loss = loss_of(relation, tombstone);

		loss.lost_write = cvg_rowstate_last_write(tombstone->state);
		if (loss.lost != (Datum) 0)
			(void) cvg_loss_record(&loss);
	}
	relation_close(relation, NoLock);
}

bool
cvg_keep_parents(const CvgForeignKey *key, List *tombstones)
{
	Relation	relation = relation_open(key->parent, AccessShareLock);
	List	   *parents = NIL;
	bool		any;

	SPI_connect();
	if (cvg_rel(relation) != NULL)
	{
		find_referenced(key, tombstones, NIL);
		for (uint64 i = 0; i < SPI_processed; i++)
			parents = lappend(parents, list_nth(tombstones, (int) cvg_sql_int64(i, 1) - 1));
	}
	foreach_ptr(CvgShelved, tombstone, parents)
		record_parent(relation, tombstone);
	any = parents != NIL;
	SPI_finish();
	relation_close(relation, NoLock);
	return any;
}

/*
 * Record the deleted parents of one foreign key as losses.  No probe can find their orphans once
 * the tombstones are gone, so ask for a search.  "arg" is an OrphanSearch.
 */
static void
keep_parents_of_key(void *arg)
{
	const OrphanSearch *search = arg;

	if (cvg_is_searchable(search->key) && cvg_keep_parents(search->key, search->table->tombstones))
		cvg_orphan_record_doubt(search->key->id);
}

/*
 * Run a search in a subtransaction.  A lock timeout or an interrupt is rethrown, so that the
 * tombstones stay.  Other errors are only logged.
 */
static void
try_to_keep(CvgAttemptFn keep, OrphanSearch search)
{
	ErrorData  *error = cvg_attempt(keep, &search);

	cvg_rethrow_if_canceled(error);
	if (error != NULL && error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
		ReThrowError(error);
	if (error != NULL)
		ereport(LOG,
				(errcode(error->sqlerrcode),
				 errmsg("could not look for rows that refer to deleted rows: %s", error->message)));
}

/* Ask for a search of the tables in which a move may have left late children unnoticed. */
static void
doubt_labels(const ExpiringTable *table)
{
	List	   *children = table->tombstones != NIL ? cvg_label_children(table->relid) : NIL;
	List	   *records = children != NIL ? cvg_orphan_records() : NIL;

	foreach_oid(child, records != NIL ? children : NIL)
	{
		CvgSlice	settled = cvg_orphan_record_of(records, child)->settled;

		foreach_ptr(CvgShelved, tombstone, table->tombstones)
		{
			if (!cvg_has_moved_away(tombstone->state, cvg_slice(NULL, 0)) ||
				(settled.len > 0 && cvg_rowstate_covered(tombstone->state, settled)))
				continue;
			cvg_orphan_record_doubt(child);
			break;
		}
	}
}

/* Record the deleted children and parents of one table. */
static void
keep_parents_of_table(const ExpiringTable *table)
{
	doubt_labels(table);
	if (table->children != NIL)
		try_to_keep(keep_children, (OrphanSearch) {table});
	foreach_ptr(CvgForeignKey, key, table->tombstones != NIL ? table->foreign_keys : NIL)
		try_to_keep(keep_parents_of_key, (OrphanSearch) {table, key});
}

void
cvg_expiring_keep_parents(const CvgExpiringTombstones *expiring)
{
	int			nest = 0;

	Assert(IsTransactionState());

	/*
	 * the manager must wait for no migration (a transaction with DDL), since migrations wait for
	 * the reports that it sends.  So limit waits for locks, and ignore holds, by which a migration
	 * on any node makes statements on its tables wait.
	 */
	cvg_pin_setting(&nest, expiring->tables == NIL, "lock_timeout", LOCK_TIMEOUT);
	CVG_SUSPEND(CVG_HOLDS);
	{
		foreach_ptr(ExpiringTable, table, expiring->tables)
			keep_parents_of_table(table);
	}
	CVG_END_SCOPE();
	cvg_codec_leave(nest);
}

/* ----------------------------------------------------------------
 *		Finding a deleted row
 * ----------------------------------------------------------------
 */

/* Return the row whose tombstone has the key of "wanted", or NULL. */
static CvgRowTexts *
find_by_key(Relation relation, const CvgRowTexts *wanted, Snapshot snapshot, CvgSlice *state)
{
	CvgRel	   *rel = cvg_rel(relation);
	CvgBuf		bytes = cvg_new_buf();
	CvgShelved	tombstone;
	CvgKey		key;

	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		CvgRelColumn *column = &rel->columns[rel->desc->keycols[i]];

		key.values[i] = cvg_codec_parse(&column->codec, wanted->values[column->attnum]);
		cvg_codec_put(&column->codec, key.values[i], false, &bytes);
	}
	key.bytes = cvg_buf_slice(&bytes);
	if (!cvg_shelf_find(CVG_TOMBSTONES, rel, &key, snapshot, &tombstone))
		return NULL;
	*state = tombstone.state;
	return row_of(relation, &tombstone);
}

/*
 * Scan the table's tombstones for rows that agree with "wanted" in these columns.  Returns the one
 * that was deleted last, or NULL.
 */
static CvgRowTexts *
find_by_scan(Relation relation, const CvgRowTexts *wanted, const Bitmapset *columns,
			 Snapshot snapshot, CvgSlice *state)
{
	MemoryContext per_row = AllocSetContextCreate(CurrentMemoryContext, "pg_converge deleted row",
												  ALLOCSET_DEFAULT_SIZES);
	CvgRowTexts *found = NULL;
	CvgStamp	deleted_at = 0;
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_TOMBSTONES, wanted->relid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext outer = MemoryContextSwitchTo(per_row);
		CvgShelved	tombstone;
		CvgRowTexts *row;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &tombstone);
		row = row_of(relation, &tombstone);
		for (int i = -1; row != NULL && (i = bms_next_member(columns, i)) >= 0;)
			row = cvg_texts_agree(row, wanted, i) ? row : NULL;
		MemoryContextSwitchTo(outer);
		if (row != NULL && cvg_rowstate_last_write(tombstone.state).stamp >= deleted_at)
		{
			deleted_at = cvg_rowstate_last_write(tombstone.state).stamp;
			found = row_of(relation, &tombstone);
			*state = cvg_slice_copy(tombstone.state);
		}
		MemoryContextReset(per_row);
	}
	cvg_shelf_end(&scan);
	MemoryContextDelete(per_row);
	return found;
}

void
cvg_each_deleted_row(Relation relation, const CvgDeletedSearch *search)
{
	MemoryContext per_row = AllocSetContextCreate(CurrentMemoryContext, "pg_converge deleted row",
												  ALLOCSET_DEFAULT_SIZES);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_TOMBSTONES, RelationGetRelid(relation), PG_INT64_MIN, PG_INT64_MAX,
					snapshot);
	for (int64 n = 0; n < search->limit && cvg_shelf_next(&scan); n++)
	{
		MemoryContext outer = MemoryContextSwitchTo(per_row);
		CvgShelved	tombstone;
		CvgRowTexts *row = NULL;
		CvgDot		deleted;
		bool		is_wanted;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &tombstone);
		deleted = cvg_rowstate_last_write(tombstone.state);
		is_wanted = search->matches(search->arg, deleted, NULL) &&
			(row = row_of(relation, &tombstone)) != NULL &&
			search->matches(search->arg, deleted, row);
		MemoryContextSwitchTo(outer);
		if (is_wanted)
			search->take(search->arg, deleted, row_of(relation, &tombstone));
		MemoryContextReset(per_row);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	MemoryContextDelete(per_row);
}

/* Does a foreign key refer to exactly these columns of a table? */
static bool
are_referenced(Oid relid, const Bitmapset *columns)
{
	foreach_ptr(CvgForeignKey, key, cvg_foreign_keys_to(relid))
	{
		Bitmapset  *referred = NULL;

		foreach_ptr(CvgKeyPair, pair, key->pairs)
			referred = bms_add_member(referred, pair->referred);
		if (bms_equal(referred, columns))
			return true;
	}
	return false;
}

CvgRowTexts *
cvg_deleted_row(Relation relation, const CvgRowTexts *wanted, CvgSlice *state)
{
	CvgRel	   *rel = cvg_rel(relation);
	Bitmapset  *given = NULL;
	Bitmapset  *key = NULL;
	CvgRowTexts *row = NULL;
	Snapshot	snapshot;

	Assert(rel != NULL && rel->rootid == wanted->relid);
	for (int i = 1; i <= wanted->natts; i++)
		given = wanted->values[i] != NULL ? bms_add_member(given, i) : given;
	for (int i = 0; i < rel->desc->nkeys; i++)
		key = bms_add_member(key, rel->columns[rel->desc->keycols[i]].attnum);
	*state = cvg_slice(NULL, 0);
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	if (key != NULL && bms_equal(given, key))
		row = find_by_key(relation, wanted, snapshot, state);
	else if (are_referenced(wanted->relid, given))
		row = find_by_scan(relation, wanted, given, snapshot, state);
	UnregisterSnapshot(snapshot);
	return row;
}
