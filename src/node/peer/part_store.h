/*-------------------------------------------------------------------------
 *
 * part_store.h
 *	  The parts of large entries that a link has received and not applied yet.
 *
 * Each slot (core/log/parts.h) is a temporary file that outlives the receiver, so a transfer
 * goes on after an error.  The server removes the files when it restarts; nothing is lost then,
 * since parts are not acknowledged.  Only the link's receiver uses a store, so there are no locks.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_PART_STORE_H
#define CVG_PEER_PART_STORE_H

#include "node/compat.h"

#include "core/log/parts.h"

typedef struct CvgPartFile
{
	bool		in_use;
	int64		used_at;		/* by cvg_boot_clock() */

	/* the file begins with this */
	struct
	{
		CvgHeldParts held;
		int64		end;
	}			head;
} CvgPartFile;

typedef struct CvgPartStore
{
	int			peer;			/* index of the peer's slot */
	CvgPartFile slots[CVG_PART_SLOTS];
} CvgPartStore;

/* Open what earlier receivers of this database and peer have left. */
extern void cvg_part_store_open(CvgPartStore *store, int peer);

/* Append pieces to a slot, as far as they follow what it has.  Returns whether all did. */
extern bool cvg_part_store_add(CvgPartStore *store, int slot, const CvgPiece *pieces, int n);

/* The slot that has all parts of an entry, or -1. */
extern int	cvg_part_store_find(CvgPartStore *store, const CvgBody *body);

/* Read a part, palloc'ed, and advance *position, which is 0 for the first one. */
extern CvgSlice cvg_part_store_read(CvgPartStore *store, int slot, int64 *position);

/* Empty a slot; never an error. */
extern void cvg_part_store_drop(CvgPartStore *store, int slot);

/* Empty the slots of transactions that have probably rolled back, or come by another link. */
extern void cvg_part_store_expire(CvgPartStore *store);

/* Remove the files of a peer that has no receiver any more. */
extern void cvg_part_store_remove(int peer);

/* Remove those of any database that nobody has written for a week, as after DROP DATABASE. */
extern void cvg_part_store_sweep(void);

#endif							/* CVG_PEER_PART_STORE_H */
