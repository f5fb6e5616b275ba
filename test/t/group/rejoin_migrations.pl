# A node that has lost its disk joins again under its name, while the group runs migrations.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "converge.max_retry_interval = '1s'\n");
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

# With a stable clock that names its former replica id, the node could not load rows in bulk, nor
# merge them with later migrations.  The lock stops the join while it reads its first snapshot.
my $holder = $g->server->background_psql('lost');
$holder->query_safe('BEGIN; LOCK converge.descriptors IN SHARE MODE');
my $caller = $g->server->background_psql('lost', on_error_stop => 0);
$caller->query_until(qr/started/, "\\echo started\n" . $g->join_call('lost', 'first', 'ddl => true') . ";\n");
ok($lost->wait_for(q{SELECT count(*) > 0 FROM pg_locks WHERE relation = 'converge.descriptors'::regclass AND NOT granted}),
	'the node is joining');
is($lost->sql('SELECT stable FROM converge.node'), '{}', 'and has no stable clock yet');
$first->sql('SET ROLE shop; CREATE TABLE note (id int PRIMARY KEY); INSERT INTO note VALUES (1)');
$holder->quit;
$caller->query('SELECT 1');
like($caller->{stderr}, qr/has joined the group/, 'the join ends');
$caller->quit;
$g->converged_ok('with the node\'s former row, and a table that is newer than the snapshot', 'item', 'note');
$lost->sql('SET ROLE shop; DELETE FROM item');
ok($_->wait_for('SELECT count(*) FROM converge.tombstones', '0'), 'tombstones are removed on ' . $_->name) for $lost, $first;

done_testing();
