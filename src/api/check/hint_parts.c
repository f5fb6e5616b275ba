/*-------------------------------------------------------------------------
 *
 * hint_parts.c
 *	  Telling the sentences from the commands in what a finding says to do.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/check/hint_parts.h"
#include "node/sql/try_catch.h"
#include "parser/parser.h"

/* Raise an error unless the text is syntactically valid SQL. */
static void
parse_sql(void *text)
{
	(void) raw_parser(text, RAW_PARSE_DEFAULT);
}

/* Does the text consist of statements that are free of syntax errors? */
static bool
is_sql(char *text)
{
	ErrorData  *error = cvg_attempt(parse_sql, text);

	cvg_rethrow_if_canceled(error);
	return error == NULL;
}

/*
 * Return the length of the SQL that begins at "start", or 0 if there is none.  It must begin with a
 * word in capitals, and end with a semicolon at the end of a line.
 */
static size_t
sql_length(const char *start)
{
	size_t		capitals = strspn(start, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");

	if (capitals < 2 || (start[capitals] != ' ' && start[capitals] != ';'))
		return 0;
	for (const char *end = strchr(start, ';'); end != NULL; end = strchr(end + 1, ';'))
	{
		if ((end[1] == '\0' || end[1] == '\n') && is_sql(pnstrdup(start, end + 1 - start)))
			return end + 1 - start;
	}
	return 0;
}

/*
 * Return a hint from what_to_do without the "-- " prefixes that make each of its lines a comment.
 */
static char *
uncommented(const char *text)
{
	static const char prefix[] = "-- ";
	StringInfoData hint;

	initStringInfo(&hint);
	for (const char *p = text; *p != '\0'; p++)
	{
		appendStringInfoChar(&hint, *p);
		if ((p == text || *p == '\n' || *p == '\r') && strncmp(p + 1, prefix, strlen(prefix)) == 0)
			p += strlen(prefix);
	}
	return hint.data;
}

/* Append the first "length" bytes of a text to a list of parts, unless they are only spaces. */
static List *
add_part(List *parts, bool is_command, const char *text, size_t length)
{
	CvgHintPart *part;

	if (strspn(text, " \r\n") >= length)
		return parts;
	part = palloc_object(CvgHintPart);
	*part = (CvgHintPart) {is_command, pnstrdup(text, length)};
	return lappend(parts, part);
}

List *
cvg_hint_parts(const char *what_to_do, char *command)
{
	List	   *parts = NIL;
	const char *hint;
	const char *prose;			/* where the text begins that is in no part yet */
	const char *p;

	if (what_to_do == NULL)
		return NIL;

	/* what_to_do is the command, if there is one, followed by the hint as a comment */
	if (command != NULL && strncmp(what_to_do, command, strlen(command)) == 0 && is_sql(command))
	{
		parts = add_part(parts, true, command, strlen(command));
		what_to_do += strlen(command);
	}
	p = prose = hint = uncommented(what_to_do);
	while (*p != '\0')
	{
		size_t		length = p == hint || p[-1] == ' ' || p[-1] == '\n' ? sql_length(p) : 0;

		if (length == 0)
		{
			p++;
			continue;
		}
		parts = add_part(add_part(parts, false, prose, p - prose), true, p, length);
		prose = p += length;
	}
	return add_part(parts, false, prose, strlen(prose));
}
