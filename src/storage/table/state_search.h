/*-------------------------------------------------------------------------
 *
 * state_search.h
 *	  Question and answer of a search for a row's state, wherever that is stored.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_STATE_SEARCH_H
#define CVG_TABLE_STATE_SEARCH_H

#include "node/compat.h"

#include "storage/itemptr.h"
#include "storage/table/relkey.h"
#include "utils/snapshot.h"

typedef struct CvgStateKey
{
	Oid			relid;
	int64		keyhash;
	CvgSlice	bytes;
	CvgRel	   *rel;			/* NULL: only the same bytes match */
	const Datum *values;
} CvgStateKey;

typedef struct CvgStoredState
{
	ItemPointerData tid;		/* invalid unless it is a row of converge.states */
	CvgSlice	state;			/* a copy */
	bool		deleted;		/* it only hides the state that a pack still has */
	bool		packed;
	bool		ours;			/* this transaction has written it */
	CommandId	command;		/* and by which command, if so */
} CvgStoredState;

/*
 * Is a stored key with the right hash equal to the CvgStateKey in arg, by the key's own operators?
 */
static inline bool
cvg_state_key_matches(CvgSlice stored, void *arg)
{
	const CvgStateKey *key = arg;

	return cvg_slice_eq(stored, key->bytes) ||
		(key->rel != NULL && stored.len > 0 && cvg_rel_key_matches(key->rel, stored, key->values));
}

/* Tells MVCC snapshots that see different rows apart.  All zero stands for none. */
typedef struct CvgSnapshotId
{
	TransactionId xmin;
	TransactionId xmax;
	uint32		xcnt;			/* below one xmax, transactions can only end */
	int32		subxcnt;
	CommandId	curcid;
} CvgSnapshotId;

static inline CvgSnapshotId
cvg_snapshot_id(Snapshot s)
{
	return s != NULL ? (CvgSnapshotId) {s->xmin, s->xmax, s->xcnt, s->subxcnt, s->curcid} :
					   (CvgSnapshotId) {0};
}

static inline bool
cvg_same_snapshot(CvgSnapshotId a, CvgSnapshotId b)
{
	return memcmp(&a, &b, sizeof(CvgSnapshotId)) == 0;
}

#endif							/* CVG_TABLE_STATE_SEARCH_H */
