-- Generating ids that are unique across nodes, and finding the sequences behind columns.
--
-- Each node has a sequence offset (id_share in SQL): with offset 3 of 16, its sequences generate
-- 3, 19, 35, and so on.  tools/assess.sh also runs the views of this file, so the limits in the
-- head of advise/rules.sql apply to them.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.own_numbers (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton),
    node_name text NOT NULL,
    number int4 NOT NULL,
    total int4 NOT NULL
);
COMMENT ON TABLE converge.own_numbers IS
    'sequence offset of this node; see converge.own_sequences()';

-- The source code that gives a column its values: its default, or what a trigger before INSERT
-- assigns to it, and the functions that these call.
CREATE VIEW converge_internal.value_code AS
    SELECT s.relid, s.attnum::int4 AS attnum, f.code
    FROM (
        -- the default of the column, or of its domain
        SELECT a.attrelid AS relid, a.attnum,
            -- with the table's OID this would wait for a lock on it
            COALESCE(CASE WHEN a.attgenerated = '' THEN pg_get_expr(d.adbin, 0) END,
                t.typdefault) AS code
        FROM pg_attribute a
            JOIN pg_type t ON t.oid = a.atttypid
            LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
        WHERE a.attnum > 0 AND a.attgenerated = ''
        UNION ALL
        -- assignments to NEW.column, and SELECT ... INTO NEW.column, in triggers
        SELECT g.tgrelid, a.attnum, concat(m[1], m[3], m[4])
        FROM pg_trigger g
            JOIN pg_proc p ON p.oid = g.tgfoid
            CROSS JOIN LATERAL regexp_matches(p.prosrc,
                '(?:select\s+([^\x3b]*)into\s+(?:strict\s+)?)?new\s*\.\s*"?(\w+)"?'
                '(?:\s*:?=([^\x3b]*)|([^\x3b]*))', 'gi') m
            JOIN pg_attribute a ON a.attrelid = g.tgrelid AND lower(a.attname::text) = lower(m[2])
        -- for each row, before, on INSERT
        WHERE (g.tgtype::int4 & 7) = 7 AND NOT g.tgisinternal) s
    CROSS JOIN LATERAL (
        -- add the bodies of the functions that the code calls, found by name
        WITH RECURSIVE called AS (
            SELECT s.code, 0::oid AS function
            UNION
            SELECT COALESCE(pg_get_function_sqlbody(p.oid), p.prosrc), p.oid
            FROM called c
                CROSS JOIN LATERAL regexp_matches(c.code, '(\w+)"?\s*\(', 'g') m
                JOIN pg_proc p ON p.proname = m[1]::name
                JOIN pg_language l ON l.oid = p.prolang
            WHERE p.pronamespace <> 'pg_catalog'::regnamespace
                AND l.lanname NOT IN ('c', 'internal'))
        SELECT c.code FROM called c) f
    WHERE s.code ~ '\(';
COMMENT ON VIEW converge_internal.value_code IS
    'internal: expressions and functions from which columns get their values';

-- Each pair of a sequence and a column that takes its values from it.  "certain" is false if that
-- is only guessed from names.
CREATE VIEW converge_internal.drawn_sequences AS
    SELECT x.sequence, x.relid, x.attnum,
        q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max, x.certain
    FROM (SELECT y.sequence, y.relid, y.attnum, bool_or(y.certain) AS certain
        FROM (
            -- serial and identity columns, and OWNED BY
            SELECT d.objid AS sequence, d.refobjid AS relid, d.refobjsubid AS attnum,
                true AS certain
            FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.refclassid = 'pg_class'::regclass
                AND d.deptype IN ('a', 'i') AND d.refobjsubid > 0
            UNION ALL
            -- the default of the column
            SELECT d.refobjid, a.adrelid, a.adnum, true
            FROM pg_attrdef a JOIN pg_depend d ON d.objid = a.oid
            WHERE d.classid = 'pg_attrdef'::regclass AND d.refclassid = 'pg_class'::regclass
            UNION ALL
            -- the default of the column's domain
            SELECT d.refobjid, a.attrelid, a.attnum, true
            FROM pg_attribute a JOIN pg_depend d ON d.objid = a.atttypid
            WHERE d.classid = 'pg_type'::regclass AND d.refclassid = 'pg_class'::regclass
                AND a.attnum > 0 AND NOT a.atthasdef
            UNION ALL
            -- named in a string, for which no dependency is recorded
            SELECT s.oid, v.relid, v.attnum, true
            FROM converge_internal.value_code v
                JOIN pg_class t ON t.oid = v.relid
                CROSS JOIN LATERAL regexp_matches(v.code,
                    'nextval\s*\([\s(]*''("[^"'']+"\.|\w+\.)?("[^"'']+"|\w+)''', 'gi') m
                CROSS JOIN LATERAL (
                    SELECT c.oid FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                    WHERE c.relkind = 'S'
                        AND c.relname = CASE WHEN m[2] ~ '^"' THEN btrim(m[2], '"')
                            ELSE lower(m[2]) END::name
                        AND (m[1] IS NULL
                            OR n.nspname = CASE WHEN m[1] ~ '^"' THEN btrim(m[1], '".')
                                ELSE lower(rtrim(m[1], '.')) END::name)
                    ORDER BY c.relnamespace <> t.relnamespace, c.oid LIMIT 1) s
            UNION ALL
            -- a key without a default, and an unowned sequence whose name suggests that key
            SELECT s.oid, t.oid, a.attnum, false
            FROM pg_index i
                JOIN pg_class t ON t.oid = i.indrelid
                JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = i.indkey[0]
                -- these are looked for once, not for each table
                JOIN (WITH free AS MATERIALIZED (
                        SELECT s.oid, s.relname, s.relnamespace FROM pg_class s
                        WHERE s.relkind = 'S' AND s.relname ~ 'seq'
                            AND NOT EXISTS (SELECT FROM pg_depend d
                                WHERE d.classid = 'pg_class'::regclass AND d.objid = s.oid
                                    AND d.deptype IN ('a', 'i'))
                            AND NOT EXISTS (SELECT FROM pg_depend d
                                WHERE d.refclassid = 'pg_class'::regclass AND d.refobjid = s.oid
                                    AND d.classid = 'pg_attrdef'::regclass))
                    SELECT * FROM free) s ON s.relnamespace = t.relnamespace
                    AND (s.relname IN ('hibernate_sequence', 'sequence_generator')
                        OR starts_with(s.relname::text, concat(t.relname, '_'))
                        OR s.relname = concat('seq_', t.relname)::name)
            WHERE i.indisprimary AND i.indnkeyatts = 1
                AND a.atttypid IN ('int4'::regtype, 'int8'::regtype)
                AND NOT a.atthasdef AND a.attidentity = ''
                AND NOT EXISTS (SELECT FROM pg_constraint c
                    WHERE c.conrelid = t.oid AND c.contype = 'f' AND a.attnum = ANY (c.conkey))) y
        GROUP BY y.sequence, y.relid, y.attnum) x
    JOIN pg_sequence q ON q.seqrelid = x.sequence
    JOIN pg_class s ON s.oid = x.sequence
    WHERE s.relpersistence <> 't';
COMMENT ON VIEW converge_internal.drawn_sequences IS
    'internal: sequences behind table columns: owned, identity, used in a default or trigger, or '
    'guessed from their names';
GRANT SELECT ON converge_internal.drawn_sequences TO PUBLIC;

CREATE VIEW converge_internal.loose_sequences AS
    SELECT s.oid AS sequence, s.relnamespace AS schema,
        q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max
    FROM pg_class s JOIN pg_sequence q ON q.seqrelid = s.oid
    WHERE s.relpersistence <> 't'
        AND s.oid NOT IN (SELECT d.sequence FROM converge_internal.drawn_sequences d)
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = s.oid AND d.deptype = 'e');
COMMENT ON VIEW converge_internal.loose_sequences IS
    'internal: sequences that belong to no column and that the application calls directly';

CREATE FUNCTION converge.own_sequences(number int4, "of" int4) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'own_sequences';
COMMENT ON FUNCTION converge.own_sequences(int4, int4) IS
    'make the sequences of this node generate "number" plus multiples of "of"; returns the number '
    'of sequences';
REVOKE ALL ON FUNCTION converge.own_sequences(int4, int4) FROM PUBLIC;

CREATE FUNCTION converge.id_share_range(OUT first_share int4, OUT last_share int4,
    OUT id_shares int4)
    RETURNS record
    LANGUAGE C STABLE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'id_share_range';
COMMENT ON FUNCTION converge.id_share_range() IS
    'the range of sequence offsets of this group (null if none), and the number of all offsets';

CREATE FUNCTION converge.set_id_share_range(range text) RETURNS int4
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_id_share_range';
COMMENT ON FUNCTION converge.set_id_share_range(text) IS
    'limit this node of an existing group to a range of sequence offsets; returns its new offset';
REVOKE ALL ON FUNCTION converge.set_id_share_range(text) FROM PUBLIC;

CREATE FUNCTION converge.next_id() RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'next_id';
COMMENT ON FUNCTION converge.next_id() IS
    'generate an increasing id that is unique across nodes, for use as a column default';

CREATE FUNCTION converge.uuid7() RETURNS uuid
    LANGUAGE C VOLATILE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'uuid7';
COMMENT ON FUNCTION converge.uuid7() IS
    'generate a time-ordered UUID (version 7), for use as a column default';
