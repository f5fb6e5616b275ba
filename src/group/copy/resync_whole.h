/*-------------------------------------------------------------------------
 *
 * resync_whole.h
 *	  Tables that a resync has to copy whole.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_WHOLE_H
#define CVG_COPY_RESYNC_WHOLE_H

#include "node/compat.h"

#include "core/copy/resync.h"
#include "node/catalog/resyncs.h"
#include "storage/table/relinfo.h"
#include "storage/tombstone/tombstone.h"

/*
 * The tables that a resync copies whole, as its spool lists them.  All functions here need a
 * transaction, and allocate in the current memory context.
 */
typedef struct CvgWholeTables
{
	int64		asked_at;		/* the number of the last message before the request; 0: none */
	CvgSlice	stable;			/* our stable clock at that time */
	CvgSlice	known;			/* for these tables, in place of CvgResyncRow.known */
	List	   *relations;		/* private */
	List	   *wanted;			/* OIDs of relations that a merge needs, and the spool lacks */
} CvgWholeTables;

/* Read the list from a peer's spool.  The result is empty if no table was asked for. */
extern CvgWholeTables cvg_whole_read(const char *peer);

/* ---- receiving ---- */

/* Add the names of the tables, and their clock, to a request for missing rows. */
extern void cvg_whole_put_request(const CvgWholeTables *whole, CvgResyncRequest *req);

/* Store that the tables' rows have arrived up to a position, as cvg_resync_resume() defines it. */
extern void cvg_whole_checkpoint(const CvgWholeTables *whole, CvgResyncRow *row, CvgSlice horizon,
								 CvgStamp position);

/* ---- merging ---- */

/* Treat the copies as not requested if our stable clock has changed since we asked for them. */
extern void cvg_whole_check_stable(CvgWholeTables *whole, CvgSlice stable);

/*
 * Remove the rows of a locked table that "seen" covers, for the copy to take their place.
 * "command" is the number of the message that makes this necessary.  If the spool has no copy that
 * is later, whole->wanted grows, in mcxt, and the transaction must not commit.  Returns false if
 * the rows have to stay.
 */
extern bool cvg_whole_replace(CvgWholeTables *whole, Oid relid, CvgSlice seen, int64 command,
							  MemoryContext mcxt);

/* After the last command, add whole->wanted to the list, and look up the names to ask for. */
extern void cvg_whole_name_wanted(CvgWholeTables *whole);

/* After the rollback, store the list in the spool, so that the next request asks for its tables. */
extern void cvg_whole_ask(CvgWholeTables *whole, CvgResyncRow *row, CvgSlice stable);

/* Has the peer promised to send the whole table to which a listed relation belongs? */
extern bool cvg_whole_is_promised(const CvgWholeTables *whole, Oid relid);

/* ---- removing rows: no trigger fires, and nothing is written to the change log ---- */

/* Must the row, tombstone or quarantined row with this state be removed? */
typedef bool (*CvgRemovesFn) (CvgSlice state, void *arg);

/*
 * Remove the live and the quarantined rows of a table that fn chooses.  "tree" has the OIDs of the
 * table and then of its partitions, which are locked against writers.  A row without a state was
 * never sent, and stays.
 */
extern void cvg_remove_rows(List *tree, CvgRemovesFn fn, void *arg);

#endif							/* CVG_COPY_RESYNC_WHOLE_H */
