-- Ids that are unique across nodes.

CREATE TABLE converge.own_numbers (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton),
    node_name text NOT NULL,
    number int4 NOT NULL,
    total int4 NOT NULL
);
COMMENT ON TABLE converge.own_numbers IS 'which of how many numbers are this node''s: see converge.own_sequences()';

-- The source code that gives a column its values: its default, or what a trigger before INSERT
-- assigns to it, and the functions that these call.
CREATE VIEW converge.value_code AS
    SELECT s.relid, s.attnum::pg_catalog.int4 AS attnum, f.code
    FROM (SELECT a.attrelid AS relid, a.attnum,
                -- with the table's OID this would wait for a lock on it
                COALESCE(CASE WHEN a.attgenerated OPERATOR(pg_catalog.=) '' THEN pg_catalog.pg_get_expr(d.adbin, 0) END, t.typdefault) AS code
            FROM pg_catalog.pg_attribute a JOIN pg_catalog.pg_type t ON t.oid OPERATOR(pg_catalog.=) a.atttypid
            LEFT JOIN pg_catalog.pg_attrdef d ON d.adrelid OPERATOR(pg_catalog.=) a.attrelid AND d.adnum OPERATOR(pg_catalog.=) a.attnum
            WHERE a.attnum OPERATOR(pg_catalog.>) 0 AND a.attgenerated OPERATOR(pg_catalog.=) ''
        UNION ALL
        SELECT g.tgrelid, a.attnum, pg_catalog.concat(m[1], m[3], m[4])
            FROM pg_catalog.pg_trigger g JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) g.tgfoid
            CROSS JOIN LATERAL pg_catalog.regexp_matches(p.prosrc,
                '(?:select\s+([^\x3b]*)into\s+(?:strict\s+)?)?new\s*\.\s*"?(\w+)"?(?:\s*:?=([^\x3b]*)|([^\x3b]*))', 'gi') m
            JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) g.tgrelid AND pg_catalog.lower(a.attname::pg_catalog.text) OPERATOR(pg_catalog.=) pg_catalog.lower(m[2])
            -- for each row, before, on INSERT
            WHERE (g.tgtype::pg_catalog.int4 OPERATOR(pg_catalog.&) 7) OPERATOR(pg_catalog.=) 7 AND NOT g.tgisinternal) s
    CROSS JOIN LATERAL (
        WITH RECURSIVE called AS (
            SELECT s.code, 0::pg_catalog.oid AS function
            UNION
            SELECT COALESCE(pg_catalog.pg_get_function_sqlbody(p.oid), p.prosrc), p.oid
            FROM called c CROSS JOIN LATERAL pg_catalog.regexp_matches(c.code, '(\w+)"?\s*\(', 'g') m
            JOIN pg_catalog.pg_proc p ON p.proname OPERATOR(pg_catalog.=) m[1]::pg_catalog.name
            JOIN pg_catalog.pg_language l ON l.oid OPERATOR(pg_catalog.=) p.prolang
            WHERE p.pronamespace OPERATOR(pg_catalog.<>) 'pg_catalog'::pg_catalog.regnamespace AND l.lanname NOT IN ('c', 'internal'))
        SELECT c.code FROM called c) f
    WHERE s.code OPERATOR(pg_catalog.~) '\(';
COMMENT ON VIEW converge.value_code IS
    'internal: expressions and functions from which columns get their values';

CREATE VIEW converge.drawn_sequences AS
    SELECT x.sequence, x.relid, x.attnum, q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max, x.certain
    FROM (SELECT y.sequence, y.relid, y.attnum, pg_catalog.bool_or(y.certain) AS certain
        FROM (SELECT d.objid AS sequence, d.refobjid AS relid, d.refobjsubid AS attnum, true AS certain FROM pg_catalog.pg_depend d
                WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
                AND d.deptype IN ('a', 'i') AND d.refobjsubid OPERATOR(pg_catalog.>) 0
            UNION ALL
            SELECT d.refobjid, a.adrelid, a.adnum, true FROM pg_catalog.pg_attrdef a JOIN pg_catalog.pg_depend d ON d.objid OPERATOR(pg_catalog.=) a.oid
                WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_attrdef'::pg_catalog.regclass AND d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
            UNION ALL
            SELECT d.refobjid, a.attrelid, a.attnum, true FROM pg_catalog.pg_attribute a JOIN pg_catalog.pg_depend d ON d.objid OPERATOR(pg_catalog.=) a.atttypid
                WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_type'::pg_catalog.regclass AND d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
                AND a.attnum OPERATOR(pg_catalog.>) 0 AND NOT a.atthasdef
            UNION ALL
            -- named in a text, which no dependency tells of
            SELECT s.oid, v.relid, v.attnum, true FROM converge.value_code v JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) v.relid
                CROSS JOIN LATERAL pg_catalog.regexp_matches(v.code,
                    'nextval\s*\([\s(]*''("[^"'']+"\.|\w+\.)?("[^"'']+"|\w+)''', 'gi') m
                CROSS JOIN LATERAL (SELECT c.oid FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace
                    WHERE c.relkind OPERATOR(pg_catalog.=) 'S' AND c.relname OPERATOR(pg_catalog.=) CASE WHEN m[2] OPERATOR(pg_catalog.~) '^"' THEN pg_catalog.btrim(m[2], '"') ELSE pg_catalog.lower(m[2]) END::pg_catalog.name
                        AND (m[1] IS NULL OR n.nspname OPERATOR(pg_catalog.=) CASE WHEN m[1] OPERATOR(pg_catalog.~) '^"' THEN pg_catalog.btrim(m[1], '".') ELSE pg_catalog.lower(pg_catalog.rtrim(m[1], '.')) END::pg_catalog.name)
                    ORDER BY c.relnamespace OPERATOR(pg_catalog.<>) t.relnamespace, c.oid LIMIT 1) s
            UNION ALL
            -- a key without a default, and a sequence of no column that is named as if it was for it
            SELECT s.oid, t.oid, a.attnum, false FROM pg_catalog.pg_index i JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) i.indrelid
                JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) t.oid AND a.attnum OPERATOR(pg_catalog.=) i.indkey[0]
                -- these are looked for once, not for each table
                JOIN (WITH free AS MATERIALIZED (SELECT s.oid, s.relname, s.relnamespace FROM pg_catalog.pg_class s WHERE s.relkind OPERATOR(pg_catalog.=) 'S' AND s.relname OPERATOR(pg_catalog.~) 'seq'
                        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.objid OPERATOR(pg_catalog.=) s.oid AND d.deptype IN ('a', 'i'))
                        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.refobjid OPERATOR(pg_catalog.=) s.oid AND d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_attrdef'::pg_catalog.regclass))
                    SELECT * FROM free) s ON s.relnamespace OPERATOR(pg_catalog.=) t.relnamespace
                    AND (s.relname IN ('hibernate_sequence', 'sequence_generator')
                        OR pg_catalog.starts_with(s.relname::pg_catalog.text, pg_catalog.concat(t.relname, '_')) OR s.relname OPERATOR(pg_catalog.=) pg_catalog.concat('seq_', t.relname)::pg_catalog.name)
                WHERE i.indisprimary AND i.indnkeyatts OPERATOR(pg_catalog.=) 1 AND a.atttypid IN ('int4'::pg_catalog.regtype, 'int8'::pg_catalog.regtype)
                AND NOT a.atthasdef AND a.attidentity OPERATOR(pg_catalog.=) ''
                AND NOT EXISTS (SELECT FROM pg_catalog.pg_constraint c WHERE c.conrelid OPERATOR(pg_catalog.=) t.oid AND c.contype OPERATOR(pg_catalog.=) 'f' AND a.attnum OPERATOR(pg_catalog.=) ANY (c.conkey))) y
        GROUP BY y.sequence, y.relid, y.attnum) x
    JOIN pg_catalog.pg_sequence q ON q.seqrelid OPERATOR(pg_catalog.=) x.sequence
    JOIN pg_catalog.pg_class s ON s.oid OPERATOR(pg_catalog.=) x.sequence
    WHERE s.relpersistence OPERATOR(pg_catalog.<>) 't';
COMMENT ON VIEW converge.drawn_sequences IS
    'internal: sequences behind columns of tables: owned, identity, named in a default or trigger, or, which is not certain, by their names alone';
GRANT SELECT ON converge.drawn_sequences TO PUBLIC;

CREATE VIEW converge.loose_sequences AS
    SELECT s.oid AS sequence, s.relnamespace AS schema, q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max
    FROM pg_catalog.pg_class s JOIN pg_catalog.pg_sequence q ON q.seqrelid OPERATOR(pg_catalog.=) s.oid
    WHERE s.relpersistence OPERATOR(pg_catalog.<>) 't' AND NOT q.seqcycle
        AND s.oid NOT IN (SELECT d.sequence FROM converge.drawn_sequences d)
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.objid OPERATOR(pg_catalog.=) s.oid AND d.deptype OPERATOR(pg_catalog.=) 'e');
COMMENT ON VIEW converge.loose_sequences IS
    'internal: sequences of no column, which the application asks itself';

CREATE FUNCTION converge.own_sequences(number int4, "of" int4) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'own_sequences';
COMMENT ON FUNCTION converge.own_sequences(int4, int4) IS
    'this node''s sequences give out every "of"th number from "number" on; returns how many sequences there are';
REVOKE ALL ON FUNCTION converge.own_sequences(int4, int4) FROM PUBLIC;

CREATE FUNCTION converge.next_id() RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'next_id';
COMMENT ON FUNCTION converge.next_id() IS
    'a number that no other node gives out, larger than those before it: for DEFAULT';

CREATE FUNCTION converge.uuid7() RETURNS uuid
    LANGUAGE C VOLATILE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'uuid7';
COMMENT ON FUNCTION converge.uuid7() IS
    'a UUID of version 7, ordered by time: for DEFAULT';
