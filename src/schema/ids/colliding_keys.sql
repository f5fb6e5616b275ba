-- Whether users have kept the keys of nodes without a sequence offset apart; see colliding_keys.c.

SET LOCAL search_path = pg_catalog, pg_temp;

-- The sequences that are defined unlike a serial column's, in a way that can set a node apart.
-- Each generates the "remainder" plus multiples of its "step", from "start" to "end".
CREATE FUNCTION converge_internal.custom_sequences() RETURNS jsonb
    LANGUAGE sql SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT jsonb_object_agg(q.seqrelid::regclass::text, jsonb_build_object('step', q.seqincrement,
        'remainder', converge_internal.sequence_position(q.seqrelid) % q.seqincrement,
        'start', CASE WHEN q.seqincrement > 0
            THEN LEAST(CASE WHEN q.seqcycle THEN q.seqmin END, q.seqstart,
                converge_internal.sequence_position(q.seqrelid))
            ELSE GREATEST(CASE WHEN q.seqcycle THEN q.seqmax END, q.seqstart,
                converge_internal.sequence_position(q.seqrelid)) END,
        'end', CASE WHEN q.seqincrement > 0 THEN q.seqmax ELSE q.seqmin END))
    FROM pg_sequence q JOIN pg_class s ON s.oid = q.seqrelid AND s.relpersistence <> 't'
    WHERE NOT EXISTS (SELECT FROM converge.own_numbers JOIN converge.node USING (node_name))
        AND (q.seqincrement <> 1 OR q.seqstart >= 100000
            OR q.seqmax NOT IN (32767, 2147483647, 9223372036854775807))
    $$;
COMMENT ON FUNCTION converge_internal.custom_sequences() IS
    'internal: the sequences that users may have set apart, on a node without a sequence offset';

-- "peers" has the facts of those that have answered.  A custom sequence is presumed to be apart
-- from that of a peer which has no such one yet; that peer will compare the two.  Starts that are
-- far from each other count as ranges, unless this node has run into the peer's.
CREATE FUNCTION converge_internal.sequence_is_apart(sequence oid, peers jsonb) RETURNS bool
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH own AS MATERIALIZED (
        SELECT c IS NOT NULL AS is_custom, q.seqincrement::numeric AS step,
            converge_internal.sequence_position($1)::numeric AS position,
            COALESCE((c ->> 'start')::numeric, q.seqstart) AS start,
            COALESCE((c ->> 'end')::numeric, q.seqmax) AS "end"
        FROM pg_sequence q, jsonb_extract_path(converge_internal.custom_sequences(),
            $1::regclass::text) c
        WHERE q.seqrelid = $1)
    SELECT COALESCE((SELECT bool_and(CASE
            WHEN p #>> '{numbers,0}' IS NOT NULL
                THEN abs(o.step) = (p #>> '{numbers,1}')::numeric
                    AND (abs(o.position) - (p #>> '{numbers,0}')::numeric) % o.step <> 0
            WHEN t.step IS NULL THEN o.is_custom
            ELSE (o.position - t.remainder) % gcd(o.step, t.step) <> 0
                OR GREATEST(o.start, o."end") < LEAST(t.start, t."end")
                OR LEAST(o.start, o."end") > GREATEST(t.start, t."end")
                OR abs(o.start - t.start) >= 99999
                    AND t.start NOT BETWEEN SYMMETRIC o.start AND o.position END)
        FROM jsonb_array_elements($2) p
            LEFT JOIN LATERAL jsonb_to_record(NULLIF(p -> 'custom_sequences', 'null')
                -> $1::regclass::text)
                t (step numeric, remainder numeric, start numeric, "end" numeric) ON true),
        o.is_custom)
    FROM own o
    $$;
COMMENT ON FUNCTION converge_internal.sequence_is_apart(oid, jsonb) IS
    'internal: does a sequence generate other values than those of its name on the peers?';
REVOKE ALL ON FUNCTION converge_internal.sequence_is_apart(oid, jsonb) FROM PUBLIC;

-- A column does so if its default is a new UUID, or has the name of this node.
CREATE FUNCTION converge_internal.key_tells_nodes_apart(index oid) RETURNS bool
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT EXISTS (SELECT FROM pg_index i
            JOIN pg_attrdef d ON d.adrelid = i.indrelid
                AND d.adnum = ANY (i.indkey[0:i.indnkeyatts - 1]),
            regexp_replace(pg_get_expr(d.adbin, d.adrelid), '''[^'']*''::regclass', '', 'g') code,
            quote_literal(current_setting('converge.node_name')) own
        WHERE i.indexrelid = $1
            AND (code ~ '\m(gen_random_uuid|uuidv[47]|uuid7|uuid_generate_v[14])\(\)'
                OR strpos(code, 'current_setting(''converge.node_name''') > 0
                OR strpos(regexp_replace(code, '[-_:/.]''::', '''::', 'g'), own || '::') > 0))
    $$;
COMMENT ON FUNCTION converge_internal.key_tells_nodes_apart(oid) IS
    'internal: has a key a column that is sure to get different values on different nodes?';
REVOKE ALL ON FUNCTION converge_internal.key_tells_nodes_apart(oid) FROM PUBLIC;
