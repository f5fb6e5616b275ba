/*-------------------------------------------------------------------------
 *
 * roster.c
 *	  converge.roster: the state and sequence offset of each node, and whether it is a witness.
 *
 * See roster.h for what each exported function does.
 *
 * cvg_trusted_sql() runs a statement as the superuser, and returns its row count; its second
 * argument has a letter for the type of each parameter.  cvg_trusted_text() returns the first
 * value, or NULL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/meta.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/shmem/auto_join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "utils/inval.h"

/* The first columns of converge.roster. */
enum
{
	ROSTER_NODE_NAME = 1,
	ROSTER_STATE,
	ROSTER_WITNESS
};

/*
 * The query for the rows in $1 that are newer than ours and differ from them.  $2 is the name of
 * this node, and $3 the latest timestamp that we accept.
 *
 * $4 says that this node is a branch.  Then an older row also ends the state "joining": a restored
 * office dates its rows before what a branch has heard, and takes no row from a branch but its own,
 * so nothing would ever renew them.
 */
#define NEWS \
	"SELECT n.* FROM jsonb_to_recordset($1::jsonb) n (node_name text, state text, witness bool," \
	"     voter bool, number int4, total int4, stamp int8)" \
	"   LEFT JOIN converge.roster r USING (node_name)" \
	" WHERE n.node_name <> $2 AND n.stamp <= $3" \
	"   AND n.stamp > CASE WHEN $4 AND r.state = 'joining' THEN 0 ELSE coalesce(r.stamp, 0) END" \
	"   AND n.state IS NOT NULL AND n.witness IS NOT NULL" \
	"   AND (n.state, n.witness, n.voter, coalesce(n.number, r.number), coalesce(n.total, " \
	"r.total))" \
	"       IS DISTINCT FROM (r.state, r.witness, r.voter, r.number, r.total)"

void
cvg_roster_lock(void)
{
	/* a heavyweight lock of our own; object 0 is for converge.members */
	(void) cvg_lock(CVG_LOCK_MEMBERS, 1, true);
}

/* Does a column of the current row of a scan have this text? */
static bool
has_text(const CvgRows *rows, AttrNumber attnum, const char *text)
{
	return cvg_slice_eq(cvg_rows_get_text(rows, attnum), cvg_slice_cstring(text));
}

/* Has the latest read_own_state() found the state "behind", which counts as unlisted? */
static bool awaits_own_past = false;

/* Read the state of a node from the table, and set *behind to whether that is "behind". */
static CvgNodeState
read_state(const char *name, bool *behind)
{
	CvgNodeState state = CVG_NODE_UNLISTED;
	CvgRows		rows;

	*behind = false;
	cvg_rows_read(&rows, CVG_T_ROSTER, NULL);
	while (cvg_rows_next(&rows))
	{
		if (!has_text(&rows, ROSTER_NODE_NAME, name))
			continue;
		if (has_text(&rows, ROSTER_STATE, "behind"))
			*behind = true;
		else if (has_text(&rows, ROSTER_STATE, "left"))
			state = CVG_NODE_LEFT;
		else if (has_text(&rows, ROSTER_STATE, "joining"))
			state = CVG_NODE_JOINING;
		else if (DatumGetBool(cvg_rows_get(&rows, ROSTER_WITNESS)))
			state = CVG_NODE_WITNESS;
		else
			state = CVG_NODE_ACTIVE;
	}
	cvg_rows_end(&rows);
	return state;
}

/* Read the state of this node, bypassing the cache. */
static CvgNodeState
read_own_state(void)
{
	return read_state(cvg_node_name, &awaits_own_past);
}

CvgNodeState
cvg_node_state(const char *name)
{
	return read_state(name, &(bool) {false});
}

CvgNodeState
cvg_own_state(void)
{
	static CvgNodeState state;
	static uint64 state_version = 0;
	uint64		version = cvg_meta_version;

	if (cvg_node_name[0] == '\0')
		return CVG_NODE_UNLISTED;
	/* cvg_meta_version grows when one of our tables gets a relcache invalidation */
	if (likely(state_version == version))
		return state;
	if (!cvg_extension_exists())
		return CVG_NODE_UNLISTED;
	state = read_own_state();
	state_version = version;
	return state;
}

CvgNodeState
cvg_own_state_lock(void)
{
	cvg_roster_lock();
	return read_own_state();
}

void
cvg_own_state_write(const char *name, CvgNodeState state)
{
	const char *text = state == CVG_NODE_JOINING ? "joining" :
		state == CVG_NODE_LEFT ? "left" : "active";

	Assert(state != CVG_NODE_UNLISTED);

	/* a witness that leaves stays a witness: it has no tables to apply a full node's changes to */
	cvg_roster_lock();
	(void) cvg_trusted_sql("INSERT INTO converge.roster AS r (node_name, state, witness)"
						   " VALUES ($1, $2, $3) ON CONFLICT (node_name)"
						   " DO UPDATE SET state = $2, witness = $3 OR ($2 = 'left' AND r.witness)",
						   "ssb", name, text, state == CVG_NODE_WITNESS);
	CacheInvalidateRelcacheByRelid(cvg_table_oid(CVG_T_ROSTER));
}

bool
cvg_own_past_is_awaited(void)
{
	return cvg_own_state() == CVG_NODE_UNLISTED && awaits_own_past && cvg_node_name[0] != '\0' &&
		cvg_extension_exists();
}

void
cvg_own_past_await(bool awaited)
{
	if (cvg_own_past_is_awaited() == awaited || cvg_own_state_lock() != CVG_NODE_UNLISTED)
		return;
	(void) cvg_trusted_sql(awaited ?
						   "INSERT INTO converge.roster (node_name, state) VALUES ($1, 'behind')"
						   " ON CONFLICT DO NOTHING" :
						   "DELETE FROM converge.roster WHERE node_name = $1", "s", cvg_node_name);
	CacheInvalidateRelcacheByRelid(cvg_table_oid(CVG_T_ROSTER));
	CommandCounterIncrement();
}

bool
cvg_group_is_unfinished(void)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	int			nmembers = 0;

	/*
	 * a manually configured node is unlisted too, but has no converge.accept_peers, or has members
	 */
	if (cvg_own_state() != CVG_NODE_UNLISTED || cvg_db_setting("converge.accept_peers") == NULL)
		return false;
	if (db != NULL)
		pfree(cvg_members_get(db, &nmembers));
	return nmembers == 0;
}

bool
cvg_takes_writes(CvgDb *db)
{
	CvgNodeState state = cvg_own_state();

	return (state == CVG_NODE_UNLISTED || state == CVG_NODE_ACTIVE) && !cvg_standing(db)->leaving;
}

void
cvg_check_takes_writes(CvgDb *db)
{
	CvgNodeState state = cvg_own_state();

	if (state == CVG_NODE_JOINING)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot write on node \"%s\" before it has joined its group",
						cvg_node_name),
				 cvg_wish() != NULL ?
				 errhint("Wait until converge.ready() is true. converge.check() shows the "
						 "progress.") :
				 errhint("Wait for converge.join_group() to finish, "
						 "or call it again if it has failed.")));
	if (state == CVG_NODE_WITNESS)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot replicate changes from node \"%s\" because it is a witness",
						cvg_node_name),
				 errhint("Write on another node.")));
	if (state == CVG_NODE_LEFT || (db != NULL && cvg_standing(db)->leaving))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 state == CVG_NODE_LEFT ?
					 errmsg("cannot write on node \"%s\" because it has left its group",
							cvg_node_name) :
					 errmsg("cannot write on node \"%s\" because it is leaving its group",
							cvg_node_name),
				 errhint("Write on another node.")));
}

bool
cvg_writes_reach_group(CvgDb *db)
{
	int64		last_seq = cvg_committed_seq(db);
	bool		any_up = false;
	bool		fetched = false;
	int			own;

	LWLockAcquire(&db->lock, LW_SHARED);
	own = cvg_own_slot(db);
	cvg_foreach_member(m, db)
	{
		/* skip witnesses, removed members, and those that have been silent for a while */
		if (!cvg_member_counts(m) || !cvg_reported_lately(m->received_at))
			continue;
		any_up = true;

		/* the member has all our changes, is connected, or has asked for changes lately */
		fetched |= own < 0 || m->progress[own] >= last_seq || m->server_pid != 0 ||
			cvg_reported_lately(m->pulled_at);
	}
	LWLockRelease(&db->lock);
	return fetched || !any_up;
}

void
cvg_check_runs_command(const char *id)
{
	if (cvg_trusted_sql("SELECT FROM converge_internal.held_commands WHERE id = $1", "s", id) > 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot run replicated DDL before this node has joined"),
				 errdetail("Its schema was loaded from a dump, "
						   "which might already include the command."),
				 cvg_own_state() == CVG_NODE_JOINING ?
				 errhint("Wait for converge.join_group() to finish, "
						 "or call it again if it has failed.") :
				 errhint("Call converge.join(). If the dump is older than all replicated DDL, "
						 "delete the row of converge.dumped_schema instead.")));
}

char *
cvg_roster_read(CvgDb *db)
{
	/* the view roster_now adds the present status of this node, which has no timestamp */
	return cvg_trusted_text("SELECT jsonb_agg(r) FROM (SELECT node_name, state, witness, voter,"
							" number, total, coalesce(stamp, $1) AS stamp"
							" FROM converge_internal.roster_now) r", "l", cvg_stamp_now(db));
}

void
cvg_roster_merge(CvgDb *db, const char *rows)
{
	bool		is_branch;

	LWLockAcquire(&db->lock, LW_SHARED);
	is_branch = cvg_member_is_declared(db, db->node_name);
	LWLockRelease(&db->lock);

	/* usually nothing is new, and then no lock is needed */
	if (cvg_trusted_sql(NEWS, "sslb", rows, db->node_name, cvg_latest_stamp(), is_branch) == 0)
		return;
	cvg_roster_lock();

	/* a joining node reports no offset of its own yet, which must not erase its reservation */
	(void) cvg_trusted_sql("INSERT INTO converge.roster AS o"
						   " (node_name, state, witness, voter, number, total, stamp) " NEWS
						   " ON CONFLICT (node_name) DO UPDATE SET state = excluded.state,"
						   " witness = excluded.witness, voter = excluded.voter,"
						   " number = coalesce(excluded.number, o.number),"
						   " total = coalesce(excluded.total, o.total), stamp = excluded.stamp",
						   "sslb", rows, db->node_name, cvg_latest_stamp(), is_branch);
}

bool
cvg_roster_reserve(const char *name, int number, int total, CvgStamp stamp)
{
	cvg_roster_lock();
	if (cvg_trusted_sql("SELECT FROM converge_internal.roster_now "
						"WHERE number = $2 AND node_name <> $1 "
						"AND node_name NOT IN (SELECT node_name FROM converge.stat_get_members()"
						"   WHERE forgotten)", "si", name, number) > 0)
		return false;
	(void) cvg_trusted_sql("INSERT INTO converge.roster AS r (node_name, state, number, total, "
						   "stamp) VALUES ($1, 'joining', $2, $3, $4) ON CONFLICT (node_name)"
						   " DO UPDATE SET number = $2, total = $3, stamp = greatest(r.stamp, $4)",
						   "siil", name, number, total, Min(stamp, cvg_latest_stamp()));
	return true;
}

void
cvg_roster_expect(const char *name, bool witness)
{
	cvg_roster_lock();
	(void) cvg_trusted_sql("INSERT INTO converge.roster (node_name, state, witness)"
						   " VALUES ($1, 'joining', $2) ON CONFLICT (node_name) DO NOTHING",
						   "sb", name, witness);
}

bool
cvg_shares_data_with(const char *name)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	const CvgMemberSlot *member;
	bool		shares;

	if (db == NULL)
		return true;
	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, cvg_slice_cstring(name));
	shares = !cvg_standing(db)->witness && (member == NULL || !member->witness);
	LWLockRelease(&db->lock);
	return shares;
}

List *
cvg_roster_witnesses(void)
{
	List	   *names = NIL;
	CvgRows		rows;

	cvg_rows_read(&rows, CVG_T_ROSTER, NULL);
	while (cvg_rows_next(&rows))
	{
		if (DatumGetBool(cvg_rows_get(&rows, ROSTER_WITNESS)))
			names = lappend(names, cvg_slice_string(cvg_rows_get_text(&rows, ROSTER_NODE_NAME)));
	}
	cvg_rows_end(&rows);
	return names;
}

bool
cvg_roster_was_listed(const char *name)
{
	return cvg_trusted_sql("SELECT FROM converge.roster WHERE node_name = $1 AND was_listed",
						   "s", name) > 0;
}

bool
cvg_roster_has_joined(const char *name)
{
	return cvg_trusted_sql("SELECT FROM converge.roster WHERE node_name = $1"
						   " AND state = 'active' AND stamp > 0", "s", name) > 0;
}

void
cvg_roster_note_listed(const char *name)
{
	if (cvg_roster_was_listed(name))
		return;
	cvg_roster_lock();
	(void) cvg_trusted_sql("INSERT INTO converge.roster (node_name, state, was_listed)"
						   " VALUES ($1, 'active', true) ON CONFLICT (node_name)"
						   " DO UPDATE SET was_listed = true", "s", name);
}
