# docs/operations/chain.md works as it is typed for branches.
use strict;
use warnings;
use ChainManual;
use Test::More;

my $servers = ChainManual->new;
my ($office, $leeds, $york) = map { $servers->node($_) } qw(office leeds york);
$servers->open_office(
	q{CREATE TABLE price (item text PRIMARY KEY);
	CREATE TABLE customer (id bigserial PRIMARY KEY);
	CREATE TABLE stock (shop_id int, item text REFERENCES price, PRIMARY KEY (shop_id, item));
	CREATE TABLE sale (id bigserial PRIMARY KEY, shop_id int NOT NULL);
	CREATE TABLE sale_line (id bigserial PRIMARY KEY, sale_id bigint REFERENCES sale, touched int);
	CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql
		AS 'BEGIN NEW.touched = 1; RETURN NEW; END';
	CREATE TRIGGER touch BEFORE UPDATE ON sale_line FOR EACH ROW EXECUTE FUNCTION touch();
	INSERT INTO sale (shop_id) VALUES (7), (8); INSERT INTO sale_line (sale_id) VALUES (1), (2)});
$office->wait_for('SELECT converge.ready()');
my ($terms, $recipe) = ChainManual::steps('What branches may read and write');
$office->sql("SET ROLE app; $terms");

for my $shop ($leeds, $york)
{
	my ($item, undef, $admit) = ChainManual::steps('Admitting a shop', $shop->name);
	$servers->open_shop($shop->name, $item, $shop == $york ? $admit =~ s/7/8/r : $admit);
	ok($shop->happens('SELECT converge.ready()'), $shop->name . ' joins');
}

$office->sql("SET ROLE app; $recipe");
my $lines = 'SELECT count(*), count(touched), min(shop_id) FROM sale_line';
ok($leeds->happens($lines, '1|0|7'), 'the recipe fills the column, and fires no trigger');
$york->wait_for($lines, '1|0|8');
$leeds->sql(
	q{SET ROLE app; WITH s AS (INSERT INTO sale DEFAULT VALUES RETURNING id)
	INSERT INTO sale_line (sale_id) SELECT id FROM s});
ok($office->happens($lines, '3|0|7'), 'a sale reaches the office');
$office->sql('UPDATE sale SET shop_id = 8 WHERE id = 1');
ok($york->happens($lines, '2|1|8'), 'a line moves with its sale, and its trigger fires again');
ok($leeds->happens($lines, '1|0|7'), 'and leaves the other shop');
ok($_->happens(q{SELECT finding FROM converge.diagnostics WHERE level <> 'ok'}, ''),
	$_->name . ' has no warnings')
  for $office, $leeds;

$servers->type(office => ChainManual::steps('A stolen shop', 'leeds'));
ok($office->happens(q{SELECT state FROM converge.branches WHERE node_name = 'leeds'}, 'removed'),
	'a stolen branch is removed');

done_testing();
