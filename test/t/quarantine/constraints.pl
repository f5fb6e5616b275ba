# Constraints that rows of two nodes violate together, in tables of every shape:
# one row stays, the other is quarantined, the nodes are equal, and no server ends.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], local_ddl => 1, proxied => 1);
my ($a, $b) = $g->nodes;

sub quarantined
{
	my ($node, $table) = @_;
	return $node->sql(
		"SELECT coalesce(string_agg(reason || ' ' || detail, ', ' ORDER BY detail), '')
		FROM converge.quarantine WHERE relid = '$table'::regclass"
	);
}

# --- tables without a key ---------------------------------------------------------------
my %ddl = (
	seat => 'CREATE TABLE seat (no int UNIQUE, who text)',
	link => 'CREATE TABLE link (no int NOT NULL, x int DEFAULT 1, who text, UNIQUE (no, x))',
	range => 'CREATE TABLE range (no int, r int4range GENERATED ALWAYS AS (int4range(no, '
	  . 'no + 10)) STORED, who text, EXCLUDE USING gist (r WITH &&))',
	few => 'CREATE TABLE few (no int, who text); '
	  . 'CREATE UNIQUE INDEX few_idx ON few (abs(no)) WHERE no < 30',
	later => 'CREATE TABLE later (no int UNIQUE DEFERRABLE INITIALLY DEFERRED, who text)',
	small => 'CREATE TABLE small (no int, who text)',
	late => 'CREATE TABLE late (no int, who text)',
	part => 'CREATE TABLE part (no int, who text) PARTITION BY LIST (who);
		CREATE TABLE part_x PARTITION OF part (PRIMARY KEY (no)) DEFAULT',);
my @tables = sort keys %ddl;
$g->all($ddl{$_}) for @tables;
$g->replicate(@tables);
$g->all('ALTER TABLE late ADD PRIMARY KEY (no) DEFERRABLE');
$b->sql('ALTER TABLE small ADD CONSTRAINT is_small CHECK (no <> 1)');
is($a->sql('SELECT count(*) FROM converge.tables WHERE NOT keyless'),
	'0', 'no table has a key of ours');

$g->cut('a', 'b');
$a->sql("INSERT INTO $_ (no, who) VALUES (1, 'ann'), (20, 'ann')") for @tables;
$b->sql("INSERT INTO $_ (no, who) VALUES (1, 'bob'), (40, 'bob')")
  for grep { $_ ne 'small' } @tables;
$g->heal('a', 'b');
my %constraint = (
	seat => 'seat_no_key',
	link => 'link_no_x_key',
	range => 'range_r_excl',
	late => 'late_pkey',
	part => 'part_x_pkey',
	few => 'few_idx',
	later => 'later_no_key');

for my $table (grep { $_ ne 'small' } @tables)
{
	$g->converged_ok("$table: the same value on two nodes", $table);
	for my $node ($g->nodes)
	{
		is( $node->sql("SELECT string_agg(no || who, ' ' ORDER BY no) FROM $table"),
			'1ann 20ann 40bob',
			"$table: the first row stays on " . $node->name);
		is( quarantined($node, $table),
			"unique $constraint{$table}",
			"$table: the later row is quarantined on " . $node->name);
	}
}
ok( $b->wait_for('SELECT string_agg(no::text, \' \') FROM small', '20'),
	'a CHECK that one node has: the row that passes it comes');
is( quarantined($b, 'small'),
	'check is_small',
	'a row that fails the CHECK of one node is quarantined there');
is(quarantined($a, 'small'), '', 'nothing is quarantined on the node without the CHECK');

# a quarantined row takes changes, and comes back
$a->sql("UPDATE $_ SET no = 100 WHERE no = 1; DELETE FROM $_ WHERE no = 100")
  for grep { $_ ne 'small' } @tables;
$a->sql('UPDATE small SET no = 2 WHERE no = 1');
for my $table (@tables)
{
	$g->converged_ok("$table: what was in the way has gone", $table);
	ok( $b->wait_for(
			"SELECT string_agg(no || who, ' ' ORDER BY no) FROM $table",
			$table eq 'small' ? '2ann 20ann' : '1bob 20ann 40bob'),
		"$table: the row comes back");
}
is($_->sql('SELECT count(*) FROM converge.quarantine'),
	'0', 'nothing is left quarantined on ' . $_->name)
  for $g->nodes;

# --- halves of a row that do not go together -------------------------------------------------
# Each node's version can be written, the merged one cannot.
my %merged = (
	page => [
		'CREATE TABLE page (id int PRIMARY KEY, '
		  . join(', ', map { "c$_ char(20)" } 1 .. 420) . ')',
		map {
			join ', ',
			  map { "c$_ = '$_'" }
			  @$_
		} [ 1 .. 210 ],
		[ 211 .. 420 ]
	],
	entry => [
		'CREATE TABLE entry (id int PRIMARY KEY, x text, y text); CREATE INDEX ON entry (x, y)',
		map { "$_ = (SELECT string_agg(md5(i::text || '$_'), '') FROM generate_series(1, 60) i)" }
		  qw(x y)
	],
	expr => [
		'CREATE TABLE expr (id int PRIMARY KEY, x int DEFAULT 1, y int DEFAULT 5); '
		  . 'CREATE INDEX ON expr ((10 / (x - y)))',
		'x = 3',
		'y = 3'
	],
	made => [
		'CREATE TABLE made (id int PRIMARY KEY, x int DEFAULT 1, y int DEFAULT 5, '
		  . 'z int GENERATED ALWAYS AS (10 / (x - y)) STORED)',
		'x = 3',
		'y = 3'
	],);
my @halves = sort keys %merged;
$g->all($merged{$_}[0]) for @halves;
$g->replicate(@halves);
$a->sql("INSERT INTO $_ (id) VALUES (1), (2), (3)") for @halves;
$g->converged_ok('rows to be filled', @halves);
$g->cut('a', 'b');
$a->sql("UPDATE $_ SET $merged{$_}[1] WHERE id = 2; INSERT INTO $_ (id) VALUES (4)") for @halves;
$b->sql("UPDATE $_ SET $merged{$_}[2] WHERE id = 2; INSERT INTO $_ (id) VALUES (5)") for @halves;
$g->heal('a', 'b');
my %says = (
	page => qr/^value row is too big/,
	entry => qr/^value index row size/,
	expr => qr/^value division by zero/,
	made => qr/^value division by zero/);

for my $table (@halves)
{
	$g->converged_ok("$table: what one node has of a row does not go with what the other has",
		$table);
	for my $node ($g->nodes)
	{
		is($node->sql("SELECT string_agg(id::text, ' ' ORDER BY id) FROM $table"),
			'1 3 4 5', "$table: all other rows are there on " . $node->name);
		like(quarantined($node, $table),
			$says{$table}, "$table: the row is quarantined on " . $node->name);
	}
}
$g->all('DROP INDEX entry_x_y_idx, expr_expr_idx');
$b->sql('INSERT INTO seat VALUES (99)');
ok($_->wait_for('SELECT (SELECT count(*) FROM entry), (SELECT count(*) FROM expr)', '5|5'),
	'rows come back once they can be written, on ' . $_->name)
  for $g->nodes;
is($_->sql('SELECT length(x) + length(y) FROM entry WHERE id = 2'),
	'3840', 'a row comes back with the writes of both nodes')
  for $g->nodes;
$a->sql('DELETE FROM page WHERE id = 1; INSERT INTO page (id, c1) VALUES (2, $$new$$)');
$g->converged_ok('an insert takes the place of a quarantined row', 'page');
is($b->sql('SELECT c1 FROM page WHERE id = 2') =~ s/ +$//r,
	'new', 'the insert replaces the quarantined row on the other node');

# --- PostgreSQL 18: a CHECK that is not enforced, a key that is about periods ------------------
if ($a->sql('SHOW server_version_num') >= 180000)
{
	$g->all(
		'CREATE TABLE loose (id int PRIMARY KEY, v int,
			CONSTRAINT positive CHECK (v > 0) NOT ENFORCED);
		CREATE TABLE price (id int4range, valid daterange, amount int,
			PRIMARY KEY (id, valid WITHOUT OVERLAPS))'
	);
	$g->replicate('loose', 'price');
	$a->sql('INSERT INTO loose VALUES (1, 1), (2, -1); UPDATE loose SET v = -5 WHERE id = 1');
	$g->converged_ok('a CHECK that is not enforced', 'loose');
	is($b->sql('SELECT v FROM loose ORDER BY id'),
		"-5\n-1", 'a CHECK that is not enforced quarantines nothing');
	$g->cut('a', 'b');
	$a->sql("INSERT INTO price VALUES ('[5,6)', '[2026-01-01,2026-03-01)', 1)");
	$b->sql(
		"INSERT INTO price
		VALUES ('[5,6)', '[2026-02-01,2026-04-01)', 2), ('[5,6)', '[2026-05-01,2026-06-01)', 3)"
	);
	$g->heal('a', 'b');
	$g->converged_ok('periods of one key on two nodes', 'price');
	is($_->sql('SELECT amount FROM price ORDER BY 1'),
		"1\n3", 'where two overlap the first stays on ' . $_->name)
	  for $g->nodes;
	$b->sql(
		"UPDATE price SET valid = '[2026-01-01,2026-02-01)' WHERE amount = 1;
		INSERT INTO price VALUES ('[5,6)', '[2026-04-01,2026-04-15)', 4)"
	);
	$g->converged_ok('a period is split', 'price');
	is($_->sql('SELECT amount FROM price ORDER BY 1'),
		"1\n2\n3\n4", 'a split period makes room on ' . $_->name)
	  for $g->nodes;
}

# --- domains and functions that refuse what comes of a merge ------------------------------
$g->all(<<'SQL');
CREATE DOMAIN stock AS converge.pncounter CHECK (converge.value(VALUE) >= 0);
CREATE DOMAIN contact AS jsonb CHECK (VALUE ?| '{mail,phone}');
CREATE FUNCTION enough(n int) RETURNS bool IMMUTABLE LANGUAGE plpgsql AS $$
	BEGIN IF n < 0 THEN RAISE 'too few'; END IF; RETURN true; END $$;
CREATE TABLE stocked (id int PRIMARY KEY, v stock);
CREATE TABLE reachable (id int PRIMARY KEY, v contact);
CREATE TABLE validated (id int PRIMARY KEY, v int CHECK (enough(v)));
SELECT converge.replicate('stocked'), converge.replicate('reachable'),
	converge.replicate('validated');
SELECT converge.set_strategy('reachable', 'v', 'jsonb_merge'),
	converge.set_strategy('validated', 'v', 'counter');
SQL
$a->sql(
	q{INSERT INTO stocked VALUES (1, converge.pncounter(11)); INSERT INTO reachable
		VALUES (1, '{"mail": 1, "phone": 2}'); INSERT INTO validated VALUES (1, 10)}
);
$g->converged_ok('rows with such columns', qw(stocked reachable validated));
$b->sql('UPDATE stocked SET v = v - 1');
ok( $a->wait_for('SELECT converge.value(v) FROM stocked', '10'),
	'a domain checks the value, and not what was taken from it');
$g->cut('a', 'b');
$_->[0]->sql(
	"UPDATE stocked SET v = v - 6; UPDATE reachable SET v = v - '$_->[1]';
	UPDATE validated SET v = v - 6"
) for [ $a, 'mail' ], [ $b, 'phone' ];
$g->heal('a', 'b');

for my $table (qw(stocked reachable validated))
{
	ok( $_->wait_for(
			"SELECT reason FROM converge.quarantine WHERE relid = '$table'::regclass", 'value'),
		"$table: the merged row is quarantined on " . $_->name) for $a, $b;
}
$a->sql(
	q{INSERT INTO stocked VALUES (2, converge.pncounter(10));
	INSERT INTO reachable VALUES (2, '{"mail": 1, "phone": 2}')}
);
ok($b->wait_for('SELECT count(*) FROM stocked, reachable', '1'),
	'another row with a domain arrives');
$g->cut('a', 'b');
$b->sql("UPDATE stocked SET v = v - 6; UPDATE reachable SET v = v - 'mail'");
$a->write_after($b);
$a->sql("UPDATE stocked SET v = v - 6; DELETE FROM stocked; UPDATE reachable SET v = v - 'phone'");
$g->heal('a', 'b');
$g->converged_ok('a row is deleted or quarantined with a value that its domain refuses',
	'stocked', 'reachable');
$a->sql(
	q{INSERT INTO stocked VALUES (2, converge.pncounter(5));
	INSERT INTO reachable VALUES (2, '{"mail": 3}')}
);
ok($_->wait_for('SELECT converge.value(s.v), r.v FROM stocked s, reachable r', '5|{"mail": 3}'),
	'a row with a refused value can be inserted again, on ' . $_->name)
  for $a, $b;
$a->sql('DELETE FROM stocked; DELETE FROM reachable');
$g->all(
	'ALTER DOMAIN stock DROP CONSTRAINT stock_check;
	ALTER DOMAIN contact DROP CONSTRAINT contact_check;
	ALTER TABLE validated DROP CONSTRAINT validated_v_check'
);
ok( $_->wait_for(
		'SELECT converge.value(s.v), r.v, d.v FROM stocked s, reachable r, validated d', '-2|{}|-2'
	),
	'a row with a refused value comes back whole on ' . $_->name) for $a, $b;

unlike(
	PostgreSQL::Test::Utils::slurp_file($_->server->logfile),
	qr/terminated by signal/,
	'no process has crashed on ' . $_->name) for $g->nodes;

done_testing();
