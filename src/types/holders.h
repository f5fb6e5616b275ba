/*-------------------------------------------------------------------------
 *
 * holders.h
 *	  What a bounded counter needs to know of the nodes that hold its rights.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TYPES_HOLDERS_H
#define CVG_TYPES_HOLDERS_H

#include "node/compat.h"

#include "core/base/base.h"

/* Return the replica id that the node with this name has now; any other name or id as it is. */
extern CvgSlice cvg_present_id(CvgSlice name);

/* Is a replica id the present one of this node, or of a member with data? */
extern bool cvg_id_is_in_use(CvgSlice id);

/* Note that this node lacks the rights to subtract n from a counter, if other nodes have them. */
extern void cvg_wish_rights(CvgSlice counter, int64 n);

#endif							/* CVG_TYPES_HOLDERS_H */
