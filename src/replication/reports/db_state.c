/*-------------------------------------------------------------------------
 *
 * db_state.c
 *	  The one state that a database is in, with regard to its group.
 *
 * See db_state.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "access/xlog.h"
#include "core/log/incarnation.h"
#include "node/catalog/members.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/refusals.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/shmem/auto_join_state.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/own_past.h"
#include "node/sql/sql.h"
#include "replication/reports/db_state.h"
#include "storage/log/identity.h"

/* Does a member have entries of our name that we lack, or may it?  The caller holds db->lock. */
static bool
knows_more_of_us(CvgDb *db, const CvgMemberSlot *member, int64 own_seq)
{
	bool		more = (member->flags & CVG_REPORT_PARTIAL) != 0;

	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		const CvgOriginSlot *origin = &cvg_db_origins(db)->slots[i];

		more |= member->progress[i] > (origin->id == db->origin ? own_seq : origin->seq) &&
			cvg_is_incarnation(cvg_slice_cstring(origin->replica_id),
							   cvg_slice_cstring(db->node_name));
	}
	return more;
}

bool
cvg_has_own_past(CvgDb *db)
{
	int64		own_seq = cvg_committed_seq(db);
	bool		heard = false;
	bool		lacks;

	LWLockAcquire(&db->lock, LW_SHARED);
	lacks = !db->ready || cvg_db_past(db)->lost_seq != 0;
	cvg_foreach_member(m, db)
	{
		if (!cvg_member_counts(m) || m->received_at == 0)
			continue;
		heard = true;
		lacks |= knows_more_of_us(db, m, own_seq);
	}
	LWLockRelease(&db->lock);
	return heard && !lacks;
}

bool
cvg_has_user_tables(void)
{
	return cvg_trusted_sql("SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
						   " WHERE c.relkind IN ('r', 'p') AND c.oid >= 16384"
						   "   AND n.nspname !~ '^(pg_|converge$|information_schema$)'"
						   "   AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.objid = c.oid"
						   "     AND d.classid = 'pg_class'::regclass AND d.deptype = 'e')"
						   " LIMIT 1", "") > 0;
}

/*
 * Is this an empty node whose name an older group claims?  One with tables stays in service, or a
 * leftover of a lost group could stop the group that was restored in its place.
 */
static bool
is_empty_rival(void)
{
	foreach_ptr(CvgCaller, caller, cvg_callers())
	{
		if (caller->rivalry < 0)
			return !cvg_has_user_tables();
	}
	return false;
}

/*
 * Is this server refused as a copy, and in touch with no member?  A refusal from the moment of a
 * failover may outlast its cause, and must not stop a server that the others work with.
 */
static bool
is_shunned(CvgDb *db)
{
	bool		heard = false;

	if (!cvg_is_refused_as_copy())
		return false;
	if (db == NULL)
		return true;
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		heard |= cvg_member_votes(m) && cvg_reported_lately(m->received_at);
	LWLockRelease(&db->lock);
	return !heard;
}

/* Is a peer's data being copied?  Until the node runs after a restart, only a table says so. */
static bool
is_copying(CvgDb *db)
{
	CvgJoiningRow row;
	CvgTrusted	caller;
	bool		result;

	if (db != NULL && db->ready && !RecoveryInProgress())
		return cvg_join_state(db) != CVG_JOIN_NONE;
	caller = cvg_trusted_begin();
	result = cvg_joining_read(&row);
	cvg_trusted_end(&caller);
	return result;
}

/* Is converge.auto_join yet to find a group for this database, which is not in the roster? */
static bool
awaits_group(CvgDb *db)
{
	/* before the launcher has started, it is not known which database the setting means */
	bool		may_be_meant = cvg_auto_join && cvg_has_own_name() &&
		(db == NULL || !cvg_members_are_read(db));

	return (may_be_meant || cvg_wish() != NULL) && !cvg_is_detached() &&
		!(cvg_has_own_name() && cvg_has_members());
}

CvgDbState
cvg_db_state(void)
{
	CvgDb	   *db = cvg_db_peek();
	CvgNodeState listed;

	Assert(IsTransactionState());
	if (cvg_shared == NULL || !cvg_extension_exists())
		return CVG_DB_NO_NODE;
	listed = cvg_own_state();
	if (listed == CVG_NODE_UNLISTED && awaits_group(db))
		return CVG_DB_WAITING;
	if (!cvg_has_own_name())
		return CVG_DB_NO_NODE;
	if (listed == CVG_NODE_LEFT)
		return CVG_DB_DEPARTED;
	if (cvg_is_removed())
		return CVG_DB_REMOVED;
	if (db != NULL && cvg_standing(db)->leaving)
		return CVG_DB_LEAVING;
	if (listed == CVG_NODE_WITNESS)
		return CVG_DB_WITNESS;
	if (listed == CVG_NODE_JOINING || is_copying(db))
		return CVG_DB_JOINING;
	if (cvg_own_past_is_awaited() && (db == NULL || !cvg_has_own_past(db)))
		return CVG_DB_WAITING;
	if (is_shunned(db) || is_empty_rival())
		return CVG_DB_DUPLICATE;
	return RecoveryInProgress() ? CVG_DB_STANDBY : CVG_DB_MEMBER;
}

const char *
cvg_db_state_name(CvgDbState state)
{
	static const char *const names[] = {
		[CVG_DB_NO_NODE] = "no node",
		[CVG_DB_WAITING] = "waiting",
		[CVG_DB_JOINING] = "joining",
		[CVG_DB_MEMBER] = "member",
		[CVG_DB_STANDBY] = "standby",
		[CVG_DB_WITNESS] = "witness",
		[CVG_DB_DUPLICATE] = "duplicate",
		[CVG_DB_LEAVING] = "leaving",
		[CVG_DB_DEPARTED] = "departed",
		[CVG_DB_REMOVED] = "removed"
	};

	return names[state];
}
