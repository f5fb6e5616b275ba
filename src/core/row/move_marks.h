/*-------------------------------------------------------------------------
 *
 * move_marks.h
 *	  The marks by which the two halves of a move are known in row states.
 *
 * A row *moves* when its key changes, as when the office books a sale to another shop.  That is a
 * delete and an insert, and of a split table (core/log/subset.h) a branch may get only one of them.
 * So both get the row's *tag*, a hash of its first key and birth, from which neither branch learns
 * the other's key.  The rows and tombstones with one tag are the *versions* of one row.  A row that
 * has never moved stores no tag, but it has one all the same.
 *
 * The delete is also marked as having *left*.  So is, with another mark, a delete that is presumed
 * to be half of an *archival*: a move into a table that no branch reads.
 *
 * A row that takes the key of one that has left is marked as a *successor*, and so are all later
 * rows of that key.  That is all that remains of the tombstone's marks.
 *
 * A mark is an update of units that no column has, as in claims.h, just before the delete or just
 * after the insert.  So any release merges and stores it, it stays in a bare state, and it ends
 * with the next insert of the key.  The tag is in the ids of five units, which share their dot with
 * a sixth of a fixed id.  If a column happens to have one of these ids, the row may lose its tag.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_MOVE_MARKS_H
#define CVG_CORE_ROW_MOVE_MARKS_H

#include "core/row/rowstate.h"

/* A tag.  Its bytes are the same on all machines. */
typedef struct CvgMoveTag
{
	uint8		bytes[16];
} CvgMoveTag;

/* The size of a tag's hexadecimal text, with its terminator. */
#define CVG_MOVE_TAG_TEXT	33

/* Why a row was deleted.  These numbers are stored. */
typedef enum CvgLeaving
{
	CVG_LEAVING_NONE,			/* it is an ordinary delete */
	CVG_LEAVING_MOVED,
	CVG_LEAVING_ARCHIVED,
	CVG_LEAVING_REMOVED			/* an office has kept another version (core/copy/lost_moves.h) */
} CvgLeaving;

/* What a version says about its row. */
typedef struct CvgLineage
{
	CvgMoveTag	tag;
	bool		is_renamed;		/* some move has changed more of the key than the split column */
	bool		is_stand_in;	/* see core/copy/lost_moves.h */
	CvgStamp	marked_at;		/* when the version has got its tag; 0 if it stores none */
} CvgLineage;

/* A delete that no insert has followed. */
typedef struct CvgDeparture
{
	CvgDot		dot;
	CvgLeaving	leaving;
	bool		is_blind;		/* it has not seen the birth, which has ended any mark of it */
} CvgDeparture;

/* Is this the same tag? */
static inline bool
cvg_move_tags_equal(const CvgMoveTag *a, const CvgMoveTag *b)
{
	return memcmp(a->bytes, b->bytes, sizeof(a->bytes)) == 0;
}

/* Write the text of a tag, which takes CVG_MOVE_TAG_TEXT bytes, and return it. */
extern char *cvg_move_tag_text(const CvgMoveTag *tag, char *text);

/* Set *lineage to what a state has stored.  Returns false if it has no tag. */
extern bool cvg_stored_lineage(CvgSlice state, CvgLineage *lineage);

/* Have both states the same stored tag?  Two inserts of a key are then one move, made twice. */
extern bool cvg_is_same_move(CvgSlice a, CvgSlice b);

/* Return the lineage of a row that has never moved.  All nodes must spell the key alike. */
extern CvgLineage cvg_first_lineage(CvgSlice key, CvgSlice state);

/*
 * Return a state with marks: after an insert its lineage, and before a delete also why the row
 * leaves.  "lineage" may be NULL.  The result is palloc'ed, or is "state" if that has no room.
 */
extern CvgSlice cvg_mark_move(CvgSlice state, const CvgLineage *lineage, CvgLeaving leaving,
							  const CvgStamper *stamper);

/* Return the state of an insert over "old", marked as a successor's if it is one; else "state". */
extern CvgSlice cvg_mark_successor(CvgSlice state, CvgSlice old, const CvgStamper *stamper);

/* Does a state have that mark? */
extern bool cvg_is_successor(CvgSlice state);

/*
 * Return the deletes of a state that no insert has followed, at most one for each replica, and set
 * *n to their number.  The array is palloc'ed, or NULL.
 */
extern CvgDeparture *cvg_departures(CvgSlice state, int *n);

/* Has one of them left the row under another key, unknown to "other", a state that may be empty? */
extern bool cvg_has_moved_away(CvgSlice state, CvgSlice other);

#endif							/* CVG_CORE_ROW_MOVE_MARKS_H */
