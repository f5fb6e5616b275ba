/*-------------------------------------------------------------------------
 *
 * dump_row_types.c
 *	  Loading a dump's values of the row type of a table that has yet to get its key.
 *
 * dump_row_types.h describes the exported function.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/pg_type.h"
#include "commands/copy.h"
#include "group/setup/dump_row_types.h"
#include "group/setup/dump_statements.h"
#include "node/catalog/meta.h"
#include "node/sql/sql.h"
#include "storage/table/user_tables.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/typcache.h"

static char *padded(Oid type, char *value);

/* Return the fields (Form_pg_attribute) of a composite type, or NIL for another type. */
static List *
fields_of(Oid type)
{
	TupleDesc	desc = type_is_rowtype(type) ? lookup_rowtype_tupdesc_copy(type, -1) : NULL;
	List	   *fields = NIL;

	for (int i = 0; desc != NULL && i < desc->natts; i++)
	{
		if (!TupleDescAttr(desc, i)->attisdropped)
			fields = lappend(fields, TupleDescAttr(desc, i));
	}
	return fields;
}

/* Is this the column _converge? */
static bool
is_state(Form_pg_attribute field)
{
	return strcmp(NameStr(field->attname), CVG_STATE_COLUMN) == 0;
}

/* Does a type have the field _converge, at any depth of domains, arrays and composite types? */
static bool
contains_state(Oid type)
{
	type = getBaseType(type);
	if (OidIsValid(get_element_type(type)))
		return contains_state(get_element_type(type));
	foreach_ptr(FormData_pg_attribute, field, fields_of(type))
	{
		if (is_state(field) || contains_state(field->atttypid))
			return true;
	}
	return false;
}

/* Return the fields (char *, or NULL) of a composite literal, or NIL if it is malformed. */
static List *
split_record(const char *p)
{
	List	   *values = NIL;

	if (*p != '(')
		return NIL;
	do
	{
		const char *start = ++p;
		StringInfoData value;

		initStringInfo(&value);
		for (bool quoted = false; *p != '\0' && (quoted || (*p != ',' && *p != ')')); p++)
		{
			if ((*p == '\\' && p[1] != '\0') || (quoted && *p == '"' && p[1] == '"'))
				appendStringInfoChar(&value, *++p);
			else if (*p == '"')
				quoted = !quoted;
			else
				appendStringInfoChar(&value, *p);
		}
		values = lappend(values, p > start ? value.data : NULL);
	} while (*p == ',');
	return strcmp(p, ")") == 0 ? values : NIL;
}

/* Do padded() for a composite type.  A literal that does not fit is returned as it is. */
static char *
padded_record(Oid type, char *literal)
{
	List	   *fields = fields_of(type);
	List	   *values = split_record(literal);
	StringInfoData out;

	for (int i = 0; values != NIL && i < list_length(fields); i++)
	{
		if (is_state(list_nth(fields, i)) && list_length(values) == list_length(fields) - 1)
			values = list_insert_nth(values, i, NULL);
	}
	if (list_length(values) != list_length(fields))
		return literal;
	initStringInfo(&out);
	for (int i = 0; i < list_length(fields); i++)
	{
		Form_pg_attribute field = list_nth(fields, i);
		const char *value = padded(field->atttypid, list_nth(values, i));

		appendStringInfoChar(&out, i == 0 ? '(' : ',');
		if (value == NULL)
			continue;
		appendStringInfoChar(&out, '"');
		for (; *value != '\0'; value++)
		{
			if (*value == '"' || *value == '\\')
				appendStringInfoChar(&out, '\\');
			appendStringInfoChar(&out, *value);
		}
		appendStringInfoChar(&out, '"');
	}
	appendStringInfoChar(&out, ')');
	return out.data;
}

/* Do padded() for an array with elements of this type. */
static char *
padded_array(Oid type, char *literal)
{
	ArrayType  *array = DatumGetArrayTypeP(OidInputFunctionCall(F_ARRAY_IN, literal, TEXTOID, -1));
	Datum	   *items;
	bool	   *nulls;
	int			n;

	deconstruct_array(array, TEXTOID, -1, false, TYPALIGN_INT, &items, &nulls, &n);
	for (int i = 0; i < n; i++)
	{
		if (!nulls[i])
			items[i] = CStringGetTextDatum(padded(type, TextDatumGetCString(items[i])));
	}
	array = construct_md_array(items, nulls, ARR_NDIM(array), ARR_DIMS(array), ARR_LBOUND(array),
							   TEXTOID, -1, false, TYPALIGN_INT);
	return OidOutputFunctionCall(F_ARRAY_OUT, PointerGetDatum(array));
}

/* Return a literal, which may be NULL, with a null for each field _converge that it lacks. */
static char *
padded(Oid type, char *value)
{
	if (value == NULL || !contains_state(type))
		return value;
	type = getBaseType(type);
	return OidIsValid(get_element_type(type)) ? padded_array(get_element_type(type), value) :
		padded_record(type, value);
}

/* Return the plan that inserts a row of these columns (Form_pg_attribute).  Needs SPI. */
static SPIPlanPtr
prepare_insert(Oid relid, List *columns)
{
	Oid		   *types = palloc_array(Oid, list_length(columns));
	const char *names = "";
	const char *values = "";
	int			n = 0;

	foreach_ptr(FormData_pg_attribute, column, columns)
	{
		const char *comma = names[0] != '\0' ? ", " : "";

		types[n++] = column->atttypid;
		if (is_state(column))
			continue;
		names = psprintf("%s%s%s", names, comma, quote_identifier(NameStr(column->attname)));
		values = psprintf("%s%s$%d", values, comma, n);
	}
	return SPI_prepare(psprintf("INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)",
								cvg_qualified_name(relid), names, values), n, types);
}

/* Run that plan for the n fields of a line of COPY. */
static void
insert_row(SPIPlanPtr plan, List *columns, char **fields, int n)
{
	Datum	   *values = palloc_array(Datum, n);
	char	   *nulls = palloc(n);

	if (n != list_length(columns))
		ereport(ERROR,
				(errcode(ERRCODE_BAD_COPY_FILE_FORMAT),
				 errmsg("row field count is %d, expected %d", n, list_length(columns))));
	for (int i = 0; i < n; i++)
	{
		Form_pg_attribute column = list_nth(columns, i);
		Oid			input;
		Oid			param;

		getTypeInputInfo(column->atttypid, &input, &param);
		values[i] = OidInputFunctionCall(input, padded(column->atttypid, fields[i]), param,
										 column->atttypmod);
		nulls[i] = fields[i] == NULL ? 'n' : ' ';
	}
	(void) SPI_execute_plan(plan, values, nulls, false, 0);
}

/*
 * Has a table a rule, trigger or foreign key, for which an INSERT of each row is no COPY?  A dump
 * creates them after the rows.
 */
static bool
tells_insert_from_copy(Relation rel)
{
	for (int i = 0; rel->trigdesc != NULL && i < rel->trigdesc->numtriggers; i++)
	{
		if (get_func_namespace(rel->trigdesc->triggers[i].tgfoid) !=
			get_namespace_oid(CVG_SCHEMA, false))
			return true;
	}
	return rel->rd_rules != NULL;
}

bool
cvg_dump_loads_row_types(CvgUtility *u)
{
	CopyStmt   *stmt = (CopyStmt *) u->statement->utilityStmt;
	Oid			relid = cvg_dump_copy_target((Node *) stmt);
	List	   *columns = NIL;
	bool		is_needed = false;
	Relation	rel;
	CopyFromState copy;
	SPIPlanPtr	plan;
	MemoryContext scratch;
	char	  **fields;
	int			nfields;
	uint64		rows = 0;

	if (!OidIsValid(relid) || stmt->attlist == NIL || stmt->whereClause != NULL)
		return false;
	foreach_ptr(FormData_pg_attribute, column, fields_of(get_rel_type_id(relid)))
		is_needed |= contains_state(column->atttypid);
	if (!is_needed || pg_class_aclcheck(relid, GetUserId(), ACL_INSERT) != ACLCHECK_OK)
		return false;
	rel = table_open(relid, RowExclusiveLock);

	if (tells_insert_from_copy(rel))
	{
		table_close(rel, NoLock);
		return false;
	}
	foreach_int(attnum, CopyGetAttnums(RelationGetDescr(rel), rel, stmt->attlist))
		columns = lappend(columns, TupleDescAttr(RelationGetDescr(rel), attnum - 1));
	SPI_connect();
	plan = prepare_insert(relid, columns);
	scratch = AllocSetContextCreate(CurrentMemoryContext, "dumped row", ALLOCSET_DEFAULT_SIZES);
	copy = BeginCopyFrom(NULL, rel, NULL, NULL, false, NULL, stmt->attlist, NIL);
	for (; NextCopyFromRawFields(copy, &fields, &nfields); rows++)
	{
		MemoryContext caller = MemoryContextSwitchTo(scratch);

		CHECK_FOR_INTERRUPTS();
		insert_row(plan, columns, fields, nfields);
		MemoryContextSwitchTo(caller);
		MemoryContextReset(scratch);
	}
	EndCopyFrom(copy);
	SPI_finish();
	table_close(rel, NoLock);
	if (u->completion != NULL)
		SetQueryCompletion(u->completion, CMDTAG_COPY, rows);
	return true;
}
