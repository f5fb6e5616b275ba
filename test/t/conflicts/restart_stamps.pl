# After a restart a node's writes do not beat later ones, and its stamps never go back.
use strict;
use warnings;
use Clock;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(conf => "restart_after_crash = on\n");
my ($one, $other) = $g->nodes;
my $file = $one->server->data_dir . '/pg_stat/pg_converge.stamps';
my $ceiling_time = q{timestamptz '2000-01-01 UTC' + stamp_ceiling * interval '1us'};
$g->all('CREATE TABLE t (id text PRIMARY KEY, v text)');
$g->replicate('t');
$one->pause('b');
$other->pause('a');

my %restart = (
	fast => sub { $one->server->stop('fast'); $one->start },
	immediate => sub { $one->server->stop('immediate'); $one->start },
	process => sub { $one->kill9_process("backend_type = 'walwriter'") or die "no restart\n" });
for my $how (sort keys %restart)
{
	$restart{$how}->();
	$one->sql("INSERT INTO t VALUES ('$how', 'earlier')");
	$other->sql("INSERT INTO t VALUES ('$how', 'later')");
}
ok(!-e $file, 'saved stamps serve one start');

# The postmaster has no chance to save anything.
my $ceiling = $one->sql("SELECT date_trunc('milliseconds', $ceiling_time) FROM converge.node");
$one->kill9;
my $bound = $other->sql(q{SELECT clock_timestamp() + interval '2.2s'});
append_to_file($file, "\1\0\0\0" . 'torn' x 200);
$one->start;
$one->sql("INSERT INTO t VALUES ('postmaster', 'earlier')");
is($one->sql("SELECT clock > '$ceiling' FROM converge.node_info()"),
	't', 'without saved stamps, stamps resume above all that was promised');
ok( $other->wait_for("SELECT clock_timestamp() > '$bound'"),
	'stamps stop being ahead 2.2 seconds after the crash');
$other->sql("INSERT INTO t VALUES ('postmaster', 'later')");

$one->resume('b');
$other->resume('a');
$g->converged_ok('after the restarts', 't');
is( $one->sql('SELECT id, v FROM t ORDER BY id'),
	"fast|later\nimmediate|later\npostmaster|later\nprocess|later",
	'the later write wins after each kind of restart');

my $stamp = $one->sql(
	q{BEGIN; INSERT INTO t VALUES ('in no log'); ROLLBACK; SELECT clock FROM converge.node_info()});

# A stamp that is in no table lasts only once the ceiling covers it, which takes a moment on an idle
# node.
$one->wait_for("SELECT $ceiling_time >= '$stamp' FROM converge.node")
  or die "the ceiling does not move\n";
Clock::restart($one, -3600);
is($one->sql("SELECT clock >= '$stamp' FROM converge.node_info()"),
	't', 'a clock that is set back during a stop does not take stamps along');

# --- reports after a crash ------------------------------------------------------------------------
sub is_heard
{
	my $since = $other->sql('SELECT clock_timestamp()');
	return $other->wait_for(
		"SELECT reported_at > timestamptz '$since' + '0.2s' FROM converge.stat_get_members()");
}

# The lock keeps the ceiling where it is, so the stamp of the insert is in no table.
Clock::restart($one, 0);
my $holder = $one->server->background_psql($one->dbname);
$holder->query_safe('BEGIN; SELECT FROM converge.node FOR UPDATE');
$one->wait_for("SELECT $ceiling_time < now() - interval '1s' FROM converge.node")
  or die "the ceiling moves\n";
$one->sql(q{BEGIN; INSERT INTO t VALUES ('in no log'); ROLLBACK});
is_heard() or die "no report\n";
$one->kill9;
$holder->{run}->kill_kill;
Clock::restart($one, -3600);
ok(is_heard(),
	'reports count after a crash just after an idle time, although the clock is set back');

done_testing();
