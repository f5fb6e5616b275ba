# REFRESH MATERIALIZED VIEW CONCURRENTLY reaches all nodes, blocks no reader there, waits for no
# node, and costs no more if each node runs it.
use strict;
use warnings;
use Converge;
use Test::More;
use Time::HiRes qw(time);

plan skip_all => 'does not apply: manually configured nodes do not replicate DDL'
  if Converge::by_hand();
my $g = Converge->new_group(names => [qw(a b c)], proxied => 1);
my @nodes = my ($one, $two, $three) = map { $_->as_owner } $g->nodes;

# The local table "runs" counts the computations of a node; they wait for the advisory lock 1.
$g->migrate(<<'SQL');
CREATE TABLE sale (id serial PRIMARY KEY, shop int, amount int);
CREATE UNLOGGED TABLE runs (n int);
CREATE FUNCTION counted() RETURNS int LANGUAGE sql
  AS 'INSERT INTO public.runs VALUES (1); SELECT pg_advisory_xact_lock_shared(1); SELECT 0';
CREATE MATERIALIZED VIEW takings AS
  SELECT shop, sum(amount) + (SELECT counted()) AS total FROM sale GROUP BY shop;
CREATE UNIQUE INDEX ON takings (shop);
CREATE MATERIALIZED VIEW best AS SELECT 1 AS id, max(total) FROM takings;
CREATE UNIQUE INDEX ON best (id);
SQL

my $refresh = 'REFRESH MATERIALIZED VIEW CONCURRENTLY';
my $sell = 'INSERT INTO sale (shop, amount) VALUES (1, 10)';
my $total = 'SELECT total FROM takings';
my $computing = q{SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted};

sub on_each
{
	my ($sql) = @_;
	$_->wait_synced for @nodes;
	$_->wait_for('SELECT count(*) FROM converge.pending_commands', '0') for $g->nodes;
	return join ' ', map { $_->sql($sql) } @nodes;
}

sub session
{
	my ($node) = @_;
	return $node->server->background_psql($node->dbname);
}

# Returns a session that keeps a node's computations waiting until it ends.
sub hold_up
{
	my ($node) = @_;
	my $session = session($node);
	$session->query_safe('SELECT pg_advisory_lock(1)');
	return $session;
}

is(($one->try("$sell; $refresh takings"))[2], '', 'a refresh with rows says nothing');
is(on_each($total), '10 10 10', 'and reaches all nodes');

# --- while a peer computes ------------------------------------------------------------------------
my $held = hold_up($two);
$one->sql($_) for $sell, "$refresh takings", $sell;
$two->wait_for($computing, '1');
is($two->sql("SET lock_timeout = '1s'; $total"), '10', 'readers go on');
ok($two->happens('SELECT count(*) FROM sale', '3'), 'and so do rows');
$held->quit;
is(on_each($total), '20 20 20', 'the view has the rows of its command');

$held = hold_up($two);
$one->sql($_) for "$refresh takings", $sell, "$refresh takings", "$refresh best", $sell;
ok($two->happens('SELECT count(*) FROM sale', '5'), 'rows do not wait for a queue of refreshes');
$held->quit;
like(
	on_each('SELECT max FROM best'),
	qr/^40 [45]0 [45]0$/,
	'a view gets what the refresh of its source has brought');
$one->sql($_) for "$refresh takings", 'REFRESH MATERIALIZED VIEW best';
is(on_each('SELECT max FROM best'), '50 50 50', 'so does one with a plain refresh');

$g->migrate('CREATE TABLE job_log (at timestamptz PRIMARY KEY DEFAULT clock_timestamp())');
my $note = 'INSERT INTO job_log DEFAULT VALUES';
$held = hold_up($two);
$one->sql($_) for "BEGIN; $refresh takings; $note; COMMIT", $note;
ok($two->happens('SELECT count(*) FROM job_log', '2'), 'rows do not wait for a job that logs');
$held->quit;
on_each($total);

# --- while this node computes, after a write ------------------------------------------------------
$held = hold_up($one);
my $job = session($one);
$job->query_until(qr/begun/, "\\echo begun\nBEGIN; $note; $refresh takings; COMMIT;\n");
$one->wait_for($computing, '1');
$one->runs_ok("BEGIN; SET LOCAL lock_timeout = '5s'; $refresh best; COMMIT",
	'another view can be refreshed');
$two->sql($_) for "$refresh best", $note;
ok($one->happens('SELECT count(*) FROM job_log', '3'), "rows pass another node's refresh");
$_->quit for $held, $job;
on_each($total);

# --- a job on each node ---------------------------------------------------------------------------
$_->sql('TRUNCATE runs') for @nodes;
my @held = map { hold_up($_) } @nodes;
my @jobs = map { session($_) } @nodes;
$_->query_until(qr/begun/, "\\echo begun\n$refresh takings;\n") for @jobs;
$_->wait_for($computing, '1') for @nodes;
$three->wait_for(q{SELECT max(now() - waitstart) > '3s' FROM pg_locks}, 't');
$_->quit for @held, @jobs;
is(on_each('SELECT count(*) FROM runs'), '1 1 1', 'a slow view is computed once on each node');

$g->pause;
$two->sql("$refresh takings");
$one->sql($_) for $sell, "$refresh takings";
$three->sql("$refresh takings");
$g->resume;
is(on_each($total), '60 60 60', "a node's own refresh does not stand in for one with more rows");

# --- it is never refused, and waits for no node ---------------------------------------------------
$g->hang('c');
my $began = time;
is(($one->try("SET converge.ddl_consistency = 'all'; $sell; $refresh takings"))[2],
	'', 'with a silent node, a refresh says nothing');
cmp_ok(time - $began, '<', 4, 'and does not wait for its answer');
$g->heal('c');
is(on_each($total), '70 70 70', 'that node catches up');

$three->server->stop;
my $all = q{BEGIN; SET LOCAL converge.write_consistency = 'all'};
Converge::wait_until(
	'c is known to be down',
	sub {
		($one->try("$all; SET LOCAL converge.consistency_timeout = 100; $note; COMMIT"))[2] =~
		  /too few/;
	});
is(($one->try("$all; $refresh takings; $refresh best; COMMIT"))[2],
	'', 'a level of consistency does not apply to refreshes');
$one->fails_ok("$all; $refresh best; $note; COMMIT", '40001', qr/too few/, 'but to their rows');
$three->start;

$g->migrate('CREATE MATERIALIZED VIEW v AS SELECT 1 AS id; CREATE UNIQUE INDEX ON v (id)');
$g->pause;
$one->sql("$refresh v");
$two->sql('DROP MATERIALIZED VIEW v; CREATE MATERIALIZED VIEW v AS SELECT 2 AS id');
$g->resume;
is(on_each('SELECT id, (SELECT count(error) FROM converge.command_results) FROM v'),
	'2|0 2|0 2|0', 'a refresh that crosses a migration does not need the unique index');

$g->node('b')->sql('SET converge.replicate_ddl = off; REFRESH MATERIALIZED VIEW best WITH NO DATA');
$g->node('c')->sql('SET converge.replicate_ddl = off; DROP MATERIALIZED VIEW best');
$g->node('a')->sql("$refresh best");
is(on_each('SELECT count(error) FROM converge.command_results'),
	'0 0 0', 'a node that lacks the view passes over the command');
is($two->sql('SELECT max FROM best'), '70', "a superuser's refresh fills an unpopulated view");

$g->node('a')->sql(
	q{CREATE MATERIALIZED VIEW own AS SELECT 1 AS id;
	CREATE UNIQUE INDEX ON own (id)});
like(
	($g->node('a')->try("$refresh own"))[2],
	qr/NOTICE: .*on this node only/,
	"a superuser's own view is refreshed here");

$_->sql(
	q{SET converge.replicate_ddl = off;
	CREATE MATERIALIZED VIEW nightly AS SELECT 1 AS id, count(*) FROM sale;
	CREATE UNIQUE INDEX ON nightly (id);
	CREATE MATERIALIZED VIEW sizes AS SELECT 1 AS id, count(*) FROM pg_class;
	CREATE UNIQUE INDEX ON sizes (id)}) for $g->nodes;
$g->node('a')->fails_ok(
	"$_ nightly", '55000',
	qr/would change materialized view nightly on this node only/,
	"a superuser's view of replicated rows refuses $_") for $refresh, 'REFRESH MATERIALIZED VIEW';
$g->node('a')->runs_ok("SET converge.replicate_ddl = off; $refresh nightly", 'the hint helps');
$g->node('a')->runs_ok("$refresh sizes", 'a view for administration is refreshed on each node');
$_->sql('SET converge.replicate_ddl = off; DROP MATERIALIZED VIEW nightly') for $g->nodes;

# --- a trigger refreshes after each write, on two nodes at once -----------------------------------
$g->migrate(<<"SQL");
CREATE FUNCTION keep_fresh() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN $refresh takings; RETURN NULL; END';
CREATE TRIGGER keep_fresh AFTER INSERT ON sale EXECUTE FUNCTION keep_fresh();
SQL
@jobs = map { session($_) } $one, $two;
$_->query_until(qr/begun/, "\\echo begun\n" . "$sell;\n" x 15) for @jobs;
$_->quit for @jobs;
is(on_each($total), '370 370 370', 'no write is refused, and the view ends with all of them');

@held = map { hold_up($_) } $one, $two;
@jobs = map { session($_) } $one, $two;
$_->query_until(qr/begun/, "\\echo begun\n$sell;\n") for @jobs;
$_->wait_for(q{SELECT max(now() - waitstart) > '1s' FROM pg_locks}, 't') for $one, $two;
$_->quit for @held, @jobs;
is(on_each($total), '390 390 390', 'so does a slow view');

done_testing();
