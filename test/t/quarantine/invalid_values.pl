# Values that a column cannot have, made by merging or sent by a node with another
# definition: the row is quarantined, the stream goes on, and the row comes back with its
# value when the cause has gone.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => [qw(only_here)], proxied => 1);
my ($a, $b) = $g->nodes;

sub quarantined_ok
{
	my ($node, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	ok( $node->wait_for(
			"SELECT string_agg(reason || ' ' || detail, E'\n' ORDER BY detail) "
			  . "FROM converge.quarantine",
			$want),
		"$what, on " . $node->name);
}

# --- what merging makes -------------------------------------------------------------
$g->all(<<'SQL');
CREATE DOMAIN qty AS int CHECK (VALUE > 0);
CREATE FUNCTION cat(a varchar, b varchar) RETURNS varchar IMMUTABLE LANGUAGE sql AS 'SELECT a || b';
CREATE FUNCTION third(a numeric, b numeric) RETURNS numeric IMMUTABLE
	LANGUAGE sql AS 'SELECT (a + b) / 3';
CREATE TABLE t (id int PRIMARY KEY, v varchar(5), p qty, n numeric(4,2), f numeric(4,2));
SQL
$g->replicate('t');
my %strategy =
  (v => 'function:public.cat', p => 'counter', n => 'counter', f => 'function:public.third');
$a->sql("SELECT converge.set_strategy('t', '$_', '$strategy{$_}')") for sort keys %strategy;
$a->sql("INSERT INTO t SELECT i, 'ab', 3, 50, 1 FROM generate_series(1, 4) i");
$g->converged_ok('with the first rows', 't');
$g->cut('a', 'b');
$a->sql(
	"UPDATE t SET v = 'abc' WHERE id = 1; UPDATE t SET p = p - 2 WHERE id = 2;
	UPDATE t SET n = n + 40 WHERE id = 3; UPDATE t SET f = 2 WHERE id = 4"
);
$b->sql(
	"UPDATE t SET v = 'abd' WHERE id = 1; UPDATE t SET p = p - 2 WHERE id = 2;
	UPDATE t SET n = n + 40 WHERE id = 3; UPDATE t SET f = 3 WHERE id = 4"
);
$g->heal('a', 'b');

for my $node ($g->nodes)
{
	quarantined_ok(
		$node,
		'value column "v": value too long for type character varying(5)',
		'a row is quarantined whose column cannot have the result');
	ok( $node->wait_for(
			'SELECT id, p, n, f FROM t ORDER BY 1',
			"2|1|50.00|1.00\n3|3|99.99|1.00\n4|3|50.00|1.67"),
		'counters show their bounds, and other results are rounded, on ' . $node->name);
}
$a->sql("INSERT INTO t VALUES (5, 'new', 1, 1, 1)");
$g->converged_ok('the streams go on', 't');

$g->all(
	'ALTER TABLE t ALTER v TYPE varchar(10); ALTER TABLE t ALTER n TYPE numeric(5,2);
	ALTER DOMAIN qty DROP CONSTRAINT qty_check'
);
for my $node ($g->nodes)
{
	ok($node->wait_for('SELECT count(*) FROM t', '5'),
		'rows come back when their columns can have the result, on ' . $node->name);
	is( $node->sql(
			'SELECT v, (SELECT p FROM t WHERE id = 2), (SELECT n FROM t WHERE id = 3)
			FROM t WHERE id = 1'
		),
		'abcabd|-1|130.00',
		'rows come back with all that was written');
}
$g->converged_ok('after merged rows have come back', 't');

# --- what comes from a node with another definition ----------------------------------
$g->all('CREATE TABLE w (id int PRIMARY KEY, v text, x int, UNIQUE (x))');
$g->replicate('w');
$a->sql("INSERT INTO w VALUES (1, '1', 1), (2, '2', 2)");
$g->converged_ok('before the definitions differ', 'w');
$b->sql('ALTER TABLE w ALTER v TYPE int USING v::int');
$a->sql("UPDATE w SET v = 'one' WHERE id = 1; INSERT INTO w VALUES (3, 'three', 3), (4, '4', 4)");
quarantined_ok(
	$b,
	join("\n",
		map { qq(value column "v": invalid input syntax for type integer: "$_") } qw(one three)),
	'rows whose value cannot be converted are quarantined');
ok($b->wait_for('SELECT id, v FROM w ORDER BY id', "2|2\n4|4"),
	'rows whose values can be converted arrive');
$a->sql(
	"UPDATE w SET x = 30 WHERE id = 3; UPDATE w SET v = '1' WHERE id = 1;
	DELETE FROM w WHERE id = 2"
);
ok($b->wait_for('SELECT id, v FROM w ORDER BY id', "1|1\n4|4"),
	'a value that fits brings a row back');
$b->sql('ALTER TABLE w ALTER v TYPE text USING v::text');
$g->converged_ok('the column gets its former type back', 'w');
is($b->sql('SELECT v, x FROM w WHERE id = 3'),
	'three|30', 'an unconvertible row comes back with what was written meanwhile');

# --- values that are kept ---------------------------------------------------------------
$a->sql("SELECT converge.set_strategy('w', 'v', 'max'); INSERT INTO w VALUES (5, '5', 5)");
$g->converged_ok('a strategy that keeps values', 'w');
$b->sql('ALTER TABLE w ALTER v TYPE varchar(5)');
$g->cut('a', 'b');
$a->sql("UPDATE w SET v = 'too long' WHERE id = 5");
$b->sql("UPDATE w SET v = 'short' WHERE id = 5");
$g->heal('a', 'b');
quarantined_ok(
	$b,
	'value column "v": value too long for type character varying(5)',
	'a row is quarantined if a kept value is too long');
$b->sql('ALTER TABLE w ALTER v TYPE text');
$g->converged_ok('the kept value fits again', 'w');
is($_->sql('SELECT v FROM w WHERE id = 5'),
	'too long', 'the largest kept value is shown on ' . $_->name)
  for $g->nodes;

# --- keys -------------------------------------------------------------------------------
$g->all(
	"CREATE DOMAIN code AS text CHECK (VALUE ~ '^[a-z]+\$');
	CREATE TABLE k (id code, v varchar(5), n int, PRIMARY KEY (id, v));
	CREATE TABLE kp (id code PRIMARY KEY, n int) PARTITION BY HASH (id);
	CREATE TABLE kp1 PARTITION OF kp FOR VALUES WITH (MODULUS 1, REMAINDER 0)"
);
$g->replicate('k', 'kp');
$a->sql('ALTER DOMAIN code DROP CONSTRAINT code_check; ALTER TABLE k ALTER v TYPE varchar(50)');
$a->sql(
	"INSERT INTO k VALUES ('A1', 'x', 1), ('a', 'too long', 1), ('B', 'too long', 1),
		('gone', 'too long', 1), ('a', 'x', 1); INSERT INTO kp VALUES ('A1', 1), ('x', 1)"
);
quarantined_ok(
	$b,
	join(
		"\n",
		(   map { qq(value column "id": $_) }
			  'value for domain public.code violates check constraint "code_check"') x 2,
		('value column "v": value too long for type character varying(5)') x 3),
	'rows whose key does not fit are quarantined');
$a->sql(
	"UPDATE k SET n = 2; DELETE FROM k WHERE id = 'gone'; UPDATE kp SET n = 2;
	UPDATE k SET id = 'b' WHERE id = 'B'"
);
ok($b->wait_for('SELECT id, v, n FROM k', 'a|x|2'), 'rows whose key fits arrive');
is($b->sql('SELECT id, n FROM kp'), 'x|2', 'rows whose key fits arrive in a partitioned table');
$b->sql('ALTER DOMAIN code DROP CONSTRAINT code_check; ALTER TABLE k ALTER v TYPE varchar(50)');
ok($b->wait_for('SELECT (SELECT count(*) FROM k), (SELECT count(*) FROM kp)', '4|2'),
	'rows come back when their key fits');
$g->converged_ok('after the key is widened', 'k', 'kp');
is( $b->sql('SELECT id, v, n FROM k ORDER BY id, v'),
	"A1|x|2\na|too long|2\na|x|2\nb|too long|2",
	'rows with long keys come back with what was written meanwhile');

# --- keys of which there is no value ---------------------------------------------------
$g->all(
	"CREATE TYPE size AS ENUM ('s', 'm');
	CREATE TABLE o (id int, s size, n int, c text, PRIMARY KEY (id, s));
	CREATE TABLE op (s size PRIMARY KEY, n int) PARTITION BY LIST (s);
	CREATE TABLE op1 PARTITION OF op DEFAULT"
);
$g->replicate('o', 'op');
$a->sql('ALTER TABLE o ALTER id TYPE bigint, ALTER n TYPE bigint');
$a->sql("ALTER TYPE size ADD VALUE 'l'");
$a->sql(
	"INSERT INTO o SELECT i, s, 1, 'a' FROM unnest('{1,2,5000000000}'::bigint[]) i,
		unnest('{s,l}'::size[]) s; INSERT INTO op VALUES ('s', 1), ('l', 1)"
);
quarantined_ok(
	$b,
	join("\n",
		'value column "id": value "5000000000" is out of range for type integer',
		('value column "s": invalid input value for enum public.size: "l"') x 4),
	'rows are quarantined for whose key there is no value');
is($b->sql('SELECT id, s FROM o ORDER BY id'), "1|s\n2|s", 'rows with valid keys arrive');
is($b->sql('SELECT count(*), count(key), count(detail) FROM converge.quarantined_rows'),
	'5|0|5', 'the view lists rows with invalid keys, without those keys');
unlike(($b->try(q{SELECT converge.discard('o', '{"id": 7, "s": "m"}')}))[2],
	qr/damaged/, 'rows with invalid keys do not keep discard() from looking for another row');
$a->sql(
	"UPDATE o SET n = 2; DELETE FROM o WHERE id = 2; DELETE FROM o WHERE id = 1 AND s = 'l';
	INSERT INTO o VALUES (1, 'l', 3, 'again');
	UPDATE o SET n = 5000000000 WHERE id = 1 AND s = 's'; UPDATE op SET n = 2");
quarantined_ok(
	$b,
	join("\n",
		'value column "id": value "5000000000" is out of range for type integer',
		'value column "n": value "5000000000" is out of range for type integer',
		('value column "s": invalid input value for enum public.size: "l"') x 3),
	'rows with invalid keys go on receiving changes');
$b->sql("ALTER TYPE size ADD VALUE 'l'");
$b->sql(
	"BEGIN; ALTER TABLE o ALTER id TYPE bigint, ALTER n TYPE bigint; INSERT INTO o
		VALUES (5000000000, 'l', 4, 'over it'), (2, 'l', 4, 'over the deleted one'); COMMIT"
);
ok( $b->wait_for(
		'SELECT (SELECT count(*) FROM o), (SELECT count(*) FROM op),
		(SELECT count(*) FROM converge.quarantine)',
		'5|2|0'),
	'rows come back when their keys become valid');
$g->converged_ok('after the keys have become valid', 'o', 'op');
is( $a->sql('SELECT id, s, n, c FROM o ORDER BY id, s'),
	"1|s|5000000000|a\n1|l|3|again\n2|l|4|over the deleted one\n5000000000|s|2|a\n"
	  . "5000000000|l|4|over it",
	'rows with once invalid keys have what was written meanwhile');

# --- discarding a row that has a CRDT column ---------------------------------------------
$g->all('CREATE TABLE counted (id int PRIMARY KEY, hits converge.pncounter)');
$g->replicate('counted');
$b->sql('ALTER TABLE counted ADD CHECK (id > 0)');
$a->sql('INSERT INTO counted VALUES (0, 5), (1, 5)');
$b->wait_for(q{SELECT count(*) FROM converge.quarantined_rows WHERE "table" = 'counted'::regclass},
	'1');
is($b->sql(q{SELECT converge.discard('counted', '{"id": 0}')}),
	'1', 'a row with a CRDT column is discarded');
$b->sql('INSERT INTO counted VALUES (2, 5)');
ok( $a->wait_for('SELECT array_agg(id ORDER BY id) FROM counted', '{0,1,2}'),
	'the other node goes on applying, and keeps the row that is visible there');

# --- names of things that only the other node has ---------------------------------------
$g->all(
	'CREATE TABLE audit (id int PRIMARY KEY, rel regclass, types regtype[], fn regprocedure);
	CREATE TABLE settings (rel regclass PRIMARY KEY, n int)'
);
$g->replicate('audit', 'settings');
my $things =
	'CREATE SCHEMA own; GRANT USAGE ON SCHEMA own TO PUBLIC; CREATE TABLE own.t (); '
  . 'CREATE TABLE only_here (); CREATE FUNCTION own_fn() RETURNS int RETURN 1';
$a->sql($things);
$a->sql(
	"INSERT INTO audit VALUES (1, 'own.t', NULL, NULL), (2, NULL, '{int4,only_here}', NULL),
		(3, NULL, NULL, 'own_fn()'), (4, 'audit', '{int4}', 'now()');
	INSERT INTO settings VALUES ('only_here', 1), ('audit', 1); UPDATE settings SET n = 2");
my $missing = join '\n', map {
	qq{value column "$_": \\w+ "(own|own.t|public.only_here|public.own_fn\\(\\))" does not exist}
} qw(fn rel rel types);
quarantined_ok($b, qr/^$missing$/, 'rows that name missing objects are quarantined');
ok( $b->wait_for(
		'SELECT id, a.rel, types, fn, s.rel, n FROM audit a, settings s',
		'4|audit|{integer}|now()|audit|2'),
	'rows that name existing objects arrive');
$b->sql($things);
quarantined_ok($b, '', 'rows come back when the objects that they name exist');
my $named =
  'SELECT id, a.rel, types, fn, s.rel, n FROM audit a, settings s ORDER BY id, s.rel::text';
is($b->sql($named), $a->sql($named), 'the rows name the same objects on both nodes');

# --- a transaction that comes in parts -------------------------------------------------
$b->sql('ALTER TABLE w ADD CONSTRAINT w_small CHECK (x < 1000000), ALTER v TYPE varchar(20)');
$a->sql(
	"INSERT INTO w SELECT i, repeat('long ', 150), i FROM generate_series(100, 2100) i;
	INSERT INTO w VALUES (99, 'short', 99)"
);
ok($b->wait_for('SELECT count(*) FROM converge.quarantine', '2001'),
	'all rows of a large transaction are quarantined');
$b->sql('ALTER TABLE w ALTER v TYPE text');
$g->converged_ok('the rows of a large transaction come back', 'w');
is( $b->sql('SELECT count(*) FROM w'),
	$a->sql('SELECT count(*) FROM w'),
	'no row of the large transaction is missing');

done_testing();
