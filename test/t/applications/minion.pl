# A queue by a library, Minion, with workers on three nodes that are linked, apart, and killed: no
# job runs twice, and each runs in the end.
use strict;
use warnings;
use Converge;
use File::Basename;
use Test::More;

plan skip_all => 'there is no Minion' unless eval { require Minion; require Mojo::Pg; 1 };

my $g =
  Converge->new_group(names => [qw(paris london tokyo)], ddl => 0, exclude => 'all', proxied => 1);
my ($paris, $london, $tokyo) = $g->nodes;
my $stop = PostgreSQL::Test::Utils::tempdir() . '/stop';

sub url
{
	my ($node) = @_;
	my ($host, $port) = ($node->server->host, $node->server->port);
	$host =~ s{/}{%2F}g;
	return "postgresql://$Converge::owner\@$host:$port/" . $node->{dbname};
}
my %minion = map { $_->name => Minion->new(Pg => Mojo::Pg->new(url($_))) } $g->nodes;

# Minion makes its tables when it is asked for something first.
$minion{ $_->name }->stats for $g->nodes;
$g->all('CREATE TABLE ran (task text); ALTER TABLE minion_workers SET LOGGED');
$g->replicate('minion_jobs', 'minion_workers');
$paris->sql("SELECT converge.set_voters('{paris,london,tokyo}')");

my @workers = map {
	IPC::Run::start([ $^X, dirname(__FILE__) . '/../../apps/minion/worker.pl', url($_), $stop ],
		'<', \undef, '>&', \my $out)
} $g->nodes;

sub add_jobs
{
	my ($what, $n) = @_;
	for my $name (sort keys %minion)
	{
		$minion{$name}->enqueue(mail => ["$what $name $_"]) for 1 .. $n;
	}
	return;
}

sub all_done
{
	my ($node, $what, $n) = @_;
	return $node->wait_for(
		"SELECT count(*) = $n FROM minion_jobs WHERE state = 'finished' AND args->>0 LIKE '$what %'"
	);
}

add_jobs('linked', 10);
ok(all_done($paris, 'linked', 30), 'linked: all jobs are done');

$g->cut('paris');
add_jobs('apart', 5);
ok(all_done($london, 'apart', 10), 'apart: the side with a majority goes on');
$g->heal('paris');
ok(all_done($london, 'apart', 15), 'the remaining jobs are done when all nodes are linked again');

add_jobs('killed', 5);
$tokyo->kill9;
ok( $london->wait_for(
		"SELECT count(*) > 4 FROM minion_jobs WHERE state = 'finished' AND args->>0 LIKE 'killed %'"
	),
	'killed: the others go on');
$tokyo->start;
$tokyo->wait_ready;

# A job that was running when its node died is for people, as with one server: was it done?
ok( $london->wait_for(
		"SELECT count(*) FILTER (WHERE state = 'finished') >= 14 FROM minion_jobs
		WHERE args->>0 LIKE 'killed %'"
	),
	'killed: one job at most was interrupted');
my $restart = $tokyo->sql('SELECT pg_postmaster_start_time()');
if (my $task = $london->sql(
		"SELECT args->>0 FROM minion_jobs j JOIN minion_workers w ON w.id = j.worker
		WHERE state = 'active' AND w.pid = $workers[2]{KIDS}[0]{PID} AND j.started < '$restart'"))
{
	my $ran = $tokyo->sql("SELECT count(*) FROM ran WHERE task = '$task'");
	$london->sql("UPDATE minion_jobs SET state = '"
		  . ($ran ? 'finished' : 'inactive')
		  . "' WHERE args->>0 = '$task'");
}
ok(all_done($_, 'killed', 15), 'all jobs are done when the killed node is back, says ' . $_->name)
  for $g->nodes;

PostgreSQL::Test::Utils::append_to_file($stop, '');
$_->finish for @workers;
my %times;
$times{$_}++ for map { split /\n/, $_->sql('SELECT task FROM ran') } $g->nodes;
is(join(', ', grep { $times{$_} > 1 } sort keys %times), '', 'no job has run twice');
is(scalar keys %times, 60, 'each job has run');

done_testing();
