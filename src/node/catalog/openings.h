/*-------------------------------------------------------------------------
 *
 * openings.h
 *	  What branches could read before their terms were widened.
 *
 * The change log has the past of a table, such as rows that were deleted in order to open it.  So
 * whoever lets a branch read more writes an *opening*, a note that branches do not get.  It has the
 * former terms and the progress of its node, and is repeated at the commit if that has grown.  The
 * entries that this covers are stripped under the former terms too, and the branch copies the table
 * instead.
 *
 * So is the entry that has the note, except for the rows that its transaction has inserted into the
 * opened table (CvgOpened).  A branch thus never commits a migration without them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_OPENINGS_H
#define CVG_CATALOG_OPENINGS_H

#include "node/compat.h"

#include "core/log/stripper.h"

/* The value of converge.notes.kind; schema/notes/note_kinds.h has the fields. */
#define CVG_OPENING_NOTE	"opening"

/*
 * Narrow the rules with which an entry was surveyed to what the named branch could read when that
 * was written, and set surveyed->opened.  Allocates in the current memory context.
 */
extern void cvg_narrow_to_past(const char *branch, const CvgEntryHeader *header,
							   CvgStripper *surveyed, CvgRule *rules);

#endif							/* CVG_CATALOG_OPENINGS_H */
