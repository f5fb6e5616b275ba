/*-------------------------------------------------------------------------
 *
 * parts.h
 *	  What all counters are made of: a part for each replica.
 *
 * A part is a replica id, the totals of that replica's older updates, and its
 * recent updates one by one, ended by a zero byte.  The totals reach up to a
 * stamp, the base.  Parts are sorted by id.  A merge takes the later totals
 * and the union of the recent updates that come after them.
 *
 * Bodies are walked part by part, and an unchanged part is copied as it is.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_PARTS_H
#define CVG_CORE_CRDT_PARTS_H

#include "core/crdt/crdt.h"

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
typedef struct CvgPartOps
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

	/* What a part adds to the value. */
	int128		(*value) (const CvgPart *part);

	/* Text form.  print has the whole part behind its id; scan_totals returns the base. */
	void		(*print) (const CvgPart *part, CvgBuf *out);
	CvgStamp	(*scan_totals) (CvgScanner *s, CvgBuf *out);
	void		(*scan_update) (CvgScanner *s, CvgCount *u);
} CvgPartOps;

/* The next part, fully checked; false at the end. */
extern bool cvg_parts_next(const CvgPartOps *ops, CvgReader *r, CvgPart *part);

/* The functions of CvgCrdtOps, for readers that stand at the first part. */
extern void cvg_parts_check(const CvgPartOps *ops, CvgReader *r);
extern CvgStamp cvg_parts_latest(const CvgPartOps *ops, CvgReader r);
extern void cvg_parts_merge(const CvgPartOps *ops, CvgReader ra, CvgReader rb, CvgBuf *out);
extern void cvg_parts_delta(const CvgPartOps *ops, CvgReader ro, CvgReader rn, CvgBuf *out);
extern void cvg_parts_print(const CvgPartOps *ops, CvgReader r, CvgBuf *out);
extern int128 cvg_parts_value(const CvgPartOps *ops, CvgReader r);

/* Append the parts with one more update; CVG_E_FORBIDDEN unless it is the replica's latest. */
extern CvgStatus cvg_parts_add(const CvgPartOps *ops, CvgReader r, CvgSlice replica,
							   const CvgCount *u, CvgBuf *out);

/* Read the parts of a text form, which must add up to the number in front less the bound. */
extern void cvg_parts_parse(const CvgPartOps *ops, CvgScanner *s, CvgSlice number, int64 bound, CvgBuf *out);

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

#endif							/* CVG_CORE_CRDT_PARTS_H */
