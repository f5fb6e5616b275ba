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
#include "node/guc.h"
#include "replication/apply/unchecked_rows.h"
#include "storage/loss/lost_row.h"
#include "storage/table/relrow.h"

/* Call cvg_unchecked_note_peer() for the peer of this link. */
static void
note_peer(CvgApply *ap, CvgMap *map, bool merged_there)
{
	cvg_refuse_ahead(true, "rows were sent unchecked");
	cvg_unchecked_note_peer(map->store->relid,
							cvg_slice_string(cvg_incarnation_node(cvg_slice_cstring(ap->peer))),
							merged_there);
	map->peer_was_first = true;
	map->merged_there |= merged_there;
}

void
cvg_notice_earlier_row(CvgApply *ap, CvgMap *map)
{
	CvgDot		birth = cvg_rowstate_birth(ap->change.state);

	/* our own rows come back in a resync or repair; those of an earlier database in its entries */
	if (birth.stamp > map->unchecked_until || ap->peer == NULL ||
		(cvg_is_incarnation(birth.replica, cvg_slice_cstring(ap->db->node_name)) &&
		 (ap->resyncing || !cvg_slice_eq(birth.replica, ap->header.origin))))
		return;
	note_peer(ap, map, false);
}

bool
cvg_is_unchecked(const RowWork *w)
{
	CvgDot		birth = cvg_rowstate_birth(w->state);

	return birth.stamp <= w->map->unchecked_until &&
		cvg_is_incarnation(birth.replica, cvg_slice_cstring(w->ap->db->node_name));
}

/* Return the last write from before our rows were sent that is new in the arriving row, if any. */
static CvgDot
earlier_write(const RowWork *w)
{
	CvgBuf		clock = cvg_new_buf();
	CvgDot		last = {0};

	cvg_rowstate_clock(w->change->state, &clock);
	cvg_vclock_foreach(entry, cvg_buf_slice(&clock))
	{
		if (entry.value <= w->map->unchecked_until &&
			entry.value > cvg_rowstate_latest(w->at.found.state, entry.id))
			last = cvg_dot_later(last, (CvgDot) {entry.id, entry.value});
	}
	return last;
}

void
cvg_notice_merged_row(const RowWork *w)
{
	CvgSlice	none = cvg_slice(NULL, 0);
	CvgBuf		image = cvg_new_buf();
	CvgDot		earlier;
	CvgLoss		loss;

	if (w->at.location != CVG_ROW_LIVE || !w->at.alive || !cvg_is_unchecked(w) ||
		cvg_dots_cmp(cvg_rowstate_birth(w->change->state), cvg_rowstate_birth(w->state)) != 0 ||
		(earlier = earlier_write(w)).stamp == 0)
		return;
	if (!w->map->merged_there)
		note_peer(w->ap, w->map, true);
	if (!cvg_log_conflicts || !cvg_rowstate_ever_deleted(w->change->state))
		return;
	cvg_rel_put_image(w->target->info, w->target->found, NULL, &image);
	loss = cvg_lost_row(w->map->store->rel, CVG_LOSS_REVIVED, w->key.bytes, w->at.found.state, none,
						cvg_buf_slice(&image));
	loss.lost_write = earlier;
	(void) cvg_loss_record(&loss);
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
 * were last.  So it leaves the record to those.
 */
bool
cvg_is_reborn(const RowWork *w)
{
	CvgDb	   *db = w->ap->db;

	if (!w->at.is_insert || w->at.found.state.len == 0)
		return false;
	if (is_reborn_by(cvg_slice_cstring(db->replica_id), w->change->state, w->at.found.state))
		return w->ap->resyncing;
	return !w->ap->resyncing && is_reborn_by(w->at.origin, w->at.found.state, w->change->state);
}
