/*-------------------------------------------------------------------------
 *
 * local_dots.h
 *	  Dots for CRDT values that no node writes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TYPES_LOCAL_DOTS_H
#define CVG_TYPES_LOCAL_DOTS_H

#include "node/compat.h"

#include "core/crdt/crdt.h"

/*
 * Return the first of n new dots of this database's local replica id, with consecutive stamps that
 * are later than "after".
 */
extern CvgDot cvg_local_dots(CvgStamp after, int n);

/* Raise an error if a value's latest stamp is too far ahead of the clock for it to be updated. */
extern void cvg_check_not_in_future(CvgStamp latest);

/* Return a supply of dots that depend only on "content", for a value that is made from it. */
extern CvgDotSupply cvg_fixed_dots(CvgSlice content);

/* Is a command running that stores expressions in the catalogs? */
extern bool cvg_is_defining(void);

#endif							/* CVG_TYPES_LOCAL_DOTS_H */
