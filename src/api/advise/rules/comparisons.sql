-- Advice on objects that compare CRDT values or row states by their history.  ../rules.sql lists
-- the columns of this query.

-- An object keeps the operator class that was the default when it was created, and before release
-- 2.0.0 that was TYPE_ops.  A query that sorts or groups depends on the class's operator *< or *>.
-- code: compares_history
SELECT 2 AS severity, COALESCE(i.indrelid, c.oid) AS relid, NULL AS column_name,
    'object sorts or compares by the history of values, as releases before 2.0.0 did' AS finding,
    CASE WHEN c.oid IS NULL THEN pg_describe_object(o.classid, o.objid, 0)
        ELSE pg_describe_object(c.tableoid, c.oid, 0) END AS detail,
    'Create it again when all nodes are upgraded. Until then, such a view tells equal values '
        || 'apart, and such an index is not used for = and ORDER BY. A unique constraint allows '
        || 'equal values meanwhile, but a dump that has any cannot restore it.' AS hint,
    CASE WHEN c.relkind = 'v' AND r.rulename = '_RETURN' THEN
            format('CREATE OR REPLACE VIEW %s%s AS%s', c.oid::regclass,
                ' WITH (' || array_to_string(c.reloptions, ', ') || ')',
                regexp_replace(regexp_replace(pg_get_viewdef(c.oid),
                        ' USING (OPERATOR\(converge\.\*<\)|\*<)', '', 'g'),
                    ' USING (OPERATOR\(converge\.\*>\)|\*>)', ' DESC', 'g'))
        WHEN NOT i.indisunique AND NOT i.indisexclusion AND c.relkind = 'i' THEN
            format('DROP INDEX %s; %s;', c.oid::regclass,
                regexp_replace(pg_get_indexdef(c.oid), ' (converge\.)?(' || o.classes || ')\M', '',
                    'g'))
        END AS command
FROM (SELECT d.classid, d.objid, string_agg(DISTINCT k.opcname, '|') AS classes
        FROM pg_opclass k
            JOIN pg_namespace n ON n.oid = k.opcnamespace AND n.nspname = 'converge'
            JOIN pg_type t ON t.oid = k.opcintype AND k.opcname = t.typname || '_ops',
            LATERAL (SELECT k.tableoid, k.oid UNION ALL SELECT p.tableoid, p.oid FROM pg_operator p
                WHERE p.oprname IN ('*<', '*>') AND p.oprleft = t.oid) used (classid, objid)
            JOIN pg_depend d ON (d.refclassid, d.refobjid) = (used.classid, used.objid)
        WHERE NOT k.opcdefault AND d.deptype = 'n' AND d.classid <> 'pg_amop'::regclass
        GROUP BY d.classid, d.objid
        UNION
        SELECT w.tableoid, w.oid, 'row_state_ops'
        FROM pg_depend d JOIN pg_rewrite w ON (w.tableoid, w.oid) = (d.classid, d.objid)
        WHERE d.refclassid = 'pg_operator'::regclass
            AND d.refobjid IN (SELECT p.oid FROM pg_operator p
                WHERE p.oprcode::oid = to_regproc('converge.row_state_value_eq')::oid)
            AND w.ev_action::text ~ ':isNatural true') o
    LEFT JOIN pg_rewrite r ON (r.tableoid, r.oid) = (o.classid, o.objid)
    LEFT JOIN pg_class c
        ON c.oid = CASE WHEN o.classid = 'pg_class'::regclass THEN o.objid ELSE r.ev_class END
    LEFT JOIN pg_index i ON i.indexrelid = c.oid
WHERE c.relispartition IS NOT TRUE;

-- code: former_state_function
SELECT 1 AS severity, w.ev_class AS relid, NULL AS column_name,
    'view calls converge.state() as it was before release 2.0.0' AS finding,
    pg_describe_object('pg_class'::regclass, w.ev_class, 0) AS detail,
    'It works as before. But if it sorts by the state, or groups by it and other columns, it '
        || 'ignores the state once it is restored from a dump. Drop it and create it again when '
        || 'all nodes are upgraded.' AS hint,
    NULL AS command
FROM pg_rewrite w
WHERE (w.tableoid, w.oid) IN (SELECT d.classid, d.objid FROM pg_depend d
    WHERE d.refclassid = 'pg_proc'::regclass
        AND d.refobjid = to_regprocedure('converge_internal.state(anyelement)'));
