# What a subscription of the server writes into a replicated table stays on its node: people are
# told, and repair() sends it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	exclude => [qw(other)],
	conf => "wal_level = logical\nmax_wal_senders = 4\nmax_replication_slots = 4\n"
	  . "max_worker_processes = 24\n");
my ($a, $b) = $g->nodes;
my $shop = $b->server;
$shop->safe_psql('postgres', 'CREATE DATABASE shop');
$shop->safe_psql(
	'shop',
	q{CREATE TABLE price (sku text PRIMARY KEY, cents int); CREATE TABLE other (id int PRIMARY KEY);
	INSERT INTO price VALUES ('tea', 300); CREATE PUBLICATION prices FOR ALL TABLES});
$g->all(
	'CREATE TABLE price (sku text PRIMARY KEY, cents int); CREATE TABLE other (id int PRIMARY KEY)'
);
$g->replicate('price');

# the log may have lines of an earlier run
my $from = -s $a->server->logfile;

sub warned
{
	my @lines = PostgreSQL::Test::Utils::slurp_file($a->server->logfile, $from) =~
	  /WARNING:  (rows that subscription .*)/g;
	return join "\n", @lines;
}
my $expected =
  'rows that subscription "of ""shop""" writes to table "public.price" are not replicated' =~
  s/""/"/gr;

my $conninfo = $shop->connstr('shop') =~ s/'/''/gr;
$a->sql(
	qq{CREATE SUBSCRIPTION "of ""shop""" CONNECTION '$conninfo' PUBLICATION prices WITH
	(slot_name = prices)}
);
is(warned(), $expected, 'who makes a subscription is told of replicated tables, and of no others');
$a->wait_for('SELECT cents FROM price', '300');
$shop->safe_psql('shop', q{INSERT INTO price VALUES ('milk', 120)});
$a->wait_for('SELECT count(*) FROM price', '2');
is($b->sql('SELECT count(*) FROM price'), '0', 'rows of a subscription stay on its node');
is($a->sql(q{SELECT converge.repair('price', 'b')}),
	'2', 'repair() sends the rows of the subscription');
$g->converged_ok('after repair()', 'price');
$a->sql('ALTER SUBSCRIPTION "of ""shop""" REFRESH PUBLICATION');
is(warned(), "$expected\n$expected", 'ALTER SUBSCRIPTION warns of replicated tables');
$a->sql('DROP SUBSCRIPTION "of ""shop"""');

done_testing();
