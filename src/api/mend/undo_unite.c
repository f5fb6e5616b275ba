/*-------------------------------------------------------------------------
 *
 * undo_unite.c
 *	  converge.undo_unite(): reverse what converge.unite() has changed.
 *
 * unite() merges a quarantined duplicate into the visible row: it updates the rows that refer to
 * the duplicate, deletes those that would become duplicates themselves, and discards the
 * quarantined row.  It records that row as a *loss* (converge.losses), and stores all changes with
 * it.  The changes of one statement have the same *step* number.
 *
 * The stored changes are undone in reverse order, by ordinary statements.  So the row that was
 * quarantined is inserted first, with the caller's values that keep it from conflicting again.
 * Then each UPDATE is reversed, as one statement again, and the duplicates that were deleted are
 * inserted.
 *
 * An updated row that is quarantined is set back there (quarantined_children.c).
 * A row that no longer has the values that unite() gave it is left alone, and listed as skipped.
 *
 * The *named keys* are the references that the caller has listed in the parameter "columns".  A
 * *blocker* of a row is a visible row with the same value in a unique index.  It *supersedes* the
 * row if it has the row's own key.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/mend.h"
#include "api/mend/named_keys.h"
#include "api/mend/quarantined_children.h"
#include "api/mend/row_sql.h"
#include "node/backend/json_fields.h"
#include "node/catalog/losses.h"
#include "node/sql/sql.h"
#include "storage/quarantine/discard.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/* Updated rows of one table and step that are found by the same columns. */
typedef struct Batch
{
	Oid			relid;
	Bitmapset  *compared;		/* the key and the changed columns; without a key, all columns */
	Bitmapset  *changed;		/* the columns that are set back */
	List	   *changes;		/* of CvgMendChange */
	List	   *missed;			/* those whose rows are not in the table */
} Batch;

/* ----------------------------------------------------------------
 *		What is to be undone
 * ----------------------------------------------------------------
 */

/*
 * Return the id of the latest loss that unite() has recorded for the row with this key.  ERROR
 * unless the key matches exactly one row.
 */
static int64
find_loss(Relation relation, Datum key)
{
	List	   *rows = cvg_catalog_rows("SELECT max(id) FROM converge_internal.lost_rows "
										"WHERE relid = $1 AND kind = 'united' "
										"AND identity @> $2::jsonb GROUP BY identity",
										RelationGetRelid(relation), cvg_json_text(key));

	if (rows == NIL)
		ereport(ERROR,
				(errcode(ERRCODE_NO_DATA_FOUND),
				 errmsg("no merged duplicate row of table \"%s\" matches %s",
						RelationGetRelationName(relation), cvg_json_text(key)),
				 errhint("Call this function on the node that ran converge.unite(). Only that node "
						 "has the removed row in converge.losses.")));
	if (list_length(rows) > 1)
		ereport(ERROR,
				(errcode(ERRCODE_CARDINALITY_VIOLATION),
				 errmsg("more than one merged duplicate row of table \"%s\" matches %s",
						RelationGetRelationName(relation), cvg_json_text(key)),
				 errhint("Specify all key columns.")));
	return pg_strtoint64(((CvgColumnText *) linitial(rows))[0]);
}

/*
 * Return the CvgMendChanges that are stored with a loss, the last one first.  Those of dropped
 * tables are left out.  ERROR if there are none.
 */
static List *
read_changes(Relation relation, int64 loss_id)
{
	List	   *changes = NIL;

	foreach_ptr(CvgUnitedChange, stored, cvg_united_changes(loss_id))
	{
		CvgMendChange *change = palloc_object(CvgMendChange);

		if (get_rel_name(stored->relid) == NULL)
			continue;

		/* removed_as is the loss that records a removed row, and 0 for an updated row */
		*change = (CvgMendChange) {
			stored->removed_as == loss_id ? CVG_MEND_DISCARD :
			stored->removed_as != 0 ? CVG_MEND_DELETE : CVG_MEND_UPDATE,
			cvg_texts_from_array(stored->relid, stored->old_texts),
			cvg_texts_from_array(stored->relid, stored->new_texts), stored->step, stored->removed_as
		};
		changes = lappend(changes, change);
	}
	if (changes == NIL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("no changes are recorded for the merged duplicate row of table \"%s\"",
						RelationGetRelationName(relation)),
				 errdetail("The row was removed when a row of another table was merged, or by an "
						   "earlier release."),
				 errhint("Call converge.undo_unite() for the row of the other table, or bring this "
						 "row back with converge.restore().")));
	return changes;
}

/*
 * Return the columns in which a change has altered its row.  If the caller has listed columns,
 * return only those among them.
 */
static Bitmapset *
columns_to_undo(const CvgMend *mend, const CvgMendChange *change)
{
	const CvgRowTexts *row = change->old_row;
	Bitmapset  *named = NULL;
	Bitmapset  *columns = NULL;

	foreach_ptr(CvgForeignKey, key, mend->named_keys)
	{
		foreach_ptr(CvgKeyPair, pair, key->child == row->relid ? key->pairs : NIL)
			named = bms_add_member(named, pair->referring);
	}
	for (int i = 1; i <= row->natts; i++)
	{
		if (OidIsValid(get_atttype(row->relid, i)) && !cvg_texts_agree(row, change->new_row, i) &&
			(mend->named_keys == NIL || bms_is_member(i, named)))
			columns = bms_add_member(columns, i);
	}
	return columns;
}

/* ----------------------------------------------------------------
 *		Rows that were updated
 * ----------------------------------------------------------------
 */

/*
 * Add an updated row to the Batch for its table and compared columns, which is created if needed,
 * and return the list of batches.  "changed" has the columns to set back.
 */
static List *
add_to_batch(List *batches, CvgMendChange *change, Bitmapset *changed)
{
	const CvgRowTexts *row = change->new_row;
	Bitmapset  *compared = NULL;
	Batch	   *batch;

	Assert(change->action == CVG_MEND_UPDATE);
	for (int i = 1; i <= row->natts; i++)
	{
		if (row->known[i] && OidIsValid(get_atttype(row->relid, i)))
			compared = bms_add_member(compared, i);
	}
	foreach_ptr(Batch, other, batches)
	{
		if (other->relid == row->relid && bms_equal(other->compared, compared))
		{
			other->changed = bms_add_members(other->changed, changed);
			other->changes = lappend(other->changes, change);
			return batches;
		}
	}
	batch = palloc_object(Batch);
	*batch = (Batch) {row->relid, compared, changed, list_make1(change)};
	return lappend(batches, batch);
}

/* Return a condition on a row "c" with which the server can find a batch's rows by an index. */
static char *
key_condition(const Batch *batch)
{
	List	   *key = cvg_key_columns(batch->relid);
	StringInfoData condition;
	AttrNumber	attnum;

	if (key == NIL || !bms_is_member(linitial_int(key), batch->compared))
		return pstrdup("true");
	attnum = (AttrNumber) linitial_int(key);
	initStringInfo(&condition);
	appendStringInfo(&condition, "c.%s %s ANY (VALUES (NULL)",
					 cvg_column_name(batch->relid, attnum),
					 cvg_equals_operator(get_atttype(batch->relid, attnum)));
	foreach_ptr(CvgMendChange, change, batch->changes)
		appendStringInfo(&condition, ", (%s)", cvg_value_constant(change->new_row, attnum));
	appendStringInfoChar(&condition, ')');
	return condition.data;
}

/* Return the compared values of a row as one text, as locate_rows() computes it in SQL. */
static char *
fingerprint(const Batch *batch, const CvgRowTexts *row)
{
	StringInfoData text;

	initStringInfo(&text);
	for (int i = -1; (i = bms_next_member(batch->compared, i)) >= 0;)
		appendStringInfo(&text, "%s,",
						 row->values[i] != NULL ? quote_literal_cstr(row->values[i]) : "NULL");
	return text.data;
}

/*
 * Find and lock the rows of a batch that still are as unite() has left them.  SPI_tuptable then has
 * one row for each change of the batch: the tableoid and ctid of its row, or nulls.  Values are
 * compared as texts, since not every type has an equality operator.  Identical rows of a table
 * without a key are matched to the changes one by one.
 */
static void
locate_rows(const Batch *batch, const char *condition)
{
	const char *computed = "''";
	StringInfoData wanted;
	int			nest;

	Assert(batch->changes != NIL);

	/* the first plan computes the constants of the indexes, which must not be in our time zone */
	(void) cvg_sql(psprintf("SELECT FROM %s LIMIT 0", cvg_own_rows(batch->relid)), "");
	nest = cvg_codec_enter();
	initStringInfo(&wanted);
	for (int i = 0; i < list_length(batch->changes); i++)
	{
		const CvgMendChange *change = list_nth(batch->changes, i);

		appendStringInfo(&wanted, "%s(%d, %s)", i > 0 ? ", " : "", i,
						 quote_literal_cstr(fingerprint(batch, change->new_row)));
	}
	for (int i = -1; (i = bms_next_member(batch->compared, i)) >= 0;)
		computed = psprintf("%s || format('%%L,', c.%s) COLLATE \"C\"", computed,
							cvg_column_name(batch->relid, i));
	(void) cvg_sql(psprintf("WITH wanted (place, print) AS (VALUES %s),"
							" found AS (SELECT c.tableoid AS relid, c.ctid AS tid, %s AS print"
							"   FROM %s c WHERE %s AND %s IN (SELECT print FROM wanted)"
							"   FOR NO KEY UPDATE OF c)"
							" SELECT f.relid, f.tid"
							" FROM (SELECT *, row_number() OVER (PARTITION BY print) FROM wanted) w"
							"   LEFT JOIN (SELECT *, row_number() OVER (PARTITION BY print)"
							"     FROM found) f USING (print, row_number) ORDER BY w.place",
							wanted.data, computed, cvg_own_rows(batch->relid), condition, computed),
				   "");
	cvg_codec_leave(nest);
}

/*
 * Lock the rows of a batch, and return the UPDATE that gives them their old values; NULL if all
 * have changed since.  The changes whose rows are not found go into batch->missed.
 */
static CvgUpdate *
make_reverse_update(Batch *batch)
{
	CvgUpdate  *update = palloc_object(CvgUpdate);
	const char *aliases = "relid, tid";
	StringInfoData rows;

	*update = (CvgUpdate) {batch->relid, batch->changed,
						   palloc0(sizeof(char *) * (MaxHeapAttributeNumber + 1)),
						   .condition = key_condition(batch)};
	for (int i = -1; (i = bms_next_member(batch->changed, i)) >= 0;)
	{
		aliases = psprintf("%s, v%d", aliases, i);
		update->values[i] = psprintf("w.v%d", i);
	}
	locate_rows(batch, update->condition);
	initStringInfo(&rows);
	for (int n = 0; n < list_length(batch->changes); n++)
	{
		CvgMendChange *change = list_nth(batch->changes, n);

		if (cvg_sql_text(n, 1) == NULL)
		{
			batch->missed = lappend(batch->missed, change);
			continue;
		}
		appendStringInfo(&rows, "%s('%s'::pg_catalog.oid, '%s'::pg_catalog.tid",
						 rows.len > 0 ? ", " : "", cvg_sql_text(n, 1), cvg_sql_text(n, 2));
		for (int i = -1; (i = bms_next_member(batch->changed, i)) >= 0;)
			appendStringInfo(&rows, ", %s", cvg_value_constant(change->old_row, i));
		appendStringInfoChar(&rows, ')');
	}
	update->rows = psprintf("SELECT c.tableoid, c.ctid, COALESCE(c.*) AS old_row, v.*"
							" FROM %s c JOIN (VALUES %s) v (%s) ON c.ctid OPERATOR(pg_catalog.=)"
							" v.tid AND c.tableoid OPERATOR(pg_catalog.=) v.relid",
							cvg_own_rows(batch->relid), rows.data, aliases);
	return rows.len > 0 ? update : NULL;
}

/* Set the missed rows of a batch back in the quarantine, or else list them as skipped. */
static void
undo_missed(CvgMend *mend, const Batch *batch, Oid parent)
{
	foreach_ptr(CvgMendChange, change, batch->missed)
	{
		CvgChild   *child = cvg_find_changed_child(change, columns_to_undo(mend, change), parent);

		if (child == NULL || cvg_take_along(mend, child) == NULL)
			cvg_mend_add_change(mend,
								(CvgMendChange) {CVG_MEND_SKIP, change->new_row, change->old_row});
	}
}

/*
 * Reverse the updates of one step, given as a list of Batch, with a single statement.  "parent" is
 * the table of the call.
 */
static void
undo_updates(CvgMend *mend, List *batches, Oid parent)
{
	List	   *updates = NIL;
	CvgAsOwner	outer;

	if (batches == NIL)
		return;

	/* the changes come in reverse order, so this is the table on which unite() has acted */
	outer = cvg_act_on(&mend->caller, ((Batch *) llast(batches))->relid);
	foreach_ptr(Batch, batch, batches)
	{
		CvgUpdate  *update;

		cvg_mend_check_table(batch->relid);
		update = make_reverse_update(batch);
		updates = update != NULL ? lappend(updates, update) : updates;
	}
	cvg_mend_update(mend, updates);
	foreach_ptr(Batch, batch, batches)
		undo_missed(mend, batch, parent);
	cvg_act_end(&outer);
}

/* ----------------------------------------------------------------
 *		Rows that were removed
 * ----------------------------------------------------------------
 */

/*
 * Insert the row that was quarantined, with the caller's "values".  Does nothing if
 * converge.restore() has inserted it already.  ERROR if the values change its key, or if it still
 * conflicts with another row.
 */
static void
undo_discard(CvgMend *mend, const CvgMendChange *change, Jsonb *values)
{
	const CvgRowTexts *old_row = change->old_row;
	CvgRowTexts *row = cvg_row_with_values(mend, old_row, values, "changes");
	Bitmapset  *key = cvg_identifying_columns(row->relid);
	List	   *blockers;

	Assert(change->action == CVG_MEND_DISCARD);
	for (int i = -1; (i = bms_next_member(key, i)) >= 0;)
	{
		if (!cvg_texts_agree(old_row, row, i))
			ereport(ERROR,
					(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
					 errmsg("cannot change key column \"%s\" while undoing",
							get_attname(row->relid, i, false)),
					 errdetail("The references that are restored contain the old key.")));
	}
	blockers = cvg_find_blockers(row, cvg_unique_indexes(row->relid));
	if (cvg_is_superseded(row, blockers))
		return;
	if (blockers != NIL)
		ereport(ERROR,
				(errcode(ERRCODE_UNIQUE_VIOLATION),
				 errmsg("restored row still conflicts with another row of table \"%s\"",
						get_rel_name(row->relid)),
				 errdetail("Both have %s.",
						   cvg_json_text(cvg_row_jsonb(
							   row, ((CvgBlocker *) linitial(blockers))->index->columns))),
				 errhint("Give the restored row another value in parameter \"changes\", or change "
						 "the other row first.")));
	cvg_mend_add_change(mend, (CvgMendChange) {CVG_MEND_INSERT, NULL, cvg_insert_row(row)});
}

/*
 * Insert a duplicate that unite() has deleted, and retract its loss.  It is listed as skipped if
 * another row has taken one of its unique values since.
 */
static void
undo_delete(CvgMend *mend, const CvgMendChange *change)
{
	const CvgRowTexts *row = change->old_row;
	CvgAsOwner	outer = cvg_act_on(&mend->caller, row->relid);

	Assert(change->action == CVG_MEND_DELETE);
	cvg_mend_check_table(row->relid);
	if (cvg_find_blockers(row, cvg_unique_indexes(row->relid)) != NIL)
		cvg_mend_add_change(mend, (CvgMendChange) {CVG_MEND_SKIP, NULL, row});
	else
	{
		cvg_mend_add_change(mend, (CvgMendChange) {CVG_MEND_INSERT, NULL, cvg_insert_row(row)});
		cvg_loss_retract(change->loss_id);
	}
	cvg_act_end(&outer);
}

/* ----------------------------------------------------------------
 *		The function
 * ----------------------------------------------------------------
 */

/* Warn of the rows that were left alone, since the caller may not look at the result. */
static void
warn_of_skipped(const CvgMend *mend)
{
	int			skipped = 0;

	foreach_ptr(CvgMendChange, change, mend->changes)
		skipped += change->action == CVG_MEND_SKIP;
	if (skipped > 0)
		ereport(WARNING,
				(errmsg_plural("%d row was changed after converge.unite(), and is left as it is",
							   "%d rows were changed after converge.unite(), and are left as they "
							   "are", skipped, skipped),
				 errhint("The result lists them with the action \"skip\".")));
}

/*
 * Undo the stored changes of one merged row.  This is the CvgMendFn for the arguments (table, key,
 * changes, columns).  If columns are listed, only the changes of those references are undone, and
 * the loss stays on record.
 */
static Datum
undo_changes(CvgMend *mend, Relation relation, FunctionCallInfo fcinfo)
{
	List	   *batches = NIL;
	int32		step = 0;
	int64		loss_id;

	/* we need only the lock, which keeps out a concurrent unite() or restore() on the table */
	(void) cvg_quarantined_rows_lock(relation, PG_GETARG_DATUM(1));
	loss_id = find_loss(relation, PG_GETARG_DATUM(1));
	mend->named_keys = cvg_named_keys(RelationGetRelid(relation), PG_GETARG_ARRAYTYPE_P(3));
	foreach_ptr(CvgMendChange, change, read_changes(relation, loss_id))
	{
		Bitmapset  *columns = columns_to_undo(mend, change);

		if (change->step != step)
		{
			undo_updates(mend, batches, RelationGetRelid(relation));
			batches = NIL;
			step = change->step;
		}
		if (change->action == CVG_MEND_DISCARD && mend->named_keys == NIL)
			undo_discard(mend, change, PG_GETARG_JSONB_P(2));
		else if (change->action == CVG_MEND_DELETE && columns != NULL)
			undo_delete(mend, change);
		else if (change->action == CVG_MEND_UPDATE && columns != NULL)
			batches = add_to_batch(batches, change, columns);
	}
	undo_updates(mend, batches, RelationGetRelid(relation));
	warn_of_skipped(mend);
	if (mend->named_keys == NIL)
	{
		cvg_united_changes_delete(loss_id);
		cvg_loss_retract(loss_id);
	}
	return (Datum) 0;
}

/* converge.undo_unite(): undo converge.unite() for one row, and list the changes. */
CVG_FUNCTION(undo_unite)
{
	return cvg_mend_and_list(fcinfo, undo_changes);
}
