/*-------------------------------------------------------------------------
 *
 * bulk_copy.h
 *	  Copying a database table by table, from as many snapshots as it takes.
 *
 * A join is a resync from an empty clock (resync.h).  That would sort the whole database, so most
 * rows are sent ahead, in the order of their pages, and the resync leaves out those.
 *
 * The *basis* describes the first snapshot.  A row version is *settled* if its transaction is older
 * than all that were running then.  Only settled versions are sent ahead, by whichever snapshot.
 * They never move within their file, so a *position* in it says how far a table has come.  And they
 * are all rows of the first snapshot, so together they violate no constraint of that time.
 *
 * For example, the line breaks after page 10 of 20.  Meanwhile one row is updated and moves from
 * page 5 to 15, another from 15 to 5, and a third is deleted from page 7.  The next request gets
 * pages 11 to 20 without the first row, which is thus not there twice.  The resync then brings the
 * new versions of both, and the tombstone of the third.
 *
 * What the node reports of others stands still until the resync has ended.  So it needs no log,
 * and the peer keeps its tombstones.  If it has forgotten one all the same, the copy starts over.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_BULK_COPY_H
#define CVG_CORE_COPY_BULK_COPY_H

#include "core/log/wire.h"

typedef struct CvgCopyBasis
{
	uint64		xid;			/* the oldest transaction that was running, with its epoch */
	CvgSlice	known;			/* the snapshot has every write up to these stamps, */
	CvgSlice	progress;		/* and the entries up to these seqs */
} CvgCopyBasis;

typedef struct CvgCopyPosition
{
	uint64		id;				/* of the table or partition at the peer */
	uint64		file;			/* that it had there */
	int64		row;			/* the settled rows before this place in it have arrived */
} CvgCopyPosition;

/* ---- the node that sends ---- */

/* Is a row version settled?  next_xid is read after the snapshot that shows it. */
extern bool cvg_copy_is_settled(const CvgCopyBasis *basis, uint32 xmin, uint64 next_xid);

/* The place at which a table goes on, now that it is in this file. */
extern int64 cvg_copy_resumes_at(const CvgCopyPosition *position, uint64 file);

/*
 * May the resync leave out a live row of a table that was sent ahead completely?  "progress" is
 * that of the resync's snapshot.
 */
extern bool cvg_copy_is_held(const CvgCopyBasis *basis, bool settled, CvgSlice state,
							 CvgSlice progress);

/* ---- the node that joins ---- */

/*
 * May rows go straight into empty tables?  A resync skips what our stable clock covers, and runs
 * only the commands that we have not seen, so we must have nothing of the group yet.
 */
extern bool cvg_copy_is_first(const CvgCopyBasis *basis, CvgSlice self, CvgSlice progress,
							  CvgSlice stable);

/* Can the resync with this snapshot not mend what was sent ahead? */
extern bool cvg_copy_is_outdated(const CvgCopyBasis *basis, CvgSlice self,
								 const CvgJoinStart *start);

/* ---- messages ---- */

/*
 * Each request begins with u8 version, and any message may be a frame (core/base/compress.h).
 *
 * converge.copy_start().  Request: varint last_seq | u8 compress.  The answer is that of
 * converge.snapshot() (wire.h), with these after 'S':
 *	 'L' leaf	 CvgCopyLeaf, for each table or partition that may have rows
 *	 'B' basis	 u8 1 | CvgCopyBasis.  Only rows of schema converge follow.  For a small database
 *				 0.5.0 sends 0, and all that snapshot() does
 *
 * converge.copy_tables().  Request: u8 compress | CvgCopyBasis | CvgCopyPosition*.  The answer has
 * 'D', 'R' and 'Z' as above, and:
 *	 'H' head	 CvgCopyPosition | u64 descriptor: rows from that place on follow
 *	 'M' mark	 CvgCopyMark
 *
 * converge.copy_rest().  Request: slice with that of converge.missing_rows() | CvgCopyBasis |
 * varint id of each table that is complete.  The answer is that of converge.missing_rows().  The id
 * CVG_COPY_LOG_ID asks for the entries that not all members have.  If they come, they precede 'Z':
 *	 'F' floor	 clock: all entries after these seqs follow, in 'D', 'E' and 'P' as for pull()
 */
#define CVG_COPY_VERSION	1

/* No table has this id, so 0.5.0 ignores it. */
#define CVG_COPY_LOG_ID		0

#define CVG_MESSAGE_LEAF		'L'
#define CVG_MESSAGE_BASIS		'B'
#define CVG_MESSAGE_TABLE_HEAD	'H'
#define CVG_MESSAGE_MARK		'M'
#define CVG_MESSAGE_FLOOR		'F'

typedef struct CvgCopyLeaf
{
	uint64		id;
	CvgSlice	schema;
	CvgSlice	name;
	uint64		descriptor;		/* of its table */
	CvgSlice	first_state;	/* of its rows that have none of their own; may be empty */
	int64		bytes;			/* on disk, without indexes */
} CvgCopyLeaf;

typedef enum CvgCopyOutcome
{
	CVG_COPY_GOES_ON,
	CVG_COPY_COMPLETE,
	CVG_COPY_REFUSED			/* it is gone, or has no pages to go by; there was no 'H' */
} CvgCopyOutcome;

#define CVG_COPY_WHOLE		1000000

typedef struct CvgCopyMark
{
	CvgCopyPosition position;
	CvgCopyOutcome outcome;
	int			share;			/* of the table that has been read, up to CVG_COPY_WHOLE */
} CvgCopyMark;

/* The readers leave their errors in r, and borrow from its bytes. */
extern void cvg_put_basis(CvgBuf *out, const CvgCopyBasis *basis);
extern CvgCopyBasis cvg_get_basis(CvgReader *r);
extern void cvg_put_position(CvgBuf *out, const CvgCopyPosition *position);
extern CvgCopyPosition cvg_get_position(CvgReader *r);
extern void cvg_put_leaf(CvgBuf *out, const CvgCopyLeaf *leaf);
extern CvgCopyLeaf cvg_get_leaf(CvgReader *r);
extern void cvg_put_mark(CvgBuf *out, const CvgCopyMark *mark);
extern CvgCopyMark cvg_get_mark(CvgReader *r);

#endif							/* CVG_CORE_COPY_BULK_COPY_H */
