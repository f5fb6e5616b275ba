# Real clients, set up by the text of docs/operations/clients.md, for two servers on loopback.
#
#   my $recipes = Recipes->new([ $paris_port, $london_port ]);
#   $recipes->ask('libpq', $sql);          # the first value, or the error
#
# The clients are libpq, JDBC, HAProxy and pgbouncer.  They log in as the owner, to "shop".  With
# the option "leader" they follow the recipes for the leader, and all keep their connections.
package Recipes;

use strict;
use warnings;
use Converge;
use IPC::Run ();
use PostgreSQL::Test::Utils;

my $DRIVER = '/usr/share/java/postgresql.jar';
my @running;

# The heading after which recipes are looked up.
our $SECTION = 'libpq';

END
{
	local $? = $?;
	$_->kill_kill(grace => 2) for @running;
}

# Returns the path of a program, which may be meant for administrators, or nothing.
sub program
{
	my ($name) = @_;
	my ($path) = grep { -x } map { "$_/$name" } split(/:/, $ENV{PATH}), '/usr/sbin';
	return $path // ();
}

# Returns a reason to skip the test, or nothing.
sub lacks
{
	my (@more) = @_;
	my ($missing) = grep { !program($_) } qw(haproxy pgbouncer javac), @more;
	return $missing ? "needs $missing" : -e $DRIVER ? () : 'needs libpostgresql-jdbc-java';
}

# Returns the block of the manual that begins so, after replacing texts that it must contain.
sub recipe
{
	my ($start, %replace) = @_;
	my $manual = slurp_file("$ENV{TESTDIR}/docs/operations/clients.md");
	my ($text) = $manual =~ /^## \Q$SECTION\E\n.*?^```\n(\Q$start\E.*?)\n```/ms
	  or die "no recipe: $start\n";
	$text =~ s/\Q$_\E/$replace{$_}/g or die "the recipe lacks $_\n" for keys %replace;
	return $text;
}

# Starts a program that ends with the test.
sub run_beside
{
	my (@arguments) = @_;
	push @running, IPC::Run::start(@arguments);
	return $running[-1];
}

# Starts HAProxy, and returns its port.  The option "inter" has it check more often than by default.
sub start_haproxy
{
	my ($ports, %options) = @_;
	local $SECTION = $options{leader} ? 'Finding the leader' : $SECTION;
	my $dir = PostgreSQL::Test::Utils::tempdir_short();
	my $balancer = PostgreSQL::Test::Cluster::get_free_port();
	my ($lines) = run_command([ 'bash', '-c', "bash $ENV{TESTDIR}/" . recipe('examples/') ]);
	my $listen = recipe(
		'listen',
		':5000' => ":$balancer",
		'10.0.0.1:5432' => "127.0.0.1:$ports->[0]",
		'10.0.0.2:5432' => "127.0.0.1:$ports->[1]",
		'# the lines of haproxy.sh' => $lines);

	# the timeouts are Debian's
	append_to_file("$dir/haproxy", <<"END");
defaults
    timeout client 50s
    timeout server 50s
    default-server inter @{[ $options{inter} // '2s' ]}
$listen
END
	run_beside([ program('haproxy'), '-db', '-f', "$dir/haproxy" ], '<', \undef);
	return $balancer;
}

# Starts HAProxy and pgbouncer.
sub new
{
	my ($class, $ports, %options) = @_;
	local $SECTION = $options{leader} ? 'Finding the leader' : $SECTION;
	my $dir = PostgreSQL::Test::Utils::tempdir_short();
	my $balancer = start_haproxy($ports, %options);
	append_to_file("$dir/users", qq{"$Converge::owner" ""\n});
	append_to_file("$dir/pgbouncer", <<"END");
@{[ recipe('[databases]', 'port=5000' => "port=$balancer") ]}
unix_socket_dir = $dir
auth_type = trust
auth_file = $dir/users
pool_mode = transaction
END
	run_beside([ program('pgbouncer'), '-q', "$dir/pgbouncer" ], '<', \undef);
	my $hosts = '127.0.0.1,127.0.0.1 port=' . join ',', @$ports;
	return bless {
		all_keep => $options{leader},
		libpq => recipe('host=', 'paris,london' => $hosts),
		JDBC => recipe('jdbc:', 'paris,london' => join ',', map { "127.0.0.1:$_" } @$ports),
		HAProxy => recipe('host=', 'paris,london' => "127.0.0.1 port=$balancer"),
		pgbouncer => "host=$dir port=6432 dbname=shop"
	}, $class;
}

# Sends a statement, and returns a function that gives the answer, or undef while there is none.
# JDBC keeps its connection; the others make a new one, unless all keep theirs.
sub send_by
{
	my ($self, $client, $sql) = @_;
	my ($run, $said) = (undef, \(my $own = ''));
	my $keeps = $client eq 'JDBC' || $self->{all_keep};
	if ($keeps)
	{
		my $programs = "$ENV{TESTDIR}/test/apps/drivers";
		my @command =
		  $client eq 'JDBC'
		  ? ('java', '-cp', $DRIVER, "$programs/Orders.java")
		  : ($^X, "$programs/orders.pl");
		my $pipes = $self->{pipes}{$client} //= {};
		@$pipes{qw(to from)} = ("$sql\n", '');
		$run = $pipes->{run} //= run_beside([ @command, $self->{$client}, $Converge::owner ],
			\$pipes->{to}, \$pipes->{from});
		$said = \$pipes->{from};
	}
	else
	{
		my $conninfo = "$self->{$client} user=$Converge::owner";
		$run = IPC::Run::start([ 'psql', '-XqAt', '-d', $conninfo, '-c', $sql ],
			'<', \undef, '&>', $said);
	}
	$run->pump_nb;
	return sub {
		$run->pump_nb if $run->pumpable;
		return if $keeps ? $$said !~ /\n/ : $run->pumpable;
		return $$said =~ s/\n\z//r;
	};
}

# Sends a statement, and returns the answer.
sub ask
{
	my ($self, $client, $sql) = @_;
	my ($answer_of, $answer) = $self->send_by($client, $sql);
	Converge::wait_until("$client answers", sub { defined($answer = $answer_of->()) });
	return $answer;
}

1;
