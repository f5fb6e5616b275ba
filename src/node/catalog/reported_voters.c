/*-------------------------------------------------------------------------
 *
 * reported_voters.c
 *	  converge.reported_voters: the set of voters that each other node knows.
 *
 * The exported functions are described in reported_voters.h.
 *
 * cvg_trusted_sql() runs a statement as the superuser, and returns its row count; its second
 * argument has a letter for the type of each parameter.  cvg_trusted_text() returns the first
 * value, or NULL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/reported_voters.h"
#include "node/catalog/roster.h"
#include "node/catalog/votes.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"

/*
 * The query for the reports in $1 that are newer than ours and differ from them.  $2 is the name of
 * this node, and $3 the latest timestamp that we accept: the wall clock plus the allowed skew.
 */
#define NEWS \
	"SELECT DISTINCT ON (node_name) n.* FROM jsonb_to_recordset($1::jsonb)" \
	"     n (node_name text, stamp int8, recency int8, voters text[])" \
	"   LEFT JOIN converge.reported_voters r USING (node_name)" \
	" WHERE n IS NOT NULL AND node_name <> $2 AND n.stamp > coalesce(r.stamp, 0)" \
	"   AND n.stamp <= $3 AND (n.recency, n.voters) IS DISTINCT FROM (r.recency, r.voters)" \
	" ORDER BY node_name, n.stamp DESC"

int64
cvg_own_voters(CvgElectorate *voters)
{
	/* our votes have the set that we are in, and perhaps a successor that we have agreed to */
	CvgVoteStore store = cvg_votes();
	CvgSlice	next = cvg_vote_value(store.get(store.arg, CVG_VOTE_SUCCESSOR));
	CvgSlice	value = next.len > 0 ? next : cvg_vote_value(store.get(store.arg, CVG_VOTE_SET));

	/*
	 * Sets are numbered.  One that we have only agreed to may yet lose against another with the
	 * same number, so it counts as less recent than a set that is in force.
	 */
	if (value.len > 0 && cvg_electorate_decode(value, voters) == CVG_OK)
		return 2 * voters->number + (next.len > 0 ? 0 : 1);
	voters->n = 0;
	return 0;
}

char *
cvg_reported_voters_read(CvgDb *db)
{
	/* our own report is not stored; own_voters() is cvg_own_voters() in SQL */
	return cvg_trusted_text("SELECT jsonb_agg(r) FROM (SELECT * FROM converge.reported_voters"
							" UNION ALL SELECT $1, $2, * FROM converge_internal.own_voters()) r",
							"sl", db->node_name, cvg_stamp_now(db));
}

void
cvg_reported_voters_merge(CvgDb *db, const char *reports)
{
	/* usually nothing is new, and then no lock is needed */
	if (reports == NULL ||
		cvg_trusted_sql(NEWS, "ssl", reports, db->node_name, cvg_latest_stamp()) == 0)
		return;
	/* the roster's lock also serializes the writers of this table */
	cvg_roster_lock();
	(void) cvg_trusted_sql("INSERT INTO converge.reported_voters " NEWS
						   " ON CONFLICT (node_name) DO UPDATE SET stamp = excluded.stamp,"
						   " recency = excluded.recency, voters = excluded.voters",
						   "ssl", reports, db->node_name, cvg_latest_stamp());
}
