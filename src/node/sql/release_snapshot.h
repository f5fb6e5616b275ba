/*-------------------------------------------------------------------------
 *
 * release_snapshot.h
 *	  Waiting in a function without holding back VACUUM.
 *
 * SQL functions that may wait for a long time, such as converge.wait_for_sync(), call these around
 * their waits, with their own fcinfo.  release_snapshot.c explains when that has an effect.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SQL_RELEASE_SNAPSHOT_H
#define CVG_SQL_RELEASE_SNAPSHOT_H

#include "node/compat.h"

/*
 * Before a wait, replace the statement's snapshot with one that sees nothing and holds back
 * nothing.  Does nothing unless the statement consists of only the call of this SQL function.
 */
extern void cvg_snapshot_give_back(FunctionCallInfo fcinfo);

/* After the last wait, give a statement that consists of only this call a fresh snapshot. */
extern void cvg_snapshot_renew(FunctionCallInfo fcinfo);

#endif							/* CVG_SQL_RELEASE_SNAPSHOT_H */
