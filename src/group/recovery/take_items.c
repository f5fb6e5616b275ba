/*-------------------------------------------------------------------------
 *
 * take_items.c
 *	  Running lost commands and notes at the office, and logging them again.
 *
 * An item is stored under its old id, as a write of this office, and is then treated as one that
 * has arrived.  So a command runs once and with the rights of a peer's, is a twin if somebody has
 * repeated it, and reaches the nodes that lack it.
 *
 * Each migration is one transaction, together with the notes before it.  But if a command needs a
 * person, those before it commit, since the person may have to fill a column that they add.  They
 * take the record of their migration along, so the other commands later arrive without one.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/recovery/harm.h"
#include "group/recovery/key_changes.h"
#include "group/recovery/take_items.h"
#include "node/backend/scope.h"
#include "node/catalog/stale_tables.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/peer/worker_main.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/apply/apply.h"
#include "replication/apply/apply_int.h"
#include "schema/history/sent_defaults.h"
#include "schema/notes/access_notes.h"
#include "schema/notes/erasures.h"
#include "schema/run/apply_command.h"
#include "schema/run/late_rows.h"
#include "schema/run/rulings.h"
#include "schema/run/run_command.h"
#include "storage/ipc.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* The state of cvg_take_items(). */
typedef struct Taking
{
	List	   *items;
	int			done;			/* how many have been committed */
	int			limit;			/* the item that needs a person, or their number */
	int			at;				/* the item at hand */
	CvgDelay	delay;			/* at "limit" */
	MemoryContext mcxt;			/* outlives the transactions */
	List	   *open;			/* the migrations of which this transaction has run commands */
} Taking;

/* Return a copy of a string, which may be NULL, that outlives the transaction. */
static char *
kept(const Taking *t, const char *text)
{
	return text != NULL ? MemoryContextStrdup(t->mcxt, text) : NULL;
}

/* Stop before the item at hand, if there is a problem.  Returns whether there is. */
static bool
stops_for(Taking *t, CvgDelay delay)
{
	if (delay.problem == NULL)
		return false;
	t->limit = t->at;
	t->delay = (CvgDelay) {kept(t, delay.problem), kept(t, delay.remedy), kept(t, delay.query),
	kept(t, delay.details), kept(t, delay.item)};
	return true;
}

/* Return the delay for an item that has failed with this error. */
static CvgDelay
delay_of_failure(const CvgLostItem *item, const char *error, bool can_be_skipped)
{
	const char *text = cvg_item_text(item);

	return (CvgDelay) {
		"a lost command or call fails on this node",
		psprintf(
			"Correct the cause, and the recovery goes on by itself. A role may be missing, or a "
			"lost write that the command needs. A superuser sees the error here.%s",
			!can_be_skipped ?
				"" :
				psprintf(" To go on without the command:\nSELECT converge.settle_migration(%s);",
						 quote_literal_cstr(item->id))),
		NULL,
		psprintf("The recovery waits at: %s\nThe error is: %s", text ? text : item->id, error),
		can_be_skipped ? item->id : NULL};
}

/* Insert the row of a command or note.  "arg" is its CvgLostItem. */
static void
store_item(void *arg)
{
	const CvgLostItem *item = arg;

	if (item->kind == CVG_ITEM_COMMAND)
		cvg_command_write_json(item->fields);
	else
		cvg_note_row_add(item->id, item->row.kind,
						 JsonbToCString(NULL, &item->row.facts->root, VARSIZE(item->row.facts)));
}

/* Declare the branch of the CvgLostItem "arg". */
static void
declare_branch(void *arg)
{
	const CvgLostItem *item = arg;
	bool		is_new = cvg_branch_find(item->branch) == NULL;

	cvg_values_open(item->branch, item->owns);
	cvg_branch_declare(item->branch, item->owns, cvg_command_stamp(item->id));
	if (is_new)
		cvg_branch_end_sessions(item->branch);
}

/* Has somebody here changed the same setting of the table as a note, but later? */
static bool
is_overruled(const CvgNote *note)
{
	List	   *alike = note->kind != CVG_NOTE_KEY_CHANGE && note->kind != CVG_NOTE_OPTIONS &&
		note->kind != CVG_NOTE_MADE_LOCAL ? NIL :
		cvg_notes_like(&(CvgNote) {note->kind,.schema = note->schema,.table = note->table,
					   .number = note->number});

	return alike != NIL &&
		cvg_command_stamp(((CvgNote *) llast(alike))->id) > cvg_command_stamp(note->id);
}

/* Take a note. */
static void
take_note(const Taking *t, const CvgLostItem *item)
{
	if (item->note.kind == CVG_NOTE_BRANCH_ACCESS)
		cvg_access_open_for(&item->note);
	if (is_overruled(&item->note))
	{
		cvg_command_mark_seen(item->id);
		cvg_apply_stored(item->id);
		return;
	}
	cvg_write_as_origin(store_item, unconstify(CvgLostItem *, item));
	if (item->note.kind == CVG_NOTE_KEY_CHANGE)
		cvg_take_key_change(item, list_copy_tail(t->items, t->at + 1));
	else
		cvg_apply_stored(item->id);
}

/* The sent defaults of a command, and those that were computed for it here. */
typedef struct Defaults
{
	List	   *sent;
	List	   *computed;
} Defaults;

/* Compute the Defaults "arg", in place of running their command.  A CvgEditFn. */
static CvgEdited
compute_defaults(RawStmt *raw, void *arg)
{
	((Defaults *) arg)->computed = cvg_defaults_compute(raw->stmt);
	return CVG_EDITED_AWAY;
}

/* Write the missing notes of the Defaults "arg". */
static void
write_secrets(void *arg)
{
	const Defaults *d = arg;

	foreach_ptr(CvgSentDefault, sent, d->sent)
	{
		foreach_ptr(CvgSentDefault, ours, d->computed)
		{
			if (strcmp(ours->column, sent->column) == 0 &&
				cvg_note_row_find(sent->secret_note) == NULL)
				cvg_note_row_add(sent->secret_note, "secret",
								 cvg_trusted_text("SELECT jsonb_strip_nulls(jsonb_build_object("
												  "'value', $1, 'text', $2))", "ss",
												  cvg_default_secret(ours),
												  cvg_default_text(ours)));
			CommandCounterIncrement();
		}
	}
}

/* Compute anew what the new columns of a command were filled from, if no branch was told that. */
static void
replace_secrets(const CvgLostItem *item)
{
	Defaults	d = {0};

	foreach_ptr(CvgSentDefault, sent, cvg_step_details(item->migration->record, item->id).defaults)
	{
		if (strstr(sent->secret_note, CVG_WITHHELD_MARK) != NULL &&
			cvg_note_row_find(sent->secret_note) == NULL)
			d.sent = lappend(d.sent, sent);
	}
	if (d.sent == NIL)
		return;
	cvg_command_run_edited(&item->command, cvg_accept_ddl, compute_defaults, &d);
	cvg_write_as_origin(write_secrets, &d);
}

/* Announce the migration of a command, unless that has been done, or its record is stored. */
static void
open_migration(Taking *t, const CvgLostItem *migration)
{
	if (migration == NULL || list_member_ptr(t->open, migration) || !cvg_item_is_lost(migration))
		return;
	cvg_foresee_note(&migration->row);
	t->open = lappend(t->open, unconstify(CvgLostItem *, migration));
}

/* Mark the materialized view that a command has filled, if any, since the rows are yet to come. */
static void
mark_filled_view(const CvgLostItem *item)
{
	const CreateTableAsStmt *create = (CreateTableAsStmt *) item->stmt;
	const RefreshMatViewStmt *refresh = (RefreshMatViewStmt *) item->stmt;
	const RangeVar *name = item->stmt == NULL || item->follows_rows ? NULL :
		IsA(create, CreateTableAsStmt) ? create->into->rel :
		IsA(refresh, RefreshMatViewStmt) ? refresh->relation : NULL;
	Oid			relid = name != NULL ? cvg_item_relation(item, name) : InvalidOid;

	if (OidIsValid(relid) && get_rel_relkind(relid) == RELKIND_MATVIEW)
		cvg_stale_table_mark(relid);
}

/* Take a command.  If that turns out to need a person, raise an ERROR that undoes it. */
static void
take_command(Taking *t, const CvgLostItem *item)
{
	Snapshot	before = RegisterSnapshot(GetLatestSnapshot());
	int64		moved = cvg_late_rows_moved();
	CvgDelay	delay = {0};

	if (item->migration != NULL)
		replace_secrets(item);
	cvg_write_as_origin(store_item, unconstify(CvgLostItem *, item));
	cvg_apply_stored(item->id);
	if (cvg_command_has_failed(item->id) && !cvg_command_is_settled(item->id) &&
		!item->follows_rows)
		delay = delay_of_failure(item, cvg_apply_state()->command_error, true);
	else if (cvg_late_rows_moved() != moved)
		delay = cvg_harm_done(item, before);
	UnregisterSnapshot(before);
	if (stops_for(t, delay))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg_internal("%s", delay.problem)));
	mark_filled_view(item);
}

/* Has a command been repeated here, so that it will not run? */
static bool
is_twin(const CvgLostItem *item)
{
	const CvgArrivedStep *arrived = item->migration == NULL ? NULL :
		cvg_ruling_on(item->id) != NULL ? cvg_ruling_on(item->id) : cvg_ruling_again(item->id);

	return arrived != NULL && arrived->ruling.is_twin;
}

/* Take the item at hand, and return true; or stop before it. */
static bool
take_item(Taking *t, const CvgLostItem *item)
{
	List	   *open = list_copy(t->open);

	/* the item may give their rows another key or table, record them, or show them to branches */
	cvg_erase_restored_rows(item->erasures);
	open_migration(t, item->migration);
	if (!is_twin(item))
	{
		if (stops_for(t, cvg_foresee_harm(item, NIL)))
		{
			t->open = open;
			return false;
		}
		cvg_keep_values_of_drop(item);
	}
	if (item->kind == CVG_ITEM_COMMAND)
		take_command(t, item);
	else if (item->kind == CVG_ITEM_NOTE)
		take_note(t, item);
	else
		cvg_write_as_origin(declare_branch, unconstify(CvgLostItem *, item));
	t->open = list_delete_ptr(t->open, unconstify(CvgLostItem *, item));
	return true;
}

/* Delete the rows that the erasures among these items have erased. */
static void
delete_erased_rows(List *items)
{
	List	   *notes = NIL;

	foreach_ptr(CvgLostItem, item, items)
	{
		if (item->kind == CVG_ITEM_NOTE && item->note.kind == CVG_NOTE_ERASURE)
			notes = lappend(notes, &item->note);
	}
	cvg_erase_restored_rows(notes);
}

/* Take the next items in one transaction, up to the end of a migration.  "arg" is the Taking. */
static void
take_some(void *arg)
{
	Taking	   *t = arg;
	int			next = t->done;
	bool		has_ended = false;

	t->open = NIL;
	t->at = next;
	cvg_apply_begin();
	(void) set_config_option("session_replication_role", "replica", PGC_SUSET, PGC_S_SESSION,
							 GUC_ACTION_LOCAL, true, 0, false);

	/* as in a resync, any row may be older than the command, and wait for its later version */
	cvg_apply_resyncing(NULL);
	cvg_suspend_in_transaction(CVG_ORDINARY_ARRIVAL, true);
	PushCopiedSnapshot(GetTransactionSnapshot());
	if (next == 0)
		delete_erased_rows(t->items);
	for (; next < t->limit && !has_ended; next++)
	{
		const CvgLostItem *item = list_nth(t->items, next);

		t->at = next;
		if (cvg_item_is_lost(item) && !take_item(t, item))
			break;
		has_ended = (item->record != NULL || item->follows_rows) && t->open == NIL;
	}
	foreach_ptr(CvgLostItem, migration, t->open)
		take_note(t, migration);
	PopActiveSnapshot();
	(void) cvg_apply_commit();
	t->done = next;
}

CvgDelay
cvg_take_items(List *items)
{
	Taking		t = {items,.limit = list_length(items),.mcxt = CurrentMemoryContext};

	while (t.done < t.limit)
	{
		int			limit = t.limit;
		ErrorData  *error = cvg_worker_attempt(take_some, &t);

		MemoryContextSwitchTo(t.mcxt);
		if (error != NULL && (cvg_command_may_retry(error) ||
							  error->sqlerrcode == ERRCODE_QUERY_CANCELED))
			ReThrowError(error);
		if (error != NULL && t.limit == limit)
			(void) stops_for(&t, delay_of_failure(list_nth(items, t.at),
												  psprintf("%s\n%s\n%s", error->message,
														   error->detail ? error->detail : "",
														   error->hint ? error->hint : ""), false));
		if (cvg_worker_is_spent)
			proc_exit(0);
	}
	return t.delay;
}
