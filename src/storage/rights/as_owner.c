/*-------------------------------------------------------------------------
 *
 * as_owner.c
 *	  Becoming the owner of a table, to run its code.
 *
 * as_owner.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "node/sql/sql.h"
#include "node/sql/user_settings.h"
#include "steps.h"
#include "storage/rights/as_owner.h"
#include "storage/rights/user_code.h"
#include "utils/plancache.h"
#include "utils/rel.h"
#include "utils/rls.h"
#include "utils/syscache.h"

#define RESTRICTED	(SECURITY_LOCAL_USERID_CHANGE | SECURITY_RESTRICTED_OPERATION)

/* Return a copy of the fixed part of a table's row in pg_class. */
static FormData_pg_class
class_row(Oid relid)
{
	HeapTuple	tuple = SearchSysCache1(RELOID, ObjectIdGetDatum(relid));
	FormData_pg_class row;

	if (!HeapTupleIsValid(tuple))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_TABLE),
				 errmsg("relation with OID %u does not exist", relid)));
	row = *(Form_pg_class) GETSTRUCT(tuple);
	ReleaseSysCache(tuple);
	return row;
}

/* Change the user, add flags to the security context, and open a GUC nest level. */
static CvgAsOwner
change_user(Oid role, int flags)
{
	CvgAsOwner	outer;

	GetUserIdAndSecContext(&outer.user, &outer.security);
	SetUserIdAndSecContext(role, outer.security | flags);
	outer.nest = NewGUCNestLevel();
	return outer;
}

/* Has become_owner() made the table's owner the current user? */
static bool
has_owners_role(const FormData_pg_class *table)
{
	return GetUserId() == table->relowner && InSecurityRestrictedOperation() &&
		InNoForceRLSOperation();
}

/* Is the search path that of the table's owner? */
static bool
has_owners_path(const FormData_pg_class *table)
{
	return strcmp(namespace_search_path, cvg_user_path(table->relowner, table->relnamespace)) == 0;
}

/* Do the work of cvg_as_owner(). */
static CvgAsOwner
become_owner(const FormData_pg_class *table, CvgOwnerSettings settings)
{
	/* a nested call keeps the settings, unless cvg_codec_enter() has replaced them with ours */
	bool		is_nested = has_owners_role(table) && !cvg_path_is_pinned() &&
		has_owners_path(table);
	CvgAsOwner	outer = change_user(table->relowner, RESTRICTED | SECURITY_NOFORCE_RLS);
	bool		for_code;

	if (is_nested)
		return outer;
	for_code = settings == CVG_ALL_SETTINGS ||
		(settings == CVG_SETTINGS_IF_CODE && cvg_table_runs_code(table->oid));
	cvg_pin_setting(&outer.nest, row_security == for_code, "row_security", for_code ? "on" : "off");
	if (for_code)
		cvg_pin_user_settings(&outer.nest, table->relnamespace);
	else
		cvg_pin_path(&outer.nest);
	if (settings == CVG_ONLY_PATH)
		cvg_pin_user_path(&outer.nest, table->relnamespace);
	return outer;
}

CvgAsOwner
cvg_as_owner(Oid relid, CvgOwnerSettings settings)
{
	FormData_pg_class table = class_row(relid);

	return become_owner(&table, settings);
}

CvgAsOwner
cvg_as_owner_of(Relation rel, CvgOwnerSettings settings)
{
	return become_owner(rel->rd_rel, settings);
}

CvgAsOwner
cvg_as_owner_to_run(Oid relid, SPIPlanPtr plan)
{
	CvgAsOwner	outer = cvg_as_owner(relid, CVG_SETTINGS_IF_CODE);

	cvg_pin_setting(&outer.nest, !row_security, "row_security", "off");
	ReleaseCachedPlan(SPI_plan_get_cached_plan(plan), NULL);
	cvg_as_owner_end(&outer);
	outer = cvg_as_owner(relid, cvg_table_runs_code(relid) ? CVG_ONLY_PATH : CVG_NO_SETTINGS);
	cvg_pin_setting(&outer.nest, !row_security, "row_security", "off");
	return outer;
}

/*
 * Keep a plan that ignores FORCE ROW LEVEL SECURITY from being used again for a client.  The server
 * tells cached plans apart only by the role and by the setting row_security.
 */
void
cvg_owner_plan_relation(PlannerInfo *root, RelOptInfo *rel)
{
	if (InNoForceRLSOperation() && InSecurityRestrictedOperation() && row_security &&
		MyBackendType != B_BG_WORKER && rel->rtekind == RTE_RELATION &&
		class_row(root->simple_rte_array[rel->relid]->relid).relforcerowsecurity)
		ResetPlanCache();
}

Oid
cvg_table_owner(Oid relid)
{
	return class_row(relid).relowner;
}

void
cvg_obey_policies(CvgAsOwner *outer)
{
	SetUserIdAndSecContext(GetUserId(), outer->security | RESTRICTED);
	cvg_pin_setting(&outer->nest, false, "row_security", "on");
}

CvgAsOwner
cvg_as_role(Oid role)
{
	CvgAsOwner	outer = change_user(role, RESTRICTED);

	cvg_pin_path(&outer.nest);
	return outer;
}

void
cvg_as_owner_end(const CvgAsOwner *outer)
{
	AtEOXact_GUC(false, outer->nest);
	SetUserIdAndSecContext(outer->user, outer->security);
}

List *
cvg_owner_settings(Oid relid)
{
	FormData_pg_class table = class_row(relid);

	return cvg_user_settings(table.relowner, table.relnamespace);
}

bool
cvg_runs_as_owner(Oid relid)
{
	FormData_pg_class table = class_row(relid);

	/* the owner's code may have set a path of its own */
	return has_owners_role(&table) &&
		(!cvg_path_is_pinned() || !cvg_table_runs_code(relid) || has_owners_path(&table));
}
