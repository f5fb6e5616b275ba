# The queue library pg-boss, unchanged, with a worker in each of two datacenters.  Both start at
# once on an empty database, and find the leader through HAProxy.  The lead moves, and a site fails.
use strict;
use warnings;
use Application;
use Converge;
use PostgreSQL::Test::Utils;
use Recipes;
use Test::More;

plan skip_all => 'needs haproxy' if !Recipes::program('haproxy');
my ($dir, $why_not) = Application::node_project('pg_boss');
plan skip_all => $why_not if !$dir;

my $g = Converge->new_group(
	names => [qw(paris london)],
	dbname => 'shop',
	conf => "listen_addresses = '127.0.0.1'\n");
my ($paris, $london) = $g->nodes;
$_->sql('CREATE ROLE haproxy LOGIN; ALTER DATABASE shop SET converge.require_leader = on')
  for $g->nodes;

# the test itself looks at both nodes
local $ENV{PGOPTIONS} = '-c converge.require_leader=off';
my @ports = map { $_->server->port } $g->nodes;
my @workers;
for my $name ($g->names)
{
	my $port = Recipes::start_haproxy(\@ports, leader => 1);
	my $url = "postgres://$Converge::owner\@127.0.0.1:$port/shop";
	delete local $ENV{PGOPTIONS};
	Converge::wait_until('HAProxy has found the leader',
		sub { (run_command([ qw(psql -XAtc), 'SELECT converge.is_leader()', $url ]))[0] eq 't' });
	push @workers, { url => $url, name => $name, in => '' };
	@ports = reverse @ports;
}
for my $worker (@workers)
{
	delete local $ENV{PGOPTIONS};
	$worker->{run} = Recipes::run_beside(
		[ 'node', "$dir/worker.mjs", @$worker{qw(url name)} ], '<pipe',
		$worker->{input} = IO::Handle->new, '>',
		"$dir/$worker->{name}.out", '2>',
		"$PostgreSQL::Test::Utils::log_path/pg_boss_$worker->{name}.log");
}

# Waits until a node has more completed jobs of each worker.
sub await_jobs
{
	my ($node) = @_;
	$node->wait_for(q{SELECT to_regclass('pgboss.job') IS NOT NULL});
	my $now = $node->sql('SELECT now()');
	return $node->wait_for(
		"SELECT count(DISTINCT split_part(data ->> 'job', '.', 1)) FROM pgboss.job
		WHERE state = 'completed' AND created_on > '$now'", '2');
}

await_jobs($paris);
for my $node (($london, $paris) x 5)
{
	$node->sql("SELECT converge.set_leader('${\ $node->name }')");
	await_jobs($node);
}
is($_->sql('SELECT count(*) FROM converge.conflicts'), '0', 'no conflict on ' . $_->name)
  for $g->nodes;

sub said
{
	return map { split /\n/, slurp_file("$dir/$_.out") } $g->names;
}
my %times;
is(join(', ', grep { /^ran/ && $times{$_}++ } said()),
	'', 'no attempt at a job was given to two workers');

$paris->kill9;
$london->sql(q{SELECT converge.set_leader('london', force => true)});
await_jobs($london);
$paris->start;
$paris->wait_for('SELECT converge.leader(), converge.ready()', 'london|t');

my @sent = map { /^sent (.*)/ } said();
ok( $london->happens(
		"SELECT unnest('{@{[ join ',', @sent ]}}'::text[])
		EXCEPT SELECT data ->> 'job' FROM pgboss.job WHERE state = 'completed'", ''),
	'each job that was sent is completed, also after the failure of a site');
close $_->{input} for @workers;
ok($_->{run}->finish, "the worker in $_->{name} has run until it was told to stop") for @workers;
$g->converged_ok('the tables of pg-boss', qw(pgboss.job pgboss.queue pgboss.version));

done_testing();
