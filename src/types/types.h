/*-------------------------------------------------------------------------
 *
 * types.h
 *	  What all SQL types share: input errors, and macros that define
 *	  families of functions.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TYPES_TYPES_H
#define CVG_TYPES_TYPES_H

#include "node/compat.h"

#include "lib/stringinfo.h"
#include "nodes/nodes.h"
#include "utils/fmgrprotos.h"

#include "core/base/buf.h"
#include "node/backend/varlena.h"

#define PG_GETARG_CVG_SLICE(n)	cvg_datum_slice(PG_GETARG_DATUM(n))

/*
 * Report input that is not a value of the type.  text is what the user gave,
 * or NULL if the bytes are what is wrong.  With an ErrorSaveContext (16 and
 * later) the error is saved and the function returns.
 */
extern void cvg_report_input_error(const CvgError *err, const char *type_name,
								   const char *text, Node *escontext);

/* Report bad input as cvg_report_input_error() does, with a sentence that says what is wrong. */
extern void cvg_report_invalid_value(const char *type_name, const char *text, const char *detail,
									 Node *escontext);

/* All bytes left in the message of a receive function. */
extern CvgSlice cvg_recv_slice(StringInfo message);

/* Compare the bytes of two varlena arguments.  Frees detoasted copies, as indexes call this in long loops. */
extern int	cvg_compare_args(FunctionCallInfo fcinfo, int (*compare) (CvgSlice a, CvgSlice b));

/* Call a strict function of one or two arguments that may return NULL. */
extern Datum cvg_call_nullable(PGFunction function, int nargs, const Datum *args, bool *isnull);

/* Pass the state of an aggregate on to a transition function of the server, with another value. */
extern Datum cvg_call_transition(FunctionCallInfo fcinfo, PGFunction transition, NullableDatum value);

/* A buffer for cvg_varlena_finish(). */
static inline CvgBuf
cvg_new_varlena(void)
{
	CvgBuf		buf;

	cvg_varlena_begin(&buf);
	return buf;
}

/* An SQL function that is one expression of its arguments, of type Datum or bool. */
#define CVG_EXPRESSION(name, datum) \
	CVG_FUNCTION(name) { return datum; } \
	extern int cvg_needs_semicolon

#define CVG_PREDICATE(name, condition)	CVG_EXPRESSION(name, BoolGetDatum(condition))

/* type_send, _hash and _hash_extended of a type whose equal values are equal bytes. */
#define CVG_BYTES_FUNCTIONS(type) \
	CVG_EXPRESSION(type##_send, cvg_varlena_copy(PG_GETARG_CVG_SLICE(0))); \
	CVG_EXPRESSION(type##_hash, hashvarlena(fcinfo)); \
	CVG_EXPRESSION(type##_hash_extended, hashvarlenaextended(fcinfo))

/* type_sort_cmp, _lt, _le, _gt and _ge of a btree class; compare orders the bytes of two values. */
#define CVG_SORT_FUNCTIONS(type, compare) \
	CVG_EXPRESSION(type##_sort_cmp, Int32GetDatum(cvg_compare_args(fcinfo, compare))); \
	CVG_PREDICATE(type##_sort_lt, cvg_compare_args(fcinfo, compare) < 0); \
	CVG_PREDICATE(type##_sort_le, cvg_compare_args(fcinfo, compare) <= 0); \
	CVG_PREDICATE(type##_sort_gt, cvg_compare_args(fcinfo, compare) > 0); \
	CVG_PREDICATE(type##_sort_ge, cvg_compare_args(fcinfo, compare) >= 0)

/*
 * Comparisons of one of our types with a plain one on either side, such as
 * counter_eq_bigint and bigint_eq_counter.  compare(ours, plain, &isnull)
 * orders the two; it may set isnull to have NULL returned.
 */
#define CVG_COMPARISON(ours, name, plain, op, compare) \
	CVG_PREDICATE(ours##_##name##_##plain, compare(PG_GETARG_CVG_SLICE(0), PG_GETARG_DATUM(1), &fcinfo->isnull) op 0); \
	CVG_PREDICATE(plain##_##name##_##ours, 0 op compare(PG_GETARG_CVG_SLICE(1), PG_GETARG_DATUM(0), &fcinfo->isnull))

#define CVG_EQUALITY(ours, plain, compare) \
	CVG_COMPARISON(ours, eq, plain, ==, compare); \
	CVG_COMPARISON(ours, ne, plain, !=, compare)

#define CVG_ORDERING(ours, plain, compare) \
	CVG_COMPARISON(ours, lt, plain, <, compare); \
	CVG_COMPARISON(ours, le, plain, <=, compare); \
	CVG_COMPARISON(ours, gt, plain, >, compare); \
	CVG_COMPARISON(ours, ge, plain, >=, compare)

#endif							/* CVG_TYPES_TYPES_H */
