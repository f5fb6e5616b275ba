/*-------------------------------------------------------------------------
 *
 * loose_references.c
 *	  Looking for loose references: columns that may refer to a table without a foreign key.
 *
 * Many applications declare no foreign keys, and converge.unite() and converge.restore(), which
 * merge a duplicate row into another or insert it again with another key, update such references
 * only if the caller lists their columns.  row_choices.c calls this search to suggest the list.
 *
 * A *candidate* is a column whose type could hold the key.  If it contains a row's key, it may
 * refer to that row, or have the same number by chance.  We cannot tell which, so the result is
 * only shown to the user, and the columns whose names suggest a reference are listed separately.
 *
 * The views judged_tables and judged_columns describe the tables that are or could be replicated.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/loose_references.h"
#include "api/mend/named_keys.h"
#include "api/mend/row_sql.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/loss/orphan_keys.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

/* Columns of candidates_query. */
enum
{
	CANDIDATE_RELID,
	CANDIDATE_ATTNUM,
	CANDIDATE_NAME,
	CANDIDATE_IS_NAMED_ALIKE,
	CANDIDATE_IS_TEXT			/* a text column, while the key is not text */
};

/*
 * Selects the columns that could hold the values of column $2 of table $1, and that have neither a
 * foreign key nor a sequence.  Names are alike as in path.pathid and file.pathid, or as in
 * "repository" and repo_id, unless there is a table "repo".
 */
static const char candidates_query[] =
"WITH tables AS MATERIALIZED (SELECT lower(relname) AS name FROM converge_internal.judged_tables)"
" SELECT c.relid, c.attnum, format('%s.%I', c.table, c.name),"
"   lower(k.name) <> 'id' AND right(lower(c.name), length(k.name)) = lower(k.name)"
"     OR length(stem) >= 3 AND (right(stem, length(singular)) = singular"
"       OR starts_with(word, rtrim(stem, 'y')) AND stem NOT IN (TABLE tables)),"
"   c.typcategory = 'S' AND k.typcategory <> 'S'"
" FROM converge_internal.judged_columns k, converge_internal.judged_columns c,"
"   regexp_replace(lower(c.name), '_?(uu)?id$', '') stem,"
"   substring(lower(k.relname), '[^_]*$') word, regexp_replace(word, '(.)s$', '\\1') singular"
" WHERE k.relid = $1 AND k.attnum = $2::int4 AND (c.relid, c.attnum) <> (k.relid, k.attnum)"
"   AND (c.base_type = k.base_type OR c.typcategory = 'S'"
"     OR ARRAY[c.base_type, k.base_type] <@ '{int2,int4,int8,numeric}')"
"   AND c.attidentity = '' AND COALESCE(c.value_default, '') !~ '^nextval[(]'"
"   AND NOT EXISTS (SELECT FROM pg_constraint f"
"     WHERE f.conrelid = c.relid AND f.contype = 'f' AND c.attnum = ANY (f.conkey))"
" ORDER BY c.table::text, c.attnum";

/* The search through the candidates of one table at a time. */
typedef struct TableSearch
{
	CvgForeignKey tables;		/* only child and parent are set */
	AttrNumber	key;			/* the key column of the parent */
	const char *keys;			/* the wanted keys, as an SQL array */
	TimestampTz since;			/* older rows are ignored */
	int64		pages_left;		/* for this and the later tables */
	List	   *candidates;		/* of CvgColumnText */
	bool		was_searched;
	bool		holds[MaxHeapAttributeNumber];	/* does each candidate contain a wanted key? */
} TableSearch;

/* Return the condition that a column of row "c" holds one of the keys. */
static char *
holds_key_sql(const TableSearch *search, const CvgColumnText *candidate)
{
	CvgKeyPair	pair = cvg_key_pair(&search->tables, pg_strtoint16(candidate[CANDIDATE_ATTNUM]),
									search->key);

	return psprintf("c.%s %s ANY (%s%s)", cvg_column_name(search->tables.child, pair.referring),
					pair.equals, search->keys, pair.as_text ? "::pg_catalog.text[]" : "");
}

/*
 * Find out which candidates of one table contain a wanted key; arg is the TableSearch.
 * was_searched stays false if the table is large or locked, or hides rows.
 */
static void
search_table(void *arg)
{
	TableSearch *search = arg;
	Oid			relid = search->tables.child;
	int64		pages = cvg_try_lock_count_pages(relid);
	const char *results = "true";
	const char *any = "false";

	if (pages < 0 || pages > Min(CVG_SMALL_PAGES, search->pages_left) || cvg_rows_are_hidden(relid))
		return;
	search->pages_left -= pages;
	foreach_ptr(CvgColumnText, candidate, pages > 0 ? search->candidates : NIL)
	{
		results = psprintf("%s, pg_catalog.bool_or(%s)", results, holds_key_sql(search, candidate));
		any = psprintf("%s OR %s", any, holds_key_sql(search, candidate));
	}
	if (pages > 0)
	{
		SPI_connect();

		/* only a replicated table records when each row was written */
		(void) cvg_sql(psprintf("SELECT %s FROM %s c WHERE (%s) AND %s", results,
								cvg_own_rows(relid), any,
								!cvg_registration_find(relid, NULL) ? "true" :
								"(converge.changed_at(converge.state(COALESCE(c.*)))"
								" OPERATOR(pg_catalog.>=) $1) IS NOT FALSE"), "t", search->since);
		for (int i = 0; i < list_length(search->candidates); i++)
			search->holds[i] = cvg_sql_bool(0, i + 2);
		SPI_finish();
	}
	search->was_searched = true;
}

/*
 * Search the candidates of one table, add those that may be references to *result, and empty the
 * list of candidates.
 */
static void
classify_candidates(TableSearch *search, CvgLooseReferences *result)
{
	Assert(search->candidates != NIL);
	memset(search->holds, false, sizeof(search->holds));
	search->was_searched = false;

	/* the rollback releases the table's lock; there could otherwise be thousands */
	cvg_rethrow_if_canceled(cvg_attempt_undone(search_table, search));
	result->is_complete &= search->was_searched;
	for (int i = 0; i < list_length(search->candidates); i++)
	{
		const CvgColumnText *candidate = list_nth(search->candidates, i);
		bool		may_hold = search->holds[i] ||
			(!search->was_searched && candidate[CANDIDATE_IS_TEXT][0] == 'f');

		if (may_hold && candidate[CANDIDATE_IS_NAMED_ALIKE][0] == 't')
			result->likely = lappend(result->likely, candidate[CANDIDATE_NAME]);
		else if (search->holds[i])
			result->possible = lappend(result->possible, candidate[CANDIDATE_NAME]);
	}
	search->candidates = NIL;
}

CvgLooseReferences
cvg_find_loose_references(Oid relid, List *rows, TimestampTz since)
{
	List	   *key = cvg_key_columns(relid);
	CvgLooseReferences result = {.is_complete = list_length(key) == 1};
	TableSearch	search = {{.parent = relid}, .since = since, .pages_left = CVG_ALL_PAGES};
	const char *keys = "";

	if (list_length(key) != 1 || rows == NIL)
		return result;
	search.key = (AttrNumber) linitial_int(key);
	foreach_ptr(CvgRowTexts, row, rows)
		keys = psprintf("%s%s%s", keys, keys[0] != '\0' ? ", " : "",
						cvg_value_constant(row, search.key));
	search.keys = psprintf("ARRAY[%s]", keys);
	foreach_ptr(CvgColumnText, candidate,
				cvg_catalog_rows(candidates_query, relid, psprintf("%d", search.key)))
	{
		if (search.candidates != NIL && search.tables.child != atooid(candidate[CANDIDATE_RELID]))
			classify_candidates(&search, &result);
		search.tables.child = atooid(candidate[CANDIDATE_RELID]);
		search.candidates = lappend(search.candidates, candidate);
	}
	if (search.candidates != NIL)
		classify_candidates(&search, &result);
	return result;
}
