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

/*
 * Handle another node's request to stop writes to a table: store a hold on the table if that is
 * possible, and send an answer.  Always returns NULL.
 */
extern const char *cvg_key_request_arrived(const CvgNote *request);

/*
 * Handle the note that ends another node's hold on a table.  ERROR if the key is about to change
 * and the table has quarantined changes here.  Otherwise returns NULL.
 */
extern const char *cvg_key_release_arrived(const CvgNote *note);

/*
 * Handle the note that another node has changed a table's key, by making the same change here.
 * Returns NULL, or a message if this node has missed the change because it did not replicate the
 * table yet.  cvg_key_changes_were_missed() later finds the note by that message.
 */
extern const char *cvg_key_change_arrived(const CvgNote *note);

#endif							/* CVG_SCHEMA_NOTES_KEY_HANDLERS_H */
