/*-------------------------------------------------------------------------
 *
 * read_repairs.c
 *	  A small queue, in shared memory, of rows that are to be compared with a peer's copy.
 *
 * The exported functions are described in read_repairs.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/read_repairs.h"

/* The queued requests of one database, in the first n slots. */
typedef struct ReadRepairs
{
	int			n;
	CvgReadRepair slots[CVG_READ_REPAIRS];
} ReadRepairs;

CvgDbArea	cvg_read_repairs_area = {"pg_converge read repairs", sizeof(ReadRepairs)};

/* Return the queue of a database.  The caller holds CvgDb.lock. */
static ReadRepairs *
repairs_of(CvgDb *db)
{
	Assert(LWLockHeldByMe(&db->lock));
	return cvg_db_area(&cvg_read_repairs_area, db);
}

void
cvg_read_repair_ask(CvgDb *db, Oid relid, const char *peer, CvgSlice key)
{
	bool		is_new = true;

	if (key.len > CVG_READ_KEY_LEN)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int i = 0; i < repairs_of(db)->n && is_new; i++)
	{
		const CvgReadRepair *r = &repairs_of(db)->slots[i];

		is_new = r->relid != relid || strcmp(r->peer, peer) != 0 ||
			!cvg_slice_eq(cvg_slice(r->key, r->len), key);
	}
	if (is_new && repairs_of(db)->n < CVG_READ_REPAIRS)
	{
		CvgReadRepair *r = &repairs_of(db)->slots[repairs_of(db)->n++];

		r->relid = relid;
		strlcpy(r->peer, peer, CVG_NAME_LEN);
		r->len = (int) key.len;
		memcpy(r->key, key.data, key.len);
	}
	LWLockRelease(&db->lock);
}

bool
cvg_read_repair_take(CvgDb *db, CvgReadRepair *out)
{
	bool		taken;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	taken = repairs_of(db)->n > 0;
	if (taken)
		*out = repairs_of(db)->slots[--repairs_of(db)->n];
	LWLockRelease(&db->lock);
	return taken;
}

bool
cvg_read_repairs_pending(const CvgDb *db)
{
	return ((ReadRepairs *) cvg_db_area(&cvg_read_repairs_area, db))->n > 0;
}
