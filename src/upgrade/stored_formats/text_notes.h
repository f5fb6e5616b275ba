/*-------------------------------------------------------------------------
 *
 * text_notes.h
 *	  Reading notes in the form of releases before 0.5.0.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STORED_FORMATS_TEXT_NOTES_H
#define CVG_STORED_FORMATS_TEXT_NOTES_H

#include "node/compat.h"

#include "node/catalog/commands.h"
#include "schema/notes/note_kinds.h"

/* Is this row of converge.commands a note?  If so, it is stored in *note. */
extern bool cvg_text_note_read(const CvgCommand *command, CvgNote *note);

/* Return all notes (CvgNote *) of a kind that are stored in converge.commands. */
extern List *cvg_text_notes(CvgNoteKind kind);

#endif							/* CVG_STORED_FORMATS_TEXT_NOTES_H */
