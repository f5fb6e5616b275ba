# The first copy of a large database: in bulk, several tables at once, and from a position for each
# table after whatever happens on either side.
use strict;
use warnings;
use Converge;
use Gaps;
use PostgreSQL::Test::Utils;
use Test::More;

my %server =
  map { $_ => Converge::new_server($_, conf => "converge.max_retry_interval = '300ms'\n") }
  qw(old new);
for my $server (values %server)
{
	$server->start;
	Converge::create_roles($server);
}

sub database
{
	my ($name, $where) = @_;
	$server{$where}->safe_psql('postgres', "CREATE DATABASE $name OWNER application");
	my $node = Converge::Node->new($name, $server{$where}, $name);
	$node->sql('CREATE EXTENSION pg_converge');
	return $node;
}

sub address { my ($node) = @_; return $node->conninfo . ' user=replicator' }

my $first = database('first', 'old');
my $app = $first->as_owner;

# gate() holds up the new server at one row of a table: for a lock, or with the error that is set.
$app->sql(<<'SQL');
CREATE FUNCTION gate(id int, at int) RETURNS bool LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
	IF id = at THEN
		PERFORM pg_advisory_xact_lock_shared(1);
		IF current_setting('test.gate', true) <> '' THEN
			RAISE 'the gate is shut' USING ERRCODE = current_setting('test.gate');
		END IF;
	END IF;
	RETURN true;
END $$;
CREATE FUNCTION shout(text) RETURNS text LANGUAGE sql IMMUTABLE RETURN upper($1);
CREATE TABLE big (id serial PRIMARY KEY CHECK (gate(id, 15000)), code text UNIQUE, pad text,
	twice int GENERATED ALWAYS AS (id * 2) STORED);
CREATE INDEX ON big (shout(code));
INSERT INTO big (code, pad) SELECT md5(i::text), repeat('x', 150) FROM generate_series(1, 20000) i;
ALTER TABLE big ADD CHECK (id <> 7) NOT VALID;
CREATE TABLE other (id int PRIMARY KEY CHECK (gate(id, 9000)), pad text, spare int);
INSERT INTO other SELECT i, repeat('y', 150), i FROM generate_series(1, 10000) i;
CREATE TABLE keyless AS SELECT i % 10 AS v FROM generate_series(1, 100) i;
CREATE TABLE parted (id int PRIMARY KEY) PARTITION BY RANGE (id);
CREATE TABLE parted_1 PARTITION OF parted FOR VALUES FROM (0) TO (100);
CREATE TABLE parted_2 PARTITION OF parted FOR VALUES FROM (100) TO (200);
INSERT INTO parted SELECT generate_series(1, 150);
CREATE TABLE watched (id int PRIMARY KEY, seen bool);
INSERT INTO watched SELECT generate_series(1, 10);
CREATE FUNCTION see() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE LOG 'seen %', new.id;
	RETURN NULL; END $$;
CREATE TRIGGER see AFTER INSERT ON watched FOR EACH ROW EXECUTE FUNCTION see();
ALTER TABLE watched ENABLE REPLICA TRIGGER see;
SQL
$first->sql(sprintf "SELECT converge.create_group('first', '%s', ddl => true)", address($first));
$app->sql("UPDATE big SET pad = 'changed' WHERE id IN (10, 19000)");
my @tables = qw(big other keyless parted watched);

sub join_call
{
	my ($node) = @_;
	return sprintf "SELECT converge.join_group('%s', '%s', '%s', ddl => true)", $node->name,
	  address($node), address($first);
}

sub set_gate
{
	my ($sqlstate) = @_;
	$server{new}->append_conf('postgresql.conf', "test.gate = '$sqlstate'");
	return $server{new}->reload;
}

sub await_gate
{
	my ($node) = @_;
	return $node->wait_for("SELECT last_error ~ 'the gate is shut' FROM converge.stat_join");
}

# Begin a join, and leave it at the gate.
sub join_to_gate
{
	my ($name) = @_;
	my $node = database($name, 'new');
	set_gate('42501');
	$node->fails_ok(
		join_call($node), '55000',
		qr/could not finish copying.*the gate is shut.*keeps what it has/s,
		"$name is told of an error that does not pass");
	return $node;
}

sub finishes_ok
{
	my ($node, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	set_gate('');
	$node->wait_for("SELECT state FROM converge.stat_join", 'done');
	$node->sql(join_call($node));
	$node->wait_synced;
	ok($node->content(@tables) eq $first->content(@tables), $what);
	return is($node->sql('SELECT count(*) FROM pg_index WHERE NOT indisvalid'),
		0, 'all indexes are valid');
}

sub leave
{
	my ($node) = @_;
	$node->sql('SELECT converge.leave_group()');
	return $server{new}->safe_psql('postgres', 'DROP DATABASE ' . $node->name . ' WITH (FORCE)');
}

# --- as a restore does ----------------------------------------------------------------------------
my $node = database('plain', 'new');
my ($holder, $caller) = map { $server{new}->background_psql('plain', on_error_stop => 0) } 1, 2;
$holder->query_safe('SELECT pg_advisory_lock(1)');
$caller->query_until(qr/started/, "\\echo started\n" . join_call($node) . ";\n");
ok( $node->wait_for("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted", 2),
	'two tables are loaded at once');
is( $node->sql(
		"SELECT count(*) BETWEEN 10000 AND 15000, pg_indexes_size('big') < 100000,
		(SELECT bool_or(indisvalid) FROM pg_index WHERE indrelid = 'big'::regclass) FROM big"),
	't|t|f',
	'rows come before indexes');
is( $node->sql(
		'SELECT state, tables, tables_done < 6, time_left > interval \'0\', rows > 10000
		FROM converge.stat_join'
	),
	'copying|6|t|t|t',
	'the progress has an estimate');
is($node->sql("SELECT count(*) < 10 FROM converge.resync_spool"), 't', 'there is no second copy');
$holder->quit;
$caller->query('SELECT 1');
like($caller->{stderr}, qr/\A(?!.*WARNING).*has joined the group/s, 'the node joins');
$caller->quit;
finishes_ok($node, 'the joined node has all rows and their states');
my $entries = "SELECT count(*) + (SELECT coalesce(sum(states), 0) FROM converge.state_packs
	WHERE relid = 'big'::regclass) FROM converge.states WHERE relid = 'big'::regclass";
is( $node->sql($entries),
	$first->sql($entries),
	'a row without a stored state on the member gets none');
is( $node->sql(
		"SELECT count(DISTINCT tablename) FROM pg_stats
		WHERE schemaname = 'public' AND tablename ~ '^[a-z]+\$'"
	),
	5,
	'all tables are analyzed');
is( $node->sql("SET enable_seqscan = off; SELECT id FROM big WHERE shout(code) = upper(md5('7'))"),
	7, 'an index finds a row that violates a later constraint');
like(slurp_file($server{new}->logfile), qr/seen 10/, 'a trigger for replicated changes has fired');
cmp_ok($node->sql("INSERT INTO big DEFAULT VALUES RETURNING id"),
	'>', 20000, 'new ids follow the copied ones');
leave($node);

# --- restarts, writes that outgrow the log, and migrations ----------------------------------------
$node = join_to_gate('shaken');
my $loaded = 'SELECT xmin, ctid FROM big WHERE id = 5000';
my $version = $node->sql($loaded);
$app->sql(<<'SQL');
DELETE FROM big WHERE id BETWEEN 20 AND 200 OR id = 18000;
VACUUM big;
UPDATE big SET pad = 'moves to the front' WHERE id BETWEEN 16000 AND 16100;
UPDATE big SET code = 'was ' || code WHERE id = 300;
UPDATE big SET code = md5('300'), pad = repeat('z', 1500) WHERE id = 17000;
INSERT INTO big (code) VALUES (md5('20'));
DELETE FROM keyless WHERE v = 1;
ALTER TABLE big ADD added int DEFAULT 3;
ALTER TABLE other DROP spare;
CREATE TABLE parted_3 PARTITION OF parted FOR VALUES FROM (200) TO (300);
INSERT INTO parted VALUES (250);
CREATE TABLE late (id int PRIMARY KEY);
INSERT INTO late VALUES (1);
SQL
push @tables, 'late';
$first->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	UPDATE big SET pad = pad WHERE id = 17500'
);
cut_log($first);
$node->kill9;
$node->start;
await_gate($node);
$node->fails_ok(
	"INSERT INTO keyless VALUES (0)", '55000',
	qr/join/, 'after a crash the node still takes no writes');
finishes_ok($node, 'a join ends after restarts, writes and migrations');
is($node->sql($loaded), $version, 'a resumed join does not load again what it had');
cmp_ok($node->sql('SELECT rows_received FROM converge.resyncs'),
	'<', 400, 'only the changed rows come at the end');
like(
	slurp_file($server{new}->logfile),
	qr/could not load table "public.other" in bulk: table was altered/,
	'a table that has lost a column goes the slow way');
leave($node);

# --- the member rewrites a table ------------------------------------------------------------------
$node = join_to_gate('rewritten');
$app->sql('CLUSTER big USING big_code_key');
finishes_ok($node, 'a table whose rows have other places is copied again');
leave($node);

# --- the member has another replica id, as after a failover ---------------------------------------
$app->sql('CLUSTER big USING big_pkey');
$node = join_to_gate('again');
$version = $node->sql($loaded);
$server{old}->stop;
$node->sql("UPDATE converge.resyncs SET peer_replica_id = 'first~0000'");
$server{old}->start;
$first->wait_ready;
$app->sql('ALTER TABLE other ADD more int; DELETE FROM big WHERE id = 400');
finishes_ok($node, 'a copy starts over when the member has a new replica id');
isnt($node->sql($loaded), $version, 'a copy that starts over loads all tables again');
like(
	slurp_file($server{new}->logfile),
	qr/again from the start.*new replica id/s,
	'the log says why the copy starts over');

# --- many partitions ------------------------------------------------------------------------------
$server{new}
  ->append_conf('postgresql.conf', "max_locks_per_transaction = 10\nmax_connections = 20");
leave($node);
$node = database('many', 'new');
$server{new}->restart;
$app->sql(
	join '',
	map { "CREATE TABLE parted_$_ PARTITION OF parted FOR VALUES FROM (${_}00) TO (${_}99);" }
	  4 .. 300);
my ($setting) = ($node->try(join_call($node)))[2] =~
  /Set (max_locks_per_transaction to \d+), and restart.*Nothing was changed/s;
ok($setting, 'the setting that many partitions need is named beforehand');
$server{new}->append_conf('postgresql.conf', $setting =~ s/ to / = /r);
$server{new}->restart;
$node->runs_ok(join_call($node), 'the advised setting is enough for many partitions');

done_testing();
