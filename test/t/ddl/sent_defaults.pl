# ADD COLUMN gives old rows what one server would: its default is computed once, in the session that
# migrates, and no row is written.  Nodes that each add the column while apart still end equal.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($a, $b, $c) = map { $_->as_owner } $g->nodes;

# The distinct values of an expression in a table, if all nodes agree on them.
sub values_of
{
	my ($expression, $table) = @_;
	$g->wait_converged;
	my %seen = map { $_->sql("SELECT DISTINCT $expression FROM $table ORDER BY 1") => 1 } $a, $b,
	  $c;
	return join ' but ', sort keys %seen;
}

sub default_of
{
	my ($table, $column) = @_;
	return values_of(
		'pg_get_expr(adbin, adrelid)', "pg_attrdef JOIN pg_attribute ON attnum = adnum
		AND attrelid = adrelid WHERE adrelid = '$table'::regclass AND attname = '$column'");
}

$g->migrate(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, v text);
CREATE TABLE p (id int PRIMARY KEY) PARTITION BY HASH (id);
CREATE TABLE p1 PARTITION OF p FOR VALUES WITH (MODULUS 1, REMAINDER 0);
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (at date DEFAULT '2000-01-01', PRIMARY KEY (id)) INHERITS (parent);
CREATE DOMAIN tenant AS int DEFAULT current_setting('app.tenant')::int CHECK (VALUE > 0);
CREATE FUNCTION once() RETURNS float8 STABLE LANGUAGE plpgsql AS 'BEGIN RETURN random(); END';
CREATE FUNCTION own_uuid() RETURNS uuid LANGUAGE plpgsql
	AS $$BEGIN RETURN '00000000-0000-0000-0000-000000000001'; END$$;
INSERT INTO t SELECT generate_series(1, 20);
INSERT INTO p VALUES (1);
INSERT INTO parent VALUES (1);
INSERT INTO child VALUES (2);
SQL

# --- with all links up ---------------------------------------------------------------------------
my $versions = q{SELECT string_agg(ctid || ' ' || xmin, ' ' ORDER BY id) FROM t};
my @before = map { $_->sql($versions) } $a, $b;
my $now = $a->sql(<<'SQL');
BEGIN; SET LOCAL timezone = 'Asia/Tokyo'; SET LOCAL app.tenant = 7;
ALTER TABLE t ADD expires timestamptz NOT NULL DEFAULT now() + '30 days',
	ADD wall timestamp DEFAULT now(), ADD who text DEFAULT current_user,
	ADD owner int NOT NULL DEFAULT current_setting('app.tenant')::int CHECK (owner = 7),
	ADD price money DEFAULT 5, ADD chance float8 DEFAULT once(),
	ADD nothing text DEFAULT current_setting('app.unset', true);
SELECT now(); COMMIT
SQL
is(values_of("expires = timestamptz '$now' + interval '720 h'", 't'),
	't', 'now() is the time of the migration');
is(values_of("wall = timestamptz '$now' AT TIME ZONE 'Asia/Tokyo'", 't'),
	't', 'a default is computed in the time zone of the session');
is(values_of('who, owner, price::numeric, nothing IS NULL', 't'),
	"$Converge::owner|7|5.00|t", 'a default may read the role and the settings of the session');
like(values_of('chance', 't'), qr/\A[\d.e-]+\z/, 'a stable function is called once for all nodes');
is_deeply([ map { $_->sql($versions) } $a, $b ], \@before, 'no node has written a row');
is(default_of('t', 'wall'), 'now()', 'the column has the default that the user wrote');

$a->sql(
	q{SET app.tenant = 8; ALTER TABLE p ADD d tenant, ADD at timestamptz DEFAULT now(),
		ADD later text DEFAULT current_user, ALTER later SET DEFAULT 'nobody'});
is(values_of('d, at < now(), later', 'p'),
	"8|t|$Converge::owner", 'old rows get the default of a domain, and the first of two defaults');
is(default_of('p1', 'at'), 'now()', 'a partition has the default that the user wrote');
is(default_of('p', 'd'), '', "a domain's default does not become the column's");
is(default_of('p', 'later'), q{'nobody'::text}, 'a default that the command goes on to set stays');

$a->sql('ALTER TABLE parent ADD at date DEFAULT current_date');
is(values_of(q{id, at > '2020-01-01'}, 'parent'), "1|t\n2|f", 'a child keeps a column that it has');
is(default_of('child', 'at'), q{'2000-01-01'::date}, 'a child keeps the default that it has');

$a->sql(
	q{ALTER TABLE t ADD due timestamptz DEFAULT now() + interval '1 s' * random(),
	ADD tick timestamptz DEFAULT clock_timestamp()});
is(values_of("count(DISTINCT due) > 1, min(least(due, tick)) > '$now'", 't'),
	't|t', 'a random default counts from the time of the migration too');
$g->converged_ok('a random default', 't');
$a->fails_ok(
	'ALTER TABLE t ADD u uuid DEFAULT own_uuid()',
	'0A000',
	qr/different values/,
	"a function of the application is not taken for a generator of uuids");
$a->fails_ok(
	q{ALTER TABLE t ADD n int DEFAULT current_setting('app.unset')::int},
	'42704',
	qr/unrecognized configuration parameter/,
	'a default that fails gives its own error');

$g->node('a')
  ->sql(q{SELECT converge.execute_ddl('ALTER TABLE p ADD pid int DEFAULT pg_backend_pid()')});
like(values_of('pid', 'p'), qr/\A\d+\z/, 'execute_ddl() sends the value too');

# --- while nodes are apart -----------------------------------------------------------------------
$g->migrate(
	join '',
	map {
		"CREATE TABLE $_ (id int PRIMARY KEY, v text);
		INSERT INTO $_ SELECT generate_series(1, 6);"
	} qw(one both_add converted));
$g->pause;
$b->sql('INSERT INTO one VALUES (7)');
$_->[0]->sql("INSERT INTO both_add VALUES ($_->[1])") for [ $a, 10 ], [ $b, 20 ], [ $c, 30 ];
my $add = 'ADD at timestamptz DEFAULT now()';
my $twice = "SET converge.ddl_consistency = one;
	ALTER TABLE both_add $add, ADD r timestamptz DEFAULT now() + interval '1 h' * random();
	ALTER TABLE converted $add;";
$a->sql("ALTER TABLE one $add; $twice INSERT INTO both_add VALUES (11)");
$a->sql(<<'SQL');
UPDATE both_add SET at = '2001-01-01' WHERE id = 1; UPDATE both_add SET v = 'a' WHERE id = 3;
DELETE FROM both_add WHERE id = 4; ALTER TABLE both_add RENAME r TO s;
ALTER TABLE converted ALTER at TYPE text USING extract(epoch FROM at)
SQL
$g->node('b')->write_after($g->node('a'));
$b->sql("$twice INSERT INTO both_add VALUES (21)");
$b->sql(
	q{UPDATE both_add SET at = '2002-01-01' WHERE id = 2;
	UPDATE both_add SET v = 'b' WHERE id = 4});
my $winner = $b->sql('SELECT at FROM both_add WHERE id = 5');
$g->resume;
$g->converged_ok('after both have added the column', qw(one both_add converted));
is(values_of('count(*), count(DISTINCT at)', 'one'), '7|1',
	'a late row gets the value of old rows');
is(values_of('at', 'both_add WHERE id IN (3, 4, 5, 6, 20)'),
	$winner, 'old rows have the later of the two values');
is(values_of('extract(year FROM at)', 'both_add WHERE id < 3'),
	"2001\n2002", 'what users have written to the column on either node stays');

done_testing();
