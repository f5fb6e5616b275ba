/*-------------------------------------------------------------------------
 *
 * copy_checks.c
 *	  Having the server check a COPY FROM that we are going to run ourselves.
 *
 * DoCopy() checks privileges, row security and the WHERE clause, and minor releases add checks.  A
 * copy of that code would miss them.  So we call DoCopy() itself, with one more option that does
 * not exist.  It reads options last, before it touches the input: if it complains of ours, all else
 * is in order.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "commands/copy.h"
#include "node/sql/try_catch.h"
#include "nodes/makefuncs.h"
#include "storage/rights/copy_checks.h"

#define STOP_OPTION		"pg_converge_checks_only"

typedef struct Trial
{
	ParseState *pstate;
	CopyStmt   *copy;
} Trial;

/* Run the COPY of the Trial in arg, which is bound to fail. */
static void
try_copy(void *arg)
{
	Trial	   *trial = arg;
	uint64		rows;

	DoCopy(trial->pstate, trial->copy, 0, 0, &rows);
	elog(ERROR, "COPY has accepted an option that does not exist");
}

ParseState *
cvg_copy_check(const CopyStmt *copy, const char *text)
{
	Trial		trial = {make_parsestate(NULL), copyObject(unconstify(CopyStmt *, copy))};
	ErrorData  *error;

	Assert(copy->is_from);
	trial.pstate->p_sourcetext = text;
	trial.copy->options = lcons(makeDefElem(STOP_OPTION, NULL, -1), trial.copy->options);
	error = cvg_attempt(try_copy, &trial);
	if (error->sqlerrcode != ERRCODE_SYNTAX_ERROR || strstr(error->message, STOP_OPTION) == NULL)
		ReThrowError(error);
	return trial.pstate;
}
