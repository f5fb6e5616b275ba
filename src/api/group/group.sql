-- Creating, joining and leaving a group, the list of its nodes, and what a joining node needs to
-- know.  src/group/ and nodes.c have the code.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.roster (
    node_name text PRIMARY KEY,
    state text NOT NULL,
    witness bool NOT NULL DEFAULT false,
    voter bool,
    number int4,
    total int4,
    stamp int8 NOT NULL DEFAULT 0,
    was_listed bool NOT NULL DEFAULT false
);
COMMENT ON TABLE converge.roster IS
    'status that each node has reported; see the view converge.nodes';
COMMENT ON COLUMN converge.roster.number IS
    'sequence offset of the node, or the one reserved for it';
COMMENT ON COLUMN converge.roster.stamp IS
    'time of the report by the clock of the node; 0 if there is none';
COMMENT ON COLUMN converge.roster.was_listed IS
    'whether the node has ever been in converge.peers of this node';

-- See src/node/catalog/refusals.h.
CREATE TABLE converge.refusals (
    peer text,
    replica_id text,
    removed bool,
    PRIMARY KEY (peer, replica_id, removed)
);
COMMENT ON TABLE converge.refusals IS
    'internal: the members that refuse this server as a removed node, or as a copy';

-- A dump gets the function's row in place of the table's; see src/group/members/copy_writes.h.
CREATE TABLE converge.unsent_writes (clock converge.vclock NOT NULL);
COMMENT ON TABLE converge.unsent_writes IS
    'internal: in a restored dump, the last writes that some member was not known to have';
GRANT SELECT ON converge.unsent_writes TO PUBLIC;

CREATE FUNCTION converge_internal.last_unsent_write() RETURNS converge.vclock
    LANGUAGE C STABLE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'last_unsent_write';
COMMENT ON FUNCTION converge_internal.last_unsent_write() IS
    'internal: the last writes that some member is not known to have, for pg_dump';
SELECT pg_catalog.pg_extension_config_dump('converge.unsent_writes',
    'WHERE false UNION SELECT w FROM converge_internal.last_unsent_write() w WHERE w IS NOT NULL');

CREATE FUNCTION converge.create_group(name text, conninfo text, ddl boolean DEFAULT true,
    schemas text[] DEFAULT NULL, exclude text[] DEFAULT NULL, id_shares int4 DEFAULT 16,
    accept_peers text DEFAULT 'caller') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'create_group';
COMMENT ON FUNCTION converge.create_group(text, text, boolean, text[], text[], int4, text) IS
    'make this database, with its data, the first node of a group';

CREATE FUNCTION converge.join_group(name text, conninfo text, member_conninfo text,
    ddl boolean DEFAULT NULL, witness boolean DEFAULT false, id_share int4 DEFAULT NULL,
    accept_peers text DEFAULT 'caller') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'join_group';
COMMENT ON FUNCTION converge.join_group(text, text, text, boolean, boolean, int4, text) IS
    'make this empty database a node of a group, with the schema and rows of a member';

CREATE FUNCTION converge.form_group(conninfo text DEFAULT NULL, ddl boolean DEFAULT true,
    id_shares int4 DEFAULT 16, accept_peers text DEFAULT 'caller') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'form_group';
COMMENT ON FUNCTION converge.form_group(text, boolean, int4, text) IS
    'make this manually configured node a member of a group with its peers; call it on each node';
REVOKE ALL ON FUNCTION converge.form_group(text, boolean, int4, text) FROM PUBLIC;

CREATE FUNCTION converge.leave_group() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'leave_group';
COMMENT ON FUNCTION converge.leave_group() IS
    'reject writes, wait until the other nodes have all changes, and leave the group';

CREATE FUNCTION converge.detach_copy() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'detach_copy';
COMMENT ON FUNCTION converge.detach_copy() IS
    'turn this physical copy of a node into an ordinary database, which never replicates';
REVOKE ALL ON FUNCTION converge.detach_copy() FROM PUBLIC;

CREATE FUNCTION converge.add_peer(name text, conninfo text) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'add_peer';
COMMENT ON FUNCTION converge.add_peer(text, text) IS
    'add a peer to converge.peers of this node, or change its address';

CREATE FUNCTION converge.remove_peer(name text) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'remove_peer';
COMMENT ON FUNCTION converge.remove_peer(text) IS
    'remove a peer from converge.peers of this node; it stays a member of the group';

CREATE FUNCTION converge.set_owner(role name) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_owner';
COMMENT ON FUNCTION converge.set_owner(name) IS
    'give the database, and what superusers own in it, to an ordinary role on this node';
REVOKE ALL ON FUNCTION converge.set_owner(name) FROM PUBLIC;

REVOKE ALL ON FUNCTION converge.create_group(text, text, boolean, text[], text[], int4, text),
    converge.join_group(text, text, text, boolean, boolean, int4, text), converge.leave_group(),
    converge.add_peer(text, text), converge.remove_peer(text) FROM PUBLIC;

CREATE FUNCTION converge.membership(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'membership';
COMMENT ON FUNCTION converge.membership(bytea) IS
    'peer protocol: join, leave, and exchange what is known about the nodes';

CREATE FUNCTION converge_internal.stat_get_nodes(OUT node_name text, OUT is_local bool,
    OUT state text,
    OUT version text, OUT lag interval, OUT voter bool) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 5 AS 'MODULE_PATHNAME', 'stat_get_nodes';
COMMENT ON FUNCTION converge_internal.stat_get_nodes() IS
    'internal: node status from shared memory; see the view converge.nodes';

-- The status of each node: first this node's present one, then what the others have reported.
-- "number" of "total" is the node's sequence offset.  Where the roster lacks it, it is taken from
-- the node's facts (converge.peer_facts).
CREATE VIEW converge_internal.roster_now AS
    WITH own AS (SELECT * FROM converge_internal.stat_get_nodes() WHERE is_local)
    SELECT own.node_name, own.state, COALESCE(r.witness, false) AS witness, own.voter,
        o.number, o.total, NULL::int8 AS stamp
    FROM own LEFT JOIN converge.roster r USING (node_name)
    LEFT JOIN converge.own_numbers o USING (node_name)
    UNION ALL
    SELECT node_name, COALESCE(r.state, 'active'), COALESCE(r.witness, false), r.voter,
        COALESCE(r.number, (f.about #>> '{numbers,0}')::int4),
        COALESCE(r.total, (f.about #>> '{numbers,1}')::int4),
        GREATEST(r.stamp, CASE WHEN f.about IS NULL THEN 0 ELSE 1 END)
    FROM converge.roster r FULL JOIN converge.peer_facts f USING (node_name)
    WHERE node_name NOT IN (SELECT own.node_name FROM own);
COMMENT ON VIEW converge_internal.roster_now IS
    'internal: the roster that this node reports to others';

-- See src/node/catalog/reported_voters.h.
CREATE TABLE converge.reported_voters (
    node_name text PRIMARY KEY,
    stamp int8 NOT NULL,
    recency int8 NOT NULL,
    voters text[] NOT NULL
);
COMMENT ON TABLE converge.reported_voters IS
    'internal: the latest set of voters that each other node knows from its own votes';

CREATE FUNCTION converge_internal.own_voters(OUT recency int8, OUT voters text[])
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'own_voters';
COMMENT ON FUNCTION converge_internal.own_voters() IS
    'internal: the latest set of voters that this node knows from its own votes';

-- The column "voter" comes from the latest set of voters that any member knows.  A node whose
-- set of voters has not arrived yet may be the only one to know that it votes.  So unless this node
-- is a voter, we take its word for that.
CREATE VIEW converge.nodes AS
    WITH members AS (SELECT * FROM converge_internal.stat_get_nodes()),
        latest AS (
            SELECT o.recency, o.voters FROM converge_internal.own_voters() o
            UNION ALL
            SELECT v.recency, v.voters
            FROM converge.reported_voters v JOIN members USING (node_name)
            ORDER BY recency DESC, voters LIMIT 1)
    SELECT n.node_name, n.is_local, COALESCE(n.state, r.state, 'active') AS state, n.version,
        n.lag, r.number AS id_share, r.total AS id_shares,
        CASE WHEN n.voter IS NULL AND v.node_name IS NULL THEN COALESCE(r.voter, false)
            ELSE n.node_name IN (SELECT unnest(l.voters) FROM latest l) END AS voter,
        COALESCE(r.witness, false) AS witness
    FROM members n LEFT JOIN converge_internal.roster_now r USING (node_name)
        LEFT JOIN converge.reported_voters v USING (node_name)
    ORDER BY n.node_name;
COMMENT ON VIEW converge.nodes IS 'one row for each member of the group, including this node';
COMMENT ON COLUMN converge.nodes.state IS 'joining, active, unreachable, leaving, or left';
COMMENT ON COLUMN converge.nodes.version IS 'pg_converge version of the node';
COMMENT ON COLUMN converge.nodes.lag IS
    'replication lag from the node to this node; zero if in sync, null if unknown';
COMMENT ON COLUMN converge.nodes.id_share IS
    'the sequences of the node generate this number plus multiples of id_shares';
COMMENT ON COLUMN converge.nodes.voter IS
    'whether the node votes on leases and globally unique values';
COMMENT ON COLUMN converge.nodes.witness IS
    'whether the node is a witness, which has no copy of the data';
GRANT SELECT ON converge.nodes TO PUBLIC;

CREATE VIEW converge_internal.group_ids AS
    SELECT m.node_name, COALESCE(f.about ->> 'group_id', '') AS group_id
    FROM converge.stat_get_members() m LEFT JOIN converge.peer_facts f USING (node_name)
    WHERE NOT m.forgotten
        AND m.node_name NOT IN (SELECT r.node_name FROM converge.roster r WHERE r.witness);
COMMENT ON VIEW converge_internal.group_ids IS
    'internal: the converge.group_id that each other member with data has reported';

-- Rows of converge.commands that begin with "-- " are notes in their old text form, and no DDL.
CREATE VIEW converge_internal.ddl_commands AS
    SELECT c.id, c.issued_at FROM converge.commands c WHERE NOT starts_with(c.command, '-- ');
COMMENT ON VIEW converge_internal.ddl_commands IS
    'internal: the replicated DDL that has reached this node';

-- One row that describes this database to a joining node.  "schema_version" is a hash of the
-- commands that have run, the table definitions and the keys, so it changes with each migration.
-- "views" lists the populated materialized views.
CREATE VIEW converge_internal.group_description AS
    WITH relations AS (
        SELECT c.oid, c.relkind, c.relispopulated, c.relfilenode, c.relowner,
            format('%I.%I', n.nspname, c.relname) AS name
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname !~ '^(pg_|converge(_internal)?$|information_schema$)')
    SELECT (SELECT CASE WHEN witness THEN 'a witness' ELSE state END FROM converge.nodes
            WHERE is_local) AS state,
        pg_get_userbyid(d.datdba) AS owner,
        current_setting('converge.replicate_ddl')::bool AS ddl,
        true AS knows_witnesses,    -- or a newcomer below the floor fails before we can say why
        (SELECT jsonb_object_agg(name, value) FROM converge_internal.group_settings()) AS settings,
        c.commands,
        md5(c.commands::text || converge_internal.definitions()::text
            || ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.key_index = oid
                ORDER BY 1)::text) COLLATE "default" AS schema_version,
        ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.relid = oid) AS tables,
        ARRAY(SELECT name FROM relations WHERE relkind = 'm' AND (relispopulated
            -- -2 is CVG_PENDING_POSTPONED
            OR oid IN (SELECT relid FROM converge.pending_commands WHERE seen = -2)
            OR (oid, relfilenode) IN (SELECT relid, index_file FROM converge.damage))) AS views,
        (SELECT COALESCE(jsonb_object_agg(name, converge_internal.sequence_position(oid)), '{}')
            FROM relations WHERE relkind = 'S') AS sequences,
        -- the roles that a dump names; pg_shdepend leaves out the bootstrap superuser
        ARRAY(SELECT pg_get_userbyid(s.refobjid) FROM pg_shdepend s
                WHERE s.dbid = d.oid AND s.refclassid = 'pg_authid'::regclass
                    AND s.classid <> 'pg_extension'::regclass
                    AND (s.classid, s.objid)
                        <> ('pg_namespace'::regclass, 'converge'::regnamespace)
                    AND NOT EXISTS (SELECT FROM pg_depend e
                        WHERE e.classid = s.classid AND e.objid = s.objid AND e.deptype = 'e')
            UNION SELECT pg_get_userbyid(relowner) FROM relations
                JOIN converge.replicated r ON r.relid = oid
            UNION SELECT rolname FROM pg_roles r
                WHERE r.oid = d.datdba AND NOT r.rolsuper) AS roles,
        ARRAY(SELECT extname FROM pg_extension) AS extensions,
        converge_internal.properties() AS properties,
        -- the locks that loading the schema takes: one for each relation, and two more for each
        -- table
        (SELECT count(*) + 2 * count(*) FILTER (WHERE relkind IN ('r', 'p')) FROM pg_class
            WHERE oid >= 16384 AND relpersistence <> 't'
                AND relnamespace NOT IN ('converge'::regnamespace,
                    'converge_internal'::regnamespace)) AS locks
    FROM pg_database d,
        (SELECT ARRAY(SELECT id FROM converge_internal.ddl_commands
            EXCEPT (SELECT id FROM converge.pending_commands
                EXCEPT SELECT id FROM converge.command_results) ORDER BY id) AS commands) c
    WHERE d.datname = current_database();
COMMENT ON VIEW converge_internal.group_description IS
    'internal: what a joining node is told about the group';

-- schema_dump.c explains this table and the views after it.
CREATE TABLE converge.dumped_schema (
    loaded_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    version text,
    commands text[],
    drop_commands text[],
    caught_up bool NOT NULL DEFAULT false
);
-- The schema may come with a publication of all tables.
ALTER TABLE converge.dumped_schema REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.dumped_schema IS 'has a row if the schema of this node comes from a dump';
COMMENT ON COLUMN converge.dumped_schema.commands IS
    'replicated DDL that the dump includes; null unless loaded by converge.join_group()';
COMMENT ON COLUMN converge.dumped_schema.drop_commands IS
    'commands that drop the schema, if converge.join_group() loaded it';

CREATE VIEW converge_internal.fresh_database AS
    SELECT WHERE NOT EXISTS (SELECT FROM converge_internal.replicated_names)
        AND NOT EXISTS (SELECT FROM converge.seen_commands)
        AND NOT EXISTS (SELECT FROM converge.seen_until);
COMMENT ON VIEW converge_internal.fresh_database IS
    'internal: has a row if there is no replicated table, and no replicated DDL has run';

CREATE VIEW converge_internal.held_commands AS
    SELECT c.id FROM converge_internal.ddl_commands c, converge.dumped_schema d
    WHERE CASE WHEN d.commands IS NOT NULL THEN NOT d.caught_up
        ELSE c.issued_at < d.loaded_at
            AND NOT EXISTS (SELECT FROM converge.joining j WHERE j.state <> 'failed') END;
COMMENT ON VIEW converge_internal.held_commands IS
    'internal: replicated DDL that must wait for a join';

-- The commands are in the order of their timestamps, with which their ids end.
CREATE VIEW converge_internal.missed_commands AS
    SELECT c.id FROM converge_internal.ddl_commands c
    WHERE EXISTS (SELECT FROM converge.dumped_schema d WHERE NOT d.caught_up)
        AND c.id NOT IN (SELECT unnest(d.commands) FROM converge.dumped_schema d)
    ORDER BY substring(c.id, '[0-9]{1,18}$')::int8;
COMMENT ON VIEW converge_internal.missed_commands IS
    'internal: replicated DDL that is newer than the dumped schema, and older than the copied rows';
