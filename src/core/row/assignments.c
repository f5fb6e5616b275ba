/*-------------------------------------------------------------------------
 *
 * assignments.c
 *	  When an update writes a column whose value stays the same.
 *
 * assignments.h explains the rules, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/assignments.h"

/* Stored states depend on this number, which is arbitrary. */
#define UNCHANGED_MASK	0x9D2C5680U

bool
cvg_may_be_save(int named, int named_data, int all_data)
{
	Assert(named_data <= named && named_data <= all_data);
	return named > CVG_MAX_ASSIGNMENTS || 4 * named_data >= 3 * all_data;
}

uint32
cvg_unchanged_mark(uint32 unit)
{
	return unit != UNCHANGED_MASK ? unit ^ UNCHANGED_MASK : 1;
}

/* Has the last write of a unit left its value as it was? */
static bool
is_unchanged(CvgSlice state, uint32 unit)
{
	CvgDot		marked = cvg_rowstate_unit_dot(state, cvg_unchanged_mark(unit));

	return cvg_dots_cmp(marked, cvg_rowstate_unit_dot(state, unit)) == 0 &&
		cvg_dots_cmp(marked, cvg_rowstate_birth(state)) != 0;
}

bool
cvg_changes_coincide(CvgSlice here, CvgSlice there, uint32 unit, bool is_whole)
{
	/* if just one side has changed the number, the other has it from a change before its last */
	return !is_unchanged(there, unit) || (is_whole && (here.len == 0 || !is_unchanged(here, unit)));
}
