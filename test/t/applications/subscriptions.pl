# Rows that a subscription of the server brings into a replicated table, from a
# database that knows nothing of us.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	exclude => [qw(plain)],
	conf => "wal_level = logical\nmax_wal_senders = 5\nmax_replication_slots = 5\n");
my ($a, $b) = $g->nodes;
my $define = 'CREATE TABLE item (id int PRIMARY KEY, v text);
	CREATE TABLE "Sale" (year int, id int, v text, PRIMARY KEY (year, id)) PARTITION BY LIST (year);
	CREATE TABLE sale_1 PARTITION OF "Sale" FOR VALUES IN (1)';
my $shop = $b->server;
$shop->safe_psql('postgres', 'CREATE DATABASE shop');
$shop->safe_psql(
	'shop',
	"$define; CREATE PUBLICATION p FOR TABLE item,
		\"Sale\" WITH (publish_via_partition_root = true); INSERT INTO item VALUES (1, 'copied')"
);
$g->all($define);
$g->replicate('item', '"Sale"');
$a->sql(q{SELECT converge.capture_subscriptions(t, false) FROM converge.tables t (t)});

my $subscription =
  sprintf q{CREATE SUBSCRIPTION s CONNECTION 'host=%s port=%s dbname=shop' PUBLICATION p},
  $shop->host, $shop->port;
my $said = ($a->try($subscription))[2];
my $subscribed_rows = qr/WARNING:  rows that subscription "s" writes to table/;
like(
	$said,
	qr/$subscribed_rows "(public\.)?$_" are not replicated.*capture_subscriptions/s,
	"CREATE SUBSCRIPTION tells of $_") for 'item', '"Sale"';
ok($a->wait_for('SELECT count(*) FROM item', '1'), 'rows of a subscription arrive on its node');
$a->wait_synced;
is($b->sql('SELECT count(*) FROM item'), '0', 'rows of a subscription do not reach the peer');
is( $a->sql(
		"SELECT count(*) FROM converge.check()
		WHERE finding LIKE 'rows written by subscription \"s\"%'"
	),
	'2',
	'check() says that rows of a subscription stay local');
$a->sql(q{SELECT converge.unreplicate('item')});
$said = ($a->try(q{SELECT converge.replicate('item')}))[2];
unlike($said, $subscribed_rows, 'replicate() has no reason to warn');
is($a->sql(q{SELECT captured FROM converge.subscribed_tables WHERE "table"::text = 'item'}),
	't', 'since it has the rows of the only subscription passed on');
$g->converged_ok('turning capture on sends the existing rows', 'item');

$a->sql(q{SELECT converge.capture_subscriptions(t) FROM unnest('{item,"\"Sale\""}'::regclass[]) t});
is( $a->sql(
		'SELECT string_agg(concat("table", subscription, captured), \',\' ORDER BY "table"::text)
		FROM converge.subscribed_tables'
	),
	'"Sale"st,itemst',
	'the subscribed tables are listed as captured');
$a->sql('CREATE TABLE sale_2 PARTITION OF "Sale" FOR VALUES IN (2)');
$b->sql('CREATE TABLE sale_2 PARTITION OF "Sale" FOR VALUES IN (2)');
$shop->safe_psql(
	'shop', q{CREATE TABLE sale_2 PARTITION OF "Sale" FOR VALUES IN (2);
		INSERT INTO item VALUES (2, 'later'), (3, 'later');
		INSERT INTO "Sale" SELECT y, i, 'v' FROM generate_series(1, 2) y, generate_series(1, 3) i;
		UPDATE item SET v = 'changed' WHERE id = 2; DELETE FROM item WHERE id = 3;
		DELETE FROM "Sale" WHERE id = 1; UPDATE "Sale" SET v = 'w' WHERE id = 2}
);
ok($b->wait_for('SELECT string_agg(v, \',\' ORDER BY id) FROM item', 'copied,changed'),
	'inserts, updates and deletes reach the other node');
ok( $b->wait_for(
		'SELECT string_agg(concat(year, id, v), \',\' ORDER BY year, id) FROM "Sale"',
		'12w,13v,22w,23v'),
	'changes of the subscription reach all partitions of the peer');
my $entries = $a->sql('SELECT last_seq FROM converge.node_info()');
$b->sql(q{UPDATE item SET v = 'b'; INSERT INTO item VALUES (4, 'b')});
$g->converged_ok('what nodes write goes on', 'item', '"Sale"');
is($a->sql('SELECT last_seq FROM converge.node_info()'),
	$entries, 'what nodes write is not captured a second time');
$shop->safe_psql('shop', 'TRUNCATE item');
ok($b->wait_for('SELECT count(*) FROM item', '0'), 'a TRUNCATE of the publisher reaches the peer');

$a->sql(q{SELECT converge.capture_subscriptions('item', false)});
$shop->safe_psql('shop', q{INSERT INTO item VALUES (5, 'alone')});
ok($a->wait_for('SELECT count(*) FROM item', '1'), 'rows still arrive after capture is turned off');
$a->wait_synced;
is($b->sql('SELECT count(*) FROM item'), '0', 'rows stay local after capture is turned off');
$a->fails_ok(
	q{CREATE TABLE plain (id int); SELECT converge.capture_subscriptions('plain')},
	'55000',
	qr/table "plain" is not replicated/,
	'capturing a subscription needs a replicated table');
$a->sql('DROP SUBSCRIPTION s');

done_testing();
