/*-------------------------------------------------------------------------
 *
 * outdated_views.h
 *	  Keeping a migration from computing with a materialized view that this node could not refresh.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RUN_OUTDATED_VIEWS_H
#define CVG_RUN_OUTDATED_VIEWS_H

#include "node/compat.h"

#include "node/backend/utility.h"

/* Note that the refresh of a view has failed for good in this transaction. */
extern void cvg_outdated_add_failed(Oid view);

/*
 * Go on with a statement of a migration, our own or another node's.  If it reads a view whose
 * refresh is postponed, raise ERRCODE_LOCK_NOT_AVAILABLE, so that it is tried again.  If it reads
 * one that was noted as failed, raise an ERROR that is final.
 */
extern void cvg_outdated_guard(CvgUtility *u);

#endif							/* CVG_RUN_OUTDATED_VIEWS_H */
