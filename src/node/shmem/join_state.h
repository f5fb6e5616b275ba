/*-------------------------------------------------------------------------
 *
 * join_state.h
 *	  The state of this node's join, in shared memory.
 *
 * A join is the initial copy of a peer's rows to a new node.  group/copy/join.c takes it through
 * its states.  The state is covered by CvgDb.lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_JOIN_STATE_H
#define CVG_SHMEM_JOIN_STATE_H

#include "node/compat.h"

#include "node/shmem.h"

/* The phases of a join, in their order. */
typedef enum CvgJoinState
{
	CVG_JOIN_NONE = 0,			/* in all other states, replicated tables cannot be written */
	CVG_JOIN_FENCING,			/* waiting for running writers and receivers to end */
	CVG_JOIN_COPYING,			/* only the receiver of the copied peer runs */
	CVG_JOIN_CATCHING_UP		/* all receivers run */
} CvgJoinState;

/* The join of one database. */
typedef struct CvgJoin
{
	volatile CvgJoinState state;
	char		peer[CVG_NAME_LEN]; /* the node whose rows are copied */
	char		table_name[2 * NAMEDATALEN];	/* the table whose rows arrived last */
	int64		rows;			/* copied so far */
	int64		bytes;			/* received so far */
	char		error[CVG_ERROR_LEN];	/* why the join has failed, or "" */
	bool		schema_ahead;	/* the peer's snapshot lacked a DDL command that our schema
								 * includes */
	bool		keeps_rows;		/* tables are partly filled, so no error ends the join */
	int			faults;			/* errors since the last progress that would otherwise have ended
								 * the join */
	char		replica_id[CVG_NAME_LEN];	/* while catching up: the peer's replica id when it sent
											 * its rows */
	int64		last_seq;		/* while catching up: the peer's latest entry that those rows
								 * contain */
	TimestampTz greeted_at;		/* when we connected to the peer; other members have been learning
								 * of this node since then */
	uint64		kick;			/* number of the kick that asked the members; 0 if not yet sent */
} CvgJoin;

extern CvgDbArea cvg_join_area;

/* Return the join state of a database.  The caller holds CvgDb.lock. */
static inline CvgJoin *
cvg_db_join(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_join_area, db);
}

/*
 * Return the join state without the lock.  This is for the manager, the only process that changes
 * the phase of a join under way.
 */
static inline CvgJoin *
cvg_db_join_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_join_area, db);
}

/* Return the phase of the join.  Needs no lock; every transaction that writes calls this. */
static inline CvgJoinState
cvg_join_state(const CvgDb *db)
{
	return cvg_db_join_unlocked(db)->state;
}

/* Return a copy of the join state.  Takes CvgDb.lock. */
extern CvgJoin cvg_join_get(CvgDb *db);

/*
 * Begin a join from a peer, unless a join is under way; writes are refused from now on.  Returns
 * the previous state, whose phase is CVG_JOIN_NONE if this call has begun the join.  Takes
 * CvgDb.lock.
 */
extern CvgJoin cvg_join_begin_fencing(CvgDb *db, const char *peer);

/*
 * Record that copied rows are being kept, so that from now on no error ends the join, and reset the
 * count of faults.  Takes CvgDb.lock.
 */
extern void cvg_join_keep_rows(CvgDb *db);

/*
 * Record that the copy is about to fail because the peer's snapshot lacks a DDL command that our
 * schema includes.  That happens if the peer was restored from a backup after we had loaded a dump
 * of its schema.  Takes CvgDb.lock.
 */
extern void cvg_join_note_schema_ahead(CvgDb *db);

/* Set the numbers of rows and bytes that have been copied so far.  Takes CvgDb.lock. */
extern void cvg_join_set_counts(CvgDb *db, int64 rows, int64 bytes);

/*
 * Add newly committed rows and bytes of a table to the counts.  This is progress, so the join's
 * faults and the link's failures are reset.  Takes CvgDb.lock.
 */
extern void cvg_join_note_rows(CvgDb *db, CvgSlice schema, CvgSlice table, int64 rows, int64 bytes);

/* Does a join forbid the receiver for this peer to run?  The caller holds CvgDb.lock. */
extern bool cvg_join_blocks_peer(const CvgDb *db, const char *peer);

#endif							/* CVG_SHMEM_JOIN_STATE_H */
