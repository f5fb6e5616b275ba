/*-------------------------------------------------------------------------
 *
 * existing_rows.c
 *	  What replicate() and replicate_schema() need to know of the peers' rows, and replicate_from().
 *
 * Those calls compare the rows that a table already has with each peer that answers
 * (schema/replicate/stale_copies.c).  The functions here run around them, for what that leaves
 * open:
 *
 * - A peer that does not answer may have newer rows, which ours would double, overwrite or bring
 *   back.  So a table with rows is refused then, unless a peer that does answer replicates it.
 *   But a peer that we have never met may not exist yet, and is only worth a warning
 *   (node/catalog/unchecked_tables.h).
 * - A manually configured node may be a new database with an old name.  If a peer shows that, it
 *   has to wait before it writes (group/members/old_name.h).
 * - A partition that this node has detached by itself keeps its row states, which stand in for a
 *   comparison.  That is wrong after a write: deletes would be undone, and counters count twice.
 * - If the rows differ, the table must be emptied.  DELETE or TRUNCATE CASCADE would reach other
 *   tables through foreign keys and triggers, and those may be replicated.
 *
 * replicate_from() is the way out of all these: it says whose rows count.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "catalog/namespace.h"
#include "commands/tablecmds.h"
#include "commands/trigger.h"
#include "executor/executor.h"
#include "group/members/candidacy.h"
#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/backend/error_causes.h"
#include "node/backend/json_fields.h"
#include "node/backend/scope.h"
#include "node/catalog/members.h"
#include "node/catalog/node.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/tool_tables.h"
#include "node/catalog/unchecked_tables.h"
#include "node/catalog/versions.h"
#include "node/peer/conninfo.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/replicate/replicate.h"
#include "schema/send/send_call.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/log/xactlog.h"
#include "storage/state/detached.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/snapmgr.h"

#define FIRST_NODE_HINT \
	"This is expected on the first node. Otherwise, see converge.check() on all nodes later."

/* The SQL functions that do the work. */
extern PGDLLEXPORT Datum replicate(PG_FUNCTION_ARGS);
extern PGDLLEXPORT Datum replicate_schema(PG_FUNCTION_ARGS);

/*
 * What a peer says: the "tables" that it replicates, each with whether it lacks a key, whether our
 * role "may_ask" for their rows, and its "progress".  Any role may run this, on any release, and
 * also where there is no node.
 */
static const char peer_query[] =
"SELECT pg_catalog.json_build_object("
"  'tables', (SELECT pg_catalog.json_object_agg(a.object_names::pg_catalog.text, t.keyless)"
"    FROM converge.tables t, pg_catalog.pg_identify_object_as_address("
"      'pg_catalog.pg_class'::pg_catalog.regclass, t.\"table\", 0) a),"
"  'may_ask', pg_catalog.has_function_privilege('converge.hello(pg_catalog.bytea)', 'EXECUTE'),"
"  'progress', CASE WHEN EXISTS (SELECT FROM converge.tables)"
"    THEN (converge.node_info()).progress::pg_catalog.jsonb END)";

/* One peer, and what it has said. */
typedef struct Peer
{
	const CvgPeerSpec *spec;
	char	   *answer;			/* to peer_query; NULL if there is none */
	char	   *problem;		/* why it may have rows that we cannot ask for; or NULL */
} Peer;

/* Store the answer to peer_query in the Peer "arg". */
static void
read_answer(CvgConn *conn, void *arg)
{
	((Peer *) arg)->answer = cvg_conn_query(conn, peer_query, CVG_ANSWER_MS);
}

/* Connect to the Peer "arg", and ask it. */
static void
connect_and_ask(void *arg)
{
	const CvgPeerSpec *spec = ((Peer *) arg)->spec;

	cvg_conn_use(spec->name, spec->conninfo, "pg_converge replicate()", read_answer, arg);
}

/* Does an error of a connection prove that the peer replicates nothing yet? */
static bool
is_no_node(const ErrorData *error)
{
	return cvg_error_is(error, CVG_CAUSE_NO_EXTENSION) ||
		cvg_error_is(error, CVG_CAUSE_NO_DATABASE);
}

/* Ask a peer.  An inbound one takes no queries, so only its link tells whether it would answer. */
static Peer *
ask_peer(const CvgPeerSpec *spec)
{
	Peer	   *peer = palloc0_object(Peer);
	char		role[NAMEDATALEN];
	ErrorData  *error;

	peer->spec = spec;
	if (cvg_conninfo_inbound_role(spec->conninfo, role))
	{
		if (!cvg_peer_get(cvg_db(), spec->name).greeted)
			peer->problem = "it has not connected";
		return peer;
	}
	error = cvg_attempt(connect_and_ask, peer);
	if (error != NULL && error->sqlerrcode == ERRCODE_QUERY_CANCELED)
		ReThrowError(error);
	if (error != NULL && !is_no_node(error))
		peer->problem = error->message;
	else if (error == NULL && cvg_json_is(peer->answer, "may_ask", "false") &&
			 cvg_json_get(peer->answer, "tables") != NULL)
		peer->problem = "our role needs converge.grant_peer() there";
	return peer;
}

/*
 * Has a peer said that it replicates a table, or with "keyless" that it does so without a key, and
 * can it be asked for the rows?
 */
static bool
replicates(const Peer *peer, Oid relid, bool keyless)
{
	return peer->answer != NULL && peer->problem == NULL &&
		cvg_trusted_sql("SELECT WHERE $1::jsonb -> 'tables' -> ARRAY[$2, $3]::text"
						" IN ('true', to_jsonb($4))", "sssb", peer->answer,
						get_namespace_name(get_rel_namespace(relid)), get_rel_name(relid),
						keyless) > 0;
}

/* Has a peer had rows in a table that it replicates?  True also if it does not say. */
static bool
has_had_rows(const Peer *peer, Oid relid)
{
	CvgSlice	request = cvg_table_question(CVG_ASK_ROWS, 0, list_make1_oid(relid));
	ErrorData  *error;
	CvgReader	answer = cvg_reader(cvg_replicate_ask(peer->spec, "converge.holds", request,
													  &error));

	(void) cvg_get_u8(&answer);
	return cvg_get_slice(&answer, answer.len).len > 0 || error != NULL;
}

/* Is a peer known to exist, because it has answered now or at any time? */
static bool
exists(const Peer *peer)
{
	CvgDb	   *db = cvg_db();
	const CvgMemberSlot *member;
	bool		has_reported;

	(void) cvg_members_known_soon(db);
	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, cvg_slice_cstring(peer->spec->name));
	has_reported = member != NULL && !member->expected;
	LWLockRelease(&db->lock);
	return has_reported || peer->answer != NULL;
}

/*
 * Raise an error if a silent peer may have newer rows of a table that no other peer replicates, or
 * if a peer has rows that could not be matched with ours.  If no silent peer is known to exist,
 * only warn, and return false.
 */
static bool
check_compared(Oid relid, List *peers)
{
	const Peer *silent = NULL;
	bool		refuses;

	foreach_ptr(Peer, peer, peers)
	{
		if (replicates(peer, relid, true) && has_had_rows(peer, relid))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("table \"%s\" has no key and is not empty", get_rel_name(relid)),
					 errdetail("Without a key, incoming rows cannot be matched with existing "
							   "rows."),
					 errhint("%s", cvg_take_rows_hint(relid, peer->spec->name))));
		if (replicates(peer, relid, false))
			return true;
		if (peer->problem != NULL && (silent == NULL || !exists(silent)))
			silent = peer;
	}
	if (silent == NULL)
		return true;
	refuses = exists(silent);
	ereport(refuses ? ERROR : WARNING,
			(errcode(refuses ? ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE : ERRCODE_WARNING),
			 errmsg("could not ask peer \"%s\" whether it already has rows of table \"%s\"",
					silent->spec->name, get_rel_name(relid)),
			 errdetail("If it has, the rows on this node could double or overwrite them, and "
					   "restore deleted ones. The cause was: %s.", silent->problem),
			 refuses ?
			 errhint("Try again when the peer answers. If no other node replicates the table "
					 "yet, run %s", cvg_call_with_rows_of(relid, cvg_node_name)) :
			 errhint(FIRST_NODE_HINT)));
	return false;
}

/* Forget that rows were deleted from a local table that was detached, and return if any were. */
static bool
forget_deletes(Oid relid)
{
	bool		any = false;

	foreach_oid(member, cvg_lock_table_tree(relid, AccessExclusiveLock))
		any |= cvg_uncaptured_forget(member);
	return any;
}

/* Raise the error for a detached partition that has been written to while it was local. */
static void
refuse_written(Oid relid, List *peers)
{
	const char *source = NULL;

	foreach_ptr(Peer, peer, peers)
	{
		if (replicates(peer, relid, false))
			source = peer->spec->name;
	}
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("table \"%s\" has been written to since it was detached", get_rel_name(relid)),
			 errdetail("Those writes cannot be merged with the rows of other nodes."),
			 source != NULL ? errhint("%s", cvg_take_rows_hint(relid, source)) :
			 errhint("To keep the rows of this node, run this on each node, first here: %s",
					 cvg_call_with_rows_of(relid, cvg_node_name))));
}

/*
 * Is this manually configured node a new database with an old name?  It is if a peer has entries
 * of that name which it lacks.  If a peer is silent, a node that has never met another cannot know.
 * It gets a warning if it is to generate ids.
 */
static bool
has_old_name(List *peers)
{
	bool		any_silent = false;

	foreach_ptr(Peer, peer, peers)
	{
		any_silent |= peer->problem != NULL;
		if (peer->answer != NULL &&
			cvg_trusted_sql("SELECT FROM converge.node_info() own,"
							"   jsonb_each_text(nullif($1::jsonb -> 'progress', 'null')) p"
							" WHERE split_part(p.key, '~', 1) = own.node_name AND p.value::int8"
							"   > coalesce((own.progress::jsonb ->> p.key)::int8, 0)",
							"s", peer->answer) > 0)
			return true;
	}
	if (any_silent && cvg_own_numbers().number != 0 && !cvg_has_members())
		ereport(WARNING,
				(errcode(ERRCODE_WARNING),
				 errmsg("could not ask the peers whether an earlier database was node \"%s\"",
						cvg_node_name),
				 errdetail("If one was, new rows could replace those that have the same ids."),
				 errhint(FIRST_NODE_HINT)));
	return false;
}

/*
 * Before tables (OIDs) are replicated, ask the peers if necessary, and raise an error if their rows
 * cannot be compared.  Those that get a warning instead are added to *unchecked.  Returns whether
 * this node must not write afterwards.
 */
static bool
check_peers(List *relids, List **unchecked)
{
	bool		is_manual;
	Oid			written = InvalidOid;
	List	   *filled = NIL;
	List	   *peers = NIL;

	if (cvg_shared == NULL || !cvg_has_own_name() || MyBackendType == B_BG_WORKER ||
		cvg_peers_to_ask() == NIL)
		return false;

	/* in a group that replicates DDL, no member replicates a table without the others */
	is_manual = cvg_own_state() == CVG_NODE_UNLISTED;
	if (!is_manual && cvg_sends_commands())
		return false;
	foreach_oid(relid, relids)
	{
		char		kind = get_rel_relkind(relid);

		if ((kind != RELKIND_RELATION && kind != RELKIND_PARTITIONED_TABLE) ||
			OidIsValid(cvg_registered_root(relid)) || !cvg_class_ownercheck(relid, GetUserId()))
			continue;
		if (OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_DELETED, true)))
		{
			if (forget_deletes(relid) || cvg_has_new_rows(relid))
				written = relid;
		}
		else if (cvg_has_new_rows(relid))
			filled = lappend_oid(filled, relid);
	}

	/* a new database has no replicated table, or else waits already */
	is_manual = is_manual && cvg_trusted_sql("SELECT FROM converge.tables LIMIT 1", "") == 0;
	if (filled == NIL && !is_manual && !OidIsValid(written))
		return false;
	foreach_ptr(CvgPeerSpec, spec, cvg_peers_to_ask())
		peers = lappend(peers, ask_peer(spec));
	if (OidIsValid(written))
		refuse_written(written, peers);
	foreach_oid(relid, filled)
	{
		if (!check_compared(relid, peers))
			*unchecked = lappend_oid(*unchecked, relid);
	}
	return is_manual && has_old_name(peers);
}

/* Call one of the two SQL functions for these tables (OIDs), with the checks of this file. */
static void
call_checked(PGFunction function, FunctionCallInfo fcinfo, List *relids)
{
	List	   *unchecked = NIL;
	bool		must_wait = check_peers(relids, &unchecked);

	(void) function(fcinfo);
	foreach_oid(relid, unchecked)
		cvg_unchecked_add(relid, cvg_xactlog_stamp(cvg_db()));
	if (must_wait)
		cvg_own_past_await(true);
}

/* Return the options of a call of replicate(), for cvg_replicate_options. */
static char *
options_text(FunctionCallInfo fcinfo)
{
	static const char *const names[] = {NULL, "key", "granularity", "on_delete", "state"};
	static const char *const defaults[] = {NULL, "", "column", "lww", ""};
	char	   *result = "";

	for (int i = 1; i < PG_NARGS(); i++)
	{
		const char *value = PG_ARGISNULL(i) ? defaults[i] :
			i == 1 ? NameStr(*PG_GETARG_NAME(i)) : text_to_cstring(PG_GETARG_TEXT_PP(i));

		if (strcmp(value, defaults[i]) != 0)
			result = psprintf("%s, %s => %s", result, names[i], quote_literal_cstr(value));
	}
	return result;
}

/* converge.replicate().  A call that its hints name must give the table the same options. */
CVG_FUNCTION(replicate_checked)
{
	const char *outer = cvg_replicate_options;
	List	   *volatile tables = PG_ARGISNULL(0) ? NIL : list_make1_oid(PG_GETARG_OID(0));

	cvg_replicate_options = options_text(fcinfo);
	PG_TRY();
	{
		call_checked(replicate, fcinfo, tables);
	}
	PG_FINALLY();
	{
		cvg_replicate_options = outer;
	}
	PG_END_TRY();
	PG_RETURN_VOID();
}

/* Return the tables (OIDs) that a call of replicate_schema() may replicate. */
static List *
schema_tables(FunctionCallInfo fcinfo)
{
	Oid			schema = get_namespace_oid(NameStr(*PG_GETARG_NAME(0)), false);
	List	   *recorded = cvg_schema_note(schema).exclude;
	char	   *given = PG_ARGISNULL(1) ? NULL :
		OidOutputFunctionCall(F_ARRAY_OUT, PG_GETARG_DATUM(1));
	List	   *relids = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT oid, relname FROM pg_class c WHERE relnamespace = $1"
								 " AND relkind IN ('r', 'p') AND relpersistence = 'p'"
								 " AND NOT relispartition AND NOT EXISTS (SELECT FROM pg_depend"
								 "   WHERE objid = c.oid AND classid = c.tableoid "
								 "AND deptype = 'e') AND NOT EXISTS (SELECT "
								 "FROM unnest($2::name[]) x"
								 "   WHERE relname IN (x, lower(x))) ORDER BY 1",
								 "os", schema, given))
	{
		bool		is_left_out = cvg_is_migration_table(atooid(row[0]));

		foreach_ptr(char, name, recorded)
			is_left_out |= pg_strcasecmp(name, row[1]) == 0;
		if (!is_left_out)
			relids = lappend_oid(relids, atooid(row[0]));
	}
	return relids;
}

/* converge.replicate_schema(). */
CVG_FUNCTION(replicate_schema_checked)
{
	call_checked(replicate_schema, fcinfo,
				 PG_ARGISNULL(0) || cvg_peers_to_ask() == NIL ? NIL : schema_tables(fcinfo));
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		replicate_from()
 * ----------------------------------------------------------------
 */

/* Delete the rows of a locked table without any trigger, and return how many there were. */
static int64
delete_rows(List *tree)
{
	int64		n = 0;

	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
		TupleTableSlot *slot = table_slot_create(leaf, NULL);
		TableScanDesc scan;

		CheckTableNotInUse(leaf, "empty");
		CheckCmdReplicaIdentity(leaf, CMD_DELETE);
		scan = cvg_table_beginscan(leaf, snapshot);
		for (; table_scan_getnextslot(scan, ForwardScanDirection, slot); n++)
		{
			CHECK_FOR_INTERRUPTS();
			simple_table_tuple_delete(leaf, &slot->tts_tid, snapshot);
		}
		table_endscan(scan);
		ExecDropSingleTupleTableSlot(slot);
		UnregisterSnapshot(snapshot);
	}
	CommandCounterIncrement();
	return n;
}

/* Raise an error unless the peer of this name replicates a table. */
static void
check_source(Oid relid, const char *name)
{
	Peer	   *peer = ask_peer(&(CvgPeerSpec) {pstrdup(name), cvg_peer_conninfo(name, false)});

	if (peer->problem != NULL ||
		!(peer->answer != NULL ? replicates(peer, relid, false) :
		  cvg_peer_facts_have_table(name, relid)))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot take the rows of table \"%s\" from peer \"%s\"",
						get_rel_name(relid), name),
				 peer->problem != NULL ? errdetail("It could not be asked: %s.", peer->problem) :
				 errdetail("It does not replicate the table.")));
}

/* Empty a table that is not replicated yet, whose rows are to come from the peer of this name. */
static void
give_up_rows(Oid relid, const char *name)
{
	int64		n;

	cvg_check_owner_of_all_rows(relid);
	table_close(cvg_open_own_table(relid, AccessExclusiveLock), NoLock);
	if (OidIsValid(cvg_registered_root(relid)))
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_OBJECT),
				 errmsg("table \"%s\" is already replicated", get_rel_name(relid)),
				 errhint("Use converge.compare() and converge.repair().")));

	/* a table from a dump has our triggers, and the states of the rows that go */
	if (OidIsValid(get_trigger_oid(relid, CVG_TRIGGER_STAMP, true)))
		cvg_unreplicate(relid, false);
	(void) forget_deletes(relid);
	n = delete_rows(cvg_table_tree(relid, AccessExclusiveLock));
	ereport(NOTICE,
			(errmsg_plural("removed %lld row of table \"%s\" on this node only",
						   "removed %lld rows of table \"%s\" on this node only", n, (long long) n,
						   get_rel_name(relid)),
			 errhint("The rows of peer \"%s\" arrive after the commit. "
					 "converge.wait_for_sync() waits for them.", name)));
}

/* converge.replicate_from(): replicate a table with the rows of this node, or those of a peer. */
CVG_FUNCTION(replicate_from)
{
	LOCAL_FCINFO(inner, 5);
	Oid			relid;
	char	   *node;

	cvg_check_argument(fcinfo, 0, "table");
	cvg_check_argument(fcinfo, 1, "node");
	relid = PG_GETARG_OID(0);
	node = cvg_trimmed(text_to_cstring(PG_GETARG_TEXT_PP(1)));
	PreventCommandIfReadOnly("converge.replicate_from()");
	cvg_check_owner(relid);
	InitFunctionCallInfoData(*inner, fcinfo->flinfo, 5, InvalidOid, NULL, NULL);
	for (int i = 0; i < 5; i++)
		inner->args[i] = fcinfo->args[i == 0 ? 0 : i + 1];
	if (strcmp(node, cvg_db()->node_name) != 0)
	{
		/* form_group() sends this call with the rows, and two nodes may do so at once */
		if (!cvg_command_is_foreign())
			check_source(relid, node);
		else if (cvg_registration_find(relid, NULL))
			PG_RETURN_VOID();
		give_up_rows(relid, node);
		return replicate_checked(inner);
	}
	cvg_own_past_await(false);
	if (!cvg_registration_find(relid, NULL))
		(void) replicate(inner);
	PG_RETURN_VOID();
}
