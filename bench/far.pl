#!/usr/bin/perl
# The measurements of "make bench-far"; started by far.sh, which has made the servers.
#
# Each system has a pair of servers, of which "here" is written to, and lines between them
# (Proxy.pm).  Where the line is the limit the systems run at the same time, each on lines of its
# own; where CPU counts they take turns.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin, "$FindBin::Bin/../test/torture/lib";
use Getopt::Long;
use List::Util qw(max sum uniq);
use Pair;
use POSIX ();
use Proxy;
use Results;
use Servers;
use SlowDisk;
use Time::HiRes qw(sleep time);
use Torture::Wire;

my ($only, $alone);
GetOptions('only=s' => \$only, 'alone' => \$alone) or exit 1;
$| = 1;

my $ours = Pair::Converge->new('pg_converge', 'a', 'b');
my @pairs = (
	$alone
	? ()
	: ( Pair::Subscription->new('subscription', 's', 't'),
		Pair::Pglogical->new('pglogical', 'p', 'q')),
	$ours);
my @columns = ((map { $_->name } @pairs), 'one server');
my %line;
my $results =
  Results->new(options => "@columns", beside => $alone ? '' : 'pglogical', page => \&page);

# --- servers and lines -------------------------------------------------------------

# Start servers, with a line from each to each other one.
sub start_servers
{
	my @servers = @_;
	for my $from (@servers)
	{
		ctl($from, 'start');
		for my $to (grep { $_ ne $from } @servers)
		{
			$port{"$from>$to"} = 100 + keys %line;
			$line{"$from>$to"} =
			  Proxy->new("$work/.s.PGSQL.$port{\"$from>$to\"}", "$work/.s.PGSQL.$port{$to}");
			$line{"$from>$to"}->command('shape', 0);
		}
	}
	return;
}

sub lines_of
{
	my ($pair) = @_;
	return @line{ $pair->here . '>' . $pair->there, $pair->there . '>' . $pair->here };
}

sub carried
{
	return sum map { $_->command('carried') } @_;
}

sub shape
{
	my @shape = @_;
	$_->command('shape', @shape) for map { lines_of($_) } @pairs;
	return;
}

sub make_table
{
	my ($name, $definition, @for) = @_;
	for my $pair (@for ? @for : @pairs)
	{
		$pair->migrate("CREATE TABLE $name $definition");
		$pair->replicate($name);
		$pair->synced;
	}
	return;
}

# The seconds until a condition holds, as a loop in the server sees it; undef if not within the
# limit.
sub seconds_until
{
	my ($server, $condition, $limit) = @_;
	my $start = time;
	q1($server, <<"SQL");
DO \$\$ BEGIN
	WHILE NOT ($condition) AND clock_timestamp() < statement_timestamp() + interval '$limit s' LOOP
		COMMIT;
		PERFORM pg_sleep(0.01);
	END LOOP;
END \$\$;
SQL
	my $seconds = time - $start;
	return q1($server, "SELECT $condition") eq 't' ? $seconds : undef;
}
sub has_row { my ($table, $id) = @_; return "EXISTS (SELECT FROM $table WHERE id = $id)" }

# Rows first .. last of 1 kB that cannot be compressed.
sub random_rows
{
	my ($first, $last) = @_;
	return
		"SELECT i, (SELECT string_agg(sha512(int8send(i * 16::int8 + j)), '') "
	  . "FROM generate_series(0, 15) j) "
	  . "FROM generate_series($first, $last) i";
}

# Run a statement for k = 0 .. count - 1, each in a transaction of its own.
sub commit_each
{
	my ($server, $count, $sql) = @_;
	return q1($server,
		"DO \$\$ BEGIN FOR k IN 0 .. $count - 1 LOOP $sql; COMMIT; END LOOP; END \$\$");
}

# --- figures -----------------------------------------------------------------------

# These two call a function for each pair, and return the lists of texts that it gives.
sub in_turn
{
	my ($measure) = @_;
	return { map { $_->name => [ $measure->($_) ] } @pairs };
}

sub at_once
{
	my ($measure) = @_;
	my (%from, %figures);
	for my $pair (@pairs)
	{
		next if open($from{ $pair->name }, '-|') // die "fork: $!\n";
		print join "\n", eval { $measure->($pair) };
		warn $@ if $@;
		POSIX::_exit($@ ? 1 : 0);
	}
	for my $name (keys %from)
	{
		chomp(@{ $figures{$name} } = readline $from{$name});
		close $from{$name} or die "the measurement of $name has failed\n";
	}
	return \%figures;
}

# Add rows to the table, with these titles, in the order of the lists.
sub report
{
	my ($figures, @titles) = @_;
	for my $i (0 .. $#titles)
	{
		$results->add_row($titles[$i], map { $figures->{$_}[$i] } @columns);
	}
	return;
}
sub seconds { my ($s, $limit) = @_; return defined $s ? sprintf('%.1f', $s) : "not in $limit" }
sub megabytes { return sprintf '%.1f', $_[0] / 1e6 }

# --- the measurements --------------------------------------------------------------

sub long_line
{
	make_table('orders', '(id int PRIMARY KEY, items text)');
	my $items =
		"SELECT json_agg(json_build_object('article', (i * 6151 + j * 92821) % 50000, "
	  . "'quantity', 1 + j % 5, "
	  . "'state', 'ready to ship', 'price', i * j % 9000)) FROM generate_series(1, 12) j";
	shape(150);
	my $figures = in_turn(
		sub {
			my ($pair) = @_;
			$pair->pause;
			commit_each($pair->here, 600,
					"INSERT INTO orders SELECT i, ($items) "
				  . "FROM generate_series(100 * k, 100 * k + 99) i");
			my $before = carried(lines_of($pair));
			$pair->resume;
			seconds_until($pair->there, has_row('orders', 0), 30);
			return seconds(seconds_until($pair->there, has_row('orders', 59999), 30), 30),
			  megabytes(carried(lines_of($pair)) - $before);
		});
	my $copy = 'COPY orders (id, items) TO STDOUT';
	my $packed = `$bin/psql -XqAt -d '${\ conninfo('a') }' -c '$copy' | gzip -1 | wc -c`;
	report(
		$figures,
		'150 ms, a backlog of 60 MB: from its first row to its last, s',
		sprintf('    MB on the line (the rows under gzip -1: %s)', megabytes($packed)));
	return;
}

sub busy_line
{
	make_table('events',
		'(id uuid PRIMARY KEY DEFAULT gen_random_uuid(), at timestamptz DEFAULT clock_timestamp())'
	);
	q1($_->there, <<'SQL') for @pairs;
SET converge.replicate_ddl = off;
CREATE UNLOGGED TABLE ages (ms float8);
GRANT INSERT ON ages TO app;
CREATE FUNCTION note_age() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
	INSERT INTO public.ages VALUES (1000 * extract(epoch FROM clock_timestamp() - NEW.at));
	RETURN NULL;
END $$;
CREATE TRIGGER note_age AFTER INSERT ON events FOR EACH ROW EXECUTE FUNCTION note_age();
ALTER TABLE events ENABLE REPLICA TRIGGER note_age;
SQL
	my @insert = ('-f', script('event', "INSERT INTO events DEFAULT VALUES;\n"));
	shape(150);
	my $figures = in_turn(
		sub {
			my ($pair) = @_;
			pgbench($pair->here, '-c', 4, '-R', 500, '-T', 4, @insert);
			my @ages = split /\|/,
			  q1(
				$pair->there,
				'SELECT '
				  . join(', ',
					map { "round(percentile_cont($_) WITHIN GROUP (ORDER BY ms))" } 0.5, 0.95)
				  . ' FROM ages');
			my $load = start_pgbench($pair->here, '-c', 4, '-R', 500, '-T', 4, @insert);
			local $ENV{PGOPTIONS} =
			  $pair == $ours ? '-c converge.write_consistency=all' : '-c synchronous_commit=on';
			my $out = join '',
			  readline start_pgbench($pair->here, '-c', 20, '-R', 40, '-T', 3, @insert);
			finish_pgbench($load);
			my ($latency, $late) = $out =~ /latency average = ([\d.]+).*schedule lag: avg ([\d.]+)/s
			  or die "pgbench: $out";
			return @ages, sprintf '%.0f', $latency - $late;
		});
	report($figures, '150 ms, 500 commits a second: age of a row when it is applied, p50, ms',
		'    p95, ms', '    a commit that waits for the other node, ms');
	return;
}

# Restart the servers of a pair with these options; on disks if they are given.
sub restart
{
	my ($pair, $options, @disks) = @_;
	my @servers = ($pair->here, $pair->there);
	ctl($_, '-m', 'fast', 'stop') for reverse @servers;
	for my $server (@servers)
	{
		my $start = sub { ctl($server, '-o', $options, 'start') };
		@disks ? shift(@disks)->start($start) : $start->();
	}
	$pair->synced;
	return;
}

# The table has ten times the size of shared_buffers and of the disk's cache.  With fewer rows its
# index and its row states would stay in memory.
sub slow_disk
{
	my ($rows, $limit) = (300_000, 25);
	my $update =
	  script('cold', "\\set k random(1, $rows)\nUPDATE cold SET n = n + 1 WHERE id = :k;\n");
	make_table('cold', '(id int PRIMARY KEY, n int, pad text) WITH (fillfactor = 30)');
	my $figures = in_turn(
		sub {
			my ($pair) = @_;
			my @disks = map { SlowDisk->new($work, $_) } $pair->here, $pair->there;
			q1($pair->here,
				"INSERT INTO cold SELECT i, 0, repeat('x', 400) FROM generate_series(1, $rows) i");
			$pair->synced;
			q1($_, 'VACUUM cold') for $pair->here, $pair->there;
			restart($pair, '-c shared_buffers=32MB', @disks);
			$_->slow(1000, 32) for @disks;
			my $start = time;
			my (undef, $written) = pgbench($pair->here, '-c', 32, '-T', 10, '-f', $update);
			q1($pair->here, 'INSERT INTO cold VALUES (0, 0)');
			my $done = seconds_until($pair->there, has_row('cold', 0), $limit - (time - $start));
			my $seconds = time - $start;
			my $applied = q1($pair->there, 'SELECT sum(n) FROM cold');
			$_->fast for @disks;
			$pair->synced;
			restart($pair, '');
			return sprintf('%.0f', $written / 10), sprintf('%.0f', $applied / $seconds),
			  seconds($done && $seconds, $limit);
		});
	report(
		$figures,
		'a read takes 1 ms, 32 clients update for 10 s: written a second',
		'    applied a second',
		'    all is applied after, s');
	return;
}

# Break a pair's lines every 12 s until a condition holds there: (seconds, MB).
sub despite_breaks
{
	my ($pair, $condition) = @_;
	my ($start, $before, $done) = (time, carried(lines_of($pair)));
	for (1 .. 3)
	{
		last if $done = seconds_until($pair->there, $condition, 12);
		$_->command('reset') for lines_of($pair);
	}
	return seconds($done && time - $start, 36), megabytes(carried(lines_of($pair)) - $before);
}

sub line_that_breaks
{
	make_table('large', '(id int PRIMARY KEY, v bytea)');
	shape(40, 1000);
	report(
		at_once(
			sub {
				q1($_[0]->here, 'INSERT INTO large ' . random_rows(1, 20_000));
				despite_breaks($_[0], has_row('large', 1));
			}),
		'1 MB/s, broken every 12 s: a transaction of 20 MB, s',
		'    MB on the line');
	shape(0);
	$_->synced for @pairs;

	$ours->keep_only('large');
	shape(40, 1000);
	q1('b', "SELECT converge.join('a', false)");
	report(
		{
			pg_converge =>
			  [ despite_breaks($ours, "(SELECT state = 'done' FROM converge.stat_join)") ]
		},
		'    a join of these rows, s',
		'    MB on the line');
	shape(0);
	until_is('b', 'SELECT state FROM converge.stat_join', 'done');
	return;
}

sub behind_a_batch
{
	make_table($_, '(id int PRIMARY KEY, v bytea)') for qw(batch small);
	my $rows = random_rows('1000 * n', '1000 * n + 999');
	shape(40, 2000);
	my $figures = at_once(
		sub {
			my ($pair) = @_;
			q1( $pair->here,
				"DO \$\$ BEGIN FOR n IN 0 .. 39 LOOP INSERT INTO batch $rows;
					PERFORM pg_sleep(0.55); END LOOP; END \$\$"
			);
			q1($pair->here, 'INSERT INTO small VALUES (1)');
			return seconds(seconds_until($pair->there, has_row('small', 1), 30), 30);
		});
	report($figures, '2 MB/s: a small commit after a long one of 40 MB arrives after, s');
	return;
}

sub thin_line
{
	my @states;
	make_table('thin', '(id int PRIMARY KEY, v bytea)');
	shape(300, 32);
	my $figures = at_once(
		sub {
			my ($pair) = @_;
			my ($start, $done) = (time);
			q1($pair->here, 'INSERT INTO thin ' . random_rows(1, 640));
			until (($done = seconds_until($pair->there, has_row('thin', 1), 2))
				  || time > $start + 40)
			{
				push @states,
				  map { q1($_, 'SELECT state FROM converge.sync_verdict()') }
				  $pair == $ours ? qw(a b) : ();
			}
			return seconds($done && time - $start, 40), join ', ', uniq sort @states;
		});
	report(
		$figures,
		'256 kbit/s, 300 ms: a transaction of 640 kB (the line needs 20.5), s',
		'    what the nodes call it meanwhile');
	return;
}

# The others skip an update of a row that is missing.
sub round_trips
{
	make_table('lost', '(id int PRIMARY KEY, n int, pad text)', $ours);
	q1('a', "INSERT INTO lost SELECT i, 0, 'row' FROM generate_series(0, 299) i");
	$ours->synced;
	q1( 'b',
		'SET client_min_messages = error; SET converge.always_capture = off;
		SET session_replication_role = replica; DELETE FROM lost'
	);
	shape(100);
	commit_each('a', 300, 'UPDATE lost SET n = 1 WHERE id = k');
	report({ pg_converge => [ seconds(seconds_until('b', has_row('lost', 299), 45), 45) ] },
		'100 ms: updates of 300 rows that have to be fetched, s');
	return;
}

sub mesh_bytes
{
	my @nodes = qw(m1 m2 m3 m4);
	start_servers(@nodes);
	my @lines = @line{ grep { /^m/ } keys %line };
	Pair::Converge::set_up_nodes(@nodes);
	Pair::Converge->new('mesh', 'm1', 'm4')
	  ->migrate('CREATE TABLE t (id int PRIMARY KEY, v bytea)');
	ctl('m4', '-m', 'fast', 'stop');
	commit_each('m1', 500, 'INSERT INTO t ' . random_rows('20 * k', '20 * k + 19'));
	seconds_until($_, has_row('t', 9999), 30) for qw(m2 m3);
	$_->command('shape', 80) for @lines;
	my $before = carried(@lines);
	ctl('m4', 'start');
	my $done = seconds_until('m4', has_row('t', 9999), 30);
	sleep 2;    # for what is still under way
	report(
		{
			pg_converge =>
			  [ $done ? sprintf('%.2f', (carried(@lines) - $before) / 10_240_000) : 'not in 30 s' ]
		},
		'80 ms, a node returns to three peers: bytes on the lines for each that it lacks');
	ctl($_, '-m', 'immediate', 'stop') for @nodes;
	return;
}

my @MIGRATIONS = (
	'ALTER TABLE account ADD note text',
	'ALTER TABLE account ADD level int NOT NULL DEFAULT 1',
	'CREATE INDEX ON account (level)',
	'ALTER TABLE account ADD CHECK (level > 0)',
	'ALTER TABLE account RENAME note TO remark',
	q{ALTER TABLE account ALTER remark SET DEFAULT 'new'; UPDATE account SET remark = 'old'},
	'ALTER TABLE account ALTER level TYPE bigint',
	'CREATE TABLE invoice (id int PRIMARY KEY, account int REFERENCES account)',
	'ALTER TABLE account ADD opened timestamptz DEFAULT now()',
	'ALTER TABLE account DROP remark');

sub session
{
	my ($server) = @_;
	return Torture::Wire->connect(
		dir => $work,
		port => $port{$server},
		user => 'app',
		dbname => 'postgres',
		timeout => 120) // die "$server takes no connection\n";
}

# Call a function in a process of its own.  Returns a function that waits for the numbers that it
# returns.
sub in_background
{
	my ($function) = @_;
	my $pid = open(my $from, '-|') // die "fork: $!\n";
	return sub {
		my @numbers = split ' ', <$from> // '';
		close $from or die "a client has failed\n";
		return \@numbers;
	  }
	  if $pid;
	print join ' ', eval { $function->() };
	warn $@ if $@;
	POSIX::_exit($@ ? 1 : 0);
}

# Read an account and then update it, as an ORM does, until a file exists.  Returns how many
# transactions have failed, and the seconds that the longest one has waited for the server.
sub orm_client
{
	my ($server, $id, $stop) = @_;
	my ($session, $failed, $longest) = (session($server), 0, 0);
	until (-e $stop)
	{
		my $waited = 0;
		for my $sql ("BEGIN; SELECT balance FROM account WHERE id = $id",
			"UPDATE account SET balance = balance + 1 WHERE id = $id; COMMIT")
		{
			sleep 0.02;
			my $start = time;
			my $answer = $session->query($sql);
			$waited += time - $start;
			die "$server: $answer->{message}\n" if $answer->{status} eq 'lost';
			next if $answer->{status} eq 'ok';
			$failed++;
			$session->query('ROLLBACK');
			last;
		}
		$longest = max($longest, $waited);
	}
	return $failed, $longest;
}

# Run the migrations as a careful tool does: each with a lock_timeout, and again after a second if
# it fails for a lock.
sub migration_tool
{
	my ($server) = @_;
	my ($session, $retries) = (session($server), 0);
	for my $version (1 .. @MIGRATIONS)
	{
		sleep 0.2;
		my $answer =
		  $session->query("BEGIN; SET LOCAL lock_timeout = '2s'; $MIGRATIONS[$version - 1]; "
			  . "INSERT INTO schema_migrations VALUES ($version); COMMIT");
		next if $answer->{status} eq 'ok';
		die "$server: migration $version: $answer->{message}\n"
		  if $answer->{sqlstate} !~ /^(55P03|40P01|40001)$/ || ++$retries > 20;
		$session->query('ROLLBACK');
		sleep 0.8;
		redo;
	}
	return;
}

# What clients here and there feel of the migrations here, while a reader there has the table for so
# many seconds.
sub feel_migrations
{
	my ($here, $there, $reader_seconds, $synced) = @_;
	my $stop = "$work/stop";
	unlink $stop;
	as_app($here,
			'CREATE TABLE schema_migrations (version int PRIMARY KEY); '
		  . 'CREATE TABLE account (id int PRIMARY KEY, balance int); '
		  . 'INSERT INTO account SELECT i, 0 FROM generate_series(1, 1000) i');
	$synced->();
	my @clients = map {
		my $id = $_;
		in_background(sub { orm_client($id <= 4 ? $here : $there, $id, $stop) })
	} 1 .. 8;
	my $reader = $reader_seconds && in_background(
		sub {
			as_app(
				$there,
				"BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM account;
				SELECT pg_sleep($reader_seconds); COMMIT"
			);
			return;
		});
	until_is(
		$there,
		"SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'",
		$reader ? 1 : 0);
	my $start = time;
	my $done = eval { migration_tool($here); $synced->(); 1 };
	my ($error, $seconds) = ($@, time - $start);
	open my $file, '>', $stop or die "$stop: $!\n";
	close $file;
	my @felt = map { $_->() } @clients;
	die $error if !$done;
	$reader->() if $reader;
	$synced->();
	as_app($here, 'DROP TABLE schema_migrations, invoice, account');
	return [
		sum(map { $_->[0] } @felt),
		(   map {
				sprintf '%.0f', 1000 * max map { $_->[1] }
				  @felt[@$_]
			} [ 0 .. 3 ],
			[ 4 .. 7 ]),
		seconds($seconds)
	];
}

sub migrations
{
	ctl('plain', 'start');
	q1('plain', 'ALTER DATABASE postgres OWNER TO app');
	shape(150);
	for (
		[ 0, '150 ms, ten migrations beside four clients on each node' ],
		[ 10, '150 ms, the same while the other node has a reader for 10 s' ])
	{
		my ($reader_seconds, $title) = @$_;
		report(
			{
				pg_converge => feel_migrations('a', 'b', $reader_seconds, sub { $ours->synced }),
				'one server' => feel_migrations('plain', 'plain', $reader_seconds, sub { })
			},
			"$title: transactions that fail",
			'    longest wait of a transaction on the node that migrates, ms',
			'    on the other node, ms',
			'    all migrations are done after, s');
	}
	ctl('plain', '-m', 'fast', 'stop');
	return;
}

# b can connect to a, but not a to b.  The nodes stay so, which is why this comes last.
sub one_way
{
	make_table('branch', '(id int PRIMARY KEY)', $ours);
	q1('a', "SELECT converge.add_peer('b', 'inbound user=replicator')");
	until_is(
		'b',
		"SELECT count(*) FROM pg_stat_activity "
		  . "WHERE application_name = 'pg_converge receiver a' AND backend_type = 'client backend'",
		0);
	$ours->synced;
	shape(80);
	my @ms = map {
		my ($from, $to, $id) = @$_;
		q1($from, "INSERT INTO branch VALUES ($id)");
		my $seconds = seconds_until($to, has_row('branch', $id), 10);
		defined $seconds ? sprintf('%.0f', 1000 * $seconds) : 'not in 10 s';
	} [ 'a', 'b', 1 ], [ 'b', 'a', 2 ];
	report(
		{ pg_converge => \@ms },
		'80 ms, a branch that only dials out: a row reaches it, ms',
		'    a row of the branch reaches the other node, ms');
	return;
}

# --- main --------------------------------------------------------------------------

sub page
{
	return <<"PAGE";
# Results of `make bench-far`

Written by `make bench-far BENCH=--results`; do not edit.

${\ Results::markdown([ 'figure', @columns ], $results->rows) }
All servers and lines run on one machine, with fsync = off. Delays are round trips. The lines and
the slow disk are simulated: a line loses no packets and has no slow start and a window of 64 MB,
and the disk serves any number of reads at once. pg_converge, set up as in the README, replicates in
both directions, the others in one. The subscription has `binary = true` and no `streaming`, which
would not begin below `logical_decoding_work_mem`. A commit that waits is at level `all`, or has the
subscriber as its synchronous standby. During the migrations, each client reads a row and updates it
20 ms later, at READ COMMITTED; "one server" has the clients of both nodes, and no extension. A
figure is the median of the runs, with the lowest and the highest in parentheses if they differ; an
empty cell was not measured.

${\ $results->circumstances }
PAGE
}

my @measurements = (
	[ 'long-line', \&long_line ],
	[ 'busy-line', \&busy_line ],
	[ 'slow-disk', \&slow_disk ],
	[ 'line-that-breaks', \&line_that_breaks ],
	[ 'behind-a-batch', \&behind_a_batch ],
	[ 'thin-line', \&thin_line ],
	[ 'round-trips', \&round_trips ],
	[ 'mesh-bytes', \&mesh_bytes ],
	[ 'migrations', \&migrations ],
	[ 'one-way', \&one_way ]);
my @names = map { $_->[0] } @measurements;
my %wanted = map { $_ => 1 } $only ? split /\s*,\s*/, $only : @names;
for my $name (keys %wanted)
{
	die "there is no measurement \"$name\"; there are: @names\n" if !grep { $_ eq $name } @names;
}

Results::print_row([ 'figure', @columns ]);
start_servers($_->here, $_->there) for @pairs;
$_->set_up for @pairs;
for my $measurement (grep { $wanted{ $_->[0] } } @measurements)
{
	next if !$results->begin($measurement->[0]);
	my $start = time;
	$measurement->[1]->();
	shape(0);
	$_->synced for @pairs;
	note sprintf '%s took %.0f s', $measurement->[0], time - $start;
}
$results->finish;
