/*-------------------------------------------------------------------------
 *
 * schema_notes.c
 *	  The notes by which all nodes learn of a rule for future tables.
 *
 * A note names the schema and the owner as they were called when it was written.  So a node that
 * joins takes the rules of its peer, and only the notes that the peer did not have by then
 * (group/copy/join_extras.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/commands.h"
#include "schema/notes/notes.h"
#include "schema/notes/schema_notes.h"

void
cvg_schema_rule_set(Oid schema, Oid owner, CvgSchemaRule rule)
{
	CvgNamedRule named = cvg_schema_rule_named(schema, owner, &rule);
	CvgNote		note = {CVG_NOTE_SCHEMA_RULE,.schema = named.schema,
		.schema_rule = {named.owner, named.arguments}};

	cvg_note_write(&note);
	(void) cvg_schema_rule_arrived(&note);
}

CvgNamedRule
cvg_rule_in_note(const CvgNote *note)
{
	return (CvgNamedRule) {note->schema, note->schema_rule.owner, cvg_command_stamp(note->id),
		note->schema_rule.arguments};
}

const char *
cvg_schema_rule_arrived(const CvgNote *note)
{
	CvgNamedRule rule = cvg_rule_in_note(note);

	cvg_schema_rule_store(&rule);
	return NULL;
}

CvgStamp
cvg_latest_rule_note(void)
{
	List	   *notes = cvg_notes_like(&(CvgNote) {CVG_NOTE_SCHEMA_RULE});

	return notes != NIL ? cvg_command_stamp(((CvgNote *) llast(notes))->id) : 0;
}

void
cvg_adopt_rule_notes(CvgStamp after)
{
	foreach_ptr(CvgNote, note, cvg_notes_like(&(CvgNote) {CVG_NOTE_SCHEMA_RULE}))
	{
		if (cvg_command_stamp(note->id) > after)
			(void) cvg_schema_rule_arrived(note);
	}
}
