/*-------------------------------------------------------------------------
 *
 * text_notes.h
 *	  Notes in the form that releases before 0.5.0 read and write.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LEGACY_TEXT_NOTES_H
#define CVG_LEGACY_TEXT_NOTES_H

#include "node/compat.h"

#include "node/catalog/commands.h"
#include "schema/notes/note_kinds.h"

/* Add a note, which has its id, to converge.commands. */
extern void cvg_text_note_write(const CvgNote *note);

/* Is this row of converge.commands a note?  If so, it is stored in *note. */
extern bool cvg_text_note_read(const CvgCommand *command, CvgNote *note);

/* All such notes (CvgNote *) of a kind. */
extern List *cvg_text_notes(CvgNoteKind kind);

#endif							/* CVG_LEGACY_TEXT_NOTES_H */
