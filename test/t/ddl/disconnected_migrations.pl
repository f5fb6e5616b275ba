# Migrations of nodes that are apart: twins, unrelated ones, conflicts, and rows that come late.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], local_ddl => 1);
my ($one, $two) = $g->nodes;
$g->all('ALTER ROLE application SET converge.ddl_consistency = one');

# Runs a migration that must succeed, whatever it says.
sub migrate
{
	my ($node, $sql) = @_;
	my ($rc, undef, $said) = $node->as_owner->try($sql);
	die "$sql: $said" if $rc;
	return $said;
}

# Node a runs its script and then node b its own, while neither hears of the other.
sub apart
{
	my ($setup, $first, $second) = @_;
	migrate($one, $setup);
	$g->wait_converged;
	$g->pause;
	migrate($one, $first);
	$two->write_after($one);
	migrate($two, $second);
	$g->resume;
	return;
}

sub both_ok
{
	my ($query, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return is_deeply([ map { $_->sql($query) } $g->nodes ], [ $want, $want ], $what);
}

sub rows_ok
{
	my ($table, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->wait_converged;
	return both_ok(
		qq{SELECT string_agg(translate(to_jsonb(t)::text, '{}" ', ''), ' ' ORDER BY id)
		FROM $table t},
		$want, $what);
}

sub no_failure_ok
{
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return both_ok('SELECT string_agg(error, $$; $$) FROM converge.command_results',
		'', "$_[0]: no command has failed");
}

# Both nodes must show the conflict; runs the commands that they print.
sub settle_ok
{
	my ($pattern, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my @found;
	for my $node ($g->nodes)
	{
		$node->wait_for(
			q{SELECT EXISTS (SELECT FROM converge.stuck_entries WHERE error LIKE 'migration %'
			UNION SELECT FROM converge.command_results WHERE error IS NOT NULL)});
		push @found, [
			split /\|/,
			$node->sql(
				q{SELECT finding, command FROM converge.diagnostics
				WHERE code = 'migration_conflict'}
			)
		];
		like($found[-1][0], $pattern, "$what: check() shows both on " . $node->name);
	}
	$_->sql(shift(@found)->[1]) for $g->nodes;
	return;
}

sub table
{
	return
	  "CREATE TABLE $_[0] (id int PRIMARY KEY, n int); INSERT INTO $_[0] VALUES (1, 5), (2, 6);";
}

sub kept
{
	my ($table, $column) = @_;
	return "SELECT string_agg(DISTINCT conflict_type || ' '
		|| (COALESCE(local_row, remote_row) ->> '$column'), ', ') FROM converge.conflicts
		WHERE \"table\" IN ('$table', 'public.$table') AND conflict_type LIKE '%dropped'";
}

# --- the same migration on both -------------------------------------------------------------------
my $rebuild = 'CREATE TABLE rebuilt_new (id int PRIMARY KEY, n bigint);
	INSERT INTO rebuilt_new SELECT * FROM rebuilt;
	DROP TABLE rebuilt; ALTER TABLE rebuilt_new RENAME TO rebuilt;';
my $replace =
  'ALTER TABLE replaced ADD m bigint; UPDATE replaced SET m = n * 100; ALTER TABLE replaced DROP n;
	ALTER TABLE replaced RENAME m TO n;';
apart(
	table('rebuilt') . table('converted') . table('replaced'),
	"BEGIN; $rebuild $replace ALTER TABLE converted ALTER n TYPE bigint USING n * 100; COMMIT",
	qq{alter table "converted" alter column n type int8 using n*100; }
	  . qq{$rebuild $replace INSERT INTO rebuilt VALUES (3, 7)});
rows_ok(
	'rebuilt',
	'n:5,id:1 n:6,id:2 n:7,id:3',
	'a table that both have rebuilt, in other transactions, keeps its rows');
rows_ok('converted', 'n:500,id:1 n:600,id:2', 'a conversion in other words is made once');
rows_ok(
	'replaced',
	'n:500,id:1 n:600,id:2',
	'a column that both have replaced has the expected values');
no_failure_ok('twins');

$replace = 'BEGIN; ' . $replace =~ s/replaced/refilled/gr . ' COMMIT;';
apart(table('refilled'), "$replace UPDATE refilled SET n = 77 WHERE id = 1", $replace);
rows_ok(
	'refilled',
	'n:500,id:1 n:600,id:2',
	'the UPDATE of the later twin wins over a write between the two');
both_ok(
	q{SELECT concat_ws(' ', key, column_name, lost, kept) FROM converge.losses
	WHERE "table"::text = 'refilled'},
	'{"id": 1} n 77 500',
	'a write between two twins is reported as a loss');

migrate($one, 'ALTER TABLE converted ALTER n TYPE bigint USING n * 100');
rows_ok('converted', 'n:50000,id:1 n:60000,id:2', 'the same command at a later time is no twin');

my $seed =
	'BEGIN; CREATE TABLE tax (id serial PRIMARY KEY, rate int); '
  . 'INSERT INTO tax (rate) VALUES (7); COMMIT';
apart('SELECT', $seed, $seed);
$g->wait_converged;
my $other = $two->sql('SELECT id FROM tax, converge.own_numbers WHERE id % 16 = number');
like(
	$one->sql(
		q{SELECT subject, finding FROM converge.diagnostics WHERE code = 'migration_rows_twice'}),
	qr/^table (public\.)?tax\|node "b" has run the same migration.*: \{"id": $other\}$/,
	'check() names the rows that both have inserted');

apart(
	table('ahead'),
	'ALTER TABLE ahead ADD x int DEFAULT 1',
	'ALTER TABLE ahead ADD IF NOT EXISTS x int DEFAULT 1; ALTER TABLE ahead RENAME x TO y');
rows_ok('ahead', 'n:5,y:1,id:1 n:6,y:1,id:2', 'rows are right if one node has gone a step further');

# --- different migrations that go together --------------------------------------------------------
apart(
	table('renamed') . 'CREATE FUNCTION answer() RETURNS int RETURN 0;',
	'ALTER TABLE renamed RENAME n TO m; ALTER TABLE renamed RENAME TO other;
	ALTER TABLE other ALTER m SET DEFAULT 1;
	CREATE OR REPLACE FUNCTION answer() RETURNS int RETURN 1',
	'ALTER TABLE renamed ADD x int, ALTER n SET DEFAULT 2; CREATE INDEX by_n ON renamed (n);
	CREATE OR REPLACE FUNCTION answer() RETURNS int RETURN 2;
	INSERT INTO renamed (id, x) VALUES (3, 9)'
);
rows_ok(
	'other',
	'm:5,x:null,id:1 m:6,x:null,id:2 m:2,x:9,id:3',
	'commands follow a table and a column that were renamed');
both_ok(
	q{SELECT answer(), pg_get_expr(adbin, adrelid), pg_get_indexdef('by_n'::regclass, 1, true)
	FROM pg_attrdef WHERE adrelid = 'other'::regclass}, '2|2|m', 'the later of two commands wins');
no_failure_ok('different migrations');

# --- late rows ------------------------------------------------------------------------------------
apart(
	table('strict') . table('single') . table('typed') . 'ALTER TABLE typed ALTER n TYPE text;',
	'ALTER TABLE strict ALTER n SET NOT NULL; ALTER TABLE strict ADD CHECK (n < 10);
	CREATE UNIQUE INDEX ON single (n); ALTER TABLE typed ALTER n TYPE int USING n::int',
	q{INSERT INTO strict VALUES (3, NULL), (4, 4), (5, 50);
	INSERT INTO single VALUES (3, 5), (4, 4);
	INSERT INTO typed VALUES (3, 'three'), (4, '4')});
rows_ok($_, 'n:5,id:1 n:6,id:2 n:4,id:4', "late rows of $_ that fit stay")
  for qw(strict single typed);
my $quarantined = q{SELECT string_agg("table" || ' ' || (key ->> 'id') || ' ' || reason, ', '
	ORDER BY "table"::text, key) FROM converge.quarantined_rows};
both_ok(
	$quarantined,
	'single 3 unique, strict 3 check, strict 5 check, typed 3 value',
	'late rows that do not fit are quarantined alike');
no_failure_ok('late rows');
migrate($one, 'ALTER TABLE strict ALTER n DROP NOT NULL');
$_->wait_for('SELECT count(*) FROM strict', '4') for $g->nodes;

apart(
	table('divided') . table('exclusive'),
	'CREATE INDEX ON divided ((60 / n)); ALTER TABLE exclusive ADD EXCLUDE ((60 / n) WITH =)',
	'INSERT INTO divided VALUES (3, 0), (4, 4); INSERT INTO exclusive VALUES (3, 0), (4, 4)');
rows_ok($_, 'n:5,id:1 n:6,id:2 n:4,id:4', "a late row of $_ fails the expression of a new index")
  for qw(divided exclusive);
both_ok(
	q{SELECT count(*) FROM converge.quarantined_rows
	WHERE "table"::text IN ('divided', 'exclusive')},
	2,
	'a late row that fails a new index is quarantined');
no_failure_ok('new indexes');

apart(
	table('narrow') . table('dropped'),
	'ALTER TABLE narrow DROP n; DROP TABLE dropped',
	'UPDATE narrow SET n = 77 WHERE id = 1; INSERT INTO dropped VALUES (3, 88)');
rows_ok('narrow', 'id:1 id:2', 'a column is dropped on both');
both_ok(kept('narrow', 'n'), 'column_dropped 77', 'the late value of a dropped column is kept');
both_ok(kept('dropped', 'n'), 'table_dropped 88', 'the late row of a dropped table is kept');

migrate($one, table('held') . table('held_whole'));
$g->wait_converged;
my $dropper = $one->server->background_psql($one->dbname,
	extra_params => [ "--dbname=" . $one->as_owner->connstr ]);
$dropper->query_safe('BEGIN; ALTER TABLE held DROP n; DROP TABLE held_whole');
$g->pause;
$dropper->query_safe('COMMIT');
$dropper->quit;
$two->sql('UPDATE held SET n = 77 WHERE id = 1; INSERT INTO held_whole VALUES (3, 88)');
$g->resume;
$g->wait_converged;
both_ok(
	kept('held', 'n'),
	'column_dropped 77',
	'a node that is cut off after it has held its writers keeps its value');
both_ok(
	kept('held_whole', 'n'),
	'table_dropped 88',
	'a node that is cut off after it has held its writers keeps its row');

# --- conflicts ------------------------------------------------------------------------------------
apart(
	table('clash'),
	'ALTER TABLE clash ADD x int; UPDATE clash SET x = 1; INSERT INTO clash VALUES (3, 7, 3)',
	q{ALTER TABLE clash ADD x text; UPDATE clash SET x = 'b' WHERE id = 2});
settle_ok(qr/about column x of table public.clash(?=.*ADD x int)(?=.*ADD x text)/,
	'two columns of one name');
rows_ok(
	'clash',
	'n:5,x:null,id:1 n:6,x:b,id:2 n:7,x:null,id:3',
	'the later column stays, with its values');
is( $one->sql(kept('clash', 'x')),
	'column_dropped 1, column_dropped 3, column_dropped b',
	'the values of the earlier column are kept');
migrate($_, "UPDATE clash SET x = 'on' WHERE id = " . ($_ == $one ? 1 : 3)) for $g->nodes;
rows_ok(
	'clash',
	'n:5,x:on,id:1 n:6,x:b,id:2 n:7,x:on,id:3',
	'both nodes go on writing to the later column');

apart(
	table('twice'),
	'ALTER TABLE twice ALTER n TYPE numeric USING n * 10; INSERT INTO twice VALUES (3, 70)',
	'ALTER TABLE twice ALTER n TYPE bigint USING n * 100');
settle_ok(qr/about column n(?=.*n \* 10")(?=.*n \* 100")/, 'two conversions');
rows_ok('twice', 'n:500,id:1 n:600,id:2 n:70,id:3', 'the later conversion counts');

apart(
	'SELECT',
	'CREATE TABLE made (id int PRIMARY KEY, x int); INSERT INTO made VALUES (1, 1)',
	'CREATE TABLE made (id int PRIMARY KEY, y int); INSERT INTO made VALUES (2, 2)');
settle_ok(qr/about table public.made/, 'two tables of one name');
rows_ok('made', 'y:2,id:2', 'the later table stays');
both_ok(kept('made', 'x'), 'table_dropped 1', 'the rows of the earlier table are kept');

apart(
	table('unseen'),
	'DROP TABLE unseen',
	'ALTER TABLE unseen ADD x int; UPDATE unseen SET x = 4 WHERE id = 1');
settle_ok(qr/about (column x of )?table public.unseen/, 'a table is dropped and changed');
$g->wait_converged;
both_ok(q{SELECT to_regclass('unseen')}, '', 'a DROP wins over a change of the table');
both_ok(kept('unseen', 'x'), 'table_dropped 4', 'the rows of the dropped table are kept');

apart(table('viewed'), 'CREATE VIEW sums AS SELECT sum(n) FROM viewed',
	'ALTER TABLE viewed DROP n');
settle_ok(qr/about column n of table public.viewed/, 'a column is dropped and used');
rows_ok('viewed', 'id:1 id:2', 'a dropped column goes, with the view that uses it');

apart(
	table('indexed'),
	'CREATE INDEX namesake ON indexed (n)',
	'CREATE INDEX namesake ON indexed (n, id); DELETE FROM indexed WHERE id = 1');
rows_ok('indexed', 'n:6,id:2', 'replication goes on beside two indexes of one name');
settle_ok(qr/about index public.namesake/, 'two indexes');
both_ok(q{SELECT indnatts FROM pg_index WHERE indexrelid = 'namesake'::regclass},
	'2', 'the later index stays');
no_failure_ok('conflicts');
$one->fails_ok(
	q{SELECT converge.settle_migration('nonsense')},
	'22023',
	qr/invalid id/,
	'settle_migration() refuses an invalid id');

# --- whole or not at all --------------------------------------------------------------------------
migrate($one, table('whole') . table('by_hand'));
$g->wait_converged;
$two->sql('CREATE VIEW obstacle AS SELECT; ALTER TABLE by_hand ALTER n TYPE bigint USING n * 100');
migrate($one, 'BEGIN; ALTER TABLE whole DROP n; CREATE VIEW obstacle AS SELECT; COMMIT');
migrate($one, 'ALTER TABLE by_hand ALTER n TYPE bigint USING n * 100');
$two->wait_for('SELECT count(error) FROM converge.command_results', '3');
is($two->sql('SELECT sum(n) FROM whole'),
	'11', 'nothing is left of a migration whose second command fails');
is($two->sql('SELECT sum(n) FROM by_hand'),
	'1100', 'what was converted by hand is not converted again');

done_testing();
