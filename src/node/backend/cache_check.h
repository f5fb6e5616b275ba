/*-------------------------------------------------------------------------
 *
 * cache_check.h
 *	  The developer setting converge.check_caches.
 *
 * Our caches, and our key filters (which know that one of our tables has no row for a key), save
 * reads of the extension's tables, and a wrong answer from one of them can lose data without any
 * sign.  While the setting is on, each filter or cache also reads the tables, and reports a
 * difference with cvg_report_wrong_cache().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_CACHE_CHECK_H
#define CVG_BACKEND_CACHE_CHECK_H

#include "node/compat.h"

/* The value of converge.check_caches. */
extern bool cvg_check_caches;

/*
 * Report that a filter or cache has given an answer that the tables contradict.  "cache" is its
 * name, such as "filter of tombstones".  relid is the table that the answer was about, or
 * InvalidOid.  "detail" is a sentence that says what differs.
 *
 * This is a PANIC.  An ERROR could be caught, and a worker would retry after one, so a test might
 * pass.  The restart also discards the wrong contents, in shared memory and in all processes.
 */
pg_noreturn extern void cvg_report_wrong_cache(const char *cache, Oid relid, const char *detail);

#endif							/* CVG_BACKEND_CACHE_CHECK_H */
