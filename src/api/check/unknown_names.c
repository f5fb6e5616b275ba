/*-------------------------------------------------------------------------
 *
 * unknown_names.c
 *	  Warning or raising an error when the user gives a name that matches nothing.
 *
 * The setting converge.topology, which says where each node is, and the trigger converge.only_at(),
 * which allows writes on one node only, take the names of nodes.  A node may join later, so an
 * unknown name is accepted with a WARNING.  converge.check() goes on reporting it as
 * node_name_unknown, and also covers names from a configuration file, and nodes that have been
 * removed since.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "commands/dbcommands.h"
#include "node/backend/scope.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "steps.h"
#include "storage/table/user_tables.h"
#include "utils/array.h"
#include "utils/builtins.h"

/* Return the node names (char *) that a SET gives to converge.topology; NIL for any other SET. */
static List *
nodes_in_setting(VariableSetStmt *stmt)
{
	CvgTopology *topology;
	List	   *names = NIL;

	if (stmt->kind != VAR_SET_VALUE || pg_strcasecmp(stmt->name, "converge.topology") != 0)
		return NIL;
	topology = palloc_object(CvgTopology);
	if (cvg_topology_parse(ExtractSetVariableArgs(stmt), topology, NULL) != CVG_OK)
		return NIL;
	for (int i = 0; i < topology->nlocations; i++)
		names = lappend(names, topology->locations[i].node);
	return names;
}

/*
 * Return the node names (char *) that a statement gives to converge.topology for this database, or
 * to a converge.only_at() trigger.
 */
static List *
nodes_in_statement(Node *stmt)
{
	if (IsA(stmt, VariableSetStmt))
		return nodes_in_setting((VariableSetStmt *) stmt);
	if (IsA(stmt, AlterSystemStmt))
		return nodes_in_setting(((AlterSystemStmt *) stmt)->setstmt);
	if (IsA(stmt, AlterDatabaseSetStmt) &&
		get_database_oid(((AlterDatabaseSetStmt *) stmt)->dbname, true) == MyDatabaseId)
		return nodes_in_setting(((AlterDatabaseSetStmt *) stmt)->setstmt);
	if (IsA(stmt, CreateTrigStmt))
	{
		CreateTrigStmt *trigger = (CreateTrigStmt *) stmt;
		bool		is_ours = list_length(trigger->funcname) == 1 ||
			strcmp(strVal(linitial(trigger->funcname)), CVG_SCHEMA) == 0;

		if (is_ours && strcmp(strVal(llast(trigger->funcname)), "only_at") == 0 &&
			list_length(trigger->args) == 1)
			return list_make1(pstrdup(strVal(linitial(trigger->args))));
	}
	return NIL;
}

/* Is this the name of this node, of another member of its group, or of a configured peer? */
static bool
is_known_node(CvgDb *db, const char *name)
{
	CvgMemberSlot member;

	/* cvg_member_is_current() is false for a member that has been removed from the group */
	if (cvg_member_get(db, name, &member))
		return cvg_member_is_current(&member);
	return strcmp(name, cvg_node_name) == 0 || cvg_peer_find(db, name) >= 0;
}

/*
 * Run a utility statement.  If it comes from a client and names a node that this node does not
 * know, raise a WARNING afterwards.  This is a step of the utility hook (steps.c).
 */
void
cvg_unknown_names_utility(CvgUtility *u)
{
	/* CVG_DDL_TRACKING is suspended while we run a command of our own */
	bool		is_users = MyBackendType == B_BACKEND && !cvg_is_suspended(CVG_DDL_TRACKING);
	List	   *names = is_users ? nodes_in_statement(u->statement->utilityStmt) : NIL;
	CvgDb	   *db = names != NIL ? cvg_db_find(MyDatabaseId) : NULL;

	cvg_utility_go_on(u);
	foreach_ptr(char, name, db != NULL ? names : NIL)
	{
		if (!is_known_node(db, name))
			ereport(WARNING,
					(errcode(ERRCODE_UNDEFINED_OBJECT),
					 errmsg("node \"%s\" is not a known member of the group", name),
					 errhint("Unless it is yet to join, take its exact name from "
							 "converge.nodes.")));
	}
}

/*
 * converge_internal.check_choice(parameter, value, choices): raise an error unless the value is one
 * of the choices, in any case of letters.  Functions written in SQL use this to check an argument.
 */
CVG_FUNCTION(check_choice)
{
	const char **choices;
	Datum	   *items;
	int			nitems;

	deconstruct_array(PG_GETARG_ARRAYTYPE_P(2), TEXTOID, -1, false, TYPALIGN_INT, &items, NULL,
					  &nitems);
	choices = palloc0_array(const char *, nitems + 1);
	for (int i = 0; i < nitems; i++)
		choices[i] = TextDatumGetCString(items[i]);
	(void) cvg_parse_choice(text_to_cstring(PG_GETARG_TEXT_PP(0)),
							text_to_cstring(PG_GETARG_TEXT_PP(1)), choices);
	PG_RETURN_VOID();
}
