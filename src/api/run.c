/*-------------------------------------------------------------------------
 *
 * run.c
 *	  Running our own statements without firing our event triggers.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "api/run.h"
#include "catalog/sql.h"
#include "executor/spi.h"
#include "lib/stringinfo.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

bool		cvg_running_command = false;

/* Run a command while our event triggers stand aside. */
static void
execute(const char *command)
{
	bool		outer = cvg_running_command;
	int			rc = 0;

	SPI_connect();
	cvg_running_command = true;
	PG_TRY();
	{
		rc = SPI_execute(command, false, 0);
	}
	PG_FINALLY();
	{
		cvg_running_command = outer;
	}
	PG_END_TRY();
	if (rc < 0)
		elog(ERROR, "could not run \"%s\": %s", command, SPI_result_code_string(rc));
	SPI_finish();
}

void
cvg_run_command(const char *format,...)
{
	StringInfoData command;

	initStringInfo(&command);
	for (;;)
	{
		va_list		args;
		int			needed;

		va_start(args, format);
		needed = appendStringInfoVA(&command, format, args);
		va_end(args);
		if (needed == 0)
			break;
		enlargeStringInfo(&command, needed);
	}
	execute(command.data);
	pfree(command.data);
}

void
cvg_run_trusted(void (*work) (void *), void *arg)
{
	bool		outer = cvg_running_command;

	cvg_running_command = true;
	PG_TRY();
	{
		CvgTrusted	caller = cvg_trusted_begin();

		work(arg);
		cvg_trusted_end(&caller);
	}
	PG_FINALLY();
	{
		cvg_running_command = outer;
	}
	PG_END_TRY();
}

char *
cvg_qualified_name(Oid relid)
{
	return quote_qualified_identifier(get_namespace_name(get_rel_namespace(relid)),
									  get_rel_name(relid));
}
