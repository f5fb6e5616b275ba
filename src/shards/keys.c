/*-------------------------------------------------------------------------
 *
 * keys.c
 *	  The bucket of a key that an application passes to one of our functions.
 *
 * Literals and the parameters of many drivers arrive as text, and a uuid or a date has many texts,
 * of which only one has its bucket.  So a key is first converted to the type of the shard key.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "catalog/pg_type.h"
#include "node/backend/relcache_watch.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "shards/keys.h"
#include "shards/map.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* A text, and its bucket as a value of some type. */
typedef struct Reading
{
	char	   *text;
	Oid			type;
	int			bucket;
} Reading;

/* Set the bucket of a Reading; ERROR if its text is no value of its type. */
static void
read_key(void *arg)
{
	Reading    *reading = arg;
	Oid			input;
	Oid			param;

	getTypeInputInfo(reading->type, &input, &param);
	reading->bucket = cvg_shard_key_bucket(OidInputFunctionCall(input, reading->text, param, -1),
										   reading->type);
}

/* Return the bucket that a key of any type has in a sharded table. */
static int
bucket_in_table(Oid relid, Datum key, Oid type)
{
	Relation	rel = relation_open(relid, AccessShareLock);
	Reading		reading = {NULL, getBaseType(cvg_shard_key_column(rel)->atttypid)};
	Oid			output;
	bool		is_varlena;

	relation_close(rel, AccessShareLock);
	if (getBaseType(type) == reading.type)
		return cvg_shard_key_bucket(key, type);
	getTypeOutputInfo(type, &output, &is_varlena);
	reading.text = OidOutputFunctionCall(output, key);
	read_key(&reading);
	return reading.bucket;
}

/* Return the base types of all shard keys.  The list is valid until the next call. */
static List *
key_types(void)
{
	static List *types = NIL;
	static uint64 types_version = 0;
	uint64		version = cvg_relations_version();
	CvgTrusted	caller;
	uint64		n;

	if (version == types_version)
		return types;
	caller = cvg_trusted_begin();
	n = cvg_sql("SELECT DISTINCT a.atttypid::int8 FROM converge.sharded_tables s"
				" JOIN pg_attribute a ON a.attrelid = s.\"table\" AND a.attname = s.shard_key", "");
	MemoryContextSwitchTo(TopMemoryContext);
	list_free(types);
	types = NIL;
	for (uint64 i = 0; i < n; i++)
		types = list_append_unique_oid(types, getBaseType((Oid) cvg_sql_int64(i, 1)));
	types_version = version;
	cvg_trusted_end(&caller);
	return types;
}

/*
 * Return the bucket of a text that may stand for a key of any sharded table.  ERROR if the tables
 * would put it into different buckets, unless it is exactly how a number, uuid or date is hashed.
 */
static int
bucket_of_untyped(Datum key)
{
	int			as_text = cvg_shard_key_bucket(key, TEXTOID);
	int			bucket = CVG_ANY_BUCKET;
	bool		is_ambiguous = false;

	foreach_oid(type, key_types())
	{
		Reading		reading = {TextDatumGetCString(key), type, as_text};
		bool		is_text = type == TEXTOID || type == VARCHAROID;
		ErrorData  *error = is_text ? NULL : cvg_attempt(read_key, &reading);

		cvg_rethrow_if_canceled(error);
		if (error != NULL)
			continue;
		if (reading.bucket == as_text && !is_text && type != BPCHAROID && type != BYTEAOID)
			return as_text;
		is_ambiguous |= bucket != CVG_ANY_BUCKET && bucket != reading.bucket;
		bucket = reading.bucket;
	}
	if (is_ambiguous)
		ereport(ERROR,
				(errcode(ERRCODE_AMBIGUOUS_PARAMETER),
				 errmsg("could not determine the type of shard key \"%s\"",
						TextDatumGetCString(key)),
				 errhint("Pass the table as the first argument.")));
	return bucket != CVG_ANY_BUCKET ? bucket : as_text;
}

int
cvg_shard_argument_bucket(FunctionCallInfo fcinfo)
{
	Datum		key = PG_GETARG_DATUM(PG_NARGS() - 1);
	Oid			type = get_fn_expr_argtype(fcinfo->flinfo, PG_NARGS() - 1);

	if (PG_NARGS() == 2)
		return bucket_in_table(PG_GETARG_OID(0), key, type);
	if ((type == TEXTOID || type == VARCHAROID) && get_fn_expr_arg_stable(fcinfo->flinfo, 0))
		return bucket_of_untyped(key);
	return cvg_shard_key_bucket(key, type);
}

/* converge.bucket_of(table, key): return the bucket that a key has in a sharded table. */
CVG_FUNCTION(bucket_of_table_key)
{
	PG_RETURN_INT32(cvg_shard_argument_bucket(fcinfo));
}
