/*-------------------------------------------------------------------------
 *
 * facts.c
 *	  What a receiver periodically asks its peer: who runs which release, and the peer's tables,
 *	  peers and clock.
 *
 * The receiver, which pulls changes from one peer, calls cvg_ask_about_peer() between its requests.
 * The peer's side is at the end of this file.  *Facts* are a JSON object in which a node describes
 * its tables, settings and peers.  Releases are
 * kept by node/catalog/versions.c.  Facts go to converge.peer_facts, where converge.check()
 * compares them with ours, and clocks go to the members' slots.
 *
 * An error ends the link like any other.  So the time of a request for facts is first noted in
 * shared memory: the next receiver gets on with the changes, and asks again when that is due.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "core/members/facts.h"
#include "core/stream/relay.h"
#include "group/members/facts.h"
#include "group/members/membership_calls.h"
#include "group/members/own_group.h"
#include "node/backend/varlena.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/losses.h"
#include "node/catalog/members.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/peer/callers.h"
#include "node/peer/conn.h"
#include "node/peer/inbound.h"
#include "node/shmem/activity.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/reports/remarks.h"
#include "replication/reports/reports.h"
#include "schema/turns/sides.h"
#include "storage/condition_variable.h"
#include "storage/log/attach.h"
#include "types/types.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* A peer is asked once in so many heartbeats, or on demand, but no sooner than this gap. */
#define IDLE_HEARTBEATS 60
#define WANTED_GAP_MS	50

/* While both servers are idle, facts are requested only this often, since clocks drift. */
#define UNCHANGED_HEARTBEATS	(60 * IDLE_HEARTBEATS)

/* A peer that has not asked us for entries for so many heartbeats may be unable to connect. */
#define RELAY_HEARTBEATS 4

/* A question makes the stream run dry for a round trip, so in a backlog it is put off this long. */
#define BACKLOG_HEARTBEATS 10

/* ----------------------------------------------------------------
 *		Asking
 * ----------------------------------------------------------------
 */

/*
 * Return the encoded list of the releases that we know the nodes to run.  Uses its own transaction.
 */
static CvgSlice
known_versions(CvgDb *db)
{
	MemoryContext mcxt = CurrentMemoryContext;
	CvgSlice	known;

	cvg_worker_begin();
	MemoryContextSwitchTo(mcxt);
	known = cvg_versions_known(db);
	cvg_worker_commit();
	MemoryContextSwitchTo(mcxt);
	return known;
}

/* Take note of a peer's list of releases.  "branch" is its name if it is a branch, or else NULL. */
static void
take_versions(CvgDb *db, const char *branch, CvgRuns *runs, int n)
{
	/* a branch is believed only about itself */
	if (branch != NULL && n > 0)
		n = cvg_slice_eq(runs[0].node_name, cvg_slice_cstring(branch)) ? 1 : 0;
	cvg_versions_take_list(db, runs, n);
}

/* Prepare a function of the peer, unless *is_prepared says that this was done. */
static void
prepare_once(CvgConn *conn, const char *function, bool *is_prepared)
{
	if (!*is_prepared)
		cvg_conn_prepare(conn, function, CVG_ANSWER_MS);
	*is_prepared = true;
}

void
cvg_ask_versions(CvgConn *conn, CvgDb *db, const char *peer_name, CvgAsked *asked)
{
	TimestampTz now = GetCurrentTimestamp();
	bool		complete = cvg_versions_settled(db);
	CvgSlice	answer;
	CvgRuns    *runs;
	int			n;

	if (!cvg_has_passed(asked->versions_at, now,
						cvg_heartbeat_interval_ms * (complete ? IDLE_HEARTBEATS : 1)))
		return;
	asked->versions_at = now;
	prepare_once(conn, "converge.versions", &asked->has_versions);
	answer = cvg_conn_call(conn, "converge.versions", known_versions(db), CVG_ANSWER_MS);
	cvg_check_message(cvg_versions_decode(answer, &runs, &n, NULL), peer_name, "list of versions");
	take_versions(db, cvg_member_is_branch(db, peer_name) ? peer_name : NULL, runs, n);
}

/*
 * Ask a peer that does not pull from us whether it cannot connect, as when we are behind NAT, and
 * wants us to open its connections for it (node/peer/inbound.c).
 */
static void
ask_relay(CvgConn *conn, CvgDb *db, const char *peer_name, CvgAsked *asked)
{
	static const uint8 request[] = {CVG_RELAY_VERSION};
	TimestampTz now = GetCurrentTimestamp();
	int64		interval_ms = cvg_heartbeat_interval_ms * (int64) RELAY_HEARTBEATS;
	const CvgMemberSlot *member;
	bool		due;
	CvgReader	r;
	bool		wanted;

	if (!cvg_has_passed(asked->relay_at, now, interval_ms))
		return;
	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, cvg_slice_cstring(peer_name));
	due = member != NULL && member->branch == 0 &&
		(member->server_pid == 0 ||
		 cvg_has_passed(member->pulled_at, GetCurrentTimestamp(), interval_ms));
	LWLockRelease(&db->lock);
	if (!due || cvg_dial_is_wanted(db, peer_name))
		return;
	asked->relay_at = now;
	prepare_once(conn, "converge.wants_relay", &asked->has_relay);
	r = cvg_reader(cvg_conn_call(conn, "converge.wants_relay", cvg_slice(request, sizeof(request)),
								 CVG_ANSWER_MS));
	cvg_get_version(&r, CVG_RELAY_VERSION);
	wanted = cvg_get_u8(&r) != 0;
	cvg_check_message(cvg_reader_finish(&r, NULL), peer_name, "answer");
	if (wanted)
		cvg_dial_set_wanted(db, peer_name, true);
}

/* Error context callback: name the peer whose facts are being stored. */
static void
facts_error_context(void *arg)
{
	errcontext("reading the status reported by peer \"%s\"", (const char *) arg);
}

/*
 * Return the part of a branch's facts that we store: the names of its peers, its tables, those that
 * differ and those that have losses, and the number of its losses.  The other keys cause actions,
 * or are read by findings that would print them in a command, or fail on a value of the wrong type.
 */
static char *
believed_facts(const char *branch, const char *about)
{
	return cvg_trusted_text("SELECT jsonb_object_agg(k, coalesce(jsonb_path_query_array("
							"     $2::jsonb -> k, '$[*] ? (@.type() == \"string\")'), '[]'))"
							"   || jsonb_build_object('group_id', $3, 'numbers',"
							"     (SELECT jsonb_build_array(id_share, id_shares)"
							"       FROM converge.nodes WHERE node_name = $1),"
							"     'losses', jsonb_path_query_first($2::jsonb -> 'losses',"
							"       '$ ? (@ >= 1 && @ < 1000000000000000)'))"
							" FROM unnest('{peers,tables,differing,losing}'::text[]) k",
							"sss", branch, about, pstrdup(cvg_group_id));
}

/*
 * Store a peer's facts in converge.peer_facts, and take over its acknowledgments of losses.  Uses
 * its own transaction.
 */
static void
store_facts(const char *peer_name, const char *about)
{
	ErrorContextCallback callback = {error_context_stack, facts_error_context, (void *) peer_name};

	error_context_stack = &callback;
	cvg_sql_begin();
	if (cvg_member_is_branch(cvg_db(), peer_name))
		about = believed_facts(peer_name, about);
	cvg_peer_facts_write(peer_name, about);

	/* unless it changes our facts, this must not count as activity, or no server would seem idle */
	if (!cvg_losses_follow_peer(about) || cvg_own_branch() == NULL)
		cvg_commit_is_routine(cvg_db());
	cvg_sql_end();
	error_context_stack = callback.previous;
}

/*
 * Call converge.facts() on the peer, and record its facts, its group id, and how far its clock and
 * those of the other members are ahead of ours.
 */
static void
ask_facts(CvgConn *conn, CvgDb *db, const char *peer_name, CvgAsked *asked)
{
	CvgFacts	facts;
	CvgBuf		request = cvg_new_buf();
	TimestampTz asked_at;
	CvgSlice	answer;
	TimestampTz heard_at;
	CvgClockOf	there;
	char	   *about;
	bool		is_branch = cvg_member_is_branch(db, peer_name);

	prepare_once(conn, "converge.facts", &asked->has_facts);
	cvg_facts_request_encode(asked->facts, &request);
	asked_at = GetCurrentTimestamp();
	answer = cvg_conn_call(conn, "converge.facts", cvg_buf_slice(&request), CVG_ANSWER_MS);
	heard_at = GetCurrentTimestamp();
	cvg_check_message(cvg_facts_decode(answer, &facts, NULL), peer_name, "answer");
	there = cvg_facts_clock(&facts, asked_at, heard_at);
	there.node_name = cvg_slice_cstring(peer_name);
	cvg_member_note_clock(db, &there);
	for (int i = 0; i < facts.nclocks && !is_branch; i++)
	{
		facts.clocks[i].ahead += there.ahead;
		facts.clocks[i].error += there.error;
		cvg_member_note_clock(db, &facts.clocks[i]);
	}
	if ( facts.about.len > 0)
		cvg_slice_keep(&asked->facts, facts.about);
	about = cvg_slice_string(facts.about.len > 0 ? facts.about : asked->facts);

	/* not if either node is a witness, which votes but has no data */
	if (cvg_shares_data_with(peer_name))
		store_facts(peer_name, about);
	if (!is_branch)
		cvg_group_id_agree(about);
}

/* Set a time in a peer's slot.  Takes CvgDb.lock. */
static void
set_time(CvgDb *db, TimestampTz *field, TimestampTz value)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	*field = value;
	LWLockRelease(&db->lock);
}

/*
 * Are facts to be requested after this exchange of rosters, if they may have changed?  Where one
 * end has many links, those take turns.
 */
static bool
has_turn(CvgDb *db, const CvgPeerSlot *peer, const CvgAsked *asked)
{
	uint64		place = cvg_hash_string(db->node_name) + cvg_hash_string(peer->name);
	int			links;

	LWLockAcquire(&db->lock, LW_SHARED);
	links = Max(cvg_count_links(db, NULL),
				cvg_count_links(db, cvg_member_slot(db, cvg_slice_cstring(peer->name))));
	LWLockRelease(&db->lock);
	return (place + asked->rosters.exchanges) % cvg_gossip_slowdown(links) == 0;
}

/*
 * Exchange rosters with a peer, and request its facts.  Facts list all tables, and storing them
 * takes a commit.  So that is left out while both servers are idle, unless a session wants them.
 */
static void
ask_status(CvgConn *conn, CvgDb *db, CvgPeerSlot *peer, CvgAsked *asked, TimestampTz now,
		   bool wanted)
{
	TimestampTz previous = peer->facts_at;
	uint64		activity;

	set_time(db, &peer->facts_at, now);
	prepare_once(conn, "converge.membership", &asked->has_roster);

	/* a number that stays the same while both servers are idle */
	activity = cvg_roster_exchange(conn, db, peer->name, &asked->rosters);
	if (!wanted && activity != 0 && asked->activity != 0 &&
		(activity == asked->activity || !has_turn(db, peer, asked)) &&
		!cvg_has_passed(previous, now, cvg_heartbeat_interval_ms * (int64) UNCHANGED_HEARTBEATS))
	{
		/* a session that has wanted facts in the meantime is served next */
		set_time(db, &peer->facts_at, previous);
		asked->skipped_at = now;
		return;
	}
	asked->activity = activity;
	asked->skipped_at = 0;
	ask_facts(conn, db, pstrdup(peer->name), asked);
	set_time(db, &peer->facts_heard, now);
	ConditionVariableBroadcast(&db->changed);
}

bool
cvg_asking_is_urgent(CvgDb *db, const CvgPeerSlot *peer, const CvgAsked *asked)
{
	return cvg_figures(db)->facts_wanted_at > peer->facts_at ||
		cvg_has_passed(asked->looked_at, GetCurrentTimestamp(),
					   cvg_heartbeat_interval_ms * (int64) BACKLOG_HEARTBEATS);
}

void
cvg_ask_about_peer(CvgConn *conn, CvgDb *db, CvgPeerSlot *peer, CvgAsked *asked,
				   MemoryContext scratch)
{
	MemoryContext old = MemoryContextSwitchTo(scratch);
	TimestampTz now = GetCurrentTimestamp();
	bool		wanted = cvg_figures(db)->facts_wanted_at > peer->facts_at;

	Assert(!IsTransactionOrTransactionBlock());
	asked->looked_at = now;
	cvg_ask_versions(conn, db, peer->name, asked);
	ask_relay(conn, db, peer->name, asked);
	if (wanted ? cvg_has_passed(peer->facts_at, now, WANTED_GAP_MS) :
		cvg_has_passed(Max(peer->facts_at, asked->skipped_at), now,
					   cvg_heartbeat_interval_ms * (int64) IDLE_HEARTBEATS))
		ask_status(conn, db, peer, asked, now, wanted);
	MemoryContextSwitchTo(old);
	MemoryContextReset(scratch);
}

void
cvg_check_release_of_member(const char *name, const char *conninfo)
{
	CvgBuf		request = cvg_new_buf();
	ErrorData  *error;
	CvgSlice	answer;
	CvgRuns    *runs;
	int			n;

	cvg_versions_encode(NULL, 0, &request);
	answer = cvg_ask_peer(name, conninfo, "pg_converge membership", "converge.versions",
						  cvg_buf_slice(&request), CVG_ANSWER_MS, &error);
	cvg_rethrow_if_canceled(error);
	if (error == NULL && cvg_versions_decode(answer, &runs, &n, NULL) == CVG_OK && n > 0)
		cvg_check_release(cvg_slice_string(runs[0].node_name), runs[0].release);
}

/* ----------------------------------------------------------------
 *		Answering
 * ----------------------------------------------------------------
 */

/*
 * Return a palloc'ed array of the *n clock offsets of other members that we have measured.  Their
 * errors allow for drift since then.  Takes CvgDb.lock.
 */
static CvgClockOf *
known_clocks(CvgDb *db, TimestampTz now, int *n)
{
	CvgClockOf *clocks = palloc(sizeof(CvgClockOf) * CVG_MAX_MEMBERS);

	*n = 0;
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		CvgMemberSlot *m = &cvg_db_members(db)->slots[i];

		if (!cvg_member_counts(m) || m->clock_at == 0)
			continue;
		clocks[*n].node_name = cvg_slice_cstring(pstrdup(m->node_name));
		clocks[*n].ahead = m->clock_ahead;
		clocks[(*n)++].error = m->clock_error + Max(now - m->clock_at, 0) / CVG_CLOCK_DRIFT;
	}
	LWLockRelease(&db->lock);
	return clocks;
}

/*
 * converge.facts(): return our facts, the times of receiving and answering, and the members'
 * clocks.
 */
CVG_FUNCTION(facts)
{
	CvgDb	   *db = cvg_db();
	CvgFacts	facts = {.received = GetCurrentTimestamp()};
	CvgTrusted	caller;
	CvgBuf		buf;
	uint64		known;
	bool		is_for_branch;
	int			nest;

	cvg_check_peer("facts");
	cvg_check_request(cvg_facts_request_decode(PG_GETARG_CVG_SLICE(0), &known, NULL),
					  "request for facts");
	is_for_branch = cvg_caller_branch() != NULL;
	nest = cvg_limit_lock_waits();
	caller = cvg_trusted_begin();
	(void) cvg_sql("SELECT (about OPERATOR(pg_catalog.-) $4::pg_catalog.text[] "
				   "OPERATOR(pg_catalog.||) "
				   "pg_catalog.jsonb_build_object('definitions', $1::pg_catalog.jsonb, "
				   "'inbound', $2::pg_catalog.jsonb, 'aside', $3, "
				   "'away', $5::pg_catalog.jsonb))::pg_catalog.text "
				   "FROM converge_internal.own_facts",
				   "ssbss", cvg_own_definitions(), cvg_inbound_names(), cvg_stands_aside(db),
				   is_for_branch ? "{roles,waits,asking,job_takers}" : "{}",
				   is_for_branch ? "[]" : cvg_away_names(db));
	facts.about = cvg_slice_cstring(MemoryContextStrdup(caller.mcxt, cvg_sql_text(0, 1)));
	cvg_trusted_end(&caller);
	AtEOXact_GUC(true, nest);
	facts.about = cvg_facts_about(facts.about, known);
	facts.clocks = known_clocks(db, facts.received, &facts.nclocks);
	facts.sent = GetCurrentTimestamp();
	cvg_varlena_begin(&buf);
	cvg_facts_encode(&facts, &buf);
	PG_RETURN_DATUM(cvg_varlena_finish(&buf));
}

/* converge.versions(): merge the caller's list of who runs which release, and return ours. */
CVG_FUNCTION(versions)
{
	CvgDb	   *db = cvg_db();
	CvgRuns    *runs;
	int			n;

	cvg_check_peer("versions");
	cvg_check_request(cvg_versions_decode(PG_GETARG_CVG_SLICE(0), &runs, &n, NULL),
					  "list of versions");
	take_versions(db, cvg_caller_branch(), runs, n);
	PG_RETURN_DATUM(cvg_varlena_copy(cvg_versions_known(db)));
}
