/*-------------------------------------------------------------------------
 *
 * lookup.h
 *	  What there is of one row, by its key: wherever it is, as it is committed.
 *
 * Live row, tombstone and quarantined row are looked for with one snapshot, so
 * a row that is just moving between them is found in one place.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_LOOKUP_H
#define CVG_TABLE_LOOKUP_H

#include "compat.h"

#include "access/skey.h"
#include "core/gossip/wire.h"
#include "executor/tuptable.h"
#include "table/relinfo.h"
#include "table/relkey.h"
#include "utils/relcache.h"

/*
 * Fill in what was found, zero before: all but what is stable here.  The key is
 * given as in a change, or as the birth of a row without one.  A tombstone that is
 * stable counts as absent.  A live row without a state was written while triggers were
 * off; it is found if there is nothing else.
 *
 * Types with text need cvg_codec_enter() around the call.
 */
extern void cvg_row_lookup(CvgRel *root, CvgSlice key, CvgFetchAnswer *answer);

/*
 * cvg_row_lookup() for comparisons.  If the row was put back over its tombstone, it is returned in beside,
 * which the caller has zeroed.  No clock covers such a row, though it may have a state.
 */
extern void cvg_row_lookup_with(CvgRel *root, CvgSlice key, CvgFetchAnswer *answer, CvgFetchAnswer *beside);

/*
 * Lock the live row of a key against changes to the end of the transaction, and call fn
 * for it, with the relation that it is in.  False if there is none.
 */
typedef void (*CvgLockedRowFn) (Relation leaf, CvgRel *info, TupleTableSlot *slot, void *arg);
extern bool cvg_row_lock(CvgRel *root, CvgSlice key, CvgLockedRowFn fn, void *arg);

/* Does a snapshot show a row of this key in a leaf? */
extern bool cvg_row_is_there(Relation leaf, CvgRel *info, const CvgKey *key, Snapshot snapshot);

/* Scan keys of a key index, without arguments; equality is the index's own. */
extern void cvg_key_scan_init(Relation index, int nkeys, ScanKeyData *keys);

#endif							/* CVG_TABLE_LOOKUP_H */
