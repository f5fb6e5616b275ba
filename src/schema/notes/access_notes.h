/*-------------------------------------------------------------------------
 *
 * access_notes.h
 *	  The notes by which all nodes learn of a table's access for branches.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_NOTES_ACCESS_NOTES_H
#define CVG_NOTES_ACCESS_NOTES_H

#include "node/compat.h"

#include "node/catalog/terms.h"
#include "schema/notes/note_kinds.h"

/* Give a replicated table this access, on all nodes. */
extern void cvg_access_set(Oid relid, const CvgAccess *access);

/* Give a table the access that another node has set.  A CvgNoteHandler. */
extern const char *cvg_branch_access_arrived(const CvgNote *note);

#endif							/* CVG_NOTES_ACCESS_NOTES_H */
