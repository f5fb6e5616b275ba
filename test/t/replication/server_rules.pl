# Our workers keep the rules that the server's main loop keeps for a client, and our functions keep
# what their labels promise.
use strict;
use warnings;
use Converge;
use Test::More;

my $g =
  Converge->new_group(names => [qw(a b)], exclude => ['arrival'], conf => "autovacuum = off\n");
my ($a, $b) = $g->nodes;

# --- the clock ------------------------------------------------------------------------------------
$g->all(<<'SQL');
CREATE TABLE payment (id int PRIMARY KEY,
	paid_at timestamptz DEFAULT now() CHECK (paid_at <= now()));
CREATE TABLE arrival (id int, began timestamptz, statement timestamptz, written timestamptz);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
	INSERT INTO public.arrival VALUES (NEW.id, now(), statement_timestamp(), NEW.paid_at);
	RETURN NULL; END $$;
CREATE TRIGGER note AFTER INSERT ON payment FOR EACH ROW EXECUTE FUNCTION note()
SQL
$g->replicate('payment');
$b->sql('ALTER TABLE payment ENABLE REPLICA TRIGGER note');
for my $id (1 .. 5)
{
	$a->sql("INSERT INTO payment VALUES ($id)");
	$b->wait_synced;
}
is($b->sql('SELECT count(*) FROM payment'), 5, 'a constraint on now() accepts rows as they arrive');
is($b->sql('SELECT count(*) FROM arrival WHERE written <= began AND began <= statement'),
	5, 'a trigger sees times after the write');
$b->pause('a');
$a->sql("INSERT INTO payment VALUES ($_)") for 6 .. 10;
$b->resume('a');
$g->wait_converged('payment');
is($b->sql('SELECT count(DISTINCT statement) FROM arrival'),
	10, 'each transaction of a peer is a statement of its own');

# --- statistics and activity ----------------------------------------------------------------------
ok($b->wait_for(q{SELECT n_tup_ins FROM pg_stat_user_tables WHERE relname = 'payment'}, '10'),
	'the last rows before a lull are counted');
my $workers =
	q{FROM pg_stat_activity WHERE backend_type IN ('pg_converge launcher', 'pg_converge manager', }
  . q{'pg_converge receiver')};
ok( $b->wait_for(
		"SELECT count(*) $workers AND state = 'idle' AND xact_start IS NULL
		AND backend_xmin IS NULL",
		'3'),
	'idle workers are shown as idle');

my $blocker = $b->server->background_psql($b->dbname);
$blocker->query_safe('BEGIN; LOCK TABLE arrival');
my $before = $a->sql('INSERT INTO payment VALUES (11) RETURNING paid_at');
ok( $b->wait_for(
		"SELECT count(*) $workers AND state = 'active' AND wait_event_type = 'Lock'
		AND xact_start >= '$before' AND query_start >= '$before'",
		'1'),
	'a worker that waits is active, and not since longer than is true');
$blocker->quit;
$g->wait_converged('payment');

# --- parallel queries -----------------------------------------------------------------------------
# Each runs in a new session, which has nothing cached, and in CREATE TABLE AS, where the server
# refuses most.  The entries that b lacks give the views something to count.
my $parallel = 'SET '
  . ($a->sql('SHOW server_version_num') < 160000 ? 'force_parallel_mode' : 'debug_parallel_query')
  . ' = on';
$b->pause('a');
$a->sql('INSERT INTO payment VALUES (12)');

sub failures
{
	return grep { $_ ne '' } map {
		($a->try("$parallel; CREATE TEMP TABLE result AS SELECT x::text FROM ($_) x"))[2] =~
		  s/^(?=.)/$_: /r
	} @_;
}

my $ours = q{ANY ('{converge,converge_internal}'::regnamespace[])};
my @views = split /\n/,
  $a->sql(
	"SELECT 'TABLE ' || oid::regclass FROM pg_class WHERE relnamespace = $ours AND relkind = 'v'");
cmp_ok(scalar @views, '>', 50, 'there are views');
is_deeply([ failures(@views) ], [], 'all views can be read in a parallel query');

# branch_value() fails wherever there is no branch
my @calls = split /\n/, $a->sql(
	"SELECT format('SELECT %s.%I()', pronamespace::regnamespace, proname)
	FROM pg_proc WHERE pronamespace = $ours AND prokind = 'f' AND proparallel <> 'u'
	AND pronargs = pronargdefaults AND proname <> 'branch_value'"
);
cmp_ok(scalar @calls, '>', 20, 'there are functions');
is_deeply([ failures(@calls) ],
	[], 'all parallel safe functions without arguments run in a parallel query');

my $token = $a->sql(
	q{SET converge.session_guarantees = 'causal'; INSERT INTO payment VALUES (13);
	SHOW converge.session_token}
);
is_deeply(
	[
		failures(
			map { "SELECT $_" } "converge.all_run('0.5.0')",
			"converge.nodes_with('$token')",
			"converge.staleness_probability('1 s')",
			"converge.sync_verdict('10 ms')",
			"converge.owner_search_path('payment')",
			"converge.table_risks('payment')",
			'converge_internal.defined_otherwise(converge_internal.definitions())',
			"converge_internal.qualified('payment')",
			"'payment'::converge.relation",
			'1::converge.pncounter OPERATOR(converge.+) 1',
			"'{a}'::converge.orset + 'b'::text",
			'true::converge.ewflag',
			q{'{"a": 1}'::jsonb::converge.ormap},
			q{'1'::jsonb::converge.mvreg},
			"'text'::text::converge.document")
	],
	[],
	'parallel safe functions with arguments run in a parallel query, '
	  . 'including updates of types that merge');

# The server does not check what a function in SQL calls.
is($a->sql(<<"SQL"), '', 'no function claims more than those that it calls');
WITH ours AS (SELECT proname, prosrc, prolang, strpos('urs', proparallel::text) AS parallel,
	strpos('vsi', provolatile::text) AS stable
	FROM pg_proc WHERE pronamespace = $ours)
SELECT DISTINCT f.proname, called[1]
	FROM ours f, regexp_matches(f.prosrc, 'converge\\.(\\w+)\\(', 'g') called
WHERE f.prolang = (SELECT oid FROM pg_language WHERE lanname = 'sql')
	AND NOT EXISTS (SELECT FROM ours c
	WHERE c.proname = called[1] AND c.parallel >= f.parallel AND c.stable >= f.stable)
SQL

done_testing();
