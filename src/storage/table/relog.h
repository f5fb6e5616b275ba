/*-------------------------------------------------------------------------
 *
 * relog.h
 *	  Logging a row again, for nodes that have lost it.
 *
 * The row is logged as an insert with its present state and no new dot.  On a node that already has
 * all of that state it does nothing, and it depends on everything applied here, so it cannot arrive
 * too early.  The simulator has a mutation for each of two rules (test/sim/relog.c):
 *
 *	* We publish a stamp first, which holds our horizon back, then lock the row, and then read it.
 *	  Otherwise it could be deleted meanwhile, all nodes could forget the delete, and the row
 *	  would come back.
 *	* A tombstone that is logged again is skipped where it has been forgotten.  Older releases do
 *	  not skip it, so none is logged until all nodes run this one.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_RELOG_H
#define CVG_TABLE_RELOG_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/*
 * Log the row of a key, whether live, quarantined or deleted.  False if there is no row, or it was
 * written while triggers were off.
 */
extern bool cvg_relog_row(CvgRel *root, CvgSlice key);

/*
 * All rows of a table and its partitions: live, quarantined and deleted.  The caller's lock keeps
 * writers out.
 */
extern void cvg_relog_table(Oid rootid);

#endif							/* CVG_TABLE_RELOG_H */
