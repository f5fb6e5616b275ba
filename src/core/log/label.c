/*-------------------------------------------------------------------------
 *
 * label.c
 *	  The text of a label, which says whose a row is.
 *
 *-------------------------------------------------------------------------
 */
#include "core/log/label.h"

/* Is this a character that has a backslash before it within quotes? */
static bool
is_escaped(uint8 c)
{
	return c == '"' || c == '\\';
}

/* Does array_out() put a value in quotes?  The answer is the same with its backslashes. */
static bool
needs_quotes(CvgSlice value)
{
	bool		is_null = value.len == strlen("null");

	for (size_t i = 0; i < value.len; i++)
	{
		uint8		c = value.data[i];

		if (is_escaped(c) || c == '{' || c == '}' || c == ',' || c == ' ' ||
			(c >= '\t' && c <= '\r'))
			return true;
		is_null = is_null && (c | 0x20) == "null"[i];
	}
	return is_null || value.len == 0;
}

/* Return the element with which "rest" begins.  It is empty unless array_out() writes it so. */
static CvgSlice
first_element(CvgSlice rest)
{
	size_t		n = 0;

	if (rest.len == 0 || rest.data[0] != '"')
	{
		while (n < rest.len && rest.data[n] != ',')
			n++;
		return cvg_slice(rest.data, needs_quotes(cvg_slice(rest.data, n)) ? 0 : n);
	}
	for (n = 1; n < rest.len && rest.data[n] != '"'; n++)
	{
		if (rest.data[n] == '\\' && (++n == rest.len || !is_escaped(rest.data[n])))
			return cvg_slice(NULL, 0);
	}
	return cvg_slice(rest.data,
					 n < rest.len && needs_quotes(cvg_slice(rest.data + 1, n - 1)) ? n + 1 : 0);
}

CvgLabel
cvg_label_parse(CvgSlice text)
{
	CvgLabel	label = {CVG_LABEL_OWNED};
	CvgSlice	rest;
	size_t		n;

	if (text.len < 2 || text.data[0] != '{' || text.data[text.len - 1] != '}' ||
		memchr(text.data, '\0', text.len) != NULL)
		return (CvgLabel) {CVG_LABEL_INVALID};
	rest = cvg_slice(text.data + 1, text.len - 2);
	if (rest.len == 0)
		return (CvgLabel) {CVG_LABEL_OFFICES};
	if (cvg_slice_eq(rest, cvg_slice_cstring("NULL")))
		return (CvgLabel) {CVG_LABEL_NULL};

	label.owner = first_element(rest);
	if (label.owner.len == rest.len)
		return label;
	n = label.owner.len;
	if (rest.len > strlen("NULL") && memcmp(rest.data, "NULL,", strlen("NULL,")) == 0)
	{
		label.kind = CVG_LABEL_OFFICES;
		n = strlen("NULL");
	}
	if (n == 0 || rest.data[n] != ',')
		return (CvgLabel) {CVG_LABEL_INVALID};
	rest = cvg_slice(rest.data + n + 1, rest.len - n - 1);
	label.reader = first_element(rest);
	return rest.len > 0 && label.reader.len == rest.len ? label : (CvgLabel) {CVG_LABEL_INVALID};
}

void
cvg_label_put_element(CvgBuf *out, CvgSlice value)
{
	if (!needs_quotes(value))
	{
		cvg_put_bytes(out, value.data, value.len);
		return;
	}
	cvg_put_u8(out, '"');
	for (size_t i = 0; i < value.len; i++)
	{
		if (is_escaped(value.data[i]))
			cvg_put_u8(out, '\\');
		cvg_put_u8(out, value.data[i]);
	}
	cvg_put_u8(out, '"');
}

void
cvg_label_put(CvgBuf *out, CvgLabel label)
{
	bool		has_reader = label.reader.len > 0 &&
		(label.kind == CVG_LABEL_OWNED || label.kind == CVG_LABEL_OFFICES);

	cvg_put_u8(out, '{');
	if (label.kind == CVG_LABEL_OWNED)
		cvg_put_bytes(out, label.owner.data, label.owner.len);
	else if (label.kind == CVG_LABEL_NULL || has_reader)
		cvg_put_bytes(out, "NULL", strlen("NULL"));
	if (has_reader)
	{
		cvg_put_u8(out, ',');
		cvg_put_bytes(out, label.reader.data, label.reader.len);
	}
	cvg_put_u8(out, '}');
}

CvgLabel
cvg_label_combine(CvgLabel a, CvgLabel b)
{
	if (a.kind == CVG_LABEL_NULL)
		a = b;
	else if (b.kind == CVG_LABEL_NULL)
		b = a;
	if (a.kind == CVG_LABEL_NULL)
		return a;
	if (a.kind == CVG_LABEL_INVALID || !cvg_label_owners_equal(a, b))
		return (CvgLabel) {CVG_LABEL_OFFICES};
	if (!cvg_slice_eq(a.reader, b.reader))
		a.reader = cvg_slice(NULL, 0);
	return a;
}

bool
cvg_label_owners_equal(CvgLabel a, CvgLabel b)
{
	return a.kind == b.kind && (a.kind != CVG_LABEL_OWNED || cvg_slice_eq(a.owner, b.owner));
}

bool
cvg_label_equal(CvgLabel a, CvgLabel b)
{
	return cvg_label_owners_equal(a, b) && cvg_slice_eq(a.reader, b.reader);
}

bool
cvg_label_follows(CvgLabel child, CvgLabel before, CvgLabel others, CvgLabel computed)
{
	return child.kind == CVG_LABEL_OFFICES || cvg_label_owners_equal(child, computed) ||
		cvg_label_owners_equal(child, before) ||
		(before.kind == CVG_LABEL_NULL && cvg_label_owners_equal(child, others));
}
