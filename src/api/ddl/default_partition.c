/*-------------------------------------------------------------------------
 *
 * default_partition.c
 *	  Event triggers that make room for a new partition in the default one.
 *
 * Nodes create their partitions one after the other, and what the first node writes to its new
 * partition lands in the default partition of the others.  There the server refuses to create the
 * partition, and deleting the rows that are in the way would delete them everywhere.  So they are taken
 * out before the command and put back after it, with their states and without a trace in the log.
 * If that is not possible, the command fails as it would without us.
 *
 * A detached partition may come back with a row that another node has written meanwhile, and that
 * has landed in the default partition.  One of the two is quarantined, as it would have been without a
 * default partition, and is merged with the other.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "api/ddl/detached.h"
#include "api/run.h"
#include "catalog/attempt.h"
#include "catalog/meta.h"
#include "catalog/namespace.h"
#include "catalog/partition.h"
#include "catalog/pg_class.h"
#include "catalog/pg_inherits.h"
#include "catalog/replicated.h"
#include "commands/event_trigger.h"
#include "executor/spi.h"
#include "log/xactlog.h"
#include "miscadmin.h"
#include "nodes/makefuncs.h"
#include "nodes/parsenodes.h"
#include "parser/parse_utilcmd.h"
#include "partitioning/partbounds.h"
#include "storage/lmgr.h"
#include "table/lookup.h"
#include "table/relcache.h"
#include "table/relrow.h"
#include "table/states.h"
#include "table/tombstone.h"
#include "utils/builtins.h"
#include "utils/datum.h"
#include "utils/guc.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/ruleutils.h"
#include "utils/snapmgr.h"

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
	char	   *qual;			/* that the rows of the new partition meet */
	char	   *columns;		/* that an INSERT can name */
	Oid			partition;		/* known after the command */
	bool		attached;		/* with rows of its own */
	List	   *taken;
} Making;

static Making *making = NULL;	/* in memory of the transaction */

/* Rows that are out of their table when the transaction ends would be lost. */
static void
end_making(XactEvent event, void *arg)
{
	bool		lost = making != NULL;

	making = NULL;
	if (lost && (event == XACT_EVENT_PRE_COMMIT || event == XACT_EVENT_PRE_PREPARE))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("event trigger \"converge_partition_end\" did not fire")));
}

/* ----------------------------------------------------------------
 *		Statements that are not captured
 * ----------------------------------------------------------------
 */

static void
silently(void (*work) (Making *m), Making *m)
{
	int			nest = NewGUCNestLevel();
	bool		joining = cvg_writes_while_joining;

	(void) set_config_option("session_replication_role", "replica", PGC_SUSET, PGC_S_SESSION, GUC_ACTION_SAVE,
							 true, 0, false);
	cvg_writes_while_joining = true;
	PG_TRY();
	{
		SPI_connect();
		work(m);
		SPI_finish();
	}
	PG_FINALLY();
	{
		cvg_writes_while_joining = joining;
	}
	PG_END_TRY();
	AtEOXact_GUC(true, nest);
}

/* ----------------------------------------------------------------
 *		Before the command
 * ----------------------------------------------------------------
 */

/* Which rows are to be in the partition, as SQL. */
static char *
describe_bound(Relation parent, PartitionBoundSpec *bound)
{
	ParseState *pstate = make_parsestate(NULL);
	PartitionBoundSpec *spec = transformPartitionBound(pstate, parent, copyObject(bound));
	Expr	   *qual = make_ands_explicit(get_qual_from_partbound(parent, spec));

	free_parsestate(pstate);
	return deparse_expression((Node *) qual,
							  deparse_context_for(RelationGetRelationName(parent), RelationGetRelid(parent)), false, false);
}

static char *
list_columns(Relation rel)
{
	TupleDesc	tupdesc = RelationGetDescr(rel);
	StringInfoData list;

	initStringInfo(&list);
	for (int i = 0; i < tupdesc->natts; i++)
	{
		Form_pg_attribute att = TupleDescAttr(tupdesc, i);

		if (!att->attisdropped && !att->attgenerated)
			appendStringInfo(&list, "%s%s", list.len > 0 ? ", " : "", quote_identifier(NameStr(att->attname)));
	}
	return list.data;
}

/* A rule has rewritten our statement. */
static void
refuse_rule(Oid relid)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("rows of the default partition cannot be moved, since table \"%s\" has a rule", get_rel_name(relid)),
			 errhint("Drop the rule, or create it again afterwards.")));
}

static void
take_from_leaf(Making *m, Oid leaf)
{
	MemoryContext old;
	Taken	   *taken;
	bool		isnull;

	if (SPI_execute(psprintf("DELETE FROM %s AS gone WHERE %s RETURNING gone", cvg_qualified_name(leaf), m->qual), false, 0) != SPI_OK_DELETE_RETURNING)
		refuse_rule(leaf);
	old = MemoryContextSwitchTo(TopTransactionContext);
	taken = MemoryContextAllocHuge(TopTransactionContext, offsetof(Taken, rows) + sizeof(Datum) * SPI_processed);
	taken->leaf = leaf;
	for (taken->nrows = 0; taken->nrows < SPI_processed; taken->nrows++)
		taken->rows[taken->nrows] = datumCopy(SPI_getbinval(SPI_tuptable->vals[taken->nrows], SPI_tuptable->tupdesc, 1, &isnull), false, -1);
	m->taken = lappend(m->taken, taken);
	MemoryContextSwitchTo(old);
}

static void
take_out(Making *m)
{
	ListCell   *lc;

	if (SPI_execute(psprintf("SELECT FROM %s WHERE %s", cvg_qualified_name(m->other), m->qual), false, 1) != SPI_OK_SELECT || SPI_processed == 0)
		return;
	foreach(lc, find_all_inheritors(m->other, AccessExclusiveLock, NULL))
	{
		if (get_rel_relkind(lfirst_oid(lc)) == RELKIND_RELATION)
			take_from_leaf(m, lfirst_oid(lc));
	}
}

/* A CvgAttemptFn.  It takes the locks that the command will take, in the same order, so that no row arrives in between. */
static void
make_room(void *arg)
{
	Making	   *m = arg;
	Relation	parent = table_open(m->parent, m->attached ? ShareUpdateExclusiveLock : AccessExclusiveLock);

	LockRelationOid(m->other, AccessExclusiveLock);
	m->qual = describe_bound(parent, m->bound);
	m->columns = MemoryContextStrdup(TopTransactionContext, list_columns(parent));
	table_close(parent, NoLock);
	silently(take_out, m);
}

/* The replicated table that a command makes a partition of, with its bound; InvalidOid: none. */
static Oid
find_parent(Node *stmt, PartitionBoundSpec **bound)
{
	RangeVar   *parent = NULL;
	Oid			relid;

	if (IsA(stmt, CreateStmt) && ((CreateStmt *) stmt)->partbound != NULL)
	{
		parent = linitial_node(RangeVar, ((CreateStmt *) stmt)->inhRelations);
		*bound = ((CreateStmt *) stmt)->partbound;
	}
	else if (IsA(stmt, AlterTableStmt))
	{
		const AlterTableCmd *cmd = linitial_node(AlterTableCmd, ((AlterTableStmt *) stmt)->cmds);

		if (cmd->subtype == AT_AttachPartition)
		{
			parent = ((AlterTableStmt *) stmt)->relation;
			*bound = castNode(PartitionCmd, cmd->def)->bound;
		}
	}
	if (parent == NULL || *bound == NULL || (*bound)->is_default)
		return InvalidOid;
	relid = RangeVarGetRelid(parent, NoLock, true);
	return OidIsValid(relid) && get_rel_relkind(relid) == RELKIND_PARTITIONED_TABLE &&
		OidIsValid(cvg_registered_root(relid)) && cvg_class_ownercheck(relid, GetUserId()) ? relid : InvalidOid;
}

CVG_FUNCTION(partition_start)
{
	static bool registered = false;
	Node	   *stmt;
	Making	   *m;
	PartitionBoundSpec *bound = NULL;
	Oid			parent;
	Oid			other;

	if (!CALLED_AS_EVENT_TRIGGER(fcinfo) || cvg_running_command || !cvg_extension_exists())
		PG_RETURN_NULL();
	stmt = ((EventTriggerData *) fcinfo->context)->parsetree;
	parent = stmt != NULL ? find_parent(stmt, &bound) : InvalidOid;
	other = OidIsValid(parent) ? get_default_partition_oid(parent) : InvalidOid;
	if (!OidIsValid(other) || making != NULL)
		PG_RETURN_NULL();
	if (!registered)
		RegisterXactCallback(end_making, NULL);
	registered = true;
	m = MemoryContextAllocZero(TopTransactionContext, sizeof(Making));
	m->parent = parent;
	m->other = other;
	m->bound = bound;
	m->attached = IsA(stmt, AlterTableStmt);
	if (cvg_attempt(make_room, m) == NULL && m->taken != NIL)
		making = m;
	PG_RETURN_NULL();
}

/* ----------------------------------------------------------------
 *		After the command
 * ----------------------------------------------------------------
 */

/* Is a row of this key in the partition already? */
static bool
is_there(Making *m, const CvgKey *key)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	bool		found = false;
	ListCell   *lc;

	foreach(lc, find_all_inheritors(m->partition, NoLock, NULL))
	{
		Relation	leaf = table_open(lfirst_oid(lc), AccessShareLock);

		found |= leaf->rd_rel->relkind == RELKIND_RELATION && cvg_rel(leaf) != NULL &&
			cvg_row_is_there(leaf, cvg_rel(leaf), key, snapshot);
		table_close(leaf, NoLock);
	}
	UnregisterSnapshot(snapshot);
	return found;
}

/* Rows whose keys have come with the partition. */
static void
quarantine_twins(Making *m, Taken *taken)
{
	Relation	other = table_open(taken->leaf, AccessShareLock);
	CvgRel	   *rel = cvg_rel(other);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(other), &TTSOpsHeapTuple);
	int			nest = cvg_codec_enter();
	int			n = 0;

	for (int i = 0; i < taken->nrows; i++)
	{
		HeapTupleHeader row = DatumGetHeapTupleHeader(taken->rows[i]);
		HeapTupleData tuple = {.t_len = HeapTupleHeaderGetDatumLength(row),.t_data = row};
		CvgSlice	state;
		CvgKey		key;

		CHECK_FOR_INTERRUPTS();
		ExecStoreHeapTuple(&tuple, slot, false);
		state = cvg_rel_state(rel, slot);
		cvg_key_of_row(rel, slot, state, &key);
		if (state.len > 0 && is_there(m, &key))
			cvg_quarantine_absent(rel, slot, &key, state, "partition", "came while its partition was detached");
		else
			taken->rows[n++] = taken->rows[i];
	}
	taken->nrows = n;
	cvg_codec_leave(nest);
	ExecDropSingleTupleTableSlot(slot);
	table_close(other, NoLock);
}

static void
put_back_taken(Making *m, Taken *taken)
{
	Oid			type = get_rel_type_id(taken->leaf);
	SPIPlanPtr	plan = SPI_prepare(psprintf("INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s FROM (SELECT ($1).*) AS back",
											cvg_qualified_name(m->parent), m->columns, m->columns), 1, &type);

	if (m->attached)
		quarantine_twins(m, taken);
	if (plan == NULL)
		elog(ERROR, "could not fill a partition of \"%s\": %s", get_rel_name(m->parent), SPI_result_code_string(SPI_result));
	for (int i = 0; i < taken->nrows; i++)
	{
		CHECK_FOR_INTERRUPTS();
		if (SPI_execute_plan(plan, &taken->rows[i], NULL, false, 0) != SPI_OK_INSERT)
			refuse_rule(m->parent);
	}
}

static void
put_back(Making *m)
{
	ListCell   *lc;

	foreach(lc, m->taken)
		put_back_taken(m, lfirst(lc));
}

/* A CvgRowFn: states that are outside are known by partition and key. */
static bool
move_state(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	CvgRel	   *other = cvg_rel_by_oid(*(Oid *) arg);
	CvgStateEntry was;
	CvgStateEntry is;
	CvgKey		key;

	cvg_key_of_row(rel, slot, cvg_slice(NULL, 0), &key);
	cvg_state_find(other, &key, NULL, &was);
	if (!ItemPointerIsValid(&was.tid))
		return true;
	cvg_state_find(rel, &key, NULL, &is);
	cvg_state_write(rel, &key, &is, was.state);
	cvg_state_delete(&was);
	return true;
}

static void
move_states(Oid partition, Oid other)
{
	List	   *tree = find_all_inheritors(partition, NoLock, NULL);
	ListCell   *lc;

	foreach(lc, tree)
	{
		Relation	rel = table_open(lfirst_oid(lc), RowExclusiveLock);

		if (rel->rd_rel->relkind == RELKIND_RELATION && cvg_rel(rel) != NULL)
			(void) cvg_rel_each_row(cvg_rel(rel), rel, move_state, &other);
		table_close(rel, NoLock);
	}
}

/* The partition that a command has made or attached. */
static Oid
find_partition(Node *stmt)
{
	RangeVar   *name = IsA(stmt, CreateStmt) ? ((CreateStmt *) stmt)->relation :
		castNode(PartitionCmd, linitial_node(AlterTableCmd, castNode(AlterTableStmt, stmt)->cmds)->def)->name;

	return RangeVarGetRelid(name, NoLock, false);
}

CVG_FUNCTION(partition_end)
{
	Making	   *m = making;
	Node	   *stmt;
	ListCell   *lc;

	if (!CALLED_AS_EVENT_TRIGGER(fcinfo) || cvg_running_command || !cvg_extension_exists())
		PG_RETURN_NULL();
	stmt = ((EventTriggerData *) fcinfo->context)->parsetree;
	if (stmt != NULL && IsA(stmt, AlterTableStmt))
		cvg_detached_follow((AlterTableStmt *) stmt);
	if (m == NULL || stmt == NULL)
		PG_RETURN_NULL();
	making = NULL;
	m->partition = find_partition(stmt);
	silently(put_back, m);
	foreach(lc, m->taken)
	{
		Taken	   *taken = lfirst(lc);

		if (cvg_states_outside(taken->leaf, NULL))
			move_states(m->partition, taken->leaf);
	}
	PG_RETURN_NULL();
}
