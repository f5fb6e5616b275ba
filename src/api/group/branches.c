/*-------------------------------------------------------------------------
 *
 * branches.c
 *	  The SQL functions that declare branches, and that show their terms.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "commands/trigger.h"
#include "core/members/peers.h"
#include "executor/spi.h"
#include "node/backend/errors.h"
#include "node/backend/result_rows.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/member_slots.h"
#include "schema/replicate/split_tables.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/table/user_tables.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"

/* Return why the node with this name cannot be a branch, or NULL. */
static const char *
find_objection(CvgDb *db, const char *name)
{
	CvgNodeState state = cvg_node_state(name);
	CvgMemberSlot member;
	bool		is_known = cvg_member_get(db, name, &member) && !member.expected;

	if (state == CVG_NODE_LEFT || (is_known && (member.flags & CVG_REPORT_FORGOTTEN) != 0))
		return "A node of this name has been removed from the group.";
	if (cvg_branch_find(name) == NULL &&
		(is_known || state == CVG_NODE_ACTIVE || strcmp(name, db->node_name) == 0))
		return "The node is already a member of the group, and is not a branch.";
	return NULL;
}

/* ERROR unless the node with this name can be a branch. */
static void
check_name(const char *name)
{
	const char *problem = cvg_node_name_problem(name);

	if (problem != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid node name: \"%s\"", name),
				 errdetail("%s", problem)));
	cvg_await_members(cvg_db());
	if ((problem = find_objection(cvg_db(), name)) != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot make node \"%s\" a branch", name),
				 errdetail("%s", problem),
				 errhint("Add the branch under a new name.")));
}

/* converge.add_branch(name, owns): declare a branch, or replace its values. */
CVG_FUNCTION(add_branch)
{
	const char *name;
	bool		is_new;

	cvg_check_argument(fcinfo, 0, "name");
	cvg_check_argument(fcinfo, 1, "owns");
	cvg_check_sets_terms("converge.add_branch()");
	name = text_to_cstring(PG_GETARG_TEXT_PP(0));
	if (array_contains_nulls(PG_GETARG_ARRAYTYPE_P(1)))
		ereport(ERROR,
				(errcode(ERRCODE_NULL_VALUE_NOT_ALLOWED),
				 errmsg("parameter \"owns\" must not contain nulls")));
	check_name(name);
	is_new = cvg_branch_find(name) == NULL;
	cvg_branch_declare(name, OidOutputFunctionCall(F_ARRAY_OUT, PG_GETARG_DATUM(1)));
	if (is_new)
		cvg_branch_end_sessions(name);
	PG_RETURN_VOID();
}

/* The trigger on converge.branch_values that sets a dump's rows aside while this is no node. */
CVG_FUNCTION(restore_branch)
{
	TriggerData *trigger = (TriggerData *) fcinfo->context;
	TupleDesc	desc;

	if (!CALLED_AS_TRIGGER(fcinfo) ||
		RelationGetNamespace(trigger->tg_relation) != get_namespace_oid(CVG_SCHEMA, false))
		cvg_report_not_trigger("restore_branch");
	if (cvg_has_own_name())
		return PointerGetDatum(trigger->tg_trigtuple);
	desc = RelationGetDescr(trigger->tg_relation);
	cvg_branch_restore(SPI_getvalue(trigger->tg_trigtuple, desc, 1),
					   SPI_getvalue(trigger->tg_trigtuple, desc, 2));
	return PointerGetDatum(NULL);
}

/* converge.branch_value(): return the one value that this branch owns. */
CVG_FUNCTION(branch_value)
{
	const CvgBranch *own = cvg_own_branch();

	if (own == NULL || own->owned[CVG_SPLIT_TEXT].n != 1)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 own == NULL ? errmsg("this node is not a branch") :
				 errmsg("this branch does not own exactly one value"),
				 errhint("Give the split column a value explicitly.")));
	PG_RETURN_TEXT_P(cstring_to_text(linitial(own->owns)));
}

/* converge_internal.table_access(table): return a row for the view converge.branch_tables. */
CVG_FUNCTION(table_access)
{
	CvgAccess	access = cvg_table_access(PG_GETARG_OID(0));

	return cvg_return_row(fcinfo, cvg_col_text(cvg_reaches[access.read]),
						  cvg_col_text(cvg_reaches[access.write]),
						  cvg_col(Int16GetDatum(access.split_column)), cvg_col_bool(access.deletes),
						  cvg_col_bool(access.set.stamp != 0));
}
