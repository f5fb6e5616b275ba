/*-------------------------------------------------------------------------
 *
 * key_text.c
 *	  Showing the key of a row that a peer has changed, whether or not its table exists here.
 *
 * key_text.h describes the two steps, and the packed form.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "core/schema/columns.h"
#include "lib/stringinfo.h"
#include "mb/pg_wchar.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/value/codec.h"
#include "storage/value/key_text.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* Longer values are truncated. */
#define MAX_VALUE_BYTES		200

/* One value to be converted, and the result. */
typedef struct Conversion
{
	Oid			type;
	CvgValue	value;
	char	   *text;
} Conversion;

int
cvg_key_pack(const CvgDescriptor *desc, const CvgChange *change, uint8 *out, int size)
{
	CvgBuf		buf = cvg_new_buf();
	size_t		len = 0;

	for (int i = 0; i < change->nkeys; i++)
	{
		const CvgColumn *column = &desc->columns[desc->keycols[i]];
		const CvgValue *value = &change->keys[i];

		cvg_put_slice(&buf, column->name);
		cvg_put_slice(&buf, column->type_name);
		cvg_put_value(&buf, value->kind, value->bytes.data, Min(value->bytes.len, MAX_VALUE_BYTES));
		if (buf.len <= size)
			len = buf.len;
	}
	if (len > 0)
		memcpy(out, buf.data, len);
	cvg_buf_free(&buf);
	return (int) len;
}

/* Set the text of a Conversion with its type's output function; called in a subtransaction. */
static void
convert_value(void *arg)
{
	Conversion *conversion = arg;
	CvgCodec	codec;
	Oid			output;
	bool		flag;
	Datum		value;

	cvg_codec_init(&codec, conversion->type, -1, CurrentMemoryContext);
	value = cvg_codec_get(&codec, conversion->value, &flag);
	getTypeOutputInfo(conversion->type, &output, &flag);
	conversion->text = OidOutputFunctionCall(output, value);
}

/*
 * Append the text of a value, whose type is given as in a descriptor: a name, perhaps followed by a
 * domain's base type or other details, which we strip.  Only built-in types are decoded, so that no
 * user's code runs.  Other values, and those that cannot be decoded, are shown as they are if they
 * are text, and otherwise in hex.
 */
static void
append_value(StringInfo out, CvgSlice type_form, CvgValue value)
{
	char	   *type = cvg_slice_string(cvg_type_bare(cvg_type_base(type_form)));
	const char *bytes = (const char *) value.bytes.data;
	int			len = (int) value.bytes.len;
	Conversion	conversion = {InvalidOid, value, NULL};

	if (strlen(type) < NAMEDATALEN && value.kind != CVG_VALUE_NULL)
		conversion.type = GetSysCacheOid2(TYPENAMENSP, Anum_pg_type_oid, CStringGetDatum(type),
										  ObjectIdGetDatum(PG_CATALOG_NAMESPACE));
	if (OidIsValid(conversion.type))
		cvg_rethrow_if_canceled(cvg_attempt(convert_value, &conversion));
	if (conversion.text != NULL)
		appendStringInfoString(out, conversion.text);
	else if (value.kind == CVG_VALUE_TEXT || conversion.type == TEXTOID ||
			 conversion.type == VARCHAROID)
		appendBinaryStringInfo(out, bytes,
							   pg_encoding_verifymbstr(GetDatabaseEncoding(), bytes, len));
	else
	{
		appendStringInfoString(out, "\\x");
		for (int i = 0; i < len; i++)
			appendStringInfo(out, "%02x", value.bytes.data[i]);
	}
}

char *
cvg_packed_key_text(CvgSlice packed)
{
	CvgReader	reader = cvg_reader(packed);
	StringInfoData names;
	StringInfoData values;
	int			nest;

	if (packed.len == 0)
		return NULL;
	initStringInfo(&names);
	initStringInfo(&values);
	nest = cvg_codec_enter();
	while (cvg_reader_has_more(&reader))
	{
		CvgSlice	name = cvg_get_slice(&reader, CVG_MAX_NAME);
		CvgSlice	type = cvg_get_slice(&reader, CVG_MAX_NAME);
		const char *separator = names.len > 0 ? ", " : "";

		appendStringInfo(&names, "%s%s", separator, quote_identifier(cvg_slice_string(name)));
		appendStringInfoString(&values, separator);
		append_value(&values, type, cvg_get_value(&reader));
	}
	cvg_codec_leave(nest);
	return psprintf("(%s)=(%s)", names.data, values.data);
}
