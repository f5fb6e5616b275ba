/*-------------------------------------------------------------------------
 *
 * crdt.c
 *	  Operations on CRDT values of any type, through the type's table.
 *
 *-------------------------------------------------------------------------
 */
#include "core/crdt/crdt.h"

static const CvgCrdtOps *const types[] = {
	[CVG_CRDT_GCOUNTER] = &cvg_gcounter_ops,
	[CVG_CRDT_PNCOUNTER] = &cvg_pncounter_ops,
	[CVG_CRDT_BCOUNTER] = &cvg_bcounter_ops,
	[CVG_CRDT_MAXREG] = &cvg_maxreg_ops,
	[CVG_CRDT_MINREG] = &cvg_minreg_ops,
	[CVG_CRDT_LWWREG] = &cvg_lwwreg_ops,
	[CVG_CRDT_MVREG] = &cvg_mvreg_ops,
	[CVG_CRDT_EWFLAG] = &cvg_ewflag_ops,
	[CVG_CRDT_DWFLAG] = &cvg_dwflag_ops,
	[CVG_CRDT_GSET] = &cvg_gset_ops,
	[CVG_CRDT_TWOPSET] = &cvg_twopset_ops,
	[CVG_CRDT_ORSET] = &cvg_orset_ops,
	[CVG_CRDT_RWSET] = &cvg_rwset_ops,
	[CVG_CRDT_ORMAP] = &cvg_ormap_ops,
	[CVG_CRDT_CART] = &cvg_cart_ops,
	[CVG_CRDT_DOCUMENT] = &cvg_document_ops,
};

const CvgCrdtOps *
cvg_crdt_ops(uint8 tag)
{
	return tag < lengthof(types) ? types[tag] : NULL;
}

const CvgCrdtOps *
cvg_crdt_ops_by_name(CvgSlice name)
{
	for (int i = 0; i < lengthof(types); i++)
	{
		if (types[i] != NULL &&
			cvg_slice_eq(name, cvg_slice_cstring(types[i]->name)))
			return types[i];
	}
	return NULL;
}

static CvgDot
next_dummy(CvgDotSupply *supply, int n)
{
	CvgDot		dot = {cvg_slice_cstring("assigned"), supply->after + 1};

	supply->after += n;
	return dot;
}

CvgDotSupply
cvg_dummy_dots(void)
{
	return (CvgDotSupply) {next_dummy, 0};
}

void
cvg_crdt_put_header(const CvgCrdtOps *ops, CvgBuf *out)
{
	cvg_put_bytes(out, ops->bottom.data, CVG_CRDT_HEADER);
}

void
cvg_crdt_put_header_of(CvgSlice value, CvgBuf *out)
{
	cvg_crdt_put_header(cvg_crdt_ops_of(value), out);
	if (cvg_crdt_is_made(value))
		out->data[out->len - 1] = CVG_CRDT_MADE;
}

void
cvg_crdt_put_unflagged(CvgSlice value, CvgBuf *out)
{
	cvg_crdt_put_header(cvg_crdt_ops_of(value), out);
	cvg_print_slice(out, cvg_reader_rest(cvg_crdt_body(value)));
}

CvgStatus
cvg_crdt_put_unchanged(CvgSlice value, CvgBuf *out)
{
	cvg_crdt_put_header_of(value, out);
	cvg_print_slice(out, cvg_reader_rest(cvg_crdt_body(value)));
	return CVG_OK;
}

CvgStatus
cvg_crdt_finish(CvgStatus status, size_t start, CvgBuf *out)
{
	if (status == CVG_OK && out->len - start > CVG_CRDT_MAX_BYTES)
		status = CVG_E_LIMIT;
	if (status != CVG_OK)
		out->len = start;
	return status;
}

/* Checks all that other functions rely on: size, header, and the body to its last byte. */
CvgStatus
cvg_crdt_validate(const CvgCrdtOps *ops, CvgSlice value, CvgError *err)
{
	CvgReader	r;
	const CvgCrdtOps *found;

	if (value.len > CVG_CRDT_MAX_BYTES)
		return cvg_fail(err, CVG_E_LIMIT, 0);
	r = cvg_reader(value);
	if (cvg_get_u8(&r) != CVG_CRDT_VERSION)
		return cvg_fail(err, value.len == 0 ? CVG_E_TRUNCATED : CVG_E_VERSION, 0);
	found = cvg_crdt_ops(cvg_get_u8(&r));
	if (!cvg_reader_ok(&r))
		return cvg_fail(err, r.status, 1);
	if (found == NULL || (ops != NULL && ops != found))
		return cvg_fail(err, CVG_E_MALFORMED, 1);
	if ((cvg_get_u8(&r) & ~(CVG_CRDT_PLAIN | CVG_CRDT_MADE)) != 0)
		return cvg_fail(err, CVG_E_VERSION, 2);
	if (cvg_reader_ok(&r))
		found->check(&r);
	return cvg_reader_finish(&r, err);
}

void
cvg_crdt_bottom(const CvgCrdtOps *ops, CvgBuf *out)
{
	cvg_print_slice(out, ops->bottom);
}

CvgStatus
cvg_crdt_merge(CvgSlice a, CvgSlice b, CvgBuf *out)
{
	const CvgCrdtOps *ops = cvg_crdt_ops_of(a);
	size_t		start = out->len;

	Assert(ops == cvg_crdt_ops_of(b));
	cvg_buf_reserve(out, Max(a.len, b.len));
	/* the result is flagged only if both are */
	cvg_crdt_put_header_of(cvg_crdt_is_made(a) ? b : a, out);
	ops->merge(cvg_crdt_body(a), cvg_crdt_body(b), out);
	return cvg_crdt_finish(CVG_OK, start, out);
}

void
cvg_crdt_put_merged(CvgSlice a, CvgSlice b, CvgBuf *out)
{
	cvg_crdt_put_header(cvg_crdt_ops_of(a), out);
	cvg_crdt_ops_of(a)->merge(cvg_crdt_body(a), cvg_crdt_body(b), out);
}

CvgStatus
cvg_crdt_delta(CvgSlice old, CvgSlice new, CvgBuf *out)
{
	const CvgCrdtOps *ops = cvg_crdt_ops_of(old);
	size_t		start = out->len;
	CvgBuf		small = cvg_new_buf();

	Assert(ops == cvg_crdt_ops_of(new));
	if (ops->trim != NULL)
		(void) ops->trim(&old, &new, &small);
	cvg_crdt_put_header(ops, out);
	ops->delta(cvg_crdt_body(old), cvg_crdt_body(new), out);
	cvg_buf_free(&small);
	return cvg_crdt_finish(CVG_OK, start, out);
}

bool
cvg_crdt_eq(CvgSlice a, CvgSlice b)
{
	return a.len == b.len && memcmp(a.data, b.data, 2) == 0 &&
		memcmp(a.data + CVG_CRDT_HEADER, b.data + CVG_CRDT_HEADER,
			   a.len - CVG_CRDT_HEADER) == 0;
}

/*
 * Append the merge of the two, if new is the column's own value.  One without
 * updates counts as such: it may have been read before there were any.
 */
static bool
assign_merged(const CvgCrdtOps *ops, CvgSlice old, CvgSlice new,
			  CvgStatus *status, CvgBuf *out)
{
	size_t		start = out->len;

	*status = cvg_crdt_merge(old, new, out);
	if (*status != CVG_OK ||
		cvg_crdt_eq(cvg_slice(out->data + start, out->len - start), new) ||
		ops->akin == NULL || cvg_crdt_latest(new) == 0 || ops->akin(old, new))
		return true;
	out->len = start;
	return false;
}

CvgStatus
cvg_crdt_assign(CvgSlice old, CvgSlice new, bool plain, CvgDotSupply *dots,
				CvgBuf *out)
{
	const CvgCrdtOps *ops = cvg_crdt_ops_of(old);
	size_t		start = out->len;
	CvgStamp	latest;
	CvgStatus	status;

	Assert(ops == cvg_crdt_ops_of(new));

	/* a column of a table that was not replicated can hold a value with flags */
	plain = plain || cvg_crdt_is_plain(new) || (cvg_crdt_is_made(new) && !cvg_crdt_is_made(old));
	if (plain || !assign_merged(ops, old, new, &status, out))
	{
		if (dots != NULL && dots->after == 0)
		{
			latest = cvg_crdt_latest(new);
			dots->after = cvg_crdt_latest(old);
			dots->after = Max(dots->after, latest);
		}
		if (ops->assign != NULL)
			status = ops->assign(old, new, dots, out);
		else if (new.len == CVG_CRDT_HEADER && old.len > new.len)
			status = CVG_E_FORBIDDEN;	/* an extremum is not forgotten */
		else
			status = cvg_crdt_merge(old, new, out);
	}
	if (status == CVG_OK)
		out->data[start + 2] = 0;
	return cvg_crdt_finish(status, start, out);
}

CvgStamp
cvg_crdt_latest(CvgSlice value)
{
	const CvgCrdtOps *ops = cvg_crdt_ops_of(value);

	return ops->latest != NULL ? ops->latest(cvg_crdt_body(value)) : 0;
}

/* Does a merge equal this value?  A trimmed one must be made canonical first. */
static bool
is_merged(const CvgBuf *merged, CvgSlice value, bool trimmed)
{
	CvgBuf		buf = cvg_new_buf();
	bool		result;

	if (trimmed)
		cvg_crdt_put_merged(value, value, &buf);
	result = cvg_crdt_eq(cvg_buf_slice(merged), trimmed ? cvg_buf_slice(&buf) : value);
	cvg_buf_free(&buf);
	return result;
}

/* a <= b if merge(a, b) = b, and equal states are equal bytes. */
CvgOrder
cvg_crdt_compare(CvgSlice a, CvgSlice b)
{
	const CvgCrdtOps *ops = cvg_crdt_ops_of(a);
	CvgBuf		small;
	CvgBuf		merged;
	CvgOrder	order;
	bool		trimmed;

	if (cvg_crdt_eq(a, b))
		return CVG_EQUAL;
	cvg_buf_init(&small);
	cvg_buf_init(&merged);
	trimmed = ops->trim != NULL && ops->trim(&a, &b, &small);
	cvg_crdt_put_merged(a, b, &merged);
	order = is_merged(&merged, b, trimmed) ? CVG_BEFORE : is_merged(&merged, a, trimmed) ? CVG_AFTER : CVG_CONCURRENT;
	cvg_buf_free(&merged);
	cvg_buf_free(&small);
	return order;
}

CvgStatus
cvg_crdt_reset(CvgSlice value, CvgBuf *out)
{
	const CvgCrdtOps *ops = cvg_crdt_ops_of(value);
	size_t		start = out->len;

	if (ops->reset == NULL)
		return CVG_E_FORBIDDEN;
	cvg_crdt_put_header_of(value, out);
	ops->reset(cvg_crdt_body(value), out);
	return cvg_crdt_finish(CVG_OK, start, out);
}

void
cvg_crdt_print(CvgSlice value, CvgBuf *out)
{
	cvg_crdt_ops_of(value)->print(cvg_crdt_body(value), out);
}

/*
 * The check for bytes also finds what is not canonical in a text (order,
 * duplicates, zeros).  Such errors are reported at the start of the value.
 */
void
cvg_crdt_scan(const CvgCrdtOps *ops, CvgScanner *s, CvgBuf *out)
{
	size_t		start = out->len;
	const char *at = cvg_scan_spaces(s);
	CvgError	err;

	cvg_crdt_put_header(ops, out);
	ops->parse(ops, s, out);
	if (cvg_scan_ok(s) &&
		cvg_crdt_validate(ops, cvg_slice(out->data + start, out->len - start),
						  &err) != CVG_OK)
		(void) cvg_scan_fail(s, err.status, at);
	(void) cvg_crdt_finish(s->status, start, out);
}

CvgStatus
cvg_crdt_parse(const CvgCrdtOps *ops, CvgSlice text, CvgBuf *out, CvgError *err)
{
	CvgScanner	s;
	size_t		start = out->len;

	cvg_scan_init(&s, text);
	cvg_crdt_scan(ops, &s, out);
	if (cvg_scan_finish(&s))
		return CVG_OK;
	out->len = start;
	return cvg_fail(err, s.status, s.offset);
}

void
cvg_crdt_print_plain(CvgSlice value, CvgBuf *out)
{
	cvg_crdt_ops_of(value)->print_json(value, out);
}

CvgStatus
cvg_crdt_from_json(const CvgCrdtOps *ops, CvgSlice json, CvgDotSupply *dots,
				   CvgBuf *out)
{
	size_t		start = out->len;

	return cvg_crdt_finish(ops->from_json(ops, json, dots, out), start, out);
}
