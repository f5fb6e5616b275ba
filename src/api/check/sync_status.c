/*-------------------------------------------------------------------------
 *
 * sync_status.c
 *	  Is everything in sync?  The code behind converge.check(), sync_status(), sync_verdict() and
 *	  ready().
 *
 * Each member sends *reports* of how many transactions it has committed and applied, and its slot
 * in shared memory has the latest.  Silence proves nothing, so the answer is yes only if every
 * member has reported recently, has all our commits, and we have all of its commits.  That is never
 * true while others keep writing.  So a caller with *patience*, a time that it is willing to wait,
 * gets an answer about what was committed when it asked.  A *kick* (cvg_kick()) requests fresh
 * reports, and the members with a direct link must have reported since.  A peer whose link is down
 * must have reported since too, through other nodes.
 *
 * At any one moment, transactions in transit look like stuck ones.  So the members' slots record
 * when they last made progress (node/shmem/latency_stats.c).
 *
 * *Facts* are what a peer says about its tables and settings (group/members/facts.c).  A caller
 * with patience also waits for facts from after the peers have applied those commits, so that the
 * facts include any table that came with them.
 *
 * A receiver is *streaming* while its link is up.  In the other direction, a member's server_pid is
 * the backend that sends it our changes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xlog.h"
#include "api/check/sync_status.h"
#include "group/setup/auto_join.h"
#include "group/worker/readiness.h"
#include "node/backend/result_rows.h"
#include "node/backend/wait_event.h"
#include "node/catalog/node.h"
#include "node/catalog/restored_chain.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/absence.h"
#include "node/shmem/auto_join_state.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "node/sql/config_problems.h"
#include "node/sql/sql.h"
#include "parser/parse_func.h"
#include "replication/reports/db_state.h"
#include "replication/session/read_wait.h"
#include "storage/condition_variable.h"
#include "storage/log/identity.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"

/* Without progress for a heartbeat plus this long, a member is stalled. */
#define STALLED_MS	10000

/*
 * The time that an answer of this size may take to reach a member.  We see no progress until it has
 * arrived, so allow for 128 kbit/s, up to a minute.
 */
#define TRAVEL_MS(bytes)	((int) Min((bytes) / 16, 60000))

/* Facts normally take one round trip, but a busy peer may need this long. */
#define FACTS_MS	3000

/* What the members are asked to confirm. */
typedef struct SyncQuestion
{
	int64		ours[CVG_MAX_ORIGINS];	/* for each origin, the last seq that was committed here at
										 * asked_at */
	int			norigins;
	uint64		kick;			/* reports must be newer than this kick; 0 if there was none */
	TimestampTz asked_at;
} SyncQuestion;

/* The state of the other members that have data. */
typedef struct Verdict
{
	int			members;		/* their number */
	CvgNames	silent;			/* no recent report; each is in one of the next two lists */
	CvgNames	away;			/* within converge.max_absence */
	CvgNames	unreachable;
	CvgNames	refusing;		/* those of the unreachable that refuse this node */
	bool		self_away;		/* one is in "away" only by the allowance of this node */
	CvgNames	stalled;		/* changes are missing on one side, without progress */
	CvgNames	syncing;		/* there is progress, or the member has not answered yet */
	int64		here;			/* at least so many transactions are missing on this node */
	int64		there;			/* and so many on the other nodes */
	TimestampTz heard_at;		/* the oldest of their reports; 0 if one has none */
} Verdict;

/*
 * Are we still waiting for a member to report after the question?  Only a member that is connected
 * to us, in either direction, can answer the kick.  If our link to it is down, it may have died a
 * moment ago, so we want any report that arrived after the question.
 */
static bool
owes_answer(CvgDb *db, const CvgMemberSlot *m, const SyncQuestion *q)
{
	const CvgPeerSlot *peer = cvg_peer_slot(db, m->node_name);

	Assert(LWLockHeldByMe(&db->lock));
	if (q->kick == 0)
		return false;
	if ((peer != NULL && peer->state == CVG_PEER_STREAMING) || m->server_pid != 0 ||
		cvg_peer_is_relayed(db, m))
		return m->heard.kick < q->kick;
	return peer != NULL && peer->state != CVG_PEER_PAUSED && m->received_at < q->asked_at;
}

/* Compare the latest report of each member with what this node has, and fill *v. */
static void
classify_members(CvgDb *db, const SyncQuestion *q, Verdict *v)
{
	int			limit_ms = cvg_heartbeat_interval_ms + STALLED_MS;
	TimestampTz now;

	memset(v, 0, sizeof(*v));
	LWLockAcquire(&db->lock, LW_SHARED);
	now = GetCurrentTimestamp();	/* under the lock, so it is later than all times there */
	cvg_foreach_member(m, db)
	{
		CvgGap		gap;

		if (!cvg_member_has_data(m))
			continue;

		/* if an origin was added since, q->ours is incomplete, and we compare with the present */
		gap = cvg_figures_gap(db, m, q->norigins == cvg_db_origins(db)->n ? q->ours : NULL);
		if (cvg_standing(db)->witness)
			gap.here = gap.there = 0;
		v->heard_at = v->members++ == 0 ? m->received_at : Min(v->heard_at, m->received_at);
		v->here += gap.here;
		v->there += gap.there;

		/* took_at: when it last applied more of ours; gave_at: when we last did so of its own */
		if (!cvg_reported_lately(m->received_at))
		{
			bool		away = cvg_member_away_until(db, m) != 0;

			cvg_names_add(&v->silent, m->node_name);
			cvg_names_add(away ? &v->away : &v->unreachable, m->node_name);
			if (cvg_member_refuses(db, m))
				cvg_names_add(&v->refusing, m->node_name);
			v->self_away |= away && !cvg_member_may_be_away(db, m);
		}
		else if ((gap.there > 0 &&
				  cvg_has_passed(m->took_at, now, limit_ms + TRAVEL_MS(m->large_answer))) ||
				 (gap.here > 0 && cvg_has_passed(m->gave_at, now, limit_ms)))
			cvg_names_add(&v->stalled, m->node_name);
		else if (gap.there > 0 || gap.here > 0 || owes_answer(db, m, q))
			cvg_names_add(&v->syncing, m->node_name);
	}
	LWLockRelease(&db->lock);
}

/* Has every streaming peer answered a request for facts that was made at "since" or later? */
static bool
have_facts(CvgDb *db, TimestampTz since)
{
	bool		all = true;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		const CvgPeerSlot *p = &cvg_db_peers(db)->slots[i];

		all &= !p->in_use || p->unlinked || p->state != CVG_PEER_STREAMING ||
			p->facts_heard >= since;
	}
	LWLockRelease(&db->lock);
	return all;
}

/*
 * Wait up to 20 ms for the state in shared memory to change.  Returns false, without waiting, if
 * the deadline has come.  limit_ms is how far away the deadline was at most, in case the clock is
 * set back.
 */
static bool
wait_for_change(CvgDb *db, TimestampTz deadline, int64 limit_ms)
{
	int64		left = cvg_left_ms(deadline, GetCurrentTimestamp(), limit_ms);

	Assert(!LWLockHeldByMe(&db->lock));
	cvg_note_wait(db);
	if (left > 0)
		ConditionVariableTimedSleep(&db->changed, Min(left, 20), cvg_wait_event(CVG_WAIT_SYNC));
	return left > 0;
}

/*
 * Have each streaming receiver ask its peer for facts, and wait up to timeout_ms until all have
 * stored the answers.  Only a snapshot that is taken afterwards sees them.
 */
static void
refresh_facts(CvgDb *db, int timeout_ms)
{
	TimestampTz since = GetCurrentTimestamp();

	Assert(!LWLockHeldByMe(&db->lock));
	cvg_figures(db)->facts_wanted_at = since;

	/* have the peers answer at once, which frees the receivers for this work */
	(void) cvg_ask_loudly(db);
	ConditionVariablePrepareToSleep(&db->changed);
	while (!have_facts(db, since) &&
		   wait_for_change(db, since + timeout_ms * (int64) 1000, timeout_ms))
		;
	ConditionVariableCancelSleep();
}

/*
 * Fill *v with the state of the members, after waiting up to patience_us for those that are still
 * syncing.  If there is patience, also refresh the peers' facts.
 */
static void
find_verdict(CvgDb *db, int64 patience_us, Verdict *v)
{
	TimestampTz since = GetCurrentTimestamp();
	SyncQuestion q = {.asked_at = since};

	LWLockAcquire(&db->lock, LW_SHARED);
	q.norigins = cvg_db_origins(db)->n;
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
		q.ours[i] = cvg_db_origins(db)->slots[i].id == db->origin ?
			cvg_committed_seq(db) :
			cvg_db_origins(db)->slots[i].seq;
	LWLockRelease(&db->lock);
	q.kick = patience_us > 0 ? cvg_kick(db) : 0;
	ConditionVariablePrepareToSleep(&db->changed);
	do
		classify_members(db, &q, v);
	while (v->syncing.n > 0 && wait_for_change(db, since + patience_us, patience_us / 1000 + 1));
	ConditionVariableCancelSleep();
	if (patience_us > 0)
		refresh_facts(db, FACTS_MS);
}

/* ----------------------------------------------------------------
 *		In words
 * ----------------------------------------------------------------
 */

/* Return a list of names in words: node "a", or nodes "a", "b" and "c". */
static char *
list_nodes(const CvgNames *list)
{
	StringInfoData s;

	Assert(list->n > 0);
	initStringInfo(&s);
	appendStringInfoString(&s, list->n == 1 ? "node " : "nodes ");
	for (int i = 0; i < list->n; i++)
		appendStringInfo(&s, "%s\"%s\"", i == 0 ? "" : i == list->n - 1 ? " and " : ", ",
						 list->names[i]);
	return s.data;
}

/* Return a phrase that says how many transactions are missing, here and on other nodes. */
static char *
describe_lag(const Verdict *v)
{
	char	   *here = psprintf(INT64_FORMAT " %s not applied on this node", v->here,
								v->here == 1 ? "transaction is" : "transactions are");
	char	   *there = psprintf(INT64_FORMAT " %s not applied on other nodes", v->there,
								 v->there == 1 ? "transaction is" : "transactions are");

	if (v->here > 0 && v->there > 0)
		return psprintf("%s, and %s", here, there);
	return v->here > 0 ? here : there;
}

/* Return the finding for the worst condition that any member is in. */
static CvgSyncFinding
describe_verdict(const Verdict *v)
{
	if (v->members == 0)
		return (CvgSyncFinding) {
			"no_peers", "fail", "partitioned", "no other node is known, so nothing is replicated",
			cvg_branches() != NIL || cvg_has_restored_branches() ?
			"No branch has connected yet. Those that are running call by themselves; see "
			"converge.branches, and converge.check() at a branch." :
			cvg_wish() != NULL ?
			"Start another server with converge.auto_join and with this node in converge.peers, "
			"and run CREATE EXTENSION pg_converge in its database." :
			"Add a node with converge.join_group(), or set converge.peers on all nodes."
		};
	if (v->unreachable.n > 0)
		return (CvgSyncFinding) {
			"node_unreachable", "fail", "partitioned",
			psprintf("%s %s unreachable", list_nodes(&v->unreachable),
					 v->unreachable.n == 1 ? "is" : "are"),
			v->refusing.n > 0 ?
			psprintf("The link to %s is refused, which waiting will not change. See last_error in "
					 "converge.stat_peers.", list_nodes(&v->refusing)) :
			"Check that it is running, and see last_error in converge.stat_peers on both sides. "
			"If it is permanently gone, remove it with converge.forget_peer()."};
	if (v->stalled.n > 0)
		return (CvgSyncFinding) {
			"replication_stalled", "fail", "stalled",
			psprintf("replication with %s is stalled: %s", list_nodes(&v->stalled),
					 describe_lag(v)),
			"See state, last_error and blocked_by in converge.stat_peers on both sides."};
	if (v->syncing.n > 0)
		return (CvgSyncFinding) {
			"replication_lag", "warn", "syncing",
			v->here + v->there == 0 ? psprintf("no answer yet from %s", list_nodes(&v->syncing)) :
			psprintf("replication with %s lags: %s", list_nodes(&v->syncing), describe_lag(v)),
			"If this lasts, see state and lag_entries in converge.stat_peers."
		};
	if (v->away.n > 0)
		return (CvgSyncFinding) {
			"node_away", "ok", "partitioned",
			v->self_away ? "this node is away, within converge.max_absence: it reaches no other" :
			psprintf("%s %s away, within converge.max_absence%s", list_nodes(&v->away),
					 v->away.n == 1 ? "is" : "are",
					 v->away.n < v->members ? "; the others are in sync" : ""),
			"See converge.nodes_away()."
		};
	return (CvgSyncFinding) {
		"in_sync", "ok", "converged",
		v->members == 1 ? "both nodes are in sync" :
		psprintf("all %d nodes are in sync", v->members + 1)
	};
}

/* Return the finding for a database that converge.auto_join has not yet made a member. */
static CvgSyncFinding
describe_auto_join(const CvgJoinStatus *status)
{
	bool		joins = cvg_db_state() == CVG_DB_JOINING;

	return (CvgSyncFinding) {
		joins ? "join_unfinished" : "group_awaited", "fail", joins ? "syncing" : "partitioned",
		psprintf("%s%s%s", status->finding, status->cause[0] != '\0' ? ". " : "", status->cause),
		status->hint
	};
}

/* Return the finding for a node that knows that it was removed. */
static CvgSyncFinding
describe_removal(void)
{
	return (CvgSyncFinding) {
		"node_removed", "fail", "partitioned",
		psprintf("node \"%s\" was removed from its group, and its writes reach no member",
				 cvg_node_name),
		"Send its clients to a member, and save what was written only here. To rejoin, use a "
		"new database and a new name."
	};
}

/* Return what to do about a database in which no node runs. */
static char *
hint_to_start(void)
{
	List	   *problems = cvg_config_problems();

	if (problems != NIL)
		return psprintf("First correct the configuration: %s",
						((CvgConfigProblem *) linitial(problems))->finding);
	if (cvg_auto_join && cvg_shared != NULL && cvg_node_name[0] == '\0')
		return psprintf("converge.auto_join has no effect here. %s", cvg_wish_elsewhere());
	if (cvg_has_own_name())
		return "The server log says why the node's manager has not started. If no background "
			"worker slot is free, increase max_worker_processes and restart the server.";
	return "Call converge.create_group() or converge.join_group().";
}

/*
 * Return whether this node is in sync with its group.  The counts go into *v, which the caller has
 * zeroed, and which stays zero if this database is not a running member of a group.
 */
static CvgSyncFinding
check_sync(int64 patience_us, Verdict *v)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgJoinStatus *awaited = RecoveryInProgress() ? NULL : cvg_auto_join_status();
	CvgDbState	state = cvg_db_state();
	CvgSyncFinding words;

	if (state == CVG_DB_REMOVED)
		return describe_removal();
	if (awaited != NULL)
		return describe_auto_join(awaited);
	if (state == CVG_DB_DEPARTED)
		return (CvgSyncFinding) {
			"node_left", "fail", "partitioned",
			psprintf("node \"%s\" has left its group, receives no changes, and rejects writes",
					 cvg_node_name),
			"To rejoin, use a new database and a new name."
		};
	if (RecoveryInProgress() && cvg_has_own_name())
		return (CvgSyncFinding) {
			"standby", "ok", "stalled",
			psprintf("this server is a standby of node \"%s\"", cvg_node_name),
			"Call converge.check() on the primary. A standby has no links until it is promoted."
		};

	/* the node name has come from another database, with pg_dump --create */
	if (cvg_name_is_dumped())
		return (CvgSyncFinding) {
			"node_name_copied", "fail", "stalled", cvg_name_dumped_detail(), cvg_name_dumped_hint()
		};
	if (cvg_is_detached())
		return (CvgSyncFinding) {
			"not_running", "fail", "stalled",
			"this database is a detached copy of a node, and does not replicate",
			"To make a group of its tables, restore a dump of them into a new database."
		};
	if (db == NULL || !db->ready || !cvg_members_known_soon(db))
		return (CvgSyncFinding) {
			"not_running", "fail", "stalled", "pg_converge is not running in this database",
			hint_to_start()
		};
	find_verdict(db, patience_us, v);
	words = describe_verdict(v);
	if (v->silent.n > 0)
		words.state = "partitioned";

	if (state == CVG_DB_WAITING && cvg_own_past_is_awaited())
		return (CvgSyncFinding) {
			"own_past_awaited", "fail", words.state,
			psprintf("node \"%s\" rejects writes until it has all that may have been written under "
					 "its name; %s", cvg_node_name, words.finding),
			"Start its peers, and replicate all of their tables here. If no database has ever had "
			"this name, call converge.replicate_from() with any replicated table and this name."
		};

	/* reports count transactions, and do not show that rows are still to be copied */
	if (strcmp(words.level, "ok") == 0 && state == CVG_DB_JOINING)
		return (CvgSyncFinding) {
			"join_unfinished", "fail", "syncing",
			psprintf("node \"%s\" has not finished joining, and rejects writes", cvg_node_name),
			"See converge.stat_join. If converge.join_group() has failed or was canceled, call it "
			"again."
		};
	return words;
}

CvgSyncFinding
cvg_sync_finding(int64 patience_us)
{
	return check_sync(patience_us, palloc0_object(Verdict));
}

/* converge.sync_verdict(patience): return the sync state of the group, with its counts. */
CVG_FUNCTION(sync_verdict)
{
	Verdict    *v = palloc0_object(Verdict);
	CvgSyncFinding words = check_sync(cvg_interval_us(PG_GETARG_INTERVAL_P(0)), v);

	return cvg_return_row(fcinfo, cvg_col_text(words.state), cvg_col_text(words.finding),
						  cvg_col_text(words.hint), cvg_col(Int32GetDatum(v->members)),
						  cvg_col_names(&v->silent),
						  cvg_col_names(v->stalled.n > 0 ? &v->stalled : &v->syncing),
						  cvg_col_if(v->heard_at != 0, Int64GetDatum(v->here)),
						  cvg_col_if(v->heard_at != 0, Int64GetDatum(v->there)),
						  cvg_col_time(v->heard_at));
}

/* converge.nodes_away(): list the members that are offline within converge.max_absence. */
CVG_FUNCTION(nodes_away)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);

	for (int i = 0; db != NULL && i < CVG_MAX_MEMBERS; i++)
	{
		const CvgMemberSlot *m;
		char		name[CVG_NAME_LEN];
		TimestampTz seen = 0;
		TimestampTz until = 0;

		LWLockAcquire(&db->lock, LW_SHARED);
		m = &cvg_db_members(db)->slots[i];
		strlcpy(name, m->node_name, sizeof(name));
		if (cvg_member_has_data(m))
		{
			seen = cvg_member_last_seen(db, m);
			until = cvg_member_away_until(db, m);
		}
		LWLockRelease(&db->lock);
		if (until != 0)
			cvg_put_row(fcinfo, cvg_col_text(name), cvg_col_time(seen), cvg_col_time(until));
	}
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		Should clients come here?
 * ----------------------------------------------------------------
 */

/*
 * Does a subscribed copy of a shared table still lack its rows?  One that merely falls behind does
 * not count, or the failure of a publisher would make all its subscribers unready.
 */
static bool
lacks_shared_rows(void)
{
	Oid			guard = LookupFuncName(cvg_name_list("converge.refuse_copy_write"), 0, NULL, true);

	/* the first query is much cheaper, and finds nothing in most databases */
	return OidIsValid(guard) &&
		cvg_trusted_sql("SELECT FROM pg_depend WHERE refclassid = 'pg_proc'::regclass"
						" AND refobjid = $1 LIMIT 1", "o", guard) > 0 &&
		cvg_trusted_sql("SELECT FROM converge.subscribed_copies c WHERE NOT EXISTS ("
						"SELECT FROM pg_subscription_rel r WHERE r.srsubstate IN ('r', 's') AND"
						" (r.srrelid = c.\"table\" OR"
						" r.srrelid IN (SELECT pg_partition_ancestors(c.\"table\"))))", "") > 0;
}

/* converge.node_state(): return the state of this database. */
CVG_FUNCTION(node_state)
{
	PG_RETURN_TEXT_P(cstring_to_text(cvg_db_state_name(cvg_db_state())));
}

/* converge.ready(max_lag): should a load balancer send clients to this node? */
CVG_FUNCTION(ready)
{
	int64		max_lag = -1;
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	if (!PG_ARGISNULL(0))
	{
		max_lag = cvg_interval_us(PG_GETARG_INTERVAL_P(0));
		if (max_lag < 0)
			ereport(ERROR,
					(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
					 errmsg("parameter \"%s\" must not be negative", "max_lag")));
	}
	PG_RETURN_BOOL(db != NULL && cvg_node_is_ready(db, max_lag) && !lacks_shared_rows());
}
