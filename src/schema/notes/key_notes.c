/*-------------------------------------------------------------------------
 *
 * key_notes.c
 *	  The notes with which nodes change the key of a table together.
 *
 * All nodes must identify the rows of a table by the same key.  To change it, a node raises a "key
 * barrier" (core/schema/key_barrier.h has the protocol): it sends a request to stop writing, waits
 * for all members' answers, and then sends a release and the change in one transaction.
 *
 * This file has the side of that node, for schema/turns/barrier.c and
 * schema/replicate/change_key.c.  key_handlers.c has the side of the other nodes.
 *
 * A node "misses" a change if the note arrives before the table is replicated there.  The user can
 * make up for it later, by changing the key on that node alone.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/commands.h"
#include "node/catalog/history.h"
#include "schema/notes/key_notes.h"
#include "schema/notes/notes.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "storage/log/attach.h"

/* ----------------------------------------------------------------
 *		Writing and reading
 * ----------------------------------------------------------------
 */

/* Return a note about a table, with the number that tells it from earlier tables of its name. */
static CvgNote
numbered_note(CvgNoteKind kind, Oid relid)
{
	CvgNote		note = cvg_note_about(kind, relid);

	note.number = cvg_history_table_number(relid);
	return note;
}

Oid
cvg_key_note_table(const CvgNote *note)
{
	return cvg_history_oid(cvg_slice_cstring(note->schema),
						   cvg_numbered_name(cvg_slice_cstring(note->table), (int) note->number));
}

void
cvg_key_note_request(Oid relid, CvgStamp stamp, bool if_ready)
{
	CvgNote		note = numbered_note(CVG_NOTE_KEY_REQUEST, relid);

	note.key_request.barrier = stamp;
	note.key_request.if_ready = if_ready;
	cvg_note_write(&note);
}

void
cvg_key_note_release(Oid relid, CvgStamp stamp, bool complete, const char *excused)
{
	CvgNote		note = numbered_note(CVG_NOTE_KEY_RELEASE, relid);

	note.key_release.barrier = stamp;
	note.key_release.complete = complete;
	note.key_release.excused = excused;
	cvg_note_write(&note);
}

void
cvg_key_note_change(Oid relid, const char *columns, bool named, const char *excused)
{
	CvgNote		note = numbered_note(CVG_NOTE_KEY_CHANGE, relid);

	note.key_change.columns = columns;
	note.key_change.named = named;
	note.key_change.excused = excused;
	cvg_note_write(&note);
}

List *
cvg_key_replies(CvgStamp stamp)
{
	CvgNote		pattern = {CVG_NOTE_KEY_ANSWER,.key_answer = {cvg_db()->node_name, stamp}};
	List	   *replies = NIL;

	foreach_ptr(CvgNote, note, cvg_notes_like(&pattern))
	{
		CvgKeyReply *reply = palloc_object(CvgKeyReply);

		*reply = (CvgKeyReply) {cvg_command_author(note->id), note->key_answer.answer,
		note->key_answer.keys};
		replies = lappend(replies, reply);
	}
	return replies;
}

/* ----------------------------------------------------------------
 *		Changes that this node has missed
 * ----------------------------------------------------------------
 */

/*
 * Return the notes (CvgNote *) of the changes of a table's key that this node has missed since the
 * last change that it followed, oldest first.  A missed note has an error recorded as its result.
 */
static List *
missed_changes(Oid relid)
{
	List	   *missed = NIL;

	foreach_ptr(CvgNote, note, cvg_notes_about(relid, CVG_NOTE_KEY_CHANGE))
		missed = cvg_command_has_failed(note->id) ? lappend(missed, note) : NIL;
	return missed;
}

/* Does the table now have the key that a note announces? */
static bool
has_key_of(Oid relid, const CvgNote *note)
{
	return strcmp(cvg_present_key(relid), note->key_change.columns) == 0;
}

bool
cvg_key_changes_were_missed(Oid relid)
{
	List	   *missed = missed_changes(relid);

	return missed != NIL && !has_key_of(relid, llast(missed));
}

bool
cvg_key_change_was_missed(Oid relid, const char *columns)
{
	bool		found = false;

	foreach_ptr(CvgNote, note, missed_changes(relid))
		found |= strcmp(note->key_change.columns, columns) == 0;
	return found && cvg_key_changes_were_missed(relid);
}

void
cvg_key_changes_caught_up(Oid relid)
{
	List	   *missed = missed_changes(relid);

	foreach_ptr(CvgNote, note, missed != NIL && has_key_of(relid, llast(missed)) ? missed : NIL)
		cvg_command_set_result(note->id, NULL);
}
