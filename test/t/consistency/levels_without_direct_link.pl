# Nodes that are not linked: their questions and answers go through others, in the time of
# the way there.  With a heartbeat an hour long, nothing else would bring them.
use strict;
use warnings;
use Clock;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(w x y z)],
	topology => { w => ['x'], x => [qw(w y)], y => [qw(x z)], z => ['y'] },
	conf => "converge.heartbeat_interval = '1h'\n");
my ($w, $x, $y, $z) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, login text UNIQUE)');
$g->replicate('t');
my $ask_all = "SET converge.read_consistency = 'all'; SELECT count(*) FROM t";

$y->sql("INSERT INTO t VALUES (1, 'ann')");
is($z->sql($ask_all), '1', 'who has never written hears of all others');
$w->sql("INSERT INTO t VALUES (2, 'eva')");
is($z->sql("SET converge.read_consistency = 'quorum'; SELECT count(*) FROM t"),
	'2', 'a read sees what has just been written three links away');
my (undef, undef, $warning) =
  $w->try("SET converge.write_consistency = 'all'; UPDATE t SET login = 'eve' WHERE id = 2");
is($warning . $z->sql('SELECT login FROM t WHERE id = 2'),
	'eve', 'a commit is confirmed from three links away');

# --- rows that are quarantined hold up horizons, and nobody's answers -----------------------------
$g->pause;
$w->sql("INSERT INTO t VALUES (100, 'bob')");
$z->write_after($w);
$z->sql("INSERT INTO t VALUES (101, 'bob')");
$g->resume;
ok($_->wait_for('SELECT count(*) FROM converge.quarantine', '1'),
	'a row is quarantined on ' . $_->name)
  for $g->nodes;
is($_->sql($ask_all), '3', 'all others answer ' . $_->name) for $g->nodes;
is($w->sql("SET converge.max_staleness = '3s'; SELECT count(*) FROM t"),
	'3', 'stale data is made fresh while a row is quarantined');

# --- how old data is, a node tells by its own clock -----------------------------------------------
Clock::restart($z, 30);
$z->wait_ready;
$z->sql("INSERT INTO t VALUES (3, 'gil')");
ok( $w->wait_for('SELECT count(*) FROM t WHERE id = 3', '1'),
	'stamps of a clock that is ahead are everywhere');
$w->sql("INSERT INTO t VALUES (4, 'hal')");
is($w->sql($ask_all), '5', 'all nodes answer after stamps that are ahead');
$w->pause('x');
$z->sql("DELETE FROM t WHERE id = 4");
ok($w->wait_for("SELECT count(*) FROM converge.staleness() WHERE seconds > 2", '3'),
	'data grows old while nothing comes');
$w->fails_ok(
	"SET converge.max_staleness = '2s'; SET converge.staleness_action = 'error';
	SELECT count(*) FROM t",
	'40001',
	qr/behind node "z" by/,
	'stale data does not pass for fresh');
$w->resume('x');
ok($w->wait_for("SELECT count(*) FROM t", '4'), 'data becomes fresh when reports come again');

done_testing();
