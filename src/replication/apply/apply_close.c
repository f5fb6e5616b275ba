/*-------------------------------------------------------------------------
 *
 * apply_close.c
 *	  Closing the tables that apply has open.
 *
 * Apply keeps the tables open that it writes other nodes' changes to.  It has to close them before
 * anything that needs the tables for itself: a DDL command, a change in a subtransaction, or the
 * next phase of a resync, in which a node catches up by merging a peer's rows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "replication/apply/apply_int.h"

/*
 * Finish the pending work on all open tables, and close them.  That writes any batch of inserts,
 * fires the queued triggers, and decides which quarantined rows are visible.  A table is opened
 * again when a change needs it.
 */
void
cvg_apply_close_tables(CvgApply *ap)
{
	CvgSlice	origin = ap->header.origin;

	cvg_bulk_close(ap);
	cvg_owner_leave(ap);		/* fires the triggers, and ends our work as the table's owner */
	cvg_quarantine_recheck(ap);
	cvg_maps_close(ap);

	/* cvg_quarantine_recheck() has overwritten the origin, and the entry's maps are gone */
	ap->header.origin = origin;
	memset(ap->entry_maps, 0, sizeof(CvgMap *) * ap->body.ndescriptors);
}
