/*-------------------------------------------------------------------------
 *
 * catch_up.h
 *	  Deciding how long the writers of a restored or promoted node wait.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_CATCH_UP_H
#define CVG_MEMBERS_CATCH_UP_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Let the writers go on if it is time.  Returns true while they wait.  The manager calls this in
 * each turn, once it has read its peers.
 */
extern bool cvg_catch_up_tend(CvgDb *db);

#endif							/* CVG_MEMBERS_CATCH_UP_H */
