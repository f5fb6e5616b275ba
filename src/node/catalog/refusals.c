/*-------------------------------------------------------------------------
 *
 * refusals.c
 *	  converge.refusals: which members have turned this server away.
 *
 * See refusals.h for the rule, and for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/members.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/refusals.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "utils/inval.h"

/* Columns of converge.refusals. */
enum
{
	REFUSALS_PEER = 1,
	REFUSALS_REMOVED = 3
};

/* The query for the peers whose refusals count. */
#define REFUSERS \
	"SELECT peer FROM converge.refusals" \
	" WHERE peer NOT IN (SELECT node_name FROM converge.stat_get_members() WHERE forgotten)"

/* The condition for the refusals that end when the replica id $1 is accepted. */
#define ENDED	" FROM converge.refusals WHERE NOT removed OR replica_id <> $1"

void
cvg_refusal_note(CvgDb *db, const char *peer, bool removed)
{
	if (cvg_trusted_sql("INSERT INTO converge.refusals VALUES ($1, $2, $3) ON CONFLICT DO NOTHING",
						"ssb", peer, db->replica_id, removed) > 0)
		CacheInvalidateRelcacheByRelid(cvg_node_table());
}

void
cvg_refusals_end(CvgDb *db)
{
	if (cvg_trusted_sql("SELECT" ENDED, "s", db->replica_id) > 0)
		(void) cvg_trusted_sql("DELETE" ENDED, "s", db->replica_id);
}

/*
 * Does a refusal of this kind count, whatever the transaction's snapshot?  Every write asks, so
 * that there is none at all is cached until cvg_refusal_note() sends an invalidation.
 */
static bool
is_refused(bool removed)
{
	static uint64 empty_version = 0;
	uint64		version = cvg_meta_version;
	bool		empty = true;
	bool		found = false;
	CvgRows		rows;

	if (likely(empty_version == version) || !cvg_extension_exists())
		return false;
	cvg_rows_read(&rows, CVG_T_REFUSALS, NULL);
	while (!found && cvg_rows_next(&rows))
	{
		empty = false;
		found = DatumGetBool(cvg_rows_get(&rows, REFUSALS_REMOVED)) == removed &&
			!cvg_member_row_is_forgotten(cvg_rows_get_text(&rows, REFUSALS_PEER));
	}
	cvg_rows_end(&rows);
	if (empty)
		empty_version = version;
	return found;
}

bool
cvg_is_removed(void)
{
	return is_refused(true);
}

bool
cvg_is_refused_as_copy(void)
{
	return is_refused(false);
}

bool
cvg_was_refused_before(CvgDb *db)
{
	return cvg_trusted_sql(REFUSERS " AND replica_id <> $1", "s", db->replica_id) > 0;
}

void
cvg_check_not_refused(const char *newcomer)
{
	/* after a failover, the only peer may have lost its disk before it could accept us */
	char	   *peer = cvg_trusted_text(REFUSERS " AND (removed OR peer <> $1)", "s", newcomer);
	bool		removed = peer != NULL && cvg_is_removed();

	if (peer != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 removed ?
				 errmsg("node \"%s\" was removed from its group, and admits no node",
						cvg_node_name) :
				 errmsg("this copy of node \"%s\" admits no node", cvg_node_name),
				 errdetail("Node \"%s\" refuses its changes.", peer),
				 errhint("Join through a member of the group.")));
}
