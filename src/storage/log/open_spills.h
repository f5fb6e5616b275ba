/*-------------------------------------------------------------------------
 *
 * open_spills.h
 *	  Letting other backends read the changes of large transactions before they commit.
 *
 * A large transaction writes its changes to a temporary file (it *spills*), in sections called
 * *parts* (xactlog.c).  It advertises the file here, in shared memory.  Backends that serve other
 * nodes (replication/serve/stream.c) read the parts and send them ahead, so that little is left to
 * send at the commit.  What they read may never commit; see core/log/parts.h.
 *
 * Readers take no lock on the file.  The writer may roll back to a savepoint and overwrite what
 * they are reading.  So it first gives the file a new serial number, and a reader checks the number
 * again after reading.
 *
 * All functions take CvgDb.lock, the lock on the database's shared memory.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_OPEN_SPILLS_H
#define CVG_LOG_OPEN_SPILLS_H

#include "node/compat.h"

#include "node/shmem.h"

/* Files that can be advertised at once.  Further transactions are sent only after their commit. */
#define CVG_OPEN_SPILLS		4

/* The file of one running transaction. */
typedef struct CvgOpenSpill
{
	uint64		serial;			/* 0: unused.  Parts of one serial never change. */
	int64		nparts;			/* number of parts that can be read */
} CvgOpenSpill;

/* Request the shared memory; called while the library is preloaded. */
extern void cvg_open_spills_init(void);

/* ---- the writer; none of these raises an error ---- */

/*
 * Advertise that this process's file now has nparts parts, and wake the senders.  If that is fewer
 * than before, the file gets a new serial number.  Does nothing if all slots are taken.
 */
extern void cvg_open_spill_publish(CvgDb *db, const char *path, int64 nparts);

/* Stop advertising this process's file, if it has one. */
extern void cvg_open_spill_withdraw(CvgDb *db);

/* ---- readers ---- */

/* Copy the state of all slots into spills[]. */
extern void cvg_open_spills(CvgDb *db, CvgOpenSpill spills[CVG_OPEN_SPILLS]);

/* A reader's position in a file, initially all zeroes.  It makes reading parts in order cheap. */
typedef struct CvgSpillCursor
{
	uint64		serial;
	int64		part;			/* counted from 1 */
	int64		position;		/* file offset of that part */
} CvgSpillCursor;

/*
 * Return a palloc'ed, decompressed copy of a part.  The result is empty if the serial number is no
 * longer in use, or the part cannot be read.
 */
extern CvgSlice cvg_open_spill_read(CvgDb *db, uint64 serial, int64 part, CvgSpillCursor *cursor);

#endif							/* CVG_LOG_OPEN_SPILLS_H */
