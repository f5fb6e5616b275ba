/*-------------------------------------------------------------------------
 *
 * branches.c
 *	  The SQL functions that declare and reinitialize branches, and that show their terms.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/group/branch_names.h"
#include "catalog/pg_type.h"
#include "core/members/peers.h"
#include "group/majority/vote.h"
#include "group/members/give_orders.h"
#include "group/members/rights_view.h"
#include "node/backend/errors.h"
#include "node/backend/result_rows.h"
#include "node/catalog/recovery.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/peer/branch_peers.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "replication/reports/admission.h"
#include "schema/notes/access_notes.h"
#include "schema/replicate/label_values.h"
#include "schema/replicate/split_tables.h"
#include "storage/log/attach.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/array.h"
#include "utils/builtins.h"

/*
 * Order these branches (char *) to be reinitialized.  That ends a recovery from them, unless the
 * order only overrules the check of row states.
 */
static void
give_orders(CvgDb *db, List *names, CvgBranchOrder order)
{
	int			left = cvg_ids_left_after_orders(db, names);

	cvg_renew_for_branches(db, names);
	foreach_ptr(char, name, names)
	{
		bool		stays_named = order.ignore_states && cvg_branch_is_named(name);

		if (!stays_named)
			cvg_recovery_end(name, 0);
		cvg_give_order(db, name, order, stays_named);
	}
	ereport(NOTICE,
			(errmsg_plural("%d branch will be reinitialized when it next connects",
						   "%d branches will be reinitialized when they next connect",
						   list_length(names), list_length(names)),
			 errdetail("After that, %d of the group's %d replica ids are left.", left,
					   CVG_MAX_ORIGINS),
			 errhint("See converge.branches for the progress.")));
}

/* Does a member have rights in any row of a bounded counter? */
static bool
holds_rights(const char *name)
{
	foreach_ptr(CvgRightsColumn, column, cvg_rights_columns())
	{
		if (cvg_has_rows(column->relid,
						 psprintf("EXISTS (SELECT FROM converge.rights(%s) held WHERE"
								  " held.amount > 0 AND split_part(held.replica, '~', 1) = %s)",
								  quote_identifier(column->name), quote_literal_cstr(name))))
			return true;
	}
	return false;
}

/* Return why a member that has all rows cannot be turned into a branch now, or NULL. */
static const char *
find_objection(CvgDb *db, const char *name)
{
	char	   *item = cvg_peer_list_find(name);
	char		role[NAMEDATALEN];
	CvgMemberSlot member;

	if (item == NULL || strcmp(name, db->node_name) == 0 || !cvg_conninfo_inbound_role(item, role))
		return "The node is a member of the group, and is not an inbound peer of this node.";

	/* one that our list calls a branch already cannot connect until it is declared */
	if (!cvg_member_get(db, name, &member) || member.witness ||
		(member.server_pid == 0 && !cvg_node_is_branch(name)) ||
		cvg_node_state(name) == CVG_NODE_JOINING)
		return "The node is not an active member that is connected to this node.";
	if (cvg_is_voter(name) ||
		cvg_trusted_sql("SELECT FROM converge.nodes WHERE node_name = $1 AND voter", "s", name) > 0)
		return "The node is a voter. Choose other voters with converge.set_voters() first.";
	if (holds_rights(name))
		return "The node holds rights of a bounded counter. Transfer them to an office first, "
			"while their column has the strategy \"manual\".";
	return NULL;
}

/* ERROR unless the node with this name can be a branch.  Returns whether it has all rows now. */
static bool
check_name(CvgDb *db, const char *name)
{
	const char *problem = cvg_node_name_problem(name);
	bool		is_full;

	if (problem != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid node name: \"%s\"", name),
				 errdetail("%s", problem)));
	cvg_await_members(db);
	is_full = cvg_branch_find(name) == NULL &&
		(cvg_acquaintance(db, name) == CVG_NAME_OF_MEMBER ||
		 cvg_node_state(name) == CVG_NODE_ACTIVE || strcmp(name, db->node_name) == 0);
	problem = cvg_node_was_removed(db, name) ?
		"A node of this name has been removed from the group." :
		is_full ? find_objection(db, name) :
				  NULL;
	if (problem != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot make node \"%s\" a branch", name),
				 errdetail("%s", problem)));
	return is_full;
}

/* ERROR if the group would have too many nodes once all declared branches and this one join. */
static void
check_has_room(CvgDb *db, const char *name)
{
	int			others = cvg_count_other_members(db, name);

	foreach_ptr(CvgBranch, branch, cvg_branches())
		others += !cvg_is_met_member(db, branch->name) && !cvg_node_was_removed(db, branch->name);
	if (others >= CVG_MAX_MEMBERS)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("cannot have more than %d nodes in a group", CVG_MAX_MEMBERS + 1),
				 errdetail("Declared branches count, even if they have yet to join."),
				 errhint("Remove a branch that is not needed with converge.expel_peer().")));
}

/* Return the values (char *) in a text[] without nulls. */
static List *
values_in(ArrayType *array)
{
	List	   *values = NIL;
	Datum	   *texts;
	int			n;

	deconstruct_array(array, TEXTOID, -1, false, TYPALIGN_INT, &texts, NULL, &n);
	for (int i = 0; i < n; i++)
		values = lappend(values, TextDatumGetCString(texts[i]));
	return values;
}

/*
 * ERROR if a branch is to get a value that no split column can hold, although there is one; or
 * that labels spell in another way.
 */
static void
check_values(const char *name, List *values)
{
	List	   *ranges = cvg_split_ranges();

	foreach_oid(relid, cvg_registered_tables())
	{
		if (get_rel_name(relid) != NULL && cvg_table_access(relid).is_label)
			cvg_check_label_values(cvg_label_value_columns(relid), name, values);
	}
	foreach_ptr(char, value, ranges != NIL ? values : NIL)
	{
		const CvgBranch *branch = cvg_branch_find(name);

		CHECK_FOR_INTERRUPTS();
		if (!cvg_ranges_hold(ranges, value) &&
			(branch == NULL ||
			 !cvg_is_owned(branch->owned[CVG_SPLIT_TEXT], cvg_split_value(CVG_SPLIT_TEXT, value))))
			ereport(ERROR,
					(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
					 errmsg("no column by which a table is split can hold the value \"%s\"", value),
					 errhint("Separate values by commas, as in '{7,8}'. If the value is for "
							 "another table, split that first.")));
	}
}

/* Return values (char *) with the present main value of a branch, which may be NULL, in front. */
static List *
keep_main_value(const CvgBranch *branch, List *values)
{
	foreach_ptr(char, value, branch != NULL && branch->owns != NIL ? values : NIL)
	{
		CvgSlice	number = cvg_split_value(CVG_SPLIT_INTEGER, value);

		if (strcmp(value, linitial(branch->owns)) == 0 ||
			(number.len > 0 &&
			 cvg_slice_eq(number, cvg_split_value(CVG_SPLIT_INTEGER, linitial(branch->owns)))))
			return lcons(value, list_delete_ptr(values, value));
	}
	return values;
}

/* converge.add_branch(name, owns): declare a branch, or replace its values. */
CVG_FUNCTION(add_branch)
{
	const char *name;
	List	   *values;
	bool		is_new;
	bool		is_full;

	cvg_check_argument(fcinfo, 0, "name");
	cvg_check_argument(fcinfo, 1, "owns");
	cvg_check_sets_terms("converge.add_branch()");
	name = text_to_cstring(PG_GETARG_TEXT_PP(0));
	if (array_contains_nulls(PG_GETARG_ARRAYTYPE_P(1)))
		ereport(ERROR,
				(errcode(ERRCODE_NULL_VALUE_NOT_ALLOWED),
				 errmsg("parameter \"owns\" must not contain nulls")));
	is_full = check_name(cvg_db(), name);
	is_new = cvg_branch_find(name) == NULL;
	values = values_in(PG_GETARG_ARRAYTYPE_P(1));
	check_values(name, values);
	if (is_new && !is_full)
		check_has_room(cvg_db(), name);
	cvg_values_open(name, cvg_array_text(values));
	cvg_branch_declare(name, cvg_array_text(keep_main_value(cvg_branch_find(name), values)),
					   cvg_stamp_draw(cvg_db()));
	if (is_full)
		give_orders(cvg_db(), list_make1(pstrdup(name)), (CvgBranchOrder) {.was_full = true});
	if (is_new)
		cvg_branch_end_sessions(name);
	PG_RETURN_VOID();
}

/*
 * converge.reinitialize_branches(names, ignore_commands, ignore_states): give these branches, or
 * all, the order.
 */
CVG_FUNCTION(reinitialize_branches)
{
	CvgBranchOrder order = {0};
	List	   *names;
	CvgDb	   *db;

	cvg_check_argument(fcinfo, 1, "ignore_commands");
	cvg_check_argument(fcinfo, 2, "ignore_states");
	order.ignore_commands = PG_GETARG_BOOL(1);
	order.ignore_states = PG_GETARG_BOOL(2);
	cvg_check_sets_terms("converge.reinitialize_branches()");
	db = cvg_db();
	cvg_await_members(db);
	names = PG_ARGISNULL(0) ? cvg_current_branches(db) : cvg_names_in(PG_GETARG_DATUM(0));
	foreach_ptr(char, name, names)
		cvg_check_is_branch(db, name);
	give_orders(db, names, order);
	PG_RETURN_VOID();
}

/* converge.branch_value(): return the main value of this branch, which is its first. */
CVG_FUNCTION(branch_value)
{
	const CvgBranch *own = cvg_own_branch();

	if (own == NULL || own->owns == NIL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 own == NULL ? errmsg("this node is not a branch") :
				 errmsg("this branch owns no value"),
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
						  cvg_col_bool(access.set.stamp != 0), cvg_col_bool(access.is_label),
						  cvg_col_text(access.is_label ? cvg_nulls_names[access.nulls] : NULL),
						  cvg_col_bool(access.has_reader), cvg_col_bool(access.by_rule));
}
