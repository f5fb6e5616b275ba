/*-------------------------------------------------------------------------
 *
 * stable_entries.h
 *	  How branches learn the stable clock, which only offices compute.
 *
 * A branch gets that clock with entries and with copies, and repeats it in its own entries.
 * Another office applies those only once its own clock is as far (gate.h).  So after a snapshot
 * for a branch, an office logs its clock, in an empty entry if it writes no other.  It also does so
 * once a day, or the branches of an office that never writes would keep their tombstones for ever.
 * The clock moves with time, so an office that logged each step would never rest.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_STABLE_ENTRIES_H
#define CVG_BRANCH_STABLE_ENTRIES_H

#include "node/compat.h"

#include "node/shmem.h"

/* Ask for such an entry, after taking a snapshot for a branch.  Takes CvgDb.lock. */
extern void cvg_stable_entry_request(CvgDb *db);

/* Write such an entry if one is due.  A task of the janitor. */
extern void cvg_stable_entries_tend(CvgDb *db);

#endif							/* CVG_BRANCH_STABLE_ENTRIES_H */
