/*-------------------------------------------------------------------------
 *
 * open_cell.h
 *	  A decoded fact cell, and what all shapes do with their facts.
 *
 * In a set or document, a fact is about one member, and its key is a hash of the member's path.
 *
 * In a list or text, each insertion makes a *passage*, whose items are numbered from 1.  A passage
 * hangs on an item of an earlier one, and an INSERT or a whole write makes a *root*.  A fact is
 * about a range of the items of one passage.  Passages never change, and are kept as long as a fact
 * needs them.  layout.h says what order follows from them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_FACTS_OPEN_CELL_H
#define CVG_CORE_FACTS_OPEN_CELL_H

#include "core/facts/fact_cell.h"
#include "core/facts/fact_clock.h"

/* No value has more items. */
#define CVG_MAX_ITEMS	((uint32) 1 << 30)

/*
 * No value has this item either.  Of twins, only those count that still have a value (layout.h).
 * So a write that removes items of a root gives it a *keeper*: a value for this item, together
 * with its removal.  An equal insert then brings nothing back, even if no other item is left.  A
 * lead gets one too while a twin is kept whole, since concurrent writes may remove all its items.
 */
#define CVG_KEEPER_ITEM	(CVG_MAX_ITEMS - 1)

/* A plan that is made after so many edits does not wait for the retention (eras.h). */
#define CVG_PILE_OF_EDITS 127

/* These numbers are stored, as are the flags up to CVG_FACT_UNREAD. */
typedef enum CvgFactKind
{
	CVG_FACT_VALUE = 0,
	CVG_FACT_REMOVED = 1,		/* with "by", it is the *claim* of a replacement */
	CVG_FACT_MOVED = 2
} CvgFactKind;

#define CVG_FACT_HIDDEN		0x001
#define CVG_FACT_LASTING	0x002	/* it takes the place of something that absent nodes have */
#define CVG_FACT_REWRITES	0x002	/* instead, in a claim: its line may have become another */
#define CVG_FACT_LINES		0x004	/* a removal of whole lines; a move of several */
#define CVG_FACT_GONE		0x008	/* in a brief: the write has taken it away */
#define CVG_FACT_UNREAD		0x010	/* a value whose bytes this side does not have */
#define CVG_FACT_STORED_FLAGS 0x01f

/* A mark (fact_cell.h), in facts that have no other use for this bit. */
#define CVG_FACT_MARK		CVG_FACT_LINES
#define CVG_FACT_RENEWED	CVG_FACT_MARK	/* a value that is stated again (layout.h, members.h) */
#define CVG_FACT_PRUNES		CVG_FACT_MARK	/* the removal of a JSON object */

/* The key of a verdict (members.h), which is stored as the removal of no member. */
#define CVG_VERDICT_KEY		PG_UINT64_MAX

/* Flags during a merge. */
#define CVG_FACT_THEIRS		0x020	/* our side has not had it */
#define CVG_FACT_FRESH		0x040	/* one side has not seen it */
#define CVG_FACT_HAD_LOST	0x080	/* it was hidden before */
#define CVG_FACT_OVERRIDDEN	0x100	/* a member from before a whole write */
#define CVG_FACT_EMPTY		0x200	/* an object of which no member wins */

typedef struct CvgFact
{
	uint64		key;			/* of a member, or the index of a passage */
	uint32		from;			/* 0 for a member */
	uint32		len;			/* 1 for a member */
	uint16		kind;
	uint16		flags;
	int			by;				/* the passage that replaces the items, or that they move to; else
								 * 0 */
	uint32		slot;			/* the item of that passage in whose place they are shown */
	uint64		position;		/* of shown items in the value; for a member, its object's key */
	CvgDot		dot;			/* the null dot for a member under the floor */
	CvgSlice	bytes;			/* of a value: the items, or a member's name and value */
} CvgFact;

typedef CVG_VECTOR(CvgFact) CvgFactList;

/*
 * How a passage hangs on its item, in the order in which they are shown.  An *inline* passage
 * belongs to the item's line, and follows it if that moves.  These numbers are stored.
 */
typedef enum CvgHang
{
	CVG_HANG_BEFORE = 0,
	CVG_HANG_INSTEAD = 1,
	CVG_HANG_INLINE_BEFORE = 2,
	CVG_HANG_ITEM = 3,			/* the item itself; in a brief, a passage that is only named */
	CVG_HANG_INLINE_INSTEAD = 4,
	CVG_HANG_INLINE_AFTER = 5,
	CVG_HANG_AFTER = 6
} CvgHang;

/* Where something is shown (layout.h). */
typedef struct CvgPlace
{
	int64		slot;
	int64		own;
} CvgPlace;

#define CVG_NO_PARENT	(-1)
#define CVG_TWIN_BYTES	6
#define CVG_TWIN_MASK	((UINT64CONST(1) << 8 * CVG_TWIN_BYTES) - 1)

/*
 * The marks of a passage of a text, which are stored.  If it replaces lines, the bits above these
 * have the item with which the line end of its last words begins.
 */
#define CVG_PASSAGE_MAY_PART	0x01	/* it replaces no words, and may begin a new entry */
#define CVG_PASSAGE_FOLLOWS		0x02	/* it goes on from its writer's last one on that item */
#define CVG_PASSAGE_AT_EDGE		0x04	/* it was added to the start or end of a line */
#define CVG_PASSAGE_END_SHIFT	3

typedef struct CvgPassage
{
	CvgDot		dot;
	int64		number;			/* among those of its write; for a root, 0 or its era (eras.h) */
	int			parent;
	uint32		item;			/* of the parent; a root has 1 unless it was empty */
	CvgHang		hang;
	bool		is_reversed;	/* it comes before earlier siblings of the same rank */
	CvgPlace	rank;			/* if it hung elsewhere once, its order among siblings; else 0 */
	uint64		twin[2];		/* passages that share one of these hashes count once; 0 is none */
	uint32		traits;			/* its marks; 0 unless it has both hashes */
} CvgPassage;

/* An INSERT of a set or document, as a mark (inserts.h). */
typedef struct CvgInsert
{
	CvgDot		dot;
	uint32		hash;			/* of its value; 0 while the row still has just that */
} CvgInsert;

typedef struct CvgOpenCell
{
	CvgArena *mem;
	CvgShape	shape;
	CvgFactClock clock;
	CvgDot		birth;			/* the latest insert or whole write */
	bool		is_born_null;	/* that was an insert of NULL */
	CvgFactList facts;			/* in the order of cvg_strand_cmp(), and then by "from" */

	/* of a list or text */
	CVG_VECTOR(CvgPassage) passages;	/* in the order of cvg_passage_cmp(); none before an edit */
	uint32		hash;			/* of the value */
	CvgDot		planned;		/* the write that has last set or cleared the plan */
	CvgSlice	plan;			/* see eras.h */
	int			edits;			/* since the last plan, up to CVG_PILE_OF_EDITS */

	/* of a set or document */
	CVG_VECTOR(CvgInsert) inserts;	/* by their dots */
} CvgOpenCell;

/* ---- open_cell.c ---- */

/* Order passages: roots first, and then by their writes.  So a parent precedes its children. */
extern int	cvg_passage_cmp(const CvgPassage *a, const CvgPassage *b);

/* Order facts by all but their ranges.  Those that are equal in this belong to one *strand*. */
extern int	cvg_strand_cmp(const CvgFact *a, const CvgFact *b);

/* Cut the first n items off a fact, and return them. */
extern CvgFact cvg_fact_take(CvgShape shape, CvgFact *fact, uint32 n);

/* Sort the facts, and drop those with len 0 and what is there twice. */
extern void cvg_cell_sort(CvgOpenCell *cell);

/* Return a copy that can be changed on its own. */
extern CvgOpenCell cvg_cell_copy(const CvgOpenCell *cell);

/* A walk through the facts of two cells with the same passages.  Set "cells", and zero the rest. */
typedef struct CvgFactPairs
{
	const CvgOpenCell *cells[2];
	CvgFact		part[2];		/* the same items of one strand; len is 0 if a side lacks them */
	CvgFact		rest[2];
	int			next[2];
} CvgFactPairs;

extern bool cvg_fact_pairs_next(CvgFactPairs *pairs);

/* Give two cells one array with the passages of both; false if they disagree about a root. */
extern bool cvg_cells_share_passages(CvgOpenCell *a, CvgOpenCell *b);

/* Has a later era taken the place of this root? */
extern bool cvg_root_is_stale(const CvgOpenCell *cell, const CvgPassage *root);

/* Drop what the whole write overrides in a list or text, and the passages that no fact needs. */
extern void cvg_cell_drop_passages(CvgOpenCell *cell);

/*
 * Set len to 0 in old removals if there are too many, but in at most "limit", and in none
 * of the write "dot".  A removal is needed only to win against concurrent writes.
 */
extern void cvg_cell_expire_removals(CvgOpenCell *cell, CvgDot dot, int limit);

/* ---- cell_codec.c ---- */

/* The first byte of a cell or brief has its shape in the low bits, and one of these above. */
#define CVG_FORM_SHAPE_MASK	0x07
#define CVG_FORM_SHORT		0x08
#define CVG_FORM_LONG		0x10
#define CVG_FORM_BRIEF		0x18
#define CVG_FORM_BORN_NULL	0x20	/* added to the first two */
#define CVG_FORM_INSERTS	0x40	/* likewise, if the cell has any CvgInsert */

/* Decode a cell, or only up to its plan; false if it is a brief, or damaged. */
extern bool cvg_cell_decode(CvgArena *mem, CvgStoredCell stored, CvgOpenCell *out);
extern bool cvg_cell_decode_head(CvgArena *mem, CvgStoredCell stored, CvgOpenCell *out);

/* Append a cell.  "written" is the dot that its unit will have, or the null dot. */
extern void cvg_cell_encode(const CvgOpenCell *cell, CvgDot written, CvgBuf *out);

/* Return the bytes of a cell that is not stored for a unit. */
extern CvgSlice cvg_cell_bytes(const CvgOpenCell *cell);

#endif							/* CVG_CORE_FACTS_OPEN_CELL_H */
