/*-------------------------------------------------------------------------
 *
 * obituaries.h
 *	  Giving members their slots, so that removed ones do not count towards CVG_MAX_MEMBERS.
 *
 * The caller holds CvgDb.lock; exclusively, where something is changed.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPORTS_OBITUARIES_H
#define CVG_REPORTS_OBITUARIES_H

#include "node/compat.h"

#include "node/shmem/member_slots.h"

/*
 * Find or create a node's slot; NULL if all are taken by members that were not removed.  expected:
 * it is only known as a configured peer.
 */
extern CvgMemberSlot *cvg_member_slot_make(CvgDb *db, CvgSlice node_name, bool expected);

/* Return the obituary of a removed member that has no slot, or NULL. */
extern CvgObituary *cvg_obituary_find(CvgDb *db, CvgSlice node_name);

/*
 * Handle a report about a node without a slot, if that takes no slot: the report is older than the
 * node's obituary, or is itself an obituary while no slot is free.  Returns false if the caller has
 * to store the report in a slot.  The report's clocks are ignored.
 */
extern bool cvg_obituaries_take(CvgDb *db, const CvgReport *report);

/* Return an obituary as a report with empty clocks, palloc'ed.  Needs no lock. */
extern CvgReport cvg_obituary_report(const CvgObituary *obituary);

#endif							/* CVG_REPORTS_OBITUARIES_H */
