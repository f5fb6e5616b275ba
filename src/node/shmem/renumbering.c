/*-------------------------------------------------------------------------
 *
 * renumbering.c
 *	  Which entries of other nodes have got new numbers, for the session tokens that have the old.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/vclock.h"
#include "node/shmem/renumbering.h"

#define KEPT	128

/* The latest renumberings that one database has heard of.  The oldest is overwritten. */
typedef struct Renumberings
{
	uint64		n;
	CvgRenumbering ring[KEPT];
} Renumberings;

CvgDbArea	cvg_renumbering_area = {"pg_converge renumbering", sizeof(Renumberings)};

CvgRenumbering *
cvg_renumbering_of(CvgDb *db, CvgSlice former)
{
	Renumberings *all = cvg_db_area(&cvg_renumbering_area, db);

	Assert(LWLockHeldByMe(&db->lock));
	for (uint64 i = 0; i < Min(all->n, KEPT); i++)
	{
		if (cvg_slice_eq(cvg_slice_cstring(all->ring[i].former), former))
			return &all->ring[i];
	}
	return NULL;
}

void
cvg_renumbering_note(CvgDb *db, CvgSlice former, CvgSlice heir, int64 heir_seq)
{
	Renumberings *all = cvg_db_area(&cvg_renumbering_area, db);

	cvg_vclock_foreach(entry, former)
	{
		CvgRenumbering *known;

		/* a node that has lost its past cannot say what its old numbers meant */
		if (entry.value == PG_INT64_MAX)
			continue;
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		known = cvg_renumbering_of(db, entry.id);
		if (known == NULL || entry.value > known->seq)
		{
			known = known != NULL ? known : &all->ring[all->n++ % KEPT];
			*known = (CvgRenumbering) {.seq = entry.value,.heir_seq = heir_seq};
			cvg_id_copy(known->former, entry.id);
			cvg_id_copy(known->heir, heir);
		}
		LWLockRelease(&db->lock);
	}
}
