-- Last part: what everybody may see.  Functions that change something have
-- been revoked from PUBLIC where they are made.
GRANT SELECT ON converge.stat_peers, converge.stat_node, converge.hints,
    converge.tables, converge.conflicts TO PUBLIC;
GRANT SELECT ON converge.origins TO PUBLIC;

-- Restore the default privileges that pre.sql has suspended.
DO $$
BEGIN
    EXECUTE pg_catalog.current_setting('converge_script.default_privileges');
END
$$;
