-- Connections to the nodes of all shards, through which the shard map is changed and rows are
-- moved.
--
-- A "link" here is the name of a dblink connection to one node: converge:SHARD:HOST, with the
-- numbers of both.  Its session holds an advisory lock, so only one call at a time works on that
-- node.  The calling session changes nothing itself.  A call begins with shard_begin(), stores maps
-- with shard_publish(), and ends with shard_disconnect().

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.dblink_function(name text) RETURNS text
    LANGUAGE plpgsql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    schema regnamespace := (SELECT extnamespace FROM pg_extension WHERE extname = 'dblink');
BEGIN
    IF schema IS NULL THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = 'extension "dblink" is needed to manage shards',
            HINT = 'Run CREATE EXTENSION dblink on this node.';
    END IF;
    RETURN format('%s.%I', schema, name);
END $$;
COMMENT ON FUNCTION converge_internal.dblink_function(text) IS
    'internal: the qualified name of a function of dblink';

CREATE FUNCTION converge_internal.shard_query(link text, query text) RETURNS text[]
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    result text[];
BEGIN
    EXECUTE format('SELECT ARRAY(SELECT value FROM %s($1, $2) AS remote (value text))',
        converge_internal.dblink_function('dblink')) INTO result USING link, query;
    RETURN result;
END $$;
COMMENT ON FUNCTION converge_internal.shard_query(text, text) IS
    'internal: run statements on a link, and return the one column of the last';

-- Nothing calls this any more, but dumps may have privileges on it.
CREATE FUNCTION converge_internal.shard_has_function(link text, name text) RETURNS bool
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp AS 'SELECT true';
COMMENT ON FUNCTION converge_internal.shard_has_function(text, text) IS
    'internal: no longer in use';

CREATE FUNCTION converge_internal.shard_links(shards int4[] DEFAULT NULL) RETURNS text[]
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    names text[];
BEGIN
    EXECUTE format('SELECT %s()', converge_internal.dblink_function('dblink_get_connections'))
        INTO names;
    RETURN ARRAY(SELECT link FROM unnest(names) link,
            regexp_match(link, '^converge:([0-9]+):([0-9]+)$') m
        WHERE m IS NOT NULL AND (shards IS NULL OR m[1]::int4 = ANY (shards))
        ORDER BY m::int4[]);
END $$;
COMMENT ON FUNCTION converge_internal.shard_links(int4[]) IS
    'internal: the open links to these shards, or to all, in the order of their hosts';

CREATE FUNCTION converge_internal.shard_link(shard int4, version int8 DEFAULT 0) RETURNS text
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT link FROM unnest(converge_internal.shard_links(ARRAY[shard])) link
    WHERE CASE WHEN version = 0 THEN true ELSE version <= (converge_internal.shard_query(link,
        'SELECT version FROM converge_internal.current_shard_map()'))[1]::int8 END
    LIMIT 1
    $$;
COMMENT ON FUNCTION converge_internal.shard_link(int4, int8) IS
    'internal: the first link to a node of a shard that has this version of the map, or null';

CREATE FUNCTION converge_internal.shard_host_link(shard int4) RETURNS text
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT link FROM unnest(converge_internal.shard_links(ARRAY[shard])) link
    WHERE (converge_internal.shard_query(link, 'SELECT converge.is_shard_host()'))[1]::bool
    LIMIT 1
    $$;
COMMENT ON FUNCTION converge_internal.shard_host_link(int4) IS
    'internal: the link to the node of a shard that routers use, or null';

CREATE FUNCTION converge_internal.shard_disconnect(links text[]
    DEFAULT converge_internal.shard_links()) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    EXECUTE format('SELECT %s(link) FROM unnest($1) link',
        converge_internal.dblink_function('dblink_disconnect')) USING links;
END $$;
COMMENT ON FUNCTION converge_internal.shard_disconnect(text[]) IS
    'internal: close links, by default all';

-- Runs on the remote node.  The settings make values read on one node as they were printed on
-- another, override those of the application, and have rows looked up by index whatever the
-- statistics say.
CREATE FUNCTION converge_internal.prepare_shard_session(shard int4, name text, timeout_ms int4)
    RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE
    map converge.shard_map;
BEGIN
    PERFORM set_config(s.key, s.value, false) FROM json_each_text(json_build_object(
        'DateStyle', 'ISO', 'IntervalStyle', 'postgres', 'TimeZone', 'UTC', 'lc_monetary', 'C',
        'extra_float_digits', 3, 'array_nulls', 'on', 'xmloption', 'content',
        'standard_conforming_strings', 'on', 'quote_all_identifiers', 'off',
        'row_security', 'off', 'synchronous_commit', 'on', 'client_min_messages', 'error',
        'default_transaction_isolation', 'read committed', 'default_transaction_read_only', 'off',
        'statement_timeout', 0, 'idle_session_timeout', 0,
        'idle_in_transaction_session_timeout', 0, 'client_connection_check_interval', '1s',
        'tcp_keepalives_idle', 10, 'tcp_keepalives_interval', 2, 'tcp_keepalives_count', 5,
        'converge.read_consistency', 'one', 'converge.session_guarantees', '',
        'converge.max_staleness', -1, 'converge.max_lag', 0,
        'converge.consistency_timeout', timeout_ms, 'lock_timeout', timeout_ms,
        'enable_seqscan', 'off', 'enable_hashjoin', 'off', 'enable_mergejoin', 'off',
        'jit', 'off', 'transaction_timeout', 0)) s
    WHERE current_setting(s.key, true) IS NOT NULL;
    IF pg_is_in_recovery() THEN
        RETURN NULL;
    END IF;
    map := converge_internal.current_shard_map();
    IF (map.this_shard, map.names[map.this_shard]) <> (shard, name) THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('a host of shard "%s" belongs to another shard, "%s"', name,
                map.names[map.this_shard]),
            HINT = 'Call converge.add_shard() on a node of an existing shard, with the hosts of '
                || 'one group. To use a group again, delete its rows in converge_shards.maps.';
    ELSIF EXISTS (SELECT FROM pg_namespace n
        WHERE n.nspname = 'converge_shards' AND pg_get_userbyid(n.nspowner) <> CURRENT_USER)
    THEN
        RAISE insufficient_privilege USING MESSAGE = format(
            'role "%s" must own schema "converge_shards" in shard "%s"', CURRENT_USER, name);
    END IF;
    RETURN (SELECT n.node_name FROM converge.nodes n
        WHERE n.is_local AND n.state = 'active' AND NOT n.witness);
END $$;
COMMENT ON FUNCTION converge_internal.prepare_shard_session(int4, text, int4) IS
    'internal: set up the session of a link, and return the name of its node if that takes writes';

-- The owner of the map can edit its connection strings, so links log in as that role and no other.
CREATE FUNCTION converge_internal.shard_open(shard int4, name text, conninfo text, timeout_s int4,
    OUT failed_host text, OUT reason text) RETURNS SETOF record
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    options jsonb := converge_internal.conninfo_options(conninfo);
    role text := COALESCE(
        (SELECT pg_get_userbyid(nspowner) FROM pg_namespace WHERE nspname = 'converge_shards'),
        options ->> 'user',
        (SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname = current_database()));
    timeout_ms int4 := GREATEST(5000,
        1000 * extract(epoch FROM current_setting('converge.consistency_timeout')::interval));
    nodes text[] := '{}';
    host record;
    link text;
    node text;
BEGIN
    IF options ->> 'user' <> role THEN
        RAISE invalid_parameter_value USING MESSAGE = format(
            'connection string of shard "%s" must name role "%s", or no role', name, role);
    END IF;
    FOR host IN SELECT * FROM unnest(string_to_array(options ->> 'host', ','),
        string_to_array(options ->> 'hostaddr', ','), string_to_array(options ->> 'port', ','))
        WITH ORDINALITY h (name, address, port, number)
    LOOP
        link := format('converge:%s:%s', shard, host.number);
        BEGIN
            EXECUTE format('SELECT %s($1, $2)', converge_internal.dblink_function('dblink_connect'))
            USING link, (SELECT string_agg(format('%s=''%s''', o.key,
                    regexp_replace(o.value, E'[''\\\\]', E'\\\\\\&', 'g')), ' ')
                FROM jsonb_each_text(jsonb_strip_nulls(
                    jsonb_build_object('connect_timeout', timeout_s, 'tcp_user_timeout', 20000,
                        'keepalives_idle', 10, 'keepalives_interval', 2) || options
                    || jsonb_build_object('host', host.name, 'hostaddr', host.address,
                        'port', COALESCE(host.port, options ->> 'port'), 'user', role,
                        'target_session_attrs', 'any',
                        'application_name', 'pg_converge shards'))) o);
        EXCEPTION WHEN sqlclient_unable_to_establish_sqlconnection THEN
            GET STACKED DIAGNOSTICS reason = PG_EXCEPTION_DETAIL;
            failed_host := host.name;
            RETURN NEXT;
            CONTINUE;
        END;
        PERFORM converge_internal.check_version(answer[1], answer[2])
        FROM converge_internal.shard_query(link,
            'SELECT pg_catalog.unnest(ARRAY[pg_catalog.current_setting(''converge.node_name''), '
            'extversion]) FROM pg_catalog.pg_extension '
            'WHERE extname OPERATOR(pg_catalog.=) ''pg_converge''') answer;
        node := (converge_internal.shard_query(link,
            format('SET search_path = pg_catalog, pg_temp; '
            'SELECT converge_internal.prepare_shard_session(%s, %L, %s)', shard, name,
                timeout_ms)))[1];
        -- drop a node that takes no writes, or that we have reached under another host name
        IF node IS NULL OR node = ANY (nodes) THEN
            PERFORM converge_internal.shard_disconnect(ARRAY[link]);
        END IF;
        nodes := nodes || node;
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.shard_open(int4, text, text, int4) IS
    'internal: open a link to each node of a shard that answers, and return the other hosts';

-- The owner of the map can edit it.  So unless a superuser has made the call, the map supplies only
-- addresses and timeouts.  Files and the options of TLS are those that create_router() has adopted.
CREATE FUNCTION converge_internal.unattended_conninfo(name text, conninfo text) RETURNS text
    LANGUAGE sql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT string_agg(format('%s=''%s''', o.key,
        regexp_replace(o.value, E'[''\\\\]', E'\\\\\\&', 'g')), ' ')
    FROM (SELECT) one LEFT JOIN pg_foreign_server s ON s.srvname = 'converge_' || name,
        LATERAL (SELECT * FROM jsonb_each_text(converge_internal.conninfo_options(conninfo)) m
            WHERE m.key ~ '^(host|hostaddr|port|dbname|user|.*_timeout|keepalives.*)$'
                OR m.key = 'sslmode' AND s.oid IS NULL
            UNION ALL SELECT * FROM pg_options_to_table(s.srvoptions)
            WHERE option_name ~ '^(ssl|gss|krb|require|channel_binding|passfile)') o
    $$;
COMMENT ON FUNCTION converge_internal.unattended_conninfo(text, text) IS
    'internal: the connection string of a shard for check() and for the shard worker';

CREATE FUNCTION converge_internal.shard_connect(shard int4, name text, conninfo text) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    failure record;
BEGIN
    IF (SELECT backend_type FROM pg_stat_get_activity(pg_backend_pid())) <> 'client backend' THEN
        conninfo := converge_internal.unattended_conninfo(name, conninfo);
    END IF;
    FOR failure IN SELECT * FROM converge_internal.shard_open(shard, name, conninfo, 5) LOOP
        RAISE WARNING 'could not connect to host "%" of shard "%"', failure.failed_host, name
            USING DETAIL = failure.reason, ERRCODE = 'sqlclient_unable_to_establish_sqlconnection';
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.shard_connect(int4, text, text) IS
    'internal: open a link to each node of a shard that answers';

CREATE FUNCTION converge_internal.shard_note_places(map converge.shard_map) RETURNS void
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT count(converge_internal.shard_query(link, format(
        'SELECT converge_internal.note_shard_place(%L, %s)', map.conninfos[s],
        split_part(link, ':', 3))))
    FROM unnest(converge_internal.shard_numbers(map)) s,
        unnest(converge_internal.shard_links(ARRAY[s])) link
    $$;
COMMENT ON FUNCTION converge_internal.shard_note_places(converge.shard_map) IS
    'internal: tell each linked node which of the hosts of its shard it is';

-- A session that changes the shards holds an advisory lock on every node that it can reach.
CREATE FUNCTION converge_internal.shards_are_changing() RETURNS bool
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT EXISTS (SELECT FROM pg_locks l JOIN pg_database d ON d.oid = l.database
        WHERE l.locktype = 'advisory' AND l.classid = 1668704115 AND d.datname = current_database())
    $$;
COMMENT ON FUNCTION converge_internal.shards_are_changing() IS
    'internal: whether a session has locked this node with converge_internal.shard_lock()';

CREATE FUNCTION converge_internal.shard_members(shard int4, OUT node text, OUT is_linked bool)
    RETURNS SETOF record
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT (member::text[])[1], bool_or((member::text[])[2]::bool)
    FROM unnest(converge_internal.shard_links(ARRAY[shard])) link,
        unnest(converge_internal.shard_query(link, 'SELECT ARRAY[node_name, is_local::text] '
            'FROM converge.nodes WHERE state <> ''left'' AND NOT witness')) member
    GROUP BY 1
    $$;
COMMENT ON FUNCTION converge_internal.shard_members(int4) IS
    'internal: the nodes of a shard that its linked nodes know of';

CREATE FUNCTION converge_internal.shard_is_complete(shard int4) RETURNS bool
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT COALESCE(bool_and(is_linked), false)
        FROM converge_internal.shard_members(shard) $$;
COMMENT ON FUNCTION converge_internal.shard_is_complete(int4) IS
    'internal: whether there is a link to every node of a shard';

CREATE FUNCTION converge_internal.shard_require(map converge.shard_map, shard int4, all_nodes bool)
    RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    absent text := (SELECT string_agg(format('"%s"', node), ', ' ORDER BY node)
        FROM converge_internal.shard_members(shard) WHERE all_nodes AND NOT is_linked);
BEGIN
    IF converge_internal.shard_link(shard) IS NULL THEN
        RAISE connection_failure USING
            MESSAGE = format('no node of shard "%s" answers', map.names[shard]);
    ELSIF absent IS NOT NULL THEN
        RAISE connection_failure USING
            MESSAGE = format('all nodes of shard "%s" must answer', map.names[shard]),
            DETAIL = format('These nodes are down, still joining, or not among its hosts: %s.',
                absent),
            HINT = 'Start them, name their hosts in converge.add_shard(), or remove them with '
                || 'converge.forget_peer().';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.shard_require(converge.shard_map, int4, bool) IS
    'internal: fail unless one node of a shard answers, or all of them';

CREATE FUNCTION converge_internal.shard_numbers(map converge.shard_map) RETURNS int4[]
    LANGUAGE sql IMMUTABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT ARRAY(SELECT s FROM generate_subscripts(map.names, 1) s WHERE map.names[s] IS NOT NULL)
    $$;
COMMENT ON FUNCTION converge_internal.shard_numbers(converge.shard_map) IS
    'internal: the numbers of the shards in a map';

CREATE FUNCTION converge_internal.shard_number(map converge.shard_map, name text) RETURNS int4
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF (name = ANY (map.names)) IS NOT TRUE THEN
        RAISE undefined_object USING MESSAGE = format('shard "%s" does not exist', name);
    END IF;
    RETURN array_position(map.names, name);
END $$;
COMMENT ON FUNCTION converge_internal.shard_number(converge.shard_map, text) IS
    'internal: the number of the shard with this name';

CREATE FUNCTION converge_internal.shard_require_idle(map converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF map.step <> 'idle' THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = 'an earlier move of buckets is not finished',
            HINT = 'It is finished as soon as all nodes of its two shards answer.';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.shard_require_idle(converge.shard_map) IS
    'internal: fail if a map has an unfinished move';

-- Each call advances the version to the next million.  So its maps replace those that an
-- interrupted call has left on a node that does not answer now.
CREATE FUNCTION converge_internal.shard_lock(new_name text DEFAULT NULL,
    new_conninfo text DEFAULT NULL) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    newest converge.shard_map := converge_internal.current_shard_map();
    known converge.shard_map;
    map converge.shard_map;
    shard int4;
    twice text;
BEGIN
    IF newest.version IS NULL AND new_name IS NULL THEN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'this node has no shard map',
            HINT = 'Declare its group with converge.add_shard().';
    ELSIF newest.version IS NULL THEN
        newest := ROW(0, NULL, 1, '{}', '{}', array_fill(1, '{256}'), 'idle', '{}', NULL, NULL, 0);
    END IF;
    -- another node may have a newer map, and that may name other hosts
    LOOP
        map := newest;
        IF new_name IS NOT NULL THEN
            shard := COALESCE(array_position(map.names, new_name), cardinality(map.names) + 1);
            map.names[shard] := new_name;
            map.conninfos[shard] := new_conninfo;
        END IF;
        EXIT WHEN newest.conninfos = known.conninfos;
        known := newest;
        PERFORM converge_internal.shard_disconnect();
        PERFORM converge_internal.shard_connect(s, map.names[s], map.conninfos[s])
        FROM unnest(converge_internal.shard_numbers(map)) s;
        SELECT m.node INTO twice
        FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_members(s) m
        GROUP BY m.node HAVING count(*) > 1;
        IF FOUND THEN
            RAISE duplicate_object USING MESSAGE = format('two shards have a node "%s"', twice),
                DETAIL = 'Node names must be unique across shards, because CRDT values record each '
                    || 'update under the name of its node.';
        END IF;
        BEGIN
            PERFORM converge_internal.shard_query(link, 'SELECT pg_advisory_lock(1668704115, 0)')
            FROM unnest(converge_internal.shard_links()) link;
        EXCEPTION WHEN lock_not_available THEN
            RAISE object_in_use USING MESSAGE = 'another session is changing the shards';
        END;
        SELECT m.* INTO newest
        FROM unnest(known || ARRAY(SELECT (converge_internal.shard_query(link,
            'SELECT converge_internal.current_shard_map()'))[1]::converge.shard_map
            FROM unnest(converge_internal.shard_links()) link)) m
        ORDER BY m.version DESC NULLS LAST, m.stored_at DESC LIMIT 1;
    END LOOP;
    map.version := (map.version / 1000000 + 1) * 1000000;
    RETURN map;
END $$;
COMMENT ON FUNCTION converge_internal.shard_lock(text, text) IS
    'internal: link to all nodes that answer, lock them, and return the newest map, into which a '
    'shard can be entered';

CREATE FUNCTION converge_internal.shard_begin(new_name text DEFAULT NULL, new_conninfo text
    DEFAULT NULL)
    RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map := converge_internal.shard_lock(new_name, new_conninfo);
BEGIN
    PERFORM converge_internal.shard_require_agreement(map);
    RETURN map;
END $$;
COMMENT ON FUNCTION converge_internal.shard_begin(text, text) IS
    'internal: converge_internal.shard_lock(), but fail if the owner of a bucket is disputed';

CREATE FUNCTION converge_internal.shard_write(link text, command text, everywhere bool) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    missing text;
BEGIN
    PERFORM converge_internal.shard_query(link,
        format('SET LOCAL converge.write_consistency = %L; %s',
        CASE WHEN everywhere THEN 'all' ELSE 'one' END, command));
    IF everywhere THEN
        missing := (converge_internal.shard_query(link,
            'SELECT array_to_string(missing, '', '') FROM converge.last_write() WHERE NOT reached'
        ))[1];
    END IF;
    IF missing IS NOT NULL THEN
        RAISE connection_failure USING MESSAGE = 'not all nodes of a shard have confirmed a change',
            DETAIL = format('Not confirmed by: %s.', missing),
            HINT = 'See converge.check() there, or raise converge.consistency_timeout.';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.shard_write(text, text, bool) IS
    'internal: commit statements on a link, and optionally wait for all nodes of its group';

CREATE FUNCTION converge_internal.shard_catch_up(link text) RETURNS void
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT converge_internal.shard_query(link, 'SET LOCAL converge.read_consistency = ''all''; '
        'SELECT count(*) FROM converge_shards.maps')
    $$;
COMMENT ON FUNCTION converge_internal.shard_catch_up(text) IS
    'internal: wait until the node of a link has what all nodes of its group have committed';

-- This is called on each node.  In a group that replicates DDL, only the first node finds anything
-- to do.
CREATE FUNCTION converge_internal.create_shard_schema() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF to_regnamespace('converge_shards') IS NULL THEN
        CREATE SCHEMA converge_shards;
        CREATE TABLE converge_shards.maps (
            version int8 PRIMARY KEY, map converge.shard_map NOT NULL);
        CREATE UNLOGGED TABLE converge_shards.changes (relid oid NOT NULL, key jsonb NOT NULL);
    END IF;
    IF NOT EXISTS (SELECT FROM converge.tables t WHERE t."table" = 'converge_shards.maps'::regclass)
    THEN
        PERFORM converge.replicate('converge_shards.maps');
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.create_shard_schema() IS
    'internal: create the tables for the shard map and for the changes during a move';

CREATE FUNCTION converge_internal.store_shard_map(new_map converge.shard_map) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF new_map.target = new_map.this_shard
        AND (converge_internal.current_shard_map()).version < new_map.copied_version
    THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = 'node does not have the rows of the buckets that are being moved to its '
                || 'shard',
            HINT = 'Call converge.finish_move().';
    END IF;
    new_map.stored_at := clock_timestamp();
    INSERT INTO converge_shards.maps (version, map) VALUES (new_map.version, new_map)
        ON CONFLICT (version) DO UPDATE SET map = excluded.map;
    DELETE FROM converge_shards.maps WHERE version < new_map.version;
END $$;
COMMENT ON FUNCTION converge_internal.store_shard_map(converge.shard_map) IS
    'internal: store a map on this node, from where it is replicated to its group';

-- "first" is the shard that stores the map first, and with only_first the only one.  In the target
-- of a move, the map is stored on a node that has the copied rows.
CREATE FUNCTION converge_internal.shard_publish(map converge.shard_map, step text, first int4,
    confirming int4[], only_first bool DEFAULT false) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    shard int4;
BEGIN
    map.version := map.version + 1;
    map.stored_at := NULL;
    map.step := step;
    FOREACH shard IN ARRAY first || array_remove(converge_internal.shard_numbers(map), first) LOOP
        map.this_shard := shard;
        PERFORM converge_internal.shard_write(
            converge_internal.shard_link(shard,
                CASE shard WHEN map.target THEN map.copied_version ELSE 0 END),
            format('SELECT converge_internal.store_shard_map(%L)', map), shard = ANY (confirming));
        EXIT WHEN only_first;
    END LOOP;
    RETURN map;
END $$;
COMMENT ON FUNCTION converge_internal.shard_publish(converge.shard_map, text, int4, int4[], bool) IS
    'internal: store the next version of the map in one shard, and then in the others that answer; '
    'waits for all nodes of the confirming shards';

REVOKE ALL ON FUNCTION converge_internal.shard_connect(int4, text, text),
    converge_internal.shard_begin(text, text)
    FROM PUBLIC;
REVOKE ALL ON FUNCTION converge_internal.shard_open(int4, text, text, int4),
    converge_internal.shard_lock(text, text) FROM PUBLIC;
