/*-------------------------------------------------------------------------
 *
 * obituaries.c
 *	  Giving members their slots, so that removed ones do not count towards CVG_MAX_MEMBERS.
 *
 * Each member has a slot in shared memory for its latest report, and reports.c gets the slots from
 * this file.  An *obituary* is the record that a member was removed.  It is *settled* once all
 * other members know of it, and this node has all that they have from the removed member.
 *
 * A removed member is never dropped: its obituary keeps it out, is part of the sum that members
 * compare, and accounts for its entries (reports.c).  But only its last clocks need a slot, and
 * they can be given up at any time, as every restart does: an obituary without clocks holds the
 * stable clock back until it is settled.  So when the slots run out, obituaries move to a list of
 * names.  A node that is heard of again gets a slot back, where the usual rules judge it.
 *
 * A node's report has a checksum of the obituaries that it knows, their *sum*.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/membership.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/peer_slots.h"
#include "replication/reports/obituaries.h"

CvgObituary *
cvg_obituary_find(CvgDb *db, CvgSlice node_name)
{
	CvgObituaries *list = &cvg_db_members(db)->obituaries;

	Assert(LWLockHeldByMe(&db->lock));
	for (int i = 0; i < list->n; i++)
	{
		if (cvg_slice_eq(cvg_slice_cstring(list->items[i].node_name), node_name))
			return &list->items[i];
	}
	return NULL;
}

/*
 * Add a removed member to the list of obituaries without a slot.  Returns false if the list is
 * full.
 */
static bool
add_obituary(CvgDb *db, CvgSlice node_name, CvgSlice replica_id, int64 generation)
{
	CvgObituaries *list = &cvg_db_members(db)->obituaries;

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	if (list->n == CVG_MAX_OBITUARIES)
		return false;
	cvg_id_copy(list->items[list->n].node_name, node_name);
	cvg_id_copy(list->items[list->n].replica_id, replica_id);
	list->items[list->n++].generation = generation;
	list->sum += cvg_obituary(replica_id, CVG_REPORT_FORGOTTEN, false);
	list->version++;
	return true;
}

/* Remove an item from the list of obituaries.  The last item takes its place. */
static void
remove_obituary(CvgDb *db, CvgObituary *obituary)
{
	CvgObituaries *list = &cvg_db_members(db)->obituaries;

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	list->sum -= cvg_obituary(cvg_slice_cstring(obituary->replica_id), CVG_REPORT_FORGOTTEN, false);
	list->version++;
	*obituary = list->items[--list->n];
}

/* Return a member slot that is free, or NULL. */
static CvgMemberSlot *
unused_slot(CvgDb *db)
{
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		if (!cvg_db_members(db)->slots[i].in_use)
			return &cvg_db_members(db)->slots[i];
	}
	return cvg_member_slot_append(db);
}

/*
 * Move a removed member from its slot to the list of obituaries, and return the slot.  Returns NULL
 * if the list is full, or if each removed member still has a connection with us.
 */
static CvgMemberSlot *
vacate_slot(CvgDb *db)
{
	CvgMemberSlot *slots = cvg_db_members(db)->slots;

	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		const CvgPeerSlot *link = cvg_peer_slot(db, slots[i].node_name);

		/* skip members that were not removed, and those with a connection in either direction */
		if (cvg_member_is_current(&slots[i]) || slots[i].server_pid != 0 ||
			(link != NULL && link->admitted))
			continue;
		if (!add_obituary(db, cvg_slice_cstring(slots[i].node_name),
						  cvg_slice_cstring(slots[i].replica_id), slots[i].generation))
			return NULL;
		return &slots[i];
	}
	return NULL;
}

/*
 * Initialize a slot for a node.  If the node has an obituary in the list, move that into the slot.
 */
static void
occupy_slot(CvgDb *db, CvgMemberSlot *slot, CvgSlice node_name)
{
	CvgObituary *obituary = cvg_obituary_find(db, node_name);

	cvg_member_slot_clear(slot);

	/* what the others have said is about the slot's last node, and lacks this one */
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		CvgMemberSlot *other = &cvg_db_members(db)->slots[i];

		other->echoes[cvg_member_index(db, slot)] = other->remarks[cvg_member_index(db, slot)] = 0;
		other->digest = 0;
	}
	slot->in_use = true;
	slot->expected = obituary == NULL;
	cvg_id_copy(slot->node_name, node_name);
	slot->branch = cvg_member_is_declared(db, slot->node_name) ? CVG_BRANCH_DECLARED : 0;
	/* a guess: a node's first replica id is its name */
	cvg_id_copy(slot->replica_id, node_name);
	if (obituary != NULL)
	{
		strlcpy(slot->replica_id, obituary->replica_id, CVG_NAME_LEN);
		slot->generation = obituary->generation;
		slot->flags = CVG_REPORT_FORGOTTEN;
		remove_obituary(db, obituary);
	}
	cvg_members_version_bump(db);
}

CvgMemberSlot *
cvg_member_slot_make(CvgDb *db, CvgSlice node_name, bool expected)
{
	CvgMemberSlot *slot = cvg_member_slot(db, node_name);

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	if (slot == NULL)
	{
		slot = unused_slot(db);
		if (slot == NULL)
			slot = vacate_slot(db);
		if (slot == NULL)
			return NULL;
		occupy_slot(db, slot, node_name);
	}
	slot->expected &= expected;
	return slot;
}

bool
cvg_obituaries_take(CvgDb *db, const CvgReport *report)
{
	CvgObituary *known;

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	if (cvg_member_slot(db, report->node_name) != NULL)
		return false;
	known = cvg_obituary_find(db, report->node_name);
	if (known != NULL && !cvg_report_supersedes(report, cvg_slice_cstring(known->replica_id),
												known->generation, CVG_REPORT_FORGOTTEN))
		return true;
	if ((report->flags & CVG_REPORT_FORGOTTEN) == 0 || unused_slot(db) != NULL)
		return false;
	if (known != NULL)
		remove_obituary(db, known);
	return add_obituary(db, report->node_name, report->replica_id, report->generation);
}

CvgReport
cvg_obituary_report(const CvgObituary *obituary)
{
	CvgSlice	empty = cvg_make_clock(&(CvgClockEntry) {{0}}, 0);

	return (CvgReport) {
		.node_name = cvg_slice_cstring(pstrdup(obituary->node_name)),
		.replica_id = cvg_slice_cstring(pstrdup(obituary->replica_id)),
		.generation = obituary->generation,
		.progress = empty,
		.horizon = empty,
		.flags = CVG_REPORT_FORGOTTEN
	};
}
