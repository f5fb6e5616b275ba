/*-------------------------------------------------------------------------
 *
 * shape.h
 *	  Whether two nodes must have the same rows in a table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_SHAPE_H
#define CVG_ROWS_SHAPE_H

#include "node/compat.h"

#include "core/base/buf.h"
#include "utils/relcache.h"

/*
 * Return a digest of what decides which rows a replicated table can hold: its columns, partitions
 * and constraints.  It is empty if this node's rows may differ from those of others on purpose.
 */
extern CvgSlice cvg_table_shape(Relation root);

#endif							/* CVG_ROWS_SHAPE_H */
