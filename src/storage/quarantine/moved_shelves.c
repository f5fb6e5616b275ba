/*-------------------------------------------------------------------------
 *
 * moved_shelves.c
 *	  The tombstones and quarantined rows of a table that leaves or joins a partitioned one.
 *
 * The image of such a row names its table, and decides for which table the row is sent to other
 * nodes.  So a copy gets a new image.  Its key and state stay as they are.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/replicated.h"
#include "node/sql/try_catch.h"
#include "optimizer/optimizer.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rights/as_owner.h"
#include "storage/quarantine/moved_shelves.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/partcache.h"
#include "utils/snapmgr.h"

/* ----------------------------------------------------------------
 *		The rows within a partition's bounds
 * ----------------------------------------------------------------
 */

CvgPartitionBounds *
cvg_partition_bounds(Oid partition)
{
	Relation	relation = table_open(partition, AccessShareLock);
	CvgPartitionBounds *bounds = palloc_object(CvgPartitionBounds);

	bounds->columns = CreateTupleDescCopy(RelationGetDescr(relation));
	bounds->qual = RelationGetPartitionQual(relation);
	table_close(relation, NoLock);
	return bounds;
}

/* The test of one row after another against a partition's bounds. */
typedef struct BoundsTest
{
	CvgRel	   *rel;			/* whose rows they are */
	Bitmapset  *columns;		/* that "qual" reads, as pull_varattnos() gives them */
	ExprState  *qual;
	ExprContext *context;
	CvgShelved	row;
	bool		is_outside;		/* the result */
} BoundsTest;

/* Test the row of a BoundsTest, unless a value is unknown.  A CvgAttemptFn. */
static void
test_bounds(void *arg)
{
	BoundsTest *test = arg;
	CvgRel	   *rel = test->rel;
	TupleTableSlot *slot = test->context->ecxt_scantuple;
	const CvgDescriptor *desc = cvg_image_definition(rel, test->row.image);
	const CvgValue **values = NULL;
	CvgKey		key;

	/* a key includes the columns by which its table is partitioned */
	if (rel->desc->nkeys > 0 && (desc == NULL || desc == rel->desc))
		cvg_key_of_bytes(rel, cvg_rel_ordinary_key(rel, test->row.key), &key);
	else if (desc != NULL)
		values = cvg_image_values(rel, test->row.image, desc, cvg_slice(NULL, 0));
	else
		return;
	for (int member = -1; (member = bms_next_member(test->columns, member)) >= 0;)
	{
		int			at = member + FirstLowInvalidHeapAttributeNumber - 1;
		const char *name = NameStr(TupleDescAttr(slot->tts_tupleDescriptor, at)->attname);
		int			i = cvg_descriptor_column(rel->desc, cvg_slice_cstring(name));

		if (i < 0 || (values != NULL ? values[i] == NULL : rel->desc->columns[i].keypos == 0) ||
			rel->columns[i].codec.type != TupleDescAttr(slot->tts_tupleDescriptor, at)->atttypid)
			return;
		slot->tts_isnull[at] = false;
		slot->tts_values[at] = values == NULL ? key.values[rel->desc->columns[i].keypos - 1] :
			cvg_codec_get(&rel->columns[i].codec, *values[i], &slot->tts_isnull[at]);
	}
	test->is_outside = !ExecCheck(test->qual, test->context);
}

/* Does the row of a BoundsTest lie outside?  Only a key of today can surely be read. */
static bool
is_outside(BoundsTest *test, bool in_doubt)
{
	test->is_outside = in_doubt;
	if (test->rel->desc->nkeys > 0 && !cvg_rel_key_is_unreadable(test->rel, test->row.key) &&
		cvg_image_definition(test->rel, test->row.image) == test->rel->desc)
		test_bounds(test);
	else
		cvg_rethrow_if_canceled(cvg_attempt(test_bounds, test));
	ResetExprContext(test->context);
	return test->is_outside;
}

void
cvg_each_shelved_within(CvgShelf shelf, Oid rootid, const CvgPartitionBounds *bounds,
						CvgShelvedRowFn fn, void *arg)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge shelved row",
											   ALLOCSET_DEFAULT_SIZES);
	CvgAsOwner	outer = cvg_as_owner(rootid, CVG_ALL_SETTINGS);
	int			nest = cvg_codec_enter();
	BoundsTest	test = {.context = CreateStandaloneExprContext()};
	CvgShelfScan scan;
	Snapshot	snapshot;

	if (bounds->columns != NULL)
	{
		pull_varattnos((Node *) bounds->qual, 1, &test.columns);
		test.qual = ExecInitCheck((List *) expression_planner((Expr *) bounds->qual), NULL);
		test.context->ecxt_scantuple =
			ExecStoreAllNullTuple(MakeSingleTupleTableSlot(bounds->columns, &TTSOpsVirtual));
	}
	cvg_tombstones_write();
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	cvg_shelf_begin(&scan, shelf, rootid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &test.row);
		test.rel = cvg_rel_by_oid(rootid);
		if (test.qual == NULL || !is_outside(&test, shelf == CVG_QUARANTINE))
			fn(test.rel, &test.row, arg);
		MemoryContextSwitchTo(old);
		MemoryContextReset(mcxt);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	if (test.qual != NULL)
		ExecDropSingleTupleTableSlot(test.context->ecxt_scantuple);
	FreeExprContext(test.context, true);
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
	MemoryContextDelete(mcxt);
}

/* ----------------------------------------------------------------
 *		Copying
 * ----------------------------------------------------------------
 */

/* Do two descriptors have columns of the same names and types, in the same order? */
static bool
have_same_order(const CvgDescriptor *a, const CvgDescriptor *b)
{
	bool		same = a->ncolumns == b->ncolumns;

	for (int i = 0; same && i < a->ncolumns; i++)
		same = cvg_slice_eq(a->columns[i].name, b->columns[i].name) &&
			cvg_slice_eq(a->columns[i].type_name, b->columns[i].type_name);
	return same;
}

/*
 * Make *copy the row of one table as a row of another, and *key its key there.  Returns false if
 * the key cannot be read.
 */
static bool
convert_row(CvgRel *from, CvgRel *to, const CvgShelved *row, CvgShelved *copy, CvgKey *key)
{
	const CvgDescriptor *desc = cvg_image_definition(from, row->image);
	bool		only_renames = desc == from->desc && have_same_order(desc, to->desc);
	const CvgValue **values =
		desc != NULL && !only_renames ? cvg_image_values(from, row->image, desc, row->state) : NULL;
	CvgBuf		columns = cvg_new_buf();
	CvgBuf		image = cvg_new_buf();
	int			n = 0;

	*copy = (CvgShelved) {.key = row->key,.state = cvg_rel_present_state(from, row->state)};
	if (only_renames)
	{
		cvg_put_u64(&image, to->desc->hash);
		cvg_put_bytes(&image, row->image.data + sizeof(uint64), row->image.len - sizeof(uint64));
	}
	if (desc != NULL && desc != from->desc && from->desc->nkeys > 0 &&
		!cvg_rel_key_is_unreadable(from, row->key))
	{
		/* its columns may have had other types */
		CvgBuf		bytes = cvg_new_buf();

		for (int k = 0; k < from->desc->nkeys; k++)
		{
			const CvgValue *value = values[from->desc->keycols[k]];

			if (value == NULL)
				return false;
			cvg_put_value(&bytes, value->kind, value->bytes.data, value->bytes.len);
		}
		copy->key = cvg_buf_slice(&bytes);
	}
	key->bytes = copy->key;
	if (to->desc->nkeys > 0 && !cvg_rel_key_is_unreadable(to, copy->key))
	{
		if (desc == from->desc)
			cvg_key_of_bytes(to, copy->key, key);
		else if (cvg_rel_try_key(to, copy->key, key->values) != NULL)
			return false;
	}
	for (int i = 0; values != NULL && i < to->desc->ncolumns; i++)
	{
		int			at = cvg_descriptor_column_near(from->desc, to->desc->columns[i].name, i);

		if (at < 0 || values[at] == NULL || (to->desc->columns[i].flags & CVG_COL_GENERATED))
			continue;
		cvg_put_varint(&columns, i);
		cvg_put_value(&columns, values[at]->kind, values[at]->bytes.data, values[at]->bytes.len);
		n++;
	}
	if (values != NULL)
	{
		cvg_image_start(&image, to->desc->hash, n);
		cvg_put_bytes(&image, columns.data, columns.len);
	}
	copy->image = cvg_buf_slice(&image);
	return true;
}

/* The table that gets tombstones. */
typedef struct Heir
{
	Oid			relid;
	bool		had_any;
	int64		n;				/* it has got so many */
} Heir;

/* Copy a tombstone to the Heir, and merge it with one that is there.  A CvgShelvedRowFn. */
static void
copy_tombstone(CvgRel *from, const CvgShelved *row, void *arg)
{
	Heir	   *heir = arg;
	CvgRel	   *to = cvg_rel_by_oid(heir->relid);
	CvgBuf		merged = cvg_new_buf();
	CvgShelved	copy;
	CvgShelved	there;
	CvgKey		key;

	if (!convert_row(from, to, row, &copy, &key))
		return;
	if (heir->had_any && cvg_shelf_find(CVG_TOMBSTONES, to, &key, NULL, &there))
	{
		there.state = cvg_rel_present_state(to, there.state);
		if (cvg_rowstate_knows(there.state, copy.state) ||
			cvg_rowstate_merge(there.state, copy.state, &merged) != CVG_OK)
			return;
		copy.state = cvg_buf_slice(&merged);
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &there.tid);
	}
	cvg_tombstone_insert(to, &key, copy.state, copy.image,
						 cvg_rel_key_is_unreadable(to, key.bytes) ? 0 : heir->n++);
}

void
cvg_copy_tombstones(Oid from, Oid to, const CvgPartitionBounds *bounds)
{
	if (!cvg_shelf_has(CVG_TOMBSTONES, from, PG_INT64_MIN, PG_INT64_MAX, NULL))
		return;
	cvg_descriptor_store(cvg_rel_by_oid(to)->desc_bytes);
	cvg_deleters_join(cvg_db(), to);
	cvg_each_shelved_within(CVG_TOMBSTONES, from, bounds, copy_tombstone,
							&(Heir) {to, cvg_shelf_has(CVG_TOMBSTONES, to, PG_INT64_MIN,
													   PG_INT64_MAX, NULL)});
	cvg_tombstones_write();
}

/* Record a quarantined row as lost with its table.  A CvgShelvedRowFn. */
static void
record_row(CvgRel *from, const CvgShelved *row, void *arg)
{
	Relation	relation = table_open(from->rootid, NoLock);
	CvgLoss		loss = cvg_lost_row(relation, CVG_LOSS_TABLE_DROPPED, row->key, row->state,
									row->image, cvg_slice(NULL, 0));

	(void) cvg_loss_record(&loss);
	table_close(relation, NoLock);
}

/*
 * Copy a quarantined row to another table, and log it again there if "logs".  If it does not fit,
 * record it instead.
 */
static void
copy_quarantined(CvgRel *from, const CvgShelved *row, Oid relid, const char *detail, bool logs)
{
	CvgRel	   *to = cvg_rel_by_oid(relid);
	CvgShelved	copy;
	CvgShelved	there;
	CvgKey		key;
	bool		fits = convert_row(from, to, row, &copy, &key);

	cvg_shelf_lock_quarantined(relid);
	cvg_descriptor_store(to->desc_bytes);
	if (fits && cvg_shelf_find(CVG_QUARANTINE, to, &key, NULL, &there))
	{
		if (cvg_rowstate_knows(there.state, copy.state))
			return;
		fits = cvg_rowstate_knows(copy.state, there.state) &&
			cvg_shelf_delete(CVG_QUARANTINE, &there.tid);
	}
	if (!fits)
	{
		record_row(from, row, NULL);
		return;
	}
	cvg_shelf_insert(CVG_QUARANTINE, to, &key, copy.state, copy.image, "partition", detail);
	cvg_quarantine_version_bump(cvg_db());
	if (logs)
		cvg_relog_image(to, to->desc->hash, copy.state, cvg_rel_ordinary_key(to, copy.key),
						copy.image);
}

/* Copy a quarantined row to the table whose OID is at "arg".  A CvgShelvedRowFn. */
static void
copy_to_parent(CvgRel *from, const CvgShelved *row, void *arg)
{
	copy_quarantined(from, row, *(Oid *) arg, "quarantined when its table was attached", true);
}

void
cvg_copy_quarantined(Oid from, Oid to, bool has_same_key)
{
	if (cvg_shelf_has(CVG_QUARANTINE, from, PG_INT64_MIN, PG_INT64_MAX, NULL))
		cvg_each_shelved_within(CVG_QUARANTINE, from, &(CvgPartitionBounds) {},
								has_same_key ? copy_to_parent : record_row, &to);
}

#define DETAIL_DETACHED "quarantined when its partition was detached"

void
cvg_move_quarantined(CvgRel *root, const CvgShelved *row, Oid detached, bool logs)
{
	ItemPointerData tid = row->tid;

	if (cvg_shelf_delete(CVG_QUARANTINE, &tid))
		copy_quarantined(root, row, detached, DETAIL_DETACHED, logs);
}

void
cvg_record_quarantined(Oid relid)
{
	if (cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL))
		cvg_each_shelved_within(CVG_QUARANTINE, relid, &(CvgPartitionBounds) {}, record_row, NULL);
}

void
cvg_record_moved_rows(Oid relid)
{
	if (!cvg_quarantine_has_detail(relid, DETAIL_DETACHED))
		return;
	(void) cvg_lock_table_tree(relid, AccessExclusiveLock);
	cvg_record_quarantined(relid);
}
