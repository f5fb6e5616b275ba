# From a database that others follow by pglogical into a group and back again, while it is written
# to.
use strict;
use warnings;
use Converge;
use Test::More;

my $conf =
	"wal_level = logical\nmax_wal_senders = 10\nmax_replication_slots = 10\n"
  . "track_commit_timestamp = on\nmax_worker_processes = 30\n";
my $g = Converge->new_group(names => [qw(a b)], local_ddl => 1, conf => $conf);
my ($a, $b) = $g->nodes;
plan skip_all => 'there is no pglogical'
  unless -e $a->server->config_data('--pkglibdir') . '/pglogical.so';

my $plain = PostgreSQL::Test::Cluster->new('plain');
$plain->init(extra => [ '-E', 'UTF8', '--no-locale' ]);
$plain->append_conf('postgresql.conf', "$conf\nshared_preload_libraries = 'pglogical'\n");
$plain->start;
my $shop = Converge::Node->new('shop', $plain, 'postgres');
$a->server->append_conf('postgresql.conf', "shared_preload_libraries = 'pg_converge, pglogical'\n");
$a->server->restart;
$a->wait_ready;

$_->sql(
	'CREATE TABLE item (id int PRIMARY KEY, stock int NOT NULL DEFAULT 0);
	CREATE TABLE other (id int PRIMARY KEY)'
) for $shop, $a, $b;
$shop->sql('INSERT INTO item SELECT i FROM generate_series(1, 20) i');

my $rows = q{SELECT string_agg(concat(id, '=', stock), ' ' ORDER BY id) FROM item};
my $findings = q{SELECT string_agg(subject || ': ' || finding, ', ') FROM converge.check()
	WHERE what_to_do ~ 'capture_subscriptions'};

# --- in: what docs/start/moving.md says -----------------------------------------------------------
my $load = $shop->start_counting;
for ($shop, $a)
{
	$_->allow_output_plugin('pglogical_output');
	$_->sql('CREATE EXTENSION pglogical');
	$_->sql("SELECT pglogical.create_node('" . $_->name . "', '" . $_->conninfo . "')");
}
$shop->sql("SELECT pglogical.replication_set_add_table('default', 'item', false, '{id,stock}')");
$g->replicate('item', 'other');
$a->sql("SELECT pglogical.create_subscription('moving', '" . $shop->conninfo . "')");
ok( $a->wait_for('SELECT count(*) FROM item', '20'),
	'rows of pglogical arrive on the subscribing node');
is( $a->sql($findings),
	'table item: rows written by subscription "moving" are not replicated',
	'check() says that rows of pglogical stay on one node');
$a->sql(
	"SELECT pglogical.drop_subscription('moving'); SELECT converge.capture_subscriptions('item');
	TRUNCATE item"
);
$a->sql("SELECT pglogical.create_subscription('moving', '" . $shop->conninfo . "')");
is($a->sql($findings), '', 'check() is quiet once the table captures the rows');
ok($b->wait_for('SELECT count(*) FROM item', '20'), 'captured rows of pglogical reach all nodes');
my $seen = $shop->sql('SELECT sum(stock) FROM item');
ok( $b->wait_for("SELECT sum(stock) > $seen FROM item"),
	'rows that are written during the move reach all nodes');
$shop->stop_load($load);
my $last = $shop->sql($rows);
ok($_->wait_for($rows, $last), $_->name . ' has all rows of the old server') for $a, $b;

# --- with a way back ------------------------------------------------------------------------------
$a->sql("SELECT pglogical.drop_subscription('moving')");
$a->sql("SELECT pglogical.replication_set_add_table('default', 'item', false, '{id,stock}')");
$shop->sql("SELECT pglogical.create_subscription('back', '"
	  . $a->conninfo
	  . "', synchronize_data := false)");
ok($shop->wait_for('SELECT status FROM pglogical.show_subscription_status()', 'replicating'),
	'the old server follows');
$load = $b->start_counting;
$b->stop_load($load);
$last = $b->sql($rows);
ok($shop->wait_for($rows, $last),
	'the old server has what is written on any node, and could go on');
$g->converged_ok('with the old server following', 'item');
$shop->sql("SELECT pglogical.drop_subscription('back')");
$load = $shop->start_counting;
$shop->stop_load($load);

# --- a subscription that has copied nothing does not say what it writes to ------------------------
$a->sql("SELECT converge.capture_subscriptions('item', false)");
$a->sql("SELECT pglogical.create_subscription('silent', '"
	  . $shop->conninfo
	  . "', synchronize_data := false)");
my $silent = 'subscription silent: rows written by subscription "silent" are not replicated';
is($a->sql($findings), $silent,
	'check() names a subscription with unknown tables as long as no table captures');
is($a->sql("CREATE ROLE somebody; SET ROLE somebody; $findings"),
	$silent, 'any role sees the finding about that subscription');
$a->sql("SELECT converge.capture_subscriptions('item')");
is($a->sql($findings), '', 'the finding ends when a table captures');
$a->sql("SELECT pglogical.drop_subscription('silent')");

done_testing();
