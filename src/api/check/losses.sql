-- The views through which check(), advise() and choices() read the losses: the values and rows that
-- conflicts have overwritten, as apply has recorded them (node/catalog/losses.h).

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.acknowledge(INOUT "table" regclass DEFAULT NULL, up_to int8 DEFAULT NULL,
    OUT kind text, OUT key jsonb, OUT column_name text, OUT lost jsonb, OUT kept jsonb,
    OUT lost_by text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'acknowledge';
COMMENT ON FUNCTION converge.acknowledge(regclass, int8) IS
    'list the losses of a table, or of all your tables, and mark them as reviewed on this node and '
    'its peers, so that check() stops reporting them; "up_to" limits this to the losses up to that '
    'id';

-- The losses in which both the lost and the kept value are numbers.  The test of the size keeps us
-- from detoasting large values.
CREATE VIEW converge_internal.number_losses AS
    SELECT l.id, l.at, l.written_at, l.stamp_here, l.relid, l.numbered_relid, l.acknowledged,
        l.was_here, l.was_raised, l.kind, l.key, l.column_name, l.lost, l.kept, l.texts, l.lost_by,
        l.clock, l.strategy, l.numbered_key, l.dropped_table
    FROM converge.loss_log l
    WHERE CASE WHEN l.kind NOT IN ('out_of_range', 'below_zero', 'counted_twice',
                'strategy_changed')
            AND pg_column_size(l.lost) + pg_column_size(l.kept) < 200
        THEN jsonb_typeof(l.lost) = 'number' AND jsonb_typeof(l.kept) = 'number' END;
COMMENT ON VIEW converge_internal.number_losses IS
    'internal: the losses in which two numbers have met';

-- This only puts the likely choice first.  What is recorded and reported does not depend on names.
CREATE FUNCTION converge_internal.names_next_number(relid oid, column_name text) RETURNS boolean
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT bool_or(lower(regexp_replace(name, '([a-z])([A-Z])', '\1_\2', 'g'))
        ~ '(^|_)((next|last|max|latest)_?(no|nr|num|number|index|seq)|next_?(id|val|value))$')
    FROM (SELECT $2 UNION ALL SELECT relname::text FROM pg_class WHERE oid = $1) n (name)
    $$;
COMMENT ON FUNCTION converge_internal.names_next_number(oid, text) IS
    'internal: is a column, or its table, named like one that gives out numbers?';

-- The numeric columns with losses that may need a strategy, which are all but references and unique
-- ones.  "strategy" is a guess, and only says which choice comes first.  "is_open" says that a loss
-- is not acknowledged, and "rises" that the column was seen to be counted up, here or on a peer.  A
-- column "seems_to_count" if it rises, or if two nodes have written the same number.
CREATE VIEW converge_internal.raised_numbers AS
    WITH columns AS (
        SELECT l.relid, l.column_name, bool_or(NOT l.acknowledged) AS is_open,
            bool_or(l.kind = 'number_reused') AS was_reused,
            bool_or(l.kind <> 'overwritten') AS has_coincided
        FROM converge_internal.number_losses l
        GROUP BY l.relid, l.column_name)
    SELECT c.relid, c.column_name, CASE WHEN g.gives_numbers THEN 'max' ELSE 'counter' END
            AS strategy, c.is_open, g.gives_numbers,
        EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name = a.attname) AS has_strategy,
        g.rises, g.rises OR c.has_coincided AS seems_to_count
    FROM columns c
        JOIN converge_internal.replicated_names r USING (relid)
        JOIN pg_attribute a ON a.attrelid = c.relid AND a.attname = c.column_name::name
        JOIN pg_type t ON t.oid = a.atttypid AND t.typcategory = 'N',
        LATERAL (SELECT c.was_reused OR converge_internal.names_next_number(c.relid, c.column_name)
                AS gives_numbers,
            (c.relid, c.column_name) IN (SELECT n.relid, n.name
                FROM converge_internal.rising_numbers n)
                OR EXISTS (SELECT FROM converge.peer_facts f
                    WHERE f.about -> 'rising' ? (r.name || '.' || quote_ident(c.column_name)))
                AS rises) g
    WHERE NOT EXISTS (SELECT FROM pg_constraint k WHERE k.conrelid = c.relid
        AND k.contype IN ('f', 'u', 'x') AND a.attnum = ANY (k.conkey));
COMMENT ON VIEW converge_internal.raised_numbers IS
    'internal: columns that may need "max" or "counter"';

CREATE FUNCTION converge_internal.key_condition(key jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT string_agg(format('%I = %L', k.key, k.value), ' AND ') FROM jsonb_each_text($1) k
    $$;
COMMENT ON FUNCTION converge_internal.key_condition(jsonb) IS
    'internal: a key as the text of a condition';

-- For each row and column with unacknowledged losses: the highest number that was written, and the
-- least amount that a counter lacks.  Both nodes have begun below the lowest value that they wrote,
-- and what one of them added is lost.  "meetings" has a row for each local write that had
-- conflicts.
CREATE VIEW converge_internal.lost_numbers AS
    WITH writes AS (
        SELECT l.*, (CASE WHEN l.was_here THEN l.lost ELSE l.kept END)::numeric AS here,
            (CASE WHEN l.was_here THEN l.kept ELSE l.lost END)::numeric AS there
        FROM converge_internal.number_losses l
        WHERE l.key IS NOT NULL AND NOT l.acknowledged),
    meetings AS (
        SELECT relid, column_name, key, max(GREATEST(here, there)) AS highest,
            CASE WHEN bool_and(was_raised)
                THEN CASE WHEN bool_or(was_here) THEN max(here) ELSE max(there) END
                    - min(LEAST(here, there)) + 1 END AS missing
        FROM writes GROUP BY relid, column_name, key, stamp_here)
    SELECT relid, column_name, converge_internal.key_condition(key) AS condition,
        max(highest) AS highest,
        sum(missing) AS missing
    FROM meetings GROUP BY relid, column_name, key;
COMMENT ON VIEW converge_internal.lost_numbers IS
    'internal: what numbers should be after their conflicts';

-- The rows from which two nodes have taken the same number, and the rows that got the number
-- (numbered_relid, numbered_key), if those are known.
CREATE VIEW converge_internal.number_sources AS
    SELECT l.relid, l.column_name, l.key, converge_internal.key_condition(l.key) AS condition,
        l.numbered_relid, l.numbered_key, GREATEST(l.lost, l.kept)::numeric AS highest
    FROM converge_internal.number_losses l
        JOIN pg_attribute a ON a.attrelid = l.relid AND a.attname = l.column_name::name
    WHERE l.key IS NOT NULL
        AND (l.strategy = 'max' OR converge_internal.names_next_number(l.relid, l.column_name));
COMMENT ON VIEW converge_internal.number_sources IS
    'internal: rows that hold the next number of something';

CREATE VIEW converge_internal.retyped_columns AS
    SELECT h.relid, h.attname::text AS name
    FROM converge.column_history h
        JOIN pg_attribute a ON a.attrelid = h.relid AND a.attnum = h.attnum AND NOT a.attisdropped
    WHERE EXISTS (SELECT FROM converge.column_history o
        WHERE o.relid = h.relid AND o.attnum = h.attnum AND o.type_name <> h.type_name);
COMMENT ON VIEW converge_internal.retyped_columns IS
    'internal: the present and former names of the columns whose type was changed';

CREATE VIEW converge_internal.lost_rows AS
    SELECT l.id, l.relid, l.kind, l.key, COALESCE(l.key, l.lost) AS identity, l.texts, l.lost_by,
        l.written_at, l.at, l.acknowledged, l.key_tag
    FROM converge.loss_log l
    -- an index can skip the most frequent kind
    WHERE l.texts IS NOT NULL AND (l.kind < 'overwritten' OR l.kind > 'overwritten');
COMMENT ON VIEW converge_internal.lost_rows IS
    'internal: the losses that converge.restore() can undo';

-- The replaced rows whose key the sequences of two nodes have generated, so that the two inserts
-- meant different things.  Either the sequence is not divided among the nodes and has passed the
-- key here, or two replica ids with one sequence offset have both generated a range of values that
-- contains the key.
CREATE VIEW converge_internal.collided_rows AS
    SELECT l.id, l.relid
    FROM converge.loss_log l
        JOIN converge_internal.drawn_sequences d ON d.relid = l.relid AND d.certain
        JOIN pg_attribute a ON a.attrelid = d.relid AND a.attnum = d.attnum
        JOIN (pg_class s JOIN pg_namespace n ON n.oid = s.relnamespace) ON s.oid = d.sequence
        JOIN pg_sequence q ON q.seqrelid = d.sequence
    WHERE l.kind = 'replaced'
        AND (abs(d.increment) = 1 AND NOT EXISTS (SELECT FROM converge.own_numbers)
                AND l.key -> a.attname::text BETWEEN SYMMETRIC to_jsonb(q.seqstart)
                    AND to_jsonb(pg_sequence_last_value(d.sequence))
            OR EXISTS (SELECT FROM converge.sequence_marks m
                WHERE m.sequence = format('"%s"."%s"', replace(n.nspname, '"', '""'),
                        replace(s.relname, '"', '""'))
                    AND m.kind IN ('drawn', 'reserved') AND l.key -> a.attname::text
                        BETWEEN SYMMETRIC to_jsonb(m.first) AND to_jsonb(m.last)
                GROUP BY m.share
                HAVING count(DISTINCT m.replica_id) > 1 AND bool_or(m.replica_id = l.lost_by)));
COMMENT ON VIEW converge_internal.collided_rows IS
    'internal: the replaced rows whose key two nodes have generated';

-- tools/assess.sh has stand-ins for this view and for converge_internal.conflicted_columns.
CREATE VIEW converge_internal.numbering_columns AS
    SELECT l.relid, l.column_name AS name FROM converge.loss_log l WHERE l.numbered_relid <> 0;
COMMENT ON VIEW converge_internal.numbering_columns IS
    'internal: columns whose numbers were seen to go into a unique index of another table';

-- "updates" has the lines of the choices for a number whose conflicts nobody has acknowledged.
CREATE VIEW converge_internal.conflicted_columns AS
    SELECT l.relid, l.name, l.conflicts, l.had_arrays,
        CASE WHEN n.seems_to_count THEN n.strategy END AS strategy, n.gives_numbers,
        CASE WHEN n.is_open AND n.seems_to_count
            THEN (converge_internal.printed_choices(l.relid, 'number_lost', l.name)).lines
            END AS updates
    FROM (SELECT "table"::oid AS relid, column_name AS name, count(*) AS conflicts,
                bool_or(jsonb_typeof(lost) = 'array') AS had_arrays
            FROM converge.losses WHERE column_name IS NOT NULL GROUP BY 1, 2) l
        LEFT JOIN converge_internal.raised_numbers n ON n.relid = l.relid
            AND n.column_name = l.name;
COMMENT ON VIEW converge_internal.conflicted_columns IS
    'internal: columns in which values were lost';
