/*-------------------------------------------------------------------------
 *
 * sums.h
 *	  Finding where two copies of a table differ, without sending the table.
 *
 * api/compare/differences.c asks, and replication/serve/digests.c answers.
 *
 * Each row has a hash, and belongs to one of 65,536 *leaves* by the hash of its key.  A leaf is the
 * sum of its rows' hashes, so their order does not matter, and 128 leaves form a *group*.  The node
 * that compares asks for the total, then for the leaves of the groups that differ, then for the
 * rows of the leaves that differ, and last for the contents of those rows.  Sums are computed on
 * request, so writes pay nothing for them.
 *
 * The total comes with the lowest byte of each group's sum.  So equal tables cost less than a
 * kilobyte, and ten different rows in a million take four round trips.  One differing group in 256
 * has the same byte on both sides.  Then the groups that were found do not explain the difference
 * of the totals, and the others are requested too.
 *
 * converge.digests(): u8 version | u8 what | slice schema | slice table |
 * varint n | n varints, or n slices.  Answers:
 *	  'T' total		 u64 sum | varint rows | u64 hash of the columns | a byte of each group
 *	  'L' leaves	 of the groups named: 128 u64 each
 *	  'R' rows		 of the leaves named, in any number of messages: (u64 hash | slice key)*
 *	  'K' keys		 of each key named what there is of it, in any number of messages: first
 *					 u8 unsettled | clock horizon; then (u8 found | slice state | slice image |
 *					 slice descriptor)*, the descriptor empty if it is that of the row before; and
 *					 last clock stable
 *
 * The clocks *horizon* and *stable* let the asker tell a lost write from one that is on its way
 * (difference.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_SUMS_H
#define CVG_CORE_COPY_SUMS_H

#include "core/log/wire.h"

#define CVG_SUM_GROUPS	512
#define CVG_SUM_SPREAD	128		/* leaves of a group */
#define CVG_SUM_LEAVES	(CVG_SUM_GROUPS * CVG_SUM_SPREAD)

/* The sums of one table.  Initialize it with zeroes. */
typedef struct CvgSums
{
	int64		rows;
	uint64		leaves[CVG_SUM_LEAVES];
} CvgSums;

/* Return the number of the leaf to which the row with this key belongs. */
extern int	cvg_sums_leaf(CvgSlice key);

/* Add a row, given by its key and the hash of its contents. */
extern void cvg_sums_add(CvgSums *sums, CvgSlice key, uint64 hash);

/* Return the sum of all leaves. */
extern uint64 cvg_sums_total(const CvgSums *sums);

/* Return the sum of the leaves of one group. */
extern uint64 cvg_sums_group(const CvgSums *sums, int group);

/* What a request asks for; the head of this file has the answers. */
typedef enum CvgSumsWhat
{
	CVG_SUMS_TOTAL = 'T',
	CVG_SUMS_LEAVES = 'L',
	CVG_SUMS_ROWS = 'R',
	CVG_SUMS_KEYS = 'K'
} CvgSumsWhat;

/* A request of converge.digests(). */
typedef struct CvgSumsRequest
{
	CvgSumsWhat what;
	CvgSlice	schema;
	CvgSlice	table;
	int			n;				/* length of "numbers" or "keys" */
	int		   *numbers;		/* numbers of groups or leaves, ascending */
	CvgSlice   *keys;			/* with CVG_SUMS_KEYS */
} CvgSumsRequest;

/* Append a request to "out". */
extern void cvg_sums_request_encode(const CvgSumsRequest *req, CvgBuf *out);

/* Decode a request.  Its arrays are palloc'ed, and its slices point into the bytes. */
extern CvgStatus cvg_sums_request_decode(CvgSlice bytes, CvgSumsRequest *req, CvgError *err);

/*
 * Append one row to a 'K' answer.  *descriptor is the table descriptor of the previous row in the
 * message, or empty at first, and is updated.  A row that was written while triggers were off has
 * an empty state.
 */
extern void cvg_sums_put_row(const CvgFetchAnswer *row, CvgSlice *descriptor, CvgBuf *out);

/*
 * Read one row of a 'K' answer; errors go into the reader.  *descriptor is the table descriptor of
 * the previous row in the message, or empty at first, and is updated.
 */
extern void cvg_sums_get_row(CvgReader *r, CvgSlice *descriptor, CvgFetchAnswer *row);

#endif							/* CVG_CORE_COPY_SUMS_H */
