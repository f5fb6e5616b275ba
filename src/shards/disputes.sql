-- Shards whose maps disagree on the owner of a bucket, because one was restored from a backup that
-- is older than a move.  No call may simply store the newest map then: that would hide the rows
-- which the restored shard has taken since, or give it a bucket whose rows it no longer has.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.shard_maps(known converge.shard_map, OUT shard int4,
    OUT map converge.shard_map) RETURNS SETOF record
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT DISTINCT ON (s) s, m
    FROM unnest(converge_internal.shard_numbers(known)) s,
        unnest(converge_internal.shard_links(ARRAY[s])) link,
        unnest(converge_internal.shard_query(link,
            'SELECT converge_internal.current_shard_map()')::converge.shard_map[]) m
    ORDER BY s, m.version DESC NULLS LAST
    $$;
COMMENT ON FUNCTION converge_internal.shard_maps(converge.shard_map) IS
    'internal: for each shard that answers, the newest map of its own nodes';

-- A shard learns of the buckets that it loses before anybody else, and of those that it gains
-- before the move ends.  So it may only be behind with claiming a bucket that is still moving.
CREATE FUNCTION converge_internal.shard_disputes(known converge.shard_map, OUT shard int4,
    OUT buckets int4[], OUT claimed int4[]) RETURNS SETOF record
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH maps AS MATERIALIZED (SELECT * FROM converge_internal.shard_maps(known)),
        newest AS (SELECT (m.map).* FROM maps m WHERE (m.map).version IS NOT NULL
            ORDER BY (m.map).version DESC, (m.map).stored_at DESC LIMIT 1)
    SELECT m.shard, array_agg(b ORDER BY b), array_agg(b ORDER BY b) FILTER (WHERE c.claims)
    FROM maps m, newest n, generate_series(0, 255) b,
        LATERAL (SELECT ((m.map).owners[b + 1] = m.shard) IS TRUE) c (claims)
    WHERE c.claims <> (n.owners[b + 1] = m.shard) AND (c.claims OR b <> ALL (n.moving))
        OR (m.map).step = 'disputed' AND b = ANY ((m.map).moving)
    GROUP BY m.shard
    $$;
COMMENT ON FUNCTION converge_internal.shard_disputes(converge.shard_map) IS
    'internal: the buckets on which a shard disagrees with the newest map, and those of them that '
    'it takes for its own';

-- The version of the fence is the shard's own plus one, so any later map replaces it, as when a
-- restored node catches up with its group.
CREATE FUNCTION converge_internal.shard_fence(known converge.shard_map, shard int4, buckets int4[])
    RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    own converge.shard_map := (SELECT m.map FROM converge_internal.shard_maps(known) m
        WHERE m.shard = shard_fence.shard);
BEGIN
    IF buckets IS NULL OR own.step = 'disputed' AND own.moving @> buckets THEN
        RETURN;
    END IF;
    own.moving := ARRAY(SELECT unnest(buckets)
        UNION SELECT unnest(own.moving) WHERE own.step = 'disputed' ORDER BY 1);
    SELECT shard, NULL, 0 INTO own.source, own.target, own.copied_version;
    PERFORM converge_internal.shard_publish(own, 'disputed', shard, '{}', true);
END $$;
COMMENT ON FUNCTION converge_internal.shard_fence(converge.shard_map, int4, int4[]) IS
    'internal: have a shard refuse the use of these buckets, except for deleting their rows';

CREATE FUNCTION converge_internal.shard_fence_disputes(known converge.shard_map) RETURNS bool
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT count(converge_internal.shard_fence(known, d.shard, d.claimed)::text) > 0
    FROM converge_internal.shard_disputes(known) d
    $$;
COMMENT ON FUNCTION converge_internal.shard_fence_disputes(converge.shard_map) IS
    'internal: fence the buckets that shards wrongly take for their own; true if any is disputed';

CREATE FUNCTION converge_internal.shard_require_agreement(known converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    dispute record;
BEGIN
    SELECT * INTO dispute FROM converge_internal.shard_disputes(known);
    IF FOUND THEN
        PERFORM converge_internal.shard_fence_disputes(known);
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('shard "%s" disagrees with the others on the owner of %s buckets',
                known.names[dispute.shard], cardinality(dispute.buckets)),
            DETAIL = 'It may have been restored from before a move.',
            HINT = 'See converge.check().';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.shard_require_agreement(converge.shard_map) IS
    'internal: fail if the shards that answer disagree on the owner of a bucket';

CREATE FUNCTION converge_internal.shard_holders(map converge.shard_map, buckets int4[],
    OUT bucket int4, OUT shards int4[]) RETURNS SETOF record
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    PERFORM converge_internal.shard_catch_up(converge_internal.shard_link(s)),
        converge_internal.shard_fingerprint(converge_internal.shard_link(s))
    FROM unnest(converge_internal.shard_numbers(map)) s;
    RETURN QUERY SELECT b::int4, array_agg(DISTINCT s)
    FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_link(s) link,
        unnest(converge_internal.shard_layouts_of(link)) t,
        unnest(converge_internal.shard_query(link, format('SELECT DISTINCT b '
            'FROM %s t, converge.bucket_of(t.%s) b WHERE b = ANY (%L)', t.relation, t.shard_key,
            buckets))) b
    GROUP BY 1;
END $$;
COMMENT ON FUNCTION converge_internal.shard_holders(converge.shard_map, int4[]) IS
    'internal: the shards that have rows of these buckets';

CREATE FUNCTION converge.reconcile_shards() RETURNS int4
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
    shards int4[];
    buckets int4[];
    unclaimed int4[];
    holder record;
BEGIN
    map := converge_internal.shard_lock();
    shards := converge_internal.shard_numbers(map);
    PERFORM converge_internal.shard_require(map, s, true) FROM unnest(shards) s;
    SELECT array_agg(DISTINCT b),
        array_agg(DISTINCT b) FILTER (WHERE (b = ANY (d.claimed)) IS NOT TRUE)
    INTO buckets, unclaimed FROM converge_internal.shard_disputes(map) d, unnest(d.buckets) b;
    IF buckets && map.moving THEN
        -- the move cannot go on, so its buckets are settled like the others
        buckets := ARRAY(SELECT DISTINCT unnest(buckets || map.moving));
        SELECT 'idle', '{}', NULL, NULL, 0
        INTO map.step, map.moving, map.source, map.target, map.copied_version;
    END IF;
    -- look for rows, stop the writers of each shard that loses a bucket, and look again
    FOR pass IN 1..CASE WHEN buckets IS NULL THEN 0 ELSE 2 END LOOP
        FOR holder IN SELECT * FROM converge_internal.shard_holders(map, buckets) LOOP
            IF cardinality(holder.shards) > 1 OR pass = 2
                AND holder.shards[1] <> map.owners[holder.bucket + 1]
            THEN
                RAISE object_not_in_prerequisite_state USING
                    MESSAGE = format('more than one shard has rows of bucket %s', holder.bucket),
                    DETAIL = format('They are in %s.', (SELECT string_agg(format('"%s"',
                        map.names[s]), ' and ') FROM unnest(holder.shards) s)),
                    HINT = 'Export the rows of the disputed buckets on the restored shard, delete '
                        || 'them there, and call this again. See docs/applications/shards.md.';
            END IF;
            map.owners[holder.bucket + 1] := holder.shards[1];
        END LOOP;
        EXIT WHEN pass = 2;
        PERFORM converge_internal.shard_fence(map, m.shard, (SELECT array_agg(b)
            FROM unnest(buckets) b
            WHERE (m.own).owners[b + 1] = m.shard AND map.owners[b + 1] <> m.shard))
        FROM converge_internal.shard_maps(map) m (shard, own);
        PERFORM converge_internal.shard_catch_up(link)
        FROM unnest(converge_internal.shard_links()) link;
        IF NOT converge_internal.shard_await_writers(converge_internal.shard_links(), buckets, NULL)
        THEN
            RAISE lock_not_available USING MESSAGE = 'a long transaction uses a disputed bucket';
        END IF;
    END LOOP;
    IF unclaimed IS NOT NULL THEN
        RAISE WARNING 'rows of buckets % may be missing', unclaimed USING DETAIL =
            'Their shard was restored from before they were moved to it.';
    END IF;
    IF buckets IS NOT NULL THEN
        PERFORM converge_internal.shard_advance_sequences(map, shards),
            converge_internal.shard_publish(map, map.step, shards[1], shards);
    END IF;
    PERFORM converge_internal.shard_disconnect();
    RETURN COALESCE(cardinality(buckets), 0);
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.reconcile_shards() IS
    'after a restore, give each disputed bucket to the shard that has its rows; returns their '
    'number';
REVOKE ALL ON FUNCTION converge.reconcile_shards() FROM PUBLIC;
