# A process that copies rows keeps a session lock on its table.  If it fails between two
# transactions, that lock must go with it, or nobody could ever alter or vacuum the table.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Group->new(conf => "converge.max_retry_interval = '1s'\n");
my $first = $g->database('first');
$first->sql('CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)');
$g->create('first');
my $second = $g->database('second');

# The join is kept before its rows until the member's table is locked.
my ($gate, $caller) = map { $g->server->background_psql('second', on_error_stop => 0) } 1, 2;
$gate->query_safe('BEGIN; LOCK converge.seen_commands IN SHARE MODE');
$caller->query_until(qr/started/, "\\echo started\n" . $g->join_call('second', 'first') . ";\n");
$second->wait_for(
	q{SELECT count(*) > 0 FROM pg_locks
	WHERE relation = 'converge.seen_commands'::regclass AND NOT granted}
);
my $holder = $g->server->background_psql('first');
$holder->query_safe('BEGIN; LOCK t');
$gate->quit;

my $locks = q{FROM pg_locks WHERE relation = 't'::regclass AND mode = 'ShareUpdateExclusiveLock'
	AND database = (SELECT oid FROM pg_database WHERE datname = current_database())};
$second->wait_for("SELECT count(*) > 0 $locks");
$second->wait_for(q{SELECT last_error ~ 'lock timeout' FROM converge.stat_join});
$second->sql("SELECT converge.peer_pause('first')");
$second->wait_for(
	q{SELECT count(*) FROM pg_stat_activity WHERE datname = 'second' AND backend_type ~ 'receiver'},
	'0');
is($second->sql("SELECT count(*) $locks"), '0', 'a receiver that has failed leaves no lock behind');

$holder->quit;
$second->sql("SELECT converge.peer_resume('first')");
$caller->query('SELECT 1');
like($caller->{stderr}, qr/has joined the group/, 'the join goes on after a failed worker');
$caller->quit;
is($second->sql('TABLE t'), '1', 'the join brings the rows after a failed worker');

done_testing();
