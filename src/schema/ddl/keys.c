/*-------------------------------------------------------------------------
 *
 * keys.c
 *	  Commands that add, drop or replace the key of a replicated table.
 *
 * This is a step of the utility hook (src/steps.c).
 *
 * An index is *fit* to be the key if it is unique, valid, neither partial nor deferrable, and on
 * NOT NULL columns.  The *best* is the primary key if that is fit, or else another index that is.
 *
 * Before a command that removes the key, the table gives its key up, because its row states can be
 * read only while the key exists.  After a command, the table takes a key
 *
 * - if it has just given one up, and another index is fit;
 * - if it has none, and the command has made an index fit, as the constraints of a dump do;
 * - if the command has added a primary key.
 *
 * All nodes do that together (schema/replicate/change_key.c).  If they cannot, a command that
 * removes the key is refused, and one that adds an index leaves the key as it is.  So where nodes
 * are migrated one by one, the first gives the key up for all, and the last takes the new key for
 * all.  An index that is built CONCURRENTLY is not taken, because that would block the table.
 *
 * A table also gives its key up before it is attached to a table that has none.
 *
 * What we fail to foresee here, such as a key that goes with DROP TYPE ... CASCADE, is refused
 * afterwards (ddl.c).  So is dropping a key that the user has chosen by name.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/dependency.h"
#include "catalog/index.h"
#include "catalog/namespace.h"
#include "catalog/pg_constraint.h"
#include "commands/extension.h"
#include "commands/trigger.h"
#include "node/backend/scope.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/label_columns.h"
#include "node/sql/sql.h"
#include "schema/ddl/ddl.h"
#include "schema/history/converted_key.h"
#include "schema/replicate/moved_tables.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/split_tables.h"
#include "schema/replicate/table_check.h"
#include "schema/run/rights.h"
#include "schema/run/run_command.h"
#include "schema/send/send_call.h"
#include "schema/send/send_command.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/state/detached.h"
#include "storage/state/states.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "utils/builtins.h"
#include "utils/guc.h"

/* A replicated table that the command concerns, as it was before the command. */
typedef struct AffectedTable
{
	Oid			relid;
	char	   *best_columns;	/* columns of cvg_best_key(); NULL if no index is fit */
	bool		best_is_primary;	/* that index is the primary key */
	bool		loses_key;		/* the command removes its key, and may do so */
	bool		has_key;		/* it is replicated with a key */
	const CvgDescriptor *converted; /* its definition, if the command converts its key */
	bool		moves_states;	/* its row states are in the column while the command runs */
	List	   *publications;	/* those that it has left while the command runs */
} AffectedTable;

/* ----------------------------------------------------------------
 *		Reading the command
 * ----------------------------------------------------------------
 */

/* Return the subcommands (AlterTableCmd *) of an ALTER TABLE; NIL for any other statement. */
static List *
subcommands(Node *stmt)
{
	return IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->cmds : NIL;
}

/* Return the table of the index with this name, or InvalidOid.  Takes no lock. */
static Oid
table_of_index(const RangeVar *name)
{
	return IndexGetRelation(RangeVarGetRelid(name, NoLock, true), true);
}

/*
 * Return the OIDs of the relations that a command may give a key to, or take one from.  The list
 * has InvalidOid for a name that does not exist.
 */
static List *
named_tables(Node *stmt)
{
	AlterTableStmt *alter = (AlterTableStmt *) stmt;
	List	   *relids = NIL;

	if (IsA(stmt, AlterTableStmt) && alter->objtype == OBJECT_INDEX)
		/* ALTER INDEX ... ATTACH PARTITION can make a partitioned index valid */
		return list_make1_oid(table_of_index(alter->relation));
	if (IsA(stmt, AlterTableStmt) && alter->objtype == OBJECT_TABLE)
	{
		Oid			relid = RangeVarGetRelid(alter->relation, NoLock, true);

		return alter->relation->inh ? cvg_inheritance_tree(relid) : list_make1_oid(relid);
	}
	if (IsA(stmt, IndexStmt) && ((IndexStmt *) stmt)->unique)
		return list_make1_oid(RangeVarGetRelid(((IndexStmt *) stmt)->relation, NoLock, true));
	if (IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_INDEX)
	{
		foreach_ptr(List, names, ((DropStmt *) stmt)->objects)
			relids = lappend_oid(relids, table_of_index(makeRangeVarFromNameList(names)));
	}
	return relids;
}

/* Is the column part of the index, as a key column or by INCLUDE? */
static bool
index_has_column(Oid indexid, AttrNumber attnum)
{
	Relation	index = index_open(indexid, AccessShareLock);
	bool		found = false;

	for (int i = 0; i < index->rd_index->indnatts; i++)
		found |= attnum != InvalidAttrNumber && index->rd_index->indkey.values[i] == attnum;
	index_close(index, AccessShareLock);
	return found;
}

/* Does a subcommand add a constraint that can stand in for the key, on the same columns? */
static bool
adds_same_key(const AlterTableCmd *cmd, Oid key)
{
	const Constraint *constraint = (const Constraint *) cmd->def;
	StringInfoData names;

	if (cmd->subtype != AT_AddConstraint || constraint->deferrable ||
		(constraint->contype != CONSTR_PRIMARY && constraint->contype != CONSTR_UNIQUE))
		return false;
	initStringInfo(&names);
	foreach_node(String, name, constraint->keys)
		appendStringInfo(&names, "%s%s", names.len > 0 ? ", " : "", quote_identifier(strVal(name)));
	return strcmp(names.data, cvg_key_names(key)) == 0;
}

/*
 * Will another index on the same columns replace the key when the statement drops the key's index?
 * Then rows are identified as before (node/catalog/replicated.c), and nothing has to be done.
 */
static bool
has_successor(Node *stmt, Oid relid, Oid key)
{
	Relation	rel = table_open(relid, AccessShareLock);
	bool		found = false;

	foreach_oid(index, RelationGetIndexList(rel))
		found |= index != key && cvg_is_fit_key(rel, index) && cvg_is_same_key(index, key);
	table_close(rel, AccessShareLock);
	foreach_node(AlterTableCmd, cmd, subcommands(stmt))
	{
		if (cmd->subtype == AT_AlterColumnType &&
			index_has_column(key, get_attnum(relid, cmd->name)))
			return false;		/* its values may change, and states outside would not be found */
		found |= adds_same_key(cmd, key);
	}
	return found;
}

/*
 * Does a subcommand of ALTER TABLE drop the key index of a table, or make it unfit?  "named" says
 * that the statement names this table itself, and not one of its inheritance parents.
 */
static bool
subcommand_removes_key(Node *stmt, const AlterTableCmd *cmd, Oid relid, Oid key, bool named)
{
	Oid			constraint;

	switch (cmd->subtype)
	{
		case AT_DropConstraint:
			constraint = named ? get_relation_constraint_oid(relid, cmd->name, true) : InvalidOid;
			return OidIsValid(constraint) && get_constraint_index(constraint) == key &&
				!has_successor(stmt, relid, key);
		case AT_DropColumn:
			return index_has_column(key, get_attnum(relid, cmd->name));
		case AT_DropNotNull:
			return bms_is_member(Max(get_attnum(relid, cmd->name), 0), cvg_index_columns(key));
		default:
			return false;
	}
}

/* Does a statement drop the key index of a table, or make it unfit, without a successor? */
static bool
removes_key(Node *stmt, Oid relid, Oid key)
{
	if (IsA(stmt, DropStmt))
	{
		foreach_ptr(List, names, ((DropStmt *) stmt)->objects)
		{
			if (RangeVarGetRelid(makeRangeVarFromNameList(names), NoLock, true) == key)
				return !OidIsValid(get_index_constraint(key)) &&	/* else the server refuses */
					(((DropStmt *) stmt)->concurrent || !has_successor(stmt, relid, key));
		}
	}
	else if (IsA(stmt, AlterTableStmt) && ((AlterTableStmt *) stmt)->objtype == OBJECT_TABLE)
	{
		Oid			named = RangeVarGetRelid(((AlterTableStmt *) stmt)->relation, NoLock, true);

		foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
		{
			if (!get_rel_relispartition(named) &&
				subcommand_removes_key(stmt, cmd, relid, key, named == relid))
				return true;
		}
	}
	return false;
}

/* Does the command add a primary key that is not deferrable? */
static bool
adds_primary_key(Node *stmt)
{
	List	   *constraints = NIL;

	foreach_node(AlterTableCmd, cmd, subcommands(stmt))
	{
		if (cmd->subtype == AT_AddConstraint)
			constraints = lappend(constraints, cmd->def);
		else if (cmd->subtype == AT_AddColumn)
			constraints = list_concat(constraints, castNode(ColumnDef, cmd->def)->constraints);
	}
	foreach_node(Constraint, constraint, constraints)
	{
		if (constraint->contype == CONSTR_PRIMARY && !constraint->deferrable)
			return true;
	}
	return false;
}

/* ----------------------------------------------------------------
 *		Before and after the command
 * ----------------------------------------------------------------
 */

/*
 * Read a table's registration into *reg and the index that is best as its key into *best, and fill
 * in the "best" fields of target.  Returns false if the table is gone or not replicated.
 *
 * The lock is released at once: the command will take a stronger lock, and two sessions that both
 * kept ours would deadlock.
 */
static bool
read_keys(AffectedTable *target, CvgRegistration *reg, Oid *best)
{
	Relation	rel = try_relation_open(target->relid, AccessShareLock);
	bool		found = rel != NULL && cvg_registration_find(target->relid, reg);

	if (found)
	{
		*best = cvg_best_key(rel);
		target->best_columns = OidIsValid(*best) ? cvg_key_names(*best) : NULL;
		target->best_is_primary = OidIsValid(*best) && *best == cvg_primary_key(rel);
	}
	if (rel != NULL)
		relation_close(rel, AccessShareLock);
	return found;
}

/* Is this session running a script of pg_dump or pg_restore, judging by its settings? */
bool
cvg_session_restores_dump(void)
{
	/* CVG_DDL_SENDING is suspended inside a replicated command */
	return cvg_has_dump_settings() && !cvg_is_suspended(CVG_DDL_SENDING);
}

/*
 * ERROR if the key of a table is dropped by a restore that runs on this node only.  pg_restore
 * --clean drops the key before it drops the table and restores it, key included.  Unless the other
 * nodes run all of that, they must keep their key.
 */
static void
check_not_restoring(Oid relid)
{
	if (cvg_session_restores_dump() &&
		(!cvg_sends_commands() || (superuser() && !cvg_accepts_superusers())))
		cvg_refuse_change(relid,
						  "Restoring a dump on one node must not drop its key on all nodes.");
}

/*
 * May a command remove a table's key?  "best" is the index that we would choose as the key.
 *
 * Another node's command may if that node has raised a key barrier.  A local command may unless the
 * user has chosen the key, by name or in preference to the primary key: such a key is not replaced
 * behind their back.
 */
static bool
may_lose_key(const AffectedTable *target, Oid key, Oid best)
{
	if (cvg_command_is_foreign())
		return cvg_key_barrier_stamp(target->relid) != 0;
	return target->best_is_primary ? cvg_is_same_key(key, best) : !cvg_key_is_named(target->relid);
}

/* ERROR if a statement would take the key from a split table, or change its split column. */
static void
check_keeps_split(Node *stmt, Oid relid, Oid key)
{
	if (cvg_command_is_foreign() || cvg_split_column(relid) == 0)
		return;
	foreach_node(AlterTableCmd, cmd, subcommands(stmt))
		cvg_check_split_type(relid, cmd);
	if (removes_key(stmt, relid, key))
		cvg_check_split_key(relid, InvalidOid);
}

/*
 * If a command removes or converts the key of a local table that was detached, end the row states
 * that this has kept outside.  They are found by that key.
 */
static void
end_states_with_key(Node *stmt, Oid relid)
{
	Relation	relation;
	const CvgRel *rel;
	bool		ends;

	if (!OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_DELETED, true)) ||
		!cvg_class_ownercheck(relid, GetUserId()))
		return;
	relation = table_open(relid, AccessShareLock);
	rel = cvg_rel_or_detached(relation);
	ends = rel != NULL && removes_key(stmt, relid, rel->key_index);
	foreach_node(AlterTableCmd, cmd, rel != NULL ? subcommands(stmt) : NIL)
	{
		int			i = cmd->subtype == AT_AlterColumnType ?
			cvg_descriptor_column(rel->desc, cvg_slice_cstring(cmd->name)) : -1;

		ends |= i >= 0 && rel->desc->columns[i].keypos != 0;
	}
	table_close(relation, AccessShareLock);
	foreach_oid(member, ends ? cvg_table_tree(relid, NoLock) : NIL)
		cvg_states_end(member);
}

/* Return the replicated tables (AffectedTable *) of the current user that a command concerns. */
static List *
find_targets(Node *stmt)
{
	List	   *roots = NIL;
	List	   *targets = NIL;

	/* CVG_DDL_TRACKING is suspended for the commands that we run ourselves */
	if (!(IsA(stmt, AlterTableStmt) || IsA(stmt, IndexStmt) || IsA(stmt, DropStmt)) ||
		cvg_is_suspended(CVG_DDL_TRACKING) || creating_extension || XactReadOnly ||
		!cvg_extension_exists())
		return NIL;
	foreach_oid(relid, named_tables(stmt))
	{
		Oid			root = OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;

		if (OidIsValid(relid) && !OidIsValid(root))
			end_states_with_key(stmt, relid);
		if (OidIsValid(root) && cvg_class_ownercheck(root, GetUserId()))
			roots = list_append_unique_oid(roots, root);
	}
	foreach_oid(root, roots)
	{
		AffectedTable *target = palloc0_object(AffectedTable);
		CvgRegistration reg;
		Oid			best;

		target->relid = root;
		if (!read_keys(target, &reg, &best))
			continue;
		if (removes_key(stmt, root, reg.key_index) && !adds_primary_key(stmt) &&
			cvg_key_barrier_stamp(root) == 0 && cvg_release_detached(root))
		{
			/* pg_partman drops the indexes of an archive, which a state column would rewrite */
			ereport(NOTICE,
					(errmsg("table \"%s\" is no longer replicated", get_rel_name(root)),
					 errdetail("It loses its key in the transaction that has detached it."),
					 errhint("To keep it replicated, drop the key in a later transaction.")));
			continue;
		}
		check_keeps_split(stmt, root, reg.key_index);
		target->has_key = !cvg_is_birth_index(reg.key_index);
		target->loses_key = target->has_key && removes_key(stmt, root, reg.key_index) &&
			may_lose_key(target, reg.key_index, best);
		if (target->loses_key)
			check_not_restoring(root);
		targets = lappend(targets, target);
	}
	return targets;
}

/* After the command, return the index that a table should take as its key, or InvalidOid. */
static Oid
key_to_take(const AffectedTable *before)
{
	AffectedTable now = {before->relid};
	CvgRegistration reg;
	Oid			best;

	if (!read_keys(&now, &reg, &best) || !OidIsValid(best) || best == reg.key_index ||
		!cvg_key_suits_split(now.relid, best))
		return InvalidOid;
	if (before->loses_key || (now.best_is_primary && !before->best_is_primary))
		return best;

	/* a table without a key takes an index only if this command has made that index the best */
	if (cvg_is_birth_index(reg.key_index) &&
		(before->best_columns == NULL || strcmp(before->best_columns, now.best_columns) != 0))
		return best;
	return InvalidOid;
}

/*
 * After the command, give a table its new key if it should have one, and tell the user.  For
 * another node's command this only reports, since that node sends its decision separately.
 */
static void
take_new_key(const AffectedTable *target)
{
	Oid			index = cvg_command_is_foreign() ? InvalidOid : key_to_take(target);
	const char *name = get_rel_name(target->relid);
	const char *objection = NULL;
	bool		is_sent = cvg_command_is_sent();

	if (!OidIsValid(index))
	{
		if (target->loses_key)
			ereport(NOTICE,
					(errmsg("table \"%s\" is now replicated without a key", name),
					 errdetail("Its row states are stored in column \"%s\".", CVG_STATE_COLUMN)));
		return;
	}

	/*
	 * An index on the same columns identifies rows as before, so it is switched on this node alone.
	 * Any other needs all nodes, and "objection" says why they cannot change it now.
	 */
	if (strcmp(cvg_key_names(index), cvg_present_key(target->relid)) == 0)
		cvg_switch_key(target->relid, index, false);
	else
		objection = cvg_change_key(target->relid, index, false, is_sent);
	if (objection == NULL)
		ereport(NOTICE,
				(errmsg("index \"%s\" is now the key of replicated table \"%s\"",
						get_rel_name(index), name)));
	else
		ereport(is_sent ? WARNING : NOTICE,
				(errmsg("index \"%s\" is not the key of replicated table \"%s\" yet",
						get_rel_name(index), name),
				 errdetail("%s", objection),
				 errhint("%s converge.change_key(%s) on one node when all nodes are in sync.",
						 is_sent ? "Call" :
						 "It becomes the key when the last node is migrated. If it does not, call",
						 quote_literal_cstr(cvg_qualified_name(target->relid)))));
}

/*
 * Raise the key barriers that a command is likely to need, and return the result of find_targets().
 * That is computed again after a barrier, since the tables may have changed while we waited.
 */
static List *
prepare_targets(Node *stmt, bool is_sent)
{
	List	   *targets = find_targets(stmt);
	bool		waited = false;

	foreach_ptr(AffectedTable, target, cvg_command_is_foreign() ? NIL : targets)
	{
		if (target->loses_key ||
			(adds_primary_key(stmt) && !(target->has_key && target->best_is_primary) &&
			 target->relid == RangeVarGetRelid(((AlterTableStmt *) stmt)->relation, NoLock, true)))
		{
			cvg_prepare_key_change(target->relid, target->loses_key, is_sent);
			waited = true;
		}
	}
	return waited ? find_targets(stmt) : targets;
}

/* Is a relation a replicated table of the current user that has a key, or one that has none? */
static bool
is_own_table(Oid relid, bool has_key)
{
	CvgRegistration reg;

	return cvg_registration_find(relid, &reg) && cvg_class_ownercheck(relid, GetUserId()) &&
		cvg_is_birth_index(reg.key_index) != has_key;
}

/*
 * If a statement attaches a table with a key and rows to one without a key, make it give its key up
 * on all nodes; the index stays.  The parent tells rows apart by their births, which these may
 * share, and only a change of key separates them alike on all nodes.  ERROR if that cannot be done.
 */
static void
give_up_key_to_attach(Node *stmt, bool is_sent)
{
	const AlterTableCmd *cmd = subcommands(stmt) != NIL ? linitial(subcommands(stmt)) : NULL;
	Oid			table;
	Oid			root;
	const char *objection;

	if (cmd == NULL || cmd->subtype != AT_AttachPartition || cvg_command_is_received() ||
		cvg_is_suspended(CVG_DDL_TRACKING) || XactReadOnly || !cvg_extension_exists())
		return;
	table = cvg_partition_named(cmd);
	root = RangeVarGetRelid(((AlterTableStmt *) stmt)->relation, NoLock, true);
	root = OidIsValid(table) && OidIsValid(root) ? cvg_registered_root(root) : InvalidOid;
	if (!OidIsValid(root) || !is_own_table(root, false) || !is_own_table(table, true) ||
		cvg_table_is_private(table) || !cvg_has_rows(table, "true"))
		return;
	if ((objection = cvg_change_key(table, InvalidOid, false, is_sent)) != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot attach replicated table \"%s\", which has a key, to table \"%s\", "
						"which has none, now", get_rel_name(table), get_rel_name(root)),
				 errdetail("Its rows would be doubled unless all nodes give up the key together. "
						   "%s",
						   objection),
				 errhint("Try again, in a transaction of its own, "
						 "when all nodes are running and in sync and no row of the table is "
						 "quarantined; see converge.check().")));
	CommandCounterIncrement();
}

/* Raise the key barriers that a command will need, before the command is sent to other nodes. */
void
cvg_keys_foresee(Node *stmt)
{
	give_up_key_to_attach(stmt, true);
	(void) prepare_targets(stmt, true);
}

/*
 * Make a table one without a key, before a command that removes its key.  ERROR if the other nodes
 * cannot do the same now.  For another node's command, that node has raised the barrier already.
 */
static void
give_up_key(Oid relid)
{
	const char *objection = NULL;

	if (cvg_command_is_foreign())
		cvg_switch_key(relid, InvalidOid, false);
	else
		objection = cvg_change_key(relid, InvalidOid, false, cvg_command_is_sent());
	if (objection != NULL)
		cvg_refuse_key_change(relid, objection);
}

/* Does the command drop a column or change its type, which a publication's column list prevents? */
static bool
changes_columns(Node *stmt)
{
	foreach_node(AlterTableCmd, cmd, subcommands(stmt))
	{
		if (cmd->subtype == AT_DropColumn || cmd->subtype == AT_AlterColumnType)
			return true;
	}
	return false;
}

/*
 * Return a table's present definition if the statement may change the values of its key, and
 * otherwise NULL.  The result outlasts the statement.  May lock the table.
 */
static const CvgDescriptor *
definition_if_converted(Node *stmt, Oid relid)
{
	foreach_node(AlterTableCmd, cmd, subcommands(stmt))
	{
		CvgDescriptor *desc;

		if (cmd->subtype != AT_AlterColumnType)
			continue;
		LockRelationOid(relid, AccessExclusiveLock);
		if (!cvg_converts_key(relid, cmd))
			continue;
		desc = palloc_object(CvgDescriptor);
		(void) cvg_descriptor_decode(cvg_slice_copy(cvg_rel_by_oid(relid)->desc_bytes), desc, NULL);
		return desc;
	}
	return NULL;
}

/* Move the row states of a table and its partitions into the column _converge, or outside. */
static void
move_states(Oid relid, CvgStateLocation to)
{
	List	   *tree = cvg_table_tree(relid, AccessExclusiveLock);

	if (to == CVG_STATES_OUTSIDE)
		cvg_move_states_out(relid, tree);
	else
		cvg_move_states_in(relid, tree);
	cvg_invalidate_tree(relid);
}

/*
 * Turn a DROP INDEX CONCURRENTLY into a plain DROP INDEX.  Giving up a key takes
 * AccessExclusiveLock and writes rows, which CONCURRENTLY does not allow.
 */
static void
remove_concurrently(CvgUtility *u)
{
	if (!IsA(u->statement->utilityStmt, DropStmt) ||
		!((DropStmt *) u->statement->utilityStmt)->concurrent)
		return;
	u->statement = copyObject(u->statement);
	((DropStmt *) u->statement->utilityStmt)->concurrent = false;
}

/*
 * Run a statement, and change the keys of the replicated tables that it affects: give up a key
 * before the statement removes it, and take a new key afterwards.  A utility hook step.
 */
void
cvg_keys_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	List	   *targets = NIL;

	if (u->context != PROCESS_UTILITY_SUBCOMMAND)
	{
		give_up_key_to_attach(stmt, cvg_command_is_sent());
		targets = prepare_targets(stmt, cvg_command_is_sent());
	}
	if (targets != NIL && IsA(stmt, IndexStmt) && ((IndexStmt *) stmt)->concurrent)
	{
		AffectedTable *target = linitial(targets);

		if (target->best_columns == NULL)
			ereport(NOTICE,
					(errmsg("index built concurrently does not become the key of table \"%s\"",
							get_rel_name(target->relid)),
					 errhint("If its columns are NOT NULL, "
							 "call converge.change_key(%s) to make it the key.",
							 quote_literal_cstr(cvg_qualified_name(target->relid)))));
		targets = NIL;
	}
	foreach_ptr(AffectedTable, target, targets)
	{
		if (target->loses_key)
		{
			remove_concurrently(u);
			give_up_key(target->relid);
		}
		target->converted = definition_if_converted(stmt, target->relid);

		/*
		 * States that are outside are found by the key's values.  A user who migrates each node
		 * manually gets an error that says to move them (cvg_check_key_type()).  But a replicated
		 * command must work on every node, wherever that node keeps its states.
		 */
		target->moves_states = target->converted != NULL && !cvg_has_state_column(target->relid) &&
			(cvg_command_is_foreign() || cvg_command_is_sent());

		/* a publication's column list would prevent these changes (publications.c) */
		if (target->moves_states ||
			((changes_columns(stmt) || adds_primary_key(stmt)) &&
			 (cvg_has_state_column(target->relid) ||
			  get_attnum(target->relid, CVG_LABEL_COLUMN) != InvalidAttrNumber)))
			target->publications = cvg_leave_publications(target->relid);
		if (target->moves_states)
			move_states(target->relid, CVG_STATES_IN_COLUMN);
	}

	/* such a command commits on its own, which frees our memory; it changes no key */
	if (targets != NIL && cvg_command_is_concurrent(u->statement->utilityStmt))
		targets = NIL;
	cvg_utility_go_on(u);
	if (targets != NIL)
		CommandCounterIncrement();
	foreach_ptr(AffectedTable, target, targets)
	{
		CvgRegistration reg;

		/* a new type rebuilds the index, which converge.tables shows by its OID */
		if (changes_columns(stmt) && cvg_registration_find(target->relid, &reg))
			cvg_registration_set_key(target->relid, reg.key_index);
		if (target->converted != NULL)
			cvg_convert_shelved_keys(target->relid, target->converted);
		if (target->moves_states)
			move_states(target->relid, CVG_STATES_OUTSIDE);
		cvg_return_to_publications(target->relid, target->publications);
		take_new_key(target);
	}
}
