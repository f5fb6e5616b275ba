/*-------------------------------------------------------------------------
 *
 * json_rows.c
 *	  Reading and comparing rows that are on record as JSON, whatever migrations have run since.
 *
 * json_rows.h describes the functions.  Digests are sent to other nodes, so they must not change.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "executor/executor.h"
#include "mb/pg_wchar.h"
#include "node/backend/json_fields.h"
#include "node/backend/varlena.h"
#include "node/catalog/history.h"
#include "storage/history/translate.h"
#include "storage/loss/json_rows.h"
#include "storage/loss/rowjson.h"
#include "storage/rights/as_owner.h"
#include "storage/table/invalid_value.h"
#include "storage/value/typeform.h"
#include "utils/builtins.h"
#include "utils/json.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/numeric.h"
#include "utils/typcache.h"

/* One value that is converted or read in a subtransaction. */
typedef struct JsonValue
{
	const CvgJsonReader *reader;
	int			column;
	const char *text;
	const CvgPastColumn *then;	/* the column when the text was written */
	Jsonb	   *converted;		/* the result of convert_value() */
	CvgBuf	   *out;			/* for that of put_folded() */
} JsonValue;

CvgJsonReader
cvg_json_reader(CvgRel *rel)
{
	CvgJsonReader reader = {rel, .mcxt = CurrentMemoryContext};

	reader.past = cvg_history_columns(rel->rootid, &reader.npast);
	reader.translations = palloc0_array(CvgTranslation *, reader.npast + 1);
	return reader;
}

/* Return a string in UTF-8. */
static CvgSlice
in_utf8(const char *text)
{
	return cvg_slice_cstring(pg_server_to_any(text, (int) strlen(text), PG_UTF8));
}

/* Return a JSON value as text: a string without its quotes, and NULL for null. */
static const char *
text_of(Jsonb *json)
{
	JsonbValue	scalar;

	if (!JsonbExtractScalar(&json->root, &scalar) ||
		(scalar.type != jbvString && scalar.type != jbvNull))
		return cvg_json_text(JsonbPGetDatum(json));
	return scalar.type == jbvNull ? NULL : pnstrdup(scalar.val.string.val, scalar.val.string.len);
}

/* ----------------------------------------------------------------
 *		Former names and types
 * ----------------------------------------------------------------
 */

/* Return a row's value for a column as it is on record, or NULL.  Sets *then to that column. */
static Jsonb *
recorded_value(const CvgJsonReader *reader, CvgJsonRow row, int column, const CvgPastColumn **then)
{
	AttrNumber	attnum = reader->rel->columns[column].attnum;
	CvgStamp	at = Max(row.defined_at, cvg_past_began(reader->past, reader->npast));
	JsonbValue *value;
	const char *name;

	*then = NULL;
	for (const CvgPastColumn *past = reader->past; past < reader->past + reader->npast; past++)
	{
		if (past->attnum == attnum && past->since <= at &&
			(*then == NULL || past->since > (*then)->since))
			*then = past;
	}
	if (*then == NULL || row.json == NULL || !JB_ROOT_IS_OBJECT(row.json))
		return NULL;
	name = row.by_number ? psprintf("%d", attnum) : cvg_slice_string((*then)->name);
	value = getKeyJsonValueFromContainer(&row.json->root, name, (int) strlen(name), NULL);
	return value != NULL ? JsonbValueToJsonb(value) : NULL;
}

List *
cvg_json_columns(const CvgJsonReader *reader, CvgJsonRow row)
{
	List	   *columns = NIL;
	const CvgPastColumn *then;

	for (int i = 0; row.json != NULL && i < reader->rel->desc->ncolumns; i++)
	{
		if (recorded_value(reader, row, i, &then) != NULL)
			columns = lappend_int(columns, i);
		if (list_length(columns) == JB_ROOT_COUNT(row.json))
			return columns;
	}
	return NIL;
}

/* Has a column got another type or other values after this record of its history? */
static bool
was_converted(const CvgJsonReader *reader, const CvgPastColumn *then)
{
	for (const CvgPastColumn *past = reader->past; past < reader->past + reader->npast; past++)
	{
		if (past->attnum == then->attnum && past->since > then->since &&
			(past->derived != NULL || !cvg_type_same(past->type_name, then->type_name)))
			return true;
	}
	return false;
}

/* Return the translation from a table whose only column, its key, is "then".  Call as the owner. */
static CvgTranslation *
translation_from(const CvgJsonReader *reader, const CvgPastColumn *then)
{
	CvgTranslation **t = &reader->translations[then - reader->past];
	MemoryContext mcxt;
	MemoryContext old;
	CvgDescriptor *desc;

	if (*t != NULL)
		return *t;
	mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge former column",
								 ALLOCSET_SMALL_SIZES);
	old = MemoryContextSwitchTo(mcxt);
	desc = palloc_object(CvgDescriptor);
	*desc = (CvgDescriptor) {.ncolumns = 1, .columns = palloc_object(CvgColumn), .nkeys = 1};
	*desc->columns = (CvgColumn) {.name = then->name, .number = Max(then->number, 1),
								  .type_name = then->type_name};
	*t = cvg_translation(reader->rel, CreateExecutorState(), desc, NULL, false);
	MemoryContextSwitchTo(old);
	MemoryContextSetParent(mcxt, reader->mcxt);
	return *t;
}

/* Convert the JsonValue "arg" to the present type of its column, if that is possible. */
static void
convert_value(void *arg)
{
	JsonValue  *v = arg;
	CvgCodec   *codec = &v->reader->rel->columns[v->column].codec;
	CvgAsOwner	outer = cvg_as_owner(v->reader->rel->rootid, CVG_SETTINGS_IF_CODE);
	CvgTranslation *t = translation_from(v->reader, v->then);
	CvgSlice	text = in_utf8(v->text);
	CvgBuf		old = cvg_new_buf();

	if (t != NULL && t->to[0] == v->column)
	{
		CvgReader	r;
		Datum		value;
		bool		isnull;

		cvg_put_value(&old, CVG_VALUE_TEXT, text.data, text.len);
		ResetPerTupleExprContext(t->estate);
		r = cvg_reader(cvg_translate_key(t, cvg_buf_slice(&old)));
		value = cvg_codec_get_base(codec, cvg_get_value(&r), &isnull);
		v->converted = DatumGetJsonbP(DirectFunctionCall1(
			jsonb_in, CStringGetDatum(isnull ? "null" : cvg_value_json(codec->base, value))));
	}
	cvg_as_owner_end(&outer);
}

List *
cvg_json_values(CvgJsonReader *reader, CvgJsonRow row, List *columns)
{
	List	   *values = NIL;

	foreach_int(column, columns)
	{
		JsonValue	v = {reader, column};
		Jsonb	   *value = recorded_value(reader, row, column, &v.then);

		if (value != NULL && was_converted(reader, v.then) && (v.text = text_of(value)) != NULL)
		{
			(void) cvg_stored_attempt(convert_value, &v);
			value = v.converted;
		}
		if (value == NULL)
			return NIL;
		values = lappend(values, value);
	}
	return values;
}

/* ----------------------------------------------------------------
 *		Digests
 * ----------------------------------------------------------------
 */

char *
cvg_json_object(List *names, List *values)
{
	StringInfo	json = makeStringInfo();

	for (int i = 0; i < list_length(names); i++)
	{
		appendStringInfoString(json, i > 0 ? ", " : "");
		escape_json(json, list_nth(names, i));
		appendStringInfo(json, ": %s", cvg_json_text(PointerGetDatum(list_nth(values, i))));
	}
	return psprintf("{%s}", json->data);
}

/* Return the SHA-256 of some bytes, in hex. */
static char *
digest_of(CvgSlice bytes)
{
	CvgSlice	digest = cvg_datum_slice(DirectFunctionCall1(sha256_bytea,
															 cvg_varlena_copy(bytes)));
	char	   *hex = palloc0(2 * digest.len + 1);

	(void) hex_encode((const char *) digest.data, digest.len, hex);
	return hex;
}

char *
cvg_text_digest(const char *text)
{
	return digest_of(in_utf8(text));
}

/*
 * Append bytes for the JsonValue "arg" that all equal values share.  Those are its encoded form,
 * unless the type has several for one value.  Then its hash has to do; but not that of a number,
 * which ignores the sign.
 */
static void
put_folded(void *arg)
{
	const JsonValue *v = arg;
	CvgRelColumn *column = &v->reader->rel->columns[v->column];
	CvgCodec   *codec = &column->codec;
	Oid			type = codec->base;
	Oid			hash = lookup_type_cache(type, TYPECACHE_HASH_EXTENDED_PROC)->hash_extended_proc;
	Oid			collation;
	bool		isnull;
	Datum		value = codec->typtype == TYPTYPE_ENUM ?	/* it may be a former label */
		cvg_codec_get_base(codec, (CvgValue) {CVG_VALUE_BINARY, in_utf8(v->text)}, &isnull) :
		InputFunctionCall(&codec->in_text, pstrdup(v->text), codec->ioparam, codec->typmod);

	get_atttypetypmodcoll(v->reader->rel->rootid, column->attnum, &(Oid) {0}, &(int32) {0},
						  &collation);
	if (type == NUMERICOID)
		cvg_put_slice(v->out, in_utf8(numeric_normalize(DatumGetNumeric(value))));
	else if (OidIsValid(hash) && (OidIsValid(collation) || type == FLOAT4OID ||
								  type == FLOAT8OID || type == INTERVALOID))
		cvg_put_u64(v->out,
					DatumGetUInt64(OidFunctionCall2Coll(hash, collation, value, Int64GetDatum(0))));
	else
		cvg_codec_put(codec, value, false, v->out);
}

char *
cvg_values_digest(const CvgJsonReader *reader, List *columns, List *values)
{
	CvgBuf		out = cvg_new_buf();

	for (int i = 0; i < list_length(columns); i++)
	{
		Jsonb	   *json = list_nth(values, i);
		JsonValue	v = {reader, list_nth_int(columns, i), text_of(json), .out = &out};
		const CvgRelColumn *column = &reader->rel->columns[v.column];

		/* the JSON of an array, a composite value or a CRDT is not the input of its type */
		cvg_put_u8(&out, v.text != NULL);
		if (v.text != NULL &&
			(!JB_ROOT_IS_SCALAR(json) || column->codec.text || column->crdt != NULL ||
			 cvg_is_integer_type(column->codec.base) || cvg_stored_attempt(put_folded, &v) != NULL))
			cvg_put_slice(&out, in_utf8(v.text));
	}
	return digest_of(cvg_buf_slice(&out));
}
