/*-------------------------------------------------------------------------
 *
 * branch_compare.h
 *	  What a comparison (differences.c) has to allow for in a group with branches.
 *
 * The office filters its rows by its own terms, which may be newer than the branch's.  So a branch
 * believes a difference only once it has caught up with the office, and its terms are unchanged.
 *
 * A row that was handed in (core/copy/hand_in.h), or whose entry has moved
 * (core/log/incarnation.h), can have dots that no horizon will ever cover.  Those are *retired*: no
 * node writes under their replica id any more.  A node that lacks such a write has lost it if it
 * has applied all entries that the other node had when it was seen to have the write.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_COMPARE_BRANCH_COMPARE_H
#define CVG_API_COMPARE_BRANCH_COMPARE_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Return a text that changes when this branch's subset of a table may have.  Raises an ERROR if
 * the branch cannot compare that table now.
 */
extern char *cvg_branch_compare_basis(CvgDb *db, Oid relid);

/*
 * Wait until this branch has the entries of an office's progress, and raise an ERROR unless the
 * table's basis is then still the given one.
 */
extern void cvg_branch_compare_confirm(CvgDb *db, Oid relid, const char *basis, CvgSlice progress,
									   int patience_ms);

/* Return the clock of the retired dots in two row states, either of which may be empty. */
extern CvgSlice cvg_retired_dots(CvgDb *db, CvgSlice state, CvgSlice other);

/* Return the larger value of two clocks for each replica id. */
extern CvgSlice cvg_clocks_joined(CvgSlice a, CvgSlice b);

/* Is a progress known, and does it include another one? */
extern bool cvg_progress_includes(CvgSlice progress, CvgSlice other);

#endif							/* CVG_API_COMPARE_BRANCH_COMPARE_H */
