/*-------------------------------------------------------------------------
 *
 * obituaries.h
 *	  Giving members their slots, so that removed ones do not count towards CVG_MAX_MEMBERS.
 *
 * The caller holds CvgDb.lock; exclusively, where something is changed.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_OBITUARIES_H
#define CVG_GROUP_OBITUARIES_H

#include "node/compat.h"

#include "node/shmem/member_slots.h"

/*
 * Find or create a node's slot; NULL if all are taken by members that were not removed.  expected:
 * it is only known as a configured peer.
 */
extern CvgMemberSlot *cvg_member_slot_make(CvgDb *db, CvgSlice node_name, bool expected);

/* The obituary of a removed member that has no slot, or NULL. */
extern CvgObituary *cvg_obituary_find(CvgDb *db, CvgSlice node_name);

/* Take in a report that needs no slot, or return false.  Its clocks are not looked at. */
extern bool cvg_obituaries_take(CvgDb *db, const CvgReport *report);

/* A copy of an obituary as a report, palloc'ed.  Needs no lock. */
extern CvgReport cvg_obituary_report(const CvgObituary *obituary);

#endif							/* CVG_GROUP_OBITUARIES_H */
