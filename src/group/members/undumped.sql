-- What a member sends or names to a new node besides the schema and the replicated rows.

SET LOCAL search_path = pg_catalog, pg_temp;

-- Peers are trusted with the application's data.  What only a superuser can read may be a secret,
-- unless the extension is known to have none.
CREATE VIEW converge_internal.extension_tables AS
    SELECT t.relid, t.condition,
        CASE WHEN has_jobs THEN 'Scheduled jobs would run on both nodes.'
            WHEN c.relrowsecurity OR e.extname !~ '^(postgis|pg_partman$|address_standardizer)'
                AND NOT EXISTS (SELECT FROM pg_roles r
                    WHERE (r.rolname = SESSION_USER OR NOT r.rolsuper AND r.oid IN (
                            SELECT relowner FROM pg_class JOIN converge.replicated ON relid = oid))
                        AND has_schema_privilege(r.oid, c.relnamespace, 'USAGE')
                        AND has_table_privilege(r.oid, c.oid, 'SELECT'))
                THEN 'They may be secret, since the application cannot read all of them.'
            WHEN pg_table_size(c.oid) > pg_size_bytes('64 MB')
                THEN 'The table is larger than 64 MB.' END AS withheld,
        has_jobs, e.extversion
    FROM pg_extension e, unnest(e.extconfig, e.extcondition) t (relid, condition), pg_class c,
        LATERAL (SELECT e.extname IN ('pg_cron', 'pgagent', 'pg_dbms_job') AS has_jobs) j
    WHERE c.oid = t.relid AND c.relkind = 'r' AND e.extname <> 'pg_converge'
        AND NOT EXISTS (SELECT FROM converge.replicated r WHERE r.relid = c.oid);
COMMENT ON VIEW converge_internal.extension_tables IS
    'internal: configuration tables of extensions, and why a new node does not get their rows';

CREATE VIEW converge_internal.uncopied_objects AS
    SELECT format('the options of the user mapping for "%s" on server "%s"', m.usename, m.srvname)
            AS what,
        format('They may be secret. Run ALTER USER MAPPING FOR %I SERVER %I OPTIONS (%s);',
            m.usename, m.srvname,
            (SELECT string_agg(format('ADD %I ''...''', option_name), ', ')
                FROM pg_options_to_table(m.umoptions))) AS hint
    FROM pg_user_mappings m WHERE m.umoptions IS NOT NULL
    UNION ALL
    SELECT format('subscription "%s"', s.subname),
        format('Call converge.capture_subscriptions() on that node, or run CREATE SUBSCRIPTION %I '
            'CONNECTION ''...'' PUBLICATION %s WITH (slot_name = ...); here.', s.subname,
            (SELECT string_agg(quote_ident(p), ', ') FROM unnest(s.subpublications) p))
    FROM pg_subscription s JOIN pg_database d ON d.oid = s.subdbid
    WHERE d.datname = current_database()
    UNION ALL
    SELECT 'the large objects',
        'They are not replicated. To copy them once, run pg_dump --blobs --exclude-schema=''*'' '
            '--data-only --extension=plpgsql on that node, and load the output here.'
    WHERE EXISTS (SELECT FROM pg_largeobject_metadata);
COMMENT ON VIEW converge_internal.uncopied_objects IS
    'internal: what a dump of this database has, and a new node does not get';

CREATE FUNCTION converge_internal.extension_digest(relid oid, condition text, is_secret bool)
    RETURNS text[]
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'extension_digest';
COMMENT ON FUNCTION converge_internal.extension_digest(oid, text, bool) IS
    'internal: the number of rows that an extension would dump, and their hash unless secret';
REVOKE ALL ON FUNCTION converge_internal.extension_digest(oid, text, bool) FROM PUBLIC;

-- What nodes tell each other of these things.  Of a user mapping that is the names of its options.
CREATE VIEW converge_internal.undumped_digests AS
    SELECT 'table' AS kind, t.relid::regclass::text AS name, d[1] AS summary, d[2] AS hash,
        t.extversion AS version
    FROM converge_internal.extension_tables t,
        converge_internal.extension_digest(t.relid, t.condition, t.withheld IS NOT NULL) d
    WHERE NOT t.has_jobs AND d IS NOT NULL
    UNION ALL
    SELECT 'user mapping', format('FOR %s SERVER %I',
            CASE m.umuser WHEN 0 THEN 'PUBLIC' ELSE m.umuser::regrole::text END, s.srvname),
        (SELECT COALESCE(string_agg(option_name, ', ' ORDER BY option_name COLLATE "C"), '')
            FROM pg_options_to_table(m.umoptions)), NULL, NULL
    FROM pg_user_mapping m JOIN pg_foreign_server s ON s.oid = m.umserver;
COMMENT ON VIEW converge_internal.undumped_digests IS
    'internal: configuration of extensions and user mappings, as nodes compare them';
