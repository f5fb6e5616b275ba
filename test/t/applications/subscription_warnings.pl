# The rows of a new subscription are passed on, unless another node subscribes too.  Those that stay
# on their node cause a warning, and repair() sends them.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	exclude => [qw(other late twice)],
	conf => "wal_level = logical\nmax_wal_senders = 10\nmax_replication_slots = 10\n"
	  . "max_worker_processes = 24\n");
my ($one, $two) = $g->nodes;
my $shop = Converge::new_server('shop', conf => "wal_level = logical\nmax_wal_senders = 10\n");
$shop->start;
my @tables = qw(price stock tax fee other late twice);
my $tables = join '', map { "CREATE TABLE $_ (id int PRIMARY KEY);" } @tables;
$shop->safe_psql(
	'postgres',
	$tables . join '',
	map { "INSERT INTO $_ VALUES (1); CREATE PUBLICATION $_ FOR TABLE $_;" } @tables);
$g->all($tables);
$g->replicate(qw(price stock tax fee));

my $conninfo = $shop->connstr('postgres') =~ s/'/''/gr;
my $slots = q{SELECT string_agg(slot_name, ' ') FROM pg_replication_slots WHERE slot_name !~ '^pg'};

sub subscription
{
	my ($name, $publications) = @_;
	return "CREATE SUBSCRIPTION $name CONNECTION '$conninfo' PUBLICATION $publications";
}

unlike(($one->try(subscription('first', 'price, other')))[2],
	qr/WARNING|ERROR/, 'a subscription needs no call');
ok($two->happens('TABLE price', '1'), 'and its rows reach the other node');
$one->sql('ALTER SUBSCRIPTION first ADD PUBLICATION stock');
ok($two->happens('TABLE stock', '1'), 'so do those of a further table');

$two->fails_ok(
	subscription('second', 'price'),
	'55000',
	qr/Node "a" subscribes to it.*capture_subscriptions/s,
	'a second subscription to those rows is refused');
is($shop->safe_psql('postgres', $slots), 'first', 'and leaves no slot');

$two->server->stop;
$one->fails_ok(
	subscription('third', 'tax'),
	'55000',
	qr/Node "b" could not say/,
	'so is one while a node is away');

# --- a subscription that keeps its rows -----------------------------------------------------------
$one->sql(q{SELECT converge.capture_subscriptions('tax', false)});
my $warning = qr/WARNING: .*subscription "third" writes to table "public.(\w+)" are not replicated/;
is(join(' ', ($one->try(subscription('third', 'tax')))[2] =~ /$warning/g),
	'tax', "the user's choice holds, with a warning");
$two->start;
is( join(' ', sort +($one->try('ALTER SUBSCRIPTION third ADD PUBLICATION fee'))[2] =~ /$warning/g),
	'fee tax',
	'and holds for further tables of the subscription');
$one->wait_for('SELECT count(*) FROM tax, fee', '1');
$g->sync;
is($two->sql('SELECT count(*) FROM tax'), '0', 'the rows stay on their node');
is($one->sql(q{SELECT converge.repair('tax', 'b')}), '1', 'repair() sends them');

$two->sql(subscription('fourth', 'fee'));
is($two->sql('SELECT captured FROM converge.subscribed_tables'),
	'f', 'a node that subscribes too passes nothing on');

# --- the subscription comes first -----------------------------------------------------------------
$one->sql($_) for 'DROP SUBSCRIPTION third', subscription('fifth', 'late, twice');
$two->sql($_) for 'DROP SUBSCRIPTION fourth', subscription('sixth', 'twice');
$_->wait_for('SELECT count(*) FROM twice', '1') for $one, $two;
$one->wait_for('SELECT count(*) FROM late', '1');
$_->sql(q{SELECT converge.replicate('late'), converge.replicate('twice')}) for $one, $two;
$shop->safe_psql('postgres', 'INSERT INTO late VALUES (2)');
ok($two->happens('SELECT count(*) FROM late', '2'), 'replicate() has the rows passed on');
is($_->sql(q{SELECT captured FROM converge.subscribed_tables WHERE "table"::text = 'twice'}),
	'f', 'unless another node subscribes too')
  for $one, $two;

$_->sql('DROP SUBSCRIPTION ' . ($_ == $one ? 'fifth' : 'sixth')) for $one, $two;
$one->sql('CREATE DATABASE fresh TEMPLATE template0');
my $address = $one->server->connstr('fresh') =~ s/'/''/gr;
is( $one->server->safe_psql(
		'fresh',
		'CREATE EXTENSION pg_converge; CREATE TABLE late (id int PRIMARY KEY);'
		  . subscription('seventh', 'late')
		  . "; SELECT converge.create_group('c', '$address') \\gset\n"
		  . 'SELECT captured FROM converge.subscribed_tables'),
	't',
	'so does create_group()');

done_testing();
