-- What refreshing a materialized view may read.  background.c keeps changes of it waiting until a
-- queued refresh has begun, so in doubt an object counts.

SET LOCAL search_path = pg_catalog, pg_temp;

-- The server does not know what the text of a function uses, so each word counts as a name.
CREATE FUNCTION converge_internal.objects_named_in(source text, OUT classid oid, OUT objid oid)
    RETURNS SETOF record
    LANGUAGE sql STABLE STRICT ROWS 5 SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH words (word) AS (
        SELECT unnest(ARRAY[m[1], lower(m[1] COLLATE "C")])::name
        FROM regexp_matches(source, '([[:alnum:]_$]+)', 'g') m
        UNION SELECT replace(m[1], '""', '"')
            FROM regexp_matches(source, '"((?:[^"]|"")+)"', 'g') m)
    SELECT tableoid, oid FROM pg_class WHERE relname = ANY (ARRAY(TABLE words))
    UNION ALL SELECT tableoid, oid FROM pg_proc WHERE proname = ANY (ARRAY(TABLE words))
    UNION ALL SELECT tableoid, oid FROM pg_type WHERE typname = ANY (ARRAY(TABLE words))
    UNION ALL SELECT tableoid, oid FROM pg_operator
    WHERE oid >= 16384 AND oprnamespace::regnamespace::text !~ '^converge(_internal)?$'
        AND strpos(source, oprname) > 0
    $$;
COMMENT ON FUNCTION converge_internal.objects_named_in(text) IS
    'internal: the relations, functions, types and operators that a text may name';

CREATE VIEW converge_internal.query_runners AS
    SELECT format('[[:<:]](%s)[[:>:]]', string_agg(format('%s|funcid %s', proname, oid), '|'))
        AS pattern
    FROM pg_proc
    WHERE pronamespace = 'pg_catalog'::regnamespace AND proname ~ '_to_xml|^ts_(stat|rewrite)$';
COMMENT ON VIEW converge_internal.query_runners IS
    'internal: a pattern for calls of the built-in functions that run queries, in texts and trees';

-- Nobody can tell what a query reads that is built at run time, or that a function of C is given.
CREATE FUNCTION converge_internal.sources(classids oid[], objids oid[]) RETURNS SETOF name
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    WITH RECURSIVE used (classid, objid) AS (
        SELECT * FROM unnest(classids, objids)
        UNION
        SELECT n.* FROM used u, LATERAL (
            SELECT d.refclassid, d.refobjid FROM pg_depend d
            WHERE (d.classid, d.objid, d.deptype) = (u.classid, u.objid, 'n')
                AND u.classid <> 'pg_class'::regclass
            UNION ALL SELECT w.tableoid, w.oid FROM pg_class c
                JOIN pg_rewrite w ON w.ev_class = c.oid
            WHERE (c.tableoid, c.oid, c.relkind) = (u.classid, u.objid, 'v')
            UNION ALL SELECT u.classid, unnest(ARRAY[inhrelid, inhparent]) FROM pg_inherits
            WHERE u.classid = 'pg_class'::regclass AND u.objid IN (inhrelid, inhparent)
            UNION ALL SELECT tableoid, oid FROM pg_policy
            WHERE u.classid = 'pg_class'::regclass AND polrelid = u.objid
            UNION ALL SELECT tableoid, oid FROM pg_constraint
            WHERE u.classid = 'pg_type'::regclass AND contypid = u.objid
            UNION ALL SELECT o.* FROM pg_proc p, converge_internal.objects_named_in(p.prosrc) o
            WHERE (p.tableoid, p.oid) = (u.classid, u.objid) AND p.probin IS NULL
                AND p.pronamespace::regnamespace::text !~ '^converge(_internal)?$'
            ) n (classid, objid)
        WHERE n.objid >= 16384)
    SELECT CASE WHEN concat(w.ev_action, p.prosrc, p.prosqlbody)
            !~* (TABLE converge_internal.query_runners)
        AND CASE l.lanname WHEN 'plpgsql' THEN p.prosrc !~* '[[:<:]]execute[[:>:]]'
            WHEN 'c' THEN NOT p.proretset OR p.provolatile = 'i'
            ELSE COALESCE(l.lanname IN ('sql', 'internal'), true) END
        THEN COALESCE(c.relname, p.proname, '') END
    FROM used u LEFT JOIN pg_class c ON (c.tableoid, c.oid) = (u.classid, u.objid)
        LEFT JOIN pg_rewrite w ON (w.tableoid, w.oid) = (u.classid, u.objid)
        LEFT JOIN pg_proc p ON (p.tableoid, p.oid) = (u.classid, u.objid)
        LEFT JOIN pg_language l ON l.oid = p.prolang
    GROUP BY 1
    $$;
COMMENT ON FUNCTION converge_internal.sources(oid[], oid[]) IS
    'internal: names of the relations and functions that some objects may use; a null for any';

CREATE FUNCTION converge_internal.view_sources(view regclass) RETURNS SETOF name
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT converge_internal.sources(ARRAY[tableoid], ARRAY[oid]) FROM pg_rewrite
    WHERE ev_class = view
    $$;
COMMENT ON FUNCTION converge_internal.view_sources(regclass) IS
    'internal: names of the relations and functions that a view may use; a null if it may use any';

-- Users' functions that the changes or commands of other nodes can run without naming them.
CREATE VIEW converge_internal.code_of_apply AS
    SELECT p.tableoid AS classid, p.oid AS objid FROM pg_proc p
    WHERE p.pronamespace::regnamespace::text !~ '^converge(_internal)?$' AND p.oid = ANY (ARRAY(
        SELECT tgfoid FROM pg_trigger WHERE tgenabled IN ('A', 'R')
        UNION SELECT evtfoid FROM pg_event_trigger WHERE evtenabled IN ('A', 'R')
        UNION SELECT refobjid FROM pg_depend
            WHERE refclassid = 'pg_proc'::regclass AND classid IN
                ('pg_constraint'::regclass, 'pg_attrdef'::regclass, 'pg_class'::regclass)));
COMMENT ON VIEW converge_internal.code_of_apply IS 'internal: functions that apply may run';

CREATE FUNCTION converge.commands_from(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'commands_from';
COMMENT ON FUNCTION converge.commands_from(bytea) IS
    'peer protocol: the replicated commands from a timestamp on';
