/*-------------------------------------------------------------------------
 *
 * plain_json.c
 *	  converge.plain_json(): like to_json(), but a CRDT appears as its plain value.
 *
 * The *plain value* is what a CRDT means to an application, such as 8 for a counter.  Its *state*
 * also has the history of its updates.
 *
 * to_json() shows a CRDT as a string with its text form, and programs rely on that to keep the
 * state, as in jsonb_populate_record(NULL::t, to_jsonb(OLD)).  Only a cast to json could change
 * what it shows, and our types must not have one: json_build_object() and json_object_agg() refuse
 * any type with such a cast as a key.  So we descend into arrays and rows ourselves, and leave all
 * other values to to_json().
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "executor/executor.h"
#include "miscadmin.h"
#include "nodes/makefuncs.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/json.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"
#include "utils/typcache.h"

#include "core/crdt/extremum.h"
#include "types/crdt_type.h"

static Datum value_to_json(Datum value, Oid type);

/*
 * Return the server's to_json() of a value.  That function takes the type of its argument from the
 * calling expression, so we have to build one.
 */
static Datum
call_to_json(Datum value, Oid type)
{
	FmgrInfo	function;

	fmgr_info(F_TO_JSON, &function);
	fmgr_info_set_expr((Node *) makeFuncExpr(F_TO_JSON, JSONOID,
											 list_make1(makeNullConst(type, -1, InvalidOid)),
											 InvalidOid, InvalidOid, COERCE_EXPLICIT_CALL),
					   &function);
	return FunctionCall1(&function, value);
}

/* Return the plain value of a CRDT as json.  A time is spelled as for a timestamptz. */
static Datum
crdt_to_json(Datum value)
{
	CvgSlice	state = cvg_datum_slice(value);
	CvgBuf		json = cvg_new_varlena();

	/* an extremum, a maxreg or minreg, holds a number or a time */
	if (cvg_is_extremum(state) && cvg_extremum_get(state).kind == CVG_EXTREMUM_TIME)
		return call_to_json(TimestampTzGetDatum(cvg_extremum_get(state).time), TIMESTAMPTZOID);
	cvg_crdt_print_plain(state, &json);
	return cvg_varlena_finish(&json);
}

/*
 * Return an array of any number of dimensions as json, with each element converted by
 * value_to_json().
 */
static Datum
elements_to_json(ArrayType *array)
{
	Oid			type = ARR_ELEMTYPE(array);
	int16		length;
	bool		by_value;
	char		alignment;
	Datum	   *elements;
	bool	   *nulls;
	int			nelements;

	get_typlenbyvalalign(type, &length, &by_value, &alignment);
	deconstruct_array(array, type, length, by_value, alignment, &elements, &nulls, &nelements);
	for (int i = 0; i < nelements; i++)
	{
		if (!nulls[i])
			elements[i] = value_to_json(elements[i], type);
	}
	array = construct_md_array(elements, nulls, ARR_NDIM(array), ARR_DIMS(array), ARR_LBOUND(array),
							   JSONOID, -1, false, TYPALIGN_INT);
	return DirectFunctionCall1(array_to_json, PointerGetDatum(array));
}

/* Return a row as a json object, with its columns in their order. */
static Datum
columns_to_json(HeapTupleHeader row)
{
	TupleDesc	desc = lookup_rowtype_tupdesc(HeapTupleHeaderGetTypeId(row),
											  HeapTupleHeaderGetTypMod(row));
	StringInfoData json;

	initStringInfo(&json);
	appendStringInfoChar(&json, '{');
	for (int i = 0; i < desc->natts; i++)
	{
		Form_pg_attribute column = TupleDescAttr(desc, i);
		bool		isnull;
		Datum		value;

		if (column->attisdropped)
			continue;
		if (json.len > 1)
			appendStringInfoChar(&json, ',');
		escape_json(&json, NameStr(column->attname));
		value = GetAttributeByNum(row, i + 1, &isnull);
		appendStringInfo(&json, ":%s",
						 isnull ? "null" :
								  TextDatumGetCString(value_to_json(value, column->atttypid)));
	}
	appendStringInfoChar(&json, '}');
	ReleaseTupleDesc(desc);
	return PointerGetDatum(cstring_to_text_with_len(json.data, json.len));
}

/* Return a value of any type as json.  The value must not be null. */
static Datum
value_to_json(Datum value, Oid type)
{
	check_stack_depth();
	CHECK_FOR_INTERRUPTS();
	type = getBaseType(type);

	/* is it one of our CRDT types? */
	if (cvg_crdt_type_ops(type) != NULL)
		return crdt_to_json(value);
	if (type_is_array(type) || type == RECORDARRAYOID)
		return elements_to_json(DatumGetArrayTypeP(value));
	if (type_is_rowtype(type))
		return columns_to_json(DatumGetHeapTupleHeader(value));
	return call_to_json(value, type);
}

/* Return the argument, of any type, as json in which all CRDTs are plain values. */
CVG_FUNCTION(plain_json)
{
	Oid			type = get_fn_expr_argtype(fcinfo->flinfo, 0);

	if (!OidIsValid(type))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("could not determine input data type")));
	return value_to_json(PG_GETARG_DATUM(0), type);
}
