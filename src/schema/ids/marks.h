/*-------------------------------------------------------------------------
 *
 * marks.h
 *	  How far the sequences of the group have got: converge.sequence_marks.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_MARKS_H
#define CVG_IDS_MARKS_H

#include "node/shmem.h"
#include "schema/ids/sequence.h"

/* The kinds of marks, and what their values say. */
#define CVG_MARK_RESERVED	"reserved"	/* a life has drawn these values at most */
#define CVG_MARK_DRAWN		"drawn"		/* the same for 0.5.0, but some after "last" too */
#define CVG_MARK_DAY		"day"		/* first: the ids of that day; last: the latest value */
#define CVG_MARK_FLOOR		"floor"		/* go on from "last"; from "first" on nothing is in use */
#define CVG_MARK_BLOCKS		"blocks"
#define CVG_MARK_JOINED		"joined"
#define CVG_MARK_RANGE		"range"		/* of id shares, as set on that node; see range.c */

/* A row.  Its values have the sign that the sequence gives them. */
typedef struct CvgIdMark
{
	const char *sequence;
	const char *replica_id;
	CvgStamp	stamp;
	const char *kind;
	int			share;
	int64		first;
	int64		last;
} CvgIdMark;

static inline bool
cvg_mark_is(const CvgIdMark *mark, const char *kind)
{
	return strcmp(mark->kind, kind) == 0;
}

static inline bool
cvg_mark_is_run(const CvgIdMark *mark)
{
	return cvg_mark_is(mark, CVG_MARK_RESERVED) || cvg_mark_is(mark, CVG_MARK_DRAWN);
}

/* The values of a mark, counting up. */
static inline CvgIdRun
cvg_mark_values(const CvgSequence *seq, const CvgIdMark *mark)
{
	return (CvgIdRun) {cvg_upward(seq->descends, mark->first),
					   cvg_upward(seq->descends, mark->last)};
}

/* ---- These take effect when the transaction commits. ---- */

/* This node has drawn values that no mark is known to cover. */
extern void cvg_mark_drawn(const CvgSequence *seq, CvgIdRun run);

/* Likewise for values that were drawn unobserved from "first" on, if they go beyond "covered". */
extern void cvg_mark_position(CvgSequence *seq, int64 first, int64 covered);

/* All nodes are to go on from this bound.  The values from "first" on are skipped on purpose. */
extern void cvg_mark_floor(const CvgSequence *seq, int64 first, int64 bound);

/* The sequence has gone back, and the floors ahead of it no longer hold. */
extern void cvg_mark_going_back(const CvgSequence *seq);

/* The sequence starts again, here or on all nodes. */
extern void cvg_mark_restart(const CvgSequence *seq, bool everywhere);

/* The sequence may be about to lose its name.  Runs no statement. */
extern void cvg_mark_name(Oid relid);

/* Its increment equals the number of shares, but is the size of its blocks. */
extern void cvg_mark_blocks(Oid relid);

/* This node has joined.  Whoever gets its share later must leap, even if no other mark arrives. */
extern void cvg_mark_joined(void);

/* This node has got a new range of id shares, and perhaps a new share. */
extern void cvg_mark_range(void);

/* ---- Reading ---- */

/* The mark in a row of the table; NULL if a column is null. */
extern CvgIdMark *cvg_mark_read(TupleTableSlot *row);

/* Is this a mark of the kind "range" that this node has written, in any of its lives? */
extern bool cvg_mark_is_own_range(const CvgIdMark *mark);

/* All such marks (CvgIdMark *). */
extern List *cvg_marks_of_own_range(void);

extern bool cvg_marks_say_blocks(Oid relid);

/* Has this node's share had an earlier life? */
extern bool cvg_marks_know_share(void);

/* The bound after all floors, and with "drawn" after all that any node has drawn. */
extern int64 cvg_marks_bound(const CvgSequence *seq, bool drawn);

/* All marks of a sequence (CvgIdMark *). */
extern List *cvg_marks_of(Oid relid);

/*
 * The mark in a row of the table, and the shared sequence that it is about; NULL if there is none.
 */
extern CvgIdMark *cvg_mark_in_row(TupleTableSlot *row, CvgSequence **seq);

/* The last value that may have been drawn in a run. */
extern int64 cvg_mark_reach(const CvgSequence *seq, const CvgIdMark *mark);

/* The most ids that these marks have counted for one life on one recent day. */
extern int64 cvg_marks_busiest(const CvgSequence *seq, List *marks);

/* Has this transaction restarted the sequence, so that its marks are about to go? */
extern bool cvg_marks_are_obsolete(Oid relid);

extern bool cvg_is_marks_table(Oid relid);

#endif							/* CVG_IDS_MARKS_H */
