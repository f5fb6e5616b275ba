# One call changes the options of a table on all nodes, and one makes a table local.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($a, $b, $c) = $g->nodes;
$g->migrate(
	q{CREATE TABLE t (id int PRIMARY KEY, x int, y int);
	INSERT INTO t SELECT i, 0, 0 FROM generate_series(1, 9) i;
	CREATE TABLE busy (id serial PRIMARY KEY, n int); CREATE TABLE cache (id int PRIMARY KEY);
	INSERT INTO cache VALUES (1)}
);

sub options
{
	my ($table) = @_;
	return join ' ', map {
		$_->sql(
			"SELECT granularity, on_delete FROM converge.tables
			WHERE \"table\" = '$table'::regclass"
		)
	} $g->nodes;
}

# The second write is the later one.
sub apart
{
	my ($on_b, $on_c) = @_;
	$g->pause;
	$b->sql($on_b);
	$c->write_after($b);
	$c->sql($on_c);
	$g->resume;
	return $g->wait_converged('t');
}

sub set_options
{
	my ($arguments) = @_;
	$a->as_owner->sql("SELECT converge.set_table_options('t', $arguments)");
	return $g->wait_converged('t');
}

# --- on_delete ----------------------------------------------------------------------------------
apart(
	'DELETE FROM t WHERE id = 1; UPDATE t SET x = 1 WHERE id = 2',
	'UPDATE t SET x = 1 WHERE id = 1; DELETE FROM t WHERE id = 2');
set_options(q{on_delete => 'update_wins'});
is(options('t'), join(' ', ('column|update_wins') x 3), 'one call changes an option on all nodes');
apart('UPDATE t SET x = 1 WHERE id = 3', 'DELETE FROM t WHERE id = 3');
is($a->sql('SELECT array_agg(id ORDER BY id) FROM t WHERE id < 4'),
	'{1,3}', 'a new on_delete decides later conflicts, and no earlier one');

set_options(q{on_delete => 'Delete_Wins'});
$b->sql('UPDATE t SET y = 1 WHERE id IN (1, 3); INSERT INTO t VALUES (2, 2, 2)');
$g->wait_converged('t');
apart('DELETE FROM t WHERE id = 4', 'UPDATE t SET x = 1 WHERE id = 4');
is($a->sql('SELECT id, x, y FROM t WHERE id < 5 ORDER BY id'),
	"1|1|1\n2|2|2\n3|1|1", 'rows that have survived a delete stay alive under a stricter one');

# --- granularity --------------------------------------------------------------------------------
set_options(q{granularity => 'row'});
apart('UPDATE t SET x = 5 WHERE id = 5', 'UPDATE t SET y = 5 WHERE id = 5');
is($a->sql('SELECT x, y FROM t WHERE id = 5'), '0|5', 'by row, the later write wins');
set_options(q{granularity => 'column'});
apart('UPDATE t SET x = 6 WHERE id = 5', 'UPDATE t SET y = 6 WHERE id = 5');
is($a->sql('SELECT x, y FROM t WHERE id = 5'), '6|6', 'by column again, both writes stay');
is($a->sql(q{SELECT count(*) FROM converge.compare('t', 'b')}),
	'0', 'the states are equal after changes of the granularity');

# --- while the others write ---------------------------------------------------------------------
my $writer = <<'SQL';
\echo begun
DO $$ BEGIN
	WHILE NOT EXISTS (SELECT FROM t WHERE id = 100) LOOP
		BEGIN
			INSERT INTO busy (n) VALUES (0);
			UPDATE busy SET n = n + 1 WHERE id = (SELECT min(id) FROM busy);
			DELETE FROM busy WHERE id = (SELECT min(id) FROM busy) AND random() < 0.3;
		EXCEPTION WHEN serialization_failure OR deadlock_detected THEN NULL;
		END;
		COMMIT;
		PERFORM converge.wait_for_sync('1s');
	END LOOP;
END $$;
SQL
my @writers = map { $_->server->background_psql('postgres') } $b, $c;
$_->query_until(qr/begun/, $writer) for @writers;
for my $arguments (q{'row', 'update_wins'}, q{'column', 'delete_wins'})
{
	my $last = $a->sql('SELECT coalesce(max(id), 0) FROM busy');
	$a->wait_for("SELECT count(*) > 10 FROM busy WHERE id > $last");
	$a->as_owner->sql("SELECT converge.set_table_options('busy', $arguments)");
}
$a->sql('INSERT INTO t VALUES (100)');
$_->query_safe('SELECT 1') for @writers;
$_->quit for @writers;
$g->converged_ok('options change while the other nodes write', 'busy');
is( options('busy'),
	join(' ', ('column|delete_wins') x 3),
	'options that change under load are on all nodes');

# --- refusals -----------------------------------------------------------------------------------
like(
	($a->try(q{SELECT converge.set_table_options('t', 'column')}))[2],
	qr/already has these options/,
	'a call that changes no option says so');
$a->fails_ok(
	q{SELECT converge.set_table_options('t', 'cell')}, '22023',
	qr/granularity/, 'an unknown value is refused');
$a->fails_ok(
	"SET ROLE replicator; SELECT converge.$_",
	'42501',
	qr/must be owner/,
	"only the owner may call $_") for q{set_table_options('t', 'row')}, q{make_local('t')};
$a->sql(q{SELECT converge.set_strategy('t', 'x', 'counter'); UPDATE t SET x = x + 1});
$a->fails_ok(
	q{SELECT converge.set_table_options('t', 'row')},
	'55000',
	qr/Column "x" has a strategy/,
	'a strategy relies on the granularity');

# --- local tables -------------------------------------------------------------------------------
$g->wait_converged('t');
$g->pause;
$a->fails_ok(
	q{SET converge.consistency_timeout = '1s';
	SELECT converge.set_table_options('t', on_delete => 'lww')},
	'55000',
	qr/Node "[bc]" (is not reachable|did not answer)/,
	'changing options needs all nodes');
$a->as_owner->sql(
	q{BEGIN; SET LOCAL converge.ddl_consistency = one;
	CREATE TABLE fresh (id int PRIMARY KEY); INSERT INTO fresh VALUES (1);
	SELECT converge.set_table_options('fresh', 'row'); INSERT INTO fresh VALUES (2); COMMIT}
);
$b->sql('INSERT INTO cache VALUES (2)');
$a->as_owner->sql(q{SELECT converge.make_local('cache'); INSERT INTO cache VALUES (3)});
$g->resume;
$g->converged_ok('a new table gets options while a node is away', 'fresh');
is(options('fresh'), join(' ', ('row|lww') x 3), 'a new table has its options on all nodes');
is(options('cache'), '  ', 'a table becomes local on all nodes, also on those that were away');
$g->migrate('ALTER TABLE cache ADD v int');
$_->sql(q{SELECT converge.replicate_schema('public')}) for $g->nodes;
is( join(' ', map { $_->sql('SELECT array_agg(id ORDER BY id), count(v) FROM cache') } $a, $b),
	'{1,3}|0 {1,2}|0',
	'each node keeps the rows of a local table, and follows migrations');
is($b->sql(q{SELECT string_agg(code, ' ') FROM converge.diagnostics WHERE code ~ '^table'}),
	'', 'check() does not object to a local table');

done_testing();
