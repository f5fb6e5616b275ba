/*-------------------------------------------------------------------------
 *
 * apply_close.c
 *	  Closing the tables that apply has open.
 *
 * That happens at the end of a transaction, and before anything that needs the tables for itself: a
 * command, or a change in a subtransaction.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "replication/apply/apply_int.h"

void
cvg_apply_close_tables(CvgApply *ap)
{
	CvgSlice	origin = ap->header.origin;

	cvg_bulk_close(ap);
	cvg_owner_leave(ap);
	cvg_quarantine_recheck(ap);
	cvg_maps_close(ap);
	ap->header.origin = origin;
	memset(ap->entry_maps, 0, sizeof(CvgMap *) * ap->body.ndescriptors);
}
