/*-------------------------------------------------------------------------
 *
 * crdt_types.c
 *	  The types of CRDT values.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/crdt.h"

const CvgCrdtOps *const cvg_crdt_types[] = {
	[CVG_CRDT_GCOUNTER] = &cvg_gcounter_ops,
	[CVG_CRDT_PNCOUNTER] = &cvg_pncounter_ops,
	[CVG_CRDT_BCOUNTER] = &cvg_bcounter_ops,
	[CVG_CRDT_MAXREG] = &cvg_maxreg_ops,
	[CVG_CRDT_MINREG] = &cvg_minreg_ops,
	[CVG_CRDT_LWWREG] = &cvg_lwwreg_ops,
	[CVG_CRDT_MVREG] = &cvg_mvreg_ops,
	[CVG_CRDT_EWFLAG] = &cvg_ewflag_ops,
	[CVG_CRDT_DWFLAG] = &cvg_dwflag_ops,
	[CVG_CRDT_GSET] = &cvg_gset_ops,
	[CVG_CRDT_TWOPSET] = &cvg_twopset_ops,
	[CVG_CRDT_ORSET] = &cvg_orset_ops,
	[CVG_CRDT_RWSET] = &cvg_rwset_ops,
	[CVG_CRDT_DOCUMENT] = &cvg_document_ops,
	[CVG_CRDT_ORMAP] = &cvg_ormap_ops,
	[CVG_CRDT_CART] = &cvg_cart_ops,
};
