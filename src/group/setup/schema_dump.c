/*-------------------------------------------------------------------------
 *
 * schema_dump.c
 *	  Copying the schema of a member with this server's pg_dump.
 *
 * join_group.c calls this file.  pg_dump connects as the peers' role.  That role can read no table,
 * but a dump of the schema only needs to lock them, which members allow (sessions.c).  The script
 * is run in one transaction (dump_script.c).  What that role cannot dump is the subject of
 * group/members/undumped.c, and migrations meanwhile are that of node/catalog/dumped_schema.c.
 *
 * pg_dump locks one table after the other, so it can deadlock with a migration on the member.  It
 * therefore gives up on a lock before the server would abort either of them, and we start it again.
 * The member extends that to the locks on views (sessions.c).
 *
 * A member whose jobs run DDL all the time may never have the same schema before and after a dump.
 * Then we export a snapshot there, list the replicated commands that it includes, and have pg_dump
 * use it.  The joining node later runs the commands that are not in that list.
 *
 * The *peers' role* is the one as which other nodes log in to a member.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <unistd.h>

#include "catalog/objectaccess.h"
#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "group/members/membership_calls.h"
#include "group/members/undumped.h"
#include "group/setup/dump_script.h"
#include "group/setup/setup.h"
#include "mb/pg_wchar.h"
#include "node/backend/json_fields.h"
#include "node/backend/wait_event.h"
#include "node/catalog/dumped_schema.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "steps.h"
#include "storage/fd.h"
#include "utils/builtins.h"

/* How long pg_dump waits for a lock: half of the default deadlock_timeout. */
#define LOCK_WAIT_MS	500

/* The pause before it is started again grows to this, and after so many tries the user is told. */
#define MAX_PAUSE_MS	5000
#define SILENT_TRIES	5

/* The commands that drop the objects in $1, except those that go with another object. */
static const char drop_commands_query[] =
"SELECT coalesce(array_agg(format('DROP %s IF EXISTS %s CASCADE', replace(i.type, '-', ' '),"
"     i.identity) ORDER BY o.place DESC), '{}')"
" FROM unnest($1::text[]) WITH ORDINALITY o (address, place),"
"   LATERAL (SELECT split_part(address, '/', 1)::oid, split_part(address, '/', 2)::oid)"
"     a (classid, objid),"
"   pg_identify_object(a.classid, a.objid, 0) i"
" WHERE i.identity IS NOT NULL AND i.type NOT IN ('default acl', 'user mapping', 'toast table')"
"   AND i.schema IS DISTINCT FROM 'converge'"
"   AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = a.classid AND d.objid = a.objid"
"     AND d.objsubid = 0 AND d.deptype IN ('a', 'i', 'e'))";

/* Is the script of a dump being run? */
static bool loading = false;

/* The objects that the script has created so far, each as "classid/objid", with commas between. */
static StringInfoData created;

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

/* Return the shell command that runs pg_dump.  snapshot is the name of an exported one, or NULL. */
static char *
dump_command(const CvgSchemaDump *dump, const char *snapshot, const char *error_file)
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
				 errhint("Install the client programs of this server's version. "
						 CVG_LOAD_BY_HAND_HINT)));
	initStringInfo(&command);
	appendStringInfo(&command, "PGCONNECT_TIMEOUT=%d PGAPPNAME='" CVG_DUMP_APPLICATION "' exec",
					 cvg_connect_timeout_s);
	append_word(&command, program);

	/* even with --schema-only it would read the sequences that extensions have marked for dumps */
	appendStringInfoString(&command, " --schema-only --no-password --exclude-schema=converge"
						   " --no-subscriptions '--exclude-table-data=*.*'");
	appendStringInfo(&command, " --lock-wait-timeout=%d", LOCK_WAIT_MS);
	append_word(&command, psprintf("--encoding=%s", GetDatabaseEncodingName()));
	if (snapshot != NULL)
		append_word(&command, psprintf("--snapshot=%s", snapshot));
	if (dump->role != NULL)
		append_word(&command, psprintf("--role=%s", dump->role));
	append_word(&command, psprintf("--dbname=%s", dump->conninfo));
	appendStringInfoString(&command, " 2>");
	append_word(&command, error_file);
	return command.data;
}

/* Append all that can be read from a file descriptor to text, handling interrupts. */
static void
read_all(int fd, StringInfo text)
{
	for (ssize_t n = 1; n != 0;)
	{
		int			events =
			WaitLatchOrSocket(MyLatch, WL_LATCH_SET | WL_SOCKET_READABLE | WL_EXIT_ON_PM_DEATH, fd,
							  -1, cvg_wait_event(CVG_WAIT_CONNECT));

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

/* Run pg_dump once and return its script, or NULL if it could not lock a table. */
static char *
try_dump(const CvgSchemaDump *dump, const char *snapshot)
{
	File		errors = OpenTemporaryFile(false);
	FILE	   *pipe = OpenPipeStream(dump_command(dump, snapshot, FilePathName(errors)),
									  PG_BINARY_R);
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

	/* pg_dump quotes the statement that has failed, which is the same in every language */
	if (status != 0 && strstr(message, "LOCK TABLE ") != NULL)
		return NULL;
	if (status != 0)
		ereport(ERROR,
				(errcode(ERRCODE_EXTERNAL_ROUTINE_EXCEPTION),
				 errmsg("could not dump the schema of peer \"%s\"", dump->peer),
				 errdetail_internal("%s", message[0] != '\0' ? pchomp(message) :
									wait_result_to_str(status)),
				 errhint(CVG_LOAD_BY_HAND_HINT)));
	(void) pg_verifymbstr(script.data, script.len, false);
	return script.data;
}

/*
 * Try a CvgSchemaDump once, in a snapshot that is exported from this connection, and list the
 * replicated commands that the snapshot includes.
 */
static void
try_dump_in_snapshot(CvgConn *conn, void *arg)
{
	CvgSchemaDump *dump = arg;
	char	   *request = cvg_membership_request("commands", dump->own_name, NULL);
	char	   *snapshot = cvg_conn_query(conn,
										  "BEGIN ISOLATION LEVEL REPEATABLE READ;"
										  " SELECT pg_catalog.pg_export_snapshot()",
										  CVG_SLOW_ANSWER_MS);

	dump->commands = cvg_membership_call(conn, dump->peer, request);
	dump->script = try_dump(dump, snapshot);
}

void
cvg_dump_schema(void *arg)
{
	CvgSchemaDump *dump = arg;

	Assert(IsTransactionState());
	for (int tries = 1;; tries++)
	{
		if (dump->lists_commands)
			cvg_conn_use(dump->peer, dump->conninfo, CVG_DUMP_APPLICATION, try_dump_in_snapshot,
						 dump);
		else
			dump->script = try_dump(dump, NULL);
		if (dump->script != NULL)
			return;
		if (tries == SILENT_TRIES)
			ereport(NOTICE,
					(errmsg("waiting for a transaction on node \"%s\" that has locked a table",
							dump->peer),
					 errdetail("The schema cannot be copied while a migration is under way.")));
		(void) cvg_wait_latch(cvg_backoff_ms(tries, LOCK_WAIT_MS, MAX_PAUSE_MS,
											 pg_prng_uint32(&pg_global_prng_state)),
							  CVG_WAIT_MIGRATION);
	}
}

/* Error context callback: name the peer whose schema is being loaded. */
static void
load_error_context(void *arg)
{
	errcontext("loading the schema of peer \"%s\"", (const char *) arg);
}

/* Our step in the object access hook: note the objects that the script of a dump creates. */
void
cvg_schema_dump_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid, void *arg)
{
	if (loading && access == OAT_POST_CREATE && subid == 0)
		appendStringInfo(&created, "%s%u/%u", created.len > 0 ? "," : "", classid, objid);
}

/* Run a dump, and return the array of commands that drop its objects. */
static char *
run_dump(const char *peer, char *script, const char *tables)
{
	ErrorContextCallback callback = {error_context_stack, load_error_context, (void *) peer};

	Assert(!loading);
	initStringInfo(&created);
	error_context_stack = &callback;
	loading = true;
	PG_TRY();
	{
		cvg_run_dump_script(script, tables);
	}
	PG_FINALLY();
	{
		loading = false;
	}
	PG_END_TRY();
	error_context_stack = callback.previous;
	return cvg_trusted_text(drop_commands_query, "s", psprintf("{%s}", created.data));
}

/* Drop what an earlier call has loaded.  The tables have no rows but those of other nodes. */
static void
drop_loaded_schema(void)
{
	char	   *script = cvg_schema_drop_script();

	if (script != NULL)
		cvg_run_dump_script(psprintf("SET client_min_messages = warning;"
									 "SELECT converge.unreplicate(\"table\")"
									 " FROM pg_catalog.unnest(ARRAY(SELECT \"table\""
									 "   FROM converge.tables)) \"table\"; %s", script), "[]");
}

void
cvg_load_schema(const char *peer, const char *script, const char *group)
{
	char	   *drop_commands = NULL;

	if (script != NULL)
	{
		drop_loaded_schema();
		drop_commands = run_dump(peer, pstrdup(script), cvg_json_get(group, "tables"));
	}
	cvg_schema_note_load(group, drop_commands);
}

void
cvg_copy_undumped(const char *peer, const char *conninfo)
{
	char	   *request = cvg_membership_request("undumped", cvg_node_name, NULL);

	cvg_undumped_take(peer, cvg_membership_ask(peer, conninfo, request, NULL));
}
