/*-------------------------------------------------------------------------
 *
 * free_values.c
 *	  Finding values with which a row can come back beside the rows that are in its way.
 *
 * These are only suggestions, for the command of a choice: a key that the table generates anew, the
 * next number, or the text with "-2" after it.  We never make up a reference.
 *
 * If the number comes from a row that counts up, that row has to be raised past it, or the
 * application would draw it again and fail.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/free_values.h"
#include "api/mend/row_sql.h"
#include "catalog/pg_type.h"
#include "node/catalog/sql.h"
#include "parser/parse_coerce.h"
#include "storage/table/column_roles.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

#define MAX_SUFFIX	20

/* The work on one row. */
typedef struct Attempt
{
	CvgValueSearch *search;
	const char *key;			/* JSON */
	const CvgRowTexts *row;
	CvgRowTexts *changed;
	Bitmapset  *columns;		/* in which "changed" differs */
	Bitmapset  *texts;			/* those of them that get a suffix */
	StringInfoData updates;
} Attempt;

/* Is the changed row's value in an index still free?  If so, it is not for later rows. */
static bool
take_value(Attempt *a, const CvgUniqueIndex *index)
{
	char	   *value = "";
	MemoryContext old;

	for (int i = -1; (i = bms_next_member(index->columns, i)) >= 0;)
		value = psprintf("%s %d %s", value, i, cvg_constant(a->changed, i));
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
	SOURCE_CONDITION,
	SOURCE_MARGIN
};

/*
 * The rows from which a number was drawn.  Apply has usually seen a transaction write the same
 * number to both rows, so such a source holds the last number.  If not, as in a resync, they are
 * those that got about as far, and whose key is among the values of the row.  These may hold the
 * next number instead, so they are raised by one more.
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

/* Return the rows of sources_query for a column.  "highest" is the largest number in its group. */
static List *
number_sources(const Attempt *a, const CvgBlocker *blocker, AttrNumber attnum, int64 highest)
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
ask_number(const char *query)
{
	return cvg_sql(query, "") > 0 ? cvg_sql_int64(0, 1) : 0;
}

/*
 * Give the row the next number in a column, and raise the rows that it is drawn from.  False if the
 * column is no integer, or if "needs_source" is set and no such row is known.
 */
static bool
take_next_number(Attempt *a, const CvgBlocker *blocker, AttrNumber attnum, bool needs_source)
{
	List	   *sources;
	int64		number;

	if (!cvg_type_is_integer(get_atttype(a->row->relid, attnum)))
		return false;
	number = ask_number(psprintf("SELECT (SELECT pg_catalog.max(%s) FROM %s WHERE %s)::bigint"
								 " FROM %s q",
								 cvg_column_name(a->row->relid, attnum),
								 cvg_own_rows(a->row->relid),
								 cvg_same_value(blocker->index, attnum), cvg_row_constant(a->row)));
	sources = number_sources(a, blocker, attnum, number);
	if ((sources == NIL && needs_source) || number > PG_INT64_MAX / 2)
		return false;
	foreach_ptr(CvgTextRow, source, sources)
	{
		int64		drawn = ask_number(psprintf("SELECT %s::bigint FROM %s WHERE %s",
												source[SOURCE_COLUMN], source[SOURCE_TABLE],
												source[SOURCE_CONDITION]));

		number = Max(number, drawn);
	}
	do
		a->changed->values[attnum] = psprintf(INT64_FORMAT, ++number);
	while (!take_value(a, blocker->index));
	foreach_ptr(CvgTextRow, source, sources)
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

/*
 * Arrange for a column to get another value; false if we would not know which.  With "only_known",
 * that must be a generated key, or a number whose source is known.
 */
static bool
change_column(Attempt *a, const CvgBlocker *blocker, AttrNumber attnum, bool only_known)
{
	if (attnum <= 0 || a->row->values[attnum] == NULL)
		return false;
	if (only_known && is_generated_key(a->row->relid, blocker->index, attnum))
		a->changed->values[attnum] = NULL;
	else if (cvg_column_role(a->search->relation, attnum) == CVG_ROLE_REFERENCE)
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
 * Change one column of a blocker's index.  The last ones come first, since the others group them.
 */
static bool
get_past(Attempt *a, const CvgBlocker *blocker)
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

/* Would the changed row be accepted?  Values that do not fit their columns raise an error. */
static bool
is_accepted(const Attempt *a)
{
	Oid			relid = a->row->relid;
	Bitmapset  *given = NULL;
	char	   *checks = cvg_trusted_text("SELECT string_agg(format(' AND (%s) IS NOT FALSE',"
										  "   pg_get_expr(conbin, conrelid)), '') "
										  "FROM pg_constraint WHERE conrelid = $1 "
										  "AND contype = 'c'", "o", relid);

	for (int i = -1; (i = bms_next_member(a->columns, i)) >= 0;)
		given = a->changed->values[i] != NULL ? bms_add_member(given, i) : given;
	for (int i = -1; (i = bms_next_member(given, i)) >= 0;)
		(void) cvg_sql(psprintf("SELECT * FROM pg_catalog.jsonb_to_record($1::pg_catalog.jsonb)"
								" r (%s %s)", cvg_column_name(relid, i),
								cvg_trusted_text("SELECT format_type(atttypid, atttypmod)"
												 " FROM pg_attribute WHERE attrelid = $1"
												 " AND attnum = $2", "oi", relid, i)),
					   "s", cvg_json_text(cvg_row_jsonb(a->changed, given)));
	return cvg_blockers(a->changed, a->search->indexes) == NIL &&
		cvg_sql(psprintf("SELECT FROM %s q WHERE true%s", cvg_row_constant(a->changed),
						 checks != NULL ? checks : ""), "") == 1;
}

/*
 * Find a suffix with which the row is accepted.  All texts get the same one, since one is often the
 * other in lower case.
 */
static bool
find_suffix(Attempt *a, List *blockers)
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
				take_value(a, blocker->index);
		if (is_free && is_accepted(a))
			return true;
	}
	return false;
}

bool
cvg_free_values(CvgValueSearch *search, const CvgRowTexts *row, const char *key, List *blockers,
				CvgFreeValues *result)
{
	Attempt		a = {search, key, row, cvg_texts_copy(row)};
	int			column;

	Assert(blockers != NIL);
	initStringInfo(&a.updates);
	foreach_ptr(CvgBlocker, blocker, blockers)
	{
		if (!get_past(&a, blocker))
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
