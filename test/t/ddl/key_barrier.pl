# The key of a table changes on all nodes at one point, also if they are migrated by hand, and
# whatever happens meanwhile.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	ddl => 0,
	exclude => 'all',
	conf => "converge.default_state = 'outside'");
my ($a, $b) = $g->nodes;

sub key_ok
{
	my ($table, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->converged_ok($what, $table);
	my @have = $g->all(
		qq{SELECT coalesce(key::text, 'none') || ' ' || state FROM converge.tables
		WHERE "table" = '$table'::regclass}
	);
	return is_deeply(\@have, [ $want, $want ], "$what: both nodes have the expected key");
}

# Runs statements that must succeed, and returns their messages.
sub said
{
	my ($node, $sql) = @_;
	my ($rc, undef, $said) = $node->try($sql);
	die "$sql: $said" if $rc;
	return $said;
}

sub new_table
{
	my ($name, $key) = @_;
	$g->all("CREATE TABLE $name (site text NOT NULL, name text NOT NULL, note text"
		  . ($key ? ", PRIMARY KEY ($key))" : ')'));
	$a->sql("INSERT INTO $name SELECT 's', i FROM generate_series(1, 100) i");
	said($_, "SELECT converge.replicate('$name')") for $g->nodes;
	$g->wait_converged($name);
	return;
}

# Can the node write to the table, sooner or later?
sub writes_ok
{
	my ($node, $table, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return ok(
		$node->wait_for(
			"DO \$\$ BEGIN UPDATE $table SET note = '$what';
				EXCEPTION WHEN serialization_failure THEN END \$\$;
			SELECT bool_and(note = '$what') FROM $table", 't'),
		$what);
}

# --- one node after the other, with writes in between ---------------------------------------------
new_table('login', 'site, name');
my $change = 'ALTER TABLE login DROP CONSTRAINT login_pkey, ADD PRIMARY KEY (name)';
like(
	said($a, $change),
	qr/not the key of replicated table "login" yet.*Node "b" does not have such an index/s,
	'the first node says what is missing');
key_ok('login', 'none column', 'the first node gives the key up for all');
$a->sql(q{UPDATE login SET note = 'a' WHERE name IN ('1', '2')});
$b->sql(q{UPDATE login SET name = 'one' WHERE name = '1'; DELETE FROM login WHERE name = '3'});
like(said($b, $change), qr/is now the key/, 'the last node takes the new key');
key_ok('login', 'login_pkey outside', 'the last node takes the new key for all');
is( $a->sql(
		q{SELECT count(*), string_agg(name, ' ' ORDER BY name) FILTER (WHERE note = 'a') FROM login}
	),
	'99|2 one',
	'no row is lost or doubled');

$change =
  'ALTER TABLE login DROP CONSTRAINT login_pkey, ADD id uuid PRIMARY KEY DEFAULT gen_random_uuid()';
said($_, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1; $change; COMMIT") for $b, $a;
key_ok('login', 'login_pkey outside', 'a new column, right after one another');

# --- two nodes at once ----------------------------------------------------------------------------
new_table('race', 'site, name');
my @sessions = map { $_->server->background_psql($_->dbname) } $g->nodes;
$g->pause;
$_->query_until(qr/started/,
		"SET client_min_messages = warning;\n\\echo started\n"
	  . "ALTER TABLE race DROP CONSTRAINT race_pkey;\n")
  for @sessions;
$_->wait_for(
	q{SELECT count(*) FROM converge.notes
	WHERE kind = 'key_request' AND facts ->> 'table' = 'race'},
	'1') for $g->nodes;
$g->resume;
$_->query_safe('SELECT 1'), $_->quit for @sessions;
key_ok('race', 'none column', 'barriers that cross');

# --- what ends a hold -----------------------------------------------------------------------------
new_table('crash', 'name');
my $session = $a->server->background_psql($a->dbname, on_error_stop => 0);
$session->query_safe(
	'SET client_min_messages = warning; BEGIN; ALTER TABLE crash DROP CONSTRAINT crash_pkey');
$b->server->restart;
my $impatient = "SET lock_timeout = '200ms';";
$b->fails_ok(
	"$impatient UPDATE crash SET note = 'x'",
	'55P03',
	qr/migration of node "a" holds/,
	'a hold survives a restart');
$b->fails_ok(
	"$impatient TRUNCATE crash",
	'55P03',
	qr/migration of node "a" holds/,
	'a hold stops TRUNCATE');
$b->fails_ok(
	qq{$impatient COPY crash FROM STDIN;\ns\tnew\tx\n\\.\n},
	'55P03',
	qr/migration of node "a" holds/,
	'a hold stops COPY');
$a->server->stop('immediate');
eval { $session->quit };
$a->server->start;
writes_ok($b, 'crash', 'a hold ends when the migrating node has crashed');
key_ok('crash', 'crash_pkey outside', 'after a crash of the migrating node');

# --- what is in the way ---------------------------------------------------------------------------
$session = $a->server->background_psql($a->dbname, on_error_stop => 0);
$session->query_safe('BEGIN; LOCK crash');
$b->sql(q{DELETE FROM crash WHERE name = '1'});
$session->query('ALTER TABLE crash DROP CONSTRAINT crash_pkey');
like(
	$session->{stderr},
	qr/cannot change the key.*waiting for a lock that this transaction holds/s,
	'writes that cannot be applied prevent a change of the key');
$session->quit;
writes_ok($b, 'crash', 'the refusal ends the hold');

$session = $b->server->background_psql($b->dbname);
$session->query_safe('BEGIN; LOCK converge.key_holds IN SHARE MODE');
$a->fails_ok(
	"SET lock_timeout = '3s'; SET converge.consistency_timeout = '1h';
	SET statement_timeout = '${Converge::timeout}s';
	ALTER TABLE crash DROP CONSTRAINT crash_pkey", '55P03',
	qr/key or options was waiting for node "b"/, 'lock_timeout limits the wait for an answer');
$session->quit;
$g->wait_converged;
writes_ok($b, 'crash', 'the late hold ends, too');

new_table('away');
$b->server->stop;
$a->fails_ok(
	'ALTER TABLE crash DROP CONSTRAINT crash_pkey',
	'55000',
	qr/cannot change the key.*Node "b"/s,
	'a node that is down prevents a change of the key');
like(
	said($a, 'ALTER TABLE away ADD PRIMARY KEY (name)'),
	qr/is not the key.*converge.change_key/s,
	'while a node is down, a key can be added, but is not taken');
$b->server->start;
$g->wait_converged;
said($b, 'ALTER TABLE away ADD PRIMARY KEY (name)');
key_ok('away', 'away_pkey outside', 'after the missing node is back');

# --- all migrations on one node, and then on the next ---------------------------------------------
$g->all(q{SELECT converge.replicate_schema('public', future => true)});
my $install =
	'CREATE TABLE later (name text PRIMARY KEY, note text); '
  . 'ALTER TABLE later DROP CONSTRAINT later_pkey';
said($a, "$install; INSERT INTO later VALUES ('x')");
ok( $b->wait_for(
		q{SELECT count(*) FROM converge.command_results
		WHERE error LIKE '%not replicated on this node yet%'},
		'1'),
	'a node without the table notes the change');
is( $b->sql(q{SELECT subject FROM converge.diagnostics WHERE code = 'key_change_missed'}),
	'table public.later',
	'check() reports a missed change of a key');
said($b, $install);
key_ok('later', 'none column', 'a node makes up for a missed change');

said(
	$_,
	'BEGIN; CREATE TABLE seeded (name text, note text); INSERT INTO seeded VALUES ($$x$$);
	ALTER TABLE seeded ADD PRIMARY KEY (name); COMMIT'
) for $g->nodes;
key_ok(
	'seeded',
	'seeded_pkey outside',
	'a table that gets rows and then its key in its first transaction');
is($a->sql('SELECT count(*) FROM seeded'),
	'1', 'rows from the first transaction of a table are there once');
is($_->sql('SELECT count(*) FROM converge.command_results WHERE error IS NOT NULL'),
	'0', 'nothing is left to do on ' . $_->name)
  for $g->nodes;

# --- a node that is lost --------------------------------------------------------------------------
$session = $a->server->background_psql($a->dbname, on_error_stop => 0);
$session->query_safe(
	'SET client_min_messages = warning; BEGIN; ALTER TABLE crash DROP CONSTRAINT crash_pkey');
$a->server->stop('immediate');
eval { $session->quit };

# until that node counts as unreachable, the change gives up at an earlier step
my $error;
Converge::wait_until(
	'a change of options gets to the hold',
	sub {
		(undef, undef, $error) = $b->try(
			"$impatient SET converge.consistency_timeout = '1h';
			SET statement_timeout = '${Converge::timeout}s';
			SELECT converge.set_table_options('crash', on_delete => 'delete_wins')");
		return $error !~ /The migration was waiting/;
	});
like(
	$error,
	qr/due to lock timeout.*key or options was waiting for node "a"/s,
	'lock_timeout limits the wait for the hold of a lost node');
$b->set('converge.peers', '');
ok( $b->wait_for(
		q{SELECT count(*) FROM pg_stat_activity
		WHERE application_name = 'a' OR backend_type LIKE 'pg_converge receiver%'},
		'0'),
	'the lost node is no peer any more');
$b->sql(q{SELECT converge.forget_peer('a')});
writes_ok($b, 'crash', 'forget_peer() ends the hold of a lost node');

done_testing();
