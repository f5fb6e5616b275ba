--
-- What applications do with replicated tables: INSERT by position, ids,
-- triggers that copy rows
--
SET client_min_messages = warning;
CREATE EXTENSION IF NOT EXISTS pg_converge;
SELECT format('ALTER DATABASE %I SET converge.node_name = %L', current_database(), 'london') \gexec
\c -
SET client_min_messages = notice;

--
-- INSERT without a column list, after the table has grown
--
CREATE TABLE price (id int PRIMARY KEY, name text);
SELECT converge.replicate('price');
INSERT INTO price VALUES (1, 'pen');
INSERT INTO price VALUES (2, 'ink', 5);
ALTER TABLE price ADD old_price numeric, ADD "new price" numeric;
INSERT INTO price VALUES (2, 'ink', NULL, 5);
INSERT INTO price VALUES (2, 'ink', 4, 5);
INSERT INTO price VALUES (2, 'ink', DEFAULT, 4, 5), (3, 'cap', NULL, 4, 5);
PREPARE add_price AS INSERT INTO price VALUES ($1, $2, $3, $4);
INSERT INTO price (id, name, "new price") VALUES (2, 'ink', 5);
INSERT INTO price VALUES (3, 'cap', DEFAULT, 4, 5);
-- whole rows, as in a dump: the state that comes along is not taken over
CREATE TABLE copied AS SELECT * FROM price;
DELETE FROM price;
INSERT INTO price SELECT * FROM copied;
SELECT id, name, old_price, "new price", converge.writer(_converge) FROM price ORDER BY id;
ALTER TABLE price DROP COLUMN _converge;

--
-- Sequences give out this node's numbers
--
CREATE TABLE orders (id serial PRIMARY KEY, customer text);
INSERT INTO orders (customer) VALUES ('before');
SELECT converge.replicate('orders');
SELECT converge.next_id();
SELECT converge.own_sequences(3, 0), converge.own_sequences(1, 1);
SELECT converge.own_sequences(3, 8);
INSERT INTO orders (customer) VALUES ('a'), ('b') RETURNING id;
INSERT INTO orders VALUES (100, 'of another node');
SELECT setval(pg_get_serial_sequence('orders', 'id'), coalesce(max(id), 1), max(id) IS NOT NULL) FROM orders;
INSERT INTO orders (customer) VALUES ('after a reset') RETURNING id;
DO $$ DECLARE n bigint; BEGIN n := setval('orders_id_seq', 150); END $$;
INSERT INTO orders (customer) VALUES ('after a function') RETURNING id;
SELECT n FROM (SELECT 1 + setval('orders_id_seq', 170) OFFSET 0) s(n);
INSERT INTO orders (customer) VALUES ('after an expression') RETURNING id;
ALTER SEQUENCE orders_id_seq RESTART WITH 200;
INSERT INTO orders (customer) VALUES ('after a restart') RETURNING id;
TRUNCATE orders RESTART IDENTITY;
INSERT INTO orders (customer) VALUES ('from the beginning') RETURNING id;
CREATE TABLE late (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, v text);
SELECT converge.replicate('late');
ALTER TABLE late ADD no serial;
INSERT INTO late (v) VALUES ('x'), ('y') RETURNING id;
INSERT INTO late (v) VALUES ('z') RETURNING id, no;

-- one that the application asks itself
CREATE SEQUENCE asking_seq;
CREATE TABLE asking (id bigint PRIMARY KEY, v text);
SELECT converge.replicate('asking');
ALTER TABLE asking ALTER id SET DEFAULT nextval('asking_seq');
SELECT converge.own_sequences(3, 8);
SELECT nextval('asking_seq'), nextval('asking_seq');

-- wherever a sequence is named: a text, a function, a trigger, a domain, nowhere; and one that counts down
CREATE SCHEMA "My shop";
SET search_path = "My shop", public;
CREATE TABLE scratch (); -- in a schema without tables they would be shared at once
CREATE SEQUENCE "Texts"; CREATE SEQUENCE codes; CREATE SEQUENCE by_trigger; CREATE SEQUENCE slips; CREATE SEQUENCE receipts;
CREATE SEQUENCE turn MAXVALUE 3 CYCLE; CREATE SEQUENCE pooled INCREMENT BY 50;
CREATE FUNCTION next_code() RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN 'C' || lpad(nextval('codes')::text, 4, '0'); END $$;
CREATE FUNCTION code(prefix text) RETURNS text LANGUAGE sql AS $$ SELECT prefix || "My shop".next_code() $$;
CREATE FUNCTION number_it() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN SELECT nextval('by_trigger') INTO NEW."No"; RETURN NEW; END $$;
CREATE DOMAIN slip AS int DEFAULT nextval('slips');
CREATE TABLE bill (id int DEFAULT nextval('"My shop"."Texts"'::text) PRIMARY KEY, code text DEFAULT code('x'), "No" int, slip slip,
	draft bigint GENERATED ALWAYS AS IDENTITY (INCREMENT BY -1), receipt text);
CREATE TRIGGER number_it BEFORE INSERT ON bill FOR EACH ROW EXECUTE FUNCTION number_it();
INSERT INTO bill DEFAULT VALUES;
SELECT d.sequence::regclass, a.attname FROM converge_internal.drawn_sequences d JOIN pg_attribute a ON attrelid = relid AND a.attnum = d.attnum
WHERE relid = 'bill'::regclass ORDER BY a.attnum;
DELETE FROM converge.own_numbers;
\c -
SET search_path = "My shop", public;
SELECT converge.replicate('bill');
SELECT converge.own_sequences(2, 8);
INSERT INTO bill (receipt) SELECT 'R' || nextval('receipts') FROM generate_series(1, 2);
SELECT id, code, "No", slip, draft, receipt FROM bill ORDER BY id;
SELECT nextval('turn'), nextval('turn'), nextval('pooled'), nextval('pooled');

-- behind rows of other nodes a sequence is only until the function is called again
INSERT INTO bill (id, draft) OVERRIDING SYSTEM VALUE VALUES (17, -17);
SELECT last_value FROM "Texts";
SELECT converge.own_sequences(2, 8);
SELECT last_value, is_called FROM "Texts";
SELECT last_value, is_called FROM bill_draft_seq;
INSERT INTO bill DEFAULT VALUES RETURNING id, draft;
CREATE SEQUENCE later;
SELECT nextval('later'), nextval('later');
RESET search_path;
SET client_min_messages = warning;
SELECT converge.own_sequences(3, 8) > 8 AS found;
SET client_min_messages = notice;

--
-- Values for defaults
--
CREATE TABLE event (id bigint DEFAULT converge.next_id() PRIMARY KEY, u uuid DEFAULT converge.uuid7());
INSERT INTO event SELECT FROM generate_series(1, 1000);
SELECT count(*), bool_and(id & 4095 = 3) AS of_this_node, bool_and(u::text ~ '^.{14}7.{4}[89ab]') AS version_7 FROM event;
SELECT bool_and(id > before) AS ids_ascend, bool_and(u > u_before) AS uuids_ascend
FROM (SELECT id, u, lag(id) OVER w AS before, lag(u) OVER w AS u_before FROM event WINDOW w AS (ORDER BY ctid)) e;

--
-- A trigger that keeps old rows
--
CREATE TABLE "my.table" (id int PRIMARY KEY, v text);
CREATE TABLE history (id int, v text);
CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS
    'BEGIN INSERT INTO history SELECT OLD.*; RETURN OLD; END';
CREATE TRIGGER keep BEFORE DELETE ON "my.table" FOR EACH ROW EXECUTE FUNCTION keep();
CREATE FUNCTION archive() RETURNS void LANGUAGE sql AS 'INSERT INTO history SELECT * FROM public."my.table"';
SELECT converge.replicate('"my.table"');
CREATE OR REPLACE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS
    'BEGIN INSERT INTO history SELECT (jsonb_populate_record(NULL::history, to_jsonb(OLD))).*; RETURN OLD; END';
DROP FUNCTION archive();
CREATE VIEW shown AS SELECT * FROM "my.table";
SELECT * FROM converge.table_risks('"my.table"');
DROP VIEW shown;
CREATE VIEW shown AS SELECT id, v FROM "my.table";
SELECT * FROM converge.table_risks('"my.table"');
INSERT INTO "my.table" VALUES (1, 'kept');
DELETE FROM "my.table";
SELECT * FROM history;

SET client_min_messages = warning;
DROP VIEW shown;
DROP TABLE price, copied, orders, late, event, "my.table", history;
DROP FUNCTION keep;
DROP SCHEMA "My shop" CASCADE;
