/*-------------------------------------------------------------------------
 *
 * arguments.c
 *	  Checking the tables and other arguments that users pass to our SQL functions.
 *
 * user_tables.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "miscadmin.h"
#include "node/backend/errors.h"
#include "storage/table/user_tables.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/rls.h"

void
cvg_check_owner(Oid relid)
{
	char	   *name = get_rel_name(relid);

	if (name == NULL)
		cvg_report_no_relation(relid);
	if (!cvg_class_ownercheck(relid, GetUserId()))
		aclcheck_error(ACLCHECK_NOT_OWNER,
					   get_relkind_objtype(get_rel_relkind(relid)), name);
}

bool
cvg_rows_are_hidden(Oid relid)
{
	Oid			root = cvg_registered_root(relid);

	return check_enable_rls(relid, InvalidOid, true) == RLS_ENABLED ||
		(OidIsValid(root) && check_enable_rls(root, InvalidOid, true) == RLS_ENABLED);
}

void
cvg_check_owner_of_all_rows(Oid relid)
{
	cvg_check_owner(relid);
	if (cvg_rows_are_hidden(relid))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("row-level security hides rows of table \"%s\" from the current user",
						get_rel_name(relid)),
				 errdetail("This function must process all rows, regardless of policies."),
				 errhint("Call it as a superuser, or as a member of the owning role that has "
						 "BYPASSRLS.")));
}

Relation
cvg_open_own_table(Oid relid, LOCKMODE lockmode)
{
	Relation	rel;

	cvg_check_owner(relid);
	rel = try_relation_open(relid, lockmode);
	if (rel == NULL)
		cvg_report_no_relation(relid);
	cvg_check_owner(relid);		/* it may have changed while we waited */
	return rel;
}

CvgRel *
cvg_check_replicated(Relation rel)
{
	CvgRel	   *info = cvg_rel(rel);

	if (info == NULL)
		cvg_report_not_replicated(RelationGetRelationName(rel), "Use converge.replicate() first.");
	return info;
}

void
cvg_check_registered(Oid relid, CvgRegistration *reg)
{
	if (!cvg_registration_find(relid, reg))
		cvg_report_not_replicated(get_rel_name(relid), "Use converge.replicate() first.");
}

void
cvg_refuse_change(Oid relid, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_IN_USE),
			 errmsg("table \"%s\" is replicated", get_rel_name(relid)),
			 errdetail("%s", detail),
			 errhint("Use converge.unreplicate() first.")));
}

void
cvg_check_argument(FunctionCallInfo fcinfo, int arg, const char *name)
{
	if (PG_ARGISNULL(arg))
		ereport(ERROR,
				(errcode(ERRCODE_NULL_VALUE_NOT_ALLOWED),
				 errmsg("parameter \"%s\" must not be null", name)));
}

int
cvg_parse_choice(const char *parameter, const char *value, const char *const *choices)
{
	StringInfoData list;

	initStringInfo(&list);
	for (int i = 0; choices[i] != NULL; i++)
	{
		if (pg_strcasecmp(value, choices[i]) == 0)
			return i;
		appendStringInfo(&list, "%s%s", i > 0 ? ", " : "", choices[i]);
	}
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			 errmsg("invalid value for parameter \"%s\": \"%s\"", parameter, value),
			 errhint("Available values: %s.", list.data)));
}

Oid
cvg_table_of_row(Oid type, const char *hint)
{
	Oid			relid = get_typ_typrelid(type);

	if (!OidIsValid(relid))
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("type %s is not the row type of a table", format_type_be(type)),
				 hint != NULL ? errhint("%s", hint) : 0));
	return relid;
}
