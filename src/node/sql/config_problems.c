/*-------------------------------------------------------------------------
 *
 * config_problems.c
 *	  The lines of the server's configuration files that are meant for us, and are not in effect.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/sql/config_problems.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"

/* Columns of lines_query. */
enum
{
	LINE_NAME,
	LINE_VALUE,
	LINE_PLACE,
	LINE_KIND
};

/*
 * A syntax error or an unknown name without a prefix makes a reload ignore all lines, so it counts
 * as one of ours.  So does the name of one of our settings after a prefix that resembles ours.
 */
static const char lines_query[] =
"WITH known AS MATERIALIZED (SELECT lower(name) AS name FROM pg_settings)"
" SELECT * FROM (SELECT f.name, f.setting,"
"   coalesce('line ' || f.sourceline || ' of ' || substring(f.sourcefile, '[^/]*$'),"
"     'the configuration'),"
"   CASE WHEN f.name IS NULL THEN 'syntax'"
"     WHEN f.error IS NOT NULL AND (f.name ~* '^converge[.]' OR k.name IS NULL AND f.name !~ '[.]')"
"       THEN 'rejected'"
"     WHEN k.name IS NULL AND f.name ~* '(co?nv|verg).*[.]|[.]auto_join'"
"       AND 'converge.' || lower(split_part(f.name, '.', 2)) IN (SELECT name FROM known)"
"       THEN 'prefix' END AS kind"
"   FROM pg_file_settings f LEFT JOIN known k ON k.name = lower(f.name) ORDER BY f.seqno) l"
" WHERE kind IS NOT NULL";

/* Raise the error that the server has for the row "arg" of lines_query.  Nothing is set. */
static void
try_line(void *arg)
{
	char	  **line = arg;

	(void) set_config_option(line[LINE_NAME], line[LINE_VALUE], PGC_SIGHUP, PGC_S_TEST,
							 GUC_ACTION_SET, false, ERROR, false);
}

/* Put a row of lines_query into words. */
static CvgConfigProblem *
describe_line(char **line)
{
	CvgConfigProblem *p = palloc_object(CvgConfigProblem);
	const char *kind = line[LINE_KIND];
	const char *place = line[LINE_PLACE];

	p->name = line[LINE_NAME] != NULL ? line[LINE_NAME] : "config_file";
	p->hint = "Correct the line, and reload.";
	if (strcmp(kind, "syntax") == 0)
		p->finding = psprintf("%s cannot be read, so a reload changes nothing", place);
	else if (strcmp(kind, "prefix") == 0 || GetConfigOption(p->name, true, false) == NULL)
		p->finding = psprintf("%s in %s is not the name of a setting", p->name, place);
	else
	{
		/* its message would repeat the value */
		ErrorData  *error = cvg_attempt(try_line, line);

		cvg_rethrow_if_canceled(error);
		p->finding = psprintf("%s in %s has an invalid value", p->name, place);
		if (error != NULL && error->detail != NULL)
			p->finding = psprintf("%s. %s", p->finding, error->detail);
		if (error != NULL && error->hint != NULL)
			p->hint = psprintf("%s %s", p->hint, error->hint);
	}
	return p;
}

List *
cvg_config_problems(void)
{
	List	   *problems = NIL;

	foreach_ptr(CvgColumnText, line, cvg_trusted_rows(lines_query, ""))
		problems = lappend(problems, describe_line(line));
	return problems;
}
