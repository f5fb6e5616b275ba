/*-------------------------------------------------------------------------
 *
 * struck_rows.c
 *	  Keeping the removal of a double from taking the next row of its key.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/terms.h"
#include "replication/apply/handed_rows.h"
#include "replication/apply/struck_rows.h"
#include "storage/rows/lineage.h"
#include "storage/rows/lookup.h"

static bool follows_order = false;

/* Does a state of a change's key have a removal that strikes another row, with a later state? */
static bool
strikes(const RowWork *w, CvgSlice removed, CvgSlice later)
{
	CvgLineage	ours;
	CvgLineage	other;

	if (!cvg_removal_strikes(removed, later))
		return false;
	ours = cvg_row_lineage(w->rel, w->change->key, removed);
	other = cvg_row_lineage(w->rel, w->change->key, later);
	return !cvg_move_tags_equal(&ours.tag, &other.tag);
}

void
cvg_spare_struck_rows(void)
{
	follows_order = true;
}

bool
cvg_change_is_spared(const RowWork *w)
{
	CvgFetchAnswer row = {0};

	if (likely(!follows_order) || w->keyless ||
		!cvg_has_moved_away(w->change->state, cvg_slice(NULL, 0)))
		return false;
	cvg_row_lookup(w->rel, w->change->key, &row);
	return row.found == 1 && row.state.len > 0 && strikes(w, w->change->state, row.state);
}

bool
cvg_strike_is_undone(const RowWork *w, CvgSlice removed, CvgSlice later)
{
	/* a branch has logged the row, so if it is lost after all, the office records that */
	return (cvg_own_branch() != NULL ? !w->ap->resyncing : cvg_is_handed_in(w->ap, w->change)) &&
		strikes(w, removed, later);
}
