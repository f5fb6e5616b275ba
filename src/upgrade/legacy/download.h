/*-------------------------------------------------------------------------
 *
 * download.h
 *	  The snapshot of a peer, received into a file so that a join can resume.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LEGACY_DOWNLOAD_H
#define CVG_LEGACY_DOWNLOAD_H

#include "node/compat.h"

#include "node/peer/conn.h"
#include "node/shmem.h"

typedef struct CvgDownload CvgDownload;

/*
 * Get ready to download from a peer, which has greeted with this replica id.  NULL if it runs an
 * older release.  All that a download allocates is in the current memory context.
 */
extern CvgDownload *cvg_download_create(CvgDb *db, CvgConn *conn, const char *peer,
										const char *replica_id);

/*
 * If an earlier attempt has left a part of the snapshot, receive the rest, set *notes as they were
 * given to cvg_download_start(), and return true.
 */
extern bool cvg_download_resume(CvgDownload *d, CvgSlice *notes);

/*
 * Have the peer take a snapshot, and wait for its first bytes.  False if it has no worker for that.
 * The notes are kept for later attempts.
 */
extern bool cvg_download_start(CvgDownload *d, CvgSlice notes);

/* The next message of converge.snapshot(), in the current memory context; false after the last. */
extern bool cvg_download_next(CvgDownload *d, CvgSlice *message);

/* Free what is not in the memory context. */
extern void cvg_download_end(CvgDownload *d);

/* Remove the file, so that the next attempt starts over.  Never raises an error. */
extern void cvg_download_discard(void);

#endif							/* CVG_LEGACY_DOWNLOAD_H */
