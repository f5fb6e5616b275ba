-- The tables of client.pl.  Each of its writes has a token.  It puts that into "mark", and into the
-- column "writer" of the rows that it updates.  "replaces" has the writers that these had before.
CREATE TABLE mark (token text PRIMARY KEY, node text NOT NULL, replaces text[] NOT NULL);
CREATE TABLE job (id serial PRIMARY KEY, writer text NOT NULL, taken bool NOT NULL DEFAULT false);
CREATE INDEX ON job (id) WHERE NOT taken;
CREATE TABLE person (id serial PRIMARY KEY, name text NOT NULL UNIQUE, writer text NOT NULL);
CREATE TABLE counter (name text PRIMARY KEY, value int NOT NULL, writer text NOT NULL);
CREATE TABLE account (id int PRIMARY KEY, balance int NOT NULL, writer text NOT NULL);
CREATE TABLE transfer (token text PRIMARY KEY, source int, target int, amount int);
INSERT INTO counter VALUES ('locked', 0, 'first locked'), ('compared', 0, 'first compared');
INSERT INTO account SELECT i, 100, 'first ' || i FROM generate_series(1, 5) i;
