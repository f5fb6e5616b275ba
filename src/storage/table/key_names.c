/*-------------------------------------------------------------------------
 *
 * key_names.c
 *	  Checking the column names in a key that a user has given as JSON.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "executor/spi.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "node/sql/user_settings.h"
#include "storage/table/key_names.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* Return the names in a key as a list of strings.  ERROR if it is not a JSON object. */
static List *
names_of_key(Jsonb *key)
{
	JsonbIterator *iterator = JsonbIteratorInit(&key->root);
	JsonbIteratorToken token;
	JsonbValue	value;
	List	   *names = NIL;

	if (!JB_ROOT_IS_OBJECT(key))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("parameter \"%s\" must be a JSON object of columns and values", "key"),
				 errhint("Specify the key as in '{\"id\": 7}'.")));
	while ((token = JsonbIteratorNext(&iterator, &value, true)) != WJB_DONE)
	{
		if (token == WJB_KEY)
			names = lappend(names, pnstrdup(value.val.string.val, value.val.string.len));
	}
	return names;
}

/*
 * Raise an ERROR unless the table has a column of this name, with a hint if only the case differs.
 */
static void
check_column(Relation relation, const char *name)
{
	const char *similar = NULL;

	cvg_foreach_column(att, relation)
	{
		if (strcmp(NameStr(att->attname), name) == 0)
			return;
		if (pg_strcasecmp(NameStr(att->attname), name) == 0)
			similar = NameStr(att->attname);
	}
	ereport(ERROR,
			(errcode(ERRCODE_UNDEFINED_COLUMN),
			 errmsg("column \"%s\" of relation \"%s\" does not exist", name,
					RelationGetRelationName(relation)),
			 similar == NULL ? 0 :
			 errhint("Names in JSON are case-sensitive. Perhaps you meant \"%s\".", similar)));
}

void
cvg_check_column_names(Relation relation, Jsonb *key)
{
	foreach_ptr(char, name, names_of_key(key))
		check_column(relation, name);
}

void
cvg_check_key_names(Relation relation, Jsonb *key)
{
	const CvgRel *rel = cvg_rel(relation);

	cvg_check_column_names(relation, key);

	/*
	 * no CvgRel means not replicated; rel->desc lists the columns, and keypos is 0 outside the key
	 */
	if (rel == NULL || rel->desc->nkeys == 0)
		return;
	foreach_ptr(char, name, names_of_key(key))
	{
		int			column = cvg_descriptor_column(rel->desc, cvg_slice_cstring(name));

		if (column < 0 || rel->desc->columns[column].keypos == 0)
			ereport(ERROR,
					(errcode(ERRCODE_INVALID_COLUMN_REFERENCE),
					 errmsg("column \"%s\" is not part of the key of table \"%s\"", name,
							RelationGetRelationName(relation)),
					 errhint("Take the key from converge.quarantined_rows.")));
	}
}

/*
 * Return a query that converts the jsonb $1 to the key columns of a table.  $1 is an object, or may
 * be the bare value if the key has one column.  Domains are left out, since the key is read in the
 * caller's time zone.
 */
static char *
key_query(Relation rel, const CvgRel *info)
{
	const char *name = NULL;
	StringInfoData columns;

	initStringInfo(&columns);
	for (int i = 0; i < info->desc->nkeys; i++)
	{
		const CvgRelColumn *column = &info->columns[info->desc->keycols[i]];

		name = NameStr(TupleDescAttr(RelationGetDescr(rel), column->attnum - 1)->attname);
		appendStringInfo(&columns, "%s%s %s", i > 0 ? ", " : "", quote_identifier(name),
						 format_type_extended(column->codec.base, column->codec.typmod,
											  FORMAT_TYPE_TYPEMOD_GIVEN |
												  FORMAT_TYPE_FORCE_QUALIFY));
	}
	return psprintf("SELECT k.* FROM pg_catalog.jsonb_to_record(CASE WHEN %s "
					"OR pg_catalog.jsonb_typeof($1) OPERATOR(pg_catalog.=) 'object' THEN $1 "
					"ELSE pg_catalog.jsonb_build_object(%s, $1) END) AS k(%s)",
					info->desc->nkeys > 1 ? "true" : "false", quote_literal_cstr(name),
					columns.data);
}

CvgSlice
cvg_key_from_json(Relation rel, CvgRel *info, Datum json)
{
	Oid			type = JSONBOID;
	CvgAsOwner	outer;
	CvgBuf		key = cvg_new_buf();	/* outlives SPI_finish() */
	int			nest;

	if (info->desc->flags & CVG_DESC_KEYLESS)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot look up a row of table \"%s\" because the table has no key",
						RelationGetRelationName(rel)),
				 errhint("See converge.compare().")));
	if (JB_ROOT_IS_OBJECT(DatumGetJsonbP(json)))
		cvg_check_column_names(rel, DatumGetJsonbP(json));
	outer = cvg_as_owner(info->rootid, CVG_ONLY_PATH);
	SPI_connect();
	if (cvg_spi_execute(key_query(rel, info), 1, &type, &json, NULL, true, 1) !=
		SPI_OK_SELECT)
		elog(ERROR, "could not read a key");
	nest = cvg_codec_enter();
	for (int i = 0; i < info->desc->nkeys; i++)
	{
		CvgRelColumn *col = &info->columns[info->desc->keycols[i]];
		bool		isnull;
		Datum		value = SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, i + 1,
										  &isnull);

		if (isnull)
			ereport(ERROR,
					(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
					 errmsg("key has no value for column \"%s\"",
							get_attname(info->relid, col->attnum, false)),
					 errhint("Specify the key as a JSON object that contains all key columns.")));
		cvg_codec_put(&col->codec, value, false, &key);
	}
	cvg_codec_leave(nest);
	SPI_finish();
	cvg_as_owner_end(&outer);
	return cvg_buf_slice(&key);
}
