# A column is dropped and added again under its name, on one node after the other: what
# was written to the old one does not come back.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils qw(command_ok);
use Test::More;

my $g = Converge->new_group(ddl => 0, exclude => 'all', names => [qw(a b)]);
my ($a, $b) = $g->nodes;
my @tables = qw(t u);

$g->all(
	"CREATE TABLE t (id int PRIMARY KEY, c text, v int);
	CREATE TABLE u (id int, c text DEFAULT 'x', v int, PRIMARY KEY (id)) PARTITION BY HASH (id)"
);
$g->all(
	'CREATE TABLE u0 PARTITION OF u FOR VALUES WITH (MODULUS 2, REMAINDER 0);
	CREATE TABLE u1 PARTITION OF u FOR VALUES WITH (MODULUS 2, REMAINDER 1)'
);
$g->replicate(@tables);
$a->sql("INSERT INTO $_ SELECT i, 'first', 1 FROM generate_series(1, 6) i") for @tables;
$g->converged_ok('before the migration', @tables);

my $migration =
  q{ALTER TABLE t DROP c; ALTER TABLE t ADD c text DEFAULT 'new'; ALTER TABLE u DROP c, ADD c text};
$a->sql($migration);
$b->sql("UPDATE $_ SET c = 'old' WHERE id < 5; INSERT INTO $_ (id, c) VALUES (7, 'old')")
  for @tables;
ok( $a->wait_for('SELECT count(*) FROM u WHERE id = 7', '1'),
	'the node that was migrated first takes what the other writes');
$a->sql("UPDATE $_ SET c = 'a' WHERE id = 2; INSERT INTO $_ (id, c) VALUES (8, 'a')") for @tables;
ok( $b->wait_for(
		'SELECT last_error FROM converge.stat_peers',
		qr/column "c" of table "public.t" is a different column on the origin node/),
	'values of the new column wait for it');
$b->sql($migration);
$b->sql("UPDATE $_ SET c = 'b' WHERE id = 3") for @tables;
$g->converged_ok('after the migration', @tables);

for my $n ($a, $b)
{
	is( $n->sql("SELECT string_agg(id || coalesce(c, '-'), ' ' ORDER BY id) FROM t"),
		'1new 2a 3b 4new 5new 6new 7new 8a',
		'the new column has only what was written to it, on ' . $n->name);
	is( $n->sql("SELECT string_agg(id || coalesce(c, '-'), ' ' ORDER BY id) FROM u"),
		'1- 2a 3b 4- 5- 6- 7- 8a',
		'a column that is readded in one statement, or in partitions, has no old values');
}

# --- a column that takes the name of a renamed one is not an old one again -------------------
$g->all('ALTER TABLE t RENAME v TO w; ALTER TABLE t ADD v int');
is($a->sql('SELECT count(w), count(v) FROM t'), '6|0', 'a renamed column lives on');

# --- the default of such a column runs as the table's owner ------------------------------------
$g->all(
	q{CREATE ROLE app; CREATE TABLE owned (id int PRIMARY KEY, c int);
	ALTER TABLE owned OWNER TO app;
	CREATE FUNCTION as_app() RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$
		BEGIN ASSERT current_user = 'app'; RETURN 0; END $$}
);
$g->replicate('owned');
$g->all(
	'SET ROLE app; ALTER TABLE owned DROP c;
	ALTER TABLE owned ADD c int DEFAULT random() * 6 + as_app()'
);
$a->sql('INSERT INTO owned (id, c) VALUES (1, 1)');
$g->converged_ok('a default that only the owner can compute', 'owned');

# --- rows that a restored table is replicated with are of its present columns ---------------------
my $dump = PostgreSQL::Test::Utils::tempdir() . '/t';
$b->sql('UPDATE t SET v = id, w = 100');
$g->converged_ok('two columns have had the name', 't');
command_ok([ 'pg_dump', '-Fc', '-t', 't', '-f', $dump, '-d', $b->connstr ],
	'pg_dump dumps the table');
PostgreSQL::Test::Utils::run_log([ 'pg_restore', '--clean', '-d', $b->connstr, $dump ]);
$b->sql("SELECT converge.replicate('t'); UPDATE t SET v = v + 10 WHERE id < 3");
$g->converged_ok('the table is restored', 't');
is($a->sql('SELECT count(*), min(v), max(v), min(w) FROM t'),
	'8|3|12|100', 'a restored table still tells the old column from the new');

# --- a node learns a table's history from its peers before it knows what all of them run
$b->set('converge.peers',
	'a=' . $g->conninfo('b', 'a') . ', absent=host=' . PostgreSQL::Test::Utils::tempdir_short());
ok($b->wait_unanswered('absent'), 'a peer has never answered');
$a->sql("CREATE TABLE late (id int PRIMARY KEY, name text); SELECT converge.replicate('late')");
$a->sql("INSERT INTO late VALUES (1, 'before')");
$a->sql("ALTER TABLE late RENAME name TO title; INSERT INTO late VALUES (2, 'after')");
$b->sql("CREATE TABLE late (id int PRIMARY KEY, title text); SELECT converge.replicate('late')");
ok($b->wait_for('SELECT id, title FROM late ORDER BY id', "1|before\n2|after"),
	'a late table gets rows from before a column was renamed');

done_testing();
