/*-------------------------------------------------------------------------
 *
 * apply_command.c
 *	  Applying a replicated command or note at its place among the changes of a transaction.
 *
 * The apply code (replication/apply) calls this file for each new row of converge.commands or
 * converge.notes.  We store the row and act on it at once, because later changes of the same
 * transaction may need what the command creates.
 *
 * The command, its row, its result and the progress (how far we have applied each node's log)
 * commit in one local transaction, which applies no other entry.  So the command runs exactly once,
 * even after a crash, and keeps its locks no longer than its own entry needs.  Its lock timeout is
 * short, because users queue behind it; after a timeout the whole transaction is retried.  If the
 * command fails for a lasting reason, the error is recorded and the rest of the entry is applied.
 *
 * A command may alter tables that this transaction has open.  They are closed first, and opened
 * again when the next change needs them.
 *
 * A node that was created from a dump or copy already has the effects of the commands that
 * converge.seen_commands lists.  Those are skipped: running them again might drop newer objects.
 *
 * CvgApply is the state of the applying transaction.  We set these of its flags: "alone" (it has
 * applied a command or note, and takes no further entry), "twinned" (the last command was a twin),
 * and "twin_entry" (the entry contains a twin, so its rows may have been written here too).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/shmem/view_waits.h"
#include "replication/apply/apply_int.h"
#include "replication/schema_calls.h"
#include "schema/notes/notes.h"
#include "schema/notes/object_names.h"
#include "schema/notes/removed_partitions.h"
#include "schema/run/apply_command.h"
#include "schema/run/arrival.h"
#include "schema/run/background.h"
#include "schema/run/dropped_values.h"
#include "schema/run/rulings.h"
#include "schema/run/run_command.h"
#include "schema/run/truncated_tables.h"
#include "schema/run/twin_tables.h"
#include "schema/turns/stale_reads.h"
#include "storage/log/changelog.h"
#include "storage/table/relcache.h"
#include "storage/tombstone/tombstone.h"
#include "upgrade/stored_formats/text_notes.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/* Close all tables, including those of the log, as at the end of a transaction. */
static void
close_tables(CvgApply *ap)
{
	cvg_apply_close_tables(ap);
	cvg_log_flush();
}

/*
 * Fill *row from a change that inserts into converge.notes.  Returns false if the change lacks the
 * kind or the facts, as a row of converge.commands does.
 */
static bool
read_note_row(const CvgDescriptor *desc, const CvgChange *change, CvgNoteRow *row)
{
	*row = (CvgNoteRow) {cvg_slice_string(change->keys[0].bytes)};
	for (int i = 0; i < change->ncolumns; i++)
	{
		CvgSlice	name = desc->columns[change->cols[i]].name;
		CvgCodec	codec;
		bool		isnull;

		if (cvg_slice_eq(name, cvg_slice_cstring("kind")))
			row->kind = cvg_slice_string(change->values[i].bytes);
		if (!cvg_slice_eq(name, cvg_slice_cstring("facts")) ||
			change->values[i].kind == CVG_VALUE_NULL)
			continue;
		cvg_codec_init(&codec, JSONBOID, -1, CurrentMemoryContext);
		row->facts = DatumGetJsonbP(cvg_codec_get(&codec, change->values[i], &isnull));
	}
	return row->kind != NULL && row->facts != NULL;
}

/* Look ahead at ap->change, and read it if it is a note. */
static void
foresee_change(CvgApply *ap)
{
	const CvgDescriptor *desc = ap->descs[ap->change.descriptor];
	CvgNoteRow	row;

	if (ap->change.op == CVG_OP_INSERT && ap->change.nkeys == 1 &&
		cvg_descriptor_is_commands(desc) && read_note_row(desc, &ap->change, &row))
		cvg_foresee_note(&row);
}

/*
 * Scan encoded changes ahead of applying them, and pass each note to rulings.c, which needs a
 * migration's record before its first command.  Returns the number of bytes in complete changes.
 *
 * A malformed change is skipped here; it is reported when it is applied.
 */
size_t
cvg_foresee_changes(CvgApply *ap, CvgSlice bytes)
{
	MemoryContext old = MemoryContextSwitchTo(ap->row_mcxt);
	size_t		used = 0;

	while (used < bytes.len)
	{
		CvgSlice	left = cvg_slice(bytes.data + used, bytes.len - used);
		size_t		size = cvg_change_size(left);
		CvgReader	reader = cvg_reader(left);
		CvgError	err;

		if (size == 0 || size > left.len)
			break;
		used += size;
		if (cvg_change_decode(&reader, ap->descs, ap->body.ndescriptors, &ap->change, &err) ==
			CVG_OK)
			foresee_change(ap);
		MemoryContextReset(ap->row_mcxt);
	}
	MemoryContextSwitchTo(old);
	return used;
}

/* End the look-ahead over the current entry, and note whether it contains a twin. */
void
cvg_entry_foreseen(CvgApply *ap)
{
	ap->foreseeing = false;

	/* write the inserts that earlier entries have batched */
	cvg_bulk_flush(ap);
	ap->twin_entry = cvg_accept_ddl != CVG_ACCEPT_OFF && cvg_foreseen_has_twin();
}

/*
 * Tell this node's sessions which objects and tables a received migration has changed, so that they
 * notice outdated reads (schema/turns/stale_reads.c).  id is the id of its record.
 */
static void
announce_migration(CvgApply *ap, const char *id)
{
	bool		is_repeated;
	const CvgRecord *record = cvg_note_has_arrived(id, &is_repeated);

	/* a resync has to recognize the rows that a migration inserted when it ran a second time */
	if (is_repeated && ap->repeated_inserts != NULL)
		cvg_repeated_inserts_add(ap->repeated_inserts, record->migration.origin, record->inserted);
	if (is_repeated && cvg_log_conflicts)
		cvg_report_twin_tables(record);

	/* a resync does not say which migration wrote which rows, so anything may have changed */
	if (record == NULL || ap->resyncing)
		cvg_stale_note_arrival(NULL);
	if (record != NULL)
		cvg_stale_note_arrival(&record->migration);
	for (int i = 0; i < ap->body.ndescriptors; i++)
	{
		Oid			relid = cvg_rel_named(ap->descs[i]->schema, ap->descs[i]->table);

		if (OidIsValid(relid) && !cvg_descriptor_is_commands(ap->descs[i]))
			cvg_stale_note_written(relid);
	}
}

/*
 * Call the handler of a received note, and mark the note as seen or as failed.
 *
 * A note that changes a table's key, the index that identifies its rows for replication, is ignored
 * if it follows a twin: our own run of the command has given the table that key, or a later one.
 */
static void
handle_note(CvgApply *ap, const CvgNote *note)
{
	CvgNoteHandler handler = ap->twinned && note->kind == CVG_NOTE_KEY_CHANGE ? NULL :
		cvg_note_handlers[note->kind];
	const char *error = handler != NULL ? handler(note) : NULL;

	if (note->kind == CVG_NOTE_MIGRATION)
	{
		announce_migration(ap, note->id);
		ap->twinned = false;
	}
	if (error != NULL || note->is_text)
		cvg_command_set_result(note->id, error);
	else
		cvg_command_mark_seen(note->id);
}

/* Does the current entry change a user's table? */
static bool
entry_has_rows(const CvgApply *ap)
{
	for (int i = 0; !ap->resyncing && i < ap->body.ndescriptors; i++)
	{
		if (!cvg_slice_eq(ap->descs[i]->schema, cvg_slice_cstring(CVG_SCHEMA)))
			return true;
	}
	return false;
}

/*
 * Before a command removes a partition, return the quarantined rows that can return to its table.
 * The command's node has done so when it applied our commands and writes, while here they may still
 * wait for the sweep.  That node logs those again that it keeps (schema/send/unreturned_rows.c).
 */
static void
return_rows_before(CvgApply *ap, const CvgCommand *command)
{
	const CvgArrivedStep *arrived =
		cvg_accept_ddl != CVG_ACCEPT_OFF ? cvg_ruling_on(command->id) : NULL;

	for (int i = 0; arrived != NULL && i < arrived->step->ntouches; i++)
	{
		const CvgTouch *touch = &arrived->step->touches[i];
		Oid			relid = cvg_may_remove_partition(touch) && touch->thing.part[0] == '\0' ?
			cvg_thing_table(touch->thing) : InvalidOid;
		Oid			root = OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;

		if (OidIsValid(root) && root != relid && cvg_shelf_maybe_quarantined(root, NULL))
			cvg_store_open(root)->recheck_all = true;
	}
	close_tables(ap);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();
}

/* Queue or run a received command, and end the wait that background.c notes for a REFRESH. */
static void
handle_command(CvgApply *ap, const CvgCommand *command)
{
	bool		is_taken;

	/* ERROR until we have joined, if the dump that our schema came from may include it */
	cvg_check_runs_command(command->id);

	/* if this fails because an earlier refresh is running, the wait goes on until the retry */
	is_taken = !cvg_takes_lost_items() &&
		cvg_background_take(command, cvg_command_run_pending, ap->resyncing, entry_has_rows(ap));
	PG_TRY();
	{
		if (!is_taken)
			return_rows_before(ap, command);
		ap->twinned = !is_taken && !cvg_command_arrived(command);
	}
	PG_FINALLY();
	{
		cvg_view_wait_end(ap->db, command->id);
	}
	PG_END_TRY();
}

/* Run the command, or handle the note, that is stored under this id, unless it was seen before. */
static void
handle_command_or_note(CvgApply *ap, const char *id)
{
	CvgCommand	command;
	CvgNote		note;
	bool		is_command;

	if (cvg_command_was_seen(id))
		return;
	is_command = cvg_command_find(id, &command);

	/* a note in the form of releases before 0.5.0 is a row of converge.commands */
	if (is_command ? cvg_text_note_read(&command, &note) : cvg_note_find(id, &note))
		handle_note(ap, &note);
	else if (is_command)
		handle_command(ap, &command);
}

void
cvg_apply_stored(const char *id)
{
	CvgApply   *ap = cvg_apply_state();
	MemoryContext old;

	close_tables(ap);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();

	old = MemoryContextSwitchTo(ap->xact_mcxt);
	handle_command_or_note(ap, id);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();

	/* a resync merges its rows next; an entry may have more notes of the same TRUNCATE */
	if (ap->joining)
		cvg_run_truncations(ap);
	MemoryContextSwitchTo(old);
	ap->alone = true;
}

/*
 * Do the work that this transaction's commands have deferred until the end of their entry.  Does
 * nothing if the transaction has applied no command or note.
 */
void
cvg_apply_finish_commands(CvgApply *ap)
{
	List	   *tables;

	if (!ap->alone)
		return;
	close_tables(ap);
	cvg_run_truncations(ap);
	tables = cvg_command_run_deferred();
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();

	/* any row of these tables may have changed, so check all their quarantined rows again */
	foreach_oid(relid, tables)
	{
		Oid			root = cvg_registered_root(relid);

		if (OidIsValid(root))
			cvg_store_open(root)->recheck_all = true;
	}
}

/*
 * Apply a change that inserts into converge.commands or converge.notes, and act on the new row.
 * Raises a serialization failure if this transaction has already applied another entry.
 */
void
cvg_apply_command(CvgApply *ap, CvgMap *map, const CvgChange *change)
{
	MemoryContext old;
	char	   *id;

	Assert(IsTransactionState());
	Assert(ActiveSnapshotSet());
	cvg_apply_context(change, map);
	if (ap->counts.entries > 0)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("replicated command must run in a transaction of its own")));
	cvg_bulk_close(ap);

	/* the id has to outlive the memory of the change */
	id = MemoryContextStrdup(ap->xact_mcxt, cvg_slice_string(change->keys[0].bytes));
	cvg_apply_change(ap, map, change);
	cvg_apply_context(NULL, NULL);
	cvg_apply_stored(id);

	/* take over newer rules for merging columns from the entry's descriptors */
	old = MemoryContextSwitchTo(ap->xact_mcxt);
	cvg_entry_adopt_strategies(ap);
	MemoryContextSwitchTo(old);
}

/*
 * Run a command from the background queue (background.c) in the current apply transaction, together
 * with the work that it defers.
 */
void
cvg_apply_pending(const CvgCommand *command)
{
	CvgApply   *ap = cvg_apply_state();

	Assert(IsTransactionState());
	Assert(ActiveSnapshotSet());
	cvg_command_run_pending(command);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();
	ap->alone = true;
	cvg_apply_finish_commands(ap);
}
