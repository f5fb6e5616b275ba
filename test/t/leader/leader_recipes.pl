# Real clients, set up by "Finding the leader" in clients.md, follow the lead through switchovers
# and past a site that has gone silent.  They keep their connections, as pools do, and never
# reconnect unless the server or a timeout has closed them.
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
plan skip_all => 'needs DBD::Pg' if !eval { require DBD::Pg };

my $LIMIT_SECONDS = 20;
my @clients = qw(libpq JDBC HAProxy pgbouncer);
my $servers = Configured->new(qw(paris london tokyo));
my ($paris, $london, $tokyo) = map { $servers->node($_) } qw(paris london tokyo);
for my $node ($paris, $london, $tokyo)
{
	$node->sql('CREATE ROLE haproxy LOGIN; CREATE EXTENSION pg_converge');
	$node->server->append_conf('postgresql.conf', "listen_addresses = '127.0.0.1'");
	$node->server->restart;
}
$paris->as_owner->sql('CREATE TABLE orders (id serial PRIMARY KEY)');
$servers->configure($_, [qw(paris london)]) for qw(paris london);
$servers->await_group(qw(paris london));
$servers->configure('tokyo', [qw(paris london tokyo)], auto_join_options => 'witness=on');
$servers->await_group(qw(paris london tokyo));
$paris->wait_for('SELECT count(*) FROM converge.nodes WHERE voter', '3');
$paris->sql(q{SELECT converge.set_leader('paris', failover => '5s')});

my $recipes = Recipes->new([ map { $_->server->port } $paris, $london ], leader => 1);
my $order = q{INSERT INTO orders DEFAULT VALUES RETURNING id || ' at ' || inet_server_port()};
my @confirmed;

# Only Java is to gain from the recipe's settings of the kernel, which change nothing for the
# others: those have shorter timeouts of their own.
system_or_bail(split ' ', Recipes::recipe('sysctl'));

# Checks that each client's next order to succeed is on this node, and comes in time.
sub follow_ok
{
	my ($node, $what) = @_;
	my ($began, %port, %took) = time;
	my %waiting = map { $_ => $recipes->send_by($_, $order) } @clients;
	while (%waiting && time < $began + 2 * $LIMIT_SECONDS)
	{
		for my $client (keys %waiting)
		{
			my $answer = $waiting{$client}->() // next;
			if ($answer !~ /^(\d+) at (\d+)$/)
			{
				$waiting{$client} = $recipes->send_by($client, $order);
				next;
			}
			push @confirmed, $1;
			($port{$client}, $took{$client}) = ($2, time - $began);
			delete $waiting{$client};
		}
		Pace::nap(0.02);
	}
	for my $client (@clients)
	{
		note sprintf '%s: %s: %.1f s', $what, $client, $took{$client} // 'Inf';
		ok(($port{$client} // 0) == $node->server->port && $took{$client} < $LIMIT_SECONDS,
			"$client finds the leader $what");
	}
	return;
}

# Leaves idle connections in the pool of pgbouncer.
sub fill_pool
{
	my ($node) = @_;
	my $holder = $node->server->background_psql('shop');
	$holder->query_safe('SELECT pg_advisory_lock(1)');
	my $wait = 'SELECT pg_advisory_xact_lock_shared(1)';
	my @command = (qw(psql -Xc), $wait, $recipes->{pgbouncer}, $Converge::owner);
	my @sessions = map { IPC::Run::start(\@command, '&>', \my $said) } 1 .. 4;
	$node->wait_for('SELECT count(*) FROM pg_locks WHERE NOT granted', '4');
	$holder->quit;
	$_->finish for @sessions;
	return cmp_ok(
		$node->sql("SELECT count(*) FROM pg_stat_activity WHERE usename = '$Converge::owner'"),
		'>',
		scalar @clients,
		'idle connections are open on ' . $node->name);
}

follow_ok($paris, 'at first');
for my $move ([ $paris, $london ], [ $london, $paris ])
{
	my ($old, $new) = @$move;
	fill_pool($old);
	$old->sql("SELECT converge.set_leader('${\ $new->name }')");
	follow_ok($new, 'after a switchover to ' . $new->name);
}

# The site is gone without a word: its kernel does not even reset the connections.
fill_pool($paris);
OwnNetwork::drop($paris->server->port);
$paris->kill9;
follow_ok($london, 'behind a dead line');

$paris->start;
OwnNetwork::mend();
$paris->wait_for('SELECT converge.leader(), converge.ready()', 'london|t');
$london->sql(
	"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '$Converge::owner'");
follow_ok($london, 'when the first host is back, and does not lead');
ok( $london->happens(
		"SELECT unnest('{@{[ join ',', @confirmed ]}}'::int[]) EXCEPT TABLE orders", ''),
	'the leader has all confirmed orders');

done_testing();
