/*-------------------------------------------------------------------------
 *
 * crdt_type.h
 *	  What the SQL functions of all CRDT types share.
 *
 * CVG_CRDT_TYPE(name) defines the functions that every type has:
 *	  name_in, name_out, name_recv, name_send		flags are not sent
 *	  name_empty		constructor without arguments
 *	  name_merge		also the operator || and the aggregate
 *	  name_delta
 *	  name_le, name_ge	lattice order
 *	  name_eq, name_ne, name_hash, name_hash_extended		by bytes, ignoring flags
 * The type's own file adds the rest.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TYPES_CRDT_TYPE_H
#define CVG_TYPES_CRDT_TYPE_H

#include "node/compat.h"

#include "funcapi.h"
#include "utils/array.h"
#include "utils/jsonb.h"
#include "utils/memutils.h"

#include "core/crdt/set.h"
#include "types/types.h"

/* The operations of an SQL type; NULL if it is none of ours.  A catalog lookup. */
extern const CvgCrdtOps *cvg_crdt_type_ops(Oid type);

/* Name of a value's type with its schema, for messages. */
extern const char *cvg_crdt_type_name(CvgSlice value);

/*
 * The types know neither the node's identity nor its clock, so dots come from
 * this hook, which is NULL unless the library is preloaded.  It sets the first
 * of n new dots with consecutive stamps later than "after", or returns false
 * if the database is no node (local_dots.c).  The replica id lives as long as
 * the backend.
 */
extern bool (*cvg_dot_source) (CvgStamp after, int n, CvgDot *dot);

/* Dots for any number of updates, later than "after". */
extern CvgDotSupply cvg_dot_supply(CvgStamp after);

/*
 * The first of n dots for updates of a value.  Its latest stamp takes a pass over all of it to find, and the clock is
 * nearly always ahead anyway.  So types with large values first try without, and draw again if the update is refused.
 */
extern CvgDot cvg_dots_after(CvgStamp after, int n);

#define cvg_draw_dots(value, n)	cvg_dots_after(cvg_crdt_latest(value), n)

/* Such a try: do status = update(..., draw.dot); while (cvg_draw_again(&draw, status)); */
typedef struct CvgDraw
{
	CvgSlice	value;
	int			n;
	CvgDot		dot;
	bool		again;
} CvgDraw;

extern bool cvg_draw_again(CvgDraw *draw, CvgStatus status);

/* Raise the error of a failed operation on a value; CVG_OK returns. */
extern void cvg_crdt_check_status(CvgStatus status, CvgSlice value);

/* Check the status of an operation on a value, and finish the varlena it has built in buf. */
extern Datum cvg_crdt_result(CvgStatus status, CvgSlice value, CvgBuf *buf);

/* The result of an update that finds nothing to do. */
extern Datum cvg_crdt_unchanged(CvgSlice value);

/* Set the flags of a value that was just built; see "Assignment" in core/crdt/crdt.h. */
extern Datum cvg_crdt_flagged(Datum value, uint8 flags);

#define cvg_crdt_plain(value)	cvg_crdt_flagged(value, CVG_CRDT_PLAIN)

/* A child of the current context, for conversions that leave kilobytes behind. */
static inline MemoryContext
cvg_scratch_context(void)
{
	return AllocSetContextCreate(CurrentMemoryContext, "pg_converge scratch", ALLOCSET_DEFAULT_SIZES);
}

static inline bool
cvg_is_extremum(CvgSlice value)
{
	return value.data[1] == CVG_CRDT_MAXREG || value.data[1] == CVG_CRDT_MINREG;
}

/* Was this value made from a document with these bytes, by edits alone?  document_type.c */
extern bool cvg_document_is_edited(Datum value, CvgSlice document);

/* Raise an error unless documents can be used in this database. */
extern void cvg_require_utf8(void);

/* Convert jsonb to its text and back, and a value to the jsonb that it reads as. */
extern CvgSlice cvg_jsonb_text(Jsonb *json);
extern Datum cvg_text_jsonb(CvgSlice json);
extern Datum cvg_value_jsonb(CvgSlice value);

/* Return rows with the output columns that are declared in SQL, none of them null. */
extern ReturnSetInfo *cvg_srf_begin(FunctionCallInfo fcinfo);
extern void cvg_srf_put(ReturnSetInfo *rsi, Datum *values);

/* Return the texts of an iterator as rows. */
extern Datum cvg_srf_texts(FunctionCallInfo fcinfo, CvgSetIter it);

/* The visible keys of a map, or the articles in a cart; contains.c. */
extern CvgSetIter cvg_map_keys(CvgSlice map);

/* The elements of a set as a text[]; set_type.c. */
extern Datum cvg_set_array(CvgSlice set);

/* The texts in an array, sorted and distinct; contains.c.  has_null may be NULL. */
extern CvgSetIter cvg_array_elements(ArrayType *array, bool *has_null);

/* What carts share with maps; ormap_type.c.  All may raise errors. */
extern Datum cvg_map_from_jsonb(const CvgCrdtOps *ops, Jsonb *json);
extern Datum cvg_map_assign_jsonb(CvgSlice old, Jsonb *json);
extern void cvg_check_map_key(CvgSlice key);

/*
 * Read a text form, or a plain value, which gets these dots; crdt_io.c.  Returns 0 if the text is
 * neither, and the error has been saved in escontext.
 */
extern Datum cvg_crdt_from_text(const CvgCrdtOps *ops, char *text, CvgDotSupply *dots, Node *escontext);

/* Do [] for an mvreg and an unquoted NULL in a gset mean what they meant before 0.6.0?  crdt_io.c */
extern bool cvg_reads_legacy_literals(void);

/*
 * If "value" is an infinite extremum, return it as a number or as a time, whichever "other" holds.
 * Any other value is returned as it is.  extremum_type.c
 */
extern CvgSlice cvg_extremum_like(CvgSlice value, CvgSlice other);

/*
 * Return the value to merge into a column that holds the extremum "old" and is assigned "new".
 * ERROR if one is a number and the other a time.
 */
extern CvgSlice cvg_extremum_assigned(CvgSlice old, CvgSlice new);

/* The bodies of the functions that every type has; I/O is in crdt_io.c, comparisons in reading.c. */
extern Datum cvg_crdt_in_arg(FunctionCallInfo fcinfo, const CvgCrdtOps *ops);
extern Datum cvg_crdt_out_arg(FunctionCallInfo fcinfo);
extern Datum cvg_crdt_recv_arg(FunctionCallInfo fcinfo, const CvgCrdtOps *ops);
extern Datum cvg_crdt_merge_args(FunctionCallInfo fcinfo);
extern Datum cvg_crdt_delta_args(FunctionCallInfo fcinfo);
extern Datum cvg_crdt_reset_arg(FunctionCallInfo fcinfo);
extern bool cvg_crdt_le_args(FunctionCallInfo fcinfo, int low, int high);
extern bool cvg_crdt_eq_args(FunctionCallInfo fcinfo);
extern uint64 cvg_crdt_hash_arg(FunctionCallInfo fcinfo, uint64 seed);

#define CVG_CRDT_TYPE(type) \
	CVG_EXPRESSION(type##_in, cvg_crdt_in_arg(fcinfo, &cvg_##type##_ops)); \
	CVG_EXPRESSION(type##_out, cvg_crdt_out_arg(fcinfo)); \
	CVG_EXPRESSION(type##_recv, cvg_crdt_recv_arg(fcinfo, &cvg_##type##_ops)); \
	CVG_EXPRESSION(type##_send, cvg_crdt_flagged(cvg_varlena_copy(PG_GETARG_CVG_SLICE(0)), 0)); \
	CVG_EXPRESSION(type##_empty, cvg_crdt_plain(cvg_varlena_copy(cvg_##type##_ops.bottom))); \
	CVG_EXPRESSION(type##_merge, cvg_crdt_merge_args(fcinfo)); \
	CVG_EXPRESSION(type##_delta, cvg_crdt_delta_args(fcinfo)); \
	CVG_PREDICATE(type##_le, cvg_crdt_le_args(fcinfo, 0, 1)); \
	CVG_PREDICATE(type##_ge, cvg_crdt_le_args(fcinfo, 1, 0)); \
	CVG_PREDICATE(type##_eq, cvg_crdt_eq_args(fcinfo)); \
	CVG_PREDICATE(type##_ne, !cvg_crdt_eq_args(fcinfo)); \
	CVG_EXPRESSION(type##_hash, Int32GetDatum((int32) cvg_crdt_hash_arg(fcinfo, 0))); \
	CVG_EXPRESSION(type##_hash_extended, Int64GetDatum((int64) cvg_crdt_hash_arg(fcinfo, (uint64) PG_GETARG_INT64(1))))

#endif							/* CVG_TYPES_CRDT_TYPE_H */
