/*-------------------------------------------------------------------------
 *
 * commands.c
 *	  Replicated DDL: converge.commands, and its local results in seen_commands and command_results.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/commands.h"
#include "catalog/sql.h"

void
cvg_command_write(const CvgCommand *command)
{
	(void) cvg_trusted_sql("INSERT INTO converge.commands (id, command, role, settings, issued_at) "
						   "VALUES ($1, $2, $3, ARRAY[$4, $5, $6, $7, $8, $9], clock_timestamp())", "sssssssss",
						   command->id, command->text, command->role, command->settings[0], command->settings[1],
						   command->settings[2], command->settings[3], command->settings[4], command->settings[5]);
}

/* The condition refers to arg as $1. */
static List *
find_commands(const char *condition, const char *arg)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql(psprintf("SELECT id, command, role, settings[1], settings[2], settings[3], settings[4], settings[5], settings[6] "
									 "FROM converge.commands WHERE %s", condition), "s", arg);
	List	   *commands = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 row = 0; row < n; row++)
	{
		CvgCommand *command = palloc(sizeof(CvgCommand));

		command->id = cvg_sql_text(row, 1);
		command->text = cvg_sql_text(row, 2);
		command->role = cvg_sql_text(row, 3);
		for (int i = 0; i < CVG_COMMAND_SETTINGS; i++)
		{
			char	   *setting = cvg_sql_text(row, 4 + i);

			command->settings[i] = setting != NULL ? setting : pstrdup("");
		}
		commands = lappend(commands, command);
	}
	cvg_trusted_end(&caller);
	return commands;
}

bool
cvg_command_find(const char *id, CvgCommand *command)
{
	List	   *found = find_commands("id = $1", id);

	if (found != NIL)
		*command = *(CvgCommand *) linitial(found);
	return found != NIL;
}

List *
cvg_commands_like(const char *prefix)
{
	return find_commands("command OPERATOR(pg_catalog.^@) $1", prefix);
}

/* Ids end with ":" and a stamp.  Notes about tables start with "-- " and are skipped. */
List *
cvg_commands_after(CvgStamp stamp)
{
	return find_commands("pg_catalog.substring(id, '[0-9]{1,18}$')::pg_catalog.int8 OPERATOR(pg_catalog.>) $1::pg_catalog.int8 "
						 "AND NOT command OPERATOR(pg_catalog.^@) '-- ' "
						 "AND EXISTS (SELECT FROM converge.command_results r WHERE r.id OPERATOR(pg_catalog.=) commands.id AND r.error IS NULL)",
						 psprintf(INT64_FORMAT, stamp));
}

bool
cvg_command_is_new(const char *id, CvgCommand *command)
{
	return cvg_trusted_sql("SELECT FROM converge.seen_commands WHERE id = $1", "s", id) == 0 &&
		cvg_command_find(id, command);
}

void
cvg_command_note(const char *id, const char *error)
{
	(void) cvg_trusted_sql("INSERT INTO converge.seen_commands VALUES ($1) ON CONFLICT DO NOTHING", "s", id);
	(void) cvg_trusted_sql("INSERT INTO converge.command_results AS r (id, done_at, error) "
						   "VALUES ($1, clock_timestamp(), $2) ON CONFLICT (id) DO UPDATE "
						   "SET done_at = excluded.done_at, error = excluded.error", "ss", id, error);
}

void
cvg_commands_note_all(void)
{
	(void) cvg_sql("INSERT INTO converge.seen_commands SELECT id FROM converge.commands ON CONFLICT DO NOTHING", "");
	(void) cvg_sql("INSERT INTO converge.command_results SELECT id, pg_catalog.now() FROM converge.commands "
				   "ON CONFLICT DO NOTHING", "");
}
