-- Comparing the shards with each other, through dblink connections ("links", nodes.sql): their
-- tables and sequences here, and their maps in disputes.sql.

SET LOCAL search_path = pg_catalog, pg_temp;

-- Runs on the remote node.  The texts of expressions depend on the server's major version.
CREATE FUNCTION converge_internal.shard_definitions() RETURNS jsonb
    LANGUAGE sql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT jsonb_build_object('server', d -> 'server', 'tables', (
        SELECT jsonb_object_agg(l.name, jsonb_build_object(
            'shard key', l.shard_key, 'columns', d #> ARRAY['tables', l.name, '0'],
            'defaults', d #> ARRAY['tables', l.name, '1'],
            'constraints', d #> ARRAY['tables', l.name, '2'],
            'triggers', d #> ARRAY['tables', l.name, '3'],
            'policies', d #> ARRAY['tables', l.name, '4'],
            'privileges', d #> ARRAY['access', 'table ' || l.name, '1'],
            'strategies', md5(concat(t.granularity, t.on_delete, ARRAY(
                SELECT ROW(s.column_name, s.strategy) FROM converge.strategies s
                WHERE s."table" = l."table" AND s.strategy <> 'lww'
                ORDER BY s.column_name COLLATE "C")))))
        FROM (SELECT s."table", s."table"::text, s.shard_key FROM converge.sharded_tables s)
                l ("table", name, shard_key)
            LEFT JOIN converge.tables t USING ("table")))
    FROM converge_internal.definitions() d
    $$;
COMMENT ON FUNCTION converge_internal.shard_definitions() IS
    'internal: hashes of what must be equal about a sharded table in all shards';

CREATE FUNCTION converge_internal.shard_definitions_of(link text) RETURNS jsonb
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT (converge_internal.shard_query(link,
        'SELECT converge_internal.shard_definitions()'))[1]::jsonb
    $$;
COMMENT ON FUNCTION converge_internal.shard_definitions_of(text) IS
    'internal: converge_internal.shard_definitions() of a link';

-- Defaults and privileges are minor: rows behave as before when they move.
CREATE FUNCTION converge_internal.shard_differences(one jsonb, other jsonb, OUT name text,
    OUT kinds text, OUT are_minor bool) RETURNS SETOF record
    LANGUAGE sql IMMUTABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT key, string_agg(k.kind, ', ' ORDER BY k.place),
        bool_and(k.kind IN ('defaults', 'privileges'))
    FROM jsonb_each(NULLIF(one -> 'tables', 'null')) a
        FULL JOIN jsonb_each(NULLIF(other -> 'tables', 'null')) b USING (key),
        unnest('{shard key,columns,strategies,privileges,defaults,constraints,triggers,policies}'
            ::text[]) WITH ORDINALITY k (kind, place)
    WHERE CASE WHEN k.kind = 'shard key' THEN a.value -> k.kind IS DISTINCT FROM b.value -> k.kind
        ELSE a.value -> k.kind <> b.value -> k.kind
            AND (k.place <= 4 OR one -> 'server' = other -> 'server') END
    GROUP BY key
    $$;
COMMENT ON FUNCTION converge_internal.shard_differences(jsonb, jsonb) IS
    'internal: the tables in which two results of shard_definitions() differ, and in what';

-- The integer columns of sharded tables that a sequence fills.  "sign" makes its values ascend.
CREATE VIEW converge_internal.shard_id_columns AS
    SELECT d.sequence::regclass, s."table", a.attname AS name, d.increment, d.min, d.max,
        sign(d.increment::numeric) AS sign,
        EXISTS (SELECT FROM pg_index i WHERE i.indrelid = d.relid AND i.indkey[0] = d.attnum
            AND i.indisunique AND i.indpred IS NULL) AS is_indexed
    FROM converge_internal.drawn_sequences d
        JOIN converge.sharded_tables s ON s."table" = d.relid
        JOIN pg_attribute a ON a.attrelid = d.relid AND a.attnum = d.attnum
        JOIN pg_sequence q ON q.seqrelid = d.sequence
    WHERE d.certain AND NOT q.seqcycle
        AND converge_internal.router_opclass(a.atttypid) ~ '^shard_int';
COMMENT ON VIEW converge_internal.shard_id_columns IS
    'internal: the columns of sharded tables that get ids from a sequence';
GRANT SELECT ON converge_internal.shard_id_columns TO PUBLIC;

-- Runs on the remote node, as the owner of the tables.
CREATE FUNCTION converge_internal.shard_last_ids(n int4, only_indexed bool) RETURNS jsonb
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    c converge_internal.shard_id_columns;
    ids jsonb;
    result jsonb := '{}';
BEGIN
    FOR c IN SELECT * FROM converge_internal.shard_id_columns i
        WHERE (i.is_indexed OR NOT only_indexed) AND NOT row_security_active(i."table")
    LOOP
        EXECUTE format('SELECT to_jsonb(ARRAY(SELECT %1$I FROM %s WHERE %1$I BETWEEN $1 AND $2 '
            'ORDER BY 1 %3$s LIMIT $3))', c.name, c."table", CASE c.sign WHEN 1 THEN 'DESC' END)
            INTO ids USING c.min, c.max, n;
        result := result || jsonb_build_object(c.sequence::text,
            COALESCE(result -> c.sequence::text, '[]') || ids);
    END LOOP;
    RETURN result;
END $$;
COMMENT ON FUNCTION converge_internal.shard_last_ids(int4, bool) IS
    'internal: for each sequence of sharded tables, the last n ids in each of its columns';

CREATE FUNCTION converge_internal.shard_next_id(sequence regclass) RETURNS int8
    LANGUAGE sql STRICT SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT converge_internal.peek_sequence(sequence)
        WHERE has_sequence_privilege(SESSION_USER, sequence, 'SELECT, USAGE') $$;
COMMENT ON FUNCTION converge_internal.shard_next_id(regclass) IS
    'internal: the next value of a sequence on this node, or null';

-- Runs on the remote node.  "ids" is an array with the shard_last_ids() of other shards.  An id
-- "will_recur" if it has this node's offset; that is not worked out for blocks of ids.
CREATE FUNCTION converge_internal.shard_ids_ahead(ids jsonb, OUT sequence regclass,
    OUT "table" regclass, OUT last_id int8, OUT will_recur bool) RETURNS SETOF record
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH own AS MATERIALIZED (
        SELECT c.*, converge_internal.shard_next_id(c.sequence)::numeric AS next,
            (converge.id_share_range()).id_shares
        FROM converge_internal.shard_id_columns c)
    SELECT o.sequence, min(o."table"::oid)::regclass, (max(o.sign * id::numeric) * o.sign)::int8,
        bool_or(abs(o.increment) = o.id_shares AND (id::numeric - o.next) % o.increment = 0)
    FROM own o, jsonb_array_elements(ids) shard, jsonb_array_elements(shard -> o.sequence::text) id
    WHERE o.sign * id::numeric >= o.sign * o.next
    GROUP BY o.sequence, o.sign
    $$;
COMMENT ON FUNCTION converge_internal.shard_ids_ahead(jsonb) IS
    'internal: the sequences of this node that have not yet passed some of these ids';

CREATE FUNCTION converge_internal.shard_ids_of(map converge.shard_map, n int4, only_indexed bool)
    RETURNS jsonb
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT COALESCE(jsonb_agg((converge_internal.shard_query(link, format(
        'SELECT converge_internal.shard_last_ids(%s, %L)', n, only_indexed)))[1]::jsonb), '[]')
    FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_link(s) link
    $$;
COMMENT ON FUNCTION converge_internal.shard_ids_of(converge.shard_map, int4, bool) IS
    'internal: converge_internal.shard_last_ids() of each shard that answers';

-- A table that was filled before its group had a range of offsets has ids of all offsets.
CREATE FUNCTION converge_internal.shard_advance_sequences(map converge.shard_map, shards int4[])
    RETURNS void
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT count(converge_internal.shard_query(link, format('SELECT setval(sequence, last_id) '
        'FROM converge_internal.shard_ids_ahead(%L)', ids)))
    FROM converge_internal.shard_ids_of(map, 1, false) ids,
        unnest(converge_internal.shard_links(shards)) link
    $$;
COMMENT ON FUNCTION converge_internal.shard_advance_sequences(converge.shard_map, int4[]) IS
    'internal: move the sequences of these shards past the ids that any shard has';

CREATE FUNCTION converge_internal.shard_visit(map converge.shard_map, OUT shard int4,
    OUT problem text) RETURNS SETOF record
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    SET converge.consistency_timeout TO '5s'
    AS $$
BEGIN
    -- any role can get here, and may have opened a connection under the name of a link
    PERFORM converge_internal.shard_disconnect();
    FOREACH shard IN ARRAY converge_internal.shard_numbers(map) LOOP
        BEGIN
            SELECT string_agg(f.reason, ' ') INTO problem
            FROM converge_internal.shard_open(shard, map.names[shard],
                converge_internal.unattended_conninfo(map.names[shard], map.conninfos[shard]), 2) f;
        EXCEPTION WHEN OTHERS THEN
            problem := SQLERRM;
            PERFORM converge_internal.shard_disconnect(converge_internal.shard_links(ARRAY[shard]));
        END;
        RETURN NEXT;
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.shard_visit(converge.shard_map) IS
    'internal: link to the nodes of all shards without locking them; returns why some have failed';
REVOKE ALL ON FUNCTION converge_internal.shard_visit(converge.shard_map) FROM PUBLIC;

-- The shard worker calls this (worker.c).  It takes the locks of a change only if there is work.
CREATE FUNCTION converge_internal.tend_shards() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map := converge_internal.current_shard_map();
    has_work bool;
BEGIN
    IF converge_internal.shards_are_changing()
        OR NOT EXISTS (SELECT FROM pg_extension WHERE extname = 'dblink')
    THEN
        RETURN;
    END IF;
    PERFORM count(*) FROM converge_internal.shard_visit(map);
    PERFORM converge_internal.shard_note_places(map);
    -- once the writers of a move can go on, the rest of it needs all nodes of its two shards
    SELECT count(DISTINCT ROW(m.owners, m.conninfos, m.step)) > 1
        OR bool_or(m.step IN ('copying', 'paused', 'released') OR m.step IN ('moved', 'undoing')
            AND converge_internal.shard_is_complete(m.source)
            AND converge_internal.shard_is_complete(m.target)) INTO has_work
    FROM (SELECT (s.map).* FROM converge_internal.shard_maps(map) s) m WHERE m.version IS NOT NULL;
    IF has_work THEN
        map := converge_internal.shard_lock();
        IF map.step <> 'disputed' AND NOT converge_internal.shard_fence_disputes(map) THEN
            PERFORM converge.finish_move();
        END IF;
    END IF;
    PERFORM converge_internal.spread_shard_columns(map);
    PERFORM converge_internal.shard_disconnect();
END $$;
COMMENT ON FUNCTION converge_internal.tend_shards() IS
    'internal: finish an interrupted move, stop the use of buckets that two shards claim, and tell '
    'the routers which columns the shards have';
REVOKE ALL ON FUNCTION converge_internal.tend_shards() FROM PUBLIC;

-- Returns what check() finds by asking the other shards; findings/shards.sql has the words.  A move
-- may change the maps while they are read, so a dispute counts only if it is seen twice.
CREATE FUNCTION converge_internal.shard_problems(OUT kind text, OUT shard text, OUT object text,
    OUT detail text, OUT is_minor bool) RETURNS SETOF record
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map := converge_internal.current_shard_map();
    own jsonb;
    ids jsonb;
BEGIN
    RETURN QUERY WITH visits AS MATERIALIZED (SELECT * FROM converge_internal.shard_visit(map))
    SELECT 'unreachable', map.names[v.shard], NULL, v.problem, false FROM visits v
    WHERE converge_internal.shard_link(v.shard) IS NULL;
    RETURN QUERY SELECT 'no host', map.names[s], NULL, NULL, false
    FROM unnest(converge_internal.shard_numbers(map)) s
    WHERE converge_internal.shard_link(s) IS NOT NULL
        AND converge_internal.shard_host_link(s) IS NULL;
    RETURN QUERY SELECT 'disputed', map.names[d.shard], d.buckets::text, NULL, false
    FROM (SELECT * FROM converge_internal.shard_disputes(map)
        INTERSECT SELECT * FROM converge_internal.shard_disputes(map)) d;
    own := converge_internal.shard_definitions_of(converge_internal.shard_link(map.this_shard));
    RETURN QUERY SELECT 'differs', map.names[s], d.name, d.kinds, d.are_minor
    FROM unnest(array_remove(converge_internal.shard_numbers(map), map.this_shard)) s,
        converge_internal.shard_differences(own,
            converge_internal.shard_definitions_of(converge_internal.shard_link(s))) d;
    RETURN QUERY SELECT 'ranges', c.one, c.other, NULL, false
    FROM converge_internal.shard_clashes(map) c WHERE NOT c.by_encoding;
    -- the ids are read before the sequences, which have passed all that they have generated
    ids := converge_internal.shard_ids_of(map, 1000, true);
    RETURN QUERY SELECT DISTINCT 'ids', map.names[s], (f::text[])[1], (f::text[])[2], false
    FROM unnest(converge_internal.shard_numbers(map)) s,
        unnest(converge_internal.shard_links(ARRAY[s])) link,
        unnest(converge_internal.shard_query(link, format(
            'SELECT ARRAY[sequence, "table"]::text[] '
                'FROM converge_internal.shard_ids_ahead(%L) WHERE will_recur', ids))) f;
END $$;
COMMENT ON FUNCTION converge_internal.shard_problems() IS
    'internal: link to all shards, and return what is wrong between them';
REVOKE ALL ON FUNCTION converge_internal.shard_problems() FROM PUBLIC;

-- As in converge.stat_peers, not everybody sees an error, which may name hosts and files.
CREATE FUNCTION converge_internal.survey_shards() RETURNS jsonb
    LANGUAGE plpgsql SECURITY DEFINER SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
DECLARE
    sees_errors bool := pg_has_role(COALESCE(NULLIF(current_setting('role'), 'none'), SESSION_USER),
        'pg_read_all_stats', 'USAGE');
    problems jsonb;
BEGIN
    SELECT jsonb_agg(to_jsonb(p) - CASE WHEN p.kind = 'unreachable' AND NOT sees_errors
        THEN 'detail' ELSE '' END) INTO problems
    FROM converge_internal.shard_problems() p;
    PERFORM converge_internal.shard_disconnect();
    RETURN problems;
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect() FROM pg_extension WHERE extname = 'dblink';
    IF SQLSTATE = '57014' THEN
        RAISE;
    END IF;
    RETURN jsonb_build_array(jsonb_build_object('kind', 'unreachable',
        'detail', CASE WHEN sees_errors THEN SQLERRM END));
END $$;
COMMENT ON FUNCTION converge_internal.survey_shards() IS
    'internal: converge_internal.shard_problems(), for any role';

-- Several findings use one survey, so it is kept in a setting until the transaction ends.  Only
-- check() asks the shards, and not the view converge.findings, which contacts nobody.
CREATE FUNCTION converge_internal.shard_survey(wanted text, OUT shard text, OUT object text,
    OUT detail text, OUT is_minor bool) RETURNS SETOF record
    LANGUAGE plpgsql ROWS 1 SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    asked_at timestamptz := converge_internal.facts_valid_since();
    survey jsonb := NULLIF(current_setting('converge_check.shards', true), '');
BEGIN
    IF asked_at < statement_timestamp()
        OR NOT EXISTS (SELECT FROM converge.shards s WHERE NOT s.is_local)
    THEN
        RETURN;
    ELSIF survey -> 0 IS DISTINCT FROM to_jsonb(asked_at) THEN
        survey := jsonb_build_array(asked_at, COALESCE(converge_internal.survey_shards(), '[]'));
        PERFORM set_config('converge_check.shards', survey::text, true);
    END IF;
    RETURN QUERY SELECT p.shard, p.object, p.detail, p.is_minor
    FROM jsonb_to_recordset(survey -> 1)
        p (kind text, shard text, object text, detail text, is_minor bool)
    WHERE p.kind = wanted;
END $$;
COMMENT ON FUNCTION converge_internal.shard_survey(text) IS
    'internal: during check(), the problems of one kind between the shards';
