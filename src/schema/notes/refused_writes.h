/*-------------------------------------------------------------------------
 *
 * refused_writes.h
 *	  Sending the writes that a branch has recorded as refused, once it has the right to.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_NOTES_REFUSED_WRITES_H
#define CVG_NOTES_REFUSED_WRITES_H

#include "node/compat.h"

#include "schema/notes/note_kinds.h"

/* At a branch that has adopted the access in a note, send the writes that this allows. */
extern void cvg_send_refused_writes(const CvgNote *note);

#endif							/* CVG_NOTES_REFUSED_WRITES_H */
