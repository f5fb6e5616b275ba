/*-------------------------------------------------------------------------
 *
 * standby.h
 *	  Sending a branch only what would survive a failover to a synchronous standby.
 *
 * A promoted standby gets the last entries of its primary back from its peers, but branches have
 * them only stripped, and would stay ahead.  Nor may a branch hear that the office has its entries
 * while the standby lacks them, since it would discard them.  So an office calls these functions
 * after it has read what it is about to send to a branch.
 *
 * They return at once unless synchronous_standby_names is set.  They raise an ERROR if the standby
 * does not answer within a few seconds.  No LWLock may be held.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_STANDBY_H
#define CVG_BRANCH_STANDBY_H

#include "node/compat.h"

#include "node/shmem.h"

extern CvgDbArea cvg_standby_area;

/* Wait until the standby has all entries that may be sent, and the progress that we report. */
extern void cvg_await_standby(CvgDb *db);

/*
 * Wait until the standby has all rows that are visible, if the caller of the running SQL function
 * is a branch.  This always takes a round trip.
 */
extern void cvg_await_standby_for_rows(CvgDb *db);

/* The entry point of the standby waiter.  The argument is the OID of the database. */
extern PGDLLEXPORT void cvg_standby_waiter_main(Datum arg);

#endif							/* CVG_BRANCH_STANDBY_H */
