/*-------------------------------------------------------------------------
 *
 * restore.c
 *	  converge.restore(): a quarantined or lost row comes back, with other values where it must.
 *
 * The row is inserted by an ordinary statement of the caller, which replaces a quarantined row of
 * the same key on all nodes.  If it gets another key, the rows that refer to it follow.
 *
 * The loser of two inserts has the winner's key, so a reference alone does not say which of them it
 * means.  We take those rows that the loser's node wrote between the insert and the conflict.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "api/mend/references.h"
#include "api/mend/row_sql.h"
#include "node/catalog/losses.h"
#include "node/catalog/sql.h"
#include "storage/log/attach.h"
#include "storage/quarantine/discard.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/jsonb.h"

/* The row that the caller means. */
typedef struct Found
{
	CvgRowTexts *row;
	CvgQuarantinedRow *quarantined; /* or NULL, and then the next two are set */
	int64		loss_id;
	char	   *its_children;	/* a condition, as in CvgRedirect */
} Found;

static char *
json_text(Jsonb *json)
{
	return JsonbToCString(NULL, &json->root, (int) VARSIZE(json));
}

pg_noreturn static void
report_several(Relation relation, Jsonb *key)
{
	ereport(ERROR,
			(errcode(ERRCODE_CARDINALITY_VIOLATION),
			 errmsg("more than one quarantined or lost row of table \"%s\" matches %s",
					RelationGetRelationName(relation), json_text(key)),
			 errhint("Give the whole key.")));
}

/* Of several losses of one row we take the first that is still reported, or else the last. */
static Found
find_lost(Relation relation, Jsonb *key)
{
	Oid			relid = RelationGetRelid(relation);
	CvgTrusted	caller = cvg_trusted_begin();
	Found		found = {0};
	bool		isnull;

	if (!cvg_losses_exist() ||
		cvg_sql("SELECT id, texts, format('converge.writer(%1$s) OPERATOR(pg_catalog.=) %2$L"
				"     AND converge.changed_at(%1$s) OPERATOR(pg_catalog.>=) %3$L"
				"     AND converge.changed_at(%1$s) OPERATOR(pg_catalog.<=) %4$L',"
				"     'converge.state(COALESCE(c.*))', lost_by, written_at, at),"
				"   count(*) OVER () > count(*) OVER (PARTITION BY identity)"
				" FROM converge.lost_rows WHERE relid = $1 AND identity @> $2::jsonb"
				" ORDER BY acknowledged, CASE WHEN acknowledged THEN -id ELSE id END LIMIT 1",
				"os", relid, json_text(key)) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_NO_DATA_FOUND),
				 errmsg("no quarantined or lost row of table \"%s\" matches %s",
						RelationGetRelationName(relation), json_text(key)),
				 errhint("See converge.quarantined_rows and converge.losses.")));
	if (cvg_sql_bool(0, 4))
		report_several(relation, key);
	MemoryContextSwitchTo(caller.mcxt);
	found.loss_id = cvg_sql_int64(0, 1);
	found.row = cvg_texts_from_array(relid, SPI_getbinval(SPI_tuptable->vals[0],
														  SPI_tuptable->tupdesc, 2, &isnull));
	found.its_children = cvg_sql_text(0, 3);
	cvg_trusted_end(&caller);
	return found;
}

static Found
find_row(Relation relation, Jsonb *key)
{
	List	   *rows = cvg_quarantined_rows_lock(relation, JsonbPGetDatum(key));

	if (rows == NIL)
		return find_lost(relation, key);
	if (list_length(rows) > 1)
		report_several(relation, key);
	return (Found) {cvg_quarantined_texts(linitial(rows)), linitial(rows)};
}

/* A null for a column that cannot be null stands for its default. */
static void
change_column(Relation relation, CvgRowTexts *row, const char *changes, const char *name)
{
	AttrNumber	attnum = get_attnum(row->relid, name);
	Form_pg_attribute att;
	Datum		value;
	bool		isnull;

	if (attnum <= 0 || strcmp(name, CVG_STATE_COLUMN) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("column \"%s\" of relation \"%s\" does not exist", name,
						RelationGetRelationName(relation))));
	att = TupleDescAttr(RelationGetDescr(relation), attnum - 1);
	if (att->attgenerated != '\0')
		ereport(ERROR,
				(errcode(ERRCODE_GENERATED_ALWAYS),
				 errmsg("cannot change generated column \"%s\"", name)));
	(void) cvg_sql(psprintf("SELECT * FROM pg_catalog.jsonb_to_record($1::pg_catalog.jsonb)"
							" r (%s %s)", quote_identifier(name),
							format_type_extended(getBaseType(att->atttypid), -1,
												 FORMAT_TYPE_TYPEMOD_GIVEN |
												 FORMAT_TYPE_FORCE_QUALIFY)), "s", changes);
	value = SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, 1, &isnull);
	cvg_texts_set(row, name, att->atttypid, value, isnull);
	row->known[attnum] = !isnull || !att->attnotnull;
}

static CvgRowTexts *
with_changes(Relation relation, const CvgRowTexts *row, Jsonb *changes)
{
	CvgRowTexts *changed = cvg_texts_copy(row);
	char	   *text = json_text(changes);

	if (!JB_ROOT_IS_OBJECT(changes))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("parameter \"changes\" must be a JSON object of columns and values")));
	foreach_ptr(CvgTextRow, name,
				cvg_catalog_rows("SELECT jsonb_object_keys($2::jsonb)", row->relid, text))
		change_column(relation, changed, text, name[0]);
	return changed;
}

/* Returns the row as it was stored. */
static CvgRowTexts *
insert_row(Relation relation, const CvgRowTexts *row)
{
	StringInfoData columns;
	StringInfoData values;

	initStringInfo(&columns);
	initStringInfo(&values);
	cvg_foreach_column(att, relation)
	{
		const char *value = row->values[att->attnum];
		const char *comma = values.len > 0 ? ", " : "";

		if (strcmp(NameStr(att->attname), CVG_STATE_COLUMN) == 0)
			continue;
		appendStringInfo(&columns, "%s%s", comma, quote_identifier(NameStr(att->attname)));
		appendStringInfo(&values, "%s%s", comma,
						 !row->known[att->attnum] ? "DEFAULT" :
						 value == NULL ? "NULL" : quote_literal_cstr(value));
	}
	if (cvg_sql(psprintf("INSERT INTO %s AS c (%s) OVERRIDING SYSTEM VALUE VALUES (%s)"
						 " RETURNING COALESCE(c.*)", cvg_qualified_name(row->relid), columns.data,
						 values.data), "") != 1)
		ereport(ERROR,
				(errcode(ERRCODE_TRIGGERED_ACTION_EXCEPTION),
				 errmsg("a trigger or rule kept the row from being inserted into table \"%s\"",
						RelationGetRelationName(relation))));
	return cvg_result_row(row->relid, SPI_tuptable, 0, 1);
}

/* The old row with the key of the new one, or NULL if that is the same. */
static CvgRowTexts *
with_new_key(const CvgRowTexts *old, const CvgRowTexts *new, const Bitmapset *key)
{
	CvgRowTexts *moved = cvg_texts_copy(old);
	bool		differs = false;

	for (int i = -1; (i = bms_next_member(key, i)) >= 0;)
	{
		differs |= !cvg_texts_agree(old, new, i);
		moved->values[i] = new->values[i];
	}
	return differs ? moved : NULL;
}

/* A key that is spelled differently may still be the same. */
static bool
has_old_key(const CvgRowTexts *old, const CvgRowTexts *new, const Bitmapset *key)
{
	CvgRowTexts *probe = with_new_key(new, old, key);

	if (key == NULL || probe == NULL)
		return key != NULL;
	return cvg_is_superseded(probe, cvg_blockers(probe, cvg_unique_indexes(old->relid)));
}

static void
acknowledge_loss(Oid relid, int64 id)
{
	CvgTrusted	caller = cvg_trusted_begin();

	(void) cvg_losses_acknowledge(cvg_db(), list_make1_oid(relid), id, id);
	cvg_trusted_end(&caller);
}

static Datum
restore_row(Relation relation, const Found *found, Jsonb *changes)
{
	Bitmapset  *key = cvg_identifying_columns(found->row->relid);
	CvgRowTexts *stored = insert_row(relation, with_changes(relation, found->row, changes));
	CvgRowTexts *moved = with_new_key(found->row, stored, key);

	if (found->quarantined != NULL && has_old_key(found->row, stored, key))
		cvg_quarantined_forget(found->quarantined);
	else
	{
		if (moved != NULL)
			(void) cvg_redirect(&(CvgRedirect) {found->row, moved, NIL, found->its_children});
		if (found->quarantined != NULL)
			cvg_discard(found->quarantined);
		else
			acknowledge_loss(stored->relid, found->loss_id);
	}
	return SPI_datumTransfer(cvg_row_jsonb(stored, key), false, -1);
}

CVG_FUNCTION(restore)
{
	Relation	relation = relation_open(PG_GETARG_OID(0), RowExclusiveLock);
	Found		found;
	Datum		key;
	int			nest = 0;

	if (cvg_check_replicated(relation)->rootid != RelationGetRelid(relation))
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("\"%s\" is a partition", RelationGetRelationName(relation)),
				 errhint("Name the partitioned table instead.")));
	found = find_row(relation, PG_GETARG_JSONB_P(1));
	cvg_pin_input_formats(&nest);
	SPI_connect();
	key = restore_row(relation, &found, PG_GETARG_JSONB_P(2));
	SPI_finish();
	cvg_codec_leave(nest);
	relation_close(relation, NoLock);
	PG_RETURN_DATUM(key);
}
