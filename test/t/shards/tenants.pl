# The manual's recipe for direct connections, run by Django while tenants are moved.
use strict;
use warnings;
use Converge;
use IPC::Run;
use Manual;
use PostgreSQL::Test::Utils;
use Shards;
use Test::More;

my ($python) =
  grep { system("$_ -c 'import django, psycopg2' 2>/dev/null") == 0 } '/usr/bin/python3', 'python3';
plan skip_all => 'there is no Django (python3-django, python3-psycopg2)' if !$python;

my $page = 'docs/applications/shards.md';
my $shards = Shards->new([ east => 'paris' ], [ west => 'boston' ]);
my ($paris, $boston) = $shards->nodes;
$shards->migrate((Manual::blocks($page, 'Setting up'))[0]);
$shards->declare(customer => 'id', purchase => 'customer_id');
$paris->sql('SELECT converge.rebalance_shards()');

my $dir = PostgreSQL::Test::Utils::tempdir();
append_to_file("$dir/recipe.py", (Manual::blocks($page, "Connecting to a tenant's shard"))[1]);
local $ENV{PYTHONPATH} = $dir;
local $ENV{PYTHONDONTWRITEBYTECODE} = 1;
my @addresses =
  map { "$_->[0]=" . Shards::conninfo($_->[1]) . " user=$Converge::owner" } [ east => $paris ],
  [ west => $boston ];
my $output = '';
my $django =
  IPC::Run::start([ $python, "$ENV{TESTDIR}/test/apps/tenants/work.py", "$dir/stop", @addresses ],
	'<', \undef, '>', \$output, '2>&1');

# Waits until the application has booked some more purchases, or has ended.
sub let_work
{
	my $count = sub { $paris->sql('SELECT count(*) FROM router.purchase') };
	my $before = $count->();
	return Converge::wait_until('the application has worked',
		sub { !$django->pumpable || $django->pump_nb && $count->() > $before + 40 });
}

let_work();
cmp_ok($_->sql('SELECT count(*) FROM customer'), '>', 5, 'new tenants reach ' . $_->name)
  for $paris, $boston;
for my $target (qw(west east west))
{
	$paris->sql("SELECT converge.move_buckets(ARRAY(SELECT generate_series(0, 200)), '$target')");
	let_work();
}
append_to_file("$dir/stop", '');
ok($django->finish, 'the application meets no error during moves') or diag $output;
my ($customers, $purchases, $moved) = split ' ', $output;
cmp_ok($moved, '>', 10, 'the application finds tenants that have moved');
is($paris->sql('SELECT (SELECT count(*) FROM router.customer), count(*) FROM router.purchase'),
	"$customers|$purchases", 'each tenant and each purchase is there once');

# --- keys without a type ---
$shards->migrate('CREATE TABLE device (id uuid PRIMARY KEY)');
$paris->sql(q{SELECT converge.shard_table('device', 'id')});
my @ids = map { uc } split /\n/,
  $paris->sql('SELECT md5(g::text)::uuid FROM generate_series(1, 12) g');

sub homes
{
	my ($call) = @_;
	return $paris->sql('SELECT ' . join ', ', map { sprintf $call, $_ } @ids);
}
my $homes = homes(q{converge.shard_of('%s'::uuid)});
is(homes(q{converge.shard_of('%s')}), $homes, 'a uuid in capitals is found without its type');
is($paris->sql(q{SELECT converge.shard_of('007') = converge.shard_of(7)}),
	't', 'a number with leading zeros is found without its type');
$shards->migrate('CREATE TABLE label (id text PRIMARY KEY)');
$paris->sql(q{SELECT converge.shard_table('label', 'id')});
$paris->fails_ok(
	"SELECT converge.lock_shard_key('$ids[0]')",
	'42P08',
	qr/Pass the table/,
	'a key that could be a uuid or a text is refused');
is(homes(q{converge.shard_of('device', '%s')}), $homes, 'a table gives its type to a key');
is($paris->sql(q{SELECT converge.bucket_of('label', '007') = converge.bucket_of('007')}),
	't', 'a key of a table with text keys stays a text');
$paris->fails_ok(
	q{SELECT converge.shard_of('pg_class', 1)},
	'55000',
	qr/has no shard key/,
	'a table that is not sharded gives no type');

# --- a snapshot that is older than a move ---
my $key = $boston->sql('SELECT min(id) FROM customer');
my $session = $paris->server->background_psql($paris->dbname, on_error_stop => 0);
$session->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
$paris->sql("SELECT converge.move_buckets(ARRAY[converge.bucket_of($key)], 'east')");
like($session->query("SELECT converge.lock_shard_key('customer', $key);\n\\echo :SQLSTATE"),
	qr/^40001$/m, 'a snapshot from before a tenant has arrived is refused');
$session->quit;

done_testing();
