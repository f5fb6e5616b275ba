-- converge.report(): an HTML page on the state of the group.  See src/api/check/report.c.

CREATE FUNCTION converge.report() RETURNS text
    LANGUAGE C VOLATILE PARALLEL UNSAFE SET search_path = pg_catalog, pg_temp
    AS 'MODULE_PATHNAME', 'report';
COMMENT ON FUNCTION converge.report() IS
    'HTML status page with charts of sync state, lag, latency, conflicts, log retention, '
    'differences, and key ownership';
