-- What the findings about converge.auto_join need to know.  auto_join.c has the code.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.auto_join_wish(OUT node_name text, OUT listed text[],
    OUT problem text) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'auto_join_wish';
COMMENT ON FUNCTION converge_internal.auto_join_wish() IS
    'internal: the names in the server''s settings, if converge.auto_join concerns this database';
