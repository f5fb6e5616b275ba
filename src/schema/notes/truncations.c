/*-------------------------------------------------------------------------
 *
 * truncations.c
 *	  The note by which a large TRUNCATE travels, and the tables that it may be sent for.
 *
 * schema/turns/large_truncate.c decides that a TRUNCATE is sent like this, with one note for each
 * plain table or leaf partition.  core/row/truncation.h has the rule.  A note carries no SQL, and
 * does what the deletes of the rows would do, so it needs no role on the other nodes.
 *
 * A note covers the earlier one of its table, which its issuer therefore deletes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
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
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/turn_state.h"
#include "node/sql/sql.h"
#include "pgstat.h"
#include "replication/apply/apply_int.h"
#include "replication/session/read_wait.h"
#include "schema/notes/notes.h"
#include "schema/notes/truncations.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/quarantine/moved_shelves.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

/* How often, and how long each time, a node waits for its older snapshots to end. */
#define SNAPSHOT_POLLS		20
#define SNAPSHOT_POLL_MS	10

/* How long it waits before that for the entries that the issuer has. */
#define CATCH_UP_MS			600

/* ----------------------------------------------------------------
 *		Whether a node needs the deletes
 * ----------------------------------------------------------------
 */

bool
cvg_truncation_suits(Oid leaf)
{
	const CvgRel *rel = OidIsValid(cvg_registered_root(leaf)) ? cvg_rel_by_oid(leaf) : NULL;

	if (rel == NULL || get_rel_relkind(leaf) != RELKIND_RELATION)
		return false;

	/* a late write keeps its row whole, with the counts that a delete would have taken back */
	if (rel->desc->on_delete == CVG_ON_DELETE_DELETE_WINS || rel->desc->merges ||
		rel->has_strategies)
		return false;

	/* without a key, a row that arrives again does not tell its partition */
	if (rel->desc->nkeys == 0 && rel->rootid != leaf)
		return false;

	/* the worker of a subscription cannot wait for a hold, and would fail */
	if (cvg_trusted_sql("SELECT FROM pg_subscription_rel WHERE srrelid::regclass"
						" IN (SELECT $1 UNION ALL SELECT pg_partition_ancestors($1))",
						"o", leaf) > 0)
		return false;
	return !cvg_shelf_has(CVG_QUARANTINE, rel->rootid, PG_INT64_MIN, PG_INT64_MAX, NULL) &&
		!cvg_change_quarantine_concerns(cvg_registered_root(leaf));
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

/* Would a trigger or a feed see the deletes in these tables? */
static bool
has_listeners(List *leaves)
{
	return cvg_trusted_sql(
		"SELECT FROM pg_trigger t JOIN pg_proc p ON p.oid = tgfoid"
		" WHERE tgrelid = ANY ($1) AND tgenabled IN ('A', 'R')"
		"   AND pronamespace::regnamespace::text NOT IN ('converge', 'converge_internal')"
		" UNION ALL SELECT FROM pg_replication_slots WHERE database = current_database()"
		" UNION ALL SELECT FROM pg_publication, pg_get_publication_tables(pubname::text) t,"
		"   unnest($1) leaf"
		" WHERE t.relid = leaf OR t.relid IN (SELECT pg_partition_ancestors(leaf))"
		" LIMIT 1", "O", leaves) > 0;
}

/* Wait briefly for the snapshots that users have now to end, and return whether they have. */
static bool
await_older_snapshots(void)
{
	char	   *now = cvg_trusted_text("SELECT extract(epoch FROM clock_timestamp())", "");

	for (int i = 0; i < SNAPSHOT_POLLS; i++)
	{
		pgstat_clear_snapshot();
		if (cvg_trusted_sql("SELECT FROM pg_stat_activity WHERE datname = current_database()"
							" AND backend_type = 'client backend' AND backend_xmin IS NOT NULL"
							" AND pid <> pg_backend_pid()"
							" AND (extract(epoch FROM xact_start) > $1::numeric) IS NOT TRUE",
							"s", now) == 0)
			return true;
		(void) cvg_wait_latch(SNAPSHOT_POLL_MS, CVG_WAIT_MIGRATION);
	}
	return false;
}

/* Return why this node needs the deletes in the tables with these names, or NULL. */
static const char *
why_unwelcome(const char *names, const char *layout, CvgSlice progress)
{
	List	   *leaves = NIL;

	if (cvg_accept_ddl == CVG_ACCEPT_OFF || cvg_own_state() != CVG_NODE_ACTIVE ||
		cvg_branches() != NIL)
		return "this node takes no such command";

	/* a snapshot that will find the tables empty must have what came before, such as their copy */
	if (!cvg_token_await(cvg_db(), progress, CATCH_UP_MS))
		return "this node is behind";
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT coalesce(to_regclass(name)::oid, 0)"
								 " FROM unnest($1::text[]) name", "s", names))
	{
		Oid			leaf = atooid(row[0]);

		if (!OidIsValid(leaf) || !OidIsValid(cvg_registered_root(leaf)))
			return "a table is not replicated";
		LockRelationOid(cvg_registered_root(leaf), AccessShareLock);
		LockRelationOid(leaf, AccessShareLock);

		/* a table in doubt may have rows of this node alone, which no delete would remove */
		if (!cvg_truncation_suits(leaf) || cvg_is_in_doubt(cvg_registered_root(leaf)))
			return "a table needs its tombstones, or is in doubt";
		leaves = lappend_oid(leaves, leaf);
	}
	if (leaves == NIL || strcmp(cvg_truncation_layout(leaves), layout) != 0)
		return "partitions or foreign keys differ";
	if (has_listeners(leaves) || cvg_pending_all() != NIL)
		return "there is a trigger, a feed or a pending command";
	return await_older_snapshots() ? NULL : "there is an older snapshot";
}

bool
cvg_truncation_is_welcome(const char *names, const char *layout, CvgSlice progress)
{
	const char *why = why_unwelcome(names, layout, progress);

	if (why != NULL)
		ereport(DEBUG1, (errmsg_internal("a TRUNCATE has to come row by row: %s", why)));
	return why == NULL;
}

/* ----------------------------------------------------------------
 *		The issuer
 * ----------------------------------------------------------------
 */

/*
 * Return the clock "had" of a truncation at this timestamp.  Another member is held, so it has no
 * write to the table on its way that is older than its last entry here.  That entry may carry the
 * writes of its former replica ids too.
 */
static char *
writes_had(CvgDb *db, CvgStamp at)
{
	CvgOriginSlot *slots = palloc_array(CvgOriginSlot, CVG_MAX_ORIGINS);
	int			n = cvg_origins_copy(db, slots);
	CvgClockEntry *entries = palloc_array(CvgClockEntry, n);
	CvgBuf		text = cvg_new_buf();

	for (int i = 0; i < n; i++)
	{
		CvgSlice	id = cvg_slice_cstring(slots[i].replica_id);
		CvgSlice	node = cvg_incarnation_node(id);
		CvgMemberSlot member;
		bool		may_write = !cvg_slice_eq(node, cvg_slice_cstring(db->node_name)) &&
			cvg_member_get(db, cvg_slice_string(node), &member) && cvg_member_has_data(&member);
		CvgStamp	last = 1;

		for (const CvgOriginSlot *life = slots; life < slots + n; life++)
		{
			if (cvg_is_incarnation(cvg_slice_cstring(life->replica_id), node))
				last = Max(last, Max(life->stamp, life->horizon));
		}
		entries[i] = (CvgClockEntry) {id, may_write ? Min(last, at) : at};
	}
	cvg_vclock_print(cvg_make_clock(entries, n), &text);
	return cvg_slice_string(cvg_buf_slice(&text));
}

void
cvg_note_truncations(List *leaves)
{
	CvgDb	   *db = cvg_db();
	CvgStamp	at = cvg_xactlog_stamp(db);
	char	   *had = writes_had(db, at);
	List	   *outdated = cvg_truncations_prune();

	foreach_oid(leaf, leaves)
	{
		Oid			root = cvg_registered_root(leaf);
		CvgNote		note = cvg_note_about(CVG_NOTE_TRUNCATION, root);

		foreach_ptr(CvgTruncationRow, earlier, cvg_truncation_rows(leaf))
			outdated = lappend(outdated, pstrdup(earlier->note));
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
}

/* ----------------------------------------------------------------
 *		The other nodes
 * ----------------------------------------------------------------
 */

/* The work on a table that another node has truncated. */
typedef struct Removal
{
	CvgTruncation truncation;
	Relation	leaf;
	MemoryContext mcxt;			/* for the keys */
	List	   *keys;			/* (CvgSlice *) of the rows that are to be logged again */
} Removal;

/* Have the row with this key logged again. */
static void
add_key(Removal *removal, CvgSlice key)
{
	MemoryContext old = MemoryContextSwitchTo(removal->mcxt);
	CvgSlice   *copy = palloc_object(CvgSlice);

	*copy = cvg_slice_copy(key);
	removal->keys = lappend(removal->keys, copy);
	MemoryContextSwitchTo(old);
}

/* Is a row truncated?  A CvgRowFn, whose scan ends at the first that is not. */
static bool
is_truncated(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	return cvg_is_truncated(&((Removal *) arg)->truncation, cvg_rel_state(rel, slot));
}

/* Remove a row if it is truncated, and note it if it is late.  A CvgRowFn that returns true. */
static bool
remove_or_keep(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Removal    *removal = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgKey		key;

	if (cvg_is_truncated(&removal->truncation, state))
		cvg_remove_row(removal->leaf, rel, slot);
	else if (state.len > 0)
	{
		cvg_key_of_row(rel, slot, state, &key);
		add_key(removal, key.bytes);
	}
	return true;
}

/* Delete a quarantined row if it is truncated, or else log it again.  A CvgShelvedRowFn. */
static void
remove_or_keep_quarantined(CvgRel *rel, const CvgShelved *row, void *arg)
{
	ItemPointerData tid = row->tid;

	if (cvg_is_truncated(&((Removal *) arg)->truncation, row->state))
		(void) cvg_shelf_delete(CVG_QUARANTINE, &tid);
	else
		add_key(arg, row->key);
}

/*
 * Have a tombstone logged again if it is late.  A CvgShelvedRowFn.  A resync takes all: it does not
 * tell of a row that has replaced one of them, and was truncated.
 */
static void
keep_tombstone(CvgRel *rel, const CvgShelved *row, void *arg)
{
	if (cvg_apply_state()->resyncing ||
		!cvg_is_truncated(&((Removal *) arg)->truncation, row->state))
		add_key(arg, row->key);
}

/* Have the writers of a table or partition been held since before a truncation? */
static bool
was_held(Oid leaf, CvgStamp at)
{
	foreach_oid(relid, cvg_with_ancestors(leaf))
	{
		if (cvg_was_held_at(relid, at))
			return true;
	}
	return false;
}

/* Remove the truncated rows of a locked table or partition, and log the late ones again. */
static void
remove_rows(Oid root, Oid leaf, CvgTruncation truncation)
{
	Removal		removal = {truncation, table_open(leaf, NoLock), CurrentMemoryContext};
	CvgPartitionBounds *bounds = leaf != root ? cvg_partition_bounds(leaf) :
		palloc0_object(CvgPartitionBounds);
	bool		is_held = !cvg_apply_state()->resyncing && was_held(leaf, truncation.at);
	bool		has_quarantined = cvg_shelf_maybe_quarantined(root, NULL);
	bool		all_go = is_held ||
		cvg_rel_each_row(cvg_rel(removal.leaf), removal.leaf, is_truncated, &removal);

	if (!all_go)
		(void) cvg_rel_each_row(cvg_rel(removal.leaf), removal.leaf, remove_or_keep, &removal);
	table_close(removal.leaf, NoLock);
	if (all_go)
	{
		cvg_states_clear(leaf);
		cvg_truncate(leaf);
	}
	if (has_quarantined)
	{
		cvg_shelf_lock_quarantined(root);
		cvg_each_shelved_within(CVG_QUARANTINE, root, bounds, remove_or_keep_quarantined, &removal);
	}
	if (!is_held)
		cvg_each_shelved_within(CVG_TOMBSTONES, root, bounds, keep_tombstone, &removal);
	CommandCounterIncrement();
	if (cvg_takes_writes(cvg_db()) && cvg_own_branch() == NULL)
		cvg_relog_rows(root, removal.keys);
	if (has_quarantined)
		cvg_store_open(root)->recheck_all = true;
}

const char *
cvg_truncation_arrived(const CvgNote *note)
{
	const CvgTruncationNote *sent = &note->truncation;
	Oid			root = cvg_history_oid(cvg_slice_cstring(note->schema),
									   cvg_numbered_name(cvg_slice_cstring(note->table),
														 (int) note->number));
	CvgTruncationRow row = {root, note->id, sent->at, sent->had};
	int			nest;

	Assert(note->kind == CVG_NOTE_TRUNCATION);
	if (!OidIsValid(root))
		return NULL;
	if (sent->leaf[0] != '\0')
		row.relid = cvg_relation_named(sent->leaf_schema, sent->leaf);
	if (get_rel_relkind(row.relid) != RELKIND_RELATION || cvg_registered_root(row.relid) != root)
		return "the truncated partition does not exist on this node";

	/* ERROR, to be retried, rather than let users queue behind us */
	nest = cvg_limit_lock_waits();
	if (row.relid != root)
		LockRelationOid(root, AccessShareLock);
	LockRelationOid(row.relid, AccessExclusiveLock);
	AtEOXact_GUC(true, nest);
	cvg_check_registered(root, NULL);
	(void) cvg_truncations_prune();
	cvg_truncation_store(&row);
	CommandCounterIncrement();
	remove_rows(root, row.relid, cvg_truncation_of_row(&row));
	return NULL;
}
