/*-------------------------------------------------------------------------
 *
 * cache_check.h
 *	  The developer setting converge.check_caches.
 *
 * Filters and caches spare us reads of our tables, and a wrong answer of one can lose data without
 * any sign.  While the setting is on, each of them also reads the tables, and reports a difference
 * with cvg_report_wrong_cache().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_CACHE_CHECK_H
#define CVG_BACKEND_CACHE_CHECK_H

#include "node/compat.h"

extern bool cvg_check_caches;

pg_noreturn extern void cvg_report_wrong_cache(const char *cache, Oid relid, const char *detail);

#endif							/* CVG_BACKEND_CACHE_CHECK_H */
