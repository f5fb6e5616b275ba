/*-------------------------------------------------------------------------
 *
 * lockers.h
 *	  Listing the transactions whose locks conflict with holds.  For the manager.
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
	uint32		name;			/* the name in the claim that asks for the hold */
} CvgGuardedRelation;

/* A transaction that has a conflicting lock. */
typedef struct CvgLocker
{
	pid_t		pid;			/* 0 for a prepared transaction */
	LocalTransactionId lxid;
	uint32		name;			/* the name in a claim that it is in the way of */
	bool		spans_transactions; /* its lock may outlast its transaction, as VACUUM's does */
	bool		is_cancelable;	/* autovacuum, or our worker that compares tables */
	bool		is_awaited;		/* the present stage of the holds waits for it */
	TimestampTz since;			/* when we first saw it; 0 once it has made an attempt fail */
} CvgLocker;

/*
 * Return the transactions (CvgLocker *) that have a conflicting lock on one of "relations", a hash
 * table of CvgGuardedRelation.  A locker that is also in the list "earlier" keeps its fields since
 * and is_awaited.  This process, our receivers and those that give way by themselves are left out.
 */
extern List *cvg_find_lockers(CvgDb *db, HTAB *relations, List *earlier);

#endif							/* CVG_TURNS_LOCKERS_H */
