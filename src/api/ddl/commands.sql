-- Replicated DDL: the tables of commands, notes and their results, and the functions that send, run
-- and settle commands.  src/schema/ has the code.

-- The replicated commands.  The table is replicated like any other, but the install script creates
-- it.  A command's row travels in the transaction that ran the command.
CREATE TABLE converge.commands (
    id text PRIMARY KEY,
    command text NOT NULL,
    role text NOT NULL,
    settings text[] NOT NULL,
    issued_at timestamptz NOT NULL,
    _converge converge.row_state
);
CREATE INDEX commands_notes_idx ON converge.commands (id)
    WHERE pg_catalog.starts_with(command, '-- ');
CREATE INDEX commands_grants_idx ON converge.commands (issued_at)
    WHERE command COLLATE pg_catalog."C" OPERATOR(pg_catalog.~*) 'grant|owne[rd]';
COMMENT ON TABLE converge.commands IS 'replicated commands; see converge.execute_ddl()';
COMMENT ON COLUMN converge.commands.role IS 'role that issued the command';
COMMENT ON COLUMN converge.commands.settings IS
    'settings that affect the meaning of the command, as name=value';
@replicated_table table=commands keys=1

-- Messages between nodes about tables and migrations, replicated like converge.commands.
-- schema/notes/note_kinds.h lists the kinds and their facts.
CREATE TABLE converge.notes (
    id text PRIMARY KEY,
    kind text NOT NULL,
    facts jsonb NOT NULL,
    _converge converge.row_state
);
CREATE INDEX notes_facts_idx ON converge.notes USING gin (facts pg_catalog.jsonb_path_ops)
    WITH (fastupdate = off);
-- An id is a replica id, ":" and a timestamp.  The queries in src/node/catalog/notes.c use the same
-- expressions as these indexes.
CREATE INDEX notes_origin_idx ON converge.notes (
    (pg_catalog.split_part(id, ':', 1) COLLATE pg_catalog."C"),
    (pg_catalog.lpad(pg_catalog.split_part(id, ':', 2), 19, '0') COLLATE pg_catalog."C"))
    WHERE kind OPERATOR(pg_catalog.=) 'migration';
CREATE INDEX notes_stamp_idx ON converge.notes (kind,
    (pg_catalog.lpad(pg_catalog.split_part(id, ':', 2), 19, '0') COLLATE pg_catalog."C"));
CREATE INDEX notes_table_idx ON converge.notes (
    (facts OPERATOR(pg_catalog.->>) 'table'), (facts OPERATOR(pg_catalog.->>) 'schema'), kind,
    (COALESCE(facts OPERATOR(pg_catalog.->) 'round', facts OPERATOR(pg_catalog.->) 'number', '0')))
    WHERE kind OPERATOR(pg_catalog.<>) 'migration';
COMMENT ON TABLE converge.notes IS
    'replicated messages between the nodes about their tables and migrations';
@replicated_table table=notes keys=1

-- See src/core/schema/record_index.h.
CREATE TABLE converge.record_keys (
    key int8,
    origin text COLLATE pg_catalog."C",
    stamp int8,
    PRIMARY KEY (key, origin, stamp)
);
COMMENT ON TABLE converge.record_keys IS 'internal: an index of the migrations in converge.notes';

CREATE TABLE converge.command_results (
    id text PRIMARY KEY,
    done_at timestamptz NOT NULL,
    error text
);
COMMENT ON TABLE converge.command_results IS 'results of replicated commands on this node';
COMMENT ON COLUMN converge.command_results.error IS
    'why the command was skipped or failed; null if it succeeded';

-- See src/schema/run/background.c.
CREATE TABLE converge.pending_commands (
    id text PRIMARY KEY,
    place int8 NOT NULL,
    queued_at timestamptz NOT NULL,
    relid oid NOT NULL,
    names text[] NOT NULL,
    seen int8 NOT NULL,
    concurrent bool NOT NULL,
    detaches bool NOT NULL,
    new_index oid NOT NULL DEFAULT 0,
    error text
);
COMMENT ON TABLE converge.pending_commands IS
    'replicated commands that have arrived, and are run in the background on this node';
COMMENT ON COLUMN converge.pending_commands.error IS 'why the last attempt failed, if it did';

-- Does the current user have SELECT on a table or view of ours other than through PUBLIC?  Every
-- role may read the documented views, and sees its own rows.  A role to which an administrator has
-- granted SELECT by name sees all rows.
CREATE FUNCTION converge_internal.is_granted_by_name(relation name) RETURNS bool
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
SELECT EXISTS (SELECT FROM pg_catalog.pg_class c, pg_catalog.aclexplode(c.relacl) a
    WHERE c.relnamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace
        AND c.relname OPERATOR(pg_catalog.=) relation
        AND a.privilege_type OPERATOR(pg_catalog.=) 'SELECT'
        AND CASE WHEN a.grantee OPERATOR(pg_catalog.<>) 0
            THEN pg_catalog.pg_has_role(a.grantee, 'USAGE') END)
$$;
COMMENT ON FUNCTION converge_internal.is_granted_by_name(name) IS
    'internal: may the current user read this table or view of ours other than through PUBLIC';

-- The text of a command may have secrets, and its error the values of rows.  So a role sees only
-- the commands that it could have issued, and their results.
ALTER TABLE converge.commands ENABLE ROW LEVEL SECURITY;
CREATE POLICY own_commands ON converge.commands FOR SELECT
    USING (pg_catalog.pg_has_role('pg_read_all_data', 'USAGE')
        OR (SELECT converge_internal.is_granted_by_name('commands'))
        OR role OPERATOR(pg_catalog.=) ANY (SELECT r.rolname::pg_catalog.text
            FROM pg_catalog.pg_roles r WHERE pg_catalog.pg_has_role(r.oid, 'USAGE')));
ALTER TABLE converge.command_results ENABLE ROW LEVEL SECURITY;
CREATE POLICY own_commands ON converge.command_results FOR SELECT
    USING ((SELECT converge_internal.is_granted_by_name('command_results'))
        OR EXISTS (SELECT FROM converge.commands c
            WHERE c.id OPERATOR(pg_catalog.=) command_results.id));
ALTER TABLE converge.pending_commands ENABLE ROW LEVEL SECURITY;
CREATE POLICY own_commands ON converge.pending_commands FOR SELECT
    USING ((SELECT converge_internal.is_granted_by_name('pending_commands'))
        OR EXISTS (SELECT FROM converge.commands c
            WHERE c.id OPERATOR(pg_catalog.=) pending_commands.id));
GRANT SELECT ON converge.commands, converge.command_results, converge.pending_commands TO PUBLIC;

-- This table is dumped, so it must be readable by all who may dump the database.
CREATE TABLE converge.seen_commands (id text PRIMARY KEY);
COMMENT ON TABLE converge.seen_commands IS
    'replicated commands already received, which are not run again, even after restoring a dump';
GRANT SELECT ON converge.seen_commands TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.seen_commands', '');

CREATE TABLE converge.seen_until (
    origin text PRIMARY KEY,
    stamp int8 NOT NULL
);
COMMENT ON TABLE converge.seen_until IS
    'all commands of a replica id up to this timestamp count as listed in converge.seen_commands';
GRANT SELECT ON converge.seen_until TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.seen_until', '');

CREATE TABLE converge.settled_commands (id text PRIMARY KEY);
COMMENT ON TABLE converge.settled_commands IS
    'replicated commands that converge.settle_migration() was called for on this node';

-- This table has no unique index, because that could make one command wait for another.
CREATE TABLE converge.common_objects (
    classid oid NOT NULL,
    objid oid NOT NULL
);
CREATE INDEX common_objects_objid_idx ON converge.common_objects (objid);
ALTER TABLE converge.common_objects REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.common_objects IS
    'objects that a replicated command has created, or that all peers were found to have';

CREATE FUNCTION converge.has_objects(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'has_objects';
COMMENT ON FUNCTION converge.has_objects(bytea) IS
    'internal: tells a peer whether this node has the role and the objects that a command needs';

CREATE FUNCTION converge.execute_ddl(command text) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'execute_ddl';
COMMENT ON FUNCTION converge.execute_ddl(text) IS
    'run a command on this node and replicate it, subject to converge.accept_ddl on each peer; '
    'returns its id';

CREATE FUNCTION converge.run_ddl(id text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'run_ddl';
COMMENT ON FUNCTION converge.run_ddl(text) IS
    'run a replicated command that was skipped or failed on this node';

CREATE FUNCTION converge.settle_migration(id text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'settle_migration';
COMMENT ON FUNCTION converge.settle_migration(text) IS
    'resolve a conflict between the migrations of two nodes on this node; all nodes reach the same '
    'result';
REVOKE ALL ON FUNCTION converge.settle_migration(text) FROM PUBLIC;

REVOKE ALL ON FUNCTION converge.execute_ddl(text), converge.run_ddl(text) FROM PUBLIC;
