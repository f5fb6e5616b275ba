-- The commands in the dump of a chain.  A shop may have been closed when they ran, and no other
-- shop can send them.  So the group that the dump creates has them again, as already run.

SET LOCAL search_path = pg_catalog, pg_temp;

-- Of the notes, those are needed that change how tables and rows are identified, merged or
-- replicated, the records of migrations, and the erasures, whose hashes not every role may see.  A
-- command that the dumping role may not read is replaced by one that fails, so that a shop which
-- lacks it says so.  The record of its migration has its text too, and is left out.
CREATE FUNCTION converge_internal.commands_to_dump(OUT id text, OUT fields jsonb)
    RETURNS SETOF record
    LANGUAGE sql STABLE SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
WITH who (caller) AS (SELECT COALESCE(NULLIF(current_setting('role'), 'none'), session_user)::name),
    commands AS (SELECT c.*, pg_has_role(caller, 'pg_read_all_data', 'USAGE') OR c.role IN
            (SELECT rolname FROM pg_roles WHERE pg_has_role(caller, oid, 'USAGE')) AS may_read
        FROM converge.commands c, who)
SELECT * FROM (
    SELECT c.id, jsonb_build_object('id', c.id, 'role', c.role, 'issued_at', c.issued_at)
        || CASE WHEN c.may_read
            THEN jsonb_build_object('command', c.command, 'settings', c.settings)
            ELSE '{"command": "/* not in the dump of the office */", "settings": []}' END
    FROM commands c
    WHERE NOT starts_with(c.command, '-- ')
    UNION ALL
    SELECT n.id, jsonb_build_object('id', n.id, 'kind', n.kind, 'facts', n.facts)
    FROM converge.notes n, who
    WHERE n.kind IN ('dropped', 'key_release', 'key_change', 'options', 'made_local')
        OR n.kind IN ('row_erasure', 'migration')
            AND pg_has_role(caller, 'pg_read_all_data', 'USAGE')
        OR n.id IN (SELECT m.id FROM converge.notes m
            CROSS JOIN jsonb_array_elements(m.facts -> 'steps') s
            LEFT JOIN commands c ON c.id = s ->> 'command'
            WHERE m.kind = 'migration' GROUP BY m.id HAVING every(c.may_read IS TRUE))) a
WHERE EXISTS (SELECT FROM converge.branch_values)
    AND a.id NOT IN (SELECT r.id FROM converge.command_results r WHERE r.error IS NOT NULL)
$$;
COMMENT ON FUNCTION converge_internal.commands_to_dump() IS
    'internal: the commands and notes that a branch may lack, for pg_dump';

-- All who may dump must be able to read this table.  Commands may have secrets, so it stays empty.
CREATE TABLE converge.dumped_commands (id text PRIMARY KEY, fields jsonb NOT NULL);
COMMENT ON TABLE converge.dumped_commands IS
    'internal: passes the commands of a dump on to converge.restored_commands';
GRANT SELECT ON converge.dumped_commands TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.dumped_commands',
    'WHERE false UNION ALL SELECT id, fields FROM converge_internal.commands_to_dump()');

CREATE TABLE converge.restored_commands (id text PRIMARY KEY, fields jsonb NOT NULL);
COMMENT ON TABLE converge.restored_commands IS
    'internal: the commands and notes of a dump, until this database creates a group';

CREATE FUNCTION converge_internal.restore_command() RETURNS trigger
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    INSERT INTO converge.restored_commands VALUES (NEW.id, NEW.fields) ON CONFLICT DO NOTHING;
    RETURN NULL;
END
$$;
COMMENT ON FUNCTION converge_internal.restore_command() IS
    'internal: trigger that puts a command of a dump where only superusers can read it';
CREATE TRIGGER pass_on BEFORE INSERT ON converge.dumped_commands
    FOR EACH ROW EXECUTE FUNCTION converge_internal.restore_command();
ALTER TABLE converge.dumped_commands ENABLE ALWAYS TRIGGER pass_on;
