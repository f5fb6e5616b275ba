/*-------------------------------------------------------------------------
 *
 * prefetch_open.c
 *	  Opening tables and decoding values for prefetching, without waits, errors or user code.
 *
 * Prefetching (prefetch.c) looks at other nodes' changes before it is their turn to be *applied*,
 * or written to our tables.  The process may then be working as the owner of another table.  So
 * prefetching cannot use what apply uses: input functions raise errors and run the checks of
 * domains, and tuple routing waits for locks and evaluates expressions.  The functions here cover
 * built-in types and operator classes, and give up on everything else.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "catalog/pg_enum.h"
#include "catalog/pg_type.h"
#include "mb/pg_wchar.h"
#include "node/backend/varlena.h"
#include "partitioning/partbounds.h"
#include "partitioning/partdesc.h"
#include "replication/apply/prefetch_open.h"
#include "replication/apply/rowstore.h"
#include "storage/lmgr.h"
#include "storage/table/relcache.h"
#include "utils/fmgrprotos.h"
#include "utils/lsyscache.h"
#include "utils/partcache.h"
#include "utils/syscache.h"

/* The binary form of numeric: see numeric_recv(). */
#define NUMERIC_HEADER_BYTES	8
#define NUMERIC_SIGN_NEGATIVE	0x4000
#define NUMERIC_MAX_SCALE_SENT	0x3FFF
#define NUMERIC_DIGIT_BASE		10000

/* The relations of this batch, including those that could not be opened. */
static List *opened = NIL;

/* ----------------------------------------------------------------
 *		Tables and indexes
 * ----------------------------------------------------------------
 */

/*
 * Return the batch's entry for a relation, and open the relation if this is the first call for it.
 * Its "rel" is NULL if that would have to wait, or the relation is gone.  Sets *is_new if this call
 * has opened it.
 */
static CvgPrefetchRel *
open_relation(Oid relid, bool *is_new)
{
	CvgPrefetchRel *result;

	*is_new = false;
	foreach_ptr(CvgPrefetchRel, known, opened)
	{
		if (known->relid == relid)
			return known;
	}
	result = palloc(sizeof(CvgPrefetchRel));
	*result = (CvgPrefetchRel) {.relid = relid,.last_block = InvalidBlockNumber};
	opened = lappend(opened, result);
	if (OidIsValid(relid) && ConditionalLockRelationOid(relid, AccessShareLock))
	{
		result->rel = try_relation_open(relid, NoLock);
		*is_new = result->rel != NULL;
		if (result->rel == NULL)
			UnlockRelationOid(relid, AccessShareLock);
	}
	return result;
}

/*
 * Return our cached description of a replicated table, or NULL; we do not build one.  The tables
 * that apply has open (*stores*) and their partitions (*targets*) are searched too.  One of them
 * may have left the cache, as after ANALYZE, and does not return there before the next transaction.
 */
static CvgRel *
find_info(Oid relid)
{
	CvgRel	   *info = cvg_rel_if_cached(relid);

	for (CvgStore *store = cvg_open_stores; info == NULL && store != NULL; store = store->next)
	{
		if (store->relid == relid)
			return store->info;
		foreach_ptr(CvgTarget, target, store->targets)
		{
			if (RelationGetRelid(target->rel) == relid)
				return target->info;
		}
	}
	return info;
}

CvgPrefetchRel *
cvg_prefetch_open_table(Oid relid)
{
	bool		is_new;
	CvgPrefetchRel *table = open_relation(relid, &is_new);

	if (is_new)
		table->info = find_info(relid);
	return table->rel != NULL ? table : NULL;
}

/*
 * Is a support function the server's own, and sure to call no user code?  Those of arrays, ranges
 * and records call the functions of other types.
 */
static bool
is_builtin(Oid function, Oid input_type)
{
	return function < FirstGenbkiObjectId &&
		(input_type == ANYENUMOID || get_typtype(input_type) == TYPTYPE_BASE);
}

/*
 * Find the root of a btree, and set index->key to a search key for its leading plain columns.  The
 * key stays NULL unless the index is valid and not empty, and has only built-in operator classes.
 */
static void
prepare_index(CvgPrefetchRel *index)
{
	Relation	rel = index->rel;
	int			ncolumns = 0;
	BTMetaPageData meta;
	Buffer		buffer;

	Assert(rel != NULL);
	if (rel->rd_rel->relkind != RELKIND_INDEX || rel->rd_rel->relam != BTREE_AM_OID ||
		!rel->rd_index->indisvalid)
		return;
	for (int i = 0; i < IndexRelationGetNumberOfKeyAttributes(rel); i++)
	{
		if (!is_builtin(index_getprocid(rel, i + 1, BTORDER_PROC), rel->rd_opcintype[i]))
			return;
		if (ncolumns == i && rel->rd_index->indkey.values[i] > 0)
			ncolumns++;
	}
	if (ncolumns == 0)
		return;

	buffer = ReadBuffer(rel, BTREE_METAPAGE);
	LockBuffer(buffer, BUFFER_LOCK_SHARE);
	meta = *BTPageGetMeta(BufferGetPage(buffer));
	UnlockReleaseBuffer(buffer);
	if (meta.btm_magic != BTREE_MAGIC || meta.btm_fastroot == P_NONE)
		return;
	index->root = meta.btm_fastroot;
	index->root_level = meta.btm_fastlevel;
	index->key = _bt_mkscankey(rel, NULL);
	index->key->heapkeyspace = meta.btm_version > BTREE_NOVAC_VERSION;
	index->key->allequalimage = meta.btm_allequalimage;
	index->key->keysz = ncolumns;
}

CvgPrefetchRel *
cvg_prefetch_open_index(Oid relid)
{
	bool		is_new;
	CvgPrefetchRel *index = open_relation(relid, &is_new);

	if (is_new)
		prepare_index(index);
	return index->key != NULL ? index : NULL;
}

List *
cvg_prefetch_indexes(CvgPrefetchRel *table)
{
	List	   *oids = table->listed ? NIL : RelationGetIndexList(table->rel);

	foreach_oid(relid, oids)
	{
		CvgPrefetchRel *index = cvg_prefetch_open_index(relid);

		if (index != NULL)
			table->indexes = lappend(table->indexes, index);
	}
	table->listed = true;
	return table->indexes;
}

void
cvg_prefetch_close_all(void)
{
	foreach_ptr(CvgPrefetchRel, one, opened)
	{
		if (one->rel != NULL)
			relation_close(one->rel, AccessShareLock);
	}
	opened = NIL;
}

void
cvg_prefetch_forget_all(void)
{
	opened = NIL;
}

/* ----------------------------------------------------------------
 *		Values
 * ----------------------------------------------------------------
 */

/* Return the unsigned integer in up to eight bytes of network byte order. */
static uint64
get_unsigned(const uint8 *bytes, size_t len)
{
	uint64		value = 0;

	Assert(len <= sizeof(value));
	for (size_t i = 0; i < len; i++)
		value = value << 8 | bytes[i];
	return value;
}

/* Are these UTF-8 bytes valid in the database's encoding as they are? */
static bool
is_plain_text(CvgSlice bytes)
{
	for (size_t i = 0; GetDatabaseEncoding() != PG_UTF8 && i < bytes.len; i++)
	{
		if (IS_HIGHBIT_SET(bytes.data[i]))
			return false;
	}
	return pg_verify_mbstr(PG_UTF8, (const char *) bytes.data, (int) bytes.len, true);
}

/*
 * Decode a finite numeric from its binary form.  Returns false for other values, and for all that
 * numeric_recv() would complain of.
 */
static bool
decode_numeric(CvgSlice bytes, Datum *result)
{
	StringInfoData buf = {.data = cvg_slice_string(bytes),.len = bytes.len,.maxlen = bytes.len + 1};

	if (bytes.len < NUMERIC_HEADER_BYTES ||
		bytes.len != NUMERIC_HEADER_BYTES + 2 * get_unsigned(bytes.data, 2) ||
		(get_unsigned(bytes.data + 4, 2) & ~NUMERIC_SIGN_NEGATIVE) != 0 ||
		get_unsigned(bytes.data + 6, 2) > NUMERIC_MAX_SCALE_SENT)
		return false;
	for (size_t i = NUMERIC_HEADER_BYTES; i < bytes.len; i += 2)
	{
		if (get_unsigned(bytes.data + i, 2) >= NUMERIC_DIGIT_BASE)
			return false;
	}
	*result = DirectFunctionCall3(numeric_recv, PointerGetDatum(&buf),
								  ObjectIdGetDatum(InvalidOid), Int32GetDatum(-1));
	return true;
}

/* Look up the value of an enum that has this label.  Returns false if there is none. */
static bool
decode_label(Oid type, CvgSlice label, Datum *result)
{
	if (label.len >= NAMEDATALEN || !is_plain_text(label))
		return false;
	*result = ObjectIdGetDatum(GetSysCacheOid2(ENUMTYPOIDNAME, Anum_pg_enum_oid,
											   ObjectIdGetDatum(type),
											   CStringGetDatum(cvg_slice_string(label))));
	return OidIsValid(DatumGetObjectId(*result));
}

bool
cvg_prefetch_decode(const CvgCodec *codec, CvgValue value, Datum *result)
{
	CvgSlice	bytes = value.bytes;

	/* BINARY is the type's send format; the text form would need its input function */
	if (value.kind != CVG_VALUE_BINARY || bytes.len > BLCKSZ)
		return false;
	if (codec->typtype == TYPTYPE_ENUM)
		return decode_label(codec->base, bytes, result);
	if (codec->typlen > 0 && bytes.len != (size_t) codec->typlen)
		return false;
	switch (codec->base)
	{
		case BOOLOID:
			*result = BoolGetDatum(bytes.data[0] != 0);
			return true;
		case INT2OID:
			*result = Int16GetDatum((int16) get_unsigned(bytes.data, bytes.len));
			return true;
		case INT4OID:
		case DATEOID:
		case FLOAT4OID:
			*result = Int32GetDatum((int32) get_unsigned(bytes.data, bytes.len));
			return true;
		case INT8OID:
		case TIMESTAMPOID:
		case TIMESTAMPTZOID:
		case FLOAT8OID:
			*result = Int64GetDatum((int64) get_unsigned(bytes.data, bytes.len));
			return true;
		case UUIDOID:
			*result = PointerGetDatum(cvg_slice_copy(bytes).data);
			return true;
		case TEXTOID:
		case VARCHAROID:
		case BPCHAROID:
		case BYTEAOID:
			*result = cvg_varlena_copy(bytes);
			return codec->base == BYTEAOID || is_plain_text(bytes);
		case NUMERICOID:
			return decode_numeric(bytes, result);
		default:
			return false;
	}
}

/* ----------------------------------------------------------------
 *		Partitions
 * ----------------------------------------------------------------
 */

/*
 * Fill "values" with a table's partition key, taken from the values of a row's key.  Returns false
 * if the partition key has an expression, a column outside the row's key, or a support function
 * that is not built in.
 */
static bool
get_partition_values(Relation rel, const CvgDescriptor *desc, const Datum *key, Datum *values)
{
	PartitionKey partkey = RelationGetPartitionKey(rel);

	for (int i = 0; i < partkey->partnatts; i++)
	{
		Form_pg_attribute attr;
		int			column;

		if (partkey->partattrs[i] <= 0 ||
			!is_builtin(partkey->partsupfunc[i].fn_oid, partkey->partopcintype[i]))
			return false;
		attr = TupleDescAttr(RelationGetDescr(rel), partkey->partattrs[i] - 1);
		column = cvg_descriptor_column(desc, cvg_slice_cstring(NameStr(attr->attname)));
		if (column < 0 || desc->columns[column].keypos == 0)
			return false;
		values[i] = key[desc->columns[column].keypos - 1];
	}
	return true;
}

/* Return the partition directly below a table that accepts these values, or InvalidOid. */
static Oid
find_partition(Relation rel, Datum *values)
{
	PartitionKey key = RelationGetPartitionKey(rel);
	PartitionDesc parts = RelationGetPartitionDesc(rel, true);
	PartitionBoundInfo bounds = parts->boundinfo;
	bool		nulls[PARTITION_MAX_KEYS] = {0};
	bool		equal = false;
	int			part;

	Assert(rel->rd_rel->relkind == RELKIND_PARTITIONED_TABLE);
	if (parts->nparts == 0)
		return InvalidOid;
	if (key->strategy == PARTITION_STRATEGY_HASH)
		part = bounds->indexes[compute_partition_hash_value(key->partnatts, key->partsupfunc,
															key->partcollation, values,
															nulls) % bounds->nindexes];
	else if (key->strategy == PARTITION_STRATEGY_LIST)
	{
		int			bound = partition_list_bsearch(key->partsupfunc, key->partcollation, bounds,
												   values[0], &equal);

		part = bound >= 0 && equal ? bounds->indexes[bound] : -1;
	}
	else
		part = bounds->indexes[partition_range_datum_bsearch(key->partsupfunc, key->partcollation,
															 bounds, key->partnatts, values,
															 &equal) + 1];
	if (part < 0)
		part = bounds->default_index;
	return part >= 0 ? parts->oids[part] : InvalidOid;
}

CvgPrefetchRel *
cvg_prefetch_route(CvgPrefetchRel *root, const Datum *key)
{
	CvgPrefetchRel *table = root;
	Datum		values[PARTITION_MAX_KEYS] = {0};

	while (table != NULL && table->rel->rd_rel->relkind == RELKIND_PARTITIONED_TABLE)
	{
		if (!get_partition_values(table->rel, root->info->desc, key, values))
			return NULL;
		table = cvg_prefetch_open_table(find_partition(table->rel, values));
	}

	/* the partition must have the root's definition, since callers use the root's column numbers */
	if (table == NULL || table->info == NULL || table->info->desc->hash != root->info->desc->hash)
		return NULL;
	return table->rel->rd_tableam == GetHeapamTableAmRoutine() ? table : NULL;
}
