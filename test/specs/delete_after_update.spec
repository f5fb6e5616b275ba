# A DELETE that has waited for an UPDATE removes a later version than the one it has scanned.
# That one is what the tombstone and the log have to know.

setup
{
	CREATE TABLE t (id int PRIMARY KEY, v text);
	SELECT converge.replicate('t') IS NOT NULL AS ok;
	INSERT INTO t VALUES (1, 'old'), (2, 'old'), (3, 'old');
}

teardown
{
	DROP TABLE t;
}

session updater
step u_begin	{ BEGIN; }
step u_twice	{ UPDATE t SET v = 'between' WHERE id = 2; UPDATE t SET v = 'new' WHERE id = 2; }
step u_key		{ UPDATE t SET id = 20 WHERE id = 2; }
step u_delete	{ DELETE FROM t WHERE id = 2; }
step u_lock		{ SELECT id FROM t WHERE id = 2 FOR SHARE; }
step u_commit	{ COMMIT; }
step u_rollback	{ ROLLBACK; }

session deleter
step d_all		{ DELETE FROM t; }
step d_old		{ DELETE FROM t WHERE v = 'old'; }
step d_index	{ SET enable_seqscan = off; SET enable_bitmapscan = off; DELETE FROM t WHERE id >= 2; RESET enable_seqscan; RESET enable_bitmapscan; }
step d_bitmap	{ SET enable_seqscan = off; SET enable_indexscan = off; DELETE FROM t WHERE id >= 2; RESET enable_seqscan; RESET enable_indexscan; }
step d_graves	{ SELECT converge.show_row(relid, image) AS deleted FROM converge.tombstones WHERE relid = 't'::regclass ORDER BY keyhash; }

permutation u_begin u_twice d_all u_commit d_graves
permutation u_begin u_twice d_all u_rollback d_graves
permutation u_begin u_twice d_old u_commit d_graves
permutation u_begin u_twice d_index u_commit d_graves
permutation u_begin u_twice d_bitmap u_commit d_graves
permutation u_begin u_key d_all u_commit d_graves
permutation u_begin u_delete d_all u_commit d_graves
permutation u_begin u_lock d_all u_commit d_graves
