--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.2.0'" to load this file. \quit

-- From 0.1.0 to 0.2.0.  No column is added to a table of 0.1.0: an older
-- library, on a standby that is promoted or after a way back, reads them too.

-- Nobody else may have put something into the schema that we would call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

-- Indexes of our tables, and the order of the own log.  0.1.0 wrote to one
-- index of each table, and so REINDEX CONCURRENTLY could leave entries out; its
-- VACUUM FULL could put the own log out of order.  If this meets a deadlock with
-- a transaction of somebody else, it is this that fails, and can be repeated.
SET LOCAL deadlock_timeout = '100ms';
SET LOCAL enable_indexscan = off;
SET LOCAL enable_indexonlyscan = off;
SET LOCAL enable_bitmapscan = off;
DELETE FROM converge.progress AS p USING converge.progress AS q
	WHERE p.origin OPERATOR(pg_catalog.=) q.origin
		AND (p.seq, p.ctid) OPERATOR(pg_catalog.<) (q.seq, q.ctid);
DELETE FROM converge.replicated AS p USING converge.replicated AS q
	WHERE p.relid OPERATOR(pg_catalog.=) q.relid
		AND (p.since, p.ctid) OPERATOR(pg_catalog.<) (q.since, q.ctid);
DELETE FROM converge.tombstones AS p USING converge.tombstones AS q
	WHERE p.relid OPERATOR(pg_catalog.=) q.relid AND p.keyhash OPERATOR(pg_catalog.=) q.keyhash
	AND p.key OPERATOR(pg_catalog.=) q.key
	AND (converge.changed_at(p.state), p.ctid)
		OPERATOR(pg_catalog.<) (converge.changed_at(q.state), q.ctid);
REINDEX TABLE converge.tombstones;
REINDEX TABLE converge.quarantine;
REINDEX TABLE converge.replicated;
REINDEX TABLE converge.replicated_columns;
REINDEX TABLE converge.column_strategies;
REINDEX TABLE converge.conflict_log;
REINDEX TABLE converge.descriptors;
REINDEX TABLE converge.origins;
REINDEX TABLE converge.progress;
REINDEX TABLE converge.log_0;
REINDEX TABLE converge.log_1;
REINDEX TABLE converge.log_2;
REINDEX TABLE converge.log_3;
REINDEX TABLE converge.log_4;
REINDEX TABLE converge.log_5;
REINDEX TABLE converge.log_6;
REINDEX TABLE converge.log_7;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_0
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_0 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_0 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_1
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_1 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_1 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_2
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_2 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_2 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_3
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_3 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_3 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_4
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_4 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_4 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_5
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_5 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_5 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_6
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_6 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_6 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_7
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_7 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_7 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
RESET enable_indexscan;
RESET enable_indexonlyscan;
RESET enable_bitmapscan;


-- Two functions have got further arguments.  They are changed where they are, for functions and
-- views of users may call them, and rights on them were given and taken.
CREATE FUNCTION converge.new_replicate("table" regclass, key name DEFAULT NULL,
    granularity text DEFAULT 'column', on_delete text DEFAULT 'lww',
    state text DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate';
CREATE FUNCTION converge.new_replicate_schema(schema name, exclude name[] DEFAULT NULL,
    future boolean DEFAULT NULL) RETURNS SETOF regclass
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_schema';
UPDATE pg_catalog.pg_proc AS p SET pronargs = n.pronargs, pronargdefaults = n.pronargdefaults,
	proargtypes = n.proargtypes, proargnames = n.proargnames,
	proargdefaults = n.proargdefaults, proisstrict = n.proisstrict
	FROM pg_catalog.pg_proc AS n
	WHERE p.pronamespace OPERATOR(pg_catalog.=) n.pronamespace
	AND n.pronamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace
	AND p.proname OPERATOR(pg_catalog.=) ANY ('{replicate,replicate_schema}')
	AND n.proname OPERATOR(pg_catalog.=) pg_catalog.concat('new_', p.proname);
DROP FUNCTION converge.new_replicate(regclass, name, text, text, text);
DROP FUNCTION converge.new_replicate_schema(name, name[], boolean);

--- before INSERT INTO converge.replicated
-- Definitions are noted before the first table of ours is replicated, whose columns have no past.
CREATE FUNCTION converge.note_definitions() RETURNS void
	AS 'MODULE_PATHNAME' LANGUAGE C;
SELECT converge.note_definitions();
DROP FUNCTION converge.note_definitions();
--- end
-- Strategies go with a dump as labels of their columns (src/node/catalog/dump.c).
DO $$
DECLARE
    s record;
BEGIN
    FOR s IN SELECT c.relid, a.attname, c.strategy, c.replica, c.stamp
        FROM converge.column_strategies c JOIN pg_catalog.pg_attribute a
        ON a.attrelid OPERATOR(pg_catalog.=) c.relid AND a.attname OPERATOR(pg_catalog.=) c.attname
    LOOP
        EXECUTE pg_catalog.format('SECURITY LABEL FOR pg_converge ON COLUMN %s.%I IS %L',
            s.relid::pg_catalog.regclass, s.attname,
            pg_catalog.concat_ws(' ', s.stamp, s.replica, s.strategy));
    END LOOP;
END $$;
