/*-------------------------------------------------------------------------
 *
 * barrier.c
 *	  Stopping all other nodes from writing to a table, so that its key can change.
 *
 * This is the side of the transaction that changes the key or the options of a replicated table
 * (schema/replicate/change_key.c, table_options.c).  The key is the unique index by which
 * replicated changes name their rows, so no change that uses the old key may be in transit when it
 * is exchanged.  core/schema/key_barrier.h has the protocol:
 *
 *  1. We send a request through the change log.  It has to commit while our transaction goes on,
 *     so a background worker writes it.
 *  2. Each member stops its writers of the table, stores that fact, and logs an answer.
 *  3. When all answers have been applied here, so have all earlier writes.  The key can change.
 *  4. The members resume writing when they apply our transaction, or learn that it has aborted.
 *
 * Before step 1, the table is held as for any migration (turn.h), so that its users finish or wait.
 * The barrier only makes that hold survive a crash or a broken link.
 *
 * Branches are asked only if they may write the table.  They are then excused only if they cannot
 * get the request until they have joined or were reinitialized.
 *
 * A barrier is best raised before the table is locked, since the other nodes' last writes must be
 * applied here.  It lasts until the transaction ends, and serves all commands of the transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/json_fields.h"
#include "node/backend/transaction_list.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/commands.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/peer/branch_peers.h"
#include "node/peer/conn.h"
#include "node/peer/worker_main.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/turn_state.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/session/read_wait.h"
#include "schema/notes/key_notes.h"
#include "schema/replicate/replicate.h"
#include "schema/send/peer_objects.h"
#include "schema/turns/turn.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/user_tables.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/*
 * How long we wait for a member, unless converge.consistency_timeout is longer.  A member that
 * keeps reporting gets more time during a replicated migration, whose earlier commands it may be
 * running.
 */
#define WAIT_MS			10000
#define BUSY_WAIT_MS	120000

/* How long we wait once the apply of changes here waits for one of our own locks. */
#define BLOCKED_MS		1000

#define MAX_POLL_MS		100

/* A barrier that this transaction has raised, or tried to raise, for one table. */
typedef struct Barrier
{
	Oid			relid;
	CvgStamp	stamp;			/* a timestamp that identifies the barrier */
	bool		if_ready;		/* members without a possible key index need not stop */
	bool		is_new;			/* this transaction has created the table; nobody is asked */
	bool		complete;		/* all members have stopped their writers */
	List	   *excused;		/* names (String) of members that need not answer: those that delay
								 * their joins, cannot have the table, or are not served */
	List	   *replies;		/* CvgKeyReply *, one for each other member */
	const char *failure;		/* why not all have answered, as a sentence; or NULL */
	SubTransactionId released_in;	/* where the note that ends it was last written */
} Barrier;

/* The worker's argument. */
typedef struct Request
{
	Oid			relid;
	CvgStamp	stamp;
	bool		if_ready;
} Request;

/* The barriers of this transaction, the latest first; in TopTransactionContext. */
static List *barriers = NIL;

/*
 * The stamp of this session's last request that timed out, or 0.  Another request is pointless
 * before all members have answered that one.
 */
static CvgStamp unanswered = 0;

/* ----------------------------------------------------------------
 *		The request
 * ----------------------------------------------------------------
 */

PGDLLEXPORT void cvg_key_barrier_main(Datum arg);

/*
 * Main function of the worker that logs and commits a request.  It sees the table under its
 * committed name, which is the name that the other nodes know.
 */
void
cvg_key_barrier_main(Datum arg)
{
	Request		request;

	memcpy(&request, MyBgworkerEntry->bgw_extra, sizeof(request));
	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);
	cvg_sql_begin();
	cvg_check_registered(request.relid, NULL);
	cvg_key_note_request(request.relid, request.stamp, request.if_ready);
	cvg_sql_end();
}

/* Start the worker that logs the request for a barrier.  Returns false if no slot is free. */
static bool
send_request(const Barrier *barrier)
{
	Request		request = {barrier->relid, barrier->stamp, barrier->if_ready};
	BackgroundWorker worker;

	cvg_worker_init(&worker, "cvg_key_barrier_main", "key barrier", "", MyDatabaseId);
	memcpy(worker.bgw_extra, &request, sizeof(request));
	return RegisterDynamicBackgroundWorker(&worker, NULL);
}

/* ERROR if our wait for a node, since "began", has lasted longer than lock_timeout allows. */
static void
check_lock_timeout(TimestampTz began, const char *node)
{
	if (LockTimeout > 0 && cvg_has_passed(began, GetCurrentTimestamp(), cvg_network_timeout_ms()))
		ereport(ERROR,
				(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
				 errmsg("canceling statement due to lock timeout"),
				 errdetail("The change of the table's key or options was waiting for node \"%s\".",
						   node)));
}

/* Is the member still joining?  It has no writers then, and may be too busy to report. */
static bool
is_joining(const char *name)
{
	return cvg_trusted_sql("SELECT FROM converge_internal.roster_now WHERE node_name = $1"
						   " AND state = 'joining'", "s", name) > 0;
}

/*
 * Ask the peers that are joining not to finish their joins before the barrier with this stamp has
 * ended.  Returns the names (String) of those that agree.  ERROR at lock_timeout.
 */
static List *
hold_joins(CvgDb *db, CvgStamp stamp)
{
	char	   *request = psprintf("{\"action\": \"hold\", \"name\": \"%s\", \"stamp\": "
								   INT64_FORMAT "}", db->node_name, stamp);
	int			timeout_ms = cvg_network_timeout_ms();
	List	   *names = NIL;

	foreach_ptr(CvgPeerSpec, peer, cvg_peers_to_ask())
	{
		TimestampTz began = GetCurrentTimestamp();
		ErrorData  *error;
		CvgSlice	answer;

		if (!is_joining(peer->name))
			continue;
		answer = cvg_ask_peer_within(peer->name, peer->conninfo, "pg_converge key barrier",
									 "converge.membership", cvg_slice_cstring(request), timeout_ms,
									 Min(WAIT_MS, timeout_ms), &error);
		cvg_rethrow_if_canceled(error);
		if (error != NULL)
			check_lock_timeout(began, peer->name);
		if (answer.len > 0 && cvg_json_is(cvg_slice_string(answer), "held", peer->name))
			names = lappend(names, makeString(peer->name));
	}
	return names;
}

/* Is a name in a list of String?  Allocates nothing, so it can be called under an LWLock. */
static bool
is_among(List *names, const char *name)
{
	return list_member(names, &(String) {T_String, unconstify(char *, name)});
}

/* ----------------------------------------------------------------
 *		The answers
 * ----------------------------------------------------------------
 */

/* Must a member stop writing?  A witness just votes.  May be called under an LWLock. */
static bool
is_writer(const CvgMemberSlot *member, bool branches_write)
{
	return branches_write ? cvg_member_has_data(member) : cvg_member_counts(member);
}

/*
 * Return a CvgKeyReply for each member that a barrier needs; a missing answer is CVG_KEY_SILENT.
 * "stamp" is that of the request.  *in_touch is set to whether all members without an answer have
 * reported lately.
 */
static List *
collect_replies(CvgDb *db, CvgStamp stamp, const Barrier *barrier, bool *in_touch)
{
	List	   *arrived = cvg_key_replies(stamp);
	List	   *replies = NIL;

	/* read after the answers, which follow any right that their offices have granted */
	bool		branches_write = cvg_branches_write(barrier->relid);

	*in_touch = true;
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		CvgKeyReply *reply = NULL;
		char		name[CVG_NAME_LEN];
		TimestampTz heard_at;
		bool		counts;

		LWLockAcquire(&db->lock, LW_SHARED);
		counts = is_writer(&cvg_db_members(db)->slots[i], branches_write);
		heard_at = cvg_db_members(db)->slots[i].received_at;
		strlcpy(name, cvg_db_members(db)->slots[i].node_name, sizeof(name));
		LWLockRelease(&db->lock);

		if (!counts || is_among(barrier->excused, name))
			continue;
		foreach_ptr(CvgKeyReply, answer, arrived)
			reply = strcmp(answer->node, name) == 0 ? answer : reply;
		if (reply == NULL)
		{
			reply = palloc0_object(CvgKeyReply);
			reply->node = pstrdup(name);
			*in_touch &= cvg_reported_lately(heard_at);
		}
		replies = lappend(replies, reply);
	}
	return replies;
}

/* Return the name of a member whose answer is missing from the replies, or NULL. */
static const char *
find_silent(List *replies)
{
	foreach_ptr(CvgKeyReply, reply, replies)
	{
		if (reply->answer == CVG_KEY_SILENT)
			return reply->node;
	}
	return NULL;
}

/*
 * Is a member known to be unreachable?  We do not wait for such a member, because the table's
 * writers on all other nodes would wait with us.  A paused link counts only with or_paused.
 */
static bool
is_unreachable(CvgDb *db, const CvgMemberSlot *member, bool or_paused)
{
	const CvgPeerSlot *link = cvg_peer_slot(db, member->node_name);

	Assert(LWLockHeldByMe(&db->lock));
	if (link != NULL && link->paused)
		return or_paused && !cvg_reported_lately(member->received_at);
	if (member->received_at == 0)
		return link != NULL && link->failures > 0 && !link->greeted;

	/* a member that this migration has gone on without was asked for a report, and sent none */
	return !cvg_reported_lately(member->received_at) ||
		(is_among(cvg_turn_absent(), member->node_name) &&
		 cvg_has_passed(member->received_at, GetCurrentTimestamp(), CVG_TURN_SILENCE_MS));
}

/* Return the name of a member that is known to be unreachable and not excused, or NULL. */
static const char *
find_unreachable(CvgDb *db, const Barrier *barrier, bool or_paused)
{
	bool		branches_write = cvg_branches_write(barrier->relid);
	char		name[CVG_NAME_LEN] = "";

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
	{
		if (is_writer(m, branches_write) && is_unreachable(db, m, or_paused) &&
			!is_among(barrier->excused, m->node_name))
			strlcpy(name, m->node_name, sizeof(name));
	}
	LWLockRelease(&db->lock);
	return name[0] != '\0' ? pstrdup(name) : NULL;
}

/*
 * Return when this node created a table for the whole group, or 0 if it did not.  We take it for
 * ours if all commands since then have come from here.
 */
static TimestampTz
created_here_at(CvgDb *db, Oid relid)
{
	TimestampTz since = cvg_registered_since(relid);

	return cvg_common_object_exists(RelationRelationId, relid) &&
		cvg_commands_are_all_from(db->node_name, since) ? since : 0;
}

/* Has a member been silent since before this node created the table? */
static bool
lacks_table(CvgDb *db, const char *name, Oid relid)
{
	CvgMemberSlot member;

	return cvg_member_get(db, name, &member) &&
		cvg_key_member_is_excused(Max(member.received_at, cvg_shared->started_at),
								  created_here_at(db, relid));
}

/* Excuse the branches that are ahead, have an order, or have never been members of our group. */
static void
excuse_unserved_branches(CvgDb *db, Barrier *barrier)
{
	int			n;
	CvgMemberSlot *members = cvg_members_get(db, &n);
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	for (const CvgMemberSlot *m = members; m < members + n; m++)
	{
		if (m->branch != 0 && !is_among(barrier->excused, m->node_name) &&
			(m->expected || cvg_branch_has_order(cvg_branch_find(m->node_name)) ||
			 (cvg_peer_get(db, m->node_name).verdicts &
			  (CVG_VERDICT_AHEAD | CVG_VERDICT_DISCARDED)) != 0))
			barrier->excused = lappend(barrier->excused, makeString(pstrdup(m->node_name)));
	}
	MemoryContextSwitchTo(old);
	pfree(members);
}

/*
 * Return the name of an unreachable member whose answer the barrier needs, or NULL.  Excuses those
 * that cannot have the table, or are not served.
 */
static const char *
find_missing(CvgDb *db, Barrier *barrier, bool or_paused)
{
	const char *name;

	if (cvg_branches_write(barrier->relid))
		excuse_unserved_branches(db, barrier);
	while ((name = find_unreachable(db, barrier, or_paused)) != NULL &&
		   !cvg_node_is_branch(name) && lacks_table(db, name, barrier->relid))
	{
		MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

		barrier->excused = lappend(barrier->excused, makeString(pstrdup(name)));
		MemoryContextSwitchTo(old);
	}
	return name;
}

/* Is a member missing that is not merely joining, so that a barrier is sure to fail? */
static bool
is_sure_to_fail(CvgDb *db, Oid relid)
{
	Barrier		trial = {relid};
	const char *name;

	while ((name = find_missing(db, &trial, true)) != NULL)
	{
		if (!is_joining(name))
			return true;
		trial.excused = lappend(trial.excused, makeString(pstrdup(name)));
	}
	return false;
}

/*
 * Sleep before the next poll of a node, for a tenth of the time waited so far but at most
 * MAX_POLL_MS.  Returns false instead if the wait has exceeded both limit_ms and
 * converge.consistency_timeout.  ERROR at lock_timeout.
 */
static bool
keep_waiting(const char *node, TimestampTz began, int limit_ms)
{
	TimestampTz now = GetCurrentTimestamp();

	check_lock_timeout(began, node);
	if (cvg_has_passed(began, now, Max(limit_ms, cvg_consistency_timeout_ms)))
		return false;
	(void) cvg_wait_latch(Min(Max((now - began) / 10000, 2), MAX_POLL_MS), CVG_WAIT_SYNC);
	return true;
}

/*
 * Wait until all members have answered.  Returns NULL then, or else a sentence that says why we
 * have given up.  Call in the memory context "scratch", which is reset for each poll.
 */
static const char *
await_replies(CvgDb *db, Barrier *barrier, bool patient, MemoryContext scratch)
{
	TimestampTz began = GetCurrentTimestamp();
	TimestampTz unblocked_at = began;
	const char *silent;
	const char *lost;
	bool		in_touch;

	do
	{
		MemoryContextReset(scratch);
		silent = find_silent(collect_replies(db, barrier->stamp, barrier, &in_touch));
		if (silent == NULL)
			return NULL;
		if ((lost = find_missing(db, barrier, false)) != NULL)
			return psprintf("Node \"%s\" is not reachable.", lost);
		if (!cvg_apply_waits_for_us(db))
			unblocked_at = GetCurrentTimestamp();
		else if (cvg_has_passed(unblocked_at, GetCurrentTimestamp(), BLOCKED_MS))
			return "Changes from other nodes are waiting for a lock that this transaction holds.";
	} while (keep_waiting(silent, began, patient && in_touch ? BUSY_WAIT_MS : WAIT_MS));
	unanswered = barrier->stamp;
	return psprintf("Node \"%s\" did not answer in time.", silent);
}

/* Send the request and wait.  Returns why not all members have answered, or NULL. */
static const char *
ask_members(CvgDb *db, Barrier *barrier, bool patient, MemoryContext scratch)
{
	const char *node = find_missing(db, barrier, true);
	bool		in_touch;

	if (node != NULL)
		return psprintf("Node \"%s\" is not reachable.", node);
	/* the worker would not find the table's registration */
	if (cvg_registered_since(barrier->relid) == GetCurrentTransactionStartTimestamp())
		return "The table was not replicated before this transaction.";
	if (unanswered != 0 &&
		(node = find_silent(collect_replies(db, unanswered, barrier, &in_touch))) != NULL)
	{
		/* if the member is reachable, ask again next time: it may have joined after that request */
		unanswered = in_touch && patient ? 0 : unanswered;
		return psprintf("Node \"%s\" has not answered an earlier request yet.", node);
	}
	unanswered = 0;
	if (!send_request(barrier))
		return "No background worker slot is free to contact the other nodes; see "
			   "max_worker_processes.";
	return await_replies(db, barrier, patient, scratch);
}

/* ----------------------------------------------------------------
 *		Barriers
 * ----------------------------------------------------------------
 */

/* Return this transaction's latest barrier for a table, or NULL. */
static Barrier *
find_barrier(Oid relid)
{
	foreach_ptr(Barrier, barrier, barriers)
	{
		if (barrier->relid == relid)
			return barrier;
	}
	return NULL;
}

/*
 * Request a barrier from all members, wait for the outcome, and add it to this transaction's list.
 * Returns the barrier, in TopTransactionContext, also if it has failed.
 */
static Barrier *
raise_barrier(Oid relid, bool if_ready, bool patient)
{
	CvgDb	   *db = cvg_db();
	MemoryContext scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge key barrier",
												  ALLOCSET_DEFAULT_SIZES);
	MemoryContext caller = cvg_enter_transaction_list(&barriers);
	Barrier		b = {relid, cvg_xactlog_stamp(db), if_ready, cvg_table_is_new(relid)};
	bool		asks = !b.is_new && cvg_has_other_nodes();
	const char *failure;
	Barrier    *barrier;
	bool		in_touch;

	b.excused = asks ? hold_joins(db, b.stamp) : NIL;
	MemoryContextSwitchTo(scratch);
	failure = asks ? ask_members(db, &b, patient, scratch) : NULL;
	MemoryContextSwitchTo(TopTransactionContext);
	b.failure = failure != NULL ? pstrdup(failure) : NULL;
	b.replies = asks && failure == NULL ? collect_replies(db, b.stamp, &b, &in_touch) : NIL;
	b.complete = failure == NULL;

	/* it is complete only if every member replicates the table and has stopped its writers */
	foreach_ptr(CvgKeyReply, reply, b.replies)
		b.complete &= cvg_key_answer_allows(reply->answer, true);
	barrier = memcpy(palloc_object(Barrier), &b, sizeof(b));
	barriers = lcons(barrier, barriers);
	MemoryContextSwitchTo(caller);
	MemoryContextDelete(scratch);
	if (b.complete)
		cvg_key_barrier_completed(relid, b.stamp);
	return barrier;
}

/* Wait, for a limited time, until no other node's barrier stops us from writing to the table. */
static void
await_other_barriers(Oid relid)
{
	TimestampTz began = GetCurrentTimestamp();
	const char *holder;
	bool		any;

	while ((holder = cvg_key_holder(relid, &any)) != NULL && keep_waiting(holder, began, WAIT_MS))
		;
}

/*
 * Try to stop the other nodes from writing to a replicated table until this transaction ends,
 * unless that was tried already.  cvg_key_objection() reports the outcome.
 *
 * With if_ready, members that have no index which could be the key go on writing.  "patient" allows
 * the longer wait for replicated migrations.
 */
void
cvg_raise_key_barrier(Oid relid, bool if_ready, bool patient)
{
	Barrier    *barrier = find_barrier(relid);

	Assert(IsTransactionState());
	cvg_check_office(CVG_TASK_KEY_CHANGE);
	(void) cvg_members_known_soon(cvg_db());
	if (barrier == NULL || (!barrier->complete && barrier->if_ready && !if_ready))
	{
		/* nobody is held for a barrier that is sure to fail */
		int			nkept = is_sure_to_fail(cvg_db(), relid) ?
			INT_MAX : cvg_turn_hold_for_barrier(relid);

		await_other_barriers(relid);
		barrier = raise_barrier(relid, if_ready, patient);
		if (barrier->complete)
			await_other_barriers(relid);	/* a concurrent, earlier barrier goes first */
		else
			cvg_turn_take_back(nkept);
	}

	/* write the note that ends the barrier; again if a rollback may have removed it */
	if (barrier->released_in != GetCurrentSubTransactionId())
		cvg_key_note_release(relid, barrier->stamp, barrier->complete, cvg_key_excused(relid));
	barrier->released_in = GetCurrentSubTransactionId();
}

/* Return a sentence that says why a member's reply does not allow the change of key. */
static const char *
describe_reply(const CvgKeyReply *reply)
{
	switch (reply->answer)
	{
		case CVG_KEY_NO_TABLE:
			return psprintf("Node \"%s\" does not replicate the table yet.", reply->node);
		case CVG_KEY_NO_INDEX:
		case CVG_KEY_HELD:
			return psprintf("Node \"%s\" does not have such an index yet.", reply->node);
		case CVG_KEY_QUARANTINED:
			return psprintf("Node \"%s\" has quarantined rows of the table, or changes set aside.",
							reply->node);
		default:
			return psprintf("Node \"%s\" did not answer in time.", reply->node);
	}
}

/*
 * Return why the key of a table cannot change now, as a sentence; NULL if it can.  Call after
 * cvg_raise_key_barrier(), with the table locked.
 *
 * Unless columns is NULL, all members need an index on these columns.  With needs_table, all must
 * replicate the table already.
 */
const char *
cvg_key_objection(Oid relid, const char *columns, bool needs_table)
{
	const Barrier *barrier = find_barrier(relid);
	bool		any;
	const char *holder = cvg_key_holder(relid, &any);

	Assert(barrier != NULL);
	if (barrier->failure != NULL)
		return barrier->failure;
	if (holder != NULL)
		return psprintf("Node \"%s\" is also changing the key of the table.", holder);
	if (cvg_change_quarantine_concerns(relid))
		return "This node has changes set aside for the table.";
	if (barrier->is_new && columns != NULL && cvg_has_other_nodes())
		return "The other nodes do not have such an index yet.";
	foreach_ptr(CvgKeyReply, reply, barrier->replies)
	{
		if (!cvg_key_answer_allows(reply->answer, needs_table || columns != NULL) ||
			(columns != NULL && strstr(reply->keys, psprintf("\n%s\n", columns)) == NULL))
			return describe_reply(reply);
	}
	return NULL;
}

const char *
cvg_key_excused(Oid relid)
{
	const char *names = " ";

	foreach_node(String, name, find_barrier(relid)->excused)
		names = psprintf("%s%s ", names, strVal(name));
	return names;
}
