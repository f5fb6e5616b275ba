# What worked before create_group() works after it, backups above all.
use strict;
use warnings;
use Dumps qw(dump_of run_client);
use Group;
use PostgreSQL::Test::Utils qw(slurp_file);
use Test::More;

my $g = Group->new(
	conf => "wal_level = replica\n",
	roles => q{CREATE ROLE shop LOGIN; CREATE ROLE clerk LOGIN;
		ALTER ROLE replicator SET log_min_duration_statement = 700});
my ($a, $b) = map { $g->database($_, 'OWNER shop') } qw(a b);
my $dir = PostgreSQL::Test::Utils::tempdir;

sub shop
{
	my ($node, $sql) = @_;
	return $node->sql("SET client_min_messages = error; SET ROLE shop; $sql");
}

shop(
	$a, q{CREATE TABLE orders (id serial PRIMARY KEY, n int); CREATE TABLE visits (page text);
		CREATE TABLE salary (name text PRIMARY KEY); ALTER TABLE salary ENABLE ROW LEVEL SECURITY;
		CREATE TABLE photo (id int PRIMARY KEY, data bytea);
		GRANT SELECT ON orders, salary TO clerk});
$g->create('a', 'ddl => true');
$g->join('b', 'a', 'ddl => true');
shop($a, q{SELECT converge.set_strategy('orders', 'n', 'counter')});
$b->wait_synced;
shop(
	$_, q{INSERT INTO orders (n) VALUES (1), (2); INSERT INTO visits VALUES ('home');
		INSERT INTO salary VALUES (current_database())}) for $a, $b;
$_->wait_synced for $a, $b;

my $locker = $a->server->background_psql($a->dbname);
$locker->query_safe('BEGIN; LOCK converge.node IN SHARE MODE');
shop($a, 'UPDATE orders SET n = n + 1');
ok($a->happens('SELECT converge_internal.last_unsent_write() IS NULL', 't'),
	'a dump knows of a confirmation before that is stored');
$locker->quit;
shop($a, 'UPDATE orders SET n = n - 1');
$_->wait_synced for $a, $b;

# --- dumps by ordinary roles ----------------------------------------------------------------------
sub lines
{
	return [ sort grep { !/restrict |converge\.commands/ } split /\n/, dump_of($a, @_) ];
}
is_deeply(lines('-U', 'shop', $_), lines($_), "the owner's dump with $_ is that of a superuser")
  for qw(--create --inserts);
dump_of($a, qw(-U shop --jobs=2 --format=directory), "--file=$dir/parallel");
ok(-e "$dir/parallel/toc.dat", 'a parallel dump by the owner works');
my %seen = map { $_ => 1 } split /\n/,
  run_client($a, qw(psql -X -U clerk -d a -c), 'COPY converge.states (relid) TO STDOUT');
is(join(' ', grep { !/^converge/ } keys %seen),
	'orders', 'a role sees the keys only of tables that it can read in full');
$a->fails_ok(
	'SET ROLE clerk; TABLE converge.states',
	'42501',
	qr/permission denied/,
	'an ordinary role cannot read converge.states');
dump_of($a, qw(-U shop --format=custom), "--file=$dir/app.dump");

# --- limits, logs and tools -----------------------------------------------------------------------
$a->sql(
	q{SET temp_file_limit = 0;
	INSERT INTO photo SELECT i, (SELECT string_agg(sha512((i * k)::text::bytea), '')
		FROM generate_series(1, 25) k) FROM generate_series(1, 1500) i});
ok( $b->wait_for('SELECT count(*) FROM photo', '1500'),
	'temp_file_limit does not limit a transaction');

my $index = $a->sql(q{SELECT indexdef FROM pg_indexes WHERE tablename = 'visits'}) =~
  s/\S+ ON \S+/ON orders/r;
like(
	($a->try("SET ROLE shop; $index"))[2],
	qr/NOTICE: .* needs no index/,
	'a tool may copy the indexes of a table without a key');

my $since = $a->sql('SELECT now()');
$a->wait_for("SELECT last_contact > timestamptz '$since' + '1.5 s' FROM converge.stat_peers");
unlike(
	slurp_file($g->server->logfile),
	qr/duration: .*execute.*converge\.stream/,
	'an idle link is no slow query');

# --- all nodes are lost ---------------------------------------------------------------------------
my $rows = 'SELECT * FROM orders ORDER BY id; SELECT page FROM visits';
my $before = $a->sql($rows);
for my $create (1, 0)
{
	my $how = $create ? 'with its settings' : 'into a new database';
	$g->server->safe_psql('postgres', "DROP DATABASE $_ WITH (FORCE)") for qw(a b);
	$g->count_out($_) for qw(a b);
	$g->server->safe_psql('postgres', 'CREATE DATABASE a OWNER shop') if !$create;
	run_client($a, 'pg_restore', $create ? qw(--create -d postgres) : qw(--no-acl -d a),
		"$dir/app.dump");
	is($a->sql($rows), $before, "a dump is restored $how");
	is($a->sql(q{SELECT has_table_privilege('clerk', 'converge.states', 'SELECT')}),
		'f', 'the keys in a restored dump are not public');
	is( (   $a->try(
				q{SET ROLE shop; CREATE TABLE later (id serial PRIMARY KEY);
				ALTER TABLE orders ADD note text;
				INSERT INTO orders (n) VALUES (3); TRUNCATE photo; DELETE FROM salary;
				UPDATE visits SET page = 'start';
				SELECT setval('later_id_seq', 5); DROP TABLE salary}))[2],
		'',
		'a restored dump is an ordinary database');

	$g->create('a', 'ddl => true');
	$b = $g->database('b', 'OWNER shop');
	$g->join('b', 'a', 'ddl => true');
	$a->pause('b');
	$b->pause('a');
	shop($_, 'UPDATE orders SET n = n + 10; INSERT INTO orders (n) VALUES (0), (0)') for $a, $b;
	$a->resume('b');
	$b->resume('a');
	$g->converged_ok('a restored dump is the first node of a new group', qw(orders visits later));
	is($b->sql('SELECT count(*), sum(n) FROM orders'),
		'9|109', 'the new group has the old strategies, and new ids');
}

# --- a standby ------------------------------------------------------------------------------------
$g->server->stop;
$g->server->set_standby_mode;
$g->server->start;
is($a->sql('SELECT code, level FROM converge.diagnostics'), 'standby|ok',
	'check() knows a standby');

done_testing();
