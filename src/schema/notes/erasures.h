/*-------------------------------------------------------------------------
 *
 * erasures.h
 *	  Removing the copies of a row's old values on all nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_NOTES_ERASURES_H
#define CVG_NOTES_ERASURES_H

#include "node/compat.h"

#include "schema/notes/note_kinds.h"
#include "utils/relcache.h"

/*
 * Erase the rows of a table that have the values of the jsonb object "key", here and on all nodes.
 * "bytes" is the encoded key, or empty in a table without one.  Returns the number of copies here.
 */
extern int64 cvg_erase(Relation root, Datum key, CvgSlice bytes);

/* The CvgNoteHandler for a CVG_NOTE_ERASURE. */
extern const char *cvg_erasure_arrived(const CvgNote *note);

#endif							/* CVG_NOTES_ERASURES_H */
