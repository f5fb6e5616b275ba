/*-------------------------------------------------------------------------
 *
 * concat.c
 *	  The operator || of the CRDT types whose plain type has one.
 *
 * Between two states, || merges.  But whoever writes 'Re: ' || body, or prefs || '{"dark": true}',
 * means the operator of text or jsonb, and the server takes the literal for a value of the other
 * side's type.  So beside a plain value, || is that of the plain type, and its result is plain.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/crdt/document.h"
#include "types/crdt_type.h"
#include "types/local_dots.h"
#include "types/plain_input.h"

/* Return the text of a document as a datum. */
static Datum
document_text(CvgSlice document)
{
	CvgBuf		text = cvg_new_varlena();

	cvg_document_text(document, &text);
	return cvg_varlena_finish(&text);
}

/* Apply the plain type's || to the plain values of two values. */
static Datum
concat_plain(CvgSlice a, CvgSlice b)
{
	if (a.data[1] == CVG_CRDT_DOCUMENT)
		return DirectFunctionCall2(textcat, document_text(a), document_text(b));
	if (cvg_crdt_ops_of(a)->set != NULL)
		return DirectFunctionCall2(array_cat, cvg_set_array(a), cvg_set_array(b));
	return DirectFunctionCall2(jsonb_concat, cvg_value_jsonb(a), cvg_value_jsonb(b));
}

/* Is this the value without updates, which a merge ignores? */
static bool
is_bottom(CvgSlice value)
{
	return cvg_crdt_eq(value, cvg_crdt_ops_of(value)->bottom);
}

/* The operator ||.  It is immutable, so a plain result has fixed dots. */
CVG_FUNCTION(crdt_concat)
{
	CvgSlice	a = PG_GETARG_CVG_SLICE(0);
	CvgSlice	b = PG_GETARG_CVG_SLICE(1);
	CvgDotSupply dots;
	Datum		plain;

	if (!(cvg_crdt_is_plain(a) || cvg_crdt_is_plain(b)) || is_bottom(a) || is_bottom(b))
		return cvg_crdt_merge_args(fcinfo);
	plain = concat_plain(a, b);
	dots = cvg_fixed_dots(cvg_datum_slice(plain));
	return cvg_plain_value(cvg_crdt_ops_of(a), plain, &dots);
}
