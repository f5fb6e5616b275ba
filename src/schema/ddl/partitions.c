/*-------------------------------------------------------------------------
 *
 * partitions.c
 *	  Partitions that are added to a replicated table, or leave it.
 *
 * This file has two jobs, which the sections below explain.  It follows the commands that attach
 * and detach partitions.  And it moves rows out of the default partition when they belong
 * in a new partition.  It is called by the event triggers in ddl.c, and has two event triggers of
 * its own, partition_start() and partition_end().
 *
 * The "registered root" of a relation is the replicated table that it is, or is a partition of.
 * cvg_rel() returns our cache entry for such a relation, and NULL for any other.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "catalog/objectaccess.h"
#include "catalog/partition.h"
#include "catalog/pg_class.h"
#include "commands/event_trigger.h"
#include "commands/trigger.h"
#include "node/backend/scope.h"
#include "node/shmem/stamps.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "nodes/makefuncs.h"
#include "parser/parse_utilcmd.h"
#include "partitioning/partbounds.h"
#include "schema/ddl/attached_writes.h"
#include "schema/ddl/ddl.h"
#include "schema/notes/removed_partitions.h"
#include "schema/notes/replicated_again.h"
#include "schema/replicate/moved_tables.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "schema/run/detached_rows.h"
#include "schema/run/run_command.h"
#include "schema/send/send_command.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/merge/counter.h"
#include "storage/rows/lookup.h"
#include "storage/state/detached.h"
#include "storage/state/states.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/memutils.h"
#include "utils/partcache.h"
#include "utils/ruleutils.h"
#include "utils/snapmgr.h"

/* ----------------------------------------------------------------
 *		Attaching and detaching
 *
 * A partition that all nodes detach stays replicated (schema/replicate/moved_tables.c).
 *
 * One that a single node detaches is local, and so is one for which make_local() is then called.
 * Its rows keep their states, so a row that is modified would look like the row that all nodes
 * have.  A trigger therefore clears the row's state, as in a table from a dump
 * (replication/capture/restored_tables.c), and the row counts as a new write when the partition is
 * attached again.  A deleted row leaves no trace, so a second trigger only records that there was a
 * delete, and we warn of it when the partition is attached.
 * ----------------------------------------------------------------
 */

/* Return the partition that a subcommand attaches or detaches; otherwise InvalidOid. */
Oid
cvg_partition_named(const AlterTableCmd *cmd)
{
	if (cmd->subtype != AT_AttachPartition && cmd->subtype != AT_DetachPartition &&
		cmd->subtype != AT_DetachPartitionFinalize)
		return InvalidOid;
	return RangeVarGetRelid(castNode(PartitionCmd, cmd->def)->name, NoLock, true);
}

/* Has a replicated table a counter? */
static bool
has_counter(Oid root)
{
	const CvgRel *rel = cvg_rel_by_oid(root);
	bool		counts = false;

	for (int i = 0; i < rel->desc->ncolumns; i++)
		counts |= cvg_column_is_counter(&rel->columns[i]);
	return counts;
}

/*
 * After an ALTER TABLE on a replicated table, create our two triggers on a partition that it has
 * detached, or drop them from a partition that it has attached.  Sub-partitions are included.
 */
static void
update_detached_triggers(AlterTableStmt *stmt)
{
	Oid			parent = RangeVarGetRelid(stmt->relation, NoLock, true);
	const AlterTableCmd *cmd = linitial_node(AlterTableCmd, stmt->cmds);
	Oid			partition = cvg_partition_named(cmd);

	if (!OidIsValid(parent) || !OidIsValid(partition) || !OidIsValid(cvg_registered_root(parent)) ||
		cvg_registration_find(partition, NULL))
		return;
	foreach_oid(relid, find_all_inheritors(partition, NoLock, NULL))
	{
		if (cmd->subtype != AT_AttachPartition)
			cvg_watch_detached(relid, cvg_key_arguments(parent),
							   has_counter(cvg_registered_root(parent)) ?
							   cvg_stamp_draw(cvg_db()) : 0);
		else if (OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_DELETED, true)))
		{
			cvg_drop_trigger(relid, CVG_TRIGGER_WRITTEN);
			cvg_drop_trigger(relid, CVG_TRIGGER_DELETED);
			cvg_drop_trigger(relid, CVG_TRIGGER_FORMER);

			/* has the second trigger recorded a delete? */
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
was_detached(Oid partition)
{
	bool		watched = false;

	foreach_oid(relid, find_all_inheritors(partition, NoLock, NULL))
		watched |= OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_WRITTEN, true));
	return watched;
}

/*
 * Warn if a table that is about to be attached has rows with states, although it was never
 * replicated or detached.  INSERT ... SELECT * copies the states of rows, and whatever was done to
 * the copies since will not be replicated.
 */
static void
warn_of_copies(Oid parent, Oid partition)
{
	if (!cvg_class_ownercheck(parent, GetUserId()) || !cvg_class_ownercheck(partition, GetUserId()))
		return;

	/* take the locks of ATTACH PARTITION, since taking weaker locks first could deadlock */
	LockRelationOid(parent, ShareUpdateExclusiveLock);
	if (OidIsValid(get_default_partition_oid(parent)))
		LockRelationOid(get_default_partition_oid(parent), AccessExclusiveLock);
	LockRelationOid(partition, AccessExclusiveLock);
	if (!cvg_registration_find(partition, NULL) && !was_detached(partition) &&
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

/* Return the constraint of a partition with this bound, without those of its ancestors. */
static List *
bound_qual(Relation parent, PartitionBoundSpec *bound)
{
	ParseState *pstate = make_parsestate(NULL);
	PartitionBoundSpec *spec = transformPartitionBound(pstate, parent, copyObject(bound));

	free_parsestate(pstate);
	return get_qual_from_partbound(parent, spec);
}

/* Hand a replicated table over to the partitioned table to which it is about to be attached. */
static void
hand_over(Oid parent, Oid partition, PartitionBoundSpec *bound)
{
	Relation	relation;

	/* otherwise the server refuses the command */
	if (get_rel_relkind(parent) != RELKIND_PARTITIONED_TABLE ||
		!cvg_class_ownercheck(parent, GetUserId()))
		return;
	relation = table_open(parent, ShareUpdateExclusiveLock);
	if (cvg_class_ownercheck(partition, GetUserId()))
		LockRelationOid(partition, AccessExclusiveLock);
	cvg_table_becomes_partition(partition, cvg_registered_root(parent),
								&(CvgPartitionBounds) {RelationGetDescr(relation),
									list_concat(bound_qual(relation, bound),
												RelationGetPartitionQual(relation))});
	table_close(relation, NoLock);
}

/*
 * Prepare for attaching a table to a parent, if the parent is replicated.  A partition must store
 * its row states where its parent does.  A table that is replicated itself is converted.  For any
 * other table that does not match, raise a helpful error before the server complains of the column.
 */
void
cvg_check_before_attach(Oid parent, Oid partition, PartitionBoundSpec *bound)
{
	bool		outside;

	if (!OidIsValid(cvg_registered_root(parent)))
		return;
	cvg_before_attach(partition, cvg_registered_root(parent));
	outside = cvg_states_outside(parent, NULL);
	if (!outside && cvg_has_state_column(partition))
		warn_of_copies(parent, partition);
	if (cvg_registration_find(partition, NULL))
		hand_over(parent, partition, bound);
	else if (cvg_has_state_column(partition) != outside)
		return;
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

/*
 * Start replicating a table that ATTACH PARTITION has just added to a replicated table, including
 * the rows that it brings along.  ERROR if a replicated table was attached to one that is not.
 */
void
cvg_partition_attached(Oid partition)
{
	if (cvg_registration_find(partition, NULL))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("table \"%s\" is replicated", get_rel_name(partition)),
				 errdetail("It cannot become a partition."),
				 errhint("Use converge.%s() first.",
						 cvg_command_is_sent() ? "make_local" : "unreplicate")));
	if (!OidIsValid(cvg_registered_root(partition)))
		return;

	/*
	 * Rows that were written while detached get new states, which do not include the writes of
	 * other nodes.  So ask those nodes to log their rows again.  A "new" row is one without a
	 * state, and a "foreign" command is another node's.
	 *
	 * A counter's value includes their earlier additions, which a merge would repeat.  So such rows
	 * replace theirs, as far as those are older than the DETACH.
	 */
	if (was_detached(partition) && !cvg_command_is_foreign() && cvg_has_new_rows(partition) &&
		cvg_note_replicated_again(partition) && has_counter(cvg_registered_root(partition)))
		cvg_note_own_removal(cvg_registered_root(partition), InvalidOid,
							 cvg_detached_since(partition));

	/* create our triggers, give the rows states, and log them */
	cvg_adopt_partition(partition);
	cvg_after_attach(partition);
}

/*
 * Invalidate the cached constraints below all default partitions of replicated tables that are
 * partitioned themselves.  Call this after a partition was dropped or detached.
 *
 * The default partition then takes more rows.  The server invalidates that partition, but not its
 * sub-partitions.  This matters only with a BEFORE INSERT trigger, which makes the server check the
 * constraint of a routed row, and we have added such a trigger.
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

/* Is the running command one after which a detached partition stays replicated? */
static bool
keeps_partition(void)
{
	return cvg_outgoing != NULL ? cvg_outgoing->keeps_partition :
		cvg_is_suspended(CVG_DDL_SENDING) && cvg_command_new_table() == CVG_NEW_TABLE_REPLICATED;
}

/* The bounds of the partition that a transaction has detached last, in its memory. */
static CvgPartitionBounds *detached_bounds = NULL;
static Oid	detached_table = InvalidOid;

/* Note the bounds of a partition while it is being detached.  A step of the object access hook. */
void
cvg_detach_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid, void *arg)
{
	MemoryContext old;

	if (access != OAT_POST_ALTER || classid != InheritsRelationId || !keeps_partition() ||
		(get_rel_relkind(objid) != RELKIND_RELATION &&
		 get_rel_relkind(objid) != RELKIND_PARTITIONED_TABLE) ||
		!get_rel_relispartition(objid) || !has_superclass(objid))
		return;
	old = MemoryContextSwitchTo(TopTransactionContext);
	detached_bounds = cvg_partition_bounds(objid);
	detached_table = objid;
	MemoryContextSwitchTo(old);
}

/*
 * Follow DETACH PARTITION.  The server removes the row triggers that it had cloned, but we have to
 * drop our TRUNCATE trigger.  Does nothing while the partition still belongs to the table.
 */
void
cvg_partition_detached(Oid partition, Oid parent)
{
	Oid			root = cvg_registered_root(parent);
	CvgDetaching table;
	CvgRunning	running = cvg_command_running();
	bool		stays = partition == detached_table && keeps_partition() && OidIsValid(root);

	detached_table = InvalidOid;
	if (OidIsValid(cvg_registered_root(partition)))
		return;
	foreach_oid(member, find_all_inheritors(partition, NoLock, NULL))
		cvg_drop_trigger(member, CVG_TRIGGER_TRUNCATE);
	cvg_invalidate_tree(partition);
	cvg_widen_default_partitions();
	if (!stays)
		return;
	table = cvg_detaching(partition, parent, running.is_concurrent);
	cvg_partition_becomes_table(partition, root, detached_bounds);
	if (cvg_outgoing == NULL && running.id != NULL)
		cvg_complete_detached(table, detached_bounds, running.record != NULL ? running.record :
							  cvg_record_of_command(running.id));
}

/* Return the former bounds of the partition that this transaction has just kept replicated. */
const CvgPartitionBounds *
cvg_detached_bounds(void)
{
	return detached_bounds;
}

/* ----------------------------------------------------------------
 *		Making room in the default partition
 *
 * Nodes create their partitions one after another, and what the first node writes to its new
 * partition lands in the default partition of the others.  There the server refuses to create the
 * partition, and deleting the rows that are in the way would delete them everywhere.  So we take
 * these rows out before the command and put them back after it, with their states and without
 * logging anything.  If that is not possible, the command fails as it would without us.
 *
 * A detached partition may come back with a row that another node has also written meanwhile, so
 * that a second row with its key is in the default partition.  That second row is quarantined, as
 * it would have been without a default partition, and is later merged with the first.
 * ----------------------------------------------------------------
 */

/* The rows that were taken out of the default partition, or out of one of its sub-partitions. */
typedef struct MovedRows
{
	Oid			leaf;			/* where they were */
	int			nrows;
	Datum		rows[FLEXIBLE_ARRAY_MEMBER];	/* composite values of the leaf's row type */
} MovedRows;

/* A running command that creates or attaches a partition beside a default partition. */
typedef struct NewPartition
{
	Node	   *command;		/* tells its end from that of a command nested in it */
	SubTransactionId subxact;	/* in which it runs */
	Oid			parent;
	Oid			default_part;	/* its default partition */
	PartitionBoundSpec *bound;	/* of the new partition, as written */
	char	   *qual;			/* the new partition's constraint, as SQL */
	Oid			partition;		/* known after the command */
	bool		attached;		/* by ATTACH, so it may have rows of its own */
	List	   *taken;			/* of MovedRows, one for each leaf */
	List	   *tree;			/* OIDs of the new partition and its descendants */
	Snapshot	snapshot;		/* set during filter_moved_rows() */
} NewPartition;

/* Set from partition_start() to partition_end() if rows were moved; in TopTransactionContext. */
static NewPartition *pending_partition = NULL;

/* Refuse to end a transaction while rows are out of their table: they would be lost. */
void
cvg_partitions_before_commit(void)
{
	CVG_ASSERT_ARMED(pending_partition != NULL);
	if (pending_partition != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("event trigger \"converge_partition_end\" did not fire")));
}

/* At the end of a transaction, forget any rows that were taken out of a default partition. */
void
cvg_partitions_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(pending_partition != NULL);
	pending_partition = NULL;
}

/* Forget the rows that a failed command had taken out: the rollback has put them back. */
void
cvg_partitions_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	if (event == SUBXACT_EVENT_ABORT_SUB && pending_partition != NULL &&
		pending_partition->subxact == subid)
		pending_partition = NULL;
}

/*
 * Call work(m) with SPI connected, without capturing what it writes and without firing ordinary
 * triggers.  FORCE ROW LEVEL SECURITY hides no row from it.
 */
static void
without_capture(void (*work) (NewPartition *m), NewPartition *m)
{
	int			nest = NewGUCNestLevel();
	Oid			user;
	int			security;

	GetUserIdAndSecContext(&user, &security);
	SetUserIdAndSecContext(user, security | SECURITY_NOFORCE_RLS);
	(void) set_config_option("session_replication_role", "replica", PGC_SUSET, PGC_S_SESSION,
							 GUC_ACTION_SAVE, true, 0, false);

	/* neither warn of these writes, nor refuse them while the node is joining or leaving */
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

/* Return the constraint of a partition with this bound, as an SQL condition. */
static char *
deparse_bound(Relation parent, PartitionBoundSpec *bound)
{
	return deparse_expression((Node *) make_ands_explicit(bound_qual(parent, bound)),
							  deparse_context_for(RelationGetRelationName(parent),
												  RelationGetRelid(parent)),
							  false, false);
}

/* Raise the error for a table whose rule has rewritten our DELETE or INSERT. */
static void
refuse_rule(Oid relid)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot move rows of the default partition because table \"%s\" has a rule",
					get_rel_name(relid)),
			 errhint("Drop the rule first, and create it again afterwards if it is needed.")));
}

/*
 * Delete the rows that belong in the new partition from the default partition, and save them in
 * m->taken.  Call this through without_capture().
 */
static void
take_out(NewPartition *m)
{
	Assert(SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA);

	/* usually no row is in the way */
	if (cvg_spi_execute(psprintf("SELECT FROM %s WHERE %s", cvg_qualified_name(m->default_part),
								 m->qual),
						0, NULL, NULL, NULL, false, 1) != SPI_OK_SELECT ||
		SPI_processed == 0)
		return;
	foreach_oid(leaf, find_all_inheritors(m->default_part, AccessExclusiveLock, NULL))
	{
		MemoryContext old;
		MovedRows  *taken;
		bool		isnull;

		if (get_rel_relkind(leaf) != RELKIND_RELATION)
			continue;
		if (cvg_spi_execute(psprintf("DELETE FROM %s AS gone WHERE %s RETURNING gone",
								 cvg_qualified_name(leaf), m->qual),
						0, NULL, NULL, NULL, false, 0) != SPI_OK_DELETE_RETURNING)
			refuse_rule(leaf);
		old = MemoryContextSwitchTo(TopTransactionContext);
		taken = MemoryContextAllocHuge(TopTransactionContext,
									   offsetof(MovedRows, rows) + sizeof(Datum) * SPI_processed);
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
 * Take the rows out of the default partition for the NewPartition in arg.  This first takes the
 * locks that the command will take, in the same order, so that no row arrives in between.
 */
static void
make_room(void *arg)
{
	NewPartition *m = arg;
	Relation	parent = table_open(m->parent,
									m->attached ? ShareUpdateExclusiveLock : AccessExclusiveLock);

	LockRelationOid(m->default_part, AccessExclusiveLock);
	m->qual = deparse_bound(parent, m->bound);
	table_close(parent, NoLock);
	without_capture(take_out, m);
}

/*
 * Return the command for which an event trigger fires; NULL if it is one of our own commands, or if
 * there is no such event.
 */
static Node *
user_command(FunctionCallInfo fcinfo)
{
	if (!CALLED_AS_EVENT_TRIGGER(fcinfo) || cvg_is_suspended(CVG_DDL_TRACKING) ||
		!cvg_extension_exists())
		return NULL;
	return ((EventTriggerData *) fcinfo->context)->parsetree;
}

/*
 * Before a command that adds a partition to a replicated table, take the rows that belong in the
 * new partition out of the default partition.  An event trigger on ddl_command_start.
 */
CVG_FUNCTION(partition_start)
{
	Node	   *stmt = user_command(fcinfo);
	NewPartition m = {.attached = stmt != NULL && IsA(stmt, AlterTableStmt)};
	const AlterTableCmd *cmd = m.attached ?
		linitial_node(AlterTableCmd, ((AlterTableStmt *) stmt)->cmds) :
		NULL;
	ErrorData  *error;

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
		m.default_part = get_default_partition_oid(m.parent);
	if (!OidIsValid(m.default_part) || pending_partition != NULL)
		PG_RETURN_NULL();

	/* ignore an error other than a cancel: the command fails by itself if rows are in the way */
	error = cvg_attempt(make_room, &m);
	cvg_rethrow_if_canceled(error);
	if (error == NULL && m.taken != NIL)
	{
		m.command = stmt;
		m.subxact = GetCurrentSubTransactionId();
		pending_partition = MemoryContextAlloc(TopTransactionContext, sizeof(NewPartition));
		*pending_partition = m;
		cvg_arm(CVG_ON_DDL);
	}
	PG_RETURN_NULL();
}

/* ----------------------------------------------------------------
 *		Putting the rows back
 * ----------------------------------------------------------------
 */

/* Return the leaf of the new partition that has a row with this key, or InvalidOid. */
static Oid
leaf_with_key(NewPartition *m, const CvgKey *key)
{
	Oid			found = InvalidOid;

	Assert(m->tree != NIL && m->snapshot != NULL);

	cvg_foreach_leaf(leaf, m->tree, AccessShareLock)
	{
		if (cvg_rel(leaf) != NULL && cvg_row_is_there(leaf, cvg_rel(leaf), key, m->snapshot))
			found = RelationGetRelid(leaf);
	}
	return found;
}

/*
 * Call fn for each saved row that has a state, and remove the rows for which it returns false.  fn
 * gets the leaf that the row came from, the row, its key and its state.
 */
static void
filter_moved_rows(NewPartition *m, MovedRows *taken,
				  bool (*fn) (NewPartition *m, CvgRel *rel, TupleTableSlot *slot, const CvgKey *key,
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

/*
 * Quarantine a saved row if the attached partition has a row with the same key.  Returns whether
 * the saved row is still to be put back, that is, false for a duplicate.
 */
static bool
quarantine_if_duplicate(NewPartition *m, CvgRel *rel, TupleTableSlot *slot, const CvgKey *key,
						CvgSlice state)
{
	Assert(m->attached);

	if (!OidIsValid(leaf_with_key(m, key)))
		return true;
	cvg_quarantine_absent(rel, slot, key, state, "partition",
						  "received while its partition was detached");
	return false;
}

/*
 * Remove the tombstone that the attached table has brought for the key of a saved row, which has
 * taken the place of the deleted one.  Always returns true, to keep the row.
 */
static bool
remove_tombstone(NewPartition *m, CvgRel *rel, TupleTableSlot *slot, const CvgKey *key,
				 CvgSlice state)
{
	CvgShelved	grave;

	if (cvg_shelf_find(CVG_TOMBSTONES, rel, key, NULL, &grave))
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid);
	return true;
}

/*
 * Insert the saved rows through the parent, which routes them to the new partition.  Call this
 * through without_capture().
 */
static void
put_back(NewPartition *m)
{
	Relation	parent = table_open(m->parent, NoLock);
	StringInfoData columns;

	Assert(SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA);

	initStringInfo(&columns);
	cvg_foreach_column(att, parent)
	{
		if (!att->attgenerated)
			appendStringInfo(&columns, "%s%s", columns.len > 0 ? ", " : "",
							 quote_identifier(NameStr(att->attname)));
	}
	table_close(parent, NoLock);
	foreach_ptr(MovedRows, taken, m->taken)
	{
		Oid			type = get_rel_type_id(taken->leaf);
		SPIPlanPtr	plan = SPI_prepare(psprintf("INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE "
												"SELECT %s FROM (SELECT ($1).*) AS back",
												cvg_qualified_name(m->parent), columns.data,
												columns.data),
									   1, &type);

		if (m->attached)
		{
			filter_moved_rows(m, taken, quarantine_if_duplicate);
			filter_moved_rows(m, taken, remove_tombstone);
		}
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
 * Move the state of a row that was put back from its old leaf to its new leaf, for a table whose
 * states are outside.  These are found by leaf and key, and without a state in converge.states the
 * row would have its new leaf's default state, which all rows without one share.  Always
 * returns true, to keep the row.
 */
static bool
move_state(NewPartition *m, CvgRel *rel, TupleTableSlot *slot, const CvgKey *key, CvgSlice state)
{
	Oid			leaf = leaf_with_key(m, key);
	CvgRel	   *now = OidIsValid(leaf) ? cvg_rel_by_oid(leaf) : NULL;
	CvgStateLookup lookup;

	if (now == NULL)
		return true;
	cvg_state_find(now, key, NULL, &lookup);
	cvg_state_write(now, key, &lookup, state);
	cvg_state_find(rel, key, NULL, &lookup);
	cvg_state_delete(rel, key, &lookup);
	return true;
}

/*
 * After a command, put back the rows that partition_start() has taken out, and update the triggers
 * of a partition that was attached or detached.  An event trigger on ddl_command_end.
 */
CVG_FUNCTION(partition_end)
{
	Node	   *stmt = user_command(fcinfo);
	NewPartition *m = pending_partition;

	if (stmt == NULL)
		PG_RETURN_NULL();
	if (IsA(stmt, AlterTableStmt))
		update_detached_triggers((AlterTableStmt *) stmt);
	if (m == NULL || stmt != m->command)
		PG_RETURN_NULL();
	pending_partition = NULL;
	m->partition = RangeVarGetRelid(IsA(stmt, CreateStmt) ?
										((CreateStmt *) stmt)->relation :
										castNode(PartitionCmd,
												 linitial_node(AlterTableCmd,
															   castNode(AlterTableStmt, stmt)->cmds)
													 ->def)
											->name,
									NoLock, false);
	m->tree = find_all_inheritors(m->partition, NoLock, NULL);
	without_capture(put_back, m);
	foreach_ptr(MovedRows, taken, m->taken)
	{
		if (cvg_states_outside(taken->leaf, NULL))
			filter_moved_rows(m, taken, move_state);
	}
	PG_RETURN_NULL();
}
