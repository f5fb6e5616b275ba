/*-------------------------------------------------------------------------
 *
 * types.h
 *	  What all SQL types share: input errors, hashing, and families of
 *	  comparison functions.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TYPES_TYPES_H
#define CVG_TYPES_TYPES_H

#include "compat.h"

#include "lib/stringinfo.h"
#include "nodes/nodes.h"

#include "core/base/buf.h"
#include "varlena.h"

#define PG_GETARG_CVG_SLICE(n)	cvg_datum_slice(PG_GETARG_DATUM(n))

/*
 * Report input that is not a value of the type.  text is what the user gave,
 * or NULL if the bytes are what is wrong.  With an ErrorSaveContext (16 and
 * later) the error is saved and the function returns.
 */
extern void cvg_report_input_error(const CvgError *err, const char *type_name,
								   const char *text, Node *escontext);

/* All bytes left in the message of a receive function. */
extern CvgSlice cvg_recv_slice(StringInfo message);

/* Hash of a varlena's bytes, for hash and hash_extended functions. */
extern Datum cvg_hash_arg(FunctionCallInfo fcinfo);
extern Datum cvg_hash_extended_arg(FunctionCallInfo fcinfo);

/* type_sort_cmp, _lt, _le, _gt and _ge of a btree class; compare(fcinfo) orders the two arguments. */
#define CVG_SORT_FUNCTIONS(type, compare) \
	CVG_FUNCTION(type##_sort_cmp) { PG_RETURN_INT32(compare(fcinfo)); } \
	CVG_FUNCTION(type##_sort_lt) { PG_RETURN_BOOL(compare(fcinfo) < 0); } \
	CVG_FUNCTION(type##_sort_le) { PG_RETURN_BOOL(compare(fcinfo) <= 0); } \
	CVG_FUNCTION(type##_sort_gt) { PG_RETURN_BOOL(compare(fcinfo) > 0); } \
	CVG_FUNCTION(type##_sort_ge) { PG_RETURN_BOOL(compare(fcinfo) >= 0); } \
	extern int cvg_needs_semicolon

/*
 * Comparisons of one of our types with a plain one on either side, such as
 * counter_eq_bigint and bigint_eq_counter.  compare(ours, plain, &isnull)
 * orders the two; it may set isnull to have NULL returned.
 */
#define CVG_COMPARISON(ours, name, plain, op, compare) \
	CVG_FUNCTION(ours##_##name##_##plain) \
	{ PG_RETURN_BOOL(compare(PG_GETARG_CVG_SLICE(0), PG_GETARG_DATUM(1), &fcinfo->isnull) op 0); } \
	CVG_FUNCTION(plain##_##name##_##ours) \
	{ PG_RETURN_BOOL(0 op compare(PG_GETARG_CVG_SLICE(1), PG_GETARG_DATUM(0), &fcinfo->isnull)); } \
	extern int cvg_needs_semicolon

#define CVG_EQUALITY(ours, plain, compare) \
	CVG_COMPARISON(ours, eq, plain, ==, compare); \
	CVG_COMPARISON(ours, ne, plain, !=, compare)

#define CVG_ORDERING(ours, plain, compare) \
	CVG_COMPARISON(ours, lt, plain, <, compare); \
	CVG_COMPARISON(ours, le, plain, <=, compare); \
	CVG_COMPARISON(ours, gt, plain, >, compare); \
	CVG_COMPARISON(ours, ge, plain, >=, compare)

#endif							/* CVG_TYPES_TYPES_H */
