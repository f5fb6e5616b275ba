/*-------------------------------------------------------------------------
 *
 * merge_function.c
 *	  Users' functions that merge concurrent values or rows.
 *
 * Versions of a row are merged in dot order: fn(fn(v1, v2), v3).  They have
 * the root's row type, whichever partition the row is in.  Everything in them
 * comes from the row's state and key, so the result is the same on every node.
 * Generated columns, columns that merge by their type, and the state itself
 * are passed as NULL and ignored in the result.  The function must return the
 * key that it was given.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "catalog/pg_collation.h"
#include "catalog/pg_proc.h"
#include "catalog/pg_type.h"
#include "merge/merge_function.h"
#include "merge/unit_value.h"
#include "parser/parse_func.h"
#include "table/relkey.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/datetime.h"
#include "utils/json.h"
#include "utils/lsyscache.h"
#include "utils/typcache.h"

/*
 * 0.1.0 stored names without a schema, as some session's search_path had resolved
 * them.  Other nodes have other paths, so the table's schema and public are tried too.
 */
static Oid
find_function(CvgRel *rel, const char *name, int nargs, const Oid *args)
{
	List	   *names = cvg_name_list(name);
	char	   *schemas[] = {get_namespace_name(get_rel_namespace(rel->rootid)), "public"};
	Oid			oid = LookupFuncName(names, nargs, args, true);

	for (int i = 0; i < lengthof(schemas) && !OidIsValid(oid) && list_length(names) == 1; i++)
		oid = LookupFuncName(list_make2(makeString(schemas[i]), linitial(names)), nargs, args, true);
	return oid;
}

char *
cvg_function_name(Oid function)
{
	return quote_qualified_identifier(get_namespace_name(get_func_namespace(function)),
									  get_func_name(function));
}

/* ERROR unless a function exists and may merge values of this type.  name and more_args are for messages. */
static Oid
check_function(CvgRel *rel, Oid function, Oid type, const char *name, const char *more_args)
{
	if (!OidIsValid(function) || get_func_rettype(function) != type ||
		get_func_prokind(function) != PROKIND_FUNCTION || get_func_retset(function))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_FUNCTION),
				 errmsg("there is no function %s(%s, %s%s) returning %s", name,
						format_type_be(type), format_type_be(type), more_args, format_type_be(type)),
				 errhint("Create it on every node first.")));
	/* it is called without the executor, which would check this */
	if (cvg_function_aclcheck(function, rel->owner) != ACLCHECK_OK)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("permission denied for function %s", name),
				 errdetail("The owner of table \"%s\" must be allowed to execute it.",
						   get_rel_name(rel->rootid))));
	if (func_volatile(function) != PROVOLATILE_IMMUTABLE)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_FUNCTION_DEFINITION),
				 errmsg("function %s is not immutable", name),
				 errdetail("It must give the same result on every node."),
				 errhint("Declare it IMMUTABLE if it is so.")));
	return function;
}

/* Is there one over whole rows?  InvalidOid if not. */
static Oid
find_row_function(CvgRel *rel, const char *name)
{
	Oid			type = get_rel_type_id(rel->rootid);
	Oid			args[3] = {type, type, JSONBOID};

	return find_function(rel, name, 3, args);
}

Oid
cvg_row_function(CvgRel *rel, const char *name)
{
	if (rel->desc->granularity != CVG_GRANULARITY_ROW)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("table \"%s\" is replicated by column and cannot be merged by a function over whole rows",
						get_rel_name(rel->rootid)),
				 errdetail("Concurrent versions of a whole row are kept only of tables that are replicated by row."),
				 errhint("Replicate it with granularity => 'row'.")));
	return check_function(rel, find_row_function(rel, name), get_rel_type_id(rel->rootid), name, ", jsonb");
}

/* A function that takes whole rows was given for a column. */
pg_noinline static void
refuse_row_function(CvgRel *rel, const char *name)
{
	const char *table = get_rel_name(rel->rootid);

	if (rel->desc->granularity == CVG_GRANULARITY_ROW)
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("function %s merges whole rows, not a column", name),
				 errhint("Use converge.set_strategy('%s', 'function:%s').", table, name)));
	ereport(ERROR,
			(errcode(ERRCODE_WRONG_OBJECT_TYPE),
			 errmsg("function %s merges whole rows, not a column", name),
			 errdetail("Table \"%s\" is replicated by column: what the row was when a value was written is not known on every node.",
					   table),
			 errhint("Replicate it with granularity => 'row' and use converge.set_strategy('%s', 'function:%s').",
					 table, name)));
}

Oid
cvg_merge_function(CvgRel *rel, const char *name, Oid type)
{
	Oid			args[2] = {type, type};
	Oid			oid = find_function(rel, name, 2, args);

	if (!OidIsValid(oid) && OidIsValid(find_row_function(rel, name)))
		refuse_row_function(rel, name);
	return check_function(rel, oid, type, name, "");
}

/* --- whole rows ---------------------------------------------------------- */

/* A version of the row, by the descriptor's columns. */
typedef struct Version
{
	Datum	   *values;
	bool	   *nulls;
	CvgDot		dot;			/* of the latest write in it */
} Version;

static Version
get_version(CvgRel *rel, CvgSlice bytes, CvgDot dot, const Datum *keys)
{
	int			n = rel->desc->ncolumns;
	Version		v = {palloc0(sizeof(Datum) * n), palloc(sizeof(bool) * n), dot};

	memset(v.nulls, true, n);
	for (int i = 0; i < n; i++)
	{
		if (rel->columns[i].unit >= 0)
			v.values[i] = cvg_unit_column(rel, i, bytes, &v.nulls[i]);
	}
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		v.values[rel->desc->keycols[i]] = keys[i];
		v.nulls[rel->desc->keycols[i]] = false;
	}
	return v;
}

/* The descriptor's column for an attribute of the root, or -1. */
static int
column_of(CvgRel *rel, Form_pg_attribute att)
{
	return att->attisdropped ? -1 : cvg_descriptor_column(rel->desc, cvg_slice_cstring(NameStr(att->attname)));
}

static Datum
to_row(CvgRel *rel, TupleDesc tupdesc, const Version *v)
{
	Datum	   *values = palloc0(sizeof(Datum) * tupdesc->natts);
	bool	   *nulls = palloc(sizeof(bool) * tupdesc->natts);

	for (int i = 0; i < tupdesc->natts; i++)
	{
		int			column = column_of(rel, TupleDescAttr(tupdesc, i));

		nulls[i] = column < 0 || v->nulls[column];
		if (!nulls[i])
			values[i] = v->values[column];
	}
	return heap_copy_tuple_as_datum(heap_form_tuple(tupdesc, values, nulls), tupdesc);
}

/* Take the unit's columns from what the function returned; false if the key has changed. */
static bool
from_row(CvgRel *rel, TupleDesc tupdesc, Datum row, const Datum *keys, Version *v)
{
	HeapTupleHeader header = DatumGetHeapTupleHeader(row);
	HeapTupleData tuple = {.t_len = HeapTupleHeaderGetDatumLength(header),.t_data = header};
	Datum	   *key = palloc0(sizeof(Datum) * Max(rel->desc->nkeys, 1));

	ItemPointerSetInvalid(&tuple.t_self);
	for (int i = 0; i < tupdesc->natts; i++)
	{
		int			column = column_of(rel, TupleDescAttr(tupdesc, i));

		if (column < 0)
			continue;
		if (rel->columns[column].unit >= 0)
			v->values[column] = heap_getattr(&tuple, i + 1, tupdesc, &v->nulls[column]);
		else if (rel->desc->columns[column].keypos > 0)
		{
			bool		isnull;

			key[rel->desc->columns[column].keypos - 1] = heap_getattr(&tuple, i + 1, tupdesc,
																	  &isnull);
			if (isnull)
				return false;
		}
	}
	return cvg_rel_key_equal(rel, key, unconstify(Datum *, keys));
}

static void
put_writer(StringInfo out, const char *label, CvgDot dot)
{
	char		when[MAXDATELEN + 1];
	int			utc = 0;

	/* in UTC, whatever the TimeZone of this session is */
	JsonEncodeDateTime(when, TimestampTzGetDatum(dot.stamp), TIMESTAMPTZOID, &utc);
	appendStringInfo(out, "\"%s\": {\"writer\": ", label);
	escape_json(out, cvg_slice_string(dot.replica));
	appendStringInfo(out, ", \"written_at\": \"%s\"}, ", when);
}

static Datum
make_info(CvgRel *rel, CvgDot mine, CvgDot theirs)
{
	const CvgDescriptor *desc = rel->desc;
	StringInfoData out;

	initStringInfo(&out);
	appendStringInfoChar(&out, '{');
	put_writer(&out, "mine", mine);
	put_writer(&out, "theirs", theirs);
	appendStringInfoString(&out, "\"table\": ");
	escape_json(&out, quote_qualified_identifier(cvg_slice_string(desc->schema), cvg_slice_string(desc->table)));
	appendStringInfoChar(&out, '}');
	return DirectFunctionCall1(jsonb_in, CStringGetDatum(out.data));
}

/* fn(mine, theirs, info), into theirs. */
static void
call(CvgRel *rel, TupleDesc tupdesc, FmgrInfo *fn, const char *name, const Datum *keys,
	 const Version *mine, Version *theirs)
{
	LOCAL_FCINFO(fcinfo, 3);
	Datum		result;

	InitFunctionCallInfoData(*fcinfo, fn, 3, C_COLLATION_OID, NULL, NULL);
	fcinfo->args[0].value = to_row(rel, tupdesc, mine);
	fcinfo->args[1].value = to_row(rel, tupdesc, theirs);
	fcinfo->args[2].value = make_info(rel, mine->dot, theirs->dot);
	for (int i = 0; i < 3; i++)
		fcinfo->args[i].isnull = false;
	result = FunctionCallInvoke(fcinfo);
	if (!fcinfo->isnull && !from_row(rel, tupdesc, result, keys, theirs))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("function %s returned a row of table \"%s\" with another key", name,
						get_rel_name(rel->rootid)),
				 errdetail("It merges versions of one row."),
				 errhint("Return the key of its arguments.")));
}

void
cvg_row_function_fold(CvgRel *rel, const char *name, const CvgCellView *view,
					  const Datum *keys, Datum *values, bool *nulls)
{
	TupleDesc	tupdesc = lookup_rowtype_tupdesc_copy(get_rel_type_id(rel->rootid), -1);
	Version		mine = {NULL};
	FmgrInfo	fn;

	fmgr_info(cvg_row_function(rel, name), &fn);
	for (int i = 0; i < view->npairs; i++)
	{
		Version		theirs;

		if (view->values[i].len == 0)
			continue;			/* not known: the peer had forgotten it */
		theirs = get_version(rel, view->values[i], view->dots[i], keys);
		if (mine.values != NULL)
			call(rel, tupdesc, &fn, name, keys, &mine, &theirs);
		mine = theirs;
	}
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		values[i] = mine.values != NULL ? mine.values[i] : (Datum) 0;
		nulls[i] = mine.values == NULL || mine.nulls[i];
	}
}
