/*-------------------------------------------------------------------------
 *
 * give_orders.c
 *	  Ordering branches to be reinitialized.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/members/give_orders.h"
#include "node/backend/wait_event.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/stamps.h"
#include "replication/reports/admission.h"
#include "replication/reports/branch_reports.h"
#include "schema/notes/notes.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"

/* How long to wait for the office's new replica id. */
#define RENEWAL_MS		30000

bool
cvg_node_was_removed(CvgDb *db, const char *name)
{
	return cvg_node_state(name) == CVG_NODE_LEFT ||
		cvg_acquaintance(db, name) == CVG_NAME_FORGOTTEN;
}

List *
cvg_current_branches(CvgDb *db)
{
	List	   *names = NIL;

	foreach_ptr(CvgBranch, branch, cvg_branches())
	{
		if (!cvg_node_was_removed(db, branch->name))
			names = lappend(names, pstrdup(branch->name));
	}
	return names;
}

int
cvg_ids_left_after_orders(CvgDb *db, List *names)
{
	int			needed = list_length(names) + cvg_branches_believe_claims(db, names, true);
	int			left = CVG_MAX_ORIGINS - cvg_db_origins_unlocked(db)->n;

	if (needed > left)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("too few replica ids are left to reinitialize these branches"),
				 errdetail("That takes %d of the group's %d replica ids, and %d are left.", needed,
						   CVG_MAX_ORIGINS, left),
				 errhint("Reinitialize fewer branches, or rebuild the group; "
						 "see \"Replica ids\" in docs/reference/limits.md.")));
	return left - needed;
}

void
cvg_renew_for_branches(CvgDb *db, List *names)
{
	int32		origin = db->origin;

	if (!cvg_branches_believe_claims(db, names, false))
		return;
	for (int waited = 0; !db->ready || db->origin == origin; waited += 20)
	{
		if (waited > RENEWAL_MS)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("this node has not switched to a new replica id yet"),
					 errhint("Repeat the call in a transaction of its own.")));
		(void) cvg_wait_latch(20, CVG_WAIT_SYNC);
	}
}

void
cvg_give_order(CvgDb *db, const char *name, CvgBranchOrder order, bool is_named)
{
	order.ordered_at = Max(cvg_stamp_draw(db), cvg_branch_find(name)->order.ordered_at + 1);
	order.ids_before = cvg_branch_count_ids(db, name);
	if (is_named)
		cvg_note_write(&(CvgNote) {CVG_NOTE_NAMED_ORDER,.is_withheld = true,
					   .named_order = {name, order.ordered_at}});
	cvg_order_give(name, &order);
}

bool
cvg_order_is_ours(CvgDb *db, const char *name)
{
	Oid			relid = cvg_relation_named(CVG_SCHEMA, "branch_values");
	CvgSlice	state = cvg_row_state_by_name(relid, name);
	const CvgDescriptor *desc = cvg_rel_by_oid(relid)->desc;
	int			column = cvg_descriptor_column(desc, cvg_slice_cstring("ordered_at"));

	return cvg_branch_find(name)->order.ordered_at != 0 &&
		cvg_slice_eq(cvg_rowstate_unit_dot(state, desc->columns[column].unit).replica,
					 cvg_slice_cstring(db->replica_id));
}
