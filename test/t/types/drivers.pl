# A round trip through psycopg, node-postgres and JDBC.  Each program sends its language's own
# values to columns that merge and to plain ones, and compares what it reads.  Then it writes back
# the states.  It prints a line for each comparison, which begins with "ok" if all is well.
use strict;
use warnings;
use Application;
use Converge;
use Cwd qw(abs_path);
use File::Basename;
use Test::More;

my $dir = abs_path(dirname(__FILE__) . '/../../apps/drivers');
my $g = Converge->new_group(
	names => [qw(a b)],
	one_server => 1,
	conf => "listen_addresses = '127.0.0.1'\ntimezone = 'America/St_Johns'\n");
my ($a, $b) = $g->nodes;
my %plain = (
	(map { $_ => 'int8' } qw(gcounter pncounter bcounter)),
	(map { $_ => 'jsonb' } qw(lwwreg mvreg ormap cart)),
	(map { $_ => 'bool' } qw(ewflag dwflag)),
	(map { $_ => 'text[]' } qw(gset twopset orset rwset)),
	maxreg => 'timestamptz',
	minreg => 'numeric',
	document => 'text');
my @columns = sort keys %plain;
$g->migrate('CREATE TABLE ours (id int PRIMARY KEY, '
	  . join(', ', map { "$_ converge.$_" } @columns) . ');'
	  . 'CREATE TABLE plain (id int PRIMARY KEY, '
	  . join(', ', map { "$_ $plain{$_}" } @columns)
	  . ')');

# The program makes this many comparisons for each column, and one of totals.
sub round_trip_ok
{
	my ($what, $rounds, @command) = @_;
	my $run = Application::start({ dir => $dir }, $a, @command);
	ok(Application::finish($run), "$what runs") or diag $run->{err};
	my @lines = split /\n/, $run->{out};
	is(join("\n", grep { !/^ok / } @lines), '', "$what reads the same from both tables");
	return is(scalar @lines, $rounds * @columns + 1, "$what has read every column");
}

SKIP:
{
	skip 'there is no psycopg (package python3-psycopg)', 3
	  if system '/usr/bin/python3 -c "import psycopg" 2>/dev/null';
	round_trip_ok('psycopg', 7, '/usr/bin/python3', 'round_trip.py');
}
SKIP:
{
	my ($project, $why_not) = Application::node_project('knex');
	skip $why_not, 3 if !$project;
	local $ENV{NODE_PATH} = "$project/node_modules";
	round_trip_ok('node-postgres', 3, 'node', 'round_trip.js');
}
SKIP:
{
	my $driver = '/usr/share/java/postgresql.jar';
	skip 'no Java with a JDBC driver here (packages default-jdk-headless, libpostgresql-jdbc-java)',
	  6
	  if !-e $driver || system 'javac -version >/dev/null 2>&1';
	my $url =
		'jdbc:postgresql://127.0.0.1:'
	  . $a->server->port . '/'
	  . $a->dbname
	  . "?user=$Converge::owner";
	my @java = ('java', '-XX:TieredStopAtLevel=1', '-cp', $driver, 'RoundTrip.java');
	round_trip_ok('JDBC in text', 3, @java, "$url&binaryTransfer=false", 20);
	round_trip_ok('JDBC in binary', 3, @java, "$url&prepareThreshold=-1", 21);
}

$g->converged_ok('after all drivers have written', 'ours', 'plain');
is( $b->sql(
		'SELECT id FROM ours o JOIN plain p USING (id) WHERE '
		  . join(' OR ', map { "o.${_}::$plain{$_} IS DISTINCT FROM p.$_" } @columns)),
	'',
	'the other node reads the same from both tables');

done_testing();
