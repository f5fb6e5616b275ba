/*-------------------------------------------------------------------------
 *
 * dump_tombstones.h
 *	  The tombstones in the dump of a chain.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_DUMP_TOMBSTONES_H
#define CVG_SETUP_DUMP_TOMBSTONES_H

#include "node/compat.h"

/* Store the tombstones of a restored dump, since its database is creating a group. */
extern void cvg_restored_tombstones_adopt(void);

#endif							/* CVG_SETUP_DUMP_TOMBSTONES_H */
