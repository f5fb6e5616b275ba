/*-------------------------------------------------------------------------
 *
 * text_notes.c
 *	  Reading and writing notes in the form of releases before 0.5.0.
 *
 * A note (CvgNote) is a message to all nodes about a table, such as a request to stop writing to
 * it.  Since 0.5.0 it is a row of converge.notes.  While a member runs an older release,
 * schema/notes/notes.c uses the form in this file instead.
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

#include "upgrade/legacy/text_notes.h"
#include "utils/builtins.h"

/* How the text begins, for each kind.  Other kinds are sent only when all have converge.notes. */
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

/* ----------------------------------------------------------------
 *		Writing
 * ----------------------------------------------------------------
 */

/* Return the fact "name=value", or an empty one if value is NULL. */
static char *
text_fact(const char *name, const char *value)
{
	return value != NULL ? psprintf("%s=%s", name, value) : pstrdup("");
}

/* Return the fact "name=value" for a number. */
static char *
number_fact(const char *name, int64 value)
{
	return psprintf("%s=" INT64_FORMAT, name, value);
}

/* Fill in the three facts that most notes about a key have: the table's number, value and flag. */
static void
put_key_facts(const CvgNote *note, char **facts, char *value, bool flag)
{
	facts[0] = number_fact("number", note->number);
	facts[1] = value;
	facts[2] = number_fact("flag", flag);
}

/*
 * Fill in a note's three facts, and return the part of its text between the first words and the
 * table's name.  ERROR for a kind that older releases do not know.
 */
static const char *
put_facts(const CvgNote *note, char **facts)
{
	switch (note->kind)
	{
		case CVG_NOTE_KEY_REQUEST:
			put_key_facts(note, facts, number_fact("value", note->key_request.barrier),
						  note->key_request.if_ready);
			return "";
		case CVG_NOTE_KEY_ANSWER:
			facts[0] = number_fact("answer", note->key_answer.answer);
			facts[1] = text_fact("keys", note->key_answer.keys);
			return psprintf("%s:" INT64_FORMAT ": ", note->key_answer.asker,
							note->key_answer.barrier);
		case CVG_NOTE_KEY_RELEASE:
			put_key_facts(note, facts, number_fact("value", note->key_release.barrier),
						  note->key_release.complete);
			return "";
		case CVG_NOTE_KEY_CHANGE:
			put_key_facts(note, facts, text_fact("value", note->key_change.columns),
						  note->key_change.named);
			return "";
		case CVG_NOTE_REPLICATED_AGAIN:
			facts[0] = text_fact("root_schema", note->replicated_again.root_schema);
			facts[1] = text_fact("root", note->replicated_again.root);
			facts[2] = text_fact("skipped", note->replicated_again.skipped);
			return "";
		case CVG_NOTE_RECREATED:
			facts[0] = number_fact("round", note->recreated.round);
			facts[1] = number_fact("relid", note->recreated.relid);
			facts[2] = psprintf("dropped=" INT64_FORMAT " " INT64_FORMAT, note->recreated.dropped,
								note->recreated.predecessor);
			return "";
		case CVG_NOTE_DROPPED:
			facts[0] = number_fact("number", note->number);
			return "";
		case CVG_NOTE_PARTITION_REMOVED:
			facts[0] = number_fact("seen", note->partition_removed.seen);
			facts[1] = text_fact("kept", note->partition_removed.kept);
			return "";
		case CVG_NOTE_READDED:
			facts[0] = text_fact("column", note->readded.column);
			facts[1] = number_fact("lives", note->readded.lives);
			facts[2] = text_fact("former", note->readded.had_former ? "written" : "none");
			return psprintf("%s of table ", quote_identifier(note->readded.column));
		default:
			ereport(ERROR,
					(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
					 errmsg("a node with an older release of pg_converge has joined during this "
							"migration"),
					 errhint("Retry the transaction.")));
	}
}

void
cvg_text_note_write(const CvgNote *note)
{
	CvgCommand	command = {.id = note->id,
						   .role = GetUserNameFromId(GetUserId(), false),
						   .settings = {text_fact("schema", note->schema),
										text_fact("table", note->table), "", "", "", ""}};
	const char *middle = put_facts(note, &command.settings[2]);

	Assert(note->id != NULL);
	command.text = psprintf("%s%s%s", words[note->kind], middle,
							quote_qualified_identifier(note->schema, note->table));
	cvg_command_write(&command);
	cvg_command_set_result(command.id, NULL);
}

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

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
