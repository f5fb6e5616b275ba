/*-------------------------------------------------------------------------
 *
 * peer_objects.c
 *	  Asking the peers whether a DDL command could run there, before it is sent.
 *
 * A command that fails on a peer stops replication as soon as a row depends on it.  So the issuing
 * node calls converge.has_objects() on its peers, which reports the peer's converge.accept_ddl,
 * whether the issuing role exists there, and which of a list of objects do.
 *
 *   request: u8 version | slice role | for each object: slice type | slice names | slice arguments
 *   answer:  u8 accept_ddl | u8 RoleStatus | for each object: u8 ObjectStatus
 *
 * Objects are named as for pg_get_object_address().  Instead of an object type, a request may have
 * one of the strings in abilities[], to ask whether the role may do something.  A name follows, and
 * the id of the latest replicated command that may have granted the privilege.  A peer that has yet
 * to run that command answers STATUS_UNKNOWN.  With SERVER_NEED, the name is something that the
 * command needs of PostgreSQL (older_servers.c).  With TRUNCATION, it is a list of tables, and
 * their layout and the issuer's progress follow; the answer then ends with details
 * (schema/notes/truncations.c).
 *
 * The answers are only advice.  A peer that is down or slow gives none, and DDL must not depend on
 * its being up.  A peer that is known to be unreachable is not asked at all.  For a short time, a
 * session remembers that a peer has accepted its role or has not answered, and which objects all
 * peers have, so that a long migration does not connect for each command.  A refusal is never
 * remembered.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/varlena.h"
#include "node/catalog/commands.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/callers.h"
#include "node/peer/conn.h"
#include "node/shmem.h"
#include "node/shmem/absence.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/turn_state.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/notes/truncations.h"
#include "schema/replicate/replicate.h"
#include "schema/run/background.h"
#include "schema/run/rights.h"
#include "schema/send/older_servers.h"
#include "schema/send/peer_objects.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "types/types.h"
#include "utils/fmgroids.h"
#include "utils/timestamp.h"

#define REQUEST_VERSION		1
#define ADVICE_MS			5000
#define REMEMBER_MS			30000
#define SERVER_NEED			"need of the server"
#define TRUNCATION			"truncation"

/* What the issuing role is on the answering node.  The values are sent. */
typedef enum RoleStatus
{
	ROLE_MISSING,
	ROLE_ORDINARY,
	ROLE_SUPERUSER,
	ROLE_ACCEPTED_SUPERUSER		/* with converge.accept_superuser_ddl */
} RoleStatus;

/* The answer about one object or ability.  The values are sent. */
typedef enum ObjectStatus
{
	STATUS_MISSING,
	STATUS_FOUND,
	STATUS_UNKNOWN
} ObjectStatus;

/*
 * For each CvgAbility, its name in a request, and a query that says whether role $1 has it for the
 * object named $2.  A null or no row means that we cannot tell.
 */
static const struct
{
	const char *type;
	const char *query;
}			abilities[] =
{
	[CVG_CAN_CREATE_IN_SCHEMA] = {"ability to create in schema",
		"SELECT has_schema_privilege($1, oid, 'CREATE') FROM pg_namespace WHERE nspname = $2"},
	[CVG_CAN_CREATE_EXTENSION] = {"ability to create extension",
		"SELECT EXISTS (SELECT FROM pg_available_extensions e"
		"   JOIN pg_available_extension_versions v USING (name), pg_roles r"
		" WHERE name = $2 AND r.oid = $1 AND (v.installed OR v.version = e.default_version"
		"   AND (r.rolsuper OR v.trusted OR NOT v.superuser)"
		"   AND has_database_privilege($1, current_database(), 'CREATE')))"},
	[CVG_CAN_DROP_EXTENSION] = {"ability to drop extension",
		"SELECT pg_has_role($1, extowner, 'USAGE') FROM pg_extension WHERE extname = $2"},
	[CVG_CAN_ACT_AS_ROLE] = {"ability to act as role",
		"SELECT pg_has_role($1, oid, 'MEMBER') FROM pg_roles WHERE rolname = $2"},
	/* this one returns the table, and find_ability() looks into it */
	[CVG_CAN_FIND_EMPTY] = {"ability to find empty",
		"SELECT oid FROM pg_class WHERE oid = to_regclass($2) AND relkind IN ('r', 'p')"},
	[CVG_CAN_FIND_UNSUBSCRIBED] = {"ability to find unsubscribed",
		"SELECT NOT EXISTS (SELECT FROM converge.subscribed_tables "
		"WHERE \"table\" = to_regclass($2) UNION ALL SELECT FROM pg_subscription_rel"
		" WHERE coalesce(pg_partition_root(srrelid)::oid, srrelid) = to_regclass($2))"},
	[CVG_CAN_FIND_UNCAPTURED] = {"ability to find uncaptured",
		"SELECT NOT EXISTS (SELECT FROM converge.subscribed_tables"
		" WHERE \"table\" = to_regclass($2) AND captured)"},
	/* the name is that of a router, or of one of its columns */
	[CVG_CAN_DROP_FROM_ROUTER] = {"ability to drop from router",
		"SELECT NOT EXISTS (SELECT FROM pg_depend d JOIN pg_partitioned_table"
		"   ON d.refclassid = 'pg_class'::regclass AND d.refobjid = partrelid"
		" WHERE d.deptype = 'n' AND $2 IN (partrelid::regclass::text,"
		"   (pg_identify_object(d.refclassid, d.refobjid, d.refobjsubid)).identity))"},
	/* these two return the parent of a leaving partition, or 0 */
	[CVG_CAN_FIND_PARTITIONS] = {"ability to find partitions",
		"SELECT coalesce(max(inhparent), 0) FROM pg_inherits"
		" WHERE inhparent = to_regclass($2) AND inhdetachpending"},
	[CVG_CAN_FIND_ATTACHED] = {"ability to find attached",
		"SELECT coalesce(max(inhparent), 0) FROM pg_inherits"
		" WHERE inhrelid = to_regclass($2) AND inhdetachpending"}
};

/* ----------------------------------------------------------------
 *		Answering
 * ----------------------------------------------------------------
 */

/*
 * ERROR unless an object exists; run in a subtransaction that is always rolled back.  arg points to
 * its type, names and arguments, as three strings.  A CvgAttemptFn.
 */
static void
look_up_object(void *arg)
{
	char	  **name = arg;

	(void) cvg_trusted_sql("SELECT pg_get_object_address($1, $2::text[], $3::text[])", "sss",
						   name[0], name[1], name[2]);
}

/* Is a table without a key not replicated, and has rows that have no state from a dump? */
static bool
has_unreplicated_rows(Oid relid)
{
	return !cvg_registration_find(relid, NULL) &&
		cvg_has_rows(relid, cvg_has_state_column(relid) ? CVG_STATE_COLUMN " IS NULL" : "true");
}

/* Has a table a leaving partition, and no command of another node that is about to detach it? */
static bool
has_own_detach(Oid parent)
{
	/* in this order, since that command may end at any time */
	return OidIsValid(parent) && cvg_pending_detach(parent) == NULL &&
		OidIsValid(cvg_leaving_partition(parent));
}

/*
 * Answer whether a role has an ability for the named object.  granted_by is the id of a command
 * that we must have seen to know that, or "".
 */
static ObjectStatus
find_ability(CvgAbility ability, Oid role, const char *name, const char *granted_by)
{
	const char *can;

	Assert(ability != CVG_CAN_FIND);
	if (!OidIsValid(role) || (granted_by[0] != '\0' && !cvg_command_was_seen(granted_by)))
		return STATUS_UNKNOWN;
	can = cvg_trusted_text(abilities[ability].query, "os", role, name);
	if (can == NULL)
		return STATUS_UNKNOWN;
	if (ability == CVG_CAN_FIND_EMPTY)
		return has_unreplicated_rows(atooid(can)) ? STATUS_MISSING : STATUS_FOUND;
	if (ability == CVG_CAN_FIND_PARTITIONS || ability == CVG_CAN_FIND_ATTACHED)
		return has_own_detach(atooid(can)) ? STATUS_MISSING : STATUS_FOUND;
	return can[0] == 't' ? STATUS_FOUND : STATUS_MISSING;
}

/*
 * Read one object or ability from a request, and return the answer to it.  What is to follow all
 * answers is appended to "details".  Keeps no lock.
 */
static ObjectStatus
find_object(CvgReader *request, Oid role, CvgBuf *details)
{
	char	   *name[3];
	CvgSlice	progress = {};
	ErrorData  *error;

	for (int i = 0; i < lengthof(name); i++)
		name[i] = cvg_slice_string(cvg_get_slice(request, request->len));
	if (strcmp(name[0], TRUNCATION) == 0)
		progress = cvg_get_clock(request);
	if (!cvg_reader_ok(request))
		return STATUS_UNKNOWN;
	if (strcmp(name[0], SERVER_NEED) == 0)
		return cvg_server_meets(name[1]) ? STATUS_FOUND : STATUS_MISSING;
	if (strcmp(name[0], TRUNCATION) == 0)
		return cvg_put_truncation_answer(name[1], name[2], progress, details) ?
			STATUS_FOUND : STATUS_MISSING;
	for (int i = CVG_CAN_FIND + 1; i < lengthof(abilities); i++)
	{
		if (strcmp(name[0], abilities[i].type) == 0)
			return find_ability(i, role, name[1], name[2]);
	}
	error = cvg_attempt_undone(look_up_object, name);
	cvg_rethrow_if_canceled(error);
	if (error == NULL)
		return STATUS_FOUND;
	switch (error->sqlerrcode)
	{
		case ERRCODE_UNDEFINED_FUNCTION:
		case ERRCODE_UNDEFINED_OBJECT:
		case ERRCODE_UNDEFINED_SCHEMA:
		case ERRCODE_UNDEFINED_TABLE:
		case ERRCODE_WRONG_OBJECT_TYPE:
			return STATUS_MISSING;
		default:
			return STATUS_UNKNOWN;
	}
}

/* Return the status of the issuing role here.  role is InvalidOid if it does not exist. */
static RoleStatus
role_status(Oid role)
{
	if (!OidIsValid(role))
		return ROLE_MISSING;
	if (!superuser_arg(role))
		return ROLE_ORDINARY;
	return cvg_accepts_superusers() ? ROLE_ACCEPTED_SUPERUSER : ROLE_SUPERUSER;
}

/*
 * converge.has_objects(request): answer a peer's request, in the format described above.
 *
 * A database that is not a node returns no bytes, which counts as no answer.  It may be about to
 * join in place of a lost node, and has yet to get the settings and the schema that we would
 * report.
 */
CVG_FUNCTION(has_objects)
{
	CvgReader	request = cvg_reader(PG_GETARG_CVG_SLICE(0));
	CvgBuf		out;
	CvgBuf		details = cvg_new_buf();
	Oid			role;
	int			nest;

	cvg_check_peer("has_objects");
	if (!cvg_has_own_name())
		PG_RETURN_DATUM(cvg_varlena_copy(cvg_slice(NULL, 0)));
	nest = cvg_limit_lock_waits();
	cvg_reader_fail_if(&request, cvg_get_u8(&request) != REQUEST_VERSION, CVG_E_VERSION);
	role = get_role_oid(cvg_slice_string(cvg_get_slice(&request, NAMEDATALEN - 1)), true);
	cvg_varlena_begin(&out);
	cvg_put_u8(&out, cvg_accept_ddl);
	cvg_put_u8(&out, role_status(role));
	while (cvg_reader_has_more(&request))
		cvg_put_u8(&out, find_object(&request, role, &details));
	cvg_put_bytes(&out, details.data, details.len);
	cvg_check_request(cvg_reader_finish(&request, NULL), "list of objects");
	AtEOXact_GUC(true, nest);
	PG_RETURN_DATUM(cvg_varlena_finish(&out));
}

/* ----------------------------------------------------------------
 *		Asking
 * ----------------------------------------------------------------
 */

/* What a peer last told this session. */
typedef struct PeerAnswer
{
	char		name[CVG_NAME_LEN];
	TimestampTz asked_at;
	Oid			asked_for;		/* the role that we asked about */
	bool		answered;		/* if false, the next two fields are meaningless */
	uint8		accept;			/* its converge.accept_ddl */
	uint8		role;			/* a RoleStatus */
	TimestampTz up_to_date_at;	/* when it did not say that its server is older than ours */
} PeerAnswer;

/* The last answer of each peer, by its position in cvg_peers_with_branches(). */
static PeerAnswer answers[CVG_MAX_PEERS];

/*
 * Keys (char *, from cache_key()) of the objects that all peers have confirmed since
 * confirmed_since; in TopMemoryContext.
 */
static List *confirmed = NIL;
static TimestampTz confirmed_since = 0;

/* Is a remembered answer from this peer, and recent enough to be used? */
static bool
is_recent(const PeerAnswer *answer, const CvgPeerSpec *peer)
{
	return strcmp(answer->name, peer->name) == 0 &&
		!cvg_has_passed(answer->asked_at, GetCurrentTimestamp(), REMEMBER_MS);
}

/* Encode a request about the current role and these objects (CvgSought *). */
static CvgSlice
make_request(List *sought)
{
	CvgBuf		request = cvg_new_buf();

	cvg_put_u8(&request, REQUEST_VERSION);
	cvg_put_slice(&request, cvg_slice_cstring(GetUserNameFromId(GetUserId(), false)));
	foreach_ptr(CvgSought, object, sought)
	{
		List	   *names = NIL;
		List	   *args = NIL;
		char	   *identity = getObjectIdentityParts(&object->address, &names, &args, false);

		if (object->ability != CVG_CAN_FIND)
		{
			bool		granted = object->ability == CVG_CAN_CREATE_IN_SCHEMA;

			cvg_put_slice(&request, cvg_slice_cstring(abilities[object->ability].type));
			cvg_put_slice(&request,
						  cvg_slice_cstring(list_length(names) > 1 ? identity : linitial(names)));
			cvg_put_slice(&request, cvg_slice_cstring(granted ? cvg_latest_grant() : ""));
			continue;
		}
		cvg_put_slice(&request,
					  cvg_slice_cstring(getObjectTypeDescription(&object->address, false)));
		foreach_ptr(List, strings, list_make2(names, args))
		{
			Datum		array = PointerGetDatum(strlist_to_textarray(strings));

			cvg_put_slice(&request, cvg_slice_cstring(OidOutputFunctionCall(F_ARRAY_OUT, array)));
		}
	}
	return cvg_buf_slice(&request);
}

/*
 * Send a request to a peer, unless it has recently failed to answer, and update *answer.  Returns a
 * reader at the statuses of the objects; reading from it fails if there is no answer.
 * Connecting may take as long as lock_timeout allows, and at least as long as an answer.
 */
static CvgReader
ask_peer(const CvgPeerSpec *peer, PeerAnswer *answer, CvgSlice request)
{
	ErrorData  *error = NULL;
	CvgSlice	bytes = cvg_slice(NULL, 0);
	CvgReader	reader;

	if (is_recent(answer, peer) && !answer->answered)
		return cvg_reader(bytes);
	if (!cvg_peer_is_silent(cvg_db(), peer->name))
		bytes = cvg_ask_peer_within(peer->name, peer->conninfo, "pg_converge DDL",
									"converge.has_objects", request,
									Max(ADVICE_MS, cvg_network_timeout_ms()), ADVICE_MS, &error);
	cvg_rethrow_if_canceled(error);
	reader = cvg_reader(bytes);
	strlcpy(answer->name, peer->name, sizeof(answer->name));
	answer->asked_at = GetCurrentTimestamp();
	answer->asked_for = GetUserId();
	answer->accept = cvg_get_u8(&reader);
	answer->role = cvg_get_u8(&reader);
	answer->answered = cvg_reader_ok(&reader);
	return reader;
}

/* Note a peer that cannot tell of an object.  One that may be away does not hide another. */
static void
note_unknown(CvgSought *object, const char *peer)
{
	if (object->unknown_on == NULL || !cvg_absence_is_declared(cvg_db(), peer))
		object->unknown_on = peer;
}

/* Ask all peers about these objects (CvgSought *), and store their answers in the objects. */
static void
ask_about_objects(List *sought)
{
	List	   *peers = sought != NIL ? cvg_peers_with_branches() : NIL;
	CvgSlice	request = make_request(peers != NIL ? sought : NIL);

	for (int i = 0; i < list_length(peers); i++)
	{
		const CvgPeerSpec *peer = list_nth(peers, i);
		CvgReader	reader = ask_peer(peer, &answers[i], request);

		foreach_ptr(CvgSought, object, sought)
		{
			uint8		status = cvg_get_u8(&reader);

			if (!cvg_reader_ok(&reader) || status >= STATUS_UNKNOWN)
				note_unknown(object, peer->name);
			else if (status == STATUS_FOUND)
				object->found = true;
			else
				object->missing_on = peer->name;
		}
	}
}

/* Return the key under which the question about an object is listed in "confirmed". */
static char *
cache_key(const CvgSought *object)
{
	return psprintf("%d %u %u %s", object->ability, GetUserId(), object->address.classId,
					getObjectIdentity(&object->address, false));
}

/* Have all peers said lately that they have the object? */
static bool
is_confirmed(const CvgSought *object)
{
	const char *name = cache_key(object);

	if (cvg_has_passed(confirmed_since, GetCurrentTimestamp(), REMEMBER_MS))
	{
		list_free_deep(confirmed);
		confirmed = NIL;
		confirmed_since = GetCurrentTimestamp();
	}
	foreach_ptr(char, known, confirmed)
	{
		if (strcmp(known, name) == 0)
			return true;
	}
	return false;
}

/* Remember the object if all peers have it. */
static void
confirm(const CvgSought *object)
{
	char	   *name = cache_key(object);
	MemoryContext caller = MemoryContextSwitchTo(TopMemoryContext);

	/* peers cannot tell of privileges while a migration that grants some is open */
	if (object->missing_on == NULL && ((object->found && object->unknown_on == NULL) ||
									   object->ability == CVG_CAN_CREATE_IN_SCHEMA))
		confirmed = lappend(confirmed, pstrdup(name));
	MemoryContextSwitchTo(caller);
}

/*
 * Return the name of a node of the group that we cannot ask, because it is not one of our peers;
 * NULL if there is none.  Takes CvgDb.lock.
 */
static const char *
find_indirect_member(void)
{
	List	   *peers = cvg_peers_with_branches();
	int			nmembers;
	CvgMemberSlot *members = cvg_members_get(cvg_db(), &nmembers);
	const char *name = NULL;

	for (const CvgMemberSlot *m = members; m < members + nmembers; m++)
	{
		/* only members that have data count; a witness just votes */
		bool		indirect = cvg_member_counts(m);

		foreach_ptr(CvgPeerSpec, peer, peers)
			indirect = indirect && strcmp(peer->name, m->node_name) != 0;
		if (indirect)
			name = pstrdup(m->node_name);
	}
	pfree(members);
	return name;
}

void
cvg_peers_seek(List *sought)
{
	const char *indirect = sought != NIL ? find_indirect_member() : NULL;
	List	   *unconfirmed = NIL;

	Assert(IsTransactionState());
	foreach_ptr(CvgSought, object, sought)
	{
		object->found = is_confirmed(object);
		if (!object->found)
			unconfirmed = lappend(unconfirmed, object);
	}
	ask_about_objects(unconfirmed);
	foreach_ptr(CvgSought, object, unconfirmed)
		confirm(object);
	foreach_ptr(CvgSought, object, sought)
	{
		if (object->unknown_on == NULL)
			object->unknown_on = indirect;
	}
}

CvgSought *
cvg_peers_can(CvgAbility ability, const ObjectAddress *object)
{
	CvgSought  *sought = palloc_object(CvgSought);

	*sought = (CvgSought) {*object, ability};
	cvg_peers_seek(list_make1(sought));
	return sought;
}

/*
 * Return why a peer would refuse a command of the current role, and set *hint; or return NULL.
 * This applies the rules of schema/run/rights.c to the peer's answer.
 */
static char *
objection(const PeerAnswer *answer, bool as_owner, const char **hint)
{
	const char *role = GetUserNameFromId(GetUserId(), false);

	if (!answer->answered || (as_owner && answer->accept != CVG_ACCEPT_OFF))
		return NULL;
	if (answer->accept != CVG_ACCEPT_ALL)
	{
		*hint = psprintf("Set converge.accept_ddl to \"%s\" on that node.",
						 as_owner ? "tables" : "all");
		return psprintf("On node \"%s\", converge.accept_ddl is \"%s\".", answer->name,
						answer->accept == CVG_ACCEPT_OFF ? "off" : "tables");
	}
	if (answer->role == (superuser() ? ROLE_ACCEPTED_SUPERUSER : ROLE_ORDINARY))
		return NULL;
	if (superuser() && answer->role == ROLE_SUPERUSER)
	{
		*hint = "Turn it on there, too.";
		return psprintf("On node \"%s\", converge.accept_superuser_ddl is off.", answer->name);
	}
	*hint = "The role must exist on every node, and be a superuser on all of them or on none.";
	if (answer->role == ROLE_MISSING)
		return psprintf("Role \"%s\" does not exist on node \"%s\".", role, answer->name);
	return psprintf(superuser() ? "Role \"%s\" is not a superuser on node \"%s\"." :
					"Role \"%s\" is a superuser on node \"%s\".", role, answer->name);
}

char *
cvg_peers_objection(bool as_owner, const char **hint)
{
	List	   *peers = cvg_peers_with_branches();
	char	   *found = NULL;

	for (int i = 0; i < list_length(peers) && found == NULL; i++)
	{
		const CvgPeerSpec *peer = list_nth(peers, i);
		PeerAnswer *answer = &answers[i];

		/* a refusal is always checked again, since its cause may have been fixed */
		if (!is_recent(answer, peer) || answer->asked_for != GetUserId() ||
			objection(answer, as_owner, hint) != NULL)
			(void) ask_peer(peer, answer, make_request(NIL));
		found = objection(answer, as_owner, hint);
	}
	return found;
}

bool
cvg_peers_accept_all(void)
{
	for (int i = list_length(cvg_peers_with_branches()) - 1; i >= 0; i--)
	{
		if (answers[i].answered && answers[i].accept != CVG_ACCEPT_ALL)
			return false;
	}
	return true;
}

/* Encode a request about these needs (char *) of the server. */
static CvgSlice
make_needs_request(List *needs)
{
	CvgSlice	head = make_request(NIL);
	CvgBuf		request = cvg_new_buf();

	cvg_put_bytes(&request, head.data, head.len);
	foreach_ptr(char, need, needs)
	{
		cvg_put_slice(&request, cvg_slice_cstring(SERVER_NEED));
		cvg_put_slice(&request, cvg_slice_cstring(need));
		cvg_put_slice(&request, cvg_slice(NULL, 0));
	}
	return cvg_buf_slice(&request);
}

char *
cvg_peers_too_old(const char *command)
{
	List	   *peers = cvg_server_can_be_newer() ? cvg_peers_with_branches() : NIL;
	List	   *needs = NIL;

	for (int i = 0; i < list_length(peers); i++)
	{
		const CvgPeerSpec *peer = list_nth(peers, i);
		PeerAnswer *answer = &answers[i];
		CvgReader	reader;

		if (is_recent(answer, peer) &&
			!cvg_has_passed(answer->up_to_date_at, GetCurrentTimestamp(), REMEMBER_MS))
			continue;
		needs = needs != NIL ? needs : cvg_server_needs(command);
		reader = ask_peer(peer, answer, make_needs_request(needs));
		if (cvg_get_u8(&reader) != STATUS_MISSING || !cvg_reader_ok(&reader))
		{
			answer->up_to_date_at = GetCurrentTimestamp();
			continue;
		}
		for (int k = 1; k < list_length(needs); k++)
		{
			if (cvg_get_u8(&reader) == STATUS_MISSING && cvg_reader_ok(&reader))
				return psprintf("Node \"%s\" runs an older version of PostgreSQL, which %s.",
								peer->name, cvg_describe_need(list_nth(needs, k)));
		}
	}
	return NULL;
}

CvgTruncationAnswers
cvg_peers_on_truncation(List *leaves, CvgSlice progress, int timeout_ms)
{
	CvgTruncationAnswers all = {};
	const char *indirect = find_indirect_member();
	CvgSlice	head = make_request(NIL);
	CvgBuf		request = cvg_new_buf();
	List	   *names = NIL;
	Datum		array;

	if (indirect != NULL)
		return (CvgTruncationAnswers) {psprintf("Node \"%s\" is not a direct peer.", indirect)};
	foreach_oid(leaf, leaves)
		names = lappend(names, cvg_qualified_name(leaf));
	array = PointerGetDatum(strlist_to_textarray(names));
	cvg_put_bytes(&request, head.data, head.len);
	cvg_put_slice(&request, cvg_slice_cstring(TRUNCATION));
	cvg_put_slice(&request, cvg_slice_cstring(OidOutputFunctionCall(F_ARRAY_OUT, array)));
	cvg_put_slice(&request, cvg_slice_cstring(cvg_truncation_layout(leaves)));
	cvg_put_clock(&request, progress);
	foreach_ptr(CvgPeerSpec, peer, cvg_peers_with_branches())
	{
		ErrorData  *error = NULL;
		CvgReader	answer = cvg_reader(cvg_slice(NULL, 0));
		bool		is_welcome;

		if (!cvg_peer_is_silent(cvg_db(), peer->name))
			answer = cvg_reader(cvg_ask_peer_within(peer->name, peer->conninfo, "pg_converge DDL",
													"converge.has_objects", cvg_buf_slice(&request),
													timeout_ms, timeout_ms, &error));
		cvg_rethrow_if_canceled(error);

		/* its converge.accept_ddl counts in the answer, and the role does not matter */
		(void) cvg_get_u8(&answer);
		(void) cvg_get_u8(&answer);
		is_welcome = cvg_get_u8(&answer) == STATUS_FOUND;
		if (cvg_reader_ok(&answer))
			cvg_get_truncation_answer(&answer, peer->name, is_welcome, leaves, &all);
		else
			all.objection = psprintf("Node \"%s\" does not answer.", peer->name);
		if (all.objection != NULL)
			break;
	}
	return all;
}

bool
cvg_has_other_nodes(void)
{
	int			nmembers;
	CvgMemberSlot *members = cvg_members_get(cvg_db(), &nmembers);
	bool		found = cvg_peers_with_branches() != NIL;

	for (int i = 0; i < nmembers; i++)
		found |= cvg_member_has_data(&members[i]);
	pfree(members);
	return found;
}
