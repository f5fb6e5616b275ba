/*-------------------------------------------------------------------------
 *
 * admission.c
 *	  Whether a node that greets us belongs to the group.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/peer/peer_list.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/report_requests.h"
#include "replication/reports/admission.h"
#include "replication/reports/obituaries.h"
#include "storage/log/attach.h"
#include "utils/timestamp.h"

/* How long we wait to hear that another member has admitted a node. */
#define NEWS_MS		3000

CvgAcquaintance
cvg_acquaintance(CvgDb *db, const char *name)
{
	const CvgMemberSlot *member;
	CvgAcquaintance known = CVG_NAME_UNKNOWN;

	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, cvg_slice_cstring(name));
	if (member != NULL && !member->expected)
		known = cvg_member_votes(member) ? CVG_NAME_OF_MEMBER : CVG_NAME_FORGOTTEN;
	else if (cvg_obituary_find(db, cvg_slice_cstring(name)) != NULL)
		known = CVG_NAME_FORGOTTEN;
	LWLockRelease(&db->lock);
	return known;
}

void
cvg_check_admitted(CvgDb *db, const char *name)
{
	TimestampTz deadline;

	if (cvg_acquaintance(db, name) != CVG_NAME_UNKNOWN || cvg_peer_list_admits(name))
		return;
	cvg_await_members(db);
	(void) cvg_kick(db);
	deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), NEWS_MS);
	while (cvg_acquaintance(db, name) == CVG_NAME_UNKNOWN)
	{
		if (cvg_has_come(deadline, GetCurrentTimestamp(), NEWS_MS))
			ereport(ERROR,
					(errcode(ERRCODE_INVALID_AUTHORIZATION_SPECIFICATION),
					 errmsg("node \"%s\" has not admitted node \"%s\"", db->node_name, name),
					 errdetail("It is not in converge.peers there, no member has told of it, and "
							   "converge.accept_peers does not cover its address."),
					 errhint("To admit it, call converge.add_peer() with its address on node "
							 "\"%s\".", db->node_name)));
		(void) cvg_wait_latch(50, CVG_WAIT_PULL);
	}
}
