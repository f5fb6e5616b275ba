# The conflicts of a row are found by its key however that is spelled, and logging one never stops
# replication.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;

# name => columns, a row, and keys that mean it
my %tables = (
	moment => [
		'k timestamptz PRIMARY KEY',
		q{'2025-01-01 00:00+00'},
		'{"k": "2025-01-01T01:00:00+01:00"}',
		'{"k": "2025-01-01 00:00 UTC"}'
	],
	padded => [ 'k char(3) PRIMARY KEY', q{'ab'}, '{"k": "ab"}', '{"k": "ab "}' ],
	bits => [ 'k bit(3) PRIMARY KEY', q{'101'}, '{"k": "101"}' ],
	list => [ 'k int[] PRIMARY KEY', q{'{1,2}'}, '{"k": [1, 2]}' ],
	amount =>
	  [ 'k numeric PRIMARY KEY', '1.0', '{"k": 1.00}', '{"k": "1"}', '{"k": 1, "fixed": 7}' ],
	keyless => [ 'k int', '1', '{"k": 1}' ],
	part => [ 'k int PRIMARY KEY', '1', '{"k": 1}' ],
	odd => [ 'k int PRIMARY KEY, j json, n json', q{1, '"\u0000"', '1e999999'}, '{"k": 1}' ]);
my @names = sort keys %tables;
for my $name (@names)
{
	my ($columns, $row) = @{ $tables{$name} };
	$g->all(
		"CREATE TABLE $name ($columns, v text, fixed int DEFAULT 7)"
		  . (
			$name eq 'part'
			? ' PARTITION BY LIST (k); CREATE TABLE part_1 PARTITION OF part DEFAULT'
			: ''));
	$g->replicate($name);
	$a->sql("INSERT INTO $name VALUES ($row)");
}
my @comparable = grep { $_ ne 'odd' } @names;    # as jsonb
$g->converged_ok('rows with keys of many types', @comparable);
$g->pause;
for my $node ($g->nodes)
{
	$node->sql("UPDATE $_ SET v = '${\ $node->name }'") for @names;
}
$g->resume;
$g->converged_ok('after a conflict in each table', @comparable);
is($_->sql('SELECT v FROM odd'), 'b', 'a conflict is logged even if its row is no jsonb')
  for $g->nodes;

sub explained
{
	my ($table, $key) = @_;
	return $a->sql("SET timezone = 'Europe/Berlin'; "
		  . "SELECT string_agg(l, E'\\n') FROM converge.explain_conflict('$table', '$key') l");
}
for my $name (@names)
{
	my (undef, undef, @keys) = @{ $tables{$name} };
	like(
		explained($name, $_),
		qr/^row: created by a.*: a write from b \(update_origin_differs\)/s,
		"a conflict of $name is found by $_") for @keys;
}
like(
	explained('part_1', '{"k": 1}'),
	qr/a write from b/,
	'a conflict is found when a partition is named');
like(
	explained('amount', '{"k": 1, "fixed": 8}'),
	qr/^row does not exist on this node/,
	'other fields have to match the row');
unlike(explained('padded', '{"k": "abcd"}'), qr/a write from b|^row:/, 'another key finds nothing');
is( $a->sql(
		q{SELECT local_row ->> 'j', local_row ->> 'n', local_row -> 'fixed'
		FROM converge.conflict_log WHERE table_name = 'odd'}
	),
	'"\u0000"|1e999999|7',
	'what jsonb cannot hold is logged as text');

$a->sql('DELETE FROM moment; DELETE FROM padded');
like(
	explained($_, $tables{$_}[2]),
	qr/row does not exist.*a write from b/s,
	"the conflicts of a row that is deleted from $_ are found") for qw(moment padded);

$g->all('CREATE TABLE span (k interval PRIMARY KEY)');
$g->replicate('span');
$g->pause;
$b->sql("INSERT INTO span VALUES ('24:00:00')");
$a->sql("INSERT INTO span VALUES ('1 day')");
$g->resume;
$g->converged_ok('equal keys of two spellings', 'span');
like(
	explained('span', '{"k": "24:00:00"}'),
	qr/a write from b \(insert_exists\)/,
	'the spelling that lost finds its conflict');

# --- by index -------------------------------------------------------------------------------------
$a->sql(
	q{INSERT INTO converge.conflict_log (relid, schema_name, table_name, conflict_type, decision,
		key, origin) SELECT 'amount'::regclass, 'public', 'amount', 'insert_exists', 'merge',
		jsonb_build_object('k', i), 'b' FROM generate_series(2, 20000) i;
	ANALYZE converge.conflict_log});
is( $a->sql(
		q{BEGIN; CREATE TEMP TABLE before ON COMMIT DROP AS
			SELECT pg_stat_get_xact_tuples_returned('converge.conflict_log'::regclass) n;
		SELECT count(*) FROM converge.explain_conflict('amount', '{"k": 500, "v": "x"}');
		SELECT pg_stat_get_xact_tuples_returned('converge.conflict_log'::regclass) - n
			FROM before; COMMIT}
	),
	"2\n0",
	'the log is not read through');

done_testing();
