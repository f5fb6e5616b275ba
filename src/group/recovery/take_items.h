/*-------------------------------------------------------------------------
 *
 * take_items.h
 *	  Running lost commands and notes at the office, and logging them again.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECOVERY_TAKE_ITEMS_H
#define CVG_RECOVERY_TAKE_ITEMS_H

#include "node/compat.h"

#include "node/catalog/recovery.h"

/*
 * Take these items (CvgLostItem *) in their order, up to one that needs a person, and return why it
 * does.  The problem is NULL if all were taken.  ERROR if that may work later, as after a lock
 * timeout.  Call in a worker, outside a transaction.
 */
extern CvgDelay cvg_take_items(List *items);

#endif							/* CVG_RECOVERY_TAKE_ITEMS_H */
