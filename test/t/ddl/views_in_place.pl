# A materialized view gets the rows of its command's place in the log, on every node and across a
# crash.  A slow REFRESH stops only what it reads.
use strict;
use warnings;
use Converge;
use Test::More;

plan skip_all => 'does not apply: manually configured nodes do not replicate DDL'
  if Converge::by_hand();
my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = map { $_->as_owner } $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE other (id serial PRIMARY KEY);
CREATE TABLE sale (id serial PRIMARY KEY) PARTITION BY HASH (id);
CREATE TABLE sale_1 PARTITION OF sale FOR VALUES WITH (MODULUS 1, REMAINDER 0);
CREATE VIEW sales AS TABLE sale;
CREATE FUNCTION count_sales() RETURNS bigint LANGUAGE plpgsql
	AS 'BEGIN RETURN (SELECT count(*) FROM public."sales"); END';
CREATE FUNCTION count_any(t text) RETURNS bigint LANGUAGE plpgsql
	AS $$ DECLARE n bigint; BEGIN EXECUTE 'SELECT count(*) FROM public.' || t INTO n; RETURN n;
	END $$;
CREATE FUNCTION linger() RETURNS text LANGUAGE sql
	AS 'SELECT pg_advisory_xact_lock_shared(1)::text';
CREATE MATERIALIZED VIEW slow AS SELECT linger();
CREATE MATERIALIZED VIEW direct AS SELECT count(*) FROM sale;
CREATE MATERIALIZED VIEW of_partition AS SELECT count(*) FROM sale_1;
CREATE MATERIALIZED VIEW of_function AS SELECT count_sales();
CREATE MATERIALIZED VIEW of_anything AS SELECT count_any('sa' || 'le');
CREATE MATERIALIZED VIEW of_view AS TABLE direct;
SQL

my $fill = 'INSERT INTO sale SELECT FROM generate_series(1, %d)';

# Keeps the peer's worker busy with the view "slow" until the returned session ends.
sub occupy_worker
{
	my $session = $two->server->background_psql($two->dbname);
	$session->query_safe('SELECT pg_advisory_lock(1)');
	$one->sql('REFRESH MATERIALIZED VIEW slow');
	return $session;
}

sub await_blocked_link
{
	return $g->node('b')
	  ->wait_for(
		q{SELECT count(*) FROM converge.stuck_entries WHERE error ~ 'is refreshed|not finished'},
		'1');
}

$one->sql(sprintf $fill, 3);
$one->sql('BEGIN; REFRESH MATERIALIZED VIEW direct; DELETE FROM sale; COMMIT');
$one->sql('SELECT converge.wait_for_sync()');
is($two->sql('TABLE direct'), 3, 'a view does not see the later changes of its transaction');

my $n = 3;
for my $view (qw(direct of_partition of_function of_anything))
{
	$one->sql(sprintf $fill, ++$n);
	my $session = occupy_worker();
	$one->sql($_) for "REFRESH MATERIALIZED VIEW $view", 'DELETE FROM sale';
	await_blocked_link();
	if ($view eq 'direct')
	{
		$two->server->stop('immediate');
		$g->node('b')->start;
	}
	$session->quit;
	$one->wait_for('SELECT converge.wait_for_sync()');
	is($two->sql("SELECT * FROM $view, (SELECT count(*) FROM sale) s"),
		"$n|0", "a queued view does not see later transactions: $view");
}

my $session = occupy_worker();
$one->sql($_)
  for sprintf($fill, 9), 'REFRESH MATERIALIZED VIEW direct', 'INSERT INTO other DEFAULT VALUES';
ok($two->wait_for('SELECT count(*) FROM other', '1'), 'a slow refresh stops no other table');
$one->fails_ok(
	q{SELECT converge.wait_for_sync('2s')},
	'57014',
	qr/"b" \(has yet to refresh a materialized view\)/,
	"wait_for_sync() waits for a peer's views");
$one->sql('BEGIN; INSERT INTO other DEFAULT VALUES; REFRESH MATERIALIZED VIEW of_view; COMMIT');
await_blocked_link();
$session->quit;
$one->sql('SELECT converge.wait_for_sync()');
is($two->sql('TABLE of_view'), 9, 'a view of a view is refreshed after that one');

$session = occupy_worker();
$one->sql($_)
  for 'REFRESH MATERIALIZED VIEW of_function',
  'CREATE OR REPLACE VIEW sales AS SELECT * FROM sale WHERE false';
await_blocked_link();
$session->quit;
$one->sql('SELECT converge.wait_for_sync()');
is($two->sql('TABLE of_function'), 9, 'a queued view does not see later definitions');
is($two->sql('SELECT count(error) FROM converge.command_results'), 0, 'no command has failed');

done_testing();
