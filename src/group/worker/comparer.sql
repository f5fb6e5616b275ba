-- Tables compared by themselves, and what was found.

CREATE FUNCTION converge.row_on_nodes("table" regclass, key jsonb, OUT node text,
    OUT "exists" boolean,
    OUT "row" jsonb, OUT clock converge.vclock)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 5 AS 'MODULE_PATHNAME', 'row_on_nodes';
COMMENT ON FUNCTION converge.row_on_nodes(regclass, jsonb) IS
    'show a row as each node has it, and repair it where row clocks show a lost change';

-- "voters" are the replica ids that the group had when the table began to differ.
CREATE TABLE converge.comparisons (
    relid oid PRIMARY KEY,
    peer text,
    compared_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    tried_at timestamptz,
    seconds float8,
    differences int8 NOT NULL DEFAULT 0,
    repaired int8 NOT NULL DEFAULT 0,
    last_error text,
    last_sqlstate text,
    voters text[]
);
COMMENT ON TABLE converge.comparisons IS
    'when replicated tables were compared; see the view converge.stat_compare';

CREATE TABLE converge.found_differences (
    relid oid NOT NULL,
    peer text NOT NULL,
    key bytea NOT NULL,
    kind text NOT NULL,
    here_clock converge.vclock,
    there_clock converge.vclock,
    found_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    tried boolean NOT NULL DEFAULT false
);
ALTER TABLE converge.found_differences REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.found_differences IS 'see the view converge.differences';

CREATE TABLE converge.local_writes (
    relid oid NOT NULL,
    as_replica boolean NOT NULL,
    since timestamptz NOT NULL
);
ALTER TABLE converge.local_writes REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.local_writes IS
    'internal: replicated tables with writes that were not captured, until they are compared';

CREATE TABLE converge.doubts (
    relid oid NOT NULL,
    equal_with text[]
);
ALTER TABLE converge.doubts REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.doubts IS
    'internal: tables that are left out of votes until they are equal with those of all peers';

CREATE TABLE converge.copied_tables (
    relid oid PRIMARY KEY,
    equal_with text[] NOT NULL,
    copied_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL
);
COMMENT ON TABLE converge.copied_tables IS
    'internal: tables from a join, which have no vote until they are equal with those of all peers';

CREATE VIEW converge.stat_compare WITH (security_barrier) AS
    SELECT c.relid::pg_catalog.regclass AS "table", c.peer, CASE WHEN c.peer IS NOT NULL
        THEN c.compared_at END AS compared_at,
        c.seconds, c.differences, c.repaired,
        CASE WHEN c.last_error IS NULL OR pg_catalog.pg_has_role('pg_read_all_stats', 'USAGE')
            THEN c.last_error ELSE '<insufficient privilege>' END AS last_error
    FROM converge.comparisons c JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) c.relid
    WHERE pg_catalog.pg_has_role('pg_read_all_stats', 'USAGE')
        OR (SELECT converge_internal.is_granted_by_name('stat_compare'))
        OR c.relid OPERATOR(pg_catalog.=) ANY (SELECT o.relid
            FROM converge_internal.owned_tables o);
COMMENT ON VIEW converge.stat_compare IS
    'latest automatic comparison of each table (converge.compare_interval), and the total of '
    'repaired rows';
GRANT SELECT ON converge.stat_compare TO pg_monitor;
GRANT SELECT ON converge.stat_compare TO PUBLIC;

CREATE VIEW converge.differences WITH (security_barrier) AS
    SELECT d.relid::pg_catalog.regclass AS "table", d.peer,
        converge.show_key(d.relid, d.key) AS key, d.kind, d.here_clock, d.there_clock, d.found_at
    FROM converge.found_differences d
    WHERE d.relid OPERATOR(pg_catalog.=) ANY (SELECT o.relid FROM converge_internal.owned_tables o)
        OR (SELECT converge_internal.is_granted_by_name('differences'))
            AND d.relid OPERATOR(pg_catalog.=) ANY (SELECT c.oid FROM pg_catalog.pg_class c);
COMMENT ON VIEW converge.differences IS
    'unrepaired rows of your tables that were found to differ from a peer; converge.compare() '
    'shows their current state';
GRANT SELECT ON converge.differences TO PUBLIC;

CREATE FUNCTION converge_internal.compare_rows("table" regclass, peer text, keys bytea[],
    mend boolean,
    OUT key bytea, OUT kind text, OUT here_clock converge.vclock, OUT there_clock converge.vclock,
        OUT mended boolean)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'compare_rows';
COMMENT ON FUNCTION converge_internal.compare_rows(regclass, text, bytea[], boolean) IS
    'internal: for the worker that compares tables';
REVOKE ALL ON FUNCTION converge_internal.compare_rows(regclass, text, bytea[], boolean) FROM PUBLIC;

CREATE FUNCTION converge_internal.vote_on_rows("table" regclass, keys bytea[], undecided int8)
    RETURNS int8 LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'vote_on_rows';
COMMENT ON FUNCTION converge_internal.vote_on_rows(regclass, bytea[], int8) IS
    'internal: replace those of these rows that most nodes have in another version';
REVOKE ALL ON FUNCTION converge_internal.vote_on_rows(regclass, bytea[], int8) FROM PUBLIC;

-- node/catalog/damage.h explains the columns.
CREATE TABLE converge.damage (
    relid oid NOT NULL,
    index_file oid NOT NULL,
    outvoted int8 NOT NULL,
    kind text NOT NULL DEFAULT 'index'
);
ALTER TABLE converge.damage REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.damage IS 'internal: damage to this node''s tables that needs a person';

SET LOCAL search_path = pg_catalog, pg_temp;

-- In tgtype, 3 means BEFORE and FOR EACH ROW.
CREATE VIEW converge_internal.own_rows_by_design AS
    SELECT srrelid AS relid FROM pg_subscription_rel
    UNION ALL SELECT t.tgrelid FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
    WHERE t.tgenabled IN ('A', 'R') AND t.tgtype & 3 = 3
        AND p.pronamespace::regnamespace::text NOT IN ('converge', 'converge_internal');
COMMENT ON VIEW converge_internal.own_rows_by_design IS
    'internal: relations with a subscription, or a trigger that can change replicated rows';

CREATE VIEW converge_internal.doubts_to_inherit AS
    SELECT relid FROM converge.doubts
    UNION SELECT relid FROM converge.local_writes
    UNION SELECT relid FROM converge.found_differences
    UNION SELECT relid FROM converge.damage
    UNION SELECT COALESCE(pg_partition_root(relid)::oid, relid)
        FROM converge_internal.own_rows_by_design;
COMMENT ON VIEW converge_internal.doubts_to_inherit IS
    'internal: tables in which a copy of this node may differ from the other nodes';
