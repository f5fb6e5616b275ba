/*-------------------------------------------------------------------------
 *
 * struck_rows.h
 *	  Keeping the removal of a double from taking the next row of its key (core/copy/lost_moves.h).
 *
 * The office inserts such a row again once it is handed in.  But a branch may have to merge the
 * office's tombstones first, and would then hand in a tombstone, perhaps without values.  So a
 * branch that follows an order *spares* the row.  The order's last step hands it in or records it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_STRUCK_ROWS_H
#define CVG_APPLY_STRUCK_ROWS_H

#include "node/compat.h"

#include "replication/apply/apply_values.h"

/* Say that this process follows an order, and applies nothing else until it ends. */
extern void cvg_spare_struck_rows(void);

/* Is a change to be passed over for that reason?  Call before it is applied. */
extern bool cvg_change_is_spared(const RowWork *w);

/* Does one side of a change's conflict strike the other, in a way that is no loss on this node? */
extern bool cvg_strike_is_undone(const RowWork *w, CvgSlice removed, CvgSlice later);

#endif							/* CVG_APPLY_STRUCK_ROWS_H */
