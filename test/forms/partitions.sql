-- Partitioned tables and their partitions.

-- form: BY RANGE
CREATE TABLE t (a int, b text, PRIMARY KEY (a, b)) PARTITION BY RANGE (a int4_ops, b);
CREATE TABLE low PARTITION OF t FOR VALUES FROM (MINVALUE, MINVALUE) TO (1 + 1, 'm');
CREATE TABLE IF NOT EXISTS high PARTITION OF t (b WITH OPTIONS DEFAULT 'z', CHECK (a > 0))
    FOR VALUES FROM (2, 'm') TO (9, MAXVALUE) USING heap2 WITH (fillfactor = 70) TABLESPACE roomy;
CREATE TABLE rest PARTITION OF t DEFAULT;
INSERT INTO t VALUES (1, 'a'), (3, 'a'), (10, 'a');

-- form: BY LIST and BY HASH
CREATE TABLE t (id int, word text) PARTITION BY LIST ((lower(word)) COLLATE "C");
CREATE TABLE some_words PARTITION OF t FOR VALUES IN ('a', 'it''s', NULL) PARTITION BY HASH (id);
CREATE TABLE even PARTITION OF some_words FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE odd PARTITION OF some_words FOR VALUES WITH (MODULUS 2, REMAINDER 1);
INSERT INTO t VALUES (1, 'A'), (2, NULL), (3, 'a');

-- form: bounds from the clock
-- given: moment
BEGIN;
CREATE TABLE past PARTITION OF moment FOR VALUES FROM (MINVALUE) TO ('now');
CREATE TABLE present PARTITION OF moment FOR VALUES /* ( */ FROM (now()) TO ((clock_timestamp() + '1 day')) WITH (fillfactor = 70);
INSERT INTO moment VALUES (1, now());
COMMIT;
CREATE TABLE future (LIKE moment INCLUDING ALL);
ALTER TABLE moment ATTACH PARTITION future FOR VALUES FROM (statement_timestamp() + '2 days') TO (MAXVALUE);

-- form: bounds from the session
CREATE TABLE t (who text PRIMARY KEY) PARTITION BY LIST (who);
SET app.tenant = 'O''Neil \ Sons';
CREATE TABLE tenant PARTITION OF t FOR VALUES IN (current_setting('app.tenant'), session_user, NULL);
INSERT INTO t VALUES (session_user);

-- form: indexes that differ in their age
-- given: twins
-- varies: _n_idx\d*
CREATE TABLE low PARTITION OF twins FOR VALUES FROM (0) TO (10);
CREATE TABLE high (id int PRIMARY KEY, n int);
ALTER TABLE twins ATTACH PARTITION high FOR VALUES FROM (10) TO (20);

-- form: ATTACH PARTITION
-- given: event event_2002
ALTER TABLE IF EXISTS event ATTACH PARTITION event_2002 FOR VALUES FROM ('2002-01-01') TO ('2003-01-01');
CREATE TABLE rest (LIKE event);
INSERT INTO rest VALUES (3, '2009-01-01', 'late');
ALTER TABLE event ATTACH PARTITION rest DEFAULT;
-- elsewhere:
UPDATE event SET what = 'over';

-- form: work on one partition
-- given: event event_2003
ALTER TABLE event_2001 ADD CHECK (what <> '');
CREATE INDEX ON event_2001 (what);

-- form: ATTACH PARTITION beside other partitions
-- given: event event_2002 event_2003
ALTER TABLE event ATTACH PARTITION event_2002 FOR VALUES FROM ('2002-01-01') TO ('2003-01-01');

-- form: DETACH PARTITION
-- given: event
ALTER TABLE event DETACH PARTITION event_2001;

-- form: DETACH PARTITION CONCURRENTLY
-- given: event
ALTER TABLE event DETACH PARTITION event_2001 CONCURRENTLY;

-- form: DETACH PARTITION FINALIZE, with nothing to finish
-- given: event
-- errors: 1
ALTER TABLE event DETACH PARTITION event_2001 FINALIZE;

-- form: DROP and TRUNCATE of a partition
-- given: event
CREATE TABLE rest PARTITION OF event DEFAULT;
INSERT INTO event VALUES (3, '2009-01-01', 'late');
TRUNCATE rest;
DROP TABLE event_2001;

-- form: indexes and constraints of all partitions
-- given: event item
CREATE INDEX ON event (what);
ALTER TABLE event ADD UNIQUE (what, day), ADD CHECK (id > 0), ADD FOREIGN KEY (id) REFERENCES item;
CREATE TABLE visit (n int PRIMARY KEY, id int, day date, FOREIGN KEY (id, day) REFERENCES event);
CREATE TABLE rest PARTITION OF event DEFAULT;
ALTER TABLE event ALTER what TYPE varchar(20), ADD more int;

-- form: an index ON ONLY, and ALTER INDEX ATTACH PARTITION
-- given: event
CREATE INDEX by_what ON ONLY event (what);
CREATE INDEX CONCURRENTLY ON event_2001 (what);
ALTER INDEX by_what ATTACH PARTITION event_2001_what_idx;

-- form: an unlogged partition
-- given: event
CREATE UNLOGGED TABLE rest PARTITION OF event DEFAULT;
