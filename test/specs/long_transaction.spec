# A transaction takes its place in the log when it commits: one that stays open
# delays nobody, and rows of one that is rolled back never appear.

setup
{
	CREATE TABLE t (id int PRIMARY KEY, v text);
	DO $$ BEGIN PERFORM converge.replicate('t'); END $$;
}

# after the note that replicate() logs for a table that is created again
setup { CREATE TABLE mark AS SELECT coalesce(max(seq), 0) AS seq FROM converge.log; }

teardown { DROP TABLE t, mark; }

session long
step l_begin	{ BEGIN; INSERT INTO t VALUES (1, 'long'); }
step l_more		{ SAVEPOINT s; INSERT INTO t VALUES (2, 'undone'); ROLLBACK TO s; INSERT INTO t VALUES (3, 'kept'); }
step l_commit	{ COMMIT; }
step l_rollback	{ ROLLBACK; }

session short
step s_one		{ INSERT INTO t VALUES (10, 'short'); }
step s_two		{ UPDATE t SET v = 'again' WHERE id = 10; }
step s_empty	{ BEGIN; SAVEPOINT s; INSERT INTO t VALUES (11, 'undone'); ROLLBACK TO s; COMMIT; }

session reader
step entries	{ SELECT count(*) AS entries FROM converge.log l, mark m WHERE l.seq > m.seq AND coalesce(l.part, 0) = 0; }
step rows		{ SELECT * FROM (SELECT id, v FROM t) x ORDER BY id; }

permutation l_begin s_one entries s_two entries l_more l_commit entries rows
permutation l_begin s_one l_more s_two l_rollback entries rows
permutation s_empty entries l_begin l_more s_empty l_commit entries rows
