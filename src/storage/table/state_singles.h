/*-------------------------------------------------------------------------
 *
 * state_singles.h
 *	  converge.states: row states that are stored one to a row.  For states.c, state_packer.c and
 *	  the manager.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_STATE_SINGLES_H
#define CVG_TABLE_STATE_SINGLES_H

#include "node/compat.h"

#include "core/row/state_pack.h"
#include "node/shmem.h"
#include "storage/table/state_search.h"

/* The entry with the empty key is the first of its relation. */
#define CVG_DEFAULT_KEYHASH		PG_INT64_MIN

extern bool cvg_singles_exist(void);
extern Oid	cvg_singles_table(void);
extern Oid	cvg_singles_index(void);

/* A NULL snapshot finds the latest one.  A lock other than AccessShareLock is kept. */
extern bool cvg_single_find(const CvgStateKey *key, Snapshot snapshot, LOCKMODE lockmode,
							CvgStoredState *out);

/*
 * Replace the entry that was found, or insert one if that has no tid.  *at becomes the new one.
 * False if somebody else has changed it.
 */
extern bool cvg_single_put(const CvgStateKey *key, CvgStoredState *at, CvgSlice state,
						   bool deleted);

/* Insert an entry without a search, as *at.  False if its key may have had one already. */
extern bool cvg_single_add(const CvgStateKey *key, CvgSlice state, CvgStoredState *at);

/* Delete the entry that was found.  False if somebody else has changed it. */
extern bool cvg_single_delete(const CvgStoredState *at);

/* Insert entries for keys that have none. */
extern void cvg_singles_insert(Oid relid, const CvgPackRow *rows, int n);

/* ---- all of a relation ---- */

/* An entry.  Its bytes are good until the next one is read. */
typedef struct CvgSingle
{
	ItemPointerData tid;
	TransactionId xmin;
	int64		keyhash;
	CvgSlice	key;
	CvgSlice	state;
	bool		deleted;
} CvgSingle;

/*
 * Call fn for the entries of rows from this hash on, in order, until it returns false.  A NULL
 * snapshot is the latest one.  Returns false if fn did.
 */
typedef bool (*CvgSingleFn) (const CvgSingle *single, void *arg);
extern bool cvg_singles_each(Oid relid, int64 from, Snapshot snapshot, CvgSingleFn fn, void *arg);

/* Give each entry the hash that its key has here. */
extern void cvg_singles_hash_again(CvgRel *rel);

extern void cvg_singles_delete_all(Oid relid);

/* The next larger OID of a relation that has entries, or InvalidOid. */
extern Oid	cvg_singles_next_relid(Oid after);

/* See cvg_states_any_new(). */
extern bool cvg_singles_any_new(Oid relid);

/* These need SPI. */
extern void cvg_singles_hide(void);
extern void cvg_singles_drop_left(int max);

extern void cvg_singles_tend_filter(CvgDb *db);

/* Forget what this transaction has learned. */
extern void cvg_singles_forget(void);

#endif							/* CVG_TABLE_STATE_SINGLES_H */
