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

# --- a setting ends with its command --------------------------------------------------------------
$g->migrate(<<'SQL');
CREATE TABLE doc (id int PRIMARY KEY, title text);
CREATE UNLOGGED TABLE audit (doc int, user_id int);
CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO public.audit
	VALUES (NEW.id, current_setting('app.user_id', true)::int); RETURN NULL; END $$;
CREATE TRIGGER audit AFTER INSERT ON doc FOR EACH ROW EXECUTE FUNCTION audit();
SQL
$_->sql('ALTER TABLE doc ENABLE ALWAYS TRIGGER audit') for $a, $b;
$g->pause;
$a->sql($_)
  for q{SET app.user_id = 7; CREATE INDEX ON doc (lower(title))}, 'INSERT INTO doc VALUES (1)',
  q{SET app.user_id = 8; BEGIN; CREATE INDEX ON doc (upper(title)); INSERT INTO doc VALUES (2);
	COMMIT}, 'INSERT INTO doc VALUES (3)',
  q{CREATE MATERIALIZED VIEW nobody AS SELECT current_setting('app.user_id', true)::int};
$g->resume;
is(finish(), '', 'a later command finds no trace of a custom setting');
is($b->sql('SELECT * FROM audit ORDER BY doc'),
	"1|\n2|8\n3|", 'nor do the rows of later transactions');
is($peer->sql('SELECT last_error FROM converge.stat_peers'), '', 'the link has had no error');

# --- defaults -------------------------------------------------------------------------------------
$_->sql(sprintf q{ALTER DATABASE %s SET app.region = '%s'; ALTER ROLE %s SET app.team = '%2$s'},
	$_->dbname, $_->name, $Converge::owner)
  for $g->nodes;
$g->migrate(
	q{CREATE MATERIALIZED VIEW here AS
	SELECT current_setting('app.region') AS region, current_setting('app.team') AS team});
is($b->sql('TABLE here'), 'b|b', "a default of the issuer does not replace the peer's own");
$a->sql(q{SET app.region = 'chosen'; REFRESH MATERIALIZED VIEW here});
finish();
is($b->sql('TABLE here'), 'chosen|b', 'a value that the session has set does');

# --- secrets --------------------------------------------------------------------------------------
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
