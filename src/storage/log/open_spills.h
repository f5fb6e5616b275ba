/*-------------------------------------------------------------------------
 *
 * open_spills.h
 *	  The parts that running transactions have written, so that they can travel before the commit.
 *
 * A large transaction keeps its parts in a temporary file (xactlog.c), and says here where that is.
 * Backends that serve peers read it without any lock on the file.  The writer may roll back to a
 * savepoint and write over what they read, so it first takes a new serial number, and a reader
 * checks the number after reading.  What is read may never commit; see core/log/parts.h.
 *
 * All functions take CvgDb.lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_OPEN_SPILLS_H
#define CVG_LOG_OPEN_SPILLS_H

#include "node/compat.h"

#include "node/shmem.h"

/* Further transactions travel after their commit. */
#define CVG_OPEN_SPILLS		4

typedef struct CvgOpenSpill
{
	uint64		serial;			/* 0: unused.  Parts of one serial never change. */
	int64		nparts;
} CvgOpenSpill;

extern void cvg_open_spills_init(void); /* from _PG_init() */

/* ---- the writer; none of these raises an error ---- */

/* The file has this many parts now, which may be fewer than before. */
extern void cvg_open_spill_publish(CvgDb *db, const char *path, int64 nparts);

/* The transaction ends. */
extern void cvg_open_spill_withdraw(CvgDb *db);

/* ---- readers ---- */

extern void cvg_open_spills(CvgDb *db, CvgOpenSpill spills[CVG_OPEN_SPILLS]);

/* Where a reader is in a file; zeroes at first.  Parts are best read in order. */
typedef struct CvgSpillCursor
{
	uint64		serial;
	int64		part;
	int64		position;		/* of that part */
} CvgSpillCursor;

/* A part, palloc'ed as by cvg_datum_slice_copy(); empty if the serial number has ended. */
extern CvgSlice cvg_open_spill_read(CvgDb *db, uint64 serial, int64 part, CvgSpillCursor *cursor);

#endif							/* CVG_LOG_OPEN_SPILLS_H */
