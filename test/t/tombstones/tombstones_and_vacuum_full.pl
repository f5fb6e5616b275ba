# Tombstones are found by their place, which VACUUM FULL changes: it has to wait for who has found
# one.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => ['a'],
	topology => 'none',
	conf => "converge.tombstone_retention = '1h'");
my ($a) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');
# With states outside, an INSERT looks for tombstones only at its end.
$a->sql("SELECT converge.move_state('t', 'column')");
$a->sql($_)
  for 'INSERT INTO t SELECT generate_series(1, 900)', 'DELETE FROM t',
  'INSERT INTO t SELECT generate_series(1, 890)';

# The INSERT has found the tombstone of its first row, and stops before the second.
my ($gate, $inserter, $admin) = map { $a->server->background_psql($a->dbname) } 1 .. 3;
$gate->query_safe('SELECT pg_advisory_lock(900)');
$inserter->query_until(qr/sent/,
		"\\echo sent\n"
	  . "INSERT INTO t SELECT i, pg_advisory_xact_lock(i) FROM generate_series(899, 900) i;\n");
$a->wait_for("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted", '1');
$admin->query_until(qr/sent/, "\\echo sent\nVACUUM FULL converge.tombstones;\n");
ok( $a->wait_for(
		"SELECT count(*) FROM pg_locks
		WHERE relation = 'converge.tombstones'::regclass AND NOT granted",
		'1'),
	'VACUUM FULL waits for an INSERT that has found a tombstone');
$gate->query_safe('SELECT pg_advisory_unlock(900)');
is($inserter->query_safe('SELECT count(*) FROM t WHERE id > 890'), '2', 'the INSERT succeeds');
is($admin->query_safe('SELECT min(keyhash), max(keyhash), count(*) FROM converge.tombstones'),
	'891|898|8', 'the INSERT has taken its own tombstones only');
$_->quit for $gate, $inserter, $admin;

done_testing();
