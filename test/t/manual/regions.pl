# Data that must stay in its region: a database for each, what all share in a third one,
# and one query over both.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(eu us)], dbname => 'common');
my ($eu, $us) = $g->nodes;
$g->all('CREATE TABLE product (id int PRIMARY KEY, name text)');

# as docs/regions.md has it
my $define = <<'SQL';
CREATE TABLE customer (id int PRIMARY KEY, name text);
CREATE TABLE orders (id int PRIMARY KEY, customer_id int REFERENCES customer, product_id int);
CREATE EXTENSION postgres_fdw;
CREATE SERVER common FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '%s', port '%s', dbname 'common');
CREATE USER MAPPING FOR CURRENT_USER SERVER common;
CREATE SCHEMA common;
IMPORT FOREIGN SCHEMA public LIMIT TO (product) FROM SERVER common INTO common;
SQL
my %region;
for my $node ($eu, $us)
{
	my $name = $node->name;
	$node->sql("CREATE DATABASE region_$name");
	my $region = $region{$name} = Converge::Node->new("region_$name", $node->server, "region_$name");
	$region->sql(sprintf $define, $node->server->host, $node->server->port);
	$region->sql("INSERT INTO customer VALUES (1, 'only in $name')");
}
$eu->sql("INSERT INTO product VALUES (7, 'bread')");
$g->converged_ok('products are everywhere', 'product');
$region{us}->sql('INSERT INTO orders VALUES (1, 1, 7)');
is($region{us}->sql('SELECT c.name, p.name FROM orders o JOIN customer c ON c.id = o.customer_id JOIN common.product p ON p.id = o.product_id'),
	'only in us|bread', 'one query reads both');
$region{us}->sql("UPDATE common.product SET name = 'cake'");
ok($eu->wait_for('SELECT name FROM product', 'cake'), 'and writes what is common for all');

# No file of the other region's server has the customer, nor has its log.
for my $case ([ us => 'eu' ], [ eu => 'us' ])
{
	my ($here, $there) = @$case;
	$g->node($here)->sql('CHECKPOINT');
	my $files = $g->node($here)->server->data_dir;
	my $found = sub { my ($what) = @_; return system("grep -rqaF '$what' '$files/base' '$files/pg_wal'") == 0 };
	ok($found->("only in $here"), "a customer is in the files of $here");
	ok(!$found->("only in $there"), "and none of $there");
}

# --- what is lost -------------------------------------------------------------------------------
$region{eu}->fails_ok('ALTER TABLE orders ADD FOREIGN KEY (product_id) REFERENCES common.product', '42809', qr/"product" is not a table/, 'no foreign key leads from one to the other');
$region{eu}->fails_ok("BEGIN; UPDATE common.product SET name = 'tea'; PREPARE TRANSACTION 'x'", '0A000', qr/cannot PREPARE/, 'and no COMMIT is of both');
done_testing();
