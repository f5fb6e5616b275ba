# A node flushes its WAL before it relays an entry, and before it sends rows for a join or a resync.
# The processes that would flush it in passing stand still here, and the test plays the peer.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

plan skip_all => 'does not apply: manually configured nodes do not replicate DDL'
  if Converge::by_hand();
my $g = Converge->new_group(
	names => [qw(a b c)],
	conf => "autovacuum = off\ncheckpoint_timeout = '1h'\n");
my ($origin, $relay, $far) = $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY);
CREATE TABLE gate (id int PRIMARY KEY);
CREATE FUNCTION linger() RETURNS trigger LANGUAGE plpgsql AS
	$$ BEGIN
	PERFORM set_config('application_name', 'at gate ' || NEW.id, true);
	WHILE NOT pg_try_advisory_xact_lock_shared(NEW.id) LOOP END LOOP;
	RETURN NULL; END $$;
CREATE TRIGGER linger AFTER INSERT ON gate FOR EACH ROW EXECUTE FUNCTION linger();
SQL
$relay->sql('ALTER TABLE gate ENABLE ALWAYS TRIGGER linger');
$origin->sql('INSERT INTO t VALUES (1)');
$g->converged_ok('three nodes', 't');
$g->pause;
$far->server->stop;

# Returns a number as a varint.
sub varint
{
	my ($n) = @_;
	return $n < 128 ? chr $n : chr($n % 128 + 128) . varint(int $n / 128);
}

# Returns a call that takes the first message of a function's answer, and no more.
sub first_message
{
	my ($function, $request) = @_;
	my $call = sprintf q{converge.%s('\x%s')}, $function, unpack 'H*', $request;
	return "BEGIN; DECLARE c CURSOR FOR SELECT $call IS NOT NULL; FETCH c; ROLLBACK";
}

my $peer = $relay->server->background_psql($relay->dbname);

# Checks that a call flushes the WAL up to a position, which was not flushed before.
sub flushes_ok
{
	my ($lsn, $call, $name) = @_;
	my $is_flushed = "SELECT pg_current_wal_flush_lsn() > '$lsn'";
	is(join('', map { $peer->query_safe($_) } $is_flushed, $call, $is_flushed), 'ftt', $name);
	return;
}

my $no_clock = "\2\1\0";
my $seq = $origin->sql('SELECT max(seq) FROM converge.log');
my $at_seq = pack 'C/a', "\1\1\1a" . varint($seq);
my $greeting = pack 'N (C/a)2 x17 a3 a3 C/a', 1, 'c', 'c', $no_clock, $no_clock, Release::today();

# A command is applied in a transaction of its own.  The receiver lingers before it, and again after
# it, so that it cannot acknowledge anything.
$origin->as_owner->sql($_)
  for 'INSERT INTO gate VALUES (1)', q{COMMENT ON TABLE t IS 'relayed'},
  'INSERT INTO gate VALUES (2)';
$peer->query_safe('SELECT pg_advisory_lock(1), pg_advisory_lock(2)');
$peer->query_safe(first_message('hello', $greeting));
$relay->resume('a');
my $gate = q{SELECT application_name FROM pg_stat_activity WHERE application_name ~ '^at gate'};
$relay->wait_for($gate, 'at gate 1');
my @frozen = map { $relay->freeze($_) } split /\n/,
  $relay->sql(
	q{SELECT pid FROM pg_stat_activity WHERE backend_type ~ '^(walwriter|pg_converge manager)'});
$peer->query_safe('SELECT pg_advisory_unlock(1)');
$relay->wait_for($gate, 'at gate 2');

# The fields are those of cvg_report_decode() and cvg_follow_decode().
my $report = pack '(C/a)2 C x a* a3 x9', 'c', 'c', 1, $at_seq, $no_clock;
my $request = pack 'C N C/a x8 C x a* x a* a* a3 x C a*', 1, 1, 'c', 1, varint(1 << 20), $at_seq,
  $at_seq,
  $no_clock, 1, $report;
my $applied = $relay->sql('SELECT pg_current_wal_flush_lsn()');
flushes_ok($applied, first_message('follow', $request), 'an entry is flushed before it is relayed');

my %requests = (
	copy_tables => pack('C x x8 a3 a3', 1, $no_clock, $no_clock),
	missing_rows => pack('C a3 x3 a3', 1, $no_clock, $no_clock));
for my $function (sort keys %requests)
{
	my $lsn = $peer->query_safe('SELECT pg_logical_emit_message(false, $$test$$, $$$$) - 1');
	flushes_ok(
		$lsn,
		first_message($function, $requests{$function}),
		"$function() flushes all that its snapshot shows");
}

$relay->thaw($_) for @frozen;
$peer->quit;
done_testing();
