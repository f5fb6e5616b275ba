/*-------------------------------------------------------------------------
 *
 * former_shop.h
 *	  Removing what a shop that had all rows keeps of those that it may no longer read.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_FORMER_SHOP_H
#define CVG_BRANCH_FORMER_SHOP_H

#include "node/compat.h"

/*
 * Delete the records of conflicts and losses about such rows.  Call before the rows are replaced.
 */
extern void cvg_forget_foreign_records(void);

#endif							/* CVG_BRANCH_FORMER_SHOP_H */
