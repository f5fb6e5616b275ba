/*-------------------------------------------------------------------------
 *
 * newcomer.c
 *	  What a node that joins is sent, and when it may begin to write.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/newcomer.h"

/*
 * The watermark is read before the snapshot, so all entries at or below it are in the rows.  The
 * rows may show later ones too; these come again through the log.  Nothing is sent that a crash
 * could take back.
 */
void
cvg_handover_begin(const CvgHandoverOps *ops, void *arg, CvgJoinStart *start)
{
	int64		watermark = ops->watermark(arg);

	ops->snapshot(arg);
	ops->describe(arg, watermark, start);
	ops->flush(arg);
}

/*
 * Only the S that the newcomer gets lets it do without a deleted row.  A discarded one is alive by
 * its state, and would come back.
 */
bool
cvg_newcomer_needs(const CvgJoinStart *start, CvgSlice tombstone, CvgOnDelete policy)
{
	return !cvg_rowstate_covered(tombstone, start->stable) &&
		!cvg_rowstate_alive(tombstone, policy);
}

int64
cvg_newcomer_log_after(int64 acknowledged, int64 floor, int64 seq)
{
	return Min(Max(acknowledged, floor), seq);
}

/* Only a member's own message counts: nobody passes on the answer to a kick. */
bool
cvg_member_is_covered(const CvgReported *member, bool in_touch, uint64 kick, const int64 *applied,
					  int norigins)
{
	if (!in_touch || (member->flags & CVG_REPORT_FORGOTTEN) != 0)
		return true;
	return member->heard->kick >= kick && cvg_report_is_here(member, applied, norigins);
}

bool
cvg_newcomer_catch_up(const CvgCatchUpOps *ops, void *arg, bool known, uint64 *kick)
{
	if (!known)
		return false;
	if (*kick == 0)
	{
		*kick = ops->kick(arg);
		return false;
	}
	return ops->has_source(arg) && ops->covers_members(arg, *kick);
}
