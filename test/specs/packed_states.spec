# Writers of different rows whose states share a pack neither wait for each other nor fail, and a
# writer that has waited for a row goes on from the state that the other one has packed.

setup
{
	CREATE TABLE t (id int PRIMARY KEY, v int, w int) WITH (fillfactor = 40);
	SELECT converge.replicate('t', state => 'outside') IS NOT NULL AS ok;
}
setup { INSERT INTO t SELECT i, 0, 0 FROM generate_series(1, 250) i; }

teardown { DROP TABLE t; }

session one
setup		{ SET enable_seqscan = off; SET enable_bitmapscan = off; }
step b1		{ BEGIN; }
step rr1	{ BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t WHERE id = 1; }
step s1		{ BEGIN ISOLATION LEVEL SERIALIZABLE; }
step u1		{ UPDATE t SET v = 1 WHERE id = 1; }
step d1		{ DELETE FROM t WHERE id = 3; }
step odd1	{ UPDATE t SET v = 1 WHERE id % 2 = 1; }
step all1	{ UPDATE t SET v = 1; }
step c1		{ COMMIT; }
step r1		{ ROLLBACK; }

session two
setup		{ SET enable_seqscan = off; SET enable_bitmapscan = off; }
step b2		{ BEGIN; }
step rr2	{ BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t WHERE id = 2; }
step s2		{ BEGIN ISOLATION LEVEL SERIALIZABLE; }
step u2		{ UPDATE t SET w = 2 WHERE id = 2; }
step d2		{ DELETE FROM t WHERE id = 4; }
step even2	{ UPDATE t SET w = 2 WHERE id % 2 = 0; }
step gone2	{ DELETE FROM t WHERE id % 2 = 0; }
step late2	{ UPDATE t SET w = 2 WHERE id > 100; }
step first2	{ UPDATE t SET w = 2 WHERE id BETWEEN 11 AND 60 AND id % 2 = 0; }
step c2		{ COMMIT; }

session three
step again3	{ UPDATE t SET v = 3 WHERE id = 201; }
# a state has a unit for each column that was written
step units	{ SELECT v, w, regexp_count(converge.describe(converge.state(t)), '=') AS units, count(*)
			  FROM t GROUP BY 1, 2, 3 ORDER BY 1, 2, 3; }

permutation s1 s2 u1 u2 d1 d2 c1 c2 units
permutation rr1 rr2 odd1 even2 c1 c2 units
permutation rr1 rr2 odd1 c1 gone2 c2 units
permutation b1 all1 late2 c1 units
permutation b1 all1 late2 r1 units
# what a transaction has read of the packs is not trusted once others have written
permutation b2 first2 odd1 late2 c2 units
permutation b1 b2 odd1 first2 c1 late2 c2 units
permutation b2 first2 again3 late2 c2 units
