/*-------------------------------------------------------------------------
 *
 * tools.c
 *	  Adapting the statements of tools that do not expect our objects.  A step of the utility hook.
 *
 * pg_dump reads converge.states and converge.state_packs, which hold replication metadata ("row
 * states") together with the keys of all tables' rows, and so are not public.  Row security would
 * not help, because pg_dump refuses a table to which it applies.  So for a role without the
 * privilege we redirect pg_dump's statements to a view for each of the two tables.  Any role may
 * query those views, so this gives nobody a new right.
 *
 * pg_restore --disable-triggers would also disable the trigger that takes the private rows of a
 * dump out of a public table of ours.  We skip that.
 *
 * Tools such as pg_partman copy all indexes of one table to another.  A replicated table without a
 * key has our "birth index", on converge.birth(_converge), which identifies a row by the time and
 * node of its insert.  If the other table lacks the column _converge, we skip the CREATE INDEX
 * instead of letting it fail.
 *
 * The schema dump of a node has our triggers, birth indexes and security labels.  Loaded into a
 * group, as the model of a new tenant for example, it creates tables that are replicated at once,
 * and so have their own.  We skip those of the dump, but set the strategies that its labels name.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "commands/extension.h"
#include "node/backend/scope.h"
#include "node/catalog/commands.h"
#include "node/catalog/dump.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/sql_objects.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "nodes/makefuncs.h"
#include "parser/analyze.h"
#include "parser/parse_type.h"
#include "schema/replicate/own_triggers.h"
#include "steps.h"
#include "storage/table/user_tables.h"
#include "tcop/tcopprot.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* The server's setting with which pg_dump forbids the use of views. */
#define RESTRICT_VIEWS_SETTING	"restrict_nonsystem_relation_kind"

/*
 * Return the name of the view that stands in for a table of row states which the user may not read,
 * or NULL.  Outdated SQL objects can be dumped too: they may have it in schema converge, or lack
 * it.
 */
static RangeVar *
view_for(Oid relid)
{
	char	   *schemas[] = {CVG_INTERNAL_SCHEMA, CVG_SCHEMA};

	if (!cvg_is_own_schema(get_rel_namespace(relid)) || cvg_sql_objects().release < 0 ||
		pg_class_aclcheck(relid, GetUserId(), ACL_SELECT) == ACLCHECK_OK)
		return NULL;
	for (int i = 0; i < lengthof(schemas); i++)
	{
		Oid			schema = get_namespace_oid(schemas[i], true);
		char	   *name = psprintf("readable_%s", get_rel_name(relid));

		if (cvg_is_own_schema(schema) && OidIsValid(get_relname_relid(name, schema)))
			return makeRangeVar(schemas[i], name, -1);
	}
	return NULL;
}

/* Likewise for a qualified name, which may be NULL. */
static RangeVar *
view_for_name(const RangeVar *name)
{
	return name != NULL && name->schemaname != NULL && strcmp(name->schemaname, CVG_SCHEMA) == 0 ?
		view_for(RangeVarGetRelid(name, NoLock, true)) : NULL;
}

/* Return a raw SELECT of these columns (String), or of all if NIL, from one of those views. */
static RawStmt *
select_from_view(const RangeVar *view, List *columns)
{
	const char *list = NULL;

	foreach_node(String, column, columns)
	{
		const char *name = quote_identifier(strVal(column));

		list = list != NULL ? psprintf("%s, %s", list, name) : name;
	}
	return linitial(pg_parse_query(psprintf("SELECT %s FROM %s.%s", list != NULL ? list : "*",
											view->schemaname, view->relname)));
}

/*
 * Replace the statement with a copy that we may change, and return it.  The original may be cached.
 */
static void *
copy_statement(CvgUtility *u)
{
	u->statement = copyObject(u->statement);
	return u->statement->utilityStmt;
}

/* Turn COPY TO of a table of row states into a COPY of a query on its view, if that is needed. */
static void
redirect_copy(CvgUtility *u, CopyStmt *stmt)
{
	RangeVar   *view = stmt->is_from ? NULL : view_for_name(stmt->relation);

	if (view == NULL)
		return;
	stmt = copy_statement(u);
	stmt->query = select_from_view(view, stmt->attlist)->stmt;
	stmt->relation = NULL;
	stmt->attlist = NIL;
}

/* Make the cursor of pg_dump --inserts read the view instead of the table, if that is needed. */
static void
redirect_cursor(CvgUtility *u, DeclareCursorStmt *stmt)
{
	List	   *tables = castNode(Query, stmt->query)->rtable;
	RangeVar   *view;
	RawStmt    *query;

	if (strcmp(stmt->portalname, "_pg_dump_cursor") != 0 || list_length(tables) != 1 ||
		(view = view_for(linitial_node(RangeTblEntry, tables)->relid)) == NULL)
		return;
	stmt = copy_statement(u);
	query = select_from_view(view, NIL);
	stmt->query = (Node *) parse_analyze_fixedparams(query, u->text, NULL, 0, NULL);
}

/*
 * Make the LOCK TABLE of pg_dump --jobs lock the view, and thereby its tables, if that is needed.
 */
static void
redirect_lock(CvgUtility *u, LockStmt *stmt)
{
	RangeVar   *view = view_for_name(linitial(stmt->relations));

	if (stmt->mode != AccessShareLock || view == NULL)
		return;
	stmt = copy_statement(u);
	linitial(stmt->relations) = view;
}

/* Is the named relation a replicated table, or a partition of one? */
static bool
is_replicated(const RangeVar *name)
{
	Oid			relid = RangeVarGetRelid(name, NoLock, true);

	return OidIsValid(relid) && cvg_extension_exists() && OidIsValid(cvg_registered_root(relid));
}

/*
 * Does the statement create our birth index on a table that lacks the column _converge, or that is
 * replicated, and so has the index if it needs it?
 */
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
	return OidIsValid(relid) &&
		(get_attnum(relid, CVG_STATE_COLUMN) == InvalidAttrNumber ||
		 (is_replicated(stmt->relation) && !cvg_is_suspended(CVG_DDL_TRACKING)));
}

/* Does the statement create one of our triggers on a table that has it already? */
static bool
is_second_trigger(const CreateTrigStmt *stmt)
{
	foreach_ptr(char, name, stmt->replace ? NIL : CVG_OWN_TRIGGERS)
	{
		if (strcmp(stmt->trigname, name) == 0)
			return is_replicated(stmt->relation) &&
				OidIsValid(get_trigger_oid(RangeVarGetRelid(stmt->relation, NoLock, false), name,
										   true));
	}
	return false;
}

/* Does the statement only switch all triggers of one of our tables that pass their rows on? */
static bool
switches_passing_on(const AlterTableStmt *stmt)
{
	AlterTableCmd *cmd = linitial_node(AlterTableCmd, stmt->cmds);
	Oid			relid;

	if (list_length(stmt->cmds) != 1 ||
		(cmd->subtype != AT_DisableTrigAll && cmd->subtype != AT_EnableTrigAll) || !superuser())
		return false;
	relid = RangeVarGetRelid(stmt->relation, NoLock, true);
	return OidIsValid(relid) && cvg_is_own_schema(get_rel_namespace(relid)) &&
		OidIsValid(get_trigger_oid(relid, "pass_on", true));
}

/*
 * If a dump sets a label of ours on an object that is on all nodes, return true, and do what is to
 * be done instead.  The history in a label is that of another table or type.
 */
static bool
takes_dumped_label(const SecLabelStmt *stmt)
{
	List	   *names = (List *) stmt->object;
	RangeVar   *table;
	const char *strategy;

	/* a dump's search_path may have been edited; our own update scripts set labels too */
	bool		is_dump = cvg_has_dump_settings() ||
		(!check_function_bodies && !creating_extension && !cvg_is_suspended(CVG_DDL_SENDING));

	if (stmt->provider == NULL || strcmp(stmt->provider, "pg_converge") != 0 ||
		stmt->label == NULL || !is_dump || !cvg_extension_exists())
		return false;
	if (stmt->objtype == OBJECT_TYPE)
		return cvg_common_object_exists(TypeRelationId,
										LookupTypeNameOid(NULL, (TypeName *) stmt->object, true));
	if (stmt->objtype == OBJECT_TABLE)
		return is_replicated(makeRangeVarFromNameList(names));
	if (stmt->objtype != OBJECT_COLUMN || list_length(names) < 2)
		return false;
	table = makeRangeVarFromNameList(list_truncate(list_copy(names), list_length(names) - 1));
	if (!is_replicated(table) || (strategy = cvg_dump_label_strategy(stmt->label)) == NULL)
		return false;
	SPI_connect();
	(void) cvg_sql("SELECT converge.set_strategy($1::pg_catalog.regclass, $2::pg_catalog.name, $3)",
				   "oss", RangeVarGetRelid(table, NoLock, false), strVal(llast(names)), strategy);
	SPI_finish();
	return true;
}

/*
 * Run a statement, redirected to our views if it needs that; skip one that would repeat an object
 * of ours.  A utility hook step.
 */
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
	else if ((IsA(stmt, CreateTrigStmt) && is_second_trigger((CreateTrigStmt *) stmt)) ||
			 (IsA(stmt, AlterTableStmt) && switches_passing_on((AlterTableStmt *) stmt)) ||
			 (IsA(stmt, SecLabelStmt) && takes_dumped_label((SecLabelStmt *) stmt)))
		return;

	/* pg_dump forbids views, lest a user swap one in for a table; this statement reads only ours */
	if (u->statement->utilityStmt != stmt &&
		GetConfigOption(RESTRICT_VIEWS_SETTING, true, false) != NULL)
		cvg_pin_setting(&nest, false, RESTRICT_VIEWS_SETTING, "");
	cvg_utility_go_on(u);

	/* restore that setting */
	cvg_codec_leave(nest);
}
