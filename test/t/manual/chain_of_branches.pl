# docs/operations/chain.md works as it is typed for branches.
use strict;
use warnings;
use ChainManual;
use Test::More;

my $servers = ChainManual->new;
my ($office, $leeds, $york) = map { $servers->node($_) } qw(office leeds york);
my $sales = q{CREATE TABLE sale (id bigserial PRIMARY KEY, shop_id int NOT NULL, day date);
	CREATE TABLE sale_line (id bigserial PRIMARY KEY, sale_id bigint REFERENCES sale, touched int);
	INSERT INTO sale (shop_id, day) VALUES (7, '2020-01-01'), (8, '2020-01-01');
	INSERT INTO sale_line (sale_id) VALUES (1), (2);};
$servers->open_office(
	$sales . q{CREATE TABLE price (item text PRIMARY KEY, cost numeric);
	CREATE TABLE customer (id bigserial PRIMARY KEY);
	CREATE TABLE login_session (token text PRIMARY KEY);
	CREATE TABLE staff (name text PRIMARY KEY, shop_id int, password text);
	CREATE TABLE audit (what text);
	CREATE TABLE transfer (id bigserial PRIMARY KEY, shop_id int NOT NULL, to_shop int);
	CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql
		AS 'BEGIN NEW.touched = 1; RETURN NEW; END';
	CREATE TRIGGER touch BEFORE UPDATE ON sale_line FOR EACH ROW EXECUTE FUNCTION touch();
	INSERT INTO price VALUES ('tea', 1.5);
	INSERT INTO staff VALUES ('admin', NULL, 'x'), ('ann', 7, 'y')});
$office->wait_for('SELECT converge.ready()');
my ($written, $exceptions, $preview) = ChainManual::steps('What branches may read and write');
my ($child, $old_rows, $hiding, $reserve, $shift, $load) = ChainManual::steps('Recipes');

sub at { my ($node, $sql) = @_; return $node->sql("SET ROLE app; $sql") }

like(at($office, $written), qr/^sale_line$/m, 'the tables that are written are found');
at($office, $_) for $hiding, $exceptions;
like(at($office, $preview), qr/^sale_line\|\|\|\|undecided/m, 'the preview leaves one table open');
at($office, $preview =~ s/, preview => true//r);

for my $shop ($leeds, $york)
{
	my ($item, undef, $admit) = ChainManual::steps('Admitting a shop', $shop->name);
	$servers->open_shop($shop->name, $item, $shop == $york ? $admit =~ s/7/8/r : $admit);
	ok($shop->happens('SELECT converge.ready()'), $shop->name . ' joins');
}
is($leeds->sql('SELECT name FROM staff; TABLE price; TABLE price_cost'),
	"ann\ntea", 'a shop has neither the administrator nor the costs');
is($office->sql('TABLE price_cost'), 'tea|1.5', 'which the office has');
at( $leeds, q{INSERT INTO login_session VALUES ('a'); INSERT INTO audit (what) VALUES ('opened');
	INSERT INTO transfer (shop_id, to_shop) VALUES (7, 8)});
ok($york->happens('SELECT count(*), (SELECT count(*) FROM audit) FROM transfer', '1|0'),
	'the other shop gets a transfer, and no entry of the log');
is($office->sql('SELECT what FROM audit UNION ALL TABLE login_session'),
	'opened', 'the office gets that, and no session');

# --- a child table ------------------------------------------------------------------------------
at($office, $child);
my $lines = 'SELECT count(*), count(touched) FROM sale_line';
ok($leeds->happens($lines, '1|0'), 'the recipe splits the lines, and fires no trigger');
$york->wait_for($lines, '1|0');
at( $leeds, q{WITH s AS (INSERT INTO sale (shop_id, day) VALUES (7, current_date) RETURNING id)
	INSERT INTO sale_line (sale_id) SELECT id FROM s});
ok($office->happens($lines, '3|0'), 'a sale reaches the office');
$lines = 'SELECT count(*) FROM sale_line';
at($office, 'UPDATE sale SET shop_id = 8 WHERE id = 1');
ok($york->happens($lines, 2), 'a line moves with its sale');
ok($leeds->happens($lines, 1), 'and leaves the other shop');

# --- old rows -----------------------------------------------------------------------------------
at($office, $old_rows);
ok($york->happens("$lines UNION ALL SELECT count(*) FROM sale", "0\n0"),
	'old sales leave the shop, with their lines');
is(join(' ', map { $_->sql($lines) } $office, $leeds),
	'3 1', 'the office has them, and new ones stay');
at($office, 'UPDATE sale SET _branch = NULL');
ok($york->happens($lines, 2), 'they can be given back');

# --- a shop that has rows -----------------------------------------------------------------------
$servers->type(leeds => 'createdb old');
my $old = Converge::Node->new(old => $leeds->server, 'old');
$old->sql("$sales UPDATE sale SET shop_id = 7");
at($office, $reserve);
$old->sql($shift);
$servers->type(leeds => $load);
ok( $office->happens(
		'SELECT id, sale_id, _branch FROM sale_line WHERE id > 1000000 ORDER BY 1',
		"1000001|1000001|{7}\n1000002|1000002|{7}"),
	'old rows with the same ids reach the office');
ok($york->happens(q{SELECT nextval('sale_id_seq') > 2000000}),
	'the other shop has skipped their ids');
is($york->sql($lines), 2, 'and does not get them');
ok($_->happens(q{SELECT finding FROM converge.diagnostics WHERE level <> 'ok'}, ''),
	$_->name . ' has no warnings')
  for $office, $leeds;

$servers->type(office => ChainManual::steps('A stolen shop', 'leeds'));
ok($office->happens(q{SELECT state FROM converge.branches WHERE node_name = 'leeds'}, 'removed'),
	'a stolen branch is removed');

done_testing();
