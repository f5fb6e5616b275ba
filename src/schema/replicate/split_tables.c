/*-------------------------------------------------------------------------
 *
 * split_tables.c
 *	  What a table that is split among branches must be like.
 *
 * The key of a change or tombstone must show whose row it is (core/log/subset.h).  So the split
 * column stays in the key, and its values keep their meaning.  Only the node that issues a command
 * checks that; the others must follow it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "catalog/pg_type.h"
#include "mb/pg_wchar.h"
#include "node/catalog/label_columns.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "parser/parse_type.h"
#include "schema/replicate/label_values.h"
#include "schema/replicate/split_tables.h"
#include "schema/replicate/table_check.h"
#include "storage/log/attach.h"
#include "tcop/utility.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* The values that a type can hold, as far as they matter for a split column. */
typedef struct Range
{
	CvgSplitType type;
	int32		width;			/* comparable between types of one CvgSplitType */
} Range;

/* Return the range of a type, which may be a domain. */
static Range
range_of(Oid type, int32 typmod)
{
	type = getBaseTypeAndTypmod(type, &typmod);
	if (type == INT2OID || type == INT4OID || type == INT8OID)
		return (Range) {CVG_SPLIT_INTEGER, get_typlen(type)};
	if (type == TEXTOID || type == VARCHAROID)
		return (Range) {CVG_SPLIT_TEXT, typmod < 0 ? PG_INT32_MAX : typmod};
	return (Range) {type == UUIDOID ? CVG_SPLIT_UUID : CVG_SPLIT_UNFIT};
}

/* Are values of this collation, or of none (InvalidOid), equal only if their bytes are? */
static bool
compares_bytes(Oid collation)
{
	return !OidIsValid(collation) || get_collation_isdeterministic(collation);
}

AttrNumber
cvg_split_column(Oid relid)
{
	return cvg_extension_exists() ? cvg_table_access(relid).split_column : 0;
}

CvgSplitType
cvg_split_type_of(Oid relid)
{
	return cvg_table_access(relid).is_label ? CVG_SPLIT_LABEL :
		range_of(get_atttype(relid, cvg_split_column(relid)), -1).type;
}

/* Return the columns (CvgValueColumn *) in which a table has the values of branches. */
static List *
value_columns(Oid relid)
{
	CvgAccess	access = get_rel_name(relid) != NULL ? cvg_table_access(relid) : (CvgAccess) {};
	CvgValueColumn *column = palloc_object(CvgValueColumn);

	*column = (CvgValueColumn) {relid, access.split_column};
	return access.is_label ? cvg_label_value_columns(relid) :
		access.split_column != 0 ? list_make1(column) : NIL;
}

List *
cvg_split_ranges(void)
{
	Range	   *widest = palloc0_array(Range, CVG_SPLIT_UNFIT);
	List	   *columns = NIL;
	List	   *ranges = NIL;

	foreach_oid(relid, cvg_registered_tables())
		columns = list_concat(columns, value_columns(relid));
	foreach_ptr(CvgValueColumn, column, columns)
	{
		Oid			type;
		int32		typmod;
		Oid			collation;
		Range		range;

		get_atttypetypmodcoll(column->relid, column->attnum, &type, &typmod, &collation);
		range = range_of(type, typmod);
		if (range.type == CVG_SPLIT_UNFIT || range.width < widest[range.type].width)
			continue;
		widest[range.type] = range;
		ranges = list_append_unique_ptr(ranges, &widest[range.type]);
	}
	return ranges;
}

bool
cvg_ranges_hold(List *ranges, const char *value)
{
	foreach_ptr(Range, range, ranges)
	{
		int64		number = strtoll(value, NULL, 10);

		if (cvg_split_value(range->type, value).data == NULL)
			continue;
		if (range->type == CVG_SPLIT_TEXT ? pg_mbstrlen(value) <= range->width - VARHDRSZ :
			range->width == sizeof(int16) ? number == (int16) number :
			range->width != sizeof(int32) || number == (int32) number)
			return true;
	}
	return false;
}

/* What a column must be, beyond having a fit type. */
typedef enum Demands
{
	DEMANDS_NOTHING,
	DEMANDS_VALUE,				/* it is NOT NULL */
	DEMANDS_KEY					/* and its table has a key */
} Demands;

/* Return why a table cannot be split by a column, or NULL.  Sets *hint if a label would do. */
static const char *
find_fault(Oid relid, Form_pg_attribute att, Demands demands, const char **hint)
{
	if (att->attnum < 0 || range_of(att->atttypid, att->atttypmod).type == CVG_SPLIT_UNFIT)
		return "The column is not of an integer type, text, varchar or uuid.";
	if (att->attgenerated)
		return "The column is generated.";
	if (!compares_bytes(att->attcollation))
		return "The column has a nondeterministic collation.";
	if (cvg_is_label_column(att))
		return "The column holds the labels themselves.";
	*hint = "Pass nulls => 'none', or another right for rows without a value, to give the table a "
		"label.";
	if (demands == DEMANDS_KEY && cvg_present_key(relid)[0] == '\0')
		return "The table has no key.";
	return demands != DEMANDS_NOTHING && !att->attnotnull ? "The column is not marked NOT NULL." :
		NULL;
}

bool
cvg_can_split_by(Form_pg_attribute att)
{
	const char *hint;

	return find_fault(att->attrelid, att, DEMANDS_NOTHING, &hint) == NULL;
}

/* Return the named column of a locked table.  ERROR unless it meets these demands. */
static AttrNumber
check_column(Oid relid, const char *name, Demands demands)
{
	HeapTuple	tuple = SearchSysCacheCopyAttName(relid, name);
	const char *hint = NULL;
	const char *fault;

	if (tuple == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("column \"%s\" of relation \"%s\" does not exist", name,
						get_rel_name(relid))));
	fault = find_fault(relid, (Form_pg_attribute) GETSTRUCT(tuple), demands, &hint);
	if (fault != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_TABLE_DEFINITION),
				 errmsg("cannot split table \"%s\" by column \"%s\"", get_rel_name(relid), name),
				 errdetail("%s", fault), hint != NULL ? errhint("%s", hint) : 0));
	return ((Form_pg_attribute) GETSTRUCT(tuple))->attnum;
}

AttrNumber
cvg_check_split_column(Oid relid, const char *name)
{
	return check_column(relid, name, DEMANDS_KEY);
}

AttrNumber
cvg_check_owner_column(Oid relid, const char *name)
{
	return check_column(relid, name, DEMANDS_VALUE);
}

AttrNumber
cvg_check_source_column(Oid relid, const char *name)
{
	return check_column(relid, name, DEMANDS_NOTHING);
}

/* Return the hint for a change that a table's split forbids. */
static char *
hint_for_split(Oid relid, const CvgAccess *access)
{
	const char *ending = "End the split with converge.set_branch_access() first. If the column is "
		"to leave the key or become nullable, then give the table a key without it, with "
		"converge.change_key().";

	if (access->is_label)
		return psprintf("%s If a tool has made this change, have it ignore the label; see "
						"docs/operations/row_states.md.", ending);
	return psprintf("%s Or split the table by a label, which allows that: "
					"SELECT converge.set_branch_access(%s, '%s', '%s', %s, %s, nulls => 'none')",
					ending, quote_literal_cstr(cvg_qualified_name(relid)),
					cvg_reaches[access->read], cvg_reaches[access->write],
					quote_literal_cstr(get_attname(relid, access->split_column, false)),
					access->deletes ? "true" : "false");
}

void
cvg_refuse_if_split(Oid relid, const char *detail)
{
	CvgAccess	access = cvg_extension_exists() ? cvg_table_access(relid) : (CvgAccess) {};

	if (access.split_column != 0)
		ereport(ERROR,
				(errcode(ERRCODE_DEPENDENT_OBJECTS_STILL_EXIST),
				 errmsg("cannot change table \"%s\" this way because it is split by column \"%s\"",
						get_rel_name(relid), get_attname(relid, access.split_column, false)),
				 errdetail("%s", detail), errhint("%s", hint_for_split(relid, &access))));
}

bool
cvg_key_suits_split(Oid relid, Oid index)
{
	AttrNumber	column = cvg_split_column(relid);

	return column == 0 || bms_is_member(column, cvg_index_columns(index));
}

void
cvg_check_split_key(Oid relid, Oid index)
{
	if (!cvg_key_suits_split(relid, index))
		cvg_refuse_if_split(relid, "The table must keep a key that includes this column.");
}

void
cvg_check_split_type(Oid relid, const AlterTableCmd *cmd)
{
	const ColumnDef *def = (const ColumnDef *) cmd->def;
	AttrNumber	column = cmd->subtype == AT_AlterColumnType ? cvg_split_column(relid) : 0;
	Oid			type;
	int32		typmod;
	Oid			collation;
	Range		before;
	Range		after;

	if (column == 0 || column != get_attnum(relid, cmd->name))
		return;
	get_atttypetypmodcoll(relid, column, &type, &typmod, &collation);
	before = range_of(type, typmod);
	typenameTypeIdAndMod(NULL, def->typeName, &type, &typmod);
	after = range_of(type, typmod);
	if (def->raw_default != NULL || after.type != before.type || after.width < before.width ||
		!compares_bytes(GetColumnDefCollation(NULL, unconstify(ColumnDef *, def), type)))
		cvg_refuse_if_split(relid, "The column can only get a wider integer or text type, without "
							"USING.");
}

void
cvg_check_sets_terms(const char *function)
{
	PreventCommandIfReadOnly(function);
	if (!cvg_replicate_ddl)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot call %s while converge.replicate_ddl is off", function),
				 errdetail("Branches get all their definitions from replicated commands.")));
}
