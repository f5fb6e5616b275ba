/*-------------------------------------------------------------------------
 *
 * lookup.h
 *	  Finding a row by its key, whether it is live, deleted or quarantined.
 *
 * All three places are searched with one snapshot, so a row that moves between them is found
 * exactly once.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_LOOKUP_H
#define CVG_TABLE_LOOKUP_H

#include "node/compat.h"

#include "access/skey.h"
#include "core/log/wire.h"
#include "executor/tuptable.h"
#include "storage/table/relinfo.h"
#include "storage/table/relkey.h"

/*
 * Fill in a zeroed answer, except for its stable clock.  The key is given as in a change, or is the
 * birth of a row without one.  A stable tombstone counts as absent.  A live row without a state was
 * written while triggers were off, and is returned only if there is nothing else.  Call inside
 * cvg_rel_codec_enter().
 */
extern void cvg_row_lookup(CvgRel *root, CvgSlice key, CvgFetchAnswer *answer);

/*
 * cvg_row_lookup() for comparisons.  If the row was put back over its tombstone, it is returned in
 * beside, which the caller has zeroed.  No clock covers such a row, though it may have a state.
 */
extern void cvg_row_lookup_with(CvgRel *root, CvgSlice key, CvgFetchAnswer *answer,
								CvgFetchAnswer *beside);

/*
 * Lock the live row of a key against changes to the end of the transaction, and call fn
 * for it, with the relation that it is in.  False if there is none.
 */
typedef void (*CvgLockedRowFn) (Relation leaf, CvgRel *info, TupleTableSlot *slot, void *arg);
extern bool cvg_row_lock(CvgRel *root, CvgSlice key, CvgLockedRowFn fn, void *arg);

/*
 * A copy of the last version of a key that this transaction has written in or after a command,
 * deleted or not; or NULL.
 */
extern TupleTableSlot *cvg_row_written_since(Relation leaf, CvgRel *info, const CvgKey *key,
											 CommandId command);

/* Does a snapshot show a row of this key in a leaf? */
extern bool cvg_row_is_there(Relation leaf, CvgRel *info, const CvgKey *key, Snapshot snapshot);

#endif							/* CVG_TABLE_LOOKUP_H */
