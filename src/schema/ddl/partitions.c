/*-------------------------------------------------------------------------
 *
 * partitions.c
 *	  Partitions that are added to a replicated table, or leave it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "catalog/partition.h"
#include "catalog/pg_class.h"
#include "commands/event_trigger.h"
#include "commands/trigger.h"
#include "node/backend/scope.h"
#include "node/catalog/own_statements.h"
#include "node/catalog/sql.h"
#include "node/catalog/try_catch.h"
#include "nodes/makefuncs.h"
#include "parser/parse_utilcmd.h"
#include "partitioning/partbounds.h"
#include "schema/ddl/ddl.h"
#include "schema/notes/replicated_again.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "schema/run/run_command.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/xactlog.h"
#include "storage/table/lookup.h"
#include "storage/table/relrow.h"
#include "storage/table/states.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/memutils.h"
#include "utils/ruleutils.h"
#include "utils/snapmgr.h"

/* ----------------------------------------------------------------
 *		Attaching and detaching
 *
 * The rows of a detached partition keep their states, so a row that is written meanwhile would look
 * like the one that all nodes have.  A trigger therefore clears its state, as in a table from a
 * dump (replication/capture/restored_tables.c), and it counts as a new write when the partition is
 * attached again.  A deleted row leaves no trace, so we only note that there was one, and warn
 * then.
 * ----------------------------------------------------------------
 */

#define TRIGGER_WRITTEN	"~~converge_detached"	/* fires just before our stamp trigger */

Oid
cvg_partition_named(const AlterTableCmd *cmd)
{
	if (cmd->subtype != AT_AttachPartition && cmd->subtype != AT_DetachPartition &&
		cmd->subtype != AT_DetachPartitionFinalize)
		return InvalidOid;
	return RangeVarGetRelid(castNode(PartitionCmd, cmd->def)->name, NoLock, true);
}

/* Create a trigger that notes writes to a detached partition.  The last three arguments are SQL. */
static void
watch_detached(Oid relid, const char *name, const char *events, const char *level,
			   const char *arguments)
{
	cvg_create_trigger(psprintf("CREATE OR REPLACE TRIGGER \"%s\" %s ON %s FOR EACH %s "
								"EXECUTE FUNCTION converge.written_detached(%s)",
								name, events, cvg_qualified_name(relid), level, arguments), relid);
}

/* Start or stop watching a partition that the command has detached or attached. */
static void
detached_follow(AlterTableStmt *stmt)
{
	Oid			parent = RangeVarGetRelid(stmt->relation, NoLock, true);
	const AlterTableCmd *cmd = linitial_node(AlterTableCmd, stmt->cmds);
	Oid			partition = cvg_partition_named(cmd);

	if (!OidIsValid(parent) || !OidIsValid(partition) || !OidIsValid(cvg_registered_root(parent)))
		return;
	foreach_oid(relid, find_all_inheritors(partition, NoLock, NULL))
	{
		if (cmd->subtype != AT_AttachPartition)
		{
			if (get_rel_relkind(relid) == RELKIND_RELATION)
				watch_detached(relid, TRIGGER_WRITTEN,
							   cvg_states_outside(relid, NULL) ?
							   "AFTER INSERT OR UPDATE OR DELETE" : "BEFORE INSERT OR UPDATE",
							   "ROW", "");

			/*
			 * this one fires only for the table that the statement names, which may be a
			 * partitioned one
			 */
			watch_detached(relid, CVG_TRIGGER_DELETED, "AFTER DELETE OR TRUNCATE", "STATEMENT",
						   cvg_key_arguments(parent));
		}
		else if (OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_DELETED, true)))
		{
			cvg_drop_trigger(relid, TRIGGER_WRITTEN);
			cvg_drop_trigger(relid, CVG_TRIGGER_DELETED);
			if (cvg_uncaptured_forget(relid))
				ereport(WARNING,
						(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
						 errmsg("rows were deleted from table \"%s\" while it was detached",
								get_rel_name(relid)),
						 errdetail("The rows still exist on the other nodes."),
						 errhint("Call converge.repair(%s, peer) to restore them on this node, "
								 "then use DELETE to remove them on all nodes.",
								 quote_literal_cstr(
									 cvg_qualified_name(cvg_registered_root(parent))))));
		}
	}
}

/* Was this table, or one of its partitions, detached from a replicated table? */
static bool
is_watched(Oid partition)
{
	bool		watched = false;

	foreach_oid(relid, find_all_inheritors(partition, NoLock, NULL))
		watched |= OidIsValid(get_trigger_oid(relid, TRIGGER_WRITTEN, true));
	return watched;
}

/*
 * INSERT ... SELECT * copies the states of rows, and nobody has seen what was done to the copies
 * since.
 */
static void
warn_of_copies(Oid parent, Oid partition)
{
	if (!cvg_class_ownercheck(parent, GetUserId()) || !cvg_class_ownercheck(partition, GetUserId()))
		return;

	/* as the command is about to: a weaker lock first could deadlock */
	LockRelationOid(parent, ShareUpdateExclusiveLock);
	if (OidIsValid(get_default_partition_oid(parent)))
		LockRelationOid(get_default_partition_oid(parent), AccessExclusiveLock);
	LockRelationOid(partition, AccessExclusiveLock);
	if (!cvg_registration_find(partition, NULL) && !is_watched(partition) &&
		cvg_has_rows(partition, CVG_STATE_COLUMN " IS NOT NULL"))
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("rows of table \"%s\" already have row states and are treated as unchanged "
						"copies",
						get_rel_name(partition)),
				 errdetail("If they were modified in that table, "
						   "the other nodes keep the old values."),
				 errhint("Call converge.repair(%s, peer, "
						 "keep => 'here') to replicate such changes.",
						 quote_literal_cstr(cvg_qualified_name(cvg_registered_root(parent))))));
}

/*
 * The partition must keep its states where the parent does.  A replicated table is converted; of
 * any other, explain that before the server complains of the column.
 */
void
cvg_check_before_attach(Oid parent, Oid partition)
{
	bool		outside;

	if (!OidIsValid(cvg_registered_root(parent)))
		return;
	outside = cvg_states_outside(parent, NULL);
	if (!outside && cvg_has_state_column(partition))
		warn_of_copies(parent, partition);
	if (cvg_has_state_column(partition) != outside || cvg_registration_find(partition, NULL))
		cvg_table_becomes_partition(partition, cvg_registered_root(parent));
	else if (outside)
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("table \"%s\" has a column \"%s\", "
						"but replicated table \"%s\" stores its row states outside the table",
						get_rel_name(partition), CVG_STATE_COLUMN, get_rel_name(parent)),
				 errhint("Drop the column before attaching the table.")));
	else
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("table \"%s\" is missing column \"%s\", "
						"which partitions of replicated table \"%s\" require",
						get_rel_name(partition), CVG_STATE_COLUMN, get_rel_name(parent)),
				 errhint("Run ALTER TABLE %s ADD COLUMN %s converge.row_state before attaching the "
						 "table.",
						 cvg_qualified_name(partition), CVG_STATE_COLUMN)));
}

/* An attached partition brings rows along. */
void
cvg_partition_attached(Oid partition)
{
	if (cvg_registration_find(partition, NULL))
		cvg_refuse_change(partition, "It cannot become a partition.");
	if (!OidIsValid(cvg_registered_root(partition)))
		return;

	/*
	 * rows written meanwhile get new states that know nothing of those elsewhere, so the others log
	 * theirs again
	 */
	if (is_watched(partition) && !cvg_command_is_foreign() && cvg_has_new_rows(partition))
		(void) cvg_note_replicated_again(partition);
	cvg_adopt_partition(partition);
}

/*
 * When a partition goes, the default partition takes more rows.  The server tells that partition,
 * but not its own partitions, which keep their old constraint in the cache.  It checks that
 * constraint only in tables with a trigger before INSERT, and we have added one.
 */
void
cvg_widen_default_partitions(void)
{
	uint64		n;

	SPI_connect();
	n = cvg_sql("SELECT d.partrelid FROM pg_catalog.pg_partitioned_table p "
				"JOIN pg_catalog.pg_partitioned_table d "
				"ON d.partrelid OPERATOR(pg_catalog.=) p.partdefid", "");
	for (uint64 i = 0; i < n; i++)
	{
		if (OidIsValid(cvg_registered_root((Oid) cvg_sql_int64(i, 1))))
			cvg_invalidate_tree((Oid) cvg_sql_int64(i, 1));
	}
	SPI_finish();
}

/*
 * The server removes the row triggers that it had cloned; the one for TRUNCATE is ours to remove.
 */
void
cvg_partition_detached(Oid partition)
{
	if (OidIsValid(cvg_registered_root(partition)))
		return;
	foreach_oid(member, find_all_inheritors(partition, NoLock, NULL))
		cvg_drop_trigger(member, CVG_TRIGGER_TRUNCATE);
	cvg_invalidate_tree(partition);
	cvg_widen_default_partitions();
}

/* ----------------------------------------------------------------
 *		Making room in the default partition
 *
 * Nodes create their partitions one after another, and what the first node writes to its new
 * partition lands in the default partition of the others.  There the server refuses to create the
 * partition, and deleting the rows that are in the way would delete them everywhere.  So we take
 * them out before the command and put them back after it, with their states and without logging
 * anything.  If that is not possible, the command fails as it would without us.
 *
 * A detached partition may come back with a row that another node has written meanwhile, and that
 * has landed in the default partition.  One of the two is quarantined, as it would have been
 * without a default partition, and is then merged with the other.
 * ----------------------------------------------------------------
 */

/* Rows that were in the way, from the default partition or from one of its own partitions. */
typedef struct Taken
{
	Oid			leaf;
	int			nrows;
	Datum		rows[FLEXIBLE_ARRAY_MEMBER];	/* of the leaf's type */
} Taken;

/* A command that makes a partition. */
typedef struct Making
{
	Oid			parent;
	Oid			other;			/* the default partition */
	PartitionBoundSpec *bound;
	char	   *qual;			/* the new partition's constraint */
	Oid			partition;		/* known after the command */
	bool		attached;		/* by ATTACH, so it may have rows of its own */
	List	   *taken;
	List	   *tree;			/* the partition and its descendants */
	Snapshot	snapshot;		/* during each_taken() */
} Making;

static Making *making = NULL;	/* allocated in TopTransactionContext */

/* Refuse to end a transaction while rows are out of their table: they would be lost. */
void
cvg_partitions_before_commit(void)
{
	if (making != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("event trigger \"converge_partition_end\" did not fire")));
}

/* Forget the rows that were taken out of a default partition. */
void
cvg_partitions_at_end(CvgXactEnd end)
{
	making = NULL;
}

/*
 * Call work with SPI connected, without capturing what it writes.  Forced policies hide no row from
 * it.
 */
static void
silently(void (*work) (Making *m), Making *m)
{
	int			nest = NewGUCNestLevel();
	Oid			user;
	int			security;

	GetUserIdAndSecContext(&user, &security);
	SetUserIdAndSecContext(user, security | SECURITY_NOFORCE_RLS);
	(void) set_config_option("session_replication_role", "replica", PGC_SUSET, PGC_S_SESSION,
							 GUC_ACTION_SAVE, true, 0, false);
	CVG_SUSPEND(CVG_UNCAPTURED_CHECK | CVG_WRITE_FENCE);
	{
		SPI_connect();
		work(m);
		SPI_finish();
	}
	CVG_END_SCOPE();
	SetUserIdAndSecContext(user, security);
	AtEOXact_GUC(true, nest);
}

/* The partition's constraint, as SQL. */
static char *
describe_bound(Relation parent, PartitionBoundSpec *bound)
{
	ParseState *pstate = make_parsestate(NULL);
	PartitionBoundSpec *spec = transformPartitionBound(pstate, parent, copyObject(bound));
	Expr	   *qual = make_ands_explicit(get_qual_from_partbound(parent, spec));

	free_parsestate(pstate);
	return deparse_expression((Node *) qual,
							  deparse_context_for(RelationGetRelationName(parent),
												  RelationGetRelid(parent)),
							  false, false);
}

/* ERROR: a rule has rewritten our statement. */
static void
refuse_rule(Oid relid)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot move rows of the default partition because table \"%s\" has a rule",
					get_rel_name(relid)),
			 errhint("Drop the rule first, and create it again afterwards if it is needed.")));
}

static void
take_out(Making *m)
{
	if (cvg_spi_execute(psprintf("SELECT FROM %s WHERE %s", cvg_qualified_name(m->other), m->qual),
					0, NULL, NULL, NULL, false, 1) != SPI_OK_SELECT ||
		SPI_processed == 0)
		return;
	foreach_oid(leaf, find_all_inheritors(m->other, AccessExclusiveLock, NULL))
	{
		MemoryContext old;
		Taken	   *taken;
		bool		isnull;

		if (get_rel_relkind(leaf) != RELKIND_RELATION)
			continue;
		if (cvg_spi_execute(psprintf("DELETE FROM %s AS gone WHERE %s RETURNING gone",
								 cvg_qualified_name(leaf), m->qual),
						0, NULL, NULL, NULL, false, 0) != SPI_OK_DELETE_RETURNING)
			refuse_rule(leaf);
		old = MemoryContextSwitchTo(TopTransactionContext);
		taken = MemoryContextAllocHuge(TopTransactionContext,
									   offsetof(Taken, rows) + sizeof(Datum) * SPI_processed);
		taken->leaf = leaf;
		for (taken->nrows = 0; taken->nrows < SPI_processed; taken->nrows++)
			taken->rows[taken->nrows] = datumCopy(SPI_getbinval(SPI_tuptable->vals[taken->nrows],
																SPI_tuptable->tupdesc, 1, &isnull),
												  false, -1);
		m->taken = lappend(m->taken, taken);
		MemoryContextSwitchTo(old);
	}
}

/*
 * A CvgAttemptFn.  It takes the locks that the command will take, in the same order, so that no row
 * arrives in between.
 */
static void
make_room(void *arg)
{
	Making	   *m = arg;
	Relation	parent = table_open(m->parent,
									m->attached ? ShareUpdateExclusiveLock : AccessExclusiveLock);

	LockRelationOid(m->other, AccessExclusiveLock);
	m->qual = describe_bound(parent, m->bound);
	table_close(parent, NoLock);
	silently(take_out, m);
}

/* The command that our event triggers fire for; NULL if there is nothing to do. */
static Node *
user_command(FunctionCallInfo fcinfo)
{
	if (!CALLED_AS_EVENT_TRIGGER(fcinfo) || cvg_is_suspended(CVG_DDL_TRACKING) ||
		!cvg_extension_exists())
		return NULL;
	return ((EventTriggerData *) fcinfo->context)->parsetree;
}

CVG_FUNCTION(partition_start)
{
	Node	   *stmt = user_command(fcinfo);
	Making		m = {.attached = stmt != NULL && IsA(stmt, AlterTableStmt)};
	const AlterTableCmd *cmd = m.attached ?
		linitial_node(AlterTableCmd, ((AlterTableStmt *) stmt)->cmds) :
		NULL;

	if (stmt != NULL && IsA(stmt, CreateStmt))
		m.bound = ((CreateStmt *) stmt)->partbound;
	else if (m.attached && cmd->subtype == AT_AttachPartition)
		m.bound = castNode(PartitionCmd, cmd->def)->bound;
	if (m.bound == NULL || m.bound->is_default)
		PG_RETURN_NULL();
	m.parent = RangeVarGetRelid(m.attached ?
									((AlterTableStmt *) stmt)->relation :
									linitial_node(RangeVar, ((CreateStmt *) stmt)->inhRelations),
								NoLock, true);
	if (get_rel_relkind(m.parent) == RELKIND_PARTITIONED_TABLE &&
		OidIsValid(cvg_registered_root(m.parent)) && cvg_class_ownercheck(m.parent, GetUserId()))
		m.other = get_default_partition_oid(m.parent);
	if (!OidIsValid(m.other) || making != NULL)
		PG_RETURN_NULL();
	if (cvg_attempt(make_room, &m) == NULL && m.taken != NIL)
	{
		making = MemoryContextAlloc(TopTransactionContext, sizeof(Making));
		*making = m;
	}
	PG_RETURN_NULL();
}

/* ----------------------------------------------------------------
 *		Putting the rows back
 * ----------------------------------------------------------------
 */

/* The leaf of the new partition that has a row of this key, or InvalidOid. */
static Oid
leaf_with(Making *m, const CvgKey *key)
{
	Oid			found = InvalidOid;

	cvg_foreach_leaf(leaf, m->tree, AccessShareLock)
	{
		if (cvg_rel(leaf) != NULL && cvg_row_is_there(leaf, cvg_rel(leaf), key, m->snapshot))
			found = RelationGetRelid(leaf);
	}
	return found;
}

/* Call fn for each row that was taken out, and keep those for which it returns true. */
static void
each_taken(Making *m, Taken *taken,
		   bool (*fn) (Making *m, CvgRel *rel, TupleTableSlot *slot, const CvgKey *key,
					  CvgSlice state))
{
	Relation	other = table_open(taken->leaf, AccessShareLock);
	CvgRel	   *rel = cvg_rel(other);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(other), &TTSOpsVirtual);
	int			nest = cvg_codec_enter();
	int			n = 0;

	m->snapshot = RegisterSnapshot(GetLatestSnapshot());
	for (int i = 0; i < taken->nrows; i++)
	{
		CvgSlice	state;
		CvgKey		key;

		CHECK_FOR_INTERRUPTS();
		ExecStoreHeapTupleDatum(taken->rows[i], slot);
		state = cvg_rel_state(rel, slot);
		cvg_key_of_row(rel, slot, state, &key);
		if (state.len == 0 || fn(m, rel, slot, &key, state))
			taken->rows[n++] = taken->rows[i];
	}
	UnregisterSnapshot(m->snapshot);
	taken->nrows = n;
	cvg_codec_leave(nest);
	ExecDropSingleTupleTableSlot(slot);
	table_close(other, NoLock);
}

/* Quarantine a row whose key the attached partition also has. */
static bool
has_no_twin(Making *m, CvgRel *rel, TupleTableSlot *slot, const CvgKey *key, CvgSlice state)
{
	if (!OidIsValid(leaf_with(m, key)))
		return true;
	cvg_quarantine_absent(rel, slot, key, state, "partition",
						  "received while its partition was detached");
	return false;
}

static void
put_back(Making *m)
{
	Relation	parent = table_open(m->parent, NoLock);
	StringInfoData columns;

	initStringInfo(&columns);
	cvg_foreach_column(att, parent)
	{
		if (!att->attgenerated)
			appendStringInfo(&columns, "%s%s", columns.len > 0 ? ", " : "",
							 quote_identifier(NameStr(att->attname)));
	}
	table_close(parent, NoLock);
	foreach_ptr(Taken, taken, m->taken)
	{
		Oid			type = get_rel_type_id(taken->leaf);
		SPIPlanPtr	plan = SPI_prepare(psprintf("INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE "
												"SELECT %s FROM (SELECT ($1).*) AS back",
												cvg_qualified_name(m->parent), columns.data,
												columns.data),
									   1, &type);

		if (m->attached)
			each_taken(m, taken, has_no_twin);
		if (plan == NULL)
			elog(ERROR, "could not fill a partition of \"%s\": %s", get_rel_name(m->parent),
				 SPI_result_code_string(SPI_result));
		for (int i = 0; i < taken->nrows; i++)
		{
			CHECK_FOR_INTERRUPTS();
			if (SPI_execute_plan(plan, &taken->rows[i], NULL, false, 0) != SPI_OK_INSERT)
				refuse_rule(m->parent);
		}
	}
}

/*
 * States that are kept outside are found by partition and key.  A row without an entry has its
 * partition's first state.
 */
static bool
move_state(Making *m, CvgRel *rel, TupleTableSlot *slot, const CvgKey *key, CvgSlice state)
{
	Oid			leaf = leaf_with(m, key);
	CvgRel	   *now = OidIsValid(leaf) ? cvg_rel_by_oid(leaf) : NULL;
	CvgStateEntry entry;

	if (now == NULL)
		return true;
	cvg_state_find(now, key, NULL, &entry);
	cvg_state_write(now, key, &entry, state);
	cvg_state_find(rel, key, NULL, &entry);
	cvg_state_delete(rel, key, &entry);
	return true;
}

CVG_FUNCTION(partition_end)
{
	Node	   *stmt = user_command(fcinfo);
	Making	   *m = making;

	if (stmt != NULL && IsA(stmt, AlterTableStmt))
		detached_follow((AlterTableStmt *) stmt);
	if (m == NULL || stmt == NULL)
		PG_RETURN_NULL();
	making = NULL;
	m->partition = RangeVarGetRelid(IsA(stmt, CreateStmt) ?
										((CreateStmt *) stmt)->relation :
										castNode(PartitionCmd,
												 linitial_node(AlterTableCmd,
															   castNode(AlterTableStmt, stmt)->cmds)
													 ->def)
											->name,
									NoLock, false);
	m->tree = find_all_inheritors(m->partition, NoLock, NULL);
	silently(put_back, m);
	foreach_ptr(Taken, taken, m->taken)
	{
		if (cvg_states_outside(taken->leaf, NULL))
			each_taken(m, taken, move_state);
	}
	PG_RETURN_NULL();
}
