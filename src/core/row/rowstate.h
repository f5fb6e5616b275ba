/*-------------------------------------------------------------------------
 *
 * rowstate.h
 *	  The state of a row (its _converge column), as a lattice.
 *
 * A state has
 *	  vc     the row clock: the latest dot of every replica whose writes it contains
 *	  birth  the largest dot of an insert, which is also the default dot of every unit
 *	  units  (unit id, dot) for the units written after the birth
 * and, once the row has ever been deleted, four more clocks:
 *	  w      inserts and updates (until then it equals vc, but for passive updates)
 *	  d      deletes
 *	  o      what the deletes had observed
 *	  e      the deletes that inserts had observed
 *
 * A *passive* update is one that no user has made, such as a move of a counter's rights.  It enters vc but
 * not w, so it never keeps a row alive.  It writes no unit, and changes only values that merge by their type.
 *
 * A *unit* is what last-write-wins moves as one: usually a column, or else a column group or the whole row.
 * Its id is a stable 32-bit hash of its name, given by the caller.  Key columns belong to no unit.
 *
 * Merging is commutative, associative and idempotent.  For states made by these functions, equal clocks mean
 * equal bytes.  Whether the row is alive is computed from w, d, o, e and the table's policy, so each policy is
 * a lattice.  Nothing here touches column values: a merge only says which side's value to take for each unit.
 *
 * A unit that keeps concurrent values, counts, or is merged by its parts also has a *cell* (rowcell.h).
 * The column's strategy decides how a write is recorded; merging knows nothing of strategies.
 *
 * A deleted row can be inserted *anew*.  Then only writes that have seen this birth belong to the row, and of
 * two such births the later one wins outright.  So a merge first chooses between births, which are totally
 * ordered with "none" first, and then joins what belongs to that birth.  Clocks are always joined.
 *
 * Under the policy lww, the rows that hold a key one after the other are told apart by their
 * *tenure*: the stamp of the last delete in the tombstone that the row was inserted over, or 0.  Of
 * two tenures the later one wins outright, before births are compared.  Only the row clock of the
 * other is kept, so its writes look passive, and neither keep the row alive nor delete it.  Inserts
 * over one tombstone have one tenure, and are merged.  An insert keeps the tombstone's tenure
 * unless that was *vacated* first, so a transaction can delete a row and insert it again.
 *
 * A state also has the stamp of the latest delete by which its row has *left* for another key.  No
 * update outlives that.  Only a later insert does that is not a row being inserted again.
 *
 * The canonical bytes are described in rowstate_codec.c.  After Shapiro et al. 2011 (state-based CRDTs,
 * section 2) and Bieniusa et al. 2012 (observed remove without tombstones).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_ROWSTATE_H
#define CVG_CORE_ROW_ROWSTATE_H

#include "core/base/vclock.h"
#include "core/row/cell_ops.h"

/* Who wins between a delete and a concurrent write.  It is set per table, alike on all nodes. */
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

/* Append the merged state to out. */
extern CvgStatus cvg_rowstate_merge(CvgSlice a, CvgSlice b, CvgBuf *out);

/*
 * A write by a replica.  "marked" means:
 *	 insert	It begins the row *anew*: if the row was ever deleted, whatever has not seen this insert is
 *			lost, and so it is with all later inserts of the row.  0.1.0 cannot read such a state.
 *	 update	It is *passive*.  0.8.0 cannot read such a state.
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
	bool		leaves;			/* a delete gives the row another key; 2.0.0 cannot read that */
	const uint32 *marks;		/* further units of an update, which no column has */
	int			nmarks;
} CvgLocalWrite;

/*
 * Append the state after a write.  "old" is the state before it: for an insert, that of the tombstone, or
 * empty.  The stamp must be larger than every stamp in old; CVG_E_FORBIDDEN otherwise.
 */
extern CvgStatus cvg_rowstate_write_at(const CvgLocalWrite *write, CvgSlice old, CvgSlice replica,
									   CvgStamp stamp, CvgBuf *out);

/*
 * Append what an insert has to be written over to begin a new tenure: a tombstone's state with only
 * its clocks.  The new row must not continue the tombstone's values either.  Returns false, with
 * nothing appended, if the row is alive under lww.  2.0.0 cannot read the result.
 */
extern bool cvg_rowstate_vacate(CvgSlice tombstone, CvgBuf *out);

/* Return the tenure of a state, which may be empty. */
extern CvgStamp cvg_rowstate_tenure(CvgSlice state);

/* Has the row of this tenure left for another key?  Then any insert begins a new one. */
extern bool cvg_rowstate_has_left(CvgSlice state);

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

extern CvgStatus cvg_rowstate_merge_cells(CvgSlice a, CvgSlice b, CvgRowMerge *merge, CvgBuf *out);

/* Does any unit have a cell? */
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
	bool	   *over;			/* a delete has ended the share, so its floor is its amount */
	int			latest_share;	/* of the last contribution that still counts, or -1 */
	int			nmarks;			/* of paths of a document, with dots of their own */
	CvgDot		latest_mark;	/* the largest of these */
	bool		by_path;		/* the row's birth wrote it by its paths */
	CvgSlice	edits;			/* its history or brief, or empty */
	CvgStoredCell facts;		/* its fact cell or brief; empty without one */
} CvgCellView;

/* Describe a unit's cell; false if it has none.  The arrays are left to the caller's memory context. */
extern bool cvg_rowstate_cell(CvgSlice state, uint32 unit, CvgCellView *view);

/* The cells of several units at once, palloc'ed; NULL if none has a cell. */
extern CvgCellView *cvg_rowstate_cells(CvgSlice state, const uint32 *units, int nunits);

/* Has "state" seen all that "other" records about a unit, including counts and paths? */
extern bool cvg_rowstate_knows_unit(CvgSlice state, CvgSlice other, uint32 unit);

extern CvgOrder cvg_rowstate_compare(CvgSlice a, CvgSlice b);
extern bool cvg_rowstate_alive(CvgSlice state, CvgOnDelete policy);
extern bool cvg_rowstate_ever_deleted(CvgSlice state);

/* Has a merged state only the clocks of one side, for a later tenure or a row inserted anew? */
extern bool cvg_rowstate_cancels(CvgSlice merged, CvgSlice side);

/*
 * Would the row be alive without the writes that the replica of "last" has made after it?  What that replica's
 * inserts and deletes have observed cannot be taken out, and neither can its earlier updates be restored.
 */
extern bool cvg_rowstate_alive_until(CvgSlice state, CvgOnDelete policy, CvgDot last);

/* Does this clock cover a delete that no insert has followed? */
extern bool cvg_rowstate_deleted_by(CvgSlice state, CvgSlice clock);

/* The row clock, appended as a vclock. */
extern void cvg_rowstate_clock(CvgSlice state, CvgBuf *out);

/* Entry of one replica in the row clock, 0 when absent. */
extern CvgStamp cvg_rowstate_latest(CvgSlice state, CvgSlice replica);

/*
 * Which replica wrote this state, in an entry of "origin"?  If the entry has moved, it is a former self of the
 * origin: the one with the largest dot, since a write's stamp is larger than all it has seen.
 */
extern CvgSlice cvg_rowstate_writer(CvgSlice state, CvgSlice origin);

/*
 * Does the state "here" contain all that a write was based on?  That is the clock of "write" with the writer's
 * entry set back by "back", or removed if that is 0.
 */
extern bool cvg_rowstate_has_base(CvgSlice here, CvgSlice write, CvgSlice writer, CvgStamp back);

/* Does this clock cover the row clock? */
extern bool cvg_rowstate_covered(CvgSlice state, CvgSlice clock);

/* Has "other" passive updates, and apart from those nothing that "state" lacks? */
extern bool cvg_rowstate_adds_only_passive(CvgSlice other, CvgSlice state);

/* The last write that is not passive: who has last changed or deleted the row, and when. */
extern CvgDot cvg_rowstate_last_write(CvgSlice state);

/* Largest dot of the row clock. */
extern CvgDot cvg_rowstate_last_dot(CvgSlice state);
extern CvgDot cvg_rowstate_birth(CvgSlice state);

/* Are these the states of the same row? */
static inline bool
cvg_have_same_birth(CvgSlice a, CvgSlice b)
{
	return cvg_dots_cmp(cvg_rowstate_birth(a), cvg_rowstate_birth(b)) == 0;
}

/*
 * Has the replica that inserted the row "earlier" inserted it again as "later", without knowing of a delete?  Then
 * it has lost its past, unless all nodes have forgotten that delete.
 */
extern bool cvg_rowstate_born_again(CvgSlice earlier, CvgSlice later);

/* Only the stamp of the birth, which is quicker to find. */
extern CvgStamp cvg_rowstate_born_at(CvgSlice state);

/* Dot of a unit: its own or the birth. */
extern CvgDot cvg_rowstate_unit_dot(CvgSlice state, uint32 unit);

/*
 * Is the unit's value that of the same writes in both states?  A merge then says CVG_SIDE_A, but a
 * tombstone that lacks the value can take it from the other side.
 */
extern bool cvg_rowstate_same_write(CvgSlice a, CvgSlice b, uint32 unit);

/* Return a replica's latest stamp, or 0, and say which of these units (ascending) were last written with it. */
extern CvgStamp cvg_rowstate_written(CvgSlice state, CvgSlice replica, const uint32 *units,
									 int nunits, bool *written);

/* What a state says about unit "from" now applies to unit "to", or is dropped if that is 0. */
typedef struct CvgUnitMove
{
	uint32		from;
	uint32		to;
	CvgStamp	before;			/* later writes stay with "from"; 0: all move */
} CvgUnitMove;

/* Several moves may begin or end at one unit.  If none concerns the state, *moved is false and out untouched. */
extern CvgStatus cvg_rowstate_move_units(CvgSlice state, const CvgUnitMove *moves, int n,
										 bool *moved, CvgBuf *out);

/*
 * Append the state with its birth moved back by 1 to CVG_MAX_BIRTH_SHIFT microseconds, as "hash" says.  That
 * separates rows that share a birth.  The order of the row's own writes stays as it is.
 */
#define CVG_MAX_BIRTH_SHIFT		((CvgStamp) 1 << 36)
extern CvgStatus cvg_rowstate_shift_birth(CvgSlice state, uint64 hash, CvgBuf *out);

/*
 * Append the *bare* form of a tombstone's state, which has none of the row's values: neither cells
 * nor what its deletes have undone.  It compares equal to the state.
 */
extern void cvg_rowstate_bare(CvgSlice state, CvgBuf *out);

/*
 * Is this a bare state that has lost something?  An insert over it cannot take back what it does
 * not know, and has to begin the row anew.
 */
extern bool cvg_rowstate_is_bare(CvgSlice state);

/* Append the birth dot as slice id | u64 stamp.  It identifies a row in a table without a key. */
extern void cvg_rowstate_birth_bytes(CvgSlice state, CvgBuf *out);

/* Text for people: {london:5,paris:3} birth paris:1 units 9f3a11c2=london:5 ... */
extern void cvg_rowstate_print(CvgSlice state, CvgBuf *out);

#endif							/* CVG_CORE_ROW_ROWSTATE_H */
