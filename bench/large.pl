#!/usr/bin/perl
# The measurements of "make bench-large"; started by large.sh, which has made the servers.
#
# The table is made on "a".  It is dumped and restored into "s", copied from there by a subscription
# of "t", and copied from "a" by join_group() on "b", one after the other.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin;
use Getopt::Long;
use List::Util qw(max min);
use Machine;
use Pair;
use POSIX ();
use Results;
use Servers;
use Time::HiRes qw(sleep time);

my ($sizes, $minutes) = ('1000000,10000000', 60);
GetOptions('rows=s' => \$sizes, 'minutes=f' => \$minutes) or exit 1;
my @sizes = grep { $_ ne '0' } split /\s*,\s*/, $sizes;
die "--rows takes numbers, as in 1000000,10000000\n" if grep { !/^\d+$/ } @sizes;
$| = 1;

my @servers = qw(a b s t);
my $samples = 12;                                    # of the sizes, during the updates
my $rate = 500;                                      # transactions a second on each node
my $mb = 1e6;
my $step = max(1, int($minutes * 60 / $samples));    # seconds between two samples
# MB; the log fills in the same part of any run
my $segment = max(1, min(64, int(64 * $minutes / 60)));
my $results = Results->new(options => '', page => \&page);

sub fresh_databases
{
	for my $server (@servers)
	{
		delete $database{$server};
		local $ENV{PGOPTIONS} = '-c client_min_messages=warning';
		q1($server, 'DROP DATABASE IF EXISTS shop WITH (FORCE)');
		q1($server, 'CREATE DATABASE shop OWNER app');
		$database{$server} = 'shop';
	}
	return;
}

# Bytes of our tables whose names match, with their indexes.
sub size_of
{
	my ($server, $pattern) = @_;
	return q1(
		$server, "SELECT coalesce(sum(pg_total_relation_size(oid)), 0) FROM pg_class
			WHERE relnamespace = 'converge'::regnamespace AND relkind = 'r'
			AND relname ~ '$pattern'");
}

# --- what a copy takes -------------------------------------------------------------

sub disk
{
	my ($server) = @_;
	return 1024 * (`du -sk $work/$server/base 2>/dev/null` =~ /^(\d+)/)[0];
}

sub memory
{
	my ($server) = @_;
	return 1024 * max(0,
		grep { /^\d+$/ }
		  map { Machine::first_match("/proc/$_->[0]/status", qr/^RssAnon:\s*(\d+)/m) }
		  Servers::processes($server));
}

# Watch a server in another process.  Returns the function that ends that, and returns the most
# disk that the server has had, and the most private memory of one of its processes.
sub watch_peaks
{
	my ($server) = @_;
	my $pid = open(my $pipe, '-|') // die "fork: $!\n";
	if ($pid == 0)
	{
		my ($disk, $memory, $enough) = (0, 0, 0);
		local $SIG{TERM} = sub { $enough = 1 };
		print "ready\n";
		until ($enough)
		{
			sleep 0.5;
			($disk, $memory) = (max($disk, disk($server)), max($memory, memory($server)));
		}
		print "$disk $memory\n";
		POSIX::_exit(0);
	}
	readline $pipe;
	return
	  sub { kill 'TERM', $pid; my @peaks = split ' ', readline $pipe; close $pipe; return @peaks };
}

sub client_cpu { my @times = times; return $times[2] + $times[3] }

sub measure_copy
{
	my ($from, $to, $copy) = @_;
	q1($_, 'CHECKPOINT') for $from, $to;
	my ($wal, $disk, $peaks) = (lsn($to), disk($to), watch_peaks($to));
	my ($cpu, $start) = (cpu($from, $to), time);
	my %took = (cpu => $copy->() - $cpu, seconds => time - $start, wal => (lsn($to) - $wal) / $mb);
	$took{cpu} += cpu($from, $to);
	@took{qw(disk memory)} = $peaks->();
	$took{disk} = ($took{disk} - $disk) / $mb;
	$took{memory} /= $mb;
	$took{analyzed} = q1($to, "SELECT count(*) FROM pg_stats WHERE tablename = 'orders'");
	my $count = 'SELECT count(*) FROM orders';
	die "$to has not got all rows\n" if q1($to, $count) != q1($from, $count);
	return \%took;
}

# These three return the CPU time of their clients.
sub restore
{
	my ($from, $to, @options) = @_;
	my $before = client_cpu();
	system(
		'bash',
		'-o',
		'pipefail',
		'-c',
		qq{"$bin/pg_dump" -t 'orders*' @options -d "\$0" | "$bin/psql" -Xq -v }
		  . qq{ON_ERROR_STOP=1 -d "\$1" >/dev/null},
		conninfo($from),
		conninfo($to)) == 0 or die "the restore into $to has failed\n";
	return client_cpu() - $before;
}

sub subscribe
{
	local $ENV{PGOPTIONS} = '-c client_min_messages=warning';
	restore('s', 't', '--schema-only');
	q1('s', 'CREATE PUBLICATION p FOR TABLE orders');
	q1('t',
		"CREATE SUBSCRIPTION s CONNECTION '${\ conninfo('s') }' PUBLICATION p WITH (binary = true)"
	);
	sleep 0.2
	  until q1('t', "SELECT bool_and(srsubstate IN ('s', 'r')) FROM pg_subscription_rel") eq 't';
	return 0;
}

sub join_group { Pair::Converge::join_node('b', 'a'); return 0 }

# Seconds of the longest update during create_group(), and the megabytes of WAL meanwhile.
sub create_group
{
	local $ENV{PGOPTIONS} = '-c client_min_messages=error';
	Pair::Converge::prepare_node($_) for 'a', 'b';
	q1('a', 'CHECKPOINT');
	my $wal = lsn('a');
	my $pid = open(my $pipe, '-|') // die "fork: $!\n";
	if ($pid == 0)
	{
		my ($longest, $enough) = (0, 0);
		local $SIG{TERM} = sub { $enough = 1 };
		print "ready\n";
		until ($enough)
		{
			my $start = time;
			as_app('a', 'UPDATE orders SET total = total + 1 WHERE id = 1');
			$longest = max($longest, time - $start);
			sleep 0.05;
		}
		print "$longest\n";
		POSIX::_exit(0);
	}
	readline $pipe;
	q1('a',
		"SELECT converge.create_group('a', '${\ Pair::Converge::address('b', 'a') }', ddl => true)"
	);
	kill 'TERM', $pid;
	my $longest = readline $pipe // die "the writer has failed\n";
	close $pipe;
	return ($longest, (lsn('a') - $wal) / $mb);
}

sub copies
{
	my ($rows) = @_;
	fresh_databases();
	as_app('a', <<"SQL");
CREATE TABLE orders (id bigserial, token uuid NOT NULL DEFAULT gen_random_uuid(), customer int,
	placed timestamptz DEFAULT now(), total numeric, note text);
INSERT INTO orders (customer, total, note)
	SELECT i::int8 * 7919 % 1000003, i % 9000 / 100.0, md5(i::text)
	FROM generate_series(1, $rows) i;
ALTER TABLE orders ADD PRIMARY KEY (id), ADD UNIQUE (token);
CREATE INDEX ON orders (customer);
CREATE INDEX ON orders (placed);
SQL
	q1('a', 'VACUUM ANALYZE orders');
	my $size = q1('a', "SELECT pg_total_relation_size('orders')") / $mb;
	my @took = measure_copy('a', 's', sub { restore('a', 's') });
	q1('s', 'VACUUM ANALYZE orders');
	push @took, measure_copy('s', 't', \&subscribe);
	q1('t', 'SET client_min_messages = warning; ALTER SUBSCRIPTION s DISABLE');
	until_is('s', 'SELECT count(*) FROM pg_replication_slots WHERE active', 0);
	{
		local $ENV{PGOPTIONS} = '-c client_min_messages=warning';
		q1('t', 'DROP SUBSCRIPTION s');
	}
	q1($_, 'DROP TABLE orders') for 's', 't';
	my ($wait, $wal) = create_group();
	push @took, measure_copy('a', 'b', \&join_group);

	my $line = sub {
		my ($figure, $format, $key, $ratio) = @_;
		return [
			"  $figure",
			(map { sprintf $format, $_->{$key} } @took),
			$ratio ? sprintf('%.2f', $took[2]{$key} / $took[0]{$key}) : ''
		];
	};
	my $ours = sub {
		my ($figure, $value) = @_;
		return [ "  $figure", '', '', sprintf('%.2f', $value), '' ];
	};
	return (
		[
			sprintf(
				'%s rows, %.0f MB with four indexes',
				$rows =~ s/(?<=\d)(?=(\d{3})+$)/,/gr, $size),
			('') x 4
		],
		$ours->('create_group(): longest wait of a writer, s', $wait),
		$ours->('create_group(): WAL, MB', $wal),
		$line->('copy: time, s', '%.1f', 'seconds', 1),
		$line->('copy: CPU of both sides, s', '%.1f', 'cpu', 1),
		$line->('copy: WAL, MB', '%.0f', 'wal', 1),
		$line->('copy: disk at its largest, MB', '%.0f', 'disk', 1),
		$line->('copy: private memory of the largest process, MB', '%.0f', 'memory'),
		$line->('copy: columns with statistics', '%d', 'analyzed'),
		$ours->('row states on the new node, MB', size_of('b', '^state') / $mb));
}

# --- do our tables level off? ------------------------------------------------------

my @kinds = (
	[ 'row states', '^state' ],
	[ 'tombstones', '^tombstone' ],
	[ 'change log', '^(log|own)_' ],
	[ 'conflicts', '^conflict' ],
	[ 'all of converge', '.' ]);

# Tombstones are kept for a day, so here they are kept for the time between two samples.
sub updates
{
	fresh_databases();
	Pair::Converge::set_up_nodes('a', 'b');
	q1($_, "ALTER DATABASE shop SET converge.tombstone_retention = '${step}s'") for 'a', 'b';
	for my $server ('a', 'b')
	{
		q1($server, "ALTER SYSTEM SET converge.log_segment_size = '${segment}MB'");
		q1($server, 'SELECT pg_reload_conf()');
	}
	as_app(
		'a', 'CREATE TABLE accounts (id int PRIMARY KEY, balance int, note text);
			CREATE TABLE jobs (id bigserial PRIMARY KEY, note text)');
	as_app('a', 'INSERT INTO accounts SELECT i, 0, md5(i::text) FROM generate_series(1, 100000) i');
	Pair::Converge->new('pg_converge', 'a', 'b')->synced;
	my $script = script('churn', <<'SQL');
\set i random(1, 100000)
UPDATE accounts SET balance = balance + 1 WHERE id = :i;
INSERT INTO jobs (note) VALUES ('to do') RETURNING id AS job \gset
DELETE FROM jobs WHERE id = :job;
SQL
	my $rounds = 0;
	for my $sample (1 .. $samples)
	{
		my @loads = map { start_pgbench($_, '-f', $script, '-R', $rate, '-T', $step, '-c', 2) } 'a',
		  'b';
		$rounds += (finish_pgbench($_))[1] for @loads;
		my $theirs =
		  q1('a', "SELECT pg_total_relation_size('accounts') + pg_total_relation_size('jobs')");
		$results->add_row(
			sprintf('%.3g', $sample * $step / 60),
			$rounds,
			map { sprintf '%.1f', $_ / $mb } $theirs,
			map { size_of('a', $_->[1]) } @kinds);
	}
	return;
}

# --- main --------------------------------------------------------------------------

# The sections of the page by their titles.  One that is not measured now stays as it is.
my @titles = ('The first two nodes', 'Updates and deletes');
my %section;
if (open my $old, '<', "$FindBin::Bin/RESULTS-large.md")
{
	local $/ = undef;
	%section = readline($old) =~ /^## ([^\n]*)\n\n(.*?)\n*(?=^## |\z)/msg;
	close $old;
}

my @heads = (
	[ 'figure', 'pg_dump and psql', 'subscription', 'pg_converge', 'of pg_dump and psql' ],
	[ 'minutes', 'rounds', 'the two tables, MB', map { "$_->[0], MB" } @kinds ]);
my $updates = "updates for $minutes minutes";

# Replace a section of the page with the rows of these parts, if they have any.
sub set_section
{
	my ($number, $options, $text, @parts) = @_;
	my @rows = map { $results->rows($_) } @parts or return;
	$section{ $titles[$number] } = join "\n", $text, Results::markdown($heads[$number], @rows),
	  "Measured with `make bench-large BENCH=\"$options --results\"`:\n",
	  $results->circumstances(grep { $results->rows($_) } @parts);
	return;
}

sub page
{
	set_section(0, "--rows $sizes --minutes 0", <<"PAGE", map { "$_ rows" } @sizes);
`create_group()` runs beside one writer. The copy is `join_group()`, the output of `pg_dump` piped
into `psql`, or the first copy of a subscription with `binary = true` into a table that has its
indexes. WAL, disk and memory are those of the new server. All servers have shared_buffers = 256MB,
fsync = off and default autovacuum, and share the same cores. A figure is the median of the runs,
with the lowest and the highest in parentheses if they differ.
PAGE
	set_section(1, "--rows 0 --minutes $minutes", <<"PAGE", $updates);
Each of two nodes does $rate rounds a second: it updates one of 100,000 rows, inserts a row with a
new key, and deletes it. Autovacuum has its defaults. `converge.tombstone_retention` is $step s
instead of a day, and `converge.log_segment_size` is $segment MB (the default is 64). Sizes are
those of the first node, in one run.
PAGE
	return join '',
	  "# Results of `make bench-large`\n\n"
	  . "Written by `make bench-large BENCH=--results`; do not edit.\n",
	  map { "\n## $_\n\n" . $section{$_} =~ s/\n*\z/\n/r } grep { $section{$_} } @titles;
}

ctl($_, 'start') for @servers;
Results::print_row($heads[0]) if @sizes;
for my $rows (@sizes)
{
	next if !$results->begin("$rows rows");
	$results->add_row(@$_) for copies($rows);
}

# sizes at a fixed rate of writes hardly vary, so one round is enough
if ($minutes > 0 && ($ENV{ROUND} || 1) == 1)
{
	Results::print_row($heads[1]);
	updates() if $results->begin($updates);
}
$results->finish;
