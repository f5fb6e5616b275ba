/*-------------------------------------------------------------------------
 *
 * inserted.c
 *	  Reconciling a locally inserted row with what else exists under its key.
 *
 *-------------------------------------------------------------------------
 */
#include "core/row/inserted.h"

/* Remove the key's tombstone.  If the row does not know of it yet, write the row over it. */
static void
settle_tombstone(CvgInserted *i)
{
	bool		known = false;

	if (!cvg_rowstate_ever_deleted(i->state) && !i->ops->delete_possible(i))
		return;
	do
	{
		if (!i->ops->find_tombstone(i, &known))
			return;
		known = known || cvg_rowstate_knows(i->state, i->found);
		if (!known && !i->ops->is_there(i))
			return;				/* the tombstone is the row's own */
	} while (!i->ops->take_tombstone(i));
	if (!known)
		i->ops->write_over(i, i->found);
}

CvgStatus
cvg_inserted_settle(CvgInserted *i)
{
	CvgStatus	status;
	CvgBuf		both;

	settle_tombstone(i);

	/* leave the quarantined row where it is: whoever put it there, or changes it, merges the two */
	if (!i->ops->find_quarantined(i) || !i->ops->is_there(i))
		return CVG_OK;
	cvg_buf_init(&both);
	status = cvg_rowstate_merge(i->state, i->found, NULL, 0, NULL, NULL, &both);
	if (status == CVG_OK)
		i->ops->write_over(i, cvg_buf_slice(&both));
	cvg_buf_free(&both);
	return status;
}
