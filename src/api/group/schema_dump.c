/*-------------------------------------------------------------------------
 *
 * schema_dump.c
 *	  Copying the schema of a member with this server's pg_dump.
 *
 * pg_dump connects as the peers' role.  That role can read no table, but a dump of the schema only
 * needs to lock them, which members allow (sessions.c).  The script is run as a superuser, like any
 * dump that is restored, and in one transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include <unistd.h>

#include "api/group/group.h"
#include "executor/spi.h"
#include "guc.h"
#include "mb/pg_wchar.h"
#include "storage/fd.h"
#include "tcop/tcopprot.h"
#include "wait_event.h"

#define BY_HAND_HINT \
	"You can load the output of pg_dump --schema-only yourself, and call converge.join_group() again."

/* Append a space and a word that the shell takes literally. */
static void
append_word(StringInfo command, const char *word)
{
	appendStringInfoString(command, " '");
	for (const char *c = word; *c != '\0'; c++)
	{
		if (*c == '\'')
			appendStringInfoString(command, "'\\''");
		else
			appendStringInfoChar(command, *c);
	}
	appendStringInfoChar(command, '\'');
}

static char *
dump_command(const char *conninfo, const char *error_file)
{
	char		program[MAXPGPATH];
	StringInfoData command;

	strlcpy(program, my_exec_path, sizeof(program));
	get_parent_directory(program);
	strlcat(program, "/pg_dump", sizeof(program));
	if (access(program, X_OK) != 0)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not execute \"%s\": %m", program),
				 errhint("Install the client programs of this server's version. " BY_HAND_HINT)));
	initStringInfo(&command);
	appendStringInfo(&command, "PGCONNECT_TIMEOUT=%d exec", cvg_connect_timeout_s);
	append_word(&command, program);
	appendStringInfoString(&command, " --schema-only --no-password --exclude-schema=converge"
						   " --no-publications --no-subscriptions --no-tablespaces");
	append_word(&command, psprintf("--encoding=%s", GetDatabaseEncodingName()));
	append_word(&command, psprintf("--dbname=%s", conninfo));
	appendStringInfoString(&command, " 2>");
	append_word(&command, error_file);
	return command.data;
}

/* Read a descriptor to its end, handling interrupts. */
static void
read_all(int fd, StringInfo text)
{
	for (ssize_t n = 1; n != 0;)
	{
		int			events = WaitLatchOrSocket(MyLatch,
											   WL_LATCH_SET | WL_SOCKET_READABLE | WL_EXIT_ON_PM_DEATH,
											   fd, -1, cvg_wait_event(CVG_WAIT_CONNECT));

		ResetLatch(MyLatch);
		CHECK_FOR_INTERRUPTS();
		if ((events & WL_SOCKET_READABLE) == 0)
			continue;
		enlargeStringInfo(text, BLCKSZ);
		n = read(fd, text->data + text->len, BLCKSZ);
		if (n < 0 && errno != EINTR)
			ereport(ERROR,
					(errcode_for_file_access(),
					 errmsg("could not read the output of pg_dump: %m")));
		text->len += Max(n, 0);
		text->data[text->len] = '\0';
	}
}

/* Run pg_dump, and return its script. */
static char *
run_pg_dump(const char *peer, const char *conninfo)
{
	File		errors = OpenTemporaryFile(false);
	FILE	   *pipe = OpenPipeStream(dump_command(conninfo, FilePathName(errors)), PG_BINARY_R);
	char		message[2048] = {0};
	StringInfoData script;
	int			status;

	if (pipe == NULL)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not execute pg_dump: %m")));
	initStringInfo(&script);
	read_all(fileno(pipe), &script);
	status = ClosePipeStream(pipe);
	CHECK_FOR_INTERRUPTS();
	(void) FileRead(errors, message, sizeof(message) - 1, 0, PG_WAIT_EXTENSION);
	FileClose(errors);
	message[pg_encoding_verifymbstr(GetDatabaseEncoding(), message, strlen(message))] = '\0';
	if (status != 0)
		ereport(ERROR,
				(errcode(ERRCODE_EXTERNAL_ROUTINE_EXCEPTION),
				 errmsg("could not dump the schema of peer \"%s\"", peer),
				 errdetail_internal("%s", message[0] != '\0' ? pchomp(message) :
									wait_result_to_str(status)),
				 errhint(BY_HAND_HINT)));
	(void) pg_verifymbstr(script.data, script.len, false);
	return script.data;
}

/* Blank out the psql commands \restrict and \unrestrict, which enclose the script with one key. */
static void
remove_restrict(char *script)
{
	char	   *begin = strstr(script, "\n\\restrict ");
	char	   *first_statement = strstr(script, "\nSET ");
	char	   *end;
	size_t		len;

	if (begin == NULL || first_statement == NULL || begin > first_statement)
		return;
	len = strcspn(++begin, "\n");
	end = strstr(begin, psprintf("\n\\un%.*s\n", (int) len - 1, begin + 1));
	memset(begin, ' ', len);
	if (end != NULL)
		memset(end + 1, ' ', len + 2);
}

static void
load_error_context(void *arg)
{
	errcontext("loading the schema of peer \"%s\"", (const char *) arg);
}

void
cvg_load_schema(const char *peer, const char *conninfo)
{
	char	   *script = run_pg_dump(peer, conninfo);
	ErrorContextCallback callback = {error_context_stack, load_error_context, (void *) peer};
	int			nest = NewGUCNestLevel();

	remove_restrict(script);
	error_context_stack = &callback;
	SPI_connect();

	/* one by one, so that an error quotes its statement and not the whole script */
	foreach_node(RawStmt, statement, pg_parse_query(script))
	{
		const char *start = script + statement->stmt_location;
		char	   *text = statement->stmt_len > 0 ? pnstrdup(start, statement->stmt_len) :
			pstrdup(start);

		if (SPI_execute(text, false, 0) < 0)
			ereport(ERROR,
					(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
					 errmsg("could not run a statement of the dump"),
					 errdetail_internal("%s", text),
					 errhint(BY_HAND_HINT)));
	}
	SPI_finish();
	error_context_stack = callback.previous;

	/* undo the script's SET commands */
	AtEOXact_GUC(false, nest);
}
