/*-------------------------------------------------------------------------
 *
 * notes.h
 *	  Writing and reading notes (note_kinds.h).
 *
 * All functions need a transaction and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_NOTES_H
#define CVG_SCHEMA_NOTES_NOTES_H

#include "node/compat.h"

#include "node/catalog/notes.h"
#include "schema/notes/note_kinds.h"

/* Return a note of a kind with the schema and name of a table.  Its other fields are empty. */
extern CvgNote cvg_note_about(CvgNoteKind kind, Oid relid);

/*
 * Send a note as part of this transaction, and set its id.  This works even while the node is
 * joining, or is applying another node's changes.
 */
extern void cvg_note_write(CvgNote *note);

/* Call write(arg), whose writes to our own tables are then sent in the same cases as a note. */
extern void cvg_write_as_origin(void (*write) (void *arg), void *arg);

/* Fill in a note from a row of converge.notes.  Returns false if its kind is unknown. */
extern bool cvg_note_decode(const CvgNoteRow *row, CvgNote *note);

/* Read the row of converge.notes with this id; false if there is none, or its kind is unknown. */
extern bool cvg_note_find(const char *id, CvgNote *note);

/* Return all nodes' notes (CvgNote *) of a kind that have this table's name, oldest first. */
extern List *cvg_notes_about(Oid relid, CvgNoteKind kind);

/*
 * Return the notes (CvgNote *) that have the kind of a pattern, and equal the pattern in each of
 * its fields that is not empty (0, false, "" or NULL).  The oldest comes first.
 */
extern List *cvg_notes_like(const CvgNote *pattern);

/*
 * Return a subset of cvg_notes_like() that includes the note with the highest round (a count of how
 * often a table of that name was re-created) or, for kinds without rounds, the highest number.  The
 * pattern must have only a kind and a table's name.  This stays cheap for a name that has been
 * reused many times.
 */
extern List *cvg_highest_notes_like(const CvgNote *pattern);

/* Return the replicated table that now has the name in a note, or InvalidOid. */
extern Oid	cvg_note_table(const CvgNote *note);

/*
 * A function that acts on another node's note, in the transaction that applies the note.  Returns
 * NULL, or a message that says why it could not, which is recorded as the note's result.
 */
typedef const char *(*CvgNoteHandler) (const CvgNote *note);

/*
 * The handler for each kind of note, or NULL.  note_handlers.c sets this pointer, since a direct
 * reference would make the handlers and their caller depend on each other.
 */
extern const CvgNoteHandler *cvg_note_handlers;

#endif							/* CVG_SCHEMA_NOTES_NOTES_H */
