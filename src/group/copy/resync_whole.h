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

/* What a spool says of them.  All functions need a transaction, and use the current context. */
typedef struct CvgWhole
{
	int64		asked_at;		/* the number of the last message before the request; 0: none */
	CvgSlice	stable;			/* ours at that time */
	CvgSlice	known;			/* for these tables, in place of CvgResyncRow.known */
	List	   *relations;		/* private */
	List	   *wanted;			/* OIDs of relations that a merge needs, and the spool lacks */
} CvgWhole;

extern CvgWhole cvg_whole_read(const char *peer);

/* ---- receiving ---- */

/* Name the tables in a request. */
extern void cvg_whole_put_request(const CvgWhole *whole, CvgResyncRequest *req);

/* Store that their rows have arrived up to a position, as cvg_resync_resume() says. */
extern void cvg_whole_checkpoint(const CvgWhole *whole, CvgResyncRow *row, CvgSlice horizon,
								 CvgStamp position);

/* ---- merging ---- */

/* Forget the copies if this node has forgotten tombstones since it asked for them. */
extern void cvg_whole_check_stable(CvgWhole *whole, CvgSlice stable);

/*
 * Remove the rows of a locked table that "seen" covers, for the copy to take their place.
 * "command" is the number of the message that makes this necessary.  If the spool has no copy that
 * is later, whole->wanted grows, in mcxt, and the transaction must not commit.  Returns false if
 * the rows have to stay.
 */
extern bool cvg_whole_replace(CvgWhole *whole, Oid relid, CvgSlice seen, int64 command,
							  MemoryContext mcxt);

/* After the last command: find out which names to ask for. */
extern void cvg_whole_name_wanted(CvgWhole *whole);

/* In the next transaction: have the transfer go on with these tables. */
extern void cvg_whole_ask(CvgWhole *whole, CvgResyncRow *row, CvgSlice stable);

/*
 * Take the row at hand out of a locked relation, with its state.  No trigger fires, nothing is
 * logged.
 */
extern void cvg_remove_row(Relation relation, CvgRel *rel, TupleTableSlot *slot);

#endif							/* CVG_COPY_RESYNC_WHOLE_H */
