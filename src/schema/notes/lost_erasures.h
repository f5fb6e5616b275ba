/*-------------------------------------------------------------------------
 *
 * lost_erasures.h
 *	  Keeping an erased row from coming back with the backup of an office.
 *
 * An erasure (erasures.c) expects that its row has been deleted.  But a restored office may have
 * lost that delete, or have taken it for half of a move, and put the row back as a stand-in
 * (core/copy/lost_moves.h).  All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_NOTES_LOST_ERASURES_H
#define CVG_NOTES_LOST_ERASURES_H

#include "node/compat.h"

#include "schema/notes/note_kinds.h"
#include "utils/jsonb.h"
#include "utils/relcache.h"

/*
 * Delete the rows of these lost erasures (CvgNote *) on all nodes, unless a branch has brought that
 * delete.  Returns a further note for each, which erases it.  Scans each table at most once.
 */
extern List *cvg_delete_erased_rows(List *notes);

/*
 * Delete the row with this key on all nodes, if it stands in for that of an erasure.  It has a
 * birth of its own, so the result has a further note (CvgNote *) that erases it; otherwise it is
 * NIL.
 */
extern List *cvg_delete_stand_in(Relation root, const CvgNote *note, Jsonb *key);

/* At a branch, record the key of an erasure that the office has lost, if we have its tombstone. */
extern void cvg_record_lost_erasure(const CvgNote *note);

#endif							/* CVG_NOTES_LOST_ERASURES_H */
