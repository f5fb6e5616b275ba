/*-------------------------------------------------------------------------
 *
 * dumped_schema.c
 *	  converge.dumped_schema: which replicated DDL commands the schema of a joining node includes.
 *
 * The first snapshot of a join is later than the dump, and counts as including all replicated DDL
 * up to then.  So this table records which commands the dump includes.  If the member's schema
 * changes before that snapshot, we drop what we have loaded and load it again.  Commands that slip
 * in just before the snapshot are run right after it, and newer ones wait until then
 * (converge_internal.held_commands).  A snapshot can also lack commands of the dump, if the member
 * has been restored from an older backup in between.  That snapshot is refused, and we load the
 * schema again.
 *
 * If the member's schema keeps changing, reloading would never end.  The schema is then recorded as
 * "moving", by an empty version, and the snapshot's commands run before anything else is done with
 * the snapshot (group/copy/join_rows.c).
 *
 * Of a dump that a user restores we know only the time.  Older commands may be part of it, so they
 * wait for converge.join(), which skips them.
 *
 * cvg_trusted_sql() runs a statement as the superuser, and returns its row count; its second
 * argument has a letter for the type of each parameter.  cvg_trusted_text() returns the first
 * value, or NULL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/commands.h"
#include "node/catalog/dumped_schema.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"

void
cvg_schema_note_load(const char *group, const char *drop_commands)
{
	(void) cvg_trusted_sql("DELETE FROM converge.dumped_schema", "");
	(void) cvg_trusted_sql("INSERT INTO converge.dumped_schema (version, commands, drop_commands)"
						   " SELECT schema_version, commands, $2::text[]"
						   " FROM jsonb_to_record($1::jsonb) g (schema_version text,"
						   "   commands text[])", "ss", group, drop_commands);
}

char *
cvg_schema_drop_script(void)
{
	return cvg_trusted_text("SELECT array_to_string(drop_commands, ';')"
							" FROM converge.dumped_schema", "");
}

bool
cvg_schema_is_outdated(const char *group)
{
	return cvg_trusted_sql("SELECT FROM converge.dumped_schema WHERE drop_commands IS NOT NULL"
						   " AND version <> $1::jsonb ->> 'schema_version'", "s", group) > 0;
}

char *
cvg_schema_surplus_command(void)
{
	return cvg_trusted_text("SELECT min(id) FROM (SELECT unnest(commands)"
							"   FROM converge.dumped_schema"
							"   EXCEPT SELECT id FROM converge_internal.ddl_commands) c (id)", "");
}

bool
cvg_schema_is_caught_up(void)
{
	return cvg_trusted_sql("SELECT FROM converge.dumped_schema WHERE caught_up", "") > 0;
}

/* Run the replicated command with this id.  Called through cvg_attempt(), which catches errors. */
static void
run_command(void *id)
{
	(void) cvg_trusted_sql("SELECT converge.run_ddl($1)", "s", (char *) id);
}

bool
cvg_schema_is_moving(void)
{
	return cvg_trusted_sql("SELECT FROM converge.dumped_schema"
						   " WHERE version = '' AND NOT caught_up", "") > 0;
}

void
cvg_schema_run_missed(bool run)
{
	char	   *id;

	/* the view lists the commands that dumped_schema.commands lacks, the oldest first */
	while ((id = cvg_trusted_text("SELECT id FROM converge_internal.missed_commands LIMIT 1",
								  "")) != NULL)
	{
		ErrorData  *error = run ? cvg_attempt(run_command, id) : NULL;
		const char *cause = error != NULL ? error->message : "converge.accept_ddl is not \"all\"";

		cvg_rethrow_if_canceled(error);
		if (!run || error != NULL)
			cvg_command_set_result(id, cause);

		/* the commands that drop the loaded schema would miss what this one has created */
		(void) cvg_trusted_sql("UPDATE converge.dumped_schema"
							   " SET commands = commands || $1, drop_commands = NULL", "s", id);
	}
}

void
cvg_schema_catch_up(bool run)
{
	if (cvg_trusted_sql("SELECT FROM converge.dumped_schema WHERE commands IS NOT NULL", "") == 0)
		return;
	cvg_schema_run_missed(run);
	(void) cvg_trusted_sql("UPDATE converge.dumped_schema"
						   " SET caught_up = true, commands = '{}', drop_commands = NULL", "");
}

void
cvg_schema_note_restore(void)
{
	(void) cvg_trusted_sql("INSERT INTO converge.dumped_schema (loaded_at)"
						   " SELECT now() FROM converge_internal.fresh_database"
						   " WHERE NOT EXISTS (SELECT FROM converge.dumped_schema)", "");
}
