/*-------------------------------------------------------------------------
 *
 * read_repairs.h
 *	  A small queue, in shared memory, of rows that are to be compared with a peer's copy.
 *
 * For read repair, a session that has read a row leaves the row's key here, and goes on without
 * waiting.  group/worker/compare_worker.c takes the keys and compares the rows.  This is best
 * effort: a request that does not fit is dropped.
 *
 * The functions take CvgDb.lock, unless noted otherwise.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_READ_REPAIRS_H
#define CVG_SHMEM_READ_REPAIRS_H

#include "node/compat.h"

#include "node/shmem.h"

/* The capacity of the queue, and the longest key in bytes. */
#define CVG_READ_REPAIRS	64
#define CVG_READ_KEY_LEN	128

/*
 * A request to compare one row with a peer's copy.  Without a peer, it asks to look for damage in
 * the table whose qualified name is in "key".
 */
typedef struct CvgReadRepair
{
	Oid			relid;			/* the row's table */
	char		peer[CVG_NAME_LEN]; /* the node to compare with */
	int			len;			/* bytes in key */
	uint8		key[CVG_READ_KEY_LEN];	/* encoded as in the change log */
} CvgReadRepair;

extern CvgDbArea cvg_read_repairs_area;

/*
 * Queue a request to compare a row with a peer's copy.  Does nothing if it is queued already, the
 * queue is full, or the key is too long.
 */
extern void cvg_read_repair_ask(CvgDb *db, Oid relid, const char *peer, CvgSlice key);

/* Remove the latest request from the queue and copy it to *out.  Returns false if there is none. */
extern bool cvg_read_repair_take(CvgDb *db, CvgReadRepair *out);

/* Are any requests queued?  Takes no lock, so the answer may be out of date. */
extern bool cvg_read_repairs_pending(const CvgDb *db);

#endif							/* CVG_SHMEM_READ_REPAIRS_H */
