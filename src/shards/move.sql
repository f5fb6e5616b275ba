-- Moving buckets from one shard, the source, to another, the target.
--
-- A move goes through the steps copying, paused, released and moved, or else undoing; each is
-- stored as a version of the shard map, and README.md explains them.  Rows are copied in rounds,
-- from one node of the source (the reader) to one node of the target (the writer).  A "link" is the
-- name of a dblink connection to a node (nodes.sql).  "everywhere" says that each write waits for
-- all nodes of the writer's shard.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.shard_clashes(map converge.shard_map, OUT one text,
    OUT other text, OUT by_encoding bool) RETURNS SETOF record
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH shards AS MATERIALIZED (
        SELECT map.names[s] AS name, f[1]::int4range AS shares, f[2] AS total, f[3] AS encoding
        FROM unnest(converge_internal.shard_numbers(map)) s,
            converge_internal.shard_query(converge_internal.shard_link(s),
            'SELECT unnest(ARRAY[int4range(first_share, last_share + 1)::text, id_shares::text, '
            'getdatabaseencoding()]) FROM converge.id_share_range()') f)
    SELECT a.name, b.name, a.encoding <> b.encoding
    FROM shards a JOIN shards b ON a.name < b.name
    WHERE a.shares && b.shares OR a.total <> b.total OR a.encoding <> b.encoding
    $$;
COMMENT ON FUNCTION converge_internal.shard_clashes(converge.shard_map) IS
    'internal: the pairs of shards that have different encodings, or can generate the same ids';

CREATE FUNCTION converge_internal.check_shards_agree(map converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    pair record;
BEGIN
    PERFORM converge_internal.shard_require(map, s, false)
        FROM unnest(converge_internal.shard_numbers(map)) s;
    SELECT * INTO pair FROM converge_internal.shard_clashes(map);
    IF pair.by_encoding THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('shards "%s" and "%s" have different encodings', pair.one, pair.other);
    ELSIF FOUND THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('shards "%s" and "%s" can generate the same ids', pair.one,
                pair.other),
            HINT = 'All groups need the same number of sequence offsets, and ranges of them '
                || 'that do not overlap; see converge.set_id_share_range().';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.check_shards_agree(converge.shard_map) IS
    'internal: fail unless all shards answer, have one encoding, and generate different ids';

-- The fingerprint is a hash that changes when rows of a sharded table may have changed without a
-- trigger (converge_internal.shard_node_state).
CREATE FUNCTION converge_internal.shard_fingerprint(link text, expected text DEFAULT NULL)
    RETURNS text
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    state text[] := converge_internal.shard_query(link, 'SELECT unnest(ARRAY[has_quarantine::text, '
        'fingerprint, current_setting(''converge.node_name'')]) '
        'FROM converge_internal.shard_node_state');
BEGIN
    IF state[1]::bool THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('cannot move buckets while node "%s" has quarantined data', state[3]),
            DETAIL = 'A quarantined row or change would be left behind.',
            HINT = 'See converge.check() on that node.';
    ELSIF state[2] <> expected THEN
        RAISE object_in_use USING MESSAGE = format(
            'a sharded table was altered on node "%s" while buckets were being moved', state[3]);
    END IF;
    RETURN state[2];
END $$;
COMMENT ON FUNCTION converge_internal.shard_fingerprint(text, text) IS
    'internal: return the fingerprint of a node; fail if it has changed, or rows are quarantined';

CREATE FUNCTION converge_internal.shard_layouts_of(link text)
    RETURNS converge_internal.shard_layouts[]
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT converge_internal.shard_query(link,
        'SELECT l FROM converge_internal.shard_layouts l ORDER BY name'
        )::converge_internal.shard_layouts[]
    $$;
COMMENT ON FUNCTION converge_internal.shard_layouts_of(text) IS
    'internal: the sharded tables of a node';

CREATE FUNCTION converge_internal.shard_await_writers(links text[], buckets int4[], timeout text)
    RETURNS bool
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    PERFORM converge_internal.shard_query(link, format('SELECT set_config(''lock_timeout'', '
        'COALESCE(%L, current_setting(''lock_timeout'')), true); '
        'SELECT count(converge_internal.await_bucket_writers(b)) FROM unnest(%L::int4[]) b',
        timeout, buckets))
    FROM unnest(links) link;
    RETURN true;
EXCEPTION WHEN lock_not_available THEN
    RETURN false;
END $$;
COMMENT ON FUNCTION converge_internal.shard_await_writers(text[], int4[], text) IS
    'internal: wait for the present writers of buckets on these links; false after the timeout';

-- Enables or disables the trigger that records changed rows, on each sharded table of a node.
-- Other writers queue behind ALTER TABLE, so each attempt has a short lock timeout, and between
-- attempts we wait for long transactions without a lock.  The last attempts outlast
-- deadlock_timeout, which cancels autovacuum.
CREATE FUNCTION converge_internal.shard_record_changes(link text, enable bool) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    name text;
BEGIN
    FOREACH name IN ARRAY converge_internal.shard_query(link, format('SELECT tgrelid::regclass '
        'FROM pg_trigger WHERE tgname = ''!converge_shard_changes'' AND tgparentid = 0 '
        'AND (%L OR tgenabled <> ''D'')', enable))
    LOOP
        FOR attempt IN 0..5 LOOP
            BEGIN
                PERFORM converge_internal.shard_query(link, format('SET LOCAL lock_timeout = %s; '
                    'ALTER TABLE %s %s TRIGGER "!converge_shard_changes"', 100 << attempt, name,
                    CASE WHEN enable THEN 'ENABLE ALWAYS' ELSE 'DISABLE' END));
                EXIT;
            EXCEPTION WHEN lock_not_available THEN
                IF attempt = 5 OR NOT converge_internal.shard_await_writers(ARRAY[link],
                    ARRAY(SELECT generate_series(0, 255)), NULL)
                THEN
                    RAISE lock_not_available USING
                        MESSAGE = format('a long transaction keeps table %s locked', name),
                        HINT = 'End that transaction, or raise converge.consistency_timeout.';
                END IF;
            END;
        END LOOP;
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.shard_record_changes(text, bool) IS
    'internal: start or stop recording which moving rows change on a node';

-- Runs on the remote node.  A table may have rows that violate a check which is NOT VALID, and
-- these must move too.  So such a check is dropped around the command, in one transaction, which
-- the other nodes of the group apply in the same order.
CREATE FUNCTION converge_internal.write_past_checks(command text) RETURNS void
    LANGUAGE plpgsql STRICT
    AS $$
DECLARE
    failed record;
    k record;
BEGIN
    BEGIN
        PERFORM pg_catalog.set_config('session_replication_role', 'replica', true);
        EXECUTE command;
        PERFORM pg_catalog.set_config('session_replication_role', 'origin', true);
        RETURN;
    EXCEPTION WHEN check_violation THEN
        SELECT '' AS schema, '' AS "table", '' AS type, '' AS name INTO failed;
        GET STACKED DIAGNOSTICS failed.schema = SCHEMA_NAME, failed."table" = TABLE_NAME,
            failed.type = PG_DATATYPE_NAME, failed.name = CONSTRAINT_NAME;
        SELECT * INTO k
        FROM converge_internal.unproven_check(failed.schema, failed."table", failed.type,
            failed.name);
        IF k.removal IS NULL THEN
            RAISE;
        END IF;
    END;
    EXECUTE k.removal;
    PERFORM converge_internal.write_past_checks(command);
    EXECUTE k.restoration;
END $$;
COMMENT ON FUNCTION converge_internal.write_past_checks(text) IS
    'internal: write moving rows, even if they violate a check that is NOT VALID';

CREATE FUNCTION converge_internal.unproven_check(schema text, "table" text, type text, name text,
    OUT removal text, OUT restoration text)
    LANGUAGE sql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH violated AS (SELECT
        to_regclass(quote_ident(schema) || '.' || quote_ident(NULLIF("table", ''))) AS relid,
        to_regtype(quote_ident(schema) || '.' || quote_ident(NULLIF(type, ''))) AS domain)
    SELECT format('ALTER %s DROP CONSTRAINT %I', o.owner, k.conname),
        format(E'ALTER %1$s ADD CONSTRAINT %2$I %3$s' || CASE WHEN o.comment IS NULL THEN ''
                ELSE E'\x3b COMMENT ON CONSTRAINT %2$I ON %4$s IS %5$L' END, o.owner, k.conname,
            pg_get_constraintdef(k.oid), regexp_replace(o.owner, '^TABLE ', ''), o.comment)
    FROM violated v, pg_constraint k,
        LATERAL (SELECT CASE k.contypid WHEN 0 THEN 'TABLE ' || k.conrelid::regclass
            ELSE 'DOMAIN ' || k.contypid::regtype END, obj_description(k.oid, 'pg_constraint'))
            o (owner, comment)
    WHERE k.conname = name AND k.contype = 'c' AND NOT k.convalidated AND k.coninhcount = 0
        AND (k.conrelid = v.relid OR k.conrelid IN (SELECT pg_partition_ancestors(v.relid))
            OR k.contypid = v.domain)
        -- other nodes that kept the check would quarantine the rows
        AND (current_setting('converge.replicate_ddl')::bool OR NOT EXISTS (
            SELECT FROM converge.nodes n WHERE NOT n.is_local AND n.state <> 'left'))
    $$;
COMMENT ON FUNCTION converge_internal.unproven_check(text, text, text, text) IS
    'internal: the commands that drop and add a check that is NOT VALID; null for other checks';

-- Checks, indexes and generated columns may call the application's functions, so the command runs
-- with the search path and time zone of the owner's sessions.
CREATE FUNCTION converge_internal.shard_write_rows(writer text, command text, everywhere bool)
    RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    settings text := 'SET LOCAL search_path TO DEFAULT; SET LOCAL TimeZone TO DEFAULT; ';
BEGIN
    PERFORM converge_internal.shard_write(writer,
        settings || 'SET LOCAL session_replication_role = replica; ' || command, everywhere);
EXCEPTION WHEN check_violation THEN
    PERFORM converge_internal.shard_write(writer,
        settings || format('SELECT converge_internal.write_past_checks(%L)', command), everywhere);
END $$;
COMMENT ON FUNCTION converge_internal.shard_write_rows(text, text, bool) IS
    'internal: commit a command that writes moving rows, past triggers and foreign keys';

-- Reads the values of a query in batches, and runs a command for each batch.  "command" is a list
-- of texts, and the batch is put between each two of them as an array literal.  A batch has up to
-- 2,000 values, and about 4 MB if the values before it are any guide.
CREATE FUNCTION converge_internal.shard_pipe(reader text, query text, writer text, command text[],
    everywhere bool) RETURNS int8
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    size int4 := 20;
    batch text[] := converge_internal.shard_query(reader, format(
        'DECLARE batches NO SCROLL CURSOR %s FOR %s; FETCH %s FROM batches',
        CASE WHEN reader = writer THEN 'WITH HOLD' END, query, size));
    total int8 := 0;
BEGIN
    WHILE batch <> '{}' LOOP
        PERFORM converge_internal.shard_write_rows(writer,
            array_to_string(command, quote_literal(batch)), everywhere);
        total := total + cardinality(batch);
        EXIT WHEN cardinality(batch) < size;
        size := LEAST(2000, 1 + 4e6 * size / octet_length(batch::text));
        batch := converge_internal.shard_query(reader, format('FETCH %s FROM batches', size));
    END LOOP;
    PERFORM converge_internal.shard_query(reader, 'CLOSE batches');
    RETURN total;
END $$;
COMMENT ON FUNCTION converge_internal.shard_pipe(text, text, text, text[], bool) IS
    'internal: put the values of a query on one link, as arrays, into a command on another; '
    'returns their number';

CREATE FUNCTION converge_internal.shard_delete_rows(reader text, keys_query text, writer text,
    t converge_internal.shard_layouts, buckets int4[], everywhere bool) RETURNS int8
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT converge_internal.shard_pipe(reader, keys_query, writer,
        ARRAY[format('DELETE FROM %s t USING unnest(', t.relation),
        format('::jsonb[]) k (key) WHERE %s AND converge.bucket_of(t.%s) = ANY (%L)', t.matches,
            t.shard_key, buckets)], everywhere)
    $$;
COMMENT ON FUNCTION converge_internal.shard_delete_rows(text, text, text,
    converge_internal.shard_layouts, int4[],
    bool) IS 'internal: delete the rows of these buckets whose keys a query returns';

-- Returns the command for converge_internal.shard_pipe() that inserts rows.  When a row is inserted
-- over its tombstone, an mvreg keeps only the latest of its concurrent values.  So an UPDATE for
-- each such column writes them again in their order: the first replaces what the column has, and
-- the others are written as if they had seen nothing.
CREATE FUNCTION converge_internal.shard_insert_command(t converge_internal.shard_layouts)
    RETURNS text[]
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parts text[] := ARRAY[format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s '
        'FROM unnest(', t.name, t.insert_columns, t.insert_values)];
    rest text := format('::%s[]) t', t.name);
    register text;
BEGIN
    FOREACH register IN ARRAY COALESCE(t.mvreg_columns, '{}') LOOP
        parts := parts || format('%s; UPDATE %s t SET %3$I = (SELECT converge.merge(converge.set('
            'CASE v.n WHEN 1 THEN t.%3$I ELSE converge.mvreg() END, v.value)) '
            'FROM (SELECT value, row_number() OVER (ORDER BY stamp, replica) AS n '
            'FROM converge.values(k.given)) v) '
            'FROM (SELECT t.%3$I AS given, %4$s AS key FROM unnest(',
            rest, t.relation, register, t.identity);
        rest := format('::%s[]) t WHERE converge.is_conflicted(t.%2$I)) k '
            'WHERE %3$s AND NOT converge.is_conflicted(t.%2$I)', t.name, register, t.matches);
    END LOOP;
    RETURN parts || rest;
END $$;
COMMENT ON FUNCTION converge_internal.shard_insert_command(converge_internal.shard_layouts) IS
    'internal: the parts of the command that inserts a batch of moving rows';

-- Copies all moving rows, or with only_changes those that are listed in converge_shards.changes.  A
-- changed row is deleted and inserted again, so that it starts over with the values that it is
-- given.  An UPDATE would merge them with what an earlier round, or an earlier move, has left.
CREATE FUNCTION converge_internal.shard_copy_round(map converge.shard_map,
    tables converge_internal.shard_layouts[],
    fingerprints text[], only_changes bool, everywhere bool) RETURNS int8
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    reader text := converge_internal.shard_link(map.source);
    writer text := converge_internal.shard_link(map.target);
    changed text[];
    keys text;
    t converge_internal.shard_layouts;
    inserted int8;
    total int8 := 0;
BEGIN
    -- take one snapshot that includes the commits of all nodes of the source
    changed := converge_internal.shard_query(reader,
        concat('BEGIN ISOLATION LEVEL REPEATABLE READ; ',
        'SET LOCAL converge.read_consistency = ''all''; ',
        (SELECT string_agg(format('LOCK %s IN ACCESS SHARE MODE; ', l.relation), '')
            FROM unnest(tables) l),
        'SELECT DISTINCT relid::regclass FROM converge_shards.changes'));
    PERFORM converge_internal.shard_fingerprint(reader, fingerprints[1]);
    FOREACH t IN ARRAY tables LOOP
        CONTINUE WHEN only_changes AND t.name <> ALL (changed);
        keys := format('SELECT DISTINCT key FROM converge_shards.changes '
            'WHERE relid = %L::regclass', t.name);
        IF only_changes THEN
            total := total
                + converge_internal.shard_delete_rows(reader, keys, writer, t, map.moving,
                    everywhere);
        END IF;
        inserted := converge_internal.shard_pipe(reader,
            format('SELECT %s ROW(%s)::text COLLATE "C" FROM %s t '
                'WHERE converge.bucket_of(t.%s) = ANY (%L)',
                CASE WHEN only_changes THEN 'DISTINCT' END, t.row_values,
                CASE WHEN only_changes THEN format('(%s) k, LATERAL (SELECT * FROM %s t '
                    'WHERE %s OFFSET 0)', keys, t.relation, t.matches) ELSE t.relation END,
                t.shard_key, map.moving),
            writer, converge_internal.shard_insert_command(t), everywhere);
        total := total + CASE WHEN only_changes THEN 0 ELSE inserted END;
    END LOOP;
    PERFORM converge_internal.shard_fingerprint(writer, fingerprints[2]);
    -- this deletes only the changes that the snapshot shows; later ones stay for the next round
    PERFORM converge_internal.shard_query(reader, 'DELETE FROM converge_shards.changes; COMMIT');
    RETURN total;
END $$;
COMMENT ON FUNCTION converge_internal.shard_copy_round(converge.shard_map,
    converge_internal.shard_layouts[], text[],
    bool, bool) IS
    'internal: make the moving rows of the target equal to one snapshot of the source; returns the '
    'number of rows that were copied or had changed';

CREATE FUNCTION converge_internal.check_shard_move(map converge.shard_map)
    RETURNS converge_internal.shard_layouts[]
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    writer text := converge_internal.shard_link(map.target);
    tables converge_internal.shard_layouts[] := converge_internal.shard_layouts_of(writer);
    problem text;
    difference record;
BEGIN
    PERFORM converge_internal.check_shards_agree(map),
        converge_internal.shard_require(map, map.source, true);
    PERFORM converge_internal.shard_query(link, 'SELECT converge_internal.check_shard_movable()')
    FROM unnest(converge_internal.shard_links(ARRAY[map.source, map.target])) link;
    -- both shards must have the same sharded tables
    SELECT name INTO problem
    FROM unnest(converge_internal.shard_layouts_of(converge_internal.shard_link(map.source))) s
        FULL JOIN unnest(tables) t USING (name)
    WHERE s.definition IS DISTINCT FROM t.definition;
    IF FOUND THEN
        RAISE invalid_table_definition USING
            MESSAGE = format('table %s differs between shards "%s" and "%s"', problem,
                map.names[map.source], map.names[map.target]),
            HINT = 'The table must be sharded in both shards, with the same columns, types, and '
                || 'keys.';
    END IF;
    FOR difference IN SELECT * FROM converge_internal.shard_differences(
        converge_internal.shard_definitions_of(converge_internal.shard_link(map.source)),
        converge_internal.shard_definitions_of(writer))
    LOOP
        problem := format('table %s differs between shards "%s" and "%s" in its %s',
            difference.name, map.names[map.source], map.names[map.target], difference.kinds);
        IF NOT difference.are_minor THEN
            RAISE invalid_table_definition USING MESSAGE = problem,
                HINT = 'Run the same migrations, and set the same strategies, in all shards.';
        END IF;
        RAISE WARNING USING MESSAGE = problem;
    END LOOP;
    -- every router must be able to reach the target
    SELECT node INTO problem FROM unnest(converge_internal.shard_links()) link,
        unnest(converge_internal.shard_query(link,
            format('SELECT current_setting(''converge.node_name'') '
            'FROM converge_internal.routers WHERE router IS NOT NULL AND %L <> ALL (shards)',
            map.names[map.target]))) node;
    IF FOUND THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('the router of node "%s" does not know shard "%s"', problem,
                map.names[map.target]),
            HINT = 'Call converge.create_router() on that node.';
    END IF;
    SELECT node INTO problem FROM unnest(converge_internal.shard_links()) link,
        unnest(converge_internal.shard_query(link, format(
            'SELECT current_setting(''converge.node_name'') '
            'FROM converge_internal.router_logins '
            'HAVING bool_or(shard = %L) AND NOT bool_or(shard = %L)',
            map.names[map.source], map.names[map.target]))) node;
    IF FOUND THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('the router of node "%s" has no login for shard "%s"', problem,
                map.names[map.target]),
            HINT = 'Create the user mapping that converge.check() shows on that node.';
    END IF;
    -- the target must have no rows of these buckets yet
    PERFORM converge_internal.shard_query(writer,
        format('SELECT converge_internal.check_sharded_table("table", '
        'shard_key, %L) FROM converge.sharded_tables', map.moving));
    PERFORM converge_internal.shard_fingerprint(converge_internal.shard_link(map.source)),
        converge_internal.shard_fingerprint(writer);
    PERFORM converge_internal.shard_advance_sequences(map, ARRAY[map.target]);
    RETURN tables;
END $$;
COMMENT ON FUNCTION converge_internal.check_shard_move(converge.shard_map) IS
    'internal: fail unless a move can begin, and return the sharded tables of its target';

CREATE FUNCTION converge_internal.shard_copy(map converge.shard_map) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    tables converge_internal.shard_layouts[] := converge_internal.check_shard_move(map);
    sources text[] := converge_internal.shard_links(ARRAY[map.source]);
    everywhere bool := converge_internal.shard_is_complete(map.target);
    fingerprints text[];
    is_quiet bool;
    copied int8;
    changed int8;
    bucket int4;
BEGIN
    -- record changes from now on, and copy all rows
    map := converge_internal.shard_publish(map, 'copying', map.source, ARRAY[map.source]);
    PERFORM converge_internal.shard_record_changes(sources[1], true);
    fingerprints := ARRAY[converge_internal.shard_fingerprint(sources[1]),
        converge_internal.shard_fingerprint(converge_internal.shard_link(map.target))];
    copied := converge_internal.shard_copy_round(map, tables, fingerprints, false, everywhere);
    PERFORM converge_internal.shard_query(converge_internal.shard_link(map.target),
        'SELECT converge_internal.check_shard_parents()');
    FOR attempt IN 1..20 LOOP
        -- pause only when the writers are brief, and few changes are left to copy
        is_quiet := converge_internal.shard_await_writers(sources, map.moving, NULL);
        changed := converge_internal.shard_copy_round(map, tables, fingerprints, true, everywhere);
        PERFORM converge_internal.shard_query(sources[1], 'VACUUM converge_shards.changes');
        CONTINUE WHEN NOT is_quiet OR changed > 1000;

        map := converge_internal.shard_publish(map, 'paused', map.source, ARRAY[map.source]);
        IF NOT converge_internal.shard_await_writers(sources, map.moving, '1s') THEN
            map := converge_internal.shard_publish(map, 'copying', map.source, ARRAY[map.source]);
            CONTINUE;
        END IF;
        -- no writer is left: copy the last changes, and then store a version of the map on the
        -- writer, so that a node of the target that has this version has all rows
        changed := converge_internal.shard_copy_round(map, tables, fingerprints, true, everywhere);
        map := converge_internal.shard_publish(map, 'paused', map.target,
            CASE WHEN everywhere THEN ARRAY[map.target] ELSE '{}' END, true);
        RAISE NOTICE 'copied % rows of % buckets from shard "%" to "%", and % during the pause',
            copied, cardinality(map.moving), map.names[map.source], map.names[map.target], changed;
        FOREACH bucket IN ARRAY map.moving LOOP
            map.owners[bucket + 1] := map.target;
        END LOOP;
        map.copied_version := map.version;
        map.step := 'released';
        RETURN map;
    END LOOP;
    RAISE object_in_use USING MESSAGE = 'could not find a moment to pause the writers',
        DETAIL = 'Transactions on these buckets are long, or write faster than rows are copied.',
        HINT = 'Move fewer buckets at a time, or when there is less load.';
END $$;
COMMENT ON FUNCTION converge_internal.shard_copy(converge.shard_map) IS
    'internal: copy the moving buckets and pause their writers; returns the map that releases '
    'them, which is not stored yet';

CREATE FUNCTION converge_internal.shard_end_pause(map converge.shard_map) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    bucket int4;
BEGIN
    -- until the source has released the buckets, the move is undone
    IF map.step IN ('copying', 'paused', 'undoing') THEN
        PERFORM converge_internal.shard_require(map, map.source, false);
        RETURN converge_internal.shard_publish(map, 'undoing', map.source, '{}');
    ELSIF map.step = 'released' THEN
        PERFORM converge_internal.shard_require(map, map.source, true);
        map := converge_internal.shard_publish(map, 'released', map.source, ARRAY[map.source],
            true);
    END IF;
    IF converge_internal.shard_link(map.target, map.copied_version) IS NOT NULL THEN
        RETURN converge_internal.shard_publish(map, 'moved', map.target,
            CASE WHEN converge_internal.shard_is_complete(map.target) THEN ARRAY[map.target]
                ELSE '{}' END);
    END IF;
    -- if all nodes of the target answer and none has the rows, only the source has them
    PERFORM converge_internal.shard_require(map, map.target, true),
        converge_internal.shard_require(map, map.source, true);
    RAISE WARNING 'shard "%" has lost the moved rows, so shard "%" keeps them',
        map.names[map.target], map.names[map.source];
    FOREACH bucket IN ARRAY map.moving LOOP
        map.owners[bucket + 1] := map.source;
    END LOOP;
    map.copied_version := 0;
    RETURN converge_internal.shard_publish(map, 'undoing', map.source, ARRAY[map.source]);
END $$;
COMMENT ON FUNCTION converge_internal.shard_end_pause(converge.shard_map) IS
    'internal: let the target take writes if the source has released the buckets, else the source';

CREATE FUNCTION converge_internal.shard_finish(map converge.shard_map) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parties int4[] := ARRAY[map.source, map.target];
    loser text;
BEGIN
    IF map.step = 'idle' THEN
        RETURN map;
    END IF;
    map := converge_internal.shard_end_pause(map);
    IF NOT (converge_internal.shard_is_complete(map.source)
        AND converge_internal.shard_is_complete(map.target)) THEN
        RAISE WARNING 'the move is not finished, as a node of shard "%" or "%" does not answer',
            map.names[map.source], map.names[map.target]
            USING DETAIL = format('Shard "%s" owns the buckets, and the other still has copies.',
                map.names[map.owners[map.moving[1] + 1]]),
            HINT = 'It is finished as soon as all their nodes answer.';
        RETURN map;
    END IF;
    PERFORM converge_internal.shard_record_changes(link, false),
        converge_internal.shard_query(link, 'DELETE FROM converge_shards.changes')
    FROM unnest(converge_internal.shard_links(ARRAY[map.source])) link;
    -- the shard that does not own the buckets now deletes its copies of their rows
    loser := converge_internal.shard_link(CASE map.step WHEN 'moved' THEN map.source
        ELSE map.target END);
    PERFORM converge_internal.shard_catch_up(loser),
        converge_internal.shard_query(loser, 'SELECT converge_internal.check_shard_movable()');
    PERFORM converge_internal.shard_delete_rows(loser,
        format('SELECT %s FROM %s t WHERE converge.bucket_of(t.%s) = ANY (%L)', t.identity,
            t.relation, t.shard_key, map.moving), loser, t, map.moving, true)
    FROM unnest(converge_internal.shard_layouts_of(loser)) t;
    PERFORM converge_internal.shard_fingerprint(loser);
    SELECT '{}', NULL, NULL, 0 INTO map.moving, map.source, map.target, map.copied_version;
    RETURN converge_internal.shard_publish(map, 'idle', parties[1], parties);
END $$;
COMMENT ON FUNCTION converge_internal.shard_finish(converge.shard_map) IS
    'internal: complete or undo the move of a map, as far as the nodes that answer allow';

CREATE FUNCTION converge.finish_move() RETURNS bool
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
BEGIN
    map := converge_internal.shard_begin();
    IF map.step <> 'idle' THEN
        map := converge_internal.shard_finish(map);
    ELSE
        -- A shard may have missed the end of the last move.  If all shards answer, no later move
        -- can be hidden on the nodes that do not.
        PERFORM converge_internal.shard_require(map, s, false)
            FROM unnest(converge_internal.shard_numbers(map)) s;
        PERFORM converge_internal.shard_publish(map, 'idle', map.this_shard, '{}');
    END IF;
    PERFORM converge_internal.shard_disconnect();
    RETURN map.step = 'idle';
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.finish_move() IS
    'complete or undo an interrupted move of buckets; false if it must be called again';

CREATE FUNCTION converge.move_buckets(buckets int4[], shard text) RETURNS int4
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
    target int4;
    move record;
    moved int4 := 0;
BEGIN
    IF (0 <= ALL (buckets) AND 255 >= ALL (buckets)) IS NOT TRUE THEN
        RAISE invalid_parameter_value USING MESSAGE = 'buckets must be numbers from 0 to 255';
    END IF;
    -- first finish a move that was interrupted; then make one move for each source
    map := converge_internal.shard_finish(converge_internal.shard_begin());
    target := converge_internal.shard_number(map, shard);
    FOR move IN SELECT map.owners[b + 1] AS source, array_agg(DISTINCT b) AS buckets
        FROM unnest(buckets) b WHERE map.owners[b + 1] <> target GROUP BY 1 ORDER BY 1
    LOOP
        PERFORM converge_internal.shard_require_idle(map);
        SELECT move.buckets, move.source, target INTO map.moving, map.source, map.target;
        map := converge_internal.shard_finish(converge_internal.shard_copy(map));
        moved := moved + cardinality(move.buckets);
    END LOOP;
    PERFORM converge_internal.shard_disconnect();
    RETURN moved;
EXCEPTION WHEN OTHERS OR query_canceled THEN
    IF map.source IS NOT NULL THEN
        BEGIN
            PERFORM converge_internal.shard_finish(converge_internal.shard_begin());
        EXCEPTION WHEN OTHERS OR query_canceled THEN
            RAISE WARNING 'the move is not finished: %', SQLERRM
                USING HINT = 'It is finished in the background; see converge.check().';
        END;
    END IF;
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.move_buckets(int4[], text) IS
    'move buckets and their rows to a shard while the application runs; returns their number';

CREATE FUNCTION converge_internal.spread_buckets(names text[]) RETURNS int4
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT sum(converge.move_buckets(buckets, name))::int4
    FROM (SELECT converge_internal.ring_owner(b::text, names) AS name, array_agg(b) AS buckets
        FROM generate_series(0, 255) b GROUP BY 1 ORDER BY 1) wanted
    $$;
COMMENT ON FUNCTION converge_internal.spread_buckets(text[]) IS
    'internal: move each bucket to the shard that a hash ring of these names has for it';

CREATE FUNCTION converge.rebalance_shards() RETURNS int4
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT converge_internal.spread_buckets(array_agg(name)) FROM converge.shards $$;
COMMENT ON FUNCTION converge.rebalance_shards() IS
    'move buckets so that they are spread evenly over the shards; returns their number';

REVOKE ALL ON FUNCTION converge.finish_move(), converge.move_buckets(int4[], text),
    converge.rebalance_shards() FROM PUBLIC;
