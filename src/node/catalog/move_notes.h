/*-------------------------------------------------------------------------
 *
 * move_notes.h
 *	  An office's notes about the moves that it had lost: the table converge.move_notes.
 *
 * core/copy/lost_moves.h says what they are for.  They have a row's tag, and nothing of its key or
 * values.  The table is empty unless the office was restored.  Notes are kept for a year, for the
 * shops that stay closed.  Until the table is installed, none are kept.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_MOVE_NOTES_H
#define CVG_CATALOG_MOVE_NOTES_H

#include "node/compat.h"

#include "core/copy/lost_moves.h"
#include "utils/hsearch.h"

/* The notes about one row. */
typedef struct CvgRowNotes
{
	CvgMoveTag	tag;			/* the hash key */
	bool		is_renamed;		/* as in the CvgLineage of some version */
	int			n;
	CvgMoveNote *notes;			/* the oldest first */
} CvgRowNotes;

/* Return a hash table of all CvgRowNotes that are committed now, or are our own. */
extern HTAB *cvg_move_notes_read(void);

/* Add a note to such a hash table, and with "store" to the table, unless its delete has one. */
extern void cvg_move_note_add(HTAB *all, const CvgLineage *lineage, CvgMoveNote note, bool store);

#endif							/* CVG_CATALOG_MOVE_NOTES_H */
