/*-------------------------------------------------------------------------
 *
 * json.h
 *	  The little JSON that core needs: strings, integers, and the members of
 *	  an object or array.
 *
 * The texts come from the server's jsonb output, or from the text form of a
 * value.  Strings are in the database encoding.  The escape \uXXXX is only
 * read for ASCII, which is all that the server and this file write it for.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_BASE_JSON_H
#define CVG_CORE_BASE_JSON_H

#include "core/base/scan.h"

typedef enum CvgJsonKind
{
	CVG_JSON_NULL,
	CVG_JSON_BOOLEAN,
	CVG_JSON_NUMBER,
	CVG_JSON_STRING,
	CVG_JSON_ARRAY,
	CVG_JSON_OBJECT
} CvgJsonKind;

/* By its first character; the text has no spaces around it. */
extern CvgJsonKind cvg_json_kind(CvgSlice json);

/* Value of a hex digit, -1 if it is none. */
extern int	cvg_hex_digit(char c);

/* In quotes, with escapes. */
extern void cvg_json_print_string(CvgBuf *out, CvgSlice text);

/* A quoted string; its content is appended.  Failures go into the scanner. */
extern void cvg_json_scan_string(CvgScanner *s, CvgBuf *out);

/* Member of an object, or element of an array (then name is empty). */
typedef struct CvgJsonMember
{
	CvgSlice	name;
	CvgSlice	value;			/* JSON text, in place */
} CvgJsonMember;

/*
 * The members of an object, sorted by name, or the elements of an array.
 * *members is palloc'ed; the names are appended to the caller's buffer.
 * Fails with CVG_E_SYNTAX, or CVG_E_DUPLICATE if a name appears twice.
 */
extern CvgStatus cvg_json_members(CvgSlice json, CvgBuf *names,
								  CvgJsonMember **members, int *n);

/* An integer, perhaps with a fraction of zeros. */
extern bool cvg_json_integer(CvgSlice json, int64 *n);

#endif							/* CVG_CORE_BASE_JSON_H */
