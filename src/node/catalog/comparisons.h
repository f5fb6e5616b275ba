/*-------------------------------------------------------------------------
 *
 * comparisons.h
 *	  Automatic comparisons with peers (converge.comparisons) and their findings
 *	  (found_differences).
 *
 * group/worker/compare_worker.c drives them, and converge_internal.compare_rows() compares the
 * rows.  Call these functions as the superuser, with SPI connected.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_COMPARISONS_H
#define CVG_CATALOG_COMPARISONS_H

#include "node/compat.h"

/* Bring the list of tables up to date, and return whether any is due. */
extern bool cvg_comparison_is_due(int interval_s);
extern TimestampTz cvg_oldest_comparison(void);

/* The table that has waited longest; false if none is due.  Strings live until SPI_finish(). */
typedef struct CvgDueTable
{
	Oid			relid;
	const char *table;			/* its name, for messages */
	const char *peer;			/* the peer it last differed from, or NULL */
} CvgDueTable;
extern bool cvg_comparison_next(int interval_s, CvgDueTable *due);

/*
 * Compare a table, and record the differences and the outcome.  With repair, findings that did not
 * fit keep it due.
 */
typedef struct CvgCompared
{
	int64		rows;			/* that differ */
	int64		known;			/* how many of them can be repaired automatically */
} CvgCompared;
extern CvgCompared cvg_comparison_make(Oid relid, const char *peer, bool repair);

/* Record that this has failed. */
extern void cvg_comparison_failed(Oid relid, const char *peer, const char *message);

/* Repair up to max recorded rows; false if there were none. */
extern bool cvg_comparison_repair(Oid relid, const char *peer, int max);

/* Compare one row, whose key is given in hexadecimal. */
extern void cvg_comparison_of_row(Oid relid, const char *peer, const char *key, bool repair);

/* Keep only the n findings whose keys, given as the text of a bytea[], still differ. */
extern void cvg_comparison_settle(Oid relid, const char *peer, const char *keys, int64 n);

/* Is there a table converge.local_writes?  It comes with the SQL objects of 0.6.0. */
extern bool cvg_local_writes_exist(void);

/*
 * Record a write to a replicated table that is not captured, because of session_replication_role
 * or else of disabled triggers.  The record lasts until the table is compared or repaired.
 */
extern void cvg_local_write_record(Oid relid, bool as_replica);

#endif							/* CVG_CATALOG_COMPARISONS_H */
