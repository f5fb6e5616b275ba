/*-------------------------------------------------------------------------
 *
 * fresh_start.h
 *	  The change log and progress of a reinitialized branch, under its new replica id.
 *
 * The branch has replaced its rows by those of an office's snapshot, and has logged what it hands
 * in (core/copy/hand_in.h).  That entry, and any later one, moves to the new replica id, where it
 * depends only on the snapshot.  The rest of the log is dropped, and progress and the stable clock
 * become the snapshot's.  Nothing else ever lowers them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_FRESH_START_H
#define CVG_LOG_FRESH_START_H

#include "node/compat.h"

#include "node/catalog/orders.h"
#include "storage/log/former_identity.h"

/*
 * Do that in place of cvg_past_hand_over(), and mark the order as done.  "segment" is the current
 * one of the log.  Needs SPI.
 */
extern void cvg_start_afresh(CvgDb *db, const CvgPast *past, const CvgOwnOrder *order, int segment);

#endif							/* CVG_LOG_FRESH_START_H */
