/*-------------------------------------------------------------------------
 *
 * copied_rows.h
 *	  Finding rows that an office has got from a dump without their states.
 *
 * Such a *copied* row counts as a new insert.  Merged with the version that a branch hands in, it
 * would replace the branch's later values, and its counters would get the branch's contributions
 * again.  So the branch looks before it merges anything, and stays as it is, ready for an office
 * that is restored anew.
 *
 * A row is taken for a copy if an office has inserted it between the creation of its group and the
 * order, and the branch has an older row with the same key, or in a table without a key with the
 * same values.  It may also be really new, so a person can overrule this with "ignore_states".
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_COPIED_ROWS_H
#define CVG_BRANCH_COPIED_ROWS_H

#include "node/compat.h"

/*
 * Return a table of which the spool of this peer has a copied row, or InvalidOid.  "answer" is the
 * office's (group/members/branch_orders.h).  Needs a transaction.
 */
extern Oid	cvg_table_with_copied_rows(const char *peer, const char *answer);

#endif							/* CVG_BRANCH_COPIED_ROWS_H */
