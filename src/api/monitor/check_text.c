/*-------------------------------------------------------------------------
 *
 * check_text.c
 *	  converge.check_text(): the findings of converge.check(), laid out for a terminal.
 *
 * Like EXPLAIN, it returns one row for each line.  psql would mark each newline within a value with
 * a "+", which cannot be pasted.  A finding looks like this:
 *
 *	WARN  peer paris: replication from this peer is paused [link_paused]
 *	          SELECT converge.peer_resume('paris');
 *	      The hint, if there is one.
 *
 * A hint may contain commands, such as choices among which the user has to decide.  They get lines
 * of their own too, and are wrapped as SQL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/monitor/wrap.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/catalog/sql.h"
#include "node/catalog/try_catch.h"
#include "parser/parser.h"
#include "utils/builtins.h"
#include "utils/formatting.h"

#define MIN_WIDTH		40
#define PSQL_MARGINS	2		/* psql pads a column with a space on each side */
#define PROSE_INDENT	6		/* leaves room for the level */
#define SQL_INDENT		10

/* Columns of findings_query. */
enum
{
	FINDING_CODE = 1,
	FINDING_LEVEL,
	FINDING_SUBJECT,
	FINDING_TEXT,
	FINDING_WHAT_TO_DO,
	FINDING_COMMAND
};

static const char findings_query[] =
"SELECT code, level, subject, finding, what_to_do, command FROM converge_internal.diagnose()";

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

/* Return a hint from what_to_do without the "-- " marks that make each of its lines a comment. */
static char *
uncommented(const char *text)
{
	static const char mark[] = "-- ";
	StringInfoData hint;

	initStringInfo(&hint);
	for (const char *p = text; *p != '\0'; p++)
	{
		appendStringInfoChar(&hint, *p);
		if ((p == text || *p == '\n' || *p == '\r') && strncmp(p + 1, mark, strlen(mark)) == 0)
			p += strlen(mark);
	}
	return hint.data;
}

/* Return the wrapped lines of a hint, in which sentences and SQL commands may alternate. */
static List *
wrap_hint(const char *hint, int width)
{
	List	   *lines = NIL;
	const char *prose = hint;	/* where the text begins that is not wrapped yet */
	const char *p = hint;

	while (*p != '\0')
	{
		size_t		length = p == hint || p[-1] == ' ' || p[-1] == '\n' ? sql_length(p) : 0;

		if (length == 0)
		{
			p++;
			continue;
		}
		lines = list_concat(lines, cvg_wrap_prose(pnstrdup(prose, p - prose), PROSE_INDENT, width));
		lines = list_concat(lines, cvg_wrap_sql(pnstrdup(p, length), SQL_INDENT, width));
		prose = p += length;
	}
	return list_concat(lines, cvg_wrap_prose(prose, PROSE_INDENT, width));
}

/* Return the lines for one row of the result of findings_query. */
static List *
wrap_finding(uint64 row, int width)
{
	const char *level = cvg_sql_text(row, FINDING_LEVEL);
	const char *subject = cvg_sql_text(row, FINDING_SUBJECT);
	const char *finding = cvg_sql_text(row, FINDING_TEXT);
	const char *hint = cvg_sql_text(row, FINDING_WHAT_TO_DO);
	char	   *command = cvg_sql_text(row, FINDING_COMMAND);
	List	   *lines = cvg_wrap_prose(psprintf("%s: %s [%s]", subject != NULL ? subject : "",
												finding != NULL ? finding : "",
												cvg_sql_text(row, FINDING_CODE)),
									   PROSE_INDENT, width);

	/* the level takes the place of the first indent */
	linitial(lines) = psprintf("%-*s%s", PROSE_INDENT, asc_toupper(level, strlen(level)),
							   (char *) linitial(lines) + PROSE_INDENT);
	if (hint == NULL)
		return lines;

	/* what_to_do is the command, if there is one, followed by the hint as a comment */
	if (command != NULL && strncmp(hint, command, strlen(command)) == 0 && is_sql(command))
	{
		lines = list_concat(lines, cvg_wrap_sql(command, SQL_INDENT, width));
		hint += strlen(command);
	}
	return list_concat(lines, wrap_hint(uncommented(hint), width));
}

/*
 * converge.check_text(width): list the findings of converge.check() as lines that psql shows within
 * that many columns.
 */
CVG_FUNCTION(check_text)
{
	int			width = PG_GETARG_INT32(0);
	uint64		nfindings;

	if (width < MIN_WIDTH)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("parameter \"%s\" must be at least %d", "width", MIN_WIDTH)));
	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	SPI_connect();
	nfindings = cvg_sql(findings_query, "");
	for (uint64 row = 0; row < nfindings; row++)
	{
		if (row > 0)
			cvg_put_row(fcinfo, cvg_col(CStringGetTextDatum("")));
		foreach_ptr(char, line, wrap_finding(row, width - PSQL_MARGINS))
			cvg_put_row(fcinfo, cvg_col_text(line));
	}
	SPI_finish();
	return (Datum) 0;
}
