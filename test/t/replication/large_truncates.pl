# A large TRUNCATE that is a transaction by itself frees the disk on all nodes, and leaves no
# tombstones.  A peer whose sessions need the rows removes them one by one.  Where a node needs the
# deletes, it goes row by row, and says why.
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

# Truncates a table on a, and checks the reason that is given for going row by row.
sub says_why_ok
{
	my ($what, $table, $why, $sql) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my (undef, undef, $said) = $a->server->psql($a->dbname, $sql // "TRUNCATE $table");
	like($said, qr/NOTICE: +TRUNCATE is replicated row by row\nDETAIL: .*$why/, "a notice: $what");
	return by_rows_ok($what, $table);
}

# Checks which nodes have given a table new files, how many rows are left, and that none has a
# tombstone.
sub freed_ok
{
	my ($what, $table, $freed, $rows) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $is = on_all("SELECT pg_relation_size('$table') < 100000, count(*) FROM $table");
	return is(join(' ', $is, map { $_->tombstones($table) } $g->nodes),
		join(' ', (map { "$_|" . ($rows // 0) } split ' ', $freed), 0, 0, 0), $what);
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
says_why_ok(
	'in a transaction block',
	'in_block',
	'not a transaction by itself',
	'BEGIN; TRUNCATE in_block; COMMIT');
$a->sql('INSERT INTO in_block VALUES (1)');
is( ($a->server->psql($a->dbname, 'VACUUM FULL in_block; TRUNCATE in_block'))[2] =~ /row by row/
	? 1
	: 0,
	0,
	'a small TRUNCATE has no notice');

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
says_why_ok('with a counter', 'counted', 'public.counted has a CRDT column or a merge strategy');

my $peer = $b->server->background_psql($b->dbname);
make_table('written');

# The open transaction keeps b's horizon below the next row, which therefore needs its tombstone.
$peer->query_safe('BEGIN; INSERT INTO t VALUES (0); SELECT FROM written LIMIT 0');
$b->sql('INSERT INTO written VALUES (-1)');
$g->sync;
$a->as_owner->sql('TRUNCATE written');
$g->sync;
is($b->sql('SELECT count(*) FROM written'), 0, 'a peer that cannot lock the table goes on');
$peer->query_safe('INSERT INTO written VALUES (0); COMMIT');
is(on_all('SELECT id FROM written'), '0 0 0', 'a concurrent insert stays, and no earlier one');
is(join(' ', map { $_->tombstones('written') } $g->nodes), '1 1 1', 'with one tombstone');
is(on_all(q{SELECT pg_relation_size('written') < 100000}), 't f t', 'the others free the disk');

make_table('updated');
$peer->query_safe(q{BEGIN; UPDATE updated SET v = 'done' WHERE id <= 5});
like(
	($a->server->psql($a->dbname, 'TRUNCATE updated'))[2],
	qr/An open transaction of node "b" has written/,
	'a notice: for an open write of a peer');
$peer->query_safe('COMMIT');
is(on_all('SELECT count(*) FROM updated'), '0 0 0', 'the rows that it had updated are gone too');

make_table('seen');
$peer->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t');
$a->sql('INSERT INTO t VALUES (1)');
$a->as_owner->sql('TRUNCATE seen');
freed_ok('a report on another table is not in the way', 'seen', 't t t');
$peer->query_safe('COMMIT');

# On one server, the TRUNCATE of both tables would wait for this reader.
make_table($_) for qw(read unread);
$peer->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM read LIMIT 0');
$a->as_owner->sql('TRUNCATE unread, read');
freed_ok('a reader keeps only its own node from freeing the disk', 'unread', 't f t');
is($peer->query_safe('SELECT count(*) FROM (TABLE read UNION ALL TABLE unread) t; COMMIT'),
	1200, 'and keeps the rows of all tables');

make_table('awaited');
my $own = $a->server->background_psql($a->dbname);
$own->query_safe('BEGIN; SELECT FROM awaited LIMIT 0');
$a->fails_ok(
	q{SET lock_timeout = '200ms'; TRUNCATE awaited},
	'55P03',
	qr/lock timeout/,
	'lock_timeout limits the wait for a reader of its own node');
$session->query_until(qr/begun/, "\\echo begun\nTRUNCATE awaited;\n");
$a->wait_for(q{SELECT count(*) FROM pg_locks WHERE relation = 'awaited'::regclass AND NOT granted},
	1);
$own->query_safe('COMMIT');
$session->query_safe('SELECT 1');
freed_ok('it waits for that reader, as on one server', 'awaited', 't t t');

fill($b, 'awaited');
$own->query_safe('BEGIN; SELECT FROM awaited LIMIT 0');
$session->query_until(qr/begun/,
	"SET client_min_messages = warning;\n\\echo begun\nTRUNCATE awaited;\n");
$a->wait_for(
	q{SELECT count(*) FROM pg_locks WHERE relation = 'awaited'::regclass AND NOT granted
	AND waitstart < now() - interval '1.5 s'}, 1);
$b->sql(q{UPDATE awaited SET v = 'done' WHERE id <= 5});
$own->quit;
$session->query_safe('SELECT 1');
is(on_all('SELECT count(*) FROM awaited'), '0 0 0', 'no row stays that was updated meanwhile');

# Keeps b behind, and returns a function that lets it catch up.
$g->migrate('CREATE TABLE gate (id serial PRIMARY KEY)');

sub lag
{
	my $gate = $b->server->background_psql($b->dbname);
	$gate->query_safe('BEGIN; LOCK gate IN SHARE MODE');
	$a->sql('INSERT INTO gate DEFAULT VALUES');
	return sub { $gate->quit };
}

make_table('behind', 'CREATE UNIQUE INDEX ON behind (v) WHERE id < 0');
my $catch_up = lag();
$a->as_owner->sql('TRUNCATE behind');
$b->sql(
	q{INSERT INTO behind SELECT -1, string_agg(md5(i::text), '') FROM generate_series(1, 80) i;
	UPDATE behind SET v = 'late' WHERE id = 1});
$catch_up->();
freed_ok('a peer that is behind frees the disk, and its later writes stay', 'behind', 't t t', 2);
is( on_all('SELECT sum(length(v)), (SELECT count(*) FROM converge.quarantined_rows) FROM behind'),
	'2564|0 2564|0 2564|0',
	'with their values');

make_table(
	'staged', 'CREATE MATERIALIZED VIEW slow AS SELECT 1 FROM pg_advisory_xact_lock(8) WITH NO DATA;
	CREATE MATERIALIZED VIEW total AS SELECT count(*) FROM staged WITH NO DATA');
$peer->query_safe('SELECT pg_advisory_lock(8)');
$catch_up = lag();
$a->as_owner->sql($_)
  for 'REFRESH MATERIALIZED VIEW slow', 'REFRESH MATERIALIZED VIEW total', 'TRUNCATE staged';
$catch_up->();
$b->wait_for(
	q{SELECT NOT EXISTS (TABLE staged)
	OR EXISTS (SELECT FROM converge.stuck_entries WHERE error ~ 'until the refresh')});
$peer->query_safe('SELECT pg_advisory_unlock(8)');
is( on_all('SELECT *, (SELECT count(*) FROM staged) FROM total'),
	'600|0 600|0 600|0',
	'an earlier refresh gets the rows');

make_table('twice');
$catch_up = lag();
$a->as_owner->sql('TRUNCATE twice');
$a->sql(q{INSERT INTO twice SELECT i, repeat('x', 600) FROM generate_series(1, 600) i});
like(
	($a->server->psql($a->dbname, 'TRUNCATE twice'))[2],
	qr/has yet to run the previous TRUNCATE/,
	'a second one does not overtake the first');
$catch_up->();
by_rows_ok('that second one', 'twice');

# A report begins on b once the rows are copied, but before the copy has arrived.
$g->migrate(
	q{CREATE FUNCTION archived_rows() RETURNS int8 STABLE LANGUAGE plpgsql AS $$ BEGIN
		PERFORM pg_advisory_xact_lock(7);
		RETURN (SELECT count(*) FROM (TABLE archived UNION TABLE archive) t);
	END $$});
for my $report (
	[
		'a later statement',
		'BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT pg_advisory_xact_lock(7);',
		'SELECT count(*) FROM (TABLE archived UNION TABLE archive) t; COMMIT;',
		't f t',
		600
	],
	[ 'a function', 'SELECT archived_rows();', '', 't f t', 600 ],
	[
		'a query that cannot get to them', 'SELECT 0 FROM pg_advisory_xact_lock(7);', '', 't t t',
		0
	])
{
	my ($what, $begin, $end, $freed, $rows) = @$report;
	my $pause = $b->server->background_psql($b->dbname);

	$g->migrate('DROP TABLE IF EXISTS archived, archive');
	make_table('archived', 'CREATE TABLE archive (LIKE archived INCLUDING ALL)');
	$catch_up = lag();
	$a->sql('INSERT INTO archive TABLE archived');
	$pause->query_safe('SELECT pg_advisory_lock(7)');
	$peer->query_until(qr/begun/, "\\echo begun\n$begin $end\n");
	$b->wait_for(
		q{SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND objid = 7
		AND classid = 0 AND NOT granted}, 1);
	$a->as_owner->sql('TRUNCATE archived');
	$catch_up->();
	freed_ok("a snapshot lacks the copy of the rows: $what", 'archived', $freed);
	$pause->quit;
	like($peer->query_safe(q{SELECT 'end'}), qr/^$rows\nend$/m, "it finds $rows of them");
}

make_table(
	'watched',
	q{CREATE FUNCTION tell() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
	CREATE TRIGGER tell AFTER DELETE ON watched FOR EACH ROW EXECUTE FUNCTION tell()});
$b->sql('SET converge.replicate_ddl = off; ALTER TABLE watched ENABLE REPLICA TRIGGER tell');
says_why_ok('for a trigger of a peer', 'watched', 'Node "b" .* trigger "tell"');

make_table('own_trigger',
	'CREATE TRIGGER tell BEFORE TRUNCATE ON own_trigger EXECUTE FUNCTION tell()');
says_why_ok('with a trigger for TRUNCATE', 'own_trigger', 'has a TRUNCATE trigger');

make_table('fed');
$b->sql('SET client_min_messages = error; CREATE PUBLICATION feed FOR TABLE fed');
says_why_ok('for a feed of a peer', 'fed', 'Node "b" .* publication "feed"');

make_table('subscribed');
$b->server->safe_psql(
	'postgres', qq{CREATE TABLE subscribed $columns; CREATE PUBLICATION source FOR TABLE subscribed;
	SELECT pg_create_logical_replication_slot('source', 'pgoutput')});
$b->sql('SET client_min_messages = error; CREATE SUBSCRIPTION source CONNECTION $$'
	  . $b->server->connstr('postgres')
	  . '$$ PUBLICATION source WITH (create_slot = false, copy_data = false, enabled = false)');
says_why_ok('for a subscription of a peer', 'subscribed', 'has a subscription');

make_table('needed');
$b->sql(
	'SET converge.replicate_ddl = off; CREATE SCHEMA mine;
	CREATE TABLE mine.t (id int REFERENCES needed)'
);
says_why_ok('for a local foreign key of a peer', 'needed', 'foreign keys');

make_table('no_ddl');
says_why_ok(
	'without replicated DDL',
	'no_ddl',
	'does not replicate DDL',
	'SET converge.replicate_ddl = off; TRUNCATE no_ddl');

make_table('refused');
$b->set('converge.accept_ddl', 'off');
says_why_ok('if a peer takes no commands', 'refused', 'accepts no commands');
$b->set('converge.accept_ddl', 'all');

make_table('apart');
$g->pause;
$b->sql('INSERT INTO apart VALUES (0)');
$a->as_owner->sql('TRUNCATE apart');
$g->resume;
by_rows_ok('an unsent insert stays', 'apart', 1);

$_->quit for $session, $peer;
$g->converged_ok('in the end', qw(t keyless parted parent child written apart behind twice));

done_testing();
