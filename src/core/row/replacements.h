/*-------------------------------------------------------------------------
 *
 * replacements.h
 *	  Telling a row that a command has removed from the row that has got its key since.
 *
 * A command that removes rows in bulk, such as the DROP of a partition, leaves no tombstones.  A
 * write that has crossed it brings its row back, and that row must not be merged with a
 * *replacement* that a reload has put in its place.  But two concurrent inserts of a key must still
 * be merged.
 *
 * So each node that runs such a command notes when it did, and again under each new replica id.
 * The issuer adds a clock of what it had.  If that clock covers two inserts of one key, or the
 * second was made after the command, then one node has had both.  Either row would therefore
 * contain the other, unless the first was removed.  The replacement then wins outright, in
 * whichever order they arrive.
 *
 * In doubt, rows are merged.  Since nodes can differ in that, whoever merges two rows with
 * different births logs the result again.  test/sim/reloads.c is the model.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_REPLACEMENTS_H
#define CVG_CORE_ROW_REPLACEMENTS_H

#include "core/row/rowstate.h"

/* A node's note that it has run a command which removes rows. */
typedef struct CvgRemoval
{
	CvgDot		noted;
	CvgSlice	had;			/* only of the issuer: a clock of the writes that it had */
	CvgSlice	ran;			/* only of the others: see cvg_removals_ran() */
	CvgStamp	founded;		/* of the group, or 0; the rows of its first dump are older */
	bool		rewrites;		/* the issuer inserts its own copies of the rows again */
} CvgRemoval;

/* All such notes about one table. */
typedef struct CvgRemovals
{
	CvgRemoval *notes;
	int			n;
} CvgRemovals;

/* Return a clock of the issuers' notes, which tells the commands that a node has run. */
extern CvgSlice cvg_removals_ran(CvgRemovals removals);

/* Count the commands whose issuers had seen an insert, and that may thus have removed its row. */
extern int	cvg_removals_after(CvgRemovals removals, CvgDot birth);

/* Had an issuer all writes of a row?  If it also "rewrites", the replacement has lost none. */
extern bool cvg_issuer_had_all(CvgRemovals removals, CvgSlice state, bool must_rewrite);

/*
 * Is "row" the replacement of "other"?  Both are states of one key, alive or not.  "is_in_place"
 * says that "row" was in its partition first, or has come with it.
 */
extern bool cvg_is_replacement(CvgRemovals removals, CvgSlice row, CvgSlice other,
							   bool is_in_place);

/*
 * Is a version that was sent behind a deleted row, or does it lack a delete of a live one?  If a
 * command may have removed that row, the sender may never get these writes, since it has dropped
 * them or they have given way to a replacement.  The row is then logged again.
 */
extern bool cvg_misses_delete(CvgSlice sent, CvgSlice row, CvgOnDelete policy);

#endif							/* CVG_CORE_ROW_REPLACEMENTS_H */
