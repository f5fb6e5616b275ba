/*-------------------------------------------------------------------------
 *
 * rowstate_parts.h
 *	  A row state taken apart, for rowstate*.c only.
 *
 * Parts live on the caller's stack with room for the usual row; only a row
 * with many writers or many separately written units allocates.  Replica ids
 * are borrowed from the bytes that were parsed.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_ROWSTATE_PARTS_H
#define CVG_CORE_ROW_ROWSTATE_PARTS_H

#include "core/row/leaves.h"

#define CVG_ROW_INLINE_REPLICAS 16
#define CVG_ROW_INLINE_UNITS	16

/* A dot inside one state; replicas are in id order, so indexes order as ids. */
typedef struct CvgRowDot
{
	CvgStamp	stamp;			/* 0 in the null dot */
	int			replica;
} CvgRowDot;

/* One replica's entry in every clock of the state; 0 where absent. */
typedef struct CvgRowReplica
{
	CvgSlice	id;
	CvgStamp	vc;
	CvgStamp	w;				/* = vc while the row was never deleted */
	CvgStamp	d;
	CvgStamp	o;
	CvgStamp	e;
	int			to;				/* merge: index in the merged state */
} CvgRowReplica;

typedef struct CvgRowUnit
{
	uint32		id;
	CvgRowDot	dot;			/* always larger than the birth */
} CvgRowUnit;

/* A delete that ended a row, for as long as no row is born after it. */
typedef struct CvgRowEnd
{
	CvgRowDot	dot;
	CvgRowDot	birth;			/* of the row that it ended */
	CvgSlice	undone;			/* of values that merge by their type; opaque */
} CvgRowEnd;

/* A unit's cell: rowcell.h. */
typedef struct CvgRowCell
{
	uint32		unit;
	CvgSlice	body;
	uint8	   *owned;			/* body's memory, if it is not that of the bytes */
} CvgRowCell;

typedef struct CvgRowParts
{
	bool		deleted;		/* ever deleted: d is not empty */
	bool		anew;			/* the birth began the row anew */
	bool		ends;			/* a delete ended what it had seen */
	int			nended;
	CvgRowEnd  *ended;			/* by ascending dot; NULL if there are none */
	int			ncells;
	CvgRowCell *cells;			/* by ascending unit; NULL if there are none */
	int			nreplicas;
	int			nunits;
	int			max_replicas;
	int			max_units;
	CvgRowDot	birth;
	CvgRowReplica *replicas;
	CvgRowUnit *units;
	CvgRowReplica inline_replicas[CVG_ROW_INLINE_REPLICAS];
	CvgRowUnit	inline_units[CVG_ROW_INLINE_UNITS];
} CvgRowParts;

extern void cvg_row_init(CvgRowParts *parts);
extern void cvg_row_free(CvgRowParts *parts);

/* Index of a unit's cell, or where it belongs. */
extern int	cvg_row_find_cell(const CvgRowParts *parts, uint32 unit, bool *found);

/* Index of a unit with a dot of its own, or where it belongs. */
extern int	cvg_row_find_unit(const CvgRowParts *parts, uint32 unit, bool *found);

/* Does the row clock cover a dot? */
extern bool cvg_row_covers(const CvgRowParts *parts, CvgDot dot);

/*
 * Is it over for what was written with a dot: a delete has seen it, and the row lives by an
 * insert that no delete has seen?
 */
extern bool cvg_row_is_over(const CvgRowParts *parts, CvgDot dot);

/* Add what a delete ends, whose dot is larger than all others. */
extern void cvg_row_add_end(CvgRowParts *parts, CvgRowEnd end);

/* Put a cell with this body, whose memory becomes the parts'; NULL takes it away. */
extern void cvg_row_set_cell(CvgRowParts *parts, uint32 unit, CvgBuf *body);
extern void cvg_row_reserve(CvgRowParts *parts, int nreplicas, int nunits);

extern CvgRowDot cvg_row_max_dot(const CvgRowParts *parts, size_t field);

/*
 * Merging, in this order (rowstate_join.c): all clocks, to which the dots of both sides
 * refer from then on; births; units.  Where the births of rows inserted anew differ, the
 * earlier side is emptied: it has nothing to add to the other but its clocks.
 */
extern CvgOrder cvg_row_join_clocks(CvgRowParts *a, CvgRowParts *b, CvgRowParts *out);
extern CvgOrder cvg_row_choose_birth(CvgRowParts *a, CvgRowParts *b, CvgRowParts *out);

/* Larger birth; larger dot per unit, where that is larger than the birth. */
extern void cvg_row_join_units(const CvgRowParts *a, const CvgRowParts *b, CvgRowParts *out);

/* Deletes that ended a row, and what of them is news to one that was born since. */
struct CvgRowMerge;
extern void cvg_row_join_ended(const CvgRowParts *a, const CvgRowParts *b, CvgRowParts *out,
							   struct CvgRowMerge *merge);

/* Whose value of each of these units is current? */
extern void cvg_row_choose_sides(const CvgRowParts *a, const CvgRowParts *b,
								 const uint32 *units, int nunits, CvgSide *sides);

/* One of the clocks of a replica, by offsetof(CvgRowReplica, ...). */
static inline CvgStamp
cvg_row_clock_entry(const CvgRowReplica *rep, size_t field)
{
	return *(const CvgStamp *) ((const char *) rep + field);
}

/* Relation of two clocks of which each may have something the other lacks. */
static inline CvgOrder
cvg_row_order(bool a_more, bool b_more)
{
	if (a_more)
		return b_more ? CVG_CONCURRENT : CVG_AFTER;
	return b_more ? CVG_BEFORE : CVG_EQUAL;
}

static inline int
cvg_row_dot_cmp(CvgRowDot a, CvgRowDot b)
{
	if (a.stamp != b.stamp)
		return a.stamp < b.stamp ? -1 : 1;
	return a.replica < b.replica ? -1 : (a.replica > b.replica ? 1 : 0);
}

/* ---- bytes: rowstate_codec.c ---- */

#define CVG_ROWSTATE_VERSION	1

/* All of it, checked; nothing to free on failure. */
extern CvgStatus cvg_row_parse(CvgSlice bytes, CvgRowParts *parts,
							   CvgError *err);

/* Parse a state.  An empty slice means "no row", and gives parts without a dot. */
extern CvgStatus cvg_row_load(CvgSlice state, CvgRowParts *parts);

/* Flag and row clock only; false, with no replicas, if empty or garbage. */
extern bool cvg_row_load_clock(CvgSlice state, CvgRowParts *parts);
extern bool cvg_row_flag_deleted(CvgSlice state);
extern bool cvg_row_flag_cells(CvgSlice state);
extern bool cvg_row_flag_anew(CvgSlice state);
extern void cvg_row_encode(const CvgRowParts *parts, CvgBuf *out);

#endif							/* CVG_CORE_ROW_ROWSTATE_PARTS_H */
