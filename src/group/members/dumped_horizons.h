/*-------------------------------------------------------------------------
 *
 * dumped_horizons.h
 *	  What an office had when it was dumped.
 *
 * A dump has neither tombstones nor progress.  So a branch that was closed while the office deleted
 * a row would take that row for one that the restored office has lost, and hand it in.  To prevent
 * that, the dump of an office says up to where its tables show each origin's writes, and the answer
 * to an order passes that on (branch_orders.h).
 *
 * These horizons may be too low, but never too high.  They cover no quarantined row or change,
 * since a dump has none of those, and branches must bring them back.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_DUMPED_HORIZONS_H
#define CVG_MEMBERS_DUMPED_HORIZONS_H

#include "node/compat.h"

/* Let the horizons of a restored dump count, since its database is creating a group. */
extern void cvg_dumped_horizons_adopt(void);

/* Return those horizons as the text of a vector clock, or NULL. */
extern char *cvg_dumped_horizons(void);

#endif							/* CVG_MEMBERS_DUMPED_HORIZONS_H */
