/*-------------------------------------------------------------------------
 *
 * free_values.c
 *	  Suggesting unused values with which a quarantined or lost row can be inserted again.
 *
 * row_choices.c puts the values into the converge.restore() command that it offers; nothing is
 * written here.  For each unique index in which another row, the *blocker*, has the same value, one
 * column is changed.  It gets a key that the table generates, or the next number, or its text with
 * a suffix such as "-2".  We never make up a reference.
 *
 * The application may take the number from a *source*: a row of another table that it counts up,
 * such as the last invoice number of a customer.  That row has to be raised past the suggested
 * number, or the application would generate the number again and fail.
 *
 * A *lost* row is one that a conflict has replaced or deleted.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/free_values.h"
#include "api/mend/row_sql.h"
#include "catalog/pg_type.h"
#include "node/backend/json_fields.h"
#include "node/sql/sql.h"
#include "parser/parse_coerce.h"
#include "storage/loss/column_roles.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

#define MAX_SUFFIX	20

/* The search for the values of one row. */
typedef struct RowSearch
{
	CvgValueSearch *search;
	const char *key;			/* JSON */
	const CvgRowTexts *row;		/* as it was */
	CvgRowTexts *changed;		/* a copy with the suggested values */
	Bitmapset  *columns;		/* in which "changed" differs */
	Bitmapset  *texts;			/* those of them that get a suffix */
	StringInfoData updates;		/* UPDATEs that raise the sources */
} RowSearch;

/*
 * Reserve the changed row's value in an index, so that it is not suggested for a later row.
 * Returns false if it was suggested for an earlier row.
 */
static bool
reserve_value(RowSearch *a, const CvgUniqueIndex *index)
{
	char	   *value = "";
	MemoryContext old;

	for (int i = -1; (i = bms_next_member(index->columns, i)) >= 0;)
		value = psprintf("%s %d %s", value, i, cvg_value_constant(a->changed, i));
	if (list_member(a->search->taken, makeString(value)))
		return false;
	old = MemoryContextSwitchTo(a->search->mcxt);
	a->search->taken = lappend(a->search->taken, makeString(pstrdup(value)));
	MemoryContextSwitchTo(old);
	return true;
}

/* ----------------------------------------------------------------
 *		Numbers
 * ----------------------------------------------------------------
 */

/* Columns of sources_query. */
enum
{
	SOURCE_TABLE,
	SOURCE_COLUMN,
	SOURCE_CONDITION,			/* identifies the source row */
	SOURCE_MARGIN				/* 1 if the source may hold the next number, else 0 */
};

/*
 * Selects the sources of a number in table $1; $2 describes the row, as JSON.
 *
 * The code that applies other nodes' changes has usually seen a transaction write the same number
 * to both rows (is_seen), so such a source holds the last number that was used.  If it has not, as
 * when rows were copied from a peer without their transactions, we take the sources that have
 * counted about as far, and whose key is among the values of the row (is_likely).  These may hold
 * the next number instead, so they are raised by one more.
 */
static const char sources_query[] =
"WITH fit AS (SELECT s.*, s.numbered_relid = $1 AND a -> 'keys' @> jsonb_build_array(numbered_key)"
"     AS is_seen, s.numbered_relid IN (0, $1) AND s.relid <> $1"
"     AND s.highest BETWEEN (a -> 'number')::numeric AND (a -> 'highest')::numeric + 1"
"     AND (a -> 'group' = '{}' OR EXISTS (SELECT FROM jsonb_each(a -> 'group') g"
"       JOIN jsonb_each(s.key) k USING (value))) AS is_likely"
"   FROM converge_internal.number_sources s, CAST($2 AS jsonb) a)"
" SELECT relid::regclass, quote_ident(column_name), condition, min((numbered_relid <> $1)::int4)"
" FROM fit WHERE is_seen OR is_likely AND NOT EXISTS (SELECT FROM fit WHERE is_seen)"
" GROUP BY 1, 2, 3 ORDER BY 1, 2, 3";

/*
 * Return the rows of sources_query for a column of the blocker's index.  "highest" is the largest
 * number among the rows that agree in the other columns of the index.
 */
static List *
number_sources(const RowSearch *a, const CvgBlocker *blocker, AttrNumber attnum, int64 highest)
{
	Bitmapset  *group = bms_del_member(bms_copy(blocker->index->columns), attnum);
	Datum		other = cvg_row_jsonb(blocker->row, cvg_identifying_columns(a->row->relid));

	return cvg_catalog_rows(sources_query, a->row->relid,
							psprintf("{\"keys\": [%s, %s], \"group\": %s, \"number\": %s,"
									 " \"highest\": " INT64_FORMAT "}", a->key,
									 cvg_json_text(other), bms_is_empty(group) ? "{}" :
									 cvg_json_text(cvg_row_jsonb(a->row, group)),
									 a->row->values[attnum], highest));
}

/* Return the bigint that a query selects, or 0. */
static int64
select_number(const char *query)
{
	return cvg_sql(query, "") > 0 ? cvg_sql_int64(0, 1) : 0;
}

/*
 * Give the row the next unused number in a column, and add the UPDATEs that raise its sources.
 * Returns false if the column is not an integer, if the number is near overflow, or if
 * "needs_source" is set and no source is known.
 */
static bool
take_next_number(RowSearch *a, const CvgBlocker *blocker, AttrNumber attnum, bool needs_source)
{
	List	   *sources;
	int64		number;

	Assert(attnum > 0 && attnum <= a->row->natts);
	if (!cvg_type_is_integer(get_atttype(a->row->relid, attnum)))
		return false;
	number = select_number(
		psprintf("SELECT (SELECT pg_catalog.max(%s) FROM %s WHERE %s)::bigint"
				 " FROM %s q",
				 cvg_column_name(a->row->relid, attnum), cvg_own_rows(a->row->relid),
				 cvg_same_value_sql(blocker->index, attnum), cvg_row_constant(a->row)));
	sources = number_sources(a, blocker, attnum, number);
	if ((sources == NIL && needs_source) || number > PG_INT64_MAX / 2)
		return false;
	foreach_ptr(CvgColumnText, source, sources)
	{
		int64		last_used = select_number(psprintf("SELECT %s::bigint FROM %s WHERE %s",
													   source[SOURCE_COLUMN], source[SOURCE_TABLE],
													   source[SOURCE_CONDITION]));

		number = Max(number, last_used);
	}
	do
		a->changed->values[attnum] = psprintf(INT64_FORMAT, ++number);
	while (!reserve_value(a, blocker->index));
	foreach_ptr(CvgColumnText, source, sources)
	{
		int64		value = number + pg_strtoint32(source[SOURCE_MARGIN]);

		appendStringInfo(&a->updates, "UPDATE %s SET %s = " INT64_FORMAT " WHERE %s AND %s < "
						 INT64_FORMAT "; ", source[SOURCE_TABLE], source[SOURCE_COLUMN], value,
						 source[SOURCE_CONDITION], source[SOURCE_COLUMN], value);
	}
	return true;
}

/* ----------------------------------------------------------------
 *		Choosing a column
 * ----------------------------------------------------------------
 */

/* Is a column the table's whole key, and does the table generate it? */
static bool
is_generated_key(Oid relid, const CvgUniqueIndex *index, AttrNumber attnum)
{
	return index->nterms == 1 &&
		cvg_catalog_rows("SELECT FROM converge_internal.judged_columns WHERE relid = $1"
						 " AND attnum = $2::int4 AND in_key AND attnotnull"
						 " AND (attidentity <> '' OR value_default ~ '^nextval[(]')",
						 relid, psprintf("%d", attnum)) != NIL;
}

/* Is a column part of a foreign key, or named like one?  Then we suggest no other value. */
static bool
may_be_reference(Relation relation, AttrNumber attnum)
{
	return cvg_column_is_reference(relation, attnum) ||
		cvg_trusted_sql("SELECT WHERE $1 ~* '(^|_)(u|g|uu|gu)?id$' OR $1 ~ '[a-z](Id|ID|Uuid)$'",
						"s", get_attname(RelationGetRelid(relation), attnum, false)) > 0;
}

/*
 * Give a column another value, or mark it for a suffix.  Returns false if we cannot suggest a
 * value.  With "only_known", accept only a generated key, or a number whose source is known.
 */
static bool
change_column(RowSearch *a, const CvgBlocker *blocker, AttrNumber attnum, bool only_known)
{
	if (attnum <= 0 || a->row->values[attnum] == NULL)
		return false;

	/* a null makes converge.restore() use the column's default */
	if (only_known && is_generated_key(a->row->relid, blocker->index, attnum))
		a->changed->values[attnum] = NULL;
	else if (may_be_reference(a->search->relation, attnum))
		return false;
	else if (!only_known &&
			 TypeCategory(getBaseType(get_atttype(a->row->relid, attnum))) == TYPCATEGORY_STRING)
		a->texts = bms_add_member(a->texts, attnum);
	else if (!take_next_number(a, blocker, attnum, only_known))
		return false;
	a->columns = bms_add_member(a->columns, attnum);
	return true;
}

/*
 * Change one column of a blocker's index, unless one is changed already.  Returns false if none can
 * be changed.  The last columns are tried first, since the earlier ones usually group them, as in
 * (customer, invoice_number).
 */
static bool
avoid_blocker(RowSearch *a, const CvgBlocker *blocker)
{
	const CvgUniqueIndex *index = blocker->index;

	if (bms_overlap(index->columns, a->columns))
		return true;
	for (int i = index->nterms - 1; i >= 0; i--)
	{
		if (change_column(a, blocker, index->attnums[i], true))
			return true;
	}
	for (int i = index->nterms - 1; i >= 0; i--)
	{
		if (change_column(a, blocker, index->attnums[i], false))
			return true;
	}
	return false;
}

/*
 * Would the changed row pass the table's unique indexes and CHECK constraints?  A value that does
 * not fit its column raises an error.
 */
static bool
is_accepted(const RowSearch *a)
{
	Oid			relid = a->row->relid;
	Bitmapset  *given = NULL;
	char	   *checks = cvg_trusted_text("SELECT string_agg(format(' AND (%s) IS NOT FALSE',"
										  "   pg_get_expr(conbin, conrelid)), '') "
										  "FROM pg_constraint WHERE conrelid = $1 "
										  "AND contype = 'c'", "o", relid);

	for (int i = -1; (i = bms_next_member(a->columns, i)) >= 0;)
		given = a->changed->values[i] != NULL ? bms_add_member(given, i) : given;

	/* convert each new value to the full type of its column, only for the error */
	for (int i = -1; (i = bms_next_member(given, i)) >= 0;)
		(void) cvg_sql(psprintf("SELECT * FROM pg_catalog.jsonb_to_record($1::pg_catalog.jsonb)"
								" r (%s %s)", cvg_column_name(relid, i),
								cvg_trusted_text("SELECT format_type(atttypid, atttypmod)"
												 " FROM pg_attribute WHERE attrelid = $1"
												 " AND attnum = $2", "oi", relid, i)),
					   "s", cvg_json_text(cvg_row_jsonb(a->changed, given)));
	return cvg_find_blockers(a->changed, a->search->indexes) == NIL &&
		cvg_sql(psprintf("SELECT FROM %s q WHERE true%s", cvg_row_constant(a->changed),
						 checks != NULL ? checks : ""), "") == 1;
}

/*
 * Give the marked text columns the first suffix with which the row is accepted.  Returns false if
 * there is none; without such columns, returns whether the row is accepted as it is.  All texts get
 * the same suffix, since one is often the other in lower case.
 */
static bool
find_suffix(RowSearch *a, List *blockers)
{
	if (a->texts == NULL)
		return is_accepted(a);
	for (int suffix = 2; suffix <= MAX_SUFFIX; suffix++)
	{
		bool		is_free = true;

		for (int i = -1; (i = bms_next_member(a->texts, i)) >= 0;)
			a->changed->values[i] = psprintf("%s-%d", a->row->values[i], suffix);
		foreach_ptr(CvgBlocker, blocker, blockers)
			is_free &= !bms_overlap(blocker->index->columns, a->texts) ||
				reserve_value(a, blocker->index);
		if (is_free && is_accepted(a))
			return true;
	}
	return false;
}

bool
cvg_find_free_values(CvgValueSearch *search, const CvgRowTexts *row, const char *key,
					 List *blockers, CvgFreeValues *result)
{
	RowSearch	a = {search, key, row, cvg_texts_copy(row)};
	int			column;

	Assert(blockers != NIL);
	initStringInfo(&a.updates);
	foreach_ptr(CvgBlocker, blocker, blockers)
	{
		if (!avoid_blocker(&a, blocker))
			return false;
	}
	if (!find_suffix(&a, blockers))
		return false;
	*result = (CvgFreeValues) {
		cvg_json_text(cvg_row_jsonb(a.changed, a.columns)), a.updates.data,
		bms_overlap(a.columns, cvg_identifying_columns(row->relid)),
		bms_get_singleton_member(a.columns, &column) && a.changed->values[column] == NULL
	};
	return true;
}
