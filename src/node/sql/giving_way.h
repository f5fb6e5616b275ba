/*-------------------------------------------------------------------------
 *
 * giving_way.h
 *	  Work that nobody has to wait for, because it ends as soon as somebody does.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SQL_GIVING_WAY_H
#define CVG_SQL_GIVING_WAY_H

#include "node/compat.h"

#include "storage/lock.h"

/*
 * Promise that this process gives way, until the end of its transaction.  Migrations of
 * other nodes then go ahead as if it held no lock (schema/turns/lockers.c).
 */
extern void cvg_promise_to_give_way(void);

/* Is this the tag of the lock that stands for that promise? */
extern bool cvg_is_promise_to_give_way(const LOCKTAG *tag);

/* Does any process wait for a lock that this one holds, or has asked for first? */
extern bool cvg_is_in_the_way(pid_t pid);

#endif							/* CVG_SQL_GIVING_WAY_H */
