/*-------------------------------------------------------------------------
 *
 * branch_writes.h
 *	  Which changes a branch may make.
 *
 * An office puts this test to each change that a branch sends (replication/branch/gate.c), and the
 * branch to each that it logs (storage/log/xactlog.c).  The functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_BRANCH_WRITES_H
#define CVG_CATALOG_BRANCH_WRITES_H

#include "node/compat.h"

#include "core/log/subset.h"

/* Return a sentence that says why the named branch may not make an encoded change, or NULL. */
extern const char *cvg_branch_forbids(const char *name, const CvgDescriptor *desc, CvgSlice change);

/* Return the sentence for a verdict on a row of a user's table, or NULL if it has passed. */
extern const char *cvg_offence_text(CvgOffence offence, const char *name,
									const CvgDescriptor *desc);

/*
 * Test a change of this node, which is the named branch, and return whether it is to be logged.  A
 * forbidden change is an ERROR if a user has made it, and is left out if it is automatic work.
 */
extern bool cvg_own_write_passes(const char *name, const CvgDescriptor *desc, CvgSlice change);

#endif							/* CVG_CATALOG_BRANCH_WRITES_H */
