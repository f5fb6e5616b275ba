/*-------------------------------------------------------------------------
 *
 * waiting_rows.h
 *	  Tombstones or row states of this transaction that are not in their table yet.
 *
 * Only memory: the owner of a CvgWaiting writes them.  Rolling back to a savepoint takes back what
 * was added and taken since.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_WAITING_ROWS_H
#define CVG_TABLE_WAITING_ROWS_H

#include "node/compat.h"

#include "access/xact.h"
#include "core/base/buf.h"

/* What is kept of one row, in memory. */
typedef struct CvgKeyedRow
{
	int64		keyhash;
	Oid			relid;
	uint32		next;			/* 1 + index of the next one of this hash; its highest bit: it is
								 * taken */
	const uint8 *bytes;			/* key, state, image */
	uint32		key_len;
	uint32		state_len;
	uint32		image_len;
} CvgKeyedRow;

static inline Size
cvg_keyed_size(const CvgKeyedRow *row)
{
	return (Size) row->key_len + row->state_len + row->image_len;
}

static inline CvgSlice
cvg_keyed_key(const CvgKeyedRow *row)
{
	return cvg_slice(row->bytes, row->key_len);
}

static inline CvgSlice
cvg_keyed_state(const CvgKeyedRow *row)
{
	return cvg_slice(row->bytes + row->key_len, row->state_len);
}

static inline CvgSlice
cvg_keyed_image(const CvgKeyedRow *row)
{
	return cvg_slice(row->bytes + row->key_len + row->state_len, row->image_len);
}

/* A static variable, all zero at first and after each transaction.  Its fields are private. */
typedef struct CvgWaiting
{
	MemoryContext mcxt;			/* child of TopTransactionContext; all is in there */
	MemoryContextCallback forget;
	int			n;
	int			nlive;			/* of these, not taken */
	bool		unordered;		/* they did not come by table and hash */
	int			max;
	CvgKeyedRow *rows;
	int			nlinked;		/* rows that are in the buckets: none until somebody searches */
	uint32		nbuckets;		/* a power of two */
	uint32	   *buckets;		/* 1 + index */
	int			nmarks;
	int			max_marks;
	struct CvgWaitingMark *marks;
	int			ntaken;			/* those taken since the first mark */
	int			max_taken;
	int		   *taken;
	uint8	   *room;			/* for bytes of rows */
	Size		room_left;
	Size		room_size;
} CvgWaiting;

static inline bool
cvg_waiting_any(const CvgWaiting *p)
{
	return p->nlive > 0;
}

/* The bytes that a transaction may use for each CvgWaiting, and again for copies of packs. */
extern double cvg_waiting_memory(void);

/* Are there at least n, which came in the order of their hashes? */
extern bool cvg_waiting_in_order(const CvgWaiting *p, int n);

/* False if there is no room: write all of them, or this one at once. */
extern bool cvg_waiting_add(CvgWaiting *p, Oid relid, int64 keyhash, CvgSlice key, CvgSlice state,
							CvgSlice image);

/* The index of the latest row with this hash whose key matches, or -1. */
extern int	cvg_waiting_find(CvgWaiting *p, Oid relid, int64 keyhash,
							 bool (*matches) (CvgSlice key, void *arg), void *arg);

/* NULL if it has been taken. */
extern const CvgKeyedRow *cvg_waiting_get(const CvgWaiting *p, int i);

/* Is there one of these hashes? */
extern bool cvg_waiting_has(const CvgWaiting *p, Oid relid, int64 first, int64 last);

/* False if it has been taken before. */
extern bool cvg_waiting_take(CvgWaiting *p, int i);

/*
 * Those that have not been taken, by table and hash; they live until the next call here.  *n may be
 * 0.
 */
extern CvgKeyedRow **cvg_waiting_all(CvgWaiting *p, int *n);

/* Would writing them free their memory?  Not if rolling back to a savepoint can want some back. */
extern bool cvg_waiting_can_go(const CvgWaiting *p);

/* All of them are in the table now, or taken. */
extern void cvg_waiting_written(CvgWaiting *p);

/* Undo what an aborted subtransaction has added and taken, or hand it on to the parent. */
extern void cvg_waiting_subxact(CvgWaiting *p, SubXactEvent event, SubTransactionId subid,
								SubTransactionId parent);

#endif							/* CVG_TABLE_WAITING_ROWS_H */
