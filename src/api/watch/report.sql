-- An HTML report on the group.

CREATE FUNCTION converge.report() RETURNS text
    LANGUAGE C VOLATILE PARALLEL UNSAFE SET search_path = pg_catalog, pg_temp
    AS 'MODULE_PATHNAME', 'report';
COMMENT ON FUNCTION converge.report() IS
    'one HTML page with pictures: is everything in sync, links and their lag, how long changes take, conflicts by table and hour, log by node, differences, shares of keys';
