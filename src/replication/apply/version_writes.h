/*-------------------------------------------------------------------------
 *
 * version_writes.h
 *	  Carrying out and recording what core/copy/lost_moves.h decides for the versions of a row.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_VERSION_WRITES_H
#define CVG_APPLY_VERSION_WRITES_H

#include "node/compat.h"

#include "node/catalog/move_notes.h"
#include "replication/apply/handed_rows.h"

/* What the office knows at the end of a hand-in. */
typedef struct CvgMoveFacts
{
	HTAB	   *notes;			/* from cvg_move_notes_read() */
	HTAB	   *erased;			/* from cvg_erased_deletes_read() */
	bool		is_named;		/* a person has named the branch */
} CvgMoveFacts;

/*
 * Lock and mend the versions of the row with this tag, which are under some CvgVersionKeys.  Call
 * this while an entry of a branch is applied, with a snapshot, and not as a table's owner.  Returns
 * true if a version was ever displaced, and its record needs no review any more.
 */
extern bool cvg_mend_row(CvgApply *ap, CvgStore *store, const CvgMoveTag *tag, List *keys,
						 const CvgMoveFacts *facts);

/* Apply and log an encoded change of ours, at that same point.  Returns false if it is empty. */
extern bool cvg_apply_own_change(CvgApply *ap, CvgStore *store, CvgSlice bytes);

#endif							/* CVG_APPLY_VERSION_WRITES_H */
