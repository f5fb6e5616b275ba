/*-------------------------------------------------------------------------
 *
 * tenures.h
 *	  Deciding whether an insert is the deleted row of its key again, or another row.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_TENURES_H
#define CVG_CAPTURE_TENURES_H

#include "node/compat.h"

#include "replication/capture/capture_int.h"

/* Does a table's state record that a key has passed to another row, or a row to another key? */
extern bool cvg_tells_rows_apart(const CvgWriter *w);

/*
 * If an insert over a tombstone is another row, change *grave so that it begins a new tenure, and
 * inherits no values.  Call this before the tombstone is removed.
 */
extern void cvg_vacate(const CvgWriter *w, const CvgKey *key, CvgShelved *grave);

#endif							/* CVG_CAPTURE_TENURES_H */
