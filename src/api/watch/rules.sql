-- What can go wrong in a table when several nodes write to it.
--
-- The rules are views of the system catalogs.  tools/assess.sh runs them on a server without the extension,
-- with stand-ins for the objects of ours that they use: converge.tables, strategies, conflicts,
-- own_numbers and seen_statements.

CREATE FUNCTION converge.statements() RETURNS SETOF text
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 100 AS 'MODULE_PATHNAME', 'statements';
COMMENT ON FUNCTION converge.statements() IS
    'internal: what pg_stat_statements has seen in this database, if it is there';

CREATE VIEW converge.seen_statements AS SELECT s AS query FROM converge.statements() s;
COMMENT ON VIEW converge.seen_statements IS 'internal: statements that were run in this database';
GRANT SELECT ON converge.seen_statements TO PUBLIC;

CREATE VIEW converge.seen_code AS
    SELECT p.prosrc AS code FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_language l ON l.oid OPERATOR(pg_catalog.=) p.prolang JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) p.pronamespace
    WHERE l.lanname NOT IN ('c', 'internal') AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge')
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_proc'::pg_catalog.regclass AND d.objid OPERATOR(pg_catalog.=) p.oid AND d.deptype OPERATOR(pg_catalog.=) 'e')
    UNION ALL
    SELECT s.query FROM converge.seen_statements s;
COMMENT ON VIEW converge.seen_code IS 'internal: statements of the application, and its functions';

-- What UPDATE does to columns: "how" is an operator or a function of the column itself, or = for another value.
CREATE VIEW converge.seen_changes AS
    SELECT x.relname, x.column_name, x.tail, CASE
            WHEN x.value OPERATOR(pg_catalog.~) pg_catalog.concat('^\(*(coalesce\()?(\w+\.)*', x.column_name, '\M(,[\w$.]+\))?\)*[+]') THEN '+'
            WHEN x.value OPERATOR(pg_catalog.~) pg_catalog.concat('^\(*(coalesce\()?(\w+\.)*', x.column_name, '\M(,[\w$.]+\))?\)*-') THEN '-'
            WHEN x.value OPERATOR(pg_catalog.~) pg_catalog.concat('^\(*(coalesce\()?(\w+\.)*', x.column_name, '\M(,[^()]*\))?\)*\|\|') THEN '||'
            WHEN x.value OPERATOR(pg_catalog.~) pg_catalog.concat('^\(*\w+\((\w+\.)*', x.column_name, '\M') THEN pg_catalog.substring(x.value, '\w+')
            ELSE '=' END AS how
    FROM (SELECT pg_catalog.lower(pg_catalog.btrim(pg_catalog.substring(u.part[1], '("[^"]+"|[\w$]+)$'), '"')) AS relname, a[1] AS column_name, a[2] AS value,
                pg_catalog.substring(pg_catalog.lower(u.part[2]), '\m(?:where|from|returning)\M.*') AS tail
            FROM converge.seen_code c
            CROSS JOIN LATERAL (
                SELECT x AS part FROM pg_catalog.regexp_matches(c.code, '\mupdate\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)\s+(?:as\s+)?(?:(?!set\M)"?\w+"?\s+)?set\s+([^;]*)', 'gi') x
                UNION ALL
                SELECT x AS part FROM pg_catalog.regexp_matches(c.code, '\minsert\s+into\s+((?:"[^"]+"|[\w.$])+)[^;]*\mdo\s+update\s+set\s+([^;]*)', 'gi') x) u
            CROSS JOIN LATERAL pg_catalog.regexp_matches(pg_catalog.regexp_replace(pg_catalog.lower(pg_catalog.regexp_replace(u.part[2], '\m(?:where|from|returning)\M.*', '', 'i')), '["\s]|::\w+', '', 'g'),
                '(\w+)=((?:[^=](?!\w*=))*)', 'g') a
            WHERE u.part[1] OPERATOR(pg_catalog.!~) '^converge\.') x;
COMMENT ON VIEW converge.seen_changes IS 'internal: how the application changes columns';

CREATE VIEW converge.judged_tables AS
    SELECT c.oid AS relid, c.relname, c.relnamespace, r."table" IS NOT NULL AS replicated,
        (SELECT i.indexrelid FROM pg_catalog.pg_index i WHERE i.indrelid OPERATOR(pg_catalog.=) c.oid
            AND CASE WHEN r."table" IS NULL THEN i.indisprimary ELSE i.indexrelid OPERATOR(pg_catalog.=) r.key::pg_catalog.oid END) AS key
    FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace LEFT JOIN converge.tables r ON r."table" OPERATOR(pg_catalog.=) c.oid::pg_catalog.regclass
    WHERE c.relkind IN ('r', 'p') AND c.relpersistence OPERATOR(pg_catalog.=) 'p' AND NOT c.relispartition
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge')
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.objid OPERATOR(pg_catalog.=) c.oid AND d.deptype OPERATOR(pg_catalog.=) 'e');
COMMENT ON VIEW converge.judged_tables IS 'internal: tables that are or could be replicated';

CREATE VIEW converge.judged_columns AS
    SELECT a.attrelid AS relid, a.attnum::pg_catalog.int4 AS attnum, a.attname::pg_catalog.text AS name, pg_catalog.quote_ident(a.attname) AS quoted,
        t.typname, t.typcategory, t.typbasetype, a.atttypid, pg_catalog.pg_get_expr(d.adbin, d.adrelid) AS value_default,
        EXISTS (SELECT FROM pg_catalog.pg_index i WHERE i.indexrelid OPERATOR(pg_catalog.=) j.key AND a.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)) AS in_key,
        EXISTS (SELECT FROM pg_catalog.pg_constraint k WHERE k.conrelid OPERATOR(pg_catalog.=) a.attrelid
            AND k.contype IN ('f', 'u', 'x') AND a.attnum OPERATOR(pg_catalog.=) ANY (k.conkey)) AS tied,
        EXISTS (SELECT FROM pg_catalog.pg_constraint k WHERE k.conrelid OPERATOR(pg_catalog.=) a.attrelid
            AND k.contype OPERATOR(pg_catalog.=) 'c' AND k.conkey OPERATOR(pg_catalog.=) ARRAY[a.attnum] AND pg_catalog.pg_get_constraintdef(k.oid) OPERATOR(pg_catalog.~) '>=? ') AS bounded
    FROM converge.judged_tables j JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) j.relid
    JOIN pg_catalog.pg_type t ON t.oid OPERATOR(pg_catalog.=) a.atttypid
    LEFT JOIN pg_catalog.pg_attrdef d ON d.adrelid OPERATOR(pg_catalog.=) a.attrelid AND d.adnum OPERATOR(pg_catalog.=) a.attnum
    WHERE a.attnum OPERATOR(pg_catalog.>) 0 AND NOT a.attisdropped AND a.attname OPERATOR(pg_catalog.<>) '_converge' AND a.attgenerated OPERATOR(pg_catalog.=) '';
COMMENT ON VIEW converge.judged_columns IS 'internal: their columns';

-- Tables in which the application keeps the next id or number, as Zabbix and table generators of JPA do.
CREATE VIEW converge.number_tables AS
    SELECT c.relid, c.attnum, c.name, c.quoted, j.relnamespace FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) c.relid
    WHERE c.atttypid IN ('int4'::pg_catalog.regtype, 'int8'::pg_catalog.regtype, 'numeric'::pg_catalog.regtype) AND NOT c.tied
        AND (c.name OPERATOR(pg_catalog.~*) '^(next_?(id|val|value|hi|hi_value|no|nr|num|number|key|seq)|seq(uence)?_(id|count|value|next_hi_value))$'
                AND (SELECT pg_catalog.count(*) FROM converge.judged_columns o WHERE o.relid OPERATOR(pg_catalog.=) c.relid) OPERATOR(pg_catalog.<=) 4
            OR (pg_catalog.lower(j.relname::pg_catalog.text), pg_catalog.lower(c.name)) IN (SELECT s.relname, s.column_name FROM converge.seen_changes s
                WHERE s.how OPERATOR(pg_catalog.=) '+' AND s.tail OPERATOR(pg_catalog.~) pg_catalog.concat('\mreturning\M.*\m', s.column_name, '\M')));
COMMENT ON VIEW converge.number_tables IS 'internal: columns that keep the next id or number';

-- Where two new rows would become one, or data of a row would not be replicated.  replicate() also warns of these.
CREATE VIEW converge.row_advice AS
    SELECT n.relid, 0 AS severity, n.attnum, n.name AS column_name,
        'it keeps the next number, and two nodes give out the same one: two new rows become one' AS finding,
        pg_catalog.format('SELECT converge.unreplicate(%L); on every node, if it is replicated. Then give each node a range of its own: UPDATE %s SET %s = %s + 100000000; on the second node, + 200000000 on the third, and so on.',
            n.relid::pg_catalog.regclass, n.relid::pg_catalog.regclass, n.quoted, n.quoted) AS suggestion
    FROM converge.number_tables n JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) n.relid
    WHERE j.replicated OR NOT EXISTS (SELECT FROM converge.tables)
    UNION ALL
    SELECT c.relid, 0, c.attnum, c.name, 'it is made from what this node has, the largest value or the number of a transaction, and two nodes make the same one',
        pg_catalog.format('CREATE SEQUENCE %I; on every node, for DEFAULT nextval(%L), and SELECT converge.own_sequences(1, 16); with another first number on each node',
            pg_catalog.concat(j.relname, '_', c.name, '_seq'), pg_catalog.concat(pg_catalog.quote_ident(j.relnamespace::pg_catalog.regnamespace::pg_catalog.text), '.', pg_catalog.quote_ident(pg_catalog.concat(j.relname, '_', c.name, '_seq'))))
    FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) c.relid
    WHERE EXISTS (SELECT FROM converge.value_code v WHERE v.relid OPERATOR(pg_catalog.=) c.relid AND v.attnum OPERATOR(pg_catalog.=) c.attnum AND v.code OPERATOR(pg_catalog.~*) '\m(txid_current|pg_current_xact_id)\M')
        OR (pg_catalog.lower(j.relname::pg_catalog.text), pg_catalog.lower(c.name)) IN (SELECT pg_catalog.lower(pg_catalog.btrim(pg_catalog.substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), pg_catalog.lower(m[1])
            FROM converge.seen_code s, pg_catalog.regexp_matches(s.code,
                '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)
    UNION ALL
    SELECT c.relid, 0, c.attnum, c.name, 'it has numbers of large objects, and these stay on their node: other nodes show another one of that number, or none',
        pg_catalog.format('%sALTER TABLE %s ALTER %s TYPE bytea USING lo_get(%s); on every node, before converge.replicate()',
            (SELECT pg_catalog.string_agg(pg_catalog.format('DROP TRIGGER %I ON %s; ', g.tgname, c.relid::pg_catalog.regclass), '') FROM pg_catalog.pg_trigger g JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) g.tgfoid
                WHERE g.tgrelid OPERATOR(pg_catalog.=) c.relid AND p.proname OPERATOR(pg_catalog.=) 'lo_manage' AND pg_catalog.encode(g.tgargs, 'escape') OPERATOR(pg_catalog.=) pg_catalog.concat(c.name, '\000')),
            c.relid::pg_catalog.regclass, c.quoted, c.quoted)
    FROM converge.judged_columns c WHERE 'oid'::pg_catalog.regtype IN (c.atttypid, c.typbasetype) OR c.typname OPERATOR(pg_catalog.=) 'lo';
COMMENT ON VIEW converge.row_advice IS 'internal: columns that are not fit for several nodes';
GRANT SELECT ON converge.row_advice TO PUBLIC;

-- Other findings from the definitions of tables.
CREATE VIEW converge.schema_advice AS
    -- ids
    SELECT c.relid, 1 AS severity, c.attnum, c.name AS column_name, pg_catalog.format('nothing gives it a value: if the application takes ids from %s, two nodes make one row out of two', n.relid::pg_catalog.regclass) AS finding,
        pg_catalog.format('SELECT * FROM converge.advise(%L);', n.relid::pg_catalog.regclass) AS suggestion
    FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) c.relid
    JOIN converge.number_tables n ON n.relnamespace OPERATOR(pg_catalog.=) j.relnamespace AND n.relid OPERATOR(pg_catalog.<>) c.relid
    JOIN converge.judged_tables m ON m.relid OPERATOR(pg_catalog.=) n.relid AND (m.replicated OR NOT j.replicated)
    WHERE c.in_key AND NOT c.tied AND c.value_default IS NULL AND c.atttypid IN ('int4'::pg_catalog.regtype, 'int8'::pg_catalog.regtype)
        AND (SELECT i.indnkeyatts FROM pg_catalog.pg_index i WHERE i.indexrelid OPERATOR(pg_catalog.=) j.key) OPERATOR(pg_catalog.=) 1
        AND (c.relid, c.attnum) NOT IN (SELECT s.relid, s.attnum FROM converge.drawn_sequences s)
    UNION ALL
    SELECT c.relid, 1, c.attnum, c.name,
        CASE WHEN c.in_key THEN 'other nodes give out the same numbers, and two new rows with one key become one'
            ELSE 'other nodes give out the same numbers' END,
        CASE WHEN pg_catalog.abs(s.increment) OPERATOR(pg_catalog.=) 1 THEN 'SELECT converge.own_sequences(1, 16); with another first number on each node'
            ELSE pg_catalog.format('Let the application take one number at a time from %s, not blocks of %s; set its step to 1, and call converge.own_sequences().', s.sequence::pg_catalog.regclass, s.increment) END
    FROM converge.judged_columns c JOIN converge.drawn_sequences s ON s.relid OPERATOR(pg_catalog.=) c.relid AND s.attnum OPERATOR(pg_catalog.=) c.attnum
    WHERE pg_catalog.abs(s.increment) OPERATOR(pg_catalog.=) 1 OR NOT s.certain AND pg_catalog.abs(s.increment) OPERATOR(pg_catalog.<>) COALESCE((SELECT o.total FROM converge.own_numbers o), 1)
    UNION ALL
    SELECT NULL, 2, 0, NULL, pg_catalog.format('sequence %s belongs to no column: if documents or rows get numbers from it, other nodes give out the same ones', s.sequence::pg_catalog.regclass),
        'SELECT converge.own_sequences(1, 16); with another first number on each node'
    FROM converge.loose_sequences s WHERE pg_catalog.abs(s.increment) OPERATOR(pg_catalog.=) 1 AND s.schema IN (SELECT j.relnamespace FROM converge.judged_tables j)
    -- rows
    UNION ALL
    SELECT j.relid, 1, 0, NULL, 'it has no key: two nodes that insert the same row make two, and an UPDATE finds rows by their first write',
        pg_catalog.format('ALTER TABLE %s ADD PRIMARY KEY (...); before converge.replicate()', j.relid::pg_catalog.regclass)
    FROM converge.judged_tables j WHERE j.key IS NULL
    UNION ALL
    SELECT j.relid, 2, 0, NULL, 'it seems to be a queue: workers on two nodes take the same job, for locks are those of one node',
        pg_catalog.format('Let a worker go on only if its node has a lease: SELECT converge.lease(%L, ''30 s''); and see "Queues and cron" in the manual.', j.relname)
    FROM converge.judged_tables j
    WHERE EXISTS (SELECT FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.name OPERATOR(pg_catalog.~*) '^(lock(ed)?_?(by|at|until|token|id)|attempted_by|reserved_at|picked_by|claimed_by)$')
            AND EXISTS (SELECT FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.name OPERATOR(pg_catalog.~*) '^(run_at|attempts|max_attempts|priority|queue|queue_name|scheduled_at|retry_?count)$')
        OR pg_catalog.lower(j.relname::pg_catalog.text) IN (SELECT pg_catalog.lower(pg_catalog.btrim(pg_catalog.substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
            FROM converge.seen_code s, pg_catalog.regexp_matches(s.code, '\mfrom\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)[^;]*\mskip\s+locked', 'gi') m)
    UNION ALL
    SELECT j.relid, 2, 0, NULL, 'rows are deleted and inserted: where a new row takes the place of an old one under a new id, and two nodes do that at the same time, both stay',
        pg_catalog.format('If %s names a row: CREATE UNIQUE INDEX ON %s (%s); on every node', x.columns, j.relid::pg_catalog.regclass, x.columns)
    FROM converge.judged_tables j JOIN pg_catalog.pg_stat_all_tables t ON t.relid OPERATOR(pg_catalog.=) j.relid
    CROSS JOIN LATERAL (SELECT (SELECT pg_catalog.string_agg(c.quoted, ', ' ORDER BY pg_catalog.array_position(i.indkey::pg_catalog.int2[], c.attnum::pg_catalog.int2))
            FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)) AS columns
        FROM pg_catalog.pg_index i WHERE i.indrelid OPERATOR(pg_catalog.=) j.relid AND NOT i.indisunique AND i.indexprs IS NULL ORDER BY i.indnkeyatts DESC, i.indexrelid LIMIT 1) x
    WHERE t.n_tup_del OPERATOR(pg_catalog.>) 1 AND (t.n_tup_del OPERATOR(pg_catalog.*) 5) OPERATOR(pg_catalog.>=) t.n_tup_ins
        AND (j.key, j.relid) IN (SELECT i.indexrelid, s.relid FROM converge.drawn_sequences s JOIN pg_catalog.pg_index i ON i.indrelid OPERATOR(pg_catalog.=) s.relid AND i.indkey[0] OPERATOR(pg_catalog.=) s.attnum)
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_index i WHERE i.indrelid OPERATOR(pg_catalog.=) j.relid AND i.indisunique AND i.indexrelid OPERATOR(pg_catalog.<>) j.key)
    -- foreign keys
    UNION ALL
    SELECT k.conrelid, 3, k.conkey[1], (SELECT pg_catalog.string_agg(c.name, ', ' ORDER BY c.attnum) FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) k.conrelid AND c.attnum OPERATOR(pg_catalog.=) ANY (k.conkey)),
        'another node can delete the row that a new one refers to: see converge.orphans()',
        pg_catalog.format('SELECT converge.replicate(%L, on_delete => ''update_wins''); and UPDATE the parent in the transaction that inserts%s',
            k.confrelid::pg_catalog.regclass, CASE WHEN r."table" IS NOT NULL THEN
            '. It is replicated with another option: see "Rows without a parent" in the manual, "Running nodes"' END)
    FROM converge.judged_tables j JOIN pg_catalog.pg_constraint k ON k.conrelid OPERATOR(pg_catalog.=) j.relid LEFT JOIN converge.tables r ON r."table" OPERATOR(pg_catalog.=) k.confrelid::pg_catalog.regclass
    WHERE k.contype OPERATOR(pg_catalog.=) 'f' AND r.on_delete IS DISTINCT FROM 'update_wins'
    -- triggers
    UNION ALL
    SELECT j.relid, 2, 0, NULL, pg_catalog.format('trigger %I fires for each statement, and so never for changes of other nodes', g.tgname),
        'If these count, too, let it fire FOR EACH ROW.'
    FROM converge.judged_tables j JOIN pg_catalog.pg_trigger g ON g.tgrelid OPERATOR(pg_catalog.=) j.relid
    WHERE NOT g.tgisinternal AND g.tgenabled IN ('A', 'R') AND (g.tgtype::pg_catalog.int4 OPERATOR(pg_catalog.&) 1) OPERATOR(pg_catalog.=) 0 AND g.tgname OPERATOR(pg_catalog.!~) 'converge_'
    UNION ALL
    SELECT j.relid, 2, 0, NULL, CASE WHEN w.writes THEN pg_catalog.format('trigger %I fires for changes of other nodes, too, and writes to a replicated table: they have to wait, with all that comes after them', g.tgname)
            ELSE pg_catalog.format('trigger %I tells listeners, and only those of the node that is written to', g.tgname) END,
        pg_catalog.format('ALTER TABLE %s ENABLE %sTRIGGER %I;', j.relid::pg_catalog.regclass, CASE WHEN NOT w.writes THEN 'ALWAYS ' END, g.tgname)
    FROM converge.judged_tables j JOIN pg_catalog.pg_trigger g ON g.tgrelid OPERATOR(pg_catalog.=) j.relid JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) g.tgfoid
    CROSS JOIN LATERAL (SELECT EXISTS (SELECT FROM pg_catalog.regexp_matches(p.prosrc, '\m(?:insert\s+into|update|delete\s+from|merge\s+into)\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)', 'gi') m
            JOIN converge.judged_tables o ON pg_catalog.lower(o.relname::pg_catalog.text) OPERATOR(pg_catalog.=) pg_catalog.lower(pg_catalog.btrim(pg_catalog.substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
            WHERE o.replicated OR NOT EXISTS (SELECT FROM converge.tables)) AS writes) w
    WHERE NOT g.tgisinternal AND (g.tgtype::pg_catalog.int4 OPERATOR(pg_catalog.&) 1) OPERATOR(pg_catalog.=) 1
        AND (w.writes AND g.tgenabled IN ('A', 'R')
            OR g.tgenabled OPERATOR(pg_catalog.=) 'O' AND p.prosrc OPERATOR(pg_catalog.~*) '\mpg_notify\M|\mnotify\s' AND p.prosrc OPERATOR(pg_catalog.!~*) '\m(insert\s+into|update|delete\s+from|merge\s+into|execute)\s');
COMMENT ON VIEW converge.schema_advice IS 'internal: what definitions say about writing on several nodes';
GRANT SELECT ON converge.schema_advice TO PUBLIC;

-- Unique and exclusion constraints, and who else can decide: a majority, or one node by a trigger.
CREATE VIEW converge.unique_advice AS
    SELECT j.relid, 2 AS severity, i.indkey[0]::pg_catalog.int4 AS attnum, x.columns AS column_name,
        CASE WHEN i.indisunique THEN 'it is unique, and two nodes can take the same value at the same time: the later row is quarantined'
            ELSE 'two nodes can both write rows that exclude one another: the later one is quarantined' END AS finding,
        pg_catalog.concat('Where that is too late: ',
            CASE WHEN i.indisunique THEN pg_catalog.format('SELECT converge.unique_everywhere(%L); has a majority decide. Or have one node do so: ', i.indexrelid::pg_catalog.regclass) END,
            pg_catalog.format('CREATE TRIGGER %I BEFORE INSERT OR UPDATE%s ON %s FOR EACH ROW EXECUTE FUNCTION converge.only_at(%L); on every node, and write there.',
                (SELECT c.relname FROM pg_catalog.pg_class c WHERE c.oid OPERATOR(pg_catalog.=) i.indexrelid), CASE WHEN i.indexprs IS NULL AND NOT i.indnullsnotdistinct THEN pg_catalog.concat(' OF ', x.quoted) END,
                j.relid::pg_catalog.regclass, COALESCE(pg_catalog.current_setting('converge.node_name', true), 'node')),
            CASE WHEN i.indisunique THEN ' If the application makes the value, DEFAULT converge.next_id() or converge.uuid7() will do.' END) AS suggestion
    FROM converge.judged_tables j JOIN pg_catalog.pg_index i ON i.indrelid OPERATOR(pg_catalog.=) j.relid
    CROSS JOIN LATERAL (SELECT pg_catalog.string_agg(c.name, ', ' ORDER BY c.attnum) AS columns, pg_catalog.string_agg(c.quoted, ', ' ORDER BY c.attnum) AS quoted
        FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)) x
    WHERE (i.indisunique OR i.indisexclusion) AND i.indexrelid IS DISTINCT FROM j.key
        AND NOT EXISTS (SELECT FROM converge.guards g JOIN pg_catalog.pg_class c ON c.relname OPERATOR(pg_catalog.=) g.index_name::pg_catalog.name
            WHERE c.oid OPERATOR(pg_catalog.=) i.indexrelid AND pg_catalog.parse_ident(g.table_name) OPERATOR(pg_catalog.=) (pg_catalog.pg_identify_object_as_address(c.tableoid, j.relid, 0)).object_names)
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_trigger g JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) g.tgfoid WHERE g.tgrelid OPERATOR(pg_catalog.=) j.relid
            AND p.proname OPERATOR(pg_catalog.=) 'only_at' AND g.tgenabled IN ('O', 'A')
            -- for each row, before INSERT and UPDATE, of these columns at least
            AND (g.tgtype::pg_catalog.int4 OPERATOR(pg_catalog.&) 23) OPERATOR(pg_catalog.=) 23 AND g.tgqual IS NULL
            AND (g.tgattr::pg_catalog.text OPERATOR(pg_catalog.=) '' OR NOT i.indnullsnotdistinct AND g.tgattr::pg_catalog.int2[] OPERATOR(pg_catalog.@>) i.indkey::pg_catalog.int2[]))
        -- values that no two nodes make
        AND NOT EXISTS (SELECT FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey) AND i.indisunique
            AND (c.typname OPERATOR(pg_catalog.=) 'uuid' OR c.value_default OPERATOR(pg_catalog.~) 'next_id\(|uuid'
                OR (c.relid, c.attnum) IN (SELECT s.relid, s.attnum FROM converge.drawn_sequences s)))
        -- two rows that say the same: one of them is enough
        AND NOT (i.indisunique AND i.indexprs IS NULL AND NOT EXISTS (SELECT FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)
            AND NOT EXISTS (SELECT FROM pg_catalog.pg_constraint k WHERE k.conrelid OPERATOR(pg_catalog.=) j.relid AND k.contype OPERATOR(pg_catalog.=) 'f' AND c.attnum OPERATOR(pg_catalog.=) ANY (k.conkey))));
COMMENT ON VIEW converge.unique_advice IS 'internal: values that two nodes can both take';
GRANT SELECT ON converge.unique_advice TO PUBLIC;

-- Columns for which "the latest write wins" loses data, judging by the application's statements and by past conflicts.
CREATE VIEW converge.column_advice AS
    WITH changed AS (
        SELECT s.relname, s.column_name, s.tail, pg_catalog.array_agg(DISTINCT s.how) AS how FROM converge.seen_changes s GROUP BY s.relname, s.column_name, s.tail
    ),
    crossed AS (
        SELECT f."table", e.key AS column_name, pg_catalog.count(*) AS times, pg_catalog.bool_or(pg_catalog.jsonb_typeof(e.value) OPERATOR(pg_catalog.=) 'array') AS arrays
        FROM converge.conflicts f CROSS JOIN LATERAL pg_catalog.jsonb_each(f.local_row) e
        WHERE f.remote_row OPERATOR(pg_catalog.?) e.key AND (f.remote_row OPERATOR(pg_catalog.->) e.key) OPERATOR(pg_catalog.<>) e.value
        GROUP BY f."table", e.key
    ),
    written AS (
        SELECT c.relid, c.attnum, COALESCE(pg_catalog.array_agg(DISTINCT h) FILTER (WHERE h IS NOT NULL), '{}') AS how
        FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) c.relid
        -- n = n + 1 of one row, by its key; what moves rows about has another condition
        JOIN changed s ON s.relname OPERATOR(pg_catalog.=) pg_catalog.lower(j.relname::pg_catalog.text) AND s.column_name OPERATOR(pg_catalog.=) pg_catalog.lower(c.name)
            AND (s.tail IS NULL OR s.tail OPERATOR(pg_catalog.!~) '\mwhere\M' OR s.tail OPERATOR(pg_catalog.!~) '[<>]' OR EXISTS (SELECT FROM converge.judged_columns k
                WHERE k.relid OPERATOR(pg_catalog.=) c.relid AND k.in_key AND s.tail OPERATOR(pg_catalog.~) pg_catalog.concat('\m', pg_catalog.lower(k.name), '\M"?\s*=')))
        CROSS JOIN LATERAL pg_catalog.unnest(s.how) h
        GROUP BY c.relid, c.attnum
    ),
    meant AS (
        SELECT c.*, x.times, '=' OPERATOR(pg_catalog.=) ANY (w.how) AS is_set, CASE
            WHEN c.in_key OR c.tied OR EXISTS (SELECT FROM converge.strategies s WHERE s."table" OPERATOR(pg_catalog.=) c.relid::pg_catalog.regclass
                AND s.column_name::pg_catalog.text OPERATOR(pg_catalog.=) c.name AND s.strategy OPERATOR(pg_catalog.<>) 'lww') THEN NULL
            WHEN c.relid IN (SELECT n.relid FROM converge.number_tables n) THEN NULL
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'N' AND w.how OPERATOR(pg_catalog.&&) '{+,-}' THEN CASE WHEN '-' OPERATOR(pg_catalog.=) ANY (w.how) AND c.bounded AND c.typname IN ('int2', 'int4', 'int8') THEN 'bounded' ELSE 'counter' END
            WHEN w.how OPERATOR(pg_catalog.&&) '{greatest}' THEN 'max'
            WHEN w.how OPERATOR(pg_catalog.&&) '{least}' THEN 'min'
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'A' AND w.how OPERATOR(pg_catalog.&&) '{||,array_append,array_prepend,array_cat}' THEN CASE WHEN 'array_remove' OPERATOR(pg_catalog.=) ANY (w.how) THEN 'list' ELSE 'union' END
            WHEN c.typname OPERATOR(pg_catalog.=) 'jsonb' AND (w.how OPERATOR(pg_catalog.&&) '{||,jsonb_set,jsonb_insert}' OR x.times OPERATOR(pg_catalog.>) 0) THEN CASE
                WHEN x.arrays OR c.value_default OPERATOR(pg_catalog.~) '^''\[' OR EXISTS (SELECT FROM pg_catalog.pg_stats t JOIN pg_catalog.pg_class k ON k.relname OPERATOR(pg_catalog.=) t.tablename AND k.relnamespace OPERATOR(pg_catalog.=) t.schemaname::pg_catalog.regnamespace
                    WHERE k.oid OPERATOR(pg_catalog.=) c.relid AND t.attname::pg_catalog.text OPERATOR(pg_catalog.=) c.name AND t.most_common_vals::pg_catalog.text OPERATOR(pg_catalog.~) '^\{"?\[') THEN 'list'
                ELSE 'jsonb_merge' END
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'S' AND w.how OPERATOR(pg_catalog.&&) '{||,concat}' THEN 'list'
            -- two kinds of evidence are needed where nobody has seen how it is written
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'N' AND x.times OPERATOR(pg_catalog.>) 0 AND c.name OPERATOR(pg_catalog.~*) '(^|_)(count|counter|stock|balance|views|likes|hits|visits|votes|points)$' THEN 'counter'
            WHEN x.times OPERATOR(pg_catalog.>) 0 AND c.typcategory OPERATOR(pg_catalog.<>) 'D' THEN 'overwritten'
            END AS meaning
        FROM converge.judged_columns c LEFT JOIN written w ON w.relid OPERATOR(pg_catalog.=) c.relid AND w.attnum OPERATOR(pg_catalog.=) c.attnum
        LEFT JOIN crossed x ON x."table" OPERATOR(pg_catalog.=) c.relid::pg_catalog.regclass::pg_catalog.text AND x.column_name OPERATOR(pg_catalog.=) c.name
    )
    SELECT m.relid, CASE WHEN m.times OPERATOR(pg_catalog.>) 0 THEN 1 ELSE 2 END AS severity, m.attnum, m.name AS column_name,
        pg_catalog.concat(CASE m.meaning
            WHEN 'counter' THEN 'it is counted: of two changes at the same time one is lost'
            WHEN 'bounded' THEN 'it is counted down to a limit: two nodes can both take the last one'
            WHEN 'max' THEN 'it is a largest value: a smaller one that is written later replaces it'
            WHEN 'min' THEN 'it is a smallest value: a larger one that is written later replaces it'
            WHEN 'union' THEN 'elements are added to it: of those that two nodes add at the same time one is lost'
            WHEN 'list' THEN 'it is a list: of two changes at the same time one is lost'
            WHEN 'jsonb_merge' THEN 'parts of it are changed: of changes of two parts at the same time one is lost'
            ELSE 'two nodes have written it at the same time, and the later one has won' END,
            CASE WHEN m.times OPERATOR(pg_catalog.>) 0 THEN pg_catalog.concat('; conflicts: ', m.times) END) AS finding,
        CASE WHEN m.meaning OPERATOR(pg_catalog.=) 'list' THEN 'Keep the elements in a table of their own, with a row for each.'
            WHEN m.meaning OPERATOR(pg_catalog.=) 'bounded' THEN pg_catalog.format('ALTER TABLE %s %sALTER COLUMN %s TYPE converge.%s USING %s::converge.%s; on every node',
                m.relid::pg_catalog.regclass, CASE WHEN m.value_default IS NOT NULL THEN pg_catalog.format('ALTER COLUMN %s DROP DEFAULT, ', m.quoted) END,
                m.quoted, y.name, m.quoted, y.name)
            ELSE pg_catalog.concat(CASE WHEN m.meaning OPERATOR(pg_catalog.=) 'counter' AND m.is_set THEN 'It is also set to values. If two nodes never set it at the same time: ' END,
                pg_catalog.format('SELECT converge.set_strategy(%L, %L, %L);', m.relid::pg_catalog.regclass, m.name, y.name),
                CASE WHEN m.meaning OPERATOR(pg_catalog.=) 'overwritten' AND m.typname OPERATOR(pg_catalog.=) 'text' THEN ' Or make it a converge.document, if people edit parts of the text.' END) END AS suggestion
    FROM meant m CROSS JOIN LATERAL (SELECT CASE m.meaning WHEN 'bounded' THEN 'bcounter' WHEN 'overwritten' THEN 'siblings' ELSE m.meaning END AS name) y
    WHERE m.meaning IS NOT NULL;
COMMENT ON VIEW converge.column_advice IS 'internal: columns for which the latest write is not what they mean';
GRANT SELECT ON converge.column_advice TO PUBLIC;

CREATE VIEW converge.advice AS
    SELECT a.relid, a.severity, a.attnum, a.column_name, a.finding, a.suggestion FROM converge.row_advice a
    UNION ALL SELECT a.relid, a.severity, a.attnum, a.column_name, a.finding, a.suggestion FROM converge.schema_advice a
    UNION ALL SELECT a.relid, a.severity, a.attnum, a.column_name, a.finding, a.suggestion FROM converge.unique_advice a
    UNION ALL SELECT a.relid, a.severity, a.attnum, a.column_name, a.finding, a.suggestion FROM converge.column_advice a
    UNION ALL SELECT NULL, 2, 0, NULL, 'the application takes advisory locks, and those are of one node: another one gets the same lock at the same time',
        'Where it is for one process of the whole group: SELECT converge.lease(''name'', ''1 min''); and see "Queues and cron" in the manual.'
    WHERE EXISTS (SELECT FROM converge.seen_code s WHERE s.code OPERATOR(pg_catalog.~*) '\mpg_(try_)?advisory_(xact_)?lock\M')
    UNION ALL SELECT NULL, 4, 0, NULL, 'how the application writes is not known: columns that it counts or appends to are found only if functions do it',
        'Add pg_stat_statements to shared_preload_libraries, CREATE EXTENSION pg_stat_statements; and ask again after a day.'
    WHERE NOT EXISTS (SELECT FROM converge.seen_statements);
COMMENT ON VIEW converge.advice IS 'internal: what converge.advise() says';
GRANT SELECT ON converge.advice TO PUBLIC;

-- One line for each finding, however many tables it concerns.
CREATE VIEW converge.advice_in_short AS
    SELECT a.severity, pg_catalog.count(*) AS places, (pg_catalog.array_agg(a.relid ORDER BY a.name))[1]::pg_catalog.regclass AS "table", (pg_catalog.array_agg(a.column_name ORDER BY a.name))[1] AS column_name,
        pg_catalog.concat(a.finding, CASE WHEN pg_catalog.count(*) OPERATOR(pg_catalog.>) 1 THEN pg_catalog.concat('; so it is with ', pg_catalog.array_to_string((pg_catalog.array_agg(a.name ORDER BY a.name))[2:5], ', ')) END,
            CASE WHEN pg_catalog.count(*) OPERATOR(pg_catalog.>) 5 THEN pg_catalog.format(' and %s more', pg_catalog.count(*) OPERATOR(pg_catalog.-) 5) END) AS finding,
        CASE WHEN pg_catalog.min(a.suggestion) OPERATOR(pg_catalog.=) pg_catalog.max(a.suggestion) THEN pg_catalog.min(a.suggestion)
            ELSE pg_catalog.format('SELECT * FROM converge.advise(%L); and so for each.', pg_catalog.min(a.relid::pg_catalog.regclass::pg_catalog.text)) END AS suggestion
    FROM (SELECT x.*, pg_catalog.concat(x.relid::pg_catalog.regclass, ' (' OPERATOR(pg_catalog.||) x.column_name OPERATOR(pg_catalog.||) ')') AS name FROM converge.advice x) a
    GROUP BY a.severity, a.finding;
COMMENT ON VIEW converge.advice_in_short IS 'internal: what converge.advise() says of all tables';
GRANT SELECT ON converge.advice_in_short TO PUBLIC;
