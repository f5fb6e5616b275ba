/*-------------------------------------------------------------------------
 *
 * own_past.c
 *	  What this node knows of its earlier entries, by which it notices that it has lost some.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/own_past.h"

CvgDbArea	cvg_past_area = {"pg_converge own past", sizeof(CvgOwnPast)};
