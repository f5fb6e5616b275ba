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

/* Return an access of a table with the present names of its columns and sources. */
extern CvgAccessNote cvg_access_with_names(Oid relid, const CvgAccess *access);

/* Return the arguments of set_branch_access() after the table, for a valid access. */
extern char *cvg_access_arguments(const CvgAccessNote *named);

/* Give a replicated table this access, on all nodes. */
extern void cvg_access_set(Oid relid, const CvgAccess *access);

/*
 * Store the access in another node's note, unless its table has a later one.  Returns the table,
 * locked, if it is replicated, and otherwise InvalidOid.
 */
extern Oid	cvg_access_adopt(const CvgNote *note);

/* Return the table of which branches would read more if a note were adopted, or InvalidOid. */
extern Oid	cvg_table_opened_by(const CvgNote *note);

/* Write the opening of that table, for a note whose own opening is lost.  Call before adopting. */
extern void cvg_access_open_for(const CvgNote *note);

/* Write the opening for the values that a branch gains.  Call before cvg_branch_declare(). */
extern void cvg_values_open(const char *name, const char *owns);

#endif							/* CVG_NOTES_ACCESS_NOTES_H */
