/*-------------------------------------------------------------------------
 *
 * truncations.c
 *	  The note by which a large TRUNCATE travels, and the tables that it may be sent for.
 *
 * schema/turns/large_truncate.c decides that a TRUNCATE is sent like this, with one note for each
 * plain table or leaf partition.  core/row/truncation.h has the rule.  A note carries no SQL, and
 * does what the deletes of the rows would do, so it needs no role on the other nodes.
 * schema/run/truncated_tables.c removes the rows there.
 *
 * A note covers the earlier one of its table, which its issuer therefore deletes.
 *
 * A peer is first asked whether it can do without the deletes (schema/send/peer_objects.c).  Its
 * yes or no is followed by details, unless it runs 2.0:
 *
 *   slice why not | u8 is behind | u8 has an open write
 *   | if yes, for each table: varint last truncation | clock progress
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "core/members/group_id.h"
#include "node/backend/transaction_list.h"
#include "node/backend/wait_event.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/commands.h"
#include "node/catalog/doubts.h"
#include "node/catalog/history.h"
#include "node/catalog/notes.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/catalog/truncations.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/sql/sql.h"
#include "pgstat.h"
#include "replication/session/read_wait.h"
#include "schema/notes/key_notes.h"
#include "schema/notes/notes.h"
#include "schema/notes/truncations.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/relcache.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

/* A node is behind if it needs longer than this for the entries that the issuer has. */
#define CATCH_UP_MS			600
#define LOOK_AGAIN_MS		20

/* The truncations (CvgArrivedTruncation *) that this transaction has yet to run. */
static List *arrived = NIL;

/* ----------------------------------------------------------------
 *		Whether a node needs the deletes
 * ----------------------------------------------------------------
 */

const char *
cvg_truncation_obstacle(Oid leaf)
{
	const CvgRel *rel = OidIsValid(cvg_registered_root(leaf)) ? cvg_rel_by_oid(leaf) : NULL;

	if (rel == NULL || get_rel_relkind(leaf) != RELKIND_RELATION)
		return "is not replicated";

	/* a late write keeps its row whole, with the counts that a delete would have taken back */
	if (rel->desc->on_delete == CVG_ON_DELETE_DELETE_WINS)
		return "has the option delete_wins";
	if (rel->desc->merges || rel->has_strategies)
		return "has a CRDT column or a merge strategy";

	/* without a key, a row that arrives again does not tell its partition */
	if (rel->desc->nkeys == 0 && rel->rootid != leaf)
		return "is a partition of a table without a key";
	if (cvg_trusted_sql("SELECT FROM pg_subscription_rel WHERE srrelid::regclass"
						" IN (SELECT $1 UNION ALL SELECT pg_partition_ancestors($1))",
						"o", leaf) > 0)
		return "has a subscription";
	if (cvg_shelf_has(CVG_QUARANTINE, rel->rootid, PG_INT64_MIN, PG_INT64_MAX, NULL) ||
		cvg_change_quarantine_concerns(cvg_registered_root(leaf)))
		return "has quarantined rows or changes";
	return NULL;
}

void
cvg_truncation_give_up_if(const char *objection)
{
	if (objection != NULL)
		ereport(ERROR, (errcode(ERRCODE_LOCK_NOT_AVAILABLE), errmsg_internal("%s", objection)));
}

char *
cvg_truncation_layout(List *leaves)
{
	int			nest = cvg_codec_enter();
	char	   *layout = cvg_trusted_text(
		"SELECT encode(sha256(convert_to(string_agg(format('%s %s %s',"
		"   pg_partition_root(leaf), pg_get_partition_constraintdef(leaf),"
		"   ARRAY(SELECT conrelid::regclass::text COLLATE \"C\" FROM pg_constraint"
		"     WHERE confrelid = leaf ORDER BY 1)), ',' ORDER BY n), 'UTF8')), 'hex')"
		" FROM unnest($1) WITH ORDINALITY AS leaves (leaf, n)", "O", leaves);

	cvg_codec_leave(nest);
	return layout;
}

const char *
cvg_truncation_listener(Oid leaf, bool with_feeds)
{
	return cvg_trusted_text(
		"SELECT format('has the trigger \"%s\", which fires for replicated changes', tgname)"
		" FROM pg_trigger t JOIN pg_proc p ON p.oid = tgfoid"
		" WHERE tgrelid = $1 AND tgenabled IN ('A', 'R')"
		"   AND pronamespace::regnamespace::text NOT IN ('converge', 'converge_internal')"
		" UNION ALL SELECT format('may be read by the replication slot \"%s\"', slot_name)"
		" FROM pg_replication_slots WHERE $2 AND database = current_database()"
		" UNION ALL SELECT format('is in the publication \"%s\"', pubname)"
		" FROM pg_publication, pg_get_publication_tables(pubname::text) t"
		" WHERE $2 AND (t.relid = $1 OR t.relid IN (SELECT pg_partition_ancestors($1)))"
		" LIMIT 1", "ob", leaf, with_feeds);
}

/* Return the timestamp of a table's latest truncation, or 0. */
static CvgStamp
truncated_at(Oid leaf)
{
	List	   *rows = cvg_truncation_rows(leaf);

	return rows != NIL ? ((CvgTruncationRow *) linitial(rows))->at : 0;
}

/*
 * Return why this node needs the deletes in the tables with these names, as a sentence; or NULL.
 * Their OIDs are appended to *leaves.
 */
static const char *
why_unwelcome(const char *names, const char *layout, List **leaves)
{
	if (cvg_accept_ddl == CVG_ACCEPT_OFF)
		return "It accepts no commands.";
	if (cvg_own_state() != CVG_NODE_ACTIVE || cvg_branches() != NIL)
		return "It is no active member, or has a branch.";
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT coalesce(to_regclass(name)::oid, 0), name"
								 " FROM unnest($1::text[]) name", "s", names))
	{
		Oid			leaf = atooid(row[0]);
		const char *why;

		if (!OidIsValid(leaf) || !OidIsValid(cvg_registered_root(leaf)))
			return psprintf("Table %s is not replicated there.", row[1]);
		LockRelationOid(cvg_registered_root(leaf), AccessShareLock);
		LockRelationOid(leaf, AccessShareLock);
		if ((why = cvg_truncation_obstacle(leaf)) != NULL ||
			(why = cvg_truncation_listener(leaf, true)) != NULL)
			return psprintf("Table %s %s.", row[1], why);

		/* such a table may have rows of this node alone, which no delete would remove */
		if (cvg_is_in_doubt(cvg_registered_root(leaf)))
			return psprintf("Table %s has yet to be compared with the other nodes.", row[1]);
		*leaves = lappend_oid(*leaves, leaf);
	}
	if (*leaves == NIL || strcmp(cvg_truncation_layout(*leaves), layout) != 0)
		return "The partitions or foreign keys of the tables differ there.";
	return cvg_pending_all() != NIL ? "It has yet to finish a slow command." : NULL;
}

/*
 * Wait briefly for the clients' transactions that were open at this time, and write to these tables
 * (OIDs).  Returns whether one is left.  Its updates precede the TRUNCATE, yet would survive a
 * note.
 */
static bool
has_open_write(List *leaves, TimestampTz asked_at)
{
	for (;;)
	{
		pgstat_clear_snapshot();
		if (cvg_trusted_sql("SELECT FROM pg_locks l JOIN pg_stat_activity a USING (pid)"
							" WHERE relation = ANY ($1) AND database = datid AND granted"
							"   AND datname = current_database()"
							"   AND mode = 'RowExclusiveLock'"
							"   AND backend_xid IS NOT NULL AND xact_start <= $2"
							"   AND backend_type = 'client backend' LIMIT 1",
							"Ot", leaves, asked_at) == 0)
			return false;
		if (cvg_has_passed(asked_at, GetCurrentTimestamp(), CATCH_UP_MS))
			return true;
		(void) cvg_wait_latch(LOOK_AGAIN_MS, CVG_WAIT_MIGRATION);
	}
}

bool
cvg_put_truncation_answer(const char *names, const char *layout, CvgSlice progress, CvgBuf *out)
{
	TimestampTz asked_at = GetCurrentTimestamp();
	bool		is_behind = !cvg_token_await(cvg_db(), progress, CATCH_UP_MS);
	List	   *leaves = NIL;
	const char *why = why_unwelcome(names, layout, &leaves);

	cvg_put_slice(out, cvg_slice_cstring(why != NULL ? why : ""));
	cvg_put_u8(out, is_behind);
	cvg_put_u8(out, why == NULL && has_open_write(leaves, asked_at));
	foreach_oid(leaf, why == NULL ? leaves : NIL)
		cvg_put_varint(out, (uint64) truncated_at(leaf));

	/* this is read last, so that it includes what we have logged for those truncations */
	cvg_put_clock(out, cvg_progress_clock(cvg_db()));
	return why == NULL;
}

void
cvg_get_truncation_answer(CvgReader *r, const char *peer, bool is_welcome, List *leaves,
						  CvgTruncationAnswers *answers)
{
	bool		has_details = cvg_reader_has_more(r);
	const char *why = cvg_slice_string(cvg_get_slice(r, r->len));
	bool		is_level = true;
	bool		is_written;

	answers->is_behind |= cvg_get_u8(r) != 0;
	is_written = cvg_get_u8(r) != 0;
	foreach_oid(leaf, is_welcome ? leaves : NIL)
		is_level &= cvg_get_int64(r) == truncated_at(leaf);
	answers->clocks = lappend(answers->clocks, palloc_object(CvgSlice));
	*(CvgSlice *) llast(answers->clocks) = cvg_get_clock(r);
	if (!is_welcome)
		answers->objection = psprintf("Node \"%s\" needs the deletes.%s%s", peer,
									  has_details ? " " : "", why);
	else if (!cvg_reader_ok(r))
		answers->needs_holds = psprintf("Node \"%s\" has yet to be upgraded.", peer);
	else if (is_written)
		answers->needs_holds = psprintf("An open transaction of node \"%s\" has written to them.",
										peer);
	else if (!is_level)
		answers->needs_holds = psprintf("This node or node \"%s\" has yet to run the previous "
										"TRUNCATE.", peer);
}

/* ----------------------------------------------------------------
 *		The issuer
 * ----------------------------------------------------------------
 */

/*
 * Return up to when we have all writes of an origin to the tables of a truncation, if it belongs to
 * another member.  "lives" are all n origins.
 *
 * A member that is held has no write on its way that is older than its last entry here, which may
 * carry the writes of its former replica ids too.  Of any other we know only the horizon.
 */
static CvgStamp
complete_until(const CvgOriginSlot *origin, const CvgOriginSlot *lives, int n, bool is_held)
{
	CvgSlice	node = cvg_incarnation_node(cvg_slice_cstring(origin->replica_id));
	CvgStamp	until = Max(origin->horizon, 1);

	for (const CvgOriginSlot *life = lives; is_held && life < lives + n; life++)
	{
		if (cvg_is_incarnation(cvg_slice_cstring(life->replica_id), node))
			until = Max(until, Max(life->stamp, life->horizon));
	}
	return until;
}

CvgSlice
cvg_truncation_clock(bool is_held, bool *covers_all)
{
	CvgDb	   *db = cvg_db();
	CvgOriginSlot *slots = palloc_array(CvgOriginSlot, CVG_MAX_ORIGINS);
	int			n = cvg_origins_copy(db, slots);
	int			nmembers;
	CvgMemberSlot *members = cvg_members_get(db, &nmembers);
	CvgClockEntry *entries = palloc_array(CvgClockEntry, n + nmembers);
	int			nentries = 0;

	*covers_all = true;
	for (const CvgOriginSlot *origin = slots; origin < slots + n; origin++)
	{
		CvgSlice	id = cvg_slice_cstring(origin->replica_id);
		CvgSlice	node = cvg_incarnation_node(id);
		CvgMemberSlot member;
		CvgStamp	until = PG_INT64_MAX;

		if (!cvg_slice_eq(node, cvg_slice_cstring(db->node_name)) &&
			cvg_member_get(db, cvg_slice_string(node), &member) && cvg_member_has_data(&member))
			until = complete_until(origin, slots, n, is_held);

		/* an entry may carry the writes of its node's other replica ids */
		*covers_all &= until == PG_INT64_MAX || until >= complete_until(origin, slots, n, true);
		entries[nentries++] = (CvgClockEntry) {id, until};
	}

	/* the first write of a member may be on its way; older ones of its name came with a dump */
	for (const CvgMemberSlot *m = members; m < members + nmembers; m++)
	{
		CvgSlice	id = cvg_slice_cstring(m->replica_id);
		bool		is_listed = false;

		for (int i = 0; i < n; i++)
			is_listed |= cvg_slice_eq(entries[i].id, id);
		if (cvg_member_has_data(m) && !is_listed)
			entries[nentries++] = (CvgClockEntry) {id, Max(cvg_group_id_stamp(cvg_group_id), 1)};
	}
	return cvg_make_clock(entries, nentries);
}

/* Return, as text, the clock "had" of a table's truncation at this timestamp. */
static char *
writes_had(CvgSlice clock, CvgStamp at, List *earlier)
{
	CvgSlice	before = earlier != NIL ? cvg_truncation_of_row(linitial(earlier)).had : clock;
	CvgClockEntry *entries = palloc_array(CvgClockEntry, cvg_vclock_count(clock));
	CvgBuf		text = cvg_new_buf();
	int			n = 0;

	cvg_vclock_foreach(entry, clock)
	{
		entry.value = Max(entry.value, cvg_vclock_get(before, entry.id));
		entries[n++] = (CvgClockEntry) {entry.id, Min(entry.value, at)};
	}
	cvg_vclock_print(cvg_make_clock(entries, n), &text);
	return cvg_slice_string(cvg_buf_slice(&text));
}

void
cvg_note_truncations(List *leaves, CvgSlice clock)
{
	CvgStamp	at = cvg_xactlog_stamp(cvg_db());
	List	   *outdated = cvg_truncations_prune();

	foreach_oid(leaf, leaves)
	{
		Oid			root = cvg_registered_root(leaf);
		CvgNote		note = cvg_note_about(CVG_NOTE_TRUNCATION, root);
		List	   *earlier = cvg_truncation_rows(leaf);
		char	   *had = writes_had(clock, at, earlier);

		foreach_ptr(CvgTruncationRow, row, earlier)
			outdated = lappend(outdated, pstrdup(row->note));
		note.number = cvg_history_table_number(root);
		note.truncation = (CvgTruncationNote) {at, had};
		if (leaf != root)
		{
			note.truncation.leaf_schema = get_namespace_name(get_rel_namespace(leaf));
			note.truncation.leaf = get_rel_name(leaf);
		}
		cvg_note_write(&note);
		cvg_truncation_store(&(CvgTruncationRow) {leaf, note.id, at, had});
	}
	foreach_ptr(char, id, outdated)
		cvg_note_row_delete(id);
	CommandCounterIncrement();
}

/* ----------------------------------------------------------------
 *		The other nodes
 * ----------------------------------------------------------------
 */

const char *
cvg_truncation_arrived(const CvgNote *note)
{
	const CvgTruncationNote *sent = &note->truncation;
	Oid			root = cvg_key_note_table(note);
	CvgTruncationRow row = {root, note->id, sent->at, sent->had};
	MemoryContext old;

	Assert(note->kind == CVG_NOTE_TRUNCATION);
	if (!OidIsValid(root))
		return NULL;
	if (sent->leaf[0] != '\0')
		row.relid = cvg_relation_named(sent->leaf_schema, sent->leaf);
	if (get_rel_relkind(row.relid) != RELKIND_RELATION || cvg_registered_root(row.relid) != root)
		return "the truncated partition does not exist on this node";

	LockRelationOid(root, AccessShareLock);
	LockRelationOid(row.relid, RowExclusiveLock);
	cvg_check_registered(root, NULL);
	(void) cvg_truncations_prune();
	cvg_truncation_store(&row);
	old = cvg_enter_transaction_list(&arrived);
	arrived = lappend(arrived, palloc_object(CvgArrivedTruncation));
	*(CvgArrivedTruncation *) llast(arrived) =
		(CvgArrivedTruncation) {root, row.relid, cvg_truncation_of_row(&row)};
	MemoryContextSwitchTo(old);
	return NULL;
}

List *
cvg_take_arrived_truncations(void)
{
	List	   *taken = arrived;

	arrived = NIL;
	return taken;
}
