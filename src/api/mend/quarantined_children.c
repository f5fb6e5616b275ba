/*-------------------------------------------------------------------------
 *
 * quarantined_children.c
 *	  Giving quarantined rows the new key of their parent.
 *
 * A child may be quarantined only because of its reference, as with the key (sale, line number).
 * It is then inserted, as by converge.restore().  Otherwise it has a conflict of its own, which we
 * do not decide: it is written where it is, and logged whole.  That write is an ordinary update to
 * the nodes on which the row is visible.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "api/mend/quarantined_children.h"
#include "api/mend/row_sql.h"
#include "node/backend/json_fields.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/shmem/stamps.h"
#include "node/sql/try_catch.h"
#include "replication/capture/capture.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/quarantine/branch_repairs.h"
#include "storage/quarantine/discard.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "utils/builtins.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"

void
cvg_report_child_stays(Oid child, Oid parent, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("a quarantined row of table \"%s\" refers to the row of table \"%s\"",
					get_rel_name(child), get_rel_name(parent)),
			 errdetail("%s", detail),
			 errhint("Repair the referring row first, with converge.unite(), with "
					 "converge.discard(), or with converge.restore() and the key of its new "
					 "parent.")));
}

/* ----------------------------------------------------------------
 *		Finding them
 * ----------------------------------------------------------------
 */

/*
 * Return CvgQuarantinedRows as an item "c" of a FROM clause.  It has the columns of a key, any
 * split column, the place in the list as "~place", and the row state as "~state".
 */
static char *
rows_as_values(const CvgForeignKey *key, List *rows)
{
	AttrNumber	split_column = cvg_table_access(key->child).split_column;
	Bitmapset  *columns = split_column != 0 ? bms_make_singleton(split_column) : NULL;
	StringInfoData sql;
	Oid			output;
	bool		is_varlena;
	int			place = 0;

	getTypeOutputInfo(cvg_row_state_oid(), &output, &is_varlena);
	foreach_ptr(CvgKeyPair, pair, key->pairs)
		columns = bms_add_member(columns, pair->referring);
	initStringInfo(&sql);
	foreach_ptr(CvgQuarantinedRow, row, rows)
	{
		CvgRowTexts *texts = cvg_quarantined_texts(row);
		Datum		state = cvg_varlena_copy(row->shelved.state);

		CHECK_FOR_INTERRUPTS();
		appendStringInfo(&sql, "%s (%d, %s", place == 0 ? "(VALUES" : ",", place,
						 quote_literal_cstr(OidOutputFunctionCall(output, state)));
		for (int i = -1; (i = bms_next_member(columns, i)) >= 0;)
			appendStringInfo(&sql, ", %s", cvg_value_constant(texts, i));
		appendStringInfoChar(&sql, ')');
		place++;
	}
	appendStringInfoString(&sql, ") c (\"~place\", \"~state\"");
	for (int i = -1; (i = bms_next_member(columns, i)) >= 0;)
		appendStringInfo(&sql, ", %s", cvg_column_name(key->child, i));
	appendStringInfoChar(&sql, ')');
	return sql.data;
}

/* Return the element of *children for a quarantined row, which is added if there is none. */
static CvgChild *
child_of(List **children, const CvgForeignKey *key, const CvgQuarantinedRow *row)
{
	CvgChild   *child;

	foreach_ptr(CvgChild, known, *children)
	{
		if (known->values->relid == key->child && cvg_slice_eq(known->key, row->shelved.key))
			return known;
	}
	child = palloc_object(CvgChild);
	*child = (CvgChild) {row->shelved.key, key->parent, cvg_texts_new(key->child)};
	*children = lappend(*children, child);
	return child;
}

/* Set a child's new value of a column to that of an SQL constant. */
static void
set_value(CvgChild *child, AttrNumber attnum, const char *constant)
{
	Oid			relid = child->values->relid;
	Datum		value;
	bool		isnull;

	(void) cvg_sql(psprintf("SELECT %s::%s", constant, cvg_base_type_name(relid, attnum)), "");
	value = SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, 1, &isnull);
	cvg_texts_set(child->values, get_attname(relid, attnum, false),
				  SPI_gettypeid(SPI_tuptable->tupdesc, 1), value, isnull);
	child->columns = bms_add_member(child->columns, attnum);
}

List *
cvg_find_children(List *children, const CvgForeignKey *key, const char *refers, const char *means,
				  char *const *values)
{
	Relation	relation = table_open(key->child, RowExclusiveLock);
	List	   *rows = cvg_quarantined_rows_lock(relation, (Datum) 0);
	List	   *places = NIL;
	uint64		n = rows == NIL ? 0 :
		cvg_sql(psprintf("SELECT c.\"~place\"::pg_catalog.int8 FROM %s WHERE %s AND (SELECT %s"
						 " FROM (SELECT c.\"~state\"::converge.row_state) written (state))",
						 rows_as_values(key, rows), refers, means != NULL ? means : "true"), "");

	for (uint64 i = 0; i < n; i++)
		places = lappend_int(places, (int) cvg_sql_int64(i, 1));
	foreach_int(place, places)
	{
		CvgChild   *child = child_of(&children, key, list_nth(rows, place));

		foreach_ptr(CvgKeyPair, pair, key->pairs)
		{
			if (values[pair->referring] != NULL)
				set_value(child, pair->referring, values[pair->referring]);
		}
	}
	table_close(relation, NoLock);
	return children;
}

CvgChild *
cvg_find_changed_child(const CvgMendChange *change, Bitmapset *columns, Oid parent)
{
	const CvgRowTexts *wanted = change->new_row;
	CvgChild   *child = NULL;
	Relation	relation;

	if (!cvg_shelf_maybe_quarantined(wanted->relid, NULL) ||
		!cvg_class_ownercheck(wanted->relid, GetUserId()) ||
		!cvg_registration_find(wanted->relid, NULL))
		return NULL;
	relation = table_open(wanted->relid, RowExclusiveLock);
	foreach_ptr(CvgQuarantinedRow, row, cvg_quarantined_rows_lock(relation, (Datum) 0))
	{
		CvgRowTexts *texts = cvg_quarantined_texts(row);
		bool		same = true;

		CHECK_FOR_INTERRUPTS();
		for (int i = 1; i <= wanted->natts && same; i++)
			same = !wanted->known[i] || cvg_texts_agree(wanted, texts, i);
		if (!same)
			continue;
		child = palloc_object(CvgChild);
		*child = (CvgChild) {row->shelved.key, parent, cvg_texts_copy(change->old_row), columns};
		break;
	}
	table_close(relation, NoLock);
	return child;
}

/* ----------------------------------------------------------------
 *		Changing them
 * ----------------------------------------------------------------
 */

/* Put the new values of a child into its slot, and return the write that says so. */
static CvgLocalWrite
write_columns(const CvgChild *child, const CvgRel *rel, TupleTableSlot *slot)
{
	uint32	   *units = palloc_array(uint32, rel->nunits + 1);
	Bitmapset  *written = NULL;
	int			n = 0;

	for (const CvgRelColumn *c = rel->columns; c < rel->columns + rel->desc->ncolumns; c++)
	{
		Form_pg_attribute att = TupleDescAttr(slot->tts_tupleDescriptor, c->attnum - 1);
		Oid			input;
		Oid			ioparam;

		if (!bms_is_member(c->attnum, child->columns))
			continue;
		if (c->unit < 0 || c->strategy != NULL)
			cvg_report_child_stays(rel->rootid, child->parent,
								   "Its referring column is generated or has a merge strategy.");
		getTypeInputInfo(att->atttypid, &input, &ioparam);
		slot->tts_values[c->attnum - 1] =
			OidInputFunctionCall(input, child->values->values[c->attnum], ioparam, att->atttypmod);
		slot->tts_isnull[c->attnum - 1] = child->values->values[c->attnum] == NULL;
		if (!bms_is_member(c->unit, written))
			units[n++] = rel->units[c->unit];
		written = bms_add_member(written, c->unit);
	}
	return (CvgLocalWrite) {CVG_OP_UPDATE, .units = units, .nunits = n};
}

/* Return the reason and the detail for which a row is quarantined. */
static CvgColumnText *
why_quarantined(const CvgQuarantinedRow *row)
{
	return linitial(cvg_catalog_rows(
		"SELECT reason, detail FROM converge.quarantined_rows"
		" WHERE \"table\" = $1 AND COALESCE(key, \"row\") = $2::jsonb",
		RelationGetRelid(row->relation), cvg_json_text(row->key)));
}

/* Write a child's new values, which are outside its key, into its quarantined row, and log that. */
static void
write_in_quarantine(const CvgChild *child, const CvgQuarantinedRow *row, const CvgKey *key)
{
	CvgDb	   *db = cvg_db();
	CvgRel	   *rel = cvg_rel(row->relation);
	CvgSlice	before = cvg_rel_present_state(rel, row->shelved.state);
	CvgBuf		state = cvg_new_buf();
	TupleTableSlot *slot = MakeSingleTupleTableSlot(row->relation->rd_att, &TTSOpsVirtual);
	CvgColumnText *why = why_quarantined(row);
	int			nest = cvg_codec_enter();
	CvgLocalWrite write;

	/* a slot cannot hold a value that is invalid here */
	if (strcmp(why[0], "value") == 0 ||
		!cvg_image_to_slot(rel, row->shelved.image, row->shelved.state, slot))
		cvg_report_child_stays(rel->rootid, child->parent, "It has a value that is not valid.");
	write = write_columns(child, rel, slot);
	cvg_stamp_observe(db, cvg_rowstate_last_dot(before).stamp);
	if (cvg_rowstate_write_at(&write, before, cvg_slice_cstring(db->replica_id),
							  cvg_xactlog_stamp(db), &state) != CVG_OK)
		cvg_report_child_stays(rel->rootid, child->parent, "Its row state cannot take a write.");
	cvg_quarantined_forget(row);
	CommandCounterIncrement();
	cvg_quarantine_absent(rel, slot, key, cvg_buf_slice(&state), why[0], why[1]);
	CommandCounterIncrement();
	(void) cvg_relog_row(rel, child->key);
	cvg_codec_leave(nest);
	ExecDropSingleTupleTableSlot(slot);

	/* the row may now want other unique values, so have the manager look at it */
	CacheInvalidateRelcache(row->relation);
}

/* Are all values of a quarantined row valid on this node? */
static bool
is_valid(const CvgQuarantinedRow *row)
{
	return strcmp(why_quarantined(row)[0], "value") != 0;
}

/* Insert the new row of a CvgMendChange, and put the stored one in its place. */
static void
insert_row(void *arg)
{
	CvgMendChange *change = arg;

	change->new_row = cvg_insert_row(change->new_row);
}

/* Return the change that gives a child's quarantined row its new values. */
static CvgMendChange
plan_change(const CvgChild *child, const CvgQuarantinedRow *row)
{
	CvgRowTexts *before = cvg_quarantined_texts(row);
	CvgRowTexts *after = cvg_texts_copy(before);

	for (int i = -1; (i = bms_next_member(child->columns, i)) >= 0;)
	{
		after->values[i] = child->values->values[i];
		after->known[i] = true;
	}
	return (CvgMendChange) {CVG_MEND_UPDATE, before, after, .columns = child->columns};
}

/*
 * Remove a quarantined row on all nodes.  A discard has no effect where the row has returned to its
 * table, so one that nothing blocks any more (is_free) is deleted instead.
 */
static void
remove_row(const CvgQuarantinedRow *row, bool is_free)
{
	if (!is_free)
	{
		cvg_discard(row);
		return;
	}
	cvg_check_may_discard(RelationGetRelid(row->relation));
	cvg_quarantined_forget(row);
	CommandCounterIncrement();
	if (!cvg_delete_anew(row->relation, row->shelved.key, row->shelved.image, row->shelved.state))
		elog(ERROR, "could not delete a quarantined row");
}

/* Carry out such a change. */
static void
change_row(const CvgChild *child, const CvgQuarantinedRow *row, const CvgKey *key,
		   CvgMendChange *change)
{
	Oid			relid = child->values->relid;
	Bitmapset  *key_columns = cvg_identifying_columns(relid);
	bool		is_blocked = cvg_find_blockers(change->new_row, cvg_unique_indexes(relid)) != NIL;
	ErrorData  *error = NULL;

	if (bms_overlap(key_columns, child->columns))
	{
		bool		is_free = cvg_find_blockers(change->old_row, cvg_unique_indexes(relid)) == NIL;

		if (is_blocked)
			cvg_report_child_stays(relid, child->parent,
								   "It would get a new key, and still conflict with another row.");
		insert_row(change);
		remove_row(row, is_free && is_valid(row));
	}
	else if (is_blocked || (error = cvg_attempt(insert_row, change)) != NULL)
	{
		cvg_rethrow_if_canceled(error);
		write_in_quarantine(child, row, key);
	}
	else if (cvg_rel(row->relation)->desc->flags & CVG_DESC_KEYLESS)
		cvg_discard(row);
	else
		cvg_quarantined_forget(row);
}

const CvgMendChange *
cvg_take_along(CvgMend *mend, const CvgChild *child)
{
	CvgQuarantinedRow row = {table_open(child->values->relid, RowExclusiveLock)};
	CvgRel	   *rel = cvg_rel(row.relation);
	CvgMendChange change;
	CvgKey		key;
	bool		is_there;

	/* it may have been taken along by another of its parents since it was found */
	CommandCounterIncrement();
	cvg_key_of_bytes(rel, child->key, &key);
	is_there = cvg_shelf_find(CVG_QUARANTINE, rel, &key, NULL, &row.shelved);
	if (is_there)
	{
		row.key = cvg_quarantined_key(row.relation, &row.shelved);
		change = plan_change(child, &row);
		change_row(child, &row, &key, &change);
		mend->step++;
		cvg_mend_add_change(mend, change);
	}
	table_close(row.relation, NoLock);
	return is_there ? llast(mend->changes) : NULL;
}
