# A queue by a library, Minion, with a worker at each of three nodes, whose role asks for the
# leader.  While the lead moves, no job runs twice.
use strict;
use warnings;
use Converge;
use File::Basename;
use Test::More;

plan skip_all => 'there is no Minion' unless eval { require Minion; require Mojo::Pg; 1 };

# Minion makes that table unlogged, which a replicated one cannot be.
my $g = Converge->new_group(names => [qw(paris london tokyo)], exclude => ['minion_workers']);
my ($paris, $london, $tokyo) = my @nodes = $g->nodes;
my $stop = PostgreSQL::Test::Utils::tempdir() . '/stop';
$_->sql("ALTER ROLE $Converge::owner SET converge.require_leader = on") for @nodes;
$g->migrate('CREATE TABLE ran (task text)');

sub conninfo
{
	my (@hosts) = @_;
	return sprintf 'host=%s port=%s dbname=postgres user=%s target_session_attrs=read-write',
	  join(',', map { $_->server->host } @hosts), join(',', map { $_->server->port } @hosts),
	  $Converge::owner;
}
sub minion { return Minion->new(Pg => Mojo::Pg->new->dsn('dbi:Pg:' . conninfo(@nodes))) }

# Minion makes its tables when it is asked for something first, here by all workers at once.
my $program = dirname(__FILE__) . '/../../apps/minion/worker.pl';
my @workers = map {
	IPC::Run::start([ $^X, $program, conninfo(@nodes[ $_ .. 2, 0 .. $_ - 1 ]), $stop ],
		'<', \undef, '>&', "$PostgreSQL::Test::Utils::log_path/minion_worker$_.log")
} 0 .. 2;
END { local $? = $?; $_->kill_kill(grace => 1) for @workers }
$paris->wait_for('SELECT count(*) FROM minion_workers', '3');

my $jobs = 0;
for my $next (($london, $tokyo, $paris) x 2)
{
	my $minion = minion();
	$minion->enqueue(mail => [ ++$jobs ]) for 1 .. 30;
	$next->sql("SELECT converge.set_leader('${\ $next->name }')");
	ok($next->happens(q{SELECT count(*) FROM minion_jobs WHERE state = 'inactive'}, '0'),
		'the workers go on in ' . $next->name);
}
PostgreSQL::Test::Utils::append_to_file($stop, '');
$_->finish for splice @workers;

# As after a restart, a job that was interrupted is failed or still active, and is for people.
is($paris->sql('SELECT task FROM ran GROUP BY task HAVING count(*) > 1'),
	'', 'no job has run twice');
is( $paris->sql(
		q{SELECT args ->> 0 FROM minion_jobs WHERE state = 'finished' EXCEPT SELECT task FROM ran}),
	'',
	'each finished job has run');
cmp_ok($paris->sql(q{SELECT count(*) FROM minion_jobs WHERE state <> 'finished'}),
	'<=', 3 * 6, 'a switchover interrupts at most one job of each worker');
$g->converged_ok('the jobs', 'minion_jobs');
is($_->sql('SELECT count(*) FROM converge.conflicts'), '0', 'no conflict on ' . $_->name)
  for @nodes;

done_testing();
