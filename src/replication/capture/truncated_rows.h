/*-------------------------------------------------------------------------
 *
 * truncated_rows.h
 *	  The rows that this transaction has truncated, in case it puts them back (put_back.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_TRUNCATED_ROWS_H
#define CVG_CAPTURE_TRUNCATED_ROWS_H

#include "node/compat.h"

#include "core/base/base.h"

/* Has this transaction truncated any row?  Most have not, and need to ask nothing else. */
extern bool cvg_rows_truncated;

/* Has it given a new row the state of a truncated one?  put_back.c sets this. */
extern bool cvg_old_states_offered;

typedef struct CvgTruncatedRow
{
	int64		number;			/* in the order in which they were truncated */
	CvgStamp	stamp;			/* of its delete */
	CvgSlice	state;			/* before that; in the current memory context */
	bool		is_final;		/* a command has been sent since */
} CvgTruncatedRow;

/*
 * Remember a row whose delete is the latest change of the transaction.  "hash" is that of its
 * values if the table has no key, and otherwise NULL.
 */
extern void cvg_truncated_add(Oid rootid, CvgStamp stamp, CvgSlice state, const uint64 *hash);

/* Were rows of this table, or of one of its partitions, truncated? */
extern bool cvg_truncated_has(Oid rootid);

/* Find the row that was deleted with this stamp. */
extern bool cvg_truncated_find(CvgStamp stamp, CvgTruncatedRow *row);

/*
 * Find a row without a key by the hash of its values.  Each is returned once, unless that is rolled
 * back.
 */
extern bool cvg_truncated_claim(uint64 hash, CvgTruncatedRow *row);

/* The row is back: leave its delete out of the transaction's entry, unless this is rolled back. */
extern void cvg_truncated_cancel(const CvgTruncatedRow *row);

/*
 * A command is sent.  Other nodes must run it without the rows that are missing here, so their
 * deletes stand.
 */
extern void cvg_truncated_make_final(void);

#endif							/* CVG_CAPTURE_TRUNCATED_ROWS_H */
