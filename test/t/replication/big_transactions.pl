# A transaction of any size keeps memory bounded, at the writer, at the server
# of the log and at the receiver.   ROWS=5000000 for the full size.
use strict;
use warnings;
use Converge;
use Test::More;

my $rows = $ENV{ROWS} || 1_000_000;
my $limit_kb = 200 * 1024;
my $g = Converge->new_group(names => [qw(a b)], exclude => [qw(plain)], conf => "shared_buffers = '64MB'\nmax_wal_size = '4GB'\nconverge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;

# Largest memory of a process so far, without shared buffers, kB.
sub peak_kb
{
	my ($pid) = @_;
	open my $fh, '<', "/proc/$pid/status" or return 0;
	my %v = map { /^(\w+):\s+(\d+) kB/ ? ($1, $2) : () } <$fh>;
	return ($v{VmHWM} || 0) - ($v{RssShmem} || 0);
}

# COPY in one session; returns its peak memory.
sub copy_peak
{
	my ($node, $table) = @_;
	my $session = $node->server->background_psql($node->dbname);
	my $pid = $session->query_safe('SELECT pg_backend_pid()');
	$session->query_safe("COPY $table FROM PROGRAM 'seq 1 $rows | sed \"s/\$/\\tsome text of a row/\"'");
	my $peak = peak_kb($pid);
	$session->quit;
	return $peak;
}

$g->all('CREATE TABLE big (id int PRIMARY KEY, v text); CREATE TABLE plain (id int PRIMARY KEY, v text)');
$g->replicate('big');

# --- COPY, one transaction ------------------------------------------------------
my $plain = copy_peak($a, 'plain');
my $captured = copy_peak($a, 'big');
note "peak memory of the writer: plain $plain kB, captured $captured kB";
cmp_ok($captured - $plain, '<', $limit_kb, "COPY of $rows rows keeps the writer within 200 MiB above plain");
my ($receiver) = $b->worker_pids('receiver');
ok($g->wait_converged('big'), 'the transaction arrives as a whole');
is($b->sql('SELECT count(*) FROM big'), $rows, 'with all rows');
my ($server) = $a->sql("SELECT pid FROM pg_stat_activity WHERE application_name = 'b' AND backend_type = 'client backend'");
my %peak = ('the receiver' => peak_kb($receiver), 'the process that serves the log' => peak_kb($server));
for my $who (sort keys %peak)
{
	cmp_ok($peak{$who}, '>', 0, "$who has lived through it");
	cmp_ok($peak{$who}, '<', $limit_kb, "and stays within 200 MiB: $peak{$who} kB");
}

# --- rows that do not fit into batches ---------------------------------------------------------
$g->all('CREATE TABLE spread (id int PRIMARY KEY) PARTITION BY HASH (id); CREATE TABLE wide (id int PRIMARY KEY, v text); '
	  . join('; ', map { "CREATE TABLE spread$_ PARTITION OF spread FOR VALUES WITH (MODULUS 4, REMAINDER $_)" } 0 .. 3)
	  . '; ALTER TABLE spread ' . join(', ', map { "ADD c$_ int" } 1 .. 400));
$g->replicate('spread', 'wide');
$a->sql('INSERT INTO spread (id) SELECT generate_series(1, 40000)');
ok($g->wait_converged('spread'), 'rows arrive that go to partitions in turn');
cmp_ok(peak_kb($receiver), '<', $limit_kb, 'and the receiver stays within its limit');
for my $sql ('INSERT INTO wide SELECT i, repeat(md5(i::text), 3000) FROM generate_series(1, 2500) i', 'DELETE FROM wide',
	'INSERT INTO wide SELECT generate_series(1, 2500)')
{
	$a->sql($sql);
	$a->wait_synced;
}
ok($g->wait_converged('wide'), 'rows arrive that replace large deleted ones');
cmp_ok(peak_kb($receiver), '<', $limit_kb, 'within the limit, too');

# --- each row may concern all that an exclusion constraint has quarantined ------------------------
$g->all('CREATE TABLE booking (id int PRIMARY KEY, r int4range, EXCLUDE USING gist (r WITH &&))');
$g->replicate('booking');
my $book = 'INSERT INTO booking SELECT %d + i, int4range(i * 10, i * 10 + 5) FROM generate_series(%d, %d) i';
$a->sql(sprintf $book, 0, 1001, 31000);
$a->wait_synced;
$g->pause;
$a->sql(sprintf $book, 0, 1, 1000);
$b->write_after($a);
$b->sql(sprintf $book, 100_000, 1, 1000);
$g->resume;
ok($g->wait_converged('booking'), 'a thousand rows are quarantined');
($receiver) = $b->worker_pids('receiver');
$a->sql('DELETE FROM booking WHERE id >= 1000');
ok($g->wait_converged('booking'), 'many others are deleted');
is($b->sql('SELECT id FROM booking WHERE id >= 1000'), '101000', 'and the one that has waited for one of them comes in');
is($b->sql("SELECT count(*) FROM pg_stat_activity WHERE pid = $receiver"), '1', 'at that receiver');
cmp_ok(peak_kb($receiver), '<', $limit_kb, 'which stays within its limit');

# --- the first thing after a change of our own tables ----------------------------------------
# The log is rotated, or analyzed, and the receiver hears of that where it notes what peers say.
my $since = $b->sql('GRANT SELECT ON converge.node TO PUBLIC; REVOKE SELECT ON converge.node FROM PUBLIC; SELECT clock_timestamp()');
ok($b->wait_for("SELECT count(*) FROM converge.check(), converge.peer_facts WHERE heard_at > '$since'", qr/^[1-9]/), 'the peer is asked for facts');
$a->sql("INSERT INTO big SELECT -i, repeat(md5(i::text), 60) FROM generate_series(1, 5000) i");
ok($b->wait_for('SELECT count(*) FROM big WHERE id < 0', 5000), 'a large transaction arrives');
is($b->sql("SELECT count(*) FROM pg_stat_activity WHERE pid = $receiver"), '1', 'at the same receiver');
$a->sql('DELETE FROM big WHERE id < 0');

# --- UPDATE and DELETE of all rows --------------------------------------------------
my $part = int($rows / 5);
$a->sql("UPDATE big SET v = 'updated' WHERE id <= $part");
$b->wait_for("SELECT count(*) FROM big WHERE v = 'updated'", $part);
$b->sql("DELETE FROM big WHERE id <= $part");
ok($g->wait_converged('big'), 'large updates and deletes arrive');
is($a->sql('SELECT count(*) FROM big'), $rows - $part, 'with all rows');

# --- interrupted in the middle ---------------------------------------------------------
$a->sql('BEGIN; INSERT INTO big SELECT i, repeat(\'r\', 100) FROM generate_series(-100000, -1) i; ROLLBACK');
my $parts = $a->sql("SELECT count(*) FROM converge.log WHERE part > 0");
cmp_ok($parts, '>', 0, 'parts were written to the log');
my ($rc) = $a->try('INSERT INTO big SELECT i, repeat(\'e\', 100) FROM generate_series(-100000, 0) i UNION ALL SELECT 1 / 0, NULL');
isnt($rc, 0, 'a large statement that fails');
$a->sql("INSERT INTO big VALUES (-1, 'after')");
ok($g->wait_converged('big'), 'leaves nothing behind');
is($b->sql('SELECT count(*) FROM big WHERE id <= 0'), '1', 'at the peer');

# --- no room for the captured changes ---------------------------------------------------
# A transaction fills its file a little, and then makes it read-only.
my $spill = "INSERT INTO big SELECT i, repeat('e', 1000) FROM generate_series(-203000, -200000) i";
sub file_mode { return "COPY (SELECT WHERE false) TO PROGRAM 'chmod $_[0] base/pgsql_tmp/pgsql_tmp[0-9]*'" }
my ($no_room, $room) = map { file_mode($_) } 400, 600;
my ($server_pid) = $a->sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'");
my $err;
($rc, undef, $err) = $a->try("BEGIN; $spill; $no_room; INSERT INTO big SELECT i, repeat('f', 100) FROM (SELECT generate_series(-100000, -2) i) x");
isnt($rc, 0, 'more captured changes than there is room for');
like($err, qr/could not write to temporary file of captured changes/, 'are an error of that transaction');
is($a->sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'"), $server_pid, 'and not of the server');
$a->sql("BEGIN; SAVEPOINT s; INSERT INTO big SELECT i, repeat('g', 1000) FROM generate_series(-900, -2) i;
	ROLLBACK TO s; INSERT INTO big VALUES (-2, 'after'); COMMIT");
ok($g->wait_converged('big'), 'what comes next arrives');
is($b->sql('SELECT count(*) FROM big WHERE id <= 0'), '2', 'and nothing else');

# Savepoints begin and end at any place of the file, and some of them end by this error.
srand($ENV{SEED} // 1);
my ($sql, $depth, $id) = ("BEGIN;\n", 0, 0);
$g->all('CREATE TABLE nested (id int PRIMARY KEY, v text)');
$g->replicate('nested');
for my $step (1 .. 150)
{
	my $n = (1, 30, 900, 2500)[ rand 4 ];
	my $insert = "INSERT INTO nested SELECT i, repeat(md5(i::text), 15) FROM generate_series($id + 1, $id + $n) i";
	my $end = $depth > 0 && rand() < 0.45;
	$id += $n;
	$sql .= $end ? (rand() < 0.5 ? 'ROLLBACK TO s; ' : '') . "RELEASE s;\n" : "SAVEPOINT s;\n";
	$depth += $end ? -1 : 1;
	$sql .= "$insert;\n";
	$sql .= "DO \$\$ BEGIN $spill; $no_room;
		INSERT INTO nested SELECT -i, repeat(md5(i::text), 60) FROM (SELECT generate_series(1, 1000) i) x;
		RAISE 'there was room'; EXCEPTION WHEN insufficient_privilege THEN $room; END \$\$;\n" if $step == 1;
}
$a->sql("$sql COMMIT");
cmp_ok($a->sql('SELECT count(*) FROM nested'), '>', 5000, 'a transaction with many savepoints');
ok($g->wait_converged('nested'), 'arrives as it ended');

done_testing();
