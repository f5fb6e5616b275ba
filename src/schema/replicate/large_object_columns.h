/*-------------------------------------------------------------------------
 *
 * large_object_columns.h
 *	  Finding the columns whose rows refer to large objects, which are not replicated.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_LARGE_OBJECT_COLUMNS_H
#define CVG_REPLICATE_LARGE_OBJECT_COLUMNS_H

#include "node/compat.h"

#include "utils/relcache.h"

/* ERROR if a row of a table refers to a large object.  Only if cvg_may_refuse_columns(). */
extern void cvg_check_no_large_objects(Relation root);

#endif							/* CVG_REPLICATE_LARGE_OBJECT_COLUMNS_H */
