/*-------------------------------------------------------------------------
 *
 * hand_in.c
 *	  What becomes of a branch's rows when it takes a copy of the office's.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/hand_in.h"

#include "core/log/incarnation.h"

/* Which writes of a row lie beyond the office's horizons. */
typedef struct Beyond
{
	bool		any;
	bool		unsent;			/* one of the branch that it has not sent under any replica id */
} Beyond;

/* Compare a row's clock with the horizons. */
static Beyond
beyond_horizons(const CvgHandIn *h, CvgSlice state)
{
	CvgBuf		clock = cvg_new_buf();
	Beyond		beyond = {0};
	int64		sent = 0;

	/* a later replica id begins by logging what is unsent of the earlier ones */
	cvg_vclock_foreach(horizon, h->horizons)
	{
		if (cvg_is_incarnation(horizon.id, h->name) && horizon.value > sent)
			sent = horizon.value;
	}
	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(dot, cvg_buf_slice(&clock))
	{
		beyond.any |= dot.value > cvg_vclock_get(h->horizons, dot.id);
		beyond.unsent |= cvg_is_incarnation(dot.id, h->name) && dot.value > sent;
	}
	cvg_buf_free(&clock);
	beyond.any = h->trusts_others ? beyond.unsent : beyond.any;
	return beyond;
}

/* Has the copy the row that the branch has, and not nothing or another row of its key? */
static bool
is_same_row(const CvgDifferingRow *row)
{
	return row->theirs.len > 0 &&
		cvg_dots_cmp(cvg_rowstate_birth(row->state), cvg_rowstate_birth(row->theirs)) == 0;
}

CvgRowFate
cvg_row_fate(const CvgHandIn *h, const CvgRule *rule, const CvgDifferingRow *row)
{
	bool		is_alive = cvg_rowstate_alive(row->state, row->on_delete);
	Beyond		beyond;

	if (row->state.len == 0)
		return CVG_FATE_UNCAPTURED;
	beyond = beyond_horizons(h, row->state);
	if (!cvg_rule_reads(rule, row->key))
		return beyond.unsent ? CVG_FATE_REFUSED :
			beyond.any && h->is_ahead ? CVG_FATE_UNRECOVERED : CVG_FATE_REPLACED;
	if (row->theirs.len > 0 && cvg_rowstate_knows(row->theirs, row->state))
		return row->other_values && cvg_slice_eq(row->state, row->theirs) ? CVG_FATE_UNCAPTURED :
			CVG_FATE_REPLACED;
	if (!is_same_row(row) && !beyond.any)
		return is_alive ? CVG_FATE_FORGOTTEN : CVG_FATE_REPLACED;
	if (!is_same_row(row) && !is_alive && h->dumped_stable.len > 0 &&
		cvg_rowstate_covered(row->state, h->dumped_stable))
		return CVG_FATE_REPLACED;
	if (cvg_gate_test(rule, CVG_OP_INSERT, row->key, row->state, row->on_delete) == CVG_NO_OFFENCE)
		return CVG_FATE_HANDED_IN;
	return beyond.unsent ? CVG_FATE_REFUSED : CVG_FATE_UNRECOVERED;
}
