/*-------------------------------------------------------------------------
 *
 * merge_function.c
 *	  Looking up users' merge functions, and calling those that merge whole rows.
 *
 * The versions of a row are merged in the order of their dots: fn(fn(v1, v2), v3).  They have the
 * row type of the root table, whichever partition the row is in.  Everything in them comes from the
 * row's state and key, so the result is the same on every node.  Generated columns, CRDT columns
 * and the state column are passed as NULL, and ignored in the result.  The function must return the
 * key that it was given.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "catalog/pg_collation.h"
#include "parser/parse_func.h"
#include "storage/merge/merge_function.h"
#include "storage/merge/unit_value.h"
#include "storage/table/relkey.h"
#include "utils/builtins.h"
#include "utils/datetime.h"
#include "utils/json.h"
#include "utils/lsyscache.h"
#include "utils/typcache.h"

/*
 * Return the OID of the function with this name and these argument types, or InvalidOid.  Release
 * 0.1.0 stored names without a schema, as some session's search_path had resolved them.  Other
 * nodes have other paths, so for such a name we also try the table's schema and public.
 */
static Oid
find_function(Oid table, const char *name, int nargs, const Oid *args)
{
	List	   *names = cvg_name_list(name);
	char	   *schemas[] = {get_namespace_name(get_rel_namespace(table)), "public"};
	Oid			oid = LookupFuncName(names, nargs, args, true);

	for (int i = 0; i < lengthof(schemas) && !OidIsValid(oid) && list_length(names) == 1; i++)
		oid = LookupFuncName(list_make2(makeString(schemas[i]), linitial(names)), nargs, args,
							 true);
	return oid;
}

Oid
cvg_find_merge_function(Oid table, const char *name, Oid *type)
{
	Oid			base = getBaseType(*type);
	Oid			oid = find_function(table, name, 2, (Oid[]) {*type, *type});

	if (OidIsValid(oid) || base == *type)
		return oid;
	oid = find_function(table, name, 2, (Oid[]) {base, base});
	if (OidIsValid(oid))
		*type = base;
	return oid;
}

char *
cvg_function_name(Oid function)
{
	return quote_qualified_identifier(get_namespace_name(get_func_namespace(function)),
									  get_func_name(function));
}

/*
 * Return "function" if it is valid and may merge values of this type, or else raise an ERROR.  name
 * and more_args are for the messages.
 */
static Oid
check_function(Oid table, Oid owner, Oid function, Oid type, const char *name,
			   const char *more_args)
{
	if (!OidIsValid(function) || get_func_rettype(function) != type ||
		get_func_prokind(function) != PROKIND_FUNCTION || get_func_retset(function))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_FUNCTION),
				 errmsg("function %s(%s, %s%s) returning %s does not exist", name,
						format_type_be(type), format_type_be(type), more_args,
						format_type_be(type)),
				 errhint("Create it on every node first.")));
	/* it is called without the executor, which would check this */
	if (cvg_function_aclcheck(function, owner) != ACLCHECK_OK)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("permission denied for function %s", name),
				 errdetail("The owner of table \"%s\" must have EXECUTE privilege on it.",
						   get_rel_name(table))));
	if (func_volatile(function) != PROVOLATILE_IMMUTABLE)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_FUNCTION_DEFINITION),
				 errmsg("function %s is not immutable", name),
				 errdetail("It must return the same result on every node."),
				 errhint("Mark it IMMUTABLE if its result depends only on its arguments.")));
	return function;
}

/* Return the OID of the function with this name that takes two rows and a jsonb, or InvalidOid. */
static Oid
find_row_function(Oid table, const char *name)
{
	Oid			type = get_rel_type_id(table);
	Oid			args[3] = {type, type, JSONBOID};

	return find_function(table, name, 3, args);
}

Oid
cvg_row_function(CvgRel *rel, const char *name)
{
	if (rel->desc->granularity != CVG_GRANULARITY_ROW)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot use a row merge function for table \"%s\" because it is replicated "
						"by column",
						get_rel_name(rel->rootid)),
				 errdetail("Concurrent versions of a whole row are kept only for tables that are "
						   "replicated by row."),
				 errhint("Call converge.set_table_options() with granularity => 'row'.")));
	return check_function(rel->rootid, rel->owner, find_row_function(rel->rootid, name),
						  get_rel_type_id(rel->rootid), name, ", jsonb");
}

Oid
cvg_merge_function(CvgRel *rel, const char *name, Oid type)
{
	Oid			oid = cvg_find_merge_function(rel->rootid, name, &type);
	bool		by_row = rel->desc->granularity == CVG_GRANULARITY_ROW;

	if (!OidIsValid(oid) && OidIsValid(find_row_function(rel->rootid, name)))
	{
		const char *table = get_rel_name(rel->rootid);

		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("function %s merges whole rows, not a column", name),
				 by_row ? 0 : errdetail("Table \"%s\" is replicated by column, "
										"so not every node knows the whole row for each written "
										"value.", table),
				 by_row ? errhint("Use converge.set_strategy('%s', 'function:%s').", table, name) :
				 errhint("Call converge.set_table_options() with granularity => 'row', and use "
						 "converge.set_strategy('%s', 'function:%s').", table, name)));
	}
	return check_function(rel->rootid, rel->owner, oid, type, name, "");
}

Oid
cvg_future_merge_function(Relation table, const char *name, Oid type)
{
	Oid			relid = RelationGetRelid(table);
	Oid			owner = table->rd_rel->relowner;
	Oid			function;

	if (type == table->rd_rel->reltype)
		return check_function(relid, owner, find_row_function(relid, name), type, name, ", jsonb");
	function = cvg_find_merge_function(relid, name, &type);
	return check_function(relid, owner, function, type, name, "");
}

CvgAsOwner
cvg_merge_function_enter(const CvgRel *rel)
{
	CvgAsOwner	outer = cvg_as_owner(rel->rootid, CVG_ONLY_PATH);

	cvg_pin_formats(&outer.nest);
	return outer;
}

/* --- whole rows ---------------------------------------------------------- */

/*
 * Decode one version of a row into a palloc'ed value for each column of the descriptor.  Empty
 * bytes give NULL for all columns but the key.
 */
static NullableDatum *
get_version(CvgRel *rel, CvgSlice bytes, const Datum *keys)
{
	NullableDatum *v = palloc(sizeof(NullableDatum) * rel->desc->ncolumns);

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		int			keypos = rel->desc->columns[i].keypos;

		v[i] = keypos > 0 ? (NullableDatum) {keys[keypos - 1]} : (NullableDatum) {.isnull = true};
		if (keypos == 0 && rel->columns[i].unit >= 0)
			v[i].value = cvg_unit_column(rel, i, bytes, &v[i].isnull);
	}
	return v;
}

/* Return the index of the descriptor's column for an attribute of the root table, or -1. */
static int
column_of(CvgRel *rel, Form_pg_attribute att)
{
	return att->attisdropped ?
		-1 :
		cvg_descriptor_column(rel->desc, cvg_slice_cstring(NameStr(att->attname)));
}

/* Build a composite value of the table's row type from the result of get_version(). */
static Datum
to_row(CvgRel *rel, TupleDesc tupdesc, const NullableDatum *v)
{
	Datum	   *values = palloc0(sizeof(Datum) * tupdesc->natts);
	bool	   *nulls = palloc(sizeof(bool) * tupdesc->natts);

	for (int i = 0; i < tupdesc->natts; i++)
	{
		int			column = column_of(rel, TupleDescAttr(tupdesc, i));

		nulls[i] = column < 0 || v[column].isnull;
		if (!nulls[i])
			values[i] = v[column].value;
	}
	return heap_copy_tuple_as_datum(heap_form_tuple(tupdesc, values, nulls), tupdesc);
}

/*
 * Copy the mergeable columns of "row", which the function has returned, into v[].  Returns false if
 * the row's key differs from "keys".
 */
static bool
from_row(CvgRel *rel, TupleDesc tupdesc, Datum row, const Datum *keys, NullableDatum *v)
{
	HeapTupleHeader header = DatumGetHeapTupleHeader(row);
	HeapTupleData tuple = {.t_len = HeapTupleHeaderGetDatumLength(header),.t_data = header};
	Datum		key[CVG_MAX_KEY_COLUMNS] = {0};
	bool		key_is_null = false;

	for (int i = 0; i < tupdesc->natts && !key_is_null; i++)
	{
		int			column = column_of(rel, TupleDescAttr(tupdesc, i));

		if (column >= 0 && rel->columns[column].unit >= 0)
			v[column].value = heap_getattr(&tuple, i + 1, tupdesc, &v[column].isnull);
		else if (column >= 0 && rel->desc->columns[column].keypos > 0)
			key[rel->desc->columns[column].keypos - 1] = heap_getattr(&tuple, i + 1, tupdesc,
																	  &key_is_null);
	}
	return !key_is_null && cvg_rel_key_equal(rel, key, unconstify(Datum *, keys));
}

/* Append a JSON member that says which node wrote a version, and when. */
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

/* Return the function's third argument: a jsonb with the table and the writers of both versions. */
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
	escape_json(&out,
				quote_qualified_identifier(cvg_slice_string(desc->schema),
										   cvg_slice_string(desc->table)));
	appendStringInfoChar(&out, '}');
	return DirectFunctionCall1(jsonb_in, CStringGetDatum(out.data));
}

NullableDatum *
cvg_row_function_fold(CvgRel *rel, const char *name, const CvgCellView *view, const Datum *keys)
{
	LOCAL_FCINFO(fcinfo, 3);
	TupleDesc	tupdesc = lookup_rowtype_tupdesc_copy(get_rel_type_id(rel->rootid), -1);
	NullableDatum *mine = NULL;
	int			latest = 0;		/* the last version that is merged into mine */
	FmgrInfo	fn;

	fmgr_info(cvg_row_function(rel, name), &fn);
	for (int i = 0; i < view->npairs; i++)
	{
		NullableDatum *theirs;
		Datum		result;

		if (view->values[i].len == 0)
			continue;			/* the state has this write, but not its value */
		theirs = get_version(rel, view->values[i], keys);
		if (mine != NULL)
		{
			CvgAsOwner	outer = cvg_merge_function_enter(rel);

			InitFunctionCallInfoData(*fcinfo, &fn, 3, C_COLLATION_OID, NULL, NULL);
			fcinfo->args[0] = (NullableDatum) {to_row(rel, tupdesc, mine)};
			fcinfo->args[1] = (NullableDatum) {to_row(rel, tupdesc, theirs)};
			fcinfo->args[2] = (NullableDatum) {make_info(rel, view->dots[latest], view->dots[i])};
			result = FunctionCallInvoke(fcinfo);
			cvg_as_owner_end(&outer);

			/* the result replaces "theirs"; if it is NULL, the later version wins unchanged */
			if (!fcinfo->isnull && !from_row(rel, tupdesc, result, keys, theirs))
				ereport(ERROR,
						(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
						 errmsg("function %s returned a row of table \"%s\" with a different key",
								name,
								get_rel_name(rel->rootid)),
						 errdetail("A merge function combines versions of the same row."),
						 errhint("Return a row with the same key as the arguments.")));
		}
		mine = theirs;
		latest = i;
	}
	return mine != NULL ? mine : get_version(rel, cvg_slice(NULL, 0), keys);
}
