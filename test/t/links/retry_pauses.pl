# A receiver that cannot reach its peer tries again after pauses that grow.  When the
# peer greets this node it is back, and the pause ends.
#
# Pauses are made longer than any test waits, so what happens here happens because of a
# greeting: b pulls from a all the time, and a finds b or does not as the proxy has it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], proxied => 1);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
$g->converged_ok('at the start', 't');
$a->set('converge.max_retry_interval', '1h');
$a->wait_ready;

# Another connection of b, and with it another greeting.
sub greet
{
	$b->pause('a');
	$b->resume('a');
	return;
}
sub errors { return $a->sql("SELECT errors FROM converge.stat_peers WHERE name = 'b'") }

sub failed_again
{
	my ($errors) = @_;
	return $a->wait_for(
		"SELECT errors >= $errors FROM converge.stat_peers WHERE name = 'b' AND state = 'failed'",
		't');
}

# Until the pause is one of half an hour at least: the first one is 200 ms, and each twice as long.
sub fail_often
{
	my $tried = 0;
	$g->fault('cut', 'a', 'b');
	while ($tried < 16)
	{
		my $errors = errors();
		greet();
		last unless failed_again($errors + 1);
		$tried++;
	}
	return $tried;
}
is(fail_often(), 16,
	'each greeting makes a try to reach the peer, however long the pause would be');

# It greets while a try is under way that is in vain.
my $errors = errors();
$g->fault($_, 'a', 'b') for qw(heal hang);
greet();
ok($a->wait_for("SELECT state FROM converge.stat_peers WHERE name = 'b'", 'connecting'),
	'a try to reach the peer gets no answer');
greet();
$g->fault('cut', 'a', 'b');
ok(failed_again($errors + 2), 'a greeting counts during a try, too');

$b->sql('INSERT INTO t VALUES (1)');
$g->fault('heal', 'a', 'b');
greet();
ok($a->wait_for('SELECT count(*) FROM t', '1'), 'the peer is back, and its rows come');

fail_often();
$b->sql('INSERT INTO t VALUES (2)');
$g->fault('heal', 'a', 'b');
is($a->sql("SELECT converge.join('b')"),
	't', 'who joins the peer does not wait for the end of a pause');
is($a->sql('SELECT count(*) FROM t'), '2', 'the node has the rows of the peer that it has joined');

# peer_pause() holds from its commit on, though it is the manager that stops receivers.
$a->wait_for("SELECT state FROM converge.stat_peers WHERE name = 'b'", 'streaming');
my $manager = $a->freeze($a->worker_pids('manager'));
$a->sql("SELECT converge.peer_pause('b')");
$b->sql('INSERT INTO t VALUES (3)');
$a->wait_for("SELECT state FROM converge.stat_peers WHERE name = 'b'", 'paused');
is($a->sql('SELECT count(*) FROM t'), '2', 'what is written after peer_pause() is not applied');
$a->thaw($manager);

done_testing();
