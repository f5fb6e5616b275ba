# What identifies the rows of a replicated table stays, or changes with all that
# was written under it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	ddl => 0,
	exclude => 'all',
	dbname => 'shop',
	conf => "max_locks_per_transaction = 10\nconverge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;

# --- DROP INDEX CONCURRENTLY ------------------------------------------------------------------
$g->all(
	'CREATE TABLE named (id int NOT NULL, v int); CREATE UNIQUE INDEX named_key ON named (id);
	CREATE INDEX other ON named (v); CREATE TABLE keyless (v int)');
$_->sql("SELECT converge.replicate('named', key => 'named_key'), converge.replicate('keyless')")
  for $a, $b;
$a->sql('INSERT INTO named VALUES (1, 1); INSERT INTO keyless VALUES (1)');
$g->converged_ok('two nodes', 'named', 'keyless');
my $birth =
  $b->sql("SELECT indexrelid::regclass FROM pg_index WHERE indrelid = 'keyless'::regclass");
for my $index ('named_key', $birth)
{
	$b->fails_ok(
		"DROP INDEX CONCURRENTLY $index",
		'55006',
		qr/is replicated/,
		"$index cannot be dropped concurrently");
	is( $b->sql(
			"SELECT indisvalid AND indisready AND indislive FROM pg_index
			WHERE indexrelid = '$index'::regclass"
		),
		't',
		'the index is intact after the refused DROP');
}
$b->fails_ok(
	'INSERT INTO named VALUES (1, 5)', '23505',
	qr/named_key/, 'the index still keeps duplicates out');
$b->sql('DROP INDEX CONCURRENTLY other');
$a->sql('UPDATE named SET v = 2; UPDATE keyless SET v = 2');
$g->converged_ok('the stream goes on', 'named', 'keyless');

# --- another type, another label: deleted rows keep the key that they had -------------------------
$g->all(
	"CREATE TABLE member (user_id int, group_id int, note text, PRIMARY KEY (user_id, group_id));
	CREATE TABLE number (id int PRIMARY KEY, v text);
	CREATE TYPE kind AS ENUM ('home', 'work', 'other');
	CREATE TABLE phone (person int, k kind, no text, PRIMARY KEY (person, k))");
$g->replicate('member', 'number', 'phone');
$a->sql(
	"INSERT INTO member SELECT 1, i, 'v' FROM generate_series(1, 20) i; DELETE FROM member;
	INSERT INTO number SELECT i, 'v' FROM generate_series(-10, 10) i; DELETE FROM number;
	INSERT INTO phone VALUES (1, 'work', '1'), (1, 'home', '2'), (1, 'other', '3'),
		(2, 'work', '4'); DELETE FROM phone"
);
$g->converged_ok('rows are deleted', 'member', 'number', 'phone');
my $graves = 'SELECT count(*) FROM converge.tombstones';
my $before = $a->sql($graves);
$g->all(
	"ALTER TABLE member ALTER user_id TYPE bigint, ALTER group_id TYPE bigint;
	ALTER TABLE number ALTER id TYPE bigint;
	ALTER TYPE kind RENAME VALUE 'work' TO 'office'");
$a->sql(
	"INSERT INTO member VALUES (1, 20, 'again');
	INSERT INTO number VALUES (-5, 'again'), (5, 'again');
	INSERT INTO phone VALUES (1, 'office', 'again'), (1, 'home', 'again')");
$b->sql(
	"INSERT INTO member VALUES (1, 19, 'again'); INSERT INTO number VALUES (-6, 'again');
	INSERT INTO phone VALUES (2, 'office', 'again')");
$g->converged_ok('deleted keys are inserted again', 'member', 'number', 'phone');
is($_->sql($graves), $before - 8, $_->name . ': the inserts have replaced the tombstones')
  for $a, $b;
$a->sql('DELETE FROM member; DELETE FROM number; DELETE FROM phone');
$b->sql("INSERT INTO number VALUES (3000000000, 'large')");
$g->converged_ok('the reinserted rows are deleted', 'member', 'number', 'phone');
$g->all("DELETE FROM number; ALTER TABLE number ALTER id TYPE smallint");
$a->sql("INSERT INTO number VALUES (5, 'small')");
$g->converged_ok('the type of the key becomes smaller', 'number');

# --- a unique index instead of a primary key ------------------------------------------------------
$g->all(
	'CREATE TABLE setting (value text, "Name" text NOT NULL, scope int NOT NULL,
		note text UNIQUE, UNIQUE (scope, "Name"));
	CREATE TABLE two (code text NOT NULL UNIQUE, number int NOT NULL UNIQUE);
	CREATE TABLE late (v int NOT NULL, w int); CREATE UNIQUE INDEX part ON late (v) WHERE w > 0');
$_->sql('SELECT converge.replicate(c) FROM unnest($${setting,two,late}$$::regclass[]) c')
  for $b, $a;
is( $_->sql(
		q{SELECT string_agg(concat("table", ' ', key), ', ' ORDER BY "table"::text)
		FROM converge.tables WHERE "table"::text IN ('setting', 'two', 'late')}
	),
	'late , setting "setting_scope_Name_key", two two_code_key',
	$_->name . ' takes a unique index that no row can be without') for $a, $b;
like(
	($a->try(q{SELECT converge.replicate('setting')}))[2],
	qr/NOTICE:.*already replicated, skipping/,
	'the same index is taken a second time');
$a->pause('b');
$b->pause('a');
$_->sql(q{INSERT INTO setting VALUES ('same', 'a', 1), ('}
	  . $_->name
	  . q{', 'colour', 1) ON CONFLICT (scope, "Name") DO UPDATE SET value = excluded.value})
  for $a, $b;
$a->resume('b');
$b->resume('a');
$g->converged_ok('both write a setting', 'setting');
is( $a->sql(
		q{SELECT string_agg(value, ',' ORDER BY "Name") ||
		(SELECT count(*) FROM converge.quarantine) FROM setting}
	),
	'same,b0',
	'the later setting stays, and nothing is quarantined');

$a->sql('INSERT INTO late VALUES (1, 1)');
$g->converged_ok('a table without a key', 'late');
$b->sql("SELECT converge.unreplicate('late'); CREATE UNIQUE INDEX late_v ON late (v)");
$b->fails_ok(
	"SELECT converge.replicate('late')",
	'55000',
	qr/table "late" has no key and is not empty/,
	'equal rows without a key would be there twice');
my $as_on_peer = qr/Node "a" already replicates it without a key/;
like(
	($b->try("TRUNCATE late; SELECT converge.replicate('late')"))[2],
	qr/NOTICE:  table "late" is replicated without a key.*$as_on_peer.*key => 'late_v'/s,
	'what a peer replicates without a key stays so, and it is said how to give it one');
$g->converged_ok('a table that stays without a key', 'late');

# --- text is sorted in another way than before ----------------------------------------------------
$g->all(
	"CREATE COLLATION shop (provider = icu, locale = 'en');
	CREATE TABLE city (name text COLLATE shop PRIMARY KEY, n int);
	CREATE TABLE stay (id int PRIMARY KEY, year int);
	CREATE TABLE visit (year int, code text COLLATE shop, n int, PRIMARY KEY (year, code))
		PARTITION BY LIST (year);
	CREATE TABLE visit_1 PARTITION OF visit FOR VALUES IN (1);
	CREATE TABLE visit_2 PARTITION OF visit FOR VALUES IN (2)"
);
$g->replicate('city', 'stay', 'visit');
$a->sql(
	'INSERT INTO city SELECT i, 0 FROM generate_series(1, 500) i;
	INSERT INTO visit SELECT 2, i, 0 FROM generate_series(1, 500) i'
);
$g->converged_ok('tables with text in their keys', 'city', 'visit');
my $locale = $b->sql(
	"SELECT attname FROM pg_attribute
	WHERE attrelid = 'pg_collation'::regclass AND attname IN ('colliculocale', 'colllocale')"
);
# as if by an upgrade of the system
$b->sql("UPDATE pg_collation SET $locale = 'en-u-kn-true' WHERE collname = 'shop'");
$b->server->restart;
$a->sql('INSERT INTO stay VALUES (1)');
ok($b->wait_for('SELECT count(*) FROM stay', '1'), 'tables with other keys go on');
for my $table ('city', 'visit')
{
	$a->sql("UPDATE $table SET n = 1");
	ok( $b->wait_for(
			'SELECT last_error FROM converge.stat_peers',
			qr/could not find rows of table "$table\w*" through index/),
		"changes of $table wait where its rows are not found");
	is($b->sql("SELECT count(*) FROM $table"),
		500, 'no row comes in twice under a changed collation');
	$b->sql("REINDEX TABLE $table");
	$g->converged_ok('changes go on after REINDEX', $table);
}

# --- an index on the whole row is none on births --------------------------------------------------
$g->all(<<'SQL');
CREATE TABLE whole (id int NOT NULL UNIQUE, v int);
CREATE FUNCTION weight(whole) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1.v; END';
CREATE INDEX ON whole (weight(whole));
SQL
$g->replicate('whole');
is( $a->sql("SELECT key_index::regclass FROM converge.replicated WHERE relid = 'whole'::regclass"),
	'whole_id_key', 'a table with an index on the whole row gets its unique index for a key');

# --- more tables than the server has room for locks -----------------------------------------------
$a->sql('CREATE SCHEMA many');
$a->sql(
	"DO \$\$ BEGIN FOR i IN 1..400 LOOP EXECUTE format('CREATE TABLE many.t%s (id int PRIMARY KEY)',
		i); COMMIT; END LOOP; END \$\$"
);
$a->fails_ok(
	"SELECT converge.replicate_schema('many')",
	'54000',
	qr/separate transaction, or set max_locks_per_transaction to \d+/,
	'replicate_schema() says before it begins that the tables are too many');
$a->sql("SELECT format('SELECT converge.replicate(%L)', c.oid::regclass) FROM pg_class c "
	  . "WHERE relnamespace = 'many'::regnamespace AND relkind = 'r' \\gexec");
is($a->sql("SELECT count(*) FROM converge.tables WHERE \"table\"::text LIKE 'many.%'"),
	400, 'the advice for too many tables works');

done_testing();
