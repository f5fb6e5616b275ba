-- Is everything in sync, and what needs fixing?
--
-- Each finding is one query in a file of findings/; a new file there is picked up by itself.
-- The query follows a line "-- code: NAME", ends with a semicolon, and returns:
--
--   level     'fail', 'warn', or 'ok' for what is probably intended
--   subject   what it is about: "peer paris", "table orders"
--   finding   like the primary message of an error
--   hint      like the hint of an error, or NULL; a command in it must end its line
--   command   SQL that runs on this node as printed, or NULL
--
-- At a branch, a hint or command that names a function which needs an office is changed to say so
-- (node/catalog/branch_users.h).
--
-- Planning costs more than running most of them.  So a line "-- needs: TABLE [WHERE ...]" after the
-- code has the query skipped unless the superuser finds such a row.
--
-- Anybody may read findings, so they must not show the contents of rows to everybody.  Codes are
-- stable, and are explained in docs/reference/findings.md.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.some_of(names text[]) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT concat(array_to_string(names[1:5], ', '),
        CASE WHEN cardinality(names) > 5 THEN format(' and %s more', cardinality(names) - 5) END)
    $$;
COMMENT ON FUNCTION converge_internal.some_of(text[]) IS
    'internal: the first five names of a list, and the number of the others';

CREATE FUNCTION converge_internal.counted(n int8, singular text, plural text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT n::text || ' ' || CASE n WHEN 1 THEN singular ELSE plural END $$;
COMMENT ON FUNCTION converge_internal.counted(int8, text, text) IS
    'internal: "1 row is" or "2 rows are"';

-- Errors are stored as text, so this beginning is a format that src/schema/run/rulings.c keeps.
CREATE FUNCTION converge_internal.conflicting_command(stored text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT substring(stored FROM '^migration "([^"]*)" conflicts with ') $$;
COMMENT ON FUNCTION converge_internal.conflicting_command(text) IS
    'internal: the id of the command, if a stored error is a conflict between migrations';

CREATE FUNCTION converge_internal.qualified(relation regclass) RETURNS text
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT relation::text $$;
COMMENT ON FUNCTION converge_internal.qualified(regclass) IS
    'internal: the name of a relation with its schema, for commands that run under any search_path';

CREATE FUNCTION converge_internal.backlog_obstacle() RETURNS text
    LANGUAGE sql VOLATILE PARALLEL UNSAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT coalesce((SELECT CASE WHEN s.sqlstate = '55P03' AND s.command IS NOT NULL
            THEN format('The changes from peer "%s" wait for a lock of a client. Wait for its '
                'transaction, or end it with: %s;', s.peer, s.command)
            ELSE format('A change from peer "%s" cannot be applied; see converge.stuck_entries.',
                s.peer) END
        FROM converge.stuck_entries s ORDER BY s.since LIMIT 1),
        'The changes are on their way; converge.stat_peers shows how many are left.')
    $$;
COMMENT ON FUNCTION converge_internal.backlog_obstacle() IS
    'internal: a hint that says what holds up the changes for which writers wait';

CREATE VIEW converge_internal.peer_to_compare AS
    SELECT s.name FROM converge.stat_get_peers() s
    WHERE s.name NOT IN (SELECT n.node_name FROM converge.roster n WHERE n.witness)
    ORDER BY s.state <> 'streaming', s.name LIMIT 1;
COMMENT ON VIEW converge_internal.peer_to_compare IS
    'internal: a peer with data, a connected one if possible';

CREATE FUNCTION converge_internal.tables_with_orphans(OUT "table" regclass, OUT foreign_key name,
    OUT parent regclass)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'tables_with_orphans';
COMMENT ON FUNCTION converge_internal.tables_with_orphans() IS
    'internal: replicated tables that have rows without a parent';

CREATE FUNCTION converge_internal.unexamined_keys(OUT "table" regclass, OUT foreign_key name,
    OUT obstacle text, OUT error_code text, OUT searched_at timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'unexamined_keys';
COMMENT ON FUNCTION converge_internal.unexamined_keys() IS
    'internal: foreign keys of replicated tables that may have orphans which are not reported';

CREATE FUNCTION converge_internal.tables_with_rings(OUT "table" regclass, OUT foreign_key name)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'tables_with_rings';
COMMENT ON FUNCTION converge_internal.tables_with_rings() IS
    'internal: replicated tables in which concurrent moves have made rows their own ancestors';

CREATE FUNCTION converge_internal.large_object_columns(OUT "table" regclass, OUT column_name text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'large_object_columns';
COMMENT ON FUNCTION converge_internal.large_object_columns() IS
    'internal: columns of replicated tables that refer to large objects of this node';

CREATE FUNCTION converge_internal.strategy_of_type(type oid) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'strategy_of_merging_type';
COMMENT ON FUNCTION converge_internal.strategy_of_type(oid) IS
    'internal: the strategy that a merging type brings; null for any other type';

CREATE FUNCTION converge_internal.is_application_table("table" regclass) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'is_application_table';
COMMENT ON FUNCTION converge_internal.is_application_table(regclass) IS
    'internal: false for the table of a migration tool, and while a table is locked';

CREATE FUNCTION converge_internal.refused_logins(OUT peer text, OUT problem text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'refused_logins';
COMMENT ON FUNCTION converge_internal.refused_logins() IS
    'internal: peers whose link is up, but which have refused a new login';

CREATE FUNCTION converge_internal.name_is_dumped() RETURNS boolean
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'name_is_dumped';
COMMENT ON FUNCTION converge_internal.name_is_dumped() IS
    'internal: whether the node name was copied from another database';

-- Tables that are not replicated, although nobody has excluded them.
CREATE VIEW converge_internal.local_tables AS
    WITH candidates AS MATERIALIZED (
        SELECT j.relid, j.relnamespace, format('%s.%I', j.relnamespace::regnamespace, j.relname)
            AS name
        FROM converge_internal.judged_tables j
        WHERE NOT j.replicated
            AND NOT EXISTS (SELECT FROM converge.replicated_schemas s, unnest(s.exclude) x
                WHERE s.schema = j.relnamespace AND j.relname::text IN (x, lower(x)))
            AND EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten)
            AND EXISTS (SELECT FROM converge.nodes n
                WHERE n.is_local AND n.state = 'active' AND NOT n.witness))
    SELECT c.*, NOT EXISTS (SELECT FROM converge.obstacles(ARRAY[c.relid::regclass]) o
        WHERE o.refused) AS can_be_replicated,
        EXISTS (SELECT FROM converge.common_objects o
            WHERE o.classid = 'pg_class'::regclass AND o.objid = c.relid) AS is_common,
        c.name IN (SELECT converge_internal.tables_filled_twice()) AS is_filled_twice
    FROM candidates c
    WHERE converge_internal.is_application_table(c.relid);
COMMENT ON VIEW converge_internal.local_tables IS
    'internal: tables that stay local, perhaps by mistake';

-- The first 100 characters of each command that the current user may be shown.  Findings read
-- converge.commands past its policy, so they quote a command and its error only to those who would
-- see it in pg_stat_activity.
CREATE VIEW converge_internal.quotable_commands AS
    SELECT c.id, left(regexp_replace(c.command, '\s+', ' ', 'g'), 100) AS beginning
    FROM converge.commands c
    WHERE pg_has_role('pg_read_all_stats', 'USAGE')
        OR c.role IN (SELECT r.rolname::text FROM pg_roles r WHERE pg_has_role(r.oid, 'USAGE'));
COMMENT ON VIEW converge_internal.quotable_commands IS
    'internal: the replicated commands whose text the current user may be shown';

-- Each query in findings/ is a view, so that users who may not read our tables can see its rows.
@views converge_internal.finding src/api/check/findings/*.sql level subject finding hint command
COMMENT ON VIEW converge_internal.finding IS 'internal: the view of each kind of finding';

-- By its cost estimates the server would compile them, which takes seconds.
CREATE FUNCTION converge_internal.run_findings(OUT code text, OUT level text, OUT subject text,
    OUT finding text, OUT hint text, OUT command text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 SET jit TO off
    AS 'MODULE_PATHNAME', 'run_findings';
COMMENT ON FUNCTION converge_internal.run_findings() IS 'internal: the rows of all those views';

-- In what_to_do the hint follows the command as a comment, and so does each further line of it.  So
-- pasting all of what_to_do into psql runs the command and nothing else.
CREATE VIEW converge_internal.current_findings AS
    SELECT f.code, f.level, f.subject, f.finding,
        concat_ws(' -- ', f.command, regexp_replace(f.hint, '[\r\n]', E'\\&-- ', 'g'))
            AS what_to_do, f.command
    FROM converge_internal.run_findings() f;
COMMENT ON VIEW converge_internal.current_findings IS
    'internal: all findings, without asking the peers';
GRANT SELECT ON converge_internal.current_findings TO PUBLIC;

CREATE FUNCTION converge_internal.list_findings() RETURNS SETOF converge_internal.current_findings
    LANGUAGE sql VOLATILE PARALLEL UNSAFE ROWS 10
    AS $$ SELECT * FROM converge_internal.current_findings $$;
COMMENT ON FUNCTION converge_internal.list_findings() IS 'internal: see the view converge.findings';

CREATE VIEW converge.findings AS
    SELECT f.level, f.subject, f.finding COLLATE "C" AS finding, f.what_to_do
    FROM converge_internal.list_findings() f;
COMMENT ON VIEW converge.findings IS
    'findings of converge.check() without the row "sync", and without contacting the peers';
GRANT SELECT ON converge.findings TO PUBLIC;

CREATE FUNCTION converge_internal.diagnose(OUT code text, OUT level text, OUT subject text,
    OUT finding text,
    OUT what_to_do text, OUT command text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 SET jit TO off AS 'MODULE_PATHNAME', 'diagnose';
COMMENT ON FUNCTION converge_internal.diagnose() IS 'internal: see the view converge.diagnostics';

CREATE VIEW converge.diagnostics AS SELECT * FROM converge_internal.diagnose();
COMMENT ON VIEW converge.diagnostics IS
    'rows of converge.check(), each with a stable code and a command, for alerts and scripts';
COMMENT ON COLUMN converge.diagnostics.code IS 'stable identifier of the kind of finding';
COMMENT ON COLUMN converge.diagnostics.level IS 'ok, warn, or fail';
COMMENT ON COLUMN converge.diagnostics.command IS
    'SQL command from what_to_do, to be run on this node; null if there is none';
GRANT SELECT ON converge.diagnostics TO PUBLIC;

CREATE FUNCTION converge.check(OUT level text, OUT subject text, OUT finding text,
    OUT what_to_do text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE PARALLEL UNSAFE ROWS 10
    AS $$ SELECT d.level, d.subject, d.finding, d.what_to_do FROM converge_internal.diagnose() d $$;
COMMENT ON FUNCTION converge.check() IS
    'list all problems and how to correct them, the worst first, and whether all nodes are in sync';

CREATE FUNCTION converge.check_text(width int4 DEFAULT 100) RETURNS SETOF text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 30 AS 'MODULE_PATHNAME', 'check_text';
COMMENT ON FUNCTION converge.check_text(int4) IS
    'the findings of converge.check() as lines that fit a terminal';
