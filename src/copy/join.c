/*-------------------------------------------------------------------------
 *
 * join.c
 *	  Joining a group by copying all replicated rows of a peer: converge.join().
 *
 * Once a group's logs have been recycled, a new node, or one that was away too long, cannot catch
 * up from them.  So it takes a snapshot of a peer (copy/snapshot.c) and applies it like one very
 * long entry: rows, progress, the stable clock and the tail of the log, in one local transaction.
 * After that it is a node like any other.
 *
 * The manager starts each step when the previous one is done:
 *	fencing		 Transactions that have written here end, new ones are refused, and the receivers
 *				 exit, so that nothing else advances progress.
 *	copying		 Only the receiver for that peer runs.  It replicates the tables that the peer
 *				 replicates, empties them and fills them.
 *	catching up	 All receivers run, but nothing may be written here until
 *				 core/gossip/newcomer.h allows it.
 *
 * Nothing that only this node has is lost: the peer answers only when it has all our entries, and
 * its progress must cover ours.
 *
 * A join in progress is recorded in the catalog (catalog/node.h).  After a crash, that record is
 * read with the node's identity, without which nobody writes (log/identity.c).  Copying and the
 * step to catching up are one transaction, so a partial copy is rolled back.  The next attempt
 * applies it again from a file, and gets only the rest from the peer (download.c).  A peer that
 * cannot do that sends all rows again.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "apply/apply.h"
#include "backend/errors.h"
#include "catalog/commands.h"
#include "catalog/descriptors.h"
#include "catalog/history.h"
#include "catalog/meta.h"
#include "catalog/node.h"
#include "catalog/origins.h"
#include "catalog/replicated.h"
#include "catalog/sql.h"
#include "catalog/try_catch.h"
#include "copy/download.h"
#include "copy/join.h"
#include "core/base/backoff.h"
#include "core/gossip/entry.h"
#include "core/gossip/newcomer.h"
#include "group/reports.h"
#include "legacy/readded_columns.h"
#include "log/changelog.h"
#include "log/xactlog.h"
#include "merge/strategies.h"
#include "quarantine/quarantine.h"
#include "schema_history/history.h"
#include "shmem/join_state.h"
#include "shmem/manager_state.h"
#include "shmem/member_slots.h"
#include "shmem/origin_slots.h"
#include "shmem/own_commits.h"
#include "shmem/own_past.h"
#include "shmem/peer_slots.h"
#include "shmem/report_requests.h"
#include "shmem/stamps.h"
#include "storage/lmgr.h"
#include "table/invalid_value.h"
#include "table/relrow.h"
#include "table/states.h"
#include "tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/*
 * Even a peer that reads a large table, or waits for our entries, sends something within this time.
 */
#define ANSWER_MS		60000

/* This long after its greeting, all members have heard of a new member, even over several links. */
#define HEARD_MS		1000

/* ----------------------------------------------------------------
 *		Manager
 * ----------------------------------------------------------------
 */

/*
 * Go to the next step.  Receivers that failed before may try again at once, since the reason
 * may be gone.
 */
static void
set_state(CvgDb *db, CvgJoinState state)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_join(db)->state = state;
	for (int n = 0; n < CVG_MAX_PEERS; n++)
		cvg_db_peers(db)->slots[n].retry_at = 0;
	LWLockRelease(&db->lock);
	cvg_tell_all(db);
}

/*
 * Go on once the receivers, and all transactions that may write to replicated tables, have ended.
 */
static void
begin_copying(CvgDb *db)
{
	bool		gone = true;

	pg_memory_barrier();
	for (int i = 0; i < cvg_inflight_used(); i++)
	{
		CvgInflight *slot = &cvg_shared->inflight[i];

		if (pg_atomic_read_u64(&slot->first_stamp) != 0 && slot->db == db - cvg_shared->db)
			return;
	}
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
		gone &= cvg_db_peers(db)->slots[i].pid == 0;
	LWLockRelease(&db->lock);
	if (!gone)
		return;
	cvg_download_discard();
	cvg_sql_begin();
	cvg_joining_begin(cvg_db_join_unlocked(db)->peer);
	cvg_sql_end();
	set_state(db, CVG_JOIN_COPYING);
}

static void
end_join(CvgDb *db, const char *error)
{
	cvg_download_discard();
	cvg_sql_begin();
	cvg_joining_end(error);
	cvg_sql_end();
	set_state(db, CVG_JOIN_NONE);
}

/* Has the receiver committed the rows, or given up? */
static void
look_at_copy(CvgDb *db)
{
	char		error[CVG_ERROR_LEN];
	CvgJoining	joining;
	bool		copied;

	LWLockAcquire(&db->lock, LW_SHARED);
	strlcpy(error, cvg_db_join(db)->error, CVG_ERROR_LEN);
	LWLockRelease(&db->lock);
	if (error[0] != '\0')
	{
		end_join(db, error);
		return;
	}
	cvg_sql_begin();
	copied = cvg_joining_read(&joining) && joining.copied;
	if (copied)
	{
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		cvg_db_join(db)->last_seq = joining.last_seq;
		strlcpy(cvg_db_join(db)->replica_id, joining.replica_id, CVG_NAME_LEN);
		LWLockRelease(&db->lock);
	}
	cvg_sql_end();
	if (copied)
		set_state(db, CVG_JOIN_CATCHING_UP);
}

/*
 * If the peer has a new replica id by now, its last entries come under that one, and its
 * report says how many we need.
 */
static bool
has_source(void *arg)
{
	CvgDb	   *db = arg;
	const CvgOriginSlot *peer;
	bool		has = true;

	LWLockAcquire(&db->lock, LW_SHARED);
	peer = cvg_origin_slot_by_name(db, cvg_slice_cstring(cvg_db_join(db)->replica_id));
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		if (cvg_db_members(db)->slots[i].in_use &&
			strcmp(cvg_db_members(db)->slots[i].replica_id, cvg_db_join(db)->replica_id) == 0)
			has = (peer != NULL ? peer->seq : 0) >= cvg_db_join(db)->last_seq;
	}
	LWLockRelease(&db->lock);
	return has;
}

static uint64
kick_members(void *db)
{
	return cvg_kick(db);
}

static bool
covers_members(void *db, uint64 kick)
{
	return cvg_covers_members(db, kick);
}

/* A CvgAttemptFn. */
static void
set_sequences(void *arg)
{
	const CvgOwnNumbers *own = arg;

	(void) cvg_trusted_sql("SELECT converge.own_sequences($1, $2)", "ii", own->number, own->total);
}

/*
 * This node may have got its number before it had any rows.  Move its sequences past the ids
 * that have arrived, including those it gave out in a former life.
 */
static void
follow_rows(void)
{
	CvgOwnNumbers own;
	ErrorData  *error = NULL;

	cvg_sql_begin();
	own = cvg_own_numbers();
	if (own.number != 0)
		error = cvg_attempt(set_sequences, &own);
	cvg_sql_end();
	if (error != NULL)
		ereport(WARNING,
				(errmsg("sequences might generate ids that are already in use"),
				 errdetail_internal("%s", error->message),
				 errhint("Call converge.own_sequences(%d, %d).", own.number, own.total)));
}

static void
catch_up(CvgDb *db)
{
	static const CvgCatchUpOps ops = {kick_members, has_source, covers_members};

	if (!cvg_newcomer_catch_up(&ops, db,
							   cvg_has_passed(cvg_db_join_unlocked(db)->greeted_at,
											  GetCurrentTimestamp(), HEARD_MS),
							   &cvg_db_join_unlocked(db)->kick))
		return;
	follow_rows();
	end_join(db, NULL);
	ereport(LOG,
			(errmsg("pg_converge: node \"%s\" has joined after copying " INT64_FORMAT
					" rows from peer \"%s\"",
					db->node_name, cvg_db_join_unlocked(db)->rows,
					cvg_db_join_unlocked(db)->peer)));
}

bool
cvg_join_tend(CvgDb *db)
{
	CvgJoinState state = cvg_join_state(db);

	if (state == CVG_JOIN_FENCING)
		begin_copying(db);
	else if (state == CVG_JOIN_COPYING)
		look_at_copy(db);
	else if (state == CVG_JOIN_CATCHING_UP)
		catch_up(db);

	/* while rows are copied, the receiver wakes us */
	return cvg_join_state(db) == CVG_JOIN_FENCING || cvg_join_state(db) == CVG_JOIN_CATCHING_UP;
}

bool
cvg_join_blocks_peer(const CvgDb *db, const char *peer)
{
	return cvg_join_state(db) == CVG_JOIN_FENCING ||
		(cvg_join_state(db) == CVG_JOIN_COPYING && strcmp(cvg_db_join(db)->peer, peer) != 0);
}

/* ----------------------------------------------------------------
 *		Which tables
 * ----------------------------------------------------------------
 */

bool
cvg_join_is_due(CvgDb *db, const char *peer)
{
	bool		due;

	LWLockAcquire(&db->lock, LW_SHARED);
	due = cvg_join_state(db) == CVG_JOIN_COPYING && strcmp(cvg_db_join(db)->peer, peer) == 0;
	LWLockRelease(&db->lock);
	return due;
}

static void
ask(CvgConn *conn, bool tables, int64 last_seq)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_join_request_encode(&(CvgJoinRequest) {tables, last_seq}, &buf);
	cvg_conn_send(conn, "converge.snapshot", cvg_buf_slice(&buf), ANSWER_MS);
	cvg_buf_free(&buf);
}

void
cvg_check_end(const char *peer, CvgSlice message, uint64 messages)
{
	CvgReader	r = cvg_reader(message);

	(void) cvg_get_u8(&r);
	if (cvg_get_varint(&r) != messages || cvg_reader_finish(&r, NULL) != CVG_OK)
		cvg_check_message(CVG_E_TRUNCATED, peer, "end of its rows");
}

/*
 * Lock tables exclusively, without ever waiting for one while holding another.  Readers, such as
 * converge.check(), take them in any order, and would deadlock with us.
 */
static void
lock_tables(List *relids)
{
	int			n = list_length(relids);
	int			first = 0;

	while (relids != NIL)
	{
		int			held = 1;

		LockRelationOid(list_nth_oid(relids, first), AccessExclusiveLock);
		while (held < n &&
			   ConditionalLockRelationOid(list_nth_oid(relids, (first + held) % n),
										  AccessExclusiveLock))
			held++;
		if (held == n)
			return;
		for (; held > 0; held--, first = (first + 1) % n)
			UnlockRelationOid(list_nth_oid(relids, first), AccessExclusiveLock);
	}
}

/* Lock the listed tables that are about to be replicated here, with their partitions. */
static void
lock_new_tables(List *tables)
{
	List	   *relids = NIL;

	foreach_ptr(CvgJoinTable, t, tables)
	{
		Oid			relid = cvg_relation_named(cvg_slice_string(t->schema),
											   cvg_slice_string(t->table));

		if (OidIsValid(relid) && !cvg_registration_find(relid, NULL))
			relids = list_concat(relids, cvg_table_tree(relid, NoLock));
	}
	lock_tables(relids);
}

/*
 * Replicate a table as the peer does, and return it.  Its name goes to missing if it is not here.
 * *any_fresh is set if it was not replicated before.
 */
static Oid
prepare_table(const char *peer, const char *replica_id, const CvgJoinTable *t, StringInfo missing,
			  bool *any_fresh)
{
	static const char *const granularities[] = {"column", "row"};
	static const char *const policies[] = {"lww", "delete_wins", "update_wins"};
	char	   *schema = cvg_slice_string(t->schema);
	char	   *table = cvg_slice_string(t->table);
	char	   *key = t->key_index.len > 0 ? cvg_slice_string(t->key_index) : NULL;
	char	   *name = quote_qualified_identifier(schema, table);
	Oid			relid;
	bool		fresh;

	if (strcmp(schema, CVG_SCHEMA) == 0)
		return InvalidOid;		/* converge.commands: it is always there */
	(void) cvg_sql("SELECT pg_catalog.to_regclass($1)::pg_catalog.int8", "s", name);
	relid = (Oid) cvg_sql_int64(0, 1);
	if (!OidIsValid(relid))
	{
		appendStringInfo(missing, "%s%s", missing->len > 0 ? ", " : "", name);
		return InvalidOid;
	}
	fresh = !cvg_registration_find(relid, NULL);
	*any_fresh |= fresh;
	if (fresh)
		(void) cvg_sql("SELECT converge.replicate(pg_catalog.to_regclass($1), $2::pg_catalog.name, "
					   "$3, $4)", "ssss",
					   name, key, granularities[t->granularity], policies[t->on_delete]);
	relid = cvg_replicated_oid(t->schema, t->table);
	if (fresh && !cvg_history_told(relid, t->history))
		cvg_check_message(CVG_E_MALFORMED, peer, "history of a table");
	if (cvg_history_counts())
		cvg_history_take_numbers(relid, cvg_history_began(relid), t->history);
	else
		cvg_readded_told(relid, peer, replica_id, t->readded);
	return relid;
}

/* The peer does not replicate this table, so its rows would not come back. */
static void
check_unlisted(const char *peer, Oid relid)
{
	if (strcmp(get_namespace_name(get_rel_namespace(relid)), CVG_SCHEMA) != 0 &&
		cvg_has_rows(relid, "true"))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" is not empty on this node, "
						"and peer \"%s\" does not replicate it",
						get_rel_name(relid), peer),
				 errhint("Joining would empty the table. "
						 "Call converge.replicate() for it on the peer, "
						 "or converge.unreplicate() on this node.")));
}

static void
prepare_tables(const char *peer, const char *replica_id, List *tables)
{
	StringInfoData missing;
	List	   *listed = NIL;
	bool		any_fresh = false;

	cvg_writes_while_joining = true;
	cvg_sql_begin();
	lock_new_tables(tables);
	initStringInfo(&missing);
	foreach_ptr(CvgJoinTable, table, tables)
		listed = lappend_oid(listed, prepare_table(peer, replica_id, table, &missing, &any_fresh));
	if (missing.len > 0)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_TABLE),
				 errmsg("tables of peer \"%s\" do not exist on this node: %s", peer, missing.data),
				 errhint("Load the output of pg_dump --schema-only for the peer's database, "
						 "and call converge.join() again.")));
	foreach_oid(relid, list_difference_oid(cvg_registered_tables(), listed))
		check_unlisted(peer, relid);
	cvg_sql_end();

	/* replicate() has left the sequences to us, and the tables stay replicated if the join fails */
	if (any_fresh)
		follow_rows();
}

/* All messages about tables, each with its length; palloc'ed. */
static CvgSlice
get_tables(CvgConn *conn, const char *peer)
{
	CvgBuf		list = cvg_new_buf();
	uint64		n = 0;
	CvgSlice	message;
	bool		ended = false;

	ask(conn, true, 0);
	while (cvg_conn_recv(conn, ANSWER_MS, &message))
	{
		CvgJoinTable table;

		if (message.len > 0 && message.data[0] == CVG_MESSAGE_END)
		{
			cvg_check_end(peer, message, n);
			ended = true;
			continue;
		}
		cvg_check_message(cvg_join_table_decode(message, &table, NULL), peer, "list of tables");
		cvg_put_slice(&list, message);
		n++;
	}
	if (!ended)
		cvg_check_message(CVG_E_TRUNCATED, peer, "list of tables");
	return cvg_buf_slice(&list);
}

/* Decode the result of get_tables() into a list of CvgJoinTable, which point into it. */
static List *
decode_tables(CvgSlice list, const char *peer)
{
	CvgReader	r = cvg_reader(list);
	List	   *tables = NIL;

	while (cvg_reader_has_more(&r))
	{
		CvgJoinTable *table = palloc_object(CvgJoinTable);

		cvg_check_message(cvg_join_table_decode(cvg_get_slice(&r, r.len), table, NULL),
						  peer, "list of tables");
		tables = lappend(tables, table);
	}
	return tables;
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

typedef struct Taking
{
	CvgDb	   *db;
	const char *peer;
	const char *replica_id;		/* the peer's */
	CvgConn    *conn;
	CvgDownload *download;		/* NULL: the messages come straight from conn */
	List	   *tables;			/* CvgJoinTable: as they were listed, sorted by name */
	CvgSlice	beside;			/* see join_extras.c */
	MemoryContext mcxt;			/* reset after each message */
	CvgJoinStart start;
	uint64		messages;
	bool		ended;
	bool		logged;			/* the current entry was already in our log */
} Taking;

/* The peer has all our rows, so they come back with its own. */
static void
empty_tables(void)
{
	CvgTrusted	caller = cvg_trusted_begin();
	List	   *relids = NIL;

	foreach_oid(root, cvg_registered_tables())
		relids = list_concat(relids, cvg_table_tree(root, NoLock));
	list_sort(relids, list_oid_cmp);
	list_deduplicate_oid(relids);
	lock_tables(list_concat(cvg_shelves_tables(), relids));
	foreach_oid(relid, relids)
	{
		if (get_rel_relkind(relid) == RELKIND_RELATION)
			cvg_truncate(relid);
		cvg_states_replace(relid);
	}
	cvg_shelves_truncate();
	cvg_reasons_clear();
	cvg_trusted_end(&caller);
}

static void
take_start(Taking *t, CvgSlice message)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	CvgSlice	copy = cvg_slice_copy(message);

	MemoryContextSwitchTo(old);
	cvg_check_message(cvg_join_start_decode(copy, &t->start, NULL), t->peer, "start of its rows");
	if (t->start.latest > cvg_latest_stamp())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("rows of peer \"%s\" have timestamps in the future", t->peer),
				 errdetail("The clock of the peer or of another node is further ahead than "
						   "converge.max_clock_skew allows."),
				 errhint("Correct the system clocks, and call converge.join() again.")));
	cvg_stamp_observe(t->db, t->start.latest);
}

static void
take_descriptor(Taking *t, CvgReader *r)
{
	CvgSlice	bytes = cvg_get_bytes(r, r->len - r->pos);
	uint32		seal = 0;

	cvg_check_message(cvg_unseal(&bytes, &seal, NULL), t->peer, "table description");
	cvg_descriptor_store(bytes);
	if (cvg_strategies_news(bytes))
		cvg_strategies_adopt(bytes);
}

static void
take_rows(Taking *t, CvgReader *r, size_t len)
{
	uint64		descriptor = cvg_get_u64(r);
	const CvgDescriptor *desc = cvg_descriptor_lookup(descriptor);
	int64		rows = cvg_apply_rows(descriptor, cvg_get_bytes(r, r->len - r->pos));

	LWLockAcquire(&t->db->lock, LW_EXCLUSIVE);
	cvg_db_join(t->db)->rows = rows;
	if (t->download == NULL)
		cvg_db_join(t->db)->bytes += len;
	if (desc != NULL)
		snprintf(cvg_db_join(t->db)->table_name, sizeof(cvg_db_join(t->db)->table_name),
				 "%.*s.%.*s", CVG_SLICE_ARGS(desc->schema), CVG_SLICE_ARGS(desc->table));
	LWLockRelease(&t->db->lock);
}

/* Add the entries that our log lacks.  A node that was a member before has some of them. */
static void
take_entries(Taking *t, CvgReader *r)
{
	CvgEntryHeader header;
	CvgSlice	bytes;
	CvgStamp	stamp;

	while (cvg_entries_next(r, &header, &bytes))
	{
		t->logged = cvg_log_find(cvg_origin_id(t->db, header.origin), header.seq, &stamp);
		if (!t->logged)
			cvg_apply_log_only(&header, 0, bytes);
	}
	cvg_check_message(r->status, t->peer, "entry");
}

static void
take_part(Taking *t, CvgReader *r)
{
	CvgEntryHeader header;
	int			number = cvg_entry_header_decode(r, &header) == CVG_OK ?
		(int) cvg_get_varint_max(r, PG_INT32_MAX) :
		0;

	cvg_check_message(r->status, t->peer, "entry");
	if (number > 0 && !t->logged)
		cvg_apply_log_only(&header, number, cvg_get_bytes(r, r->len - r->pos));
}

/* A list_sort_comparator: by name, then by history. */
static int
compare_tables(const ListCell *a, const ListCell *b)
{
	const CvgJoinTable *x = lfirst(a);
	const CvgJoinTable *y = lfirst(b);
	int			cmp = cvg_slice_cmp(x->schema, y->schema);

	if (cmp == 0)
		cmp = cvg_slice_cmp(x->table, y->table);
	return cmp != 0 ? cmp : cvg_slice_cmp(x->history, y->history);
}

/* Is there a table with this name and history in a sorted list? */
static bool
is_listed(List *tables, CvgJoinTable *table)
{
	ListCell	key = {.ptr_value = table};

	return tables != NIL &&
		bsearch(&key, list_head(tables), list_length(tables), sizeof(ListCell),
				(int (*) (const void *, const void *)) compare_tables) != NULL;
}

/* The rows of a table follow.  It must not have changed since it was listed. */
static void
take_table(Taking *t, CvgSlice message)
{
	CvgJoinTable table;

	cvg_check_message(cvg_join_table_decode(message, &table, NULL), t->peer, "table");
	if (is_listed(t->tables, &table))
		return;
	cvg_download_discard();
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("table \"%.*s\" was altered on peer \"%s\" before its rows were copied",
					CVG_SLICE_ARGS(table.table), t->peer),
			 errdetail("Its rows will be requested again.")));
}

static void
take_message(Taking *t, CvgSlice message)
{
	CvgReader	r = cvg_reader(message);
	uint8		letter;

	letter = cvg_get_u8(&r);
	if (t->ended || (letter == CVG_MESSAGE_START) != (t->messages == 0))
		cvg_check_message(CVG_E_MALFORMED, t->peer, "message");
	switch (letter)
	{
		case CVG_MESSAGE_START:
			take_start(t, message);
			break;
		case CVG_MESSAGE_TABLE:
			take_table(t, message);
			break;
		case CVG_MESSAGE_DESCRIPTOR:
			take_descriptor(t, &r);
			break;
		case CVG_MESSAGE_ROWS:
			take_rows(t, &r, message.len);
			break;
		case CVG_MESSAGE_ENTRIES:
			take_entries(t, &r);
			break;
		case CVG_MESSAGE_PART:
			take_part(t, &r);
			break;
		case CVG_MESSAGE_END:
			cvg_check_end(t->peer, message, t->messages);
			t->ended = true;
			break;
		default:
			cvg_check_message(CVG_E_MALFORMED, t->peer, "message");
	}
	t->messages++;
}

/* Take over the progress of all origins but our own. */
static void
take_progress(Taking *t)
{
	char		lacking[CVG_NAME_LEN] = "";

	cvg_vclock_foreach(entry, t->start.progress)
	{
		CvgReached	reached = {entry.value, cvg_vclock_get(t->start.stamps, entry.id),
		cvg_vclock_get(t->start.horizon, entry.id), 0};

		if (!cvg_slice_eq(entry.id, cvg_slice_cstring(t->db->replica_id)))
			cvg_apply_taken_over(entry.id, &reached, cvg_vclock_get(t->start.floor, entry.id));
	}

	/* it is also an error if we have entries of an origin of which the peer has none */
	LWLockAcquire(&t->db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_origins(t->db)->n; i++)
	{
		const CvgOriginSlot *slot = &cvg_db_origins(t->db)->slots[i];

		if (slot->id != t->db->origin && slot->seq > 0 &&
			cvg_vclock_get(t->start.progress, cvg_slice_cstring(slot->replica_id)) == 0)
			strlcpy(lacking, slot->replica_id, CVG_NAME_LEN);
	}
	LWLockRelease(&t->db->lock);
	if (lacking[0] != '\0')
		cvg_apply_taken_over(cvg_slice_cstring(lacking), &(CvgReached) {0}, 0);
	cvg_apply_stable(t->start.stable);
}

static void
take_all(Taking *t)
{
	CvgSlice	message;
	CvgTrusted	caller;

	LWLockAcquire(&t->db->lock, LW_EXCLUSIVE);
	cvg_db_join(t->db)->rows = 0;
	if (t->download == NULL)
		cvg_db_join(t->db)->bytes = 0;
	LWLockRelease(&t->db->lock);
	if (t->download == NULL)
		ask(t->conn, false, cvg_committed_seq(t->db));
	cvg_writes_while_joining = true;
	cvg_apply_begin();
	empty_tables();
	cvg_writes_while_joining = false;
	MemoryContextSwitchTo(t->mcxt);
	while (t->download != NULL ? cvg_download_next(t->download, &message) :
		   cvg_conn_recv(t->conn, ANSWER_MS, &message))
	{
		take_message(t, message);
		MemoryContextSwitchTo(t->mcxt);
		MemoryContextReset(t->mcxt);
	}
	if (!t->ended)
		cvg_check_message(CVG_E_TRUNCATED, t->peer, "end of its rows");
	take_progress(t);

	/* record in the same transaction that the rows are here, and that their commands have run */
	caller = cvg_trusted_begin();
	cvg_joining_copied(t->replica_id, t->start.last_seq);
	cvg_commands_note_all();
	cvg_beside_take(t->peer, t->beside);
	cvg_trusted_end(&caller);
	(void) cvg_apply_commit();
}

/*
 * Replicate the peer's tables, and have it take a snapshot, unless an earlier attempt has done
 * that.  What the peer has said before its snapshot is kept with it, since it may have changed by
 * now.
 */
static void
begin_taking(Taking *t)
{
	MemoryContext mcxt = CurrentMemoryContext;
	CvgBuf		buf = cvg_new_buf();
	CvgSlice	notes;
	CvgSlice	list;

	t->download = cvg_download_create(t->db, t->conn, t->peer, t->replica_id);
	if (t->download != NULL && cvg_download_resume(t->download, &notes))
	{
		CvgReader	r = cvg_reader(notes);

		t->tables = decode_tables(cvg_get_slice(&r, r.len), t->peer);
		t->beside = cvg_get_slice(&r, r.len);
		return;
	}
	list = get_tables(t->conn, t->peer);
	t->tables = decode_tables(list, t->peer);
	prepare_tables(t->peer, t->replica_id, t->tables);
	MemoryContextSwitchTo(mcxt);
	t->beside = cvg_beside_ask(t->conn, ANSWER_MS);
	cvg_put_slice(&buf, list);
	cvg_put_slice(&buf, t->beside);
	if (t->download == NULL || cvg_download_start(t->download, cvg_buf_slice(&buf)))
		return;
	ereport(LOG,
			(errmsg("peer \"%s\" has no free background worker, so this join cannot be resumed",
					t->peer),
			 errdetail("The join starts over if the connection is lost."),
			 errhint("Increase max_worker_processes on the peer.")));
	t->download = NULL;
}

void
cvg_join_take(CvgDb *db, CvgConn *conn, const char *peer, const char *replica_id, bool invalid)
{
	Taking		t = {.db = db,.peer = peer,.replica_id = replica_id,.conn = conn};
	MemoryContext old = CurrentMemoryContext;
	MemoryContext all = AllocSetContextCreate(TopMemoryContext, "pg_converge join",
											  ALLOCSET_SMALL_SIZES);

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_join(db)->greeted_at = GetCurrentTimestamp();
	LWLockRelease(&db->lock);

	if (!cvg_conn_try_prepare(conn, "converge.snapshot", ANSWER_MS))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot copy data from peer \"%s\" because it runs an older release", peer),
				 errhint("Upgrade the peer and run ALTER EXTENSION pg_converge UPDATE on it, "
						 "or join through another peer.")));
	t.mcxt = AllocSetContextCreate(all, "pg_converge rows of a peer", ALLOCSET_DEFAULT_SIZES);
	MemoryContextSwitchTo(all);
	cvg_invalid_allowed = invalid;
	begin_taking(&t);
	list_sort(t.tables, compare_tables);
	take_all(&t);
	if (t.download != NULL)
		cvg_download_end(t.download);
	cvg_download_discard();
	cvg_invalid_allowed = false;
	MemoryContextSwitchTo(old);
	MemoryContextDelete(all);
	cvg_wake_manager(db);
}

bool
cvg_error_is_transient(int sqlerrcode)
{
	switch (ERRCODE_TO_CATEGORY(sqlerrcode))
	{
		case ERRCODE_CONNECTION_EXCEPTION:
		case ERRCODE_TRANSACTION_ROLLBACK:
		case ERRCODE_INSUFFICIENT_RESOURCES:
		case ERRCODE_OPERATOR_INTERVENTION:
			return true;
		default:
			return sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ||
				(cvg_invalid_error(sqlerrcode) && !cvg_invalid_allowed);
	}
}

void
cvg_join_failed(CvgDb *db, int sqlerrcode, const char *text)
{
	if (cvg_error_is_transient(sqlerrcode))
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);

	/* a node that has just learned of a lost past tries again with its next replica id */
	if (cvg_join_state(db) == CVG_JOIN_COPYING && cvg_db_past(db)->claimed_seq == 0)
		strlcpy(cvg_db_join(db)->error, text, CVG_ERROR_LEN);
	LWLockRelease(&db->lock);
	cvg_wake_manager(db);
}
