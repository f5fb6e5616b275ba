-- Sequences that the nodes share (src/schema/ids).

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.shared_sequences (
    sequence oid PRIMARY KEY,
    step int8 NOT NULL,
    anchor int8 NOT NULL,
    undivided bool NOT NULL
);
COMMENT ON TABLE converge.shared_sequences IS
    'sequences that generate only the values of this node''s offset, with their declared steps';

CREATE VIEW converge_internal.sequence_blocks AS
    SELECT s.sequence, format('%I.%I', n.nspname, c.relname) COLLATE "default" AS name,
        jsonb_build_array(s.step, s.anchor) AS blocks
    FROM converge.shared_sequences s
        JOIN pg_class c ON c.oid = s.sequence
        JOIN pg_namespace n ON n.oid = c.relnamespace;
COMMENT ON VIEW converge_internal.sequence_blocks IS
    'internal: what nodes must agree on for each sequence';

CREATE VIEW converge_internal.unshared_sequences AS
    SELECT q.seqrelid AS sequence
    FROM pg_sequence q LEFT JOIN converge.shared_sequences s ON s.sequence = q.seqrelid
    WHERE CASE WHEN (q.seqincrement = CASE WHEN s.step IN (1, -1) THEN s.step
                    * (SELECT o.total FROM converge.own_numbers o) ELSE s.step END)
                AND (sign(s.step::numeric) * q.seqstart - s.anchor) % s.step = 0
                -- blocks of this size end when a default uses the sequence
                AND s.step <> (SELECT o.total FROM converge.own_numbers o) THEN false
        ELSE (SELECT c.relnamespace <> 'converge'::regnamespace AND c.relpersistence <> 't'
            FROM pg_class c WHERE c.oid = q.seqrelid) END;
COMMENT ON VIEW converge_internal.unshared_sequences IS
    'internal: sequences that are not shared, or were altered since';

CREATE TABLE converge.sequence_marks (
    sequence text COLLATE pg_catalog."C",
    replica_id text COLLATE pg_catalog."C",
    stamp int8,
    kind text NOT NULL,
    share int4 NOT NULL,
    first int8 NOT NULL,
    last int8 NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (sequence, replica_id, stamp)
);
COMMENT ON TABLE converge.sequence_marks IS
    'ranges of values that the sequences of each node have generated or reserved';
@replicated_table table=sequence_marks keys=1,2,3

CREATE TABLE converge.sequence_gaps (
    sequence oid NOT NULL,
    first int8 NOT NULL,
    until int8 NOT NULL,
    kind int2 NOT NULL
);
CREATE INDEX sequence_gaps_sequence ON converge.sequence_gaps (sequence);
COMMENT ON TABLE converge.sequence_gaps IS
    'ranges of sequence values that this node has skipped, or had already generated when the '
    'sequence was set back';

CREATE FUNCTION converge_internal.shared_nextval(regclass) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_nextval';
COMMENT ON FUNCTION converge_internal.shared_nextval(regclass) IS
    'internal: called in place of nextval()';

CREATE FUNCTION converge_internal.shared_currval(regclass) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_currval';
COMMENT ON FUNCTION converge_internal.shared_currval(regclass) IS
    'internal: called in place of currval()';

CREATE FUNCTION converge_internal.shared_setval(regclass, int8) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_setval';
COMMENT ON FUNCTION converge_internal.shared_setval(regclass, int8) IS
    'internal: called in place of setval()';

CREATE FUNCTION converge_internal.shared_setval(regclass, int8, bool) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_setval';
COMMENT ON FUNCTION converge_internal.shared_setval(regclass, int8, bool) IS
    'internal: called in place of setval()';

-- Every insert needs them, whatever the default privileges are.
GRANT EXECUTE ON FUNCTION converge_internal.shared_nextval(regclass),
    converge_internal.shared_currval(regclass),
    converge_internal.shared_setval(regclass, int8),
        converge_internal.shared_setval(regclass, int8, bool) TO PUBLIC;

CREATE FUNCTION converge_internal.shared_pg_sequence_last_value(regclass) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE
    AS 'MODULE_PATHNAME', 'shared_pg_sequence_last_value';
COMMENT ON FUNCTION converge_internal.shared_pg_sequence_last_value(regclass) IS
    'internal: called in place of pg_sequence_last_value()';
GRANT EXECUTE ON FUNCTION converge_internal.shared_pg_sequence_last_value(regclass) TO PUBLIC;

CREATE FUNCTION converge_internal.peek_sequence(sequence oid) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'peek_sequence';
COMMENT ON FUNCTION converge_internal.peek_sequence(oid) IS
    'internal: the next value of a shared sequence; null if it is locked';
REVOKE ALL ON FUNCTION converge_internal.peek_sequence(oid) FROM PUBLIC;

-- A sequence ends at its own bound, or where the narrowest column that holds its values does.
CREATE VIEW converge_internal.sequence_usage AS
    WITH positions AS MATERIALIZED (
        SELECT q.seqrelid AS sequence, d.sign, d.sign * q.seqstart AS start,
            GREATEST(d.sign * q.seqmin, d.sign * q.seqmax) AS bound,
            GREATEST(d.sign * converge_internal.peek_sequence(q.seqrelid), m.last) AS position
        FROM converge.shared_sequences s
            JOIN pg_sequence q ON q.seqrelid = s.sequence AND NOT q.seqcycle
            CROSS JOIN LATERAL (SELECT sign(q.seqincrement::numeric)) d
            LEFT JOIN (SELECT r.seqrelid, max(sign(r.seqincrement::numeric) * k.last) AS last
                FROM converge.sequence_marks k
                    JOIN pg_sequence r ON r.seqrelid = to_regclass(NULLIF(k.sequence, ''))
                WHERE k.kind IN ('drawn', 'day') GROUP BY r.seqrelid) m ON m.seqrelid = q.seqrelid),
    narrow AS (
        SELECT DISTINCT d.sequence, a.attrelid, a.attname,
            CASE a.attlen WHEN 2 THEN 32767 WHEN 4 THEN 2147483647
                ELSE 10::numeric ^ (a.atttypmod >> 16) - 1 END AS bound
        FROM converge_internal.drawn_sequences d
            CROSS JOIN LATERAL (SELECT d.relid, d.attnum
                UNION ALL
                SELECT f.conrelid, f.conkey[array_position(f.confkey, d.attnum::int2)]
                FROM pg_depend e JOIN pg_constraint f ON f.oid = e.objid AND f.confrelid = d.relid
                WHERE e.refclassid = 'pg_class'::regclass AND e.refobjid = d.relid
                    AND e.refobjsubid = d.attnum AND e.classid = 'pg_constraint'::regclass) c
            JOIN pg_attribute a ON a.attrelid = c.relid AND a.attnum = c.attnum
        WHERE (a.atttypid IN ('int2'::regtype, 'int4'::regtype)
                -- numeric(p), if bigint is wider
                OR a.atttypid = 'numeric'::regtype AND (a.atttypmod & 65535) = 4
                    AND a.atttypmod >> 16 BETWEEN 1 AND 18)
            AND a.attinhcount = 0
            -- finding the columns takes long
            AND EXISTS (SELECT FROM positions p WHERE p.position > LEAST(p.bound, 32767) / 2))
    SELECT p.sequence, p.sign,
        LEAST(100, floor(100 * (p.position - p.start)
            / GREATEST(LEAST(p.bound, min(n.bound)) - p.start, 1)))::int4 AS percent,
        string_agg(format('ALTER TABLE %s ALTER %I TYPE bigint; ', n.attrelid::regclass, n.attname),
            '' ORDER BY n.attrelid, n.attname) FILTER (WHERE n.attname IS NOT NULL) AS widening
    FROM positions p LEFT JOIN narrow n ON n.sequence = p.sequence
    WHERE p.position >= p.start
    GROUP BY p.sequence, p.sign, p.start, p.bound, p.position;
COMMENT ON VIEW converge_internal.sequence_usage IS
    'internal: how much of each sequence is used on the node that has got furthest';

CREATE FUNCTION converge_internal.scarce_sequences(OUT sequence regclass, OUT percent int4,
    OUT command text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$ SELECT u.sequence::regclass, u.percent,
            format(E'SET ROLE %s\x3b %sALTER SEQUENCE %s AS bigint NO %s\x3b RESET ROLE\x3b',
                c.relowner::regrole, u.widening, u.sequence::regclass,
                CASE WHEN u.sign > 0 THEN 'MAXVALUE' ELSE 'MINVALUE' END)
        FROM converge_internal.sequence_usage u JOIN pg_class c ON c.oid = u.sequence
        WHERE u.percent >= 75 $$;
COMMENT ON FUNCTION converge_internal.scarce_sequences() IS
    'internal: sequences that will soon run out';

CREATE FUNCTION converge_internal.sequence_position(sequence oid) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'sequence_position';
COMMENT ON FUNCTION converge_internal.sequence_position(oid) IS
    'internal: the last value of a sequence, or its next one if it was set to that';
REVOKE ALL ON FUNCTION converge_internal.sequence_position(oid) FROM PUBLIC;
