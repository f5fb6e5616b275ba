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

#include "api/check/hint_parts.h"
#include "api/check/wrap.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/sql/sql.h"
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
	foreach_ptr(CvgHintPart, part, cvg_hint_parts(hint, command))
		lines = list_concat(lines, part->is_sql ? cvg_wrap_sql(part->text, SQL_INDENT, width) :
							cvg_wrap_prose(part->text, PROSE_INDENT, width));
	return lines;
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
