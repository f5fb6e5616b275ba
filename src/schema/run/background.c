/*-------------------------------------------------------------------------
 *
 * background.c
 *	  Queuing received commands for a background worker, and waiting for the queued ones.
 *
 * A replicated DDL command normally runs in the transaction that applies it.  That is wrong for
 * commands that are meant to take long and to block no writer: CREATE INDEX, DROP INDEX and DETACH
 * PARTITION with CONCURRENTLY, which cannot run in a transaction, VALIDATE CONSTRAINT, and REFRESH
 * MATERIALIZED VIEW.  No row depends on them, so apply_command.c only has them added to
 * converge.pending_commands.  A worker (group/worker/command_runner.c) runs these "pending"
 * commands in that order.
 *
 * A view must get the rows of its command's place in the log.  So the names of a pending REFRESH
 * include all that the view may read, and changes of those tables wait until a worker has taken a
 * snapshot for it (replication/apply/apply_entry.c).  A REFRESH is queued only if its
 * transaction has nothing but refreshes: its rows must not show before the view does.  A concurrent
 * one is queued in any case, since jobs run it all day and note that in a table.
 *
 * A command that enables or disables a trigger is queued if its table is in use.  Its issuer has
 * not waited for the writers of other nodes, as a migration does, and no row depends on it either.
 *
 * A later command may need the result of a pending one, or remove what it needs.  So the later
 * command waits, and with it replication from its node, unless it is plainly unrelated: it affects
 * only objects that it names, and its text has none of the pending command's names.  We go by the
 * text because an index that is yet to be built cannot be looked up.  Commands that users issue on
 * this node wait in the same way (schema/turns/statement_claims.c).
 *
 * A pending command has no result and does not count as seen, so a node that is copied from this
 * one meanwhile runs it itself.  Only a DETACH makes the copy wait.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/wait_event.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/replicated.h"
#include "node/guc.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/refreshes.h"
#include "node/shmem/view_waits.h"
#include "node/sql/try_catch.h"
#include "nodes/makefuncs.h"
#include "schema/notes/object_names.h"
#include "schema/run/background.h"
#include "schema/run/replaced_refreshes.h"
#include "schema/run/rulings.h"
#include "schema/run/run_command.h"
#include "schema/run/trigger_roles.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "tcop/pquery.h"
#include "tcop/utility.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* How often a waiting session checks the queue again. */
#define LOOK_MS			100

/* The longest wait for a pending command, if our transaction may be blocking others meanwhile. */
#define IN_THE_WAY_MS	5000

/* The server may cut a table's name to about this length when it names an index after it. */
#define KEPT_OF_NAME	24

/* The "run" argument of the last cvg_background_take(), whose caller is in a higher layer. */
static CvgRunFn run_now = NULL;

/* ----------------------------------------------------------------
 *		Which commands
 * ----------------------------------------------------------------
 */

AlterTableCmd *
cvg_concurrent_detach(Node *stmt)
{
	AlterTableCmd *cmd;

	if (!IsA(stmt, AlterTableStmt) || ((AlterTableStmt *) stmt)->cmds == NIL)
		return NULL;
	cmd = linitial_node(AlterTableCmd, ((AlterTableStmt *) stmt)->cmds);
	return cmd->subtype == AT_DetachPartitionFinalize || cvg_command_is_concurrent(stmt) ? cmd :
		NULL;
}

Oid
cvg_leaving_partition(Oid relid)
{
	char	   *partition = get_rel_relkind(relid) != RELKIND_PARTITIONED_TABLE ? NULL :
		cvg_trusted_text("SELECT max(inhrelid) FROM pg_inherits"
						 " WHERE inhparent = $1 AND inhdetachpending", "o", relid);

	return partition != NULL ? atooid(partition) : InvalidOid;
}

const CvgPendingCommand *
cvg_pending_detach(Oid relid)
{
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
	{
		if (pending->detaches && pending->relid == relid)
			return pending;
	}
	return NULL;
}

void
cvg_check_none_leaving(Oid relid)
{
	Oid			partition = cvg_leaving_partition(relid);

	if (OidIsValid(partition))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("partition \"%s\" of table \"%s\" has an incomplete detach",
						get_rel_name(partition), get_rel_name(relid)),
				 errdetail("The command would pass it over, "
						   "but replication needs all partitions to be defined alike."),
				 errhint("Use ALTER TABLE %s DETACH PARTITION %s FINALIZE to complete the pending "
						 "detach operation.",
						 cvg_qualified_name(relid), cvg_qualified_name(partition))));
}

/* Is the statement an ALTER TABLE whose subcommands are all VALIDATE CONSTRAINT? */
static bool
only_validates(Node *stmt)
{
	if (!IsA(stmt, AlterTableStmt))
		return false;
	foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
	{
		if (cmd->subtype != AT_ValidateConstraint)
			return false;
	}
	return true;
}

bool
cvg_belongs_in_background(Node *stmt)
{
	return cvg_command_is_concurrent(stmt) || cvg_concurrent_detach(stmt) != NULL ||
		only_validates(stmt) || IsA(stmt, RefreshMatViewStmt);
}

/*
 * Set pending->relid to the table of a background statement, and pending->names to the relation
 * names by which a later command could concern it.  The command's search path must be in effect.
 */
static void
find_relations(CvgPendingCommand *pending, Node *stmt)
{
	RangeVar   *named;

	if (IsA(stmt, DropStmt))
		named = makeRangeVarFromNameList(linitial(((DropStmt *) stmt)->objects));
	else if (IsA(stmt, RefreshMatViewStmt))
		named = ((RefreshMatViewStmt *) stmt)->relation;
	else
		named = IsA(stmt, IndexStmt) ? ((IndexStmt *) stmt)->relation :
			((AlterTableStmt *) stmt)->relation;
	pending->names = list_make1(named->relname);
	if (IsA(stmt, IndexStmt) && ((IndexStmt *) stmt)->idxname != NULL)
		pending->names = lappend(pending->names, ((IndexStmt *) stmt)->idxname);
	pending->relid = RangeVarGetRelid(makeRangeVar(named->schemaname, named->relname, -1), NoLock,
									  true);
	if (IsA(stmt, DropStmt))
		pending->relid = IndexGetRelation(pending->relid, true);
	if (!OidIsValid(pending->relid))
		return;

	/* commands reach a table through its parents, and a partition has to leave before it is used */
	foreach_oid(relid, list_concat(find_all_inheritors(pending->relid, NoLock, NULL),
								   cvg_ancestors(pending->relid)))
	{
		if (get_rel_name(relid) != NULL)
			pending->names = lappend(pending->names, get_rel_name(relid));
	}
}

/* ----------------------------------------------------------------
 *		What has to wait
 * ----------------------------------------------------------------
 */

/*
 * Does a word in the text match a relation name?  A word that only begins with the name, as a
 * generated index name does, matches too.  In doubt the answer is true.
 */
static bool
mentions(const char *text, const char *name)
{
	size_t		len = Min(strlen(name), KEPT_OF_NAME);

	if (len == 0)
		return true;			/* it stands for all relations */
	if (strchr(name, '"') != NULL)
		return true;			/* SQL doubles the quote, so we cannot search for the name */
	for (const char *c = text; *c != '\0'; c++)
	{
		if (pg_strncasecmp(c, name, len) == 0 &&
			(c == text || !(isalnum((unsigned char) c[-1]) || c[-1] == '_')) &&
			(len == KEPT_OF_NAME || !isalnum((unsigned char) c[len])))
			return true;
	}
	return false;
}

/*
 * Does a statement affect only objects that its text names?  A DROP ... CASCADE, for one, does not.
 */
static bool
affects_only_named_objects(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_AlterEnumStmt:
			return ((AlterEnumStmt *) stmt)->oldVal == NULL;
		case T_RenameStmt:
			return ((RenameStmt *) stmt)->relation != NULL;
		case T_DropStmt:
			return ((DropStmt *) stmt)->behavior == DROP_RESTRICT &&
				list_member_int(list_make4_int(OBJECT_INDEX, OBJECT_TABLE, OBJECT_TRIGGER,
											   OBJECT_VIEW), ((DropStmt *) stmt)->removeType);
		case T_AlterSeqStmt:
		case T_AlterTableStmt:
		case T_CommentStmt:
		case T_GrantStmt:
		case T_RefreshMatViewStmt:
		case T_SelectStmt:		/* a call of replicate() or the like */
			return true;
		default:
			return strncmp(GetCommandTagName(CreateCommandTag(stmt)), "CREATE ", 7) == 0;
	}
}

/* Can a statement run beside a refresh that has its snapshot, and leave its result unchanged? */
static bool
leaves_alone(Node *stmt, const CvgPendingCommand *refresh)
{
	switch (nodeTag(stmt))
	{
		case T_CreateStmt:
			return ((CreateStmt *) stmt)->inhRelations == NIL;
		case T_ViewStmt:
			return !((ViewStmt *) stmt)->replace ||
				!cvg_pending_uses(refresh, cvg_slice_cstring(((ViewStmt *) stmt)->view->relname));
		case T_GrantStmt:
			return ((GrantStmt *) stmt)->is_grant;
		case T_CommentStmt:
		case T_CreateStatsStmt:
		case T_CreateTrigStmt:
		case T_IndexStmt:
			return true;
		default:
			return false;
	}
}

/* May a statement, with this text, depend on a pending command or interfere with it? */
static bool
may_depend_on(Node *stmt, const char *text, const CvgPendingCommand *pending)
{
	bool		fills_view = IsA(stmt, RefreshMatViewStmt) ||
		(IsA(stmt, CreateTableAsStmt) && ((CreateTableAsStmt *) stmt)->objtype == OBJECT_MATVIEW);

	/* a view may read another one without naming it */
	if (!affects_only_named_objects(stmt) || (fills_view && cvg_pending_is_refresh(pending)))
		return true;
	if (cvg_pending_is_refresh(pending) && cvg_command_may_read_view(stmt, text, pending->relid))
		return true;
	if (cvg_pending_is_refresh(pending) && leaves_alone(stmt, pending) &&
		cvg_pending_has_snapshot(pending))
		return mentions(text, cvg_pending_relation(pending));
	foreach_ptr(char, name, pending->names)
	{
		if (mentions(text, name))
			return true;
	}
	return false;
}

/* Return the first pending command that a statement may depend on, or NULL. */
static const CvgPendingCommand *
first_dependency(Node *stmt, const char *text)
{
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
	{
		if (may_depend_on(stmt, text, pending))
			return pending;
	}
	return NULL;
}

void
cvg_background_report(const CvgPendingCommand *pending)
{
	CvgCommand	command = {.text = ""};

	(void) cvg_command_find(pending->id, &command);
	ereport(ERROR,
			(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
			 errmsg("replicated command \"%s\" has not finished on this node yet", pending->id),
			 errdetail("It runs in the background: %s", command.text),
			 errhint("Try again when it has left converge.pending_commands.")));
}

static void require_dependencies(Node *stmt, const char *text, const char *own_id);

/*
 * Make sure that a pending command is done, or else raise an ERROR.  The worker cannot see a
 * command that this transaction has queued, so we run such a command now, after those that it
 * depends on.
 */
static void
require_finished(const CvgPendingCommand *pending)
{
	CvgCommand	command;

	if (!pending->is_uncommitted || !cvg_command_find(pending->id, &command))
		cvg_background_report(pending);
	require_dependencies(cvg_command_parse(command.text)->stmt, command.text, command.id);
	cvg_pending_remove(command.id);
	run_now(&command);
}

/*
 * Call require_finished() for each pending command that a statement may depend on.  If the
 * statement is itself queued, as own_id, only the commands before it count.
 */
static void
require_dependencies(Node *stmt, const char *text, const char *own_id)
{
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
	{
		if (strcmp(pending->id, own_id) == 0)
			break;
		if (may_depend_on(stmt, text, pending))
			require_finished(pending);
	}
}

void
cvg_background_check_table(Oid relid, bool routing)
{
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
	{
		if (OidIsValid(pending->relid) && cvg_registered_root(pending->relid) == relid &&
			(!routing || (pending->detaches && !OidIsValid(cvg_leaving_partition(pending->relid)))))
			require_finished(pending);
	}
}

void
cvg_background_check_copy(void)
{
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
	{
		if (pending->detaches)
			cvg_background_report(pending);
	}
}

/*
 * Could a pending command be waiting for this transaction?  CONCURRENTLY waits for old snapshots
 * and for writers.  The caller has released its snapshots; we release the catalog snapshot.
 */
static bool
may_be_in_the_way(void)
{
	InvalidateCatalogSnapshot();
	return TransactionIdIsValid(MyProc->xmin) || TransactionIdIsValid(GetTopTransactionIdIfAny());
}

/* Does this transaction have a lock on the table of a pending command? */
static bool
has_locked_any(void)
{
	foreach_ptr(CvgPendingCommand, pending, cvg_pending_all())
	{
		if (cvg_trusted_sql("SELECT FROM pg_locks WHERE pid = pg_backend_pid() AND relation = $1",
							"o", pending->relid) > 0)
			return true;
	}
	return false;
}

void
cvg_background_await(Node *stmt, const char *text, bool is_top_level)
{
	TimestampTz began = GetCurrentTimestamp();
	const CvgPendingCommand *pending;
	MemoryContext scratch;
	MemoryContext caller;

	Assert(IsTransactionState());
	if (first_dependency(stmt, text) == NULL)
		return;
	scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge pending commands",
									ALLOCSET_DEFAULT_SIZES);
	caller = MemoryContextSwitchTo(scratch);
	while ((pending = first_dependency(stmt, text)) != NULL)
	{
		/* the deadlock detector cannot see this wait, so hold nothing that the worker waits for */
		if (has_locked_any() ||
			(LockTimeout > 0 && TimestampDifferenceExceeds(began, GetCurrentTimestamp(),
														   LockTimeout)))
			cvg_background_report(pending);
		if (is_top_level)
			ForgetPortalSnapshots();

		/* only CONCURRENTLY waits for whole transactions; the others may well end meanwhile */
		if ((!is_top_level || may_be_in_the_way()) &&
			(pending->concurrent ||
			 TimestampDifferenceExceeds(began, GetCurrentTimestamp(), IN_THE_WAY_MS)))
			cvg_background_report(pending);
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
		if (is_top_level)
			EnsurePortalSnapshotExists();
		MemoryContextReset(scratch);
	}
	MemoryContextSwitchTo(caller);
	MemoryContextDelete(scratch);
}

/* ----------------------------------------------------------------
 *		Commands that arrive
 * ----------------------------------------------------------------
 */

/*
 * Tell the manager to look at the queue.  This is a reset callback of TopTransactionContext, so it
 * runs after the commit, when the new row is visible.
 */
static void
tell_manager(void *db)
{
	cvg_orders_give(db);
}

/* Call tell_manager() for a REFRESH. */
static void
tell_of_refresh(void *db)
{
	cvg_refreshes_queued(db);
	tell_manager(db);
}

/* Have tell_manager() or tell_of_refresh() called when this transaction has ended. */
static void
tell_at_end(MemoryContextCallbackFunction tell)
{
	MemoryContextCallback *callback = MemoryContextAlloc(TopTransactionContext, sizeof(*callback));

	*callback = (MemoryContextCallback) {.func = tell,.arg = cvg_db()};
	MemoryContextRegisterResetCallback(TopTransactionContext, callback);
}

void
cvg_background_announce_refresh(void)
{
	tell_at_end(tell_of_refresh);
	cvg_refreshes_queuing(cvg_db());
}

/* A received command, and what read_command() finds out about it. */
typedef struct Arrival
{
	const CvgCommand *command;
	Node	   *stmt;			/* the parsed command */
	CvgPendingCommand	pending;		/* its row for the queue, if it belongs in the background */
} Arrival;

/*
 * Parse the command of an Arrival under its own settings, and look up its relations if it belongs
 * in the background.  A CvgAttemptFn.
 */
static void
read_command(void *arg)
{
	Arrival    *a = arg;
	int			nest = cvg_command_enter(a->command);

	a->stmt = cvg_command_parse(a->command->text)->stmt;
	if (cvg_belongs_in_background(a->stmt) || cvg_is_trigger_switch(a->stmt, a->command->text))
		find_relations(&a->pending, a->stmt);
	AtEOXact_GUC(false, nest);
}

/*
 * Is the command a twin, or does it have rivals?  Then it has to be adapted to its ruling
 * (rulings.h), which the background worker does not do.
 */
static bool
is_contested(const CvgCommand *command)
{
	const CvgArrivedStep *arrived = cvg_ruling_on(command->id);

	return arrived != NULL && (arrived->ruling.is_twin || arrived->ruling.has_rivals);
}

/* Does its ruling leave nothing to do of a command that switches a trigger? */
static bool
is_overruled(const CvgCommand *command)
{
	const CvgArrivedStep *arrived = cvg_ruling_on(command->id);

	return arrived != NULL && arrived->step->ntouches > 0 &&
		(arrived->ruling.is_twin || arrived->ruling.fates[0].skip);
}

/*
 * Would the command of an Arrival, which switches a trigger and is not overruled, have to wait for
 * a lock or a pending command?  False if a rival has renamed its table or trigger, since the worker
 * cannot follow that.
 */
static bool
switch_has_to_wait(const Arrival *a)
{
	const CvgArrivedStep *arrived = cvg_ruling_on(a->command->id);

	if (!OidIsValid(a->pending.relid) ||
		(arrived != NULL && arrived->step->ntouches > 0 &&
		 !cvg_things_equal(arrived->step->touches[0].thing, arrived->ruling.fates[0].now)))
		return false;
	foreach_oid(member, cvg_table_tree(a->pending.relid, NoLock))
	{
		if (!ConditionalLockRelationOid(member, ShareRowExclusiveLock))
			return true;
		UnlockRelationOid(member, ShareRowExclusiveLock);
	}
	return first_dependency(a->stmt, a->command->text) != NULL;
}

/* Does the migration of a command define nothing, as when it only refreshes views? */
static bool
defines_nothing(const char *id)
{
	const CvgArrivedStep *arrived = cvg_ruling_on(id);

	for (int i = 0; arrived != NULL && i < arrived->record->migration.nsteps; i++)
	{
		if (arrived->record->migration.steps[i].ntouches > 0)
			return false;
	}
	return arrived != NULL;
}

/*
 * Prepare to queue the REFRESH of an Arrival.  If it has to run at once instead, wait for what it
 * depends on, and return false.  A queued one can wait only for other refreshes, because a command
 * with CONCURRENTLY would wait for its snapshot.
 */
static bool
prepare_refresh(Arrival *a, bool has_rows)
{
	bool		may_queue = cvg_is_concurrent_refresh(a->stmt) ||
		(!has_rows && defines_nothing(a->command->id) && !is_contested(a->command));
	bool		is_computing = false;

	cvg_pending_add_sources(&a->pending);
	foreach_ptr(CvgPendingCommand, earlier, cvg_pending_all())
	{
		if (earlier->detaches || (earlier->concurrent && earlier->relid == a->pending.relid))
			may_queue = false;
		is_computing |= cvg_pending_is_computing(earlier);
	}
	if (may_queue)
	{
		cvg_background_announce_refresh();
		return true;
	}

	/* we come here again within a second, and so the wait lasts only while a view is computed */
	if (is_computing)
		cvg_view_wait_begin(cvg_db(), a->command->id, true);
	else
		cvg_view_wait_end(cvg_db(), a->command->id);
	foreach_ptr(CvgPendingCommand, earlier, cvg_pending_all())
	{
		if (cvg_pending_is_refresh(earlier) || earlier->detaches ?
			cvg_pending_share_view(earlier, &a->pending) :
			may_depend_on(a->stmt, a->command->text, earlier))
			require_finished(earlier);
	}
	cvg_view_wait_begin(cvg_db(), a->command->id, false);
	return false;
}

bool
cvg_background_take(const CvgCommand *command, CvgRunFn run, bool resyncing, bool has_rows)
{
	Arrival		a = {command,.pending = {command->id}};
	CvgDb	   *db = cvg_db();
	ErrorData  *error;
	bool		is_switch;

	Assert(IsTransactionState());
	Assert(run != NULL);

	if (cvg_accept_ddl == CVG_ACCEPT_OFF)
		return false;
	run_now = run;
	error = cvg_attempt(read_command, &a);
	cvg_rethrow_if_canceled(error);
	if (error != NULL)
		return false;			/* it fails again when it is run, and that is recorded */

	/* the issuer of a concurrent refresh has not asked whether other nodes have the view */
	if (cvg_is_concurrent_refresh(a.stmt) && !cvg_pending_is_refresh(&a.pending))
	{
		cvg_command_set_result(command->id, NULL);
		return true;
	}
	is_switch = cvg_is_trigger_switch(a.stmt, command->text);
	if (is_switch && is_overruled(command))
		return false;
	if (IsA(a.stmt, RefreshMatViewStmt) && !resyncing && cvg_pending_is_refresh(&a.pending))
	{
		if (cvg_refresh_is_replaced(command, cvg_pending_relation(&a.pending),
									has_rows && !cvg_is_concurrent_refresh(a.stmt)))
		{
			cvg_command_set_result(command->id, NULL);
			return true;
		}
		if (!prepare_refresh(&a, has_rows))
			return false;
	}

	/*
	 * A DETACH cannot be put off if rows of the detached table follow.  They do in a resync, and
	 * after a FINALIZE, which a node of 2.0.0 sends as it is.
	 */
	else if (is_switch ? !switch_has_to_wait(&a) :
			 !cvg_belongs_in_background(a.stmt) || is_contested(command) ||
			 IsA(a.stmt, RefreshMatViewStmt) ||
			 (cvg_concurrent_detach(a.stmt) != NULL &&
			  (resyncing || (has_rows && !cvg_command_is_concurrent(a.stmt)))))
	{
		require_dependencies(a.stmt, command->text, command->id);
		return false;
	}
	a.pending.concurrent = cvg_command_is_concurrent(a.stmt) ||
		cvg_concurrent_detach(a.stmt) != NULL;
	a.pending.detaches = cvg_concurrent_detach(a.stmt) != NULL;

	/* up to this timestamp all nodes have our writes; after a DETACH, later ones are sent again */
	a.pending.seen = cvg_vclock_get(cvg_stable_clock(db), cvg_slice_cstring(db->replica_id));
	cvg_pending_add(&a.pending);
	tell_at_end(tell_manager);
	return true;
}
