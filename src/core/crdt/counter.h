/*-------------------------------------------------------------------------
 *
 * counter.h
 *	  Counters: gcounter and pncounter (pncounter.c), and bcounter (bcounter.h).
 *
 * Every counter has a part for each replica: its id, the totals of its older
 * updates, and its recent updates one by one, ended by a zero byte.  The totals
 * reach up to a stamp, the base.  Parts are sorted by id, and a bcounter has its
 * bound before them.  A merge takes the later totals and the union of the
 * recent updates that come after them.
 *
 * Bodies are walked part by part, and an unchanged part is copied as it is.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_COUNTER_H
#define CVG_CORE_CRDT_COUNTER_H

#include "core/crdt/crdt.h"

/*
 * Add n by the update (replica, stamp).  CVG_E_OVERFLOW if the value would
 * leave the int64 range; CVG_E_FORBIDDEN if the stamp is not larger than the
 * replica's latest, or if n is negative in a gcounter or beyond the replica's
 * rights in a bcounter; CVG_E_BAD_ID.  Adding 0 changes nothing.
 */
extern CvgStatus cvg_counter_add(CvgSlice counter, CvgSlice replica, CvgStamp stamp, int64 n, CvgBuf *out);

/* The value, clamped.  CVG_E_OVERFLOW if merged contributions add up to more than an int64. */
extern CvgStatus cvg_counter_value(CvgSlice counter, int64 *value);

/*
 * Contributions to a gcounter or pncounter, in id order: begin with
 * cvg_crdt_body().  An amount beyond int64 sets the reader's status.
 */
extern bool cvg_counter_next(CvgReader *r, CvgSlice *replica, int64 *amount);

/* Was a pncounter surely negative for a writer who had seen the updates up to a clock? */
extern bool cvg_pncounter_was_negative(CvgSlice counter, CvgSlice seen);

/* --- for the types ------------------------------------------------------- */

/* One recent update. */
typedef struct CvgCount
{
	CvgStamp	stamp;
	int			kind;			/* up to the type */
	int64		amount;
	CvgSlice	to;				/* bcounter: who is handed rights */
} CvgCount;

/* Iterator over the recent updates of a part. */
typedef struct CvgRecent
{
	CvgReader	r;
	CvgSlice	id;
	CvgCount	u;				/* the current one; at first only the base's stamp */
} CvgRecent;

typedef struct CvgPart
{
	CvgSlice	id;
	CvgReader	totals;
	CvgStamp	base;			/* 0: there are no totals */
	CvgRecent	recent;
	int			nrecent;
	CvgStamp	latest;			/* the next update must be later */
	CvgSlice	bytes;			/* the whole part */
} CvgPart;

/* What differs between the types. */
typedef struct CvgCounterOps
{
	/* Read and check the totals; set base, and latest to their largest stamp. */
	void		(*read_totals) (CvgReader *r, CvgPart *part);

	/* Append the merged totals; returns their base. */
	CvgStamp	(*merge_totals) (const CvgPart *a, const CvgPart *b, CvgBuf *out);

	/* Append those totals that are later in new, and set *base; false if none are. */
	bool		(*delta_totals) (const CvgPart *old, const CvgPart *new, CvgStamp *base, CvgBuf *out);

	/* Append the totals, with enough updates moved into them to make room for one. */
	void		(*fold) (CvgPart *part, CvgBuf *out);

	/* Read and check the next update; append one whose stamp is step after the last. */
	bool		(*next) (CvgRecent *it);
	void		(*put) (CvgStamp step, const CvgCount *u, CvgBuf *out);

	/* Merge two versions of one update. */
	CvgCount	(*join) (const CvgCount *a, const CvgCount *b);

	/* cvg_counter_add() for n other than 0. */
	CvgStatus	(*add) (CvgSlice counter, CvgDot dot, int64 n, CvgBuf *out);

	/* What a part adds to the value. */
	int128		(*value) (const CvgPart *part);

	/* Text form.  print has the whole part after its id; scan_totals returns the base. */
	void		(*print) (const CvgPart *part, CvgBuf *out);
	CvgStamp	(*scan_totals) (CvgScanner *s, CvgBuf *out);
	void		(*scan_update) (CvgScanner *s, CvgCount *u);
} CvgCounterOps;

/* A bcounter's bound.  Other counters have none, and no bytes for it. */
typedef struct CvgBound
{
	bool		given;
	int64		value;
} CvgBound;

extern CvgBound cvg_get_bound(CvgReader *body);

/* The next part, fully checked; false at the end.  The reader spans a whole value. */
extern bool cvg_next_part(CvgReader *r, CvgPart *part);

/* The value, however large. */
extern int128 cvg_counter_sum(CvgReader body);

/* Append the counter with one more update; CVG_E_FORBIDDEN unless it is the replica's latest. */
extern CvgStatus cvg_counter_put(CvgSlice counter, CvgSlice replica, const CvgCount *u, CvgBuf *out);

/* cvg_counter_add(), drawing a dot unless n is 0. */
extern CvgStatus cvg_counter_change(CvgSlice counter, int64 n, CvgDotSupply *dots, CvgBuf *out);

/* The functions of CvgCrdtOps that all counters share. */
extern void cvg_counter_check(CvgReader *r);
extern void cvg_counter_merge(CvgReader a, CvgReader b, CvgBuf *out);
extern void cvg_counter_delta(CvgReader old, CvgReader new, CvgBuf *out);
extern CvgStamp cvg_counter_latest(CvgReader r);
extern void cvg_counter_print(CvgReader r, CvgBuf *out);
extern void cvg_counter_parse(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out);
extern void cvg_counter_print_json(CvgSlice value, CvgBuf *out);

#define CVG_COUNTER_OPS \
	.merge = cvg_counter_merge, \
	.delta = cvg_counter_delta, \
	.latest = cvg_counter_latest, \
	.print = cvg_counter_print, \
	.parse = cvg_counter_parse, \
	.print_json = cvg_counter_print_json

static inline bool
cvg_fits_int64(int128 v)
{
	return v >= PG_INT64_MIN && v <= PG_INT64_MAX;
}

static inline int64
cvg_clamp_int64(int128 v)
{
	return (int64) Max(Min(v, PG_INT64_MAX), PG_INT64_MIN);
}

#endif							/* CVG_CORE_CRDT_COUNTER_H */
