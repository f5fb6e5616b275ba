/*-------------------------------------------------------------------------
 *
 * resync_locks.h
 *	  The locks that the commands of a resync pile up.
 *
 * An object that a transaction has both created and dropped is *transient*: nobody else can ever
 * know it, so its locks protect nothing.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_LOCKS_H
#define CVG_COPY_RESYNC_LOCKS_H

#include "node/compat.h"

/* Has this process more than a share of the locks for which the server has room? */
extern bool cvg_has_many_locks(double share);

/* Release the locks of transient objects, except those that a standby would still have to keep. */
extern void cvg_unlock_transient_objects(void);

#endif							/* CVG_COPY_RESYNC_LOCKS_H */
