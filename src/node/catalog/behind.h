/*-------------------------------------------------------------------------
 *
 * behind.h
 *	  Remembering across a restart that this node has not caught up since its restore.
 *
 * See group/members/catch_up.c.  Both functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_BEHIND_H
#define CVG_CATALOG_BEHIND_H

#include "node/compat.h"

/* Is this node recorded as behind? */
extern bool cvg_behind_read(void);

/* Record whether it is. */
extern void cvg_behind_write(bool is_behind);

#endif							/* CVG_CATALOG_BEHIND_H */
