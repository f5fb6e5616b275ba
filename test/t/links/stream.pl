# The stream: it is compressed, and a large transaction is stored before it is applied, so that it
# is resumed after a break, locks nothing while it travels, and can set out before its commit.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], proxied => 1, one_server => 1);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v bytea)');
$g->replicate('t');

# Rows of a kilobyte that cannot be compressed.
sub noise
{
	my ($from, $to, $salt) = @_;
	return
	  "INSERT INTO t SELECT i, (SELECT string_agg(sha512(('$salt' || i || '.' || j)::bytea), '')
		FROM generate_series(1, 16) j) FROM generate_series($from, $to) i
		ON CONFLICT (id) DO UPDATE SET v = excluded.v";
}

sub traffic
{
	return split /\|/, $b->sql('SELECT bytes, uncompressed_bytes FROM converge.stat_traffic');
}

# What crosses the line for this, before and after compression.
sub costs
{
	my ($work) = @_;
	my @before = traffic();
	$work->();
	$b->wait_synced;
	$b->counted('bytes');
	my @after = traffic();
	return map { $after[$_] - $before[$_] } 0, 1;
}

my $files = "FROM pg_ls_tmpdir() WHERE name ~ 'converge_parts'";

# --- compression ------------------------------------------------------------------------------
my $small = q{DO $$ BEGIN FOR i IN 1 .. 100 LOOP INSERT INTO t
	VALUES (-i, ('ready to ship, to be left at the front desk ' || repeat(md5('a'), 8))::bytea)
	ON CONFLICT (id) DO UPDATE SET v = t.v || '!'; COMMIT; END LOOP; END $$};
my ($bytes, $plain) = costs(sub { $a->sql($small) });
cmp_ok($bytes, '<', $plain / 2, 'small transactions are compressed by one another');
$b->set('converge.compression', 'off');
$b->pause('a');
$b->resume('a');
($bytes, $plain) = costs(sub { $a->sql($small) });
ok($plain > 0 && $bytes == $plain, 'nothing is compressed if the receiver does not want that');
$b->set('converge.compression', 'on');
$b->pause('a');

# --- a line that breaks after every 700 kB ------------------------------------------------------
$a->sql(noise(1, 3000, 'first'));
my $breaks = 0;
($bytes) = costs(
	sub {
		$g->fault('truncate', 'b', 'a', 700_000);
		$b->resume('a');
		my $deadline = time + $Converge::timeout;
		while ($b->sql('SELECT count(*) FROM t WHERE id > 0') eq '0' && time < $deadline)
		{
			next if $g->fault('pending', 'b', 'a');
			$g->fault('truncate', 'b', 'a', 700_000);
			$breaks++;
		}
		$g->fault('truncate', 'b', 'a', 1_000_000_000);
	});
is($b->sql('SELECT count(*) FROM t WHERE id > 0'), '3000', 'three megabytes get through');
cmp_ok($breaks, '>', 0, 'the line has broken during the transfer');
cmp_ok($bytes, '<', 3_500_000, 'little travels twice over a line that breaks');
ok( $b->wait_for("SELECT count(*) $files", '0'),
	'nothing of an applied transaction stays on the disk');

# --- before the commit ---------------------------------------------------------------------------
my $batch = $a->server->background_psql($a->dbname);
my $stored = "SELECT coalesce(max(size), 0) > %d $files";
$batch->query_safe(
	'BEGIN; ' . noise(1, 2500, 'second') . '; SAVEPOINT s; ' . noise(2501, 5000, 'undone'));
ok($b->wait_for(sprintf $stored, 4_000_000), 'a running transaction travels');
$b->sql("SET lock_timeout = '1s'; UPDATE t SET v = 'local' WHERE id = 1");
$a->sql("INSERT INTO t VALUES (0, 'beside it')");
ok( $b->wait_for('SELECT count(*) FROM t WHERE id = 0', '1'),
	'a running transaction locks no row on the peer, and holds up nobody');
$batch->query_safe('ROLLBACK TO s; ' . noise(6001, 9000, 'instead'));
ok( $b->wait_for("SELECT count(*) $files AND size > 4000000", '2'),
	'a running transaction travels again when a part of it is replaced');
($bytes) = costs(sub { $batch->query_safe('COMMIT') });
cmp_ok($bytes, '<', 2_750_000, 'less than half is left to send at the commit');
is( $b->sql(
		'SELECT count(*) FILTER (WHERE id BETWEEN 3001 AND 5000),
		count(*) FILTER (WHERE id > 6000) FROM t'
	),
	'0|3000',
	'what was rolled back is not applied');

$batch->query_safe('BEGIN; ' . noise(10001, 17000, 'never'));
ok($b->wait_for(sprintf $stored, 6_000_000), 'a second running transaction travels');
$batch->query_safe('ROLLBACK; ' . noise(10001, 12000, 'after all'));
$batch->quit;
$g->converged_ok('a transaction rolls back, and is not taken for the next one', 't');

# --- rights, and requests that are none ---------------------------------------------------------
$a->sql('CREATE ROLE stranger; GRANT USAGE ON SCHEMA converge TO stranger');
$a->fails_ok(
	"SET ROLE stranger; SELECT converge.stream('\\x01')",
	'42501',
	qr/permission denied for function stream/,
	'stream() is only for peers');
$a->fails_ok(
	"SELECT converge.stream('\\x0180')",
	'08P01',
	qr/invalid request/,
	'stream() refuses unknown flags');

done_testing();
