/*-------------------------------------------------------------------------
 *
 * origin_slots.c
 *	  For each replica id that this node knows: how far its entries are applied, and its stable
 *	  clock.
 *
 * See origin_slots.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/origin_slots.h"
#include "node/shmem/slot_hints.h"

/*
 * Initialize the versions of an origin table that has just been zeroed.  An entry carries only the
 * dependencies and elements of the stable clock that have changed since the versions that were last
 * logged.  Those start at 0 and these at 1, so our first entry carries both whole.
 */
static void
reset_origins(void *state)
{
	CvgOriginTable *origins = state;

	pg_atomic_init_u64(&origins->progress_version, 1);
	pg_atomic_init_u64(&origins->stable_version, 1);
}

CvgDbArea	cvg_origins_area = {"pg_converge origins", sizeof(CvgOriginTable), 0, reset_origins};

CvgOriginSlot *
cvg_origin_slot(CvgDb *db, int32 id)
{
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		if (cvg_db_origins(db)->slots[i].id == id)
			return &cvg_db_origins(db)->slots[i];
	}
	return NULL;
}

CvgOriginSlot *
cvg_origin_slot_by_name(CvgDb *db, CvgSlice replica_id)
{
	static CvgSlotHints hints;

	cvg_search_slots(at, &hints, replica_id, cvg_db_origins(db)->n)
	{
		CvgOriginSlot *slot = &cvg_db_origins(db)->slots[*at];

		if ((slot->uncommitted == 0 || slot->uncommitted == MyProcPid) &&
			cvg_slice_eq(cvg_slice_cstring(slot->replica_id), replica_id))
			return slot;
	}
	return NULL;
}

int
cvg_own_slot(CvgDb *db)
{
	const CvgOriginTable *origins = cvg_db_origins_unlocked(db);

	for (int i = 0; i < origins->n; i++)
	{
		if (origins->slots[i].id == db->origin)
			return i;
	}
	return -1;
}

int
cvg_origins_copy(CvgDb *db, CvgOriginSlot *slots)
{
	int			n;

	LWLockAcquire(&db->lock, LW_SHARED);
	n = cvg_db_origins(db)->n;
	memcpy(slots, cvg_db_origins(db)->slots, n * sizeof(CvgOriginSlot));
	LWLockRelease(&db->lock);
	return n;
}

CvgOriginSlot
cvg_origin_get(CvgDb *db, int32 id)
{
	const CvgOriginSlot *slot;
	CvgOriginSlot copy;

	LWLockAcquire(&db->lock, LW_SHARED);
	slot = cvg_origin_slot(db, id);
	copy = slot != NULL ? *slot : (CvgOriginSlot) {0};
	LWLockRelease(&db->lock);
	return copy;
}

CvgOriginSlot
cvg_origin_get_by_name(CvgDb *db, CvgSlice replica_id)
{
	const CvgOriginSlot *slot;
	CvgOriginSlot copy;

	LWLockAcquire(&db->lock, LW_SHARED);
	slot = cvg_origin_slot_by_name(db, replica_id);
	copy = slot != NULL ? *slot : (CvgOriginSlot) {0};
	LWLockRelease(&db->lock);
	return copy;
}

bool
cvg_stable_raise(CvgDb *db, int slot, CvgStamp value)
{
	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	Assert(slot >= 0 && slot < cvg_db_origins(db)->n);
	if (value <= cvg_db_origins(db)->stable[slot])
		return false;
	cvg_db_origins(db)->stable[slot] = value;
	cvg_db_origins(db)->slots[slot].stable_version = cvg_stable_version(db) + 1;
	return true;
}

int
cvg_origins_moved_to(CvgDb *db, CvgSlice replica_id, int64 seq, int32 *ids)
{
	CvgOriginSlot *former;
	int			n = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	former = cvg_origin_slot_by_name(db, replica_id);
	for (int i = 0; former != NULL && seq <= former->moved_seq && i < cvg_db_origins(db)->n;
		 i++)
	{
		CvgOriginSlot *slot = &cvg_db_origins(db)->slots[i];

		/* our present id, or another former one, from which it may have moved on */
		if (slot != former && (slot->id == db->origin || slot->moved_seq > 0))
			ids[n++] = slot->id;
	}
	LWLockRelease(&db->lock);
	return n;
}

void
cvg_origin_note_ddl(CvgDb *db, int32 id, int64 seq)
{
	CvgOriginSlot *slot;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if ((slot = cvg_origin_slot(db, id)) != NULL)
		slot->ddl_seq = Max(slot->ddl_seq, seq);
	LWLockRelease(&db->lock);
}
