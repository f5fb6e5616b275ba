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

#include "schema/notes/note_kinds.h"

/* A note about a table of this node, whose other fields are empty. */
extern CvgNote cvg_note_about(CvgNoteKind kind, Oid relid);

/* Send a note, even while joining or applying another node's entry.  Sets its id. */
extern void cvg_note_write(CvgNote *note);

/* Read a row of converge.notes; false if there is none, or its kind is unknown. */
extern bool cvg_note_find(const char *id, CvgNote *note);

/* All nodes' notes (CvgNote *) of a kind about tables with this one's name, oldest first. */
extern List *cvg_notes_about(Oid relid, CvgNoteKind kind);

/* Those that are like a given one in all of its fields that are not empty, oldest first. */
extern List *cvg_notes_like(const CvgNote *pattern);

/*
 * Fewer of those, for a pattern that has only a table's name.  Among them is the one with the
 * highest round, or else the highest number.
 */
extern List *cvg_highest_notes_like(const CvgNote *pattern);

/* The replicated table that has the note's name now, or InvalidOid. */
extern Oid	cvg_note_table(const CvgNote *note);

/* Act on another node's note.  Returns why that was not possible, for the record, or NULL. */
typedef const char *(*CvgNoteHandler) (const CvgNote *note);

/* By kind; set by note_handlers.c, which is in a higher layer than its callers. */
extern const CvgNoteHandler *cvg_note_handlers;

#endif							/* CVG_SCHEMA_NOTES_NOTES_H */
