/*-------------------------------------------------------------------------
 *
 * state_search.h
 *	  The argument and the result of a search for a row's state.
 *
 * If a table has no column for row states, a state is in a row of converge.states
 * (state_singles.c), in a *pack* of many states (state_packs.c), or still in memory (states.c).
 * The searches in all three share these types.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_STATE_SEARCH_H
#define CVG_STATE_STATE_SEARCH_H

#include "node/compat.h"

#include "storage/itemptr.h"
#include "storage/table/relkey.h"
#include "utils/snapshot.h"

/* The row whose state is wanted. */
typedef struct CvgStateKey
{
	Oid			relid;			/* its table or partition */
	int64		keyhash;		/* from cvg_key_hash() */
	CvgSlice	bytes;			/* the encoded key */
	CvgRel	   *rel;			/* for the key's operators; NULL: only the same bytes match */
	const Datum *values;		/* the decoded key, if rel is set */
} CvgStateKey;

/* A state that was found, and where it is. */
typedef struct CvgStoredState
{
	ItemPointerData tid;		/* invalid unless it is a row of converge.states */
	CvgSlice	state;			/* a copy */
	bool		deleted;		/* the row is deleted; this only hides a state that a pack still
								 * has */
	bool		packed;			/* was it found in a pack? */
	bool		ours;			/* this transaction has written it */
	CommandId	command;		/* and by which command, if so */
} CvgStoredState;

/*
 * Does a stored key equal the CvgStateKey in "arg", by the key's operators?  The caller has found
 * their hashes equal.
 */
static inline bool
cvg_state_key_matches(CvgSlice stored, void *arg)
{
	const CvgStateKey *key = arg;

	return cvg_slice_eq(stored, key->bytes) ||
		(key->rel != NULL && stored.len > 0 && cvg_rel_key_matches(key->rel, stored, key->values));
}

/* Enough of an MVCC snapshot to tell whether another one sees the same rows. */
typedef struct CvgSnapshotId
{
	TransactionId xmin;
	TransactionId xmax;
	uint32		xcnt;			/* counts suffice: for one xmax, transactions can only end */
	int32		subxcnt;
	CommandId	curcid;
} CvgSnapshotId;

/* Return the id of a snapshot, which is all zeroes for NULL. */
static inline CvgSnapshotId
cvg_snapshot_id(Snapshot s)
{
	return s != NULL ? (CvgSnapshotId) {s->xmin, s->xmax, s->xcnt, s->subxcnt, s->curcid} :
					   (CvgSnapshotId) {0};
}

/* Do two snapshots see the same rows? */
static inline bool
cvg_same_snapshot(CvgSnapshotId a, CvgSnapshotId b)
{
	return memcmp(&a, &b, sizeof(CvgSnapshotId)) == 0;
}

#endif							/* CVG_STATE_STATE_SEARCH_H */
