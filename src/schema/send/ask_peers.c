/*-------------------------------------------------------------------------
 *
 * ask_peers.c
 *	  The questions that a node asks its peers when it begins to replicate a table, and its answers.
 *
 * converge.replicate() (schema/replicate) needs to know which key the peers use for a table, and
 * which names the table and its columns have had there.  This file asks them through the SQL
 * functions converge.holds() and converge.facts(), and encodes this node's answers to the same
 * questions.  The functions are declared in schema/replicate/replicate.h.  At the end is one
 * more question for converge.holds(): whether a peer has run the migration that we are to commit.
 *
 * We ask before the tables are locked, because a peer may be asking us the same.
 *
 * Despite its name, converge.holds() has nothing to do with the holds of migrations: it says what a
 * node has of some tables.  converge.facts() returns a description of the node as JSON.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "common/hashfn.h"
#include "core/base/backoff.h"
#include "core/members/facts.h"
#include "node/backend/scope.h"
#include "node/catalog/history.h"
#include "node/catalog/local_runs.h"
#include "node/catalog/members.h"
#include "node/catalog/origins.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/peer/branch_peers.h"
#include "node/peer/conn.h"
#include "node/shmem.h"
#include "node/shmem/join_state.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/try_catch.h"
#include "schema/history/access_record.h"
#include "schema/history/history.h"
#include "schema/notes/recreated.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "schema/run/run_command.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/* How long we wait for an answer.  A peer may have to read the rows of all tables for it. */
#define DIGEST_MS		600000	/* for the rows of all tables */

/*
 * Return the configured peers (CvgPeerSpec *) that share data with this node.  Returns NIL if we
 * must not contact them now, or need not because we are running another node's command.
 */
List *
cvg_peers_with_branches(void)
{
	CvgPeerSpec *peers;
	List	   *result = NIL;
	int			n;

	/* converge.exchange is off, or this database has its node name from a dump of another */
	if (!cvg_exchange || cvg_name_is_dumped())
		return NIL;				/* these peers must not hear from us */
	if (cvg_command_is_foreign())
		return NIL;				/* the command brings along what they have */
	if (cvg_own_branch() != NULL)
		return NIL;				/* an office does not answer a branch's questions */
	n = cvg_peers_now(&peers);
	for (int i = 0; i < n; i++)
	{
		if (strcmp(peers[i].name, cvg_node_name) != 0 && cvg_shares_data_with(peers[i].name))
			result = lappend(result, &peers[i]);
	}
	return result;
}

List *
cvg_peers_to_ask(void)
{
	List	   *offices = NIL;

	foreach_ptr(CvgPeerSpec, peer, cvg_peers_with_branches())
	{
		if (!cvg_node_is_branch(peer->name))
			offices = lappend(offices, peer);
	}
	return offices;
}

/*
 * Return the number that a table has, or will get when it is replicated.  A peer that is behind may
 * still have a dropped table of the same name, under a lower number.
 */
static int
table_number(Oid relid)
{
	CvgPastName *names;

	if (cvg_history_names(relid, &names) > 0)
		return cvg_history_table_number(relid);

	/* a replicated DROP "retires" a number, so that no later table of that name gets it */
	return Max(cvg_history_table_number(relid), cvg_first_unretired_number(relid));
}

/*
 * Encode a request for converge.holds() about these tables (OIDs).  "what" is one of CVG_ASK_*; the
 * timestamp is sent only with CVG_ASK_ROWS_NOW.
 */
CvgSlice
cvg_table_question(uint8 what, CvgStamp stamp, List *relids)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_put_u8(&buf, what);
	if (what == CVG_ASK_ROWS_NOW)
		cvg_put_varint(&buf, (uint64) stamp);
	foreach_oid(relid, relids)
	{
		cvg_put_slice(&buf, cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid))));
		cvg_put_slice(&buf,
					  cvg_numbered_name(cvg_slice_cstring(get_rel_name(relid)),
										table_number(relid)));
	}
	return cvg_buf_slice(&buf);
}

/*
 * Call an SQL function on a peer, and return its answer.  The answer is empty if the peer lacks the
 * function, or if the call fails; in the latter case *error is set.
 */
CvgSlice
cvg_replicate_ask(const CvgPeerSpec *peer, const char *function, CvgSlice request,
				  ErrorData **error)
{
	CvgSlice	answer = cvg_ask_peer(peer->name, peer->conninfo, "pg_converge replicate()",
									  function, request, DIGEST_MS, error);

	cvg_rethrow_if_canceled(*error);
	return answer;
}

/*
 * Return the peers' converge_internal.own_facts, as a JSON array, each with the name under
 * "peer".  For a peer that cannot be asked, a NOTICE says what stays unknown; "unknown" completes
 * that message.
 */
char *
cvg_ask_about_peers(const char *unknown)
{
	StringInfoData list;
	CvgBuf		request = cvg_new_buf();
	CvgFacts	facts;
	CvgError	err;
	ErrorData  *error;

	initStringInfo(&list);
	cvg_facts_request_encode(cvg_slice(NULL, 0), &request);
	foreach_ptr(CvgPeerSpec, peer, cvg_peers_to_ask())
	{
		CvgSlice	answer = cvg_replicate_ask(peer, "converge.facts", cvg_buf_slice(&request),
											   &error);

		if (error != NULL)
			ereport(NOTICE,
					(errmsg("could not ask peer \"%s\" %s", peer->name, unknown),
					 errdetail_internal("%s", error->message)));
		else if (answer.len > 0 && cvg_facts_decode(answer, &facts, &err) == CVG_OK)
			appendStringInfo(&list, "%s%s", list.len > 0 ? "," : "",
							 cvg_trusted_text("SELECT $1::jsonb || jsonb_build_object('peer', $2)",
											  "ss", cvg_slice_string(facts.about), peer->name));
	}
	return psprintf("[%s]", list.data);
}

/* ----------------------------------------------------------------
 *		Peers that do not answer
 *
 * The key and the history of a table are taken from the peers that replicate it already.  Without
 * them this node could choose another key, or apply old entries to the wrong table or column, and
 * neither is corrected later.  So the call fails if a peer that does not answer is needed.  Any
 * other one only gets a NOTICE: it may be down for long, or be the next to be set up.
 * ----------------------------------------------------------------
 */

/* One question that is put to all peers, and which of them have answered. */
typedef struct Survey
{
	const char *subject;		/* for messages */
	List	   *relids;			/* the tables that it is about */
	List	   *answered;		/* names of peers */
	List	   *silent;			/* names of the others, */
	List	   *errors;			/* and an ErrorData for each; NULL if it was not tried */
} Survey;

/* Has the last attempt to connect to a peer failed? */
static bool
last_connection_failed(const char *peer)
{
	CvgPeerSlot slot = cvg_peer_get(cvg_db(), peer);

	/* "greeted": the peer answered the handshake */
	return slot.failures > 0 && !slot.greeted;
}

/*
 * Return a table of the survey for which we need the answer of this peer, or InvalidOid.  That is a
 * table which the peer has reported to replicate, and no peer that has answered has.
 *
 * A table does not count if this node has had one of the same name: the peer's may still be that.
 */
static Oid
table_needing_peer(const Survey *survey, const char *peer)
{
	foreach_oid(relid, survey->relids)
	{
		CvgSlice	schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid)));
		CvgSlice	table = cvg_slice_cstring(get_rel_name(relid));
		CvgPastTable past;
		bool		needed = cvg_peer_facts_have_table(peer, relid) &&
			!cvg_history_table(schema, table, &past) && !cvg_gone_was_here(schema, table);

		foreach_ptr(char, other, needed ? survey->answered : NIL)
			needed &= !cvg_peer_facts_have_table(other, relid);
		if (needed)
			return relid;
	}
	return InvalidOid;
}

/*
 * Put the question to a peer, and return its answer, which is empty if there is none.  A peer that
 * was unreachable just now is tried only if it is needed, since that can take long.
 */
static CvgSlice
survey_peer(Survey *survey, const CvgPeerSpec *peer, CvgSlice request)
{
	bool		tried = !last_connection_failed(peer->name) ||
		OidIsValid(table_needing_peer(survey, peer->name));
	ErrorData  *error = NULL;
	CvgSlice	answer = tried ? cvg_replicate_ask(peer, "converge.holds", request, &error) :
		cvg_slice(NULL, 0);

	if (tried && error == NULL)
		survey->answered = lappend(survey->answered, peer->name);
	else
	{
		survey->silent = lappend(survey->silent, peer->name);
		survey->errors = lappend(survey->errors, error);
	}
	return answer;
}

/* Has a peer that we are connected to refused the question?  Its last report may be outdated. */
static bool
has_refused(const char *peer, const ErrorData *error)
{
	return error != NULL && cvg_peer_get(cvg_db(), peer).greeted &&
		ERRCODE_TO_CATEGORY(error->sqlerrcode) != ERRCODE_CONNECTION_EXCEPTION;
}

/* Report each peer that has not answered: with an ERROR if it is needed, or else with a NOTICE. */
static void
report_silent_peers(const Survey *survey)
{
	for (int i = 0; i < list_length(survey->silent); i++)
	{
		const char *peer = list_nth(survey->silent, i);
		const ErrorData *error = list_nth(survey->errors, i);
		const char *cause = error != NULL ? error->message : "the peer is unreachable";
		Oid			relid = table_needing_peer(survey, peer);

		if (OidIsValid(relid) || has_refused(peer, error))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("could not ask peer \"%s\" about %s", peer, survey->subject),
					 OidIsValid(relid) ?
					 errdetail("It already replicates table \"%s\". The error was: %s.",
							   get_rel_name(relid), cause) :
					 errdetail("The error was: %s.", cause),
					 errhint("Try again when the peer answers. If it is permanently lost, call "
							 "converge.forget_peer() for it.")));
		ereport(NOTICE,
				(errmsg("could not ask peer \"%s\" about %s", peer, survey->subject),
				 errdetail("The error was: %s.", cause)));
	}
}

/* ----------------------------------------------------------------
 *		The key of a table without a primary key
 *
 * A unique index on NOT NULL columns identifies rows just as well, but all nodes must choose the
 * same one, and a table that was replicated without a key stays that way.  So we ask the peers.
 * They answer with one of these bytes, followed by the names of the key's columns.
 * ----------------------------------------------------------------
 */

enum
{
	NOT_REPLICATED,
	NO_KEY,
	NO_KEY_NO_ROWS,
	HAS_KEY
};

/*
 * Ask the peers which key they use for a table.  The result is all zero, and nobody is asked, if
 * the table has a primary key or is already replicated here.  ERROR if we would have to choose a
 * unique index without a peer that already replicates the table.
 */
CvgPeerKey
cvg_ask_key(Oid relid)
{
	Relation	rel = try_relation_open(relid, AccessShareLock);
	CvgPeerKey	key = {0};
	CvgSlice	request = {NULL, 0};
	Survey		survey = {.relids = list_make1_oid(relid)};
	bool		has_choice;

	if (rel == NULL)
		return key;
	if (rel->rd_rel->relkind != RELKIND_VIEW && !OidIsValid(cvg_primary_key(rel)) &&
		!cvg_registration_find(relid, NULL))
		request = cvg_table_question(CVG_ASK_KEY, 0, list_make1_oid(relid));
	has_choice = request.len > 0 && OidIsValid(cvg_unique_key(rel, NULL));
	relation_close(rel, AccessShareLock);
	if (request.len == 0)
		return key;
	survey.subject = psprintf("the key of table \"%s\"", get_rel_name(relid));
	foreach_ptr(CvgPeerSpec, peer, cvg_peers_to_ask())
	{
		CvgReader	r = cvg_reader(survey_peer(&survey, peer, request));
		uint8		kind;
		CvgSlice	columns;

		if (cvg_get_u8(&r) != CVG_ASK_KEY)
			continue;
		kind = cvg_get_u8(&r);
		columns = cvg_get_slice(&r, r.len);
		if (cvg_reader_finish(&r, NULL) != CVG_OK || kind == NOT_REPLICATED)
			continue;
		if (kind == HAS_KEY)
			key.columns = cvg_slice_string(columns);
		else
			key.keyless = peer->name;
		key.has_rows |= kind == NO_KEY;
	}
	if (has_choice && key.columns == NULL && key.keyless == NULL)
		report_silent_peers(&survey);
	return key;
}

/* Append this node's answer to cvg_ask_key().  relid is InvalidOid if the table is missing. */
void
cvg_put_key_answer(Oid relid, bool has_rows, CvgBuf *out)
{
	CvgRegistration reg;
	const char *columns = "";

	if (!OidIsValid(relid) || !cvg_registration_find(relid, &reg))
		cvg_put_u8(out, NOT_REPLICATED);
	else if (cvg_is_birth_index(reg.key_index))
		cvg_put_u8(out, has_rows ? NO_KEY : NO_KEY_NO_ROWS);
	else
	{
		cvg_put_u8(out, HAS_KEY);
		columns = cvg_key_names(reg.key_index);
	}
	cvg_put_slice(out, cvg_slice_cstring(columns));
}

/*
 * Choose the unique index to use as the key of a table without a primary key, given the peers'
 * answers.  Returns InvalidOid if the table is to be replicated without a key; a NOTICE explains
 * that if another node is the reason.
 */
Oid
cvg_other_key(Relation rel, const CvgPeerKey *peers)
{
	Oid			index = cvg_unique_key(rel, peers->columns);

	/* a table from a dump has our birth index if it was replicated without a key */
	if (!OidIsValid(index) || OidIsValid(cvg_birth_index(RelationGetRelid(rel))))
		return InvalidOid;
	if (peers->keyless == NULL)
		return index;
	ereport(
		NOTICE,
		(errmsg("table \"%s\" is replicated without a key", RelationGetRelationName(rel)),
		 errdetail("Node \"%s\" already replicates it without a key.", peers->keyless),
		 errhint("To use its unique index as the key, call converge.replicate(%s, "
				 "key => %s) on all nodes, after converge.unreplicate() where the table is already "
				 "replicated.",
				 quote_literal_cstr(cvg_qualified_name(RelationGetRelid(rel))),
				 quote_literal_cstr(get_rel_name(index)))));
	return InvalidOid;
}

/* ----------------------------------------------------------------
 *		A table's past on other nodes
 *
 * A node that does not join, but reads the change logs from their start, gets entries for
 * definitions that its table never had: a column had another name then, or was dropped and its name
 * reused.  So it asks the peers for their history of the table (schema/history/history.c).  If no
 * peer answers, a new node cannot tell whether it is the first, and says so.
 *
 * The answer has two parts for each table.  The first is the history, which is empty if the table
 * is missing or has never changed.  The second is unused.
 * ----------------------------------------------------------------
 */

/* The peers' answers about the history of some tables. */
struct CvgPasts
{
	List	   *relids;			/* the tables that were asked about */
	int			n;				/* peers that have answered */
	CvgSlice  **histories;		/* by table, then by peer */
};

/* Append this node's answer to cvg_past_ask() for one table; relid may be InvalidOid. */
void
cvg_past_put_answer(Oid relid, CvgBuf *out)
{
	int			n = 0;
	CvgPastColumn *past = OidIsValid(relid) ? cvg_history_columns(relid, &n) : NULL;
	CvgPastName *names;
	bool		changed = OidIsValid(relid) &&
		(cvg_history_names(relid, &names) > 1 || cvg_history_table_number(relid) > 1 ||
		 cvg_access_record(relid).len > 0);

	for (int i = 1; i < n; i++)
		changed |= past[i].since != past[0].since;
	cvg_put_slice(out, changed ? cvg_history_encode(relid) : cvg_slice(NULL, 0));
	cvg_put_slice(out, cvg_slice(NULL, 0));
}

/*
 * Has this node applied any change of another node?  Then it is not new to the group, and has seen
 * the tables' history itself.
 */
static bool
has_applied_entries(void)
{
	CvgProgressRow *rows;
	int			n = cvg_progress_read(GetActiveSnapshot(), &rows);

	for (int i = 0; i < n; i++)
	{
		if (rows[i].reached.seq > 0)
			return true;
	}
	return false;
}

/*
 * Ask the peers for the history of those tables (OIDs) that were never replicated here.  The result
 * is for cvg_past_take().  ERROR if a peer that is needed does not answer.
 */
CvgPasts *
cvg_past_ask(List *relids)
{
	CvgPasts   *pasts = palloc0_object(CvgPasts);
	List	   *peers = cvg_peers_to_ask();
	Survey		survey = {"earlier names of tables and columns"};
	CvgSlice	request;
	int			npast;

	if (peers == NIL || cvg_join_state(cvg_db()) != CVG_JOIN_NONE)
		return pasts;			/* a joining node gets the history with the rows */
	pasts->histories = palloc(sizeof(CvgSlice *) * list_length(relids));
	foreach_oid(relid, relids)
	{
		(void) cvg_history_columns(relid, &npast);
		if (npast > 0 || get_rel_name(relid) == NULL)
			continue;
		pasts->histories[list_length(pasts->relids)] =
			palloc0(sizeof(CvgSlice) * list_length(peers));
		pasts->relids = lappend_oid(pasts->relids, relid);
	}
	if (pasts->relids == NIL)
		return pasts;
	survey.relids = pasts->relids;
	request = cvg_table_question(CVG_ASK_PAST, 0, pasts->relids);
	foreach_ptr(CvgPeerSpec, peer, peers)
	{
		CvgReader	r = cvg_reader(survey_peer(&survey, peer, request));

		if (cvg_get_u8(&r) != CVG_ASK_PAST)
			continue;
		for (int i = 0; i < list_length(pasts->relids); i++)
		{
			pasts->histories[i][pasts->n] = cvg_get_slice(&r, r.len);
			(void) cvg_get_slice(&r, r.len);
		}
		if (cvg_reader_finish(&r, NULL) == CVG_OK)
			pasts->n++;
	}
	report_silent_peers(&survey);
	if (pasts->n == 0 && !has_applied_entries())
		ereport(NOTICE,
				(errmsg("could not ask any peer about earlier names of tables and columns"),
				 errdetail("If the group has reused a name, this node can apply old changes to the "
						   "wrong table or column."),
				 errhint("To add a node to an existing group, load a member's schema with pg_dump "
						 "into an empty database, and call converge.join().")));
	return pasts;
}

/* Adopt what the peers have said about a table, once it is replicated.  pasts may be NULL. */
void
cvg_past_take(const CvgPasts *pasts, Oid relid)
{
	for (int i = 0; pasts != NULL && i < list_length(pasts->relids); i++)
	{
		if (list_nth_oid(pasts->relids, i) == relid &&
			!cvg_history_adopt_longest(relid, pasts->histories[i], pasts->n))
			ereport(ERROR,
					(errcode(ERRCODE_PROTOCOL_VIOLATION),
					 errmsg("peer sent an invalid history of table \"%s\"",
							get_rel_name(relid))));
	}
}

/* ----------------------------------------------------------------
 *		A migration that another node has run (schema/ddl/local_migrations.c)
 *
 * The question has the schema and name of a tool's table, and then digests.  The answer has one of
 * the bytes below for each.  It needs no lock on another table of the user.
 *
 * A node locks its digests before it asks, and until it has committed.  So of two that commit at
 * once, at least one learns of the other.  The node with the later name gives up, and the other
 * waits for the outcome.
 * ----------------------------------------------------------------
 */

#define DIGEST_LEN		16
#define DOWN_PEER_MS	500		/* to connect to a peer that was unreachable just now */
#define ASK_AGAIN_MS	50

enum
{
	NOT_RUN,
	IS_COMMITTING,
	HAS_RUN
};

/* Append this node's answer to cvg_check_first_run(). */
void
cvg_put_runs_answer(CvgReader *question, CvgBuf *out)
{
	char	   *schema = cvg_slice_string(cvg_get_slice(question, NAMEDATALEN - 1));
	char	   *name = cvg_slice_string(cvg_get_slice(question, NAMEDATALEN - 1));
	Oid			tool = cvg_relation_named(schema, name);

	while (cvg_reader_ok(question) && !cvg_reader_at_end(question))
	{
		char	   *digest = cvg_slice_string(cvg_get_slice(question, DIGEST_LEN));
		bool		is_free = cvg_lock(CVG_LOCK_RUN, string_hash(digest, DIGEST_LEN + 1), false);

		cvg_put_u8(out, cvg_run_stands(digest, tool) ? HAS_RUN : is_free ? NOT_RUN : IS_COMMITTING);
	}
}

/* Put that question to a peer, and return the highest byte of its answer.  *relid is its table. */
static uint8
ask_about_runs(const CvgPeerSpec *peer, CvgSlice request, List *relids, Oid *relid)
{
	ErrorData  *error;
	int			connect_ms = last_connection_failed(peer->name) ? DOWN_PEER_MS : INT_MAX;
	CvgReader	r = cvg_reader(cvg_ask_peer_within(peer->name, peer->conninfo,
												   "pg_converge migration", "converge.holds",
												   request, connect_ms, CVG_ANSWER_MS, &error));
	uint8		highest = NOT_RUN;

	cvg_rethrow_if_canceled(error);
	if (error != NULL)
		ereport(NOTICE,
				(errmsg("could not ask peer \"%s\" whether it has run this migration", peer->name),
				 errdetail_internal("%s", error->message)));
	foreach_oid(written, cvg_get_u8(&r) == CVG_ASK_RUNS ? relids : NIL)
	{
		uint8		run = cvg_get_u8(&r);

		if (run > highest)
			*relid = written;
		highest = Max(highest, run);
	}
	return highest;
}

void
cvg_check_first_run(Oid tool, List *digests, List *relids)
{
	CvgBuf		request = cvg_new_buf();

	cvg_put_u8(&request, CVG_ASK_RUNS);
	cvg_put_slice(&request, cvg_slice_cstring(get_namespace_name(get_rel_namespace(tool))));
	cvg_put_slice(&request, cvg_slice_cstring(get_rel_name(tool)));
	foreach_ptr(char, digest, digests)
	{
		cvg_lock_shared(CVG_LOCK_RUN, string_hash(digest, DIGEST_LEN + 1));
		cvg_put_slice(&request, cvg_slice_cstring(digest));
	}
	foreach_ptr(CvgPeerSpec, peer, cvg_peers_to_ask())
	{
		TimestampTz began = GetCurrentTimestamp();
		Oid			relid = InvalidOid;
		uint8		run;

		while ((run = ask_about_runs(peer, cvg_buf_slice(&request), relids, &relid)) ==
			   IS_COMMITTING && strcmp(cvg_node_name, peer->name) < 0 &&
			   !cvg_has_passed(began, GetCurrentTimestamp(), CVG_ANSWER_MS))
			(void) cvg_wait_latch(ASK_AGAIN_MS, CVG_WAIT_MIGRATION);
		if (run == IS_COMMITTING)
			ereport(ERROR,
					(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
					 errmsg("cannot commit a migration while node \"%s\" is committing it too",
							peer->name),
					 errdetail("The rows of table \"%s\" would be written twice.",
							   get_rel_name(relid)),
					 errhint("Try again when it has ended there.")));
		if (run == HAS_RUN)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("cannot commit a migration that has written rows of table \"%s\" on "
							"node \"%s\" already", get_rel_name(relid), peer->name),
					 errdetail("The rows are replicated, and would be written twice."),
					 errhint("Run only its DDL here, and mark it as done. If that drops a "
							 "partition with those rows, call converge.repair() afterwards. If a "
							 "second run does no harm, set converge.ddl_consistency to \"one\".")));
	}
}
