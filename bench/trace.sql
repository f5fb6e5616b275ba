-- bench/trace.sql: a recorded editing session, as expressions in PL/pgSQL, and what
-- its text costs to change and to merge.  Run by bench/types.sh, which has put
-- the trace into bench_raw: JSON in the form of github.com/josephg/editing-traces.
\set QUIET on
\set ON_ERROR_STOP on
SET client_min_messages = warning;
SET search_path = public, app, converge;

CREATE TABLE bench_trace AS
SELECT row_number() OVER (ORDER BY t.i, p.i) AS n, (edit ->> 0)::int + 1 AS pos, (edit ->> 1)::int AS deleted, edit ->> 2 AS inserted
FROM (SELECT line::jsonb AS trace FROM bench_raw) raw,
     jsonb_array_elements(trace -> 'txns') WITH ORDINALITY t(txn, i),
     jsonb_array_elements(txn -> 'patches') WITH ORDINALITY p(edit, i);

CREATE FUNCTION bench_replay(d document, first int, last int) RETURNS document LANGUAGE plpgsql AS $$
DECLARE
    e record;
BEGIN
    FOR e IN SELECT * FROM bench_trace WHERE n BETWEEN first AND last ORDER BY n LOOP
        IF e.deleted > 0 THEN d := delete(d, e.pos, e.deleted); END IF;
        IF e.inserted <> '' THEN d := insert(d, e.pos, e.inserted); END IF;
    END LOOP;
    RETURN d;
END $$;

CREATE TABLE bench_replayed (edits int, seconds numeric, characters int, bytes int, d document);
CREATE TABLE bench_merged (edits int, ms numeric);
CREATE TABLE app.bench_text (id int PRIMARY KEY, t text);
CREATE TABLE app.bench_document (id int PRIMARY KEY, d document);
CREATE TABLE app.bench_once (id int PRIMARY KEY, d document);

-- The fastest of some executions, in milliseconds.
CREATE FUNCTION bench_fastest(statement text, OUT ms numeric) LANGUAGE plpgsql AS $$
DECLARE
    start timestamptz;
BEGIN
    FOR i IN 1 .. 10 LOOP
        start := clock_timestamp();
        EXECUTE statement;
        ms := least(ms, extract(epoch FROM clock_timestamp() - start) * 1000);
    END LOOP;
    ms := round(ms, 1);
END $$;

DO $$
DECLARE
    total int := (SELECT count(*) FROM bench_trace);
    start timestamptz;
    d document;
    a document;
    b document;
    n int;
BEGIN
    FOREACH n IN ARRAY ARRAY[1000, 20000, total] LOOP
        start := clock_timestamp();
        d := bench_replay(document(), 1, n);
        INSERT INTO bench_replayed VALUES (n, round(extract(epoch FROM clock_timestamp() - start), 2), length(d), octet_length(document_send(d)), d);
    END LOOP;
    IF value(d) <> (SELECT line::jsonb ->> 'endContent' FROM bench_raw) THEN
        RAISE EXCEPTION 'the trace does not end in its text';
    END IF;
    FOREACH n IN ARRAY ARRAY[20000, 40000, 80000] LOOP
        d := bench_replay(document(), 1, 1000);
        a := bench_replay(d, 1001, n);
        b := bench_replay(d, 1001, n);
        start := clock_timestamp();
        d := merge(a, b);
        INSERT INTO bench_merged VALUES (n, round(extract(epoch FROM clock_timestamp() - start) * 1000, 1));
    END LOOP;
END $$;

INSERT INTO bench_document SELECT 1, d FROM bench_replayed ORDER BY edits DESC LIMIT 1;
INSERT INTO bench_text SELECT 1, d::text FROM bench_document;
INSERT INTO bench_once SELECT 1, document(t) FROM bench_text;

\pset format unaligned
\pset tuples_only on
\echo
\echo 'A recorded session, edit by edit as `d := insert(d, ...)` and `d := delete(d, ...)`:'
\echo
\echo '| edits | characters at the end | seconds | bytes |'
\echo '| ---: | ---: | ---: | ---: |'
SELECT format('| %s | %s | %s | %s |', edits, characters, seconds, bytes) FROM bench_replayed ORDER BY edits;
\echo
\echo 'Its text in a replicated table, one character inserted in the middle; and two branches merged, each with so many edits:'
\echo
\echo '| | ms |'
\echo '| --- | ---: |'
SELECT format('| `UPDATE`, %s | %s |', what, bench_fastest(statement))
FROM (VALUES ('column of type text', 'UPDATE bench_text SET t = overlay(t placing ''x'' from 50000 for 0)'),
             ('document, inserted at once', 'UPDATE bench_once SET d = insert(d, 50000, ''x'')'),
             ('document, of the whole session', 'UPDATE bench_document SET d = insert(d, 50000, ''x'')')) v(what, statement);
ALTER TABLE bench_document ALTER d SET COMPRESSION pglz;
UPDATE bench_document SET d = insert(d, 50000, 'x');
SELECT format('| the same with `COMPRESSION pglz` | %s |', bench_fastest('UPDATE bench_document SET d = insert(d, 50000, ''x'')'));
SELECT format('| merge, %s edits | %s |', edits, ms) FROM bench_merged ORDER BY edits;
