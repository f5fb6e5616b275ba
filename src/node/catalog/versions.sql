-- Which release every member runs.

CREATE TABLE converge.member_versions (
    node_name text PRIMARY KEY,
    release int4 NOT NULL,
    heard_at int8 NOT NULL
);
COMMENT ON TABLE converge.member_versions IS
    'last reported version of each other node; 0.2.0 is stored as 2000, older versions as 0';

CREATE FUNCTION converge.versions(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'versions';
COMMENT ON FUNCTION converge.versions(bytea) IS
    'peer protocol: exchange the versions that the nodes run';

CREATE FUNCTION converge.all_run(version text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'all_run';
COMMENT ON FUNCTION converge.all_run(text) IS
    'whether all members run at least this version of pg_converge; an unknown version counts as '
    'older';

CREATE FUNCTION converge_internal.all_have(capability text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'all_have';
COMMENT ON FUNCTION converge_internal.all_have(text) IS
    'internal: whether all members run a release that has this capability';
