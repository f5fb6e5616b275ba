/*-------------------------------------------------------------------------
 *
 * truncations.h
 *	  The note by which a large TRUNCATE travels, and the tables that it may be sent for.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_TRUNCATIONS_H
#define CVG_SCHEMA_NOTES_TRUNCATIONS_H

#include "schema/notes/note_kinds.h"

#include "nodes/pg_list.h"

/*
 * Can this node do without the deletes of the rows of a plain table or leaf partition, as far as
 * its options, subscriptions and quarantine go?  The caller has locked it.
 */
extern bool cvg_truncation_suits(Oid leaf);

/* Return a digest of the bounds of these tables (OIDs), and of the foreign keys that need them. */
extern char *cvg_truncation_layout(List *leaves);

/*
 * Answer a peer that wants to truncate the tables with these names, given as the literal of a
 * text[], and that has this layout and this cvg_progress_clock(): can this node do without the
 * deletes?  May wait briefly.
 */
extern bool cvg_truncation_is_welcome(const char *names, const char *layout, CvgSlice progress);

/* Send the notes for these tables (OIDs), which are held on all nodes and locked here. */
extern void cvg_note_truncations(List *leaves);

/* Remove the rows that another node has truncated.  A CvgNoteHandler. */
extern const char *cvg_truncation_arrived(const CvgNote *note);

#endif							/* CVG_SCHEMA_NOTES_TRUNCATIONS_H */
