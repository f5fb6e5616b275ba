/*-------------------------------------------------------------------------
 *
 * reported_voters.c
 *	  converge.reported_voters: the set of voters that each other node knows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/reported_voters.h"
#include "node/catalog/roster.h"
#include "node/catalog/sql.h"
#include "node/catalog/votes.h"
#include "node/shmem/stamps.h"

/* The reports in $1 that are newer than ours and say something else; $2 is this node. */
#define NEWS \
	"SELECT DISTINCT ON (node_name) n.* FROM jsonb_to_recordset($1::jsonb)" \
	"     n (node_name text, stamp int8, recency int8, voters text[])" \
	"   LEFT JOIN converge.reported_voters r USING (node_name)" \
	" WHERE n IS NOT NULL AND node_name <> $2 AND n.stamp > coalesce(r.stamp, 0)" \
	"   AND n.stamp <= $3 AND (n.recency, n.voters) IS DISTINCT FROM (r.recency, r.voters)"

/* Is the table there?  Not before ALTER EXTENSION UPDATE. */
static bool
table_exists(void)
{
	return OidIsValid(cvg_relation_named(CVG_SCHEMA, "reported_voters"));
}

/* A set that this node has only agreed to may yet lose against another one with the same number. */
int64
cvg_own_voters(CvgElectorate *voters)
{
	CvgVoteStore store = cvg_votes();
	CvgSlice	next = cvg_vote_value(store.get(store.arg, CVG_VOTE_SUCCESSOR));
	CvgSlice	value = next.len > 0 ? next : cvg_vote_value(store.get(store.arg, CVG_VOTE_SET));

	if (value.len > 0 && cvg_electorate_decode(value, voters) == CVG_OK)
		return 2 * voters->number + (next.len > 0 ? 0 : 1);
	voters->n = 0;
	return 0;
}

char *
cvg_reported_voters_read(CvgDb *db)
{
	if (!table_exists())
		return NULL;
	return cvg_trusted_text("SELECT jsonb_agg(r) FROM (SELECT * FROM converge.reported_voters"
							" UNION ALL SELECT $1, $2, * FROM converge_internal.own_voters()) r",
							"sl", db->node_name, cvg_stamp_now(db));
}

void
cvg_reported_voters_merge(CvgDb *db, const char *reports)
{
	if (reports == NULL || !table_exists() ||
		cvg_trusted_sql(NEWS, "ssl", reports, db->node_name, cvg_latest_stamp()) == 0)
		return;
	cvg_roster_lock();
	(void) cvg_trusted_sql("INSERT INTO converge.reported_voters " NEWS
						   " ON CONFLICT (node_name) DO UPDATE SET stamp = excluded.stamp,"
						   " recency = excluded.recency, voters = excluded.voters",
						   "ssl", reports, db->node_name, cvg_latest_stamp());
}
