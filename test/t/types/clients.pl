# node-postgres, JDBC, SQLAlchemy and Active Record read, change and save each merging type on both
# sides of a partition, and get what they get from its base type.
#
# Each program prints a row of the tables "ours" and "plain" as its language sees it.  With a word
# as its last argument, it then changes all columns of both rows.
use strict;
use warnings;
use Application;
use Converge;
use Cwd qw(abs_path);
use File::Basename;
use Test::More;

my $dir = abs_path(dirname(__FILE__) . '/../../apps/drivers');
my $g = Converge->new_group(
	names => [qw(one two)],
	one_server => 1,
	conf => "listen_addresses = '127.0.0.1'\n");
my ($one, $two) = $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE ours (id int PRIMARY KEY, votes converge.counter, done converge.merged_flag,
	tags converge.merged_set, steps converge.merged_list, meta converge.merged_jsonb,
	body converge.merged_text);
CREATE TABLE plain (id int PRIMARY KEY, votes bigint, done boolean, tags text[], steps text[],
	meta jsonb, body text);
SQL
$g->replicate(qw(ours plain)) if $g->{by_hand};
my $COLUMNS = 'votes, done, tags, steps, meta, body';
my $id = 0;

# $command returns the program for a node.
sub same_reads_ok
{
	my ($what, $node, $command, @word) = @_;
	my $run = Application::start({ dir => $dir }, $node, $command->($node), $id, @word);
	ok(Application::finish($run), "$what: the program runs") or diag $run->{err};
	my ($ours, $plain) = $run->{out} =~ /^ours (.*)\nplain (.*)$/;
	return is($ours // 'nothing', $plain, "$what: it reads the same from both tables");
}

sub client_ok
{
	my ($client, $command) = @_;
	$id++;
	$one->sql(
		qq{INSERT INTO $_ VALUES ($id, 5, false, '{one,two,"a, b"}', '{stir,wait}',
		'{"k": 1}',
		'one and two')}) for qw(ours plain);
	$g->wait_converged;
	$g->pause;
	same_reads_ok("$client on node " . $_->name, $_, $command, $_->name) for $one, $two;
	$g->resume;
	$g->wait_converged;
	is( $_->sql("SELECT $COLUMNS FROM ours WHERE id = $id"),
		'7|t|{"a, b","new one","new two"}|{stir,wait,stir,stir}|{"k": 1, "one": true, "two": true}|'
		  . 'ONE and TWO',
		"$client: node " . $_->name . ' has both saves') for $one, $two;
	$one->sql("UPDATE plain p SET ($COLUMNS) = (SELECT $COLUMNS FROM ours WHERE id = p.id)");
	return same_reads_ok("$client after the merge", $one, $command);
}

SKIP:
{
	my ($project, $why_not) = Application::node_project('knex');
	skip $why_not, 8 if !$project;
	local $ENV{NODE_PATH} = "$project/node_modules";
	client_ok('node-postgres', sub { return qw(node merging.js) });
}
SKIP:
{
	my $driver = '/usr/share/java/postgresql.jar';
	skip 'no Java with a JDBC driver here (packages default-jdk-headless, libpostgresql-jdbc-java)',
	  8
	  if !-e $driver || system 'javac -version >/dev/null 2>&1';
	client_ok(
		'JDBC',
		sub {
			my ($node) = @_;
			return 'java', '-XX:TieredStopAtLevel=1', '-cp', $driver, 'Merging.java',
			  sprintf 'jdbc:postgresql://127.0.0.1:%d/%s?user=%s', $node->server->port,
			  $node->dbname, $Converge::owner;
		});
}
SKIP:
{
	skip 'there is no SQLAlchemy (packages python3-alembic, python3-psycopg2)', 8
	  if system '/usr/bin/python3 -c "import sqlalchemy, psycopg2" 2>/dev/null';
	client_ok('SQLAlchemy', sub { return qw(/usr/bin/python3 -B merging.py) });
}
SKIP:
{
	skip 'there is no Active Record (packages ruby-activerecord, ruby-pg)', 8
	  if system q{ruby -e 'require "active_record"; require "pg"' 2>/dev/null};
	client_ok('Active Record', sub { return qw(ruby merging.rb) });
}
is($_->sql(q{SELECT count(*) FROM converge.losses WHERE "table" = 'ours'::regclass}),
	0, 'node ' . $_->name . ' has lost nothing')
  for $one, $two;

done_testing();
