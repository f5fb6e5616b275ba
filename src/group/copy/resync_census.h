/*-------------------------------------------------------------------------
 *
 * resync_census.h
 *	  Finding rows that the other nodes have deleted and forgotten, during a resync.
 *
 * core/copy/census.h decides; here are the scans and the messages.
 *
 * Absence proves nothing if the peer cannot have the row, so only tables with the same key on both
 * sides are counted, and only partitions that the peer has too.
 *
 * Request:	 slice replica id | (table | u64 sum of each bucket)*
 * 'K':		 u8 0 | table | slice with a byte for each bucket: does it differ? | slice partition*
 *			 u8 1 | u64 hash*
 * table:	 slice schema | slice name | u64 form of the key | u64 latest birth | varint buckets
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_CENSUS_H
#define CVG_COPY_RESYNC_CENSUS_H

#include "node/compat.h"

#include "node/shmem.h"
#include "storage/rows/rowscan.h"

typedef struct CvgCensus CvgCensus;

/* Handle a message of a census, and take ownership of its buffer. */
typedef void (*CvgCensusFn) (CvgBuf *message, void *arg);

/* ---- the restored node; all in a transaction, with results in the current context ---- */

/* Count the rows here, and return the request. */
extern CvgSlice cvg_census_request(CvgDb *db);

/* Return an empty census for the restored node that has this replica id. */
extern CvgCensus *cvg_census_new(CvgSlice replica_id);

/* Add a 'K' message of the peer to the census.  Raises an error if it is malformed. */
extern void cvg_census_take(CvgCensus *census, CvgSlice message, const char *peer);

/* Restrict the census to converge.commands and converge.notes. */
extern void cvg_census_limit_to_commands(CvgCensus *census);

/*
 * Pass messages of changes (type 'R') to fn that delete the rows which the peer does not have.
 * Their tombstones are covered by "stable", the peer's stable clock, so they count as absent from
 * the start.
 */
extern void cvg_census_remove(CvgCensus *census, CvgSlice stable, CvgCensusFn fn, void *arg);

/* ---- the peer ---- */

/* Decode a request, lock its tables, and return the census, whose messages go to fn. */
extern CvgCensus *cvg_census_begin(CvgSlice request, CvgCensusFn fn, void *arg);

/*
 * Count a row in the first scan of the snapshot, or list its hash in the second.  Call for each
 * row.
 */
extern void cvg_census_count(CvgCensus *census, CvgRowScan *scan, const CvgScannedRow *row);

/*
 * End a scan, and return the OIDs of the tables that need a second scan.  Returns NIL after the
 * second.
 */
extern List *cvg_census_end_scan(CvgCensus *census);

#endif							/* CVG_COPY_RESYNC_CENSUS_H */
