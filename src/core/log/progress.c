/*-------------------------------------------------------------------------
 *
 * progress.c
 *	  How far an origin is applied here, whether its next entry may be, and how much of the log may go.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/progress.h"

#include "common/int.h"

void
cvg_reached_entry(CvgReached *r, const CvgEntryHeader *header, const CvgBody *body,
				  CvgSlice self)
{
	r->seq = header->seq;
	r->stamp = header->stamp;
	r->horizon = Max(r->horizon, cvg_body_horizon(body, header->stamp));
	r->own_seq = Max(r->own_seq, cvg_vclock_get(body->deps, self));
}

void
cvg_reached_publish(CvgReached *to, const CvgReached *from)
{
	to->seq = from->seq;
	to->stamp = from->stamp;
	to->horizon = Max(to->horizon, from->horizon);
	to->own_seq = Max(to->own_seq, from->own_seq);
}

/*
 * If several verdicts apply, the one whose remedy comes first is given.  A covered entry is of no use, whatever
 * else is wrong with it.  A fork needs an operator.  The entry missing in a gap comes before this one anyway.
 * An operator wants to know of a wrong clock, and dependencies arrive meanwhile by their own links.
 */
CvgVerdict
cvg_admission_look(const CvgAdmission *a, const CvgEntryHeader *header, CvgSlice deps,
				   CvgClockEntry *missing)
{
	int64		applied;
	int64		limit;

	/* an entry of our own has come back: we know it, or it is from a life that we do not remember */
	if (cvg_slice_eq(header->origin, a->self))
		return header->seq <= a->last_own(a->arg) ? CVG_COVERED : CVG_FORKED;
	applied = a->progress(header->origin, a->arg);
	if (header->seq <= applied)
		return CVG_COVERED;
	if (header->prev_seq < applied)
		return CVG_FORKED;
	if (header->prev_seq > applied)
		return CVG_WAIT_GAP;
	if (!pg_add_s64_overflow(a->now, a->max_skew, &limit) && header->stamp > limit)
		return CVG_WAIT_CLOCK;
	cvg_vclock_foreach(dep, deps)
	{
		/* the chain covers the entry's own origin, and our own writes are here by definition */
		if (cvg_slice_eq(dep.id, a->self) || cvg_slice_eq(dep.id, header->origin))
			continue;
		if (a->progress(dep.id, a->arg) < dep.value)
		{
			if (missing != NULL)
				*missing = dep;
			return CVG_WAIT_DEPS;
		}
	}
	return CVG_ADMIT;
}

CvgVerdict
cvg_admission_decide(const CvgAdmission *a, const CvgEntryHeader *header, CvgSlice deps,
					 CvgClockEntry *missing)
{
	CvgVerdict	verdict = a->waited ? CVG_ADMIT : cvg_admission_look(a, header, deps, missing);

	if (verdict == CVG_ADMIT && !a->holds)
	{
		if (!a->lock(header->origin, !a->has_locks, a->arg))
			return CVG_BUSY;
		verdict = cvg_admission_look(a, header, deps, missing);
	}
	if (verdict == CVG_ADMIT)
		a->refresh(a->arg);
	return verdict;
}

CvgStatus
cvg_stable_adopt(CvgStableView *view, CvgSlice clock, bool from_entry, CvgBuf *out)
{
	CvgStatus	status;

	if (clock.len == 0 || cvg_vclock_covered(clock, view->clock))
		return CVG_OK;
	status = cvg_vclock_join(view->clock, clock, out);
	if (status != CVG_OK)
		return status;
	view->clock = cvg_buf_slice(out);
	view->grew |= from_entry;
	return CVG_OK;
}

bool
cvg_log_may_go(const CvgHeld *held, int n, CvgStamp oldest, bool too_large)
{
	bool		acknowledged = true;
	bool		old = true;

	for (int i = 0; i < n; i++)
	{
		acknowledged &= held[i].last <= held[i].acknowledged;
		old &= held[i].stamp < oldest;
	}
	return acknowledged || old || too_large;
}
