# People sign up on three nodes under names from one list, and some leave again, while a node is cut
# off and one is killed: each name is had once, and each sign-up that was confirmed is there.
use strict;
use warnings;
use Converge;
use Test::More;

my $g =
  Converge->new_group(names => [qw(paris london tokyo)], exclude => [qw(users)], proxied => 1);
my ($paris, $london, $tokyo) = $g->nodes;
$g->all(
	'CREATE TABLE users (id uuid PRIMARY KEY DEFAULT converge.uuid7(),
	name text UNIQUE, guest bool)'
);
$_->sql("SELECT converge.replicate('users', on_delete => 'delete_wins')") for $g->nodes;
$paris->sql(
	"SELECT converge.set_voters('{paris,london,tokyo}');
	SELECT converge.unique_everywhere('users_name_key')"
);

# What psql prints of an INSERT is committed.
my $work = PostgreSQL::Test::Utils::tempdir() . '/signups';
my $name = "'n' || trunc(random() * 1000)";
PostgreSQL::Test::Utils::append_to_file("$work.sql",
	"SET converge.consistency_timeout = '3s';\n" . <<"SQL" x 40);
INSERT INTO users (name) VALUES ($name) RETURNING id;
INSERT INTO users (name, guest) VALUES ($name, true) \\g /dev/null
INSERT INTO users (name) SELECT DISTINCT $name FROM generate_series(1, 3) RETURNING id;
DELETE FROM users WHERE guest AND random() < 0.3;
SQL

sub start_client
{
	my ($node, $i) = @_;
	my $command =
	  sprintf
	  'while [ ! -e %s.stop ]; do psql -XAtq -d "%s" -f %s.sql || read -t 0.2 <> <(:); done',
	  $work, $node->connstr, $work;
	return IPC::Run::start([ 'bash', '-c', $command ],
		'<', \undef, '>>', "$work.$i.out", '2>>', "$work.$i.err");
}

# Enough of them have come since.
sub goes_on
{
	my ($node, $what) = @_;
	my $before = $node->sql('SELECT count(*) FROM users WHERE guest IS NULL');
	return ok(
		$node->wait_for(
			"SELECT count(*) >= least($before + 20, 950) FROM users WHERE guest IS NULL"),
		$what);
}

my $n = 0;
my @clients = map { start_client($_, $n++) } ($g->nodes) x 4;
goes_on($paris, 'sign-ups go on while all nodes are linked');
$g->cut('paris');
goes_on($london, 'the side with a majority goes on');
$g->heal('paris');
goes_on($paris, 'the minority goes on when it is linked again');
$tokyo->kill9;
goes_on($london, 'two nodes go on when the third is dead');
$tokyo->start;
$tokyo->wait_ready;
goes_on($tokyo, 'the killed node goes on when it is back');
PostgreSQL::Test::Utils::append_to_file("$work.stop", '');
$_->finish for @clients;

$g->converged_ok('after all sign-ups', 'users');
my %there = map { $_ => 1 } split /\n/, $london->sql('SELECT id FROM users');
my @confirmed = map { split /\n/, PostgreSQL::Test::Utils::slurp_file("$work.$_.out") } 0 .. $n - 1;
is(join(' ', grep { !$there{$_} } @confirmed), '', 'each confirmed sign-up is there');
is($_->sql('SELECT count(*) FROM converge.quarantine'),
	'0', 'no row is in the way of another on ' . $_->name)
  for $g->nodes;
is($paris->sql('SELECT count(*) FROM (SELECT FROM users GROUP BY name HAVING count(*) > 1) x'),
	'0', 'each name is had once');
my %errors;
$errors{$_}++
  for map { PostgreSQL::Test::Utils::slurp_file("$work.$_.err") =~ /ERROR:  ([^\n]*)/g }
  0 .. $n - 1;
note scalar(@confirmed), ' sign-ups; ', join '; ',
  map { "$errors{$_} $_" } sort { $errors{$b} <=> $errors{$a} } keys %errors;

done_testing();
