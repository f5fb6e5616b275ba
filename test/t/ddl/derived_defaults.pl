# A column is added on each node at another time, with a default that depends on
# time or chance: the rows that are there get the same values everywhere.  These nodes have no
# secret in common, so values that are meant to be unpredictable are refused.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => [qw(p1)]);
my ($a, $b) = $g->nodes;
my $columns =
	'ADD created timestamptz NOT NULL DEFAULT now(), ADD day date DEFAULT CURRENT_DATE, '
  . 'ADD token uuid DEFAULT converge.uuid7(), ADD ordered uuid DEFAULT converge.uuid7()';

$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, v text);
	CREATE TABLE p (id int, v text, PRIMARY KEY (id)) PARTITION BY HASH (id)'
);
$g->all(
	'CREATE TABLE p1 (v text, id int NOT NULL);
	ALTER TABLE p ATTACH PARTITION p1 FOR VALUES WITH (MODULUS 1, REMAINDER 0)'
);
$g->replicate('t', 'p');
$a->sql("INSERT INTO $_ SELECT i, 'first' FROM generate_series(1, 20) i") for qw(t p);
$g->converged_ok('before the migration', 't', 'p');

# --- a is migrated first, b goes on writing ----------------------------------------
$a->sql("ALTER TABLE $_ $columns") for qw(t p);
is( $a->sql(
		'SELECT count(DISTINCT token) || $$ $$ || count(DISTINCT ordered) || $$ $$
		|| count(*) FROM t'
	),
	'20 20 20',
	'each row has its own derived value');
is( $a->sql(
		q{SELECT count(*) FROM t WHERE day = (created AT TIME ZONE 'UTC')::date
		AND created <= now()}
	),
	'20',
	'derived values are what the default says');
is($a->sql(q{SELECT substr(token::text, 15, 1) || substr(ordered::text, 15, 1) FROM t LIMIT 1}),
	'77', 'uuids have the version that was asked for');
$b->sql("INSERT INTO $_ VALUES (30, 'later'); UPDATE $_ SET v = 'changed' WHERE id = 3")
  for qw(t p);
ok( $a->wait_for('SELECT count(*) FROM p WHERE id = 30', '1'),
	'a row comes from the node without the columns');
$a->sql(
	"UPDATE $_ SET created = '2000-01-01', token = NULL WHERE id = 4;
	ALTER TABLE $_ ALTER created DROP DEFAULT"
) for qw(t p);
$b->sql("INSERT INTO $_ VALUES (31, 'after DROP DEFAULT')") for qw(t p);
ok($a->wait_for('SELECT count(*) FROM p WHERE id = 31 AND created IS NOT NULL', '1'),
	'a row arrives after the default is dropped');

# --- and b last ------------------------------------------------------------------------
$b->sql("ALTER TABLE $_ $columns; ALTER TABLE $_ ALTER created DROP DEFAULT") for qw(t p);
$g->converged_ok('after the migration', 't', 'p');
for my $t (qw(t p))
{
	my $rows = "SELECT id, v, created, day, token, ordered FROM $t ORDER BY id";
	is($b->sql($rows), $a->sql($rows), "the values of $t are equal");
}
is($b->sql("SELECT created = '2000-01-01' AND token IS NULL FROM t WHERE id = 4"),
	't', 'what was written since stays');

# --- what is there already is left alone ---------------------------------------------------
my $before = $a->sql('SELECT id, created, token FROM t ORDER BY id');
$a->sql('ALTER TABLE t ADD COLUMN IF NOT EXISTS token uuid DEFAULT gen_random_uuid()');
is($a->sql('SELECT id, created, token FROM t ORDER BY id'),
	$before, 'IF NOT EXISTS does not touch a column that is there');

# --- chance ----------------------------------------------------------------------------------
my $random = 'uuid DEFAULT gen_random_uuid()';
$a->fails_ok($_, '0A000', qr/predictable values.*not replicated.*UPDATE/s, "refused: $_")
  for "ALTER TABLE t ADD n $random UNIQUE", 'ALTER TABLE p ADD n text DEFAULT md5(random()::text)',
  "BEGIN; ALTER TABLE t ADD n $random; ALTER TABLE t RENAME n TO m; COMMIT";
$a->runs_ok("BEGIN; SAVEPOINT s; ALTER TABLE t ADD n $random; $_; COMMIT", "not refused after $_")
  for 'ROLLBACK TO s', 'ALTER TABLE t DROP n';
$_->sql('ALTER TABLE t ADD reset uuid; ALTER TABLE t ALTER reset SET DEFAULT gen_random_uuid()')
  for $g->nodes;
$a->sql('UPDATE t SET reset = DEFAULT WHERE reset IS NULL');
$g->converged_ok('the steps of the hint fill the column', 't');

# --- numbers ---------------------------------------------------------------------------------
for my $type ('serial', 'int GENERATED ALWAYS AS IDENTITY')
{
	$a->fails_ok(
		"ALTER TABLE t ADD n $type",
		'0A000',
		qr/default of column "n" would give existing rows different values/,
		"$type is refused, since each node would number the rows differently");
}

# --- what depends on the node, the session or the transaction -----------------------------------
$g->all(q{CREATE FUNCTION clock() RETURNS text STABLE LANGUAGE sql AS 'SELECT now()::text'});
$a->fails_ok(
	"ALTER TABLE t ADD n text DEFAULT $_",
	'0A000', qr/default of column "n" would give existing rows different values/,
	"refused: $_")
  for q{current_setting('port')}, 'pg_backend_pid()', 'txid_current()', 'inet_server_port()',
  'clock()', q{'by ' || current_user}, 'age(now())';
my $stable =
	q{ADD year text DEFAULT to_char(now(), 'YYYY'), }
  . q{ADD hour timestamptz DEFAULT date_trunc('hour', now()) + interval '1 day', }
  . q{ADD said text DEFAULT concat('at ', now())};
$_->sql("ALTER TABLE t $stable") for $g->nodes;
$g->converged_ok('functions of the server that convert a time', 't');
is( $b->sql('SELECT id, year, hour, said FROM t ORDER BY id'),
	$a->sql('SELECT id, year, hour, said FROM t ORDER BY id'),
	'functions that convert a time give equal values');

# --- the column is renamed or converted before a row comes from the node without it ---------------
my %then = (
	renamed => 'ADD n uuid DEFAULT converge.uuid7(); ALTER TABLE T RENAME n TO c',
	renamed_count => 'ADD n converge.pncounter DEFAULT 5; ALTER TABLE T RENAME n TO c',
	recomputed => 'ADD c int DEFAULT 5; ALTER TABLE T ALTER c TYPE int USING c * 100',
	zoned => q{ADD c timestamp DEFAULT now(); SET LOCAL TimeZone = 'Asia/Tokyo'; }
	  . q{ALTER TABLE T ALTER c TYPE timestamptz},
	rounded => 'ADD c timestamp(0) DEFAULT now(); ALTER TABLE T ALTER c TYPE timestamptz',
	spelled => 'ADD c uuid DEFAULT converge.uuid7(); ALTER TABLE T ALTER c TYPE text');
my @changed = sort keys %then;
my $migration = join ';', 'BEGIN', (map { "ALTER TABLE T $then{$_}" =~ s/\bT\b/$_/gr } @changed),
  'COMMIT';
$g->all("CREATE TABLE $_ (id int PRIMARY KEY)") for @changed;
$g->replicate(@changed);
$a->sql($migration);
$b->sql(join ';', map { "INSERT INTO $_ VALUES (1)" } @changed);
ok( $a->wait_for("SELECT count(*) FROM $changed[-1]", '1'),
	'rows come to columns that have changed since they were added');
$b->sql($migration);

for my $t (@changed)
{
	my $value =
	  $t eq 'renamed_count' ? "SELECT converge.pncounter_send(c) FROM $t" : "SELECT c FROM $t";
	is($a->sql($value), $b->sql($value), "late rows get what their own node gives them: $t");
}

$g->all('CREATE TABLE empty (id int PRIMARY KEY)');
$g->replicate('empty');
$g->all("ALTER TABLE empty ADD n serial, ADD token $random");
$a->sql('INSERT INTO empty VALUES (1)');
$g->converged_ok('a table without rows may have any default', 'empty');

done_testing();
