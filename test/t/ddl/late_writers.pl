# What a node writes before a migration has reached it: rows with an older row type, rows that lack
# a CRDT column with a default, and changes of a table that has got its key without that node.
use strict;
use warnings;
use Converge;
use Test::More;

plan skip_all => 'does not apply: manually configured nodes do not replicate DDL'
  if Converge::by_hand();
my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = map { $_->as_owner } $g->nodes;

# The first node migrates while the second writes.
sub apart
{
	my ($migration, $write) = @_;
	$g->wait_converged;
	$g->pause;
	$two->sql($write);
	$one->sql($migration);
	return $g->resume;
}

# --- row types ------------------------------------------------------------------------------------
$g->migrate(<<'SQL');
CREATE TABLE address (id int PRIMARY KEY, street text, fax text, city text);
CREATE UNLOGGED TABLE size (width int, depth int, height int);
CREATE TABLE orders (id int PRIMARY KEY, ship_to address, boxes size[]);
SQL
apart(
	'ALTER TABLE address DROP fax; ALTER TABLE address RENAME city TO town;
	ALTER TABLE size DROP depth; ALTER TABLE size RENAME width TO breadth',
	q{INSERT INTO orders VALUES (1, (1, 'Strand', '555', 'London'), ARRAY[(1, 2, 3)::size])});
ok( $one->wait_for('SELECT ship_to, boxes FROM orders', '(1,Strand,London)|{"(1,3)"}'),
	'a row arrives although columns of its row types were dropped and renamed');
$g->migrate('ALTER TABLE address ADD fax text');
$two->sql(q{UPDATE orders SET ship_to.fax = '777'});
$g->converged_ok('a name is used again', 'orders');

# --- defaults of CRDT columns ---------------------------------------------------------------------
$g->migrate('CREATE TABLE device (id int PRIMARY KEY); INSERT INTO device VALUES (1), (2)');
apart(
	'ALTER TABLE device ADD seen converge.maxreg DEFAULT now(),
	ADD token converge.lwwreg DEFAULT to_jsonb(gen_random_uuid()),
	ADD owner converge.document DEFAULT current_user::text,
	ADD luck converge.pncounter DEFAULT (random() * 1e9)::int8',
	'INSERT INTO device VALUES (3)');
$g->converged_ok('old and late rows get the same values', 'device');
is( $two->sql(
		'SELECT count(DISTINCT seen::timestamptz), count(DISTINCT token::jsonb),
		count(DISTINCT luck::int8) FROM device'),
	'1|3|3',
	'a stable default is computed once, and a volatile one for each row');
$g->migrate(
	q{CREATE FUNCTION anything() RETURNS jsonb LANGUAGE plpgsql
	AS 'BEGIN RETURN to_jsonb(now()); END'});
$one->fails_ok(
	'ALTER TABLE device ADD other converge.lwwreg DEFAULT anything()',
	'0A000',
	qr/different values on each node/,
	'a default that cannot be made equal is refused');
apart(('ALTER TABLE device ADD since converge.minreg DEFAULT now()') x 2);
$g->converged_ok('both nodes add a column', 'device');

# --- a key that was added without a node ----------------------------------------------------------
$g->node('b')->pause('a');
$two->server->stop;
$g->node('a')->wait_for(q{SELECT state <> 'streaming' FROM converge.stat_peers});
$one->sql($_)
  for 'CREATE TABLE stock (id int NOT NULL, n int)',
  'INSERT INTO stock SELECT i, i FROM generate_series(1, 9) i', 'DELETE FROM orders',
  'ALTER TABLE stock ADD PRIMARY KEY (id)';
$g->node('b')->start;
my $session = $two->server->background_psql($two->dbname);
$session->query_safe('BEGIN; LOCK orders');    # keeps the node between the rows and the key
$g->node('b')->resume('a');
$two->wait_for(q{SELECT to_regclass('stock') IS NOT NULL});
$two->wait_for('SELECT count(*) FROM stock', '9');
$g->node('b')->pause('a');                     # or else the table is closed to writers
$two->sql(
	'DELETE FROM stock WHERE id < 3; INSERT INTO stock VALUES (2, 20);
	UPDATE stock SET n = 0 WHERE id = 3; UPDATE stock SET id = 10 WHERE id = 9');

# the other node skips these writes, and they become stable there
$g->node('a')
  ->wait_for("SELECT stable OPERATOR(converge.>=) '"
	  . $two->sql('SELECT converge.clock(_converge) FROM stock WHERE id = 10')
	  . "' FROM converge.node");
$session->quit;
$g->node('b')->resume('a');
$g->converged_ok('writes before the key', 'stock');
is($one->sql(q{SELECT string_agg(id || ':' || n, ' ' ORDER BY id) FROM stock WHERE id < 5}),
	'2:20 3:0 4:4', 'a delete on the returning node is kept, like its other changes');

done_testing();
