/*-------------------------------------------------------------------------
 *
 * start_join.h
 *	  Starting a join and waiting for it, for join() and join_group().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_START_JOIN_H
#define CVG_START_JOIN_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Have the manager copy the rows of a peer; ERROR if it is copying those of another.  Takes
 * db->lock.
 */
extern void cvg_join_request(CvgDb *db, const char *peer);

/*
 * Wait outside a transaction until the copied rows are committed, with notices about the progress.
 * Returns false if the join has failed.
 */
extern bool cvg_join_await_rows(CvgDb *db);

/*
 * Wait until the join has ended, and raise an error if it has failed.  An SQL function passes its
 * fcinfo, so that its snapshot is released meanwhile.  With NULL, the caller is in no transaction,
 * and notices report the progress.
 */
extern void cvg_join_await(CvgDb *db, const char *peer, FunctionCallInfo fcinfo);

#endif							/* CVG_START_JOIN_H */
