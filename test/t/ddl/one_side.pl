# Only one side of a split network may deploy: record a migration, or run one that writes rows.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(
	roles => 'CREATE ROLE shop LOGIN; CREATE ROLE courier LOGIN',
	conf => "converge.max_retry_interval = '1s'\nconverge.heartbeat_interval = '200ms'\n");
my ($london, $paris, $bath) = map { $g->database($_, 'OWNER shop') } qw(london paris bath);
$london->sql(
	q{SET ROLE shop; CREATE TABLE schema_migrations (version int PRIMARY KEY);
	CREATE TABLE alembic_version (version_num text PRIMARY KEY);
	INSERT INTO alembic_version VALUES ('a');
	CREATE TABLE knex_migrations_lock (index int PRIMARY KEY, is_locked int);
	CREATE TABLE ar_internal_metadata (key text PRIMARY KEY, value text);
	CREATE TABLE version (version int PRIMARY KEY, cron_on timestamptz, label text);
	INSERT INTO version VALUES (1); CREATE TABLE nothing (id int PRIMARY KEY);
	CREATE SCHEMA own; CREATE TABLE own.schema_migrations (version int PRIMARY KEY);
	CREATE TABLE item (id int PRIMARY KEY, n int); INSERT INTO item VALUES (1, 40);
	CREATE TABLE pair (id int PRIMARY KEY, x int, y int); INSERT INTO pair VALUES (1, 1, 1);
	CREATE TABLE cache (id int PRIMARY KEY); INSERT INTO cache VALUES (1);
	CREATE TABLE old (id int PRIMARY KEY); INSERT INTO old VALUES (1);
	CREATE TABLE sale (id int PRIMARY KEY) PARTITION BY RANGE (id);
	CREATE MATERIALIZED VIEW total AS SELECT sum(n) FROM item;
	CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
	CREATE TRIGGER keep BEFORE INSERT ON item FOR EACH ROW EXECUTE FUNCTION keep()});
$g->create('london');
$london->sql(q{SELECT converge.make_local('own.schema_migrations')});
$g->join('paris', 'london');
$g->wait_converged;

sub migration { return "SET ROLE shop; BEGIN; $_[0]; COMMIT" }

sub refused_ok
{
	my ($node, $sql, $missed, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return $node->fails_ok(migration($sql), '55000',
		qr/migration .* without node "$missed".*ddl_consistency = 'one'.*PGOPTIONS=/s, $what);
}

sub allowed_ok
{
	my ($node, $sql, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my ($rc, undef, $said) = $node->try(migration($sql));
	return is($rc, 0, $what) || diag $said;
}

# --- two nodes: the one that leads may ------------------------------------------------------------
my $stock = 'CREATE TABLE stock (id int PRIMARY KEY, n converge.counter);
	INSERT INTO stock SELECT id, n FROM item';
my $version = 'INSERT INTO schema_migrations VALUES';
$g->pause;
my %refused = (
	'filling a new table' => $stock,
	'filling a table that is then renamed' => "$stock; ALTER TABLE stock RENAME TO stock2",
	'filling a copy without rows' =>
	  'CREATE TABLE copied AS TABLE item WITH NO DATA; INSERT INTO copied TABLE item',
	'filling a new table beside a local table of a tool' =>
	  'CREATE TABLE own.t (id int PRIMARY KEY); INSERT INTO own.t VALUES (1)',
	'a column with random values' => 'ALTER TABLE old ADD t uuid DEFAULT gen_random_uuid()',
	'a column with timed UUIDs' => 'ALTER TABLE old ADD t uuid DEFAULT converge.uuid7()',
	'DDL that a tool records' => "CREATE TABLE empty (id int PRIMARY KEY); $version (2)",
	'a record without a step' => "$version (2)",
	'a version that is replaced' => q{UPDATE alembic_version SET version_num = 'b'},
	'a version that is changed' => q{UPDATE version SET label = 'b'},
	'a version that is written anew' => "TRUNCATE schema_migrations; $version (2)",
	'rows beside a version that is deleted' => 'DELETE FROM alembic_version; DELETE FROM item',
	'filling a new column' => 'ALTER TABLE item ADD m int; UPDATE item SET m = n',
	'filling a column before it is altered' =>
	  'UPDATE item SET n = n + 1; ALTER TABLE item ALTER n SET NOT NULL',
	'filling a new column under another name' =>
	  'ALTER TABLE item ADD m int; ALTER TABLE item RENAME m TO k; UPDATE item SET k = n',
	'filling a new column before another migration step and write' =>
	  'ALTER TABLE item ADD m int; UPDATE item SET m = n;
		ALTER TABLE item ADD k int; UPDATE item SET n = n + 1',
	'filling a new column with new rows' => 'ALTER TABLE item ADD m int;
		WITH o AS (DELETE FROM item RETURNING *) INSERT INTO item SELECT id + 100, n, n FROM o',
	'keeping the values of a dropped column' =>
	  'UPDATE pair SET x = x + y; ALTER TABLE pair DROP y',
	'an update that a tool records' => "UPDATE item SET n = n * 100; $version (1)",
	'a delete that a tool has recorded' => "$version (1); DELETE FROM item");
refused_ok($paris, $refused{$_}, 'london', "$_ is refused on one side") for sort keys %refused;

my @allowed = (
	'a column with a default' => 'ALTER TABLE old ADD at timestamptz DEFAULT now()',
	'a random default without rows' => 'ALTER TABLE nothing ADD t uuid DEFAULT gen_random_uuid()',
	'a random column that is rolled back' =>
	  'SAVEPOINT s; ALTER TABLE old ADD t uuid DEFAULT gen_random_uuid(); ROLLBACK TO s',
	'CREATE TABLE AS' =>
	  'CREATE TABLE copied AS SELECT id, n FROM item; INSERT INTO copied VALUES (0, 0)',
	'SELECT INTO' => 'SELECT id INTO copied2 FROM item',
	'the lock of a tool' => 'INSERT INTO knex_migrations_lock VALUES (1, 0);
		UPDATE knex_migrations_lock SET is_locked = 1',
	'the settings of a tool' => q{INSERT INTO ar_internal_metadata VALUES ('environment', 'x')},
	'the time in the table of a tool' => 'UPDATE version SET cron_on = now()',
	'a version that stays' => q{INSERT INTO version VALUES (1) ON CONFLICT DO NOTHING;
		UPDATE alembic_version SET version_num = 'a';
		INSERT INTO version VALUES (1) ON CONFLICT (version) DO UPDATE SET version = 1},
	'a record in a local table' => 'INSERT INTO own.schema_migrations VALUES (1)',
	'the sign-up of a tenant' => 'INSERT INTO cache VALUES (7); CREATE SCHEMA acme;
		CREATE TABLE acme.schema_migrations (version int PRIMARY KEY);
		INSERT INTO acme.schema_migrations VALUES (1);
		CREATE TABLE acme.account (id int PRIMARY KEY); INSERT INTO acme.account VALUES (1)',
	'the next migration of that tenant' => 'SELECT FROM acme.schema_migrations;
		CREATE TABLE acme.role (id int PRIMARY KEY); INSERT INTO acme.role VALUES (1);
		INSERT INTO acme.schema_migrations VALUES (2)',
	'random values in a table of that tenant' =>
	  'ALTER TABLE acme.account ADD t uuid DEFAULT gen_random_uuid()',
	'a new table beside an ordinary write' =>
	  'CREATE TABLE tenant (id int PRIMARY KEY); INSERT INTO item VALUES (2, 0)',
	'a new column beside an update of another' =>
	  'ALTER TABLE pair ADD z int; UPDATE pair SET x = 2',
	'a changed column beside an insert' =>
	  'ALTER TABLE pair ALTER y SET DEFAULT 0; INSERT INTO pair VALUES (2)',
	'a reload beside a comment' =>
	  q{DELETE FROM pair WHERE id = 2; INSERT INTO pair VALUES (2); COMMENT ON COLUMN pair.x IS 'x';
		ALTER TABLE pair ALTER x SET STATISTICS 500},
	'a dropped column beside a delete' => 'DELETE FROM pair WHERE id = 2; ALTER TABLE pair DROP z',
	'a table that exists' => 'CREATE TABLE IF NOT EXISTS item (); INSERT INTO item VALUES (3, 0)',
	'a new partition' => 'CREATE TABLE sale1 PARTITION OF sale FOR VALUES FROM (0) TO (9);
		INSERT INTO sale VALUES (1)',
	'a partition that is filled first' =>
	  'CREATE TABLE sale2 (id int PRIMARY KEY); INSERT INTO sale2 VALUES (10);
		ALTER TABLE sale ATTACH PARTITION sale2 FOR VALUES FROM (9) TO (19)',
	'a refresh' => 'INSERT INTO item VALUES (4, 0); REFRESH MATERIALIZED VIEW total',
	'a load without triggers' =>
	  'ALTER TABLE item DISABLE TRIGGER keep; INSERT INTO item VALUES (5, 0)',
	'reloading a table' => 'TRUNCATE cache; INSERT INTO cache VALUES (2)',
	'a record that is rolled back' => "SAVEPOINT s; $version (5); ROLLBACK TO s",
	'a new column beside an update of no rows' =>
	  'ALTER TABLE item ADD unused int; UPDATE item SET unused = 0 WHERE id < 0',
	'overruling' => "SET LOCAL converge.ddl_consistency = one; $version (7); DELETE FROM old");
while (my ($what, $sql) = splice @allowed, 0, 2)
{
	allowed_ok($paris, $sql, "$what is allowed on that side");
}
allowed_ok($london, $stock, 'the other side fills a new table');

# both sides sign up a tenant, and make a copy, under one name
allowed_ok(
	$_, 'CREATE SCHEMA both_sides; CREATE TABLE both_sides.account (id int PRIMARY KEY);
	INSERT INTO both_sides.account VALUES (1)', 'a tenant signs up on ' . $_->name
) for $london, $paris;
$_->sql(migration('CREATE TABLE export AS SELECT 1 AS n')) for $london, $paris;
$g->resume;
$g->converged_ok('the nodes meet again', qw(item pair stock sale cache old schema_migrations));
is($paris->sql('SELECT n FROM stock'), '40', 'the stock counts once');
my $twice = q{FROM converge.diagnostics WHERE code = 'migration_rows_twice'};
for my $node ($london, $paris)
{
	is( $node->sql("SELECT string_agg(subject, ', ' ORDER BY subject) $twice"),
		'table both_sides.account, table export',
		'check() names the tables that both sides have created and filled, on ' . $node->name);
	$node->sql($node->sql("SELECT substring(what_to_do FROM 'DELETE FROM .*') $twice"));
	is($node->sql("SELECT count(*) $twice"), '0', 'its hint dismisses the finding');
}

# the tenant's table of versions is older than the next cut
$g->wait_converged;
$g->pause;
refused_ok(
	$paris, 'INSERT INTO acme.schema_migrations VALUES (3); CREATE TABLE acme.t ()',
	'london', 'a table of a tool counts once the other side has it');
$g->resume;
$g->wait_converged;

my $next = 10;
sub backfill { return "UPDATE item SET n = n + 1 WHERE id = 1; $version (" . $next++ . ')' }

allowed_ok($paris, backfill(), 'any node migrates rows while all take part');
$g->wait_converged;

# --- the network splits during the migration ------------------------------------------------------
my $session = $g->server->background_psql('paris', on_error_stop => 0);
$session->query('SET ROLE shop; BEGIN; ' . backfill());
$g->pause;
$session->query('COMMIT');
is(($session->query('\echo :LAST_ERROR_SQLSTATE'))[0], '55000', 'a later split is noticed too');
$session->quit;
$g->resume;

# --- a node that may be away ----------------------------------------------------------------------
$paris->sql(q{ALTER DATABASE paris SET converge.max_absence = 'london=14d'});
$london->wait_for(
	q{SELECT about ->> 'away' FROM converge.peer_facts
	WHERE node_name = 'paris' AND (SELECT count(*) FROM converge.check()) > 0}, '["london"]');
$g->pause;
allowed_ok($paris, backfill(), 'a node that may be away does not count');
refused_ok($london, backfill(), 'paris', 'nor does it count for itself, if only its peer says so');
$g->resume;
$paris->sql('ALTER DATABASE paris RESET converge.max_absence');
$london->wait_for(
	q{SELECT about ->> 'away' FROM converge.peer_facts
	WHERE node_name = 'paris' AND (SELECT count(*) FROM converge.check()) > 0}, '[]');
$g->wait_converged;

# --- a node dies while it joins -------------------------------------------------------------------
my $holder = $g->server->background_psql($g->database('aachen', 'OWNER shop')->name);
$holder->query_safe('BEGIN; LOCK converge.copying IN SHARE MODE');
my $joiner = $g->server->background_psql('aachen', on_error_stop => 0);
$joiner->query_until(qr/started/, "\\echo started\n" . $g->join_call('aachen', 'london') . ";\n");
$g->node('aachen')->wait_for(
	q{SELECT count(*) > 0 FROM pg_locks WHERE relation = 'converge.copying'::regclass
	AND NOT granted});
$g->take_down($_) for qw(aachen paris);
$_->{run}->kill_kill for $holder, $joiner;
allowed_ok($london, backfill(), 'a node that has not joined does not count');
$g->bring_up('paris');
$london->sql(q{SELECT converge.forget_peer('aachen')});
$g->wait_converged;

# --- a node behind NAT has the first name ---------------------------------------------------------
$_->sql("SELECT converge.grant_peer('courier')") for $london, $paris;
$london->sql("SELECT converge.add_peer('bath', 'inbound user=courier')");
my $hub = $london->conninfo . ' user=courier';
$bath->sql("SELECT converge.join_group('bath', 'inbound user=courier', '$hub')");
$g->count_in('bath');
$g->wait_converged;
$bath->pause('london');
$g->take_down($_) for qw(bath paris);
allowed_ok($london, backfill(), 'a shop does not count against its hub');
$g->take_down('london');
$g->bring_up('bath');
refused_ok($bath, backfill(), 'london', 'nor does it count for itself');
$g->bring_up($_) for qw(london paris);
$bath->resume('london');
$g->wait_converged;

# --- a read-only node has the first name ----------------------------------------------------------
$london->sql('ALTER DATABASE london SET default_transaction_read_only = on');
$paris->wait_for(
	q{SELECT about ->> 'aside' FROM converge.peer_facts
	WHERE node_name = 'london' AND (SELECT count(*) FROM converge.check()) > 0}, 'true');
$g->take_down($_) for qw(london bath);
allowed_ok($paris, backfill(), 'a read-only node does not count');
$g->server->restart;
$paris->wait_ready;
allowed_ok($paris, backfill(), 'a restart does not forget who counts');

done_testing();
