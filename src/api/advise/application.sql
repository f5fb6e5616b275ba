-- What the catalogs and pg_stat_statements reveal about the application, for the rules in rules/.
-- The "seen" views describe its SQL, and the "judged" views the objects that the rules examine.
-- The limits in the head of rules.sql apply, except to the views that tools/assess.sh replaces.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.statements() RETURNS SETOF text
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 100 AS 'MODULE_PATHNAME', 'statements';
COMMENT ON FUNCTION converge_internal.statements() IS
    'internal: what pg_stat_statements has recorded for this database, if it is installed';

CREATE VIEW converge_internal.seen_statements AS
    SELECT s AS query FROM converge_internal.statements() s;
COMMENT ON VIEW converge_internal.seen_statements IS
    'internal: statements that were run in this database';
GRANT SELECT ON converge_internal.seen_statements TO PUBLIC;

CREATE VIEW converge_internal.seen_code AS
    SELECT p.prosrc AS code
    FROM pg_proc p
        JOIN pg_language l ON l.oid = p.prolang
        JOIN pg_namespace n ON n.oid = p.pronamespace
    WHERE l.lanname NOT IN ('c', 'internal')
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge', 'converge_internal')
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_proc'::regclass AND d.objid = p.oid AND d.deptype = 'e')
    UNION ALL
    SELECT s.query FROM converge_internal.seen_statements s;
COMMENT ON VIEW converge_internal.seen_code IS
    'internal: statements of the application, and its functions';

-- A row for each assignment in an UPDATE or ON CONFLICT DO UPDATE of the application.  "how" is the
-- operator or function that is applied to the column itself, such as + for n = n + 1, or = for any
-- other value.  "tail" is the text that follows the assignments.
CREATE VIEW converge_internal.seen_changes AS
    WITH updates AS (
        -- split each statement into its table, its assignments without spaces and casts, and the
        -- rest
        SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"')) AS relname,
            regexp_replace(lower(regexp_replace(m[2], '\m(?:where|from|returning)\M.*', '', 'i')),
                '["\s]|::\w+', '', 'g') AS assignments,
            substring(lower(m[2]), '\m(?:where|from|returning)\M.*') AS tail
        FROM converge_internal.seen_code c,
            unnest(ARRAY[
                '\mupdate\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)\s+(?:as\s+)?'
                    || '(?:(?!set\M)"?\w+"?\s+)?set\s+([^;]*)',
                '\minsert\s+into\s+((?:"[^"]+"|[\w.$])+)[^;]*\mdo\s+update\s+set\s+([^;]*)']) p,
            regexp_matches(c.code, p, 'gi') m
        WHERE m[1] !~ '^converge\.')
    SELECT u.relname, a[1] AS column_name, u.tail,
        CASE WHEN a[2] ~ (itself || '(,[\w$.]+\))?\)*[+]') THEN '+'
            WHEN a[2] ~ (itself || '(,[\w$.]+\))?\)*-') THEN '-'
            WHEN a[2] ~ (itself || '(,[^()]*\))?\)*\|\|') THEN '||'
            WHEN a[2] ~ concat('^\(*\w+\((\w+\.)*', a[1], '\M') THEN substring(a[2], '\w+')
            ELSE '=' END AS how
    FROM updates u,
        -- a[1] is the column and a[2] its new value; "itself" matches a value that begins with it
        regexp_matches(u.assignments, '(\w+)=((?:[^=](?!\w*=))*)', 'g') a,
        concat('^\(*(coalesce\()?(\w+\.)*', a[1], '\M') itself;
COMMENT ON VIEW converge_internal.seen_changes IS 'internal: how the application changes columns';

-- The columns that have no nulls, and the foreign keys that are enforced; see
-- src/storage/table/guarantees.h.
CREATE VIEW converge_internal.guaranteed_columns AS
    SELECT a.attrelid, a.attnum, a.attgenerated FROM pg_attribute a
    WHERE a.attnotnull AND NOT EXISTS (SELECT FROM pg_constraint k
        WHERE k.conrelid = a.attrelid AND k.contype = 'n' AND k.conkey = ARRAY[a.attnum]
            AND NOT k.convalidated);
COMMENT ON VIEW converge_internal.guaranteed_columns IS 'internal: columns without nulls';

CREATE VIEW converge_internal.guaranteed_keys AS
    SELECT k.conrelid, k.conkey, k.confrelid, k.conparentid FROM pg_constraint k
    WHERE k.contype = 'f' AND to_jsonb(k) -> 'conenforced' IS DISTINCT FROM 'false';
COMMENT ON VIEW converge_internal.guaranteed_keys IS 'internal: foreign keys that are enforced';

-- "key" is the index that replicate() has chosen, or would choose.
CREATE VIEW converge_internal.judged_tables AS
    SELECT c.oid AS relid, c.relname, c.relnamespace, r."table" IS NOT NULL AS replicated,
        CASE WHEN r."table" IS NOT NULL THEN r.key::oid ELSE (
            SELECT i.indexrelid FROM pg_index i
            WHERE i.indrelid = c.oid
                AND i.indisunique AND i.indimmediate AND i.indisvalid AND i.indpred IS NULL
                AND i.indnkeyatts = (SELECT count(*) FROM converge_internal.guaranteed_columns a
                    WHERE a.attrelid = c.oid AND a.attgenerated = ''
                        AND a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1]))
            ORDER BY i.indisprimary DESC, i.indisreplident DESC, i.indnkeyatts, i.indkey::int2[],
                i.indexrelid
            LIMIT 1) END AS key,
        c.oid::regclass AS "table", c.relkind, r.on_delete, r.granularity,
        -- once some tables are replicated, the others are probably meant to be local
        r."table" IS NOT NULL OR NOT EXISTS (SELECT FROM converge.tables) AS is_meant
    FROM pg_class c
        JOIN pg_namespace n ON n.oid = c.relnamespace
        LEFT JOIN converge.tables r ON r."table" = c.oid
    WHERE c.relkind IN ('r', 'p') AND c.relpersistence = 'p' AND NOT c.relispartition
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge', 'converge_internal')
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e')
        -- leave out the routers of shards
        AND NOT EXISTS (SELECT FROM pg_partitioned_table p
            JOIN pg_opclass o ON o.oid = p.partclass[0] AND o.opcname ~ '^shard_'
            JOIN pg_namespace s ON s.oid = o.opcnamespace AND s.nspname = 'converge'
            WHERE p.partrelid = c.oid);
COMMENT ON VIEW converge_internal.judged_tables IS
    'internal: tables that are or could be replicated';

-- The roles that can log in and update a table.  "command" has their sessions ask for the leader,
-- and "asks" says that they do so already.
CREATE VIEW converge_internal.judged_writers AS
    SELECT j.relid, COALESCE((SELECT d.asks FROM converge_internal.leader_defaults d
            WHERE d.role IN ('', r.rolname) ORDER BY d.role = '' LIMIT 1), false) AS asks,
        format('ALTER ROLE %I IN DATABASE %I SET converge.require_leader = on;', r.rolname,
            current_database()) AS command
    FROM converge_internal.judged_tables j JOIN pg_class c ON c.oid = j.relid
        JOIN pg_roles r ON r.rolcanlogin AND (r.oid = c.relowner
            OR NOT r.rolsuper AND has_table_privilege(r.oid, c.oid, 'UPDATE'));
COMMENT ON VIEW converge_internal.judged_writers IS
    'internal: the roles that may update a table, and whether they ask for the leader';

CREATE VIEW converge_internal.refused_tables AS
    SELECT j.relid, o.message, concat_ws(' ', o.detail, o.hint) AS hint
    FROM converge_internal.judged_tables j, converge.obstacles(ARRAY[j."table"]) o
    WHERE o.refused;
COMMENT ON VIEW converge_internal.refused_tables IS
    'internal: tables that replicate() would refuse';

-- "tied" says that the column is part of a foreign key or of a unique or exclusion constraint, and
-- "bounded" that a CHECK constraint gives it a lower limit.
CREATE VIEW converge_internal.judged_columns AS
    SELECT a.attrelid AS relid, a.attnum::int4 AS attnum, a.attname::text AS name,
        quote_ident(a.attname) AS quoted, t.typname, t.typcategory, t.typbasetype, a.atttypid,
        pg_get_expr(d.adbin, d.adrelid) AS value_default,
        EXISTS (SELECT FROM pg_index i
            WHERE i.indexrelid = j.key AND a.attnum = ANY (i.indkey)) AS in_key,
        EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = a.attrelid AND k.contype IN ('f', 'u', 'x')
                AND a.attnum = ANY (k.conkey)) AS tied,
        EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = a.attrelid AND k.contype = 'c' AND k.conkey = ARRAY[a.attnum]
                AND pg_get_constraintdef(k.oid) ~ '>=? ') AS bounded,
        j."table", j.relname, j.replicated, t.typnamespace, a.attidentity, a.attnotnull,
        COALESCE(NULLIF(t.typbasetype, 0), a.atttypid)::regtype AS base_type,
        -- the column is merged together with other columns
        COALESCE(j.granularity = 'row', false)
            OR EXISTS (SELECT FROM pg_constraint k
                WHERE k.conrelid = a.attrelid AND k.contype = 'c' AND a.attnum = ANY (k.conkey)
                    AND cardinality(k.conkey) > 1)
            OR EXISTS (SELECT FROM pg_partitioned_table p
                WHERE p.partrelid = a.attrelid AND a.attnum = ANY (p.partattrs)) AS is_grouped,
        -- a view, policy, trigger or the like keeps its type from being changed
        EXISTS (SELECT FROM pg_depend u
            WHERE u.refclassid = 'pg_class'::regclass AND u.refobjid = a.attrelid
                AND u.refobjsubid = a.attnum AND u.deptype = 'n'
                AND u.classid <> 'pg_constraint'::regclass AND NOT EXISTS (
                    SELECT FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                    WHERE g.oid = u.objid AND p.proname = 'lo_manage')) AS has_dependents
    FROM converge_internal.judged_tables j
        JOIN pg_attribute a ON a.attrelid = j.relid
        JOIN pg_type t ON t.oid = a.atttypid
        LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
    WHERE a.attnum > 0 AND NOT a.attisdropped AND a.attname <> '_converge' AND a.attgenerated = '';
COMMENT ON VIEW converge_internal.judged_columns IS
    'internal: the columns of converge_internal.judged_tables';

-- "is_plain" says that the index has only stored columns, and no expressions.
CREATE VIEW converge_internal.judged_indexes AS
    SELECT j.relid, j."table", j.on_delete, j.granularity, i.indexrelid, x.relname AS name,
        i.indisunique, i.indisexclusion, i.indnkeyatts, i.indkey::int2[] AS attnums,
        i.indexprs IS NOT NULL AS has_expression, i.indnullsnotdistinct,
        i.indexrelid IS NOT DISTINCT FROM j.key AS is_key, c.names, c.quoted,
        c.n = i.indnatts AS is_plain
    FROM converge_internal.judged_tables j
        JOIN pg_index i ON i.indrelid = j.relid
        JOIN pg_class x ON x.oid = i.indexrelid,
        LATERAL (SELECT string_agg(a.attname, ', ' ORDER BY k.place) AS names,
                string_agg(quote_ident(a.attname), ', ' ORDER BY k.place) AS quoted,
                count(*) FILTER (WHERE a.attgenerated = '') AS n
            FROM unnest(i.indkey::int2[]) WITH ORDINALITY k (attnum, place)
                JOIN pg_attribute a ON a.attrelid = j.relid AND a.attnum = k.attnum) c
    WHERE i.indisvalid
        -- leave out the index by which we find the rows of a table without a key
        AND i.indexrelid NOT IN (SELECT r.key_index FROM converge.replicated r
            WHERE r.relid = j.relid AND j.key IS NULL);
COMMENT ON VIEW converge_internal.judged_indexes IS
    'internal: the indexes of converge_internal.judged_tables';

-- Unique and exclusion constraints that neither a majority nor a single node enforces for all.
CREATE VIEW converge_internal.local_constraints AS
    SELECT i.*,
        -- the command for a trigger that allows writes to these columns only on this node
        CASE WHEN current_setting('converge.node_name', true) <> '' THEN
            format('CREATE TRIGGER %I BEFORE INSERT OR UPDATE%s ON %s '
                    || 'FOR EACH ROW EXECUTE FUNCTION converge.only_at(%L);', i.name,
                CASE WHEN i.is_plain AND NOT i.indnullsnotdistinct THEN ' OF ' || i.quoted END,
                i."table", current_setting('converge.node_name', true)) END AS only_at
    FROM converge_internal.judged_indexes i
    WHERE (i.indisunique OR i.indisexclusion) AND NOT i.is_key
        AND NOT EXISTS (SELECT FROM converge.guards g
            WHERE g.index_name::name = i.name AND parse_ident(g.table_name)
                = (pg_identify_object_as_address('pg_class'::regclass, i.relid, 0)).object_names)
        AND NOT EXISTS (SELECT FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
            WHERE g.tgrelid = i.relid AND p.proname = 'only_at' AND g.tgenabled IN ('O', 'A')
                -- for each row, before INSERT and UPDATE, of these columns at least
                AND g.tgtype & 23 = 23 AND g.tgqual IS NULL
                AND (g.tgattr::text = ''
                    OR NOT i.indnullsnotdistinct AND g.tgattr::int2[] @> i.attnums));
COMMENT ON VIEW converge_internal.local_constraints IS
    'internal: constraints that each node checks only locally';

CREATE VIEW converge_internal.judged_triggers AS
    SELECT j.relid, j."table", g.tgname AS name, g.tgtype & 1 = 1 AS is_for_rows,
        g.tgenabled = 'O' AS is_local, g.tgenabled IN ('A', 'R') AS is_replica, p.prosrc AS code,
        g.tgtype & 18 = 18 AS is_before_update, encode(g.tgargs, 'escape') AS arguments
    FROM converge_internal.judged_tables j
        JOIN pg_trigger g ON g.tgrelid = j.relid
        JOIN pg_proc p ON p.oid = g.tgfoid
    WHERE NOT g.tgisinternal AND g.tgname !~ '^((~~|!)converge_|~branch(_children)?$)';
COMMENT ON VIEW converge_internal.judged_triggers IS 'internal: the triggers of the application';

-- The columns in which the application keeps its next id, as Zabbix and JPA's table generators do.
-- They are recognized by their name in a narrow table, or by an increment with RETURNING.  A column
-- is left out if its numbers were seen to go into a unique column besides the key: a duplicate
-- there is quarantined, and loses nothing.
CREATE VIEW converge_internal.number_tables AS
    SELECT c.relid, c.attnum, c.name, c.quoted, j.relnamespace, j."table", j.replicated, j.is_meant
    FROM converge_internal.judged_columns c JOIN converge_internal.judged_tables j
        ON j.relid = c.relid
    WHERE c.atttypid::regtype IN ('int4'::regtype, 'int8'::regtype, 'numeric'::regtype)
        AND NOT c.tied
        AND (c.relid, c.name) NOT IN (SELECT n.relid, n.name
            FROM converge_internal.numbering_columns n)
        AND (c.name ~* ('^(next_?(id|val|value|hi|hi_value|no|nr|num|number|key|seq)'
                    || '|seq(uence)?_(id|count|value|next_hi_value))$')
                AND (SELECT count(*) FROM converge_internal.judged_columns o
                    WHERE o.relid = c.relid) <= 4
            OR (lower(j.relname), lower(c.name)) IN (
                SELECT s.relname, s.column_name FROM converge_internal.seen_changes s
                WHERE s.how = '+' AND s.tail ~ concat('\mreturning\M.*\m', s.column_name, '\M')));
COMMENT ON VIEW converge_internal.number_tables IS 'internal: columns that hold the next id';

-- For each column in which the last write wins: how it is updated, and its past conflicts.
CREATE VIEW converge_internal.column_writes AS
    WITH updated AS (
        SELECT c.relid, c.attnum, array_agg(DISTINCT s.how) AS how
        FROM converge_internal.judged_columns c
            JOIN (SELECT DISTINCT * FROM converge_internal.seen_changes s) s
                ON s.relname = lower(c.relname) AND s.column_name = lower(c.name)
        -- n = n + 1 for a range of rows renumbers them, and is no counter
        WHERE s.tail IS NULL OR s.tail !~ '\mwhere\M' OR s.tail !~ '[<>]'
            OR EXISTS (SELECT FROM converge_internal.judged_columns k WHERE k.relid = c.relid
                AND k.in_key
                AND s.tail ~ concat('\m', regexp_replace(lower(k.name), '\W', '.', 'g'),
                    '\M"?\s*='))
        GROUP BY c.relid, c.attnum)
    SELECT c.*, COALESCE(u.how, '{}') AS how, COALESCE(o.conflicts, 0) AS conflicts, o.had_arrays
    FROM converge_internal.judged_columns c
        LEFT JOIN updated u ON u.relid = c.relid AND u.attnum = c.attnum
        LEFT JOIN converge_internal.conflicted_columns o ON o.relid = c.relid AND o.name = c.name
    WHERE (u.how IS NOT NULL OR o.conflicts > 0 OR c.typcategory = 'A' OR c.typname = 'jsonb')
        AND NOT c.in_key AND NOT c.tied
        AND c.typnamespace::regnamespace::text <> 'converge'
        AND c.relid NOT IN (SELECT n.relid FROM converge_internal.number_tables n)
        AND NOT EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name::text = c.name);
COMMENT ON VIEW converge_internal.column_writes IS
    'internal: how columns without a strategy are written';

-- The columns of converge_internal.column_writes with a guess at what they are.  "meaning" is the
-- strategy that the column needs, or else "bounded" (counted down to a limit), "list" or NULL.
CREATE VIEW converge_internal.column_meanings AS
    SELECT c.*, CASE WHEN c.conflicts > 0 THEN 1 ELSE 2 END AS severity,
        NULLIF(c.conflicts, 0) || CASE c.conflicts WHEN 1 THEN ' conflict' ELSE ' conflicts' END
            || ' so far' AS detail,
        CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.bounded AND '-' = ANY (c.how)
                THEN 'bounded'
            WHEN o.gives_numbers THEN 'max'
            WHEN c.typcategory = 'N' AND c.how && '{+,-}' THEN 'counter'
            WHEN c.how && '{greatest}' THEN 'max'
            WHEN c.how && '{least}' THEN 'min'
            WHEN c.typcategory = 'A' AND (c.conflicts > 0
                OR c.how && '{||,array_append,array_prepend,array_cat,array_remove}') THEN 'set'
            WHEN c.typname = 'jsonb' AND (c.how && '{||,jsonb_set,jsonb_insert}' OR c.conflicts > 0)
                THEN CASE WHEN c.had_arrays OR c.value_default ~ '^''\[' OR EXISTS (
                        SELECT FROM pg_stats t
                        WHERE t.tablename = c.relname AND t.attname::text = c.name
                            AND format('%I.%I', t.schemaname, t.tablename) = c."table"::text
                            AND t.most_common_vals::text ~ '^\{"?\[')
                    THEN 'list' ELSE 'jsonb_merge' END
            WHEN c.typcategory = 'S' AND c.how && '{||,concat}' THEN 'list'
            WHEN c.conflicts > 0 THEN COALESCE(o.strategy, 'siblings') END AS meaning,
        o.updates
    FROM converge_internal.column_writes c
        LEFT JOIN converge_internal.conflicted_columns o ON o.relid = c.relid AND o.name = c.name;
COMMENT ON VIEW converge_internal.column_meanings IS 'internal: how columns should be merged';
