/*-------------------------------------------------------------------------
 *
 * lineage.h
 *	  The tags of rows that get other keys (core/row/move_marks.h).
 *
 * Keys are encoded as in a change.  Call these functions inside cvg_rel_codec_enter().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_LINEAGE_H
#define CVG_ROWS_LINEAGE_H

#include "node/compat.h"

#include "core/row/move_marks.h"
#include "storage/table/relinfo.h"

/* Return the place of the split column in a table's key, from 0; or -1 if it is not split. */
extern int	cvg_split_place(const CvgRel *rel);

/* Return the lineage of the row or tombstone with this key and state. */
extern CvgLineage cvg_row_lineage(CvgRel *rel, CvgSlice key, CvgSlice state);

/* Return the bytes of a key's value at this place. */
extern CvgSlice cvg_key_part(CvgSlice key, int place);

/* Return a palloc'ed key with other bytes for the value at this place. */
extern CvgSlice cvg_key_with_part(CvgSlice key, int place, CvgSlice part);

#endif							/* CVG_ROWS_LINEAGE_H */
