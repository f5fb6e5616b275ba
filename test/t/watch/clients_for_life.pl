# Real clients, set up by the text of clients.md, read and write throughout the life of the node
# that they list first.  None may read from a database that lacks its rows, every confirmed order
# must be in the group, and all are served while a member runs.
use strict;
use warnings;
use Configured;
use Converge;
use PostgreSQL::Test::Utils;
use Recipes;
use Test::More;

plan skip_all => $_ for Recipes::lacks();

my $servers = Configured->new(qw(paris london));
my ($paris, $london) = map { $servers->node($_) } qw(paris london);
my $admin = $servers->node('paris', 'postgres');
my $app = $Converge::owner;
for my $node ($paris, $london)
{
	$node->sql(
		'CREATE ROLE haproxy LOGIN; ALTER ROLE haproxy SET default_transaction_read_only = on');
	$node->server->append_conf('postgresql.conf', "listen_addresses = '127.0.0.1'");
	$node->server->restart;
}
$london->sql(
	"CREATE EXTENSION pg_converge; SET ROLE $app; CREATE TABLE orders (id int PRIMARY KEY)");
$servers->configure('london', ['london']);
$servers->await_group('london');

my $dir = PostgreSQL::Test::Utils::tempdir_short();
my $recipes = Recipes->new([ map { $_->server->port } $paris, $london ], inter => '500ms');

# --- the clients ---
my $id = 0;
my %clients = (
	libpq => sub { $recipes->ask('libpq', @_) },
	JDBC => sub { $recipes->ask('JDBC', $_[0] . ($id % 4 ? '' : ' -- reconnect')) },
	pgbouncer => sub { $recipes->ask('pgbouncer', @_) });
my (@confirmed, @wrong, %used);

# Orders below zero are on all members by the time that clients count them.
my $settled = 0;

sub settle
{
	$london->sql('INSERT INTO orders VALUES (-' . ++$settled . ')');
	return;
}

# Each client reads, and then orders.  Returns whether all were served.
sub round
{
	my $served = 0;
	for my $name (sort keys %clients)
	{
		my $read = $clients{$name}->('SELECT count(*) FROM orders WHERE id < 0');
		push @wrong, "$name reads $read of $settled"
		  if $read =~ /^\d+$/ ? $read != $settled : $read =~ /relation .* does not exist/;
		$id++;
		my $node = $clients{$name}
		  ->("INSERT INTO orders VALUES ($id) RETURNING 'at ' || inet_server_port()");
		if ($node =~ /^at (\d+)/)
		{
			$used{$name}{$1} = 1;
			push @confirmed, $id;
			$served++;
		}
		elsif ($name eq 'libpq' && $node =~ /connection to server .* failed/)
		{
			push @wrong, "libpq finds no member: $node";
		}
	}
	return $served == keys %clients;
}

# The clients work until paris is in this state, if any, and all were served three times in a row.
sub phase
{
	my ($what, $state) = @_;
	my $streak = 0;
	Converge::wait_until(
		"clients are served: $what",
		sub {
			my $reached = !$state || $paris->sql('SELECT converge.node_state()') eq $state;
			$streak = round() && $reached ? $streak + 1 : 0;
			return $streak == 3;
		});
	return is_deeply([ splice @wrong ], [], $what);
}

sub drop_paris
{
	$paris->wait_for('SELECT converge.wait_for_sync()');
	$admin->sql('DROP DATABASE shop WITH (FORCE)');
	return settle();
}

# --- the life ---
settle();
phase('paris has no extension');
$paris->sql('CREATE EXTENSION pg_converge');
phase('paris has no settings', 'no node');
$servers->configure('paris', [qw(paris london)]);
phase('paris is added', 'member');

$paris->server->stop('immediate');
$london->wait_for('SELECT NOT converge.ready()');
phase('paris has crashed, and london is alone');
$paris->server->start;
phase('paris is back', 'member');

drop_paris();
phase('paris has no database');
$servers->create_database('paris');
phase('paris is empty');
$paris->sql('CREATE EXTENSION pg_converge');
phase('paris is rebuilt', 'member');

system_or_bail('pg_dump', '-Fc', '-f', "$dir/dump", '-d', $paris->connstr);
drop_paris();
$london->sql('ALTER ROLE replicator NOLOGIN');
system_or_bail('pg_restore', '--create', '-d', $admin->connstr, "$dir/dump");
phase('paris has the old rows of its dump', 'waiting');
$london->sql('ALTER ROLE replicator LOGIN');
phase('paris is restored', 'member');

# this also moves all open connections to paris
$london->server->stop;
phase('paris is alone', 'member');
$london->server->start;
$servers->await_group(qw(paris london));
$paris->sql('SELECT converge.leave_group()');
settle();
phase('paris has left', 'departed');

$servers->create_database('paris');
$servers->configure(
	'paris',
	[ 'lyon=' . $servers->address('paris'), 'london' ],
	node_name => 'lyon');
$paris->sql('CREATE EXTENSION pg_converge');
phase('it returns under a new name', 'member');

$paris->wait_for('SELECT converge.wait_for_sync()');
$paris->server->stop;
$london->wait_for(q{SELECT true FROM converge.forget_peer('lyon')});
settle();
$paris->server->start;
$paris->wait_for('SELECT converge.node_state()', 'removed');
phase('it was removed, and runs again', 'removed');
$paris->server->restart;
phase('it restarts once more', 'removed');

is($london->sql("SELECT unnest('{@{[ join ',', @confirmed ]}}'::int[]) EXCEPT TABLE orders"),
	'', 'the group has all ' . @confirmed . ' confirmed orders');
is(scalar keys %{ $used{$_} }, 2, "$_ has used both nodes") for sort keys %clients;
done_testing();
