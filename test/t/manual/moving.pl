# From an ordinary database into a group and back again, while it is written to; and a
# server without our library that takes part for good.
use strict;
use warnings;
use Converge;
use Test::More;

my $conf =
	"wal_level = logical\nmax_wal_senders = 10\nmax_replication_slots = 10\n"
  . "track_commit_timestamp = on\n";
my $g = Converge->new_group(names => [qw(a b)], exclude => [qw(visit)], conf => $conf);
my ($a, $b) = $g->nodes;
my $has_pglogical = -e $a->server->config_data('--pkglibdir') . '/pglogical.so';

# An ordinary server.
my $plain = PostgreSQL::Test::Cluster->new('plain');
$plain->init(extra => [ '-E', 'UTF8', '--no-locale' ]);
$plain->append_conf('postgresql.conf',
	"$conf\nmax_worker_processes = 20\n"
	  . ($has_pglogical ? "shared_preload_libraries = 'pglogical'\n" : ''));
$plain->start;
my $shop = Converge::Node->new('shop', $plain, 'postgres');

my $define =
	'CREATE TABLE item (id int PRIMARY KEY, stock int NOT NULL DEFAULT 0); '
  . 'CREATE TABLE visit (id int PRIMARY KEY, v text)';
$shop->sql($define);
$g->all($define);
$shop->sql(
	'INSERT INTO item SELECT i FROM generate_series(1, 20) i; CREATE PUBLICATION out FOR TABLE item'
);

my $rows = q{SELECT string_agg(concat(id, '=', stock), ' ' ORDER BY id) FROM item};

# --- in -----------------------------------------------------------------------------------------
my $load = $shop->start_counting;
$g->replicate('item');
$a->sql("CREATE SUBSCRIPTION moving CONNECTION '" . $shop->conninfo . "' PUBLICATION out");
ok($b->wait_for('SELECT count(*) FROM item', '20'), 'rows that were there come to all nodes');
my $seen = $shop->sql('SELECT sum(stock) FROM item');
ok( $b->wait_for("SELECT sum(stock) > $seen FROM item"),
	'rows that are written during the move reach all nodes');
$shop->stop_load($load);
my $last = $shop->sql($rows);
ok($_->wait_for($rows, $last), $_->name . ' has all rows of the old server') for $a, $b;

# --- with a way back ------------------------------------------------------------------------------
$a->sql('DROP SUBSCRIPTION moving');
$a->sql("SELECT converge.publish('back')");
$shop->sql("CREATE SUBSCRIPTION back CONNECTION '"
	  . $a->conninfo
	  . "' PUBLICATION back WITH (copy_data = false)");
ok($shop->wait_for("SELECT count(*) FROM pg_subscription_rel WHERE srsubstate = 'r'", '1'),
	'the old server follows');
$load = $b->start_counting;
$b->stop_load($load);
$last = $b->sql($rows);
ok($shop->wait_for($rows, $last),
	'the old server has what is written on any node, and could go on');
$g->converged_ok('with the old server following', 'item');
$shop->sql('DROP SUBSCRIPTION back');

# --- a server without the library, for good -------------------------------------------------------
# Both directions at once; what has come is not sent back.
my $two_ways = $plain->pg_version >= 16;
SKIP:
{
	skip 'there is no pglogical', 5 unless $two_ways || $has_pglogical;
	$g->replicate('visit');
	$a->sql("SELECT converge.capture_subscriptions('visit')");
	if ($two_ways)
	{
		$shop->sql('CREATE PUBLICATION visits FOR TABLE visit');
		$a->sql('CREATE PUBLICATION visits FOR TABLE visit (id, v)');
		$a->sql("CREATE SUBSCRIPTION managed CONNECTION '"
			  . $shop->conninfo
			  . "' PUBLICATION visits WITH (origin = none, copy_data = false)");
		$shop->sql("CREATE SUBSCRIPTION nodes CONNECTION '"
			  . $a->conninfo
			  . "' PUBLICATION visits WITH (origin = none, copy_data = false)");
		ok($_->wait_for("SELECT count(*) FROM pg_subscription_rel WHERE srsubstate = 'r'", '1'),
			$_->name . ' is subscribed')
		  for $a, $shop;
	}
	else
	{
		$a->server->append_conf('postgresql.conf',
			"shared_preload_libraries = 'pg_converge, pglogical'\n");
		$a->server->restart;
		$a->wait_ready;
		$_->allow_output_plugin('pglogical_output') for $a, $shop;
		for my $pair ([ $shop, $a ], [ $a, $shop ])
		{
			my ($node, $other) = @$pair;
			$node->sql('CREATE EXTENSION pglogical');
			$node->sql(
				"SELECT pglogical.create_node('" . $node->name . "', '" . $node->conninfo . "')");
			$node->sql(
				"SELECT pglogical.replication_set_add_table('default', 'visit', false, '{id,v}')");
		}
		$a->sql("SELECT pglogical.create_subscription('managed', '"
			  . $shop->conninfo
			  . "', synchronize_data := false, forward_origins := '{}')");
		$shop->sql("SELECT pglogical.create_subscription('nodes', '"
			  . $a->conninfo
			  . "', synchronize_data := false, forward_origins := '{}')");
		ok( $_->wait_for('SELECT status FROM pglogical.show_subscription_status()', 'replicating'),
			$_->name . ' is subscribed') for $a, $shop;
	}
	$shop->sql("INSERT INTO visit VALUES (1, 'managed'), (2, 'managed')");
	$a->sql("INSERT INTO visit VALUES (3, 'a')");
	$b->sql("INSERT INTO visit VALUES (4, 'b')");
	my $all = q{SELECT string_agg(concat(id, '=', v), ' ' ORDER BY id) FROM visit};
	ok($_->wait_for($all, '1=managed 2=managed 3=a 4=b'), $_->name . ' has the rows of all')
	  for $shop, $a, $b;
	$shop->sql("UPDATE visit SET v = 'changed' WHERE id = 4; DELETE FROM visit WHERE id = 1");
	$b->sql("UPDATE visit SET v = 'by b' WHERE id = 2");
	ok($_->wait_for($all, '2=by b 3=a 4=changed'), $_->name . ' has the changes of all')
	  for $shop, $a, $b;
	my $position = 'SELECT last_seq FROM converge.node_info()';
	my $quiet = $a->sql($position);
	$a->wait_synced;
	is($a->sql($position), $quiet, 'no change goes round in a circle');
	$g->converged_ok('beside a server without the library', 'visit');
}
done_testing();
