/*-------------------------------------------------------------------------
 *
 * set_type.c
 *	  Types converge.gset, twopset, orset and rwset: sets of text.
 *
 * All four use the same functions, since what differs is in core.  Their
 * containment operators and index support are in contains.c.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"

#include "types/crdt_type.h"
#include "types/mangled.h"

CVG_CRDT_TYPE(gset);
CVG_CRDT_TYPE(twopset);
CVG_CRDT_TYPE(orset);
CVG_CRDT_TYPE(rwset);

static Datum
set_change(CvgSlice set, const CvgSetChange *changes, int n)
{
	CvgBuf		buf = cvg_new_varlena();
	CvgDraw		draw = {set, n};
	CvgStatus	status;

	draw.dot = cvg_set_needs_dots(set, changes, n) ? cvg_dots_after(0, n) : CVG_NO_DOT;
	do
		status = cvg_set_change(set, draw.dot, changes, n, &buf);
	while (cvg_draw_again(&draw, status));
	return cvg_crdt_result(status, set, &buf);
}

static Datum
set_update_array(CvgSlice set, ArrayType *array, bool remove)
{
	bool		has_null;
	CvgSetIter	it = cvg_array_elements(array, &has_null);
	CvgSetChange *changes = cvg_array_alloc(it.left, sizeof(CvgSetChange));

	if (has_null)
		ereport(ERROR,
				(errcode(ERRCODE_NULL_VALUE_NOT_ALLOWED),
				 errmsg("elements of type %s must not be null",
						cvg_crdt_type_name(set))));
	for (int i = 0; i < it.left; i++)
		changes[i] = (CvgSetChange) {it.elements[i], remove};
	return set_change(set, changes, it.left);
}

CVG_EXPRESSION(set_add, set_change(PG_GETARG_CVG_SLICE(0), &(CvgSetChange) {PG_GETARG_CVG_SLICE(1), false}, 1));
CVG_EXPRESSION(set_add_array, set_update_array(PG_GETARG_CVG_SLICE(0), PG_GETARG_ARRAYTYPE_P(1), false));
CVG_EXPRESSION(set_remove, set_change(PG_GETARG_CVG_SLICE(0), &(CvgSetChange) {PG_GETARG_CVG_SLICE(1), true}, 1));
CVG_EXPRESSION(set_remove_array, set_update_array(PG_GETARG_CVG_SLICE(0), PG_GETARG_ARRAYTYPE_P(1), true));
CVG_EXPRESSION(set_reset, cvg_crdt_reset_arg(fcinfo));

/* The plain value with the elements of an array. */
static Datum
set_from_array(const CvgCrdtOps *ops, ArrayType *array)
{
	(void) cvg_check_elements(ops, cvg_array_elements(array, NULL), NULL);
	return cvg_crdt_plain(set_update_array(ops->bottom, array, false));
}

#define FROM_ARRAY(type) \
	CVG_EXPRESSION(type##_from_array, set_from_array(&cvg_##type##_ops, PG_GETARG_ARRAYTYPE_P(0)))

FROM_ARRAY(gset);
FROM_ARRAY(twopset);
FROM_ARRAY(orset);
FROM_ARRAY(rwset);

Datum
cvg_set_array(CvgSlice set)
{
	CvgSetIter	it = cvg_set_iter(set);
	Datum	   *values = cvg_array_alloc(cvg_set_cardinality(set), sizeof(Datum));
	CvgSlice	element;
	int			n = 0;

	while (cvg_set_next(&it, &element))
		values[n++] = cvg_varlena_copy(element);
	PG_RETURN_ARRAYTYPE_P(construct_array(values, n, TEXTOID, -1, false,
										  TYPALIGN_INT));
}

CVG_EXPRESSION(set_value, cvg_set_array(PG_GETARG_CVG_SLICE(0)));
CVG_EXPRESSION(set_elements, cvg_srf_texts(fcinfo, cvg_set_iter(PG_GETARG_CVG_SLICE(0))));
CVG_EXPRESSION(set_cardinality, Int32GetDatum(cvg_set_cardinality(PG_GETARG_CVG_SLICE(0))));
