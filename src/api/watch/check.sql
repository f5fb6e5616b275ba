-- Is everything in sync, and what is to be done?

CREATE FUNCTION converge.sync_verdict(patience interval DEFAULT '0',
    OUT state text, OUT finding text, OUT what_to_do text, OUT members int4,
    OUT silent text[], OUT behind text[], OUT lacking_here int8, OUT lacking_elsewhere int8,
    OUT heard_at timestamptz)
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'sync_verdict';
COMMENT ON FUNCTION converge.sync_verdict(interval) IS
    'is everything in sync?  converged, syncing, stalled or partitioned; with patience, of what was committed when it was asked';

CREATE FUNCTION converge.ready(max_lag interval DEFAULT '10s') RETURNS boolean
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'ready';
COMMENT ON FUNCTION converge.ready(interval) IS
    'for load balancers: is this node in touch with others, at most so far behind, not joining, and meant to be used?';

-- The facts that this node reports, and those that its peers have reported.
CREATE VIEW converge.own_facts AS
    SELECT pg_catalog.jsonb_build_object(
        'peers', COALESCE((SELECT pg_catalog.jsonb_agg(p.name) FROM converge.stat_get_peers() p), '[]'),
        'tables', COALESCE((SELECT pg_catalog.jsonb_agg(pg_catalog.format('%I.%I', n.nspname, c.relname))
            FROM converge.replicated r JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) r.relid
            JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace
            WHERE n.nspname OPERATOR(pg_catalog.<>) 'converge' AND NOT c.relispartition), '[]'),
        'numbers', (SELECT pg_catalog.jsonb_build_array(o.number, o.total)
            FROM converge.own_numbers o JOIN converge.node n ON n.node_name OPERATOR(pg_catalog.=) o.node_name),
        -- how far those have got that belong to no column, where its rows would tell
        'sequences', (SELECT pg_catalog.jsonb_object_agg(pg_catalog.format('%I.%I', n.nspname, s.relname), pg_catalog.pg_sequence_last_value(s.oid))
            FROM pg_catalog.pg_sequence q JOIN pg_catalog.pg_class s ON s.oid OPERATOR(pg_catalog.=) q.seqrelid
            JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) s.relnamespace
            WHERE s.relpersistence OPERATOR(pg_catalog.=) 'p' AND pg_catalog.has_sequence_privilege(q.seqrelid, 'SELECT')
                AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
                    AND d.objid OPERATOR(pg_catalog.=) s.oid AND d.deptype IN ('a', 'i')))) AS about;
COMMENT ON VIEW converge.own_facts IS 'internal: what converge.facts() says of this node';

-- For each replicated table, hashes of its columns, defaults, constraints, triggers and policies.
-- All but the first include the text of expressions, which depends on the server's version.
CREATE VIEW converge.own_definitions AS
    SELECT pg_catalog.jsonb_build_object('server', pg_catalog.current_setting('server_version_num')::pg_catalog.int4 OPERATOR(pg_catalog./) 10000,
        'tables', COALESCE((SELECT pg_catalog.jsonb_object_agg(pg_catalog.format('%I.%I', n.nspname, c.relname), (
        SELECT pg_catalog.jsonb_agg(pg_catalog.left(pg_catalog.md5(d.text), 6) ORDER BY d.place) FROM (
            SELECT 1 AS place, pg_catalog.string_agg(pg_catalog.concat_ws(' ', a.attname, pg_catalog.format_type(a.atttypid, a.atttypmod),
                a.attnotnull, a.attidentity, a.attgenerated), ',' ORDER BY a.attname) AS text
            FROM pg_catalog.pg_attribute a WHERE a.attrelid OPERATOR(pg_catalog.=) c.oid AND a.attnum OPERATOR(pg_catalog.>) 0
                AND NOT a.attisdropped AND a.attname OPERATOR(pg_catalog.<>) '_converge'
            UNION ALL
            SELECT 2, pg_catalog.string_agg(pg_catalog.concat_ws(' ', a.attname, pg_catalog.pg_get_expr(e.adbin, e.adrelid)), ',' ORDER BY a.attname)
            FROM pg_catalog.pg_attrdef e JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) e.adrelid
                AND a.attnum OPERATOR(pg_catalog.=) e.adnum AND a.attname OPERATOR(pg_catalog.<>) '_converge'
            WHERE e.adrelid OPERATOR(pg_catalog.=) c.oid
            UNION ALL
            SELECT 3, pg_catalog.string_agg(x.definition, ',' ORDER BY x.definition) FROM (
                SELECT pg_catalog.pg_get_constraintdef(k.oid) AS definition FROM pg_catalog.pg_constraint k
                WHERE k.conrelid OPERATOR(pg_catalog.=) c.oid AND k.contype IN ('c', 'f', 'p', 'u', 'x')
                UNION ALL
                SELECT pg_catalog.regexp_replace(pg_catalog.pg_get_indexdef(i.indexrelid), ' INDEX .* USING ', ' ') FROM pg_catalog.pg_index i
                WHERE i.indrelid OPERATOR(pg_catalog.=) c.oid AND i.indisunique AND NOT EXISTS (SELECT FROM pg_catalog.pg_constraint k
                    WHERE k.conindid OPERATOR(pg_catalog.=) i.indexrelid AND k.contype IN ('p', 'u', 'x'))) x
            UNION ALL
            SELECT 4, pg_catalog.string_agg(pg_catalog.concat_ws(' ', pg_catalog.pg_get_triggerdef(t.oid), t.tgenabled, p.prosrc), ',' ORDER BY t.tgname)
            FROM pg_catalog.pg_trigger t JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) t.tgfoid
            WHERE t.tgrelid OPERATOR(pg_catalog.=) c.oid AND NOT t.tgisinternal AND t.tgname OPERATOR(pg_catalog.!~) '^(~~|!)converge_'
            UNION ALL
            SELECT 5, pg_catalog.concat_ws(' ', c.relrowsecurity, c.relforcerowsecurity, (SELECT pg_catalog.string_agg(pg_catalog.concat_ws(' ',
                p.policyname, p.permissive, p.roles, p.cmd, p.qual, '/', p.with_check), ',' ORDER BY p.policyname) FROM pg_catalog.pg_policies p
                WHERE p.schemaname OPERATOR(pg_catalog.=) n.nspname AND p.tablename OPERATOR(pg_catalog.=) c.relname))) d))
        FROM converge.replicated r JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) r.relid AND NOT c.relispartition
        JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace AND n.nspname OPERATOR(pg_catalog.<>) 'converge'), '{}')) AS definitions;
COMMENT ON VIEW converge.own_definitions IS 'internal: what the replicated tables of this node are, for comparing them with those of peers';
GRANT SELECT ON converge.own_definitions TO PUBLIC;

CREATE FUNCTION converge.definitions() RETURNS jsonb
    LANGUAGE sql STABLE PARALLEL SAFE SET search_path TO pg_catalog SET datestyle TO iso SET intervalstyle TO postgres SET timezone TO utc
    SET quote_all_identifiers TO off SET jit TO off
    AS $$ SELECT d.definitions FROM converge.own_definitions d $$;
COMMENT ON FUNCTION converge.definitions() IS 'internal: the same, whatever the settings of the session';

-- This is a separate function because its estimated cost would make the server JIT-compile all of converge.findings.
CREATE FUNCTION converge.defined_otherwise(there jsonb, OUT name text, OUT kinds text) RETURNS SETOF record
    LANGUAGE sql STABLE PARALLEL SAFE ROWS 10 SET jit TO off
    AS $$
    SELECT o.key, pg_catalog.string_agg(k.k, ', ' ORDER BY k.ordinality)
    FROM (SELECT converge.definitions() AS definitions) d CROSS JOIN LATERAL pg_catalog.jsonb_each(d.definitions OPERATOR(pg_catalog.->) 'tables') o
    JOIN pg_catalog.jsonb_each(there OPERATOR(pg_catalog.->) 'tables') t ON t.key OPERATOR(pg_catalog.=) o.key
    JOIN pg_catalog.unnest(ARRAY['columns', 'defaults', 'constraints', 'triggers', 'policies']) WITH ORDINALITY k
        ON (o.value OPERATOR(pg_catalog.->) (k.ordinality::pg_catalog.int4 OPERATOR(pg_catalog.-) 1))
            OPERATOR(pg_catalog.<>) (t.value OPERATOR(pg_catalog.->) (k.ordinality::pg_catalog.int4 OPERATOR(pg_catalog.-) 1))
    WHERE k.ordinality OPERATOR(pg_catalog.=) 1
        OR (d.definitions OPERATOR(pg_catalog.->) 'server') OPERATOR(pg_catalog.=) (there OPERATOR(pg_catalog.->) 'server')
    GROUP BY o.key
    $$;
COMMENT ON FUNCTION converge.defined_otherwise(jsonb) IS
    'internal: replicated tables that are others at a peer, and in what; the argument is what the peer says of them';

CREATE TABLE converge.peer_facts (
    node_name text PRIMARY KEY,
    heard_at timestamptz NOT NULL,
    about jsonb NOT NULL,
    settled text,
    settled_since timestamptz
);
COMMENT ON TABLE converge.peer_facts IS 'what peers have said of themselves, for converge.check()';
COMMENT ON COLUMN converge.peer_facts.settled IS 'a hash of the definitions of tables there and here: when it changes somebody is migrating';

CREATE FUNCTION converge.facts(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'facts';
COMMENT ON FUNCTION converge.facts(bytea) IS
    'peer protocol: what time it is here, and what this node says of itself';

CREATE FUNCTION converge.tables_with_orphans(OUT "table" regclass, OUT foreign_key name, OUT parent regclass)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'tables_with_orphans';
COMMENT ON FUNCTION converge.tables_with_orphans() IS
    'internal: small replicated tables with rows whose parent is not there';

CREATE FUNCTION converge.some_of(names text[]) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$ SELECT pg_catalog.concat(pg_catalog.array_to_string($1[1:5], ', '),
        CASE WHEN pg_catalog.cardinality($1) OPERATOR(pg_catalog.>) 5
            THEN pg_catalog.format(' and %s more', pg_catalog.cardinality($1) OPERATOR(pg_catalog.-) 5) END) $$;
COMMENT ON FUNCTION converge.some_of(text[]) IS 'internal: the first names of a list, and how many there are besides';

-- One branch for each finding.  This is a view so that users who may not read our tables can see the findings.
CREATE VIEW converge.findings AS
    WITH told AS (
        -- sync_verdict() has asked them; who has not answered is not judged by what was true before
        SELECT f.node_name, f.about, f.heard_at, f.settled_since, (SELECT o.about FROM converge.own_facts o) AS ours,
            (SELECT n.node_name FROM converge.node n) AS self
        FROM converge.peer_facts f WHERE f.node_name IN (SELECT p.name FROM converge.stat_get_peers() p)
            AND f.heard_at OPERATOR(pg_catalog.>) (pg_catalog.clock_timestamp() OPERATOR(pg_catalog.-) pg_catalog.interval '5 seconds')
    )
    -- settings
    SELECT 'fail' AS level, 'setting converge.exchange' AS subject,
        'no database of this server exchanges changes with other nodes' AS finding,
        'Set it to on and reload, unless this is a copy to try something.' AS what_to_do
    FROM pg_catalog.pg_settings s
    WHERE s.name OPERATOR(pg_catalog.=) 'converge.exchange' AND s.setting OPERATOR(pg_catalog.=) 'off'
    UNION ALL
    SELECT 'warn', 'setting converge.ready', 'load balancers are told to send clients to other nodes',
        pg_catalog.format('ALTER DATABASE %I RESET converge.ready; when maintenance is over.', pg_catalog.current_database() COLLATE pg_catalog."default")
    FROM pg_catalog.pg_settings s
    WHERE s.name OPERATOR(pg_catalog.=) 'converge.ready' AND s.setting OPERATOR(pg_catalog.=) 'off'
    UNION ALL
    SELECT 'warn', pg_catalog.concat('setting ', s.name),
        'it is off: after a crash of the machine this node may lack what other nodes have from it, or be damaged',
        'Set it to on and reload.'
    FROM pg_catalog.pg_settings s
    WHERE s.name IN ('fsync', 'full_page_writes') AND s.setting OPERATOR(pg_catalog.=) 'off'
    UNION ALL
    SELECT 'fail', 'setting session_replication_role',
        pg_catalog.format('%s changes replicated tables without telling other nodes',
            CASE WHEN d.setrole OPERATOR(pg_catalog.=) 0::pg_catalog.oid THEN 'whoever connects to this database'
                ELSE pg_catalog.format('role %s', d.setrole::pg_catalog.regrole) END),
        'Reset it for the database and the role; SET it in the sessions that need it.'
    FROM pg_catalog.pg_db_role_setting d, pg_catalog.unnest(d.setconfig) c
    WHERE c OPERATOR(pg_catalog.~*) '^session_replication_role=replica'
        AND d.setdatabase IN (0::pg_catalog.oid, (SELECT b.oid FROM pg_catalog.pg_database b
            WHERE b.datname OPERATOR(pg_catalog.=) pg_catalog.current_database()))
    UNION ALL
    SELECT 'warn', 'setting max_worker_processes',
        pg_catalog.format('%s of %s processes for background workers are in use: a link that ends cannot begin again',
            w.used, m.setting),
        'Increase it and restart the server.'
    FROM pg_catalog.pg_settings m, (SELECT pg_catalog.count(*) AS used FROM pg_catalog.pg_stat_activity a
        WHERE a.backend_type NOT IN ('client backend', 'autovacuum launcher', 'autovacuum worker', 'walsender',
            'walreceiver', 'checkpointer', 'background writer', 'startup', 'archiver', 'walwriter', 'logger',
            'walsummarizer', 'io worker', 'slotsync worker', 'standalone backend', 'parallel worker')) w
    WHERE m.name OPERATOR(pg_catalog.=) 'max_worker_processes'
        AND w.used OPERATOR(pg_catalog.>=) m.setting::pg_catalog.int8
    -- links
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', p.name),
        pg_catalog.format('nothing is taken from it: %s', p.last_error),
        'Remove the cause; the link is tried again by itself. See the table of messages in the manual, "Running nodes".'
    FROM converge.stat_peers p WHERE p.state OPERATOR(pg_catalog.=) 'failed'
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', p.name),
        pg_catalog.format('the link works, and not all that comes can be applied: %s', p.last_error),
        'Remove the cause; it is tried again by itself. See also blocked_by in converge.stat_peers.'
    FROM converge.stat_peers p WHERE p.state OPERATOR(pg_catalog.=) 'streaming' AND p.last_error IS NOT NULL
    UNION ALL
    SELECT 'fail', pg_catalog.format('entry %s of %s', s.seq, s.origin),
        pg_catalog.concat_ws(': ', pg_catalog.format('the link to peer %s is stuck on it', s.peer),
            NULLIF(pg_catalog.concat_ws(' ', s.operation, s."table", s.key), ''), s.error),
        pg_catalog.concat('Remove the cause (see converge.stuck_entries), and it is applied by itself.',
            CASE WHEN s.command IS NOT NULL THEN pg_catalog.format(' Or: %s;', s.command) END)
    FROM converge.stuck_entries s
    WHERE s.sqlstate OPERATOR(pg_catalog.<>) '40P01' OR s.attempts OPERATOR(pg_catalog.>) 1
    UNION ALL
    SELECT 'fail', pg_catalog.format('table %s', q."table"),
        pg_catalog.format('changes of other nodes have failed here and are quarantined: %s, first entry %s of %s: %s %s', n.changes, q.seq, q.origin, q.operation,
            CASE WHEN pg_catalog.pg_has_role('pg_read_all_stats', 'USAGE') THEN pg_catalog.concat_ws(': ', q.key, q.error) ELSE '<insufficient privilege>' END),
        'Remove the cause (see converge.quarantined_changes), and they are retried by themselves. Or then: SELECT converge.retry_quarantined();'
    FROM (SELECT pg_catalog.min(c.id) AS id, pg_catalog.count(*) AS changes FROM converge.quarantined_changes c GROUP BY c."table") n
    JOIN converge.quarantined_changes q USING (id)
    UNION ALL
    SELECT 'warn', pg_catalog.format('peer %s', p.name), 'nothing is taken from it, as somebody has paused it',
        pg_catalog.format('SELECT converge.peer_resume(%L);', p.name)
    FROM converge.stat_peers p WHERE p.state OPERATOR(pg_catalog.=) 'paused'
    -- tables
    UNION ALL
    SELECT 'fail', pg_catalog.format('table %s', t."table"),
        'its triggers are disabled: what is written here does not reach other nodes',
        pg_catalog.format('ALTER TABLE %s ENABLE TRIGGER "~~converge_stamp", ENABLE TRIGGER "!converge_capture", ENABLE TRIGGER "~~converge_truncate"; then converge.repair() sends what was written meanwhile.',
            t."table")
    FROM converge.tables t WHERE NOT t.capturing
    UNION ALL
    SELECT 'warn', pg_catalog.format('table %s', q.relid::pg_catalog.regclass),
        pg_catalog.format('rows violate a constraint here, and are not visible until they do not: %s', pg_catalog.count(*)),
        'See converge.quarantined_rows. They come back by themselves once nothing is in their way; converge.discard() ends them.'
    FROM converge.quarantine q GROUP BY q.relid
    UNION ALL
    SELECT 'fail', pg_catalog.format('table %s', d.relid::pg_catalog.regclass),
        pg_catalog.format('rows differ from those of %s: %s', d.peer, pg_catalog.count(*)),
        pg_catalog.format('SELECT converge.repair(%L, %L); where no clock says which row is right, converge.compare() shows both, and with keep => ''here'' those that are here stay.',
            d.relid::pg_catalog.regclass, d.peer)
    FROM converge.found_differences d GROUP BY d.relid, d.peer
    -- commands of other nodes
    UNION ALL
    SELECT 'fail', 'command', pg_catalog.format('%s: it has done nothing here, so definitions may differ: %s',
            pg_catalog.left(pg_catalog.regexp_replace(c.command, '\s+', ' ', 'g'), 100), r.error),
        pg_catalog.format('Remove the cause, then SELECT converge.run_ddl(%L); or do by hand what it does, and DELETE FROM converge.command_results WHERE id = %L;',
            r.id, r.id)
    FROM converge.command_results r JOIN converge.commands c ON c.id OPERATOR(pg_catalog.=) r.id
    WHERE r.error IS NOT NULL
    -- the log
    UNION ALL
    SELECT 'warn', 'change log',
        pg_catalog.format('it has %s of %s: above that, entries are dropped that a node has not taken',
            pg_catalog.pg_size_pretty(n.log_bytes), pg_catalog.current_setting('converge.max_log_size')),
        pg_catalog.format('%s has taken least. Bring it back; or converge.forget_peer() if it is gone for good; or increase converge.max_log_size.',
            (SELECT h.node_name FROM converge.hints h WHERE NOT h.forgotten ORDER BY h.kept_entries DESC LIMIT 1))
    FROM converge.stat_node n
    WHERE n.log_bytes OPERATOR(pg_catalog.>)
        (pg_catalog.pg_size_bytes(pg_catalog.current_setting('converge.max_log_size')) OPERATOR(pg_catalog.*) 0.8)
    -- versions
    UNION ALL
    SELECT 'warn', 'extension pg_converge',
        pg_catalog.format('version %s is installed, and the SQL objects of this database are of %s', a.default_version, x.extversion),
        'ALTER EXTENSION pg_converge UPDATE;'
    FROM pg_catalog.pg_available_extensions() a JOIN pg_catalog.pg_extension x ON x.extname OPERATOR(pg_catalog.=) a.name
    WHERE a.name OPERATOR(pg_catalog.=) 'pg_converge' AND x.extversion OPERATOR(pg_catalog.<>) a.default_version
    UNION ALL
    SELECT 'warn', pg_catalog.format('node %s', v.node_name),
        pg_catalog.format('it runs pg_converge %s, and this node %s', CASE v.release WHEN 0 THEN '0.1' ELSE pg_catalog.concat_ws('.',
            v.release OPERATOR(pg_catalog./) 1000000, (v.release OPERATOR(pg_catalog./) 1000) OPERATOR(pg_catalog.%) 1000,
            v.release OPERATOR(pg_catalog.%) 1000) END, x.extversion),
        'Install the same version on all nodes, one after the other. Until then what is new in it is not used.'
    FROM converge.member_versions v JOIN converge.members m ON m.node_name OPERATOR(pg_catalog.=) v.node_name AND NOT m.forgotten
    CROSS JOIN pg_catalog.pg_extension x
    CROSS JOIN LATERAL (SELECT pg_catalog.regexp_match(x.extversion, '^(\d+)\.(\d+)\.(\d+)')::pg_catalog.int4[]) n(v)
    WHERE x.extname OPERATOR(pg_catalog.=) 'pg_converge' AND v.release OPERATOR(pg_catalog.<>)
        ((n.v[1] OPERATOR(pg_catalog.*) 1000000) OPERATOR(pg_catalog.+) (n.v[2] OPERATOR(pg_catalog.*) 1000) OPERATOR(pg_catalog.+) n.v[3])
    -- what peers have said
    UNION ALL
    SELECT 'warn', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('this node is not among its peers, so it gets changes from here only if others hand them on'),
        pg_catalog.format('Add %s to converge.peers there.', t.self)
    FROM told t WHERE NOT (t.about OPERATOR(pg_catalog.->) 'peers') OPERATOR(pg_catalog.?) t.self
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('it does not replicate %s, as this node does', converge.some_of(x.names)),
        'Create what is missing there, and call converge.replicate(): the first change of such a table holds up all that comes after it.'
    FROM told t CROSS JOIN LATERAL (SELECT pg_catalog.array_agg(d.name ORDER BY d.name) FROM (
        -- a new table may be on its way
        SELECT pg_catalog.format('%I.%I', n.nspname, c.relname) FROM converge.replicated r
        JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) r.relid AND NOT c.relispartition
        JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace AND n.nspname OPERATOR(pg_catalog.<>) 'converge'
        WHERE r.since OPERATOR(pg_catalog.<) (t.heard_at OPERATOR(pg_catalog.-) pg_catalog.interval '2 seconds') EXCEPT
        SELECT pg_catalog.jsonb_array_elements_text(t.about OPERATOR(pg_catalog.->) 'tables')) d(name)) x(names)
    WHERE x.names IS NOT NULL
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('it replicates %s, and this node does not', converge.some_of(x.names)),
        'Create what is missing here, and call converge.replicate(): the first change of such a table holds up all that comes after it.'
    FROM told t CROSS JOIN LATERAL (SELECT pg_catalog.array_agg(d.name ORDER BY d.name) FROM (
        SELECT pg_catalog.jsonb_array_elements_text(t.about OPERATOR(pg_catalog.->) 'tables') EXCEPT
        SELECT pg_catalog.jsonb_array_elements_text(t.ours OPERATOR(pg_catalog.->) 'tables')) d(name)) x(names)
    WHERE x.names IS NOT NULL
    -- a migration that travels, or is done on one node after the other, is no finding
    UNION ALL
    SELECT 'warn', pg_catalog.format('table %s', d.name),
        pg_catalog.format('it is defined otherwise at peer %s: %s', t.node_name, d.kinds),
        'Compare what \d of psql shows on both nodes, and run there or here what is missing.'
    FROM told t CROSS JOIN LATERAL converge.defined_otherwise(t.about OPERATOR(pg_catalog.->) 'definitions') d
    WHERE t.settled_since OPERATOR(pg_catalog.<) (t.heard_at OPERATOR(pg_catalog.-) (SELECT pg_catalog.interval '60 milliseconds'
        OPERATOR(pg_catalog.*) s.setting::pg_catalog.float8 FROM pg_catalog.pg_settings s WHERE s.name OPERATOR(pg_catalog.=) 'converge.heartbeat_interval'))
    -- rows that come another way
    UNION ALL
    SELECT 'warn', CASE WHEN s."table" IS NULL THEN pg_catalog.format('subscription %s', s.subscription) ELSE pg_catalog.format('table %s', s."table") END,
        CASE WHEN s."table" IS NULL THEN 'rows that it writes to replicated tables do not reach other nodes'
            ELSE pg_catalog.format('rows that subscription %s writes to it do not reach other nodes', s.subscription) END,
        'Call converge.capture_subscriptions() for the table, unless each node has such a subscription.'
    FROM converge.subscribed_tables s WHERE NOT s.captured
    -- sequences
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('its sequences can give out the numbers that those here do: it has (number, of) %s, and this node %s',
            t.about OPERATOR(pg_catalog.->) 'numbers', t.ours OPERATOR(pg_catalog.->) 'numbers'),
        'SELECT converge.own_sequences(number, of); with another number on each node, and the same "of" on all.'
    FROM told t WHERE (t.about OPERATOR(pg_catalog.->) 'numbers') OPERATOR(pg_catalog.=) (t.ours OPERATOR(pg_catalog.->) 'numbers')
            AND (t.ours OPERATOR(pg_catalog.->) 'numbers') OPERATOR(pg_catalog.<>) 'null'
        OR (t.about OPERATOR(pg_catalog.#>) '{numbers,1}') OPERATOR(pg_catalog.<>) (t.ours OPERATOR(pg_catalog.#>) '{numbers,1}')
    UNION ALL
    SELECT 'warn', 'sequences', pg_catalog.format('other nodes can give out the same numbers for %s', converge.some_of(s.names)),
        'SELECT converge.own_sequences(1, 16); with another first number on each node.'
    FROM (SELECT pg_catalog.array_agg(pg_catalog.format('%s.%I', d.relid::pg_catalog.regclass, a.attname) ORDER BY a.attrelid, a.attnum)
        FROM converge.drawn_sequences d JOIN converge.replicated r ON r.relid OPERATOR(pg_catalog.=) d.relid
        JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) d.relid AND a.attnum OPERATOR(pg_catalog.=) d.attnum
        WHERE pg_catalog.abs(d.increment) OPERATOR(pg_catalog.=) 1) s(names)
    WHERE s.names IS NOT NULL AND EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten)
    -- clocks
    UNION ALL
    SELECT CASE WHEN pg_catalog.abs(p.clock_ahead) OPERATOR(pg_catalog.>) c.most THEN 'fail' ELSE 'warn' END,
        pg_catalog.format('peer %s', p.name),
        pg_catalog.format('its clock is %s s %s the one here', pg_catalog.round(pg_catalog.abs(p.clock_ahead)::pg_catalog.numeric, 1),
            CASE WHEN p.clock_ahead OPERATOR(pg_catalog.>) 0 THEN 'ahead of' ELSE 'behind' END),
        'Run NTP on both servers. Above converge.max_clock_skew the changes of the faster one are held back.'
    FROM converge.stat_peers p, (SELECT s.setting::pg_catalog.float8 OPERATOR(pg_catalog./) 1000 FROM pg_catalog.pg_settings s
        WHERE s.name OPERATOR(pg_catalog.=) 'converge.max_clock_skew') c(most)
    WHERE pg_catalog.abs(p.clock_ahead) OPERATOR(pg_catalog.>) 1
    -- other limits
    UNION ALL
    SELECT 'warn', pg_catalog.format('node %s', h.node_name),
        pg_catalog.format('what is kept for it may be dropped from %s on', h.expires_at),
        'Bring it back before that; or converge.forget_peer() if it is gone for good; or increase converge.max_hint_age.'
    FROM converge.hints h, pg_catalog.pg_settings s
    WHERE s.name OPERATOR(pg_catalog.=) 'converge.max_hint_age' AND NOT h.available AND h.kept_entries OPERATOR(pg_catalog.>) 0
        AND h.expires_at OPERATOR(pg_catalog.<) (pg_catalog.now() OPERATOR(pg_catalog.+)
            (pg_catalog.interval '0.5 seconds' OPERATOR(pg_catalog.*) s.setting::pg_catalog.float8))
    UNION ALL
    SELECT 'warn', 'replica ids', pg_catalog.format('%s of 1024 are in use', o.n), 'See "Replica ids" in the manual, "Running nodes".'
    FROM (SELECT pg_catalog.count(*) AS n FROM converge.origins) o WHERE o.n OPERATOR(pg_catalog.>) 768
    UNION ALL
    SELECT 'warn', pg_catalog.format('table %s', o."table"),
        pg_catalog.format('some rows have no parent in %s, by the foreign key %I', o.parent, o.foreign_key),
        pg_catalog.format('SELECT * FROM converge.orphans(%L); then insert the parents again, or delete these rows.', o."table")
    FROM converge.tables_with_orphans() o;
COMMENT ON VIEW converge.findings IS 'what converge.check() finds on this node, besides its first line';
GRANT SELECT ON converge.findings TO PUBLIC;

CREATE FUNCTION converge.check(OUT level text, OUT subject text, OUT finding text, OUT what_to_do text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE PARALLEL RESTRICTED ROWS 10 SET jit TO off
    AS $$
    SELECT * FROM (SELECT CASE WHEN v.state OPERATOR(pg_catalog.=) 'converged' THEN 'ok'
                WHEN v.state OPERATOR(pg_catalog.=) 'syncing' THEN 'warn' ELSE 'fail' END,
            'sync', v.finding, v.what_to_do FROM converge.sync_verdict('500ms') v) first
    UNION ALL
    SELECT * FROM (SELECT f.* FROM converge.findings f ORDER BY f.level, f.subject, f.finding) more
    $$;
COMMENT ON FUNCTION converge.check() IS
    'is everything in sync?  Then all else that is wrong, and what to do about it; level is ok, warn or fail';
