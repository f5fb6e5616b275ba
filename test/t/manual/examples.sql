-- What the examples of each page take for granted.  examples.pl runs it as a migration.

-- overview.md
CREATE TABLE letters (id int PRIMARY KEY, document oid);
CREATE TABLE orders (id serial PRIMARY KEY, amount int);

-- consistency.md
CREATE TABLE orders (id int PRIMARY KEY, amount int);
CREATE TABLE stock (id int PRIMARY KEY);
CREATE TABLE profile (id int PRIMARY KEY, name text);
INSERT INTO profile VALUES (1);

-- feeds.md
CREATE TABLE price (id int PRIMARY KEY);

-- ids.md
CREATE TABLE messages (id serial PRIMARY KEY, body text);
CREATE TABLE search (id int PRIMARY KEY, words tsvector);
CREATE SEQUENCE invoice_no;

-- migrations.md
CREATE TABLE login (name text PRIMARY KEY);
INSERT INTO login VALUES ('ann');
CREATE TABLE cart (id serial PRIMARY KEY, item text);

-- moving.md
CREATE TABLE item (id int PRIMARY KEY, stock int);

-- monitoring.md
CREATE TABLE t (id int PRIMARY KEY);
INSERT INTO t VALUES (5);

-- conflicts.md
CREATE TABLE model (name text, version int, source text, PRIMARY KEY (name, version));
CREATE TABLE ticket (id int PRIMARY KEY, number int UNIQUE);
CREATE TABLE report (region text, day date, PRIMARY KEY (region, day));
CREATE TABLE address (id int PRIMARY KEY, mail text UNIQUE);
CREATE TABLE member (id int PRIMARY KEY, address int REFERENCES address);
CREATE TABLE log (id int PRIMARY KEY, address int);
CREATE TABLE person (id int PRIMARY KEY, name text);
CREATE TABLE comment (id int PRIMARY KEY, ticket int REFERENCES ticket (number));
CREATE TABLE folder (id int PRIMARY KEY, parent int REFERENCES folder);

-- queues.md
CREATE FUNCTION send_digest() RETURNS int RETURN 1;
CREATE FUNCTION do_task(text) RETURNS int RETURN 1;

-- regions.md
CREATE TABLE product (id int PRIMARY KEY, name text);

-- replication.md
CREATE TABLE cart (id serial PRIMARY KEY, item text);

-- row_states.md
CREATE TABLE t (id int PRIMARY KEY);

-- strategies.md
CREATE TABLE stock (id int PRIMARY KEY, quantity int);
CREATE TABLE doc (id int PRIMARY KEY, j jsonb);
SELECT converge.set_strategy('doc', 'j', 'jsonb_merge');
INSERT INTO doc VALUES (0, '{"size": 1, "color": "red"}');
CREATE SCHEMA app;
SELECT converge.replicate_schema('app', future => true);
CREATE TABLE app.booking (id int PRIMARY KEY, state text, guests int);
CREATE TABLE customer (id int PRIMARY KEY, address text);
INSERT INTO customer VALUES (7);

-- types.md
SET search_path = public, converge;
CREATE TABLE seats (id int PRIMARY KEY, free bcounter);
CREATE TABLE carts (id int PRIMARY KEY, c cart);
INSERT INTO carts VALUES (1, '{"book": 1, "pen": 1}');

-- crdt_types.md
SET search_path = public, converge;
CREATE TABLE doc (id int PRIMARY KEY, owner mvreg);
CREATE TABLE users (id int PRIMARY KEY, m ormap);
CREATE TABLE t (id int PRIMARY KEY, m ormap);
INSERT INTO doc VALUES (1, mvreg());
INSERT INTO t VALUES (1, put(ormap(), '{stock}', bcounter(0) + 5));

-- unique.md
CREATE TABLE users (id serial PRIMARY KEY, name text);
CREATE UNIQUE INDEX users_name ON users (name);

-- manual_configuration.md
CREATE TABLE cart (id serial PRIMARY KEY, item text);
CREATE TABLE customer (id int PRIMARY KEY, name text);
INSERT INTO customer VALUES (1, 'ann');
