/*-------------------------------------------------------------------------
 *
 * newcomer.c
 *	  What a joining node is sent, and when it may begin to write.
 *
 * newcomer.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/copy/newcomer.h"

void
cvg_handover_begin(const CvgHandoverOps *ops, void *arg, CvgJoinStart *start)
{
	int64		watermark = ops->watermark(arg);

	/*
	 * The watermark is read before the snapshot, so all entries at or below it are in the rows.
	 * The rows may show later ones too; these come again through the log.
	 */
	ops->snapshot(arg);
	ops->describe(arg, watermark, start);

	/* send nothing that a crash could take back */
	ops->flush(arg);
}

bool
cvg_newcomer_needs(const CvgJoinStart *start, CvgSlice tombstone, CvgOnDelete policy)
{
	/*
	 * The newcomer can do without a tombstone only if the stable clock that it gets covers it.  A
	 * row that was kept out of its table for violating a constraint, and then discarded, has a
	 * tombstone too.  That is not sent either: its state says that the row is alive, so the row
	 * would come back.
	 */
	return !cvg_rowstate_covered(tombstone, start->stable) &&
		!cvg_rowstate_alive(tombstone, policy);
}

int64
cvg_newcomer_log_after(int64 acknowledged, int64 floor, int64 seq)
{
	return Min(Max(acknowledged, floor), seq);
}

bool
cvg_member_is_covered(const CvgMemberReport *member, bool in_touch, uint64 kick,
					  const int64 *applied, int norigins)
{
	/* CVG_REPORT_FORGOTTEN says that the member was removed from the group */
	if (!in_touch || (member->flags & CVG_REPORT_FORGOTTEN) != 0)
		return true;

	/* only the member's own message counts: nobody passes on the answer to a kick */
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
