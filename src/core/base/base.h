/*-------------------------------------------------------------------------
 *
 * base.h
 *	  What every core file builds on: status codes, byte slices, dots, limits.
 *
 * Core is the part of pg_converge that runs without a server, in the
 * simulator, the fuzzers and the unit tests.  It reads no clock, setting or
 * catalog, raises no errors and knows nothing of Datums.  Time, randomness,
 * node names and policy come in as arguments; failures go out as a CvgStatus.
 * Its files are compiled twice: into the extension, and with -DFRONTEND for
 * the programs in test/.  They allocate with palloc, which both sides have.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_BASE_BASE_H
#define CVG_CORE_BASE_BASE_H

#ifdef FRONTEND
#include "postgres_fe.h"
#else
#include "postgres.h"
#endif

/* A replica id is 1..CVG_MAX_REPLICA_ID bytes of valid UTF-8 or ASCII. */
#define CVG_MAX_REPLICA_ID	63

/* Units of a row: no more than PostgreSQL has columns. */
#define CVG_MAX_UNITS		1600

/* Upper bound of entries in one vector clock. */
#define CVG_MAX_CLOCK		10000

/*
 * A reading of a hybrid logical clock, with the epoch and unit of timestamptz;
 * always > 0 in a dot.  Kulkarni et al. 2014 keep (physical, logical); one
 * number suffices here: stamps are unique per replica, and a burst faster than
 * 1/us runs ahead of the wall clock until the next pause.
 */
typedef int64 CvgStamp;

/* The next stamp: larger than last, and not behind now. */
static inline CvgStamp
cvg_hlc_next(CvgStamp last, CvgStamp now)
{
	return now > last ? now : last + 1;
}

/* The clock after it has seen a foreign stamp, which the caller has checked is not too far ahead. */
static inline CvgStamp
cvg_hlc_observe(CvgStamp last, CvgStamp seen)
{
	return seen > last ? seen : last;
}

/*
 * Outcome of a core function that can fail.  cvg_status_message() has the
 * text; the SQL layer maps it to an SQLSTATE (src/node/backend/errors.h).
 */
typedef enum CvgStatus
{
	CVG_OK = 0,
	CVG_E_TRUNCATED,			/* input ends too early */
	CVG_E_TRAILING,				/* bytes after the end */
	CVG_E_VERSION,				/* version byte not known here */
	CVG_E_MALFORMED,			/* a length, tag or flag is impossible */
	CVG_E_NOT_CANONICAL,		/* not sorted, duplicate, zero, overlong */
	CVG_E_LIMIT,				/* more than the format allows */
	CVG_E_OVERFLOW,				/* arithmetic left the int64 range */
	CVG_E_BAD_ID,				/* replica id empty, too long, bad bytes */
	CVG_E_SYNTAX,				/* text form is not readable */
	CVG_E_DUPLICATE,			/* the same name twice in a text form */
	CVG_E_FORBIDDEN,			/* understood, but not allowed */
	CVG_E_CHECKSUM				/* bytes are not what was written */
} CvgStatus;

/* Where and why decoding stopped.  offset is in bytes from the start. */
typedef struct CvgError
{
	CvgStatus	status;
	size_t		offset;
} CvgError;

/* Borrowed bytes; the owner is whoever made them.  data may be NULL if len is 0. */
typedef struct CvgSlice
{
	const uint8 *data;
	size_t		len;
} CvgSlice;

/* Borrowed identity of one write. */
typedef struct CvgDot
{
	CvgSlice	replica;		/* empty in the null dot */
	CvgStamp	stamp;			/* 0 in the null dot */
} CvgDot;

#define CVG_NO_DOT	((CvgDot) {{NULL, 0}, 0})

/* Relation of two clocks. */
typedef enum CvgOrder
{
	CVG_EQUAL = 0,
	CVG_BEFORE,					/* a happens before b: a < b */
	CVG_AFTER,					/* a > b */
	CVG_CONCURRENT
} CvgOrder;

extern const char *cvg_status_message(CvgStatus status);
extern const char *cvg_order_name(CvgOrder order);

/* True when the bytes may serve as a replica id (see base.c for the rule). */
extern bool cvg_replica_id_valid(CvgSlice id);

/* Is this the id of some incarnation of the node: its name, or name~xxxx? */
extern bool cvg_is_incarnation(CvgSlice replica_id, CvgSlice node_name);

/* The name of the node that a replica id belongs to. */
extern CvgSlice cvg_incarnation_node(CvgSlice replica_id);

/* The id of a column or path in row states: XXH32 of its name, but never 0. */
extern uint32 cvg_unit_id(CvgSlice name);

/* A palloc'ed copy of the bytes, with a NUL after them. */
extern CvgSlice cvg_slice_copy(CvgSlice s);

/* Copy a replica id into a buffer of CVG_MAX_REPLICA_ID + 1 bytes, as a string. */
extern void cvg_id_copy(char *dst, CvgSlice id);

/* For qsort() and bsearch(). */
extern int	cvg_uint32_cmp(const void *a, const void *b);
extern int	cvg_int64_cmp(const void *a, const void *b);

/*
 * Make room for element n of a palloc'ed array that grows one element at a time; with
 * n = 0, allocate it.  Returns the array, which may have moved.
 */
extern void *cvg_grow(void *array, size_t n, size_t size);

/* Sort slices and drop duplicates; returns how many are left. */
extern int	cvg_slices_sort(CvgSlice *slices, int n);

/* Index of the first of n sorted slices that is not less than the given one. */
extern int	cvg_slices_find(const CvgSlice *sorted, int n, CvgSlice slice);

/* A zeroed array of n elements and a spare one.  These arrays may exceed 1 GB. */
extern void *cvg_array_alloc(size_t n, size_t width);

/* Make room for more elements in an array, which may be NULL at first. */
extern void *cvg_array_reserve(void *array, int used, int *max, uint64 more, size_t width);

/* Append an uninitialized element to such an array; yields a pointer to it. */
#define CVG_PUSH(array, n, max) \
	((n) < (max) ? &(array)[(n)++] : \
	 ((array) = cvg_array_reserve((array), (n), &(max), 1, sizeof(*(array))), &(array)[(n)++]))

static inline CvgSlice
cvg_slice(const void *data, size_t len)
{
	return (CvgSlice) {(const uint8 *) data, len};
}

static inline CvgSlice
cvg_slice_cstring(const char *str)
{
	return cvg_slice(str, strlen(str));
}

/* The bytes as a palloc'ed string. */
static inline char *
cvg_slice_string(CvgSlice s)
{
	return (char *) cvg_slice_copy(s).data;
}

/* Byte order, shorter first on a tie: the order of ids in every format. */
static inline int
cvg_slice_cmp(CvgSlice a, CvgSlice b)
{
	size_t		n = a.len < b.len ? a.len : b.len;
	int			c = n > 0 ? memcmp(a.data, b.data, n) : 0;

	if (c != 0)
		return c;
	return a.len < b.len ? -1 : (a.len > b.len ? 1 : 0);
}

static inline bool
cvg_slice_eq(CvgSlice a, CvgSlice b)
{
	return a.len == b.len && (a.len == 0 || memcmp(a.data, b.data, a.len) == 0);
}

/* Order of dots: stamp first, then replica id.  The tie-break of every merge. */
static inline int
cvg_dot_cmp(CvgStamp astamp, CvgSlice aid, CvgStamp bstamp, CvgSlice bid)
{
	if (astamp != bstamp)
		return astamp < bstamp ? -1 : 1;
	return cvg_slice_cmp(aid, bid);
}

static inline int
cvg_dots_cmp(CvgDot a, CvgDot b)
{
	return cvg_dot_cmp(a.stamp, a.replica, b.stamp, b.replica);
}

static inline CvgDot
cvg_dot_later(CvgDot a, CvgDot b)
{
	return cvg_dots_cmp(a, b) >= 0 ? a : b;
}

/* The relation of two clocks, given whether each has something that the other lacks. */
static inline CvgOrder
cvg_order_of(bool a_more, bool b_more)
{
	if (a_more)
		return b_more ? CVG_CONCURRENT : CVG_AFTER;
	return b_more ? CVG_BEFORE : CVG_EQUAL;
}

/* Fill *err (may be NULL) and return the status, for "return cvg_fail(...)". */
static inline CvgStatus
cvg_fail(CvgError *err, CvgStatus status, size_t offset)
{
	if (err != NULL)
		*err = (CvgError) {status, offset};
	return status;
}

/* -1, 0 or 1 for two numbers. */
#define CVG_SIGN_OF(a, b)	(((a) > (b)) - ((a) < (b)))

#endif							/* CVG_CORE_BASE_BASE_H */
