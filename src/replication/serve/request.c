/*-------------------------------------------------------------------------
 *
 * request.c
 *	  Checking a peer's request for change log entries, and recording what it reports.
 *
 * This runs at the start of each call of converge.follow() and stream().  A request says
 * who the peer is and which entries it has, which also acknowledges them.
 *
 * The last entry that the peer has of ours must be in our history.  Otherwise this node was
 * restored to an older state, and has reused seqs.  We look that entry up and compare its timestamp
 * with the request's *anchor*, the timestamp that the peer has for it, unless we have just sent the
 * entry on this connection.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "core/log/progress.h"
#include "core/stream/pace.h"
#include "node/backend/error_causes.h"
#include "node/catalog/terms.h"
#include "node/peer/branch_peers.h"
#include "node/peer/traffic.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_past.h"
#include "replication/reports/branch_reports.h"
#include "replication/reports/duplicates.h"
#include "replication/serve/request.h"
#include "replication/serve/serve.h"
#include "storage/log/acks.h"
#include "storage/log/changelog.h"
#include "utils/timestamp.h"

int64
cvg_request_floor(CvgDb *db, int32 origin)
{
	return cvg_origin_get(db, origin).floor;
}

void
cvg_report_entries_removed(CvgDb *db, int64 position)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 cvg_errcause(CVG_CAUSE_LOG_CUT),
			 errmsg("requested entries were removed from the log of node \"%s\"", db->node_name),
			 errdetail("The log begins after entry " INT64_FORMAT
					   ", but entries after " INT64_FORMAT " were requested.",
					   cvg_request_floor(db, db->origin), position),
			 errhint("The requesting node will resync. "
					 "If converge.auto_resync is off on that node, "
					 "call converge.resync() or converge.join() on it.")));
}

/* Was this entry the last of our own in one of the recent answers on this connection? */
static bool
was_sent(int32 origin, int64 seq, CvgStamp stamp)
{
	for (int i = 0; i < CVG_SENT_KEPT; i++)
	{
		const CvgSent *sent = &cvg_serving.sent[i];

		if (sent->seq == seq && sent->stamp == stamp && sent->origin == origin)
			return true;
	}
	return false;
}

void
cvg_request_sent(const CvgSent *sent)
{
	if (sent->seq == 0)
		return;
	cvg_serving.sent[cvg_serving.next_sent] = *sent;
	cvg_serving.next_sent = (cvg_serving.next_sent + 1) % CVG_SENT_KEPT;
}

/*
 * Raise an ERROR unless our entry "progress", the last one that the peer has, is the same in our
 * log.  If it differs, also tell the manager, the worker that then gives this node a new replica
 * id.
 */
static void
verify_history(CvgDb *db, const CvgRequest *req, int64 progress)
{
	int32		origin = db->origin;
	CvgStamp	stamp = 0;
	bool		found;
	bool		same;
	int64		floor = cvg_request_floor(db, origin);

	if (!cvg_floor_serves(floor, progress))
		cvg_report_entries_removed(db, progress);
	if (progress == 0 || progress == floor ||
		(progress == cvg_serving.verified_seq && db->origin == cvg_serving.verified_origin))
		return;
	same = was_sent(origin, progress, req->anchor_stamp);
	if (!same)
	{
		found = cvg_log_find(origin, progress, &stamp);
		same = cvg_past_is_shared(found, stamp, req->anchor_stamp);
	}

	/* the entry may be missing only because the log was truncated meanwhile */
	if (!same && cvg_request_floor(db, origin) <= progress)
	{
		if (cvg_caller_branch() != NULL)
		{
			cvg_branch_note_claim(db, cvg_serving.node_name, progress);
			cvg_report_branch_ahead(db, cvg_serving.node_name,
									psprintf("It has an entry " INT64_FORMAT " of that node, "
											 "which that node lacks.", progress));
		}
		cvg_note_fork(db, origin, progress);
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("history has diverged: node \"%s\" has a different entry " INT64_FORMAT
						" than the requesting node",
						db->node_name, progress),
				 errdetail("The node was restored to an earlier state and has written other "
						   "entries since."),
				 errhint("It switches to a new replica id automatically.")));
	}
	cvg_serving.verified_seq = req->anchor_stamp != 0 ? progress : 0;
	cvg_serving.verified_origin = origin;
}

void
cvg_request_check(CvgDb *db, CvgRequest *req)
{
	CvgServing *s = &cvg_serving;
	int64		progress = cvg_vclock_get(req->progress, cvg_slice_cstring(db->replica_id));

	/* the requester must have made the handshake, since its server last started (boot_id) */
	cvg_check_greeted("pull");
	if (!cvg_slice_eq(req->replica_id, cvg_slice_cstring(s->replica_id)) ||
		req->boot_id != s->boot_id || req->nreports < 1 ||
		!cvg_slice_eq(req->reports[0].replica_id, req->replica_id))
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("requesting node does not match the handshake of this connection")));

	if (cvg_caller_branch() != NULL)
	{
		cvg_branch_check_seqs(s->node_name, 0, req->progress);
		cvg_branch_check_seqs(s->node_name, 0, req->position);
	}

	/* ERROR if another server has the peer's name */
	cvg_duplicate_check_request(db, cvg_slice_cstring(s->node_name), req->replica_id);

	/* ERROR if the peer was removed from the group */
	cvg_member_admit(db, cvg_slice_cstring(s->node_name), req->replica_id, req->progress,
					 s->past, NULL);

	/* ERROR if the peer has entries of ours that we have lost; a branch is not believed */
	if (cvg_caller_branch() == NULL)
		cvg_check_claim(db, req->progress);
	else
	{
		/* its claim about our own entries is noted in any case, and nothing sends it to resync */
		if (cvg_floor_serves(cvg_request_floor(db, db->origin), progress))
			verify_history(db, req, progress);
		cvg_branch_check_progress(db, s->node_name, req->progress);
	}
	verify_history(db, req, progress);

	/* what a branch has received is stripped, so it sends only what it has written */
	if (cvg_own_branch() != NULL)
		req->want = CVG_WANT_OWN;
}

void
cvg_request_record(CvgDb *db, const CvgRequest *req, uint64 wants, uint64 kick, int64 head_at)
{
	CvgServing *s = &cvg_serving;
	CvgMemberSlot *slot;
	int			served = 0;

	Assert(!LWLockHeldByMe(&db->lock));

	/* for commits that wait for other nodes; this comes first, since the reports wake them */
	cvg_acks_note_verified(db, s->verified_origin, s->verified_seq);

	cvg_peer_reports_absorb(db, s->node_name, req->reports, req->nreports, kick, head_at);
	cvg_traffic_take(s->node_name, req);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (s->verified_origin == db->origin)
		cvg_db_past(db)->confirmed_seq = Max(cvg_db_past(db)->confirmed_seq, s->verified_seq);
	slot = &cvg_db_members(db)->slots[s->member];
	if (slot->in_use && strcmp(slot->node_name, s->node_name) == 0)
	{
		slot->pulled_at = GetCurrentTimestamp();
		slot->server_pid = MyProcPid;
		slot->boot_id = s->boot_id;
		cvg_db_members(db)->wants[s->member] = wants;
	}

	/* the interval between answers depends on how many peers we serve */
	for (int i = 0; i < cvg_db_members(db)->n; i++)
		served += cvg_db_members(db)->wants[i] != 0;
	LWLockRelease(&db->lock);
	s->gap_us = cvg_answer_gap_us(served) * (cvg_caller_branch() != NULL ? CVG_BRANCH_GAPS : 1);
}
