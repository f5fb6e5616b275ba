/*-------------------------------------------------------------------------
 *
 * large_truncate.c
 *	  Sending a large TRUNCATE as a whole, instead of a delete for each row.
 *
 * A TRUNCATE that is a transaction by itself cannot be the start of a reload, so nothing needs the
 * rows that it removes.  If they are many, we ask the peers whether they can do without the
 * deletes, claim the tables as a migration would (turn.h), and send notes
 * (schema/notes/truncations.c).  The statement then runs here without capturing its rows.
 *
 * It is cheapest if all nodes hold the tables meanwhile, since then nobody has to read them.  The
 * holds are brief, so our commit may hang without stopping the writers of other nodes.  If a node
 * is behind, or its users do not make way within a second, we do without holds.
 *
 * Deleting row by row is always right.  So whatever is in doubt leads back to that, with a NOTICE,
 * and never to an error.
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
#include "core/base/backoff.h"
#include "libpq/libpq.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/capture/capture.h"
#include "replication/session/read_wait.h"
#include "schema/notes/truncations.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_call.h"
#include "schema/turns/turn.h"
#include "steps.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/proc.h"
#include "storage/table/user_tables.h"
#include "tcop/pquery.h"
#include "utils/acl.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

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
	CvgSlice	progress;		/* a peer that lacks some of this is behind */
	CvgTruncationAnswers answers;
	CvgSlice	clock;			/* these two are from cvg_truncation_clock() */
	bool		covers_all;
} Truncate;

/*
 * Return the tables that a statement empties now; NIL if it will fail, or names no replicated
 * table.  Takes no locks.
 */
static List *
tables_of(const TruncateStmt *stmt)
{
	List	   *tables = NIL;
	List	   *referring;
	bool		any_replicated = false;

	foreach_node(RangeVar, name, stmt->relations)
	{
		Oid			relid = RangeVarGetRelid(name, NoLock, true);

		/* whoever may not truncate a table must not stop its users on all nodes */
		if (!OidIsValid(relid) ||
			pg_class_aclcheck(relid, GetUserId(), ACL_TRUNCATE) != ACLCHECK_OK ||
			(!name->inh && get_rel_relkind(relid) != RELKIND_RELATION))
			return NIL;
		any_replicated |= OidIsValid(cvg_registered_root(relid));
		tables = list_concat_unique_oid(tables, name->inh ?
										find_all_inheritors(relid, NoLock, NULL) :
										list_make1_oid(relid));
	}
	if (!any_replicated)
		return NIL;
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

/* Are the replicated ones of these tables large together?  Waits for no lock, and keeps none. */
static bool
are_large(List *tables)
{
	uint64		bytes = 0;

	foreach_oid(relid, tables)
	{
		Relation	rel;

		if (bytes >= LARGE_BYTES || get_rel_relkind(relid) != RELKIND_RELATION ||
			!OidIsValid(cvg_registered_root(relid)) ||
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
		bool		is_leaf = get_rel_relkind(relid) != RELKIND_PARTITIONED_TABLE;
		const char *why;

		if (rel == NULL)
			return "A table was dropped meanwhile.";
		why = !OidIsValid(cvg_registered_root(relid)) ? "is not replicated" :
			!has_plain_triggers(rel) ? "has a TRUNCATE trigger, or disabled triggers" :
			is_leaf ? cvg_truncation_obstacle(relid) : NULL;
		relation_close(rel, NoLock);

		/* a peer that is behind may have yet to get such a trigger */
		if (why == NULL && is_leaf && t->answers.is_behind)
			why = cvg_truncation_listener(relid, false);
		if (why != NULL)
			return psprintf("Table %s %s.", cvg_qualified_name(relid), why);
		if (is_leaf)
			t->leaves = lappend_oid(t->leaves, relid);
	}
	if (!equal(t->tables, tables_of(t->stmt)))
		return "The tables have changed meanwhile.";
	if (cvg_branches() != NIL)
		return "The group has a branch.";
	if (cvg_trusted_sql("SELECT FROM converge_internal.roster_now WHERE state = 'joining'", "") > 0)
		return "A node is joining.";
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

/* Ask this node and the peers, and set t->answers.  A CvgAttemptFn, to be rolled back. */
static void
ask_nodes(void *arg)
{
	Truncate   *t = arg;

	(void) limit_patience();
	t->answers.objection = own_objection(t, AccessShareLock);
	if (t->answers.objection == NULL)
		t->answers = cvg_peers_on_truncation(t->leaves, t->progress, PATIENCE_MS);
}

/* Hold the tables on all nodes, and lock them here; or give up.  A CvgAttemptFn. */
static void
hold_tables(void *arg)
{
	Truncate   *t = arg;
	int			nest = limit_patience();

	cvg_truncation_give_up_if(cvg_turn_claim_tables(t->tables, true) ? NULL :
							  "A node is not held.");

	/* at once, since a hold may end while we wait for a lock */
	t->clock = cvg_truncation_clock(true, &t->covers_all);
	cvg_truncation_give_up_if(own_objection(t, AccessExclusiveLock));
	AtEOXact_GUC(true, nest);
}

/* Claim the tables, which are locked here, without holds; or give up.  A CvgAttemptFn. */
static void
claim_tables(void *arg)
{
	Truncate   *t = arg;
	int			nest = limit_patience();

	cvg_truncation_give_up_if(cvg_turn_claim_tables(t->tables, false) ? NULL :
							  "A node does not take part.");
	t->clock = cvg_truncation_clock(false, &t->covers_all);
	AtEOXact_GUC(true, nest);
}

/* Ask all nodes, and return their objection, or NULL. */
static const char *
ask(Truncate *t, CvgSlice progress)
{
	ErrorData  *error;

	t->progress = progress;
	error = cvg_attempt_undone(ask_nodes, t);
	cvg_rethrow_if_canceled(error);
	return error == NULL ? t->answers.objection :
		psprintf("The nodes could not be asked: %s.", error->message);
}

/* Wait briefly until this node has all that the peers had when they answered.  Has it? */
static bool
has_answered_writes(const Truncate *t)
{
	foreach_ptr(CvgSlice, progress, t->answers.clocks)
	{
		if (!cvg_token_await(cvg_db(), *progress, PATIENCE_MS))
			return false;
	}
	return true;
}

/*
 * Ask all nodes, and claim and lock the tables.  Returns NULL if that has worked, or else why the
 * rows have to be deleted one by one.
 */
static const char *
prepare(Truncate *t)
{
	const char *objection;
	ErrorData  *error = NULL;
	TimestampTz began;
	bool		has_waited;

	(void) cvg_await_catch_up(cvg_db());
	objection = ask(t, cvg_progress_clock(cvg_db()));
	if (objection != NULL ||
		(!t->answers.is_behind && (error = cvg_attempt(hold_tables, t)) == NULL))
		return objection;
	cvg_rethrow_if_canceled(error);
	if (t->answers.needs_holds != NULL)
		return psprintf("The tables are in use, or a node is behind. %s", t->answers.needs_holds);

	/* only a write that crosses this statement may be late, and survive it */
	if (!has_answered_writes(t))
		return "This node is behind.";

	/* this takes as long as on one server, so the answers may be outdated afterwards */
	began = GetCurrentTimestamp();
	objection = own_objection(t, AccessExclusiveLock);
	has_waited = cvg_has_passed(began, GetCurrentTimestamp(), PATIENCE_MS);
	if (objection != NULL || (objection = ask(t, cvg_make_clock(NULL, 0))) != NULL ||
		(objection = t->answers.needs_holds) != NULL)
		return objection;
	if (has_waited && !has_answered_writes(t))
		return "Another node has written to the tables while this one waited for its lock.";
	error = cvg_attempt(claim_tables, t);
	cvg_rethrow_if_canceled(error);
	return error == NULL ? NULL : "Another node is migrating a table, or does not answer.";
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

/* Return why a user's TRUNCATE cannot be sent as a whole whatever its tables are, or NULL. */
static const char *
general_objection(const CvgUtility *u)
{
	if (u->context != PROCESS_UTILITY_TOPLEVEL || IsTransactionBlock() || !is_committed_next() ||
		TransactionIdIsValid(GetTopTransactionIdIfAny()) || cvg_has_turn())
		return "The statement is not a transaction by itself.";
	if (SessionReplicationRole != SESSION_REPLICATION_ROLE_ORIGIN)
		return "The session has set session_replication_role.";
	if (!cvg_sends_commands())
		return "The session does not replicate DDL.";
	if (cvg_own_state() != CVG_NODE_ACTIVE || cvg_own_branch() != NULL)
		return "This node is a branch, or no active member of a group.";
	return NULL;
}

/* Is this a user's TRUNCATE, on a node that may write? */
static bool
is_users_truncate(const CvgUtility *u)
{
	return IsA(u->statement->utilityStmt, TruncateStmt) && !cvg_is_worker() && !XactReadOnly &&
		cvg_has_own_name() && cvg_extension_exists();
}

/* Utility hook step: send a large TRUNCATE as a whole, if all nodes can take it like that. */
void
cvg_large_truncate_utility(CvgUtility *u)
{
	Truncate	t = {(const TruncateStmt *) u->statement->utilityStmt};
	const char *objection;

	if (likely(!is_users_truncate(u)) || !are_large(t.tables = tables_of(t.stmt)) ||
		!cvg_takes_writes(cvg_db()))
	{
		cvg_utility_go_on(u);
		return;
	}
	if ((objection = general_objection(u)) != NULL || (objection = prepare(&t)) != NULL)
	{
		ereport(NOTICE,
				(errmsg("TRUNCATE is replicated row by row"),
				 errdetail_internal("%s", objection),
				 errhint("That takes as long as a DELETE, and other nodes free the space only at "
						 "their next VACUUM.")));
		cvg_utility_go_on(u);
		return;
	}
	PushActiveSnapshot(GetTransactionSnapshot());
	cvg_note_truncations(t.leaves, t.clock);
	PopActiveSnapshot();
	cvg_whole_truncate = (CvgWholeTruncate) {t.leaves, t.covers_all};
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		cvg_whole_truncate = (CvgWholeTruncate) {};
	}
	PG_END_TRY();
}
