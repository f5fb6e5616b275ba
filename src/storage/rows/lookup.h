/*-------------------------------------------------------------------------
 *
 * lookup.h
 *	  Finding a row by its key, whether it is live, deleted or quarantined.
 *
 * This serves other nodes that ask for a whole row, the functions that compare and repair tables,
 * and the code that captures local writes.  The table, the tombstones and the quarantined rows are
 * searched with one snapshot, so a row that moves between them is found exactly once.
 *
 * Keys in bytes are encoded as in a change.  In a table without a key, they are the row's birth.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_LOOKUP_H
#define CVG_ROWS_LOOKUP_H

#include "node/compat.h"

#include "access/skey.h"
#include "core/log/wire.h"
#include "executor/tuptable.h"
#include "storage/table/relinfo.h"
#include "storage/table/relkey.h"

/*
 * Look up a row, and fill in *answer, which the caller has zeroed.  Its field "found" becomes 1 for
 * a live or quarantined row, 2 for a tombstone, and stays 0 otherwise; "stable" is not set.
 *
 * A tombstone that is due for removal, because no concurrent write can still arrive, counts as
 * absent.  A live row without a state was written while triggers were off, and is returned only if
 * there is nothing else.  Call this inside cvg_rel_codec_enter().
 */
extern void cvg_row_lookup(CvgRel *root, CvgSlice key, CvgFetchAnswer *answer);

/*
 * Look up a row like cvg_row_lookup(), and also detect a live row that was put back without
 * triggers after its deletion.  The live row is then returned in *answer, and its tombstone in
 * *beside, which the caller has zeroed.  No logged write accounts for such a row, though it may
 * have a state.
 */
extern void cvg_row_lookup_both(CvgRel *root, CvgSlice key, CvgFetchAnswer *answer,
								CvgFetchAnswer *beside);

/*
 * Return the state of a row or tombstone in one of our own tables whose key is one text in ASCII.
 * It is empty if there is none.
 */
extern CvgSlice cvg_row_state_by_name(Oid relid, const char *name);

/* Receives a locked row, and the leaf that it is in. */
typedef void (*CvgLockedRowFn) (Relation leaf, CvgRel *info, TupleTableSlot *slot, void *arg);

/*
 * Lock the live row of a key against changes until the end of the transaction, and call fn for it.
 * That may be NULL.  Returns false if there is no such row.
 */
extern bool cvg_row_lock(CvgRel *root, CvgSlice key, CvgLockedRowFn fn, void *arg);

/*
 * Likewise for the row of a plain table or leaf partition that has or had a version at this place,
 * which a registered snapshot sees.
 */
extern void cvg_row_lock_version(Oid leaf, ItemPointerData tid, CvgLockedRowFn fn, void *arg);

/*
 * Return a copy of the last version of a key's row that this transaction has written in or after
 * "command", even if that version is deleted by now.  Returns NULL if there is none.
 */
extern TupleTableSlot *cvg_row_written_since(Relation leaf, CvgRel *info, const CvgKey *key,
											 CommandId command);

/* Does a snapshot show a row of this key in a leaf? */
extern bool cvg_row_is_there(Relation leaf, CvgRel *info, const CvgKey *key, Snapshot snapshot);

/*
 * Does a row have this key?  Ask that even of one that the index of the key has led to: after the
 * table has lost writes, an entry may lead to a newer row in the same place.
 */
extern bool cvg_row_has_key(CvgRel *info, TupleTableSlot *slot, const CvgKey *key);

#endif							/* CVG_ROWS_LOOKUP_H */
