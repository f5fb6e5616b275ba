-- Publishing the replicated tables for logical replication.

CREATE VIEW converge.publishable AS
    SELECT r.relid, pg_catalog.format('%I.%I', n.nspname, c.relname) AS name,
        -- the server needs all columns for REPLICA IDENTITY FULL, and takes no list of columns then
        CASE WHEN a.attname IS NULL OR c.relreplident OPERATOR(pg_catalog.=) 'f' THEN ''
            ELSE (SELECT pg_catalog.format(' (%s)', pg_catalog.string_agg(pg_catalog.quote_ident(o.attname), ', ' ORDER BY o.attnum))
                FROM pg_catalog.pg_attribute o WHERE o.attrelid OPERATOR(pg_catalog.=) c.oid AND o.attnum OPERATOR(pg_catalog.>) 0
                    AND NOT o.attisdropped AND o.attgenerated OPERATOR(pg_catalog.=) '' AND o.attname OPERATOR(pg_catalog.<>) a.attname) END AS columns,
        -- without it the server refuses updates of a table that is published
        c.relreplident OPERATOR(pg_catalog.=) 'f' OR EXISTS (SELECT FROM pg_catalog.pg_index i WHERE i.indrelid OPERATOR(pg_catalog.=) c.oid
            AND CASE c.relreplident WHEN 'd' THEN i.indisprimary WHEN 'i' THEN i.indisreplident END) AS has_identity
    FROM converge.replicated r JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) r.relid AND NOT c.relispartition
    JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace AND n.nspname OPERATOR(pg_catalog.<>) 'converge'
    LEFT JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) c.oid AND a.attname OPERATOR(pg_catalog.=) '_converge' AND NOT a.attisdropped;
COMMENT ON VIEW converge.publishable IS 'internal: replicated tables as converge.publish() names them in a publication';

CREATE FUNCTION converge.publish(publication name) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'publish';
COMMENT ON FUNCTION converge.publish(name) IS
    'make a publication of the replicated tables, without what is pg_converge''s own, or bring it up to date; returns how many tables it has';
