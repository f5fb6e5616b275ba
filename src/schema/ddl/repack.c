/*-------------------------------------------------------------------------
 *
 * repack.c
 *	  Letting pg_repack rebuild the tables of one node.
 *
 * pg_repack is a client that issues ordinary DDL: a trigger on the table, and a log table and a
 * copy in schema "repack".  None of that may reach other nodes, where the trigger would have no log
 * table and so fail every write.  We recognize these commands by the names that they use, and do
 * not replicate them.  src/steps.c calls this file from the utility hook, and after parse analysis.
 *
 * Our own tables cannot be repacked: we write them without firing triggers, so the copy would lack
 * what was written meanwhile.  When pg_repack lists the tables of the database we leave ours out,
 * as its option --exclude-extension would.  If it tries one of them anyway, we refuse its trigger.
 *
 * storage/table/repack_log.c tells pg_repack of our writes to users' tables that fire no trigger.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "commands/extension.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/meta.h"
#include "node/guc.h"
#include "node/shmem/join_state.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "parser/parse_clause.h"
#include "parser/parse_collate.h"
#include "steps.h"
#include "storage/table/repack_log.h"
#include "utils/lsyscache.h"

#define REPACK_SCHEMA	"repack"

/* With --only-indexes, the copy of an index is named with this prefix and the original's OID. */
#define INDEX_PREFIX	"index_"

/* Could this session be pg_repack's?  That program needs its extension, and runs as a superuser. */
static bool
may_be_repack(void)
{
	return superuser() && OidIsValid(get_extension_oid("pg_repack", true)) &&
		cvg_extension_exists();
}

/* ----------------------------------------------------------------
 *		The list of tables
 * ----------------------------------------------------------------
 */

/*
 * Is this pg_repack's query for all tables of the database?  That query selects from the view
 * repack.tables, and begins its WHERE clause with a null test for the key.  Its other queries ask
 * for the tables or schemas that the user has named.
 */
static bool
lists_all_tables(const Query *query)
{
	const RangeTblEntry *from;
	Node	   *condition;

	if (query->commandType != CMD_SELECT || query->rtable == NIL || query->jointree->quals == NULL)
		return false;
	from = linitial_node(RangeTblEntry, query->rtable);
	if (from->relkind != RELKIND_VIEW)
		return false;
	condition = query->jointree->quals;
	if (is_andclause(condition))
		condition = linitial(((BoolExpr *) condition)->args);
	return IsA(condition, NullTest) &&
		from->relid == get_relname_relid("tables", get_namespace_oid(REPACK_SCHEMA, true));
}

/*
 * Add "AND schemaname <> 'converge'" to pg_repack's query for all tables.  A step after parse
 * analysis.
 */
void
cvg_repack_analyzed(ParseState *pstate, Query *query)
{
	ColumnRef  *column;
	A_Const    *ours;
	Node	   *condition;

	/* under EXPLAIN the parser's state is gone */
	if (!lists_all_tables(query) || pstate->p_rtable != query->rtable || !may_be_repack())
		return;
	column = makeNode(ColumnRef);
	column->fields = list_make1(makeString("schemaname"));
	column->location = -1;
	ours = makeNode(A_Const);
	ours->val.sval = *makeString(CVG_SCHEMA);
	ours->location = -1;
	condition = (Node *) makeA_Expr(AEXPR_OP,
									list_make2(makeString("pg_catalog"), makeString("<>")),
									(Node *) column, (Node *) ours, -1);
	condition = transformWhereClause(pstate, condition, EXPR_KIND_WHERE, "WHERE");
	assign_expr_collations(pstate, condition);
	query->jointree->quals = make_and_qual(query->jointree->quals, condition);
}

/* ----------------------------------------------------------------
 *		Commands
 * ----------------------------------------------------------------
 */

/* Is a name, which may be NULL, qualified with pg_repack's schema? */
static bool
is_in_repack_schema(const RangeVar *name)
{
	return name != NULL && name->schemaname != NULL && strcmp(name->schemaname, REPACK_SCHEMA) == 0;
}

/* Is this a name that pg_repack gives to its copy of an existing index?  name may be NULL. */
static bool
is_index_copy(const char *name)
{
	return name != NULL && strncmp(name, INDEX_PREFIX, strlen(INDEX_PREFIX)) == 0 &&
		get_rel_relkind(atooid(name + strlen(INDEX_PREFIX))) == RELKIND_INDEX;
}

/* Does the statement drop pg_repack's trigger, or one of its work objects? */
static bool
drops_repack_object(const DropStmt *stmt)
{
	Node	   *object = linitial(stmt->objects);
	List	   *names;

	if (list_length(stmt->objects) != 1)
		return false;
	switch (stmt->removeType)
	{
		case OBJECT_TRIGGER:
			return strcmp(strVal(llast((List *) object)), CVG_REPACK_TRIGGER) == 0;
		case OBJECT_INDEX:
			return stmt->concurrent && is_index_copy(strVal(llast((List *) object)));
		case OBJECT_TABLE:
		case OBJECT_TYPE:
			names = IsA(object, TypeName) ? ((TypeName *) object)->names : (List *) object;
			return list_length(names) == 2 && strcmp(strVal(linitial(names)), REPACK_SCHEMA) == 0;
		default:
			return false;
	}
}

/* Does the statement create or enable pg_repack's trigger? */
static bool
sets_up_trigger(Node *stmt)
{
	const AlterTableCmd *cmd;

	if (IsA(stmt, CreateTrigStmt))
		return strcmp(((CreateTrigStmt *) stmt)->trigname, CVG_REPACK_TRIGGER) == 0;
	if (!IsA(stmt, AlterTableStmt) || list_length(((AlterTableStmt *) stmt)->cmds) != 1)
		return false;
	cmd = linitial_node(AlterTableCmd, ((AlterTableStmt *) stmt)->cmds);
	return cmd->subtype == AT_EnableAlwaysTrig && strcmp(cmd->name, CVG_REPACK_TRIGGER) == 0;
}

/* Is the statement one of those that pg_repack issues, judging by the names in it? */
static bool
is_repack_command(Node *stmt)
{
	if (sets_up_trigger(stmt))
		return true;
	switch (nodeTag(stmt))
	{
		case T_CompositeTypeStmt:
			return is_in_repack_schema(((CompositeTypeStmt *) stmt)->typevar);
		case T_CreateStmt:
			return is_in_repack_schema(((CreateStmt *) stmt)->relation);
		case T_CreateTableAsStmt:
			return is_in_repack_schema(((CreateTableAsStmt *) stmt)->into->rel);
		case T_AlterTableStmt:
			return is_in_repack_schema(((AlterTableStmt *) stmt)->relation);
		case T_IndexStmt:
			return is_in_repack_schema(((IndexStmt *) stmt)->relation) ||
				(((IndexStmt *) stmt)->concurrent && is_index_copy(((IndexStmt *) stmt)->idxname));
		case T_DropStmt:
			return drops_repack_object((DropStmt *) stmt);
		default:
			return false;
	}
}

/*
 * ERROR if pg_repack wants its trigger on a table that is written without firing triggers: one of
 * our own tables, or any table while the node is joining or leaving its group.
 */
static void
check_trigger(const CreateTrigStmt *stmt)
{
	Oid			relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	if (get_rel_namespace(relid) == get_namespace_oid(CVG_SCHEMA, false))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot repack table \"%s.%s\"", CVG_SCHEMA, stmt->relation->relname),
				 errdetail("Rows that are written to the table while it is repacked would be "
						   "lost."),
				 errhint("Use VACUUM FULL or REINDEX CONCURRENTLY.")));
	if (db != NULL && cvg_join_state(db) != CVG_JOIN_NONE)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot repack table \"%s\" while this node is joining or leaving",
						stmt->relation->relname),
				 errhint("Run pg_repack again when that has ended.")));
}

/* Run a statement, on this node only if it is one of pg_repack's.  A utility hook step. */
void
cvg_repack_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	bool		replicate_ddl = cvg_replicate_ddl;

	if (u->context == PROCESS_UTILITY_SUBCOMMAND || !is_repack_command(stmt) || !may_be_repack())
	{
		cvg_utility_go_on(u);
		return;
	}

	/*
	 * Our worker copies a member's schema when this node joins a group.  If that member is being
	 * repacked, the schema has the trigger: skip it.
	 */
	if (sets_up_trigger(stmt) && cvg_is_worker())
		return;
	if (IsA(stmt, CreateTrigStmt))
		check_trigger((CreateTrigStmt *) stmt);

	/* not SET LOCAL: a command with CONCURRENTLY has several transactions */
	cvg_replicate_ddl = false;
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		cvg_replicate_ddl = replicate_ddl;
	}
	PG_END_TRY();
}
