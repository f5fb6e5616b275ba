/*-------------------------------------------------------------------------
 *
 * difference.c
 *	  Deciding whether two nodes differ in a row while writes go on, and how to repair the row.
 *
 * difference.h has the rules, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/difference.h"

/*
 * Does the view "sight" count as having no state for the row?  It does if there is none, or only a
 * tombstone that either node's stable clock covers.
 */
static bool
is_absent(const CvgRowView *sight, const CvgRowView *other)
{
	return sight->state.len == 0 ||
		(sight->deleted && (cvg_rowstate_covered(sight->state, sight->stable) ||
							cvg_rowstate_covered(sight->state, other->stable)));
}

/*
 * Could the node "absent", which has nothing, have deleted the other node's row and forgotten the
 * delete?  row_was_last says that the row was read after the view "absent".
 *
 * It could if its own stable clock covers the row.  The other node's stable clock may be newer, and
 * counts only if the absent node has a tombstone that can be this row's.  It cannot be if the row's
 * state includes it: then the row was written over it, and is on its way.  A row that was read last
 * may also have been inserted after the tombstone was forgotten there, so in that case the
 * tombstone must include the row.
 */
static bool
may_be_forgotten(const CvgRowView *absent, const CvgRowView *other, bool row_was_last)
{
	CvgOrder	order;

	if (cvg_rowstate_covered(other->state, absent->stable))
		return true;
	if (absent->state.len == 0 || !cvg_rowstate_covered(other->state, other->stable))
		return false;
	order = cvg_rowstate_compare(absent->state, other->state);
	return order == CVG_AFTER || order == CVG_EQUAL || (order == CVG_CONCURRENT && !row_was_last);
}

/* Whether a node lacks writes: none, some that may still arrive, or only some that are lost. */
typedef enum Lack
{
	LACKS_NOTHING, LACKS_YET, LACKS_FOR_GOOD
} Lack;

/*
 * Return whether a node's row state lacks writes that the state "other" has, and whether they can
 * still arrive, given the node's horizon.  Either state may be empty.
 */
static Lack
missing_writes(CvgSlice horizon, CvgSlice state, CvgSlice other)
{
	Lack		result = LACKS_NOTHING;
	CvgBuf		clock = cvg_new_buf();

	cvg_rowstate_clock(other, &clock);
	cvg_vclock_foreach(entry, cvg_buf_slice(&clock))
	{
		if (result != LACKS_YET && cvg_rowstate_latest(state, entry.id) < entry.value)
			result = cvg_vclock_get(horizon, entry.id) < entry.value ? LACKS_YET : LACKS_FOR_GOOD;
	}
	cvg_buf_free(&clock);
	return result;
}

/* Does the node have a live row, with or without a state? */
static bool
is_live(const CvgRowView *sight)
{
	return sight->by_hand || (sight->state.len > 0 && !sight->deleted);
}

/*
 * Compare two views, of which "it" has a row without a state.  Returns CVG_ROWS_IN_FLIGHT if a
 * write of the other node may still be on its way there.  Otherwise returns lost_by_other, unless
 * the other node has a live row too.
 */
static CvgDifference
difference_by_hand(const CvgRowView *it, const CvgRowView *other, CvgDifference lost_by_other)
{
	Assert(it->by_hand);
	if (!other->by_hand && !is_absent(other, it) &&
		!cvg_rowstate_covered(other->state, it->horizon))
		return CVG_ROWS_IN_FLIGHT;
	return is_live(other) ? CVG_ROWS_EQUAL : lost_by_other;
}

CvgDifference
cvg_row_difference(const CvgRowView *first, const CvgRowView *second)
{
	bool		none_first = is_absent(first, second);
	bool		none_second = is_absent(second, first);
	CvgSlice	a = none_first ? cvg_slice(NULL, 0) : first->state;
	CvgSlice	b = none_second ? cvg_slice(NULL, 0) : second->state;
	Lack		at_first;
	Lack		at_second;

	if (first->by_hand)
		return difference_by_hand(first, second, CVG_LOST_SECOND);
	if (second->by_hand)
		return difference_by_hand(second, first, CVG_LOST_FIRST);
	if (none_first && none_second)
		return CVG_ROWS_EQUAL;
	if (none_first && may_be_forgotten(first, second, true))
		return CVG_GONE;

	/* the row was read first, so it may have been deleted on both nodes since */
	if (none_second && may_be_forgotten(second, first, false))
		return CVG_ROWS_IN_FLIGHT;
	at_first = missing_writes(first->horizon, a, b);
	at_second = missing_writes(second->horizon, b, a);
	if (at_first == LACKS_YET || at_second == LACKS_YET)
		return CVG_ROWS_IN_FLIGHT;
	if (at_first == LACKS_FOR_GOOD)
		return at_second == LACKS_FOR_GOOD ? CVG_LOST_BOTH : CVG_LOST_FIRST;
	return at_second == LACKS_FOR_GOOD ? CVG_LOST_SECOND : CVG_ROWS_EQUAL;
}

/*
 * Return the repair actions (CVG_REPAIR_ bits) that need no choice between the two versions; 0 if
 * there are none.  "here" is the first view and "there" the second.  A row without a state is
 * left alone with CVG_KEEP_PROVEN, since no clock proves that it belongs there.
 */
static int
repair_without_choice(CvgDifference difference, const CvgRowView *here, const CvgRowView *there,
					  CvgKeep keep)
{
	if ((here->by_hand || there->by_hand) && keep == CVG_KEEP_PROVEN)
		return 0;
	if (here->by_hand)
	{
		if (difference != CVG_LOST_SECOND)
			return 0;

		/* a row beside its tombstone was put back by somebody, or else by damage */
		if (here->deleted)
			return here->vouches ? CVG_REPAIR_TAKE : CVG_REPAIR_WRITE;
		return here->vouches || there->deleted ? 0 : CVG_REPAIR_WRITE;
	}
	if (there->by_hand && difference == CVG_LOST_FIRST)
		return !there->vouches ? CVG_REPAIR_ON_PEER : here->deleted ? CVG_REPAIR_BURY : 0;
	if (there->by_hand)
		return 0;

	switch (difference)
	{
		case CVG_LOST_FIRST:
			return CVG_REPAIR_RELOG_THERE;
		case CVG_LOST_SECOND:
			return CVG_REPAIR_RELOG_HERE;
		case CVG_LOST_BOTH:
			return CVG_REPAIR_RELOG_HERE | CVG_REPAIR_RELOG_THERE;
		default:
			return 0;
	}
}

int
cvg_row_repair_actions(CvgDifference difference, const CvgRowView *here, const CvgRowView *there,
					   CvgKeep keep)
{
	bool		is_here = keep == CVG_KEEP_HERE;
	const CvgRowView *kept = is_here ? here : there;

	if (keep == CVG_KEEP_PROVEN || keep == CVG_KEEP_KNOWN || (!is_live(here) && !is_live(there)))
		return repair_without_choice(difference, here, there, keep);

	/* if the other side only lacks writes of the kept side, logging those again is enough */
	if (!here->by_hand && !there->by_hand && kept->state.len > 0 &&
		difference == (is_here ? CVG_LOST_SECOND : CVG_LOST_FIRST))
		return is_here ? CVG_REPAIR_RELOG_HERE : CVG_REPAIR_RELOG_THERE;
	if (is_live(kept))
		return is_here ? CVG_REPAIR_WRITE : CVG_REPAIR_TAKE | CVG_REPAIR_WRITE;
	return is_here ? CVG_REPAIR_BURY : CVG_REPAIR_DELETE;
}

bool
cvg_row_is_vote(CvgDifference difference, const CvgRowView *here, const CvgRowView *there)
{
	if (!here->vouches || !there->vouches || there->by_hand || (here->deleted && is_live(there)))
		return false;

	/* without a state of its own, only a tombstone or the peer's row shows that ours is shared */
	if (!here->deleted && !there->deleted &&
		(here->by_hand || (here->by_default && !is_live(there))))
		return false;
	return difference == CVG_DIFFERS_CONTENT || difference == CVG_GONE ||
		(here->by_hand && difference == CVG_LOST_SECOND);
}

bool
cvg_row_is_missing(const CvgRowView *here, const CvgRowView *there)
{
	return !is_live(here) && !here->deleted && is_live(there) && !there->by_hand;
}

bool
cvg_vote_is_current(CvgSlice horizon, CvgSlice stable)
{
	CvgOrder	order = cvg_vclock_compare(stable, horizon);

	return order == CVG_BEFORE || order == CVG_EQUAL;
}
