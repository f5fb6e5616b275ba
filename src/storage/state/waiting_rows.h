/*-------------------------------------------------------------------------
 *
 * waiting_rows.h
 *	  Buffering the tombstones or row states of a transaction before they are written.
 *
 * states.c and tombstone/storage.c each have one buffer, a CvgWaiting, whose rows are said to
 * *wait*.  This file only manages the memory; the owner of the buffer writes the rows to their
 * table.  A row that is removed from the buffer is *taken*.  Rolling back to a savepoint undoes
 * what was added and taken since.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_WAITING_ROWS_H
#define CVG_STATE_WAITING_ROWS_H

#include "node/compat.h"

#include "access/xact.h"
#include "core/base/buf.h"

/* A tombstone or row state in memory. */
typedef struct CvgKeyedRow
{
	int64		keyhash;
	Oid			relid;
	uint32		next;			/* 1 + index of the next row in its bucket; the highest bit is
								 * set if this row is taken */
	const uint8 *bytes;			/* key, state and image, one after the other */
	uint32		key_len;
	uint32		state_len;
	uint32		image_len;
} CvgKeyedRow;

/* Return the total length of a row's key, state and image. */
static inline Size
cvg_keyed_size(const CvgKeyedRow *row)
{
	return (Size) row->key_len + row->state_len + row->image_len;
}

/* Return a row's encoded key. */
static inline CvgSlice
cvg_keyed_key(const CvgKeyedRow *row)
{
	return cvg_slice(row->bytes, row->key_len);
}

/* Return a row's state. */
static inline CvgSlice
cvg_keyed_state(const CvgKeyedRow *row)
{
	return cvg_slice(row->bytes + row->key_len, row->state_len);
}

/* Return a row's image. */
static inline CvgSlice
cvg_keyed_image(const CvgKeyedRow *row)
{
	return cvg_slice(row->bytes + row->key_len + row->state_len, row->image_len);
}

/*
 * A buffer.  It must be a static variable, and is all zeroes at first and after each transaction.
 * Its fields are private.
 */
typedef struct CvgWaiting
{
	MemoryContext mcxt;			/* child of TopTransactionContext; all is in there */
	MemoryContextCallback forget;
	int			n;				/* rows added, including taken ones */
	int			nlive;			/* of these, not taken */
	bool		unordered;		/* were rows added out of the order of table and hash? */
	int			max;
	CvgKeyedRow *rows;
	int			nlinked;		/* rows that are in the buckets: none until somebody searches */
	uint32		nbuckets;		/* a power of two */
	uint32	   *buckets;		/* hash table for searches: 1 + index of a row, or 0 */
	int			nsavepoints;
	int			max_savepoints;
	struct CvgWaitingSavepoint *savepoints;	/* where open subtransactions began */
	int			ntaken;			/* rows taken since the first savepoint */
	int			max_taken;
	int		   *taken;			/* their indexes, for a rollback */
	uint8	   *room;			/* free space for the bytes of rows */
	Size		room_left;
	Size		room_size;
} CvgWaiting;

/* Does the buffer have any row that is not taken? */
static inline bool
cvg_waiting_any(const CvgWaiting *p)
{
	return p->nlive > 0;
}

/* Return how many bytes a transaction may use for each buffer, and for each cache of packs. */
extern double cvg_waiting_memory(void);

/* Have at least n rows been added, all in the order of their tables and hashes? */
extern bool cvg_waiting_in_order(const CvgWaiting *p, int n);

/*
 * Add a copy of a row.  Returns false if the buffer is full; the caller must then write out the
 * buffer, or this row alone.
 */
extern bool cvg_waiting_add(CvgWaiting *p, Oid relid, int64 keyhash, CvgSlice key, CvgSlice state,
							CvgSlice image);

/*
 * Return the index of the latest row with this hash whose key matches and that is not taken, or -1.
 */
extern int	cvg_waiting_find(CvgWaiting *p, Oid relid, int64 keyhash,
							 bool (*matches) (CvgSlice key, void *arg), void *arg);

/* Return the row with index i, or NULL if it has been taken. */
extern const CvgKeyedRow *cvg_waiting_get(const CvgWaiting *p, int i);

/* Does the buffer have a row of this table with a hash from "first" to "last"? */
extern bool cvg_waiting_has(const CvgWaiting *p, Oid relid, int64 first, int64 last);

/* Remove the row with index i from the buffer.  Returns false if it has been taken before. */
extern bool cvg_waiting_take(CvgWaiting *p, int i);

/*
 * Return the rows that are not taken, sorted by table and hash, and set *n, which may be 0.  The
 * result is valid until the buffer is next changed.
 */
extern CvgKeyedRow **cvg_waiting_all(CvgWaiting *p, int *n);

/*
 * Would writing the rows free their memory?  Not if a rollback to a savepoint could need some
 * again.
 */
extern bool cvg_waiting_can_free(const CvgWaiting *p);

/* Empty the buffer, after the caller has written all rows of cvg_waiting_all() to their table. */
extern void cvg_waiting_written(CvgWaiting *p);

/* Undo what an aborted subtransaction has added and taken, or hand it on to the parent. */
extern void cvg_waiting_subxact(CvgWaiting *p, SubXactEvent event, SubTransactionId subid,
								SubTransactionId parent);

#endif							/* CVG_STATE_WAITING_ROWS_H */
