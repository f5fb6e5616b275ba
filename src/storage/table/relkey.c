/*-------------------------------------------------------------------------
 *
 * relkey.c
 *	  Encoding, decoding, hashing and comparing the keys of replicated rows.
 *
 * We look a row up by its key before we know whether the column accepts that value.  So keys are
 * read without domain checks and declared lengths, and a row whose key violates these is found,
 * merged and quarantined like any other (invalid_value.h).
 *
 * An unreadable key has no value here at all: a number that is too large, say, or a label that an
 * enum does not have yet.  A row that arrives with such a key is quarantined, and checked again
 * later (replication/quarantine/sweep.c).  Tombstones and quarantined rows store such a key as a
 * NULL, which no other key contains, followed by the text of its values.  That text does not depend
 * on the type.  So code that has a valid key can check whether something arrived for that key while
 * it was unreadable, without knowing when that changed.  The hashes of unreadable keys are in a
 * small range, so that one index scan finds them all.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "common/hashfn.h"
#include "node/catalog/meta.h"
#include "storage/table/invalid_value.h"
#include "storage/table/relkey.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/typcache.h"

/* How to hash and compare one key column. */
typedef struct CvgKeyColumn
{
	bool		number;			/* values are integers and ordered as such */
	FmgrInfo	hash;			/* extended hash function; invalid: hash the bytes */
	FmgrInfo	eq;
	Oid			collation;
	CvgCodec	codec;			/* for the base type, without a declared length */
} CvgKeyColumn;

/*
 * If a key of several columns begins with a number, the others get this many low bits of its hash.
 */
#define NUMBER_SHIFT	24

/* Return the value of a key column that is a number, date or timestamp, as an int64. */
static int64
number_value(const CvgKeyColumn *kc, Datum value)
{
	Assert(kc->number);
	switch (kc->eq.fn_oid)
	{
		case F_INT2EQ:
			return DatumGetInt16(value);
		case F_INT4EQ:
		case F_DATE_EQ:
			return DatumGetInt32(value);
		case F_OIDEQ:
			return DatumGetObjectId(value);
		default:
			return DatumGetInt64(value);
	}
}

void
cvg_key_scan_init(Relation index, int nkeys, ScanKeyData *keys)
{
	for (int i = 0; i < nkeys; i++)
	{
		Oid			intype = index->rd_opcintype[i];
		Oid			op = get_opfamily_member(index->rd_opfamily[i], intype, intype,
											 BTEqualStrategyNumber);

		if (!OidIsValid(op))
			elog(ERROR, "no equality operator for key column %d of \"%s\"", i + 1,
				 RelationGetRelationName(index));
		ScanKeyEntryInitialize(&keys[i], 0, i + 1, BTEqualStrategyNumber,
							   InvalidOid, index->rd_indcollation[i],
							   get_opcode(op), (Datum) 0);
	}
}

void
cvg_rel_init_key(CvgRel *rel)
{
	ScanKeyData scankeys[CVG_MAX_KEY_COLUMNS];
	Relation	index;

	rel->keys = palloc0(sizeof(CvgKeyColumn) * rel->desc->nkeys);
	if (rel->desc->nkeys == 0)
		return;
	index = index_open(rel->key_index, AccessShareLock);
	cvg_key_scan_init(index, rel->desc->nkeys, scankeys);
	index_close(index, AccessShareLock);
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		CvgKeyColumn *kc = &rel->keys[i];
		const CvgCodec *codec = &rel->columns[rel->desc->keycols[i]].codec;
		Oid			hash =
			lookup_type_cache(codec->base, TYPECACHE_HASH_EXTENDED_PROC)->hash_extended_proc;
		Oid			eq = scankeys[i].sk_func.fn_oid;
		bool		has_length = codec->base == VARCHAROID || codec->base == BPCHAROID ||
			codec->base == BITOID || codec->base == VARBITOID;

		kc->eq = scankeys[i].sk_func;
		kc->collation = scankeys[i].sk_collation;
		kc->number = eq == F_INT2EQ || eq == F_INT4EQ || eq == F_INT8EQ || eq == F_OIDEQ ||
			eq == F_DATE_EQ || eq == F_TIMESTAMP_EQ || eq == F_TIMESTAMPTZ_EQ;

		/* all row states have the same hash, and a key may be one (node/catalog/label_columns.h) */
		if (OidIsValid(hash) && codec->base != cvg_row_state_oid())
			fmgr_info(hash, &kc->hash);
		/* ignore a declared length; other typmods round a value, so they apply to keys too */
		cvg_codec_init(&kc->codec, codec->base, has_length ? -1 : codec->typmod, rel->mcxt);
		kc->codec.table = codec->table;
	}
}

void
cvg_rel_key_values(CvgRel *rel, TupleTableSlot *slot, Datum *values)
{
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		bool		isnull;

		values[i] = slot_getattr(slot, rel->columns[rel->desc->keycols[i]].attnum, &isnull);
		if (isnull)
			ereport(ERROR,
					(errcode(ERRCODE_NOT_NULL_VIOLATION),
					 errmsg("null value in key column of replicated table \"%s\"",
							get_rel_name(rel->relid))));
	}
}

void
cvg_rel_put_key(CvgRel *rel, TupleTableSlot *slot, CvgBuf *out)
{
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		CvgRelColumn *col = &rel->columns[rel->desc->keycols[i]];
		bool		isnull;
		Datum		value = slot_getattr(slot, col->attnum, &isnull);

		cvg_codec_put(&col->codec, value, isnull, out);
	}
}

/* Hash the value of key column i with its type's hash function, or else by its encoded bytes. */
static uint64
hash_key_column(CvgRel *rel, int i, Datum value)
{
	CvgKeyColumn *kc = &rel->keys[i];
	CvgBuf		buf;
	uint64		hash;

	if (OidIsValid(kc->hash.fn_oid))
		return DatumGetUInt64(FunctionCall2Coll(&kc->hash, kc->collation, value,
												Int64GetDatum(0)));
	cvg_buf_init(&buf);
	cvg_codec_put(&rel->columns[rel->desc->keycols[i]].codec, value, false, &buf);
	hash = hash_bytes_extended(buf.data, buf.len, 0);
	cvg_buf_free(&buf);
	return hash;
}

/*
 * Return the hash of a key.  Bulk work visits keys roughly in order, and its searches of our
 * indexes on the hash should be in order too.  So a key's leading number is also the high part of
 * its hash, and the hash of a birth is its timestamp.
 */
int64
cvg_key_hash(CvgRel *rel, const CvgKey *k)
{
	const Datum *values = k->values;
	CvgSlice	key = k->bytes;
	const CvgKeyColumn *first = rel->keys;
	int			n = rel->desc->nkeys;
	uint64		hash = 0;

	if (cvg_rel_key_is_unreadable(rel, key))
		return CVG_ODD_KEYHASH + hash_bytes(key.data, key.len);
	if (rel->desc->flags & CVG_DESC_KEYLESS)
	{
		CvgReader	r;

		Assert(key.len > sizeof(int64));
		r = cvg_reader(cvg_slice(key.data + key.len - sizeof(int64), sizeof(int64)));
		return (int64) cvg_get_u64(&r);
	}
	if (n == 1 && first->number)
		return number_value(first, values[0]);
	for (int i = first->number ? 1 : 0; i < n; i++)
		hash = hash_combine64(hash, hash_key_column(rel, i, values[i]));
	if (first->number)
		hash = (uint64) number_value(first, values[0]) << NUMBER_SHIFT |
			hash >> (64 - NUMBER_SHIFT);
	return (int64) hash;
}

/* Read the next value from key bytes.  Raises an ERROR if it is malformed or null. */
static CvgValue
next_key_value(CvgRel *rel, CvgReader *r)
{
	CvgValue	value = cvg_get_value(r);

	if (!cvg_reader_ok(r) || value.kind == CVG_VALUE_NULL)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("stored key of a row of table \"%s\" is damaged",
						get_rel_name(rel->relid))));
	return value;
}

Datum
cvg_rel_key_datum(CvgRel *rel, int i, CvgValue value)
{
	bool		isnull;

	Assert(i >= 0 && i < rel->desc->nkeys);
	return cvg_codec_get(&rel->keys[i].codec, value, &isnull);
}

void
cvg_rel_decode_key(CvgRel *rel, CvgSlice key, Datum *values)
{
	CvgReader	r = cvg_reader(key);

	for (int i = 0; i < rel->desc->nkeys; i++)
		values[i] = cvg_rel_key_datum(rel, i, next_key_value(rel, &r));
}

void
cvg_key_of_row(CvgRel *rel, TupleTableSlot *slot, CvgSlice state, CvgKey *key)
{
	CvgBuf		bytes = cvg_new_buf();

	if (rel->desc->flags & CVG_DESC_KEYLESS)
		cvg_rowstate_birth_bytes(state, &bytes);
	cvg_rel_key_values(rel, slot, key->values);
	cvg_rel_put_key(rel, slot, &bytes);
	key->bytes = cvg_buf_slice(&bytes);
}

void
cvg_key_of_bytes(CvgRel *rel, CvgSlice bytes, CvgKey *key)
{
	key->bytes = bytes;
	cvg_rel_decode_key(rel, bytes, key->values);
}

/* The arguments of read_value(). */
typedef struct ValueReading
{
	CvgRel	   *rel;
	int			i;
	CvgValue	value;
} ValueReading;

/* Decode one value of a key only to see whether that fails; called in a subtransaction. */
static void
read_value(void *arg)
{
	ValueReading *reading = arg;

	(void) cvg_rel_key_datum(reading->rel, reading->i, reading->value);
}

/*
 * Is the stored value of key column i a name that no longer exists?  Enum labels are stored by
 * name, and so are regclass and its like, which are passed by value but are encoded as text.
 */
static bool
names_missing_object(CvgRel *rel, int i, CvgValue value)
{
	CvgCodec   *codec = &rel->keys[i].codec;
	ValueReading reading = {rel, i, value};

	if (codec->text && codec->typbyval)
		return cvg_invalid_attempt(read_value, &reading) != NULL;

	/* is it a label that its enum no longer has? */
	return cvg_codec_is_lost(codec, value);
}

bool
cvg_key_hash_again(CvgRel *rel, CvgSlice bytes, int64 *hash)
{
	CvgKey		key = {.bytes = bytes};
	CvgReader	r;

	if (!cvg_rel_key_is_unreadable(rel, bytes))
	{
		r = cvg_reader(bytes);
		for (int i = 0; i < rel->desc->nkeys; i++)
		{
			if (names_missing_object(rel, i, next_key_value(rel, &r)))
				return false;
		}
		cvg_rel_decode_key(rel, bytes, key.values);
	}
	*hash = cvg_key_hash(rel, &key);
	return true;
}

bool
cvg_rel_key_matches(CvgRel *rel, CvgSlice key, const Datum *values)
{
	CvgReader	r;

	if (cvg_rel_key_is_unreadable(rel, key))
		return false;
	r = cvg_reader(key);
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		CvgKeyColumn *kc = &rel->keys[i];
		CvgValue	value = next_key_value(rel, &r);

		/* skip a name that is gone: a renamed label or object keeps its hash, which has matched */
		if (!names_missing_object(rel, i, value) &&
			!DatumGetBool(FunctionCall2Coll(&kc->eq, kc->collation,
											cvg_rel_key_datum(rel, i, value), values[i])))
			return false;
	}
	return true;
}

bool
cvg_rel_key_equal(CvgRel *rel, const Datum *a, const Datum *b)
{
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		if (!DatumGetBool(FunctionCall2Coll(&rel->keys[i].eq, rel->keys[i].collation, a[i], b[i])))
			return false;
	}
	return true;
}

/* ----------------------------------------------------------------
 *		Unreadable keys
 * ----------------------------------------------------------------
 */

/*
 * Convert the value of a key column to text, even if it does not fit the column.  Integers are read
 * as bigint, and enum labels are text already.
 */
static CvgValue
value_as_text(CvgKeyColumn *kc, CvgValue value)
{
	Oid			base = kc->codec.base;
	CvgCodec	wide;

	if (kc->codec.typtype == TYPTYPE_ENUM)
		value.kind = CVG_VALUE_TEXT;
	if (base != INT2OID && base != INT4OID)
		return cvg_codec_as_text(&kc->codec, value);
	cvg_codec_init(&wide, INT8OID, -1, CurrentMemoryContext);
	return cvg_codec_as_text(&wide, value);
}

CvgSlice
cvg_rel_unreadable_key(CvgRel *rel, CvgSlice key)
{
	int			nest = cvg_codec_enter();
	CvgReader	r = cvg_reader(key);
	CvgBuf		out = cvg_new_buf();

	cvg_put_value(&out, CVG_VALUE_NULL, NULL, 0);
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		CvgValue	value = value_as_text(&rel->keys[i], next_key_value(rel, &r));

		cvg_put_value(&out, value.kind, value.bytes.data, value.bytes.len);
	}
	cvg_codec_leave(nest);
	return cvg_buf_slice(&out);
}

CvgSlice
cvg_rel_unreadable_key_values(CvgSlice key)
{
	CvgReader	r = cvg_reader(key);

	(void) cvg_get_value(&r);
	return cvg_reader_rest(r);
}

/* The arguments and the result of read_key(). */
typedef struct KeyReading
{
	CvgRel	   *rel;
	CvgSlice	key;
	Datum	   *values;
} KeyReading;

/* Decode the key of a KeyReading; called in a subtransaction. */
static void
read_key(void *arg)
{
	KeyReading    *reading = arg;

	cvg_rel_decode_key(reading->rel, reading->key, reading->values);
}

const char *
cvg_rel_try_key(CvgRel *rel, CvgSlice key, Datum *values)
{
	KeyReading		reading = {rel, key, values};
	const ErrorData *error = rel->desc->nkeys > 0 ? cvg_invalid_attempt(read_key, &reading) : NULL;

	return error != NULL ? error->message : NULL;
}
