/*-------------------------------------------------------------------------
 *
 * alike.h
 *	  Do two rows look like one thing, so that removing one of them would lose nothing?
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_ALIKE_H
#define CVG_MEND_ALIKE_H

#include "node/compat.h"

#include "storage/table/row_texts.h"
#include "utils/timestamp.h"

/*
 * "contested" has the columns in which they are known to mean the same, and "written" is when the
 * surplus row was, or 0.  Also false if a column without a foreign key seems to refer to the table,
 * since nothing would redirect it.
 */
extern bool cvg_look_alike(const CvgRowTexts *surplus, const CvgRowTexts *kept,
						   const Bitmapset *contested, TimestampTz written);

#endif							/* CVG_MEND_ALIKE_H */
