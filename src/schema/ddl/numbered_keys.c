/*-------------------------------------------------------------------------
 *
 * numbered_keys.c
 *	  Checking the commands that bring a sequence into the key of a replicated table.
 *
 * schema/ids/colliding_keys.c decides whether other nodes could generate the same keys.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/index.h"
#include "catalog/namespace.h"
#include "commands/extension.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "schema/ids/colliding_keys.h"
#include "schema/replicate/replicate.h"
#include "steps.h"
#include "utils/lsyscache.h"

extern PGDLLEXPORT Datum change_key(PG_FUNCTION_ARGS);

/*
 * Return the sequences of a replicated table's key, and of the index that will become its key
 * once all nodes have it.
 */
static List *
present_sequences(Oid relid)
{
	CvgRegistration reg;

	if (!cvg_registration_find(relid, &reg))
		return NIL;
	return cvg_add_key_sequences(cvg_add_key_sequences(NIL, reg.key_index),
						 cvg_key_is_named(relid) ? InvalidOid : cvg_likely_key(relid));
}

/* Refuse a command that brings a sequence into a key, if that can collide.  A utility hook step. */
void
cvg_colliding_keys_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	RangeVar   *table = NULL;
	Oid			relid = InvalidOid;
	List	   *before = NIL;

	if (IsA(stmt, AlterTableStmt))
		table = ((AlterTableStmt *) stmt)->relation;
	else if (IsA(stmt, IndexStmt) && ((IndexStmt *) stmt)->unique &&
			 !((IndexStmt *) stmt)->concurrent)
		table = ((IndexStmt *) stmt)->relation;

	/* a concurrent detach commits, and changes no key */
	if (table != NULL && u->context != PROCESS_UTILITY_SUBCOMMAND &&
		!cvg_is_suspended(CVG_DDL_TRACKING) && !creating_extension &&
		!(IsA(stmt, AlterTableStmt) &&
		  linitial_node(AlterTableCmd, ((AlterTableStmt *) stmt)->cmds)->subtype ==
		  AT_DetachPartition) && cvg_extension_exists())
		relid = RangeVarGetRelid(table, NoLock, true);
	if (!OidIsValid(relid) || !cvg_registration_find(relid, NULL) || !cvg_keys_may_collide() ||
		!cvg_class_ownercheck(relid, GetUserId()))
	{
		cvg_utility_go_on(u);
		return;
	}
	before = present_sequences(relid);
	cvg_utility_go_on(u);
	CommandCounterIncrement();
	cvg_refuse_collisions(present_sequences(relid), before);
}

/* converge.change_key(table, key): check the new key before other nodes are asked to stop. */
CVG_FUNCTION(change_key_checked)
{
	Oid			relid = PG_ARGISNULL(0) ? InvalidOid : PG_GETARG_OID(0);
	CvgRegistration reg;

	if (OidIsValid(relid) && cvg_registration_find(relid, &reg) && cvg_keys_may_collide() &&
		cvg_class_ownercheck(relid, GetUserId()))
	{
		Oid			index = PG_ARGISNULL(1) ? cvg_likely_key(relid) :
			get_relname_relid(NameStr(*PG_GETARG_NAME(1)), get_rel_namespace(relid));

		if (IndexGetRelation(index, true) == relid)
			cvg_refuse_collisions(cvg_add_key_sequences(NIL, index),
								  cvg_add_key_sequences(NIL, reg.key_index));
	}
	return change_key(fcinfo);
}
