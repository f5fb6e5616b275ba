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

#include "access/xact.h"
#include "node/backend/transaction_list.h"
#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/versions.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "schema/notes/access_notes.h"
#include "schema/notes/notes.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* The ids of the openings that a transaction has written, in its memory. */
static List *openings = NIL;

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

/* Return the access that a valid note gives its table. */
static CvgAccess
access_in(Oid relid, const CvgNote *note)
{
	const CvgAccessNote *given = &note->branch_access;
	CvgAccess	access = {given->read, given->write, find_split_column(relid, given),
		given->deletes, cvg_command_dot(note->id)};

	(void) cvg_access_take_flags(&access, given->flags);
	return access;
}

/*
 * Store the access in a note for its locked table, unless the table has a later one.  Returns false
 * if the note is the latest, and branches read the same rows as before.
 */
static bool
store_access(Oid relid, const CvgNote *note)
{
	CvgAccess	old = cvg_table_access(relid);
	CvgAccess	access = access_in(relid, note);

	cvg_table_access_store(relid, &access);
	CommandCounterIncrement();
	return note->branch_access.opens || !cvg_access_reads_alike(&access, &old) ||
		access.split_column != old.split_column || cvg_dots_cmp(access.set, old.set) <= 0;
}

/* Find the table of a note.  Returns false if it is unknown, or the note is invalid. */
static bool
find_table(const CvgNote *note, CvgPastTable *table)
{
	return (uint64) note->branch_access.read <= CVG_REACH_ALL &&
		(uint64) note->branch_access.write <= (uint64) note->branch_access.read &&
		cvg_access_take_flags(&(CvgAccess) {}, note->branch_access.flags) &&
		cvg_history_table(cvg_slice_cstring(note->schema),
						  cvg_numbered_name(cvg_slice_cstring(note->table), (int) note->number),
						  table);
}

Oid
cvg_access_adopt(const CvgNote *note)
{
	CvgPastTable table;
	bool		is_stale;
	int			nest;

	if (!find_table(note, &table))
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
	return table.relid;
}

/* Return our present progress as text. */
static char *
progress_text(void)
{
	CvgBuf		past = cvg_new_buf();

	cvg_vclock_print(cvg_progress_clock(cvg_db()), &past);
	return cvg_slice_string(cvg_buf_slice(&past));
}

/* Write an opening, with our present progress. */
static void
write_opening(CvgNote note)
{
	MemoryContext old;

	note.opening.past = progress_text();
	note.is_withheld = true;
	cvg_note_write(&note);
	old = cvg_enter_transaction_list(&openings);
	openings = lappend(openings, pstrdup(note.id));
	MemoryContextSwitchTo(old);
	cvg_arm(CVG_ON_DDL);
}

/* Step before a commit: repeat our openings if other transactions have committed since. */
void
cvg_openings_before_commit(void)
{
	List	   *ids = openings;
	CvgNote		note;

	CVG_ASSERT_ARMED(ids != NIL);
	openings = NIL;
	foreach_ptr(char, id, ids)
	{
		if (!cvg_note_find(id, &note) || strcmp(note.opening.past, progress_text()) == 0)
			continue;
		note.opening.began = 0;
		write_opening(note);
	}
	openings = NIL;
}

/* Return the timestamp of this transaction's first insert into a table, or 0 if there is none. */
static CvgStamp
first_insert(Oid relid)
{
	CvgStamp	first = 0;

	foreach_ptr(CvgInsertedRows, rows, cvg_xactlog_inserts())
	{
		CvgSlice	name = cvg_numbered_name(cvg_slice_cstring(rows->table), rows->number);

		if ((first == 0 || rows->first < first) &&
			cvg_history_oid(cvg_slice_cstring(rows->schema), name) == relid)
			first = rows->first;
	}
	return first;
}

/* Log the rows again that this transaction has inserted into a table, as they are now. */
static void
relog_inserted(Oid relid)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	int			nest = cvg_codec_enter();
	CvgRowScan *scan = cvg_row_scan_begin(list_make1_oid(relid), snapshot, CVG_ALL_ROWS, NULL,
										  NULL);
	CvgScannedRow *row;

	while ((row = cvg_row_scan_next(scan)) != NULL)
	{
		/* another transaction's row may pass this test, and logging it again does no harm */
		if (row->location == CVG_ROW_LIVE && cvg_xactlog_is_own(cvg_rowstate_born_at(row->state)))
			cvg_relog_scanned(scan, row);
	}
	cvg_codec_leave(nest);
	UnregisterSnapshot(snapshot);
}

/* Return what branches have read of a table, in the terms of its next access. */
static CvgReach
reach_so_far(const CvgAccess *old, const CvgAccess *access)
{
	/* the rules of the past use the present split column */
	return old->read == CVG_REACH_OWN &&
		(old->split_column != access->split_column || old->is_label != access->is_label) ?
		CVG_REACH_NONE : old->read;
}

/* Would branches read more of a table with this access? */
static bool
opens_table(Oid relid, const CvgAccess *access)
{
	CvgAccess	old = cvg_table_access(relid);

	return reach_so_far(&old, access) < access->read || cvg_labels_open_more(&old, access);
}

/*
 * Write the opening of a table if branches are to read more of it, and return whether they are.
 * "inserted" is the result of first_insert().
 */
static bool
open_table(Oid relid, const CvgAccess *access, CvgStamp inserted)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_OPENING, relid);
	CvgAccess	old = cvg_table_access(relid);

	if (!opens_table(relid, access) || cvg_branches() == NIL)
		return false;
	note.number = cvg_history_table_number(relid);
	note.opening.had = reach_so_far(&old, access);
	note.opening.flags = old.is_label ? cvg_access_flags(&old) : 0;
	note.opening.began = inserted != 0 ? inserted : cvg_xactlog_stamp(cvg_db());
	write_opening(note);
	return true;
}

Oid
cvg_table_opened_by(const CvgNote *note)
{
	CvgPastTable table;
	CvgAccess	access;

	if (!find_table(note, &table) || !table.replicated)
		return InvalidOid;
	access = access_in(table.relid, note);
	return cvg_table_access(table.relid).set.stamp < access.set.stamp &&
		opens_table(table.relid, &access) ? table.relid : InvalidOid;
}

void
cvg_access_open_for(const CvgNote *note)
{
	Oid			relid = cvg_table_opened_by(note);
	CvgAccess	access;

	if (!OidIsValid(relid))
		return;
	access = access_in(relid, note);
	(void) open_table(relid, &access, 0);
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

CvgAccessNote
cvg_access_with_names(Oid relid, const CvgAccess *access)
{
	CvgAccessNote named = {access->read, access->write,
		access->split_column != 0 ? get_attname(relid, access->split_column, false) : "",
		.deletes = access->deletes,.flags = cvg_access_flags(access),
		.source = "",.through = "",.reader = ""};

	foreach_ptr(CvgColumnText, row, !access->is_label ? NIL :
				cvg_trusted_rows("SELECT coalesce(by, ''), coalesce(through, ''),"
								 " coalesce(also_read_by, '')"
								 " FROM converge_internal.label_arguments($1)", "o", relid))
	{
		named.source = row[0];
		named.through = row[1];
		named.reader = row[2];
	}
	return named;
}

/* Return a named argument with the comma before it, or "" if the value is. */
static const char *
optional_argument(const char *name, const char *value)
{
	return value[0] != '\0' ? psprintf(", %s => %s", name, quote_literal_cstr(value)) : "";
}

char *
cvg_access_arguments(const CvgAccessNote *named)
{
	CvgAccess	access;
	const char *by;

	(void) cvg_access_take_flags(&access, named->flags);
	by = access.is_label && (named->source[0] != '\0' || named->through[0] != '\0') ?
		named->source : named->by;
	return psprintf("'%s', '%s', %s, %s%s%s%s", cvg_reaches[named->read], cvg_reaches[named->write],
					by[0] != '\0' ? quote_literal_cstr(by) : "NULL",
					named->deletes ? "true" : "false", optional_argument("through", named->through),
					optional_argument("nulls", access.is_label && named->through[0] == '\0' ?
									  cvg_nulls_names[access.nulls] : ""),
					optional_argument("also_read_by", named->reader));
}

void
cvg_access_set(Oid relid, const CvgAccess *access)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_BRANCH_ACCESS, relid);
	int			npast;
	const CvgPastColumn *past = cvg_history_columns(relid, &npast);
	const CvgPastColumn *by = cvg_past_last(past, npast, access->split_column);
	CvgStamp	inserted = first_insert(relid);

	note.number = cvg_history_table_number(relid);
	note.branch_access = cvg_access_with_names(relid, access);
	note.branch_access.by_number = by != NULL ? by->number : 0;
	note.branch_access.opens = open_table(relid, access, inserted);
	cvg_note_write(&note);
	(void) store_access(relid, &note);

	/* branches get none of the changes before an opening */
	if (note.branch_access.opens && inserted != 0)
		relog_inserted(relid);
}
