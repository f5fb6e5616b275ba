# A large TRUNCATE that is a transaction by itself frees the disk on all nodes, and leaves no
# tombstones.  Where a node needs the deletes or is not held, it goes row by row.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	one_server => 1,
	conf => "converge.tombstone_retention = '1d'\nwal_level = logical\nmax_wal_senders = 4\n");
my ($a, $b, $c) = $g->nodes;

# With these options each row has a page to itself, so 600 rows are large.
my $columns = '(id int PRIMARY KEY, v text)';
my $sparse = 'WITH (fillfactor = 10)';

sub fill
{
	my ($node, $table) = @_;
	$node->as_owner->sql(
		"INSERT INTO $table SELECT i, repeat('x', 600) FROM generate_series(1, 600) i");
	return $g->sync;
}

sub make_table
{
	my ($table, $more, $definition) = @_;
	$g->migrate("CREATE TABLE $table " . ($definition // "$columns $sparse") . ';' . ($more // ''));
	return fill($b, $table);
}

sub on_all
{
	my ($query) = @_;
	$g->sync;
	return join ' ', map { $_->sql($query) } $g->nodes;
}

sub whole_ok
{
	my ($what, @tables) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $size = on_all('SELECT ' . join ' + ', map { "pg_relation_size('$_')" } @tables);
	return is(join(' ', $size, map { $_->tombstones($tables[0]) } $g->nodes),
		'0 0 0 0 0 0', "sent as a whole: $what");
}

sub by_rows_ok
{
	my ($what, $table, $left) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $count = on_all("SELECT count(*) FROM $table");
	return is("$count " . $c->tombstones($table), join(' ', ($left // 0) x 3, 600),
		"row by row: $what");
}

make_table('t');
$a->as_owner->sql('TRUNCATE t');
whole_ok('a plain table', 't');
for my $node ($b, $c, $a)
{
	fill($node, 't');
	$c->sql(q{UPDATE t SET v = 'new' WHERE id = 1});
	is( on_all('SELECT count(*), min(v) FROM t'),
		'600|new 600|new 600|new',
		'its keys are used again');
	$node->as_owner->sql('TRUNCATE t');
	whole_ok('again, on ' . $node->name, 't');
}
is(on_all(q{SELECT count(*) FROM converge.notes WHERE kind = 'truncation'}),
	'1 1 1', 'only the last note of a table is kept');

make_table('keyless', '', "(id int, v text) $sparse");
$a->as_owner->sql('TRUNCATE keyless');
whole_ok('a table without a key', 'keyless');

make_table(
	'parted',
	"CREATE TABLE low PARTITION OF parted FOR VALUES FROM (0) TO (1000) $sparse;
	CREATE TABLE high PARTITION OF parted DEFAULT; INSERT INTO parted VALUES (1000)",
	"$columns PARTITION BY RANGE (id)");
$a->as_owner->sql('TRUNCATE low');
whole_ok('one partition', 'low');
$b->sql(q{UPDATE parted SET v = 'kept'});
is(on_all('TABLE parted'), '1000|kept 1000|kept 1000|kept', 'the other keeps its row');
fill($c, 'parted');
$a->as_owner->sql('TRUNCATE parted');
whole_ok('all partitions', qw(low high));

make_table('parent', 'CREATE TABLE child (id serial PRIMARY KEY, parent int REFERENCES parent)');
$c->sql('INSERT INTO child (parent) VALUES (1)');
$g->sync;
$a->as_owner->fails_ok(
	'TRUNCATE parent',
	'0A000',
	qr/referenced in a foreign key/,
	'a foreign key refuses');
$a->as_owner->sql('TRUNCATE parent RESTART IDENTITY CASCADE');
whole_ok('with CASCADE', qw(parent child));
fill($a, 'parent');
$_->sql('INSERT INTO child (parent) VALUES (1)') for $g->nodes;
is(on_all('SELECT count(*) FROM child'), '3 3 3', 'ids do not collide after RESTART IDENTITY');

# Two nodes write all the time, and each node truncates in turn.  None of the writes may fail.
make_table('busy');
my $script = PostgreSQL::Test::Utils::tempdir() . '/busy.sql';
PostgreSQL::Test::Utils::append_to_file($script, <<'SQL');
\set id random(590, 620)
INSERT INTO busy VALUES (:id, 'new') ON CONFLICT (id) DO UPDATE SET v = left(busy.v, 9) || :id;
DELETE FROM busy WHERE id = :id + 1;
SQL
my @loads = map { $_->start_load('-c', 1, '-R', 50, '-T', 600, '-f', $script) } $b, $c;
my %sent;
for my $node (($a, $b, $c) x 2)
{
	$node->sql(q{INSERT INTO busy SELECT -i, repeat('x', 600) FROM generate_series(1, 600) i});
	$node->sql('TRUNCATE busy');
	$sent{ $node->sql(q{SELECT note FROM converge.truncations WHERE relid = 'busy'::regclass}) }++;
	is(on_all('SELECT count(*) FROM busy WHERE id < 590'), '0 0 0', 'the old rows are gone');
}
for my $load (@loads)
{
	$load->{harness}->kill_kill;
	is($load->{err}, '', 'a writer has met no error');
}
note scalar(keys %sent), ' were sent as a whole';
ok((grep { $_ ne '' } keys %sent), 'writers do not keep a TRUNCATE from being sent as a whole');
$g->converged_ok('after writes beside each TRUNCATE', 'busy');

$a->sql('CREATE ROLE cleaner');
make_table('granted');
$a->fails_ok(
	'SET ROLE cleaner; TRUNCATE granted',
	'42501',
	qr/permission denied/,
	'it needs the privilege');
$g->migrate('GRANT TRUNCATE ON granted TO cleaner');
my $session = $a->server->background_psql($a->dbname);
$session->query_safe($_) for 'SET ROLE cleaner', 'TRUNCATE granted', 'RESET ROLE';
whole_ok('by a role that has no other', 'granted');

make_table('in_block');
$a->as_owner->sql('BEGIN; TRUNCATE in_block; COMMIT');
by_rows_ok('in a transaction block', 'in_block');

# Runs statements on a by the extended protocol, as most drivers do, and all in one transaction.
sub pipeline
{
	my (@statements) = @_;
	my $file = PostgreSQL::Test::Utils::tempdir() . '/pipeline.sql';
	PostgreSQL::Test::Utils::append_to_file($file,
		join "\n", '\startpipeline', (map { "$_;" } @statements),
		'\endpipeline');
	my $load = $a->start_load('-M', 'extended', '-t', 1, '-f', $file);
	return $load->{harness}->finish || die $load->{err};
}

make_table('piped');
pipeline('TRUNCATE piped', 'INSERT INTO piped VALUES (0)');
by_rows_ok('at the start of a pipeline', 'piped', 1);
make_table('prepared');
pipeline('TRUNCATE prepared');
whole_ok('alone in a pipeline', 'prepared');

make_table(
	'counted', q{ALTER TABLE counted ADD n int;
	SELECT converge.set_strategy('counted', 'n', 'counter')});
$a->as_owner->sql('TRUNCATE counted');
by_rows_ok('with a counter', 'counted');

my $peer = $b->server->background_psql($b->dbname);
make_table('written');
$peer->query_safe('BEGIN; INSERT INTO written VALUES (0)');
$a->as_owner->sql('TRUNCATE written');
$peer->query_safe('COMMIT');
by_rows_ok('a concurrent insert stays', 'written', 1);

make_table('seen');
$peer->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
$a->as_owner->sql('TRUNCATE seen');
$g->sync;
is($peer->query_safe('SELECT count(*) FROM seen'), 600, 'an older snapshot keeps its rows');
$peer->query_safe('COMMIT');
by_rows_ok('for that snapshot', 'seen');

# b is behind.  A report begins there once the rows are copied, and their TRUNCATE has begun.
make_table('archived', 'CREATE TABLE archive (LIKE archived INCLUDING ALL)');
my $gate = $b->server->background_psql($b->dbname);
$gate->query_safe('BEGIN; LOCK archive IN SHARE MODE');
$a->sql('INSERT INTO archive TABLE archived');
$session->query_until(qr/begun/, "\\echo begun\nTRUNCATE archived;\n");
$a->wait_for(
	q{SELECT EXISTS (TABLE converge.migration_locks) OR EXISTS (SELECT FROM pg_stat_activity
		WHERE query = 'TRUNCATE archived;' AND state = 'idle')});
$peer->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
$gate->quit;
$session->query_safe('SELECT 1');
$g->sync;
is($peer->query_safe('SELECT count(*) FROM (TABLE archived UNION TABLE archive) t; COMMIT'),
	600, 'a snapshot that lacks the copy of the rows keeps them');

make_table(
	'watched',
	q{CREATE FUNCTION tell() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
	CREATE TRIGGER tell AFTER DELETE ON watched FOR EACH ROW EXECUTE FUNCTION tell()});
$b->sql('SET converge.replicate_ddl = off; ALTER TABLE watched ENABLE REPLICA TRIGGER tell');
$a->as_owner->sql('TRUNCATE watched');
by_rows_ok('for a trigger of a peer', 'watched');

make_table('own_trigger',
	'CREATE TRIGGER tell BEFORE TRUNCATE ON own_trigger EXECUTE FUNCTION tell()');
$a->as_owner->sql('TRUNCATE own_trigger');
by_rows_ok('with a trigger for TRUNCATE', 'own_trigger');

make_table('fed');
$b->sql('SET client_min_messages = error; CREATE PUBLICATION feed FOR TABLE fed');
$a->as_owner->sql('TRUNCATE fed');
by_rows_ok('for a feed of a peer', 'fed');

make_table('subscribed');
$b->server->safe_psql(
	'postgres', qq{CREATE TABLE subscribed $columns; CREATE PUBLICATION source FOR TABLE subscribed;
	SELECT pg_create_logical_replication_slot('source', 'pgoutput')});
$b->sql('SET client_min_messages = error; CREATE SUBSCRIPTION source CONNECTION $$'
	  . $b->server->connstr('postgres')
	  . '$$ PUBLICATION source WITH (create_slot = false, copy_data = false, enabled = false)');
$a->as_owner->sql('TRUNCATE subscribed');
by_rows_ok('for a subscription of a peer, which could not wait', 'subscribed');

make_table('needed');
$b->sql(
	'SET converge.replicate_ddl = off; CREATE SCHEMA mine;
	CREATE TABLE mine.t (id int REFERENCES needed)'
);
$a->as_owner->sql('TRUNCATE needed');
by_rows_ok('for a local foreign key of a peer', 'needed');

make_table('no_ddl');
$a->sql('SET converge.replicate_ddl = off; TRUNCATE no_ddl');
by_rows_ok('without replicated DDL', 'no_ddl');

make_table('refused');
$b->set('converge.accept_ddl', 'off');
$a->as_owner->sql('TRUNCATE refused');
by_rows_ok('if a peer takes no commands', 'refused');
$b->set('converge.accept_ddl', 'all');

make_table('apart');
$g->pause;
$b->sql('INSERT INTO apart VALUES (0)');
$a->as_owner->sql('TRUNCATE apart');
$g->resume;
by_rows_ok('an unsent insert stays', 'apart', 1);

$_->quit for $session, $peer;
$g->converged_ok('in the end', qw(t keyless parted parent child written apart));

done_testing();
