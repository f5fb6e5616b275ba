/*-------------------------------------------------------------------------
 *
 * state_pack.h
 *	  The keys and states of many rows in a few bytes each.
 *
 * Keys and states are mere bytes here, and come out as they went in.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_STATE_PACK_H
#define CVG_CORE_ROW_STATE_PACK_H

#include "core/base/buf.h"

/*
 * A pack ends at either limit, unless that would part rows with the same hash.  Two of the largest
 * fit a page.
 */
#define CVG_STATE_PACK_ROWS		256
#define CVG_STATE_PACK_BYTES	4000

typedef struct CvgPackRow
{
	int64		keyhash;
	const uint8 *bytes;			/* the key, then the state */
	uint32		key_len;
	uint32		state_len;		/* 0: the row was deleted */
} CvgPackRow;

static inline CvgSlice
cvg_pack_row_key(const CvgPackRow *row)
{
	return cvg_slice(row->bytes, row->key_len);
}

static inline CvgSlice
cvg_pack_row_state(const CvgPackRow *row)
{
	return cvg_slice(row->bytes + row->key_len, row->state_len);
}

/* A pack that is being read.  It points into its bytes. */
typedef struct CvgStatePack
{
	int			n;
	int64		first;			/* the hash of the first row */

	/* private */
	int			hash_width;
	int			form_width;
	const uint8 *hashes;
	const uint8 *row_forms;
	const uint8 *varying;
	struct CvgPackForm *forms;
	uint32	   *starts;			/* in varying, of every few rows; NULL if there is one form */
} CvgStatePack;

/*
 * Append a pack of the first few of n > 0 rows, which are in the order of their hashes.  Returns
 * how many it has.  A rest that needs one more pack is not left much smaller than this one.
 */
extern int	cvg_state_pack_write(const CvgPackRow *rows, int n, CvgBuf *out);

/* "first" and "last" are the hashes of the first and last row, which the caller has kept. */
extern CvgStatus cvg_state_pack_open(CvgSlice bytes, int64 first, int64 last, CvgStatePack *pack);
extern void cvg_state_pack_close(CvgStatePack *pack);

extern int64 cvg_state_pack_hash(const CvgStatePack *pack, int i);

/* The first row whose hash is not below this one, or pack->n. */
extern int	cvg_state_pack_seek(const CvgStatePack *pack, int64 keyhash);

/* Row i, whose bytes are palloc'ed. */
extern CvgPackRow cvg_state_pack_row(const CvgStatePack *pack, int i);

/*
 * Drop what no search would find from rows that are sorted by hash, and for each hash from new to
 * old: older ones with the same key, and deleted ones that hide nothing.  Returns how many are
 * left.
 */
extern int	cvg_pack_rows_settle(CvgPackRow *rows, int n);

#endif							/* CVG_CORE_ROW_STATE_PACK_H */
