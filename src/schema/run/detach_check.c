/*-------------------------------------------------------------------------
 *
 * detach_check.c
 *	  The CHECK constraint of a DETACH CONCURRENTLY that has to run as a plain DETACH.
 *
 * With CONCURRENTLY, the server leaves the partition's bounds on the table as a constraint.  Inside
 * a transaction, as in a resync, the command can only run without that word.  We then add the
 * constraint by the server's rule, since a later command may name it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "catalog/partition.h"
#include "commands/tablecmds.h"
#include "node/sql/sql.h"
#include "nodes/makefuncs.h"
#include "optimizer/optimizer.h"
#include "schema/run/detach_check.h"
#include "utils/lsyscache.h"
#include "utils/partcache.h"
#include "utils/ruleutils.h"

List *
cvg_detach_conditions(Oid relid)
{
	List	   *conditions = NIL;
	Relation	parent;
	Relation	partition;

	if (!OidIsValid(relid) || !get_rel_relispartition(relid))
		return NIL;

	/* the DETACH takes these locks too, in this order */
	parent = table_open(get_partition_parent(relid, true), AccessExclusiveLock);
	partition = table_open(relid, AccessExclusiveLock);

	/* the condition of a hash partition would name the parent */
	if (RelationGetPartitionKey(parent)->strategy != PARTITION_STRATEGY_HASH)
		conditions = (List *) eval_const_expressions(NULL,
													 (Node *) RelationGetPartitionQual(partition));
	table_close(partition, NoLock);
	table_close(parent, NoLock);
	return conditions;
}

char *
cvg_detach_check_command(Oid relid, List *conditions)
{
	Relation	table;
	bool		is_implied;

	if (conditions == NIL || get_rel_relispartition(relid))
		return NULL;
	table = table_open(relid, NoLock);
	is_implied = PartConstraintImpliedByRelConstraint(table, conditions);
	table_close(table, NoLock);
	if (is_implied)
		return NULL;
	return psprintf("ALTER TABLE %s ADD CHECK (%s)", cvg_qualified_name(relid),
					deparse_expression((Node *) make_ands_explicit(conditions),
									   deparse_context_for(get_rel_name(relid), relid), false,
									   false));
}
