/*-------------------------------------------------------------------------
 *
 * rowstate_parts.h
 *	  A decoded row state, for the files of core/row only.
 *
 * rowstate.h explains row states.  In short: a *dot* is a replica id and a timestamp, and
 * identifies one write.  A state has a vector clock of the writes that the row includes, the dot of
 * the row's insert (its *birth*), and a dot for each *unit*, usually a column, that was written
 * since.  A unit with a merge strategy may also have a *cell* (rowcell.h).
 *
 * The decoded state, CvgRowParts, lives on the caller's stack and has room for the usual row; only
 * a row with many writers or many separately written units allocates.  Replica ids point into the
 * bytes that were parsed.
 *
 * A delete may *end* a row: a concurrent insert of the key then begins another row, which inherits
 * nothing that the delete saw.  A deleted row may be inserted *anew*: all writes that have not seen
 * that insert are then lost.  So are all writes of an earlier *tenure*.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_ROWSTATE_PARTS_H
#define CVG_CORE_ROW_ROWSTATE_PARTS_H

#include "core/row/old_leaves.h"

#define CVG_ROW_INLINE_REPLICAS 16
#define CVG_ROW_INLINE_UNITS	16

/* A dot inside one state.  Replicas are sorted by id, so their indexes compare as their ids do. */
typedef struct CvgRowDot
{
	CvgStamp	stamp;			/* 0 in the null dot */
	int			replica;		/* index into CvgRowParts.replicas */
} CvgRowDot;

/* One replica's entry in every clock of the state; 0 where absent. */
typedef struct CvgRowReplica
{
	CvgSlice	id;
	CvgStamp	vc;				/* the row clock: its latest write of any kind */
	CvgStamp	w;				/* its latest insert or update that is not passive */
	CvgStamp	d;				/* its latest delete */
	CvgStamp	o;				/* its latest write that a delete has observed */
	CvgStamp	e;				/* its latest delete that an insert has observed */
	int			to;				/* during a merge: its index in the merged state */
} CvgRowReplica;

/* A unit that was written after the row's birth. */
typedef struct CvgRowUnit
{
	uint32		id;
	CvgRowDot	dot;			/* always larger than the birth */
} CvgRowUnit;

/* A delete that has *ended* a row (see CvgLocalWrite).  It is kept until a row is born after it. */
typedef struct CvgRowEnd
{
	CvgRowDot	dot;
	CvgRowDot	birth;			/* of the row that it ended */
	CvgSlice	undone;			/* cancels the CRDT values that the delete saw; opaque */
} CvgRowEnd;

/* A unit's cell: rowcell.h. */
typedef struct CvgRowCell
{
	uint32		unit;
	CvgSlice	body;
	uint8	   *owned;			/* body.data if that is palloc'ed and ours to free; else NULL */
} CvgRowCell;

/* A decoded row state. */
typedef struct CvgRowParts
{
	bool		deleted;		/* ever deleted: d is not empty */
	bool		anew;			/* the birth began the row anew (see CvgLocalWrite) */
	bool		ends;			/* some delete has ended the row */
	int			nended;
	CvgRowEnd  *ended;			/* by ascending dot; NULL if there are none */
	int			ncells;
	CvgRowCell *cells;			/* by ascending unit; NULL if there are none */
	int			nreplicas;
	int			nunits;
	int			max_replicas;
	int			max_units;
	CvgRowDot	birth;
	CvgStamp	tenure;			/* the delete after which the row has got the key, or 0 */
	CvgStamp	left;			/* the latest delete that has given it another key, or 0 */
	CvgRowReplica *replicas;	/* by ascending id; the inline array, or palloc'ed */
	CvgRowUnit *units;			/* by ascending id; the inline array, or palloc'ed */
	CvgRowReplica inline_replicas[CVG_ROW_INLINE_REPLICAS];
	CvgRowUnit	inline_units[CVG_ROW_INLINE_UNITS];
} CvgRowParts;

/* Initialize empty parts. */
extern void cvg_row_init(CvgRowParts *parts);

/*
 * Free what the parts have allocated, and leave them empty.  This is safe after a failed parse,
 * too.
 */
extern void cvg_row_free(CvgRowParts *parts);

/* Make room for this many replicas and units in total, keeping what is there. */
extern void cvg_row_reserve(CvgRowParts *parts, int nreplicas, int nunits);

/* Return a unit's cell, or NULL if it has none. */
extern const CvgRowCell *cvg_row_cell(const CvgRowParts *parts, uint32 unit);

/* Return a unit's entry, or NULL if it has no dot of its own. */
extern CvgRowUnit *cvg_row_unit(const CvgRowParts *parts, uint32 id);

/* Return a replica's entry, or NULL if it has not written the row. */
extern const CvgRowReplica *cvg_row_replica(const CvgRowParts *parts, CvgSlice id);

/*
 * Return a unit's entry, adding it with the null dot if it is missing.  "room" is how many units
 * the caller may still add, including this one, so that the array grows only once.
 */
extern CvgRowUnit *cvg_row_enter_unit(CvgRowParts *parts, uint32 id, int room);

/* Give a unit a cell, which takes over the memory of the body; NULL removes the cell. */
extern void cvg_row_set_cell(CvgRowParts *parts, uint32 unit, CvgBuf *body);

/* Append a delete that ends the row.  Its dot must be larger than those of the others. */
extern void cvg_row_add_end(CvgRowParts *parts, CvgRowEnd end);

/* Does the row clock cover a dot? */
extern bool cvg_row_covers(const CvgRowParts *parts, CvgDot dot);

/*
 * Is the write with this dot "over", that is, part of an earlier row of this key?  It is if a
 * delete has ended the row and seen the write, and the row now lives by an insert that no delete
 * has seen.
 */
extern bool cvg_row_is_over(const CvgRowParts *parts, CvgDot dot);

/* Return the largest dot of one of the clocks; "field" is that clock's offset in CvgRowReplica. */
extern CvgRowDot cvg_row_max_dot(const CvgRowParts *parts, size_t field);

/* Return a dot with its replica id in place of the index. */
extern CvgDot cvg_row_public_dot(const CvgRowParts *parts, CvgRowDot dot);

/* Return the dot of a unit's latest write: its own, or else the birth. */
extern CvgDot cvg_row_unit_dot(const CvgRowParts *parts, uint32 unit);

/*
 * Return a unit's own dot or else the birth, for a caller that asks in ascending order of id.  *at
 * keeps the position between calls, and starts at 0.
 */
static inline CvgRowDot
cvg_row_walk_unit(const CvgRowParts *parts, int *at, uint32 id)
{
	while (*at < parts->nunits && parts->units[*at].id < id)
		(*at)++;
	return *at < parts->nunits && parts->units[*at].id == id ? parts->units[*at].dot : parts->birth;
}

/* Return a replica's entry in one of the clocks; "field" is offsetof(CvgRowReplica, ...). */
static inline CvgStamp
cvg_row_clock_entry(const CvgRowReplica *rep, size_t field)
{
	return *(const CvgStamp *) ((const char *) rep + field);
}

/* Compare two dots of the same state by timestamp, and then by replica. */
static inline int
cvg_row_dot_cmp(CvgRowDot a, CvgRowDot b)
{
	if (a.stamp != b.stamp)
		return a.stamp < b.stamp ? -1 : 1;
	return a.replica < b.replica ? -1 : (a.replica > b.replica ? 1 : 0);
}

/* ---- bytes: rowstate_codec.c ---- */

#define CVG_ROWSTATE_VERSION	1

/* The first byte of a state has the version in its high bits, and flags in its low bits. */
#define ROW_VERSION_SHIFT	5
#define ROW_HEAD			(CVG_ROWSTATE_VERSION << ROW_VERSION_SHIFT)
#define ROW_HEAD_TENURE		(2 << ROW_VERSION_SHIFT)
#define ROW_FLAG_DELETED	0x01
#define ROW_FLAG_CELLS		0x02
#define ROW_FLAG_ANEW		0x04
#define ROW_FLAG_ENDS		0x08
#define ROW_FLAG_PASSIVE	0x10

/* Has a state with this first byte version 2, because it has a tenure or its row has left? */
static inline bool
cvg_row_has_tenure(uint8 head)
{
	return head >> ROW_VERSION_SHIFT == ROW_HEAD_TENURE >> ROW_VERSION_SHIFT;
}

/* Is the latest write of any replica a passive update? */
static inline bool
cvg_row_has_passive(const CvgRowParts *parts)
{
	for (int i = 0; i < parts->nreplicas; i++)
	{
		if (parts->replicas[i].vc > Max(parts->replicas[i].w, parts->replicas[i].d))
			return true;
	}
	return false;
}

/* The largest encoded size of a dot, and of a replica's entries in all clocks without its id. */
#define ROW_MAX_DOT_BYTES		(3 + CVG_MAX_VARINT_SIZE)
#define ROW_MAX_REPLICA_BYTES	(1 + CVG_MAX_VARINT_SIZE + 4 * ROW_MAX_DOT_BYTES)

/*
 * The largest encoded size of the flags, the counts of replicas and units, the birth, the
 * lengths of four clocks, and the two numbers of version 2.
 */
#define ROW_MAX_FIXED_BYTES		(1 + 2 * 3 + ROW_MAX_DOT_BYTES + 4 * 3 + 2 * CVG_MAX_VARINT_SIZE)

/* Parse and check a state.  On failure the parts are empty, and there is nothing to free. */
extern CvgStatus cvg_row_parse(CvgSlice bytes, CvgRowParts *parts, CvgError *err);

/* Parse and check a state as cvg_row_parse() does, but return empty parts for an empty slice. */
extern CvgStatus cvg_row_load(CvgSlice state, CvgRowParts *parts);

/*
 * Load only the flags, the row clock, the birth and the units.  An empty or invalid state gives no
 * replicas.
 */
extern void cvg_row_load_clock(CvgSlice state, CvgRowParts *parts);

/* Append the bytes of a state.  It must have no unit whose dot is not larger than the birth. */
extern void cvg_row_encode(const CvgRowParts *parts, CvgBuf *out);

/* ---- rowstate_sole.c ---- */

/*
 * Append the state after an insert or delete of a row that only this replica has written.  This is
 * a fast path that does not build a CvgRowParts, and serves nearly every row when a table is
 * reloaded.
 *
 * The result is that of cvg_rowstate_write_at() for a write that is not "marked" and has no cells.
 * Returns false, with nothing appended, if the caller has to use that function.
 */
extern bool cvg_row_write_sole(bool insert, CvgSlice old, CvgSlice replica, CvgStamp stamp,
							   CvgBuf *out);

/* Likewise for cvg_rowstate_vacate(), if it would return true. */
extern bool cvg_row_vacate_sole(CvgSlice tombstone, CvgBuf *out);

#endif							/* CVG_CORE_ROW_ROWSTATE_PARTS_H */
