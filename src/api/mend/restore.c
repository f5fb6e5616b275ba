/*-------------------------------------------------------------------------
 *
 * restore.c
 *	  converge.restore(): insert a quarantined, lost or deleted row again, with other values if the
 *	  caller gives some.
 *
 * The values come from one of three places:
 * - the quarantine, which has the replicated rows that violate a constraint on this node;
 * - the *losses*, the rows that a conflict has replaced or deleted (converge.losses);
 * - a tombstone, the record of a deleted row, if it still has the values.
 *
 * The row is inserted by an ordinary statement (acting.h), which replaces a quarantined row of
 * the same key on all nodes.  If it gets another key or unique value, the rows that refer to it are
 * updated (references.c).
 *
 * The row that has won the conflict has that old key or value too, so a reference alone does not
 * say which of the two rows it means.  We update the referring rows that the losing node wrote
 * between its write of the row and the conflict.  Between split tables, the split columns decide.
 * Those that are still on their way become losses when they arrive.
 *
 * A *mend* is one call of this function, with the list of its changes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/moved_rows.h"
#include "api/mend/named_keys.h"
#include "api/mend/references.h"
#include "api/mend/row_sql.h"
#include "node/backend/json_fields.h"
#include "node/catalog/losses.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "storage/loss/deleted_parents.h"
#include "storage/quarantine/discard.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/*
 * An SQL expression that builds the text of CvgRedirect.means_from: the condition that the given
 * replica id wrote the referring row between the two times.
 */
#define WRITTEN_BY(replica, since, until) \
	"format('converge.writer(%1$s) OPERATOR(pg_catalog.=) %2$L" \
	" AND converge.changed_at(%1$s) OPERATOR(pg_catalog.>=) %3$L" \
	" AND converge.changed_at(%1$s) OPERATOR(pg_catalog.<=) %4$L'," \
	" 'written.state', " replica ", " since ", " until ")"

/*
 * Selects the loss of table $1 that matches the key $2.  Of several losses of one row we take the
 * first that is not acknowledged, or else the last.  The parent of an orphan may be asked for by
 * any columns that a foreign key refers to.
 */
static const char lost_row_query[] =
"SELECT id, texts, " WRITTEN_BY("lost_by", "written_at", "at") ","
"   count(*) OVER () > count(*) OVER (PARTITION BY identity), acknowledged, lost_by"
" FROM converge_internal.lost_rows r WHERE relid = $1 AND kind <> 'moved' AND ";

/* The conditions for that: a whole key as it was recorded, which an index finds; and any values. */
static const char by_key[] = "key_tag IN (0, $3) AND key = $2::jsonb";
static const char by_values[] =
"(identity @> $2::jsonb"
" OR kind = 'deleted' AND (SELECT lost FROM converge.losses l WHERE l.id = r.id) @> $2::jsonb)";

/* The row that the caller wants restored, and where it was found. */
typedef struct AbsentRow
{
	CvgRowTexts *row;			/* NULL if there is none */
	CvgQuarantinedRow *quarantined; /* NULL unless it is quarantined */
	int64		loss_id;		/* 0 unless it comes from a loss */
	bool		is_acknowledged;	/* that loss is no longer reported */
	bool		is_one_of_several;	/* the key matches other rows as well */
	CvgSlice	writer;			/* the replica id of the losing write, if it is known */
	const char *means_row;		/* which referring rows mean it: CvgRedirect.means_from */
	const char *may_mean_row;	/* CvgRedirect.may_mean_from */
} AbsentRow;

/* Run lost_row_query with a condition, and return whether it has found a row. */
static bool
select_lost(const char *condition, Oid relid, Datum key)
{
	return cvg_sql(psprintf("%s %s ORDER BY acknowledged,"
							" CASE WHEN acknowledged THEN -id ELSE id END LIMIT 1",
							lost_row_query, condition),
				   "osl", relid, cvg_json_text(key),
				   condition == by_key ? cvg_key_tag(key) : 0) > 0;
}

/* Return the lost row that matches a key.  Its field "row" is NULL if there is none. */
static AbsentRow
find_lost(Oid relid, Jsonb *key)
{
	CvgTrusted	caller = cvg_trusted_begin_indexed();
	AbsentRow	found = {0};
	bool		isnull;

	if ((JB_ROOT_IS_OBJECT(key) &&
		 select_lost(by_key, relid, JsonbPGetDatum(key))) ||
		select_lost(by_values, relid, JsonbPGetDatum(key)))
	{
		MemoryContextSwitchTo(caller.mcxt);
		found.loss_id = cvg_sql_int64(0, 1);
		found.row = cvg_texts_from_array(relid, SPI_getbinval(SPI_tuptable->vals[0],
															  SPI_tuptable->tupdesc, 2, &isnull));
		found.means_row = cvg_sql_text(0, 3);
		found.is_one_of_several = cvg_sql_bool(0, 4);
		found.is_acknowledged = cvg_sql_bool(0, 5);
		found.writer = cvg_sql_bytes(0, 6);
	}
	cvg_trusted_end(&caller);
	return found;
}

/*
 * Return the row that matches a key.  We look in the quarantine, among the unacknowledged losses,
 * in the tombstones, and among the acknowledged losses, in that order.  A quarantined row is
 * locked.  ERROR if the row has only moved.
 */
static AbsentRow
find_row(const CvgMend *mend, Relation relation, Jsonb *key)
{
	Oid			relid = RelationGetRelid(relation);
	List	   *rows = cvg_quarantined_rows_lock(relation, JsonbPGetDatum(key));
	CvgRowTexts *wanted;
	CvgRowTexts *deleted;
	CvgSlice	state;
	AbsentRow	found;

	if (rows != NIL)
		return (AbsentRow) {cvg_quarantined_texts(linitial(rows)), linitial(rows),
							.is_one_of_several = list_length(rows) > 1};
	found = find_lost(relid, key);
	if (found.row != NULL && !found.is_acknowledged)
		return found;
	wanted = cvg_row_with_values(mend, cvg_texts_new(relid), key, "key");
	deleted = cvg_deleted_row(relation, wanted, &state);
	if (cvg_tag_of_moved(wanted, state) != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot restore row %s of table \"%s\" because it has moved",
						cvg_json_text(JsonbPGetDatum(key)), RelationGetRelationName(relation)),
				 errdetail("The row has got another key, and would then exist twice."),
				 errhint("Use converge.choices() to find the row, and the statements that repeat a "
						 "lost write there. In a chain, call it at an office.")));
	return deleted != NULL ? (AbsentRow) {deleted, .means_row = "false"} : found;
}

/* ERROR unless exactly one row was found. */
static void
check_found(Relation relation, const AbsentRow *found, Datum key)
{
	if (found->row == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_NO_DATA_FOUND),
				 errmsg("no quarantined or lost row of table \"%s\" matches %s",
						RelationGetRelationName(relation), cvg_json_text(key)),
				 errhint("See converge.quarantined_rows and converge.losses. To restore a deleted "
						 "row, specify all its key columns. If this node no longer has its values, "
						 "try another node.")));
	if (found->is_one_of_several)
		ereport(ERROR,
				(errcode(ERRCODE_CARDINALITY_VIOLATION),
				 errmsg("more than one quarantined or lost row of table \"%s\" matches %s",
						RelationGetRelationName(relation), cvg_json_text(key)),
				 errhint("Specify all key columns.")));
}

/*
 * Say which references mean a quarantined row that is to get the values of "changed".
 * The losing node is the one that wrote the first of the columns that get another value, or else
 * the one that inserted the row.
 */
static void
set_meaning(AbsentRow *found, const CvgRowTexts *changed)
{
	const CvgQuarantinedRow *quarantined = found->quarantined;
	CvgRel	   *rel = cvg_rel(quarantined->relation);
	CvgDot		write = cvg_rowstate_birth(quarantined->shelved.state);
	CvgColumnText *texts;

	for (int i = rel->desc->ncolumns - 1; i >= 0; i--)
	{
		const CvgRelColumn *column = &rel->columns[i];

		if (column->unit >= 0 && !cvg_texts_agree(found->row, changed, column->attnum))
			write = cvg_rowstate_unit_dot(quarantined->shelved.state, rel->units[column->unit]);
	}
	texts = linitial(cvg_trusted_rows("SELECT " WRITTEN_BY("$3", "$4", "min(since)") ","
									  WRITTEN_BY("$3", "$4", "'infinity'")
									  " FROM converge.quarantined_rows"
									  " WHERE \"table\" = $1 AND COALESCE(key, "
									  "\"row\") = $2::jsonb",
									  "osst", rel->rootid, cvg_json_text(quarantined->key),
									  cvg_slice_string(write.replica), (TimestampTz) write.stamp));
	found->writer = write.replica;
	found->means_row = texts[0];

	/* the losing node may have heard of the conflict later than we did, or never */
	found->may_mean_row = texts[1];
}

/*
 * Does the newly inserted row have the key of the old row?  False for a table without a key.  Two
 * spellings may be the same key, so if the texts differ, we ask the key's index.
 */
static bool
has_same_key(const CvgRowTexts *old_row, const CvgRowTexts *new_row, const Bitmapset *key)
{
	CvgRowTexts *probe = cvg_texts_copy(new_row);
	bool		differs = false;

	for (int i = -1; (i = bms_next_member(key, i)) >= 0;)
	{
		differs |= !cvg_texts_agree(old_row, new_row, i);
		probe->values[i] = old_row->values[i];
	}
	if (!differs)
		return key != NULL;

	/* does a visible row have the old key, by that index? */
	return cvg_is_superseded(probe, cvg_find_blockers(probe, cvg_unique_indexes(old_row->relid)));
}

/*
 * Record that a row has been inserted again as "stored": remove it from the quarantine, or
 * acknowledge its loss.  If it has got a new key, the old key is discarded on all nodes.
 */
static void
mark_restored(const AbsentRow *found, const CvgRowTexts *stored, const Bitmapset *key)
{
	if (found->quarantined != NULL && has_same_key(found->row, stored, key))
		cvg_quarantined_forget(found->quarantined);
	else if (found->quarantined != NULL)
		cvg_discard(found->quarantined);
	else if (found->loss_id != 0)
	{
		CvgTrusted	caller = cvg_trusted_begin();

		(void) cvg_losses_acknowledge(cvg_db(), list_make1_oid(stored->relid), found->loss_id,
									  found->loss_id);
		cvg_trusted_end(&caller);
	}
}

/*
 * Find a row, insert it again, and update the rows that refer to it.  Returns its key as jsonb.
 * This is the CvgMendFn for the arguments (table, key, changes [, columns]).
 */
static Datum
restore_row(CvgMend *mend, Relation relation, FunctionCallInfo fcinfo)
{
	Bitmapset  *key = cvg_identifying_columns(RelationGetRelid(relation));
	AbsentRow	found = find_row(mend, relation, PG_GETARG_JSONB_P(1));
	CvgRowTexts *changed;
	CvgRowTexts *stored;
	Datum		result;
	int			nest;

	check_found(relation, &found, PG_GETARG_DATUM(1));
	if (PG_NARGS() > 3)
		mend->named_keys = cvg_named_keys(RelationGetRelid(relation), PG_GETARG_ARRAYTYPE_P(3));
	changed = cvg_row_with_values(mend, found.row, PG_GETARG_JSONB_P(2), "changes");
	if (found.quarantined != NULL)
		set_meaning(&found, changed);
	stored = cvg_insert_row(changed);
	cvg_mend_add_change(mend, (CvgMendChange) {CVG_MEND_INSERT, found.row, stored});
	mark_restored(&found, stored, key);
	mend->writer = found.writer;
	(void) cvg_redirect(mend, &(CvgRedirect) {found.row, stored, found.means_row,
											 found.may_mean_row});
	nest = cvg_pin_callers_times(&mend->caller, stored->relid, key);
	result = SPI_datumTransfer(cvg_row_jsonb(stored, key), false, -1);
	cvg_codec_leave(nest);
	return result;
}

/*
 * converge.restore() and converge.restore_with_references(): insert a row again, and return its
 * key.
 */
CVG_FUNCTION(restore)
{
	return cvg_mend(fcinfo, restore_row);
}

/* converge.preview_restore(): list the rows that converge.restore() would change. */
CVG_FUNCTION(preview_restore)
{
	return cvg_mend_preview(fcinfo, restore_row);
}
