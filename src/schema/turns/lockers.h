/*-------------------------------------------------------------------------
 *
 * lockers.h
 *	  The transactions whose locks are in the way of holds.  For the manager.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_LOCKERS_H
#define CVG_TURNS_LOCKERS_H

#include "node/compat.h"

#include "node/shmem.h"
#include "utils/hsearch.h"

/* A relation that is to be held, or one of its partitions. */
typedef struct CvgGuardedRelation
{
	Oid			relid;			/* hash key */
	LOCKMASK	conflicts;		/* the lock modes that are in the way */
	uint32		name;			/* of the claim */
} CvgGuardedRelation;

typedef struct CvgLocker
{
	pid_t		pid;			/* 0 for a prepared transaction */
	LocalTransactionId lxid;
	uint32		name;			/* of a claim that it is in the way of */
	bool		spans_transactions; /* its lock may outlast its transaction, as VACUUM's does */
	bool		is_autovacuum;	/* one that would give way to a lock */
	bool		is_awaited;		/* the present stage of the holds waits for it */
	TimestampTz since;			/* when we first saw it; 0 once it has made an attempt fail */
} CvgLocker;

/*
 * Return who has a lock that is in the way on a relation of this table of CvgGuardedRelation, as a
 * list of CvgLocker *.  What an earlier list says of them is kept.  Our receivers do not count.
 */
extern List *cvg_find_lockers(CvgDb *db, HTAB *relations, List *earlier);

#endif							/* CVG_TURNS_LOCKERS_H */
