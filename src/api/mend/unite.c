/*-------------------------------------------------------------------------
 *
 * unite.c
 *	  converge.unite(): merge a quarantined duplicate into the visible row.
 *
 * If two nodes insert different rows with the same unique value, the later row is quarantined: it
 * is kept aside, and the other stays visible.  unite() is for when both describe the same thing.
 * All rows that refer to the quarantined row are updated to refer to the visible row
 * (references.c), its values are merged into that row (duplicate_values.c), and it is discarded.
 * It stays on record as a *loss* (converge.losses), and all other changes are stored with that
 * record, for undo_unite.c.
 *
 * A *mend* is one call of unite(), with the list of its changes; those of one statement have the
 * same *step* number.  The *blockers* of a row are the visible rows with the same value in a unique
 * index.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/duplicate_values.h"
#include "api/mend/named_keys.h"
#include "api/mend/references.h"
#include "api/mend/row_sql.h"
#include "core/row/rowstate.h"
#include "node/backend/json_fields.h"
#include "node/catalog/losses.h"
#include "storage/quarantine/discard.h"
#include "storage/table/key_names.h"
#include "utils/rel.h"

/*
 * Return the values with which a row was merged before, or NULL.  A write that was still on its way
 * brings a discarded row back into the quarantine, and its counts must not be added twice.
 */
static CvgRowTexts *
merged_before(Oid relid, const CvgQuarantinedRow *quarantined)
{
	Datum		texts = cvg_united_before(relid, cvg_json_text(quarantined->key),
										  cvg_rowstate_born_at(quarantined->shelved.state));

	return texts != (Datum) 0 ? cvg_texts_from_array(relid, texts) : NULL;
}

/*
 * Discard a quarantined row, and return it with the visible row that it conflicts with.  Returns
 * NULL, and discards nothing, if a visible row has the same key: the two are about to be merged
 * anyway.  ERROR unless it conflicts with exactly one row.
 */
static CvgUnitedPair *
discard_duplicate(const CvgMend *mend, const CvgQuarantinedRow *quarantined, List *indexes)
{
	CvgRowTexts *row = cvg_quarantined_texts(quarantined);
	List	   *blockers = cvg_find_blockers(row, indexes);
	CvgUnitedPair *duplicate = palloc_object(CvgUnitedPair);

	if (cvg_is_superseded(row, blockers))
		return NULL;
	*duplicate = (CvgUnitedPair) {row, cvg_sole_blocker(blockers)};
	if (duplicate->kept == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("quarantined row does not conflict with exactly one row of table \"%s\"",
						RelationGetRelationName(quarantined->relation)),
				 errhint("Use converge.restore() to bring it back with another value, or "
						 "converge.discard() to remove it.")));
	duplicate->index = ((CvgBlocker *) linitial(blockers))->index;
	duplicate->earlier = merged_before(row->relid, quarantined);
	duplicate->writer = cvg_rowstate_birth(quarantined->shelved.state).replica;
	duplicate->born_at = cvg_rowstate_born_at(quarantined->shelved.state);
	duplicate->written_at = cvg_rowstate_last_write(quarantined->shelved.state).stamp;
	if (mend->takes_latest)
		duplicate->state = quarantined->shelved.state;
	cvg_discard(quarantined);
	return duplicate;
}

/*
 * Return a change in the form in which it is stored.  Of an updated row, only the key and the
 * redirected columns are kept; all columns if the table has no key.
 */
static CvgUnitedChange *
stored_form(const CvgMendChange *change, const Bitmapset *key)
{
	CvgUnitedChange *stored = palloc_object(CvgUnitedChange);
	CvgRowTexts *old_row = cvg_texts_copy(change->old_row);
	CvgRowTexts *new_row = cvg_texts_copy(change->new_row);

	for (int i = 1; i <= old_row->natts && change->action == CVG_MEND_UPDATE && key != NULL; i++)
	{
		if (!bms_is_member(i, key) &&
			(!bms_is_member(i, change->columns) || cvg_texts_agree(old_row, new_row, i)))
			old_row->known[i] = new_row->known[i] = false;
	}
	*stored = (CvgUnitedChange) {change->step, old_row->relid, change->loss_id,
								 cvg_texts_to_array(old_row), cvg_texts_to_array(new_row)};
	return stored;
}

/* Store the elements of mend->changes from index "first" on, with the record of a loss. */
static void
store_changes(const CvgMend *mend, int first, int64 loss_id)
{
	List	   *stored = NIL;
	Oid			relid = InvalidOid;
	Bitmapset  *key = NULL;

	Assert(first >= 0 && first < list_length(mend->changes));
	for (int i = first; i < list_length(mend->changes); i++)
	{
		const CvgMendChange *change = list_nth(mend->changes, i);

		if (change->old_row->relid != relid)
			key = cvg_identifying_columns(relid = change->old_row->relid);
		stored = lappend(stored, stored_form(change, key));
	}
	cvg_united_changes_store(loss_id, stored);
}

/*
 * Redirect the references to a discarded row, merge its values, record the loss and all changes,
 * and return the number of references.
 */
static int64
unite_row(CvgMend *mend, const CvgUnitedPair *duplicate)
{
	int			first = list_length(mend->changes);
	int64		references;
	int64		loss_id;

	mend->writer = duplicate->writer;
	mend->born_at = duplicate->born_at;
	mend->written_at = duplicate->written_at;
	references = cvg_redirect(mend, &(CvgRedirect) {duplicate->removed, duplicate->kept});
	loss_id = cvg_merge_duplicate(mend, duplicate, CVG_MEND_DISCARD);
	store_changes(mend, first, loss_id);
	return references;
}

/*
 * Merge each quarantined row that matches the key, and return the number of redirected references.
 * This is the CvgMendFn for the arguments (table, key, columns).
 */
static Datum
unite_rows(CvgMend *mend, Relation relation, FunctionCallInfo fcinfo)
{
	List	   *indexes = cvg_unique_indexes(RelationGetRelid(relation));
	List	   *duplicates = NIL;
	int64		references = 0;

	cvg_check_key_names(relation, PG_GETARG_JSONB_P(1));

	/* the references without a foreign key that the caller has listed */
	mend->named_keys = cvg_named_keys(RelationGetRelid(relation), PG_GETARG_ARRAYTYPE_P(2));

	/* all are discarded first, since one of them may refer to another */
	foreach_ptr(CvgQuarantinedRow, row, cvg_quarantined_rows_lock(relation, PG_GETARG_DATUM(1)))
		duplicates = lappend(duplicates, discard_duplicate(mend, row, indexes));
	foreach_ptr(CvgUnitedPair, duplicate, duplicates)
	{
		if (duplicate != NULL)
			references += unite_row(mend, duplicate);
	}
	return Int64GetDatum(references);
}

/*
 * converge.unite(): merge quarantined duplicates, and return the number of redirected references.
 */
CVG_FUNCTION(unite)
{
	return cvg_mend(fcinfo, unite_rows);
}

/* converge.preview_unite(): list the rows that converge.unite() would change. */
CVG_FUNCTION(preview_unite)
{
	return cvg_mend_preview(fcinfo, unite_rows);
}

/* Like unite_rows(), but each column gets the later of the two values. */
static Datum
unite_latest_rows(CvgMend *mend, Relation relation, FunctionCallInfo fcinfo)
{
	mend->takes_latest = true;
	return unite_rows(mend, relation, fcinfo);
}

/* converge.unite_latest(): like converge.unite(), but merge as two inserts of one key would. */
CVG_FUNCTION(unite_latest)
{
	return cvg_mend(fcinfo, unite_latest_rows);
}

/* converge.preview_unite_latest(): list the rows that converge.unite_latest() would change. */
CVG_FUNCTION(preview_unite_latest)
{
	return cvg_mend_preview(fcinfo, unite_latest_rows);
}

/*
 * Set or remove the rule that merges duplicates automatically, for the arguments (table, columns).
 * The rule runs in the background, so the columns are checked now.
 */
static Datum
change_rule(FunctionCallInfo fcinfo, bool takes_latest)
{
	cvg_change_unite_rule(fcinfo, takes_latest);
	if (!PG_ARGISNULL(1))
		(void) cvg_named_keys(PG_GETARG_OID(0), PG_GETARG_ARRAYTYPE_P(1));
	PG_RETURN_VOID();
}

/* converge.unite_always(): set or remove the rule that calls converge.unite(). */
CVG_FUNCTION(unite_always)
{
	return change_rule(fcinfo, false);
}

/* converge.unite_latest_always(): set or remove the rule that calls converge.unite_latest(). */
CVG_FUNCTION(unite_latest_always)
{
	return change_rule(fcinfo, true);
}
