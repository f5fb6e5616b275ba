# Wrong wall clocks: stamps never go back, and a node ahead of its time is held
# back without poisoning the others.
use strict;
use warnings;
use Clock;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], conf => "converge.max_clock_skew = '5s'\n");
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text, w text)');
$g->replicate('t');
$a->sql("INSERT INTO t SELECT i, 'v', 'w' FROM generate_series(1, 20) i");
$g->converged_ok('three nodes with right clocks', 't');

sub now { return $_[0]->sql('SELECT extract(epoch FROM clock_timestamp())::bigint') }

# --- an hour back --------------------------------------------------------------------
my $stamp = "SELECT converge.changed_at(converge.state(t)) FROM t WHERE id = 1";
$a->sql("UPDATE t SET v = 'before' WHERE id = 1");
my $old = $a->sql($stamp);
$b->sql("UPDATE t SET v = 'b' WHERE id = 2");
$g->converged_ok('a has a write from b', 't');
Clock::restart($a, -3600);
cmp_ok(now($b) - now($a), '>', 3000, 'a now lives an hour in the past');
$a->sql("UPDATE t SET v = 'after' WHERE id = 1");
is($a->sql("SELECT converge.changed_at(converge.state(t)) > '$old' FROM t WHERE id = 1"), 't', 'its new stamps are larger than its old ones all the same');
$g->converged_ok('what it writes arrives', 't');
is($b->sql('SELECT v FROM t WHERE id = 1'), 'after', 'and wins over what it wrote before');
is($_->sql("SET converge.consistency_timeout = '100s'; SET converge.max_staleness = '1min'; SELECT count(*) FROM t; SELECT max(seconds) < 600 FROM converge.staleness()"),
	"20\nt", 'how old its data and that of others is, each node tells by its own clock: ' . $_->name) for $a, $b;
# (what b writes now is an hour ahead for a, and would wait there)
$a->sql("UPDATE t SET v = 'a, having seen it' WHERE id = 2");
$g->converged_ok('a write that saw another', 't');
is($c->sql('SELECT v FROM t WHERE id = 2'), 'a, having seen it', 'wins over it, however late its clock');

# --- ahead of its time ------------------------------------------------------------------
# In a transaction too large to be held in memory, which must not be sent again
# and again meanwhile.  What is looked at while it is held back takes less than
# 15 s, or than a minute or three on a machine that has other things to do.
my $bytes = "SELECT bytes FROM converge.stat_peers WHERE name = 'a'";
for my $ahead (20, 65, 185)
{
	Clock::restart($a, $ahead);
	$b->sql("UPDATE t SET v = 'v' WHERE id = 3");
	ok($a->wait_for('SELECT v FROM t WHERE id = 3', 'v'), 'a row to be changed by a node ahead of its time');
	my $had = $b->counted('bytes', 'a');
	$a->sql("BEGIN; UPDATE t SET v = 'from the future' WHERE id = 3; DELETE FROM t WHERE id > 1000; "
		  . "INSERT INTO t SELECT i, repeat(md5(i::text), 4), 'large' FROM generate_series(1001, 21000) i; COMMIT");
	my $stamp = $a->sql('SELECT converge.changed_at(converge.state(t)) FROM t WHERE id = 3');
	ok($b->wait_for("SELECT coalesce(last_error, '') || state FROM converge.stat_peers WHERE name = 'a'", qr/clock|future|ahead|stamp/i),
		'an entry stamped further ahead than max_clock_skew is reported');
	my $v = $b->sql('SELECT v FROM t WHERE id = 3');
	$b->sql("UPDATE t SET w = 'b and c go on' WHERE id = 3");
	ok($c->wait_for('SELECT w FROM t WHERE id = 3', 'b and c go on'), 'the others go on meanwhile');
	my $changed_at = $b->sql('SELECT converge.changed_at(converge.state(t)) FROM t WHERE id = 3');
	my $came = $b->sql($bytes) - $had;
	my $in_time = $b->sql("SELECT clock_timestamp() + interval '5 s' < '$stamp'") eq 't';
	if ($in_time)
	{
		is($v, 'v', 'and held back');
		is($b->sql("SELECT '$changed_at' < clock_timestamp() + interval '5 s'"), 't', 'with stamps of the present');
	}
	ok($b->wait_for('SELECT v FROM t WHERE id = 3', 'from the future'), 'when its time has come it is applied');
	cmp_ok($b->counted('bytes', 'a') - $had, '<', 1.5 * $came, 'from the parts that came before it was held back');
	is($b->sql("SELECT count(*) FROM t WHERE w = 'large'"), '20000', 'all of them');
	$g->converged_ok('and all are equal', 't');
	last if $in_time;
	isnt($ahead, 185, "its time has come before it was looked at: once more, further ahead");
}

# --- an hour ahead, then mended -----------------------------------------------------------
Clock::restart($a, 3600);
$a->sql("UPDATE t SET v = 'an hour ahead' WHERE id = 4");
ok($b->wait_for("SELECT last_error FROM converge.stat_peers WHERE name = 'a'", qr/clock|future|ahead|stamp/i), 'an hour ahead: held back');
$c->sql("UPDATE t SET w = 'c' WHERE id = 4");
ok($b->wait_for('SELECT w FROM t WHERE id = 4', 'c'), 'others go on');
Clock::restart($a, 0);
is($b->sql("SELECT converge.changed_at(converge.state(t)) < clock_timestamp() + interval '10 s' FROM t WHERE id = 4"), 't', 'b was not poisoned');
$b->sql("UPDATE t SET w = 'b' WHERE id = 5");
ok($c->wait_for('SELECT w FROM t WHERE id = 5', 'b'), 'b and c talk');
ok($a->wait_for('SELECT w FROM t WHERE id = 5', 'b'), 'a hears them');
like(PostgreSQL::Test::Utils::slurp_file($a->server->logfile), qr/timestamps of node "a" are \d+ s ahead of its system clock/, 'a says at its start what is to come');

# Its stamps go on from where they were, and others may be told to take them.
$a->sql("UPDATE t SET v = 'in time again' WHERE id = 6");
ok($b->wait_for("SELECT last_error FROM converge.stat_peers WHERE name = 'a'", qr/ s in the future and are delayed until 2/), 'how long it is held back is said');
for my $node ($b, $c)
{
	$node->sql("ALTER SYSTEM SET converge.max_clock_skew = '2h'");
	$node->server->reload;
}
$g->converged_ok('a larger max_clock_skew takes effect by a reload', 't');
is($c->sql('SELECT v FROM t WHERE id = 6'), 'in time again', 'and nothing is missing');

# --- set back while the server runs -------------------------------------------------------
$a->pause(qw(b c));
$b->sql("UPDATE t SET v = 'of b' WHERE id = 7");
$a->sql("UPDATE t SET v = 'of a' WHERE id = 7");
$a->resume(qw(b c));
ok($a->wait_for('SELECT count(*) > 0 FROM converge.conflict_log'), 'a logs a conflict');
my $link = "FROM converge.stat_peers WHERE name = 'a'";
my $errors = $b->sql("SELECT errors $link");
Clock::set($a, -3600);
my $then = $b->sql('SELECT clock_timestamp()');
ok($b->wait_for("SELECT last_contact > '$then'::timestamptz + '2s' $link"), 'a answers long polls after its clock is set back');
is($b->sql("SELECT errors $link"), $errors, 'before they time out');
$a->sql('ALTER SYSTEM SET converge.conflict_limit = 0');
$a->server->reload;
ok($a->wait_for('SELECT count(*) FROM converge.conflict_log', '0'), 'housekeeping goes on after the clock is set back');

done_testing();
