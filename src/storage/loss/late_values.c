/*-------------------------------------------------------------------------
 *
 * late_values.c
 *	  Saving in converge.conflicts the values that arrive for a dropped column or table.
 *
 * schema/run/dropped_values.c does the same on the node that wrote them, when the DROP arrives.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_authid.h"
#include "core/crdt/crdt.h"
#include "mb/pg_wchar.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/history.h"
#include "parser/parse_coerce.h"
#include "storage/loss/late_values.h"
#include "storage/loss/rowjson.h"
#include "storage/table/invalid_value.h"
#include "storage/value/typeform.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/json.h"
#include "utils/lsyscache.h"

/*
 * Append "column": value to a list of JSON members.  Only values of built-in types are decoded,
 * since there may be no table owner to run other code as.  Other values are written as text if they
 * are text or a CRDT, and otherwise in hex.
 */
static void
put_value(StringInfo json, const CvgColumn *column, CvgValue value)
{
	Oid			type = cvg_type_of_form(column->type_name);
	CvgCodec	codec;
	bool		isnull;
	char	   *text;

	/* converge.erase() has to recognize a key, also of a domain or of citext */
	if (column->keypos != 0 && OidIsValid(type))
		type = TypeCategory(type) == TYPCATEGORY_STRING ? TEXTOID : getBaseType(type);
	appendStringInfoString(json, json->len > 0 ? ", " : "");
	escape_json(json, cvg_slice_string(column->name));
	appendStringInfoString(json, ": ");
	if (value.kind == CVG_VALUE_NULL)
		appendStringInfoString(json, "null");
	else if (value.kind == CVG_VALUE_BINARY && OidIsValid(type) && type < FirstUnpinnedObjectId)
	{
		cvg_codec_init(&codec, type, -1, CurrentMemoryContext);
		appendStringInfoString(json, cvg_value_json(type, cvg_codec_get(&codec, value, &isnull)));
	}
	else if ((column->flags & CVG_COL_MERGED) &&
			 cvg_crdt_validate(NULL, value.bytes, NULL) == CVG_OK)
	{
		CvgBuf		state = cvg_new_buf();

		cvg_crdt_print(value.bytes, &state);
		escape_json(json, pg_any_to_server(cvg_slice_string(cvg_buf_slice(&state)), (int) state.len,
										   PG_UTF8));
	}
	else if ((value.kind == CVG_VALUE_TEXT || !OidIsValid(type) || type_is_enum(type)) &&
			 pg_verifymbstr((const char *) value.bytes.data, (int) value.bytes.len, true))
		escape_json(json, cvg_slice_string(value.bytes));
	else
	{
		text = palloc0(2 * value.bytes.len + 1);
		(void) hex_encode((const char *) value.bytes.data, value.bytes.len, text);
		appendStringInfo(json, "\"\\\\x%s\"", text);
	}
}

/* Return a jsonb object with these members, or 0 if there are none. */
static Datum
object_of(StringInfo members)
{
	return members->len == 0 ? (Datum) 0 :
		OidInputFunctionCall(F_JSONB_IN, psprintf("{%s}", members->data), JSONBOID, -1);
}

/*
 * Is the i-th value of a change lost here, and worth saving?  If the table is gone (to == NULL),
 * all are.  Otherwise its column must be dropped and not generated, and the value not null.
 */
static bool
is_lost(const CvgDescriptor *desc, const CvgChange *change, const int *to, int i)
{
	const CvgColumn *column = &desc->columns[change->cols[i]];

	return to == NULL || (to[change->cols[i]] < 0 && change->values[i].kind != CVG_VALUE_NULL &&
						  !(column->flags & CVG_COL_GENERATED));
}

/* Return a time at which our table's key had the names and types that it has in "desc", or 0. */
static CvgStamp
key_defined_at(Oid relid, const CvgDescriptor *desc)
{
	const CvgPastColumn **then = palloc0_array(const CvgPastColumn *, desc->ncolumns + 1);
	int			npast;
	const CvgPastColumn *past = cvg_history_columns(relid, &npast);
	CvgStamp	at = 0;

	cvg_past_find(past, npast, desc, then);
	for (int i = 0; i < desc->ncolumns; i++)
	{
		if (then[i] != NULL && (desc->columns[i].keypos != 0 || desc->nkeys == 0))
			at = Max(at, then[i]->since);
	}
	return at;
}

/* A received change with values for dropped columns. */
typedef struct LateChange
{
	CvgConflict	conflict;		/* what is to be logged */
	const CvgChange *change;
	const int  *to;				/* see cvg_keep_late_values() */
} LateChange;

/* Log the conflict of a LateChange, with its key and its lost values.  A CvgAttemptFn. */
static void
keep_change(void *arg)
{
	LateChange *late = arg;
	const CvgDescriptor *desc = late->conflict.gone;
	const CvgChange *change = late->change;
	CvgAsOwner	outer = cvg_as_role(BOOTSTRAP_SUPERUSERID);
	StringInfoData json;

	initStringInfo(&json);
	for (int i = 0; i < change->nkeys; i++)
		put_value(&json, &desc->columns[desc->keycols[i]], change->keys[i]);
	late->conflict.key = object_of(&json);
	for (int i = 0; i < change->ncolumns; i++)
	{
		if (is_lost(desc, change, late->to, i) || change->nkeys == 0)
			put_value(&json, &desc->columns[change->cols[i]], change->values[i]);
	}
	late->conflict.remote_row = object_of(&json);
	if (late->to != NULL)
		late->conflict.defined_at = key_defined_at(late->conflict.relid, desc);
	cvg_conflict_log(&late->conflict);
	cvg_as_owner_end(&outer);
}

void
cvg_keep_late_values(Oid relid, const CvgDescriptor *desc, const CvgChange *change, const int *to,
					 CvgSlice origin)
{
	LateChange	late = {{relid, to == NULL ? CVG_CT_TABLE_DROPPED : CVG_CT_COLUMN_DROPPED,
	CVG_CD_KEEP_LOCAL, origin,.remote_state = change->state,.gone = desc}, change, to};
	bool		any = false;

	for (int i = 0; i < change->ncolumns && change->op != CVG_OP_DELETE; i++)
		any |= is_lost(desc, change, to, i);

	/*
	 * A value that cannot be read here, as in another encoding, must not stop replication.  Its
	 * error is caught only while cvg_invalid_allowed is set, as in the retry after such an error.
	 */
	if (any && cvg_invalid_allowed)
		(void) cvg_invalid_attempt(keep_change, &late);
	else if (any)
		keep_change(&late);
}
