/*-------------------------------------------------------------------------
 *
 * state_pack.h
 *	  A compact format for the keys and row states of many rows.
 *
 * Row states that are kept outside of their table, by the key of their row, are stored in *packs*,
 * each of which is one row of converge.state_packs (storage/state/state_packs.c).  A pack has rows
 * in the order of the hashes of their keys, in a few bytes each, and a single row can be read
 * without decoding the others.
 *
 * Keys and states are mere bytes here, and come out as they went in.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_STATE_PACK_H
#define CVG_CORE_ROW_STATE_PACK_H

#include "core/base/buf.h"

/*
 * A pack ends at either limit, unless that would separate rows with the same hash.  Two packs of
 * the largest size fit into a page.
 */
#define CVG_STATE_PACK_ROWS		256
#define CVG_STATE_PACK_BYTES	4000

/* One row of a pack. */
typedef struct CvgPackRow
{
	int64		keyhash;
	const uint8 *bytes;			/* the key, then the state */
	uint32		key_len;
	uint32		state_len;		/* 0: the row was deleted */
} CvgPackRow;

/* Return the key of a row. */
static inline CvgSlice
cvg_pack_row_key(const CvgPackRow *row)
{
	return cvg_slice(row->bytes, row->key_len);
}

/* Return the state of a row; empty if the row was deleted. */
static inline CvgSlice
cvg_pack_row_state(const CvgPackRow *row)
{
	return cvg_slice(row->bytes + row->key_len, row->state_len);
}

/* A pack that is being read.  It points into its bytes. */
typedef struct CvgStatePack
{
	int			n;				/* number of rows */
	int64		first;			/* the hash of the first row */

	/* private */
	int			hash_width;		/* bytes of each element of "hashes" */
	int			form_width;		/* bytes of each element of row_forms */
	const uint8 *hashes;		/* by row: its hash minus "first" */
	const uint8 *row_forms;		/* by row: the number of its form (see state_pack.c) */
	const uint8 *varying;		/* the bytes in which the rows differ from their forms */
	struct CvgPackForm *forms;
	uint32	   *starts;			/* offsets in "varying" of every few rows; NULL with one form */
} CvgStatePack;

/*
 * Append a pack of the first few of n > 0 rows, which must be sorted by hash, and return how many
 * it has.  If the rest would make a much smaller pack, the rows are divided evenly.
 */
extern int	cvg_state_pack_write(const CvgPackRow *rows, int n, CvgBuf *out);

/*
 * Check the bytes of a pack, and prepare *pack for reading.  "first" and "last" are the hashes of
 * its first and last row, which the caller has stored beside it.  After a failure there is nothing
 * to close.
 */
extern CvgStatus cvg_state_pack_open(CvgSlice bytes, int64 first, int64 last, CvgStatePack *pack);

/* Free what cvg_state_pack_open() has allocated. */
extern void cvg_state_pack_close(CvgStatePack *pack);

/* Return the hash of row i. */
extern int64 cvg_state_pack_hash(const CvgStatePack *pack, int i);

/* Return the index of the first row whose hash is not below this one, or pack->n. */
extern int	cvg_state_pack_seek(const CvgStatePack *pack, int64 keyhash);

/* Return row i, with palloc'ed bytes. */
extern CvgPackRow cvg_state_pack_row(const CvgStatePack *pack, int i);

/*
 * Remove the rows that no search would find from an array, and return how many are left.  Those are
 * older rows with the same key, and deleted rows that hide nothing.  The array must be sorted by
 * hash, and for each hash from new to old.
 */
extern int	cvg_pack_rows_prune(CvgPackRow *rows, int n);

#endif							/* CVG_CORE_ROW_STATE_PACK_H */
