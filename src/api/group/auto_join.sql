-- What the findings about converge.auto_join need to know.  auto_join.c has the code.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.auto_join_wish(OUT node_name text, OUT listed text[],
    OUT problem text) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'auto_join_wish';
COMMENT ON FUNCTION converge_internal.auto_join_wish() IS
    'internal: the names in the server''s settings, if converge.auto_join concerns this database';

CREATE FUNCTION converge_internal.rival_callers(OUT node_name text, OUT is_older bool)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'rival_callers';
COMMENT ON FUNCTION converge_internal.rival_callers() IS
    'internal: the members of other groups that have a node of this name, and call this one';

CREATE FUNCTION converge_internal.config_problems(OUT name text, OUT finding text, OUT hint text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'config_problems';
COMMENT ON FUNCTION converge_internal.config_problems() IS
    'internal: the lines of the configuration files that are rejected or misspelled';

CREATE FUNCTION converge_internal.unmet_options()
    RETURNS SETOF text
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'unmet_options';
COMMENT ON FUNCTION converge_internal.unmet_options() IS
    'internal: the parts of converge.auto_join_options that do not hold on this node';
