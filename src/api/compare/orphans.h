/*-------------------------------------------------------------------------
 *
 * orphans.h
 *	  Finding orphans: rows whose foreign key refers to a parent that does not exist.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COMPARE_ORPHANS_H
#define CVG_COMPARE_ORPHANS_H

#include "node/compat.h"

/*
 * How many pages of users' tables check() may read: for one foreign key or table, and in one whole
 * search.
 */
#define CVG_SMALL_PAGES	2000
#define CVG_ALL_PAGES	10000

/* A foreign key, with the SQL that finds its orphans.  Either table may be a partition. */
typedef struct CvgOrphanKey
{
	char	   *name;			/* of the constraint */
	Oid			table;			/* the referring table, "c" in the texts below */
	Oid			parent;			/* the referenced table, "p" in the texts below */
	char	   *given;			/* the condition that no referring column of c is null */
	char	   *matches;		/* the condition that p is the parent of c */
	char	   *parent_key;		/* the key that c refers to, as arguments of jsonb_build_object() */
	char	   *covers;			/* of a temporal key: that all such p together cover c's period */
} CvgOrphanKey;

/* Return the CvgOrphanKeys of a table and its partitions; of all tables for InvalidOid. */
extern List *cvg_orphan_keys(Oid relid);

/*
 * Does any row violate a foreign key?  False also if the search fails, as when the table's owner
 * cannot read all rows of both tables.
 */
extern bool cvg_has_orphans(const CvgOrphanKey *key);

/*
 * Lock a table and its partitions with AccessShareLock, without waiting, and return their number of
 * pages; -1 if a lock is not available or a table was dropped.  Once the count exceeds
 * CVG_SMALL_PAGES, further partitions are neither locked nor counted.
 */
extern int64 cvg_try_lock_count_pages(Oid relid);

#endif							/* CVG_COMPARE_ORPHANS_H */
