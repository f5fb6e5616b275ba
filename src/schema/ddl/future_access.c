/*-------------------------------------------------------------------------
 *
 * future_access.c
 *	  Placing the tables of a migration at its commit, by the rules of set_schema_access().
 *
 * Tools build a table in several statements, so the rules wait for the commit.  They run on the
 * migrating node only, whose calls of set_branch_access() then reach the others, and never in a
 * restore or a recovery.  They look at the tables that the migration has created or altered, and at
 * those that refer to one that gets split.  Such a table is either
 *
 * - *opened*, if it was created here after its rule was made, and is new or has never had a row.
 *   So no later migration gives away rows that were written while branches did not read them; or
 * - *narrowed*, if a rule has let branches read all of it, and would now split it.
 *
 * If that fails the migration commits all the same, with a WARNING, and check() has the reason.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "commands/extension.h"
#include "commands/trigger.h"
#include "node/backend/scope.h"
#include "node/backend/transaction_list.h"
#include "node/catalog/recovery.h"
#include "node/catalog/replicated.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/ddl/access_plan.h"
#include "schema/ddl/ddl.h"
#include "schema/notes/schema_notes.h"
#include "steps.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/rights/as_owner.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* The replicated tables that this transaction has created or altered, in its memory. */
static List *migrated = NIL;

/*
 * A table that is split by the column of its rule is getting another name for it.  New tables would
 * then lack the rule's column, and be opened to all.  So stop that until the rule is made again.
 */
static void
follow_rename(Oid relid, const RenameStmt *stmt)
{
	Oid			schema = get_rel_namespace(relid);
	CvgSchemaRule *rule = cvg_schema_rule_find(schema, cvg_table_owner(relid));

	if (rule == NULL || strcmp(rule->by, stmt->subname) != 0 || strcmp(rule->future, "all") != 0 ||
		cvg_table_access(relid).read != CVG_REACH_OWN)
		return;
	rule->future = "own";
	cvg_schema_rule_set(schema, cvg_table_owner(relid), *rule);
	ereport(WARNING,
			(errmsg("future tables of schema \"%s\" are no longer opened to all branches",
					get_namespace_name(schema)),
			 errdetail("Its rule is for a column \"%s\".", rule->by),
			 errhint("Call converge.set_schema_access() with the column's new name.")));
}

void
cvg_table_migrated(Oid relid, Node *stmt)
{
	MemoryContext caller;
	Oid			root;

	if (cvg_is_applying() || creating_extension || !cvg_has_schema_rules() ||
		cvg_session_restores_dump() || cvg_own_branch() != NULL)
		return;
	root = cvg_registered_root(relid);
	if (!OidIsValid(root))
		return;
	if (IsA(stmt, RenameStmt) && ((RenameStmt *) stmt)->renameType == OBJECT_COLUMN)
		follow_rename(root, (RenameStmt *) stmt);
	if (cvg_table_is_new(root) && cvg_table_access(root).set.stamp == 0)
		cvg_unplaced_add(root, cvg_stamp_draw(cvg_db()));
	caller = cvg_enter_transaction_list(&migrated);
	migrated = lappend_oid(migrated, root);
	MemoryContextSwitchTo(caller);
	cvg_arm(CVG_ON_DDL);
}

/* Has a table no page, and so no row for any snapshot? */
static bool
is_unwritten(Oid relid)
{
	bool		has_pages = false;

	cvg_foreach_leaf(leaf, cvg_table_tree(relid, AccessShareLock), NoLock)
		has_pages |= RelationGetNumberOfBlocks(leaf) > 0;
	return !has_pages;
}

/*
 * Return the rule by which a table is to be placed now, or NULL if it stays as it is.  If "future"
 * is "none" in the result, the call is only proposed.
 */
static CvgSchemaRule *
rule_for(Oid relid)
{
	CvgAccess	access = cvg_table_access(relid);
	CvgStamp	created_at = cvg_unplaced_since(relid);
	bool		is_open = access.by_rule && access.read == CVG_REACH_ALL;
	bool		is_closed = access.read == CVG_REACH_NONE &&
		(access.by_rule || access.set.stamp == 0);
	CvgSchemaRule *rule = is_open || (is_closed && created_at != 0) ?
		cvg_schema_rule_find(get_rel_namespace(relid), cvg_table_owner(relid)) : NULL;

	if (rule == NULL || (is_closed && created_at < rule->set_at))
		return NULL;
	if (is_closed && !cvg_table_is_new(relid) && strcmp(rule->future, "none") != 0)
		rule->future = is_unwritten(relid) ? "own" : "none";
	if (is_open)
	{
		rule->nulls = "read";
		rule->others = "all";
	}
	else if (strcmp(rule->future, "own") == 0)
	{
		/* a column that has yet to be filled must not open all rows */
		rule->nulls = "none";
		rule->others = NULL;
	}
	return rule;
}

/* Append a table to those of a plan if it is to be placed, and has not been "seen". */
static List *
consider(List *tables, Oid relid, HTAB *seen)
{
	CvgSchemaRule *rule;
	bool		found;

	(void) hash_search(seen, &relid, HASH_ENTER, &found);
	if (found)
		return tables;
	LockRelationOid(relid, AccessShareLock);
	rule = get_rel_name(relid) != NULL && cvg_registration_find(relid, NULL) ? rule_for(relid) :
		NULL;
	return rule != NULL ? lappend(tables, cvg_planned_table(relid, rule)) : tables;
}

/* Return the plan for these tables (OIDs), and for those that refer to one that gets split. */
static List *
plan_migration(List *relids)
{
	HTAB	   *seen = CVG_HASH_CREATE("pg_converge migrated tables", Oid, Oid,
									   CurrentMemoryContext);
	List	   *tables = NIL;
	List	   *plan = NIL;

	foreach_oid(relid, relids)
		tables = consider(tables, relid, seen);
	while (list_length(plan) < list_length(tables))
	{
		plan = cvg_plan_access(tables);
		foreach_ptr(CvgPlanned, table, plan)
		{
			if (table->source == NULL || strcmp(table->rule->future, "none") == 0)
				continue;
			foreach_ptr(CvgReference, key, cvg_references_to(table->relid))
				tables = consider(tables, key->child, seen);
		}
	}
	return plan;
}

/* Place the CvgPlanned "arg", as its owner.  A CvgAttemptFn. */
static void
place(void *arg)
{
	const CvgPlanned *table = arg;
	CvgAsOwner	outer = cvg_as_role(cvg_table_owner(table->relid));

	cvg_place_table(table);
	cvg_as_owner_end(&outer);
}

/* Return an error as a reason.  Anybody may read that, so it must not show a row's values. */
static const char *
reason_of(const ErrorData *error)
{
	int			class = ERRCODE_TO_CATEGORY(error->sqlerrcode);

	if (class == ERRCODE_DATA_EXCEPTION || class == ERRCODE_PLPGSQL_ERROR)
		return psprintf("its call has failed with %s", unpack_sql_state(error->sqlerrcode));
	return error->detail == NULL || class == ERRCODE_INTEGRITY_CONSTRAINT_VIOLATION ?
		error->message : psprintf("%s (%s)", error->message, error->detail);
}

/* Warn that a table has kept its access, and note the reason for check(). */
static void
report_unplaced(const CvgPlanned *table, bool is_open, const char *reason)
{
	const char *name = cvg_qualified_name(table->relid);
	const char *call = cvg_planned_call(table);

	cvg_unplaced_explain(table->relid, reason);
	ereport(WARNING,
			(is_open ? errmsg("branches still read all rows of table %s", name) :
			 errmsg("branches have no rows of table %s", name),
			 errdetail("It was not placed by the rule of its schema: %s.", reason),
			 errhint("Set its access, for example with: %s", call != NULL ? call :
					 psprintf("SELECT converge.set_branch_access(%s, read => 'all');",
							  quote_literal_cstr(name)))));
}

/* Would branches read those rows of a child whose parents have no value? */
static bool
inherits_nulls(const CvgPlanned *child)
{
	bool		inherits = false;

	foreach_ptr(CvgReference, key, child->sources)
	{
		CvgAccess	parent = cvg_table_access(key->parent);
		bool		has_nulls = parent.is_label && parent.nulls != CVG_NULLS_OWN;

		if (has_nulls ? parent.nulls == CVG_NULLS_NONE : key->is_required)
			return false;
		inherits |= has_nulls;
	}
	return inherits;
}

/* Return why the plan for a table is not carried out, or NULL. */
static const char *
find_objection(const CvgPlanned *table, bool is_open)
{
	const CvgSchemaRule *stored;

	if (table->read == NULL)
		return table->reason;
	if (strcmp(table->rule->future, "own") == 0 && !is_open && inherits_nulls(table))
		return "all branches would read its rows whose parents have no value";
	if (strcmp(table->rule->future, "none") != 0)
		return NULL;
	stored = cvg_schema_rule_find(get_rel_namespace(table->relid), cvg_table_owner(table->relid));
	return stored != NULL && strcmp(stored->future, "none") != 0 ?
		"it has had rows before this migration" : "the rule has future => 'none'";
}

/* Carry out the plan for a table, or report why not. */
static void
follow_plan(CvgPlanned *table)
{
	CvgAccess	access = cvg_table_access(table->relid);
	bool		is_open = access.read == CVG_REACH_ALL;
	const char *objection = find_objection(table, is_open);
	ErrorData  *error;

	if (table->place == CVG_PLACE_OTHERS && access.by_rule)
	{
		if (is_open)
			cvg_unplaced_forget(table->relid);
		return;
	}
	error = objection == NULL ? cvg_attempt(place, table) : NULL;
	cvg_rethrow_if_canceled(error);
	if (objection != NULL || error != NULL)
		report_unplaced(table, is_open, objection != NULL ? objection : reason_of(error));
	else
		ereport(NOTICE,
				(errmsg("table %s has got its access for branches",
						cvg_qualified_name(table->relid)),
				 errdetail_internal("%s", cvg_planned_call(table))));
}

/* Step before a commit: place the tables of a migration. */
void
cvg_future_access_before_commit(void)
{
	List	   *relids = migrated;

	CVG_ASSERT_ARMED(relids != NIL);
	migrated = NIL;
	if (relids == NIL || !cvg_has_schema_rules() || cvg_named_branches() != NIL)
		return;
	PushActiveSnapshot(GetTransactionSnapshot());
	foreach_ptr(CvgPlanned, table, plan_migration(relids))
		follow_plan(table);
	PopActiveSnapshot();

	/* the server has fired the deferred triggers already, and would forget any new ones */
	AfterTriggerFireDeferred();
	migrated = NIL;
}
