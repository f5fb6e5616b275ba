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
 * - *narrowed*, if a rule has let all branches read it, or those of its rows whose parents have no
 *   value, and would now give it a column or another parent.  The same holds for a table that has
 *   lost the source of its labels.
 *
 * A table that was split without a key, by a rule or not, also takes the key that it has got.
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
#include "schema/notes/access_notes.h"
#include "schema/notes/schema_notes.h"
#include "schema/replicate/label_links.h"
#include "schema/replicate/label_tables.h"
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

	if (cvg_is_applying() || creating_extension ||
		!(cvg_has_schema_rules() || get_attnum(relid, CVG_ROW_ID_COLUMN) != InvalidAttrNumber) ||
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

/* Has a split table no source of its labels, or only parents that may show its rows to all? */
static bool
is_loose(Oid relid)
{
	const CvgLabelSources *sources = cvg_label_sources_of(relid);

	return sources != NULL && sources->by == 0 &&
		(sources->links == NIL || cvg_links_show_to_all(relid, sources->links));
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
	bool		is_split = access.by_rule && access.is_label && is_loose(relid);
	CvgSchemaRule *rule = is_open || is_split || (is_closed && created_at != 0) ?
		cvg_schema_rule_find(get_rel_namespace(relid), cvg_table_owner(relid)) : NULL;

	if (rule == NULL || (is_closed && created_at < rule->set_at))
		return NULL;
	if (is_closed && !cvg_table_is_new(relid) && strcmp(rule->future, "none") != 0)
		rule->future = is_unwritten(relid) ? "own" : "none";
	if (is_split)
		rule->nulls = cvg_nulls_names[access.nulls];
	else if (is_open)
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
			if (table->source == NULL || strcmp(table->rule->future, "none") == 0 ||
				cvg_table_access(table->relid).read == CVG_REACH_OWN)
				continue;
			foreach_ptr(CvgReference, key, cvg_references_to(table->relid))
				tables = consider(tables, key->child, seen);
		}
	}
	return plan;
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
report_unplaced(const CvgPlanned *table, CvgReach present, const char *reason)
{
	const char *name = cvg_qualified_name(table->relid);
	const char *call = cvg_planned_call(table);

	cvg_unplaced_explain(table->relid, reason);
	ereport(WARNING,
			(present == CVG_REACH_ALL ? errmsg("branches still read all rows of table %s", name) :
			 present == CVG_REACH_OWN ? errmsg("table %s is still split as before", name) :
			 errmsg("branches have no rows of table %s", name),
			 errdetail("It was not placed by the rule of its schema: %s.", reason),
			 errhint("Set its access, for example with: %s", call != NULL ? call :
					 psprintf("SELECT converge.set_branch_access(%s, read => 'all');",
							  quote_literal_cstr(name)))));
}

/* An attempt to carry out the plan for a table. */
typedef struct Placing
{
	const CvgPlanned *table;
	CvgAccess	present;
	List	   *links;			/* that the plan gives it */
	bool		is_idle;		/* the plan has nothing that it lacks */
	const char *objection;
} Placing;

/* Does a list have all of some links? */
static bool
has_links(List *links, List *wanted)
{
	bool		has_all = true;

	foreach_ptr(CvgLabelLink, link, wanted)
		has_all &= cvg_find_link(links, link) >= 0;
	return has_all;
}

/* Would the plan for a split table show rows to all branches that they do not read now? */
static bool
widens(const Placing *p)
{
	Oid			relid = p->table->relid;
	List	   *links = cvg_label_sources_of(relid)->links;
	bool		has_such_rows;

	if (p->links != NIL)
		return cvg_links_show_to_all(relid, p->links) &&
			(links == NIL || !has_links(p->links, links));
	SPI_connect();
	has_such_rows = cvg_nulls_are_read(p->present.nulls) &&
		cvg_sql(psprintf("SELECT FROM %s WHERE %s IS NULL AND %s OPERATOR(pg_catalog.<>) '{NULL}'"
						 " LIMIT 1", cvg_own_rows(relid), quote_identifier(p->table->source),
						 CVG_LABEL_COLUMN), "") > 0;
	SPI_finish();
	return has_such_rows;
}

/* Return why the plan for a table is not carried out, or NULL. */
static const char *
find_objection(const Placing *p)
{
	const CvgPlanned *table = p->table;
	const CvgSchemaRule *stored;

	if (table->read == NULL)
		return table->reason;
	if (p->present.read == CVG_REACH_OWN ? widens(p) :
		p->present.read == CVG_REACH_NONE && strcmp(table->rule->future, "own") == 0 &&
		cvg_links_show_to_all(table->relid, p->links))
		return psprintf("all branches would read its rows %s no value",
						p->links != NIL ? "whose parents have" : "that have");
	if (strcmp(table->rule->future, "none") != 0)
		return NULL;
	stored = cvg_schema_rule_find(get_rel_namespace(table->relid), cvg_table_owner(table->relid));
	return stored != NULL && strcmp(stored->future, "none") != 0 ?
		"it has had rows before this migration" : "the rule has future => 'none'";
}

/* Carry out the Placing "arg" if there is reason to, as the table's owner.  A CvgAttemptFn. */
static void
place(void *arg)
{
	Placing    *p = arg;
	Oid			relid = p->table->relid;
	CvgAsOwner	outer = cvg_as_role(cvg_table_owner(relid));

	/* a parent that is only proposed may not be split */
	if (p->table->place == CVG_PLACE_CHILD &&
		(p->present.read == CVG_REACH_OWN || strcmp(p->table->rule->future, "none") != 0))
		p->links = cvg_links_named(relid, p->table->source);
	p->is_idle = p->present.read == CVG_REACH_OWN && p->table->place != CVG_PLACE_COLUMN &&
		has_links(cvg_label_sources_of(relid)->links, p->links);
	if (!p->is_idle && (p->objection = find_objection(p)) == NULL)
		cvg_place_table(p->table);
	cvg_as_owner_end(&outer);
}

/* Carry out the plan for a table, or report why not. */
static void
follow_plan(CvgPlanned *table)
{
	Placing		p = {table, cvg_table_access(table->relid)};
	ErrorData  *error;

	if (table->place == CVG_PLACE_OTHERS && p.present.by_rule)
	{
		if (p.present.read == CVG_REACH_ALL)
			cvg_unplaced_forget(table->relid);
		return;
	}
	error = cvg_attempt(place, &p);
	cvg_rethrow_if_canceled(error);
	if (p.objection != NULL || error != NULL)
		report_unplaced(table, p.present.read, error != NULL ? reason_of(error) : p.objection);
	else if (!p.is_idle)
		ereport(NOTICE,
				(errmsg("table %s has got its access for branches",
						cvg_qualified_name(table->relid)),
				 errdetail_internal("%s", cvg_planned_call(table))));
}

/* Return the call of a function that gives a table the access that it has. */
static char *
present_call(Oid relid, const char *function)
{
	CvgAccess	access = cvg_table_access(relid);
	CvgAccessNote named = cvg_access_with_names(relid, &access);

	return psprintf("SELECT %s(%s, %s);", function, quote_literal_cstr(cvg_qualified_name(relid)),
					cvg_access_arguments(&named));
}

/* Set the access of the table at "arg" again, as its owner.  A CvgAttemptFn. */
static void
place_again(void *arg)
{
	Oid			relid = *(Oid *) arg;
	CvgAsOwner	outer = cvg_as_role(cvg_table_owner(relid));

	SPI_connect();
	(void) cvg_sql(present_call(relid, cvg_table_access(relid).by_rule ?
								"converge_internal.set_access_by_rule" :
								"converge.set_branch_access"), "");
	SPI_finish();
	cvg_as_owner_end(&outer);
}

/* If a table with row ids has got a key, have that identify its rows. */
static void
take_new_key(Oid relid)
{
	ErrorData  *error;

	if (!OidIsValid(cvg_key_for_row_ids(relid)) || !cvg_table_access(relid).is_label)
		return;
	error = cvg_attempt(place_again, &relid);
	cvg_rethrow_if_canceled(error);
	if (error != NULL)
		ereport(WARNING,
				(errmsg("replication does not use the key of table %s yet",
						cvg_qualified_name(relid)),
				 errdetail("Of two concurrent inserts with the same key, one is quarantined. "
						   "The cause: %s.", reason_of(error)),
				 errhint("When all nodes are running, call: %s",
						 present_call(relid, "converge.set_branch_access"))));
}

/* Place the tables of a migration, whose OIDs are the List "arg".  A CvgAttemptFn. */
static void
place_migrated(void *arg)
{
	List	   *relids = arg;

	foreach_ptr(CvgPlanned, table, plan_migration(relids))
		follow_plan(table);
	list_sort(relids, list_oid_cmp);
	list_deduplicate_oid(relids);
	foreach_oid(relid, relids)
		take_new_key(relid);
}

/* Step before a commit: place the tables of a migration. */
void
cvg_future_access_before_commit(void)
{
	List	   *relids = migrated;
	ErrorData  *error;

	CVG_ASSERT_ARMED(relids != NIL);
	migrated = NIL;
	if (relids == NIL || cvg_named_branches() != NIL)
		return;
	PushActiveSnapshot(GetTransactionSnapshot());

	/* the server asserts that a subtransaction which is rolled back has no committing parent */
	if ((error = cvg_attempt(place_migrated, relids)) != NULL)
		ReThrowError(error);
	PopActiveSnapshot();

	/* the server has fired the deferred triggers already, and would forget any new ones */
	AfterTriggerFireDeferred();
	migrated = NIL;
}
