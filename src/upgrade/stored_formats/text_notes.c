/*-------------------------------------------------------------------------
 *
 * text_notes.c
 *	  Reading notes in the form of releases before 0.5.0.
 *
 * A note (CvgNote) is a message to all nodes about a table, such as a request to stop writing to
 * it.  Since 0.5.0 it is a row of converge.notes.  Earlier notes remain in tables, dumps and unsent
 * entries, and releases up to 1.1.0 wrote more of them while a node might be older.
 *
 * Such a note is a row of converge.commands whose text is an SQL comment, which begins with the
 * words for its kind and ends with the table's name.  The command's settings hold the schema, the
 * table, and three "facts", each "name=value" or empty.  Only the position of a fact counts, not
 * its name.  For example:
 *
 *   text:      -- dropped on all nodes: public.item
 *   settings:  schema=public, table=item, number=2
 *
 * The kinds are: the four notes with which all nodes stop writing to a table (a "key barrier") and
 * change the index that identifies its rows; a request to send a table's rows again; and the news
 * that a table was re-created or dropped, a partition removed, or a column added under a former
 * column's name.  schema/notes/note_kinds.h explains their fields, which are only copied here.  A
 * table's "number" tells it from earlier tables of its name.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "upgrade/stored_formats/text_notes.h"

/* How the text begins, for each kind.  Other kinds never had this form. */
static const char *const words[CVG_NUM_NOTE_KINDS] = {
	[CVG_NOTE_KEY_REQUEST] = "-- key barrier: ",
	[CVG_NOTE_KEY_ANSWER] = "-- answer to key barrier ",
	[CVG_NOTE_KEY_RELEASE] = "-- end of key barrier: ",
	[CVG_NOTE_KEY_CHANGE] = "-- key changed: ",
	[CVG_NOTE_REPLICATED_AGAIN] = "-- replicated again: ",
	[CVG_NOTE_RECREATED] = "-- created again: ",
	[CVG_NOTE_DROPPED] = "-- dropped on all nodes: ",
	[CVG_NOTE_PARTITION_REMOVED] = "-- partition removed: ",
	[CVG_NOTE_READDED] = "-- another column: ",
};

/* Return what follows the "=" in a command's i-th setting, or "". */
static const char *
setting_value(const CvgCommand *command, int i)
{
	const char *value = strchr(command->settings[i], '=');

	return value != NULL ? value + 1 : "";
}

/* Parse a fact as an integer; 0 if it is empty or no number. */
static int64
to_number(const char *text)
{
	return strtoll(text, NULL, 10);
}

/*
 * Fill in the fields for the note's kind from the values of its three facts.  "rest" is its text
 * after the first words.
 */
static void
get_facts(CvgNote *note, const char *const *facts, const char *rest)
{
	switch (note->kind)
	{
		case CVG_NOTE_KEY_REQUEST:
			note->number = to_number(facts[0]);
			note->key_request.barrier = to_number(facts[1]);
			note->key_request.if_ready = to_number(facts[2]) != 0;
			break;
		case CVG_NOTE_KEY_ANSWER:
			note->key_answer.asker = pnstrdup(rest, strcspn(rest, ":"));
			note->key_answer.barrier = strchr(rest, ':') ? to_number(strchr(rest, ':') + 1) : 0;
			note->key_answer.answer = to_number(facts[0]);
			note->key_answer.keys = facts[1];
			break;
		case CVG_NOTE_KEY_RELEASE:
			note->number = to_number(facts[0]);
			note->key_release.barrier = to_number(facts[1]);
			note->key_release.complete = to_number(facts[2]) != 0;
			break;
		case CVG_NOTE_KEY_CHANGE:
			note->number = to_number(facts[0]);
			note->key_change.columns = facts[1];
			note->key_change.named = to_number(facts[2]) != 0;
			break;
		case CVG_NOTE_REPLICATED_AGAIN:
			note->replicated_again.root_schema = facts[0];
			note->replicated_again.root = facts[1];
			note->replicated_again.skipped = facts[2];
			break;
		case CVG_NOTE_RECREATED:
			note->recreated.round = to_number(facts[0]);
			note->recreated.relid = to_number(facts[1]);
			note->recreated.dropped = to_number(facts[2]);
			note->recreated.predecessor = to_number(facts[2] + strcspn(facts[2], " "));
			break;
		case CVG_NOTE_DROPPED:
			note->number = to_number(facts[0]);
			break;
		case CVG_NOTE_PARTITION_REMOVED:
			note->partition_removed.seen = to_number(facts[0]);
			note->partition_removed.kept = facts[1];
			break;
		case CVG_NOTE_READDED:
			note->readded.column = facts[0];
			note->readded.lives = to_number(facts[1]);
			note->readded.had_former = strcmp(facts[2], "none") != 0;
			break;
		default:
			break;
	}
}

bool
cvg_text_note_read(const CvgCommand *command, CvgNote *note)
{
	const char *facts[] = {setting_value(command, 2), setting_value(command, 3),
						   setting_value(command, 4)};

	for (int kind = 0; kind < CVG_NUM_NOTE_KINDS; kind++)
	{
		if (words[kind] == NULL || strncmp(command->text, words[kind], strlen(words[kind])) != 0)
			continue;
		memset(note, 0, sizeof(CvgNote));
		note->kind = kind;
		note->id = command->id;
		note->is_text = true;
		note->schema = setting_value(command, 0);
		note->table = setting_value(command, 1);
		get_facts(note, facts, command->text + strlen(words[kind]));
		return true;
	}
	return false;
}

List *
cvg_text_notes(CvgNoteKind kind)
{
	List	   *notes = NIL;

	foreach_ptr(CvgCommand, command, words[kind] != NULL ? cvg_commands_like(words[kind]) : NIL)
	{
		notes = lappend(notes, palloc_object(CvgNote));
		(void) cvg_text_note_read(command, llast(notes));
	}
	return notes;
}
