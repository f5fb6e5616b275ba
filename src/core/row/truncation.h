/*-------------------------------------------------------------------------
 *
 * truncation.h
 *	  Which rows a TRUNCATE has removed that has left no tombstones.
 *
 * A large TRUNCATE travels as one note (schema/notes/truncations.c), which has a clock of the
 * writes that its issuer had.  That clock is the tombstone of all rows at once.  A row whose writes
 * it covers is removed, and is skipped whenever it arrives again, as from a node that was restored.
 *
 * If all nodes hold the table meanwhile, there is usually no other row.  But a hold can lapse, and
 * a restored node has none.  A row with such a *late* write stays.  The nodes that were held empty
 * the table unread, unless they have applied a late write.  The others log their late rows again.
 * They do that for late tombstones too, whose states may have taken in writes that the others have
 * dropped.
 *
 * Without holds, an open transaction of another node may have an older write than those that the
 * issuer has of that node.  So the clock reaches only up to the horizons, and the issuer deletes
 * the rows that it does not cover as usual.  All nodes must have run the table's previous
 * truncation then, and the issuer must have what they have logged again for it.
 * test/sim/truncations.c is the model.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_TRUNCATION_H
#define CVG_CORE_ROW_TRUNCATION_H

#include "core/row/rowstate.h"

/* The latest such TRUNCATE of a table or partition.  It covers all that the earlier ones have. */
typedef struct CvgTruncation
{
	CvgStamp	at;				/* no later write is covered; 0 if there was none */
	CvgSlice	had;			/* for each replica id that the issuer knew, its last write */
	CvgStamp	founded;		/* of the group, or 0; the rows of its first dump are older */
} CvgTruncation;

/* Has the TRUNCATE removed the row with this state?  False for a row without a state. */
extern bool cvg_is_truncated(const CvgTruncation *truncation, CvgSlice state);

#endif							/* CVG_CORE_ROW_TRUNCATION_H */
