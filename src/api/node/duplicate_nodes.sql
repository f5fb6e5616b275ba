-- Listing the servers that are refused because another one runs under their node name.

CREATE FUNCTION converge.duplicate_nodes(OUT node_name text, OUT accepted_replica_id text,
    OUT refused_replica_id text, OUT client_host text, OUT since timestamptz,
    OUT last_refused timestamptz) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'duplicate_nodes';
COMMENT ON FUNCTION converge.duplicate_nodes() IS
    'servers that this node rejects because another running server has their node name';
