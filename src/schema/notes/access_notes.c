/*-------------------------------------------------------------------------
 *
 * access_notes.c
 *	  The notes by which all nodes learn of a table's access for branches.
 *
 * Of concurrent notes the later one wins, in whichever order they arrive.  A note names its table
 * and column with their numbers, so it finds them after a rename.  A node that joins gets the
 * access with the table's history instead (schema/history/access_record.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/losses.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/versions.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/notes/access_notes.h"
#include "schema/notes/notes.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "storage/table/key_names.h"
#include "storage/table/relcache.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* Return the column that has or had the name and number in a note, or 0. */
static AttrNumber
find_split_column(Oid relid, const CvgAccessNote *access)
{
	int			npast;
	const CvgPastColumn *past = cvg_history_columns(relid, &npast);

	for (int i = 0; i < npast && access->by[0] != '\0'; i++)
	{
		if (cvg_slice_eq(past[i].name, cvg_slice_cstring(access->by)) &&
			Max(past[i].number, 1) == Max(access->by_number, 1))
			return past[i].attnum;
	}
	return InvalidAttrNumber;
}

/*
 * Store the access in a note for its locked table, unless the table has a later one.  Returns false
 * if the note is the latest, and branches read the same rows as before.
 */
static bool
store_access(Oid relid, const CvgNote *note)
{
	const CvgAccessNote *given = &note->branch_access;
	CvgDot		set = {cvg_slice(note->id, strcspn(note->id, ":")), cvg_command_stamp(note->id)};
	CvgAccess	old = cvg_table_access(relid);
	CvgAccess	access = {given->read, given->write, find_split_column(relid, given),
		given->deletes, set};

	cvg_table_access_store(relid, &access);
	CommandCounterIncrement();
	return given->opens || access.read != old.read || access.split_column != old.split_column ||
		cvg_dots_cmp(set, old.set) <= 0;
}

/* The argument of send_refused(). */
typedef struct Refused
{
	Relation	root;
	CvgColumnText *loss;		/* see cvg_refused_writes() */
} Refused;

/* If the row of a refused write is still here, and may be sent now, do that.  A CvgAttemptFn. */
static void
send_refused(void *arg)
{
	const Refused *r = arg;
	CvgRel	   *rel = cvg_rel(r->root);
	CvgRule		rule = cvg_branch_rule(cvg_db()->node_name, rel->desc);
	CvgSlice	key = cvg_key_from_json(r->root, rel,
										DirectFunctionCall1(jsonb_in, CStringGetDatum(r->loss[1])));
	int			nest = cvg_rel_codec_enter(rel);
	CvgFetchAnswer row = {0};

	cvg_row_lookup(rel, key, &row);
	cvg_codec_leave(nest);
	if (row.state.len > 0 &&
		cvg_rowstate_last_write(row.state).stamp == pg_strtoint64(r->loss[2]) &&
		cvg_gate_test(&rule, CVG_OP_INSERT, key, row.state, rel->desc->on_delete) ==
			CVG_NO_OFFENCE &&
		cvg_relog_row(rel, key))
		cvg_loss_retract(pg_strtoint64(r->loss[0]));
}

/*
 * At a branch that has got the right to write a table, send the writes that it had to record for
 * lack of that (schema/ddl/attached_writes.c).  One that fails stays on record.
 */
static void
send_refused_writes(Oid relid)
{
	Relation	root = table_open(relid, NoLock);

	foreach_ptr(CvgColumnText, loss, cvg_refused_writes(relid))
		cvg_rethrow_if_canceled(cvg_attempt(send_refused, &(Refused) {root, loss}));
	table_close(root, NoLock);
}

Oid
cvg_access_adopt(const CvgNote *note)
{
	CvgPastTable table;
	bool		is_stale;
	int			nest;

	if ((uint64) note->branch_access.read > CVG_REACH_ALL ||
		(uint64) note->branch_access.write > (uint64) note->branch_access.read)
		return InvalidOid;
	if (!cvg_history_table(cvg_slice_cstring(note->schema),
						   cvg_numbered_name(cvg_slice_cstring(note->table), (int) note->number),
						   &table))
		return InvalidOid;
	nest = cvg_limit_lock_waits();
	LockRelationOid(table.relid, ShareUpdateExclusiveLock);
	AtEOXact_GUC(true, nest);

	/* a table that was made local meanwhile gets the access too, as on the note's node */
	if (get_rel_name(table.relid) == NULL)
		return InvalidOid;
	is_stale = store_access(table.relid, note);
	if (!cvg_registration_find(table.relid, NULL))
		return InvalidOid;
	if (is_stale && cvg_own_branch() != NULL)
		cvg_stale_table_mark(table.relid);
	if (is_stale && cvg_own_branch() != NULL && cvg_branches_write(table.relid))
		send_refused_writes(table.relid);
	return table.relid;
}

/* Write an opening, with our present progress. */
static void
write_opening(CvgNote note)
{
	CvgBuf		past = cvg_new_buf();

	cvg_vclock_print(cvg_progress_clock(cvg_db()), &past);
	note.opening.past = cvg_slice_string(cvg_buf_slice(&past));
	note.is_withheld = true;
	cvg_note_write(&note);
}

/* Write the opening of a table if branches are to read more of it, and return whether they are. */
static bool
open_table(Oid relid, const CvgAccess *access)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_OPENING, relid);
	CvgAccess	old = cvg_table_access(relid);

	/* the rules of the past use the present split column */
	note.opening.had = old.read == CVG_REACH_OWN && old.split_column != access->split_column ?
		CVG_REACH_NONE : old.read;
	note.number = cvg_history_table_number(relid);
	if (note.opening.had >= access->read || cvg_branches() == NIL)
		return false;

	/* what commits from now on must be later than the opening */
	(void) cvg_lock_table_tree(relid, ShareLock);
	write_opening(note);
	return true;
}

void
cvg_values_open(const char *name, const char *owns)
{
	const CvgBranch *branch = cvg_branch_find(name);
	CvgNote		note = {CVG_NOTE_OPENING,.opening = {.branch = name}};

	if (branch != NULL)
	{
		note.opening.had = CVG_REACH_OWN;
		note.opening.added = cvg_trusted_text("SELECT array_agg(v) FROM (SELECT unnest($1::text[])"
											  " EXCEPT SELECT unnest($2::text[])) a (v)", "ss",
											  owns, cvg_array_text(branch->owns));
	}
	if (branch == NULL || note.opening.added != NULL)
		write_opening(note);
}

void
cvg_access_set(Oid relid, const CvgAccess *access)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_BRANCH_ACCESS, relid);
	int			npast;
	const CvgPastColumn *past = cvg_history_columns(relid, &npast);
	const CvgPastColumn *by = cvg_past_last(past, npast, access->split_column);

	note.number = cvg_history_table_number(relid);
	note.branch_access = (CvgAccessNote) {access->read, access->write,
		by != NULL ? cvg_slice_string(by->name) : "", by != NULL ? by->number : 0, access->deletes};
	note.branch_access.opens = open_table(relid, access);
	cvg_note_write(&note);
	(void) store_access(relid, &note);
}
