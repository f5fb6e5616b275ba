/*-------------------------------------------------------------------------
 *
 * dumped_horizons.h
 *	  What an office had when it was dumped.
 *
 * The dump of a chain has the office's tombstones (group/setup/dump_tombstones.c), and its stable
 * clock.  The answer to an order passes that on (branch_orders.h), so that a branch hands in no
 * delete that the office had forgotten.
 *
 * A dump of 1.1.0 has no tombstones, but says up to where its tables show each origin's writes.  A
 * branch removes the rows that these horizons cover and the office lacks.  So they do not count if
 * a table that had rows is empty after the restore.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_DUMPED_HORIZONS_H
#define CVG_MEMBERS_DUMPED_HORIZONS_H

#include "node/compat.h"

#include "core/base/base.h"

/* Let the horizons of a restored dump count, since its database is creating a group. */
extern void cvg_dumped_horizons_adopt(void);

/* Return those horizons as the text of a vector clock, or NULL. */
extern char *cvg_dumped_horizons(void);

/* Likewise for the stable clock of the dump. */
extern char *cvg_dumped_stable(void);

/* Return the time at which the dump was taken, or 0 if that is unknown. */
extern CvgStamp cvg_dumped_at(void);

#endif							/* CVG_MEMBERS_DUMPED_HORIZONS_H */
