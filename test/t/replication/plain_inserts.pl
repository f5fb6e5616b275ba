# A plain INSERT is captured row by row, without the trigger.  With ON CONFLICT the trigger does it,
# to the same effect.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], local_ddl => 1);
my ($a, $b) = $g->nodes;
my $long = q{(SELECT string_agg(md5(i::text || id), '') FROM generate_series(1, 500) i)};
my %ways = (plain => '', returned => ' RETURNING id', fired => ' ON CONFLICT DO NOTHING');
my %result;

$g->all(
	join '; ',
	map { "CREATE TABLE $_ (id int PRIMARY KEY, n int CHECK (n < 1000), x text)" } sort keys %ways);
$a->sql(
	"CREATE SCHEMA local;
	CREATE TABLE local.source AS SELECT id, id AS n, $long AS x FROM generate_series(101, 120) id"
);
for my $t (sort keys %ways)
{
	my $way = $ways{$t};
	is( $a->sql("BEGIN; EXPLAIN ANALYZE INSERT INTO $t VALUES (1)$way; ROLLBACK") =~ /Trigger/
		? 'fired'
		: 'not fired',
		$t eq 'fired' ? 'fired' : 'not fired',
		"$t: the trigger fires only where it is expected to");
	$a->sql(
		"CREATE TABLE local.seen_$t (n bigint);
		CREATE FUNCTION count_$t() RETURNS trigger LANGUAGE plpgsql AS
			'BEGIN INSERT INTO local.seen_$t SELECT count(*) FROM added; RETURN NULL; END';
		CREATE TRIGGER counts AFTER INSERT ON $t REFERENCING NEW TABLE AS added
			EXECUTE FUNCTION count_$t();
		CREATE FUNCTION raise_$t(int) RETURNS int
			LANGUAGE sql AS 'UPDATE $t SET n = n + 100 WHERE id = \$1; SELECT 1';
		CREATE FUNCTION drop_$t(int) RETURNS int
			LANGUAGE sql AS 'DELETE FROM $t WHERE id = \$1; SELECT 1'"
	);
	$a->sql("INSERT INTO $t $_$way")
	  for "VALUES (1, 1, 'one')", "VALUES (2, 2, NULL), (3, 3, 'three')",
	  # the scan's own slot is inserted, with values that are stored out of line
	  'TABLE local.source',
	  "SELECT id + 200, n, x FROM $t ORDER BY id DESC",
	  "SELECT i, raise_$t(i - 1) FROM generate_series(11, 15) i",
	  "SELECT i, drop_$t(i - 1) FROM generate_series(21, 25) i",
	  'VALUES (22, 0)';
	$a->sql(
		"INSERT INTO $t VALUES (31, 0) RETURNING raise_$t(id);
		INSERT INTO $t VALUES (32, 0) RETURNING drop_$t(id)"
	);
	$a->sql(
		"DO \$\$ BEGIN EXECUTE 'INSERT INTO $t SELECT i, i * 20 FROM generate_series(41, 60) i$way';
			EXCEPTION WHEN check_violation THEN INSERT INTO $t VALUES (41, -1); END \$\$");
	$result{$t} = $a->sql("SELECT id, n, md5(x) FROM $t ORDER BY id")
	  . $a->sql("SELECT n FROM local.seen_$t ORDER BY 1");
}
$g->converged_ok('rows from values, scans and functions that write, and a statement that fails',
	keys %ways);
is($result{$_}, $result{fired},
	"$_: the rows are those of the trigger, and a statement trigger has seen as many")
  for qw(plain returned);

# PL/pgSQL stops a statement once it has the rows that it needs.
$a->sql("DO 'DECLARE k int; BEGIN INSERT INTO plain VALUES (71) RETURNING id INTO STRICT k; END'");
$a->sql(
	'CREATE TEMP TABLE kept AS TABLE plain; BEGIN; TRUNCATE plain;
	INSERT INTO plain SELECT * FROM kept WHERE id <> 1; COMMIT'
);
$g->converged_ok('a caller that stops early, and rows that are put back', 'plain');

# --- without a key, the state is put into the row first -------------------------------------------
$g->all(
	'CREATE TABLE events (n int, gone int, x text, twice int GENERATED ALWAYS AS (2 * n) STORED);
	ALTER TABLE events DROP gone'
);
unlike($a->sql("BEGIN; EXPLAIN ANALYZE INSERT INTO events (n) VALUES (1)$_; ROLLBACK"),
	qr/Trigger/, "no trigger fires without a key$_")
  for '', ' RETURNING n';
$a->sql("INSERT INTO events (n, x) $_")
  for "VALUES (1, 'same'), (1, 'same')", 'SELECT n, x FROM local.source RETURNING n',
  'SELECT DISTINCT n, x FROM events';
$a->sql('INSERT INTO events (n, x, _converge) SELECT n, x, _converge FROM events');
is($a->sql('SELECT count(*), count(DISTINCT converge.birth(_converge)) FROM events'),
	'86|86', 'each row has an identity of its own');
$g->wait_converged('events');
$b->sql('DELETE FROM events WHERE n = 1');
$g->converged_ok('the peer knows rows without a key by their identity', 'events');

done_testing();
