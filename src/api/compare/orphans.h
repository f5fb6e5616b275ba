/*-------------------------------------------------------------------------
 *
 * orphans.h
 *	  Rows whose foreign key refers to no parent.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COMPARE_ORPHANS_H
#define CVG_COMPARE_ORPHANS_H

#include "node/compat.h"

/* How many pages of users' tables a search for check() reads at most: at once, and in total. */
#define CVG_SMALL_PAGES	2000
#define CVG_ALL_PAGES	10000

/* A foreign key, with the SQL that finds its orphans.  Either table may be a partition. */
typedef struct CvgOrphanKey
{
	char	   *name;
	Oid			table;
	Oid			parent;
	char	   *given;			/* the condition that row c refers to a parent */
	char	   *matches;		/* the condition that row p is that parent */
	char	   *parent_key;		/* arguments of jsonb_build_object() */
} CvgOrphanKey;

/* Return the CvgOrphanKeys of a table and its partitions; of all tables for InvalidOid. */
extern List *cvg_orphan_keys(Oid relid);

/* Does a row violate the key?  False also if the table's owner cannot read all of both tables. */
extern bool cvg_has_orphans(const CvgOrphanKey *key);

/* Lock a table and its partitions, and return their pages; -1 if one is locked or has gone. */
extern int64 cvg_pages_unless_locked(Oid relid);

#endif							/* CVG_COMPARE_ORPHANS_H */
