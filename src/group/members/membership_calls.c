/*-------------------------------------------------------------------------
 *
 * membership_calls.c
 *	  converge.membership(): what nodes ask one another to join, to leave, and to keep the roster.
 *
 * join_group(), leave_group() and the receivers send these requests; this file has both sides.  A
 * request is a JSON object with an "action" and the "name" of the node that asks.  Readers ignore
 * keys that they do not know.
 *
 * identify  Which database are you?  Works before the database has a node name.  With "as_member",
 *           fails unless the node that asks would be served.  With "candidate", also says whether
 *           it has a group (candidacy.h).  With "write", says whether it has that
 *           transaction (copy_writes.h).  With "claim", my group has your name.
 * describe  All that a newcomer needs to know: converge_internal.group_description.  With
 *           "brief", it lacks the schema's version, for which all definitions are hashed.
 * commands  The ids of the replicated commands that have run here.
 * undumped  What a dump of the schema lacks (undumped.c).
 * admit     Add me to converge.peers.  The member first logs in to the newcomer, so that a wrong
 *           address or password is reported at once.  With "dry_run" nothing is changed.
 * reserve   Keep this sequence offset for me (core/members/id_shares.h).  It must be in the
 *           member's range of offsets, unless I am "moving" to a new range.
 * gossip    Here is my roster and my location; tell me yours.  Every receiver sends this when it
 *           asks for facts, so members that were down during a join catch up.  A roster that has
 *           not changed is left out: the answer has a "digest", which the next request repeats as
 *           "known".
 * forget    I am leaving, and you have all my transactions.
 * hold      I am changing a key: do not finish joining before that (core/schema/key_barrier.h).
 * enlist    I am a witness, and cannot reach all members: make me a voter.
 * branch    Am I to be reinitialized (branch_orders.h)?
 * forward   Pass this "gossip" or "reserve" on along a "route" of peers, since I cannot connect to
 *           the last of them.
 *
 * A branch may ask only what node/peer/branch_calls.c lists, and only about itself.  If the group
 * has terms for branches, answers name them under "branches".
 *
 * Each node is the authority on its own row of the roster, and gives that row a new timestamp
 * whenever it sends it.
 *
 * "Changing a key" means giving a replicated table other columns by which its rows are identified.
 * No node may write to the table meanwhile, so a joining node must not begin to accept writes.
 *
 * A *location* is the part of a connection string that names the server and the database.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "access/xlog.h"
#include "common/hashfn.h"
#include "core/base/backoff.h"
#include "group/members/branch_orders.h"
#include "group/members/branch_requests.h"
#include "group/members/candidacy.h"
#include "group/members/membership_calls.h"
#include "group/members/undumped.h"
#include "mb/pg_wchar.h"
#include "node/backend/json_fields.h"
#include "node/backend/varlena.h"
#include "node/backend/wait_event.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/commands.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/members.h"
#include "node/catalog/origins.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/refusals.h"
#include "node/catalog/reported_voters.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/branch_calls.h"
#include "node/peer/branch_peers.h"
#include "node/peer/callers.h"
#include "node/peer/conn.h"
#include "node/peer/conninfo.h"
#include "node/peer/inbound.h"
#include "node/peer/peer_list.h"
#include "node/shmem/activity.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/stamps.h"
#include "node/sql/db_settings.h"
#include "node/sql/share_range.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/reports/admission.h"
#include "replication/reports/obituaries.h"
#include "replication/reports/reports.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "storage/log/identity.h"
#include "utils/builtins.h"
#include "utils/json.h"

#define FUNCTION	"converge.membership"

/* One in so many exchanges of rosters is whole, even if nothing has changed. */
#define WHOLE_EVERY	60

/* ----------------------------------------------------------------
 *		Asking
 * ----------------------------------------------------------------
 */

List *
cvg_json_rows(const char *query, const char *json)
{
	return cvg_trusted_rows(query, "s", json);
}

char *
cvg_database_identity(void)
{
	return psprintf(UINT64_FORMAT "/" INT64_FORMAT "/%u", GetSystemIdentifier(), PgStartTime,
					MyDatabaseId);
}

char *
cvg_membership_request(const char *action, const char *name, const char *fields)
{
	return cvg_trusted_text("SELECT jsonb_build_object('action', $1, 'name', $2)"
							" || coalesce($3::jsonb, '{}')", "sss", action, name, fields);
}

char *
cvg_peer_text(CvgSlice bytes)
{
	(void) pg_verifymbstr((const char *) bytes.data, (int) bytes.len, false);
	return cvg_slice_string(bytes);
}

char *
cvg_membership_call(CvgConn *conn, const char *peer, const char *request)
{
	const char *encoding = cvg_conn_encoding(conn);

	if (encoding != NULL && strcmp(encoding, GetDatabaseEncodingName()) != 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("peer \"%s\" has encoding %s, but this database has %s",
						peer, encoding, GetDatabaseEncodingName()),
				 errhint("Create the new database with the encoding of the group.")));
	cvg_conn_prepare(conn, FUNCTION, CVG_SLOW_ANSWER_MS);
	return cvg_peer_text(
		cvg_conn_call(conn, FUNCTION, cvg_slice_cstring(request), CVG_SLOW_ANSWER_MS));
}

/* The arguments and results of make_call(). */
typedef struct Call
{
	const char *peer;
	const char *conninfo;
	const char *request;
	CvgConn    *conn;
	char	   *answer;
} Call;

/* Connect to a node and send the request of a Call.  The caller closes the connection. */
static void
make_call(void *arg)
{
	Call	   *call = arg;

	call->conn = cvg_conn_open(call->peer, call->conninfo, "pg_converge membership",
							   cvg_connect_timeout_s * 1000);
	call->answer = cvg_membership_call(call->conn, call->peer, call->request);
}

char *
cvg_membership_ask(const char *peer, const char *conninfo, const char *request, ErrorData **error)
{
	Call		call = {peer, conninfo, request};
	ErrorData  *failure = cvg_attempt(make_call, &call);

	cvg_conn_close(call.conn);

	/* not cvg_rethrow_if_canceled(): a peer that shuts down reports an error of the same class */
	if (failure != NULL && (error == NULL || failure->sqlerrcode == ERRCODE_QUERY_CANCELED))
		ReThrowError(failure);
	if (error != NULL)
		*error = failure;
	return call.answer;
}

char *
cvg_gossip_request(CvgDb *db)
{
	char	   *own = cvg_peer_list_find(db->node_name);
	char	   *fields = cvg_trusted_text("SELECT jsonb_build_object('roster', $1::jsonb,"
										  " 'location', $2, 'voters', $3::jsonb)", "sss",
										  cvg_roster_read(db),
										  own != NULL ? cvg_conninfo_location(own) : NULL,
										  cvg_reported_voters_read(db));

	return cvg_membership_request("gossip", db->node_name, fields);
}

/*
 * Store the roster and the voters of a request or answer, and mark the members that are witnesses.
 * Of a branch's message, only its own state is stored.
 */
static void
take_roster(CvgDb *db, const char *sender, const char *message)
{
	Assert(IsTransactionState());
	if (cvg_member_is_branch(db, sender))
	{
		cvg_branch_take_state(db, sender, message);
		return;
	}
	cvg_roster_merge(db, cvg_json_get(message, "roster"));
	cvg_reported_voters_merge(db, cvg_json_get(message, "voters"));
	cvg_members_mark_witnesses(db);
}

/* Return a hash of a request or answer of "gossip", apart from the timestamps in it. */
static char *
digest_of(const char *message)
{
	return cvg_trusted_text("SELECT hashtextextended(($1::jsonb - 'roster' - 'voters')::text ||"
							" ARRAY(SELECT r - 'stamp' FROM jsonb_path_query($1::jsonb,"
							" '$.* [*] ? (exists(@.stamp))') r ORDER BY 1)::text, 0)::text",
							"s", message);
}

/* Return our next request to a peer, without what it has got before, and update *rosters. */
static char *
next_gossip(CvgDb *db, CvgRosters *rosters)
{
	char	   *request = cvg_gossip_request(db);
	char	   *digest = digest_of(request);

	/* what could not be stored when it came, such as a row from the future, gets another chance */
	if (rosters->exchanges++ % WHOLE_EVERY == 0)
		rosters->theirs[0] = '\0';
	if (rosters->theirs[0] != '\0')
		request = cvg_trusted_text("SELECT $1::jsonb - CASE WHEN $2 THEN '{roster,voters}' ELSE "
								   "'{}' END::text[] || jsonb_build_object('known', $3)",
								   "sbs", request, strcmp(digest, rosters->ours) == 0,
								   rosters->theirs);
	strlcpy(rosters->ours, digest, sizeof(rosters->ours));
	return request;
}

uint64
cvg_roster_exchange(CvgConn *conn, CvgDb *db, const char *peer, CvgRosters *rosters)
{
	MemoryContext mcxt = CurrentMemoryContext;
	char	   *request;
	char	   *answer;
	char	   *theirs;
	uint64		activity = 0;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_sql_begin();
	request = MemoryContextStrdup(mcxt, next_gossip(db, rosters));
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
	answer = cvg_peer_text(
		cvg_conn_call(conn, FUNCTION, cvg_slice_cstring(request), CVG_SLOW_ANSWER_MS));
	cvg_sql_begin();
	take_roster(db, peer, answer);
	if ((theirs = cvg_json_get(answer, "digest")) != NULL)
		strlcpy(rosters->theirs, theirs, sizeof(rosters->theirs));
	if ((theirs = cvg_json_get(answer, "activity")) != NULL)
		activity = hash_combine64(cvg_hash_string(theirs), cvg_activity_version());
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
	return activity;
}

/* ----------------------------------------------------------------
 *		Answering
 * ----------------------------------------------------------------
 */

/*
 * Return a JSON object that says for each known member whether it is forgotten.  Takes CvgDb.lock.
 */
static char *
members_object(CvgDb *db)
{
	int			nmembers;
	CvgMemberSlot *members = cvg_members_get(db, &nmembers);
	int			nremoved;
	CvgObituary *removed = cvg_obituaries_get(db, &nremoved);
	StringInfoData out;

	initStringInfo(&out);
	for (const CvgMemberSlot *m = members; m < members + nmembers; m++)
	{
		/* node names need no escapes */
		if (!m->expected)
			appendStringInfo(&out, "%s\"%s\":%s", out.len > 0 ? "," : "", m->node_name,
							 cvg_member_is_current(m) ? "false" : "true");
	}
	for (int i = 0; i < nremoved; i++)
		appendStringInfo(&out, "%s\"%s\":true", out.len > 0 ? "," : "", removed[i].node_name);
	pfree(members);
	return psprintf("{%s}", out.data);
}

/* Return a JSON object with the latest known replica id of each member.  Takes CvgDb.lock. */
static char *
replica_ids_object(CvgDb *db)
{
	int			n;
	CvgMemberSlot *members = cvg_members_get(db, &n);
	StringInfoData out;

	initStringInfo(&out);
	for (const CvgMemberSlot *m = members; m < members + n; m++)
	{
		if (!m->expected && m->replica_id[0] != '\0')
			appendStringInfo(&out, "%s\"%s\":\"%s\"", out.len > 0 ? "," : "", m->node_name,
							 m->replica_id);
	}
	pfree(members);
	return psprintf("{%s}", out.data);
}

/*
 * Return the range of sequence offsets that we report and enforce.  A witness has none, because its
 * range is not kept up to date.
 */
static CvgShareRange
enforced_range(void)
{
	return cvg_own_state() == CVG_NODE_WITNESS ? (CvgShareRange) {0, 0} : cvg_share_range();
}

/* Return a JSON object with one more key, whose value is given as JSON. */
static char *
with_field(const char *object, const char *key, const char *json)
{
	return cvg_trusted_text("SELECT $1::jsonb || jsonb_build_object($2, $3::jsonb)", "sss",
							object, key, json);
}

char *
cvg_own_view(CvgDb *db)
{
	char	   *view;
	StringInfoData locations;
	StringInfoData links;
	char	   *group_id = pstrdup(cvg_group_id);	/* a query may replace the setting */

	initStringInfo(&locations);
	initStringInfo(&links);
	foreach_ptr(CvgPeerSpec, peer, cvg_peer_list())
	{
		char	   *location = cvg_conninfo_location(peer->conninfo);
		CvgPeerSlot link = cvg_peer_get(db, peer->name);

		appendStringInfoString(&locations, locations.len > 0 ? "," : "");
		escape_json(&locations, peer->name);
		appendStringInfoChar(&locations, ':');
		escape_json(&locations, location != NULL ? location : "");

		/* the peer has answered the handshake at our last attempt to connect, or is a spare one */
		if ((link.greeted || (link.optional && link.failures == 0)) &&
			!cvg_member_is_branch(db, peer->name))
			appendStringInfo(&links, "%s\"%s\"", links.len > 0 ? "," : "", peer->name);
	}
	view = cvg_trusted_text("SELECT jsonb_build_object('name', $1, 'roster', $2::jsonb,"
							" 'peers', $3::jsonb, 'members', $4::jsonb, 'links', $5::jsonb,"
							" 'quarantined', $6, 'group_id', $7, 'id_share_range', $8,"
							" 'voters', $9::jsonb)", "sssssbsss", db->node_name,
							cvg_roster_read(db), psprintf("{%s}", locations.data),
							members_object(db), psprintf("[%s]", links.data),
							cvg_change_quarantine_count(NULL, 0) > 0, group_id,
							cvg_share_range_to_text(enforced_range()),
							cvg_reported_voters_read(db));
	return cvg_has_terms() ? with_field(view, "branches", cvg_branch_names()) : view;
}

/* Raise the error that a name is that of a member, or of a removed member.  detail may be NULL. */
pg_noreturn static void
report_name_taken(const char *name, bool forgotten, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_DUPLICATE_OBJECT),
			 forgotten ? errmsg("node name \"%s\" belongs to a node that was removed", name) :
			 errmsg("node name \"%s\" is already in use", name),
			 detail != NULL ? errdetail_internal("%s", detail) : 0,
			 forgotten ? errhint("Choose another name.") :
			 errhint("On a test server, turn converge.auto_join off. To add a node to this group, "
					 "choose another name. To replace a lost node at a new address, first call "
					 "converge.add_peer() with that address on the members.")));
}

/*
 * Return the connection string for a new node that is not in converge.peers.  Raises an error if
 * location is NULL, or if converge.accept_peers does not cover it.
 */
static char *
agreed_conninfo(CvgDb *db, const char *name, const char *location)
{
	char	   *shown = cvg_peer_list_conninfo(location != NULL ? location : "host=...");

	if (location == NULL || !cvg_peer_list_accepts(location, false))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("node \"%s\" is not configured to connect to the address of node \"%s\"",
						db->node_name, name),
				 errdetail("The host does not match converge.accept_peers on that node."),
				 errhint("On node \"%s\", run SELECT converge.add_peer(%s, %s); then try again.",
						 db->node_name, quote_literal_cstr(name), quote_literal_cstr(shown))));
	return shown;
}

/*
 * Raise an error unless the connection string leads to the new node's database.  An inbound one
 * leads nowhere before the node has joined, so it is enough that the caller has the role that it
 * names.
 */
static void
check_leads_back(CvgDb *db, const char *name, const char *conninfo, const char *request)
{
	char		role[NAMEDATALEN];
	ErrorData  *error;
	char	   *answer = cvg_membership_ask(name, conninfo,
											cvg_membership_request("identify", db->node_name, NULL),
											&error);
	char	   *cause = error == NULL ? NULL :
		error->detail != NULL ? error->detail :
										error->message;

	if (answer != NULL &&
		strcmp(cvg_json_required(answer, "database"), cvg_json_required(request, "database")) == 0)
		return;
	if (answer == NULL && cvg_conninfo_inbound_role(conninfo, role))
	{
		cvg_inbound_check_role(name, role);
		return;
	}
	if (cvg_acquaintance(db, name) == CVG_NAME_OF_MEMBER)
		report_name_taken(name, false, cause);
	ereport(ERROR,
			(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
			 errmsg("could not connect back to node \"%s\"", name),
			 cause != NULL ? errdetail_internal("%s", cause) :
			 errdetail("Its address points to a different database."),
			 errhint("Check the new node's own address, its listen_addresses and pg_hba.conf, "
					 "and the password file of node \"%s\".", db->node_name)));
}

/*
 * Carry out "admit": check a new node's name and address, and add it to converge.peers and the
 * roster.
 *
 * A member's name can be taken by the database that its entry in converge.peers leads to.  That is
 * a join that is tried again, or a node that has lost its disk.  A join that is tried again may
 * also be known here only by gossip, from the member that it has tried first.
 *
 * With converge.auto_join, an item in the server's list counts like one in ours.
 */
static void
admit(CvgDb *db, const char *name, const char *request)
{
	char	   *listed = cvg_peer_list_find(name);
	char	   *location = cvg_json_get(request, "location");
	char	   *wished = cvg_wished_address(cvg_wish(), name);
	char	   *conninfo = listed != NULL ? listed : wished;
	CvgAcquaintance known = cvg_acquaintance(db, name);

	cvg_check_not_refused(name);
	if (known != CVG_NAME_OF_MEMBER)
		cvg_check_newcomer_release(db, name, cvg_json_get(request, "release"));
	if (cvg_caller_branch() != NULL && cvg_json_is(request, "witness", "true"))
		cvg_report_branch_denied(name, "be a witness");
	if (cvg_caller_branch() != NULL && conninfo == NULL && known != CVG_NAME_FORGOTTEN)
		cvg_report_branch_denied(name, "add itself to converge.peers");
	if (known == CVG_NAME_FORGOTTEN ||
		(known == CVG_NAME_OF_MEMBER && conninfo == NULL &&
		 !cvg_json_is(request, "joining", "true")))
		report_name_taken(name, known == CVG_NAME_FORGOTTEN, NULL);
	if (known != CVG_NAME_OF_MEMBER)
		cvg_check_group_may_grow(db, name);
	if (conninfo == NULL && cvg_json_is(request, "inbound", "true"))
		cvg_report_inbound_unlisted(name);
	if (conninfo == NULL)
		conninfo = agreed_conninfo(db, name,
								   location != NULL ? cvg_conninfo_location(location) : NULL);
	check_leads_back(db, name, conninfo, request);
	if (cvg_json_is(request, "dry_run", "true"))
		return;

	/* check again under the lock, since another node may be joining under the same name */
	(void) cvg_db_settings_lock(true);
	if (listed == NULL && wished == NULL && cvg_peer_list_find(name) != NULL)
		report_name_taken(name, false, NULL);
	if (listed == NULL)
		cvg_peer_list_set(name, conninfo);
	cvg_roster_expect(name, cvg_json_is(request, "witness", "true"));
	cvg_roster_note_listed(name);
}

/* Return our address for the node that was at this location before it was renamed, or NULL. */
static char *
listed_at(const char *location)
{
	foreach_ptr(CvgPeerSpec, peer, location != NULL ? cvg_peer_list() : NIL)
	{
		char	   *known = cvg_conninfo_location(peer->conninfo);

		if (known != NULL && strcmp(known, location) == 0 && strcmp(peer->name, cvg_node_name) != 0)
			return peer->conninfo;
	}
	return NULL;
}

/*
 * Add a member to converge.peers at the location that it has sent, if converge.accept_peers allows
 * that and the member has never been listed.  While this node is joining, only join_group() changes
 * the list.  An address that the server lists for converge.auto_join is preferred.
 */
static void
learn_location(CvgDb *db, const char *name, const char *told)
{
	char	   *location = told != NULL ? cvg_conninfo_location(told) : NULL;
	char	   *wished = cvg_wished_address(cvg_wish(), name);

	if ((location == NULL && wished == NULL) || cvg_own_state() == CVG_NODE_JOINING ||
		cvg_roster_was_listed(name))
		return;
	if (cvg_peer_list_find(name) == NULL)
	{
		if (wished == NULL)
			wished = listed_at(location);
		if ((wished == NULL && !cvg_peer_list_accepts(location, false)) ||
			!cvg_db_settings_lock(false) || list_length(cvg_peer_list()) >= CVG_MAX_PEERS)
			return;
		if (cvg_peer_list_find(name) == NULL)
			cvg_peer_list_set(name, wished != NULL ? wished : cvg_peer_list_conninfo(location));
		ereport(LOG,
				(errmsg("pg_converge: node \"%s\" was added to converge.peers", name),
				 wished == NULL ? errdetail("Its address is %s.", location) : 0));
	}
	cvg_roster_note_listed(name);
}

/*
 * Carry out "forget": remove a member at its own request.  Raises an error if we lack its changes.
 */
static void
forget_member(CvgDb *db, const char *name, const char *request)
{
	char	   *replica_id = cvg_json_required(request, "replica_id");
	int64		last_seq = pg_strtoint64(cvg_json_required(request, "last_seq"));

	if (!cvg_is_incarnation(cvg_slice_cstring(replica_id), cvg_slice_cstring(name)))
		cvg_json_report_invalid("replica_id");
	if (cvg_intake_progress(cvg_slice_cstring(replica_id), db) < last_seq &&
		!cvg_standing(db)->witness)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("node \"%s\" has not applied all transactions of node \"%s\"",
						db->node_name, name)));
	cvg_member_rows_lock();
	cvg_member_row_write(&(CvgMemberRow) {name, replica_id, true});

	/*
	 * The manager, our housekeeping worker, reads that row of converge.members when the list of
	 * peers changes, or else within a few seconds.
	 */
	if (cvg_db_setting("converge.peers") != NULL && cvg_peer_list_find(name) != NULL)
		cvg_peer_list_set(name, NULL);
}

/*
 * Carry out "reserve": try to give a sequence offset to the caller, and return the answer with
 * "granted".
 */
static char *
reserve(CvgDb *db, const char *name, const char *request)
{
	int			number = pg_strtoint32(cvg_json_required(request, "number"));
	int			total = pg_strtoint32(cvg_json_required(request, "total"));
	bool		granted;

	if (number < 1 || number > total)
		cvg_json_report_invalid("number");
	if (cvg_node_is_branch(name))
		granted = cvg_share_range_has(enforced_range(), number) &&
			cvg_branch_may_reserve(db, name, number, total);
	else
		granted = cvg_share_range_has(enforced_range(), number) ||
			cvg_json_is(request, "moving", "true");
	granted = granted &&
		cvg_roster_reserve(name, number, total, pg_strtoint64(cvg_json_required(request, "stamp")));
	return with_field(cvg_own_view(db), "granted", granted ? "true" : "false");
}

/*
 * Carry out "forward": send a request to the next node of its route, and return the answer.
 *
 * The next node sees our role and address, which it may trust further than the caller's.  So gossip
 * is replaced by our own, and the caller can only reserve a sequence offset, as it can here.
 */
static char *
forward(CvgDb *db, const char *request)
{
	List	   *route = cvg_json_elements(cvg_json_required(request, "route"));
	char	   *next = route != NIL ? cvg_json_unquote(linitial(route)) : NULL;
	char	   *conninfo = next != NULL ? cvg_peer_list_find(next) : NULL;
	char	   *passed = cvg_json_required(request, "request");

	if (conninfo == NULL || list_length(route) > CVG_MAX_HOPS || cvg_node_is_branch(next))
		cvg_json_report_invalid("route");
	if (cvg_caller_branch() != NULL)
		cvg_branch_check_name(cvg_json_required(passed, "name"));
	if (cvg_json_get(passed, "name") != NULL)
		cvg_check_newcomer_name(cvg_json_get(passed, "name"));
	if (list_length(route) > 1)
		passed = cvg_trusted_text("SELECT $1::jsonb #- '{route, 0}'", "s", request);
	else if (strcmp(cvg_json_required(passed, "action"), "gossip") == 0)
		passed = cvg_gossip_request(db);
	else if (strcmp(cvg_json_required(passed, "action"), "reserve") != 0)
		cvg_json_report_invalid("request");
	return cvg_membership_ask(next, conninfo, passed, NULL);
}

/*
 * Carry out "hold": keep this node from finishing its join while the caller changes a key.  The
 * answer has "held" if that was done.  It is not done for an unknown caller, because the holds of a
 * node that is no member count as ended.
 */
static char *
hold_join(CvgDb *db, const char *name, const char *request)
{
	CvgStamp	stamp = pg_strtoint64(cvg_json_required(request, "stamp"));

	if (cvg_own_state_lock() != CVG_NODE_JOINING ||
		cvg_acquaintance(db, name) != CVG_NAME_OF_MEMBER || stamp > cvg_latest_stamp())
		return "{}";
	cvg_key_hold_add(CVG_HOLD_ON_JOIN, name, stamp);
	return psprintf("{\"held\": \"%s\"}", db->node_name);
}

void
cvg_add_to_voters(const char *witness)
{
	StringInfoData inbound;
	char		role[NAMEDATALEN];

	initStringInfo(&inbound);
	foreach_ptr(CvgPeerSpec, peer, cvg_peer_list())
	{
		if (cvg_conninfo_inbound_role(peer->conninfo, role))
			appendStringInfo(&inbound, " %s", peer->name);
	}
	(void) cvg_trusted_sql("SELECT converge.set_voters(array_agg(node_name)) FROM converge.nodes"
						   " WHERE voter OR node_name = $1"
						   "   OR NOT EXISTS (SELECT FROM converge.nodes WHERE voter)"
						   "     AND node_name <> ALL (string_to_array($2, ' '))",
						   "ss", witness, inbound.data);
}

/* Return our row of converge_internal.group_description as JSON, or compute only its brief form. */
static char *
own_description(bool brief)
{
	char	   *columns = cvg_trusted_text("SELECT string_agg(quote_ident(attname), ', ')"
										   " FROM pg_attribute WHERE attrelid ="
										   "   'converge_internal.group_description'::regclass"
										   " AND NOT ($1 AND attname = 'schema_version')",
										   "b", brief);

	return cvg_trusted_text(psprintf("SELECT to_jsonb(d) FROM"
									 " (SELECT %s FROM converge_internal.group_description) d",
									 columns), "");
}

/* Return the answer to "describe". */
static char *
describe_group(CvgDb *db, bool brief)
{
	char	   *answer = with_field(cvg_own_view(db), "replica_ids", replica_ids_object(db));

	answer = with_field(answer, "inbound_roles", cvg_inbound_roles_export(cvg_role_is_confined));

	/* by these, a restored dump tells whether it is behind or ahead (group/setup/restored.c) */
	answer = cvg_trusted_text("SELECT $1::jsonb || jsonb_build_object('horizon', horizon::text,"
							  " 'progress', progress::text, 'commands_deleted_until', $2)"
							  " FROM converge.node_info()", "sl",
							  answer, cvg_latest_deleted_command());
	return with_field(answer, "group", own_description(brief));
}

/* Return our view of the group as an answer, or only its digest if the caller knows it. */
static char *
news_for(CvgDb *db, const char *request)
{
	char	   *view = cvg_own_view(db);
	char	   *digest = digest_of(view);
	char	   *known = cvg_json_get(request, "known");

	view = with_field(known != NULL && strcmp(known, digest) == 0 ? "{}" : view, "digest", digest);
	return with_field(view, "activity", psprintf(UINT64_FORMAT, cvg_activity_version()));
}

/* Carry out a request to this node as a member, and return the answer. */
static char *
answer_as_member(const char *action, const char *name, const char *request)
{
	CvgDb	   *db;

	if (cvg_node_name[0] == '\0' || !cvg_exchange || cvg_db_state() == CVG_DB_DEPARTED)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("database is not a member of a group"),
				 !cvg_exchange ? errdetail("Its converge.exchange is off.") :
					 cvg_node_name[0] == '\0' ?
								 errhint("Call converge.create_group() in that database first.") :
								 errdetail("It has left its group.")));
	db = cvg_db();
	cvg_await_members(db);
	if (strcmp(name, db->node_name) == 0)
		report_name_taken(name, false, NULL);
	if (strcmp(action, "describe") == 0)
		return describe_group(db, cvg_json_is(request, "brief", "true"));
	if (strcmp(action, "commands") == 0)
		return cvg_commands_not_pending();
	if (strcmp(action, "undumped") == 0)
		return cvg_undumped_describe();
	if (strcmp(action, "branch") == 0)
	{
		/* a restored office may have it only in the server's list */
		if (cvg_caller_branch() != NULL)
			learn_location(db, name, NULL);
		return cvg_branch_tell_order(db, name, request);
	}
	if (strcmp(action, "reserve") == 0)
		return reserve(db, name, request);
	if (strcmp(action, "forward") == 0)
		return forward(db, request);
	if (strcmp(action, "hold") == 0)
		return hold_join(db, name, request);
	if (strcmp(action, "admit") == 0)
		admit(db, name, request);
	else if (strcmp(action, "enlist") == 0 && !cvg_shares_data_with(name))
		cvg_add_to_voters(name);
	else if (strcmp(action, "forget") == 0)
		forget_member(db, name, request);
	else if (strcmp(action, "gossip") != 0)
		cvg_json_report_invalid("action");
	else if (cvg_acquaintance(db, name) == CVG_NAME_OF_MEMBER)
	{
		learn_location(db, name,
					   cvg_caller_branch() == NULL ? cvg_json_get(request, "location") : NULL);
		take_roster(db, name, request);
	}
	return news_for(db, request);
}

/* Does our change log have an entry of the named node with this seq and timestamp? */
static bool
has_write(const char *name, int64 seq, CvgStamp stamp)
{
	CvgOriginSlot *origins = palloc_array(CvgOriginSlot, CVG_MAX_ORIGINS);
	int			n = cvg_origins_read(GetActiveSnapshot(), origins);
	CvgStamp	found;

	for (const CvgOriginSlot *o = origins; o < origins + n && seq > 0; o++)
	{
		if (cvg_is_incarnation(cvg_slice_cstring(o->replica_id), cvg_slice_cstring(name)) &&
			cvg_log_find(o->id, seq, &found) && found == stamp)
			return true;
	}
	return false;
}

/* Carry out "identify", and return the answer. */
static char *
identify(const char *name, const char *request)
{
	char	   *answer = psprintf("{\"database\": \"%s\"}", cvg_database_identity());
	char	   *candidate = cvg_json_get(request, "candidate");

	if (cvg_json_is(request, "as_member", "true"))
		cvg_check_admitted(cvg_db(), name);
	if (cvg_json_part(request, "write") != NULL &&
		has_write(name, pg_strtoint64(cvg_json_required(request, "write")),
				  pg_strtoint64(cvg_json_required(request, "stamp"))))
		answer = with_field(answer, "has_write", "true");
	if (cvg_json_part(request, "claim") != NULL && cvg_caller_branch() == NULL)
		cvg_claim_hear(name, request);
	if (candidate == NULL)
		return answer;
	if (cvg_caller_branch() == NULL)
		cvg_candidate_hear(name, candidate);
	return with_field(answer, "candidate", cvg_candidate_describe());
}

/* converge.membership(): carry out one request, and return the answer. */
CVG_FUNCTION(membership)
{
	char	   *request;
	char	   *action;
	char	   *name;
	char	   *answer;

	cvg_check_peer_grant("membership");
	request = cvg_peer_text(cvg_datum_slice(PG_GETARG_DATUM(0)));
	action = cvg_json_required(request, "action");
	name = cvg_json_required(request, "name");
	if (cvg_node_name_problem(name) != NULL)
		cvg_json_report_invalid("name");
	cvg_branch_check_action(action, name);

	/* a node that repeats leave_group() must hear that it has left, but nothing more */
	if ((strcmp(action, "gossip") == 0 || strcmp(action, "forget") == 0) &&
		cvg_caller_was_removed(name))
		PG_RETURN_TEXT_P(cstring_to_text(psprintf("{\"name\": \"%s\", \"roster\": [],"
												  " \"members\": {\"%s\": true}}",
												  cvg_node_name, name)));
	cvg_check_newcomer_name(name);

	/* a reservation must survive a crash once it is granted */
	if (synchronous_commit == SYNCHRONOUS_COMMIT_OFF)
		(void) set_config_option("synchronous_commit", "local", PGC_USERSET, PGC_S_SESSION,
								 GUC_ACTION_LOCAL, true, 0, false);
	if (strcmp(action, "identify") == 0)
		answer = identify(name, request);
	else
		answer = answer_as_member(action, name, request);
	PG_RETURN_DATUM(cvg_varlena_copy(cvg_slice_cstring(answer)));
}
