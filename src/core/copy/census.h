/*-------------------------------------------------------------------------
 *
 * census.h
 *	  Finding rows that the other nodes have deleted and forgotten, during a resync.
 *
 * A tombstone is kept until every member has applied its delete.  A node that is then restored from
 * an older backup has the row again, and no tombstone tells it better.  So such a node counts the
 * rows of each table into buckets, by a hash of key and birth, and sends the sums with its request.
 * The peer does the same with its snapshot, and lists the hashes that it has in the buckets that
 * differ.  A row that is not listed, and that the peer's stable clock covers, has been deleted
 * there.  Rows that were born after all of ours, or here since the restore, are not counted.
 *
 * The answer says nothing of a row that another link has brought since we counted.  If that may be
 * a forgotten one, the census is taken again.
 *
 * group/copy/resync_census.h has the scans and the messages.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_CENSUS_H
#define CVG_CORE_COPY_CENSUS_H

#include "core/log/progress.h"

/* What a node has at some moment.  If rows are counted, it is read before that. */
typedef struct CvgCensusBase
{
	CvgSlice	known;			/* every write up to these stamps */
	CvgSlice	progress;
} CvgCensusBase;

/*
 * May a peer with this progress and stable clock have forgotten deletes that we lack?
 * since: when our replica id took the place of another one, 0 if it is the first.
 */
extern bool cvg_census_needed(const CvgCensusBase *base, CvgStamp since, CvgSlice progress,
							  CvgSlice stable);

/* May rows that the peer has forgotten have arrived here since we counted?  here: our progress. */
extern bool cvg_census_outdated(const CvgCensusBase *base, CvgSlice here, CvgSlice progress,
								CvgSlice stable);

/* The census of one table. */
typedef struct CvgTally
{
	CvgSlice	schema;			/* as the restored node calls it */
	CvgSlice	name;
	CvgStamp	born_until;		/* the latest birth that this node has counted */
	int			nbuckets;
	uint64	   *sums;			/* at the peer: less its own, so 0 where they agree */
	CvgSlice	differs;		/* from the answer: a byte for each bucket */
} CvgTally;

/* Does a living row count?  restored: the replica id of that node. */
extern bool cvg_tally_counts(CvgSlice state, CvgSlice restored, CvgStamp born_until);
extern uint64 cvg_tally_hash(const CvgTally *tally, CvgSlice key, CvgSlice state, CvgBuf *scratch);

/* The restored node adds its rows.  The peer subtracts all of its own, and then lists some. */
extern void cvg_tally_add(CvgTally *tally, uint64 hash, CvgSlice state);
extern void cvg_tally_subtract(CvgTally *tally, uint64 hash);
extern bool cvg_tally_lists(const CvgTally *tally, uint64 hash);

/* The hashes that the peer has listed, of all tables. */
typedef struct CvgListed
{
	uint64	   *hashes;
	size_t		n;
} CvgListed;

extern void cvg_listed_sort(CvgListed *listed);

/* Has the peer deleted a row that counts?  The list is sorted, and "stable" is of its snapshot. */
extern bool cvg_tally_removes(const CvgTally *tally, const CvgListed *listed, uint64 hash,
							  CvgSlice state, CvgSlice stable);

/* Append the state of a delete that removes such a row. */
extern CvgStatus cvg_census_tombstone(CvgSlice state, CvgSlice stable, CvgBuf *out);

#endif							/* CVG_CORE_COPY_CENSUS_H */
