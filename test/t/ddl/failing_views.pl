# A materialized view that one node cannot compute harms nothing else there.  If the cause may pass,
# the view is tried again in the background.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

plan skip_all => 'does not apply: manually configured nodes do not replicate DDL'
  if Converge::by_hand();
my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = map { $_->as_owner } $g->nodes;

# The local table "fault" has the SQLSTATE with which fragile() fails on a node.
$g->migrate(<<'SQL');
CREATE TABLE sale (id serial PRIMARY KEY);
CREATE UNLOGGED TABLE fault (code text);
CREATE FUNCTION fragile() RETURNS int LANGUAGE plpgsql AS $$
DECLARE f record;
BEGIN
	FOR f IN TABLE public.fault LOOP RAISE 'broken' USING ERRCODE = f.code; END LOOP;
	RETURN 0;
END $$;
CREATE MATERIALIZED VIEW base AS SELECT count(*) + fragile() AS n FROM sale;
CREATE MATERIALIZED VIEW top AS SELECT n, (SELECT count(*) FROM sale) AS sales FROM base;
CREATE MATERIALIZED VIEW sound AS SELECT count(*) FROM sale;
SQL

my $refresh = 'REFRESH MATERIALIZED VIEW';
my $sell = 'INSERT INTO sale DEFAULT VALUES';
my $sales = 'SELECT count(*) FROM sale';
my $queue = q{SELECT string_agg(relid::regclass::text, ' ' ORDER BY place)
	FROM converge.pending_commands};
my $failures = 'SELECT count(error) FROM converge.command_results';

sub break_with
{
	my ($code) = @_;
	return $two->sql("INSERT INTO fault VALUES ('$code')");
}

sub mend
{
	$two->sql('DELETE FROM fault');
	return $one->wait_synced;
}

# Makes a sale, and checks that it arrives.
sub sale_arrives_ok
{
	my ($name) = @_;
	$one->sql($sell);
	return ok($two->happens($sales, $one->sql($sales)), $name);
}

for my $case ([ '58P01', $sell ], [ '53400', '' ], [ '40001', $sell ])
{
	my ($code, $rows) = @$case;
	my $name = $code . ($rows ? ' with rows' : ' alone');
	my $old = $two->sql('TABLE base');
	$one->sql($sell);
	break_with($code);
	$one->sql("BEGIN; $rows; $refresh base; $refresh top; $refresh sound; COMMIT") for 1 .. 3;
	my $n = $one->sql($sales);
	ok($two->happens('SELECT * FROM sound, top', "$n|$old|$n"), "$name: the other views go on");
	ok($two->happens($queue, 'base top'), "$name: each view that is outdated waits once");
	ok( $two->happens(
			q{SELECT count(*) FROM converge.diagnostics
			WHERE code = 'ddl_pending' AND level = 'warn' AND finding ~ 'broken|may read'}, '2'),
		"$name: check() reports them");
	mend();
	is($two->sql('SELECT * FROM base, top'), "$n|$n|$n", "$name: they are computed in the end");
	is($two->sql($failures), 0, "$name: no failure is left");
}

break_with('58P01');
$one->sql($_) for "$refresh base", "$refresh top", $sell, "$refresh base";
sale_arrives_ok('rows of its table do not wait for a view that fails');
ok($two->happens($queue, 'base top'),
	'a view stays behind its source when that is refreshed again');
$one->fails_ok(
	q{SELECT converge.wait_for_sync('1s')},
	'57014',
	qr/yet to refresh/,
	'wait_for_sync() waits for it');
$two->fails_ok(
	q{SET converge.read_consistency = 'all'; TABLE base},
	'40001',
	qr/not been refreshed/,
	'a consistent read of the view is refused');
$one->sql($_)
  for 'CREATE INDEX CONCURRENTLY by_id ON sale (id)', 'ALTER TABLE sale ADD note text',
  'ALTER MATERIALIZED VIEW base RENAME TO renamed', 'TRUNCATE sale',
  'CREATE MATERIALIZED VIEW IF NOT EXISTS renamed AS SELECT 1';
$two->runs_ok('ALTER TABLE sale DROP note', 'a local migration does not wait for the view');
sale_arrives_ok("neither do the other node's");
$two->server->restart;
sale_arrives_ok('nor rows after a restart');
mend();
is($two->sql('TABLE top'), '2|2', 'a view that was renamed meanwhile is computed');
is($two->sql(q{SELECT count(*) FROM converge.diagnostics WHERE code = 'view_refreshed_late'}),
	2, 'check() says that these views have later rows');
$one->sql('ALTER MATERIALIZED VIEW renamed RENAME TO base');

break_with('53100');
my @views = map { "view_$_" } 1 .. 5;
$one->sql(
	join ';',
	'BEGIN',
	(map { "CREATE MATERIALIZED VIEW $_ AS SELECT fragile()" } @views),
	'CREATE MATERIALIZED VIEW above AS TABLE view_1 WITH DATA',
	'CREATE INDEX ON view_1 (fragile)',
	'COMMIT');
sale_arrives_ok('a new view that cannot be computed stops no rows');
is($two->sql($queue), "@views above", 'it is created empty, and waits');
$one->sql("$refresh sound");
ok($two->happens('TABLE sound', $one->sql($sales)), 'many such views leave a worker to others');
$one->sql("DROP MATERIALIZED VIEW view_2; $refresh view_3 WITH NO DATA");
ok($two->happens($queue, 'view_1 view_4 view_5 above'), 'a dropped or emptied view waits no more');
mend();
is($two->sql('SELECT * FROM above, view_5'), '0|0', 'the new views are filled in the end');
is($two->sql($failures), 0, 'none of their commands has failed');

break_with('22012');
$one->sql("BEGIN; $sell; $refresh sound; $refresh base; CREATE TABLE made (id int); COMMIT");
$one->wait_synced;
is( $two->sql(q{SELECT count, to_regclass('made') FROM sound}),
	$one->sql($sales) . '|made',
	'a refresh that fails for good takes no other command along');
like($two->sql(q{SELECT finding FROM converge.diagnostics WHERE code = 'ddl_failed'}),
	qr/\A.*base.*broken\z/, 'it alone is reported');
mend();
$g->node('b')
  ->sql($two->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'ddl_failed'}));
is($two->sql('TABLE base'), $one->sql($sales), 'the printed command refreshes it');

# A conversion that reads the view must not go on without it.
$g->migrate(
	q{CREATE TABLE price (id int PRIMARY KEY, cents int); INSERT INTO price VALUES (1, 1);
	CREATE FUNCTION rate() RETURNS bigint IMMUTABLE LANGUAGE sql AS 'SELECT n FROM public.base'});
my $convert = 'ALTER TABLE price ALTER cents TYPE bigint USING rate()';
for my $between ('', 'COMMIT; BEGIN;')
{
	break_with('58P01');
	$g->pause;
	$one->sql("$sell; BEGIN; $refresh base; $between $convert; COMMIT");
	$g->resume;
	$g->node('b')
	  ->wait_for(q{SELECT count(*) FROM converge.stuck_entries WHERE error ~ 'not finished'}, '1');
	mend();
	is($two->sql('SELECT cents FROM price'), $one->sql($sales), "$between $convert waits");
}
break_with('22012');
$one->sql("$sell; BEGIN; $refresh base; $convert; COMMIT");
ok($two->happens($failures, '2'), 'it fails with a refresh that fails for good');
mend();
$g->node('b')->sql(
	'SELECT converge.run_ddl(id) FROM (SELECT id FROM converge.command_results
	WHERE error IS NOT NULL ORDER BY id) failed');
is($two->sql('SELECT cents FROM price'), $one->sql($sales), 'both can then be run in order');

break_with('58P01');
$one->sql('CREATE MATERIALIZED VIEW fresh AS SELECT fragile()');
$two->wait_for($queue, 'fresh');
like($g->node('b')->sql('SELECT d::text FROM converge_internal.group_description d'),
	qr/public\.fresh/, 'a node that joins is told to fill a view that is postponed');
mend();

break_with('58P01');
$g->pause;
$one->sql("$sell; $refresh base; $refresh top; $refresh sound");
cut_log($g->node('a'));
$g->resume;
ok($g->node('b')->happens(resync_of('a', 'ended_at IS NOT NULL')), 'a resync ends beside it');
ok($two->happens('TABLE sound', $one->sql($sales)), 'the resync fills the other views');
is($two->sql($queue), 'base top', 'it leaves that view, and its reader, to the background');
mend();
is($two->sql('SELECT n FROM top'), $one->sql($sales), 'they are computed afterwards');

# The index waits for an old transaction, and the refresh for the index.
$g->migrate('CREATE MATERIALIZED VIEW plain AS SELECT 1 AS n');
my $old = $two->server->background_psql($two->dbname);
$old->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
$g->pause;
$one->sql($_) for 'CREATE INDEX CONCURRENTLY ON plain (n)', "BEGIN; $refresh plain; $sell; COMMIT";
$g->resume;
ok($two->happens(q{SELECT NOT converge.ready('2s')}), 'a refresh that only waits counts as lag');
$old->quit;
sale_arrives_ok('it goes on afterwards');

done_testing();
