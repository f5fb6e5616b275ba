-- Which release every member runs.

CREATE TABLE converge.member_versions (
    node_name text PRIMARY KEY,
    release int4 NOT NULL,
    heard_at int8 NOT NULL
);
COMMENT ON TABLE converge.member_versions IS
    'last known version of each other node; 1.2.3 is stored as 1002003';

CREATE FUNCTION converge.versions(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'versions';
COMMENT ON FUNCTION converge.versions(bytea) IS
    'peer protocol: exchange the versions that the nodes run';

CREATE FUNCTION converge.all_run(version text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'all_run';
COMMENT ON FUNCTION converge.all_run(text) IS
    'whether all members run at least this version of pg_converge';

CREATE FUNCTION converge_internal.all_have(capability text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'all_have';
COMMENT ON FUNCTION converge_internal.all_have(text) IS
    'internal: whether all members run a release that has this capability';

CREATE FUNCTION converge_internal.check_version(node_name text, version text) RETURNS void
    LANGUAGE C STABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'check_version';
COMMENT ON FUNCTION converge_internal.check_version(text, text) IS
    'internal: raise an error if a node runs a release that this one does not talk to';

CREATE FUNCTION converge_internal.outdated_nodes(OUT node_name text, OUT version text,
    OUT needed text) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'outdated_nodes';
COMMENT ON FUNCTION converge_internal.outdated_nodes() IS
    'internal: the nodes that have said that they run such a release';
