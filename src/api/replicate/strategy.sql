-- Strategies: how concurrent writes to a column are merged.

CREATE FUNCTION converge.set_strategy("table" regclass, strategy text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_table_strategy';
COMMENT ON FUNCTION converge.set_strategy(regclass, text) IS
    'set the merge strategy of all eligible columns of a table: siblings, lww, or, for a table '
    'replicated by row, function:schema.name with name(mine t, theirs t, info jsonb) returns t';

CREATE FUNCTION converge.reset("table" regclass, column_name name, key jsonb DEFAULT '{}') RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'reset_counter';
COMMENT ON FUNCTION converge.reset(regclass, name, jsonb) IS
    'reset a counter column to zero, keeping concurrent changes from other nodes; "key" limits '
    'this to matching rows';

-- for literals: reset('t', 'c') would not know whether 't' is a table or a value
CREATE FUNCTION converge.reset("table" text, column_name name, key jsonb DEFAULT '{}') RETURNS bigint
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    AS 'SELECT converge.reset($1::pg_catalog.regclass, $2, $3)';
COMMENT ON FUNCTION converge.reset(text, name, jsonb) IS
    'reset a counter column to zero, with the table given by name';

CREATE FUNCTION converge.siblings("table" anyelement, key jsonb,
    OUT sibling anyelement, OUT writer text, OUT written_at timestamptz) RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'siblings';
COMMENT ON FUNCTION converge.siblings(anyelement, jsonb) IS
    'all concurrent versions of a row, as siblings(NULL::my_table, ''{"id": 1}''); one if there '
    'is no conflict';

CREATE FUNCTION converge.resolve("row" anyelement) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'resolve';
COMMENT ON FUNCTION converge.resolve(anyelement) IS
    'resolve the conflict of a row on all nodes by writing the given version';

CREATE FUNCTION converge.explain_conflict("table" regclass, key jsonb) RETURNS SETOF text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'explain_conflict';
COMMENT ON FUNCTION converge.explain_conflict(regclass, jsonb) IS
    'describe the writes to a row, which of them won, and why';

CREATE FUNCTION converge.check_merge(function text, samples text, OUT law text, OUT example text) RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_merge';
COMMENT ON FUNCTION converge.check_merge(text, text) IS
    'test whether a merge function is commutative, associative, and idempotent on the values that '
    'a query returns; lists counterexamples';

CREATE VIEW converge.strategies AS
    SELECT s.relid::pg_catalog.regclass AS "table", s.attname AS column_name,
        pg_catalog.regexp_replace(s.strategy, '^row_', '') AS strategy, s.replica AS set_by,
        pg_catalog.timestamptz '2000-01-01 00:00:00+00' OPERATOR(pg_catalog.+)
            (s.stamp OPERATOR(pg_catalog.*) pg_catalog.interval '1 microsecond') AS set_at
    FROM (SELECT relid, attname, strategy, replica, stamp FROM converge.column_strategies
        -- a table that has not been replicated has its strategies in labels
        UNION ALL
        SELECT a.attrelid, a.attname, part[3] COLLATE pg_catalog."default",
            part[2] COLLATE pg_catalog."default", part[1]::pg_catalog.int8
        FROM pg_catalog.pg_seclabel l
        JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) l.objoid
            AND a.attnum OPERATOR(pg_catalog.=) l.objsubid
        CROSS JOIN pg_catalog.regexp_match(l.label, '^(\S+) (\S+) (.*)$') AS part
        WHERE l.provider OPERATOR(pg_catalog.=) 'pg_converge' AND NOT EXISTS (
            SELECT FROM converge.replicated r WHERE r.relid OPERATOR(pg_catalog.=) l.objoid
            UNION ALL SELECT FROM converge.column_strategies c
            WHERE c.relid OPERATOR(pg_catalog.=) l.objoid)) s;
COMMENT ON VIEW converge.strategies IS
    'merge strategies of columns, as set by set_strategy() on any node';
COMMENT ON COLUMN converge.strategies."table" IS 'table of the column';
COMMENT ON COLUMN converge.strategies.column_name IS 'name of the column';
COMMENT ON COLUMN converge.strategies.strategy IS 'merge strategy of the column';
COMMENT ON COLUMN converge.strategies.set_by IS 'replica id of the node that set the strategy';
COMMENT ON COLUMN converge.strategies.set_at IS 'time when the strategy was set';
GRANT SELECT ON converge.strategies TO PUBLIC;
