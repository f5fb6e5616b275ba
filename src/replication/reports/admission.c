/*-------------------------------------------------------------------------
 *
 * admission.c
 *	  Whether a node that greets us belongs to the group.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/log/incarnation.h"
#include "node/backend/wait_event.h"
#include "node/catalog/refusals.h"
#include "node/catalog/roster.h"
#include "node/catalog/versions.h"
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
		known = cvg_member_is_current(member) ? CVG_NAME_OF_MEMBER : CVG_NAME_FORGOTTEN;
	else if (cvg_obituary_find(db, cvg_slice_cstring(name)) != NULL)
		known = CVG_NAME_FORGOTTEN;
	LWLockRelease(&db->lock);
	return known;
}

void
cvg_check_admitted(CvgDb *db, const char *name)
{
	TimestampTz deadline;

	if (cvg_acquaintance(db, name) != CVG_NAME_UNKNOWN)
		return;
	if (cvg_is_removed())
		cvg_check_not_refused(name);
	if (cvg_peer_list_admits(name))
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

int
cvg_count_other_members(CvgDb *db, const char *name)
{
	int			n = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		n += cvg_member_is_current(m) && !m->expected && strcmp(m->node_name, name) != 0;
	LWLockRelease(&db->lock);
	return n;
}

bool
cvg_is_met_member(CvgDb *db, const char *name)
{
	return cvg_count_other_members(db, name) < cvg_count_other_members(db, "");
}

void
cvg_check_group_may_grow(CvgDb *db, const char *name)
{
	if (cvg_count_other_members(db, name) >= CVG_MAX_MEMBERS)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("cannot have more than %d nodes in a group", CVG_MAX_MEMBERS + 1)));
}

/* Is the node that greets us new to all groups, while this node is in one?  Needs a transaction. */
static bool
is_newcomer(CvgDb *db, const CvgHello *hello)
{
	char	   *name = cvg_slice_string(hello->node_name);

	/* a restored or rebuilt node may not know a member, but that has the changes of others */
	cvg_vclock_foreach(origin, hello->progress)
	{
		if (!cvg_is_incarnation(origin.id, hello->node_name))
			return false;
	}
	return cvg_members_known_soon(db) && cvg_acquaintance(db, name) == CVG_NAME_UNKNOWN &&
		!cvg_roster_has_joined(name) && cvg_own_state() != CVG_NODE_JOINING &&
		(cvg_own_state() == CVG_NODE_ACTIVE ||
		 cvg_count_other_members(db, name) > 0);
}

void
cvg_check_greeting_release(CvgDb *db, const CvgHello *hello)
{
	cvg_versions_take_greeting(db, hello,
							   cvg_version_is_earlier(hello->version) && is_newcomer(db, hello));
}
