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

for my $case (
	[ '58P01', $sell ],
	[ '53400', '' ],
	[ '40001', $sell ],
	[ '08001', '' ],
	[ '57P01', $sell ])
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

my $unpopulated = q{SELECT string_agg(subject, ', ' ORDER BY subject) FROM converge.diagnostics
	WHERE code = 'view_not_populated'};
my $populate = q{SELECT command FROM converge.diagnostics
	WHERE code = 'view_not_populated' ORDER BY subject};
for my $code (qw(22012 42501))
{
	break_with($code);
	$one->sql(
		"BEGIN; CREATE TABLE quote_$code (id int);
		CREATE MATERIALIZED VIEW new_1 AS SELECT fragile();
		CREATE MATERIALIZED VIEW new_2 AS TABLE new_1; CREATE INDEX ON new_2 (fragile); COMMIT;
		INSERT INTO quote_$code VALUES (1)");
	sale_arrives_ok("$code: a new view that fails for good stops no rows");
	is( $two->sql("SELECT id FROM quote_$code; $failures; $unpopulated"),
		"1\n0\nmaterialized view new_1, materialized view new_2",
		"$code: its migration runs, and the views are reported");
	like($g->node('b')->sql('SELECT d::text FROM converge_internal.group_description d'),
		qr/public\.new_1/, "$code: a node that joins is told to fill it");
	mend();
	$two->sql($two->sql($populate));
	is($two->sql("TABLE new_2; $unpopulated"), "0\n", "$code: the printed commands fill them");
	$g->migrate('DROP MATERIALIZED VIEW new_2, new_1');
}

break_with('08006');
$one->sql('CREATE MATERIALIZED VIEW given_up AS SELECT fragile()');
$two->wait_for($queue, 'given_up');
$two->sql(q{UPDATE fault SET code = '22012'});
ok( $two->happens($unpopulated, 'materialized view given_up'),
	'a new view is reported if a later attempt fails for good');
is($two->sql($failures), 0, 'its CREATE does not count as failed');
mend();
$g->migrate('DROP MATERIALIZED VIEW given_up');

# Nobody can tell from its text what audit() reads.
$g->migrate(
	q{CREATE FUNCTION audit(query text = 'SELECT 1') RETURNS int IMMUTABLE LANGUAGE plpgsql AS
	'DECLARE n int; BEGIN EXECUTE query INTO n; RETURN n;
	EXCEPTION WHEN OTHERS THEN RETURN -1; END';
	CREATE FUNCTION base_rate() RETURNS bigint LANGUAGE sql AS 'SELECT n FROM public.base'});
my $harmless = q{ALTER TABLE sale ADD audit int DEFAULT audit(),
		ADD CONSTRAINT base_rate CHECK (true);
	ALTER TABLE sale ALTER audit SET DEFAULT base_rate(); CREATE INDEX ON sale (audit);
	ALTER TABLE sale DROP audit, DROP CONSTRAINT base_rate};
for my $code (qw(58P01 22012))
{
	break_with($code);
	$one->sql("BEGIN; $refresh base; $harmless; COMMIT");
	sale_arrives_ok("$code: commands that only name functions do not need the view");
	$two->runs_ok("SET lock_timeout = '10s'; $harmless", "$code: nor do local ones");
	$two->fails_ok(
		q{ALTER TABLE sale ADD rate int DEFAULT audit('TABLE public.base')},
		'55P03',
		qr/has not finished/,
		'a local command that reads it is refused, even if its function catches the error'
	) if $code eq '58P01';
	mend();
}
is($two->sql($failures), 1, 'only the refresh has failed');
$g->node('b')
  ->sql('SELECT converge.run_ddl(id) FROM converge.command_results WHERE error IS NOT NULL');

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

break_with('57014');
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
