# Deletes of rows that a node does not have, against concurrent writes.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new;
my ($paris, $london, $tokyo) = map { $g->database($_) } qw(paris london tokyo);
$paris->sql(
	"CREATE TABLE t (id int PRIMARY KEY, x text, y text);
	INSERT INTO t VALUES (1, 'old', 'old'), (2, 'old', 'old')"
);
$g->create('paris', 'ddl => true');
$g->join($_, 'paris', 'ddl => true') for qw(london tokyo);
$g->converged_ok('three nodes', 't');
ok($_->wait_for("SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'", 2),
	'each node has two working links')
  for $g->nodes;

# The node that brings the row back has never seen one of its values.
$tokyo->pause('paris', 'london');
$paris->pause('tokyo', 'london');
$paris->sql("UPDATE t SET y = 'new'");
ok($london->wait_for("SELECT count(*) FROM t WHERE y = 'new'", 2), 'an update reaches one node');
$london->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM t WHERE id = 1'
);
$paris->sql("UPDATE t SET x = 'last' WHERE id = 2; DELETE FROM t");
ok( $london->wait_for('SELECT count(*) FROM t', 0),
	'a node applies the delete of a row that it has lost');
is($london->counted('fetches'), 1, 'only the lost row is fetched');
$tokyo->write_after($paris);
$tokyo->sql("UPDATE t SET x = 'new'");
ok($london->wait_for('SELECT count(*) FROM t WHERE id = 2', 1), 'a concurrent update arrives');
is($london->sql('SELECT id, x, y FROM t ORDER BY id'),
	"1|new|new\n2|new|new", 'the concurrent update brings both rows back');

# A key is one row, however briefly a node has had it.
$tokyo->sql('INSERT INTO t (id) VALUES (3), (4), (5)');
$paris->write_after($tokyo);
$paris->sql(
	'BEGIN; INSERT INTO t (id) VALUES (3), (4), (6); DELETE FROM t WHERE id = 3; TRUNCATE t; COMMIT'
);
$tokyo->write_after($paris);
$tokyo->sql('INSERT INTO t (id) VALUES (6)');
$tokyo->resume('paris', 'london');
$paris->resume('tokyo', 'london');
$g->converged_ok('one transaction inserts keys and removes them', 't');
is( $paris->sql("SELECT string_agg(id::text, ' ' ORDER BY id) FROM t"),
	'1 2 5 6',
	'an insert and delete in one transaction beats earlier inserts of those keys, and nothing else'
);

done_testing();
