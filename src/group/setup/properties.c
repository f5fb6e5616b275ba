/*-------------------------------------------------------------------------
 *
 * properties.c
 *	  Giving a joining database the owner, privileges and settings of the member's.
 *
 * join_group() calls this file with "group", the member's converge_internal.group_description as
 * JSON.  api/check/properties.sql computes the differences.  We copy what belongs to the database
 * and any session could set.  We only name secrets, settings that need a superuser, and what
 * belongs to the server, whose other databases it would affect.  What was set here beforehand
 * stays, unless the member has another value for it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "commands/dbcommands.h"
#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "utils/acl.h"
#include "utils/builtins.h"

/* The properties in which the description in $1 differs from this database. */
#define DIFFERENCES	"converge_internal.property_differences($1::jsonb -> 'properties')"

void
cvg_check_locale(CvgNewNode *node, const char *group, bool tolerate)
{
	char	   *options;

	if (cvg_trusted_sql("SELECT FROM " DIFFERENCES " WHERE kind = 'locale'", "s", group) == 0)
		return;
	options = cvg_trusted_text("SELECT concat(format('ENCODING %L', getdatabaseencoding()),"
							   "   string_agg(format(' %s %L', name, value), '' ORDER BY name))"
							   " FROM jsonb_to_recordset($1::jsonb -> 'properties')"
							   "   p (kind text, name text, value text)"
							   " WHERE kind = 'locale' AND name ~ '^[A-Z_]+$'", "s", group);
	if (tolerate)
		ereport(WARNING,
				(errmsg("this database has a different locale than the group"),
				 errdetail("The group has %s. Generated columns, unique indexes, and the order of "
						   "text can differ between nodes.", options)));
	else
		cvg_obstacle(node, "This database has a different locale than the group. Create it again "
					 "with CREATE DATABASE %s TEMPLATE template0 %s; To join with this locale, "
					 "load the schema yourself first.",
					 quote_identifier(get_database_name(MyDatabaseId)), options);
}

/*
 * Give the database to the role that owns the member's, if a superuser owns it here and that role
 * is none.  Schema "public" belongs to the owner of the database, who could create no table
 * otherwise.
 */
static void
take_owner(const char *member, const char *group)
{
	char	   *owner = cvg_json_get(group, "owner");

	if (cvg_trusted_sql("SELECT FROM pg_database d, pg_roles here, pg_roles there"
						" WHERE d.datname = current_database() AND here.oid = d.datdba"
						" AND there.rolname = $1 AND here.rolsuper AND NOT there.rolsuper",
						"s", owner) == 0)
		return;
	(void) cvg_trusted_sql(psprintf("ALTER DATABASE %s OWNER TO %s",
									quote_identifier(get_database_name(MyDatabaseId)),
									quote_identifier(owner)), "");
	ereport(NOTICE,
			(errmsg("changed the owner of the database to role \"%s\", as on node \"%s\"", owner,
					member)));
}

/*
 * Run a command.  "arg" is a row with its text and the OID of the role to run it as, or NULL.  An
 * error restores the user.
 */
static void
run_command(void *arg)
{
	char	  **row = arg;
	CvgTrusted	caller = cvg_trusted_begin();

	if (row[1] != NULL)
		SetUserIdAndSecContext(atooid(row[1]), caller.security | SECURITY_LOCAL_USERID_CHANGE);
	(void) cvg_sql(row[0], "");
	cvg_trusted_end(&caller);
}

/*
 * Grant CONNECT to the peers' role if it lacks that.  It may have relied on a privilege of PUBLIC
 * that is revoked now.
 */
static void
let_peers_connect(const char *role)
{
	if (cvg_trusted_sql("SELECT WHERE has_database_privilege($1::name, current_database(),"
						" 'CONNECT')", "s", role) == 0)
		(void) cvg_trusted_sql(psprintf("GRANT CONNECT ON DATABASE %s TO %s",
										quote_identifier(get_database_name(MyDatabaseId)),
										quote_identifier(role)), "");
}

void
cvg_copy_properties(const CvgNewNode *node, const char *member, const char *group)
{
	Assert(IsTransactionState());
	(void) cvg_db_settings_lock(true);
	take_owner(member, group);
	foreach_ptr(CvgColumnText, row,
				cvg_json_rows("SELECT command, r.oid, subject FROM " DIFFERENCES
							  " LEFT JOIN pg_roles r ON r.rolname = grantor AND kind = 'privilege'"
							  " WHERE is_copied AND command IS NOT NULL AND missing_role IS NULL"
							  " ORDER BY place", group))
	{
		ErrorData  *error = cvg_attempt(run_command, row);

		/* a command fails if this server does not know a setting or its value */
		cvg_rethrow_if_canceled(error);
		if (error != NULL)
			ereport(WARNING, (errmsg("could not copy %s: %s", row[2], error->message)));
	}
	let_peers_connect(node->role);
}

void
cvg_name_missing_properties(const char *member, const char *group)
{
	char	   *commands = cvg_trusted_text("SELECT string_agg(concat(command,"
											"   CASE WHEN is_secret THEN ' -- with its value'"
											"     WHEN missing_role IS NOT NULL"
											"     THEN ' -- after creating the role' END),"
											"   chr(10) ORDER BY kind, command)"
											" FROM " DIFFERENCES " WHERE command IS NOT NULL"
											"   AND (is_compared OR missing_role IS NULL)",
											"s", group);

	if (commands != NULL)
		ereport(WARNING,
				(errmsg("some settings or privileges of node \"%s\" were not copied", member),
				 errdetail("Secrets, settings that require a superuser, and what belongs to roles "
						   "or to the server are left to the administrator."),
				 errhint("Review these commands, and run them on this node:\n%s", commands)));
}
