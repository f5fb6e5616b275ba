/*-------------------------------------------------------------------------
 *
 * unchecked_rows.c
 *	  Noticing that a node which has written before it met its peers was not the first.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "node/catalog/unchecked_tables.h"
#include "node/catalog/versions.h"
#include "replication/apply/unchecked_rows.h"

void
cvg_notice_earlier_row(CvgApply *ap, CvgMap *map)
{
	CvgDot		birth = cvg_rowstate_birth(ap->change.state);

	/* our own rows come back in a resync or repair; those of an earlier database in its entries */
	if (birth.stamp > map->unchecked_until || ap->peer == NULL ||
		(cvg_is_incarnation(birth.replica, cvg_slice_cstring(ap->db->node_name)) &&
		 (ap->resyncing || !cvg_slice_eq(birth.replica, ap->header.origin))))
		return;
	cvg_refuse_ahead(true, "rows were sent unchecked");
	cvg_unchecked_note_peer(map->store->relid,
							cvg_slice_string(cvg_incarnation_node(cvg_slice_cstring(ap->peer))));
	map->peer_was_first = true;
}

bool
cvg_is_unchecked(const RowWork *w)
{
	CvgDot		birth = cvg_rowstate_birth(w->state);

	return birth.stamp <= w->map->unchecked_until &&
		cvg_is_incarnation(birth.replica, cvg_slice_cstring(w->ap->db->node_name));
}

/* Is the later of two states reborn, by the node that now has this replica id? */
static bool
is_reborn_by(CvgSlice replica, CvgSlice earlier, CvgSlice later)
{
	return cvg_rowstate_born_again(earlier, later) &&
		cvg_is_other_life(cvg_rowstate_birth(later).replica, replica);
}

/*
 * The log brings a node its former rows as they were inserted, whereas its peers have them as they
 * were last.  So it leaves the record to those, if they can make it.
 */
bool
cvg_is_reborn(const RowWork *w)
{
	CvgDb	   *db = w->ap->db;

	if (!w->at.is_insert || w->at.found.state.len == 0)
		return false;
	if (is_reborn_by(cvg_slice_cstring(db->replica_id), w->change->state, w->at.found.state))
		return w->ap->resyncing || cvg_member_is_known_to_lack(db, CVG_CAP_UNCHECKED_TABLES);
	return !w->ap->resyncing && is_reborn_by(w->at.origin, w->at.found.state, w->change->state);
}
