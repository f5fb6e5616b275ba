/*-------------------------------------------------------------------------
 *
 * part_store.h
 *	  Temporary files for the parts of large transactions that are received and not yet applied.
 *
 * A large entry is split into parts, which a peer sends in pieces, ahead of the entry itself
 * (core/log/parts.h).  A piece is some consecutive bytes of a part, and parts are numbered from 1.
 * The entry's "body" says how many parts it has, and has the checksum of the last.  The receiver
 * collects the parts of each entry in one of a few slots (replication/receive/intake.c).
 *
 * Each slot is a temporary file that outlives the receiver, so a transfer resumes after an error.
 * The server removes the files when it restarts; nothing is lost then, since parts are not
 * acknowledged and the peer sends them again.  Only the peer's receiver uses a store, so there are
 * no locks.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_PART_STORE_H
#define CVG_PEER_PART_STORE_H

#include "node/compat.h"

#include "core/log/parts.h"

/* One slot. */
typedef struct CvgPartFile
{
	bool		in_use;
	int64		used_at;		/* when it was last written or found, by cvg_boot_clock() */

	/* the file's header: which piece came last, and the offset at which the next one goes */
	struct
	{
		CvgHeldParts held;
		int64		end;
	}			head;
} CvgPartFile;

/* The slots of one receiver. */
typedef struct CvgPartStore
{
	int			peer;			/* index of the peer in shared memory; a part of the files' names */
	CvgPartFile slots[CVG_PART_SLOTS];
} CvgPartStore;

/* Initialize a store with the files that earlier receivers of this database and peer have left. */
extern void cvg_part_store_open(CvgPartStore *store, int peer);

/*
 * Append n pieces to a slot.  The first piece of an entry empties the slot first.  Stops at a piece
 * that does not continue what the slot has, and returns false then.
 */
extern bool cvg_part_store_add(CvgPartStore *store, int slot, const CvgPiece *pieces, int n);

/* Return the slot that has all parts of the entry with this body, or -1. */
extern int	cvg_part_store_find(CvgPartStore *store, const CvgBody *body);

/*
 * Return the next part in a slot, palloc'ed, and advance *position, which is 0 for the first part.
 * If the file is damaged or gone, the slot is emptied and an ERROR is raised.
 */
extern CvgSlice cvg_part_store_read(CvgPartStore *store, int slot, int64 *position);

/* Empty a slot and remove its file.  Never raises an error. */
extern void cvg_part_store_drop(CvgPartStore *store, int slot);

/*
 * Empty the slots that have not been used for a long time.  Their transactions have probably rolled
 * back, or have arrived from another peer.
 */
extern void cvg_part_store_expire(CvgPartStore *store);

/* Remove the files of a peer that has no receiver any more. */
extern void cvg_part_store_remove(int peer);

/* Remove the files, of any database, that nobody has written for a week, as after DROP DATABASE. */
extern void cvg_part_store_sweep(void);

#endif							/* CVG_PEER_PART_STORE_H */
