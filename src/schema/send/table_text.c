/*-------------------------------------------------------------------------
 *
 * table_text.c
 *	  Generating the SQL commands that create an empty copy of a new table.
 *
 * Some statements that create a table cannot be sent to the other nodes as they are.  CREATE TABLE
 * AS would run its query on every node, and LIKE may name a table that only this node has.
 * send_command.c sends the table's definition instead, and its rows follow as ordinary inserts.
 * cvg_table_commands() is declared in command_objects.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/sql/sql.h"
#include "schema/send/command_objects.h"

/*
 * Selects the CREATE TABLE for table $1, and then a CREATE INDEX for each index that no constraint
 * creates.  $2 is the name of our hidden column, which is left out, and $3 says whether to name the
 * tablespace.  Our search_path has only pg_catalog, so all other names come out qualified.
 */
static const char commands_query[] =
"WITH elements AS ("
"  SELECT a.attnum AS place, concat_ws(' ', quote_ident(a.attname),"
"         format_type(a.atttypid, a.atttypmod),"
"         CASE a.attcompression WHEN 'p' THEN 'COMPRESSION pglz' WHEN 'l' THEN 'COMPRESSION lz4' "
"END,"
"         CASE WHEN a.attcollation <> t.typcollation"
"              THEN 'COLLATE ' || a.attcollation::regcollation END,"
"         CASE WHEN a.attnotnull THEN 'NOT NULL' END,"
"         CASE a.attgenerated WHEN '' THEN 'DEFAULT ' ELSE 'GENERATED ALWAYS AS ' END"
"           || '(' || pg_get_expr(d.adbin, d.adrelid) || ')'"
"           || CASE a.attgenerated WHEN 's' THEN ' STORED' ELSE '' END) AS text"
"    FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid"
"    LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum"
"   WHERE a.attrelid = $1 AND a.attnum > 0 AND NOT a.attisdropped AND a.attname <> $2"
"  UNION ALL"
"  SELECT NULL, format('CONSTRAINT %I %s', conname, pg_get_constraintdef(oid))"
"    FROM pg_constraint WHERE conrelid = $1 AND contype IN ('c', 'f', 'p', 'u', 'x')"
"     AND conparentid = 0)"
"SELECT 0, concat_ws(' ', 'CREATE', CASE c.relpersistence WHEN 'u' THEN 'UNLOGGED' END, 'TABLE',"
"       c.oid::regclass,"
"       format('(%s)', (SELECT string_agg(text, ', ' ORDER BY place, text) FROM elements)),"
"       'PARTITION BY ' || pg_get_partkeydef(c.oid),"
"       (SELECT 'USING ' || quote_ident(amname) FROM pg_am WHERE oid = c.relam"
"           AND amname <> current_setting('default_table_access_method')),"
"       (SELECT 'WITH (' || string_agg(format('%I = %L', option_name, option_value), ', ') || ')'"
"          FROM pg_options_to_table(c.reloptions)),"
"       (SELECT 'TABLESPACE ' || quote_ident(spcname) FROM pg_tablespace"
"         WHERE oid = c.reltablespace AND $3))"
"  FROM pg_class c WHERE c.oid = $1 "
"UNION ALL "
"SELECT 1, pg_get_indexdef(i.indexrelid) FROM pg_index i WHERE i.indrelid = $1"
"   AND NOT EXISTS (SELECT FROM pg_constraint WHERE conrelid = $1 AND conindid = i.indexrelid"
"                      AND contype <> 'f') "
"ORDER BY 1, 2";

/*
 * Returns a row if commands_query cannot describe table $1: it inherits, is typed, or owns a
 * sequence.
 */
static const char obstacles_query[] =
"SELECT FROM pg_inherits WHERE inhrelid = $1 "
"UNION ALL SELECT FROM pg_class WHERE oid = $1 AND reloftype <> 0 "
"UNION ALL SELECT FROM pg_depend d JOIN pg_sequence s ON s.seqrelid = d.objid"
" WHERE d.refclassid = 'pg_class'::regclass AND d.refobjid = $1 AND d.classid = d.refclassid";

/* Return the commands (char *) that create the table and its indexes; NIL if we cannot. */
List *
cvg_table_commands(Oid relid, bool with_tablespace)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = 0;
	List	   *commands = NIL;

	if (cvg_sql(obstacles_query, "o", relid) == 0)
		n = cvg_sql(commands_query, "osb", relid, CVG_STATE_COLUMN, with_tablespace);
	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
		commands = lappend(commands, cvg_sql_text(i, 2));
	cvg_trusted_end(&caller);
	return commands;
}
