/*-------------------------------------------------------------------------
 *
 * lost_row.h
 *	  Recording a whole row as a loss.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_LOST_ROW_H
#define CVG_LOSS_LOST_ROW_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/catalog/losses.h"
#include "storage/table/relinfo.h"

/*
 * Return the record of a loss of the row with this key, for cvg_loss_record().  "lost" and "kept"
 * are images, and either may be empty.  "state" is that of the lost row, or empty.
 */
extern CvgLoss cvg_lost_row(Relation root, CvgLossKind kind, CvgSlice key, CvgSlice state,
							CvgSlice lost, CvgSlice kept);

/* Record an image as a loss that a repair has caused, and that needs no review. */
extern void cvg_keep_repaired(Oid rootid, CvgSlice key, CvgSlice lost, CvgSlice kept);

/* Call cvg_keep_repaired() for a row of a leaf that is being removed. */
extern void cvg_keep_removed(CvgRel *leaf, TupleTableSlot *row);

/* Return an image with these values, which are by column.  It lacks those that are NULL. */
extern CvgSlice cvg_image_of_values(const CvgDescriptor *desc, const CvgValue **values);

/* Return the key and the values of an insert or update as an image. */
extern CvgSlice cvg_image_of_change(const CvgDescriptor *desc, const CvgChange *change);

#endif							/* CVG_LOSS_LOST_ROW_H */
