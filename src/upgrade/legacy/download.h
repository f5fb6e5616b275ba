/*-------------------------------------------------------------------------
 *
 * download.h
 *	  Receiving the snapshot of a peer of 0.4.0 into a file, so that a join can resume.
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
 * Prepare to download from a peer, which has identified itself with this replica id.  Returns NULL
 * if the peer lacks converge.transfer().  A download allocates in the current memory context.
 */
extern CvgDownload *cvg_download_create(CvgDb *db, CvgConn *conn, const char *peer,
										const char *replica_id);

/*
 * If an earlier attempt has left a part of the snapshot, receive the rest, set *notes as they were
 * given to cvg_download_start(), and return true.
 */
extern bool cvg_download_resume(CvgDownload *d, CvgSlice *notes);

/*
 * Have the peer take a snapshot, and wait for its first bytes.  Returns false if the peer has no
 * free worker for that.  "notes" are any bytes that the caller wants back in later attempts.
 */
extern bool cvg_download_start(CvgDownload *d, CvgSlice notes);

/*
 * Set *message to the next message of converge.snapshot(), in the current memory context, waiting
 * for it if need be.  Returns false after the last message.
 */
extern bool cvg_download_next(CvgDownload *d, CvgSlice *message);

/* Free the resources of a download that are not in its memory context. */
extern void cvg_download_end(CvgDownload *d);

/* Remove the file, so that the next attempt starts over.  Never raises an error. */
extern void cvg_download_discard(void);

#endif							/* CVG_LEGACY_DOWNLOAD_H */
