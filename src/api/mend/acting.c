/*-------------------------------------------------------------------------
 *
 * acting.c
 *	  The role in which unite(), restore() and undo_unite() work on each table.
 *
 * A deferred trigger would run at the commit, as the caller, so the server refuses to defer one in
 * a security-restricted operation.  Therefore constraints are immediate while we act as an owner.
 * acting.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/mend/acting.h"
#include "node/sql/sql.h"
#include "node/sql/user_settings.h"
#include "storage/rights/user_code.h"
#include "storage/table/user_tables.h"
#include "utils/acl.h"
#include "utils/lsyscache.h"

/* Selects the command that defers what is INITIALLY DEFERRED.  Constraints may share a name. */
static const char defer_query[] =
"SELECT 'SET CONSTRAINTS ' || string_agg(name, ', ') || ' DEFERRED' FROM"
" (SELECT format('%s.%I', connamespace::regnamespace, conname) AS name FROM pg_constraint"
"  WHERE NOT pg_is_other_temp_schema(connamespace) GROUP BY connamespace, conname"
"  HAVING bool_or(condeferred) AND bool_and(condeferrable)) c";

CvgActor
cvg_actor_begin(void)
{
	return (CvgActor) {GetUserId(), pstrdup(GetConfigOption("timezone", false, false)),
					   pstrdup(GetConfigOption("datestyle", false, false))};
}

void
cvg_actor_end(const CvgActor *caller)
{
	char	   *command = caller->is_immediate ? cvg_trusted_text(defer_query, "") : NULL;

	if (command != NULL)
		(void) cvg_trusted_sql(command, "");
}

CvgAsOwner
cvg_act_on(CvgActor *caller, Oid relid)
{
	Oid			owner = cvg_table_owner(relid);
	Oid			role = has_privs_of_role(caller->role, owner) ? owner : caller->role;
	CvgAsOwner	outer = {InvalidOid};

	/* this fires the triggers that are deferred so far, which are the caller's */
	if (!caller->is_immediate && (role != caller->role || InSecurityRestrictedOperation()))
	{
		Assert(GetUserId() == caller->role);
		(void) cvg_sql("SET CONSTRAINTS ALL IMMEDIATE", "");
		caller->is_immediate = true;
	}
	if (role == GetUserId())
		return outer;
	outer = role == owner ? cvg_as_owner(relid, CVG_ALL_SETTINGS) : cvg_as_role(role);
	if (role != owner)
		cvg_pin_user_settings(&outer.nest, get_rel_namespace(relid));
	if (!has_bypassrls_privilege(caller->role))
		cvg_obey_policies(&outer);
	cvg_pin_input_formats(&outer.nest);
	return outer;
}

void
cvg_act_end(const CvgAsOwner *outer)
{
	if (OidIsValid(outer->user))
		cvg_as_owner_end(outer);
}

int
cvg_pin_callers_times(const CvgActor *caller, Oid relid, const Bitmapset *columns)
{
	Relation	rel = table_open(relid, AccessShareLock);
	bool		stay = GetUserId() == caller->role;
	int			nest = 0;

	cvg_foreach_column(att, rel)
		stay |= (columns == NULL || bms_is_member(att->attnum, columns)) &&
			cvg_type_runs_code(getBaseType(att->atttypid));
	table_close(rel, NoLock);
	cvg_pin_setting(&nest, stay, "timezone", caller->timezone);
	cvg_pin_setting(&nest, stay, "datestyle", caller->datestyle);
	return nest;
}
