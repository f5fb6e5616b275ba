/*-------------------------------------------------------------------------
 *
 * stable_entries.h
 *	  How branches learn the stable clock, which only offices compute.
 *
 * A branch gets that clock with entries and with copies, and repeats it in its own entries.
 * Another office applies those only once its own clock is as far (gate.h).  So an office that has
 * branches logs its clock whenever that has grown, in an empty entry if it writes no other.  The
 * clock grows a few times in an hour.  Nothing more has to be done after a snapshot for a branch.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_STABLE_ENTRIES_H
#define CVG_BRANCH_STABLE_ENTRIES_H

#include "node/compat.h"

#include "node/shmem.h"

/* Write such an entry if one is due.  A task of the janitor. */
extern void cvg_stable_entries_tend(CvgDb *db);

#endif							/* CVG_BRANCH_STABLE_ENTRIES_H */
