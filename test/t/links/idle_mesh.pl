# A sender that is woken and has nothing to send goes back to sleep, and wakes no other.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c d e)], one_server => 1);
my ($a, $b, $c, $d, $e) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');

# Node e gets the changes of b through the others, where each change then wakes all senders.
$e->pause('b');
$b->sql('INSERT INTO t VALUES (0)');
ok($e->wait_for('SELECT count(*) FROM t', '1'), 'a change is passed on');
my $senders = q{FROM pg_stat_activity WHERE query LIKE 'SELECT converge.stream%'};
ok($a->wait_for("SELECT count(*) $senders", '19'), 'each of the other links has a sender');

# The mean of how often they have slept, and the heartbeats so far.
sub sleeps
{
	return split /\|/, $a->sql(
		qq{
		SELECT avg(substring(pg_read_file('/proc/' || pid || '/status')
							 FROM '\\nvoluntary_ctxt_switches:\\s+(\\d+)')::int8),
			   extract(epoch FROM now())
			/ extract(epoch FROM current_setting('converge.heartbeat_interval')::interval)
		$senders});
}

my @before = sleeps();
for my $id (1 .. 10)
{
	$b->sql("INSERT INTO t VALUES ($id)");
	$e->wait_for('SELECT max(id) FROM t', $id);
}
my @after = sleeps();
cmp_ok(($after[0] - $before[0]) / (10 + $after[1] - $before[1]),
	'<', 10, 'an idle sender wakes only a few times for a change or a heartbeat');
$e->resume('b');
$g->converged_ok('all have the changes', 't');

done_testing();
