/*-------------------------------------------------------------------------
 *
 * tools.c
 *	  Keeping tools at work that do not expect our objects.
 *
 * pg_dump reads converge.states and converge.state_packs, which have the keys of all tables and are
 * not public.  Row security would not help, because pg_dump refuses a table that it applies to.  So
 * for a role without the privilege we redirect pg_dump's statements to a view for each of them.
 * Any role may query those views, so this gives nobody a right.
 *
 * Tools such as pg_partman copy all indexes of one table to another.  If the first has no key, they
 * include our index on its state column, which the other table may not have.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/internal_schema.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/sql.h"
#include "nodes/makefuncs.h"
#include "parser/analyze.h"
#include "steps.h"
#include "storage/table/states.h"
#include "tcop/tcopprot.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

#define NO_VIEWS	"restrict_nonsystem_relation_kind"

static char *
view_of(const char *table)
{
	return psprintf("readable_%s", table);
}

/* Is it a table of states that the user may not read?  The views come with release 0.5.0. */
static bool
needs_view(Oid relid)
{
	return cvg_extension_exists() && cvg_is_states_table(relid) &&
		pg_class_aclcheck(relid, GetUserId(), ACL_SELECT) != ACLCHECK_OK &&
		cvg_internal_view_exists(view_of(get_rel_name(relid)));
}

static bool
name_needs_view(const RangeVar *name)
{
	return name != NULL && name->schemaname != NULL && strcmp(name->schemaname, CVG_SCHEMA) == 0 &&
		needs_view(RangeVarGetRelid(name, NoLock, true));
}

/* A query for these columns (String) of the view of a table, or for all. */
static RawStmt *
select_from_view(const char *table, List *columns)
{
	const char *list = NULL;

	foreach_node(String, column, columns)
	{
		const char *name = quote_identifier(strVal(column));

		list = list != NULL ? psprintf("%s, %s", list, name) : name;
	}
	return linitial(pg_parse_query(psprintf("SELECT %s FROM %s.%s", list != NULL ? list : "*",
											cvg_internal_schema(), view_of(table))));
}

/* A copy of the statement that we may change; the original may be cached. */
static void *
own_statement(CvgUtility *u)
{
	u->statement = copyObject(u->statement);
	return u->statement->utilityStmt;
}

static void
redirect_copy(CvgUtility *u, CopyStmt *stmt)
{
	if (stmt->is_from || !name_needs_view(stmt->relation))
		return;
	stmt = own_statement(u);
	stmt->query = select_from_view(stmt->relation->relname, stmt->attlist)->stmt;
	stmt->relation = NULL;
	stmt->attlist = NIL;
}

/* For pg_dump --inserts. */
static void
redirect_cursor(CvgUtility *u, DeclareCursorStmt *stmt)
{
	List	   *tables = castNode(Query, stmt->query)->rtable;
	RawStmt    *query;

	if (strcmp(stmt->portalname, "_pg_dump_cursor") != 0 || list_length(tables) != 1 ||
		!needs_view(linitial_node(RangeTblEntry, tables)->relid))
		return;
	stmt = own_statement(u);
	query = select_from_view(get_rel_name(linitial_node(RangeTblEntry, tables)->relid), NIL);
	stmt->query = (Node *) parse_analyze_fixedparams(query, u->text, NULL, 0, NULL);
}

/* For pg_dump --jobs.  Locking a view locks its tables. */
static void
redirect_lock(CvgUtility *u, LockStmt *stmt)
{
	RangeVar   *name;

	if (stmt->mode != AccessShareLock || !name_needs_view(linitial(stmt->relations)))
		return;
	stmt = own_statement(u);
	name = linitial_node(RangeVar, stmt->relations);
	name->relname = view_of(name->relname);
}

/* Is it the index of a table without a key, for a table that lacks the state column? */
static bool
is_stray_birth_index(const IndexStmt *stmt)
{
	Node	   *expr = linitial_node(IndexElem, stmt->indexParams)->expr;
	ColumnRef  *column = makeNode(ColumnRef);
	Oid			relid;

	column->fields = list_make1(makeString(CVG_STATE_COLUMN));
	if (list_length(stmt->indexParams) != 1 || expr == NULL || !IsA(expr, FuncCall) ||
		strcmp(strVal(llast(((FuncCall *) expr)->funcname)), "birth") != 0 ||
		!equal(((FuncCall *) expr)->args, list_make1(column)))
		return false;
	relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	return OidIsValid(relid) && get_attnum(relid, CVG_STATE_COLUMN) == InvalidAttrNumber;
}

void
cvg_tools_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	int			nest = 0;

	if (IsA(stmt, CopyStmt))
		redirect_copy(u, (CopyStmt *) stmt);
	else if (IsA(stmt, DeclareCursorStmt))
		redirect_cursor(u, (DeclareCursorStmt *) stmt);
	else if (IsA(stmt, LockStmt))
		redirect_lock(u, (LockStmt *) stmt);
	else if (IsA(stmt, IndexStmt) && u->context != PROCESS_UTILITY_SUBCOMMAND &&
			 is_stray_birth_index((IndexStmt *) stmt))
	{
		ereport(NOTICE,
				(errmsg("table \"%s\" needs no index on column \"%s\", skipping",
						((IndexStmt *) stmt)->relation->relname, CVG_STATE_COLUMN)));
		return;
	}

	/* pg_dump forbids views, lest a user swap one in for a table; this statement reads only ours */
	if (u->statement->utilityStmt != stmt && GetConfigOption(NO_VIEWS, true, false) != NULL)
		cvg_pin_setting(&nest, false, NO_VIEWS, "");
	cvg_utility_go_on(u);
	cvg_codec_leave(nest);
}
