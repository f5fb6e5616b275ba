/*-------------------------------------------------------------------------
 *
 * lost_commands.c
 *	  Comparing a branch's commands with those of an office that may have lost some.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/branch/lost_commands.h"
#include "group/branch/replace.h"
#include "group/members/table_settings.h"
#include "node/backend/json_fields.h"
#include "node/catalog/commands.h"
#include "node/catalog/meta.h"
#include "node/catalog/notes.h"
#include "node/catalog/record_keys.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/notes/lost_erasures.h"
#include "schema/notes/notes.h"
#include "schema/run/run_command.h"
#include "utils/snapmgr.h"

/* A command that only one of the two nodes has. */
typedef struct Command
{
	char	   *id;
	const char *text;
	uint64		digest;			/* 0 for a note */
	bool		is_refresh;
} Command;

/* Fill in a Command.  ERROR for a note, whose text has no statement.  A CvgAttemptFn. */
static void
digest_command(void *arg)
{
	Command    *command = arg;

	command->is_refresh = IsA(cvg_command_parse(command->text)->stmt, RefreshMatViewStmt);
	command->digest = cvg_command_digest(command->text);
}

/* Return a Command for a command or note. */
static Command *
make_command(char *id, const char *text)
{
	Command    *command = palloc_object(Command);

	*command = (Command) {id, text};
	cvg_rethrow_if_canceled(cvg_attempt(digest_command, command));
	return command;
}

/* Return the strings in the array that an answer has under this key. */
static List *
strings_of(const char *answer, const char *key)
{
	List	   *strings = NIL;

	foreach_ptr(char, element, cvg_json_elements(cvg_json_part(answer, key)))
		strings = lappend(strings, cvg_json_unquote(element));
	return strings;
}

/* Return the first of these commands that has the words of this one, however typed; or NULL. */
static Command *
find_equal(List *commands, const Command *command)
{
	foreach_ptr(Command, other, commands)
	{
		if (other->digest == command->digest)
			return other;
	}
	return NULL;
}

/*
 * Compare a setting that a note has changed here, and of which the office has never heard.  Returns
 * the office's new commands and notes, less a repetition.
 */
static List *
match_setting(CvgCommandMatch *match, List *others, const CvgTableSetting *ours, const char *answer)
{
	char	   *theirs;

	/* the office's own note will settle it; but a table must not become local a second time */
	foreach_ptr(Command, other, others)
	{
		if (strcmp(other->text, ours->name) != 0)
			continue;
		if (ours->kind != CVG_NOTE_MADE_LOCAL)
			return others;
		match->repetitions = lappend(match->repetitions, other->id);
		return list_delete_ptr(others, other);
	}
	theirs = cvg_json_get(cvg_json_part(answer, "settings"), ours->name);
	if (theirs != NULL && strcmp(theirs, ours->value) != 0)
		match->lost = lappend(match->lost, ours->value);
	return others;
}

/*
 * Take the office's notes about a table's key for repetitions, if they lead to the key that it has
 * here.  To run them would only drop its tombstones.  Returns the other commands and notes.
 */
static List *
match_detour(CvgCommandMatch *match, List *others, const CvgTableSetting *ours, const char *answer)
{
	char	   *theirs = cvg_json_get(cvg_json_part(answer, "settings"), ours->name);
	bool		is_same = theirs != NULL && strcmp(theirs, ours->value) == 0;
	List	   *rest = NIL;

	foreach_ptr(Command, other, others)
	{
		/* a new command may need these notes */
		if (other->digest != 0)
			return others;
	}
	foreach_ptr(Command, other, others)
	{
		if (is_same && strcmp(other->text, ours->name) == 0)
			match->repetitions = lappend(match->repetitions, other->id);
		else
			rest = lappend(rest, other);
	}
	return rest;
}

/* Return the calls that would set the lost terms at the office. */
static List *
lost_terms(const char *answer)
{
	List	   *calls = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT o.value ->> 'call' FROM jsonb_each($1::jsonb) o"
								 "   JOIN jsonb_each($2::jsonb -> 'terms') t USING (key)"
								 " WHERE o.value -> 'at' > t.value -> 'at'"
								 "   AND o.value -> 'writes' = 'true'"
								 "   AND o.value -> 'call' <> t.value -> 'call'"
								 " ORDER BY o.value -> 'depth' NULLS FIRST, o.value -> 'at'", "ss",
								 cvg_terms_as_calls(cvg_node_name), answer))
		calls = lappend(calls, row[0]);
	return calls;
}

CvgCommandMatch
cvg_match_commands(const char *answer)
{
	CvgCommandMatch match = {.absent = strings_of(answer, "absent"),
							 .is_named = cvg_json_is(answer, "named", "true")};
	List	   *ids = strings_of(answer, "others");
	List	   *texts = strings_of(answer, "texts");
	List	   *others = NIL;
	List	   *all;
	List	   *keys = NIL;

	for (int i = 0; i < Min(list_length(ids), list_length(texts)); i++)
	{
		if (!cvg_command_was_seen(list_nth(ids, i)))
			others = lappend(others, make_command(list_nth(ids, i), list_nth(texts, i)));
	}
	all = list_copy(others);
	foreach_ptr(char, id, strings_of(answer, "unseen"))
	{
		CvgCommand	stored;
		Command    *ours = make_command(id, cvg_command_find(id, &stored) ? stored.text : "");
		CvgTableSetting *setting = cvg_setting_of_note(id);
		Command    *again;

		if (setting != NULL)
			others = match_setting(&match, others, setting, answer);
		if (setting != NULL && setting->kind == CVG_NOTE_KEY_CHANGE)
			keys = lappend(keys, setting);

		/* these have left no definition behind */
		if (ours->digest == 0 || ours->is_refresh || cvg_command_has_failed(id))
			continue;
		again = find_equal(others, ours);
		others = list_delete_ptr(others, again);
		if (again != NULL)
			match.repetitions = lappend(match.repetitions, again->id);
		else if (find_equal(all, ours) == NULL)
			match.lost = lappend(match.lost, ours->id);
	}
	foreach_ptr(CvgTableSetting, key, keys)
		others = match_detour(&match, others, key, answer);
	match.lost = list_concat(match.lost, lost_terms(answer));
	foreach_ptr(Command, other, others)
		match.missed = lappend(match.missed, other->id);
	return match;
}

/* Remove the commands and notes with these ids, and log nothing. */
static void
remove_commands(List *ids)
{
	List	   *tables = list_make2_oid(cvg_relation_named(CVG_SCHEMA, "commands"),
										cvg_relation_named(CVG_SCHEMA, "notes"));
	CvgSlice   *sorted = palloc_array(CvgSlice, list_length(ids));
	int			nest = cvg_codec_enter();
	CvgRowScan *scan;
	int			n = 0;

	foreach_ptr(char, id, ids)
		sorted[n++] = cvg_slice_cstring(id);
	n = cvg_slices_sort(sorted, n);
	cvg_lock_for_copy(tables);
	PushCopiedSnapshot(GetLatestSnapshot());
	scan = cvg_row_scan_begin(tables, GetActiveSnapshot(), CVG_ALL_ROWS, NULL, NULL);
	while (cvg_row_scan_next(scan) != NULL)
	{
		CvgReader	key = cvg_reader(cvg_row_scan_key(scan));
		CvgSlice	id = cvg_get_value(&key).bytes;
		int			at = cvg_slices_find(sorted, n, id);

		if (at < n && cvg_slice_eq(sorted[at], id))
			cvg_row_scan_remove(scan);
	}
	PopActiveSnapshot();
	cvg_codec_leave(nest);
	CommandCounterIncrement();
}

void
cvg_align_commands(const CvgCommandMatch *match)
{
	List	   *access_notes;

	foreach_ptr(char, id, match->repetitions)
		cvg_command_set_result(id, NULL);
	if (match->absent == NIL)
		return;

	/* the erasures of a named branch are in its offer, and are taken after its rows */
	foreach_ptr(char, id, match->is_named ? NIL : match->absent)
	{
		CvgNote		note;

		if (cvg_note_find(id, &note) && note.kind == CVG_NOTE_ERASURE)
			cvg_record_lost_erasure(&note);
	}

	/* a lost access is taken back, so its note has to count if another office still has it */
	access_notes = cvg_note_ids("branch_access");
	remove_commands(match->absent);
	foreach_ptr(char, id, access_notes)
	{
		if (cvg_note_row_find(id) == NULL)
			cvg_command_unmark_seen(id);
	}
	cvg_record_keys_trim(PG_INT64_MAX);
}
