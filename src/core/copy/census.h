/*-------------------------------------------------------------------------
 *
 * census.h
 *	  Finding rows that the other nodes have deleted and forgotten, during a resync.
 *
 * A node keeps the tombstone of a deleted row until its *stable clock* covers it, which means that
 * every member has applied the delete.  Then the delete is *forgotten*.  A node that is later
 * restored from an older backup has the row again, and no tombstone exists to delete it.
 *
 * So such a node takes a *census* as part of its *resync*, in which it catches up by merging a
 * peer's rows.  It adds up the rows of each table in buckets, by a hash of the key and the *birth*
 * (the replica id and timestamp of the row's insert), and sends the sums with its request.  The
 * peer does the same with its snapshot, and lists the hashes that it has in the buckets that
 * differ.  A row that is not listed, and that the peer's stable clock covers, has been deleted
 * there.  Rows that were born after all of ours, or here since the restore, are not counted.
 *
 * The answer says nothing about a row that another link has brought since we counted.  If that may
 * be a forgotten row, the census is taken again.
 *
 * group/copy/resync_census.h has the scans and the messages.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_CENSUS_H
#define CVG_CORE_COPY_CENSUS_H

#include "core/log/progress.h"

/* Which writes this node has at some moment.  For a census, read it before counting the rows. */
typedef struct CvgCensusBase
{
	CvgSlice	known;			/* it has every write up to these timestamps */
	CvgSlice	progress;		/* it has applied the transactions up to these seqs */
} CvgCensusBase;

/*
 * Is a census needed, because the peer may have forgotten deletes that we lack?  "progress" and
 * "stable" are the peer's.  "since" is when our replica id replaced an earlier one, or 0 if it is
 * the node's first.
 */
extern bool cvg_census_needed(const CvgCensusBase *base, CvgStamp since, CvgSlice progress,
							  CvgSlice stable);

/*
 * Must the census be repeated, because rows that the peer has forgotten may have arrived here since
 * we counted?  "here" is our present progress; "progress" and "stable" are the peer's.
 */
extern bool cvg_census_outdated(const CvgCensusBase *base, CvgSlice here, CvgSlice progress,
								CvgSlice stable);

/* The census of one table. */
typedef struct CvgTally
{
	CvgSlice	schema;			/* the table's schema and name on the restored node */
	CvgSlice	name;
	CvgStamp	born_until;		/* the latest birth that this node has counted */
	int			nbuckets;
	uint64	   *sums;			/* by bucket; the peer subtracts its own, so 0 means equal */
	CvgSlice	differs;		/* from the answer: a byte per bucket, not 0 if it differs */
} CvgTally;

/*
 * Does the live row with this state take part in the census?  "restored" is the replica id of the
 * restored node.
 */
extern bool cvg_tally_counts(CvgSlice state, CvgSlice restored, CvgStamp born_until);

/* Return the hash of a row, from its table, key and birth.  "scratch" is overwritten. */
extern uint64 cvg_tally_hash(const CvgTally *tally, CvgSlice key, CvgSlice state, CvgBuf *scratch);

/* On the restored node: add a row's hash to its bucket, and advance born_until to its birth. */
extern void cvg_tally_add(CvgTally *tally, uint64 hash, CvgSlice state);

/* On the peer: subtract the hash of one of its own rows from its bucket. */
extern void cvg_tally_subtract(CvgTally *tally, uint64 hash);

/* On the peer, after subtracting all rows: must this hash be listed, because its bucket differs? */
extern bool cvg_tally_lists(const CvgTally *tally, uint64 hash);

/* The hashes that the peer has listed, of all tables. */
typedef struct CvgListedHashes
{
	uint64	   *hashes;
	size_t		n;
} CvgListedHashes;

/* Sort the listed hashes, for cvg_tally_removes(). */
extern void cvg_listed_sort(CvgListedHashes *listed);

/*
 * On the restored node: has the peer deleted the counted row with this hash and state?  "listed"
 * must be sorted, and "stable" is the stable clock of the peer's snapshot.
 */
extern bool cvg_tally_removes(const CvgTally *tally, const CvgListedHashes *listed, uint64 hash,
							  CvgSlice state, CvgSlice stable);

/*
 * Append the state that a row gets when we delete it because of the census.  "state" is its present
 * state, and "stable" the peer's stable clock.
 */
extern CvgStatus cvg_census_tombstone(CvgSlice state, CvgSlice stable, CvgBuf *out);

#endif							/* CVG_CORE_COPY_CENSUS_H */
