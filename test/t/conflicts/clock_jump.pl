# A clock that is ahead for a moment leaves no trace in the stamps; one that is corrected is
# followed.
use strict;
use warnings;
use Clock;
use Converge;
use Test::More;

my $year = 365 * 86400;
my $g = Converge->new_group(names => [qw(a b)], conf => "converge.heartbeat_interval = '100ms'\n");
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, n converge.pncounter)');
$g->replicate('t');
$g->migrate('CREATE TABLE stock (id serial PRIMARY KEY, n converge.bcounter)');
$a->sql(q{SELECT converge.set_strategy('stock', 'n', 'balanced')});
$a->sql('INSERT INTO stock (n) VALUES (100)');
$b->wait_for(q{SELECT amount FROM stock, converge.rights(n) WHERE replica = 'b'}, '50');
my $id = 0;

# Write a row on a; its stamp has to be of the present by the clock of b.
sub written_ok
{
	my ($what, $write) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$id++;
	$a->sql("INSERT INTO t VALUES ($id, 1)");
	return ok(
		$b->wait_for(
			"SELECT abs(extract(epoch FROM converge.changed_at(converge.state(t)) - now())) < 900
			FROM t WHERE id = $id"
		),
		$what);
}

# Until a has reported to b, and its manager has made the ceiling of its stamps durable, once more.
# A question to the peers draws a stamp, without which that would take a minute.
sub idle_a_while
{
	my $ceiling = $a->sql('SELECT stamp_ceiling FROM converge.node');
	$a->wait_for(
		"SELECT converge.wait_for_sync('1ms') IS NOT NULL AND stamp_ceiling > $ceiling
		FROM converge.node"
	);
	return $b->counted('entries');
}

# --- while the server runs ------------------------------------------------------------------------
Clock::restart($a, 0);
written_ok('a row written with right clocks has the present time');
Clock::set($a, $year);
ok($a->server->wait_for_log(qr/system clock has jumped ahead by 3153\d{4} s/),
	'the jump is logged');
written_ok('a row written a year ahead arrives');
ok($b->happens('UPDATE stock SET n = n - 80 RETURNING n::bigint', '20'),
	'a node that is a year ahead grants rights');
my $runs = q{SELECT count(*) FROM converge.sequence_marks WHERE kind = 'reserved'};
my $before = $a->sql($runs);
$a->sql(q{SELECT setval('stock_id_seq', 1000000000); INSERT INTO stock (n) VALUES (1)});
is($a->sql($runs), $before + 1, 'it keeps the record of the ids that it has just used');
idle_a_while();
Clock::set($a, 0);
written_ok('a row written after the jump back arrives');
is($a->sql("SET converge.write_consistency = 'all'; DELETE FROM t WHERE id = 1 RETURNING id"),
	'1', 'commits are confirmed after the jump');
Clock::restart($a, 0);
written_ok('stamps have the present time after a restart');

# --- when it starts -------------------------------------------------------------------------------
Clock::restart($a, $year);
written_ok('a row written after a start in the next year has the present time');
Clock::restart($a, 0);
written_ok('a row written after the correction has the present time');
Clock::restart($a, 7200);
idle_a_while();
Clock::set($a, 0);
written_ok('a start two hours ahead, with nothing written, is forgotten');

# --- a leap that is right -------------------------------------------------------------------------
$b->server->stop;
Clock::restart($a, 2 * $year);
$b->start;
Clock::restart($b, 2 * $year);
ok( $_->wait_for(
		"SELECT abs(stamp_ceiling / 1e6 - extract(epoch FROM now() - '2000-01-01')) < 86400
		FROM converge.node"
	),
	'after two years of downtime the peer confirms the clock of ' . $_->name) for $a, $b;
written_ok('writes have the new time after a confirmed leap');

# --- the way back for stamps that are further ahead than 24 days ----------------------------------
$b->pause('a');
Clock::set($b, 0);
$a->sql('INSERT INTO t VALUES (100, 1)');
$b->resume('a');
ok($b->wait_for('SELECT error FROM converge.stuck_entries', qr/s in the future/),
	'an entry from the future is shown');
$b->sql("ALTER SYSTEM SET converge.max_clock_skew = '731d'");
$b->server->reload;
$g->converged_ok('max_clock_skew can be raised by years', 't');

done_testing();
