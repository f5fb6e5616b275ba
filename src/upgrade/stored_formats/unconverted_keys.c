/*-------------------------------------------------------------------------
 *
 * unconverted_keys.c
 *	  Converting the keys that releases before 0.8.0 have left, for ALTER EXTENSION UPDATE.
 *
 * Their ALTER COLUMN TYPE did not convert the keys of deleted and quarantined rows
 * (schema/history/converted_key.c).  Such a key does not say which types it has.  But the row's
 * image has the key too, and names its definition.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "schema/history/converted_key.h"
#include "storage/history/stored_rows.h"
#include "storage/rows/rowscan.h"
#include "storage/table/invalid_value.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "upgrade/stored_formats/conversions.h"
#include "utils/inval.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* Has a key column of the table ever had another type, or been recomputed? */
static bool
key_was_converted(const CvgRel *root)
{
	int			npast;
	const CvgPastColumn *past = cvg_history_columns(root->rootid, &npast);

	for (int k = 0; k < root->desc->nkeys; k++)
	{
		int			column = root->desc->keycols[k];

		for (int i = 0; i < npast; i++)
		{
			if (past[i].attnum == root->columns[column].attnum &&
				(past[i].derived != NULL ||
				 !cvg_type_same(past[i].type_name, root->desc->columns[column].type_name)))
				return true;
		}
	}
	return false;
}

/* Return the converted key in a row's image, if its stored key is still that of the image. */
static CvgSlice
key_from_image(CvgRel *root, const CvgShelved *row, void *arg)
{
	const CvgDescriptor *desc = cvg_image_definition(root, row->image);
	CvgSlice	stored = cvg_rel_ordinary_key(root, row->key);
	CvgBuf		key = cvg_new_buf();
	const CvgValue **values;

	if (desc == NULL || desc->hash == root->desc->hash ||
		!cvg_slice_eq(cvg_key_of_image(row->image, desc, stored), stored))
		return stored;
	values = cvg_image_values(root, row->image, desc, cvg_slice(NULL, 0));
	for (int i = 0; i < root->desc->nkeys; i++)
	{
		const CvgValue *value = values[root->desc->keycols[i]];

		if (value == NULL)
			return stored;
		cvg_put_value(&key, value->kind, value->bytes.data, value->bytes.len);
	}
	return cvg_buf_slice(&key);
}

/* Does a row on this shelf have a key that was left unconverted? */
static bool
has_old_key(CvgRel *root, CvgShelf shelf)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge old key",
											   ALLOCSET_DEFAULT_SIZES);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	bool		found = false;
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, shelf, root->rootid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (!found && cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		CvgShelved	row;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		found = !cvg_slice_eq(key_from_image(root, &row, NULL),
							  cvg_rel_ordinary_key(root, row.key));
		MemoryContextSwitchTo(old);
		MemoryContextReset(mcxt);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	MemoryContextDelete(mcxt);
	return found;
}

/* Convert the old keys of the Relation "arg".  Its writers are locked out only if there are any. */
static void
convert_table(void *arg)
{
	CvgRel	   *root = cvg_rel(arg);
	CvgAsOwner	outer;

	if (root == NULL || !key_was_converted(root) ||
		!(has_old_key(root, CVG_QUARANTINE) || has_old_key(root, CVG_TOMBSTONES)))
		return;
	(void) cvg_lock_table_tree(root->rootid, ShareRowExclusiveLock);
	outer = cvg_as_owner(root->rootid, CVG_SETTINGS_IF_CODE);
	cvg_replace_shelved_keys(root->rootid, key_from_image, NULL);
	cvg_as_owner_end(&outer);
	CacheInvalidateRelcache(arg);	/* the manager then looks at the quarantine */
}

/* Convert the old keys of all tables.  A table for which that fails does not stop the update. */
void
cvg_convert_old_keys(void)
{
	foreach_oid(relid, cvg_registered_tables())
	{
		Relation	rel = try_relation_open(relid, AccessShareLock);
		const ErrorData *error;

		if (rel == NULL)
			continue;
		error = cvg_stored_attempt(convert_table, rel);
		if (error != NULL)
			ereport(WARNING,
					(errcode(error->sqlerrcode),
					 errmsg("could not convert the keys of the deleted and quarantined rows of "
							"table \"%s\": %s", RelationGetRelationName(rel), error->message)));
		relation_close(rel, AccessShareLock);
	}
}
