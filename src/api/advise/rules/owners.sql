-- Advice on owners that cannot run replicated migrations.  ../rules.sql lists the columns of this
-- query.

-- create_group() gives the same warning.  It does not apply to a node that does not replicate DDL.
-- code: superuser_owner
SELECT 0 AS severity, NULL::oid AS relid, NULL AS column_name,
    CASE WHEN t.names IS NULL
        THEN 'a superuser owns the database, and the migrations of superusers are not replicated'
        ELSE 'a superuser owns tables, and the migrations of superusers are refused' END AS finding,
    array_to_string(t.names[1:5], ', ')
        || CASE WHEN cardinality(t.names) > 5
            THEN format(' and %s more', cardinality(t.names) - 5) ELSE '' END AS detail,
    'Create an ordinary role on every server, give it the database and its objects with '
        || 'converge.set_owner(), and run migrations as that role. Or let all nodes run the '
        || 'commands of superusers, with converge.accept_superuser_ddl.' AS hint,
    NULL AS command
FROM (SELECT array_agg(j."table"::text ORDER BY j."table"::text) AS names
        FROM converge_internal.judged_tables j
            JOIN pg_class c ON c.oid = j.relid
            JOIN pg_roles r ON r.oid = c.relowner
        WHERE r.rolsuper AND j.is_meant) t
WHERE (t.names IS NOT NULL OR EXISTS (SELECT FROM pg_database d JOIN pg_roles r ON r.oid = d.datdba
        WHERE d.datname = current_database() AND r.rolsuper))
    AND current_setting('converge.accept_superuser_ddl', true) IS DISTINCT FROM 'on'
    AND (COALESCE(current_setting('converge.node_name', true), '') = ''
        OR current_setting('converge.replicate_ddl', true) = 'on');
