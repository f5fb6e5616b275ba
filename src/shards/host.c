/*-------------------------------------------------------------------------
 *
 * host.c
 *	  Whether this node is the host of its shard: the one that all routers use.
 *
 * The manager follows core/members/shard_host.h, keeps this node's row in converge.shard_hosts, and
 * puts the verdict into shared memory, where the sessions of routers look (session.c).
 *
 * A router's transaction takes a shared advisory lock before it writes or locks a row, and then
 * looks at the verdict.  A host that resigns first withdraws the verdict, and stores its new row
 * only when nobody holds that lock.  So all commits of routers are before that row in the log.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/members/shard_host.h"
#include "group/members/branch_requests.h"
#include "node/backend/wait_event.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "shards/host.h"
#include "shards/map.h"
#include "storage/lock.h"
#include "utils/timestamp.h"

/* The last field of the writers' advisory lock.  SQL can take only locks that have 1 or 2 there. */
#define WRITER_LOCK_CLASS	0x6368

/* A session waits this long for a verdict, which is less than the connect_timeout of routers. */
#define MAX_WAIT_MS			4000

/*
 * A host that resigns waits this long for its writers.  Then it ends them, unless it is ready: in
 * that case it goes on as the host for LINGER_MS.
 */
#define DRAIN_MS			1500
#define LINGER_MS			10000

/* A report that arrives this soon after a link's last contact may have come over that link. */
#define SAME_CONTACT_US		USECS_PER_SEC

/* The shared state of one database.  Only the manager writes it, except for "asked". */
typedef struct HostState
{
	pg_atomic_uint32 verdict;	/* a CvgHostVerdict */
	pg_atomic_uint32 asked;		/* raised by a session that wants a new verdict */
	pg_atomic_uint32 answered;	/* what "asked" was before the verdict was found */
	int64		ticket;			/* the last one that was stored since the server has started */
	int64		drawn_at;		/* when that was, by cvg_boot_clock() */
} HostState;

/* Initialize the shared state of a database. */
static void
reset_state(void *arg)
{
	HostState  *state = arg;

	pg_atomic_init_u32(&state->verdict, CVG_HOST_UNDECIDED);
	pg_atomic_init_u32(&state->asked, 0);
	pg_atomic_init_u32(&state->answered, 0);
}

CvgDbArea	cvg_shard_host_area = {"pg_converge shard host", sizeof(HostState), 0, reset_state};

/* Return the shared state of a database. */
static HostState *
state_of(const CvgDb *db)
{
	return cvg_db_area(&cvg_shard_host_area, db);
}

/* Acquire the writers' lock until the transaction ends. */
static LockAcquireResult
lock_writers(LOCKMODE mode, bool dont_wait)
{
	LOCKTAG		tag;

	SET_LOCKTAG_ADVISORY(tag, MyDatabaseId, 0, 0, WRITER_LOCK_CLASS);
	return LockAcquire(&tag, mode, false, dont_wait);
}

/* ----------------------------------------------------------------
 *		The manager
 * ----------------------------------------------------------------
 */

/* Return whether another member is there.  One that refuses connections is absent at once. */
static CvgHostPresence
presence_of(CvgDb *db, const char *name)
{
	CvgPeerSlot link = cvg_peer_get(db, name);
	CvgMemberSlot *member = palloc_object(CvgMemberSlot);
	bool		is_broken;

	if (!cvg_member_get(db, name, member))
		return CVG_HOST_ABSENT;
	is_broken = link.in_use && !link.paused && link.state != CVG_PEER_STREAMING &&
		member->received_at <= link.last_contact + SAME_CONTACT_US;
	if (is_broken && link.failures > 0 && !link.greeted && member->server_pid == 0)
		return CVG_HOST_ABSENT;
	if (cvg_reported_lately(member->received_at))
		return is_broken ? CVG_HOST_DOUBTFUL : CVG_HOST_PRESENT;

	/* just after our own start, its first report may be on its way */
	return cvg_boot_clock() - cvg_db_reset_at(db) <
		(cvg_heartbeat_interval_ms + CVG_SILENT_MS) * INT64CONST(1000) ?
		CVG_HOST_DOUBTFUL : CVG_HOST_ABSENT;
}

/*
 * Return the rows of this node and all other active members, reachable or not, and their number in
 * *n.  Fills in what the database says about this node in *self.  SPI must be connected.
 */
static CvgHostRow *
read_rows(CvgDb *db, const char *conninfo, int *n, CvgHostSelf *self)
{
	CvgHostRow *rows;

	*n = (int) cvg_sql("SELECT n.node_name, n.is_local, h.ticket, h.won, h.rank::int8,"
					   " CASE WHEN h.conninfo = $1 THEN h.place::int8 END,"
					   " CASE WHEN n.is_local THEN converge.ready() END"
					   " FROM converge_internal.stat_get_nodes() n"
					   " LEFT JOIN converge_internal.roster_now r USING (node_name)"
					   " LEFT JOIN converge.shard_hosts h USING (node_name) WHERE n.is_local"
					   " OR (r.state <> 'active' OR r.witness) IS NOT TRUE"
					   " AND NOT $2::jsonb ? n.node_name"
					   " ORDER BY n.node_name COLLATE \"C\"", "ss", conninfo, cvg_branch_names());
	rows = palloc0_array(CvgHostRow, *n);
	for (int i = 0; i < *n; i++)
	{
		int			place = (int) cvg_sql_int64(i, 6);

		rows[i].ticket = cvg_sql_int64(i, 3);
		rows[i].won = cvg_sql_int64(i, 4);
		rows[i].rank = (int) cvg_sql_int64(i, 5);
		if (!cvg_sql_bool(i, 2))
		{
			rows[i].presence = presence_of(db, cvg_sql_text(i, 1));
			continue;
		}
		self->index = i;
		self->is_ready = cvg_sql_bool(i, 7);
		self->has_restarted = rows[i].ticket != state_of(db)->ticket;
		self->rank = !cvg_ready || !cvg_exchange ? 0 :
			CVG_HOST_IN_SERVICE + (self->is_ready ? CVG_HOST_READY : 0) +
			(place > 0 ? CVG_HOST_LISTED - place : 0);
	}
	return rows;
}

/* End the sessions that hold the writers' lock.  SPI must be connected. */
static void
end_writers(void)
{
	(void) cvg_sql("SELECT pg_terminate_backend(l.pid) FROM pg_locks l"
				   " WHERE l.locktype = 'advisory' AND l.database = $1 AND l.objsubid = $2",
				   "oi", MyDatabaseId, WRITER_LOCK_CLASS);
}

/*
 * Take the next step, and store this node's row.  Returns the verdict that holds once the
 * transaction has committed, and the stored ticket in *ticket.  SPI must be connected.
 */
static CvgHostVerdict
take_step(CvgDb *db, const char *conninfo, int64 *ticket)
{
	static TimestampTz resigning_since = 0;
	static TimestampTz lingering_since = 0;
	CvgHostSelf self = {.now = GetCurrentTimestamp()};
	int			n;
	CvgHostRow *rows = read_rows(db, conninfo, &n, &self);
	const CvgHostRow *own = &rows[self.index];
	CvgHostStep step;

	self.lingers = self.is_ready && !cvg_has_passed(lingering_since, self.now, LINGER_MS);
	self.ticket_age = cvg_boot_clock() - state_of(db)->drawn_at;
	step = cvg_host_step(rows, n, &self);
	if (step.resigns)
	{
		pg_atomic_write_u32(&state_of(db)->verdict, CVG_HOST_UNDECIDED);
		if (lock_writers(ExclusiveLock, true) == LOCKACQUIRE_NOT_AVAIL)
		{
			if (resigning_since == 0)
				resigning_since = self.now;
			if (!step.was_passed_over && !cvg_has_passed(resigning_since, self.now, DRAIN_MS))
				return CVG_HOST_UNDECIDED;
			if (self.is_ready && !step.was_passed_over)
				lingering_since = self.now;
			else
				end_writers();
			return CVG_HOST_UNDECIDED;
		}
	}
	resigning_since = 0;
	if (step.row.ticket != own->ticket || step.row.won != own->won || step.row.rank != own->rank)
		(void) cvg_sql("INSERT INTO converge.shard_hosts (node_name, ticket, won, rank)"
					   " VALUES ($1, $2, $3, $4) ON CONFLICT (node_name)"
					   " DO UPDATE SET ticket = $2, won = $3, rank = $4", "slli",
					   db->node_name, step.row.ticket, step.row.won, step.row.rank);
	*ticket = step.row.ticket;
	return step.verdict;
}

bool
cvg_shard_node_is_active(CvgDb *db)
{
	CvgNodeState state = cvg_own_state();

	return (state == CVG_NODE_ACTIVE || state == CVG_NODE_UNLISTED) &&
		!cvg_standing(db)->leaving && cvg_join_state(db) == CVG_JOIN_NONE;
}

void
cvg_shard_host_tend(CvgDb *db, const char *conninfo)
{
	HostState  *state = state_of(db);
	uint32		asked = pg_atomic_read_u32(&state->asked);
	int64		ticket = state->ticket;
	CvgHostVerdict verdict = CVG_HOST_HERE; /* outside of shards, the guards refuse routers */

	if (conninfo != NULL)
	{
		cvg_sql_begin();
		if (!cvg_shard_node_is_active(db))
			verdict = CVG_HOST_ELSEWHERE;
		else
			verdict = take_step(db, conninfo, &ticket);
		cvg_sql_end();
	}
	if (ticket != state->ticket)
		state->drawn_at = cvg_boot_clock();
	state->ticket = ticket;
	pg_atomic_write_u32(&state->verdict, verdict);
	pg_write_barrier();
	pg_atomic_write_u32(&state->answered, asked);
}

bool
cvg_shard_host_is_asked(CvgDb *db)
{
	return pg_atomic_read_u32(&state_of(db)->asked) != pg_atomic_read_u32(&state_of(db)->answered);
}

/* ----------------------------------------------------------------
 *		Sessions
 * ----------------------------------------------------------------
 */

/* Only a new verdict can say that another node is the host, since that may just have died. */
bool
cvg_shard_host_await(void)
{
	TimestampTz start = GetCurrentTimestamp();
	uint32		question = 0;

	for (;;)
	{
		CvgDb	   *db = cvg_db_find(MyDatabaseId);

		if (db != NULL)
		{
			HostState  *state = state_of(db);
			bool		is_new = question != 0 &&
				(int32) (pg_atomic_read_u32(&state->answered) - question) >= 0;
			CvgHostVerdict verdict;

			pg_read_barrier();
			verdict = pg_atomic_read_u32(&state->verdict);
			if (verdict == CVG_HOST_HERE || (verdict == CVG_HOST_ELSEWHERE && is_new))
				return verdict == CVG_HOST_HERE;
			if (question == 0 || is_new)
			{
				question = pg_atomic_add_fetch_u32(&state->asked, 1);
				cvg_wake_manager(db);
			}
		}
		if (cvg_has_passed(start, GetCurrentTimestamp(), MAX_WAIT_MS))
			return false;
		(void) cvg_wait_latch(10, CVG_WAIT_STATEMENT);
	}
}

/*
 * An error releases the lock, so a transaction that holds it already has passed the test before,
 * and may finish.
 */
void
cvg_shard_host_lock(void)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	if (lock_writers(ShareLock, false) == LOCKACQUIRE_OK &&
		(db == NULL || pg_atomic_read_u32(&state_of(db)->verdict) != CVG_HOST_HERE))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("node \"%s\" is no longer the host of its shard", cvg_node_name),
				 errhint("Retry the transaction.")));
}

/* converge.is_shard_host(): do routers use this node? */
CVG_FUNCTION(is_shard_host)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	PG_RETURN_BOOL(db != NULL && cvg_shard_map_conninfo() != NULL && cvg_shard_host_await());
}
