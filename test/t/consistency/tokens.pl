# A session token covers DDL, and survives a switchover, also on a node that has no link to the one
# that was promoted.  What no retry can bring is not SQLSTATE 40001.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	topology => 'chain',
	conf => "wal_level = replica\n");
my ($first, $middle, $far) = $g->nodes;
$g->all(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, v int);
CREATE MATERIALIZED VIEW counted AS SELECT count(*) FROM t;
SQL
$g->replicate('t') if Converge::by_hand();
$first->sql('INSERT INTO t VALUES (0)');
$g->wait_converged('t');

my $causal = "SET converge.session_guarantees = 'causal';";
my $patient = "$causal SET converge.consistency_timeout = '100s';";

sub token_after
{
	my ($sql) = @_;
	return $first->as_owner->sql("$causal $sql; SHOW converge.session_token");
}

# Runs SQL on the far node, which is behind until the SQL waits.  Returns its last line of output.
sub while_behind
{
	my ($sql) = @_;
	my $session = $far->server->background_psql($far->dbname);
	$session->query_until(qr/started/, "\\echo started\n$patient $sql;\n");
	$far->wait_for(
		q{SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'
		AND wait_event_type = 'Extension' AND query !~ '^SELECT converge[.]'}, '1');
	$far->resume('b');
	my $output = $session->query_safe('');
	$session->quit;
	return $output =~ /(\S+)\s*\z/ ? $1 : '';
}

# --- DDL ------------------------------------------------------------------------------------------
my @cases = (
	[ 'a new table', 'CREATE TABLE made (id int PRIMARY KEY)', 'SELECT count(*) FROM made', 0 ],
	[ 'a new column', 'ALTER TABLE t ADD w int DEFAULT 7', 'SELECT w FROM t', 7 ],
	[ 'a refreshed view', 'REFRESH MATERIALIZED VIEW counted', 'TABLE counted', 1 ]);
my @ways = (
	"SET converge.session_token = '%s'",
	"SELECT set_config('converge.session_token', '%s', false)");
for my $i (Converge::by_hand() ? () : keys @cases)
{
	my ($what, $ddl, $query, $expected) = @{ $cases[$i] };
	$far->pause('b');
	my $token = token_after($ddl);
	is(while_behind(sprintf("$ways[$i % 2]; $query", $token)), $expected, "a token covers $what");
}

# --- a switchover ---------------------------------------------------------------------------------
$middle->pause('a');
my $token = token_after('INSERT INTO t VALUES (1)');
$first->server->stop;
$first->server->set_standby_mode;
$first->server->start;
$first->server->promote;
$first->wait_ready;
$middle->resume('a');
my $read = "$patient SET converge.session_token = '$token'; SELECT count(*) FROM t WHERE id = 1";
is($_->sql($read), 1, 'after a switchover, a token works on node ' . $_->name) for $g->nodes;
$middle->server->restart;
$middle->wait_ready;
is($middle->sql($read), 1, 'a token from before a switchover works after a restart of the peer');

# --- what cannot come -----------------------------------------------------------------------------
for my $lost ('1;{b:1000000};{}', '1;{};{stranger:1}')
{
	my $start = "$patient SET converge.session_token = '$lost';";
	$far->fails_ok("$start TABLE t", '55000', qr/no node has/, "token $lost is refused for good");
}
$far->fails_ok(
	"$patient BEGIN ISOLATION LEVEL REPEATABLE READ;"
	  . " SELECT set_config('converge.session_token', '1;{stranger:1};{}', true); TABLE t",
	'55000',
	qr/no node has/,
	'a lost token is refused in a transaction that has its snapshot');

# --- retrying a write that has missed its level, as the manual says -------------------------------
my $quorum = "SET converge.write_consistency = 'quorum';";
my $insert = 'INSERT INTO t AS o VALUES (2, 2) ON CONFLICT (id) DO UPDATE SET v = o.v;'
  . ' SELECT reached FROM converge.last_write()';
$middle->pause('c');
for my $attempt (qw(first second))
{
	my (undef, $reached, $warning) =
	  $far->try("$quorum SET converge.consistency_timeout = '100ms'; $insert");
	ok($reached eq 'f' && $warning =~ /WARNING/, "the $attempt attempt says that it has no quorum");
}
$middle->resume('c');
is($far->sql("$quorum SET converge.consistency_timeout = '100s'; $insert"),
	't', 'the third attempt reaches its quorum');
is($middle->sql('SELECT v FROM t WHERE id = 2'), 2, 'the retried row is on a second node');

done_testing();
