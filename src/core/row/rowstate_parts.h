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

/* Make room for this many replicas and units in total, keeping what is there. */
extern void cvg_row_reserve(CvgRowParts *parts, int nreplicas, int nunits);

/*
 * A unit's cell; its entry, if it has a dot of its own; a replica's entry.  NULL if there is none.
 */
extern const CvgRowCell *cvg_row_cell(const CvgRowParts *parts, uint32 unit);
extern CvgRowUnit *cvg_row_unit(const CvgRowParts *parts, uint32 id);
extern const CvgRowReplica *cvg_row_replica(const CvgRowParts *parts, CvgSlice id);

/*
 * A unit's entry, added with the null dot if it is new.  room: how many may be added, this one
 * included.
 */
extern CvgRowUnit *cvg_row_enter_unit(CvgRowParts *parts, uint32 id, int room);

/* Give a unit a cell, which takes over the memory of the body; NULL removes the cell. */
extern void cvg_row_set_cell(CvgRowParts *parts, uint32 unit, CvgBuf *body);

/* Append a delete that ends the row; its dot must be larger than the others. */
extern void cvg_row_add_end(CvgRowParts *parts, CvgRowEnd end);

/* Does the row clock cover a dot? */
extern bool cvg_row_covers(const CvgRowParts *parts, CvgDot dot);

/*
 * Is a write "over": a delete has seen it, and the row now lives by an insert that no delete has
 * seen?
 */
extern bool cvg_row_is_over(const CvgRowParts *parts, CvgDot dot);

/* The largest dot of one clock; "field" is its offset in CvgRowReplica. */
extern CvgRowDot cvg_row_max_dot(const CvgRowParts *parts, size_t field);

/* A dot with its replica id in place of the index; a unit's dot in that form. */
extern CvgDot cvg_row_public_dot(const CvgRowParts *parts, CvgRowDot dot);
extern CvgDot cvg_row_unit_dot(const CvgRowParts *parts, uint32 unit);

/* A unit's dot, for callers that ask in ascending order of id; *at starts at 0. */
static inline CvgRowDot
cvg_row_walk_unit(const CvgRowParts *parts, int *at, uint32 id)
{
	while (*at < parts->nunits && parts->units[*at].id < id)
		(*at)++;
	return *at < parts->nunits && parts->units[*at].id == id ? parts->units[*at].dot : parts->birth;
}

/* One of the clocks of a replica, by offsetof(CvgRowReplica, ...). */
static inline CvgStamp
cvg_row_clock_entry(const CvgRowReplica *rep, size_t field)
{
	return *(const CvgStamp *) ((const char *) rep + field);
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

/* The first byte: version above, flags below. */
#define ROW_VERSION_SHIFT	5
#define ROW_HEAD			(CVG_ROWSTATE_VERSION << ROW_VERSION_SHIFT)
#define ROW_FLAG_DELETED	0x01
#define ROW_FLAG_CELLS		0x02
#define ROW_FLAG_ANEW		0x04
#define ROW_FLAG_ENDS		0x08
#define ROW_FLAGS_MASK		0x1f
#define ROW_FLAGS_KNOWN		(ROW_FLAG_DELETED | ROW_FLAG_CELLS | ROW_FLAG_ANEW | ROW_FLAG_ENDS)

/*
 * Most bytes of a dot, and of a replica with its stamp, and its dots in four clocks, but without
 * its id.
 */
#define ROW_MAX_DOT_BYTES		(3 + CVG_MAX_VARINT_SIZE)
#define ROW_MAX_REPLICA_BYTES	(1 + CVG_MAX_VARINT_SIZE + 4 * ROW_MAX_DOT_BYTES)

/* Of the flags, the shape, the birth, and the counts of four clocks. */
#define ROW_MAX_FIXED_BYTES		(1 + 2 * 3 + ROW_MAX_DOT_BYTES + 4 * 3)

/* Parse and check a state.  On failure the parts are empty, and there is nothing to free. */
extern CvgStatus cvg_row_parse(CvgSlice bytes, CvgRowParts *parts, CvgError *err);

/* Like cvg_row_parse(), but an empty slice means "no row" and gives empty parts. */
extern CvgStatus cvg_row_load(CvgSlice state, CvgRowParts *parts);

/*
 * Load only the flags, the row clock, the birth and the units.  An empty or invalid state gives no
 * replicas.
 */
extern void cvg_row_load_clock(CvgSlice state, CvgRowParts *parts);

extern void cvg_row_encode(const CvgRowParts *parts, CvgBuf *out);

/* ---- rowstate_sole.c ---- */

/*
 * Insert or delete a row that only this replica has written, without taking its state apart: that
 * is nearly every row of a reload.  The result is that of cvg_rowstate_write_at() for a write
 * without a mark or cells.  False, with nothing appended, if that function has to do it.
 */
extern bool cvg_row_write_sole(bool insert, CvgSlice old, CvgSlice replica, CvgStamp stamp,
							   CvgBuf *out);

#endif							/* CVG_CORE_ROW_ROWSTATE_PARTS_H */
