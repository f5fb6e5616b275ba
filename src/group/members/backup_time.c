/*-------------------------------------------------------------------------
 *
 * backup_time.c
 *	  Estimating when the backup of a restored office was taken.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "group/members/backup_time.h"
#include "group/members/dumped_horizons.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_past.h"
#include "node/shmem/peer_slots.h"
#include "storage/log/changelog.h"

CvgStamp
cvg_backup_time(CvgDb *db, const char *branch)
{
	CvgOriginSlot *origins = palloc_array(CvgOriginSlot, CVG_MAX_ORIGINS);
	int			n = cvg_origins_copy(db, origins);
	CvgStamp	latest = cvg_dumped_at();
	CvgStamp	stamp;

	for (const CvgOriginSlot *origin = origins; origin < origins + n; origin++)
	{
		if (origin->id != db->origin && origin->seq > 0 &&
			cvg_is_incarnation(cvg_slice_cstring(origin->replica_id),
							   cvg_slice_cstring(db->node_name)))
			latest = Max(latest, origin->stamp);
	}

	/* a restore that has gone unnoticed has left us our replica id */
	if (cvg_peer_get(db, branch).claimed_origin == db->origin &&
		cvg_log_find(db->origin, cvg_db_past_unlocked(db)->boot_seq, &stamp))
		latest = Max(latest, stamp);
	return latest;
}
