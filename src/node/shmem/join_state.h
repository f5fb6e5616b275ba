/*-------------------------------------------------------------------------
 *
 * join_state.h
 *	  How far this node is in copying the rows of a peer.
 *
 * Covered by CvgDb.lock.  group/copy/join.c takes a join through its states.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_JOIN_STATE_H
#define CVG_SHMEM_JOIN_STATE_H

#include "node/compat.h"

#include "node/shmem.h"

/* How far this node is in taking over the rows of a peer: group/copy/join.c. */
typedef enum CvgJoinState
{
	CVG_JOIN_NONE = 0,			/* in all other states, replicated tables cannot be written */
	CVG_JOIN_FENCING,			/* waiting for writers and receivers to end */
	CVG_JOIN_COPYING,			/* only the receiver of that peer runs */
	CVG_JOIN_CATCHING_UP		/* all receivers run */
} CvgJoinState;

typedef struct CvgJoin
{
	volatile CvgJoinState state;
	char		peer[CVG_NAME_LEN];
	char		table_name[2 * NAMEDATALEN];	/* whose rows came last */
	int64		rows;
	int64		bytes;
	char		error[CVG_ERROR_LEN];	/* why it has ended without success; or "" */
	bool		schema_ahead;	/* the peer's snapshot lacked a command of our schema */
	bool		keeps_rows;		/* tables are partly filled, so no error ends it */
	int			faults;			/* errors since its last progress that would have ended it */
	char		replica_id[CVG_NAME_LEN];	/* catching up: the peer's when it gave its rows, */
	int64		last_seq;		/* and its latest entry that they show */
	TimestampTz greeted_at;		/* when that peer was greeted; since then others hear of this
								 * node */
	uint64		kick;			/* the kick with which members were asked; 0: not yet */
} CvgJoin;

extern CvgDbArea cvg_join_area;

/* The caller holds CvgDb.lock. */
static inline CvgJoin *
cvg_db_join(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_join_area, db);
}

/* For the manager, which is the only one to change the state of a join under way. */
static inline CvgJoin *
cvg_db_join_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_join_area, db);
}

/* Needs no lock; every transaction that writes looks at it. */
static inline CvgJoinState
cvg_join_state(const CvgDb *db)
{
	return cvg_db_join_unlocked(db)->state;
}

/* A copy of the state.  Takes CvgDb.lock. */
extern CvgJoin cvg_join_get(CvgDb *db);

/*
 * Begin a join, unless one is under way; writes are refused from now on.  Returns the state before.
 * Takes CvgDb.lock.
 */
extern CvgJoin cvg_join_begin_fencing(CvgDb *db, const char *peer);

/* From now on no error ends the join.  Also forgets its faults.  Takes CvgDb.lock. */
extern void cvg_join_keep_rows(CvgDb *db);

/* Record why the copy is about to fail.  Takes CvgDb.lock. */
extern void cvg_join_note_schema_ahead(CvgDb *db);

/* Set what has been copied so far.  Takes CvgDb.lock. */
extern void cvg_join_set_counts(CvgDb *db, int64 rows, int64 bytes);

/* More of a table is committed, and the link to the peer works.  Takes CvgDb.lock. */
extern void cvg_join_note_rows(CvgDb *db, CvgSlice schema, CvgSlice table, int64 rows, int64 bytes);

/* So many bytes of the snapshot of a peer are here, and its link works.  Takes CvgDb.lock. */
extern void cvg_join_note_download(CvgDb *db, const char *peer, int64 bytes);

#endif							/* CVG_SHMEM_JOIN_STATE_H */
