/*-------------------------------------------------------------------------
 *
 * plan_remarks.c
 *	  What a preview of converge.set_schema_access() says of a table besides its place.
 *
 * These are signs that the rules may have misjudged the table.  None of them changes the plan.
 * Rows are read as the caller, and the tables of other roles are passed over.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/group/plan_remarks.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "schema/ddl/access_plan.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"

/* How many parents are followed to find the owner of a row. */
#define MAX_DEPTH	6

/* A table that gets an access from the plan. */
typedef struct Entry
{
	Oid			relid;
	const CvgPlanned *planned;
} Entry;

/* Return the plan that gives a table its access, or NULL if it keeps the one that it has. */
static const CvgPlanned *
plan_of(HTAB *tables, Oid relid)
{
	Entry	   *entry = hash_search(tables, &relid, HASH_FIND, NULL);

	return entry != NULL ? entry->planned : NULL;
}

/* Append a remark to the reason of a table. */
static void
remark(CvgPlanned *table, const char *text)
{
	table->reason = psprintf("%s; %s", table->reason, text);
}

static char *parent_owner(HTAB *tables, const CvgReference *key, int depth);

/*
 * Return an expression for the value of the shop that will own the row "r<depth>" of a table.  NULL
 * if branches will not read the table by their values, or if that cannot be worked out.
 */
static char *
owner_of(HTAB *tables, Oid relid, int depth)
{
	const CvgPlanned *planned = plan_of(tables, relid);
	CvgAccess	access = cvg_table_access(relid);
	char	   *owner = NULL;

	if (depth > MAX_DEPTH || !cvg_class_ownercheck(relid, GetUserId()))
		return NULL;
	if (planned == NULL)
		return access.read != CVG_REACH_OWN ? NULL :
			psprintf(access.is_label ? "(r%d.%s::text[])[1]" : "r%d.%s::text", depth,
					 quote_identifier(get_attname(relid, access.split_column, false)));
	if (planned->place == CVG_PLACE_COLUMN)
		return psprintf("r%d.%s::text", depth, quote_identifier(planned->source));
	foreach_ptr(CvgReference, key, planned->sources)
	{
		char	   *next = parent_owner(tables, key, depth);

		if (next != NULL)
			owner = owner != NULL ? psprintf("coalesce(%s, %s)", owner, next) : next;
		if (next != NULL && key->is_required)
			break;
	}
	return owner;
}

/* Return the condition by which a key joins the row "r<depth>" to its parent, the next one. */
static char *
join_condition(const CvgReference *key, int depth)
{
	char	   *condition = NULL;

	for (int i = 0; i < list_length(key->columns); i++)
		condition = psprintf("%s%sr%d.%s = r%d.%s", i > 0 ? condition : "", i > 0 ? " AND " : "",
							 depth + 1, quote_identifier(list_nth(key->parent_columns, i)),
							 depth, quote_identifier(list_nth(key->columns, i)));
	return condition;
}

/* Like owner_of(), for the parent of the row "r<depth>". */
static char *
parent_owner(HTAB *tables, const CvgReference *key, int depth)
{
	char	   *owner = key->is_partial ? NULL : owner_of(tables, key->parent, depth + 1);

	return owner == NULL ? NULL :
		psprintf("(SELECT %s FROM %s r%d WHERE %s)", owner, cvg_own_rows(key->parent), depth + 1,
				 join_condition(key, depth));
}

/* Count the rows of a split table whose parent will be another shop's. */
static void
count_crossing(HTAB *tables, CvgPlanned *table)
{
	char	   *owner = owner_of(tables, table->relid, 0);

	foreach_ptr(CvgReference, key, owner != NULL ? table->keys : NIL)
	{
		char	   *parents = parent_owner(tables, key, 0);

		if (parents == NULL ||
			(list_length(table->sources) == 1 && linitial(table->sources) == key))
			continue;
		(void) cvg_sql(psprintf("SELECT count(*) FROM %s r0 WHERE %s COLLATE \"C\" <> %s",
								cvg_own_rows(table->relid), owner, parents), "");
		if (cvg_sql_int64(0, 1) > 0)
			remark(table,
				   psprintf(INT64_FORMAT " of its rows would refer to another shop's row of %s",
							cvg_sql_int64(0, 1), cvg_qualified_name(key->parent)));
		SPI_freetuptable(SPI_tuptable);
	}
}

/* Name a table that branches write, and that this one hangs on. */
static void
find_written_parent(HTAB *tables, CvgPlanned *table)
{
	foreach_ptr(CvgReference, key, table->keys)
	{
		if (plan_of(tables, key->parent) != NULL || !cvg_branches_write(key->parent))
			continue;
		remark(table, psprintf("it refers to %s, which branches write, so they may need to write "
							   "it too", cvg_qualified_name(key->parent)));
		return;
	}
}

/* Add the remarks that a query about a table ($1) returns. */
static void
remark_by_query(CvgPlanned *table, const char *query)
{
	uint64		n = cvg_indexed_sql(query, "o", table->relid);

	for (uint64 i = 0; i < n; i++)
		remark(table, cvg_sql_text(i, 1));
	SPI_freetuptable(SPI_tuptable);
}

/* Add all remarks about a table. */
static void
examine(HTAB *tables, CvgPlanned *table)
{
	if (table->place == CVG_PLACE_OTHERS)
		find_written_parent(tables, table);
	if (table->source != NULL)
		count_crossing(tables, table);
	if (table->read != NULL && strcmp(table->read, "none") != 0)
		remark_by_query(table, "SELECT format('branches will read its column \"%s\"', attname)"
						" FROM pg_attribute WHERE attrelid = $1 AND NOT attisdropped AND attname"
						"   ~* 'passw(or)?d|passphrase|secret|token|(api|private)_?key'"
						" ORDER BY attnum");
	if (table->has_label && !cvg_table_access(table->relid).is_label)
		remark_by_query(table, "SELECT format('%s will copy the new column \"_branch\"', object)"
						" FROM converge.table_risks($1) WHERE object !~ '^view' ORDER BY 1");
}

void
cvg_add_remarks(List *plan)
{
	MemoryContext caller = CurrentMemoryContext;
	HTAB	   *tables = CVG_HASH_CREATE("pg_converge remarks", Oid, Entry, caller);
	int			nest = 0;

	foreach_ptr(CvgPlanned, table, plan)
	{
		if (table->read != NULL)
			((Entry *) hash_search(tables, &table->relid, HASH_ENTER, NULL))->planned = table;
	}
	cvg_pin_path(&nest);
	foreach_ptr(CvgPlanned, table, plan)
	{
		SPI_connect();
		examine(tables, table);
		table->reason = MemoryContextStrdup(caller, table->reason);
		SPI_finish();
	}
	cvg_codec_leave(nest);
}
