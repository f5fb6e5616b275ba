/*-------------------------------------------------------------------------
 *
 * join_state.c
 *	  The state of this node's join, in shared memory.
 *
 * See join_state.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/errors.h"
#include "node/shmem/join_state.h"
#include "node/shmem/peer_slots.h"

CvgDbArea	cvg_join_area = {"pg_converge join", sizeof(CvgJoin)};

CvgJoin
cvg_join_get(CvgDb *db)
{
	CvgJoin		copy;

	LWLockAcquire(&db->lock, LW_SHARED);
	copy = *cvg_db_join(db);
	LWLockRelease(&db->lock);
	return copy;
}

CvgJoin
cvg_join_begin_fencing(CvgDb *db, const char *peer)
{
	CvgJoin		before;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	before = *cvg_db_join(db);
	if (before.state == CVG_JOIN_NONE)
	{
		*cvg_db_join(db) = (CvgJoin) {.state = CVG_JOIN_FENCING};
		strlcpy(cvg_db_join(db)->peer, peer, CVG_NAME_LEN);
	}
	LWLockRelease(&db->lock);
	return before;
}

void
cvg_join_keep_rows(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_join(db)->keeps_rows = true;
	cvg_db_join(db)->faults = 0;
	LWLockRelease(&db->lock);
}

void
cvg_join_note_schema_ahead(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_join(db)->schema_ahead = true;
	LWLockRelease(&db->lock);
}

void
cvg_join_set_counts(CvgDb *db, int64 rows, int64 bytes)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_join(db)->rows = rows;
	cvg_db_join(db)->bytes = bytes;
	LWLockRelease(&db->lock);
}

void
cvg_join_note_rows(CvgDb *db, CvgSlice schema, CvgSlice table, int64 rows, int64 bytes)
{
	CvgPeerSlot *slot;
	CvgJoin    *join;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	join = cvg_db_join(db);
	slot = cvg_peer_slot(db, join->peer);
	if (slot != NULL)
		slot->failures = 0;
	join->faults = 0;
	join->rows += rows;
	join->bytes += bytes;
	snprintf(join->table_name, sizeof(join->table_name), "%.*s.%.*s", CVG_SLICE_ARGS(schema),
			 CVG_SLICE_ARGS(table));
	LWLockRelease(&db->lock);
}

bool
cvg_join_blocks_peer(const CvgDb *db, const char *peer)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_join_state(db) == CVG_JOIN_FENCING ||
		(cvg_join_state(db) == CVG_JOIN_COPYING && strcmp(cvg_db_join(db)->peer, peer) != 0);
}
