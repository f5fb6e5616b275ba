-- Publishing the replicated tables for logical replication.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE VIEW converge_internal.publishable AS
    SELECT r.relid, format('%I.%I', n.nspname, c.relname) AS name,
        -- the server needs all columns for REPLICA IDENTITY FULL, and takes no list of columns then
        CASE WHEN a.ours IS NULL OR c.relreplident = 'f' THEN ''
            ELSE (SELECT format(' (%s)', string_agg(quote_ident(o.attname), ', ' ORDER BY o.attnum))
                FROM pg_attribute o
                WHERE o.attrelid = c.oid AND o.attnum > 0 AND NOT o.attisdropped
                    AND o.attgenerated = '' AND o.attname <> ALL (a.ours)) END AS columns,
        -- without it the server refuses updates of a table that is published
        c.relreplident = 'f' OR EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = c.oid AND CASE c.relreplident
                WHEN 'd' THEN i.indisprimary WHEN 'i' THEN i.indisreplident END) AS has_identity
    FROM converge.replicated r
        JOIN pg_class c ON c.oid = r.relid AND NOT c.relispartition
        JOIN pg_namespace n ON n.oid = c.relnamespace AND n.nspname <> 'converge'
        CROSS JOIN LATERAL (SELECT array_agg(attname) FROM pg_attribute
            WHERE attrelid = c.oid AND (attname IN ('_converge', '_branch_row')
                OR attname = '_branch' AND attcollation IN (SELECT oid FROM pg_collation
                    WHERE collname = 'POSIX'))) a (ours);
COMMENT ON VIEW converge_internal.publishable IS
    'internal: replicated tables as converge.publish() names them in a publication';

CREATE FUNCTION converge.publish(publication name) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'publish';
COMMENT ON FUNCTION converge.publish(name) IS
    'create or update a publication of the replicated tables, without pg_converge''s own columns; '
    'returns the number of tables';

CREATE FUNCTION converge.publish(publication name, tables regclass[]) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'publish';
COMMENT ON FUNCTION converge.publish(name, regclass[]) IS
    'create or update a publication of these replicated tables; returns their number';
