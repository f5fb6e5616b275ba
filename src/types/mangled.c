/*-------------------------------------------------------------------------
 *
 * mangled.c
 *	  Refusing plain values that have a state's history in them.
 *
 * A client reads a CRDT column as the text form of its state.  If it sends that back untouched, all
 * is well.  But an ORM casts {red london@852082263848319} to text[], or appends a word to the form
 * of a document.  The result is a valid plain value, and would make data of replica ids and stamps.
 *
 * We recognize that by its form, and not by the stamps of the row, since it may go into a new row,
 * or into a table that is not replicated.  What was meant cannot be known, so it is refused.  The
 * functions that add one element or insert a piece of text take anything.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/crdt/document.h"
#include "types/mangled.h"

/* Stamps count microseconds, and have had this many digits since 2003. */
#define STAMP_DIGITS	15

/* Refuse a value that contains pieces of a CRDT's state.  "plain" names the type it came as. */
static bool
refuse(const CvgCrdtOps *ops, const char *plain, Node *escontext)
{
	errsave(escontext,
			(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			 errmsg("value for type converge.%s contains the history of another value", ops->name),
			 errdetail("The text form of such a column includes node names and timestamps. It has "
					   "been changed, or converted to another type, and they would become data."),
			 errhint("Read the column with a cast to %s, or send its text form back unchanged.",
					 plain)));
	return false;
}

/* If a text has a dot with its "@" at this offset, return the offset after the dot; otherwise 0. */
static size_t
end_of_dot(CvgSlice text, size_t at)
{
	size_t		start = at;
	size_t		end = at + 1;

	while (start > 0 && cvg_replica_id_valid(cvg_slice(text.data + start - 1, 1)))
		start--;
	while (end < text.len && isdigit(text.data[end]))
		end++;

	/* the dots of literals have any stamp, and an id that begins with "~" (local_dots.c) */
	return start < at && end - at > (text.data[start] == '~' ? 1 : STAMP_DIGITS) ? end : 0;
}

/* Does a text have a dot that is followed by "suffix", in any case?  NULL stands for its end. */
static bool
has_dot(CvgSlice text, const char *suffix)
{
	for (size_t at = 0; at < text.len; at++)
	{
		const uint8 *found = memchr(text.data + at, '@', text.len - at);
		size_t		end;

		if (found == NULL)
			break;
		at = found - text.data;
		end = end_of_dot(text, at);
		if (end > 0 && (suffix == NULL ? end == text.len :
						text.len - end >= strlen(suffix) &&
						pg_strncasecmp((const char *) text.data + end, suffix,
									   strlen(suffix)) == 0))
			return true;
	}
	return false;
}

bool
cvg_check_elements(const CvgCrdtOps *ops, CvgSetIter elements, Node *escontext)
{
	CvgSlice	element;

	/* the last element may have the closing brace, if the client has only split at commas */
	while (cvg_set_next(&elements, &element))
	{
		if ((has_dot(element, NULL) || has_dot(element, "}")) &&
			memchr(element.data, ' ', element.len) != NULL)
			return refuse(ops, "text[]", escontext);
	}
	return true;
}

bool
cvg_check_text(CvgSlice text, Node *escontext)
{
	return !has_dot(text, " start ") || refuse(&cvg_document_ops, "text", escontext);
}

bool
cvg_check_json(const CvgCrdtOps *ops, Jsonb *json, Node *escontext)
{
	JsonbValue	scalar;
	CvgSlice	text;
	CvgBuf		state;

	if (!JsonbExtractScalar(&json->root, &scalar) || scalar.type != jbvString)
		return true;
	text = cvg_slice(scalar.val.string.val, scalar.val.string.len);
	if (!has_dot(text, " "))
		return true;
	cvg_buf_init(&state);
	return cvg_crdt_parse(ops, text, &state, NULL) != CVG_OK || refuse(ops, "jsonb", escontext);
}
