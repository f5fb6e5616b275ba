/*-------------------------------------------------------------------------
 *
 * consistency.c
 *	  SQL functions that report on consistency levels, tokens and staleness.
 *
 * They only read shared memory.  A consistency *level*, such as "quorum", says how many nodes a
 * commit or a read waits for.  A *session token* stands for the changes that a session has written
 * and seen.  The *staleness* of a member's data is an upper bound of the time by which this node
 * lags behind it.  consistency.sql declares the functions.
 *
 * A token's *vector clocks* have a seq for each replica id.  The level "adaptive" switches between
 * "quorum" and "one".
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/token.h"
#include "funcapi.h"
#include "node/backend/errors.h"
#include "node/backend/result_rows.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "replication/session/read_wait.h"
#include "storage/log/attach.h"
#include "storage/log/commit_wait.h"
#include "utils/builtins.h"

/*
 * converge.last_write(): return the session's last commit to replicated tables, with the nodes that
 * have and have not confirmed it; null if there is none.
 */
CVG_FUNCTION(last_write)
{
	CvgDb	   *db = cvg_db();
	CvgVoter	voters[CVG_MAX_MEMBERS + 1];
	const CvgMemberSlot *members[CVG_MAX_MEMBERS + 1];
	CvgNames	acknowledged = {0};
	CvgNames	missing = {0};
	int			n;

	if (cvg_last_write.origin == 0)
		PG_RETURN_NULL();
	LWLockAcquire(&db->lock, LW_SHARED);

	/* here a "voter" is a node that counts toward a level; members[i] is NULL for this node */
	n = cvg_voters(db, cvg_has_write, &cvg_last_write, voters, members);
	for (int i = 0; i < n; i++)
		cvg_names_add(voters[i].has ? &acknowledged : &missing,
					  members[i] == NULL ? db->node_name : members[i]->node_name);
	LWLockRelease(&db->lock);
	return cvg_return_row(fcinfo,
						  cvg_col_int8(cvg_last_write.seq),
						  cvg_col_text(cvg_level_name(cvg_last_write.asked)),
						  cvg_col_bool(cvg_last_write_reached(db)),
						  cvg_col_names(&acknowledged),
						  cvg_col_names(&missing));
}

/*
 * converge.stat_get_consistency(): list the counts and wait times of each level that has been used.
 */
CVG_FUNCTION(stat_get_consistency)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);
	CvgLevelStats levels[CVG_NUM_LEVELS];

	if (db == NULL)
		return (Datum) 0;
	LWLockAcquire(&db->lock, LW_SHARED);
	memcpy(levels, cvg_figures(db)->levels, sizeof(levels));
	LWLockRelease(&db->lock);
	for (int i = 0; i < CVG_NUM_LEVELS; i++)
	{
		const CvgLevelStats *s = &levels[i];

		if (s->commits + s->statements + s->within_bound + s->waited_for_bound + s->beyond_bound >
			0)
			cvg_put_row(fcinfo, cvg_col_text(cvg_level_name(i)), cvg_col_int8(s->commits),
						cvg_col_int8(s->statements), cvg_col_int8(s->reached),
						cvg_col_int8(s->timeouts), cvg_col_quantiles(&s->waits),
						cvg_col_int8(s->within_bound), cvg_col_int8(s->waited_for_bound),
						cvg_col_int8(s->beyond_bound),
						cvg_col_ms((double) s->staleness_us / Max(s->staleness_known, 1),
								   s->staleness_known));
	}
	return (Datum) 0;
}

/*
 * converge.adaptive_level(): return the level that "adaptive" stands for now, since when, and how
 * often it has changed for each reason.
 */
CVG_FUNCTION(adaptive_level)
{
	CvgDb	   *db = cvg_db();
	CvgAdaptive now = cvg_adaptive_get(db);

	return cvg_return_row(fcinfo,
						  cvg_col_text(cvg_level_name(now.one ? CVG_LEVEL_ONE : CVG_LEVEL_QUORUM)),
						  cvg_col_time(now.changed_at),
						  cvg_col_int8(now.changes[CVG_ADAPTIVE_FAILING]),
						  cvg_col_int8(now.changes[CVG_ADAPTIVE_SLOW]),
						  cvg_col_int8(now.changes[CVG_ADAPTIVE_BACK]));
}

/*
 * Parse a session token, and return a vector clock that covers all that the session has written and
 * seen.  ERROR if the text is not a token.
 */
static CvgSlice
read_token(const char *text)
{
	CvgBuf		wrote = cvg_new_buf();
	CvgBuf		seen = cvg_new_buf();
	CvgBuf		both = cvg_new_buf();
	CvgError	err = {CVG_OK, 0};

	if (cvg_token_parse(text, &wrote, &seen, &err) != CVG_OK)
		ereport(ERROR,
				(errcode(cvg_errcode_input(err.status)),
				 errmsg("invalid session token"),
				 errdetail("At byte %zu: %s.", err.offset + 1, cvg_status_message(err.status)),
				 errhint("Use a value returned by SHOW converge.session_token.")));
	if (cvg_vclock_join(cvg_buf_slice(&wrote), cvg_buf_slice(&seen), &both) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("session token has too many entries")));
	return cvg_buf_slice(&both);
}

/*
 * converge.nodes_with(token): list the nodes that are known to have all changes that a session
 * token stands for.
 */
CVG_FUNCTION(nodes_with)
{
	CvgSlice	clock = read_token(text_to_cstring(PG_GETARG_TEXT_PP(0)));
	CvgDb	   *db = cvg_db();
	CvgNames	having = {0};

	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	LWLockAcquire(&db->lock, LW_SHARED);
	if (cvg_token_is_at(db, NULL, clock))
		cvg_names_add(&having, db->node_name);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		CvgMemberSlot *m = &cvg_db_members(db)->slots[i];

		if (cvg_member_counts(m) && cvg_token_is_at(db, m, clock))
			cvg_names_add(&having, m->node_name);
	}
	LWLockRelease(&db->lock);
	for (int i = 0; i < having.n; i++)
		cvg_put_row(fcinfo, cvg_col_text(having.names[i]));
	return (Datum) 0;
}

/*
 * converge.staleness(): list, for each other member with data, its staleness in seconds and the
 * number of its transactions that are known to be missing here.  Both are null if the staleness is
 * unknown.
 */
CVG_FUNCTION(staleness)
{
	CvgDb	   *db = cvg_db();

	InitMaterializedSRF(fcinfo, 0);
	for (int i = 0; i < cvg_db_members_unlocked(db)->n; i++)
	{
		CvgMemberSlot *m = &cvg_db_members_unlocked(db)->slots[i];
		char		name[CVG_NAME_LEN];
		CvgOriginSlot *origin;
		bool		counts;
		int64		age;
		int64		lacking = 0;

		LWLockAcquire(&db->lock, LW_SHARED);
		counts = cvg_member_has_data(m);
		strlcpy(name, m->node_name, CVG_NAME_LEN);
		age = cvg_member_staleness(db, m);
		origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(m->replica_id));
		if (counts && origin != NULL)
			lacking = Max(m->progress[cvg_origin_index(db, origin)] - origin->seq, 0);
		LWLockRelease(&db->lock);
		if (counts)
			cvg_put_row(fcinfo,
						cvg_col_text(name),
						cvg_col_if(age >= 0, Float8GetDatum((double) age / USECS_PER_SEC)),
						cvg_col_if(age >= 0, Int64GetDatum(lacking)));
	}
	return (Datum) 0;
}
