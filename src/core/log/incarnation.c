/*-------------------------------------------------------------------------
 *
 * incarnation.c
 *	  Entries that go on under another number, and ids that are taken back.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/incarnation.h"

bool
cvg_is_other_life(CvgSlice replica_id, CvgSlice other)
{
	return !cvg_slice_eq(replica_id, other) &&
		cvg_is_incarnation(replica_id, cvg_incarnation_node(other));
}

bool
cvg_moved_is_known(const CvgBody *body, CvgStamp stamp, CvgHasEntryFn has, void *arg)
{
	cvg_vclock_foreach(former, body->moved)
	{
		if (has(former.id, former.value, stamp, arg))
			return true;
	}
	return false;
}

bool
cvg_former_is_done(const CvgFormerSelf *former, CvgStamp oldest, int64 certain)
{
	return !former->in_log && former->moved_seq != PG_INT64_MAX &&
		former->known_until < oldest && former->seq <= certain;
}

bool
cvg_former_is_done_at(const CvgFormerSelf *former, CvgSlice latest, CvgSlice theirs, CvgSlice ours)
{
	cvg_vclock_foreach(entry, theirs)
	{
		int64		here = cvg_vclock_get(ours, entry.id);

		if (here == 0 && entry.value > 0)
			return false;
		if (entry.value > here && !cvg_slice_eq(entry.id, latest) &&
			cvg_is_other_life(entry.id, former->replica_id))
			return false;
	}
	return cvg_vclock_get(theirs, former->replica_id) == former->seq;
}
