/*-------------------------------------------------------------------------
 *
 * old_name.c
 *	  Keeping a new database from writing before it has what was written under its name.
 *
 * See old_name.h for the rule, and for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "group/members/old_name.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/own_past.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "utils/builtins.h"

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

/* Has a member reported, and do we have all entries of our name that any has?  Takes db->lock. */
static bool
has_own_past(CvgDb *db)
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
cvg_lacks_own_past(void)
{
	return cvg_own_past_is_awaited() && !has_own_past(cvg_db());
}

void
cvg_check_own_past(Oid relid)
{
	Oid			root = cvg_registered_root(relid);

	if (OidIsValid(root) && cvg_lacks_own_past())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot write on node \"%s\" before it has caught up with its peers",
						cvg_node_name),
				 errdetail("An earlier database may have had this node name, and new rows could "
						   "replace those that have the same ids."),
				 errhint("Wait until converge.ready() is true, or see converge.check(). If no "
						 "database has ever had this name, run SELECT converge.replicate_from(%s, "
						 "%s);", quote_literal_cstr(cvg_qualified_name(root)),
						 quote_literal_cstr(cvg_node_name))));
}

void
cvg_own_past_tend(CvgDb *db)
{
	if (!has_own_past(db))
		return;
	cvg_sql_begin();
	cvg_own_past_await(false);
	cvg_sql_end();
}
