/*-------------------------------------------------------------------------
 *
 * codec.c
 *	  Converting column values to portable bytes and back.
 *
 * cvg_codec_init() chooses one of three ways for a type:
 *
 *	 inlined	integers, floats, dates, uuid, bytea and all types that are text inside.  The bytes are
 *				those of the type's send function.
 *	 binary		the type's send and receive functions.
 *	 text		its output and input functions, if it has no binary form, or one that holds OIDs of this
 *				database (arrays, ranges and composites of users' types, reg* types).  We pin the settings
 *				that these depend on, but check domains as the table's owner.
 *
 * Characters are sent as UTF-8, whatever the encodings of the database and the client: keys are compared by
 * their bytes, so a row must give the same ones on every node.  Inlined and text values are converted here.
 * Send and receive functions convert to and from client_encoding, so we set that to UTF8 unless the type is
 * known to hold no characters.  A SQL_ASCII database has no encoding to convert from: bytes that are not
 * UTF-8 are refused when they are captured, because no peer could store them.
 *
 * Decoding trusts no length and no range: it checks what the type's receive function checks.  xml is the
 * exception.  Its receive function depends on xmloption and rewrites the declaration, so an xml value is sent
 * as the characters that are stored.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/transam.h"
#include "catalog/pg_type.h"
#include "datatype/timestamp.h"
#include "lib/stringinfo.h"
#include "mb/pg_wchar.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "port/pg_bswap.h"
#include "storage/rights/as_owner.h"
#include "storage/rights/user_code.h"
#include "storage/value/codec.h"
#include "storage/value/typeform.h"
#include "utils/builtins.h"
#include "utils/date.h"
#include "utils/datum.h"
#include "utils/fmgrprotos.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"
#include "utils/uuid.h"

/* Arithmetic yields NaNs with other bits than these, which a dump does not keep.  They are all the same value. */
#define NAN_FLOAT4	0x7fc00000
#define NAN_FLOAT8	UINT64CONST(0x7ff8000000000000)

/* How a type travels, from best to worst. */
typedef enum Travel
{
	TRAVEL_NEUTRAL,				/* binary, holds no characters */
	TRAVEL_BINARY,				/* binary, may hold characters */
	TRAVEL_TEXT
} Travel;

/* Built-in types whose send format has neither characters nor OIDs. */
static const Oid neutral_types[] = {
	BOOLOID, INT2OID, INT4OID, INT8OID, FLOAT4OID, FLOAT8OID, NUMERICOID, CASHOID,
	OIDOID, XIDOID, XID8OID, CIDOID, TIDOID, PG_LSNOID,
	BYTEAOID, CHAROID, BITOID, VARBITOID, UUIDOID,
	DATEOID, TIMEOID, TIMETZOID, TIMESTAMPOID, TIMESTAMPTZOID, INTERVALOID,
	INETOID, CIDROID, MACADDROID, MACADDR8OID,
	POINTOID, LSEGOID, PATHOID, BOXOID, POLYGONOID, LINEOID, CIRCLEOID,
	InvalidOid
};

/* Built-in types whose send format we cannot use. */
static const Oid text_types[] = {
	/* the value is the OID of something in this database */
	REGPROCOID, REGPROCEDUREOID, REGOPEROID, REGOPERATOROID, REGCLASSOID, REGCOLLATIONOID,
	REGTYPEOID, REGROLEOID, REGNAMESPACEOID, REGCONFIGOID, REGDICTIONARYOID,
	/* tsqueryrecv() lays the operands out in another order */
	TSQUERYOID,
	InvalidOid
};

static bool
is_among(Oid type, const Oid *types)
{
	while (OidIsValid(*types) && *types != type)
		types++;
	return OidIsValid(*types);
}

static Travel
travel_of(Oid type)
{
	FormData_pg_type row = cvg_type_row(type);
	Oid			element = row.typtype == TYPTYPE_RANGE ? get_range_subtype(type) : get_element_type(type);

	if (row.typtype == TYPTYPE_ENUM)
		return TRAVEL_BINARY;	/* the label */
	if (row.typtype == TYPTYPE_MULTIRANGE)
		return travel_of(get_multirange_range(type));
	if (row.typtype != TYPTYPE_BASE && row.typtype != TYPTYPE_RANGE)
		return TRAVEL_TEXT;		/* composite types, and domains in ranges */

	/* a container travels like its element if that is built in, since an array's binary form has its OID */
	if (OidIsValid(element))
		return element >= FirstGenbkiObjectId || element == XMLOID ? TRAVEL_TEXT : travel_of(element);
	if (is_among(type, text_types) || !OidIsValid(row.typsend) || !OidIsValid(row.typreceive))
		return TRAVEL_TEXT;
	return is_among(type, neutral_types) ? TRAVEL_NEUTRAL : TRAVEL_BINARY;
}

void
cvg_codec_init(CvgCodec *codec, Oid type, int32 typmod, MemoryContext mcxt)
{
	Oid			base = getBaseTypeAndTypmod(type, &typmod);
	FormData_pg_type row = cvg_type_row(base);
	Travel		travel = travel_of(base);
	Oid			input;

	*codec = (CvgCodec) {
		.type = type,
		.base = base,
		.typmod = typmod,
		.typlen = row.typlen,
		.typbyval = row.typbyval,
		.typtype = row.typtype,
		.text = travel == TRAVEL_TEXT,
		.neutral = travel == TRAVEL_NEUTRAL,
		.relabels = travel == TRAVEL_TEXT && cvg_has_former_labels(base),
		.format = base,
		.mcxt = mcxt
	};
	getTypeInputInfo(base, &input, &codec->ioparam);
	fmgr_info_cxt(input, &codec->in_text, mcxt);
	fmgr_info_cxt(codec->text ? row.typoutput : row.typsend, &codec->out, mcxt);
	if (codec->text)
		return;
	fmgr_info_cxt(row.typreceive, &codec->in_binary, mcxt);
	/* citext, refcursor and others borrow the functions of text */
	if (base == XMLOID || (row.typlen == -1 && codec->out.fn_addr == textsend && codec->in_binary.fn_addr == textrecv))
		codec->format = TEXTOID;
}

/* Convert from the database's encoding to UTF-8.  The result may be the input. */
static CvgSlice
to_wire(CvgSlice str)
{
	const char *wire;

	if (str.len == 0 || GetDatabaseEncoding() == PG_UTF8)
		return str;
	wire = pg_server_to_any((const char *) str.data, str.len, PG_UTF8);
	return wire == (const char *) str.data ? str : cvg_slice_cstring(wire);
}

/* Convert back.  This verifies the bytes even if there is nothing to convert. */
static CvgSlice
from_wire(CvgSlice wire)
{
	const char *str = pg_any_to_server((const char *) wire.data, wire.len, PG_UTF8);

	return str == (const char *) wire.data ? wire : cvg_slice_cstring(str);
}

/* An UPDATE passes on untouched values as the old row stores them, so equal TOAST pointers settle it without a fetch. */
bool
cvg_datum_same(Datum a, Datum b, bool typbyval, int typlen)
{
	if (!typbyval && typlen == -1)
	{
		const void *va = DatumGetPointer(a);
		const void *vb = DatumGetPointer(b);

		if (va == vb ||
			(VARSIZE_ANY(va) == VARSIZE_ANY(vb) && memcmp(va, vb, VARSIZE_ANY(va)) == 0))
			return true;
	}
	return datum_image_eq(a, b, typbyval, typlen);
}

bool
cvg_slot_same(TupleTableSlot *a, TupleTableSlot *b, AttrNumber attnum)
{
	Form_pg_attribute att = TupleDescAttr(a->tts_tupleDescriptor, attnum - 1);
	bool		anull;
	bool		bnull;
	Datum		av = slot_getattr(a, attnum, &anull);
	Datum		bv = slot_getattr(b, attnum, &bnull);

	if (anull || bnull)
		return anull == bnull;
	return cvg_datum_same(av, bv, att->attbyval, att->attlen);
}

/* Make send and receive functions use UTF-8. */
static int
pin_client_encoding(CvgCodec *codec)
{
	int			nestlevel = 0;

	cvg_pin_setting(&nestlevel, codec->neutral || pg_get_client_encoding() == PG_UTF8,
					"client_encoding", "UTF8");
	return nestlevel;
}

static inline void
put_binary(CvgBuf *out, CvgSlice bytes)
{
	cvg_put_value(out, CVG_VALUE_BINARY, bytes.data, bytes.len);
}

/* The low bytes of an integer, in network byte order. */
static pg_attribute_always_inline void
put_uint(CvgBuf *out, uint64 v, size_t size)
{
	v = pg_hton64(v << (64 - 8 * size));
	put_binary(out, cvg_slice(&v, size));
}

static void
put_sent(CvgCodec *codec, Datum value, CvgBuf *out)
{
	int			nestlevel = pin_client_encoding(codec);
	bytea	   *bytes = SendFunctionCall(&codec->out, value);

	cvg_codec_leave(nestlevel);
	put_binary(out, cvg_varlena_slice(bytes));
}

static inline void
put_datum(CvgCodec *codec, Datum value, CvgBuf *out)
{
	switch (codec->format)
	{
		case BOOLOID:
			put_uint(out, DatumGetBool(value), 1);
			break;
		case INT2OID:
			put_uint(out, DatumGetUInt16(value), 2);
			break;
		case INT4OID:
		case OIDOID:
		case DATEOID:
			put_uint(out, DatumGetUInt32(value), 4);
			break;
		case FLOAT4OID:
			put_uint(out, isnan(DatumGetFloat4(value)) ? NAN_FLOAT4 : DatumGetUInt32(value), 4);
			break;
		case FLOAT8OID:
			put_uint(out, isnan(DatumGetFloat8(value)) ? NAN_FLOAT8 : DatumGetUInt64(value), 8);
			break;
		case INT8OID:
		case TIMESTAMPOID:
		case TIMESTAMPTZOID:
			put_uint(out, DatumGetUInt64(value), 8);
			break;
		case UUIDOID:
			put_binary(out, cvg_slice(DatumGetUUIDP(value)->data, UUID_LEN));
			break;
		case TEXTOID:
		case VARCHAROID:
		case BPCHAROID:
			put_binary(out, to_wire(cvg_datum_slice(value)));
			break;
		case BYTEAOID:
			put_binary(out, cvg_datum_slice(value));
			break;
		default:
			put_sent(codec, value, out);
	}
}

/* Return the text of a value.  CRDTs inside of it are printed as in every release. */
static char *
output_text(CvgCodec *codec, Datum value)
{
	char	   *str;

	CVG_SUSPEND(CVG_UNAMBIGUOUS_OUTPUT);
	{
		str = OutputFunctionCall(&codec->out, value);
	}
	CVG_END_SCOPE();
	return str;
}

void
cvg_codec_put(CvgCodec *codec, Datum value, bool isnull, CvgBuf *out)
{
	if (isnull)
		cvg_put_value(out, CVG_VALUE_NULL, NULL, 0);
	else if (codec->text)
	{
		int			nestlevel = cvg_codec_enter();
		CvgSlice	text = to_wire(cvg_slice_cstring(output_text(codec, value)));

		cvg_codec_leave(nestlevel);
		cvg_put_value(out, CVG_VALUE_TEXT, text.data, text.len);
	}
	else
		put_datum(codec, value, out);
}

static inline void
check_length(CvgCodec *codec, CvgSlice bytes, size_t len)
{
	if (bytes.len != len)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_BINARY_REPRESENTATION),
				 errmsg("invalid binary data for a value of type %s", format_type_be(codec->type))));
}

static inline uint64
get_uint(CvgCodec *codec, CvgSlice bytes, size_t size)
{
	uint64		v = 0;

	check_length(codec, bytes, size);
	memcpy((char *) &v + sizeof(v) - size, bytes.data, size);
	return pg_ntoh64(v);
}

/* Accept any width: stored keys of deleted and quarantined rows keep theirs when the column changes its integer type. */
static inline int64
get_integer(CvgCodec *codec, CvgSlice bytes)
{
	int64		value;

	if (bytes.len == sizeof(int16))
		value = (int16) get_uint(codec, bytes, 2);
	else if (bytes.len == sizeof(int32))
		value = (int32) get_uint(codec, bytes, 4);
	else
		value = (int64) get_uint(codec, bytes, 8);
	if ((codec->base == INT2OID && value != (int16) value) ||
		(codec->base == INT4OID && value != (int32) value))
		ereport(ERROR,
				(errcode(ERRCODE_NUMERIC_VALUE_OUT_OF_RANGE),
				 errmsg("value \"" INT64_FORMAT "\" is out of range for type %s", value,
						format_type_be(codec->type))));
	return value;
}

static Datum
get_date(CvgCodec *codec, CvgSlice bytes)
{
	DateADT		date = (DateADT) get_uint(codec, bytes, 4);

	if (!DATE_NOT_FINITE(date) && !IS_VALID_DATE(date))
		ereport(ERROR,
				(errcode(ERRCODE_DATETIME_VALUE_OUT_OF_RANGE),
				 errmsg("date out of range")));
	return DateADTGetDatum(date);
}

static Datum
get_timestamp(CvgCodec *codec, CvgSlice bytes)
{
	Timestamp	ts = (Timestamp) get_uint(codec, bytes, 8);

	if (!TIMESTAMP_NOT_FINITE(ts) && !IS_VALID_TIMESTAMP(ts))
		ereport(ERROR,
				(errcode(ERRCODE_DATETIME_VALUE_OUT_OF_RANGE),
				 errmsg("timestamp out of range")));
	if (codec->typmod != -1)
		return DirectFunctionCall2(timestamp_scale, TimestampGetDatum(ts), Int32GetDatum(codec->typmod));
	return TimestampGetDatum(ts);
}

static Datum
get_uuid(CvgCodec *codec, CvgSlice bytes)
{
	pg_uuid_t  *uuid = palloc(sizeof(pg_uuid_t));

	check_length(codec, bytes, UUID_LEN);
	memcpy(uuid->data, bytes.data, UUID_LEN);
	return UUIDPGetDatum(uuid);
}

/* ERROR unless a value and the bytes that it needs besides fit one allocation. */
static inline void
check_size(size_t len, size_t overhead)
{
	if (len > MaxAllocSize - overhead)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("value of %zu bytes is too long", len)));
}

static Datum
make_varlena(CvgSlice bytes)
{
	check_size(bytes.len, VARHDRSZ);
	return cvg_varlena_copy(bytes);
}

/*
 * A text-like value.  Where this column is declared shorter than the sender's
 * was, the type's own coercion decides: it pads, or raises 22001.
 */
static Datum
get_characters(CvgCodec *codec, CvgSlice bytes)
{
	CvgSlice	str = from_wire(bytes);
	Datum		value = make_varlena(str);
	int			maxlen = codec->typmod - VARHDRSZ;

	if (codec->typmod < (int32) VARHDRSZ)
		return value;
	if (codec->format == VARCHAROID && str.len > maxlen)
		return DirectFunctionCall3(varchar, value, Int32GetDatum(codec->typmod), BoolGetDatum(false));
	if (codec->format == BPCHAROID && pg_mbstrlen_with_len((const char *) str.data, str.len) != maxlen)
		return DirectFunctionCall3(bpchar, value, Int32GetDatum(codec->typmod), BoolGetDatum(false));
	return value;
}

/* A private copy with a NUL after it: receive functions may write there. */
static char *
terminated_copy(CvgSlice bytes)
{
	check_size(bytes.len, 1);
	return cvg_slice_string(bytes);
}

/* The characters of a value, as a string in the database's encoding. */
static const char *
get_string(CvgSlice bytes)
{
	return pg_any_to_server(terminated_copy(bytes), bytes.len, PG_UTF8);
}

/* Since 17 an interval can be infinite.  An older server takes that for its longest interval, and rounding it would overflow. */
static int32
typmod_to_receive(CvgCodec *codec, CvgSlice bytes)
{
	static const char infinity[] = "\x7f\xff\xff\xff\xff\xff\xff\xff\x7f\xff\xff\xff\x7f\xff\xff\xff";
	static const char minus_infinity[] = "\x80\0\0\0\0\0\0\0\x80\0\0\0\x80\0\0\0";

	if (codec->base == INTERVALOID && bytes.len == sizeof(infinity) - 1 &&
		(memcmp(bytes.data, infinity, bytes.len) == 0 ||
		 memcmp(bytes.data, minus_infinity, bytes.len) == 0))
		return -1;
	return codec->typmod;
}

static Datum
get_received(CvgCodec *codec, CvgSlice bytes)
{
	StringInfoData buf = {.data = terminated_copy(bytes),.len = bytes.len,.maxlen = bytes.len + 1};
	int			nestlevel = pin_client_encoding(codec);
	Datum		value = ReceiveFunctionCall(&codec->in_binary, &buf, codec->ioparam,
											typmod_to_receive(codec, bytes));

	cvg_codec_leave(nestlevel);
	check_length(codec, bytes, buf.cursor);
	return value;
}

/* That a value of a reg* type names nothing here is a fault of that value, like an unknown label. */
static void
blame_value(void *arg)
{
	int			code = geterrcode();

	if (code == ERRCODE_UNDEFINED_TABLE || code == ERRCODE_UNDEFINED_OBJECT || code == ERRCODE_UNDEFINED_SCHEMA ||
		code == ERRCODE_UNDEFINED_FUNCTION || code == ERRCODE_AMBIGUOUS_FUNCTION)
		errcode(ERRCODE_INVALID_TEXT_REPRESENTATION);
}

/* Become the table's owner if reading a value of the type runs code.  Returns whether it does. */
static bool
enter_domains(const CvgCodec *codec, Oid type, CvgAsOwner *outer)
{
	if (!cvg_type_runs_code(type))
		return false;
	*outer = cvg_as_owner(codec->table, CVG_ALL_SETTINGS);
	Assert(cvg_runs_as_owner(codec->table));
	return true;
}

/* Read the text of a value.  If the type travels as text, output_text() has written it. */
static Datum
input_text(CvgCodec *codec, const char *str)
{
	Datum		value;

	CVG_SUSPEND(codec->text ? CVG_PLAIN_LITERALS : 0);
	{
		value = InputFunctionCall(&codec->in_text, unconstify(char *, str), codec->ioparam, codec->typmod);
	}
	CVG_END_SCOPE();
	return value;
}

/* For a type that travels in binary, the text is that of a former type, and may lack a time zone. */
static Datum
get_text(CvgCodec *codec, CvgSlice bytes)
{
	const char *str = get_string(bytes);
	ErrorContextCallback callback = {error_context_stack, blame_value};
	CvgAsOwner	outer;
	bool		as_owner = enter_domains(codec, codec->base, &outer);
	int			nestlevel = codec->text ? 0 : cvg_codec_enter();
	Datum		value;

	cvg_pin_input_formats(&nestlevel);
	if (codec->typtype == TYPTYPE_COMPOSITE)
		str = cvg_present_composite(codec->base, str);
	if (codec->relabels)
		str = cvg_present_labels(codec->base, str);
	error_context_stack = &callback;
	value = input_text(codec, str);
	error_context_stack = callback.previous;
	cvg_codec_leave(nestlevel);
	if (as_owner)
		cvg_as_owner_end(&outer);
	return value;
}

/* The enum's receive function knows only the present labels. */
static Datum
get_label(CvgCodec *codec, CvgSlice bytes)
{
	const char *label = get_string(bytes);
	Oid			former = cvg_type_has_member(codec->base, label) ? InvalidOid : cvg_former_label(codec->base, label);

	return OidIsValid(former) ? ObjectIdGetDatum(former) : get_received(codec, bytes);
}

static Datum
get_binary(CvgCodec *codec, CvgSlice bytes)
{
	switch (codec->format)
	{
		case BOOLOID:
			return BoolGetDatum(get_uint(codec, bytes, 1) != 0);
		case INT2OID:
			return Int16GetDatum((int16) get_integer(codec, bytes));
		case INT4OID:
			return Int32GetDatum((int32) get_integer(codec, bytes));
		case INT8OID:
			return Int64GetDatum(get_integer(codec, bytes));
		case FLOAT4OID:			/* the Datum of a float holds its bits */
			return Int32GetDatum((int32) get_uint(codec, bytes, 4));
		case FLOAT8OID:
			return Int64GetDatum((int64) get_uint(codec, bytes, 8));
		case OIDOID:
			return ObjectIdGetDatum((Oid) get_uint(codec, bytes, 4));
		case DATEOID:
			return get_date(codec, bytes);
		case TIMESTAMPOID:
		case TIMESTAMPTZOID:
			return get_timestamp(codec, bytes);
		case UUIDOID:
			return get_uuid(codec, bytes);
		case TEXTOID:
		case VARCHAROID:
		case BPCHAROID:
			return get_characters(codec, bytes);
		case BYTEAOID:
			return make_varlena(bytes);
		default:
			return codec->typtype == TYPTYPE_ENUM ? get_label(codec, bytes) : get_received(codec, bytes);
	}
}

bool
cvg_codec_sends_characters(const CvgCodec *codec)
{
	return codec->format == TEXTOID || codec->format == VARCHAROID || codec->format == BPCHAROID;
}

CvgValue
cvg_codec_as_text(CvgCodec *codec, CvgValue value)
{
	const char *str;
	int			nestlevel;
	bool		isnull;

	if (value.kind != CVG_VALUE_BINARY)
		return value;
	nestlevel = cvg_codec_enter();
	str = OidOutputFunctionCall(cvg_type_row(codec->base).typoutput, cvg_codec_get(codec, value, &isnull));
	cvg_codec_leave(nestlevel);
	return (CvgValue) {CVG_VALUE_TEXT, to_wire(cvg_slice_cstring(str))};
}

bool
cvg_codec_is_lost(CvgCodec *codec, CvgValue value)
{
	return value.kind == CVG_VALUE_BINARY && codec->typtype == TYPTYPE_ENUM &&
		!cvg_type_has_member(codec->base, get_string(value.bytes));
}

Datum
cvg_codec_parse(CvgCodec *codec, const char *text)
{
	return get_text(codec, to_wire(cvg_slice_cstring(text)));
}

#define UNCONVERTED		"not converted: "

/* Has cvg_codec_unconverted() made this value?  Users' own strings travel as binary values. */
static bool
is_unconverted(CvgValue value)
{
	return value.kind == CVG_VALUE_TEXT && value.bytes.len >= strlen(UNCONVERTED) &&
		memcmp(value.bytes.data, UNCONVERTED, strlen(UNCONVERTED)) == 0;
}

CvgValue
cvg_codec_unconverted(CvgCodec *codec, CvgValue value)
{
	Assert(value.kind != CVG_VALUE_NULL);
	value = cvg_codec_as_text(codec, value);
	if (!is_unconverted(value))
		value.bytes = cvg_slice_cstring(psprintf(UNCONVERTED "%.*s", CVG_SLICE_ARGS(value.bytes)));
	return value;
}

Datum
cvg_codec_get_base(CvgCodec *codec, CvgValue value, bool *isnull)
{
	*isnull = value.kind == CVG_VALUE_NULL;
	if (value.kind == CVG_VALUE_BINARY && codec->text)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("value of type %s was received in a binary format that is not portable",
						format_type_be(codec->type))));
	if (*isnull)
		return (Datum) 0;
	if (unlikely(is_unconverted(value)))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_TEXT_REPRESENTATION),
				 errmsg("the USING expression of a migration has failed for this value")));
	return value.kind == CVG_VALUE_TEXT ? get_text(codec, value.bytes) : get_binary(codec, value.bytes);
}

Datum
cvg_codec_get(CvgCodec *codec, CvgValue value, bool *isnull)
{
	Datum		result = cvg_codec_get_base(codec, value, isnull);

	/* The domain may be stricter here than where the value was written. */
	if (codec->type != codec->base && !(cvg_is_suspended(CVG_UNPROVEN_CONSTRAINTS) && cvg_domain_may_be_violated(codec->type)))
	{
		CvgAsOwner	outer;
		bool		as_owner = enter_domains(codec, codec->type, &outer);

		domain_check(result, *isnull, codec->type, &codec->domain_cache, codec->mcxt);
		if (as_owner)
			cvg_as_owner_end(&outer);
	}
	return result;
}
