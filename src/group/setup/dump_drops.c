/*-------------------------------------------------------------------------
 *
 * dump_drops.c
 *	  Checking all drops of pg_restore --clean before the first one runs.
 *
 * dump_drops.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "group/setup/dump_drops.h"
#include "group/setup/dump_statements.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/quarantine/guarded.h"
#include "tcop/pquery.h"
#include "tcop/tcopprot.h"
#include "utils/acl.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* A deferred statement. */
typedef struct Drop
{
	Oid			user;			/* a dump may switch to the owner of each object */
	ObjectAddress object;		/* zeroes until it is found */
	char		text[FLEXIBLE_ARRAY_MEMBER];
} Drop;

/* The Drops in their order, and the OIDs of the tables that stay. */
static List *drops = NIL;
static List *kept = NIL;

/*
 * Each table, view or type among the objects $1 and $2 on which another still depends at its
 * turn, and that other.  The parts of an object go with it.  The first $3 objects are not dropped.
 */
static const char obstacle_query[] =
"WITH RECURSIVE named AS (SELECT * FROM unnest($1, $2) WITH ORDINALITY n (classid, objid, turn)),"
"   parts AS (TABLE named UNION SELECT d.classid, d.objid, turn FROM parts p JOIN pg_depend d"
"     ON (refclassid, refobjid) = (p.classid, p.objid) AND deptype <> 'n'),"
"   gone AS (SELECT classid, objid, min(turn) AS turn FROM parts GROUP BY 1, 2)"
" SELECT pg_describe_object(n.classid, n.objid, 0),"
"   coalesce(pg_describe_object('pg_class'::regclass, r.ev_class, 0),"
"     pg_describe_object(d.classid, d.objid, d.objsubid))"
" FROM named n JOIN gone g USING (turn)"
"   JOIN pg_depend d ON (refclassid, refobjid, deptype) = (g.classid, g.objid, 'n')"
"   LEFT JOIN gone other ON (other.classid, other.objid) = (d.classid, d.objid)"
"   LEFT JOIN pg_class c ON (c.tableoid, c.oid) = (n.classid, n.objid)"
"   LEFT JOIN pg_rewrite r ON (r.tableoid, r.oid, r.rulename) = (d.classid, d.objid, '_RETURN')"
" WHERE n.turn > $3 AND (other.turn <= n.turn) IS NOT TRUE"
"   AND (n.classid = 'pg_type'::regclass OR c.relkind IN ('r', 'p', 'v', 'm'))"
" ORDER BY n.turn, 2";

void
cvg_drops_defer(const char *text, int location, int len)
{
	MemoryContext caller = MemoryContextSwitchTo(TopMemoryContext);
	const char *start = text + Max(location, 0);
	size_t		size = (len > 0 ? (size_t) len : strlen(start)) + 1;
	Drop	   *drop = palloc0(offsetof(Drop, text) + size);

	drop->user = GetUserId();
	strlcpy(drop->text, start, size);
	drops = lappend(drops, drop);
	MemoryContextSwitchTo(caller);
}

void
cvg_drops_keep(Oid relid)
{
	MemoryContext caller = MemoryContextSwitchTo(TopMemoryContext);

	kept = lappend_oid(kept, relid);
	MemoryContextSwitchTo(caller);
}

void
cvg_drops_forget(void)
{
	list_free_deep(drops);
	list_free(kept);
	drops = kept = NIL;
}

void
cvg_drop_check_guards(Oid relid)
{
	Relation	table;

	if (!OidIsValid(cvg_registered_root(relid)))
		return;
	table = table_open(relid, AccessShareLock);
	if (cvg_guards_of(table) != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" has a globally unique index", RelationGetRelationName(table)),
				 errhint("Call converge.unique_here(), repeat the restore, and then call "
						 "converge.unique_everywhere().")));
	table_close(table, AccessShareLock);
}

/* Look up the object of the Drop "arg".  ERROR if it is missing, or a table that may not go. */
static void
find_object(void *arg)
{
	Drop	   *drop = arg;
	Node	   *stmt = linitial_node(RawStmt, pg_parse_query(drop->text))->stmt;

	drop->object = cvg_dump_dropped_object(stmt);
	foreach_ptr(ObjectAddress, table, cvg_dump_dropped_tables(stmt))
	{
		Oid			relid = table->objectId;

		drop->object = *table;
		if (OidIsValid(cvg_registered_root(relid)) && !cvg_class_ownercheck(relid, drop->user) &&
			!cvg_namespace_ownercheck(get_rel_namespace(relid), drop->user))
			aclcheck_error(ACLCHECK_NOT_OWNER, OBJECT_TABLE, get_rel_name(relid));
		cvg_drop_check_guards(relid);
	}
}

/* ERROR if a table, view or type could not be dropped. */
static void
check_drops(void *arg)
{
	List	   *classes = NIL;
	List	   *objects = list_copy(kept);
	List	   *obstacles;

	while (list_length(classes) < list_length(kept))
		classes = lappend_oid(classes, RelationRelationId);
	foreach_ptr(Drop, drop, drops)
	{
		/* that keeps no lock */
		ErrorData  *error = cvg_attempt_undone(find_object, drop);

		cvg_rethrow_if_canceled(error);
		if (!OidIsValid(drop->object.objectId))
			continue;
		if (error != NULL)
			ReThrowError(error);
		classes = lappend_oid(classes, drop->object.classId);
		objects = lappend_oid(objects, drop->object.objectId);
	}
	obstacles = cvg_trusted_rows(obstacle_query, "OOi", classes, objects, list_length(kept));
	if (obstacles != NIL)
	{
		const CvgColumnText *first = linitial(obstacles);

		ereport(ERROR,
				(errcode(ERRCODE_DEPENDENT_OBJECTS_STILL_EXIST),
				 errmsg("%s depends on %s", first[1], first[0]),
				 errhint("Drop such objects that the dump lacks, and repeat the restore.")));
	}
}

ErrorData *
cvg_drops_check(void)
{
	ErrorData  *error = drops != NIL ? cvg_attempt(check_drops, NULL) : NULL;

	if (error != NULL)
		cvg_drops_forget();
	return error;
}

/* Run the Drop "arg". */
static void
run_drop(void *arg)
{
	const Drop *drop = arg;
	Oid			user;
	int			context;

	GetUserIdAndSecContext(&user, &context);
	SetUserIdAndSecContext(drop->user, context | SECURITY_LOCAL_USERID_CHANGE);
	SPI_connect();
	(void) SPI_execute(drop->text, false, 0);
	SPI_finish();
	SetUserIdAndSecContext(user, context);
}

bool
cvg_drops_run(bool commits)
{
	if (drops == NIL)
		return false;
	SPI_connect_ext(commits ? SPI_OPT_NONATOMIC : 0);
	while (drops != NIL)
	{
		ErrorData  *error = cvg_attempt(run_drop, linitial(drops));

		cvg_rethrow_if_canceled(error);
		pfree(linitial(drops));
		drops = list_delete_first(drops);
		if (error != NULL)
		{
			error->elevel = WARNING;
			ThrowErrorData(error);
		}
		if (commits)
		{
			SPI_commit();
			EnsurePortalSnapshotExists();
		}
	}
	SPI_finish();
	return true;
}
