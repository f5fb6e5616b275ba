/*-------------------------------------------------------------------------
 *
 * missing_parents.c
 *	  Running another node's ALTER TABLE at a branch, which may lack the parents of its rows.
 *
 * The office has validated its foreign keys on all rows, so a branch takes its word.  The server
 * has no way to skip a validation, except by what pg_constraint says: VALIDATE CONSTRAINT passes
 * over a key that is valid, and ALTER COLUMN TYPE over one that is not.  ATTACH PARTITION adopts
 * a valid key that the partition has already.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "commands/tablecmds.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "schema/run/missing_parents.h"
#include "storage/table/user_tables.h"

/* Mark a table's constraint as valid, with those of its partitions, if it is a foreign key. */
static void
mark_valid(Oid relid, const char *name)
{
	/* only PostgreSQL 18 has conenforced */
	(void) cvg_trusted_sql("WITH RECURSIVE keys AS (SELECT oid FROM pg_constraint c"
						   "   WHERE conrelid = $1 AND conname = $2::name AND contype = 'f'"
						   "     AND NOT to_jsonb(c) @> '{\"conenforced\": false}'"
						   "   UNION SELECT c.oid FROM pg_constraint c, keys k"
						   "   WHERE c.conparentid = k.oid)"
						   " UPDATE pg_constraint SET convalidated = true"
						   " WHERE oid IN (SELECT oid FROM keys) AND NOT convalidated",
						   "os", relid, name);
	CommandCounterIncrement();
}

/*
 * Mark the valid foreign keys from and to a table as not valid, and return their tables and names.
 * A key of a partitioned table cannot be marked so before PostgreSQL 18, and is left alone:
 * late_rows.c then runs the command without the rows.
 */
static List *
mark_not_valid(Oid relid)
{
	List	   *keys =
		cvg_trusted_rows("UPDATE pg_constraint c SET convalidated = false FROM pg_class t"
						 " WHERE $1 IN (c.conrelid, c.confrelid) AND c.contype = 'f'"
						 "   AND c.convalidated AND c.conparentid = 0"
						 "   AND t.oid = c.conrelid AND t.relkind = 'r'"
						 " RETURNING c.conrelid, c.conname", "o", relid);

	CommandCounterIncrement();
	return keys;
}

/*
 * Give a table with rows, which is about to be attached, the foreign keys of its future parent.
 * This runs as the current role, so it leaves out a key that the role may not add.
 */
static void
add_keys_of_parent(Oid relid, Oid parent)
{
	List	   *keys =
		cvg_trusted_rows("SELECT k.conname, format('ALTER TABLE %s ADD CONSTRAINT %I %s NOT VALID',"
						 "   t.oid::regclass, k.conname, pg_get_constraintdef(k.oid))"
						 " FROM pg_constraint k, pg_class t"
						 " WHERE t.oid = $1 AND t.relkind = 'r' AND pg_relation_size(t.oid) > 0"
						 "   AND k.conrelid = $2 AND k.contype = 'f' AND k.convalidated"
						 "   AND k.confrelid <> pg_partition_root($2)"
						 "   AND has_table_privilege($3, k.confrelid, 'REFERENCES')"
						 "   AND NOT EXISTS (SELECT FROM pg_constraint c"
						 "     WHERE c.oid = k.conparentid AND c.conrelid = $2"
						 "       OR c.conrelid = $1 AND (c.conname = k.conname"
						 "         OR pg_get_constraintdef(c.oid) = pg_get_constraintdef(k.oid)))",
						 "ooo", relid, parent, GetUserId());

	foreach_ptr(CvgColumnText, key, keys)
	{
		cvg_run_command("%s", key[1]);
		mark_valid(relid, key[0]);
	}
}

List *
cvg_validations_suspend(Node *stmt)
{
	AlterTableStmt *alter = (AlterTableStmt *) stmt;
	List	   *keys = NIL;

	if (!IsA(stmt, AlterTableStmt) || cvg_own_branch() == NULL)
		return NIL;
	foreach_node(AlterTableCmd, cmd, alter->cmds)
	{
		Oid			relid;

		if (cmd->subtype != AT_ValidateConstraint && cmd->subtype != AT_AlterColumnType &&
			cmd->subtype != AT_AttachPartition)
			continue;

		/* this checks the role's rights, and takes the lock that the statement will take */
		relid = AlterTableLookupRelation(alter, AlterTableGetLockLevel(alter->cmds));
		if (cmd->subtype == AT_ValidateConstraint)
			mark_valid(relid, cmd->name);
		else if (cmd->subtype == AT_AttachPartition)
			add_keys_of_parent(RangeVarGetRelid(castNode(PartitionCmd, cmd->def)->name, NoLock,
												true),
							   relid);
		else
			keys = list_concat(keys, mark_not_valid(relid));
	}
	return keys;
}

void
cvg_validations_resume(List *keys)
{
	foreach_ptr(CvgColumnText, key, keys)
		mark_valid(atooid(key[0]), key[1]);
}
