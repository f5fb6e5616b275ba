# Nodes that were removed do not count towards the limit of 255 members, and stay removed.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(
	roles => 'CREATE ROLE shop LOGIN',
	conf => "converge.max_retry_interval = '1s'\nconverge.tombstone_retention = 0\n");
my ($first, $lost, $heir, $gone) =
  map { $g->database($_, 'OWNER shop') } qw(first lost heir gone400);
$first->sql('SET ROLE shop; CREATE TABLE t (id serial PRIMARY KEY)');
$g->create('first', 'ddl => true, id_shares => 2');
$g->join('lost', 'first', 'ddl => true');
$lost->sql('INSERT INTO t DEFAULT VALUES');
$g->converged_ok('a node has written', 't');
$g->take_down('lost');
$g->count_out('lost');
ok($first->wait_for("SELECT converge.forget_peer('lost')", ''),
	'a node that has written is removed');

# the rows that 400 more departures leave behind
my $removed = 'SELECT count(*) FROM converge.hints WHERE forgotten';
$first->sql(
	"INSERT INTO converge.members SELECT 'gone' || i, 'gone' || i, true
	FROM generate_series(1, 400) i"
);
ok($first->wait_for($removed, '401'), 'the group remembers all that were removed');

like(
	$g->join('heir', 'first', 'ddl => true'),
	qr/sequence offset 2 of 2.*has joined/s,
	'a node joins with the share of a removed one');
ok($heir->wait_for('SELECT count(*) FROM converge.members WHERE forgotten', '401'),
	'the new node learns of all removed nodes');
$gone->fails_ok(
	$g->join_call('gone400', $_),
	'42710',
	qr/node that was removed/,
	"the names of removed nodes stay spent on $_") for qw(first heir);
$g->bring_up('lost');
ok($lost->wait_for('SELECT last_error FROM converge.stat_peers', qr/was removed/),
	'a removed node that returns is turned away');

$g->server->restart;
ok($_->wait_for($removed, '401'), $_->name . ' knows the removed nodes after a restart')
  for $g->nodes;
$heir->sql('DELETE FROM t; INSERT INTO t DEFAULT VALUES');
$g->converged_ok('the members exchange rows', 't');
ok($_->wait_for('SELECT count(*) FROM converge.tombstones', '0'),
	$_->name . ' still removes tombstones')
  for $g->nodes;

done_testing();
