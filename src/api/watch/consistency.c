/*-------------------------------------------------------------------------
 *
 * consistency.c
 *	  SQL functions that report on consistency levels, tokens and staleness.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "api/columns.h"
#include "core/gossip/token.h"
#include "errors.h"
#include "funcapi.h"
#include "levels.h"
#include "log/attach.h"
#include "log/reach.h"
#include "session/wants.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"

#define STAT_COLUMNS	13
#define STALENESS_COLUMNS	3
#define ADAPTIVE_COLUMNS	5

/* ----------------------------------------------------------------
 *		last_write()
 * ----------------------------------------------------------------
 */

/* List the nodes that have and have not confirmed the session's last write. */
static void
list_voters(CvgDb *db, CvgNames *acknowledged, CvgNames *missing)
{
	CvgVoter	voters[CVG_MAX_MEMBERS + 1];
	const CvgMemberSlot *members[CVG_MAX_MEMBERS + 1];
	int			n;

	LWLockAcquire(&db->lock, LW_SHARED);
	n = cvg_voters(db, cvg_has_write, &cvg_last_write, voters, members);
	for (int i = 0; i < n; i++)
		cvg_names_add(voters[i].has ? acknowledged : missing,
					  members[i] == NULL ? db->node_name : members[i]->node_name);
	LWLockRelease(&db->lock);
}

CVG_FUNCTION(last_write)
{
	CvgDb	   *db = cvg_db();
	CvgNames	acknowledged = {0};
	CvgNames	missing = {0};
	Datum		values[5];
	bool		nulls[5] = {false};

	if (cvg_last_write.origin == 0)
		PG_RETURN_NULL();
	list_voters(db, &acknowledged, &missing);
	values[0] = Int64GetDatum(cvg_last_write.seq);
	values[1] = CStringGetTextDatum(cvg_level_name(cvg_last_write.asked));
	values[2] = BoolGetDatum(cvg_last_write_reached(db));
	values[3] = cvg_names_array(&acknowledged);
	values[4] = cvg_names_array(&missing);
	return cvg_return_row(fcinfo, values, nulls);
}

/* ----------------------------------------------------------------
 *		stat_consistency
 * ----------------------------------------------------------------
 */

static void
put_level(FunctionCallInfo fcinfo, CvgLevel level, const CvgLevelStats *stats)
{
	Datum		values[STAT_COLUMNS];
	bool		nulls[STAT_COLUMNS] = {false};

	values[0] = CStringGetTextDatum(cvg_level_name(level));
	values[1] = Int64GetDatum(stats->commits);
	values[2] = Int64GetDatum(stats->statements);
	values[3] = Int64GetDatum(stats->reached);
	values[4] = Int64GetDatum(stats->timeouts);
	cvg_put_quantiles(values, nulls, 5, &stats->waits);
	values[9] = Int64GetDatum(stats->within_bound);
	values[10] = Int64GetDatum(stats->waited_for_bound);
	values[11] = Int64GetDatum(stats->beyond_bound);
	values[12] = Float8GetDatum(cvg_to_ms((double) stats->staleness_us / Max(stats->staleness_known, 1)));
	nulls[12] = stats->staleness_known == 0;
	cvg_put_row(fcinfo, values, nulls);
}

CVG_FUNCTION(stat_get_consistency)
{
	CvgDb	   *db;
	CvgLevelStats levels[CVG_NUM_LEVELS];
	int			i;

	cvg_require_preload();
	InitMaterializedSRF(fcinfo, 0);
	db = cvg_db_find(MyDatabaseId);
	if (db == NULL)
		return (Datum) 0;
	LWLockAcquire(&db->lock, LW_SHARED);
	memcpy(levels, cvg_figures(db)->levels, sizeof(levels));
	LWLockRelease(&db->lock);
	for (i = 0; i < CVG_NUM_LEVELS; i++)
	{
		if (levels[i].commits + levels[i].statements + levels[i].within_bound +
			levels[i].waited_for_bound + levels[i].beyond_bound > 0)
			put_level(fcinfo, i, &levels[i]);
	}
	return (Datum) 0;
}

/* When, and why, "adaptive" has become what it is now. */
CVG_FUNCTION(adaptive_level)
{
	CvgDb	   *db = cvg_db();
	CvgAdaptive now;
	Datum		values[ADAPTIVE_COLUMNS];
	bool		nulls[ADAPTIVE_COLUMNS] = {false};

	LWLockAcquire(&db->lock, LW_SHARED);
	now = db->adaptive;
	LWLockRelease(&db->lock);
	values[0] = CStringGetTextDatum(cvg_level_name(now.one ? CVG_LEVEL_ONE : CVG_LEVEL_QUORUM));
	cvg_put_time(values, nulls, 1, now.changed_at);
	values[2] = Int64GetDatum(now.changes[CVG_ADAPTIVE_FAILING]);
	values[3] = Int64GetDatum(now.changes[CVG_ADAPTIVE_SLOW]);
	values[4] = Int64GetDatum(now.changes[CVG_ADAPTIVE_BACK]);
	return cvg_return_row(fcinfo, values, nulls);
}

/* ----------------------------------------------------------------
 *		Who has what a session knows of
 * ----------------------------------------------------------------
 */

static CvgSlice
read_token(const char *text)
{
	CvgBuf		wrote;
	CvgBuf		seen;
	CvgBuf		both;
	CvgError	err = {CVG_OK, 0};

	cvg_buf_init(&wrote);
	cvg_buf_init(&seen);
	cvg_buf_init(&both);
	if (cvg_token_parse(text, &wrote, &seen, &err) != CVG_OK)
		ereport(ERROR,
				(errcode(cvg_errcode_input(err.status)),
				 errmsg("invalid session token"),
				 errdetail("At byte %zu: %s.", err.offset + 1, cvg_status_message(err.status)),
				 errhint("It is what SHOW converge.session_token says.")));
	if (cvg_vclock_join(cvg_buf_slice(&wrote), cvg_buf_slice(&seen), &both) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("the session token has too many entries")));
	return cvg_buf_slice(&both);
}

CVG_FUNCTION(nodes_with)
{
	CvgSlice	clock = read_token(text_to_cstring(PG_GETARG_TEXT_PP(0)));
	CvgDb	   *db = cvg_db();
	CvgNames	having = {0};
	int			i;

	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	LWLockAcquire(&db->lock, LW_SHARED);
	if (cvg_clock_is_here(db, clock))
		cvg_names_add(&having, db->node_name);
	for (i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		CvgMemberSlot *m = &db->members[i];

		if (cvg_member_counts(m) && cvg_clock_is_there(db, m, clock))
			cvg_names_add(&having, m->node_name);
	}
	LWLockRelease(&db->lock);
	for (i = 0; i < having.n; i++)
		cvg_put_single(fcinfo, CStringGetTextDatum(having.names[i]));
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		staleness()
 * ----------------------------------------------------------------
 */

CVG_FUNCTION(staleness)
{
	CvgDb	   *db = cvg_db();
	int			i;

	InitMaterializedSRF(fcinfo, 0);
	for (i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		CvgMemberSlot *m = &db->members[i];
		Datum		values[STALENESS_COLUMNS];
		bool		nulls[STALENESS_COLUMNS] = {false};
		char		name[CVG_NAME_LEN];
		CvgOriginSlot *origin;
		bool		counts;
		int64		age;
		int64		lacking = 0;

		LWLockAcquire(&db->lock, LW_SHARED);
		counts = cvg_member_counts(m);
		strlcpy(name, m->node_name, CVG_NAME_LEN);
		age = cvg_member_staleness(db, m);
		origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(m->replica_id));
		if (origin != NULL)
			lacking = Max(m->progress[origin - db->origins] - origin->seq, 0);
		LWLockRelease(&db->lock);
		if (!counts)
			continue;
		values[0] = CStringGetTextDatum(name);
		values[1] = Float8GetDatum((double) age / USECS_PER_SEC);
		values[2] = Int64GetDatum(lacking);
		nulls[1] = nulls[2] = age < 0;
		cvg_put_row(fcinfo, values, nulls);
	}
	return (Datum) 0;
}
