# A node that has lost its disk joins again under its name, while the group runs migrations.
use strict;
use warnings;
use Group;
use Test::More;

my $g =
  Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "converge.max_retry_interval = '1s'\n");
my $first = $g->database('first', 'OWNER shop');
$first->sql('SET ROLE shop; CREATE TABLE item (id int PRIMARY KEY, token text NOT NULL)');
$g->create('first', 'ddl => true');
my $lost = $g->database('lost', 'OWNER shop');
$lost->sql($g->join_call('lost', 'first', 'ddl => true'));
$g->count_in('lost');
$lost->sql(q{SET ROLE shop; INSERT INTO item VALUES (1, 'old')});
$g->converged_ok('the node has written a row', 'item');

$g->server->safe_psql('postgres', 'DROP DATABASE lost WITH (FORCE)');
$lost = $g->database('lost', 'OWNER shop');

# A join lets peers in before the database has a node's settings.  The others still ask it whether
# it accepts DDL, until they have missed its reports for a while, or always if the link is paused.
$lost->sql(q{SELECT converge.grant_peer('replicator')});
$first->pause('lost');
my ($rc, undef, $said) = $first->try(
	'SET ROLE shop; CREATE TABLE early (id int PRIMARY KEY); INSERT INTO early VALUES (1)');
is($rc, 0, 'a database that is no node yet does not keep the others from migrating') or diag $said;
$first->resume('lost');

# A stable clock that names the node's former replica id would rule out a first copy, the only kind
# that follows migrations.  The join is stopped while it reads its first snapshot.
my $meanwhile = sub {
	is($lost->sql('SELECT stable FROM converge.node'), '{}',
		'the joining node has no stable clock');
	$first->sql(
		'SET ROLE shop; CREATE TABLE note (id int PRIMARY KEY); INSERT INTO note VALUES (1)');
};
like(
	$g->join_stopped_at('converge.descriptors', $meanwhile, 'lost', 'first', 'ddl => true'),
	qr/\A(?!.*WARNING).*has joined the group/s,
	'the join ends without a warning');
$g->converged_ok(
	'with the node\'s former row, and a table that is newer than the snapshot', 'item',
	'early', 'note');
$lost->sql('SET ROLE shop; DELETE FROM item');
ok($_->wait_for('SELECT count(*) FROM converge.tombstones', '0'),
	'tombstones are removed on ' . $_->name)
  for $lost, $first;

done_testing();
