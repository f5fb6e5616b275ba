/*-------------------------------------------------------------------------
 *
 * branch_states.c
 *	  What offices hold against branches, for converge.branches and the findings.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/members/gossip.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/catalog/restored_chain.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/peer_slots.h"
#include "schema/replicate/split_tables.h"
#include "utils/timestamp.h"

/* For so many heartbeats after a branch has tried what it may not, that is reported. */
#define DENIED_HEARTBEATS	600

/* Add a row for each of these CVG_VERDICT_* bits. */
static void
put_verdicts(FunctionCallInfo fcinfo, const char *branch, const char *office, int verdicts)
{
	if ((verdicts & CVG_VERDICT_REFUSED) != 0)
		cvg_put_row(fcinfo, cvg_col_text(branch), cvg_col_text(office), cvg_col_text("refused"));
	if ((verdicts & (CVG_VERDICT_AHEAD | CVG_VERDICT_DISCARDED)) != 0)
		cvg_put_row(fcinfo, cvg_col_text(branch), cvg_col_text(office), cvg_col_text("ahead"));
	if ((verdicts & CVG_VERDICT_LOST_COMMANDS) != 0)
		cvg_put_row(fcinfo, cvg_col_text(branch), cvg_col_text(office), cvg_col_text("commands"));
	if ((verdicts & CVG_VERDICT_COPIED_ROWS) != 0)
		cvg_put_row(fcinfo, cvg_col_text(branch), cvg_col_text(office), cvg_col_text("copied"));
	if ((verdicts & CVG_VERDICT_UNDECLARED) != 0)
		cvg_put_row(fcinfo, cvg_col_text(branch), cvg_col_text(office), cvg_col_text("undeclared"));
}

/* Return the verdicts that an office has lately reported about this node. */
static int
reported_verdicts(CvgDb *db, const char *office)
{
	const CvgMemberSlot *m;
	int			remark = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	m = cvg_member_slot(db, cvg_slice_cstring(office));
	if (m != NULL && cvg_member_counts(m) && cvg_reported_lately(m->received_at))
		remark = m->remarks[CVG_ABOUT_US];
	LWLockRelease(&db->lock);
	return ((remark & CVG_REMARK_REFUSED) != 0 ? CVG_VERDICT_REFUSED : 0) |
		((remark & CVG_REMARK_AHEAD) != 0 ? CVG_VERDICT_AHEAD : 0);
}

/*
 * converge_internal.branch_verdicts(): list the verdicts on the links of this node.  The branches
 * of a dump are declared when the group is created, so none counts as undeclared until then.
 */
CVG_FUNCTION(branch_verdicts)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);
	bool		is_branch = cvg_own_branch() != NULL;
	List	   *seen = NIL;

	foreach_ptr(CvgPeerSpec, item, db != NULL ? cvg_peer_list_with_wish() : NIL)
	{
		CvgPeerSlot link = cvg_peer_get(db, item->name);
		int			verdicts = link.verdicts;

		if (strcmp(item->name, db->node_name) == 0 || list_member(seen, makeString(item->name)))
			continue;
		seen = lappend(seen, makeString(item->name));
		if (!cvg_has_passed(link.denied_at, GetCurrentTimestamp(),
							cvg_heartbeat_interval_ms * (int64) DENIED_HEARTBEATS))
			cvg_put_row(fcinfo, cvg_col_text(item->name), cvg_col_text(db->node_name),
						cvg_col_text("denied"));
		if (is_branch)
			put_verdicts(fcinfo, db->node_name, item->name,
						 verdicts | reported_verdicts(db, item->name));
		else if (cvg_branch_find(item->name) != NULL)
			put_verdicts(fcinfo, item->name, db->node_name, verdicts);
		else if (cvg_conninfo_is_branch(item->conninfo) && !cvg_has_restored_branches())
			put_verdicts(fcinfo, item->name, db->node_name, CVG_VERDICT_UNDECLARED);
	}
	return (Datum) 0;
}

/*
 * converge_internal.unfit_values(): list the values of branches that no split column can hold, if
 * there is such a column.
 */
CVG_FUNCTION(unfit_values)
{
	List	   *ranges = cvg_split_ranges();

	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(CvgBranch, branch, ranges != NIL ? cvg_branches() : NIL)
	{
		foreach_ptr(char, value, branch->owns)
		{
			CHECK_FOR_INTERRUPTS();
			if (!cvg_ranges_hold(ranges, value))
				cvg_put_row(fcinfo, cvg_col_text(branch->name), cvg_col_text(value));
		}
	}
	return (Datum) 0;
}
