/*-------------------------------------------------------------------------
 *
 * serve.c
 *	  converge.hello(): a peer introduces itself.  Who may talk to us.
 *
 * Each connection starts with hello(), and its backend remembers whom it serves.  For as long as it lives, its pid
 * and the peer's boot id are in the member's slot.  That is how a second node with the same replica id is noticed:
 * it has another boot id.  So has a peer that was restarted, and so the older connection counts only if it was
 * used in the last few seconds.  A second server with the same name and another id is refused by replication/reports/duplicates.c.
 *
 * If a peer has entries of ours that we lack, this database was restored from an older state.  We refuse the peer
 * and have the manager start a new incarnation; the peer sees the same and refuses us.  Until then nobody is
 * served, since a peer that never had the lost entries would take our new ones for them.  If we have already
 * written more entries than were lost, the peer's last one differs from ours of that number (request.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/log/incarnation.h"
#include "node/backend/error_causes.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/backend/wait_event.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/branch_calls.h"
#include "node/peer/branch_peers.h"
#include "node/peer/callers.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/own_past.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "replication/reports/admission.h"
#include "replication/reports/branch_reports.h"
#include "replication/reports/duplicates.h"
#include "replication/serve/serve.h"
#include "replication/serve/smart_stop.h"
#include "storage/ipc.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "utils/hsearch.h"
#include "utils/timestamp.h"

/* A connection that was used within the heartbeat and this is alive. */
#define ALIVE_MS		2000

/* How long a connection without a client may take to notice that. */
#define DEAD_CLIENT_MS	1000

/* How long a peer waits for the manager's successor. */
#define MANAGER_WAIT_MS 3000

CvgServing	cvg_serving;

static CvgDb *serving_db = NULL;
static Oid	serving_dboid = InvalidOid;

void
cvg_report_bad_request(const char *what, CvgStatus status, uint32 protocol)
{
	if (status == CVG_E_VERSION && protocol != CVG_PROTOCOL_VERSION)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("protocol version %u is not supported", protocol),
				 errdetail("This node supports version %d.", CVG_PROTOCOL_VERSION),
				 errhint("Install the same major version of pg_converge on all nodes.")));
	ereport(ERROR,
			(errcode(ERRCODE_PROTOCOL_VIOLATION),
			 errmsg("invalid %s", what),
			 errdetail("Reason: %s.", cvg_status_message(status))));
}

void
cvg_check_serving(CvgDb *db, bool await)
{
	TimestampTz deadline = await ? TimestampTzPlusMilliseconds(GetCurrentTimestamp(), MANAGER_WAIT_MS) : 0;
	bool		wanted;
	bool		running;

	cvg_check_caller_stays();
	if (!cvg_exchange)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("replication is disabled on this server"),
				 errdetail("Its converge.exchange is off.")));

	/* a manager that ended because of changed settings is back in a moment */
	for (;;)
	{
		LWLockAcquire(&db->lock, LW_SHARED);
		wanted = cvg_manager_wanted(db) || db->dboid != MyDatabaseId;
		running = cvg_manager_pid(db) != 0 && db->dboid == MyDatabaseId;
		LWLockRelease(&db->lock);
		if (!await || !wanted || running || cvg_has_come(deadline, GetCurrentTimestamp(), MANAGER_WAIT_MS))
			break;
		(void) cvg_wait_latch(20, CVG_WAIT_ATTACH);
	}

	/* DROP DATABASE and its like wait for this session to go */
	if (!wanted)
		cvg_end_peer_session();
	if (await && !running)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("pg_converge is not currently running in this database"),
				 errhint("Check the server log for messages from \"pg_converge manager\".")));
	if (!db->ready || cvg_db_past_unlocked(db)->lost_seq != 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this node is switching to a new replica id")));
}

void
cvg_check_greeted(const char *function)
{
	if (!cvg_serving.greeted)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("converge.%s() cannot be called before converge.hello()", function)));
}

static void
serving_exit(int code, Datum arg)
{
	CvgMemberSlot *slot;

	if (!cvg_serving.greeted || serving_db->dboid != serving_dboid)
		return;
	LWLockAcquire(&serving_db->lock, LW_EXCLUSIVE);
	slot = &cvg_db_members(serving_db)->slots[cvg_serving.member];
	if (slot->in_use && strcmp(slot->node_name, cvg_serving.node_name) == 0 && slot->server_pid == MyProcPid)
	{
		slot->server_pid = 0;
		cvg_db_members(serving_db)->wants[cvg_serving.member] = 0;
	}
	LWLockRelease(&serving_db->lock);
}

/* Does another backend serve somebody else of this replica id? */
static bool
served_elsewhere(CvgDb *db, const CvgHello *hello)
{
	TimestampTz now;
	bool		other = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	now = GetCurrentTimestamp();	/* no pull is later: who notes one has the lock */
	for (int i = 0; i < CVG_MAX_MEMBERS && !other; i++)
	{
		CvgMemberSlot *m = &cvg_db_members(db)->slots[i];

		other = m->in_use && m->server_pid != 0 && m->server_pid != MyProcPid &&
			m->boot_id != 0 && m->boot_id != hello->boot_id &&
			cvg_slice_eq(hello->replica_id, cvg_slice_cstring(m->replica_id)) &&
			!cvg_has_passed(m->pulled_at, now, cvg_heartbeat_interval_ms + ALIVE_MS);
	}
	LWLockRelease(&db->lock);
	return other;
}

/*
 * Like served_elsewhere(), but first allows time to detect a dead connection, which happens when its long
 * poll is answered.
 */
static bool
served_elsewhere_still(CvgDb *db, const CvgHello *hello)
{
	TimestampTz deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(),
													   DEAD_CLIENT_MS);

	if (!served_elsewhere(db, hello))
		return false;
	(void) cvg_kick(db);
	while (served_elsewhere(db, hello))
	{
		if (cvg_has_come(deadline, GetCurrentTimestamp(), DEAD_CLIENT_MS))
			return true;
		(void) cvg_wait_latch(10, CVG_WAIT_PULL);
	}
	return false;
}

/* ERROR if somebody else is alive under this replica id. */
static void
check_duplicate(CvgDb *db, const CvgHello *hello)
{
	bool		self = cvg_slice_eq(hello->replica_id, cvg_slice_cstring(db->replica_id));

	if (!self && !served_elsewhere_still(db, hello))
		return;
	if (self && hello->boot_id == db->boot_id)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("connection string points back to node \"%s\" itself", db->node_name),
				 errhint("Correct the host, port, or database of this peer in converge.peers.")));
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 cvg_errcause(CVG_CAUSE_DUPLICATE),
			 errmsg("replica id \"%.*s\" is in use by %s",
					CVG_SLICE_ARGS(hello->replica_id),
					self ? "this node" : "another node"),
			 errhint("On a test copy, run SELECT converge.detach_copy(); "
					 "otherwise give each node its own converge.node_name.")));
}

void
cvg_note_fork(CvgDb *db, int32 origin, int64 seq)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (db->ready && db->origin == origin)
		cvg_db_past(db)->lost_seq = cvg_past_claim(seq, seq - 1, cvg_db_past(db)->lost_seq);
	LWLockRelease(&db->lock);
	cvg_wake_manager(db);
}

void
cvg_check_claim(CvgDb *db, CvgSlice progress)
{
	int64		claimed;

	if (!cvg_note_claim(db, progress, &claimed))
		return;
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("node \"%s\" does not have its own entry " INT64_FORMAT,
					db->node_name, claimed),
			 errdetail("It was restored to an earlier state."),
			 errhint("It switches to a new replica id automatically.")));
}

static void
warn_of_clock(const CvgHello *hello)
{
	int64		skew_us = hello->now - GetCurrentTimestamp();

	if (Max(skew_us, -skew_us) <= (int64) cvg_max_clock_skew_ms * 1000)
		return;
	ereport(LOG,
			(errmsg("clock of node \"%.*s\" is %.3f s %s the local clock",
					CVG_SLICE_ARGS(hello->node_name),
					(double) Max(skew_us, -skew_us) / USECS_PER_SEC,
					skew_us > 0 ? "ahead of" : "behind"),
			 errhint("Check the clocks of both servers; see converge.max_clock_skew.")));
}

/*
 * A peer that greets us can probably be reached again, so our receiver for it need not wait any longer to
 * reconnect, unless it had connected and failed for another reason.
 */
static void
end_pause(CvgDb *db, const char *node_name)
{
	CvgPeerSlot *peer;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	peer = cvg_peer_slot(db, node_name);
	if (peer != NULL)
		peer->back = true;
	LWLockRelease(&db->lock);
	cvg_wake_manager(db);
}

/* Enter the peer into its member slot, and remember it. */
static void
begin_serving(CvgDb *db, const CvgHello *hello)
{
	CvgServing *s = &cvg_serving;
	CvgMemberSlot *slot;
	static bool registered = false;

	if (!registered)
		before_shmem_exit(serving_exit, (Datum) 0);
	registered = true;
	serving_exit(0, (Datum) 0); /* whoever we served before */
	if (s->descriptors != NULL)
		hash_destroy(s->descriptors);
	*s = (CvgServing) {.past = s->past};
	cvg_slice_keep(&s->past, hello->past);
	serving_db = db;
	serving_dboid = MyDatabaseId;
	memcpy(s->node_name, hello->node_name.data, hello->node_name.len);
	memcpy(s->replica_id, hello->replica_id.data, hello->replica_id.len);
	s->boot_id = hello->boot_id;
	s->is_earlier = cvg_version_is_earlier(hello->version);

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = cvg_member_slot(db, hello->node_name);
	if (slot != NULL)
	{
		s->member = cvg_member_index(db, slot);
		slot->server_pid = MyProcPid;
		slot->boot_id = hello->boot_id;
		slot->pulled_at = GetCurrentTimestamp();
	}
	LWLockRelease(&db->lock);
	s->greeted = slot != NULL;
}

CVG_FUNCTION(hello)
{
	CvgDb	   *db = cvg_db();
	CvgHello	hello;
	CvgStatus	status = cvg_hello_decode(cvg_datum_slice(PG_GETARG_DATUM(0)), &hello, NULL);

	if (status != CVG_OK)
		cvg_report_bad_request("greeting", status, hello.protocol);
	cvg_branch_check_call("hello");
	cvg_check_caller_name(cvg_slice_string(hello.node_name), cvg_slice_string(hello.replica_id));
	cvg_smart_stop_mark();
	cvg_check_serving(db, true);
	cvg_members_mark_branches(db);

	/* a branch that is ahead is greeted, so that it can send its own entries */
	if (cvg_caller_branch() != NULL)
	{
		cvg_branch_check_greeting(db, &hello);
		hello.progress = cvg_branch_believed_progress(db, cvg_caller_branch(), hello.progress);
	}
	if (!cvg_slice_eq(hello.node_name, cvg_slice_cstring(db->node_name)))
		cvg_check_admitted(db, cvg_slice_string(hello.node_name));
	cvg_check_greeting_release(db, &hello);
	check_duplicate(db, &hello);
	cvg_duplicate_check_greeting(db, hello.node_name, hello.replica_id);
	cvg_check_claim(db, hello.progress);
	if (cvg_slice_eq(hello.node_name, cvg_slice_cstring(db->node_name)))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot replicate between two nodes that are both named \"%s\"", db->node_name),
				 errhint("Give each node its own converge.node_name.")));
	warn_of_clock(&hello);
	cvg_member_admit(db, hello.node_name, hello.replica_id, hello.progress,
					 hello.past, NULL);
	begin_serving(db, &hello);
	end_pause(db, cvg_serving.node_name);
	PG_RETURN_DATUM(cvg_varlena_copy(cvg_member_own_greeting(db)));
}
