/*-------------------------------------------------------------------------
 *
 * rowstate.h
 *	  Metadata of one row (the value of its _converge column) as a lattice.
 *
 * A state is
 *	  vc     row clock: latest dot of every replica whose writes it contains
 *	  birth  largest insert dot; also the default dot of every unit
 *	  units  (unit id, dot) for units written after the birth
 *	  w,d,o,e  only once the row was ever deleted: clock of non-delete
 *	         writes, of delete dots, of what the deletes had observed, of d
 *	         as the (re-)inserts saw it.  For a never-deleted row w = vc and
 *	         the rest is empty, and none of them is stored.
 *
 * A *unit* is what last-write-wins moves as one: usually one column, a column
 * group, or the whole row.  Unit ids are stable 32-bit hashes of names, given
 * by the caller.  Key columns belong to no unit.
 *
 * merge(a, b) is commutative, associative and idempotent; equal clocks mean
 * equal bytes for states reached by the operations below.  Whether the row is
 * alive is computed from w, d, o, e and the table's policy, so each policy is
 * a lattice.  Nothing here touches column values: a merge only says, unit by
 * unit, which side's value to take.
 *
 * A unit whose concurrent values are all kept, or that is counted in, or that is
 * a document written by its paths, has a *cell* in the state besides: see
 * rowcell.h.  How a write records what it
 * does is decided by the column's strategy when it is made; merging does not
 * know of strategies.
 *
 * A row that was deleted can be inserted *anew*: then only what has seen this
 * birth belongs to the row, and of two such births the later one has all of it.
 * So merging chooses between births first, which are in a total order, with
 * "none" before all of them, and joins what belongs to the same one.  Clocks are
 * joined whatever the births are.
 *
 * Bytes (version 1), canonical: see rowstate_codec.c.  Flag bits not known to
 * this version make a state CVG_E_VERSION.
 *
 * After Shapiro et al. 2011 (state-based CRDTs, section 2), Bieniusa et al.
 * 2012 (observed remove without tombstones).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_ROWSTATE_H
#define CVG_CORE_ROW_ROWSTATE_H

#include "core/base/buf.h"
#include "core/base/vclock.h"
#include "core/row/leaves.h"

/* A deleted row against concurrent writes; per table, the same on all nodes. */
typedef enum CvgOnDelete
{
	CVG_ON_DELETE_LWW = 0,		/* the latest dot decides */
	CVG_ON_DELETE_DELETE_WINS = 1,	/* a delete beats what it did not see */
	CVG_ON_DELETE_UPDATE_WINS = 2	/* an unseen write beats the delete */
} CvgOnDelete;

typedef enum CvgOp
{
	CVG_OP_INSERT = 'I',
	CVG_OP_UPDATE = 'U',
	CVG_OP_DELETE = 'D'
} CvgOp;

extern CvgStatus cvg_rowstate_validate(CvgSlice state, CvgError *err);

/*
 * Merge.  Appends the merged state to out.  For each of the nunits unit ids
 * of the table (ascending), sides[i] says whose value is current.
 * *order (may be NULL) receives the relation of the two row clocks.
 */
extern CvgStatus cvg_rowstate_merge(CvgSlice a, CvgSlice b,
									const uint32 *units, int nunits,
									CvgSide *sides, CvgOrder *order,
									CvgBuf *out);

/*
 * What a write does to a unit that has a cell, or gets one.  Values and
 * amounts are opaque bytes, not empty.
 *	 write  the unit has a new value; "value" is needed if it was ever counted
 *			in.  multi: record it as one of several values.
 *	 count  the writer's contributions add up to "amount" now; the unit's dot
 *			does not move.  "value" is what the row has, and what is counted
 *			on top of; empty in an insert, where nothing is.
 *	 paths	the unit is a document, and these marks of paths were written
 *			(cvg_leaves_changed()); the unit's dot does not move in an update.
 *			For a unit that is neither multi nor counted.
 * Units of an update that are not mentioned must have no values or counts.
 */
typedef struct CvgCellWrite
{
	uint32		unit;
	bool		count;
	bool		multi;
	bool		paths;
	CvgSlice	amount;
	CvgSlice	value;
	const CvgMark *marks;		/* of paths */
	int			nmarks;
} CvgCellWrite;

/*
 * A write by a replica.  "marked" means:
 *	 insert	It begins the row *anew*: if the row was ever deleted, whatever has not seen this insert is
 *			lost, and so it is with all later inserts of the row.  0.1.0 cannot read such a state.
 *	 delete	It *ends* what it has seen.  An insert of the key that has not seen it then begins another row,
 *			whose cells show nothing that a delete has seen.  An update that has not seen it brings the row
 *			back with all it had.  0.2.0 cannot read such a state.
 *
 * "undone" is merged into the row's values that merge by their type when another row begins, to cancel
 * what the delete has seen of them.  It is opaque, and may be empty.
 */
typedef struct CvgLocalWrite
{
	CvgOp		op;
	bool		marked;
	const uint32 *units;		/* of an update */
	int			nunits;
	const CvgCellWrite *cells;	/* not of a delete */
	int			ncells;
	CvgSlice	undone;			/* of a marked delete */
} CvgLocalWrite;

/*
 * Append the state after a write.  "old" is the state before it: for an insert, that of the tombstone, or
 * empty.  The stamp must be larger than every stamp in old; CVG_E_FORBIDDEN otherwise.
 */
extern CvgStatus cvg_rowstate_write_at(const CvgLocalWrite *write, CvgSlice old, CvgSlice replica,
									   CvgStamp stamp, CvgBuf *out);

/* Shorthand for an insert without cells. */
extern CvgStatus cvg_rowstate_insert(CvgSlice old, CvgSlice replica, CvgStamp stamp, bool anew, CvgBuf *out);

typedef struct CvgStamper
{
	CvgSlice	replica;
	CvgStamp	(*draw) (void *arg);
	void		(*observe) (void *arg, CvgStamp seen);
	void	   *arg;
} CvgStamper;

/* Write with a new stamp.  If the old state is ahead because it did not come through the log, the clock catches up. */
extern CvgStatus cvg_rowstate_write(const CvgLocalWrite *write, CvgSlice old, const CvgStamper *stamper, CvgBuf *out);

/*
 * Does a state contain everything that another one does?  Its dot alone cannot tell: a write covers all
 * earlier ones of its replica, but need not have seen a concurrent delete.
 */
extern bool cvg_rowstate_knows(CvgSlice state, CvgSlice other);

/* A document as its leaves. */
typedef struct CvgLeaves
{
	int			n;
	CvgLeaf    *leaves;
} CvgLeaves;

/*
 * A merge that can look at the values in the two rows: value returns false
 * when a side does not have that of units[unit], and so does leaves for one
 * that is a document, in order.
 */
typedef struct CvgRowMerge
{
	const uint32 *units;
	int			nunits;
	CvgSide    *sides;
	CvgSlice   *values;			/* by unit, set if its side is CVG_SIDE_VALUE */
	bool	   *missing;		/* by unit: set if a value was not to be had */
	bool		(*value) (void *arg, CvgSide side, int unit, CvgSlice *out);
	void	   *arg;
	bool		(*leaves) (void *arg, CvgSide side, int unit, CvgLeaves *out);
	CvgLeaves  *documents;		/* by unit, set (palloc'ed) if CVG_SIDE_DOCUMENT */
	CvgOrder	order;
	CvgOrder	births;			/* unless equal, all values are those of the later one */
	bool		too_many;		/* marks of a document */
	CvgDot		ended;			/* the latest delete that the row was born after, if a side did not know */
	int			nundone;		/* see CvgLocalWrite */
	CvgSlice   *undone;			/* palloc'ed */
} CvgRowMerge;

extern CvgStatus cvg_rowstate_merge_cells(CvgSlice a, CvgSlice b,
										  CvgRowMerge *merge, CvgBuf *out);

/*
 * How many marks are stored of a document once these have been written to it;
 * -1 if the unit has values or counts, and so no marks.
 */
extern int	cvg_rowstate_mark_count(CvgSlice state, uint32 unit, const CvgMark *marks,
									int nmarks);

/* Cells of a state: does a unit have one, and what is in it? */
extern bool cvg_rowstate_has_cells(CvgSlice state);

typedef struct CvgCellView
{
	bool		there;			/* the unit has a cell */
	bool		multi;
	int			npairs;			/* 0: the value is in the row, or there is none */
	CvgDot	   *dots;
	CvgSlice   *values;			/* empty: none, or not known */
	bool		counted;
	int			nshares;
	CvgSlice   *replicas;
	CvgSlice   *amounts;		/* empty: none */
	CvgSlice   *floors;			/* to be taken away from it; empty: none */
	int			nmarks;			/* of paths of a document, with dots of their own */
	CvgDot		latest_mark;	/* the largest of these */
	bool		by_path;		/* the row's birth wrote it by its paths */
} CvgCellView;

/* False if the unit has none; palloc'ed, for the caller's context to free. */
extern bool cvg_rowstate_cell(CvgSlice state, uint32 unit, CvgCellView *view);

/* The cells of several units at once, palloc'ed; NULL if none has a cell. */
extern CvgCellView *cvg_rowstate_cells(CvgSlice state, const uint32 *units, int nunits);

extern CvgOrder cvg_rowstate_compare(CvgSlice a, CvgSlice b);
extern bool cvg_rowstate_alive(CvgSlice state, CvgOnDelete policy);
extern bool cvg_rowstate_ever_deleted(CvgSlice state);

/* The row clock, appended as a vclock. */
extern void cvg_rowstate_clock(CvgSlice state, CvgBuf *out);

/* Entry of one replica in the row clock, 0 when absent. */
extern CvgStamp cvg_rowstate_latest(CvgSlice state, CvgSlice replica);

/*
 * Who made the write that left this state, in an entry of "origin": one of its
 * former selves if the entry has moved.  A write's stamp is larger than all
 * that it saw.
 */
extern CvgSlice cvg_rowstate_writer(CvgSlice state, CvgSlice origin);

/*
 * Does the state "here" contain all that a write was based on: the clock of
 * the state after the write, with the writer's entry set back by "back" (to
 * nothing if that is 0)?
 */
extern bool cvg_rowstate_has_base(CvgSlice here, CvgSlice write,
								  CvgSlice writer, CvgStamp back);

/* vc <= clock */
extern bool cvg_rowstate_covered(CvgSlice state, CvgSlice clock);

/* Largest dot of the row clock: the last writer, and when. */
extern CvgDot cvg_rowstate_last_dot(CvgSlice state);
extern CvgDot cvg_rowstate_birth(CvgSlice state);

/* Only the stamp of the birth, which is quicker to find. */
extern CvgStamp cvg_rowstate_born_at(CvgSlice state);

/* Dot of a unit: its own or the birth. */
extern CvgDot cvg_rowstate_unit_dot(CvgSlice state, uint32 unit);

/*
 * The latest stamp of a replica, 0 if there is none, and which of these units
 * (ascending ids) were last written with it.
 */
extern CvgStamp cvg_rowstate_written(CvgSlice state, CvgSlice replica, const uint32 *units,
									 int nunits, bool *written);

/*
 * What the state says of unit "from" is about unit "to" now; 0: of nothing.
 * Several moves may begin or end at one unit.  Nothing is appended, and *moved
 * is false, where no move concerns the state.
 */
typedef struct CvgUnitMove
{
	uint32		from;
	uint32		to;
	CvgStamp	before;			/* writes since then are about "from" still; 0: none are */
} CvgUnitMove;

extern CvgStatus cvg_rowstate_move_units(CvgSlice state, const CvgUnitMove *moves, int n,
										 bool *moved, CvgBuf *out);

/*
 * Canonical bytes naming the birth dot: varint id length, id, stamp as u64.
 * The identity of a row in a table without a key.
 */
extern void cvg_rowstate_birth_bytes(CvgSlice state, CvgBuf *out);

/* Text for people: {london:5,paris:3} birth paris:1 units 9f3a11c2=london:5 ... */
extern void cvg_rowstate_print(CvgSlice state, CvgBuf *out);

#endif							/* CVG_CORE_ROW_ROWSTATE_H */
