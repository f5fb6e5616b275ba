/*-------------------------------------------------------------------------
 *
 * comparisons.h
 *	  The tables behind the automatic comparison of replicated tables with peers.
 *
 * At intervals, group/worker/compare_worker.c compares each replicated table with the copy of a
 * peer, a node that we connect to.  It may repair a row that differs, if the row's vector clocks on
 * the two nodes decide which version is right.  converge_internal.compare_rows() does the
 * comparing, and this file keeps the books:
 *
 * - converge.comparisons: for each table, when it was last compared, and the outcome.
 * - converge.found_differences: the rows that differed, called findings.
 * - converge.local_writes: tables with writes that were not replicated, and so call for a
 *   comparison.
 *
 * Call these functions as the superuser, with SPI connected.  Those from
 * cvg_comparison_settle() on need only a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_COMPARISONS_H
#define CVG_CATALOG_COMPARISONS_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Return the OIDs of the tables that this node compares.  A branch leaves out our own, those that
 * it does not read, and those that it has to copy again.
 */
extern List *cvg_compared_tables(void);

/* Return false if this node is a branch whose state is not "active". */
extern bool cvg_may_compare(void);

/*
 * Return this node's progress, for api/compare/branch_compare.h.  The result is empty in a group
 * without terms, and if the progress includes changes that were set aside.
 */
extern CvgSlice cvg_progress_to_compare(CvgDb *db);

/* Delete the findings from before a time. */
extern void cvg_comparisons_forget(TimestampTz before);

/*
 * Bring converge.comparisons in line with cvg_compared_tables(), and return whether any
 * table is due: last compared more than interval_s seconds ago, and not just after a failure.
 */
extern bool cvg_comparison_is_due(int interval_s);

/*
 * Return the earliest of the times at which the listed tables were last compared.  That is now if
 * no table is listed, and 0 if converge.comparisons does not exist.
 */
extern TimestampTz cvg_oldest_comparison(void);

/* A table that is due for a comparison.  The strings live until SPI_finish(). */
typedef struct CvgDueTable
{
	Oid			relid;
	const char *table;			/* its name, for messages */
	const char *peer;			/* a peer that it last differed from, or NULL */
} CvgDueTable;

/* Has any comparison left findings? */
extern bool cvg_has_findings(void);

/*
 * Are there findings to look at again?  A peer repairs its own damage without telling us, so that
 * is done many times in an interval.
 */
extern bool cvg_has_old_findings(int interval_s);

/* Choose such findings, of due->relid and due->peer, and count them as new.  False if none. */
extern bool cvg_take_old_findings(int interval_s, CvgDueTable *due);

/* Compare only the rows of a table's findings with a peer, and forget those that are equal now. */
extern void cvg_recheck_findings(Oid relid, const char *peer);

/* Find the due table that has waited longest.  Returns false if no table is due. */
extern bool cvg_comparison_next(int interval_s, CvgDueTable *due);

/* The outcome of comparing a table. */
typedef struct CvgComparisonCounts
{
	int64		rows;			/* rows that differ */
	int64		known;			/* how many of them can be repaired automatically */
} CvgComparisonCounts;

/*
 * Compare a table with a peer's copy, and record the findings and the outcome.  Repairs nothing.
 * "repair" says that the caller will: the table then stays due if there were more repairable
 * findings than could be recorded.
 */
extern CvgComparisonCounts cvg_comparison_make(Oid relid, const char *peer, bool repair);

/* Record that comparing a table with a peer has failed.  The table is due again after a while. */
extern void cvg_comparison_failed(Oid relid, const char *peer, const ErrorData *error);

/*
 * Try to repair up to max of a table's findings that have not been tried yet.  Those that cannot be
 * repaired stay on record.  Returns false if there was none to try.
 */
extern bool cvg_comparison_repair(Oid relid, const char *peer, int max);

/* Has a comparison with a peer found that rows which are not too old are missing here? */
extern bool cvg_comparison_lacks_rows(Oid relid, const char *peer);

/*
 * Put the findings that remain to a vote of the nodes (api/compare/votes.c), and return the number
 * of rows that were replaced.  "undecided" is their number, including those that were not recorded.
 */
extern int64 cvg_comparison_vote(Oid relid, const char *peer, int64 undecided);

/* Make a table due for a comparison. */
extern void cvg_comparison_make_due(Oid relid);

/*
 * Compare one row, whose encoded key is given in hexadecimal, and repair it if "repair" is true.  A
 * difference that remains is recorded as a finding.
 */
extern void cvg_comparison_of_row(Oid relid, const char *peer, const char *key, bool repair);

/* Record that only the rows with these keys, a list of CvgSlice, differ after a repair. */
extern void cvg_comparison_settle(Oid relid, const char *peer, List *keys);

/* Remove the findings of rows that a vote has replaced; "keys" is a list of CvgSlice. */
extern void cvg_comparison_replaced(Oid relid, List *keys);

/* Was a node a member already when the table began to differ?  True if it does not differ. */
extern bool cvg_comparison_has_voter(Oid relid, const char *replica_id);

/*
 * Record a write to a replicated table that will not be sent to other nodes, because of
 * session_replication_role (as_replica) or of disabled triggers.  The record lasts until the table
 * is found equal to a peer's, or repaired.
 */
extern void cvg_local_write_record(Oid relid, bool as_replica);

#endif							/* CVG_CATALOG_COMPARISONS_H */
