/*-------------------------------------------------------------------------
 *
 * duplicates.h
 *	  Refusing a second server that runs under the name of a member.
 *
 * All functions take CvgDb.lock themselves.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPORTS_DUPLICATES_H
#define CVG_REPORTS_DUPLICATES_H

#include "node/compat.h"

#include "node/shmem.h"

/* A server that is refused, for converge.duplicate_nodes. */
typedef struct CvgDuplicate
{
	char		node_name[CVG_NAME_LEN];
	char		accepted[CVG_NAME_LEN]; /* replica id of the server that keeps the name */
	char		refused[CVG_NAME_LEN];	/* replica id of the server that is refused */
	char		client_host[CVG_NAME_LEN];	/* where it connects from; "" if unknown */
	TimestampTz since;
	TimestampTz last_refused;
} CvgDuplicate;

/* Request the shared memory; called from _PG_init(). */
extern void cvg_duplicates_init(void);

/*
 * Raise an error if another server has the name of a client that calls converge.hello().  May wait
 * a second for an old connection to end.
 */
extern void cvg_duplicate_check_greeting(CvgDb *db, CvgSlice node_name, CvgSlice replica_id);

/* Raise an error if another server has the name of a client that requests changes. */
extern void cvg_duplicate_check_request(CvgDb *db, CvgSlice node_name, CvgSlice replica_id);

/* Raise an error if another server has the name of a client that asks for a vote. */
extern void cvg_duplicate_check_vote(CvgDb *db, CvgSlice replica_id);

/* Return a palloc'ed array of the *n servers that were lately refused as duplicates of a member. */
extern CvgDuplicate *cvg_duplicates(CvgDb *db, int *n);

#endif							/* CVG_REPORTS_DUPLICATES_H */
