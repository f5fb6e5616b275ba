/*-------------------------------------------------------------------------
 *
 * earlier.h
 *	  Finding a column in what was stored under an earlier definition of its table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_EARLIER_H
#define CVG_TABLE_EARLIER_H

#include "compat.h"

#include "core/gossip/entry.h"
#include "table/relinfo.h"

/*
 * The value that an image has for a present column, whatever the column was called when the
 * image was made.  NULL if it has none, or one of another type.
 */
extern const CvgValue *cvg_earlier_value(const CvgRel *rel, int column, const CvgImage *image);

/* Is this the unit of the column, or one that it had under an earlier name? */
extern bool cvg_earlier_unit(const CvgRel *rel, int column, uint32 unit);

#endif							/* CVG_TABLE_EARLIER_H */
