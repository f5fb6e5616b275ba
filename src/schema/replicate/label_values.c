/*-------------------------------------------------------------------------
 *
 * label_values.c
 *	  Which values of branches can be in labels.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "node/catalog/terms.h"
#include "schema/replicate/label_values.h"
#include "storage/table/label_sources.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* Append a column to a list, unless its number is 0. */
static List *
add_column(List *columns, Oid relid, AttrNumber attnum)
{
	CvgValueColumn *column = palloc_object(CvgValueColumn);

	*column = (CvgValueColumn) {relid, attnum};
	return attnum != 0 ? lappend(columns, column) : columns;
}

List *
cvg_label_value_columns(Oid relid)
{
	const CvgLabelSources *sources = cvg_label_sources_of(relid);
	List	   *columns;

	if (sources == NULL)
		return NIL;
	columns = add_column(NIL, relid, sources->by != 0 || sources->links != NIL ? sources->by :
						 sources->label);
	foreach_ptr(CvgLabelLink, link, sources->links)
	{
		if (!cvg_table_access(link->parent).is_label)
			columns = add_column(columns, link->parent, link->parent_split);
	}
	return add_column(columns, relid, sources->reader);
}

/* Return a value as a base type prints it.  One that is not of that type is returned as it is. */
static const char *
printed_as(Oid type, const char *value)
{
	CvgSlice	uuid = type == UUIDOID ? cvg_split_value(CVG_SPLIT_UUID, value) : (CvgSlice) {};

	if (uuid.data != NULL)
		return DatumGetCString(DirectFunctionCall1(uuid_out, PointerGetDatum(uuid.data)));
	return (type == INT2OID || type == INT4OID || type == INT8OID) &&
		cvg_split_value(CVG_SPLIT_INTEGER, value).data != NULL ?
		psprintf("%lld", strtoll(value, NULL, 10)) : value;
}

void
cvg_check_label_values(List *columns, const char *branch, List *values)
{
	foreach_ptr(CvgValueColumn, column, columns)
	{
		Oid			type = getBaseType(get_atttype(column->relid, column->attnum));

		foreach_ptr(char, value, values)
		{
			const char *printed = printed_as(type, value);

			if (strcmp(printed, value) != 0)
				ereport(ERROR,
						(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
						 errmsg("value \"%s\" of branch \"%s\" would match no label", value,
								branch),
						 errdetail("Labels have the text of column \"%s\" of table \"%s\", which "
								   "is \"%s\" for this value.",
								   get_attname(column->relid, column->attnum, false),
								   get_rel_name(column->relid), printed),
						 errhint("Give the branch the value in that form, with "
								 "converge.add_branch().")));
		}
	}
}
