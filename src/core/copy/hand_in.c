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
			 CvgOnDelete on_delete)
{
	CvgBuf		clock;
	CvgOffence	offence;
	int64		sent = 0;
	bool		is_own = false;

	if (state.len == 0 || cvg_rowstate_covered(state, h->horizons))
		return CVG_FATE_REPLACED;
	offence = cvg_gate_test(rule, CVG_OP_INSERT, key, state, on_delete);
	if (offence == CVG_NO_OFFENCE)
		return CVG_FATE_HANDED_IN;

	/* a later replica id begins by logging what is unsent of the earlier ones */
	cvg_vclock_foreach(horizon, h->horizons)
	{
		if (cvg_is_incarnation(horizon.id, h->name) && horizon.value > sent)
			sent = horizon.value;
	}
	clock = cvg_new_buf();
	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(dot, cvg_buf_slice(&clock))
		is_own |= cvg_is_incarnation(dot.id, h->name) && dot.value > sent;
	cvg_buf_free(&clock);
	return is_own ? CVG_FATE_LOST : CVG_FATE_REPLACED;
}
