/*-------------------------------------------------------------------------
 *
 * pending.h
 *	  Tombstones of this transaction that are not in their table yet.
 *
 * Only memory: tombstone/storage.c writes them.  Rolling back to a savepoint takes back what
 * was added and taken since.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TOMBSTONE_PENDING_H
#define CVG_TOMBSTONE_PENDING_H

#include "compat.h"

#include "access/xact.h"
#include "core/base/buf.h"

/* A key whose row is looked for on a shelf. */
typedef struct CvgShelfKey
{
	Oid			relid;
	int64		keyhash;
	bool		(*matches) (CvgSlice key, void *arg);	/* is it this one? */
	void	   *arg;
	bool		others;			/* skip what this transaction has written */
	uint64		calm;			/* cvg_deleters_calm() before the search, or 0 */
} CvgShelfKey;

/* A tombstone in memory. */
typedef struct CvgBuried
{
	int64		keyhash;
	Oid			relid;
	uint32		next;			/* 1 + index of the next one of this hash; its highest bit: it is
								 * taken */
	const uint8 *bytes;			/* key, state, image */
	uint32		key_len;
	uint32		state_len;
	uint32		image_len;
} CvgBuried;

static inline Size
cvg_buried_size(const CvgBuried *row)
{
	return (Size) row->key_len + row->state_len + row->image_len;
}

static inline CvgSlice
cvg_buried_key(const CvgBuried *row)
{
	return cvg_slice(row->bytes, row->key_len);
}

static inline CvgSlice
cvg_buried_state(const CvgBuried *row)
{
	return cvg_slice(row->bytes + row->key_len, row->state_len);
}

static inline CvgSlice
cvg_buried_image(const CvgBuried *row)
{
	return cvg_slice(row->bytes + row->key_len + row->state_len, row->image_len);
}

extern bool cvg_waiting_any(void);

/* The bytes that a transaction may use for tombstones that wait, and again for copies of packs. */
extern double cvg_tombstone_memory(void);

/* Are there at least n, which came in the order of their hashes? */
extern bool cvg_waiting_in_order(int n);

/* False if there is no room: write all of them, or this one at once. */
extern bool cvg_waiting_add(Oid relid, int64 keyhash, CvgSlice key, CvgSlice state, CvgSlice image);

/* The index of the latest tombstone of a key, or -1. */
extern int	cvg_waiting_find(const CvgShelfKey *key);

/* NULL if it has been taken. */
extern const CvgBuried *cvg_waiting_get(int i);

/* Is there one of these hashes? */
extern bool cvg_waiting_has(Oid relid, int64 first, int64 last);

/* False if it has been taken before. */
extern bool cvg_waiting_take(int i);

/*
 * Those that have not been taken, by table and hash; they live until the next call here.  *n may be
 * 0.
 */
extern CvgBuried **cvg_waiting_all(int *n);

/*
 * All of them are in the table now, or taken: their memory goes, unless a savepoint may want them
 * back.
 */
extern void cvg_waiting_written(void);

/* A SubXactCallback. */
extern void cvg_waiting_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent,
								void *arg);

#endif							/* CVG_TOMBSTONE_PENDING_H */
