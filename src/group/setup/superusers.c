/*-------------------------------------------------------------------------
 *
 * superusers.c
 *	  Databases in which a superuser owns the application's objects.
 *
 * There, only a superuser can change the schema, and other nodes do not run such replicated
 * commands without their consent, converge.accept_superuser_ddl (schema/run/rights.c).
 * create_group() and join_group() point that out, and set_owner() is the way that needs no consent:
 * REASSIGN OWNED refuses the bootstrap superuser, and is for all databases.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "commands/dbcommands.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/sql/sql.h"
#include "schema/run/rights.h"
#include "storage/table/user_tables.h"
#include "utils/acl.h"
#include "utils/builtins.h"

/*
 * A query for the objects that superusers own, named as in ALTER ... OWNER TO, without those that
 * follow another object.  The second column says whether an object must keep its owner: a function
 * that does what its new owner must not be able to define, or a schema in which superusers call the
 * functions of an extension.
 */
static const char objects_query[] =
"SELECT replace(i.type, 'statistics object', 'statistics') || ' ' || i.identity, o.stays"
" FROM (SELECT tableoid, oid, nspowner, oid,"
"     nspname <> 'public' AND oid IN (SELECT extnamespace FROM pg_extension) FROM pg_namespace"
"   UNION ALL SELECT tableoid, oid, relowner, relnamespace, false FROM pg_class c"
"     WHERE relkind IN ('r', 'p', 'v', 'm') OR relkind = 'S' AND NOT EXISTS (SELECT FROM pg_depend"
"       WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'a')"
"   UNION ALL SELECT p.tableoid, p.oid, proowner, pronamespace, prosecdef"
"       OR prorettype = 'event_trigger'::regtype OR NOT lanpltrusted AND prokind <> 'a'"
"     FROM pg_proc p JOIN pg_language l ON l.oid = prolang"
"   UNION ALL SELECT tableoid, oid, typowner, typnamespace, false FROM pg_type"
"   UNION ALL SELECT tableoid, oid, collowner, collnamespace, false FROM pg_collation"
"   UNION ALL SELECT tableoid, oid, oprowner, oprnamespace, false FROM pg_operator"
"   UNION ALL SELECT tableoid, oid, stxowner, stxnamespace, false FROM pg_statistic_ext"
"   UNION ALL SELECT tableoid, oid, cfgowner, cfgnamespace, false FROM pg_ts_config"
"   UNION ALL SELECT tableoid, oid, dictowner, dictnamespace, false FROM pg_ts_dict)"
"   o (classid, objid, owner, schema, stays)"
"   JOIN pg_roles r ON r.oid = o.owner JOIN pg_namespace n ON n.oid = o.schema,"
"   pg_identify_object(o.classid, o.objid, 0) i"
" WHERE r.rolsuper AND n.nspname !~ '^(pg_|converge(_internal)?$|information_schema$)'"
"   AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = o.classid AND d.objid = o.objid"
"     AND d.objsubid = 0 AND d.deptype IN ('e', 'i'))"
" ORDER BY o.objid";

void
cvg_warn_of_superusers(const char *group)
{
	const char *table;
	const char *detail = NULL;

	if (cvg_accepts_superusers())
		return;
	table = cvg_trusted_text("SELECT min(t.name) FROM converge_internal.replicated_names t"
							 " JOIN pg_class c ON c.oid = t.relid"
							 " JOIN pg_roles r ON r.oid = c.relowner WHERE r.rolsuper", "");
	if (cvg_json_is(cvg_json_part(group, "settings"), "converge.accept_superuser_ddl", "on"))
		detail = "The other nodes accept them, but each node consents for itself.";
	else if (table != NULL)
		detail = psprintf("A superuser owns table %s.", table);
	else if (cvg_trusted_sql("SELECT FROM pg_database d JOIN pg_roles r ON r.oid = d.datdba"
							 " WHERE datname = current_database() AND r.rolsuper", "") > 0)
		detail = "A superuser owns the database.";
	if (detail != NULL)
		ereport(WARNING,
				(errmsg("migrations that a superuser runs will not be replicated"),
				 errdetail("%s", detail),
				 errhint("%s", cvg_superuser_hint())));
}

/*
 * converge.set_owner(): give the database, and the application's objects that superusers own, to an
 * ordinary role on this node.  Returns the number of objects.
 */
CVG_FUNCTION(set_owner)
{
	const char *name = NameStr(*PG_GETARG_NAME(0));
	const char *owner = quote_identifier(name);
	List	   *objects = NIL;
	CvgTrusted	caller;
	uint64		n;

	if (superuser_arg(get_role_oid(name, false)))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("role \"%s\" is a superuser", name),
				 errhint("Create an ordinary role for the application on every node.")));
	caller = cvg_trusted_begin();
	n = cvg_sql(objects_query, "");
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		if (cvg_sql_bool(i, 2))
			ereport(NOTICE,
					(errmsg("%s keeps its owner", cvg_sql_text(i, 1)),
					 errdetail("Its owner could gain the rights of a superuser.")));
		else
			objects = lappend(objects, cvg_sql_text(i, 1));
	}
	cvg_trusted_end(&caller);

	/* as the caller, and on this node only */
	cvg_run_command("ALTER DATABASE %s OWNER TO %s",
					quote_identifier(get_database_name(MyDatabaseId)), owner);
	foreach_ptr(char, object, objects)
		cvg_run_command("ALTER %s OWNER TO %s", object, owner);
	PG_RETURN_INT32(list_length(objects));
}
