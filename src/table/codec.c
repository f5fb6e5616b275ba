/*-------------------------------------------------------------------------
 *
 * codec.c
 *	  Column values to portable bytes and back.
 *
 * Three ways to travel, chosen per type once in cvg_codec_init():
 *
 *	 inlined	integers, floats, dates, uuid, bytea and everything that is
 *				text inside.  The bytes are those of the type's send function.
 *	 binary		send and receive of the type.
 *	 text		output and input of the type, for binary forms that hold OIDs
 *				of this database and for types that have none.
 *
 * Characters are UTF-8 on the way, whatever the encodings of the database and
 * of the client are: the same row must give the same bytes on each node (keys
 * are compared by them), whoever asks.  Inlined and text values are converted
 * here.  Send and receive functions convert to and from *client_encoding*, and
 * nothing says which of them do, so around those not known to be free of
 * characters client_encoding is UTF8.  A SQL_ASCII
 * database has no encoding to convert from: bytes there that are not UTF-8
 * are refused when they are captured, because no peer could ever store them.
 *
 * Text forms depend on settings, which cvg_codec_enter() pins.
 *
 * Decoding trusts no length and no range: bytes that reach a Datum have been
 * checked as the type's receive function checks them.  xml is the exception:
 * its receive function depends on xmloption and rewrites the declaration, so
 * an xml value is carried as the characters it is stored as.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/transam.h"
#include "catalog/namespace.h"
#include "catalog/pg_type.h"
#include "datatype/timestamp.h"
#include "lib/stringinfo.h"
#include "mb/pg_wchar.h"
#include "port/pg_bswap.h"
#include "table/codec.h"
#include "table/typeform.h"
#include "types/types.h"
#include "utils/builtins.h"
#include "utils/bytea.h"
#include "utils/date.h"
#include "utils/datum.h"
#include "utils/float.h"
#include "utils/fmgrprotos.h"
#include "utils/guc.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"
#include "utils/uuid.h"
#include "utils/xml.h"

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

/* CvgCodec.fast */
typedef enum FastFormat
{
	FAST_NONE = 0,				/* send/receive with client_encoding = UTF8 */
	FAST_NEUTRAL,				/* send/receive as they are */
	FAST_BOOL,
	FAST_INT2,
	FAST_INT4,
	FAST_OID,
	FAST_DATE,
	FAST_INT8,
	FAST_FLOAT4,
	FAST_FLOAT8,
	FAST_TIMESTAMP,				/* with and without time zone */
	FAST_UUID,
	FAST_TEXT,
	FAST_VARCHAR,				/* text of limited length */
	FAST_BPCHAR,				/* text of fixed length */
	FAST_BYTEA
} FastFormat;

static const struct
{
	Oid			type;
	FastFormat	fast;
}			fast_formats[] =
{
	{BOOLOID, FAST_BOOL},
	{INT2OID, FAST_INT2},
	{INT4OID, FAST_INT4},
	{FLOAT4OID, FAST_FLOAT4},
	{OIDOID, FAST_OID},
	{DATEOID, FAST_DATE},
	{INT8OID, FAST_INT8},
	{FLOAT8OID, FAST_FLOAT8},
	{TIMESTAMPOID, FAST_TIMESTAMP},
	{TIMESTAMPTZOID, FAST_TIMESTAMP},
	{UUIDOID, FAST_UUID},
	{TEXTOID, FAST_TEXT},
	{XMLOID, FAST_TEXT},
	{VARCHAROID, FAST_VARCHAR},
	{BPCHAROID, FAST_BPCHAR},
	{BYTEAOID, FAST_BYTEA}
};

static FastFormat
fast_format(Oid type)
{
	for (int i = 0; i < lengthof(fast_formats); i++)
	{
		if (fast_formats[i].type == type)
			return fast_formats[i].fast;
	}
	return FAST_NONE;
}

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
		.fast = fast_format(base),
		.mcxt = mcxt
	};
	getTypeInputInfo(base, &input, &codec->ioparam);
	fmgr_info_cxt(input, &codec->in_text, mcxt);
	fmgr_info_cxt(codec->text ? row.typoutput : row.typsend, &codec->out, mcxt);
	if (codec->text)
		return;
	fmgr_info_cxt(row.typreceive, &codec->in_binary, mcxt);
	if (codec->fast != FAST_NONE)
		return;
	if (travel == TRAVEL_NEUTRAL)
		codec->fast = FAST_NEUTRAL;
	else if (row.typlen == -1 && codec->out.fn_addr == textsend && codec->in_binary.fn_addr == textrecv)
		codec->fast = FAST_TEXT;	/* citext, refcursor and others borrow the functions of text */
}

/*
 * Characters of this database in UTF-8, and back.  The result may be the
 * input; *len is updated.
 */
static const char *
to_wire(const char *str, size_t *len)
{
	const char *wire;

	if (*len == 0 || GetDatabaseEncoding() == PG_UTF8)
		return str;
	wire = pg_server_to_any(str, *len, PG_UTF8);
	if (wire != str)
		*len = strlen(wire);
	return wire;
}

static const char *
from_wire(const char *wire, size_t *len)
{
	const char *str;

	if (*len == 0)
		return wire;
	str = pg_any_to_server(wire, *len, PG_UTF8);	/* verifies in any case */
	if (str != wire)
		*len = strlen(str);
	return str;
}

/*
 * An UPDATE hands on the values that it does not touch in the form in which the
 * old row has them: a pointer to a value out of line is equal to the old one,
 * and the value need not be fetched.
 */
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

/* Have send and receive functions speak UTF-8. */
static int
pin_client_encoding(CvgCodec *codec)
{
	int			nestlevel = 0;

	cvg_pin_setting(&nestlevel, codec->fast == FAST_NEUTRAL || pg_get_client_encoding() == PG_UTF8,
					"client_encoding", "UTF8");
	return nestlevel;
}

/* The bytes of a varlena, as characters in UTF-8 if it holds characters. */
static void
put_varlena(CvgBuf *out, Datum value, bool characters)
{
	struct varlena *v = PG_DETOAST_DATUM_PACKED(value);
	const char *data = VARDATA_ANY(v);
	size_t		len = VARSIZE_ANY_EXHDR(v);

	if (characters)
		data = to_wire(data, &len);
	cvg_put_value(out, CVG_VALUE_BINARY, data, len);
}

static void
put_sent(CvgCodec *codec, Datum value, CvgBuf *out)
{
	int			nestlevel = pin_client_encoding(codec);
	bytea	   *bytes = SendFunctionCall(&codec->out, value);

	cvg_codec_leave(nestlevel);
	cvg_put_value(out, CVG_VALUE_BINARY, VARDATA(bytes), VARSIZE(bytes) - VARHDRSZ);
}

static void
put_text(CvgCodec *codec, Datum value, CvgBuf *out)
{
	const char *str = OutputFunctionCall(&codec->out, value);
	size_t		len = strlen(str);

	str = to_wire(str, &len);
	cvg_put_value(out, CVG_VALUE_TEXT, str, len);
}

static void
put_uint16(CvgBuf *out, uint16 v)
{
	v = pg_hton16(v);
	cvg_put_value(out, CVG_VALUE_BINARY, &v, sizeof(v));
}

static void
put_uint32(CvgBuf *out, uint32 v)
{
	v = pg_hton32(v);
	cvg_put_value(out, CVG_VALUE_BINARY, &v, sizeof(v));
}

static void
put_uint64(CvgBuf *out, uint64 v)
{
	v = pg_hton64(v);
	cvg_put_value(out, CVG_VALUE_BINARY, &v, sizeof(v));
}

void
cvg_codec_put(CvgCodec *codec, Datum value, bool isnull, CvgBuf *out)
{
	if (isnull)
	{
		cvg_put_value(out, CVG_VALUE_NULL, NULL, 0);
		return;
	}
	if (codec->text)
	{
		put_text(codec, value, out);
		return;
	}

	switch ((FastFormat) codec->fast)
	{
		case FAST_NONE:
		case FAST_NEUTRAL:
			put_sent(codec, value, out);
			break;
		case FAST_BOOL:
			cvg_put_value(out, CVG_VALUE_BINARY, DatumGetBool(value) ? "\1" : "\0", 1);
			break;
		case FAST_INT2:
			put_uint16(out, (uint16) DatumGetInt16(value));
			break;
		case FAST_INT4:
		case FAST_OID:
		case FAST_DATE:
			put_uint32(out, DatumGetUInt32(value));
			break;
		case FAST_FLOAT4:
			put_uint32(out, isnan(DatumGetFloat4(value)) ? NAN_FLOAT4 : DatumGetUInt32(value));
			break;
		case FAST_FLOAT8:
			put_uint64(out, isnan(DatumGetFloat8(value)) ? NAN_FLOAT8 : (uint64) DatumGetInt64(value));
			break;
		case FAST_INT8:
		case FAST_TIMESTAMP:
			put_uint64(out, (uint64) DatumGetInt64(value));
			break;
		case FAST_UUID:
			cvg_put_value(out, CVG_VALUE_BINARY, DatumGetUUIDP(value)->data, UUID_LEN);
			break;
		case FAST_TEXT:
		case FAST_VARCHAR:
		case FAST_BPCHAR:
			put_varlena(out, value, true);
			break;
		case FAST_BYTEA:
			put_varlena(out, value, false);
			break;
	}
}

pg_noinline static void
bad_binary(CvgCodec *codec)
{
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_BINARY_REPRESENTATION),
			 errmsg("invalid bytes for a value of type %s",
					format_type_be(codec->type))));
}

static inline void
check_length(CvgCodec *codec, CvgSlice bytes, size_t len)
{
	if (bytes.len != len)
		bad_binary(codec);
}

static inline uint16
get_uint16(CvgCodec *codec, CvgSlice bytes)
{
	uint16		v;

	check_length(codec, bytes, sizeof(v));
	memcpy(&v, bytes.data, sizeof(v));
	return pg_ntoh16(v);
}

static inline uint32
get_uint32(CvgCodec *codec, CvgSlice bytes)
{
	uint32		v;

	check_length(codec, bytes, sizeof(v));
	memcpy(&v, bytes.data, sizeof(v));
	return pg_ntoh32(v);
}

static inline uint64
get_uint64(CvgCodec *codec, CvgSlice bytes)
{
	uint64		v;

	check_length(codec, bytes, sizeof(v));
	memcpy(&v, bytes.data, sizeof(v));
	return pg_ntoh64(v);
}

/*
 * An integer of any width: keys of deleted rows, and of quarantined rows, stay as
 * they were written when the type of a column changes to another integer.
 */
static int64
get_integer(CvgCodec *codec, CvgSlice bytes)
{
	int64		value;

	if (bytes.len == sizeof(int16))
		value = (int16) get_uint16(codec, bytes);
	else if (bytes.len == sizeof(int32))
		value = (int32) get_uint32(codec, bytes);
	else
		value = (int64) get_uint64(codec, bytes);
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
	DateADT		date = (DateADT) get_uint32(codec, bytes);

	if (!DATE_NOT_FINITE(date) && !IS_VALID_DATE(date))
		ereport(ERROR,
				(errcode(ERRCODE_DATETIME_VALUE_OUT_OF_RANGE),
				 errmsg("date out of range")));
	return DateADTGetDatum(date);
}

static Datum
get_timestamp(CvgCodec *codec, CvgSlice bytes)
{
	Timestamp	ts = (Timestamp) get_uint64(codec, bytes);

	if (!TIMESTAMP_NOT_FINITE(ts) && !IS_VALID_TIMESTAMP(ts))
		ereport(ERROR,
				(errcode(ERRCODE_DATETIME_VALUE_OUT_OF_RANGE),
				 errmsg("timestamp out of range")));
	if (codec->typmod != -1)
		return DirectFunctionCall2(timestamp_scale, TimestampGetDatum(ts),
								   Int32GetDatum(codec->typmod));
	return TimestampGetDatum(ts);
}

static Datum
get_float8(CvgCodec *codec, CvgSlice bytes)
{
	uint64		bits = get_uint64(codec, bytes);
	float8		v;

	memcpy(&v, &bits, sizeof(v));
	return Float8GetDatum(v);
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
make_varlena(const char *data, size_t len)
{
	check_size(len, VARHDRSZ);
	return cvg_varlena_copy(cvg_slice(data, len));
}

/*
 * A text-like value.  Where this column is declared shorter than the sender's
 * was, the type's own coercion decides: it pads, or raises 22001.
 */
static Datum
get_characters(CvgCodec *codec, CvgSlice bytes)
{
	size_t		len = bytes.len;
	const char *str = from_wire((const char *) bytes.data, &len);
	Datum		value = make_varlena(str, len);
	int			maxlen = codec->typmod - VARHDRSZ;

	if (codec->typmod < (int32) VARHDRSZ)
		return value;
	if (codec->fast == FAST_VARCHAR && len > maxlen)
		return DirectFunctionCall3(varchar, value, Int32GetDatum(codec->typmod),
								   BoolGetDatum(false));
	if (codec->fast == FAST_BPCHAR && pg_mbstrlen_with_len(str, len) != maxlen)
		return DirectFunctionCall3(bpchar, value, Int32GetDatum(codec->typmod),
								   BoolGetDatum(false));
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
	return from_wire(terminated_copy(bytes), &bytes.len);
}

/*
 * Since 17 an interval can be infinite, and no typmod changes that.  An older
 * server has its longest interval there, and would round it beyond its end.
 */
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
	Datum		value;

	value = ReceiveFunctionCall(&codec->in_binary, &buf, codec->ioparam,
								typmod_to_receive(codec, bytes));
	cvg_codec_leave(nestlevel);
	if (buf.cursor != buf.len)
		bad_binary(codec);
	return value;
}

static Datum
get_text(CvgCodec *codec, CvgSlice bytes)
{
	const char *str = get_string(bytes);

	if (codec->typtype == TYPTYPE_COMPOSITE)
		str = cvg_present_composite(codec->base, str);
	return InputFunctionCall(&codec->in_text, unconstify(char *, str),
							 codec->ioparam, codec->typmod);
}

static bool
has_label(const CvgCodec *codec, const char *label)
{
	return SearchSysCacheExists2(ENUMTYPOIDNAME, ObjectIdGetDatum(codec->base), CStringGetDatum(label));
}

/* The enum's receive function knows only the present labels. */
static Datum
get_label(CvgCodec *codec, CvgSlice bytes)
{
	const char *label = get_string(bytes);
	Oid			former = has_label(codec, label) ? InvalidOid : cvg_former_label(codec->base, label);

	return OidIsValid(former) ? ObjectIdGetDatum(former) : get_received(codec, bytes);
}

static Datum
get_binary(CvgCodec *codec, CvgSlice bytes)
{
	switch ((FastFormat) codec->fast)
	{
		case FAST_NONE:
		case FAST_NEUTRAL:
			break;
		case FAST_BOOL:
			check_length(codec, bytes, 1);
			return BoolGetDatum(bytes.data[0] != 0);
		case FAST_INT2:
			return Int16GetDatum((int16) get_integer(codec, bytes));
		case FAST_INT4:
			return Int32GetDatum(bytes.len == sizeof(int32) ? (int32) get_uint32(codec, bytes) : (int32) get_integer(codec, bytes));
		case FAST_FLOAT4:
			return Int32GetDatum((int32) get_uint32(codec, bytes));
		case FAST_OID:
			return ObjectIdGetDatum((Oid) get_uint32(codec, bytes));
		case FAST_DATE:
			return get_date(codec, bytes);
		case FAST_INT8:
			return Int64GetDatum(get_integer(codec, bytes));
		case FAST_FLOAT8:
			return get_float8(codec, bytes);
		case FAST_TIMESTAMP:
			return get_timestamp(codec, bytes);
		case FAST_UUID:
			return get_uuid(codec, bytes);
		case FAST_TEXT:
		case FAST_VARCHAR:
		case FAST_BPCHAR:
			return get_characters(codec, bytes);
		case FAST_BYTEA:
			return make_varlena((const char *) bytes.data, bytes.len);
	}
	if (codec->typtype == TYPTYPE_ENUM)
		return get_label(codec, bytes);
	return get_received(codec, bytes);
}

bool
cvg_codec_sends_characters(const CvgCodec *codec)
{
	return codec->fast == FAST_TEXT || codec->fast == FAST_VARCHAR || codec->fast == FAST_BPCHAR;
}

CvgValue
cvg_codec_as_text(CvgCodec *codec, CvgValue value)
{
	const char *str;
	size_t		len;
	bool		isnull;
	bool		varlena;
	Oid			out;

	if (value.kind != CVG_VALUE_BINARY)
		return value;
	getTypeOutputInfo(codec->base, &out, &varlena);
	str = OidOutputFunctionCall(out, cvg_codec_get(codec, value, &isnull));
	len = strlen(str);
	str = to_wire(str, &len);
	return (CvgValue) {CVG_VALUE_TEXT, cvg_slice(str, len)};
}

bool
cvg_codec_is_lost(CvgCodec *codec, CvgValue value)
{
	return value.kind == CVG_VALUE_BINARY && codec->typtype == TYPTYPE_ENUM &&
		!has_label(codec, get_string(value.bytes));
}

Datum
cvg_codec_get(CvgCodec *codec, CvgValue value, bool *isnull)
{
	Datum		result = (Datum) 0;

	*isnull = value.kind == CVG_VALUE_NULL;
	if (value.kind == CVG_VALUE_BINARY && codec->text)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("value of type %s came in binary form, which is not portable",
						format_type_be(codec->type))));
	if (!*isnull)
		result = value.kind == CVG_VALUE_TEXT ? get_text(codec, value.bytes) : get_binary(codec, value.bytes);

	/* The domain may be stricter here than where the value was written. */
	if (codec->type != codec->base)
		domain_check(result, *isnull, codec->type, &codec->domain_cache,
					 codec->mcxt);
	return result;
}
