/*-------------------------------------------------------------------------
 *
 * large_truncate.c
 *	  Sending a large TRUNCATE as a whole, instead of a delete for each row.
 *
 * A TRUNCATE that is a transaction by itself cannot be the start of a reload, so nothing needs the
 * rows that it removes.  If they are many, we ask the peers whether they can do without the
 * deletes, hold the tables on all nodes as a migration would (turn.h), and send notes
 * (schema/notes/truncations.c).  The statement then runs here without capturing its rows.
 *
 * Deleting row by row is always right.  So whatever is in doubt, or takes more than a second, leads
 * back to that, and never to an error.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

/* libpq.h would need the headers of GSSAPI and OpenSSL, for a structure that we do not look at. */
#undef ENABLE_GSS
#undef USE_OPENSSL
#undef USE_SSL

#include "access/table.h"
#include "access/xact.h"
#include "catalog/heap.h"
#include "catalog/namespace.h"
#include "catalog/pg_inherits.h"
#include "catalog/pg_trigger.h"
#include "commands/trigger.h"
#include "libpq/libpq.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/capture/capture.h"
#include "schema/notes/truncations.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_call.h"
#include "schema/turns/turn.h"
#include "steps.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/proc.h"
#include "storage/table/user_tables.h"
#include "tcop/pquery.h"
#include "utils/acl.h"
#include "utils/lsyscache.h"

/* From this size of its tables on, a TRUNCATE is worth the round trips. */
#define LARGE_BYTES		(4 * 1024 * 1024)

#define PATIENCE_MS		1000

/* The type of the message with which a client ends a transaction of the extended protocol. */
#define SYNC_MESSAGE	'S'

/* A TRUNCATE that may be sent as a whole.  The lists have OIDs. */
typedef struct Truncate
{
	const TruncateStmt *stmt;
	List	   *tables;			/* all that it empties, partitioned ones before their parts */
	List	   *leaves;			/* those of them that have rows */
	const char *objection;		/* why it goes row by row; NULL if it does not */
} Truncate;

/* Return the tables that a statement empties now, or NIL if it will fail.  Takes no locks. */
static List *
tables_of(const TruncateStmt *stmt)
{
	List	   *tables = NIL;
	List	   *referring;

	foreach_node(RangeVar, name, stmt->relations)
	{
		Oid			relid = RangeVarGetRelid(name, NoLock, true);

		/* whoever may not truncate a table must not stop its users on all nodes */
		if (!OidIsValid(relid) || !OidIsValid(cvg_registered_root(relid)) ||
			pg_class_aclcheck(relid, GetUserId(), ACL_TRUNCATE) != ACLCHECK_OK ||
			(!name->inh && get_rel_relkind(relid) != RELKIND_RELATION))
			return NIL;
		tables = list_concat_unique_oid(tables, name->inh ?
										find_all_inheritors(relid, NoLock, NULL) :
										list_make1_oid(relid));
	}
	while ((referring = heap_truncate_find_FKs(tables)) != NIL)
	{
		foreach_oid(relid, referring)
		{
			if (stmt->behavior != DROP_CASCADE ||
				pg_class_aclcheck(relid, GetUserId(), ACL_TRUNCATE) != ACLCHECK_OK)
				return NIL;
		}
		tables = list_concat(tables, referring);
	}
	return tables;
}

/* Are these tables large together?  Waits for no lock, and keeps none. */
static bool
are_large(List *tables)
{
	uint64		bytes = 0;

	foreach_oid(relid, tables)
	{
		Relation	rel;

		if (bytes >= LARGE_BYTES || get_rel_relkind(relid) != RELKIND_RELATION ||
			!ConditionalLockRelationOid(relid, AccessShareLock))
			continue;
		if ((rel = try_table_open(relid, NoLock)) != NULL)
		{
			bytes += table_relation_size(rel, MAIN_FORKNUM);
			if (OidIsValid(rel->rd_rel->reltoastrelid))
			{
				Relation	toast = table_open(rel->rd_rel->reltoastrelid, AccessShareLock);

				bytes += table_relation_size(toast, MAIN_FORKNUM);
				table_close(toast, AccessShareLock);
			}
			table_close(rel, NoLock);
		}
		UnlockRelationOid(relid, AccessShareLock);
	}
	return bytes >= LARGE_BYTES;
}

/* Would a table's rows be captured, and would no other trigger fire, which might write some? */
static bool
has_plain_triggers(Relation rel)
{
	const TriggerDesc *triggers = rel->trigdesc;
	Trigger    *rows = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_CAPTURE);
	Trigger    *ours = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_TRUNCATE);

	if (ours == NULL || !cvg_trigger_fires(ours) || (rows != NULL && !cvg_trigger_fires(rows)) ||
		cvg_passes_over(rel->trigdesc))
		return false;
	for (const Trigger *t = triggers->triggers; t < triggers->triggers + triggers->numtriggers; t++)
	{
		if (t != ours && TRIGGER_FOR_TRUNCATE(t->tgtype))
			return false;
	}
	return true;
}

/* Lock the tables, set t->leaves, and return what speaks against the notes here, or NULL. */
static const char *
own_objection(Truncate *t, LOCKMODE mode)
{
	t->leaves = NIL;
	foreach_oid(relid, t->tables)
	{
		Relation	rel = try_relation_open(relid, mode);
		bool		is_plain;

		if (rel == NULL)
			return "a table is gone";
		is_plain = OidIsValid(cvg_registered_root(relid)) && has_plain_triggers(rel);
		relation_close(rel, NoLock);
		if (!is_plain)
			return "a table is local, or has other triggers";
		if (get_rel_relkind(relid) == RELKIND_PARTITIONED_TABLE)
			continue;
		if (!cvg_truncation_suits(relid))
			return "a table needs its tombstones";
		t->leaves = lappend_oid(t->leaves, relid);
	}
	if (!equal(t->tables, tables_of(t->stmt)))
		return "the tables have changed";
	if (cvg_branches() != NIL ||
		cvg_trusted_sql("SELECT FROM converge_internal.roster_now WHERE state = 'joining'", "") > 0)
		return "there is a branch, or a node is joining";
	return NULL;
}

/* Limit the lock waits of the current subtransaction, and return the nest level for that. */
static int
limit_patience(void)
{
	int			nest = NewGUCNestLevel();

	if (LockTimeout == 0 || LockTimeout > PATIENCE_MS)
		(void) set_config_option("lock_timeout", CppAsString2(PATIENCE_MS), PGC_USERSET,
								 PGC_S_SESSION, GUC_ACTION_SAVE, true, 0, false);
	return nest;
}

/* Ask this node and the peers, and set t->objection.  A CvgAttemptFn, to be rolled back. */
static void
ask_nodes(void *arg)
{
	Truncate   *t = arg;

	(void) limit_patience();
	t->objection = own_objection(t, AccessShareLock);
	if (t->objection == NULL &&
		!cvg_peers_welcome_truncation(t->leaves, cvg_truncation_layout(t->leaves), PATIENCE_MS))
		t->objection = "a node is away, or needs the deletes";
}

/*
 * Hold the tables on all nodes, and lock them here.  A CvgAttemptFn, whose ERROR gives both up
 * again.
 */
static void
hold_tables(void *arg)
{
	Truncate   *t = arg;
	int			nest = limit_patience();
	const char *objection = cvg_turn_hold_tables(t->tables) ?
		own_objection(t, AccessExclusiveLock) : "a node is not held";

	if (objection != NULL)
		ereport(ERROR, (errcode(ERRCODE_LOCK_NOT_AVAILABLE), errmsg_internal("%s", objection)));
	AtEOXact_GUC(true, nest);
}

/*
 * Ask all nodes, and have them hold the tables.  Returns NULL if that has worked, or else why the
 * rows have to be deleted one by one.
 */
static const char *
prepare(Truncate *t)
{
	ErrorData  *error = cvg_attempt_undone(ask_nodes, t);

	if (error == NULL && t->objection == NULL)
		error = cvg_attempt(hold_tables, t);
	cvg_rethrow_if_canceled(error);
	return error != NULL ? error->message : t->objection;
}

/*
 * Will the server commit after this top-level statement, outside a transaction block?  For a
 * prepared one, that is up to the client, whose pipeline may have more statements.  It counts as
 * having more unless its next message has arrived, and says otherwise.
 */
static bool
is_committed_next(void)
{
	int			type;

	if (ActivePortal == NULL || ActivePortal->cplan == NULL)
		return ActivePortal != NULL;
	if (pq_buffer_remaining_data() == 0)
		return false;
	pq_startmsgread();
	type = pq_peekbyte();
	pq_endmsgread();
	return type == SYNC_MESSAGE;
}

/* Is this statement a TRUNCATE that begins and ends a transaction which may send commands? */
static bool
stands_alone(const CvgUtility *u)
{
	return IsA(u->statement->utilityStmt, TruncateStmt) &&
		u->context == PROCESS_UTILITY_TOPLEVEL && !IsTransactionBlock() && is_committed_next() &&
		!TransactionIdIsValid(GetTopTransactionIdIfAny()) && !cvg_has_turn() &&
		SessionReplicationRole == SESSION_REPLICATION_ROLE_ORIGIN && cvg_sends_commands();
}

/* Is this a member that may write, of a group whose nodes all know the note? */
static bool
group_can_truncate(void)
{
	return cvg_own_state() == CVG_NODE_ACTIVE && cvg_own_branch() == NULL &&
		cvg_takes_writes(cvg_db());
}

/* Utility hook step: send a large TRUNCATE as a whole, if all nodes can take it like that. */
void
cvg_large_truncate_utility(CvgUtility *u)
{
	Truncate	t = {(const TruncateStmt *) u->statement->utilityStmt};
	const char *objection;

	if (likely(!stands_alone(u)) || !are_large(t.tables = tables_of(t.stmt)) ||
		!group_can_truncate())
	{
		cvg_utility_go_on(u);
		return;
	}
	if ((objection = prepare(&t)) != NULL)
	{
		ereport(DEBUG1, (errmsg_internal("truncating row by row: %s", objection)));
		cvg_utility_go_on(u);
		return;
	}
	PushActiveSnapshot(GetTransactionSnapshot());
	cvg_note_truncations(t.leaves);
	PopActiveSnapshot();
	cvg_truncated_as_whole = t.leaves;
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		cvg_truncated_as_whole = NIL;
	}
	PG_END_TRY();
}
