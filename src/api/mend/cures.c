/*-------------------------------------------------------------------------
 *
 * cures.c
 *	  The calls of unite() and restore() that check() prints.
 *
 * None of them may destroy anything.  So unite() is proposed only if the rows look like one thing,
 * and so do all twins among the rows that refer to them.  Otherwise we look for a value under which
 * restore() can keep both: the next number, or the text with "-2" after it.  We never make up a
 * reference, or a number that means something, like a year; such rows get no command.
 *
 * If the number comes from a row that counts up, that row has to be raised past it, or the
 * application would draw it again and fail.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/alike.h"
#include "api/mend/propose.h"
#include "api/mend/references.h"
#include "api/mend/row_sql.h"
#include "catalog/pg_type.h"
#include "core/row/rowstate.h"
#include "node/catalog/sql.h"
#include "parser/parse_coerce.h"
#include "storage/quarantine/discard.h"
#include "storage/table/column_roles.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"

/* One finding examines so many rows, and has commands for fewer.  The next check() goes on. */
#define MAX_EXAMINED		50
#define MAX_CURED			10

/* Larger numbers are dates or ids from elsewhere. */
#define MAX_RUNNING_NUMBER	10000000

#define MAX_SUFFIX			20

/* The work on one table. */
typedef struct Curing
{
	MemoryContext mcxt;			/* of "taken" */
	List	   *indexes;
	List	   *taken;			/* texts that stand for the values of earlier commands */
	int			ncured;

	/* the row that is being examined */
	const char *key;			/* JSON */
	CvgRowTexts *row;
	TimestampTz written;
	bool		is_replaced;
	CvgRowTexts *changed;
	Bitmapset  *columns;		/* in which "changed" differs */
	Bitmapset  *texts;			/* those of them that get a suffix */
} Curing;

static char *
json_text(Datum json)
{
	return DatumGetCString(DirectFunctionCall1(jsonb_out, json));
}

/* Is a value free for this row?  If so, it is not for later ones. */
static bool
take_value(Curing *c, const CvgUniqueIndex *index)
{
	char	   *value = "";
	MemoryContext old;

	for (int i = -1; (i = bms_next_member(index->columns, i)) >= 0;)
		value = psprintf("%s %d %s", value, i, cvg_constant(c->changed, i));
	if (list_member(c->taken, makeString(value)))
		return false;
	old = MemoryContextSwitchTo(c->mcxt);
	c->taken = lappend(c->taken, makeString(pstrdup(value)));
	MemoryContextSwitchTo(old);
	return true;
}

/* ----------------------------------------------------------------
 *		Numbers
 * ----------------------------------------------------------------
 */

/*
 * The rows from which a number was drawn: table, column, condition, and whether it holds the next
 * number instead of the last.  Apply has usually seen which they are.  If not, as in a resync,
 * they are those that got about as far, and whose key is among the values of the row.
 */
static const char sources_query[] =
"WITH fit AS (SELECT s.*, s.numbered_relid = $1 AND a -> 'keys' @> jsonb_build_array(numbered_key)"
"     AS is_seen, s.numbered_relid IN (0, $1) AND s.relid <> $1"
"     AND s.highest BETWEEN (a -> 'number')::numeric AND (a -> 'highest')::numeric + 1"
"     AND (a -> 'group' = '{}' OR EXISTS (SELECT FROM jsonb_each(a -> 'group') g"
"       JOIN jsonb_each(s.key) k USING (value))) AS is_likely"
"   FROM converge.number_sources s, CAST($2 AS jsonb) a)"
" SELECT DISTINCT relid::regclass, quote_ident(column_name), condition,"
"   (column_name ~* 'next' OR relid::regclass::text ~* 'next')::int4 FROM fit"
" WHERE is_seen OR is_likely AND NOT EXISTS (SELECT FROM fit WHERE is_seen) ORDER BY 1, 2, 3";

static List *
number_sources(const Curing *c, const CvgBlocker *blocker, AttrNumber attnum, int64 highest)
{
	Bitmapset  *group = bms_del_member(bms_copy(blocker->index->columns), attnum);
	Datum		other = cvg_row_jsonb(blocker->row, cvg_identifying_columns(c->row->relid));

	return cvg_catalog_rows(sources_query, c->row->relid,
							psprintf("{\"keys\": [%s, %s], \"group\": %s, \"number\": %s,"
									 " \"highest\": " INT64_FORMAT "}", c->key, json_text(other),
									 bms_is_empty(group) ? "{}" :
									 json_text(cvg_row_jsonb(c->row, group)),
									 c->row->values[attnum], highest));
}

static int64
ask_number(const char *query)
{
	return cvg_sql(query, "") > 0 ? cvg_sql_int64(0, 1) : 0;
}

/* Give the row the next number in this column, if it is one that is counted up. */
static bool
take_next_number(Curing *c, Relation relation, const CvgBlocker *blocker, AttrNumber attnum,
				 StringInfo commands)
{
	CvgColumnRole role = cvg_column_role(relation, attnum);
	List	   *sources;
	int64		number;

	if (role == CVG_ROLE_REFERENCE || c->row->values[attnum] == NULL ||
		!cvg_type_is_integer(get_atttype(c->row->relid, attnum)))
		return false;
	number = ask_number(psprintf("SELECT (SELECT pg_catalog.max(%s) FROM %s WHERE %s)::bigint"
								 " FROM %s q",
								 cvg_column_name(c->row->relid, attnum),
								 cvg_own_rows(c->row->relid),
								 cvg_same_value(blocker->index, attnum), cvg_row_constant(c->row)));
	sources = number_sources(c, blocker, attnum, number);
	if (sources == NIL && (role != CVG_ROLE_RUNNING_NUMBER || number >= MAX_RUNNING_NUMBER))
		return false;
	foreach_ptr(CvgTextRow, source, sources)
	{
		int64		drawn = ask_number(psprintf("SELECT (%s - %s)::bigint FROM %s WHERE %s",
												source[1], source[3], source[0], source[2]));

		number = Max(number, drawn);
	}
	do
		c->changed->values[attnum] = psprintf(INT64_FORMAT, ++number);
	while (!take_value(c, blocker->index));
	foreach_ptr(CvgTextRow, source, sources)
	{
		int64		value = number + pg_strtoint32(source[3]);

		cvg_add_command(commands,
						psprintf("UPDATE %s SET %s = " INT64_FORMAT " WHERE %s AND %s < "
								 INT64_FORMAT, source[0], source[1], value, source[2], source[1],
								 value));
	}
	return true;
}

/* ----------------------------------------------------------------
 *		Other values
 * ----------------------------------------------------------------
 */

/* Is it the whole key, and does the table generate it? */
static bool
is_drawn(Relation relation, const CvgUniqueIndex *index, AttrNumber attnum)
{
	return index->nterms == 1 &&
		cvg_catalog_rows("SELECT FROM converge.judged_columns WHERE relid = $1"
						 " AND attnum = $2::int4 AND in_key AND attnotnull"
						 " AND (attidentity <> '' OR value_default ~ '^nextval[(]')",
						 RelationGetRelid(relation), psprintf("%d", attnum)) != NIL;
}

static bool
takes_suffix(const Curing *c, Relation relation, AttrNumber attnum)
{
	return !c->is_replaced && c->row->values[attnum] != NULL &&
		TypeCategory(getBaseType(get_atttype(c->row->relid, attnum))) == TYPCATEGORY_STRING &&
		cvg_column_role(relation, attnum) != CVG_ROLE_REFERENCE;
}

/*
 * Give the row a number or a default that gets it past a blocker, if its index has such a column.
 */
static bool
choose_number(Curing *c, Relation relation, const CvgBlocker *blocker, StringInfo commands)
{
	for (int i = blocker->index->nterms - 1; i >= 0; i--)
	{
		AttrNumber	attnum = blocker->index->attnums[i];

		if (attnum <= 0 || !c->row->known[attnum])
			continue;
		if (bms_is_member(attnum, c->columns))
			return true;
		if (c->is_replaced && is_drawn(relation, blocker->index, attnum))
			c->changed->values[attnum] = NULL;
		else if (!take_next_number(c, relation, blocker, attnum, commands))
			continue;
		c->columns = bms_add_member(c->columns, attnum);
		return true;
	}
	return false;
}

static bool
choose_text(Curing *c, Relation relation, const CvgBlocker *blocker)
{
	for (int i = blocker->index->nterms - 1; i >= 0; i--)
	{
		AttrNumber	attnum = blocker->index->attnums[i];

		if (attnum > 0 && takes_suffix(c, relation, attnum))
		{
			c->columns = bms_add_member(c->columns, attnum);
			c->texts = bms_add_member(c->texts, attnum);
			return true;
		}
	}
	return false;
}

/* Would the changed row be accepted?  Values that do not fit their columns raise an error. */
static bool
is_accepted(const Curing *c)
{
	Oid			relid = c->row->relid;
	Bitmapset  *given = NULL;
	char	   *checks = cvg_trusted_text("SELECT string_agg(format(' AND (%s) IS NOT FALSE',"
										  "   pg_get_expr(conbin, conrelid)), '') "
										  "FROM pg_constraint WHERE conrelid = $1 "
										  "AND contype = 'c'", "o", relid);

	for (int i = -1; (i = bms_next_member(c->columns, i)) >= 0;)
		given = c->changed->values[i] != NULL ? bms_add_member(given, i) : given;
	for (int i = -1; (i = bms_next_member(given, i)) >= 0;)
		(void) cvg_sql(psprintf("SELECT * FROM pg_catalog.jsonb_to_record($1::pg_catalog.jsonb)"
								" r (%s %s)", cvg_column_name(relid, i),
								cvg_trusted_text("SELECT format_type(atttypid, atttypmod)"
												 " FROM pg_attribute WHERE attrelid = $1"
												 " AND attnum = $2", "oi", relid, i)),
					   "s", json_text(cvg_row_jsonb(c->changed, given)));
	return cvg_blockers(c->changed, c->indexes) == NIL &&
		cvg_sql(psprintf("SELECT FROM %s q WHERE true%s", cvg_row_constant(c->changed),
						 checks != NULL ? checks : ""), "") == 1;
}

/* All texts get the same suffix, since one is often the other in lower case. */
static bool
find_suffix(Curing *c, List *blockers)
{
	if (c->texts == NULL)
		return is_accepted(c);
	for (int suffix = 2; suffix <= MAX_SUFFIX; suffix++)
	{
		bool		is_free = true;

		for (int i = -1; (i = bms_next_member(c->texts, i)) >= 0;)
			c->changed->values[i] = psprintf("%s-%d", c->row->values[i], suffix);
		foreach_ptr(CvgBlocker, blocker, blockers)
			is_free &= !bms_overlap(blocker->index->columns, c->texts) ||
				take_value(c, blocker->index);
		if (is_free && is_accepted(c))
			return true;
	}
	return false;
}

/* ----------------------------------------------------------------
 *		Choosing
 * ----------------------------------------------------------------
 */

/* Equal numbers do not make two rows one thing, unless they are references. */
static bool
can_unite(const Curing *c, Relation relation, List *blockers)
{
	CvgRowTexts *kept = cvg_sole_blocker(blockers);
	Bitmapset  *contested = NULL;

	foreach_ptr(CvgBlocker, blocker, blockers)
		contested = bms_add_members(contested, blocker->index->columns);
	for (int i = -1; (i = bms_next_member(contested, i)) >= 0;)
	{
		if (cvg_type_is_integer(get_atttype(c->row->relid, i)) &&
			cvg_column_role(relation, i) != CVG_ROLE_REFERENCE)
			return false;
	}
	return kept != NULL && !c->is_replaced && cvg_look_alike(c->row, kept, contested, c->written) &&
		cvg_redirect_loses_nothing(&(CvgRedirect) {c->row, kept});
}

/* A CvgProposeFn for the row of a Curing. */
static void
cure_row(Relation relation, void *arg, StringInfo commands)
{
	Curing	   *c = arg;
	char	   *table = quote_literal_cstr(cvg_qualified_name(c->row->relid));
	List	   *blockers = cvg_blockers(c->row, c->indexes);
	StringInfoData updates;

	if (blockers == NIL || (!c->is_replaced && cvg_is_superseded(c->row, blockers)))
		return;
	if (can_unite(c, relation, blockers))
	{
		cvg_add_command(commands, psprintf("SELECT converge.unite(%s, %s)", table,
										   quote_literal_cstr(c->key)));
		c->ncured++;
		return;
	}
	initStringInfo(&updates);
	c->changed = cvg_texts_copy(c->row);
	c->columns = c->texts = NULL;
	foreach_ptr(CvgBlocker, blocker, blockers)
	{
		if (!choose_number(c, relation, blocker, &updates) && !choose_text(c, relation, blocker))
			return;
	}
	if (!find_suffix(c, blockers))
		return;
	cvg_add_command(commands,
					psprintf("%s%sSELECT converge.restore(%s, %s, %s)", updates.data,
							 updates.len > 0 ? " " : "", table, quote_literal_cstr(c->key),
							 quote_literal_cstr(json_text(cvg_row_jsonb(c->changed, c->columns)))));
	c->ncured++;
}

/* A CvgProposeFn. */
static void
cure_quarantined(Relation relation, void *arg, StringInfo commands)
{
	Curing		c = {CurrentMemoryContext, cvg_unique_indexes(RelationGetRelid(relation))};

	foreach_ptr(CvgQuarantinedRow, row, cvg_quarantined_rows(relation, (Datum) 0, MAX_EXAMINED))
	{
		c.key = json_text(row->key);
		c.row = cvg_quarantined_texts(row);
		c.written = cvg_rowstate_born_at(row->shelved.state);
		if (c.ncured < MAX_CURED)
			cvg_try_proposal(relation, cure_row, &c, commands);
	}
}

/* A CvgProposeFn.  Two records of a migration are one thing, whatever they say. */
static void
cure_replaced(Relation relation, void *arg, StringInfo commands)
{
	Oid			relid = RelationGetRelid(relation);
	Curing		c = {CurrentMemoryContext, cvg_unique_indexes(relid), .is_replaced = true};

	if (cvg_is_migration_table(relid))
		return;
	foreach_ptr(CvgTextRow, row,
				cvg_catalog_rows("SELECT key, texts FROM converge.lost_rows WHERE relid = $1"
								 " AND kind = 'replaced' AND key IS NOT NULL AND NOT acknowledged"
								 " ORDER BY id LIMIT " CppAsString2(MAX_EXAMINED), relid, NULL))
	{
		c.key = row[0];
		c.row = cvg_texts_from_array(relid, OidInputFunctionCall(F_ARRAY_IN, row[1], TEXTOID, -1));
		if (c.ncured < MAX_CURED)
			cvg_try_proposal(relation, cure_row, &c, commands);
	}
}

CVG_FUNCTION(quarantine_commands)
{
	return cvg_propose(fcinfo, cure_quarantined, NULL);
}

CVG_FUNCTION(restore_commands)
{
	return cvg_propose(fcinfo, cure_replaced, NULL);
}
