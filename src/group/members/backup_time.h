/*-------------------------------------------------------------------------
 *
 * backup_time.h
 *	  Estimating when the backup of a restored office was taken.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_BACKUP_TIME_H
#define CVG_MEMBERS_BACKUP_TIME_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Return a time up to which this office has its own writes from before it was last restored: that
 * of its dump, or of its last transaction in the backup.  The result is 0 if nothing is known of a
 * restore, also not from the named branch.  Needs a transaction.
 */
extern CvgStamp cvg_backup_time(CvgDb *db, const char *branch);

#endif							/* CVG_MEMBERS_BACKUP_TIME_H */
