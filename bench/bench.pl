#!/usr/bin/perl
# The measurements of "make bench"; started by run.sh with the servers up:
# plain (without the library), a and b (a group as in the README), and p and q, which
# do the same with another extension, if one was asked for.
#
# Throughput: pgbench, 2 clients, tables of 100,000 rows, fsync = off unless a line
# says otherwise.  In each round plain, the other extension and ours take turns, and what
# was written has arrived before the next one begins; the table shows medians over the rounds
# and of their ratios, with the range.  CPU: user and system time of all processes of the
# servers involved, including what the receiving side needs to catch up.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin;
use Digest::MD5 qw(md5_hex);
use Getopt::Long;
use List::Util qw(max sum);
use Pair;
use Proxy;
use Servers;
use Table;
use Time::HiRes qw(time);

my ($quick, $rounds, $seconds, $only, $peer);
GetOptions('quick' => \$quick, 'rounds=i' => \$rounds, 'seconds=i' => \$seconds, 'only=s' => \$only,
	'peer=s' => \$peer) or exit 1;
$rounds  ||= $quick ? 1 : 3;
$seconds ||= 3;
my %only = map { $_ => 1 } split /,/, $only // '';
my $copy_rows = $quick ? 200_000 : 1_000_000;
my $large     = $quick ? 500_000 : 5_000_000;
my $bulk_rows = $quick ? 100_000 : 500_000;
my $backlog   = $quick ? 40_000 : 200_000;
my $samples   = $quick ? 200 : 500;
my $idle_s    = $quick ? 10 : 30;
$| = 1;

my $ours  = Pair::Converge->new('pg_converge', 'a', 'b');
my $other = $peer ? Pair::Pglogical->new($peer, 'p', 'q') : undef;
my @pairs = grep { defined } $other, $ours;
my $table = Table->new(peer => $peer, rounds => $rounds, seconds => $seconds, quick => $quick);
note "PostgreSQL ${\ q1('plain', 'SHOW server_version') }, $rounds rounds of $seconds s";
$_->set_up for @pairs;
Results::print_row($table->head);

# Begin a part; false if it was not asked for, or is saved.
sub wanted { my ($name) = @_; return (!%only || $only{$name}) && $table->begin($name) }
sub servers { return ('plain', map { ($_->here, $_->there) } @pairs) }
sub migrate { my ($sql) = @_; q1('plain', $sql); $_->migrate($sql) for @pairs; return }

# Make a table everywhere, fill it where it is written to, replicate it.
sub make_table
{
	my ($name, $columns, $fill) = @_;
	migrate("CREATE TABLE $name ($columns)");
	$_->replicate($name) for @pairs;
	q1($_, "INSERT INTO $name $fill") for $fill ? ('plain', map { $_->here } @pairs) : ();
	$_->synced for $fill ? @pairs : ();
	q1($_, "VACUUM ANALYZE $name") for servers();
	return;
}

# --- throughput, CPU, WAL -----------------------------------------------------
# Of one run on a server, and of what follows from it on the other: tps, and of a transaction CPU, the WAL here and that of both.
sub run_load
{
	my ($pair, @args) = @_;
	my $here = $pair ? $pair->here : 'plain';
	my @servers = $pair ? ($here, $pair->there) : $here;
	my ($cpu, $lsn, $lsns) = (cpu(@servers), lsn($here), sum(map { lsn($_) } @servers));
	my ($tps, $n) = pgbench($here, '-c', 2, '-T', $seconds, @args);
	my $wal = lsn($here) - $lsn;
	$pair->synced if $pair;
	return { tps => $tps, cpu => (cpu(@servers) - $cpu) / $n * 1e6, wal => $wal / $n, all => (sum(map { lsn($_) } @servers) - $lsns) / $n };
}

# The WAL of both nodes and what they send to one another.  That is counted in a run of its own, for counting slows them.
sub written_in_all
{
	my ($title, $runs, @args) = @_;
	my %bytes;
	for my $pair (@pairs)
	{
		my $sent = bytes_sent(sub { pgbench($pair->here, '-c', 2, '-t', 2500, @args); $pair->synced }, $pair->here, $pair->there) // return;
		$bytes{ $pair->name } = [ map { $_->{all} + $sent / 5000 } @{ $runs->{ $pair->name } } ];
	}
	$table->medians("$title, WAL of both nodes and what they send, bytes a transaction", '%.0f', \%bytes);
	return;
}

sub throughput
{
	my ($title, $columns, @args) = @_;
	my %runs;
	for my $round (1 .. $rounds)
	{
		push @{ $runs{ $_ ? $_->name : 'plain' } }, run_load($_, @args) for undef, @pairs;
		note "$title, round $round: ", join ', ', map { sprintf '%s %.0f tps', $_, $runs{$_}[-1]{tps} } sort keys %runs;
	}
	my %names = (tps => 'tps', cpu => 'CPU of both nodes, us a transaction', wal => 'WAL of the writer, bytes a transaction');
	for my $c (grep { $names{$_} } @$columns)
	{
		$table->medians("$title, $names{$c}", '%.0f', { map { $_ => [ map { $_->{$c} } @{ $runs{$_} } ] } keys %runs });
	}
	written_in_all($title, \%runs, @args) if grep { $_ eq 'all' } @$columns;
	return;
}

# Capture alone: nobody fetches.
sub capture_alone
{
	my ($title, @args) = @_;
	my %tps;
	ctl($_->there, '-m', 'fast', 'stop') for @pairs;
	for my $round (1 .. $rounds)
	{
		push @{ $tps{ $_ ? $_->name : 'plain' } }, (pgbench($_ ? $_->here : 'plain', '-c', 2, '-T', $seconds, @args))[0] for undef, @pairs;
	}
	ctl($_->there, 'start') for @pairs;
	$_->synced for @pairs;
	$table->medians("$title, the other node down, tps", '%.0f', \%tps);
	return;
}

sub count_syscalls
{
	my ($title, @args) = @_;
	my %calls;
	for my $pair (undef, @pairs)
	{
		my $here = $pair ? $pair->here : 'plain';
		my $n = syscalls(sub { pgbench($here, '-c', 2, '-t', 1000, @args); $pair->synced if $pair }, $here, $pair ? $pair->there : ()) // return;
		$calls{ $pair ? $pair->name : 'plain' } = [ $n / 2000 ];
	}
	$table->medians("$title, system calls of both nodes, a transaction", '%.1f', \%calls);
	return;
}

sub set_fsync
{
	my ($value) = @_;
	for (servers())
	{
		q1($_, "ALTER SYSTEM SET fsync = $value");
		q1($_, 'SELECT pg_reload_conf()');
		until_is($_, 'SHOW fsync', $value);
		q1($_, 'CHECKPOINT');
	}
	return;
}

my $filler = "repeat('f', 84)";
if (wanted('update'))
{
	make_table('u', 'id int PRIMARY KEY, n int, filler text', "SELECT i, 0, $filler FROM generate_series(1, 100000) i");
	my @load = ('-f', script('update', "\\set k random(1, 100000)\nUPDATE u SET n = n + 1 WHERE id = :k;\n"));
	throughput('single-row UPDATE', [qw(tps cpu wal all)], @load);
	capture_alone('single-row UPDATE', @load);
	count_syscalls('single-row UPDATE', @load);
	set_fsync('on');
	throughput('single-row UPDATE, fsync = on', ['tps'], @load);
	set_fsync('off');
}
if (wanted('insert'))
{
	migrate('CREATE SEQUENCE ins_seq CACHE 1000');
	make_table('i', 'id int8 PRIMARY KEY, n int, filler text');
	throughput('single-row INSERT', [qw(tps cpu wal all)],
		'-f', script('insert', "INSERT INTO i VALUES (nextval('ins_seq'), 1, '" . 'f' x 84 . "');\n"));
}

# As applications write: foreign keys, three indexes besides the key, RETURNING.
if (wanted('orders'))
{
	migrate('CREATE SEQUENCE order_ids CACHE 1000');
	make_table('customers', 'id int PRIMARY KEY, name text, balance numeric', "SELECT i, 'customer ' || i, 0 FROM generate_series(1, 100000) i");
	make_table('articles', 'id int PRIMARY KEY, name text', "SELECT i, 'article ' || i FROM generate_series(1, 10000) i");
	make_table('orders', 'id int8 PRIMARY KEY, customer int REFERENCES customers, article int REFERENCES articles, amount numeric, placed_at timestamptz');
	migrate(join ';', map { "CREATE INDEX ON orders ($_)" } qw(customer article placed_at));
	throughput('an order: INSERT and UPDATE with foreign keys, three indexes, RETURNING', [qw(tps cpu wal)], '-f', script('orders', <<'SQL'));
\set customer random(1, 100000)
\set article random(1, 10000)
BEGIN;
INSERT INTO orders VALUES (nextval('order_ids'), :customer, :article, 9.99, now()) RETURNING id;
UPDATE customers SET balance = balance - 9.99 WHERE id = :customer RETURNING balance;
COMMIT;
SQL
}

# One client on each of two nodes, against two on one plain server.  All update
# one row, so every transaction is in conflict with those of the other side.
sub both_sides
{
	my (%tps, @wait);
	for my $round (1 .. $rounds)
	{
		my ($tps) = pgbench('plain', '-c', 2, '-T', $seconds, '-b', 'tpcb-like');
		push @{ $tps{plain} }, $tps;
		my @p = map { start_pgbench($_, '-c', 1, '-T', $seconds, '-b', 'tpcb-like') } qw(a b);
		my @tps = map { (finish_pgbench($_))[0] } @p;
		my $start = time;
		$ours->synced;
		push @wait, time - $start;
		push @{ $tps{pg_converge} }, $tps[0] + $tps[1];
	}
	my $sum = "SELECT sum(abalance) || ' ' || (SELECT count(*) FROM pgbench_history) FROM pgbench_accounts";
	die "the nodes differ\n" unless q1('a', $sum) eq q1('b', $sum);
	$table->medians('TPC-B on both nodes at once, one hot row, sum, tps', '%.0f', \%tps);
	$table->medians('    until both have everything, s', '%.2f', { pg_converge => \@wait });
	return;
}
if (wanted('tpcb'))
{
	my @tables = map { "pgbench_$_" } qw(accounts branches tellers history);
	for my $server (grep { $_ ne $ours->there } servers())
	{
		my $steps = grep({ $_->there eq $server } @pairs) ? 'tp' : 'tpg';
		my $role = $server eq $ours->here ? 'app' : 'postgres';
		my $out = `$bin/pgbench -h $work -p $port{$server} -U $role -i -q -I $steps postgres 2>&1`;
		die "pgbench: $out" if $?;
	}
	$ours->synced;
	if ($other)
	{
		# what was there before is not replicated
		system("$bin/pg_dump -a -t 'pgbench_*' -d '${\ conninfo('p') }' | $bin/psql -Xq -d '${\ conninfo('q') }' >/dev/null") == 0 or die;
		$other->replicate(@tables);
	}
	q1($_, 'VACUUM ANALYZE') for servers();
	throughput('TPC-B', [qw(tps cpu wal all)], '-b', 'tpcb-like');
	throughput('TPC-B, simple protocol', ['tps'], '-b', 'tpcb-like', '-M', 'simple');
	both_sides();
}

# --- keys and values ------------------------------------------------------------

# Both on a, as plain PostgreSQL has no such type: by our functions, and by statements that do the same.
sub stores
{
	my $key = "'key' || :k";
	my %load = (
		put => [ "INSERT INTO kv (key, value) VALUES ($key, converge.set(coalesce((SELECT value FROM kv WHERE key = $key), converge.mvreg()), '1')) "
			  . 'ON CONFLICT (key) DO UPDATE SET value = converge.merge(kv.value, excluded.value) RETURNING value', "SELECT converge.store_put('kv', $key, '1', level => 'one')" ],
		get => [ "SELECT value FROM kv WHERE key = $key", "SELECT converge.store_get('kv', $key, level => 'one')" ]);
	for my $what (qw(put get))
	{
		my %tps;
		my %file = map { $_ => script("$what$_", "\\set k random(1, 100000)\n$load{$what}[$_];\n") } 0, 1;
		for my $round (1 .. $rounds)
		{
			push @{ $tps{ $_ ? 'pg_converge' : 'plain' } }, (pgbench('a', '-c', 2, '-T', $seconds, '-f', $file{$_}))[0] for 0, 1;
			$ours->synced;
		}
		$table->medians("store_$what() of one key at level one, and by a plain statement on the same table, tps", '%.0f', \%tps);
	}
	my @us = map { my $start = time; q1('a', "SELECT count(o) FROM generate_series(1, 100000) k, converge.owners('key' || k) o"); (time - $start) * 10 } 1 .. $rounds;
	$table->medians('converge.owners() of a key, us', '%.1f', { pg_converge => \@us });
	return;
}
if (wanted('store'))
{
	$ours->migrate('CREATE TABLE kv (key text PRIMARY KEY, value converge.mvreg)');
	q1('a', "INSERT INTO kv SELECT 'key' || i, converge.set(converge.mvreg(), '1') FROM generate_series(1, 100000) i");
	$ours->synced;
	q1($_, 'VACUUM ANALYZE kv') for $ours->here, $ours->there;
	stores();
}

# --- large values -----------------------------------------------------------------

my $elements = 100_000;

# One edit after the other in one large value; jsonb where the server has no such type.
sub edits
{
	my ($title, $name, %set) = @_;
	my %ms;
	for my $round (1 .. $rounds)
	{
		for my $server (qw(plain a))
		{
			my $file = script("edit$server", "\\set k random(1, $elements)\n\\set n random(1, 1000000)\nUPDATE $name SET v = $set{$server};\n");
			push @{ $ms{ $server eq 'plain' ? 'plain' : 'pg_converge' } }, 1000 / (pgbench($server, '-c', 1, '-t', 20, '-f', $file))[0];
		}
		$ours->synced;
	}
	$table->medians($title, '%.1f', \%ms);
	return;
}
if (wanted('large'))
{
	my $object = "SELECT jsonb_object_agg('key ' || i, i) FROM generate_series(1, $elements) i";
	my $set = "jsonb_set(v, ARRAY['key ' || :k], to_jsonb(:n::int))";
	for (
		[ 'map', 'ormap', "converge.set_path(v, ARRAY['key ' || :k], to_jsonb(:n::int))" ],
		[ 'cart', 'cart', "converge.add(v, 'key ' || :k, :n)" ],
		[ 'set', 'orset', "v OPERATOR(converge.+) ('element ' || :n)" ])
	{
		my ($what, $type, $edit) = @$_;
		q1('plain', "CREATE TABLE large_$what (id int PRIMARY KEY, v jsonb)");
		$ours->migrate("CREATE TABLE large_$what (id int PRIMARY KEY, v converge.$type)");
		q1('plain', "INSERT INTO large_$what VALUES (1, ($object))");
		q1('a', "INSERT INTO large_$what VALUES (1, " . ($what eq 'set' ? "converge.orset((SELECT array_agg('key ' || i) FROM generate_series(1, $elements) i))" : "($object)::converge.$type") . ')');
		$ours->synced;
		edits("edit of a $what of ${\ ($elements / 1000) } k elements, ms (plain: jsonb)", "large_$what", plain => $set, a => $edit);

		# what the server takes to store any change of so many bytes
		next if q1('plain', "SELECT 'lz4' = ANY (enumvals) FROM pg_settings WHERE name = 'default_toast_compression'") ne 't';
		q1('a', "COPY (SELECT id, v FROM large_$what) TO '$work/large.data' (FORMAT binary)");
		q1('plain', "DROP TABLE large_$what; CREATE TABLE large_$what (id int PRIMARY KEY, v bytea COMPRESSION lz4)");
		q1('plain', "COPY large_$what FROM '$work/large.data' (FORMAT binary)");
		edits('    the same (plain: one byte of a bytea as large)', "large_$what", plain => 'set_byte(v, :k, :n % 256)', a => $edit);
	}

	# 60 MB, of which the server leaves 20 when it compresses them
	my $text = "SELECT repeat(string_agg(md5(i::text), ' '), 10) FROM generate_series(1, 180000) i";
	my %s;
	q1('plain', 'CREATE TABLE large_text (id int PRIMARY KEY, v text)');
	$ours->migrate('CREATE TABLE large_text (id int PRIMARY KEY, v converge.document)');
	for my $round (1 .. $rounds)
	{
		for my $server (qw(plain a))
		{
			my $start = time;
			q1($server, "INSERT INTO large_text VALUES ($round, ($text)::text)");
			push @{ $s{ $server eq 'plain' ? 'plain' : 'pg_converge' } }, time - $start;
		}
		$ours->synced;
	}
	$table->medians('document of 60 MB stored, s (plain: text)', '%.2f', \%s);
}

# --- COPY and memory ------------------------------------------------------------

# A file to load: its name.  The keys are the first numbers, the numbers after those, or uuids.
sub copy_file
{
	my ($rows, $keys) = @_;
	$keys //= 'first';
	my $key = { first => sub { $_ }, next => sub { $rows + $_ }, uuid => sub { md5_hex($_) } }->{$keys};
	my $file = "$work/copy$rows$keys.data";
	return $file if -e $file;
	open my $f, '>', $file or die;
	print $f $key->() . "\t" . $_ * 7 % 1000 . "\trow\n" for 1 .. $rows;
	close $f or die;
	return $file;
}

# The most that a process has had in memory of its own, MiB
sub peak
{
	my ($status) = @_;
	my %kb = $status =~ /^(\w+):\s+(\d+) kB/mg;
	return (($kb{VmHWM} // 0) - ($kb{RssShmem} // 0)) / 1024;
}

# COPY in a session of its own: (seconds, MiB of the backend at its largest)
sub copy
{
	my ($server, $name, $file) = @_;
	my $out = "$work/copy.out";
	open my $p, '|-', "$bin/psql -XqAt -v ON_ERROR_STOP=1 -d '${\ conninfo($server) }' >$out" or die;
	print $p "\\timing on\nCOPY $name FROM '$file';\n\\timing off\nSELECT pg_read_file('/proc/self/status');\n";
	close $p or die;
	open my $f, '<', $out or die;
	local $/ = undef;
	my $text = <$f>;
	close $f;
	my ($ms) = $text =~ /Time: ([\d.]+) ms/;
	return ($ms / 1000, peak($text));
}
if (wanted('copy'))
{
	my (%copy, %arrived);
	my $file = copy_file($copy_rows);
	for my $round (1 .. $rounds)
	{
		# a new table each time: keys that were deleted before cost more
		make_table("c$round", 'id int PRIMARY KEY, n int, t text');
		q1($_, 'CHECKPOINT') for servers();
		push @{ $copy{plain} }, (copy('plain', "c$round", $file))[0];
		$arrived{plain} = $copy{plain};
		for my $pair (@pairs)
		{
			my $start = time;
			push @{ $copy{ $pair->name } }, (copy($pair->here, "c$round", $file))[0];
			$pair->synced;
			push @{ $arrived{ $pair->name } }, time - $start;
		}
	}
	my $k = $copy_rows / 1000;
	$table->medians("COPY of $k k narrow rows, s", '%.2f', \%copy);
	$table->medians("COPY of $k k narrow rows until the other node has them, s", '%.2f', \%arrived);
}

# Much at once: each statement on all servers in turn, and in each round on a new table.
# A statement is [title, SQL, whether to show when the other node has it].
sub at_once
{
	my ($type, $key, @statements) = @_;
	my (%s, %arrived);
	for my $round (1 .. $rounds)
	{
		my $name = "bulk_$type$round";
		make_table($name, "id $type PRIMARY KEY, n int, t text", "SELECT $key, i * 7 % 1000, 'row' FROM generate_series(1, $bulk_rows) i");
		for my $statement (@statements)
		{
			for my $pair (undef, @pairs)
			{
				my ($start, $who) = (time, $pair ? $pair->name : 'plain');
				q1($pair ? $pair->here : 'plain', sprintf $statement->[1], $name);
				push @{ $s{$statement}{$who} }, time - $start;
				$pair->synced if $pair;
				push @{ $arrived{$statement}{$who} }, time - $start;
			}
		}
	}
	for (@statements)
	{
		$table->medians(sprintf($_->[0], $bulk_rows / 1000), '%.2f', $s{$_});
		$table->medians('    until the other node has it, s', '%.2f', $arrived{$_}) if $_->[2];
	}
	return;
}
if (wanted('bulk'))
{
	my %copy = map { $_ => "COPY %1\$s FROM '${\ copy_file($bulk_rows, $_) }'" } qw(first next uuid);
	at_once('int', 'i',
		[ 'UPDATE of %s k rows in one statement, s', 'UPDATE %1$s SET n = n + 1' ],
		[ 'TRUNCATE and COPY of %s k rows in one transaction, s', "BEGIN; TRUNCATE %1\$s; $copy{first}; COMMIT", 1 ],
		[ 'DELETE of %s k rows, s', 'DELETE FROM %1$s', 1 ],
		[ 'COPY of %s k rows that were deleted, s', $copy{first}, 1 ],
		[ 'TRUNCATE of %s k rows, s', 'TRUNCATE %1$s' ],
		[ 'COPY of %s k new rows after all these deletes, s', $copy{next} ]);
	at_once('uuid', 'md5(i::text)::uuid',
		[ 'with uuids for keys, DELETE of %s k rows, s', 'DELETE FROM %1$s' ],
		[ 'with uuids for keys, COPY of %s k rows that were deleted, s', $copy{uuid} ]);
}
if (wanted('memory'))
{
	my $file = copy_file($large);
	make_table('m', 'id int PRIMARY KEY, n int, t text');
	my $pid = q1('b', "SELECT pid FROM pg_stat_activity WHERE backend_type LIKE 'pg_converge receiver%' LIMIT 1");

	# the receiver forgets how large it was in earlier measurements
	system("echo 5 >/proc/$pid/clear_refs") == 0 or die "could not reset the peak memory of the receiver\n";
	my %mib = (plain => [ (copy('plain', 'm', $file))[1] ], pg_converge => [ (copy('a', 'm', $file))[1] ]);
	$ours->synced;
	$table->medians("COPY of ${\ ($large / 1000) } k rows, memory of the backend at its largest, MiB", '%.0f', \%mib);
	$table->medians('    the same of the receiver, MiB', '%.0f', { pg_converge => [ peak(scalar `cat /proc/$pid/status`) ] });
	unlink $file;
}

# --- a backlog -----------------------------------------------------------------------
if (wanted('apply'))
{
	make_table('r', 'id int PRIMARY KEY, n int, filler text', "SELECT i, 0, $filler FROM generate_series(1, 100000) i");
	my $file = script('apply', "\\set k random(1, 100000)\nUPDATE r SET n = n + 1 WHERE id = :k;\n");
	my %rate;
	for my $round (1 .. $rounds)
	{
		for my $pair (@pairs)
		{
			$pair->pause;
			pgbench($pair->here, '-c', 4, '-j', 2, '-t', $backlog / 4, '-f', $file);
			my $start = time;
			$pair->resume;
			$pair->synced;
			push @{ $rate{ $pair->name } }, $backlog / (time - $start);
		}
	}
	$table->medians('backlog of ' . $backlog / 1000 . ' k transactions applied, rows/s', '%.0f', \%rate);
}

# --- latency and rest ----------------------------------------------------------------
# Asked by a client that does nothing else, or by a loop in the server, as by an application that polls.
if (wanted('latency'))
{
	make_table('lat', 'id int8 PRIMARY KEY');
	$_->migrate('CREATE FUNCTION await(bigint) RETURNS int LANGUAGE plpgsql AS $$ BEGIN LOOP PERFORM FROM lat WHERE id = $1; '
		  . 'IF FOUND THEN RETURN 1; END IF; END LOOP; END $$') for @pairs;
	my $id = 1;
	for my $way ([ 'client', 5, 5, 'rows 5 ms apart, asked by a client' ], [ 'server', 20, 60, 'commit included, rows 20 to 60 ms apart, asked by a loop in the server' ])
	{
		my ($how, $least, $most, $title) = @$way;
		my %figure;
		for my $round (1 .. $rounds)
		{
			for my $pair (@pairs)
			{
				my @us = split ' ', `$work/latency $how '${\ conninfo($pair->here) }' '${\ conninfo($pair->there) }' $samples $least $most $id`;
				die "latency failed\n" unless @us == 3;
				$id += $samples;
				push @{ $figure{$_}{ $pair->name } }, shift(@us) / 1000 for qw(p50 p95 p99);
			}
		}
		$table->medians("idle latency, $title, ms: $_", '%.2f', $figure{$_}) for qw(p50 p95 p99);
	}
}
if (wanted('idle'))
{
	my $xid = 'SELECT pg_snapshot_xmax(pg_current_snapshot())';
	my ($start, $cpu) = (q1('a', $xid), cpu('a', 'b'));
	sleep $idle_s;
	$table->medians('idle node, transactions that write, per minute', '%.0f', { pg_converge => [ (q1('a', $xid) - $start) * 60 / $idle_s ] });
	$table->medians('    CPU of a node, ms per minute', '%.0f', { pg_converge => [ (cpu('a', 'b') - $cpu) / 2 * 1000 * 60 / $idle_s ] });
}

# --- tables compared and taken over ------------------------------------------------------
if (wanted('compare'))
{
	my $rows = $copy_rows;
	my $k = $rows / 1000;
	make_table('cmp', 'id int PRIMARY KEY, n int, t text', "SELECT i, i, 'row' FROM generate_series(1, $rows) i");
	q1($_, 'ALTER DATABASE postgres SET converge.tombstone_retention = 3600') for qw(a b);

	# through a proxy that counts: seconds, what was found, bytes, round trips
	$port{proxy} = 9;
	my $proxy = Proxy->new("$work/.s.PGSQL.$port{proxy}", "$work/.s.PGSQL.$port{b}");
	$proxy->command('meter', 'converge.digests');
	my $timed = sub {
		my ($sql) = @_;
		my $start = time;
		my $result = q1('a', "SET converge.peers = 'b=${\ conninfo('proxy') } user=replicator'; $sql");
		my ($took, @counts) = (time - $start);
		Time::HiRes::sleep(0.01) until @counts = $proxy->command('metered');
		return ($took, $result, @counts);
	};
	my $show = sub {
		my ($title, @runs) = @_;
		my %figure = ('s' => [ '%.2f', 0, 1 ], 'KiB' => [ '%.1f', 2, 1024 ], 'round trips' => [ '%.0f', 3, 1 ]);
		for ('s', 'KiB', 'round trips')
		{
			my ($format, $i, $unit) = @{ $figure{$_} };
			$table->medians("$title, $_", $format, { pg_converge => [ map { $_->[$i] / $unit } @runs ] });
		}
	};
	my $count = "SELECT count(*) FROM converge.compare('cmp', 'b')";
	$show->("two equal tables of $k k rows compared", map { [ $timed->($count) ] } 1 .. $rounds);
	q1('b', "SET converge.always_capture = off; SET session_replication_role = replica; DELETE FROM cmp WHERE id % ($rows / 10) = 0");
	my @runs = map { [ $timed->($count) ] } 1 .. $rounds;
	$show->("$runs[0][1] of $k k rows differ: found", @runs);
	q1('b', 'SET converge.always_capture = off; SET session_replication_role = replica; DELETE FROM cmp WHERE id % 8 = 0');
	my @repair = $timed->("SELECT converge.repair('cmp', 'b')");
	$ours->synced;
	$table->medians("$repair[1] of $k k rows differ: found and repaired, s", '%.2f', { pg_converge => [ $repair[0] ] });
}

# Tables are compared all the time, and the worker rests for as long as it does else.
if (wanted('comparing'))
{
	make_table('cmping', 'id int PRIMARY KEY, n int, filler text', "SELECT i, 0, $filler FROM generate_series(1, 100000) i");
	$ours->keep_only('cmping');
	my $file = script('comparing', "\\set k random(1, 100000)\nUPDATE cmping SET n = n + 1 WHERE id = :k;\n");
	my %tps;
	for my $round (1 .. $rounds)
	{
		for my $interval (0, '1s')
		{
			q1('a', "ALTER DATABASE postgres SET converge.compare_interval = '$interval'");
			until_is('a', 'SELECT node_name FROM converge.node_info()', 'a');
			$ours->synced;
			push @{ $tps{$interval} }, (pgbench('a', '-c', 2, '-T', 4 * $seconds, '-f', $file))[0];
			$ours->synced;
		}
	}
	my $compared = q1('a', "SELECT compared_at IS NOT NULL FROM converge.stat_compare WHERE \"table\" = 'cmping'::regclass");
	note 'no comparison has ended in that time, so there is no figure' if $compared ne 't';
	q1('a', 'ALTER DATABASE postgres RESET converge.compare_interval');
	$table->medians('single-row UPDATE without and with tables being compared all the time, tps', '%.0f',
		{ plain => $tps{0}, pg_converge => $tps{'1s'} }) if $compared eq 't';
}
if (wanted('join'))
{
	# the rows of a table, from server to server: by COPY, and by a node that joins
	my $rows = $copy_rows;
	q1($_, 'CREATE DATABASE joiner') for qw(plain b);
	($port{j}, $database{j}) = ($port{b}, 'joiner');
	($port{c}, $database{c}) = ($port{plain}, 'joiner');
	my $columns = 'id int PRIMARY KEY, n int, t text';
	make_table('jo', $columns, "SELECT i, i, 'row' FROM generate_series(1, $rows) i");
	q1('c', "CREATE TABLE jo ($columns)");
	my $start = time;
	system("$bin/psql -XqAt -d '${\ conninfo('plain') }' -c 'COPY jo TO STDOUT' | $bin/psql -Xq -d '${\ conninfo('c') }' -c 'COPY jo FROM STDIN'") == 0 or die;
	my $copy = time - $start;
	$ours->keep_only('jo');
	Pair::Converge::prepare_node('j');
	$start = time;
	Pair::Converge::join_node('j', 'a');
	my $join = time - $start;
	die "not all rows have come\n" unless q1('j', 'SELECT count(*) FROM jo') == $rows;
	$table->medians("${\ ($rows / 1000) } k narrow rows taken over by join_group(), and by COPY from server to server, s", '%.2f',
		{ plain => [$copy], pg_converge => [$join] });

	# what follows is about two nodes, and this one would work on b's server
	q1('j', 'SELECT converge.leave_group()');
	q1('b', 'DROP DATABASE joiner WITH (FORCE)');
	$ours->synced;
}

# --- is all well? -------------------------------------------------------------------------
if (wanted('check'))
{
	my $tables = 500;
	$ours->migrate("DO \$\$ BEGIN FOR i IN 1 .. $tables LOOP
		EXECUTE format('CREATE TABLE many_%s (id int PRIMARY KEY, other int REFERENCES many_%s, v text)', i, i);
		COMMIT; END LOOP; END \$\$");
	my @s = map { my $start = time; q1('a', 'SELECT count(*) FROM converge.check()'); time - $start } 1 .. $rounds;
	$table->medians("converge.check() with $tables tables, s", '%.2f', { pg_converge => \@s });
}

# --- many tables -----------------------------------------------------------------
if (wanted('tables'))
{
	my $each = sub { my ($sql) = @_; return "DO \$\$ BEGIN FOR i IN 1 .. 1000 LOOP EXECUTE format(\$q\$$sql\$q\$, i); COMMIT; END LOOP; END \$\$" };
	migrate('CREATE SCHEMA turns');
	as_app($ours->here, "SELECT converge.replicate_schema('turns', future => true)");
	migrate($each->('CREATE TABLE turns.t%s (id int PRIMARY KEY, v int)'));
	q1($other->here, "SELECT pglogical.replication_set_add_all_tables('default', '{turns}')") if $other;
	q1($_, $each->('INSERT INTO turns.t%s SELECT g, 0 FROM generate_series(1, 100) g')) for 'plain', map { $_->here } @pairs;
	$_->synced for @pairs;
	throughput('UPDATE of 1,000 tables in turn', [qw(tps cpu)], '-M', 'simple',
		'-f', script('tables', "\\set i random(1, 1000)\n\\set k random(1, 100)\nUPDATE turns.t:i SET v = v + 1 WHERE id = :k;\n"));
}

# --- many sessions ---------------------------------------------------------------

# How much speed is left with more of them, where commits wait for the other node, and on a plain server.
if (!$quick && wanted('sessions'))
{
	my @sessions = (100, 1000);
	ctl($_, '-m', 'fast', '-o', "-c max_connections=${\ ($sessions[1] + 100) }", 'restart') for qw(plain a b);
	make_table('many_sessions', 'id int PRIMARY KEY, n int, filler text', "SELECT i, 0, $filler FROM generate_series(1, 100000) i");
	my $file = script('sessions', "\\set k random(1, 100000)\nUPDATE many_sessions SET n = n + 1 WHERE id = :k;\n");
	my (%tps, %left);
	for my $server ((qw(plain a)) x $rounds)
	{
		local $ENV{PGOPTIONS} = '-c client_min_messages=error -c converge.write_consistency=quorum';
		my $name = $server eq 'plain' ? 'plain' : 'pg_converge';
		push @{ $tps{$_}{$name} }, steady_tps($server, $_, max(150, 50_000 / $_), '-f', $file) for @sessions;
		push @{ $left{$name} }, $tps{ $sessions[1] }{$name}[-1] / $tps{ $sessions[0] }{$name}[-1];
	}
	$ours->synced;
	$table->medians("commits at quorum with $_ warm sessions (plain: without), tps", '%.0f', $tps{$_}) for @sessions;
	$table->medians("    $sessions[1] sessions, of $sessions[0]", '%.2f', \%left);
}

# --- row states in a column, and outside -------------------------------------

# One table for each place on a, and a plain one; they take turns.
sub places
{
	my ($title, $width, $rows) = @_;
	my (%file, %tps, %wal);
	for my $place (qw(plain column outside))
	{
		my $server = $place eq 'plain' ? 'plain' : 'a';
		my $name = "${place}_${width}_$rows";
		my $text = $width - 36;
		my $create = "CREATE TABLE $name (id int PRIMARY KEY, n int, filler text)";
		$server eq 'a' ? as_app('a', $create) : q1($server, $create);
		q1('a', "SELECT converge.move_state('$name', 'column')") if $place eq 'column';
		q1($server, "INSERT INTO $name SELECT i, 0, repeat('f', $text) FROM generate_series(1, $rows) i");
		q1($server, "UPDATE $name SET n = 1");    # outside, each row has an entry of its own now
		q1($server, "VACUUM ANALYZE $name");
		$file{$place} = script($name, "\\set k random(1, $rows)\nUPDATE $name SET n = n + 1 WHERE id = :k;\n");
	}
	q1('a', 'VACUUM converge.states');
	for my $round (1 .. $rounds)
	{
		for my $place (qw(plain column outside))
		{
			my $server = $place eq 'plain' ? 'plain' : 'a';
			q1($server, 'CHECKPOINT');
			my $lsn = lsn($server);
			my ($tps, $n) = pgbench($server, '-c', 2, '-T', $seconds, '-f', $file{$place});
			push @{ $tps{$place} }, $tps;
			push @{ $wal{$place} }, (lsn($server) - $lsn) / $n;
		}
		note "$title, round $round: ", join ', ', map { sprintf '%s %.0f tps', $_, $tps{$_}[-1] } sort keys %tps;
	}
	for my $place (qw(column outside))
	{
		$table->medians("$title, row states $place, tps", '%.0f', { plain => $tps{plain}, pg_converge => $tps{$place} });
		$table->medians("$title, row states $place, WAL with full pages, bytes", '%.0f', { plain => $wal{plain}, pg_converge => $wal{$place} });
	}
	return;
}

# The last part: b does not come back.
if (wanted('state'))
{
	ctl('b', '-m', 'fast', 'stop');
	places('UPDATE of 100-byte rows', 100, 100_000);
	places('UPDATE of 1 kB rows', 1000, 50_000);
	if (!$quick)
	{
		ctl($_, '-m', 'fast', '-o', '-c shared_buffers=32MB', 'restart') for qw(plain a);
		places('UPDATE of 100-byte rows, table larger than shared_buffers', 100, 400_000);
		places('UPDATE of 1 kB rows, table larger than shared_buffers', 1000, 60_000);
	}
}

$table->finish;
