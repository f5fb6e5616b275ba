/*-------------------------------------------------------------------------
 *
 * state_singles.h
 *	  Access to converge.states, which stores row states one to a row.
 *
 * A table without a state column keeps the states of its recently written rows here.  This header
 * is for states.c, state_packer.c and the manager; the rest of the code uses states.h.
 *
 * The single with the empty key is the *default*: it has the state of all rows without another.  A
 * single with an empty state hides the packed state of a row if it is flagged "deleted"; otherwise
 * its row is live, but has no state.  cvg_state_changes() grows when a single of the relation is
 * added to the index.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_STATE_SINGLES_H
#define CVG_STATE_STATE_SINGLES_H

#include "node/compat.h"

#include "core/row/state_pack.h"
#include "node/shmem.h"
#include "storage/state/state_search.h"

/* The hash of the default single, which makes it the first of its relation. */
#define CVG_DEFAULT_KEYHASH		PG_INT64_MIN

/* Return the OID of converge.states. */
extern Oid	cvg_singles_table(void);

/* Return the OID of its index, which is on (relid, keyhash). */
extern Oid	cvg_singles_index(void);

/*
 * Find the single of a key, fill in *out, and return whether there is one.  A NULL snapshot finds
 * the latest single.  If the table is read, a lockmode other than AccessShareLock is kept on it.
 */
extern bool cvg_single_find(const CvgStateKey *key, Snapshot snapshot, LOCKMODE lockmode,
							CvgStoredState *out);

/*
 * Update the single that was found as *at, or insert one if at->tid is invalid, and set *at to the
 * new single.  Returns false if somebody else has changed the old one.  With "deleted", the single
 * only hides a state that a pack still has.
 */
extern bool cvg_single_put(const CvgStateKey *key, CvgStoredState *at, CvgSlice state,
						   bool deleted);

/*
 * Insert a single without searching first, and describe it in *at.  Returns false if the key may
 * have had a single already; the caller must then delete the new one.
 */
extern bool cvg_single_add(const CvgStateKey *key, CvgSlice state, CvgStoredState *at);

/* Delete the single that was found.  False if somebody else has changed it. */
extern bool cvg_single_delete(const CvgStoredState *at);

/* Insert n singles for keys that have none.  An empty state marks a deleted row. */
extern void cvg_singles_insert(Oid relid, const CvgPackRow *rows, int n);

/* ---- all of a relation ---- */

/* A single in a scan.  Its bytes are valid until the next one is read. */
typedef struct CvgSingle
{
	ItemPointerData tid;
	TransactionId xmin;
	int64		keyhash;
	CvgSlice	key;
	CvgSlice	state;
	bool		deleted;
} CvgSingle;

/* Receives one single.  Returns false to stop the scan. */
typedef bool (*CvgSingleFn) (const CvgSingle *single, void *arg);

/*
 * Call fn for a relation's singles, except the default, in order from hash "from" on.  A NULL
 * snapshot means the latest one.  Returns false if fn stopped the scan.
 */
extern bool cvg_singles_each(Oid relid, int64 from, Snapshot snapshot, CvgSingleFn fn, void *arg);

/* Recompute the hash of each of a relation's singles, and update those that were wrong. */
extern void cvg_singles_hash_again(CvgRel *rel);

/* Delete all singles of a relation, including the default. */
extern void cvg_singles_delete_all(Oid relid);

/* Return the next larger OID of a relation that has singles, or InvalidOid. */
extern Oid	cvg_singles_next_relid(Oid after);

/* Does the table, or one of its partitions, have a single that marks a live row without a state? */
extern bool cvg_singles_any_new(Oid relid);

/* Revoke SELECT on converge.states from PUBLIC, since singles contain keys.  Needs SPI. */
extern void cvg_singles_hide(void);

/* Delete up to "max" singles of one relation that is gone or has no default single.  Needs SPI. */
extern void cvg_singles_drop_leftovers(int max);

/* Build the filter of keys without a single (state_filter.c) when that is due.  For the manager. */
extern void cvg_singles_tend_filter(CvgDb *db);

/* Forget which keys were found to have no single; called at the end of each transaction. */
extern void cvg_singles_forget(void);

#endif							/* CVG_STATE_STATE_SINGLES_H */
