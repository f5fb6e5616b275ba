/*-------------------------------------------------------------------------
 *
 * index_match.h
 *	  Checking that a whole index matches its table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_INDEX_MATCH_H
#define CVG_ROWS_INDEX_MATCH_H

#include "node/compat.h"

#include "utils/relcache.h"

typedef enum CvgIndexMatch
{
	CVG_INDEX_MATCHES,
	CVG_INDEX_DIFFERS,
	CVG_INDEX_IS_NEWER			/* it has entries of rows that the table has lost */
} CvgIndexMatch;

/* Read an index and its table, and compare them.  Only a valid B-tree on all rows can differ. */
extern CvgIndexMatch cvg_match_index(Relation leaf, Relation index);

#endif							/* CVG_ROWS_INDEX_MATCH_H */
