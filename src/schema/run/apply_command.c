/*-------------------------------------------------------------------------
 *
 * apply_command.c
 *	  Obeying a command or a note that arrives as a row.  That happens between
 *	  the changes before it and those after it, which may need what it creates.
 *
 * The command, its row, its outcome and the entry's progress are one local transaction that has no
 * other entry.  So the command runs once, whatever crashes, and holds its locks no longer than its
 * own entry needs.  It waits for a lock only as long as users may be kept waiting behind it; then
 * the whole transaction is tried again.  If the command fails, that is recorded and the entry goes
 * on.
 *
 * It may change tables that this transaction has open, so they are closed first, and opened again
 * when the next change needs them.
 *
 * A node made from a dump or copy of another one has its tables as the commands left them, and
 * converge.seen_commands lists those commands.  Running them again might drop what was created
 * since.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "replication/apply/apply_int.h"
#include "schema/notes/notes.h"
#include "schema/notes/removed_partitions.h"
#include "schema/run/arrival.h"
#include "schema/run/background.h"
#include "schema/run/rulings.h"
#include "schema/run/run_command.h"
#include "schema/turns/stale_reads.h"
#include "storage/log/changelog.h"
#include "storage/table/relcache.h"
#include "upgrade/legacy/text_notes.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/* Close all tables, including those of the log, as at the end of a transaction. */
static void
close_tables(CvgApply *ap)
{
	cvg_apply_close_tables(ap);
	cvg_log_flush();
}

/* A row of converge.notes, from the change that inserts it; false if a column is missing. */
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

/* What is wrong with a change is reported when it is applied. */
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
		CvgNoteRow	row;
		CvgError	err;

		if (size == 0 || size > left.len)
			break;
		used += size;
		if (cvg_change_decode(&reader, ap->descs, ap->body.ndescriptors, &ap->change, &err) ==
				CVG_OK &&
			ap->change.op == CVG_OP_INSERT && ap->change.nkeys == 1 &&
			cvg_descriptor_is_commands(ap->descs[ap->change.descriptor]) &&
			read_note_row(ap->descs[ap->change.descriptor], &ap->change, &row))
			cvg_foresee_note(&row);
		MemoryContextReset(ap->row_mcxt);
	}
	MemoryContextSwitchTo(old);
	return used;
}

void
cvg_entry_foreseen(CvgApply *ap)
{
	ap->foreseeing = false;
	cvg_bulk_flush(ap);
	ap->twin_entry = cvg_accept_ddl != CVG_ACCEPT_OFF && cvg_foreseen_has_twin();
}

/* Let this node's sessions know what has become outdated.  A resync does not say who wrote what. */
static void
announce_migration(CvgApply *ap, const char *id)
{
	bool		is_repeated;
	const CvgRecord *record = cvg_note_has_arrived(id, &is_repeated);

	if (is_repeated && ap->repeated_inserts != NULL)
		cvg_repeated_inserts_add(ap->repeated_inserts, record->migration.origin, record->inserted);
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

/* The key that a twin has given its new table is that of ours, or an earlier one. */
static void
obey_note(CvgApply *ap, const CvgNote *note)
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
		cvg_command_note(note->id, error);
	else
		cvg_command_seen(note->id);
}

/* Do what a row of converge.commands or converge.notes says. */
static void
obey(CvgApply *ap, const char *id)
{
	CvgCommand	command;
	CvgNote		note;
	bool		is_command;

	if (cvg_command_was_seen(id))
		return;
	is_command = cvg_command_find(id, &command);
	if (is_command ? cvg_text_note_read(&command, &note) : cvg_note_find(id, &note))
		obey_note(ap, &note);
	else if (is_command)
	{
		cvg_check_runs_command(id);
		ap->twinned = !cvg_background_take(&command, cvg_command_is_due, ap->resyncing) &&
			!cvg_command_arrived(&command);
	}
}

void
cvg_apply_finish_commands(CvgApply *ap)
{
	List	   *tables;

	if (!ap->alone)
		return;
	close_tables(ap);
	tables = cvg_command_finish();
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();

	/* any row of these may have changed, so look at all that are quarantined */
	foreach_oid(relid, tables)
	{
		Oid			root = cvg_registered_root(relid);

		if (OidIsValid(root))
			cvg_store_open(root)->recheck_all = true;
	}
}

void
cvg_apply_command(CvgApply *ap, CvgMap *map, const CvgChange *change)
{
	MemoryContext old;
	char	   *id;

	cvg_apply_context(change, map);
	if (ap->counts.entries > 0)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("replicated command must run in a transaction of its own")));
	cvg_bulk_close(ap);
	id = MemoryContextStrdup(ap->xact_mcxt, cvg_slice_string(change->keys[0].bytes));
	cvg_apply_change(ap, map, change);
	cvg_apply_context(NULL, NULL);
	close_tables(ap);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();

	old = MemoryContextSwitchTo(ap->xact_mcxt);
	obey(ap, id);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();
	cvg_entry_adopt_strategies(ap);
	MemoryContextSwitchTo(old);
	ap->alone = true;
}

void
cvg_apply_pending(const CvgCommand *command)
{
	CvgApply   *ap = cvg_apply_state();

	cvg_command_is_due(command);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();
	ap->alone = true;
	cvg_apply_finish_commands(ap);
}
