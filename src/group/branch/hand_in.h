/*-------------------------------------------------------------------------
 *
 * hand_in.h
 *	  The transaction in which a reinitialized branch takes the office's rows.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_HAND_IN_H
#define CVG_BRANCH_HAND_IN_H

#include "node/compat.h"

#include "group/copy/resync.h"

/*
 * Replace our terms and rows by those in the complete spool, log what the office lacks, and store
 * that the order in "answer" (group/members/branch_orders.h) is followed.  Returns false, having
 * changed no row, if the spool does not fit our tables.  Call outside a transaction.
 */
extern bool cvg_hand_in(CvgResync *rs, const char *answer);

#endif							/* CVG_BRANCH_HAND_IN_H */
