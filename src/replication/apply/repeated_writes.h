/*-------------------------------------------------------------------------
 *
 * repeated_writes.h
 *	  Repeating a late write on a row of which only the reader has changed (core/log/label.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_REPEATED_WRITES_H
#define CVG_APPLY_REPEATED_WRITES_H

#include "node/compat.h"

#include "replication/apply/apply_int.h"

/* At the end of an entry, repeat those of ap->late_writes that can be repeated. */
extern void cvg_repeat_late_writes(CvgApply *ap);

#endif							/* CVG_APPLY_REPEATED_WRITES_H */
