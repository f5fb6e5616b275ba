/*-------------------------------------------------------------------------
 *
 * key_handlers.h
 *	  Acting on other nodes' notes about the key of a table (key_notes.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_KEY_HANDLERS_H
#define CVG_SCHEMA_NOTES_KEY_HANDLERS_H

#include "node/compat.h"

#include "schema/notes/note_kinds.h"

/* These are CvgNoteHandler functions. */
extern const char *cvg_key_request_arrived(const CvgNote *request);
extern const char *cvg_key_release_arrived(const CvgNote *note);
extern const char *cvg_key_change_arrived(const CvgNote *note);

#endif							/* CVG_SCHEMA_NOTES_KEY_HANDLERS_H */
