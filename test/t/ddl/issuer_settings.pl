# A command runs on the other nodes with the settings of its session, as far as any role may set
# them.  Custom settings go only with commands that can read them, and are shown nowhere.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = map { $_->as_owner } $g->nodes;
my $secret = 'open-sesame';

$g->migrate(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, v int);
INSERT INTO t VALUES (1, 1);
CREATE FUNCTION hungry(int) RETURNS int LANGUAGE plpgsql IMMUTABLE STRICT AS $$BEGIN
	IF current_setting('maintenance_work_mem') <> '77MB' THEN RAISE 'too little memory'; END IF;
	RETURN $1; END$$;
CREATE MATERIALIZED VIEW seen AS SELECT name, current_setting(name, true) AS value
	FROM unnest('{work_mem,default_text_search_config,app.token,
	statement_timeout,synchronous_commit,
		application_name,log_min_duration_statement,converge.consistency_timeout}'::text[]) name;
SQL

sub finish
{
	$g->wait_converged;
	$g->node('b')->wait_for('SELECT count(*) FROM converge.pending_commands', '0');
	return $b->sql('SELECT error FROM converge.command_results WHERE error IS NOT NULL');
}

sub on_peer { return $b->sql("SELECT value FROM seen WHERE name = '$_[0]'") }

# what the worker that refreshes views has of itself
$a->sql('REFRESH MATERIALIZED VIEW seen');
finish();
$g->node('a')->sql(
	"ALTER ROLE $Converge::owner SET default_text_search_config = 'german';
	ALTER ROLE $Converge::owner SET log_min_duration_statement = '77s'");
my %before = map { $_ => on_peer($_) }
  qw(statement_timeout synchronous_commit application_name log_min_duration_statement
  converge.consistency_timeout);
$a->sql(
	"SET work_mem = '7MB'; SET app.token = '$secret'; SET statement_timeout = '77s';
	SET synchronous_commit = remote_write; SET application_name = job;
	SET converge.consistency_timeout = '77s'; REFRESH MATERIALIZED VIEW seen");
is(finish(), '', 'the peer runs a command with changed settings');
is(on_peer('work_mem'), '7MB', "a setting of the session reaches the peer");
is(on_peer('default_text_search_config'),
	'pg_catalog.german', 'a setting of the role reaches the peer');
is(on_peer('app.token'), $secret, 'a custom setting reaches the query of a materialized view');
is(on_peer($_), $before{$_}, "$_ does not reach the peer") for sort keys %before;
$a->sql('REFRESH MATERIALIZED VIEW seen');
finish();
is(on_peer('app.token'), '', 'the next command does not have the settings of the last');

$a->sql("SET maintenance_work_mem = '77MB'; CREATE INDEX $_ ON t (hungry(v))")
  for '', 'CONCURRENTLY';
is(finish(), '', 'an index is built with the memory of its session, in the background too');

$a->sql("SET app.token = 'not-needed'; ALTER TABLE t ADD w int DEFAULT 0; CREATE TABLE u (id int)");
finish();
my $peer = $g->node('b');
is($peer->sql(q{SELECT count(*) FROM converge.notes WHERE facts::text ~ 'not-needed'}),
	'0', 'a command that evaluates nothing takes no custom setting along');

$peer->sql('SET converge.replicate_ddl = off; ALTER MATERIALIZED VIEW seen RENAME TO gone');
$a->sql("SET app.token = '$secret'; REFRESH MATERIALIZED VIEW seen");
like(finish(), qr/"seen" does not exist/, 'a command with a secret fails on the peer');
my @readable = split /\n/, $peer->sql(
	q{SELECT oid::regclass FROM pg_class
	WHERE relnamespace = 'converge'::regnamespace
	AND (relkind = 'v' OR relkind = 'r' AND has_table_privilege('public', oid, 'SELECT'))});
my $shown = join '', map { ($peer->try("TABLE $_"))[1] } @readable, 'converge.commands';
like($shown, qr/REFRESH MATERIALIZED VIEW seen/, 'the views show the command');
unlike($shown . $peer->sql('SELECT * FROM converge.check()'),
	qr/$secret/, 'no view shows a custom setting');
unlike(slurp_file($peer->server->logfile),
	qr/$secret/, 'the log of the peer shows no custom setting');

done_testing();
