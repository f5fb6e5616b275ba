/*-------------------------------------------------------------------------
 *
 * ormap_type.c
 *	  Type converge.ormap.
 *
 * There are two groups of functions.  Those that take plain values (set_path,
 * add, enable, assign, ...) use the type that a key already has, and a default
 * type for a new key.  get() and put() take a value out and merge it back in as
 * its own type, which makes all operations of that type available.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "utils/builtins.h"

#include "core/crdt/counter.h"
#include "core/crdt/ormap.h"
#include "node/backend/errors.h"
#include "types/crdt_type.h"

CVG_CRDT_TYPE(ormap);

/* --- paths, errors ---------------------------------------------------------- */

typedef struct Path
{
	CvgSlice   *keys;
	int			n;
} Path;

void
cvg_check_map_key(CvgSlice key)
{
	if (!cvg_map_key_valid(key))
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("key is too long"),
				 errdetail("A map key can be at most %d bytes long.", CVG_MAP_MAX_KEY)));
}

/* For an update, the keys must be neither too long nor too many. */
static Path
get_path(ArrayType *array, bool update)
{
	Path		path;
	Datum	   *values;
	bool	   *nulls;

	if (ARR_NDIM(array) > 1)
		ereport(ERROR,
				(errcode(ERRCODE_ARRAY_SUBSCRIPT_ERROR),
				 errmsg("path must be a one-dimensional array")));
	deconstruct_array(array, TEXTOID, -1, false, TYPALIGN_INT, &values, &nulls,
					  &path.n);
	path.keys = palloc(sizeof(CvgSlice) * (path.n + 1));
	for (int i = 0; i < path.n; i++)
	{
		if (nulls[i])
			ereport(ERROR,
					(errcode(ERRCODE_NULL_VALUE_NOT_ALLOWED),
					 errmsg("path element at position %d is null", i + 1)));
		path.keys[i] = cvg_datum_slice(values[i]);
		if (update)
			cvg_check_map_key(path.keys[i]);
	}
	if (update && path.n > CVG_MAP_MAX_DEPTH)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("path is too long"),
				 errdetail("Maps can be nested at most %d levels deep.", CVG_MAP_MAX_DEPTH)));
	return path;
}

#define PG_GETARG_PATH(n)	get_path(PG_GETARG_ARRAYTYPE_P(n), true)

static void
require_keys(Path path)
{
	if (path.n == 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("path must not be empty")));
}

static void
report_kind(CvgSlice key, const CvgCrdtOps *is, const char *wanted)
{
	ereport(ERROR,
			(errcode(ERRCODE_DATATYPE_MISMATCH),
			 errmsg("key \"%.*s\" holds a value of type converge.%s, not %s",
					CVG_SLICE_ARGS(key), is->name, wanted),
			 errhint("Remove the key first, or use the functions of its type.")));
}

/* Raise the error of a failed update at a path. */
static void
check_update(CvgStatus status, CvgSlice map, Path path, const CvgCrdtOps *ops)
{
	/* find the key on the path that has another type */
	for (int i = 1; status == CVG_E_DUPLICATE && i <= path.n; i++)
	{
		const CvgCrdtOps *wanted = i < path.n ? &cvg_ormap_ops : ops;
		CvgMapEntry e;

		if (!cvg_map_find(map, path.keys, i, wanted, &e) && cvg_map_find(map, path.keys, i, NULL, &e))
			report_kind(path.keys[i - 1], e.ops, psprintf("converge.%s", wanted->name));
	}
	if (status == CVG_E_FORBIDDEN)
		ereport(ERROR,
				(errcode(ERRCODE_CHECK_VIOLATION),
				 errmsg("cannot change a map value in this way"),
				 errdetail("Type converge.%s has no update that is allowed on this node and produces the new value.",
						   ops->name)));
	if (status == CVG_E_LIMIT)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("value of type %s would be too large", cvg_crdt_type_name(map)),
				 errdetail("A value can be at most %zu bytes, and maps can be nested at most "
						   "%d levels deep.",
						   CVG_CRDT_MAX_BYTES, CVG_MAP_MAX_DEPTH)));
	cvg_crdt_check_status(status, map);
}

/* --- updates ----------------------------------------------------------------- */

/* An update at a path with a dot of this node. */
static Datum
update_path(CvgSlice map, Path path, const CvgCrdtOps *ops, CvgStamp after,
			CvgMapChange change, void *arg)
{
	CvgBuf		buf = cvg_new_varlena();
	CvgDraw		draw = {map, 1};
	CvgStatus	status;

	require_keys(path);
	draw.dot = cvg_dots_after(after, 1);
	do
		status = cvg_map_update(map, path.keys, path.n, ops, draw.dot, change, arg, &buf);
	while (cvg_draw_again(&draw, status));
	check_update(status, map, path, ops);
	return cvg_varlena_finish(&buf);
}

/* The type that is visible at a path, or the one for a new key. */
static const CvgCrdtOps *
kind_at(CvgSlice map, Path path, const CvgCrdtOps *new)
{
	CvgMapEntry e;

	return path.n > 0 && cvg_map_find(map, path.keys, path.n, NULL, &e) ? e.ops : new;
}

static CvgStatus
add_number(CvgSlice value, CvgDot dot, void *arg, CvgBuf *out)
{
	return cvg_counter_add(value, dot.replica, dot.stamp, *(int64 *) arg, out);
}

CVG_FUNCTION(ormap_add_number)
{
	CvgSlice	map = PG_GETARG_CVG_SLICE(0);
	Path		path = PG_GETARG_PATH(1);
	int64		n = PG_GETARG_INT64(2);
	const CvgCrdtOps *ops = kind_at(map, path, &cvg_pncounter_ops);

	if (ops->counter == NULL)
		report_kind(path.keys[path.n - 1], ops, "a counter");
	return update_path(map, path, ops, 0, add_number, &n);
}

static CvgStatus
change_element(CvgSlice value, CvgDot dot, void *arg, CvgBuf *out)
{
	return cvg_set_change(value, dot, arg, 1, out);
}

static Datum
update_element(FunctionCallInfo fcinfo, bool remove)
{
	CvgSlice	map = PG_GETARG_CVG_SLICE(0);
	Path		path = PG_GETARG_PATH(1);
	CvgSetChange c = {PG_GETARG_CVG_SLICE(2), remove};
	const CvgCrdtOps *ops = kind_at(map, path, &cvg_orset_ops);

	if (ops->set == NULL)
		report_kind(path.keys[path.n - 1], ops, "a set");
	return update_path(map, path, ops, 0, change_element, &c);
}

CVG_EXPRESSION(ormap_add_element, update_element(fcinfo, false));
CVG_EXPRESSION(ormap_remove_element, update_element(fcinfo, true));

static CvgStatus
change_flag(CvgSlice value, CvgDot dot, void *arg, CvgBuf *out)
{
	return cvg_flag_set(value, dot, *(bool *) arg, out);
}

static Datum
update_flag(FunctionCallInfo fcinfo, bool enable)
{
	CvgSlice	map = PG_GETARG_CVG_SLICE(0);
	Path		path = PG_GETARG_PATH(1);
	const CvgCrdtOps *ops = kind_at(map, path, &cvg_ewflag_ops);

	if (ops != &cvg_ewflag_ops && ops != &cvg_dwflag_ops)
		report_kind(path.keys[path.n - 1], ops, "a flag");
	return update_path(map, path, ops, 0, change_flag, &enable);
}

CVG_EXPRESSION(ormap_enable, update_flag(fcinfo, true));
CVG_EXPRESSION(ormap_disable, update_flag(fcinfo, false));

static CvgStatus
change_reset(CvgSlice value, CvgDot dot, void *arg, CvgBuf *out)
{
	return cvg_crdt_reset(value, out);
}

CVG_FUNCTION(ormap_reset_path)
{
	CvgSlice	map = PG_GETARG_CVG_SLICE(0);
	Path		path = PG_GETARG_PATH(1);
	const CvgCrdtOps *ops = kind_at(map, path, NULL);

	require_keys(path);
	if (ops == NULL)
		PG_RETURN_DATUM(cvg_crdt_unchanged(map));
	if (ops->reset == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot reset a value of type converge.%s", ops->name),
				 errhint("Remove the key instead.")));
	return update_path(map, path, ops, 0, change_reset, NULL);
}

CVG_EXPRESSION(ormap_reset, cvg_crdt_reset_arg(fcinfo));

static Datum
remove_path(CvgSlice map, Path path)
{
	CvgBuf		buf = cvg_new_varlena();

	require_keys(path);
	return cvg_crdt_result(cvg_map_remove(map, path.keys, path.n, NULL, &buf), map, &buf);
}

CVG_EXPRESSION(ormap_remove_path, remove_path(PG_GETARG_CVG_SLICE(0), PG_GETARG_PATH(1)));

CVG_FUNCTION(ormap_remove_key)
{
	CvgSlice	key = PG_GETARG_CVG_SLICE(1);

	cvg_check_map_key(key);
	return remove_path(PG_GETARG_CVG_SLICE(0), (Path) {&key, 1});
}

/* --- plain values -------------------------------------------------------------- */

/* Append a value of a type that reads as the JSON; raises errors. */
static void
value_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots,
				CvgBuf *out)
{
	CvgStatus	status = cvg_crdt_from_json(ops, json, dots, out);

	if (status == CVG_OK)
		return;
	if (status == CVG_E_LIMIT)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("value is too large for type converge.%s", ops->name),
				 errdetail("A key can be at most %d bytes, maps can be nested at most %d "
						   "levels deep, and a value can be at most %zu bytes.",
						   CVG_MAP_MAX_KEY, CVG_MAP_MAX_DEPTH, CVG_CRDT_MAX_BYTES)));
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			 errmsg("cannot convert jsonb to type converge.%s", ops->name),
			 ops == &cvg_ormap_ops ?
			 errdetail("The value must be an object.") :
			 errdetail("The value must be an object whose values are non-negative integers.")));
}

Datum
cvg_map_from_jsonb(const CvgCrdtOps *ops, Jsonb *json)
{
	CvgDotSupply dots = cvg_dot_supply(0);
	CvgBuf		buf = cvg_new_varlena();

	value_from_json(ops, cvg_jsonb_text(json), &dots, &buf);
	return cvg_crdt_plain(cvg_varlena_finish(&buf));
}

Datum
cvg_map_assign_jsonb(CvgSlice old, Jsonb *json)
{
	const CvgCrdtOps *ops = cvg_crdt_ops_of(old);
	CvgDotSupply dummies = cvg_dummy_dots();
	CvgDotSupply dots = cvg_dot_supply(cvg_crdt_latest(old));
	Path		none = {NULL, 0};
	CvgBuf		new = cvg_new_buf();
	CvgBuf		buf = cvg_new_varlena();

	value_from_json(ops, cvg_jsonb_text(json), &dummies, &new);
	check_update(cvg_crdt_assign(old, cvg_buf_slice(&new), true, &dots, &buf),
				 old, none, ops);
	if (cvg_crdt_is_made(old))
		buf.data[VARHDRSZ + 2] = CVG_CRDT_MADE;
	return cvg_varlena_finish(&buf);
}

CVG_EXPRESSION(ormap_from_jsonb, cvg_map_from_jsonb(&cvg_ormap_ops, PG_GETARG_JSONB_P(0)));
CVG_EXPRESSION(ormap_assign, cvg_map_assign_jsonb(PG_GETARG_CVG_SLICE(0), PG_GETARG_JSONB_P(1)));

static CvgStatus
change_assign(CvgSlice value, CvgDot dot, void *arg, CvgBuf *out)
{
	CvgDotSupply dots = cvg_dot_supply(dot.stamp);

	return cvg_crdt_assign(value, *(CvgSlice *) arg, true, &dots, out);
}

/*
 * The value takes the type that the key has, if that can hold it; otherwise
 * the key is removed and written anew.
 */
CVG_FUNCTION(ormap_set_path)
{
	CvgSlice	map = PG_GETARG_CVG_SLICE(0);
	Path		path = PG_GETARG_PATH(1);
	Jsonb	   *jsonb = PG_GETARG_JSONB_P(2);
	CvgSlice	json = cvg_jsonb_text(jsonb);
	CvgDotSupply dummies = cvg_dummy_dots();
	const CvgCrdtOps *ops;
	CvgSlice	wanted;
	CvgBuf		value = cvg_new_buf();

	if (path.n == 0)
		return cvg_map_assign_jsonb(map, jsonb);
	ops = kind_at(map, path, cvg_json_type(json));
	if (cvg_crdt_from_json(ops, json, &dummies, &value) != CVG_OK)
	{
		map = cvg_datum_slice(remove_path(map, path));
		ops = cvg_json_type(json);
		value_from_json(ops, json, &dummies, &value);
	}
	wanted = cvg_buf_slice(&value);
	return update_path(map, path, ops, 0, change_assign, &wanted);
}

CVG_EXPRESSION(ormap_to_jsonb, cvg_value_jsonb(PG_GETARG_CVG_SLICE(0)));

/* --- reads -------------------------------------------------------------------- */

/* Follow a path through maps as far as they go, and let the server's function do the rest inside the jsonb. */
static Datum
read_keys(FunctionCallInfo fcinfo, PGFunction function, Path path)
{
	CvgSlice	value = PG_GETARG_CVG_SLICE(0);
	Datum	   *rest = cvg_array_alloc(path.n, sizeof(Datum));
	CvgBuf		scratch = cvg_new_buf();
	CvgMapEntry e;
	Datum		args[2];

	for (; path.n > 0 && value.data[1] == CVG_CRDT_ORMAP; path.keys++, path.n--)
	{
		if (!cvg_map_find(value, path.keys, 1, NULL, &e))
			PG_RETURN_NULL();
		value = cvg_map_entry_value(&e, &scratch);
	}
	args[0] = cvg_value_jsonb(value);
	if (path.n == 0 && function == jsonb_extract_path)
		return args[0];
	for (int i = 0; i < path.n; i++)
		rest[i] = cvg_varlena_copy(path.keys[i]);
	args[1] = PointerGetDatum(construct_array(rest, path.n, TEXTOID, -1, false, TYPALIGN_INT));
	return cvg_call_nullable(function, 2, args, &fcinfo->isnull);
}

static Datum
read_path(FunctionCallInfo fcinfo, PGFunction function)
{
	ArrayType  *array = PG_GETARG_ARRAYTYPE_P(1);

	if (array_contains_nulls(array))
		PG_RETURN_NULL();
	return read_keys(fcinfo, function, get_path(array, false));
}

#define PG_GETARG_KEY(n)	((Path) {(CvgSlice[]) {PG_GETARG_CVG_SLICE(n)}, 1})

CVG_EXPRESSION(ormap_get_key, read_keys(fcinfo, jsonb_extract_path, PG_GETARG_KEY(1)));
CVG_EXPRESSION(ormap_get_key_text, read_keys(fcinfo, jsonb_extract_path_text, PG_GETARG_KEY(1)));
CVG_EXPRESSION(ormap_get_path, read_path(fcinfo, jsonb_extract_path));
CVG_EXPRESSION(ormap_get_path_text, read_path(fcinfo, jsonb_extract_path_text));
CVG_EXPRESSION(ormap_keys, cvg_srf_texts(fcinfo, cvg_map_keys(PG_GETARG_CVG_SLICE(0))));

/* A row per key and type, with who wrote it last, when, and whether it is visible. */
CVG_FUNCTION(ormap_entries)
{
	CvgReader	r = cvg_map_begin(PG_GETARG_CVG_SLICE(0));
	ReturnSetInfo *rsi = cvg_srf_begin(fcinfo);
	CvgBuf		scratch = cvg_new_buf();
	CvgMapKey	key;
	CvgMapEntry e;

	while (cvg_map_next_key(&r, &key))
	{
		while (cvg_map_next(&key.entries, &e))
		{
			if (e.ndots > 0)
				cvg_srf_put(rsi, (Datum[]) {cvg_varlena_copy(e.key), CStringGetTextDatum(e.ops->name),
							cvg_value_jsonb(cvg_map_entry_value(&e, &scratch)), BoolGetDatum(key.visible.ops == e.ops),
							cvg_varlena_copy(e.last.replica), Int64GetDatum(e.last.stamp)});
		}
	}
	return (Datum) 0;
}

/* --- values of their own types ------------------------------------------------ */

/* The operations of an SQL type; raises an error if it is none of ours. */
static const CvgCrdtOps *
type_ops(Oid type)
{
	const CvgCrdtOps *ops = cvg_crdt_type_ops(type);

	if (ops == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("type %s is not a CRDT type",
						OidIsValid(type) ? format_type_be(type) : "unknown")));
	return ops;
}

/* The third argument is there for its type only. */
CVG_FUNCTION(ormap_get)
{
	const CvgCrdtOps *ops = type_ops(get_fn_expr_argtype(fcinfo->flinfo, 2));
	Path		path;
	CvgMapEntry e;
	CvgBuf		scratch = cvg_new_buf();

	if (PG_ARGISNULL(0) || PG_ARGISNULL(1))
		PG_RETURN_NULL();
	path = get_path(PG_GETARG_ARRAYTYPE_P(1), false);
	require_keys(path);
	if (!cvg_map_find(PG_GETARG_CVG_SLICE(0), path.keys, path.n, ops, &e))
		PG_RETURN_NULL();
	PG_RETURN_DATUM(cvg_varlena_copy(cvg_map_entry_value(&e, &scratch)));
}

static CvgStatus
change_merge(CvgSlice value, CvgDot dot, void *arg, CvgBuf *out)
{
	return cvg_crdt_merge(value, *(CvgSlice *) arg, out);
}

CVG_FUNCTION(ormap_put)
{
	const CvgCrdtOps *ops = type_ops(get_fn_expr_argtype(fcinfo->flinfo, 2));
	CvgSlice	value = PG_GETARG_CVG_SLICE(2);

	return update_path(PG_GETARG_CVG_SLICE(0), PG_GETARG_PATH(1), ops,
					   cvg_crdt_latest(value), change_merge, &value);
}
