/*-------------------------------------------------------------------------
 *
 * plan_remarks.h
 *	  What a preview of converge.set_schema_access() says of a table besides its place.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_GROUP_PLAN_REMARKS_H
#define CVG_API_GROUP_PLAN_REMARKS_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* Add the remarks to the reason of each table (CvgPlanned *) in a plan.  This reads rows. */
extern void cvg_add_remarks(List *plan);

#endif							/* CVG_API_GROUP_PLAN_REMARKS_H */
