# Real clients, set up by the text of clients.md, pass a server that is frozen and a link that drops
# packets, and yet may run a long query.  All of it runs in a network namespace of its own.
use strict;
use warnings;
use OwnNetwork;
use Configured;
use Converge;
use PostgreSQL::Test::Utils;
use Recipes;
use Test::More;
use Time::HiRes qw(time);

plan skip_all => $_ for OwnNetwork::lacks(), Recipes::lacks(qw(nft sysctl));

my $LIMIT_SECONDS = 20;
my @clients = qw(libpq JDBC HAProxy pgbouncer);
my $servers = Configured->new(qw(paris london));
my ($paris, $london) = map { $servers->node($_) } qw(paris london);
for my $node ($paris, $london)
{
	$node->sql('CREATE ROLE haproxy LOGIN; CREATE EXTENSION pg_converge');
	$node->server->append_conf('postgresql.conf', "listen_addresses = '127.0.0.1'");
	$node->server->restart;
	$servers->configure($node->name, [qw(paris london)]);
}
$servers->await_group(qw(paris london));
my ($near, $far) = map { $_->server->port } $paris, $london;
my $recipes = Recipes->new([ $near, $far ]);
my $where = 'SELECT inet_server_port()';

# Only Java is to gain from the recipe's settings of the kernel, and it alone sets none of its own.
# So the clients meet each fault twice: JDBC with those settings, and the others without.
my $sysctl = Recipes::recipe('sysctl');
my ($defaults) = run_command([ split ' ', $sysctl =~ s/=\d+//gr ]);

sub set_kernel_for
{
	my ($client) = @_;
	return system_or_bail(split ' ',
		$client eq 'JDBC' ? $sysctl : "sysctl $defaults" =~ s/ = /=/gr);
}

# Waits until new connections of these clients go to paris.
sub return_to_paris
{
	my (@names) = @_;
	$_->wait_for('SELECT converge.ready()') for $paris, $london;
	$london->sql(
		"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '$Converge::owner'"
	);
	for my $client (@names)
	{
		Converge::wait_until(
			"$client prefers paris",
			sub {
				return 1 if $recipes->ask($client, "$where -- reconnect") eq $near;
				$recipes->ask($client, 'SELECT pg_terminate_backend(pg_backend_pid())');
				return 0;
			});
	}
	return;
}

# Checks that london serves each client in time.  A client whose statement fails sends a new one.
sub reach_london_ok
{
	my ($what, %waiting) = @_;
	my ($began, %took) = time;
	Converge::wait_until(
		"clients pass $what",
		sub {
			for my $client (grep { !$took{$_} } keys %waiting)
			{
				my $answer = $waiting{$client}->() // next;
				if ($answer eq $far) { $took{$client} = time - $began }
				else { $waiting{$client} = $recipes->send_by($client, $where) }
			}
			return keys %took == keys %waiting || time > $began + 2 * $LIMIT_SECONDS;
		});
	for my $client (sort keys %waiting)
	{
		cmp_ok($took{$client} // 'Inf', '<', $LIMIT_SECONDS, "$client passes $what");
		note "$client: ", $took{$client} // 'never';
	}
	return;
}

# Has the clients wait in paris for a lock, and returns their answers and the lock's session.
sub begin_waiting
{
	my (@names) = @_;
	my $holder = $paris->server->background_psql('shop', timeout => 600);
	$holder->query_safe('SELECT pg_advisory_lock(1)');
	my %answers =
	  map { $_ => $recipes->send_by($_, "$where FROM pg_advisory_xact_lock_shared(1)") } @names;
	$paris->wait_for('SELECT count(*) FROM pg_locks WHERE NOT granted', scalar @names);
	return ($holder, %answers);
}

# --- a healthy query of two minutes, during which paris becomes the survivor ---
set_kernel_for('JDBC');
return_to_paris(@clients);
my ($holder, %answers) = begin_waiting(@clients);
my $until = $paris->sql(q{SELECT now() + '2 min'});
$london->server->stop('immediate');
{
	local $Converge::timeout = 300;
	$paris->wait_for("SELECT now() > '$until'");
}
$holder->quit;
for my $client (@clients)
{
	Converge::wait_until("$client answers", sub { defined $answers{$client}->() });
	is($answers{$client}->(), $near, "$client may run a query of two minutes");
}
$london->server->start;

# --- a frozen server, whose kernel still answers ---
return_to_paris(@clients);

# pgbouncer does not test a connection that it has just used
$until = $paris->sql(q{SELECT now() + '2 s'});
$paris->wait_for("SELECT now() > '$until'");
my @frozen = ($paris->server->{_pid}, split /\n/, $paris->sql('SELECT pid FROM pg_stat_activity'));
kill 'STOP', @frozen;
END { kill 'CONT', @frozen }
reach_london_ok('a frozen server',
	map { $_ => $recipes->send_by($_, "$where -- reconnect") } @clients);
kill 'CONT', splice @frozen;

# --- a link that drops packets, while a client waits for an answer or before it sends ---
for my $case (
	[ 1, 'JDBC' ],
	[ 0, 'JDBC' ],
	[ 1, grep { $_ ne 'JDBC' } @clients ],
	[ 0, grep { $_ ne 'JDBC' } @clients ])
{
	my ($is_waiting, @names) = @$case;
	set_kernel_for($names[0]);
	return_to_paris(@names);
	($holder, %answers) = $is_waiting ? begin_waiting(@names) : ();
	OwnNetwork::drop($near);
	%answers = map { $_ => $recipes->send_by($_, $where) } @names if !$is_waiting;
	reach_london_ok('a dead line ' . ($is_waiting ? 'during' : 'before') . ' its query', %answers);
	OwnNetwork::mend();
	$holder->quit if $holder;
}

done_testing();
