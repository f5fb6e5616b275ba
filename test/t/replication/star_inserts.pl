# A "*" that feeds an INSERT or MERGE leaves the column _converge out.  Each statement runs from a
# replicated table without a key, and from a temporary one, which has no such column.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my $one = $g->node('a')->as_owner;
my %last = (
	text => q{'new'},
	'varchar(5)' => q{'new'},
	int => 7,
	bigint => 7,
	smallint => 7,
	numeric => 7,
	boolean => 'true',
	date => q{'2030-01-01'},
	timestamp => q{'2030-01-01'},
	timestamptz => q{'2030-01-01'},
	jsonb => q{'{}'},
	uuid => q{'00000000-0000-0000-0000-000000000007'});
my @tables = qw(item staging grown log);
$g->migrate(<<'SQL');
CREATE TABLE item (id int PRIMARY KEY, name text, status text DEFAULT 'new', note text DEFAULT '-',
	n bigint DEFAULT 0, more text);
CREATE TABLE staging (id int, name text);
CREATE TABLE grown (id int, name text);
CREATE TABLE log (id int, name text, status text DEFAULT 'new');
SQL
$g->replicate(@tables) if Converge::by_hand();
$g->migrate('ALTER TABLE grown ADD status text');
my $fill = q{INSERT INTO staging VALUES (1, 'tea'), (2, 'rum');
	INSERT INTO grown (id, name, status) VALUES (1, 'tea', 'old');};
$one->sql($fill);
my $plain = "CREATE TEMP TABLE staging (id int, name text);
	CREATE TEMP TABLE grown (id int, name text, status text); $fill";
my $show = 'SELECT id, name, status, note, n, more FROM item ORDER BY id;
	SELECT id, name, status FROM log ORDER BY id';

sub same_ok
{
	my ($statement, $query) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my ($got, $expected) =
	  map { $one->sql("BEGIN; $_ $statement; " . ($query // $show) . '; ROLLBACK') } '', $plain;
	die "$statement inserts nothing\n" if $expected eq '';
	return is($got, $expected, $statement =~ s/\s+/ /gr);
}

sub for_each_row
{
	my ($statement) = @_;
	return "CREATE FUNCTION pg_temp.copy() RETURNS void LANGUAGE plpgsql AS \$\$
		DECLARE r staging; BEGIN FOR r IN TABLE staging LOOP $statement; END LOOP; END \$\$;
		SELECT pg_temp.copy()";
}

my $merge = 'MERGE INTO item i USING staging s ON i.id = s.id WHEN NOT MATCHED THEN INSERT';
same_ok($_)
  for 'INSERT INTO item SELECT * FROM staging',
  'INSERT INTO item TABLE staging',
  'INSERT INTO log SELECT * FROM staging',
  'INSERT INTO item SELECT * FROM grown',
  'INSERT INTO log SELECT * FROM grown',
  'INSERT INTO item SELECT DISTINCT s.* FROM staging s ORDER BY name DESC LIMIT 1',
  'INSERT INTO item SELECT * FROM (SELECT * FROM staging) s WHERE id = 1',
  'INSERT INTO item SELECT * FROM staging WHERE id = 1 UNION SELECT * FROM staging',
  'INSERT INTO item SELECT (s).* FROM staging s',
  q{INSERT INTO item SELECT *, 'sold', 5 FROM staging},
  q{INSERT INTO item SELECT *, upper(name), '007', NULL FROM staging},
  'INSERT INTO item SELECT * FROM staging ON CONFLICT (id) DO UPDATE SET status = excluded.status',
  'WITH gone AS (DELETE FROM staging RETURNING *) INSERT INTO item SELECT * FROM gone',
  'WITH new AS (INSERT INTO item SELECT * FROM staging RETURNING status) TABLE new',
  'PREPARE p (text) AS INSERT INTO item SELECT *, $1 FROM staging; EXECUTE p (1); DEALLOCATE p',
  q{DO 'BEGIN EXECUTE ''EXPLAIN ANALYZE INSERT INTO item SELECT * FROM staging''; END'},
  "$merge VALUES (s.*)", "$merge VALUES (s.*, 'sold', 5)", "$merge VALUES (s.*, DEFAULT, NULL)",
  map { for_each_row($_) } 'INSERT INTO item VALUES (r.*)', 'INSERT INTO item SELECT r.*, r.name',
  'INSERT INTO item VALUES (r.*), (r.*) ON CONFLICT DO NOTHING';

same_ok(
	'CREATE TEMP TABLE t (a text, b text, c text, d text, e text, f text);
	INSERT INTO t SELECT * FROM staging a JOIN staging b ON a.id < b.id', 'TABLE t');
same_ok(
	"CREATE TEMP TABLE t (id int, name text, last $_ DEFAULT $last{$_});
	INSERT INTO t SELECT * FROM staging", 'TABLE t') for sort keys %last;

# --- where the state stays ------------------------------------------------------------------------
my $rolled_back = sub { $one->sql("BEGIN; $_[0]; ROLLBACK") };
is( $rolled_back->(
		q{INSERT INTO item SELECT id, name, _converge FROM staging;
		SELECT bool_and(starts_with(status, chr(92))) FROM item}),
	't',
	'a state that is named is inserted');
is( $rolled_back->(
		q{CREATE TEMP TABLE t (LIKE staging); INSERT INTO t SELECT * FROM staging;
		SELECT count(_converge) FROM t}),
	2,
	"a state lands in the target's own column");

# --- what fails -----------------------------------------------------------------------------------
$one->fails_ok(
	$_, '42601',
	qr/more target columns than expressions.*leaves out/s,
	"a column list is too long, as on one server: $_")
  for 'INSERT INTO item (id, name, status) SELECT * FROM staging',
  "$merge (id, name, status) VALUES (s.*)";
$one->fails_ok(
	$_, '42804',
	qr/cannot insert a row state into column "status".*Name the columns/s,
	'a value that cannot be moved is refused')
  for "$merge VALUES (s.*, 'sold', '007')",
  for_each_row(q{INSERT INTO item VALUES (r.*, 'a'), (r.*, 'b')}),
  for_each_row(q{INSERT INTO item VALUES (r.*), (5, 'gin', 'sold')});

$one->sql('INSERT INTO item SELECT * FROM staging');
$g->converged_ok('a load from a staging table', @tables);
is($g->node('b')->sql('SELECT DISTINCT status FROM item'), 'new',
	'gives the defaults on all nodes');

done_testing();
