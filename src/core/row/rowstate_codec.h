/*-------------------------------------------------------------------------
 *
 * rowstate_codec.h
 *	  Bytes of a row state, for rowstate*.c only.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_ROWSTATE_CODEC_H
#define CVG_CORE_ROW_ROWSTATE_CODEC_H

#include "core/row/rowstate_parts.h"

#define CVG_ROWSTATE_VERSION	1

/* All of it, checked; nothing to free on failure. */
extern CvgStatus cvg_row_parse(CvgSlice bytes, CvgRowParts *parts,
							   CvgError *err);

/* Parse a state.  An empty slice means "no row", and gives parts without a dot. */
extern CvgStatus cvg_row_load(CvgSlice state, CvgRowParts *parts);

/* Flag and row clock only; false, with no replicas, if empty or garbage. */
extern bool cvg_row_load_clock(CvgSlice state, CvgRowParts *parts);
extern bool cvg_row_flag_deleted(CvgSlice state);
extern bool cvg_row_flag_cells(CvgSlice state);
extern bool cvg_row_flag_anew(CvgSlice state);
extern void cvg_row_encode(const CvgRowParts *parts, CvgBuf *out);

#endif							/* CVG_CORE_ROW_ROWSTATE_CODEC_H */
