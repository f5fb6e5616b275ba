/*-------------------------------------------------------------------------
 *
 * inbound_roles.c
 *	  converge.inbound_roles: the roles that inbound peers have had in our list.
 *
 * See inbound_roles.h for what each function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/buf.h"
#include "miscadmin.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/meta.h"
#include "node/sql/sql.h"

/* The table has no key, so that the manager never waits for a session that adds the same row. */
void
cvg_inbound_role_note(const char *peer, const char *role)
{
	(void) cvg_trusted_sql("INSERT INTO converge.inbound_roles"
						   " SELECT $1, oid FROM pg_roles WHERE rolname = $2 EXCEPT"
						   " SELECT peer, role FROM converge.inbound_roles WHERE peer = $1",
						   "ss", peer, role);
}

void
cvg_inbound_role_release(const char *role)
{
	(void) cvg_trusted_sql("DELETE FROM converge.inbound_roles"
						   " WHERE role_name = $1 AND NOT is_source", "s", role);
}

/* Columns of converge.inbound_roles. */
enum
{
	ROLES_PEER = 1,
	ROLES_ROLE,
	ROLES_ROLE_NAME = 4
};

/* This runs no query, so that it can be asked before a transaction has chosen its isolation. */
List *
cvg_inbound_role_users(Oid role)
{
	char	   *role_name = GetUserNameFromId(role, true);
	List	   *names = NIL;
	CvgRows		rows;

	cvg_rows_read(&rows, CVG_T_INBOUND_ROLES, NULL);
	while (cvg_rows_next(&rows))
	{
		Datum		name = cvg_rows_get(&rows, ROLES_ROLE_NAME);

		if (DatumGetObjectId(cvg_rows_get(&rows, ROLES_ROLE)) == role ||
			(name != (Datum) 0 && role_name != NULL &&
			 strcmp(NameStr(*DatumGetName(name)), role_name) == 0))
			names = lappend(names, cvg_slice_string(cvg_rows_get_text(&rows, ROLES_PEER)));
	}
	cvg_rows_end(&rows);
	return names;
}

List *
cvg_inbound_peer_roles(const char *peer)
{
	List	   *roles = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT DISTINCT r.oid FROM converge.inbound_roles JOIN pg_roles r"
								 " ON r.oid = role OR rolname = role_name WHERE peer = $1", "s",
								 peer))
		roles = lappend_oid(roles, atooid(row[0]));
	return roles;
}

char *
cvg_inbound_roles_export(bool (*is_wanted) (Oid role))
{
	StringInfoData fields;

	initStringInfo(&fields);
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT r.oid, to_json(rolname), json_agg(DISTINCT peer)"
								 " FROM converge.inbound_roles JOIN pg_roles r"
								 " ON r.oid = role OR rolname = role_name"
								 " GROUP BY r.oid, rolname", ""))
	{
		if (is_wanted(atooid(row[0])))
			appendStringInfo(&fields, "%s%s: %s", fields.len > 0 ? ", " : "", row[1], row[2]);
	}
	return psprintf("{%s}", fields.data);
}

void
cvg_inbound_roles_import(const char *roles)
{
	if (roles != NULL)
		(void) cvg_trusted_sql("INSERT INTO converge.inbound_roles (peer, role_name)"
							   " SELECT jsonb_array_elements_text(value), rolname"
							   " FROM jsonb_each($1::jsonb) JOIN pg_roles ON rolname = key EXCEPT"
							   " SELECT peer, role_name FROM converge.inbound_roles", "s", roles);
}

void
cvg_trusted_source_write(const char *peer)
{
	(void) cvg_trusted_sql("UPDATE converge.inbound_roles SET is_source = NOT is_source"
						   " WHERE is_source = (peer IS DISTINCT FROM $1)", "s", peer);
}

char *
cvg_trusted_source(void)
{
	return cvg_trusted_text("SELECT peer FROM converge.inbound_roles WHERE is_source", "");
}
