-- orphan_searches.h explains the columns.

CREATE TABLE converge.orphan_searches (
    foreign_key oid PRIMARY KEY,
    found text,
    last_sqlstate text,
    can_probe boolean NOT NULL,
    searched_at timestamptz NOT NULL,
    search_ms int8 NOT NULL,
    probed_at timestamptz NOT NULL,
    probe_after timestamptz NOT NULL,
    doubted_at timestamptz NOT NULL,
    settled bytea NOT NULL,
    search_after timestamptz NOT NULL
);
COMMENT ON TABLE converge.orphan_searches IS
    'internal: what the search for orphans has found in the foreign keys of large tables';

CREATE FUNCTION converge_internal.label_of_parents(labels text[], reader text) RETURNS text
    LANGUAGE C IMMUTABLE PARALLEL SAFE AS 'MODULE_PATHNAME', 'label_of_parents';
COMMENT ON FUNCTION converge_internal.label_of_parents(text[], text) IS
    'internal: the label of a row whose parents have these labels';
