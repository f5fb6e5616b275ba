/*-------------------------------------------------------------------------
 *
 * replace_rows.c
 *	  Replacing this node's version of rows with that of another node.
 *
 * A merge cannot mend damage, because the states say that nothing is missing.  Nor can a write: it
 * would reach healthy nodes, and add to their counters.  So the row and its state are stored as the
 * other node has them.  As in apply, only triggers that are enabled for replicas fire.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "commands/trigger.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "replication/apply/replace_rows.h"
#include "replication/apply/rowstore.h"
#include "storage/history/stored_rows.h"
#include "storage/loss/lost_row.h"
#include "storage/rows/lookup.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/inval.h"
#include "utils/snapmgr.h"

/* How often an insert is tried.  A stale index entry that points to its place fails one try. */
#define INSERT_TRIES	3

/* Return a copy of a version of a row. */
static CvgFetchAnswer
copy_version(const CvgFetchAnswer *row)
{
	return (CvgFetchAnswer) {.found = row->found,.state = cvg_slice_copy(row->state),
							.image = cvg_slice_copy(row->image),
							.descriptor = cvg_slice_copy(row->descriptor)};
}

CvgReplacement *
cvg_replacement(CvgSlice key, const CvgFetchAnswer *ours, const CvgFetchAnswer *theirs)
{
	CvgReplacement *r = palloc_object(CvgReplacement);

	*r = (CvgReplacement) {cvg_slice_copy(key), copy_version(ours), copy_version(theirs)};
	return r;
}

/* Is our version of the row still the one that was compared? */
static bool
is_unchanged(CvgRel *info, const CvgReplacement *r)
{
	CvgFetchAnswer now = {0};
	CvgFetchAnswer beside = {0};

	cvg_row_lookup_both(info, r->key, &now, &beside);
	return now.found == r->ours.found && cvg_slice_eq(now.state, r->ours.state) &&
		cvg_slice_eq(now.image, r->ours.image);
}

/* Return the table or partition to which the row of an image belongs; NULL if it cannot be read. */
static CvgTarget *
route_image(CvgStore *store, CvgSlice image)
{
	CvgColumnValue *row = palloc_array(CvgColumnValue, store->info->desc->ncolumns);
	TupleTableSlot *slot = store->plain != NULL ? store->plain->fresh :
		ExecInitExtraTupleSlot(store->estate, RelationGetDescr(store->rel), &TTSOpsVirtual);

	if (!cvg_image_to_slot(store->info, image, cvg_slice(NULL, 0), slot))
		return NULL;
	for (int i = 0; i < store->info->desc->ncolumns; i++)
	{
		int			at = store->info->columns[i].attnum - 1;

		row[i] = (CvgColumnValue) {true, slot->tts_isnull[at], slot->tts_values[at]};
	}
	return cvg_store_route(store, NULL, row);
}

/* Store the other node's row, over ours if "found" has that.  Returns whether it is stored. */
static bool
store_theirs(CvgStore *store, const CvgReplacement *r, const CvgKey *key, CvgTarget *found)
{
	CvgTarget  *target = route_image(store, r->theirs.image);
	CvgWrite	result = CVG_WRITE_RETRY;
	CvgViolation violation;
	Bitmapset  *all = NULL;

	if (target == NULL || (found != NULL && found != target))
		return false;
	(void) cvg_image_to_slot(target->info, r->theirs.image, cvg_slice(NULL, 0), target->fresh);
	cvg_row_set_state(target, cvg_varlena_copy(r->theirs.state));
	for (int i = 0; i < target->info->desc->ncolumns; i++)
		all = bms_add_member(all,
							 target->info->columns[i].attnum - FirstLowInvalidHeapAttributeNumber);
	if (found != NULL)
		result = cvg_row_update(target, all, &violation);
	for (int i = 0; found == NULL && i < INSERT_TRIES && result == CVG_WRITE_RETRY; i++)
		result = cvg_row_insert(target, &violation);
	if (result != CVG_WRITE_VIOLATES || violation.check || !r->contests)
		return result == CVG_WRITE_OK;

	/* the invalidation makes the manager decide which of the rows is visible */
	Assert(found == NULL);
	cvg_quarantine_absent(target->info, target->fresh, key, r->theirs.state, "unique",
						  violation.constraint);
	CacheInvalidateRelcache(store->rel);
	return true;
}

/* Carry out one replacement, as the table's owner.  Returns false if it is skipped. */
static bool
replace_row(CvgStore *store, const CvgReplacement *r)
{
	CvgTarget  *found = NULL;
	CvgShelved	shelved;
	CvgKey		key;

	if (!is_unchanged(store->info, r))
		return false;
	cvg_key_of_bytes(store->info, r->key, &key);

	/* a tombstone that is due for removal counts as absent, but still proves a delete */
	if (cvg_shelf_find(CVG_QUARANTINE, store->info, &key, NULL, &shelved) ||
		(r->is_damage && r->theirs.found == 1 &&
		 cvg_shelf_find(CVG_TOMBSTONES, store->info, &key, NULL, &shelved)))
		return false;
	if (r->ours.found == 1 && (store->info->desc->flags & CVG_DESC_KEYLESS))
		found = cvg_row_find_birth(store, r->key);
	else if (r->ours.found == 1 &&
			 !cvg_row_find(found = cvg_store_route(store, key.values, NULL), &key))
		return false;
	if (r->theirs.found == 1)
		return store_theirs(store, r, &key, found);
	return found != NULL && cvg_row_delete(found) == CVG_WRITE_OK;
}

/* Carry out the replacements whose other version is a row, or else those whose version is none. */
static void
replace_some(CvgStore *store, List *replacements, bool with_rows)
{
	foreach_ptr(CvgReplacement, r, replacements)
	{
		CHECK_FOR_INTERRUPTS();
		if (!r->done && (r->theirs.found == 1) == with_rows)
			r->done = replace_row(store, r);
		UpdateActiveSnapshotCommandId();
	}
}

/* Write the rows as the table's owner.  Removals come first, since they free unique values. */
static void
write_rows(CvgStore *store, List *replacements)
{
	CvgAsOwner	outer = cvg_as_owner_of(store->rel, CVG_SETTINGS_IF_CODE);

	AfterTriggerBeginQuery();
	replace_some(store, replacements, false);

	/* in the second pass, a row gets a unique value that a later row has given up */
	for (int pass = 0; pass < 2; pass++)
		replace_some(store, replacements, true);
	AfterTriggerEndQuery(store->estate);
	cvg_as_owner_end(&outer);
}

/* Return the image of a version if it is a row, and otherwise nothing. */
static CvgSlice
image_of(const CvgFetchAnswer *version)
{
	return version->found == 1 ? version->image : cvg_slice(NULL, 0);
}

/* Record our version of a row as a loss. */
static void
record_damage(Relation root, const CvgReplacement *r)
{
	CvgLoss		loss = cvg_lost_row(root, CVG_LOSS_DAMAGED, r->key, r->ours.state,
									image_of(&r->ours), image_of(&r->theirs));

	(void) cvg_loss_record(&loss);
}

void
cvg_replace_rows(Oid rootid, List *replacements)
{
	int			nest = NewGUCNestLevel();

	foreach_ptr(CvgReplacement, r, replacements)
	{
		if (r->theirs.found == 1)
			cvg_descriptor_store(r->theirs.descriptor);
	}
	(void) set_config_option("session_replication_role", "replica", PGC_SUSET, PGC_S_SESSION,
							 GUC_ACTION_SAVE, true, 0, false);
	PushCopiedSnapshot(GetLatestSnapshot());
	cvg_open_stores = NULL;		/* an error may have left some */
	CVG_SUSPEND(CVG_CAPTURE);
	{
		CvgStore   *store = cvg_store_open(rootid);

		write_rows(store, replacements);
		foreach_ptr(CvgReplacement, r, replacements)
		{
			if (r->done && r->is_damage)
				record_damage(store->rel, r);
		}
		cvg_stores_close();
	}
	CVG_END_SCOPE();
	PopActiveSnapshot();
	AtEOXact_GUC(true, nest);
}
