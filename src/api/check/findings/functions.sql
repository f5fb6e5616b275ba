-- Findings about functions that would fail when changes are applied.  ../check.sql lists the
-- columns of this query.

-- u lists the constraints, indexes, triggers and generated columns that run during apply, f their
-- functions, and "called" the functions that those call without a schema.  We see only these direct
-- calls, and only by their text.
-- code: function_not_in_path
SELECT DISTINCT 'warn' AS level,
    format('table %s', u.relid::regclass) AS subject,
    format('function %s calls %I(), which is not in the search path of replicated changes',
        f.oid::regprocedure, called.proname) AS finding,
    'This command gives the calling function its own search path. If other roles can create '
        || 'objects in that schema, it is safer to schema-qualify the call instead.' AS hint,
    format('ALTER FUNCTION %s SET search_path = %s, pg_temp;',
        (pg_identify_object(f.tableoid, f.oid, 0)).identity,
        called.pronamespace::regnamespace) AS command
FROM (SELECT tableoid, oid, conrelid FROM pg_constraint WHERE contype = 'c'
        UNION ALL SELECT 'pg_class'::regclass, indexrelid, indrelid FROM pg_index
        UNION ALL SELECT tableoid, oid, tgrelid FROM pg_trigger
            WHERE tgenabled IN ('A', 'R') AND tgname !~ '^((~~|!)converge_|~branch(_children)?$)'
        UNION ALL SELECT d.tableoid, d.oid, adrelid FROM pg_attrdef d
            JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) AND attgenerated <> '')
        u (classid, objid, relid)
    JOIN converge.replicated r USING (relid)
    JOIN pg_depend d USING (classid, objid)
    JOIN pg_proc f ON d.refclassid = 'pg_proc'::regclass AND f.oid = d.refobjid
    CROSS JOIN regexp_matches(f.prosrc,
        '(?<![.\w"])(?:(\w+)|"([^"]+)")\s*\(', 'g') m
    JOIN pg_proc called ON called.proname = COALESCE(lower(m[1]), m[2])::name
WHERE NOT EXISTS (SELECT FROM unnest(f.proconfig) s WHERE starts_with(s, 'search_path='))
    AND NOT EXISTS (SELECT FROM pg_proc p WHERE p.proname = called.proname
        AND strpos(', ' || converge.owner_search_path(u.relid),
            format(', %s, ', p.pronamespace::regnamespace)) > 0)
    AND called.pronamespace NOT IN ('converge'::regnamespace, 'converge_internal'::regnamespace);
