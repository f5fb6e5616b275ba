/*-------------------------------------------------------------------------
 *
 * member_slots.c
 *	  The latest report of each member of the group, and this node's own status, in shared memory.
 *
 * See member_slots.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/member_slots.h"

/* Change the version of a member table that has just been zeroed, to invalidate caches. */
static void
reset_members(void *state)
{
	pg_atomic_fetch_add_u64(&((CvgMemberTable *) state)->version, 1);
}

/* When a database takes or releases its CvgDb, all but the version is zeroed. */
CvgDbArea	cvg_members_area = {
	"pg_converge members", sizeof(CvgMemberTable), offsetof(CvgMemberTable, standing), reset_members
};

CvgMemberSlot *
cvg_member_slot(CvgDb *db, CvgSlice node_name)
{
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		if (cvg_db_members(db)->slots[i].in_use &&
			cvg_slice_eq(cvg_slice_cstring(cvg_db_members(db)->slots[i].node_name), node_name))
			return &cvg_db_members(db)->slots[i];
	}
	return NULL;
}

bool
cvg_member_get(CvgDb *db, const char *node_name, CvgMemberSlot *copy)
{
	const CvgMemberSlot *slot;

	LWLockAcquire(&db->lock, LW_SHARED);
	slot = cvg_member_slot(db, cvg_slice_cstring(node_name));
	if (slot != NULL)
		cvg_member_copy(copy, slot, 0);
	LWLockRelease(&db->lock);
	return slot != NULL;
}

void
cvg_member_get_at(CvgDb *db, int i, CvgMemberSlot *copy)
{
	Assert(i >= 0 && i < CVG_MAX_MEMBERS);
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_member_copy(copy, &cvg_db_members(db)->slots[i], 0);
	LWLockRelease(&db->lock);
}

CvgMemberSlot *
cvg_members_get(CvgDb *db, int *n)
{
	/* allocate before taking the lock, and start again if a slot has been added meanwhile */
	for (;;)
	{
		int			room = cvg_db_members_unlocked(db)->n;
		CvgMemberSlot *copies = palloc(room * sizeof(CvgMemberSlot));
		bool		fits;

		*n = 0;
		LWLockAcquire(&db->lock, LW_SHARED);
		fits = cvg_db_members(db)->n <= room;
		for (int i = 0; fits && i < cvg_db_members(db)->n; i++)
		{
			if (cvg_db_members(db)->slots[i].in_use)
				cvg_member_copy(&copies[(*n)++], &cvg_db_members(db)->slots[i], 0);
		}
		LWLockRelease(&db->lock);
		if (fits)
			return copies;
		pfree(copies);
	}
}

CvgObituary *
cvg_obituaries_get(CvgDb *db, int *n)
{
	CvgObituary *copies;

	LWLockAcquire(&db->lock, LW_SHARED);
	*n = cvg_db_members(db)->obituaries.n;
	copies = palloc(*n * sizeof(CvgObituary));
	memcpy(copies, cvg_db_members(db)->obituaries.items, *n * sizeof(CvgObituary));
	LWLockRelease(&db->lock);
	return copies;
}

bool
cvg_is_former_id(CvgDb *db, const char *replica_id)
{
	bool		found = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_FORMERS && !found; i++)
		found = strcmp(cvg_db_members(db)->formers[i].replica_id, replica_id) == 0;
	LWLockRelease(&db->lock);
	return found;
}
