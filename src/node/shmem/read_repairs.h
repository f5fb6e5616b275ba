/*-------------------------------------------------------------------------
 *
 * read_repairs.h
 *	  Keys of rows that were read, and are to be compared with those of a peer.
 *
 * The functions take CvgDb.lock, unless noted otherwise.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_READ_REPAIRS_H
#define CVG_SHMEM_READ_REPAIRS_H

#include "node/compat.h"

#include "node/shmem.h"

/* A row that was read, and is to be compared with that of a peer: group/worker/compare_worker.c. */
#define CVG_READ_REPAIRS	64
#define CVG_READ_KEY_LEN	128

typedef struct CvgReadRepair
{
	Oid			relid;			/* InvalidOid: free */
	char		peer[CVG_NAME_LEN];
	int			len;
	uint8		key[CVG_READ_KEY_LEN];	/* as in a change */
} CvgReadRepair;

extern CvgDbArea cvg_read_repairs_area;

/*
 * Have a row that was read compared with that of a peer.  The reader never waits: it leaves the
 * key in one of a few slots, for group/worker/compare_worker.c.  If none is free, or the key is
 * long, nothing is compared.
 */
extern void cvg_read_repair_ask(CvgDb *db, Oid relid, const char *peer, CvgSlice key);

/* Take one that is waiting; false if there is none. */
extern bool cvg_read_repair_take(CvgDb *db, CvgReadRepair *out);

/* Are any waiting?  Without the lock, so the answer may be out of date. */
extern bool cvg_read_repairs_wait(const CvgDb *db);

#endif							/* CVG_SHMEM_READ_REPAIRS_H */
