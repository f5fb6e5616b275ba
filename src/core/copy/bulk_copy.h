/*-------------------------------------------------------------------------
 *
 * bulk_copy.h
 *	  Copying a database table by table for a join, from as many snapshots as it takes.
 *
 * This file has the rules and messages; the files of group/copy do the work on both nodes.
 *
 * A join, by which a new node gets the rows of a group, is a resync from an empty clock.  That
 * would sort the whole database, so most rows are *sent ahead*, in the order of their pages, and
 * the resync leaves those out.
 *
 * The *basis* describes the first snapshot.  A row version is *settled* if its transaction is older
 * than all that were running then.  Only settled versions are sent ahead, by whichever snapshot.
 * They never move within their file, so a *position* in it says how far a table has come.  And they
 * are all rows of the first snapshot, so together they violate no constraint of that time.
 *
 * For example, the connection breaks after page 10 of 20.  Meanwhile one row is updated and moves
 * from page 5 to 15, another from 15 to 5, and a third is deleted from page 7.  The next request
 * gets pages 11 to 20 without the first row, which therefore does not arrive twice.  The resync
 * then brings the new versions of both, and the tombstone of the third.
 *
 * The joining node reports no progress in other nodes' transactions until the resync has ended.  So
 * it needs no log, and the peer keeps its tombstones.  If the peer has removed one all the same,
 * the copy starts over.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_BULK_COPY_H
#define CVG_CORE_COPY_BULK_COPY_H

#include "core/log/wire.h"

/* The description of the first snapshot of a copy. */
typedef struct CvgCopyBasis
{
	uint64		xid;			/* the oldest transaction that was running, with its epoch */
	CvgSlice	known;			/* the snapshot has every write up to these timestamps */
	CvgSlice	progress;		/* it has the transactions up to these seqs */
} CvgCopyBasis;

/* How far one table has been copied. */
typedef struct CvgCopyPosition
{
	uint64		id;				/* identifies the table or partition at the peer */
	uint64		file;			/* identifies its file there; a rewrite changes that */
	int64		row;			/* the settled rows before this position in the file have arrived */
} CvgCopyPosition;

/* ---- the node that sends ---- */

/*
 * Is the row version with this xmin settled?  Read next_xid after taking the snapshot that shows
 * it.
 */
extern bool cvg_copy_is_settled(const CvgCopyBasis *basis, uint32 xmin, uint64 next_xid);

/* Return the position at which to continue a table that is now in "file"; 0 if it was rewritten. */
extern int64 cvg_copy_resumes_at(const CvgCopyPosition *position, uint64 file);

/*
 * Does the joining node have this live row already, so that the resync may leave it out?  Its table
 * must have been sent ahead completely.  "state" is the row state, and "progress" is that of the
 * resync's snapshot.
 */
extern bool cvg_copy_was_sent_ahead(const CvgCopyBasis *basis, bool settled, CvgSlice state,
							 CvgSlice progress);

/* ---- the node that joins ---- */

/*
 * May rows be loaded straight into empty tables?  They may only if this node has nothing of the
 * group yet, since a resync skips what our stable clock covers, and runs only the commands that we
 * have not seen.  "self", "progress" and "stable" are our replica id and clocks.
 */
extern bool cvg_copy_is_first(const CvgCopyBasis *basis, CvgSlice self, CvgSlice progress,
							  CvgSlice stable);

/*
 * Must the copy start over, because a resync could not correct the rows that were sent ahead?
 * "start" has the progress and stable clock of the peer's snapshot for that resync.  "self" is our
 * replica id.
 */
extern bool cvg_copy_is_outdated(const CvgCopyBasis *basis, CvgSlice self,
								 const CvgJoinStart *start);

/* ---- messages ---- */

/*
 * Each request begins with u8 version, and any message may be a frame (core/base/compress.h).
 *
 * converge.copy_start().  Request: varint last_seq | u8 compress.  The answer is that of
 * converge.snapshot() (wire.h): 'S' for its clocks, 'D' for the definition of a table, 'R' for
 * rows, and 'Z' at the end.  These come after 'S':
 *	 'L' leaf	 CvgCopyLeaf, for each table or partition that may have rows
 *	 'B' basis	 u8 1 | CvgCopyBasis.  Only rows of schema converge follow.
 *
 * converge.copy_tables().  Request: u8 compress | CvgCopyBasis | CvgCopyPosition*.  The answer has
 * 'D', 'R' and 'Z' as above, and:
 *	 'H' head	 CvgCopyPosition | u64 descriptor: rows from that position on follow
 *	 'M' resume	 CvgResumePoint
 *
 * converge.copy_rest().  Request: slice with that of converge.missing_rows() | CvgCopyBasis |
 * varint id of each table that is complete.  The answer is that of converge.missing_rows().  The id
 * CVG_COPY_LOG_ID asks for the entries that not all members have.  If they come, they precede 'Z':
 *	 'F' floor	 clock: all entries after these seqs follow, in 'D', 'E' and 'P' as for follow()
 */
#define CVG_COPY_VERSION	1

/* No table has this id. */
#define CVG_COPY_LOG_ID		0

#define CVG_MESSAGE_LEAF		'L'
#define CVG_MESSAGE_BASIS		'B'
#define CVG_MESSAGE_TABLE_HEAD	'H'
#define CVG_MESSAGE_RESUME		'M'
#define CVG_MESSAGE_FLOOR		'F'

/* A table or partition that stores rows, as the peer announces it. */
typedef struct CvgCopyLeaf
{
	uint64		id;				/* as in CvgCopyPosition */
	CvgSlice	schema;
	CvgSlice	name;
	uint64		descriptor;		/* identifies the definition of its table */
	CvgSlice	first_state;	/* the state of its rows that have none of their own, or empty */
	int64		bytes;			/* on disk, without indexes */
} CvgCopyLeaf;

/* Whether more rows of a table will follow. */
typedef enum CvgCopyOutcome
{
	CVG_COPY_GOES_ON,
	CVG_COPY_COMPLETE,
	CVG_COPY_REFUSED			/* it is gone, or cannot be read by pages; there was no 'H' */
} CvgCopyOutcome;

#define CVG_COPY_WHOLE		1000000

/* The message that says how far a table has been sent. */
typedef struct CvgResumePoint
{
	CvgCopyPosition position;
	CvgCopyOutcome outcome;
	int			share;			/* the part that has been read, out of CVG_COPY_WHOLE */
} CvgResumePoint;

/* Append a basis to a message. */
extern void cvg_put_basis(CvgBuf *out, const CvgCopyBasis *basis);

/* Read a basis.  Errors go into the reader, and the clocks point into its bytes. */
extern CvgCopyBasis cvg_get_basis(CvgReader *r);

/* Append a position to a message. */
extern void cvg_put_position(CvgBuf *out, const CvgCopyPosition *position);

/* Read a position.  Errors go into the reader. */
extern CvgCopyPosition cvg_get_position(CvgReader *r);

/* Append the description of a table or partition to a message. */
extern void cvg_put_leaf(CvgBuf *out, const CvgCopyLeaf *leaf);

/* Read a CvgCopyLeaf.  Errors go into the reader, and the slices point into its bytes. */
extern CvgCopyLeaf cvg_get_leaf(CvgReader *r);

/* Append a resume point to a message. */
extern void cvg_put_resume_point(CvgBuf *out, const CvgResumePoint *point);

/* Read a resume point.  Errors go into the reader. */
extern CvgResumePoint cvg_get_resume_point(CvgReader *r);

#endif							/* CVG_CORE_COPY_BULK_COPY_H */
