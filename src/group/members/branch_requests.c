/*-------------------------------------------------------------------------
 *
 * branch_requests.c
 *	  What converge.membership() tells about branches, and how much it takes from one.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "group/members/branch_requests.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/shmem/origin_slots.h"
#include "node/sql/sql.h"
#include "utils/json.h"

char *
cvg_branch_names(void)
{
	StringInfoData names;

	initStringInfo(&names);
	foreach_ptr(CvgBranch, branch, cvg_branches())
	{
		appendStringInfoString(&names, names.len > 0 ? "," : "");
		escape_json(&names, branch->name);
	}
	return psprintf("[%s]", names.data);
}

bool
cvg_view_has_branch(const char *answer, const char *name)
{
	return cvg_trusted_sql("SELECT WHERE $1::jsonb -> 'branches' ? $2", "ss", answer, name) > 0;
}

void
cvg_branch_take_state(CvgDb *db, const char *name, const char *message)
{
	cvg_roster_merge(db, cvg_trusted_text("SELECT jsonb_agg(r) FROM (SELECT node_name, state,"
										  "   false AS witness, false AS voter, stamp"
										  " FROM jsonb_to_recordset($1::jsonb -> 'roster')"
										  "   n (node_name text, state text, stamp int8)"
										  " WHERE state IN ('joining', 'active', 'left')"
										  "   AND node_name = $2 LIMIT 1) r", "ss", message, name));
}

/* Has any entry of the named node been applied here? */
static bool
has_written(CvgDb *db, const char *name)
{
	bool		found = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		const CvgOriginSlot *origin = &cvg_db_origins(db)->slots[i];

		found |= origin->seq > 0 &&
			cvg_is_incarnation(cvg_slice_cstring(origin->replica_id), cvg_slice_cstring(name));
	}
	LWLockRelease(&db->lock);
	return found;
}

bool
cvg_branch_may_reserve(CvgDb *db, const char *name, int number, int total)
{
	return cvg_trusted_sql("SELECT FROM converge_internal.roster_now"
						   " WHERE node_name = $1 AND total IS DISTINCT FROM $2"
						   "   OR node_name = $3 AND number <> $4 AND $5", "sisib",
						   db->node_name, total, name, number, has_written(db, name)) == 0;
}
