/*-------------------------------------------------------------------------
 *
 * schema.c
 *	  Checks, for the install and update scripts, that only superusers control schema converge.
 *
 * CREATE EXTENSION reuses an existing schema of that name, such as one restored from a dump.  Anyone who
 * could create functions or operators in it could get them called with superuser privileges.  So the
 * schema and its contents must belong to superusers, and nobody else may create objects there.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/sql.h"
#include "shmem.h"

/* What is wrong, and what to do about it. */
static const char faults_query[] =
"SELECT format('It belongs to role \"%s\", which is not a superuser.', r.rolname), 'Rename or drop the schema; CREATE EXTENSION makes it anew.'"
"  FROM pg_namespace n JOIN pg_roles r ON r.oid = n.nspowner WHERE n.nspname = 'converge' AND NOT r.rolsuper"
" UNION ALL"
" SELECT format('%s may create objects in it.', coalesce('Role \"' || r.rolname || '\"', 'Everybody')), 'Use REVOKE CREATE ON SCHEMA converge.'"
"  FROM pg_namespace n CROSS JOIN LATERAL aclexplode(n.nspacl) a LEFT JOIN pg_roles r ON r.oid = a.grantee"
"  WHERE n.nspname = 'converge' AND a.privilege_type = 'CREATE' AND r.rolsuper IS NOT TRUE"
" UNION ALL"
" SELECT format('There is %s \"%s\" of role \"%s\" in it.', o.kind, o.name, r.rolname), 'Drop it, or move it to another schema.'"
"  FROM (SELECT 'function', 'pg_proc'::regclass, oid, proname, pronamespace, proowner FROM pg_proc"
"        UNION ALL SELECT 'operator', 'pg_operator'::regclass, oid, oprname, oprnamespace, oprowner FROM pg_operator"
"        UNION ALL SELECT 'type', 'pg_type'::regclass, oid, typname, typnamespace, typowner FROM pg_type"
"        UNION ALL SELECT 'relation', 'pg_class'::regclass, oid, relname, relnamespace, relowner FROM pg_class)"
"       o (kind, catalog, oid, name, schema, owner) JOIN pg_roles r ON r.oid = o.owner"
"  WHERE o.schema = (SELECT oid FROM pg_namespace WHERE nspname = 'converge') AND NOT r.rolsuper"
"    AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = o.catalog AND d.objid = o.oid AND d.deptype = 'e')";

/* Warn now, since a missing preload would otherwise go unnoticed until a function needs it. */
static void
warn_of_library(void)
{
	if (cvg_shared == NULL)
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("pg_converge was not loaded when the server started, so nothing can be replicated"),
				 errhint("Add \"pg_converge\" to shared_preload_libraries and restart the server.")));
}

CVG_FUNCTION(check_schema)
{
	CvgTrusted	caller;

	warn_of_library();
	caller = cvg_trusted_begin();
	if (cvg_sql(faults_query, "") > 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("schema \"%s\" is not safe to use for extension \"pg_converge\"", "converge"),
				 errdetail_internal("%s", cvg_sql_text(0, 1)),
				 errhint("%s", cvg_sql_text(0, 2))));
	cvg_trusted_end(&caller);
	PG_RETURN_VOID();
}
