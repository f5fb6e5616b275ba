/*-------------------------------------------------------------------------
 *
 * map.c
 *	  The bucket of a shard key, and the shard map, which says which group owns each bucket.
 *
 * The map is in converge_shards.maps, an ordinary replicated table of the application's owner.  It
 * is read here without SQL, for three reasons: a writer needs the newest map at any isolation
 * level, every role must be able to read it, and a superuser who reads it must run no code of the
 * table's owner.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/table.h"
#include "access/xact.h"
#include "catalog/pg_type.h"
#include "core/members/ring.h"
#include "node/backend/varlena.h"
#include "node/backend/wait_event.h"
#include "node/catalog/meta.h"
#include "node/peer/conninfo.h"
#include "replication/capture/capture.h"
#include "shards/map.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/json.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"

/* A statement waits for the end of a pause until the pause is this old. */
#define MAX_PAUSE_WAIT_MS	5000

/* ----------------------------------------------------------------
 *		Keys
 * ----------------------------------------------------------------
 */

/*
 * Return the canonical bytes of a key, from which its bucket is computed.  Equal keys have equal
 * bytes, whatever the settings, the platform and the width of the column.  Rows are placed by these
 * bytes, so they must never change.
 */
CvgSlice
cvg_shard_key_bytes(Datum key, Oid type)
{
	static const int utc = 0;
	Oid			output;
	bool		is_varlena;

	switch (type = getBaseType(type))
	{
		case TEXTOID:
		case VARCHAROID:
		case BYTEAOID:
			return cvg_datum_slice(key);
		case BPCHAROID:
			return cvg_datum_slice(OidFunctionCall1(F_TEXT_BPCHAR, key));
		case NUMERICOID:
			key = OidFunctionCall1(F_TRIM_SCALE, key);
			return cvg_slice_cstring(OidOutputFunctionCall(F_NUMERIC_OUT, key));
		case INT2OID:
		case INT4OID:
		case INT8OID:
		case UUIDOID:
			getTypeOutputInfo(type, &output, &is_varlena);
			return cvg_slice_cstring(OidOutputFunctionCall(output, key));
		case DATEOID:
		case TIMESTAMPOID:
		case TIMESTAMPTZOID:
			return cvg_slice_cstring(JsonEncodeDateTime(NULL, key, type, &utc));
	}
	ereport(ERROR,
			(errcode(ERRCODE_DATATYPE_MISMATCH),
			 errmsg("cannot use type %s for a shard key", format_type_be(type)),
			 errhint("Use an integer, numeric, text, uuid, bytea, date, or timestamp type.")));
}

/* Return the bucket of a key. */
int
cvg_shard_key_bucket(Datum key, Oid type)
{
	CvgSlice	bytes = cvg_shard_key_bytes(key, type);

	return XXH3_64bits(bytes.data, bytes.len) % CVG_BUCKETS;
}

/* Does a table have a shard key? */
bool
cvg_is_sharded(Oid relid)
{
	return OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_SHARD_KEY, true));
}

/* Return the shard key column of a table. */
Form_pg_attribute
cvg_shard_key_column(Relation rel)
{
	const Trigger *trigger = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_SHARD_KEY);

	if (trigger == NULL || trigger->tgnattr != 1)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" has no shard key", RelationGetRelationName(rel)),
				 errhint("Call converge.shard_table() or converge.unshard_table().")));
	return TupleDescAttr(rel->rd_att, trigger->tgattr[0] - 1);
}

/* converge.bucket_of(key): return the bucket of a key. */
CVG_FUNCTION(bucket_of)
{
	Oid			type = get_fn_expr_argtype(fcinfo->flinfo, 0);

	PG_RETURN_INT32(cvg_shard_key_bucket(PG_GETARG_DATUM(0), type));
}

/*
 * converge_internal.ring_owner(key, names): return the name that owns a key on a hash ring of these
 * names, or null if there are none.  Null and overlong names are skipped.  This only proposes a
 * shard for a bucket, and the map decides.  On a ring, a name that comes or goes changes the owners
 * of only its part of the keys.
 */
CVG_FUNCTION(ring_owner)
{
	ArrayType  *array = PG_GETARG_ARRAYTYPE_P(1);
	Datum	   *names;
	bool	   *nulls;
	int			nnames;
	CvgRingNode *nodes;
	int			nnodes = 0;
	CvgRing		ring;
	int			owner;

	deconstruct_array(array, TEXTOID, -1, false, TYPALIGN_INT, &names, &nulls, &nnames);
	nodes = palloc_array(CvgRingNode, nnames);
	for (int i = 0; i < nnames; i++)
	{
		CvgSlice	nowhere = cvg_slice_cstring("");

		if (!nulls[i] && cvg_datum_slice(names[i]).len < NAMEDATALEN)
			nodes[nnodes++] = (CvgRingNode) {cvg_datum_slice(names[i]), nowhere, nowhere};
	}
	cvg_ring_make(&ring, nodes, nnodes,
				  palloc_array(CvgRingPoint, (size_t) nnodes * CVG_RING_POINTS));
	if (cvg_ring_owners(&ring, cvg_datum_slice(PG_GETARG_DATUM(0)), 1, &owner) == 0)
		PG_RETURN_NULL();
	return cvg_varlena_copy(nodes[owner].name);
}

/* ----------------------------------------------------------------
 *		The map
 * ----------------------------------------------------------------
 */

/* Raise the error for a table of CVG_SHARD_SCHEMA that somebody has changed manually. */
pg_noreturn static void
report_damaged(const char *table)
{
	ereport(ERROR,
			(errcode(ERRCODE_DATA_CORRUPTED),
			 errmsg("table \"%s.%s\" does not have the definition that pg_converge expects",
					CVG_SHARD_SCHEMA, table)));
}

/*
 * Open a table of CVG_SHARD_SCHEMA and check the types of its first columns; NULL if it does not
 * exist.
 */
Relation
cvg_shard_table_open(const char *name, Oid type1, Oid type2, LOCKMODE mode)
{
	Oid			relid = get_relname_relid(name, get_namespace_oid(CVG_SHARD_SCHEMA, true));
	Relation	rel = OidIsValid(relid) ? try_table_open(relid, mode) : NULL;

	if (rel != NULL &&
		(rel->rd_rel->relkind != RELKIND_RELATION || rel->rd_att->natts < 2 ||
		 TupleDescAttr(rel->rd_att, 0)->atttypid != type1 ||
		 TupleDescAttr(rel->rd_att, 1)->atttypid != type2))
		report_damaged(name);
	return rel;
}

/*
 * Return a copy of the converge.shard_map with the highest version that a snapshot shows, or 0 if
 * there is none.  InvalidSnapshot means the latest snapshot.
 */
static Datum
newest_map(Snapshot snapshot)
{
	Oid			type = GetSysCacheOid2(TYPENAMENSP, Anum_pg_type_oid, CStringGetDatum("shard_map"),
									   ObjectIdGetDatum(get_namespace_oid(CVG_SCHEMA, false)));
	Relation	rel = cvg_shard_table_open("maps", INT8OID, type, AccessShareLock);
	Datum		map = (Datum) 0;
	int64		newest = 0;
	TupleTableSlot *slot;
	TableScanDesc scan;

	if (rel == NULL)
		return map;
	snapshot = RegisterSnapshot(snapshot != InvalidSnapshot ? snapshot : GetLatestSnapshot());
	slot = table_slot_create(rel, NULL);
	scan = cvg_table_beginscan(rel, snapshot);
	while (table_scan_getnextslot(scan, ForwardScanDirection, slot))
	{
		slot_getsomeattrs(slot, 2);
		if (slot->tts_isnull[0] || slot->tts_isnull[1] ||
			DatumGetInt64(slot->tts_values[0]) <= newest)
			continue;
		newest = DatumGetInt64(slot->tts_values[0]);
		map = PointerGetDatum(PG_DETOAST_DATUM_COPY(slot->tts_values[1]));
	}
	table_endscan(scan);
	ExecDropSingleTupleTableSlot(slot);
	UnregisterSnapshot(snapshot);
	table_close(rel, AccessShareLock);
	return map;
}

/* Return a field of a converge.shard_map; ERROR if it is null. */
static Datum
map_field(Datum map, const char *name)
{
	bool		isnull;
	Datum		value = GetAttributeByName(DatumGetHeapTupleHeader(map), name, &isnull);

	if (isnull)
		report_damaged("maps");
	return value;
}

/* Return the numbers in an int4[] field of a converge.shard_map, and their count in *n. */
static const int32 *
map_numbers(Datum map, const char *name, int *n)
{
	ArrayType  *array = DatumGetArrayTypeP(map_field(map, name));

	if (array_contains_nulls(array))
		report_damaged("maps");
	*n = ArrayGetNItems(ARR_NDIM(array), ARR_DIMS(array));
	return (const int32 *) ARR_DATA_PTR(array);
}

/* Return the connection string of this node's shard, or NULL. */
char *
cvg_shard_map_conninfo(void)
{
	Datum		stored = newest_map(InvalidSnapshot);
	Datum		conninfo;
	int			shard;
	bool		isnull;

	if (stored == (Datum) 0)
		return NULL;
	shard = DatumGetInt32(map_field(stored, "this_shard"));
	conninfo = array_get_element(map_field(stored, "conninfos"), 1, &shard, -1, -1, false,
								 TYPALIGN_INT, &isnull);
	return isnull ? NULL : TextDatumGetCString(conninfo);
}

/* Read the newest map that a snapshot shows; with InvalidSnapshot, the newest committed one. */
void
cvg_shard_map_read(Snapshot snapshot, CvgShardMap *map)
{
	Datum		stored = newest_map(snapshot);
	const int32 *numbers;
	const char *step;
	int			n;

	if (stored == (Datum) 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this node has no shard map"),
				 errhint("Declare its group with converge.add_shard().")));
	step = TextDatumGetCString(map_field(stored, "step"));

	/*
	 * "step" is how far a move has got.  In "paused", writers of the moving buckets are refused.
	 * In "released", the target shard owns them, but takes no writes yet.
	 */
	*map = (CvgShardMap) {
		.this_shard = DatumGetInt32(map_field(stored, "this_shard")),
		.names = map_field(stored, "names"),
		.stored_at = DatumGetTimestampTz(map_field(stored, "stored_at")),
		.paused = strcmp(step, "paused") == 0 || strcmp(step, "released") == 0,
		.disputed = strcmp(step, "disputed") == 0
	};
	numbers = map_numbers(stored, "owners", &n);
	if (n != CVG_BUCKETS)
		report_damaged("maps");
	for (int bucket = 0; bucket < n; bucket++)
		map->owner[bucket] = numbers[bucket];
	numbers = map_numbers(stored, "moving", &n);
	for (int i = 0; i < n; i++)
		map->moving[(uint32) numbers[i] % CVG_BUCKETS] = true;
}

/* Read the newest committed map, after the end of a pause of the bucket if the caller may wait. */
void
cvg_shard_map_await(int bucket, bool may_wait, CvgShardMap *map)
{
	TimestampTz start = GetCurrentTimestamp();

	Assert(bucket >= CVG_ANY_BUCKET && bucket < CVG_BUCKETS);
	for (;;)
	{
		cvg_shard_map_read(InvalidSnapshot, map);
		if (!may_wait || !map->paused || (bucket != CVG_ANY_BUCKET && !map->moving[bucket]) ||
			TimestampDifferenceExceeds(Min(start, map->stored_at), GetCurrentTimestamp(),
									   MAX_PAUSE_WAIT_MS))
			return;
		(void) cvg_wait_latch(5, CVG_WAIT_STATEMENT);
	}
}

/* Return the name of the shard that owns a bucket. */
char *
cvg_shard_owner_name(const CvgShardMap *map, int bucket)
{
	int			shard = map->owner[bucket];
	bool		isnull;
	Datum		name = array_get_element(map->names, 1, &shard, -1, -1, false, TYPALIGN_INT,
										 &isnull);

	if (isnull)
		report_damaged("maps");
	return TextDatumGetCString(name);
}

/* Raise an error if the bucket is disputed. */
void
cvg_shard_require_undisputed(const CvgShardMap *map, int bucket)
{
	if (map->disputed && map->moving[bucket])
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("shards disagree on the owner of bucket %d", bucket),
				 errdetail("This shard may have been restored from before a move."),
				 errhint("See converge.check().")));
}

/* Raise error 40001 unless this node's group owns the bucket. */
void
cvg_shard_require_owner(const CvgShardMap *map, int bucket)
{
	Assert(bucket >= 0 && bucket < CVG_BUCKETS);
	if (map->owner[bucket] != map->this_shard)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("bucket %d belongs to shard \"%s\"", bucket,
						cvg_shard_owner_name(map, bucket)),
				 errhint("Retry the transaction through the router, or on the shard that "
						 "converge.shard_of() returns.")));
}

/* converge_internal.current_shard_map(): return the newest committed map of this node, or null. */
CVG_FUNCTION(current_shard_map)
{
	Datum		map = newest_map(InvalidSnapshot);

	fcinfo->isnull = map == (Datum) 0;
	return map;
}

/*
 * converge_internal.normalize_conninfo(conninfo): return the connection string of a shard as
 * keywords and values.  ERROR if it contains a password, or lacks the host or the database.
 */
CVG_FUNCTION(normalize_conninfo)
{
	char	   *conninfo = text_to_cstring(PG_GETARG_TEXT_PP(0));

	if (cvg_conninfo_check(conninfo) == CVG_CONNINFO_PASSWORD)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("connection string of a shard must not contain a password"),
				 errhint("Put it in the password file of the server's operating system user."),
				 errhidestmt(true)));
	if (cvg_conninfo_option(conninfo, "host") == NULL ||
		cvg_conninfo_option(conninfo, "dbname") == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid connection string for a shard"),
				 errhint("Name all hosts of the group and its database, as in "
						 "\"host=paris,london dbname=shop\"."),
				 errhidestmt(true)));
	PG_RETURN_TEXT_P(cstring_to_text(cvg_conninfo_combine(conninfo, conninfo)));
}
