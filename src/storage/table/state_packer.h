/*-------------------------------------------------------------------------
 *
 * state_packer.h
 *	  Packing row states in the background.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_STATE_PACKER_H
#define CVG_TABLE_STATE_PACKER_H

#include "node/compat.h"

#include "node/shmem.h"

/* For the manager, outside a transaction: do a little of what there is to do. */
extern void cvg_pack_states(CvgDb *db);

#endif							/* CVG_TABLE_STATE_PACKER_H */
