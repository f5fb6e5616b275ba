# As insert_after_delete, of columns that merge: whatever the order of the
# stamps, the row begins anew, and what the delete saw is gone, even from a
# value that can only grow.

setup
{
	CREATE TABLE t (id int NOT NULL, u int, n int, c converge.pncounter, x converge.maxreg);
	-- checked before the primary key
	CREATE UNIQUE INDEX t_u ON t (u);
	ALTER TABLE t ADD PRIMARY KEY (id);
	SELECT converge.replicate('t') IS NOT NULL AS ok;
	SELECT converge.set_strategy('t', 'n', 'counter') IS NOT NULL AS ok;
	INSERT INTO t VALUES (1, 1, 10, 10, 9);
}

teardown
{
	DROP TABLE t;
}

session deleter
step d_begin	{ BEGIN; }
step d_delete	{ DELETE FROM t WHERE id = 1; }
step d_commit	{ COMMIT; }

session inserter
step i_insert	{ INSERT INTO t VALUES (1, 50, 3, 5, 1); }
step i_update	{ UPDATE t SET n = n + 1, c = c OPERATOR(converge.+) 1; }

session holder
step h_begin	{ BEGIN; INSERT INTO t VALUES (99, 50, 0, 0, 0); }
step h_rollback	{ ROLLBACK; }

session reader
step r_rows		{ SELECT id, n, c::bigint, x::numeric, converge.describe(converge.state(t)) ~ ' d [{]' AS knows_the_delete FROM t; }
step r_graves	{ SELECT count(*) AS tombstones FROM converge.tombstones WHERE relid = 't'::regclass; }

# after the delete
permutation d_delete i_insert r_rows r_graves i_update r_rows
# the insert waits for the delete, and is stamped after it
permutation d_begin d_delete i_insert d_commit r_rows r_graves i_update r_rows
# the insert is stamped, waits for another index, and meanwhile the row goes
permutation h_begin i_insert d_delete h_rollback r_rows r_graves i_update r_rows
