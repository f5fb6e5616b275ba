/*-------------------------------------------------------------------------
 *
 * removed_partitions.c
 *	  Rows that are written to a partition while another node drops or detaches it.
 *
 * Suppose that london drops a partition while paris writes a row to it.  The row reaches london
 * after the command, and lands there in a new partition, in the default partition, or in
 * quarantine.  To make the nodes equal, such a "late" write counts as later than the command
 * everywhere.  Paris keeps the row when it runs the command (schema/run/dropped_values.c), but a
 * third node may have dropped the row with its partition.  So:
 *
 * - When paris has run the command, it sends a note (note_kinds.h).  The note follows all of its
 *   writes to the old partition.  It says up to which timestamp london had seen those writes, and
 *   lists the partitions that cannot have taken later ones.  That timestamp is paris's entry in the
 *   "stable clock": all members are known to have applied its writes up to there.
 * - When the note arrives, the other nodes look for paris's later writes in all unlisted partitions
 *   and in quarantine, and log those rows again (storage/rows/relog.h), so that paris gets them
 *   back.  Usually there is nothing to read.
 * - If paris has replaced missing rows of the table, those may have crossed the command too.  They
 *   look like any other, so all rows in those places are logged again.
 *
 * A partition that was detached is still replicated, and its rows get their late writes there
 * (replication/apply/detached_tables.c).  It can also take a row that another node has not found in
 * it, such as one that paris has deleted and inserted again.  The copy that this has made in the
 * partitioned table is then one too many.  So paris sends another note, on which all nodes remove
 * the rows that the detached table has too.  That leaves no tombstone, which would delete the row
 * when the table is attached again.  A node may have logged a copy again before, so one that
 * removes any sends that note itself.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/xact.h"
#include "catalog/objectaccess.h"
#include "catalog/partition.h"
#include "catalog/pg_inherits.h"
#include "commands/trigger.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/notes.h"
#include "node/catalog/replicated.h"
#include "node/catalog/resent_tables.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/capture/capture.h"
#include "schema/notes/notes.h"
#include "schema/notes/removed_partitions.h"
#include "schema/run/background.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/quarantine/takers.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

/* Return how a note lists a partition: a hash of its qualified name, followed by a comma. */
static char *
partition_hash_text(Oid relid)
{
	char	   *name = cvg_qualified_name(relid);

	return psprintf("%08x,", XXH32(name, strlen(name), 0));
}

/* ----------------------------------------------------------------
 *		The node that runs the command
 * ----------------------------------------------------------------
 */

/*
 * Could rows of the removed partition land in this partition?  They could if it, or a partition
 * above it, is a default partition or may have been added by this transaction.  If "taker" is a
 * detached table, they also could if it was added since that was detached: at both events we create
 * a trigger, and OIDs grow.
 */
static bool
may_take_late_rows(Oid relid, Oid taker)
{
	if (OidIsValid(taker) && (int32) (get_trigger_oid(relid, CVG_TRIGGER_TRUNCATE, true) -
									  get_trigger_oid(taker, CVG_TRIGGER_TRUNCATE, true)) > 0)
		return true;
	for (; get_rel_relispartition(relid); relid = get_partition_parent(relid, true))
	{
		HeapTuple	tuple = SearchSysCache1(RELOID, ObjectIdGetDatum(relid));
		bool		is_new =
			TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data));

		ReleaseSysCache(tuple);
		if (is_new || get_default_partition_oid(get_partition_parent(relid, true)) == relid)
			return true;
	}
	return false;
}

/* List the partitions of a table that cannot have taken rows of the one just removed. */
static char *
kept_partitions(Oid root, Oid taker)
{
	StringInfoData kept;

	initStringInfo(&kept);
	foreach_oid(relid, cvg_table_tree(root, AccessShareLock))
	{
		if (get_rel_relkind(relid) == RELKIND_RELATION && !may_take_late_rows(relid, taker))
			appendStringInfoString(&kept, partition_hash_text(relid));
	}
	return kept.data;
}

/* Name a detached table in a note, unless it is InvalidOid. */
static void
name_taker(CvgRemovalNote *note, Oid taker)
{
	if (!OidIsValid(taker))
		return;
	note->taker_schema = get_namespace_name(get_rel_namespace(taker));
	note->taker = get_rel_name(taker);
	note->taker_number = cvg_history_table_number(taker);
}

/* Return a clock as text, or NULL if it is empty. */
static char *
clock_text(CvgSlice clock)
{
	CvgBuf		text = cvg_new_buf();

	if (clock.len == 0)
		return NULL;
	cvg_vclock_print(clock, &text);
	return cvg_slice_string(cvg_buf_slice(&text));
}

/* Return a clock with no entry above a timestamp. */
static CvgSlice
clock_until(CvgSlice clock, CvgStamp until)
{
	CvgClockEntry *entries = palloc_array(CvgClockEntry, clock.len);
	int			n = 0;

	cvg_vclock_foreach(entry, clock)
		entries[n++] = (CvgClockEntry) {entry.id, Min(entry.value, until)};
	return cvg_make_clock(entries, n);
}

/*
 * Send the note for the tree that contains "table".  "taker" may be InvalidOid.  "kept" is the list
 * of the note that this one answers, or NULL: only the transaction that removes a partition can
 * tell which others are new.
 */
static void
write_note(Oid table, CvgStamp seen, Oid taker, const char *kept)
{
	Oid			root = cvg_registered_root(table);
	CvgNote		note;

	if (!OidIsValid(root) || (cvg_own_branch() != NULL && !cvg_branches_write(root)))
		return;
	note = cvg_note_about(CVG_NOTE_PARTITION_REMOVED, root);
	note.partition_removed.seen = seen;
	note.partition_removed.kept = kept != NULL ? kept : kept_partitions(root, taker);
	note.partition_removed.ran = clock_text(cvg_removals_ran(cvg_takers(root)->removals));
	name_taker(&note.partition_removed, taker);
	cvg_note_write(&note);
}

void
cvg_note_own_removal(Oid root, Oid taker, CvgStamp rewrites_until)
{
	CvgDb	   *db = cvg_db();
	CvgNote		note = cvg_note_about(CVG_NOTE_PARTITION_REMOVED, root);
	CvgBuf		had = cvg_new_buf();

	/* only rows with a key have replacements */
	if (!OidIsValid(taker) && cvg_rel_by_oid(root)->desc->nkeys == 0)
		return;

	/* our own writers of the partition have ended, whatever other transactions are open */
	if (cvg_vclock_set(cvg_visible_clock(db), cvg_slice_cstring(db->replica_id),
					   cvg_xactlog_stamp(db), &had) != CVG_OK)
		cvg_report_stable_too_large();
	note.partition_removed.rewrites = rewrites_until != 0;
	note.partition_removed.had = clock_text(rewrites_until == 0 ? cvg_buf_slice(&had) :
											clock_until(cvg_buf_slice(&had), rewrites_until));
	name_taker(&note.partition_removed, taker);
	cvg_note_write(&note);
}

void
cvg_partition_removed_since(Oid table, CvgStamp seen)
{
	write_note(table, seen, InvalidOid, NULL);
}

void
cvg_note_partition_removed(Oid root)
{
	CvgDb	   *db = cvg_db();

	cvg_partition_removed_since(root, cvg_vclock_get(cvg_stable_clock(db),
													 cvg_slice_cstring(db->replica_id)));
}

/* Do the work of cvg_note_removals_run(). */
static void
note_removals_run(void *arg)
{
	int			nest = cvg_limit_lock_waits();

	foreach_oid(root, cvg_note_kind_exists("partition_removed") ? cvg_registered_tables() : NIL)
	{
		if (get_rel_relkind(root) == RELKIND_PARTITIONED_TABLE &&
			cvg_removals_ran(cvg_takers(root)->removals).len > 0)
			write_note(root, PG_INT64_MAX, InvalidOid, NULL);
	}
	AtEOXact_GUC(true, nest);
}

void
cvg_note_removals_run(void)
{
	/* if a table is locked, writers need not wait: without the note, the rows are merged */
	cvg_sql_begin();
	if (cvg_own_branch() == NULL)
		cvg_rethrow_if_canceled(cvg_attempt(note_removals_run, NULL));
	cvg_sql_end();
}

void
cvg_partition_removed(Oid relid)
{
	Oid			root = cvg_command_is_foreign() ? cvg_registered_root(relid) : InvalidOid;

	if (OidIsValid(root))
		cvg_command_defer(cvg_note_partition_removed, root);
}

/* Notice each partition that another node's command drops.  A step of the object access hook. */
void
cvg_partitions_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid, void *arg)
{
	if (access == OAT_DROP && classid == RelationRelationId && subid == 0 &&
		cvg_command_is_foreign() && get_rel_relkind(objid) == RELKIND_RELATION &&
		get_rel_relispartition(objid))
		cvg_partition_removed(objid);
}

/* ----------------------------------------------------------------
 *		The other nodes
 * ----------------------------------------------------------------
 */

/* A search for the rows that one node has written after a timestamp. */
typedef struct LateRows
{
	CvgSlice	writer;			/* that node's replica id */
	CvgStamp	seen;			/* its writes after this are late; -1: all rows are */
	MemoryContext mcxt;			/* for the result */
	List	   *keys;			/* result: the keys (CvgSlice *) of the rows */
} LateRows;

/* Does a row state contain a late write? */
static bool
is_late(const LateRows *late, CvgSlice state)
{
	return state.len > 0 && cvg_rowstate_latest(state, late->writer) > late->seen;
}

/* Add a copy of a row's key to the result. */
static void
add_key(LateRows *late, CvgSlice key)
{
	MemoryContext old = MemoryContextSwitchTo(late->mcxt);
	CvgSlice   *copy = palloc(sizeof(CvgSlice));

	*copy = cvg_slice_copy(key);
	late->keys = lappend(late->keys, copy);
	MemoryContextSwitchTo(old);
}

/* Add a row to the LateRows in arg if it has a late write.  Returns true, to continue the scan. */
static bool
collect_late_row(CvgRel *info, TupleTableSlot *slot, void *arg)
{
	CvgSlice	state = cvg_rel_state(info, slot);
	CvgKey		key;

	if (is_late(arg, state))
	{
		cvg_key_of_row(info, slot, state, &key);
		add_key(arg, key.bytes);
	}
	return true;
}

/* Add the quarantined rows of a table that have a late write. */
static void
collect_from_quarantine(LateRows *late, Oid root)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgShelfScan scan;
	CvgShelved	row;

	/* a "shelf" is one of our tables for rows that are not in their own table */
	cvg_shelf_begin(&scan, CVG_QUARANTINE, root, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		if (is_late(late, row.state))
			add_key(late, row.key);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
}

/* The row of a detached table, and whether a copy of it was removed. */
typedef struct TakenRow
{
	CvgSlice	state;
	bool		was_copied;
} TakenRow;

/*
 * Is the row with this state a copy of the TakenRow, which nobody has written to since?  Equal
 * clocks show that even if a column of either table has been renamed or converted.
 */
static bool
is_copy(const TakenRow *taken, CvgSlice state)
{
	return state.len > 0 && (cvg_rowstate_compare(taken->state, state) == CVG_EQUAL ||
							 cvg_rowstate_knows(taken->state, state)) &&
		cvg_have_same_birth(taken->state, state);
}

/* Remove a row if it is a copy of the TakenRow.  A CvgLockedRowFn. */
static void
remove_if_copy(Relation leaf, CvgRel *info, TupleTableSlot *slot, void *arg)
{
	TakenRow   *taken = arg;

	taken->was_copied = is_copy(taken, cvg_rel_state(info, slot));
	if (taken->was_copied)
		cvg_remove_row(leaf, info, slot);
}

bool
cvg_remove_late_copy(Oid root, CvgSlice bytes, CvgSlice state)
{
	CvgRel	   *rel = cvg_rel_by_oid(root);
	TakenRow	taken = {state};
	CvgShelved	row;
	CvgKey		key;

	cvg_key_of_bytes(rel, bytes, &key);
	cvg_shelf_lock_quarantined(root);
	if (cvg_shelf_find(CVG_QUARANTINE, rel, &key, NULL, &row) && is_copy(&taken, row.state))
		taken.was_copied = cvg_shelf_delete(CVG_QUARANTINE, &row.tid);
	else
		(void) cvg_row_lock(rel, bytes, remove_if_copy, &taken);
	CommandCounterIncrement();
	return taken.was_copied;
}

void
cvg_note_rows_taken(Oid root, Oid taker)
{
	write_note(root, PG_INT64_MAX, taker, NULL);
}

/* Remove the rows with these keys from a table, as far as the table in a note has them too. */
static void
remove_late_copies(Oid root, List *keys, const CvgNote *note)
{
	Oid			taker = cvg_taker_named(note->partition_removed.taker_schema,
										note->partition_removed.taker,
										note->partition_removed.taker_number);
	MemoryContext mcxt;
	bool		any = false;

	if (!OidIsValid(taker) || taker == root ||
		(cvg_node_is_branch(cvg_command_author(note->id)) && !cvg_branches_write(taker)))
		return;
	mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge late copy",
								 ALLOCSET_DEFAULT_SIZES);
	foreach_ptr(CvgSlice, key, keys)
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		CvgRel	   *rel = cvg_rel_by_oid(taker);
		int			nest = cvg_rel_codec_enter(rel);
		Datum		values[CVG_MAX_KEY_COLUMNS];
		CvgFetchAnswer row = {0};

		CHECK_FOR_INTERRUPTS();

		/* either table may have got another key since */
		if (rel->desc->nkeys == cvg_rel_by_oid(root)->desc->nkeys &&
			(rel->desc->nkeys == 0 || cvg_rel_try_key(rel, *key, values) == NULL))
			cvg_row_lookup(rel, *key, &row);
		if (row.state.len > 0)
			any |= cvg_remove_late_copy(root, *key, row.state);
		cvg_codec_leave(nest);
		MemoryContextSwitchTo(old);
		MemoryContextReset(mcxt);
	}
	MemoryContextDelete(mcxt);
	if (any && cvg_own_branch() == NULL)
		write_note(root, PG_INT64_MAX, taker, note->partition_removed.kept);
}

const char *
cvg_partition_removed_arrived(const CvgNote *note)
{
	Oid			root = cvg_note_table(note);
	LateRows	late = {cvg_command_dot(note->id).replica, note->partition_removed.seen,
		CurrentMemoryContext};
	bool		are_taken = note->partition_removed.taker != NULL &&
		note->partition_removed.taker[0] != '\0' && note->partition_removed.taker_schema != NULL;
	List	   *tree;

	Assert(note->kind == CVG_NOTE_PARTITION_REMOVED);

	/* the offices have all rows that a branch could send back */
	if (!OidIsValid(root) || (cvg_own_branch() != NULL && !are_taken))
		return NULL;

	/* the note of cvg_note_own_removal() asks for nothing */
	if (note->partition_removed.had != NULL && note->partition_removed.had[0] != '\0')
		return NULL;

	/* a branch can ask only for rows that it has written, in a table that it may write */
	if (cvg_node_is_branch(cvg_command_author(note->id)))
	{
		if (!cvg_branches_write(root))
			return NULL;
		late.seen = Max(late.seen, 0);
	}

	/* the rows of the old partition must not be taken for late ones */
	cvg_background_check_table(root, true);

	/* this leaves out a partition that is being detached, whose rows are about to go with it */
	LockRelationOid(root, AccessShareLock);
	tree = get_rel_relkind(root) == RELKIND_PARTITIONED_TABLE ?
		find_all_inheritors(root, AccessShareLock, NULL) : list_make1_oid(root);
	if (cvg_rel_by_oid(root) == NULL)
		return NULL;

	if (are_taken || cvg_resent_take(root, late.writer))
		late.seen = -1;

	/* in this order, a row that leaves the quarantine meanwhile is not missed */
	collect_from_quarantine(&late, root);
	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		if (cvg_rel(leaf) != NULL &&
			strstr(note->partition_removed.kept, partition_hash_text(RelationGetRelid(leaf))) ==
				NULL)
			(void) cvg_rel_each_row(cvg_rel(leaf), leaf, collect_late_row, &late);
	}
	if (are_taken)
		remove_late_copies(root, late.keys, note);
	else
		cvg_relog_rows(root, late.keys);
	return NULL;
}
