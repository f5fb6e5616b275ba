/*-------------------------------------------------------------------------
 *
 * range.c
 *	  Returning to the group's range of sequence offsets after a restore.
 *
 * Each node generates the ids of its own sequence offset (id_share in SQL, "share" in names), such
 * as 2 of 16: 2, 18, 34 and so on.  Several groups of nodes can keep their ids distinct if each
 * group is given a range of offsets, with converge.set_id_share_range().
 *
 * The range and the offset of a node are stored locally.  A backup or a standby that is older than
 * that call has the former ones, which may belong to another group by now.  So the call leaves a
 * "mark" with both: a row in the replicated table converge.sequence_marks.  The restored node gets
 * the mark back from its peers like any other lost change, and rows.c passes it to this file.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/shmem/join_state.h"
#include "node/sql/share_range.h"
#include "schema/ids/adopt.h"
#include "schema/ids/marks.h"
#include "schema/ids/range.h"
#include "storage/log/attach.h"

/*
 * Does a mark have a valid range ("first" to "last", or both 0 for none), and an offset within that
 * range which this node could take?
 */
static bool
is_valid(const CvgIdMark *mark)
{
	int			total = cvg_own_numbers().total;

	if (mark->first == 0 && mark->last == 0)
		return mark->share >= 1 && mark->share <= total;
	return mark->first >= 1 && mark->first <= mark->share &&
		mark->share <= Min(mark->last, total) && mark->last <= CVG_MAX_ID_SHARES;
}

/* Has this node set its range again since the mark was written? */
static bool
is_superseded(const CvgIdMark *mark)
{
	foreach_ptr(CvgIdMark, other, cvg_marks_of_own_range())
	{
		if (other->stamp >= mark->stamp)
			return true;
	}
	return false;
}

void
cvg_range_mark_arrived(TupleTableSlot *row)
{
	CvgIdMark  *mark = cvg_mark_read(row);
	CvgShareRange range;

	/* a node that joins under its old name has just been given the current range, and an offset */
	if (mark == NULL || !cvg_mark_is_own_range(mark) || cvg_own_state() == CVG_NODE_JOINING ||
		cvg_join_state(cvg_db()) != CVG_JOIN_NONE || !is_valid(mark) || is_superseded(mark))
		return;
	range = (CvgShareRange) {(int) mark->first, (int) mark->last};
	if (!cvg_share_range_equals(range, cvg_share_range()))
		cvg_share_range_store(range);
	if (!cvg_share_range_has(range, cvg_own_numbers().number))
	{
		cvg_ids_resume_share(mark->share);
		ereport(LOG,
				(errmsg("pg_converge: this node has returned to sequence offset %d", mark->share),
				 errdetail("It was restored to a state from before it got the range %s.",
						   cvg_share_range_to_text(range))));
	}
}
