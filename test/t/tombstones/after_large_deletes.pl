# Large transactions after large deletes stop searching for tombstones that are not there, and miss
# none that are.
use strict;
use warnings;
use Converge;
use List::Util qw(min);
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	local_ddl => 1,
	conf => "converge.tombstone_retention = '1d'\nconverge.check_caches = off\n");
my ($a, $b) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, v text); CREATE TABLE words (id text PRIMARY KEY, v text)'
);
$g->replicate(qw(t words));

sub fill
{
	my ($table, $where) = @_;
	return "INSERT INTO $table SELECT i FROM generate_series(1, 20000) i WHERE $where "
	  . "ON CONFLICT DO NOTHING";
}
my $searches = "SELECT pg_stat_get_xact_numscans('converge.tombstones_key_idx'::regclass)";

# Every tenth tombstone stays, and so does each pack: the filter in shared memory has a bit for all
# keys.
my ($back, $gone) = ('i % 10 <> 0', 'i % 10 = 0');
$a->sql(join '; ', map { (fill($_, 'true'), "DELETE FROM $_") } qw(t words));
$a->sql(join '; ', map { fill($_, $back) } qw(t words));
$g->converged_ok('most keys have come back', qw(t words));
is($_->tombstones, 4000, 'keys that have not come back have tombstones on ' . $_->name) for $a, $b;

$g->all('CREATE TABLE untouched (id text PRIMARY KEY)');
$g->replicate('untouched');
ok($a->wait_for('BEGIN; ' . fill('untouched', 'true') . "; $searches < 3; ROLLBACK", 't'),
	'no key is searched for in a table that has had no deletes');

# --- stamps of a large transaction ----------------------------------------------------------------
my $born =
  "('x' || right(encode(converge.birth(converge.state(untouched)), 'hex'), 16))::bit(64)::int8";
my ($consecutive, $fresh) = split /\n/, $a->sql(
	'BEGIN; ' . fill('untouched', 'true') . ";
		SELECT count(*) FROM (SELECT $born - lag($born) OVER (ORDER BY id::int) AS step
		FROM untouched) s WHERE step = 1;
		DO 'BEGIN WHILE clock_timestamp() < statement_timestamp() + interval ''10 ms''
		LOOP END LOOP; END';
		INSERT INTO untouched VALUES ('at ' || clock_timestamp());
		SELECT timestamptz '2000-01-01 UTC' + $born * interval '1 us' >= substr(id, 4)::timestamptz
		FROM untouched WHERE id LIKE 'at %'; ROLLBACK"
);
cmp_ok($consecutive, '>', 15000, 'most stamps follow one another');
is($fresh, 't', 'stamps tell the time again after a pause');

# --- surveys --------------------------------------------------------------------------------------
for my $table (qw(t words))
{
	my ($from, $to) = split /\n/,
	  $a->sql("BEGIN; $searches; " . fill($table, $back) . "; $searches; ROLLBACK");
	cmp_ok($to - $from, '<', 2000, "$table: few of 18,000 keys are searched for");
}

my ($start, $end) = split /\n/,
  $a->sql("BEGIN; $searches; " . fill('t', "$back AND i > 15000") . "; $searches; ROLLBACK");
cmp_ok($end - $start, '<', 400, 'the tombstones below all keys of a load need not be read');
is( $a->sql(
			'BEGIN; '
		  . fill('t', "$back AND i > 15000") . '; '
		  . fill('t', 'i = 10') . '; '
		  . "SELECT converge.describe(converge.state(t)) ~ ' d [{]' FROM t WHERE id = 10; ROLLBACK"
	),
	't',
	'tombstones below the keys of a load are still found');

my $session = $a->server->background_psql('postgres');

# Tables share counters of deleters by chance, so one of these tables is enough.
my @queues = map { "queue$_" } 1 .. 4;
$g->all(join '; ', map { "CREATE TABLE $_ (id int PRIMARY KEY)" } @queues);
$g->replicate(@queues);
my @counts;
for my $queue (@queues)
{
	$session->query_safe("BEGIN; INSERT INTO $queue VALUES (1); DELETE FROM $queue");
	my ($from, $to) = split /\n/,
	  $a->sql("BEGIN; $searches; " . fill('t', $back) . "; $searches; ROLLBACK");
	push @counts, $to - $from;
	$session->query_safe('ROLLBACK');
}
cmp_ok(min(@counts), '<', 2000,
	'tombstones are found while rows of another table are being deleted');

my $survey = fill('t', $back);
for my $case (
	[ 'another session', $a, 501 ],
	[ 'a peer', $b, 502 ],
	[ 'the same transaction', undef, 503 ])
{
	my ($who, $node, $key) = @$case;
	my $delete = "DELETE FROM t WHERE id = $key";
	$session->query_safe("BEGIN; $survey");
	$node ? $node->sql($delete) : $session->query_safe($delete);
	$b->wait_synced;
	$session->query_safe("INSERT INTO t VALUES ($key, 'again'); COMMIT");
	is($a->tombstones('t'), 2000, "a tombstone is found that $who has written after the survey");
	$g->converged_ok('a row is inserted over a tombstone that is newer than the survey', 't');
}
$session->quit;

$a->sql('BEGIN; SAVEPOINT s; '
	  . fill('t', $gone)
	  . "; $survey; ROLLBACK TO s; "
	  . fill('t', $gone)
	  . '; COMMIT');
is($a->tombstones('t'), 0, 'tombstones that a rollback has brought back are found');
$a->sql(fill('words', $back) . '; ' . fill('words', $gone));
is($a->tombstones('words'),
	0, 'all tombstones that the survey has read are found, single or packed');
$g->converged_ok('after the surveys', qw(t words));

# --- keys that come to their packs at random ------------------------------------------------------
$a->sql('DELETE FROM words');
$g->converged_ok('all words are deleted', 'words');
my ($before, $after) = split /\n/,
  $a->sql("BEGIN; $searches; " . fill('words', 'true') . "; $searches; ROLLBACK");
cmp_ok($after - $before, '<', 3000, 'a pack is read a few times, and not for each of its keys');

# Of the packs that a session keeps, one tombstone is replaced by another session, and a savepoint
# takes others.
$session = $a->server->background_psql('postgres');
$session->query_safe('BEGIN; ' . fill('words', 'i > 10000'));
$session->query_safe('SAVEPOINT s; '
	  . fill('words', 'i BETWEEN 2 AND 5000')
	  . '; ROLLBACK TO s; '
	  . fill('words', 'i > 5000'));
$a->sql("INSERT INTO words VALUES (4000); DELETE FROM words WHERE id = '4000'");
$session->query_safe(fill('words', 'true') . '; COMMIT');
is($a->tombstones('words'), 0, 'all tombstones are found by keys in random order');
$g->converged_ok('after inserts in random order', 'words');

# What a savepoint has written is gone, though copies of its packs were kept.
my $negative = 'INSERT INTO t SELECT -i FROM generate_series(1, 20000) i';
$session->query_safe(
	"BEGIN; SET LOCAL maintenance_work_mem = '1MB'; SET LOCAL hash_mem_multiplier = 1;
	SAVEPOINT s; $negative"
);
# which writes all that wait
$session->query_safe("DELETE FROM t WHERE id < 0; SELECT converge.unreplicate('queue1')");
$session->query_safe("$negative ORDER BY md5(i::text); ROLLBACK TO s");
$session->query_safe("$negative; COMMIT");
$session->quit;
is( $a->sql(
		"SELECT count(*) FROM t WHERE id < 0 AND converge.describe(converge.state(t)) ~ ' d [{]'"),
	0,
	'no row knows of a delete that was rolled back');

# Another session uses a key again, which is no delete.  Then this one, with the old pack at hand,
# replaces that row.
$a->sql('DELETE FROM t WHERE id < 0');
$session = $a->server->background_psql('postgres');
$session->query_safe('BEGIN; INSERT INTO t VALUES (-5000)');
$a->sql('INSERT INTO t VALUES (-4999)');
$session->query_safe('DELETE FROM t WHERE id = -4999; INSERT INTO t VALUES (-4999); COMMIT');
$session->quit;
is($a->tombstones('t'), 19998, "the insert takes the session's own tombstone, and not the old one");
$g->converged_ok("after an insert over the session's own tombstone", 't');

# --- a peer inserts over tombstones in batches ----------------------------------------------------
$g->all('CREATE TABLE loaded (id int PRIMARY KEY, v text)');
$g->replicate('loaded');
$a->sql(fill('loaded', 'true'));
$a->sql('DELETE FROM loaded');

# A receiver that ends reports what it has counted.
sub scans_after
{
	my ($column, $rows) = @_;
	my $stats = "FROM pg_stat_user_tables WHERE relname = 'loaded'";
	$a->wait_synced;
	$g->pause;
	ok($b->wait_for("SELECT $column $stats", $rows), "the peer has $column = $rows");
	$g->resume;
	return $b->sql("SELECT idx_scan $stats");
}
my $scans = scans_after(n_tup_del => 20000);
$a->sql(fill('loaded', 'true'));
cmp_ok(scans_after(n_tup_ins => 40000) - $scans,
	'<', 1000, 'the peer has not searched for each row');
is($b->tombstones('loaded'), 0, 'the tombstones of the inserted rows are gone on the peer');

$a->sql('DELETE FROM loaded');
$g->converged_ok('the loaded rows are deleted again', 'loaded');
$g->pause;
$a->sql(fill('loaded', 'true'));
$b->write_after($a);
$b->sql(fill('loaded', 'i > 15000'));
$b->sql('DELETE FROM loaded');
$g->resume;
$g->converged_ok('loaded here, and partly deleted there later', 'loaded');
is($b->sql('SELECT count(*) FROM loaded') . ' ' . $b->tombstones('loaded'),
	'15000 5000', 'a tombstone that the insert does not know is merged with it');

# A batch that fails has taken its tombstones all the same.
$a->sql('DELETE FROM loaded');
$g->converged_ok('the loaded rows are deleted a third time', 'loaded');
$g->pause;
$b->sql("INSERT INTO loaded VALUES (700, 'there')");
$a->write_after($b);
$a->sql(fill('loaded', 'true'));
$g->resume;
$g->converged_ok('a row is in the way of a batch', 'loaded');
is($b->sql('SELECT count(*), count(v) FROM loaded') . ' ' . $b->tombstones('loaded'),
	'20000|0 0', 'all rows are those of the later insert');

done_testing();
