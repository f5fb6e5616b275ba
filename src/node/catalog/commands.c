/*-------------------------------------------------------------------------
 *
 * commands.c
 *	  Access to the tables of replicated DDL commands.
 *
 * The exported functions are described in commands.h.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.  cvg_trusted_text() returns the first value, or NULL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_type.h"
#include "node/catalog/commands.h"
#include "node/catalog/meta.h"
#include "node/catalog/notes.h"
#include "node/catalog/replicated.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/* Return the settings of a command as the literal of a text array. */
static char *
settings_text(const CvgCommand *command)
{
	List	   *settings = NIL;

	for (int i = 0; i < CVG_COMMAND_SETTINGS && command->settings[i] != NULL; i++)
		settings = lappend(settings, command->settings[i]);
	return cvg_array_text(settings);
}

bool		cvg_command_was_written = false;

void
cvg_command_write(const CvgCommand *command)
{
	cvg_command_was_written = true;
	(void) cvg_trusted_indexed_sql("INSERT INTO converge.commands (id, command, role, settings, "
								   "issued_at) VALUES ($1, $2, $3, $4::text[], clock_timestamp())",
								   "ssss", command->id, command->text, command->role,
								   settings_text(command));
}

void
cvg_command_write_json(const char *fields)
{
	cvg_command_was_written = true;
	(void) cvg_trusted_sql("INSERT INTO converge.commands SELECT * FROM jsonb_populate_record("
						   "NULL::converge.commands, $1::jsonb - '_converge')", "s", fields);
}

/*
 * Return the commands (CvgCommand *) that satisfy an SQL condition, which refers to arg as $1.
 * Sees the latest committed rows, whatever the isolation level.
 */
static List *
find_commands(const char *condition, const char *arg)
{
	CvgTrusted	caller = cvg_trusted_begin_indexed();
	const char *columns = "id, command, role";
	List	   *commands = NIL;
	uint64		n;

	for (int i = 1; i <= CVG_COMMAND_SETTINGS; i++)
		columns = psprintf("%s, settings[%d]", columns, i);
	CommandCounterIncrement();
	PushActiveSnapshot(GetLatestSnapshot());
	if (cvg_spi_execute(psprintf("SELECT %s FROM converge.commands WHERE %s", columns,
									   condition),
							  1, (Oid[]) {TEXTOID}, (Datum[]) {CStringGetTextDatum(arg)}, NULL,
							  true,
							  0) != SPI_OK_SELECT)
		elog(ERROR, "could not read converge.commands");
	PopActiveSnapshot();
	n = SPI_processed;
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 row = 0; row < n; row++)
	{
		CvgCommand *command = palloc0_object(CvgCommand);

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
	Assert(strncmp(prefix, "-- ", 3) == 0);
	return find_commands("starts_with(command, '-- ') AND starts_with(command, $1)", prefix);
}

List *
cvg_commands_after(CvgStamp stamp)
{
	return find_commands("pg_catalog.substring(id, '[0-9]{1,18}$')::pg_catalog.int8 "
						 "OPERATOR(pg_catalog.>) $1::pg_catalog.int8 "
						 "AND NOT command OPERATOR(pg_catalog.^@) '-- ' AND EXISTS (SELECT "
						 "FROM converge.command_results r "
						 "WHERE r.id OPERATOR(pg_catalog.=) commands.id AND r.error IS NULL)",
						 psprintf(INT64_FORMAT, stamp));
}

List *
cvg_commands_of(const char *replica_id, CvgStamp after, const char *text)
{
	char	   *first = psprintf("%s:" INT64_FORMAT, replica_id, after);
	char	   *last = psprintf("%s:9999999999999999", replica_id);

	/* the timestamps of one epoch have the same length, so the index finds a range of them */
	return find_commands("id > ($1::text[])[1] AND id < ($1::text[])[2]"
						 " AND starts_with(id, split_part(($1::text[])[1], ':', 1) || ':')"
						 " AND command = ($1::text[])[3]",
						 cvg_array_text(list_make3(first, last, pstrdup(text))));
}

List *
cvg_commands_from(CvgStamp first, int limit)
{
	return cvg_trusted_rows("SELECT id, command, role || settings[:1] FROM converge.commands,"
							"   CAST(substring(id, ':([0-9]{1,18})$') AS int8) stamp"
							" WHERE stamp >= $1 ORDER BY stamp, id LIMIT $2", "li", first, limit);
}

char *
cvg_command_author(const char *id)
{
	return pnstrdup(id, strcspn(id, "~:"));
}

CvgStamp
cvg_command_stamp(const char *id)
{
	const char *colon = strrchr(id, ':');

	return colon != NULL ? strtoll(colon + 1, NULL, 10) : 0;
}

CvgDot
cvg_command_dot(const char *id)
{
	return (CvgDot) {cvg_slice(id, strcspn(id, ":")), cvg_command_stamp(id)};
}

bool
cvg_command_was_seen(const char *id)
{
	return cvg_trusted_indexed_sql("SELECT FROM converge.seen_commands WHERE id = $1"
								   " UNION ALL SELECT FROM converge.seen_until"
								   " WHERE origin = split_part($1, ':', 1) AND stamp >= $2 "
								   "AND $2 > 0",
								   "sl", id, cvg_command_stamp(id)) > 0;
}

void
cvg_command_mark_seen(const char *id)
{
	(void) cvg_trusted_indexed_sql("INSERT INTO converge.seen_commands "
								   "VALUES ($1) ON CONFLICT DO NOTHING",
								   "s", id);
}

void
cvg_command_unmark_seen(const char *id)
{
	(void) cvg_trusted_indexed_sql("DELETE FROM converge.seen_commands WHERE id = $1", "s", id);
}

const char *
cvg_latest_grant(void)
{
	CvgTrusted	caller = cvg_trusted_begin_indexed();
	uint64		n = cvg_sql("SELECT id FROM converge.commands"
							" WHERE command COLLATE \"C\" ~* 'grant|owne[rd]'"
							" ORDER BY issued_at DESC LIMIT 1", "");
	const char *id;

	MemoryContextSwitchTo(caller.mcxt);
	id = n > 0 ? cvg_sql_text(0, 1) : NULL;
	cvg_trusted_end(&caller);
	return id != NULL ? id : "";
}

bool
cvg_commands_are_all_from(const char *node, TimestampTz since)
{
	return cvg_trusted_sql("SELECT FROM converge.command_results r JOIN converge.commands c"
						   " USING (id) WHERE r.done_at >= $2"
						   " AND NOT starts_with(c.command, '-- ')"
						   " HAVING bool_and(substring(id FROM '^[^~:]*') = $1)",
						   "st", node, since) > 0;
}

void
cvg_command_set_result(const char *id, const char *error)
{
	cvg_command_mark_seen(id);
	(void) cvg_trusted_indexed_sql("INSERT INTO converge.command_results AS r (id, done_at, error) "
								   "VALUES ($1, clock_timestamp(), $2) ON CONFLICT (id) DO UPDATE "
								   "SET done_at = excluded.done_at, error = excluded.error",
								   "ss", id, error);
}

List *
cvg_command_errors(void)
{
	CvgTrusted	caller = cvg_trusted_begin();
	/* the view ddl_commands is converge.commands without the notes */
	uint64		n = cvg_sql("SELECT error FROM converge.command_results WHERE error IS NOT NULL"
							" AND id IN (SELECT id FROM converge_internal.ddl_commands) "
							"ORDER BY done_at",
							"");
	List	   *errors = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
		errors = lappend(errors, cvg_sql_text(i, 1));
	cvg_trusted_end(&caller);
	return errors;
}

bool
cvg_command_has_failed(const char *id)
{
	return cvg_trusted_sql("SELECT FROM converge.command_results "
						   "WHERE id = $1 AND error IS NOT NULL",
						   "s", id) > 0;
}

void
cvg_command_settle(const char *id)
{
	(void) cvg_trusted_sql("INSERT INTO converge.settled_commands "
						   "VALUES ($1) ON CONFLICT DO NOTHING",
						   "s", id);
}

bool
cvg_command_is_settled(const char *id)
{
	return cvg_trusted_sql("SELECT FROM converge.settled_commands WHERE id = $1", "s", id) > 0;
}

void
cvg_commands_note_all(void)
{
	(void) cvg_sql("INSERT INTO converge.seen_commands SELECT id FROM converge.commands "
				   "UNION ALL " CVG_NOTE_IDS " ON CONFLICT DO NOTHING", "");
	(void) cvg_sql("INSERT INTO converge.command_results SELECT id, pg_catalog.now() "
				   "FROM converge.commands ON CONFLICT DO NOTHING", "");
}

void
cvg_commands_adopt_restored(void)
{
	/* a restore with --disable-triggers leaves them in the first table */
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("WITH d AS (DELETE FROM converge.dumped_commands RETURNING *),"
								 "   r AS (DELETE FROM converge.restored_commands RETURNING *)"
								 " SELECT id, fields, fields ->> 'kind', fields -> 'facts'"
								 " FROM (TABLE d UNION TABLE r) a"
								 " WHERE id NOT IN (SELECT id FROM converge.commands)"
								 " ORDER BY substring(id, ':([0-9]{1,18})$')::int8", ""))
	{
		if (row[2] == NULL)
		{
			cvg_command_write_json(row[1]);
			cvg_command_set_result(row[0], NULL);
		}
		else if (cvg_note_row_find(row[0]) == NULL)
			cvg_note_row_add(row[0], row[2], row[3]);
	}
}

/* ----------------------------------------------------------------
 *		Deleting old commands
 * ----------------------------------------------------------------
 */

/* The SQL expression for the timestamp in the column "id". */
#define STAMP_OF_ID		"substring(id, ':([0-9]{1,18})$')::int8"

CvgStamp
cvg_oldest_failed_command(void)
{
	const char *stamp = cvg_trusted_text("SELECT min(" STAMP_OF_ID ") FROM converge.command_results"
										 " JOIN converge.commands USING (id)"
										 " WHERE error IS NOT NULL", "");

	return stamp != NULL ? pg_strtoint64(stamp) : PG_INT64_MAX;
}

CvgStamp
cvg_latest_deleted_command(void)
{
	return pg_strtoint64(cvg_trusted_text("SELECT coalesce(max(stamp), 0)"
										  " FROM converge.seen_until", ""));
}

CvgStamp
cvg_latest_seen_command(void)
{
	return pg_strtoint64(cvg_trusted_text("SELECT greatest(max(" STAMP_OF_ID "), $1)"
										  " FROM converge.seen_commands", "l",
										  cvg_latest_deleted_command()));
}

void
cvg_command_delete(const char *id)
{
	(void) cvg_trusted_sql("DELETE FROM converge.commands WHERE id = $1", "s", id);
}

void
cvg_commands_seen_until(const char *origin, CvgStamp stamp)
{
	(void) cvg_trusted_sql("WITH gone AS (DELETE FROM converge.seen_commands"
						   "   WHERE split_part(id, ':', 1) = $1 AND " STAMP_OF_ID " <= $2"
						   "   RETURNING " STAMP_OF_ID " AS stamp)"
						   " INSERT INTO converge.seen_until AS s"
						   " SELECT $1, max(stamp) FROM gone HAVING count(*) > 0 "
						   "ON CONFLICT (origin) DO UPDATE "
						   "SET stamp = greatest(s.stamp, excluded.stamp)",
						   "sl", origin, stamp);
}

void
cvg_command_results_trim(CvgStamp until)
{
	foreach_ptr(char, table, list_make2("command_results", "settled_commands"))
		(void) cvg_trusted_sql(psprintf("DELETE FROM converge.%s r WHERE NOT EXISTS"
										"   (SELECT FROM (SELECT id FROM converge.commands"
										"     UNION ALL " CVG_NOTE_IDS ") c WHERE c.id = r.id)"
										" AND " STAMP_OF_ID " <= $1", table),
							   "l", until);
}

/* ----------------------------------------------------------------
 *		Objects that all nodes have
 * ----------------------------------------------------------------
 */

bool
cvg_common_object_exists(Oid classid, Oid objid)
{
	return cvg_trusted_indexed_sql("SELECT FROM converge.common_objects "
								"WHERE objid = $2 AND classid = $1",
								"oo", classid, objid) > 0;
}

/*
 * Run a statement on converge.common_objects, with the objects' catalogs as the array $1, their
 * OIDs as the array $2, and a flag as $3.  Does nothing without objects.
 */
static void
objects_sql(const char *query, List *objects, bool flag)
{
	List	   *classes = NIL;
	List	   *oids = NIL;

	if (objects == NIL)
		return;
	foreach_ptr(ObjectAddress, object, objects)
	{
		classes = lappend_oid(classes, object->classId);
		oids = lappend_oid(oids, object->objectId);
	}
	(void) cvg_trusted_indexed_sql(query, "OOb", classes, oids, flag);
}

void
cvg_common_objects_add(List *objects, bool with_dependents)
{
	objects_sql("WITH given AS (SELECT * FROM unnest($1, $2) u(classid, objid)) "
				"INSERT INTO converge.common_objects SELECT * FROM (TABLE given UNION "
				"SELECT d.classid, d.objid FROM given g JOIN pg_depend d "
				"ON d.refclassid = g.classid AND d.refobjid = g.objid WHERE $3) o "
				"WHERE NOT EXISTS (SELECT FROM converge.common_objects c "
				"WHERE c.objid = o.objid AND c.classid = o.classid)", objects, with_dependents);
}

/* A local object is listed without its catalog. */
bool
cvg_local_object_exists(Oid objid)
{
	return cvg_common_object_exists(InvalidOid, objid);
}

void
cvg_local_objects_add(List *objects)
{
	objects_sql("INSERT INTO converge.common_objects SELECT 0, id FROM unnest($2) id "
				"WHERE NOT EXISTS (SELECT FROM converge.common_objects "
				"WHERE objid = id AND classid = 0)", objects,
				false);
}

void
cvg_common_objects_remove(List *objects)
{
	objects_sql("DELETE FROM converge.common_objects WHERE objid = ANY ($2) "
				"AND (classid = 0 OR (classid, objid) IN (SELECT * FROM unnest($1, $2)))", objects,
				false);
}
