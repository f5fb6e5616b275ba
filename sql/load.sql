-- COPY FROM: rows go in many at once where that makes no difference to anybody.
SET client_min_messages = warning;
CREATE EXTENSION IF NOT EXISTS pg_converge;
SELECT format('ALTER DATABASE %I SET converge.node_name = %L', current_database(), 'london') \gexec
\c -
SET client_min_messages = warning;
CREATE TABLE load_parent (id int PRIMARY KEY);
CREATE TABLE load (
	id int PRIMARY KEY, v text DEFAULT 'none', parent int REFERENCES load_parent,
	n int CHECK (n >= 0), twice int GENERATED ALWAYS AS (n * 2) STORED,
	u int, s serial, CONSTRAINT load_u UNIQUE (u) DEFERRABLE INITIALLY DEFERRED);
SELECT converge.replicate('load_parent'), converge.replicate('load');
INSERT INTO load_parent VALUES (1);

COPY load (id, n, parent) FROM STDIN;
1	1	1
2	2	\N
\.
COPY load (id, v, n) FROM STDIN WITH (FORMAT csv, HEADER);
id,v,n
3,"a, b",3
4,,4
\.
COPY load FROM STDIN WITH (DELIMITER '|', NULL '');
5|five|1|5|50|7
\.
SELECT id, v, parent, n, twice, u, s, _converge IS NOT NULL AS stamped FROM load ORDER BY id;

-- errors name the line, and nothing stays
COPY load (id, n) FROM STDIN;
6	6
1	1
7	7
\.
\set VERBOSITY sqlstate
COPY load (id, n) FROM STDIN;
6	6
7	-7
\.
\set VERBOSITY default
COPY load (id, n) FROM STDIN;
6	6
x	7
\.
COPY load (id, n, parent) FROM STDIN;
6	6	1
7	7	2
\.
COPY load (id, u) FROM STDIN;
6	50
\.
SELECT count(*) FROM load;

-- the constraint is checked at the end of the transaction
BEGIN;
COPY load (id, u) FROM STDIN;
6	50
\.
UPDATE load SET u = 60 WHERE id = 5;
COMMIT;

-- keys that were deleted, also in the same transaction and the same load
DELETE FROM load WHERE id IN (1, 2);
SELECT count(*) FROM converge.tombstones WHERE relid = 'load'::regclass;
COPY load (id, n) FROM STDIN;
1	10
8	80
\.
SELECT count(*) FROM converge.tombstones WHERE relid = 'load'::regclass;
BEGIN;
DELETE FROM load WHERE id = 8;
COPY load (id, n) FROM STDIN;
8	81
2	20
\.
COMMIT;
SELECT count(*) FROM converge.tombstones WHERE relid = 'load'::regclass;
SELECT id, n FROM load ORDER BY id;

-- triggers of the user see each row, before and after
CREATE FUNCTION load_seen() RETURNS trigger LANGUAGE plpgsql AS
	$$BEGIN NEW.v := (SELECT count(*) FROM load); RETURN NEW; END$$;
CREATE TRIGGER seen BEFORE INSERT ON load FOR EACH ROW EXECUTE FUNCTION load_seen();
COPY load (id) FROM STDIN;
11
12
\.
SELECT id, v FROM load WHERE id > 10 ORDER BY id;
DROP TRIGGER seen ON load;

-- who may not insert may not load
CREATE ROLE load_reader;
GRANT SELECT ON load TO load_reader;
SET ROLE load_reader;
\copy load (id) FROM '/dev/null'
RESET ROLE;
GRANT INSERT (id, n) ON load TO load_reader;
GRANT USAGE ON SEQUENCE load_s_seq TO load_reader;
SET ROLE load_reader;
COPY load (id, n) FROM STDIN;
13	13
\.
RESET ROLE;

-- several batches
CREATE TABLE load_many (k text PRIMARY KEY, n int);
SELECT converge.replicate('load_many');
\getenv abs_builddir PG_ABS_BUILDDIR
\set file :abs_builddir '/results/load.data'
COPY (SELECT 'key ' || i, i FROM generate_series(1, 2500) i) TO :'file';
COPY load_many FROM :'file';
SELECT count(*), sum(n), count(DISTINCT _converge::text) FROM load_many;
SELECT converge.unreplicate('load'), converge.unreplicate('load_many'), converge.unreplicate('load_parent');
DROP TABLE load, load_many, load_parent;
DROP FUNCTION load_seen;
DROP ROLE load_reader;
SELECT format('ALTER DATABASE %I RESET converge.node_name', current_database()) \gexec
