# Conversions that fail for deleted, quarantined or late rows, or that make their keys equal.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = map { $_->as_owner } $g->nodes;
$_->set('converge.tombstone_retention' => '1d') for $g->nodes;

sub apart
{
	my ($here, $there) = @_;
	$g->wait_converged;
	$g->pause;
	$one->sql($here);
	$two->sql($there);
	$g->resume;
	return $g->wait_converged;
}

sub both_ok
{
	my ($query, $expected, $name) = @_;
	return ok($one->happens($query, $expected) && $two->happens($query, $expected), $name);
}

sub quarantined
{
	my ($table, $column) = @_;
	return qq{SELECT "row" ->> '$column' FROM converge.quarantined_rows
		WHERE "table" = '$table'::regclass ORDER BY 1};
}

# --- USING fails for all values but 1 -------------------------------------------------------------
my %failures = (
	no_case => 'CASE $1 WHEN 1 THEN NULL; END CASE',
	no_row => 'SELECT 1 INTO STRICT n WHERE $1 = 1',
	many_rows => 'n := (SELECT generate_series(1, $1))',
	raised => q{IF $1 > 1 THEN RAISE 'unknown'; END IF},
	nulled => 'IF $1 > 1 THEN RETURN NULL; END IF',
	own_code => q{IF $1 > 1 THEN RAISE SQLSTATE 'U0001'; END IF});
for my $table (sort keys %failures)
{
	$one->sql(
		"CREATE FUNCTION $table(int) RETURNS text IMMUTABLE LANGUAGE plpgsql
			AS \$\$DECLARE n int; BEGIN $failures{$table}; RETURN 'one'; END\$\$;
		CREATE TABLE $table (id int PRIMARY KEY, n int);
		INSERT INTO $table VALUES (1), (2); DELETE FROM $table WHERE id = 2");
	apart("ALTER TABLE $table ALTER id TYPE text USING $table(id)",
		"INSERT INTO $table VALUES (3)");
	$two->sql("INSERT INTO $table VALUES ('2')");
	both_ok(
		"SELECT id FROM $table ORDER BY 1;" . quarantined($table, 'id'),
		"2\none\nnot converted: 3",
		"$table: a deleted row fails no command, and a late one is quarantined");
}

$one->sql(
	q{CREATE FUNCTION twice(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1 * 2';
	CREATE TABLE seat (id int PRIMARY KEY, n int); INSERT INTO seat VALUES (2, 1); DELETE FROM seat;
	ALTER TABLE seat ALTER id TYPE int USING twice(id); DROP FUNCTION twice;
	INSERT INTO seat VALUES (4, 2)});
$g->converged_ok('the key of a deleted row is used again after its USING was dropped', 'seat');

$one->sql('CREATE TABLE offer (id int PRIMARY KEY, price text, code int)');
apart(
	'ALTER TABLE offer ALTER price TYPE text USING (price::int * 100)::text,
		ALTER code TYPE varchar(3) USING code * 1000000 / 1000000',
	q{INSERT INTO offer VALUES (1, '3', 1), (2, '30000000', 1), (3, '4', 5000)});
$one->sql(
	q{ALTER TABLE offer ALTER code TYPE text; INSERT INTO offer VALUES (4, 'not converted: 1')});
my $offers = 'SELECT id, price FROM offer ORDER BY 1;' . quarantined('offer', 'id');
both_ok($offers, "1|300\n4|not converted: 1\n2\n3", 'no text passes for its converted value');
$one->sql(q{SELECT converge.restore('offer', '{"id": 2}', '{"price": "7"}')});
both_ok($offers, "1|300\n2|7\n4|not converted: 1\n3", 'restore() gives such a row a value');

# --- keys become equal ----------------------------------------------------------------------------
$one->sql('CREATE EXTENSION citext');
my %equal = (lowered => 'text USING lower(login)', caseless => 'citext');
for my $table (sort keys %equal)
{
	$one->sql("CREATE TABLE $table (login text PRIMARY KEY, mail text UNIQUE, credit int)");
	apart(
		"INSERT INTO $table VALUES ('ann', 'a', 500), ('x', 'b', 0), ('y', 'c', 0), ('z', 'd', 0)",
		"INSERT INTO $table VALUES ('Ann', 'a', 1), ('bob', 'b', 600), ('Bob', 'c', 2),
			('cy', 'e', 700), ('Cy', 'd', 3)");
	$one->sql("ALTER TABLE $table ALTER login TYPE $equal{$table}");
	both_ok(
		"SELECT sum(credit) FROM $table;" . quarantined($table, 'credit'),
		"1\n2\n3",
		"$table: of two rows that get one key, the later insert stays");
	both_ok(
		qq{SELECT lost -> 'credit' FROM converge.losses
		WHERE "table" = '$table'::regclass AND kind = 'replaced' ORDER BY 1},
		"500\n600\n700", "$table: the earlier one is a loss");
	$two->sql(
		qq{SELECT converge.restore('$table', (SELECT key FROM converge.losses
		WHERE "table" = '$table'::regclass AND lost -> 'credit' = '500'),
		'{"login": "anna", "mail": "f"}')});
	both_ok("SELECT sum(credit) FROM $table", '501', "$table: restore() brings it back");
}

$one->sql(
	q{CREATE TABLE tag (id text PRIMARY KEY);
	INSERT INTO tag VALUES ('a'), ('A'), ('B'), ('b'), ('C'), ('D')});
apart(q{DELETE FROM tag WHERE id IN ('A', 'B'); ALTER TABLE tag ALTER id TYPE text USING lower(id)},
	q{DELETE FROM tag WHERE id IN ('A', 'B', 'C')});
both_ok('SELECT id FROM tag ORDER BY 1',
	"a\nb\nd", 'a late delete ends its own row, and none that has got its key');

$g->converged_ok('after these conversions', keys %failures, keys %equal, qw(offer tag));
done_testing();
