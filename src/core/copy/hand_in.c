/*-------------------------------------------------------------------------
 *
 * hand_in.c
 *	  What becomes of a branch's rows when it is reinitialized.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/hand_in.h"

#include "core/log/incarnation.h"

CvgRowFate
cvg_row_fate(const CvgHandIn *h, const CvgRule *rule, CvgSlice key, CvgSlice state,
			 CvgSlice theirs, CvgOnDelete on_delete)
{
	CvgBuf		buf;
	CvgOffence	offence;
	bool		is_own = false;

	if (state.len == 0 || cvg_rowstate_covered(state, h->horizons))
		return CVG_FATE_REPLACED;

	/* the gate will see the merged row, which the office's delete may have ended */
	buf = cvg_new_buf();
	if (theirs.len > 0)
		(void) cvg_rowstate_merge(state, theirs, &buf);
	offence = cvg_gate_test(rule, CVG_OP_INSERT, key, buf.len > 0 ? cvg_buf_slice(&buf) : state,
							on_delete);
	cvg_buf_reset(&buf);
	cvg_rowstate_clock(state, &buf);
	cvg_vclock_foreach(dot, cvg_buf_slice(&buf))
	{
		is_own |= cvg_is_incarnation(dot.id, h->name) &&
			dot.value > cvg_vclock_get(h->horizons, dot.id);
	}
	cvg_buf_free(&buf);
	if (offence == CVG_NO_OFFENCE)
		return CVG_FATE_HANDED_IN;
	return is_own ? CVG_FATE_LOST : CVG_FATE_REPLACED;
}
