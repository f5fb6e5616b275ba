/*-------------------------------------------------------------------------
 *
 * misdirected_rows.h
 *	  Recording the children that arrive after a repair has changed the value that they refer to.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_MISDIRECTED_ROWS_H
#define CVG_APPLY_MISDIRECTED_ROWS_H

#include "node/compat.h"

#include "replication/apply/apply_values.h"

/* May the current entry bring such a child of this table?  Its rows cannot go into a batch then. */
extern bool cvg_may_be_misdirected(CvgApply *ap, Oid rootid);

/* Record the row of a change that was just applied, if it is such a child.  Call as its owner. */
extern void cvg_record_if_misdirected(RowWork *w);

#endif							/* CVG_APPLY_MISDIRECTED_ROWS_H */
