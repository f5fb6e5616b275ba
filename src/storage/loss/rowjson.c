/*-------------------------------------------------------------------------
 *
 * rowjson.c
 *	  Converting rows and keys to jsonb, for people to read.
 *
 * We call jsonb_build_object() directly.  Its arguments are collected in a list called "members",
 * of Const nodes in which names and values alternate.
 *
 * cvg_invalid_attempt() calls a function in a subtransaction.  It returns NULL on success, returns
 * an error that a value can have caused, and rethrows any other.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_collation.h"
#include "catalog/pg_type.h"
#include "nodes/makefuncs.h"
#include "storage/history/stored_rows.h"
#include "storage/loss/rowjson.h"
#include "storage/table/invalid_value.h"
#include "storage/table/relkey.h"
#include "storage/value/typeform.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/jsonb.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* Return a Const of type text, which is null if "value" is NULL. */
static Const *
make_text(const char *value)
{
	return makeConst(TEXTOID, -1, DEFAULT_COLLATION_OID, -1,
					 value != NULL ? CStringGetTextDatum(value) : (Datum) 0, value == NULL, false);
}

/* Append a column's name and value to the arguments of jsonb_build_object(). */
static List *
add_column(List *members, Relation relation, AttrNumber attnum, Datum value, bool isnull)
{
	Form_pg_attribute att = TupleDescAttr(RelationGetDescr(relation), attnum - 1);

	return lappend(lappend(members, make_text(NameStr(att->attname))),
				   makeConst(att->atttypid, att->atttypmod, att->attcollation, att->attlen, value,
							 isnull, att->attbyval));
}

/* Return jsonb_build_object() of the members, or 0 if there are none. */
static Datum
build_object(List *members)
{
	int			n = list_length(members);
	FunctionCallInfo fcinfo = palloc(SizeForFunctionCallInfo(n));
	FmgrInfo	flinfo;
	int			nest = 0;
	Datum		result;

	Assert(n % 2 == 0);
	if (n == 0)
		return (Datum) 0;

	/* the function takes the types of its arguments from the expression of the call */
	fmgr_info(F_JSONB_BUILD_OBJECT_ANY, &flinfo);
	fmgr_info_set_expr((Node *) makeFuncExpr(F_JSONB_BUILD_OBJECT_ANY, JSONBOID, members,
											 InvalidOid, InvalidOid, COERCE_EXPLICIT_CALL),
					   &flinfo);
	InitFunctionCallInfoData(*fcinfo, &flinfo, n, InvalidOid, NULL, NULL);
	for (int i = 0; i < n; i++)
	{
		Const	   *member = list_nth(members, i);

		fcinfo->args[i].value = member->constvalue;
		fcinfo->args[i].isnull = member->constisnull;

		/* a cast to json is users' code */
		if (member->consttype >= FirstNormalObjectId &&
			SearchSysCacheExists2(CASTSOURCETARGET, ObjectIdGetDatum(member->consttype),
								  ObjectIdGetDatum(JSONOID)))
			cvg_pin_user_path(&nest, cvg_type_row(member->consttype).typnamespace);
	}
	result = FunctionCallInvoke(fcinfo);
	cvg_codec_leave(nest);
	return result;
}

/* The argument and the result of try_build_object(). */
typedef struct BuildAttempt
{
	List	   *members;
	Datum		result;
} BuildAttempt;

/* Build the object of a BuildAttempt; called in a subtransaction. */
static void
try_build_object(void *arg)
{
	((BuildAttempt *) arg)->result = build_object(((BuildAttempt *) arg)->members);
}

/*
 * Build an object like build_object(), but show values that jsonb cannot hold as text.  A json
 * value may contain \u0000, for example, or a number beyond numeric.  Returns 0 if even that fails.
 */
static Datum
build_carefully(List *members)
{
	BuildAttempt	all = {members};

	if (cvg_invalid_attempt(try_build_object, &all) == NULL)
		return all.result;
	for (int i = 1; i < list_length(members); i += 2)
	{
		Const	   *value = list_nth(members, i);

		if (cvg_invalid_attempt(try_build_object,
								&(BuildAttempt) {list_make2(list_nth(members, i - 1), value)}) ==
			NULL)
			continue;
		lfirst(list_nth_cell(members, i)) = make_text(
			OidOutputFunctionCall(cvg_type_row(value->consttype).typoutput, value->constvalue));
	}
	(void) cvg_invalid_attempt(try_build_object, &all);
	return all.result;
}

/* Call build_carefully() as the table's owner, since casts to json are users' code. */
static Datum
build_as_owner(const CvgRel *rel, List *members)
{
	CvgAsOwner	outer = cvg_as_owner(rel->rootid, CVG_NO_SETTINGS);
	Datum		result = build_carefully(members);

	cvg_as_owner_end(&outer);
	return result;
}

/* The arguments and the result of read_columns(). */
typedef struct ImageReader
{
	Relation	relation;
	CvgRel	   *rel;
	const CvgValue **values;	/* see cvg_image_values() */
	int			from;			/* range of the columns to read */
	int			until;
	List	   *members;		/* the result */
} ImageReader;

/*
 * Decode a range of columns, and append those that the image has to the ImageReader's members.
 * Called in a subtransaction.
 */
static void
read_columns(void *arg)
{
	ImageReader    *r = arg;

	for (int i = r->from; i < r->until; i++)
	{
		Datum		value;
		bool		isnull;

		if (r->values[i] == NULL)
			continue;
		value = cvg_codec_get(&r->rel->columns[i].codec, *r->values[i], &isnull);
		r->members = add_column(r->members, r->relation, r->rel->columns[i].attnum, value, isnull);
	}
}

/* Decode an image into a list of members.  Returns NIL if it is empty or the descriptor is NULL. */
static List *
read_image(Relation relation, CvgRel *rel, CvgSlice bytes, const CvgDescriptor *descriptor)
{
	ImageReader r = {relation, rel, NULL, 0, rel->desc->ncolumns};
	int			nest;

	if (bytes.len == 0 || descriptor == NULL)
		return NIL;
	r.values = cvg_image_values(rel, bytes, descriptor, cvg_slice(NULL, 0));
	nest = cvg_rel_codec_enter(rel);
	if (cvg_invalid_attempt(read_columns, &r) != NULL)
	{
		/* some value is invalid, so read the columns one by one */
		r.members = NIL;
		for (r.from = 0; r.from < rel->desc->ncolumns; r.from++)
		{
			const CvgValue *value = r.values[r.from];

			r.until = r.from + 1;
			if (value == NULL || cvg_invalid_attempt(read_columns, &r) == NULL)
				continue;
			r.members = lappend(r.members,
								make_text(cvg_slice_string(rel->desc->columns[r.from].name)));
			r.members = lappend(r.members, make_text(value->kind == CVG_VALUE_TEXT ?
													 cvg_slice_string(value->bytes) : NULL));
		}
	}
	cvg_codec_leave(nest);
	return r.members;
}

Datum
cvg_image_json(Relation relation, CvgRel *rel, CvgSlice bytes, const CvgDescriptor *descriptor)
{
	return build_as_owner(rel, read_image(relation, rel, bytes, descriptor));
}

CvgRowTexts *
cvg_image_texts(Relation relation, CvgRel *rel, CvgSlice bytes, const CvgDescriptor *descriptor)
{
	List	   *members = read_image(relation, rel, bytes, descriptor);
	CvgRowTexts *row = cvg_texts_new(rel->rootid);

	for (int i = 0; i < list_length(members); i += 2)
	{
		const Const *name = list_nth(members, i);
		const Const *value = list_nth(members, i + 1);

		cvg_texts_set(row, TextDatumGetCString(name->constvalue), value->consttype,
					  value->constvalue, value->constisnull);
	}
	return row;
}

Datum
cvg_key_json(Relation relation, CvgRel *rel, CvgSlice key)
{
	Datum		values[CVG_MAX_KEY_COLUMNS];
	List	   *members = NIL;
	int			nest = cvg_rel_codec_enter(rel);
	bool		unreadable = cvg_rel_key_is_unreadable(rel, key) ||
		cvg_rel_try_key(rel, key, values) != NULL;

	cvg_codec_leave(nest);
	for (int i = 0; i < rel->desc->nkeys && !unreadable; i++)
		members = add_column(members, relation, rel->columns[rel->desc->keycols[i]].attnum,
							 values[i], false);
	return build_as_owner(rel, members);
}

/* Return the members for some columns of a row. */
static List *
row_members(Relation rel, TupleTableSlot *slot, const bool *include)
{
	List	   *args = NIL;

	slot_getallattrs(slot);
	for (int i = 0; i < RelationGetNumberOfAttributes(rel); i++)
	{
		if (include[i])
			args = add_column(args, rel, i + 1, slot->tts_values[i], slot->tts_isnull[i]);
	}
	return args;
}

Datum
cvg_conflict_row(Relation rel, TupleTableSlot *slot, const bool *include)
{
	List	   *args = row_members(rel, slot, include);

	/* subtransactions are slow, so catch errors only if the caller expects invalid values */
	return cvg_invalid_allowed ? build_carefully(args) : build_object(args);
}

Datum
cvg_careful_row(Relation rel, TupleTableSlot *slot, const bool *include)
{
	return build_carefully(row_members(rel, slot, include));
}

char *
cvg_value_json(Oid type, Datum value)
{
	Const	   *member = makeConst(type, -1, get_typcollation(type), get_typlen(type), value, false,
								   get_typbyval(type));
	Datum		object = build_carefully(list_make2(make_text(""), member));
	Jsonb	   *json;

	if (object == 0)
		return pstrdup("null");
	json =
		JsonbValueToJsonb(getKeyJsonValueFromContainer(&DatumGetJsonbP(object)->root, "", 0, NULL));
	return JsonbToCString(NULL, &json->root, VARSIZE(json));
}
