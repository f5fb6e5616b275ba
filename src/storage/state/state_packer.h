/*-------------------------------------------------------------------------
 *
 * state_packer.h
 *	  Packing row states in the background.
 *
 * Tables without a state column keep their row states in two tables of ours (states.c).  Writers
 * mostly store single states, which are quick to update but take much space.  The *packer*, a task
 * of the manager, moves them into packs once they have not been written for a while.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_STATE_PACKER_H
#define CVG_STATE_STATE_PACKER_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Pack states for a fraction of a second, if any are due.  The manager calls this often, outside a
 * transaction.
 */
extern void cvg_pack_states(CvgDb *db);

#endif							/* CVG_STATE_STATE_PACKER_H */
