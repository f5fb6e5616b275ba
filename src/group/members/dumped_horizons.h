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
 * A branch removes the rows that these horizons cover and the office lacks.  So there are none if
 * rows may be missing for another reason: if any was quarantined, which keeps it out of a dump, if
 * row security applied to the dump, or if a table that had rows is empty after the restore.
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

/* Is this the restored dump of a chain, in which a table or partition had no rows or no terms? */
extern bool cvg_dump_had_no_rows(Oid relid);

#endif							/* CVG_MEMBERS_DUMPED_HORIZONS_H */
