/*-------------------------------------------------------------------------
 *
 * own_past.c
 *	  The state by which a node notices that it has lost entries that it once wrote.
 *
 * This file only defines the area of shared memory; see own_past.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/own_past.h"

CvgDbArea	cvg_past_area = {"pg_converge own past", sizeof(CvgOwnPast)};
