/*-------------------------------------------------------------------------
 *
 * late_values.h
 *	  Saving in converge.conflicts the values that arrive for a dropped column or table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_LATE_VALUES_H
#define CVG_LOSS_LATE_VALUES_H

#include "node/compat.h"

#include "core/log/entry.h"

/*
 * Save the values of a received change whose columns have been dropped here.  to[] maps the columns
 * of desc to ours, and is negative for the dropped ones; it is NULL if the whole table is gone.
 */
extern void cvg_keep_late_values(Oid relid, const CvgDescriptor *desc, const CvgChange *change,
								 const int *to, CvgSlice origin);

#endif							/* CVG_LOSS_LATE_VALUES_H */
