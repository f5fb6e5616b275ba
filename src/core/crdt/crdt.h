/*-------------------------------------------------------------------------
 *
 * crdt.h
 *	  What all CRDT values have in common: their header, a table of
 *	  operations, and limits.
 *
 * A value is a version byte (1), a type tag, a byte of flags, and a body.  The
 * tag lets values be nested, and lets code that only moves them about (apply,
 * maps, the fuzzers) work on any type through CvgCrdtOps.
 *
 * Bodies are canonical: equal states are equal bytes, whatever order of
 * updates and merges led to them.  Equality, hashing and the lattice order
 * rely on this; a <= b means merge(a, b) = b.
 *
 * Dots, and how many a value remembers
 * ------------------------------------
 * Each update draws a dot, a pair of replica id and clock stamp that is never
 * used again.  A replica's stamps grow, but those in one value have gaps.  So
 * "this value has every update of replica r up to stamp s" only holds where
 * there is a single line of history, in which each update by r started from a
 * state with all of r's earlier ones.  A replicated column is like that,
 * because the row lock serializes its writers.  A value that was copied (to
 * another row, a variable, a client) and then updated in both places is not:
 * each branch has dots of r that the other lacks, with interleaved stamps.
 *
 * Therefore a value keeps the exact stamps of each replica's latest
 * CVG_CRDT_RECENT updates, and only summarizes older ones, as "all up to this
 * stamp" (counters) or "all in this range" (dotset.h).  Two branches merge
 * exactly unless one replica has made more updates than that in one of them
 * since they last met.  Beyond that, an update in one branch may be taken for
 * part of the other, and is lost.  This never happens with a single line of
 * history.  Only updates summarize, merges do not, so merge is a lattice join
 * for any two valid values, whatever their history.
 *
 * Assignment
 * ----------
 * A value that is assigned to a column is one of two things, and
 * cvg_crdt_assign() decides which:
 *	- The column's own value, read earlier and perhaps changed.  The two have
 *	  an update in common.  It is merged, so that what others did in the
 *	  meantime is not undone.
 *	- Any other value.  Only what it reads as matters: the column gets the
 *	  updates that lead there, so it behaves like a column of a plain type.
 *
 * A value made from a plain one (a number, an array, a literal without
 * history, the empty value) is always of the second kind.  Its dots cannot
 * tell, as they may be as old as the cached plan that holds it.  So it is
 * flagged CVG_CRDT_PLAIN, which the first operation turns into CVG_CRDT_MADE.
 * Flags are not part of the state: equality, hash and order ignore them, and
 * they are cleared before a value is stored in a row or sent to a peer.
 *
 * A delta holds exactly what is new, and may be merged late or twice, into a
 * state that has its base.  It must not be updated, because summarizing its
 * history would claim the updates that it leaves out.
 *
 * Shapiro et al. 2011; deltas: Almeida, Shoker, Baquero 2018.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_CRDT_CRDT_H
#define CVG_CORE_CRDT_CRDT_H

#include "core/base/buf.h"
#include "core/base/scan.h"

#define CVG_CRDT_VERSION	1
#define CVG_CRDT_HEADER		3

/* Flags */
#define CVG_CRDT_PLAIN			0x01	/* made from a plain value */
#define CVG_CRDT_MADE			0x02	/* and updated since then */

/* Largest value, header included. */
#define CVG_CRDT_MAX_BYTES	((size_t) 64 * 1024 * 1024)

/* Exact stamps kept per replica; see above. */
#define CVG_CRDT_RECENT		32

/* Stored: never renumber. */
typedef enum CvgCrdtTag
{
	CVG_CRDT_GCOUNTER = 1,
	CVG_CRDT_PNCOUNTER = 2,
	CVG_CRDT_BCOUNTER = 3,
	CVG_CRDT_MAXREG = 4,
	CVG_CRDT_MINREG = 5,
	CVG_CRDT_LWWREG = 6,
	CVG_CRDT_MVREG = 7,
	CVG_CRDT_EWFLAG = 8,
	CVG_CRDT_DWFLAG = 9,
	CVG_CRDT_GSET = 10,
	CVG_CRDT_TWOPSET = 11,
	CVG_CRDT_ORSET = 12,
	CVG_CRDT_RWSET = 13,
	CVG_CRDT_ORMAP = 14,
	CVG_CRDT_CART = 15,
	CVG_CRDT_DOCUMENT = 16
} CvgCrdtTag;

/*
 * A source of dots for an operation that makes any number of updates.  They
 * are new, of one replica, ascending, and later than "after".  next returns
 * the first of n dots with consecutive stamps.
 */
typedef struct CvgDotSupply CvgDotSupply;
struct CvgDotSupply
{
	CvgDot		(*next) (CvgDotSupply *supply, int n);
	CvgStamp	after;
	void	   *arg;			/* for the use of next */
};

/* Made-up dots, for a value that is only going to be read. */
extern CvgDotSupply cvg_dummy_dots(void);

static inline CvgDot
cvg_next_dot(CvgDotSupply *supply)
{
	return supply->next(supply, 1);
}

/*
 * The operations of one type.  A reader spans a whole value and stands at the
 * start of its body, so types that share a function can tell which they are by
 * cvg_crdt_tag().  A function that takes readers appends only a body; one that
 * takes slices appends a whole value.  Only check is given invalid values.
 */
typedef struct CvgCrdtOps
{
	CvgCrdtTag	tag;
	const char *name;			/* of the SQL type, without schema */
	CvgSlice	bottom;			/* the value without any updates */

	/* Read the whole body; a failure goes into the reader's status. */
	void		(*check) (CvgReader *r);

	/* Least upper bound.  Total: never fails. */
	void		(*merge) (CvgReader a, CvgReader b, CvgBuf *out);

	/* A small value d with merge(old, d) = merge(old, new). */
	void		(*delta) (CvgReader old, CvgReader new, CvgBuf *out);

	/* Largest stamp in the value, 0 if none; NULL for a type without dots. */
	CvgStamp	(*latest) (CvgReader r);

	/*
	 * Undo every update that the value has seen, so that only concurrent ones
	 * survive; NULL for a type that cannot.  This decides how a map stores the
	 * type (ormap.h), so it must never change.
	 */
	void		(*reset) (CvgReader r, CvgBuf *out);

	/*
	 * The text form.  Its end can be recognized, so that it can be nested.
	 * The caller of parse checks the result.
	 */
	void		(*print) (CvgReader r, CvgBuf *out);
	void		(*parse) (const struct CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out);

	/*
	 * Update old until it reads as new does, ignoring the dots of new.  Fails
	 * with CVG_E_FORBIDDEN if that takes an update that the type does not have
	 * (a grow-only set cannot lose elements), CVG_E_OVERFLOW or CVG_E_LIMIT.
	 * NULL if a merge does it, as for maxreg.
	 */
	CvgStatus	(*assign) (CvgSlice old, CvgSlice new, CvgDotSupply *dots,
						   CvgBuf *out);

	/* Do two values share an update?  True if in doubt; NULL if the type cannot tell. */
	bool		(*akin) (CvgSlice a, CvgSlice b);

	/* Make a value that reads as this JSON, by updating the bottom. */
	CvgStatus	(*from_json) (const struct CvgCrdtOps *ops, CvgSlice json,
							  CvgDotSupply *dots, CvgBuf *out);

	/* Append what a value reads as, as JSON. */
	void		(*print_json) (CvgSlice value, CvgBuf *out);

	/* Drop what two large values have in common (cvg_causal_trim()); may be NULL. */
	bool		(*trim) (CvgSlice *a, CvgSlice *b, CvgBuf *small);

	/* Further operations of sets (set.h) and counters (counter.h); NULL for other types. */
	const struct CvgSetOps *set;
	const struct CvgCounterOps *counter;
} CvgCrdtOps;

/* The first fields of a CvgCrdtOps.  The body of a bottom is empty, or one zero byte. */
#define CVG_CRDT_NAMED(type_tag, type_name, zeros) \
	.tag = type_tag, \
	.name = type_name, \
	.bottom = {(const uint8[]) {CVG_CRDT_VERSION, type_tag, 0, 0}, CVG_CRDT_HEADER + (zeros)}

extern const CvgCrdtOps cvg_gcounter_ops, cvg_pncounter_ops, cvg_bcounter_ops;
extern const CvgCrdtOps cvg_maxreg_ops, cvg_minreg_ops;
extern const CvgCrdtOps cvg_lwwreg_ops, cvg_mvreg_ops, cvg_ewflag_ops, cvg_dwflag_ops;
extern const CvgCrdtOps cvg_gset_ops, cvg_twopset_ops, cvg_orset_ops, cvg_rwset_ops;
extern const CvgCrdtOps cvg_ormap_ops, cvg_cart_ops, cvg_document_ops;

/* Look up a type by its tag; NULL if there is none. */
extern const CvgCrdtOps *cvg_crdt_ops(uint8 tag);

/* The type of a valid value. */
#define cvg_crdt_ops_of(value)	cvg_crdt_ops((value).data[1])

/* Look up a type by its name; NULL if there is none. */
extern const CvgCrdtOps *cvg_crdt_ops_by_name(CvgSlice name);

/*
 * Operations on whole values.  cvg_crdt_validate() accepts any type if ops is
 * NULL.  The others expect valid values of one type.  Those that append to out
 * can only fail with CVG_E_LIMIT, and then append nothing.
 */
extern CvgStatus cvg_crdt_validate(const CvgCrdtOps *ops, CvgSlice value,
								   CvgError *err);
extern void cvg_crdt_bottom(const CvgCrdtOps *ops, CvgBuf *out);
extern CvgStatus cvg_crdt_merge(CvgSlice a, CvgSlice b, CvgBuf *out);
extern CvgStatus cvg_crdt_delta(CvgSlice old, CvgSlice new, CvgBuf *out);
extern CvgStamp cvg_crdt_latest(CvgSlice value);
extern CvgOrder cvg_crdt_compare(CvgSlice a, CvgSlice b);

/*
 * What a column that holds old holds after new is assigned to it; see
 * "Assignment" above.  plain: treat new as made from a plain value.  The result
 * has no flags.  If dots->after is 0, it is set to the latest stamp of the two.
 */
extern CvgStatus cvg_crdt_assign(CvgSlice old, CvgSlice new, bool plain,
								 CvgDotSupply *dots, CvgBuf *out);

static inline bool
cvg_crdt_is_plain(CvgSlice value)
{
	return (value.data[2] & CVG_CRDT_PLAIN) != 0;
}

/* Was it made from a plain value, whatever was done to it since? */
static inline bool
cvg_crdt_is_made(CvgSlice value)
{
	return value.data[2] != 0;
}

/* Flag what was appended to out from start on. */
static inline void
cvg_crdt_set_plain(CvgBuf *out, size_t start)
{
	out->data[start + 2] = CVG_CRDT_PLAIN;
}

/*
 * Append what a value reads as, as JSON: a number for a counter; a number,
 * string or null for an extremum; the latest value or null for a register; a
 * boolean for a flag; an array of strings for a set; a string for a document;
 * an object for a map or cart.
 */
extern void cvg_crdt_print_plain(CvgSlice value, CvgBuf *out);

/*
 * Append a new value that reads as a JSON text; in a map, objects become maps
 * and all else registers.  CVG_E_MALFORMED if the type cannot hold that;
 * also CVG_E_SYNTAX, CVG_E_DUPLICATE, CVG_E_OVERFLOW, CVG_E_LIMIT.
 */
extern CvgStatus cvg_crdt_from_json(const CvgCrdtOps *ops, CvgSlice json,
									CvgDotSupply *dots, CvgBuf *out);

/* Append a value without its flags. */
extern void cvg_crdt_put_unflagged(CvgSlice value, CvgBuf *out);

/* Append the result of an update that has nothing to do; returns CVG_OK. */
extern CvgStatus cvg_crdt_put_unchanged(CvgSlice value, CvgBuf *out);

/* Equality of states, ignoring the flags. */
extern bool cvg_crdt_eq(CvgSlice a, CvgSlice b);

/* CVG_E_FORBIDDEN if the type has no reset. */
extern CvgStatus cvg_crdt_reset(CvgSlice value, CvgBuf *out);

/* Text form; to be parsed, the whole text must be one value. */
extern void cvg_crdt_print(CvgSlice value, CvgBuf *out);
extern CvgStatus cvg_crdt_parse(const CvgCrdtOps *ops, CvgSlice text,
								CvgBuf *out, CvgError *err);

/* Parse one value in a longer text; failures go into the scanner. */
extern void cvg_crdt_scan(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out);

/*
 * For the types.  Begin with the header of a new value, or of an update of a
 * value.  cvg_crdt_finish() takes back what was appended from "start" on if
 * the update failed or the value became too large.
 */
extern void cvg_crdt_put_header(const CvgCrdtOps *ops, CvgBuf *out);
extern void cvg_crdt_put_header_of(CvgSlice value, CvgBuf *out);
extern CvgStatus cvg_crdt_finish(CvgStatus status, size_t start, CvgBuf *out);

/* Append a merge without flags, however large it is. */
extern void cvg_crdt_put_merged(CvgSlice a, CvgSlice b, CvgBuf *out);

/* Reader of the body of a valid value. */
static inline CvgReader
cvg_crdt_body(CvgSlice value)
{
	return (CvgReader) {value.data, value.len, CVG_CRDT_HEADER};
}

static inline CvgCrdtTag
cvg_crdt_tag(const CvgReader *body)
{
	return (CvgCrdtTag) body->data[1];
}

/* id@stamp */
static inline CvgDot
cvg_scan_dot(CvgScanner *s)
{
	CvgSlice	id = cvg_scan_id(s);

	return (CvgDot) {id, cvg_scan_at_stamp(s)};
}

/* A stamp or 0 as a varint. */
static inline CvgStamp
cvg_get_stamp(CvgReader *r)
{
	uint64		v = cvg_get_varint(r);

	if (v > (uint64) PG_INT64_MAX)
	{
		cvg_reader_fail(r, CVG_E_OVERFLOW);
		return 0;
	}
	return (CvgStamp) v;
}

#endif							/* CVG_CORE_CRDT_CRDT_H */
