# The merging types are their base types to every query, and bring their strategies however a column
# came to be.  A column of a CRDT type can be changed to one of them in a running group.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($one, $two) = $g->nodes;

# The name of a column; its type, its base type, a CRDT type, and its strategy.
my %TYPES = (
	n => [qw(counter bigint pncounter counter)],
	f => [qw(merged_flag boolean ewflag max)],
	s => [qw(merged_set text[] orset set)],
	l => [qw(merged_list text[] orset list)],
	j => [qw(merged_jsonb jsonb ormap jsonb_merge)],
	x => [qw(merged_text text document text)]);
my @COLUMNS = qw(n f s l j x);
my $LIST = join ', ', @COLUMNS;
my $FIRST = q{5, NULL, '{a,b}', '{a,b}', '{"k": 1}', 'one two'};
my $MERGED = '8|t|{b,c,d}|{c,a,b,a}|{"k": 2, "m": 3}|zero one three';

sub columns
{
	my ($format) = @_;
	return join ', ', map { sprintf $format, $_, @{ $TYPES{$_} } } @COLUMNS;
}

$g->migrate(<<"SQL");
CREATE TABLE made (id int PRIMARY KEY, @{[ columns('%1$s converge.%2$s') ]});
CREATE TABLE copied (LIKE made INCLUDING ALL);
CREATE TABLE parted (LIKE made INCLUDING ALL) PARTITION BY RANGE (id);
CREATE TABLE part PARTITION OF parted DEFAULT;
CREATE TABLE added (id int PRIMARY KEY);
CREATE TABLE of_base (id int PRIMARY KEY, @{[ columns('%1$s %3$s') ]});
CREATE TABLE of_crdt (id int PRIMARY KEY, @{[ columns('%1$s converge.%4$s') ]});
CREATE DOMAIN stock AS converge.counter CHECK (VALUE >= 0);
CREATE TABLE item (id int PRIMARY KEY, n stock, tags converge.merged_set, other int);
SQL
my @TABLES = qw(made copied parted added of_base of_crdt);
$g->replicate(@TABLES, 'item') if $g->{by_hand};
$g->migrate('ALTER TABLE added ' . columns('ADD %1$s converge.%2$s'));
$one->sql("INSERT INTO $_ (id, $LIST) VALUES (1, $FIRST)") for @TABLES;
$one->sql(q{INSERT INTO item VALUES (1, 10, '{}')});
$g->wait_converged;

# --- changing the type, while the other node counts -----------------------------------------------

$one->sql('INSERT INTO of_crdt (id, n) VALUES (2, 0)');
$g->wait_converged;
my $session = $two->server->background_psql($two->dbname);
$session->query_until(qr/begun/,
	"\\echo begun\n" . "UPDATE of_crdt SET n = n + 1 WHERE id = 2;\n" x 1500);
$g->migrate("ALTER TABLE $_ " . columns('ALTER %1$s TYPE converge.%2$s')) for qw(of_crdt of_base);
$session->query_safe('SELECT 1');
$session->quit;
$g->converged_ok('after a change of types', @TABLES);
is($one->sql('SELECT n FROM of_crdt WHERE id = 2'), 1500,
	'no count is lost while the type changes');

# --- merging --------------------------------------------------------------------------------------

$g->pause;
$one->sql(
	join '',
	map {
		qq{UPDATE $_ SET n = n + 1, f = true, s = '{b,c}', l = '{c,a,b}', j = '{"k": 2}',
			x = 'zero one two' WHERE id = 1;}
	} @TABLES);
$two->write_after($one);
$two->sql(
	join '',
	map {
		qq{UPDATE $_ SET n = 7, f = false, s = s || '{d}', l = l || '{a}', j = j || '{"m": 3}',
			x = 'one three' WHERE id = 1;}
	} @TABLES);
$_->sql('UPDATE item SET n = n - 7') for $g->nodes;
$g->resume;
$g->converged_ok('after concurrent writes', @TABLES, 'item');
is($two->sql("SELECT $LIST FROM $_ WHERE id = 1"), $MERGED, "all columns of table $_ are merged")
  for @TABLES;
is($two->sql('SELECT n FROM item'), 0, 'a domain over a merging type merges, within its bounds');

# An update of the old type cannot be converted.
$g->migrate('CREATE TABLE late (id int PRIMARY KEY, n converge.pncounter DEFAULT 0)');
$g->replicate('late') if $g->{by_hand};
$one->sql('INSERT INTO late VALUES (1, 100)');
$g->wait_converged;
$g->pause;
$two->sql('UPDATE late SET n = n + 5');
my $RETYPE = 'ALTER TABLE late ALTER n TYPE converge.counter';

if ($g->{by_hand})
{
	$g->all($RETYPE);
}
else
{
	like(
		($one->as_owner->try("SET converge.ddl_consistency = one; $RETYPE"))[2],
		qr/WARNING: .*changing the type of column "n" without node "b"/,
		'a migration warns if it is told to change a CRDT column without all nodes');
}
$g->resume;
ok( $one->happens(
		q{SELECT lost ->> 'n' ~ '^5 \{b' FROM converge.losses WHERE "table" = 'late'::regclass},
		't'),
	'an update of a CRDT column that has another type by now is reported');
$two->wait_synced;
my ($repair) = $one->sql(q{SELECT what_to_do FROM converge.check() WHERE subject ~ 'late$'}) =~
  /(SELECT converge\.repair\(.*;)/;
$one->sql($repair);
ok($_->happens('SELECT n FROM late', 105), 'the printed repair brings it to ' . $_->name)
  for $g->nodes;
$two->sql('UPDATE late SET n = n + 1');
$g->converged_ok('after the next write to such a row', 'late');

# --- queries --------------------------------------------------------------------------------------

$one->sql(<<"SQL");
CREATE TEMP TABLE typed (LIKE made);
CREATE TEMP TABLE plain (id int, @{[ columns('%1$s %3$s') ]});
INSERT INTO typed SELECT i, i % 3, i % 2 = 0, ARRAY[i % 2], ARRAY[i % 3],
	jsonb_build_object('k', i % 2), i % 4
	FROM generate_series(1, 12) i;
INSERT INTO plain TABLE typed;
DO \$\$
DECLARE
	query text;
	results text[] := '{}';
BEGIN
	FOREACH query IN ARRAY ARRAY[
		'SELECT to_jsonb(t) FROM %s t ORDER BY n DESC, f, s, l, j, x, id',
		'SELECT n, f, count(*), rank() OVER (ORDER BY n) FROM %s GROUP BY n, f ORDER BY 1, 2',
		'SELECT DISTINCT s, l, j, x FROM %s ORDER BY 1, 2, 3, 4',
		'SELECT sum(n), avg(n), max(n), max(x), bool_or(f), count(*) FILTER (WHERE f) FROM %s',
		\$q\$SELECT n >= id, n + 1, coalesce(n, 0), '1' = ANY (s), l[1], s || l, s \@> '{1}',
			unnest(l), j -> 'k',
			j \@> '{"k": 1}', x LIKE '1%%', x || '!', length(x) FROM %s ORDER BY id\$q\$]
	LOOP
		EXECUTE format('SELECT ARRAY[(SELECT json_agg(q::text)::text FROM (%s) q),
			(SELECT json_agg(q::text)::text FROM (%s) q)]',
			format(query, 'typed'), format(query, 'plain')) INTO results;
		ASSERT results[1] = results[2], query;
	END LOOP;
END \$\$;
SQL
pass('queries give what they give for the base types');
$g->migrate('CREATE INDEX ON made (n)');
like($one->sql('SET enable_seqscan = off; EXPLAIN SELECT id FROM made WHERE n > 5'),
	qr/Index Cond/, 'an index on a counter finds rows');

# --- where a type cannot have its strategy --------------------------------------------------------

sub strategies
{
	my ($table) = @_;
	return join ' ', map {
		$_->sql(
			qq{SELECT string_agg(strategy, ',' ORDER BY strategy) FROM converge.strategies
				WHERE "table" = '$table'::regclass}
		)
	} $g->nodes;
}

$one->as_owner->fails_ok(
	'ALTER TABLE item ADD CHECK (n > other)',
	'55000',
	qr/has strategy "counter"/,
	'a constraint that would end the counting is refused');
$g->migrate('ALTER TABLE item ALTER tags TYPE converge.merged_list');
is(strategies('item'), 'counter,list counter,list', 'another type brings another strategy');
$one->sql(q{SELECT converge.set_strategy('item', 'tags', 'lww')});
$g->wait_converged;
like(
	($one->as_owner->try('ALTER TABLE item ALTER tags TYPE converge.merged_set'))[2],
	qr/WARNING:  column "tags" .* does not get strategy "set".*keeps strategy "lww"/s,
	'a chosen strategy stays, with a warning');
$one->as_owner->fails_ok(
	'CREATE TABLE tied (id int PRIMARY KEY, n converge.counter, m int, CHECK (n < m));'
	  . ($g->{by_hand} ? q{SELECT converge.replicate('tied')} : ''),
	'0A000',
	qr/column "n" .* cannot have type converge.counter.*type bigint/s,
	'a column that cannot have its strategy is refused');

done_testing();
