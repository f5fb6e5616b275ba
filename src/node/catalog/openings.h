/*-------------------------------------------------------------------------
 *
 * openings.h
 *	  What branches could read before their terms were widened.
 *
 * The change log has the past of a table, such as rows that were deleted in order to open it.  So
 * whoever lets a branch read more writes an *opening*, a note that branches do not get.  It has the
 * progress of its node, and the former terms.  The entries that this covers, and the one that has
 * the note, are stripped under the former terms too.  The branch copies the table instead.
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
 * was written.  Allocates in the current memory context.
 */
extern void cvg_narrow_to_past(const char *branch, const CvgEntryHeader *header,
							   const CvgStripper *surveyed, CvgRule *rules);

#endif							/* CVG_CATALOG_OPENINGS_H */
