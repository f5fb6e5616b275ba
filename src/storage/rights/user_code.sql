-- The settings of users' code, which node/sql/user_settings.c explains.

CREATE FUNCTION converge.owner_search_path("table" regclass) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'owner_search_path';
COMMENT ON FUNCTION converge.owner_search_path(regclass) IS
    'search_path of the constraints, indexes and triggers of a table while changes are applied';
