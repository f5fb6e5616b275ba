# The queue of docs/applications/queues.md, with workers on three nodes that are linked, apart, and
# killed: no job runs twice, and each runs in the end.
use strict;
use warnings;
use Converge;
use File::Basename;
use Test::More;

my $g =
  Converge->new_group(names => [qw(paris london tokyo)], exclude => [qw(ran my_job)], proxied => 1);
my ($paris, $london, $tokyo) = $g->nodes;

# As the manual has it.
my $page =
  PostgreSQL::Test::Utils::slurp_file(dirname(__FILE__) . '/../../../docs/applications/queues.md');
my ($queue) = $page =~ /^## A queue\n.*?^```sql\n(.*?)^```/ms or die;
$g->all(
	'CREATE TABLE ran (task text);
	CREATE FUNCTION do_task(text) RETURNS void LANGUAGE sql AS $$ INSERT INTO ran VALUES ($1) $$'
);
$g->all($queue);
$g->converged_ok('there is a queue', 'job');
$paris->sql("SELECT converge.set_voters('{paris,london,tokyo}')");

# A worker: goes round the parts until it is told to stop.
my $work = PostgreSQL::Test::Utils::tempdir() . '/work.sql';
my $round = join '', map { <<"SQL" } 0 .. 3;
\\set held false
SELECT converge.lease('jobs $_', '3 s') AS held \\gset
\\if :held
\\set id ''
SELECT coalesce(take_job($_)::text, '') AS id \\gset
SELECT run_job(nullif(:'id', '')::uuid) WHERE :'id' <> '' \\g /dev/null
SELECT converge.end_lease('jobs $_') WHERE :'id' = '' \\g /dev/null
\\endif
SQL
PostgreSQL::Test::Utils::append_to_file($work,
		"SET converge.read_consistency = 'quorum'; SET converge.write_consistency = 'quorum'; "
	  . "SET converge.consistency_timeout = '2s';\n"
	  . $round x 5);

sub start_worker
{
	my ($node) = @_;
	my $command =
	  sprintf 'while [ ! -e %s.stop ]; do psql -XAtq -d "%s" -f %s || read -t 0.2 <> <(:); done',
	  $work, $node->connstr, $work;
	return IPC::Run::start([ 'bash', '-c', $command ],
		'<', \undef, '>', \my $out, '2>', "$work." . $node->name);
}

sub add_jobs
{
	my ($node, $what, $n) = @_;
	return $node->sql("INSERT INTO job (task) SELECT '$what ' || i FROM generate_series(1, $n) i");
}

sub all_done
{
	my ($node, $what) = @_;
	return $node->wait_for("SELECT bool_and(done) FROM job WHERE task LIKE '$what %'");
}

my @workers = map { start_worker($_) } $g->nodes, $g->nodes;
add_jobs($_, 'linked ' . $_->name, 15) for $g->nodes;
ok(all_done($paris, 'linked'), 'linked: all jobs are done');

$g->cut('paris');
add_jobs($_, 'apart ' . $_->name, 10) for $g->nodes;
ok(all_done($london, 'apart'), 'apart: the side with a majority goes on');
$g->heal('paris');
ok(all_done($london, 'apart paris'), 'the remaining jobs are done when all nodes are linked again');

add_jobs($_, 'killed ' . $_->name, 10) for $g->nodes;
$tokyo->kill9;
ok( $london->wait_for(
		"SELECT count(*) FILTER (WHERE NOT done) < 10 FROM job WHERE task LIKE 'killed %'"),
	'killed: the others go on');
$tokyo->start;
$tokyo->wait_ready;
ok(all_done($_, 'killed'), 'all jobs are done when the killed node is back, says ' . $_->name)
  for $g->nodes;

PostgreSQL::Test::Utils::append_to_file("$work.stop", '');
$_->finish for @workers;
$g->converged_ok('the queue is the same everywhere', 'job');
my @ran = map { split /\n/, $_->sql('SELECT task FROM ran') } $g->nodes;
my %times;
$times{$_}++ for @ran;
is(join(', ', grep { $times{$_} > 1 } sort keys %times), '', 'no job has run twice');
is(scalar keys %times, 105, 'each job has run');
note join ', ', map { $_->name . ': ' . $_->sql('SELECT count(*) FROM ran') } $g->nodes;

done_testing();
