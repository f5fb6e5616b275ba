/*-------------------------------------------------------------------------
 *
 * mark_table.h
 *	  Reading and writing the rows of converge.sequence_marks.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_MARK_TABLE_H
#define CVG_IDS_MARK_TABLE_H

#include "node/compat.h"

#include "executor/tuptable.h"
#include "schema/ids/sequence.h"

/* The kinds of marks, and what their values "first" and "last" mean.  See also marks.c. */
#define CVG_MARK_RESERVED	"reserved"	/* the values that were generated, at most */
#define CVG_MARK_DRAWN		"drawn"	/* the form of 0.5.0: also covers some values after "last" */
#define CVG_MARK_DAY		"day"	/* first: how many ids on that day; last: the latest value */
#define CVG_MARK_FLOOR		"floor"	/* continue at "last"; from "first" on, nothing is in use */
#define CVG_MARK_BLOCKS		"blocks"	/* no values; see cvg_mark_blocks() */
#define CVG_MARK_JOINED		"joined"	/* no values, and no sequence; see cvg_mark_joined() */
#define CVG_MARK_RANGE		"range"	/* the group's range of offsets, and no sequence; see range.c */

/* A row of the table.  Its values have the sign that the sequence gives them. */
typedef struct CvgIdMark
{
	const char *sequence;		/* from cvg_mark_sequence_name(); "" if about no sequence */
	const char *replica_id;		/* of the node that has written the mark */
	CvgStamp	stamp;			/* when it did so */
	const char *kind;			/* one of the above */
	int			share;			/* that node's sequence offset */
	int64		first;
	int64		last;
} CvgIdMark;

/* Is the mark of this kind? */
static inline bool
cvg_mark_is(const CvgIdMark *mark, const char *kind)
{
	return strcmp(mark->kind, kind) == 0;
}

/* Does the mark stand for a "run": consecutive values that one node has generated or reserved? */
static inline bool
cvg_mark_is_run(const CvgIdMark *mark)
{
	return cvg_mark_is(mark, CVG_MARK_RESERVED) || cvg_mark_is(mark, CVG_MARK_DRAWN);
}

/* Return the values of a mark, negated for a descending sequence so that they count up. */
static inline CvgIdRun
cvg_mark_values(const CvgSequence *seq, const CvgIdMark *mark)
{
	return (CvgIdRun) {cvg_upward(seq->descends, mark->first),
					   cvg_upward(seq->descends, mark->last)};
}

/* The rows to insert and to delete: two lists of CvgIdMark. */
typedef struct CvgMarkChanges
{
	List	   *added;
	List	   *removed;
} CvgMarkChanges;

/*
 * Return the name by which marks refer to a sequence, or NULL if it is gone.  Both parts are always
 * quoted, since which words need quotes depends on the server's version.
 */
extern char *cvg_mark_sequence_name(Oid relid);

/* Return the latest marks (CvgIdMark *) under a sequence's name; NIL if the name is NULL. */
extern List *cvg_marks_named(const char *name);

/* Is this relation converge.sequence_marks? */
extern bool cvg_is_marks_table(Oid relid);

/* Return the mark in a row of the table, or NULL if one of its columns is null. */
extern CvgIdMark *cvg_mark_read(TupleTableSlot *row);

/* Is this a mark of the kind "range" that this node has written, under any of its replica ids? */
extern bool cvg_mark_is_own_range(const CvgIdMark *mark);

/* Return all marks (CvgIdMark *) for which cvg_mark_is_own_range() holds. */
extern List *cvg_marks_of_own_range(void);

/*
 * Return the mark in a row of the table, and set *seq to the shared sequence that it is about.
 * Returns NULL if there is no such sequence here.
 */
extern CvgIdMark *cvg_mark_in_row(TupleTableSlot *row, CvgSequence **seq);

/* Has any mark been written with this node's sequence offset? */
extern bool cvg_marks_know_share(void);

/*
 * Delete and insert marks, as replicated changes.  arg is a CvgMarkChanges.  Call this through
 * cvg_run_trusted().
 */
extern void cvg_mark_changes_write(void *arg);

/* Insert those marks of a JSON array of rows that are missing, as replicated changes. */
extern void cvg_marks_add_json(const char *rows);

#endif							/* CVG_IDS_MARK_TABLE_H */
