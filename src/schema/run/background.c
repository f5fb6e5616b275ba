/*-------------------------------------------------------------------------
 *
 * background.c
 *	  Commands of other nodes that run beside replication, and what has to wait for them.
 *
 * A command that arrives runs in the transaction that applies its entry.  That is wrong for those
 * that are meant to take long and to block nobody: CREATE INDEX, DROP INDEX and DETACH PARTITION
 * with CONCURRENTLY, which cannot run in a transaction, and VALIDATE CONSTRAINT.  No row needs
 * them, so the entry only adds them to converge.pending_commands, and group/worker/command_runner.c
 * runs them in that order.
 *
 * A later command may need one, or undo what it needs.  So it waits, and its entry with it, unless
 * it is plainly about something else: it only creates or alters, and its text has none of the names
 * of the pending command.  The text decides because an index that is yet to be built cannot be
 * looked up.
 *
 * A pending command has no result and does not count as seen, so a node that is copied from this
 * one meanwhile runs it itself.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/partition.h"
#include "node/backend/wait_event.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/try_catch.h"
#include "node/guc.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/node_clocks.h"
#include "nodes/makefuncs.h"
#include "schema/run/background.h"
#include "schema/run/rulings.h"
#include "schema/run/run_command.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "tcop/pquery.h"
#include "tcop/utility.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define LOOK_MS			100

/* The server may cut a table's name to about this length when it names an index after it. */
#define KEPT_OF_NAME	24

/* From the last call of cvg_background_take(), whose caller is in a higher layer. */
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

bool
cvg_is_detaching(Oid relid)
{
	return get_rel_relkind(relid) == RELKIND_PARTITIONED_TABLE &&
		cvg_trusted_sql("SELECT FROM pg_inherits WHERE inhparent = $1 AND inhdetachpending", "o",
						relid) > 0;
}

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

static bool
belongs_in_background(Node *stmt)
{
	return cvg_command_is_concurrent(stmt) || cvg_concurrent_detach(stmt) != NULL ||
		only_validates(stmt);
}

/* Fill in the table and the names, under the command's search path. */
static void
find_relations(CvgPending *pending, Node *stmt)
{
	RangeVar   *named;

	if (IsA(stmt, DropStmt))
		named = makeRangeVarFromNameList(linitial(((DropStmt *) stmt)->objects));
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
								   get_partition_ancestors(pending->relid)))
	{
		if (get_rel_name(relid) != NULL)
			pending->names = lappend(pending->names, get_rel_name(relid));
	}
}

/* ----------------------------------------------------------------
 *		What has to wait
 * ----------------------------------------------------------------
 */

/* Does a word of the text have this name, or begin like the name of an index that is made of it? */
static bool
mentions(const char *text, const char *name)
{
	size_t		len = Min(strlen(name), KEPT_OF_NAME);

	if (strchr(name, '"') != NULL)
		return true;			/* it is spelled differently */
	for (const char *c = text; *c != '\0'; c++)
	{
		if (pg_strncasecmp(c, name, len) == 0 &&
			(c == text || !(isalnum((unsigned char) c[-1]) || c[-1] == '_')) &&
			(len == KEPT_OF_NAME || !isalnum((unsigned char) c[len])))
			return true;
	}
	return false;
}

/* Does a statement leave alone all that it does not name, and remove no name? */
static bool
keeps_to_its_names(Node *stmt)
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

static bool
may_need(Node *stmt, const char *text, const CvgPending *pending)
{
	if (!keeps_to_its_names(stmt))
		return true;
	foreach_ptr(char, name, pending->names)
	{
		if (mentions(text, name))
			return true;
	}
	return false;
}

static const CvgPending *
first_needed(Node *stmt, const char *text)
{
	foreach_ptr(CvgPending, pending, cvg_pending_all())
	{
		if (may_need(stmt, text, pending))
			return pending;
	}
	return NULL;
}

pg_noreturn static void
report_pending(const CvgPending *pending)
{
	CvgCommand	command = {.text = ""};

	(void) cvg_command_find(pending->id, &command);
	ereport(ERROR,
			(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
			 errmsg("replicated command \"%s\" has not finished on this node yet", pending->id),
			 errdetail("It runs in the background: %s", command.text),
			 errhint("Try again when it has left converge.pending_commands.")));
}

static void make_way_for(Node *stmt, const char *text, const char *own_id);

/*
 * A pending command is needed.  The worker cannot see one that this transaction has queued, so that
 * is run now, after all that it needs itself.
 */
static void
need(const CvgPending *pending)
{
	CvgCommand	command;

	if (!pending->is_uncommitted || !cvg_command_find(pending->id, &command))
		report_pending(pending);
	make_way_for(cvg_command_parse(command.text)->stmt, command.text, command.id);
	cvg_pending_remove(command.id);
	run_now(&command);
}

static void
make_way_for(Node *stmt, const char *text, const char *own_id)
{
	foreach_ptr(CvgPending, pending, cvg_pending_all())
	{
		if (strcmp(pending->id, own_id) == 0)
			return;
		if (may_need(stmt, text, pending))
			need(pending);
	}
}

void
cvg_background_check_table(Oid relid, bool routing)
{
	foreach_ptr(CvgPending, pending, cvg_pending_all())
	{
		if (OidIsValid(pending->relid) && cvg_registered_root(pending->relid) == relid &&
			(!routing || (pending->detaches && !cvg_is_detaching(pending->relid))))
			need(pending);
	}
}

/* Could a pending command be waiting for this transaction, which has given up its snapshot? */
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
	foreach_ptr(CvgPending, pending, cvg_pending_all())
	{
		if (cvg_trusted_sql("SELECT FROM pg_locks WHERE pid = pg_backend_pid() AND relation = $1",
							"o", pending->relid) > 0)
			return true;
	}
	return false;
}

/* The deadlock detector cannot see this wait, so we must hold nothing that the worker waits for. */
void
cvg_background_await(Node *stmt, const char *text, bool is_top_level)
{
	TimestampTz began = GetCurrentTimestamp();
	const CvgPending *pending;
	MemoryContext scratch;
	MemoryContext caller;

	if (first_needed(stmt, text) == NULL)
		return;
	scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge pending commands",
									ALLOCSET_DEFAULT_SIZES);
	caller = MemoryContextSwitchTo(scratch);
	while ((pending = first_needed(stmt, text)) != NULL)
	{
		if (!is_top_level || has_locked_any() ||
			(LockTimeout > 0 && TimestampDifferenceExceeds(began, GetCurrentTimestamp(),
														   LockTimeout)))
			report_pending(pending);
		ForgetPortalSnapshots();
		if (may_be_in_the_way())
			report_pending(pending);
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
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

/* A callback of the transaction's memory, which goes after the commit. */
static void
tell_manager(void *db)
{
	cvg_orders_give(db);
}

typedef struct Arrival
{
	const CvgCommand *command;
	Node	   *stmt;
	CvgPending	pending;
} Arrival;

/* A CvgAttemptFn. */
static void
read_command(void *arg)
{
	Arrival    *a = arg;
	int			nest = cvg_command_enter(a->command);

	a->stmt = cvg_command_parse(a->command->text)->stmt;
	if (belongs_in_background(a->stmt))
		find_relations(&a->pending, a->stmt);
	AtEOXact_GUC(false, nest);
}

/* Has this node done something meanwhile that the command has to be reconciled with? */
static bool
is_contested(const CvgCommand *command)
{
	const CvgArrivedStep *arrived = cvg_ruling_on(command->id);

	return arrived != NULL && (arrived->ruling.is_twin || arrived->ruling.has_rivals);
}

bool
cvg_background_take(const CvgCommand *command, CvgRunFn run, bool resyncing)
{
	Arrival		a = {command,.pending = {command->id}};
	MemoryContextCallback *callback;
	CvgDb	   *db = cvg_db();
	ErrorData  *error;

	if (cvg_accept_ddl == CVG_ACCEPT_OFF || !cvg_pending_exists())
		return false;
	run_now = run;
	error = cvg_attempt(read_command, &a);
	cvg_attempt_obey(error);
	if (error != NULL)
		return false;			/* it fails again when it is run, and that is recorded */

	/* the rows that a resync brings are those of a partition that has left its table */
	if (!belongs_in_background(a.stmt) || is_contested(command) ||
		(resyncing && cvg_concurrent_detach(a.stmt) != NULL))
	{
		make_way_for(a.stmt, command->text, command->id);
		return false;
	}
	a.pending.concurrent = !only_validates(a.stmt);
	a.pending.detaches = cvg_concurrent_detach(a.stmt) != NULL;
	a.pending.seen = cvg_vclock_get(cvg_stable_clock(db), cvg_slice_cstring(db->replica_id));
	cvg_pending_add(&a.pending);

	callback = MemoryContextAlloc(TopTransactionContext, sizeof(MemoryContextCallback));
	*callback = (MemoryContextCallback) {.func = tell_manager,.arg = db};
	MemoryContextRegisterResetCallback(TopTransactionContext, callback);
	return true;
}
