/*-------------------------------------------------------------------------
 *
 * orphan_keys.h
 *	  Finding orphans: rows whose foreign key refers to a parent that does not exist.
 *
 * The functions that find orphans return an SQL condition that selects a few of them, or NULL if
 * there are none.  With it, cvg_orphans_remain() can tell quickly whether they are still orphans.
 * Call them under cvg_codec_enter().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_ORPHAN_KEYS_H
#define CVG_LOSS_ORPHAN_KEYS_H

#include "node/compat.h"

#include "core/base/base.h"
#include "storage/rights/as_owner.h"
#include "storage/tombstone/tombstone.h"

/*
 * How many pages of users' tables check() may read: for one foreign key or table, and in one whole
 * search.
 */
#define CVG_SMALL_PAGES	2000
#define CVG_ALL_PAGES	10000

/* How many rows a search names. */
#define CVG_FOUND_ROWS	20

/* Can converge.check() read the tables of a foreign key by itself? */
typedef enum CvgKeySize
{
	CVG_KEY_SMALL,
	CVG_KEY_LARGE,				/* no: group/worker/orphan_worker.c examines the key */
	CVG_KEY_LOCKED				/* not known */
} CvgKeySize;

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
	Oid			id;				/* of the constraint */
	CvgKeySize	size;			/* only set by cvg_sized_orphan_keys() */
} CvgOrphanKey;

/* Return the CvgOrphanKeys of a table and its partitions; of all tables for InvalidOid. */
extern List *cvg_orphan_keys(Oid relid);

/* Return the keys of all replicated tables, with their sizes.  Locks them, but waits for none. */
extern List *cvg_sized_orphan_keys(void);

/* Is it certain that the two tables of a key have no more than CVG_SMALL_PAGES? */
extern bool cvg_orphan_key_is_small(const CvgOrphanKey *key);

/* Return the FROM and WHERE clauses for the rows "c" that violate a key. */
extern char *cvg_orphan_clauses(const CvgOrphanKey *key);

/*
 * Connect to SPI, and open a cursor as the owner of a key's table.  The caller ends with
 * cvg_orphan_cursor_close().  The query fails if a policy hides rows from the owner, since a hidden
 * parent would look like a missing one.
 */
extern Portal cvg_orphan_cursor(const CvgOrphanKey *key, const char *query, int nargs, Oid *types,
								Datum *values, CvgAsOwner *outer);
extern void cvg_orphan_cursor_close(Portal portal, const CvgAsOwner *outer);

/* Return the names of the columns by which replication, or else a primary key, identifies rows. */
extern List *cvg_key_column_names(Oid rootid);

/* Return an SQL expression of type jsonb for those columns of a row "c"; null if there are none. */
extern const char *cvg_row_key_sql(Oid rootid);

/*
 * Return a condition that selects a few of the rows "c" in these FROM and WHERE clauses, or NULL.
 */
extern char *cvg_select_rows(const CvgOrphanKey *key, const char *clauses);

/*
 * Find orphans by reading both tables.  ERROR if the table's owner cannot read all their rows.
 * This and the next two functions leave out the children of quarantined rows.
 */
extern char *cvg_search_orphans(const CvgOrphanKey *key);

/* Does any row violate a key?  If the search fails, this is false, and *error is set. */
extern bool cvg_has_orphans(const CvgOrphanKey *key, ErrorData **error);

/* Likewise for the rows that "found" selects.  Reads only those, and waits for no lock. */
extern bool cvg_orphans_remain(const CvgOrphanKey *key, const char *found, ErrorData **error);

/* Do the deleted parents of a key leave tombstones, whose children an index can find? */
extern bool cvg_can_probe(const CvgOrphanKey *key);

/* Receives some shelved rows (CvgShelved *), and returns whether it wants more. */
typedef bool (*CvgShelvedBatchFn) (List *rows, void *arg);

/* Pass on a table's rows on a shelf, except those that "settled", which may be empty, covers. */
extern void cvg_shelf_in_batches(CvgShelf shelf, Oid relid, CvgSlice settled, CvgShelvedBatchFn fn,
								 void *arg);

/* Find the orphans of the deleted parents that "settled" does not cover. */
extern char *cvg_probe_orphans(const CvgOrphanKey *key, CvgSlice settled);

/* Record the deleted parents that rows refer to as losses, which outlast the tombstones. */
extern void cvg_keep_parents_of(const CvgOrphanKey *key);

/*
 * Lock a table and its partitions with AccessShareLock, without waiting, and return their number of
 * pages; -1 if a lock is not available or a table was dropped.  Once the count exceeds
 * CVG_SMALL_PAGES, further partitions are neither locked nor counted.
 */
extern int64 cvg_try_lock_count_pages(Oid relid);

#endif							/* CVG_LOSS_ORPHAN_KEYS_H */
