#!/usr/bin/perl
# A chain of branches, and one of shops that hold all rows, under the same sales.  Started by
# branches.sh, which has made the server "model".  An office has a copy of that to itself, and ten
# shops share one.  The office's CPU time is the kernel's count for all processes of its server.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin;
use List::Util qw(max sum);
use Servers;
use Time::HiRes qw(sleep time);

my $seconds = $ENV{SECONDS_EACH} || 20;
my $SALES_A_SECOND = 80;    # in the whole chain
my $LARGE = $ENV{ROWS} || 1_000_000;
my @parts = split ' ', $ENV{ONLY} || '10 40 large reinitialize recover=40 backfill schema join';
die
  "ONLY may have N, large, reinitialize, recover=N, backfill, schema and join; N is from 2 to 60\n"
  if grep {
		 !/^(?:large|reinitialize|backfill|schema|join)$/
	  && !(/^(?:recover=)?(\d+)$/ && $1 >= 2 && $1 <= 60)
  } @parts;

my $SCHEMA = q{
	CREATE TABLE sale (id bigserial, shop int, at timestamptz DEFAULT now(), card uuid,
		PRIMARY KEY (id, shop));
	CREATE TABLE line (sale bigint, shop int, n int, item int, cents int,
		PRIMARY KEY (sale, shop, n));
	CREATE TABLE stock (shop int, item int, amount int, PRIMARY KEY (shop, item))};
my $TERMS = q{SELECT converge.set_branch_access(t, read => 'own', write => 'own', by => 'shop')
	FROM unnest('{sale, line, stock}'::regclass[]) t};
my $PRICES = q{CREATE TABLE price (item int PRIMARY KEY, cents int);
	SELECT converge.set_branch_access('price', read => 'all');
	INSERT INTO price SELECT i, i FROM generate_series(1, 2000) i};
my $PLACE = q{SELECT count(*) FROM converge.set_schema_access('public', by => 'shop',
	write => 'own', nulls => 'read', others => 'all', future => 'all', preview =>};
my $sale = script(sale => <<'SQL');
\set item random(1, 200)
BEGIN;
INSERT INTO sale (shop, card) VALUES (:shop, gen_random_uuid()) RETURNING id \gset
INSERT INTO line SELECT :id, :shop, n, :item + n, random() * 5000 FROM generate_series(0, 2) n;
UPDATE stock SET amount = amount - 1 WHERE shop = :shop AND item BETWEEN :item AND :item + 2;
COMMIT;
SQL

my @servers;

END
{
	local $?;
	system("$bin/pg_ctl", '-s', '-D', "$work/$_", '-m', 'immediate', 'stop') for @servers;
}

# Start a server that has these roles, and return its name.
sub add_server
{
	my (@roles) = @_;
	my $server = 'server' . (@servers + 1);
	$port{$server} = 100 + @servers;
	system('cp', '-a', "$work/model", "$work/$server") == 0 or die "cannot copy the server\n";
	ctl($server, '-o', "-p $port{$server}", 'start');
	push @servers, $server;
	q1($server, join '', map { "CREATE ROLE $_ LOGIN;" } @roles);
	return $server;
}

sub add_database
{
	my ($server, $node) = @_;
	($port{$node}, $database{$node}) = ($port{$server}, $node);
	q1($server, "CREATE DATABASE $node OWNER app");
	q1($node, 'CREATE EXTENSION pg_converge');
	return;
}

# Return a chain whose shops have this word in the office's list: "branch" or "inbound".
sub make_chain
{
	my ($word, $size) = @_;
	my %chain = (office => "${word}_office", shops => [ map { "${word}_$_" } 1 .. $size ]);
	my ($office, @shops) = ($chain{office}, @{ $chain{shops} });
	add_database($chain{server} = add_server(@shops), $office);
	my $address = "host=$work port=$port{$office} dbname=$office";
	q1( $office,
		"SELECT converge.create_group('$office', '$address user=replicator', ddl => true,
			id_shares => 64)");
	as_app($office, $SCHEMA);
	as_app($office, $TERMS) if $word eq 'branch';
	as_app(
		$office,
		"INSERT INTO stock SELECT s, i, 1000 FROM generate_series(1, $size) s,
			generate_series(1, 202) i");

	# all at once, since a change of the list makes the office's receivers connect again
	q1( $office, "SELECT converge.add_branch('branch_' || n, ARRAY[n::text])
		FROM generate_series(1, $size) n") if $word eq 'branch';
	q1($office, "SELECT converge.grant_peer('$_'), converge.add_peer('$_', '$word user=$_')")
	  for @shops;
	my $server;
	for my $n (1 .. $size)
	{
		my $shop = $shops[ $n - 1 ];
		$server = add_server(@shops) if $n % 10 == 1;
		add_database($server, $shop);
		q1( $shop,
			"SELECT converge.join_group('$shop', 'inbound user=$shop', '$address user=$shop',
				ddl => true)");
	}
	settle(\%chain);
	return \%chain;
}

sub drop_chains
{
	ctl($_, '-m', 'immediate', 'stop'), system('rm', '-rf', "$work/$_") for splice @servers;
	return;
}

sub settle
{
	my ($chain) = @_;
	q1($chain->{office}, "SELECT converge.wait_for_sync('10min')") for 1, 2;
	return;
}

# Return the office's CPU seconds, and a shop's received bytes and size, on average.
sub readings
{
	my ($chain) = @_;
	my @shops = map {
		[
			split /\|/,
			q1( $_,
				'SELECT sum(bytes), pg_database_size(current_database()) FROM converge.stat_traffic'
			)
		]
	} @{ $chain->{shops} };
	return cpu($chain->{server}), map {
		my $i = $_;
		sum(map { $_->[$i] } @shops) / @shops
	} 0, 1;
}

# All shops sell at once for some seconds.  Return the number of sales.
sub sell
{
	my ($chain, $duration) = @_;
	my @shops = @{ $chain->{shops} };
	my @clients = map {
		start_pgbench(
			$shops[ $_ - 1 ], '-f', $sale, '-D',
			"shop=$_", '-R', $SALES_A_SECOND / @shops, '-T',
			$duration)
	} 1 .. @shops;
	my $sales = sum(map { (finish_pgbench($_))[1] } @clients);
	settle($chain);
	return $sales;
}

# Return the differences of the readings for each sale of the chain.  The first sales do not count,
# since they give each table and index its first pages.
sub cost_of_sales
{
	my ($chain) = @_;
	my $first = sell($chain, 5);
	my @before = readings($chain);
	my $sales = sell($chain, $seconds);
	my @after = readings($chain);
	die "sales are missing\n"
	  if q1($chain->{office}, 'SELECT count(*) FROM sale') != $first + $sales;
	return map { ($after[$_] - $before[$_]) / $sales } 0 .. 2;
}

# Return the sales a second of one client, while its shop is cut off from the others.
sub writer
{
	my ($chain) = @_;
	my $shop = $chain->{shops}[0];
	q1($chain->{office}, "SELECT converge.peer_pause('$shop')");
	return (pgbench($shop, '-f', $sale, '-D', 'shop=1', '-T', 1))[0];
}

sub row
{
	my ($figure, $format, $full, $branch) = @_;
	printf "| %s | $format | $format | %.2f |\n", $figure, $full, $branch, $branch / $full;
	return;
}

sub compare_sales
{
	my ($size) = @_;
	my %figures;
	for my $word (qw(inbound branch))
	{
		$figures{$word} = [ cost_of_sales(make_chain($word, $size)) ];
		drop_chains();
	}
	my ($full, $branch) = @figures{qw(inbound branch)};
	row("$size shops: the office's CPU ms for a sale",
		'%.2f', map { 1000 * $_->[0] } $full, $branch);
	row("$size shops: bytes that a shop receives for a sale", '%.0f', $full->[1], $branch->[1]);
	row("$size shops: bytes that its disk grows by", '%.0f', $full->[2], $branch->[2]);
	return;
}

# The office writes a large transaction, of which half is for each of two shops.  Return the most
# private memory, in MB, of the backends that serve them.
sub serving_memory
{
	my ($chain) = @_;
	my ($office, $most) = ($chain->{office}, 0);
	my $memory = q{SELECT max(substring(pg_read_file('/proc/' || pid || '/status', 0, 4096, true)
		FROM 'RssAnon:\s+(\d+)')::int) / 1024.0 FROM pg_stat_activity WHERE usename ~ '_\d+$'};
	as_app($office,
		"INSERT INTO line SELECT -i, 1 + i % 2, 0, i, i FROM generate_series(1, $LARGE) i");
	until (q1($chain->{shops}[1], 'SELECT count(*) FROM line WHERE sale = -1'))
	{
		$most = max($most, q1($office, $memory));
		sleep 0.05;
	}
	settle($chain);
	return $most;
}

sub compare_large
{
	my @chains = map { make_chain($_, 2) } qw(inbound branch);
	row("MB of the backend that serves $LARGE rows", '%.0f', map { serving_memory($_) } @chains);
	my @rates = ([], []);
	push @{ $rates[ $_ % 2 ] }, writer($chains[ $_ % 2 ]) for 0 .. 13;
	row("sales a second of a shop's only client", '%.0f', map { median(@$_) } @rates);
	drop_chains();
	return;
}

# Have each of the first shops of a chain write so many lines.
sub add_lines
{
	my ($chain, $shops, $lines) = @_;
	as_app(
		$chain->{shops}[ $_ - 1 ],
		"INSERT INTO line SELECT -i, $_, (SELECT count(*) FROM line), i, i
			FROM generate_series(1, $lines) i") for 1 .. $shops;
	return;
}

# Start a client at each of the first shops.  Each sells up to 20 times a second, and all together
# at most as often as the chain does otherwise.
sub start_sellers
{
	my ($chain, $shops) = @_;
	my $pause = max(0.05, $shops / $SALES_A_SECOND);
	return map {
		start_session(
			$chain->{shops}[ $_ - 1 ], qq{
			DO \$\$ DECLARE began timestamptz; longest float8 = 0; sales int = 0; BEGIN
				WHILE (pg_stat_file('$work/stop.sql', true)).size IS NULL LOOP
					began = clock_timestamp();
					INSERT INTO sale (shop) VALUES ($_);
					COMMIT;
					longest = greatest(longest, extract(epoch FROM clock_timestamp() - began));
					sales = sales + 1;
					PERFORM pg_sleep($pause);
					COMMIT;
				END LOOP;
				PERFORM set_config('bench.result', longest || ' ' || sales, false);
			END \$\$}, 'SHOW bench.result')
	} 1 .. $shops;
}

# End those clients.  Return the seconds of their slowest transaction, and their number of sales.
sub stop_sellers
{
	my (@sellers) = @_;
	my $stop = script(stop => '');
	my @results = map { [ split ' ', readline($_) // '' ] } @sellers;
	close $_ or die "a seller has failed\n" for @sellers;
	unlink $stop;
	return max(map { $_->[0] } @results), sum(map { $_->[1] } @results);
}

# Wait until all branches are active and in sync.
sub await_branches
{
	my ($office) = @_;
	my $deadline = time + 3600;
	while (q1($office, "SELECT count(*) FROM converge.branches WHERE state <> 'active'"))
	{
		die "the branches are not reinitialized\n" if time > $deadline;
		sleep 0.2;
	}
	q1($office, "SELECT converge.wait_for_sync('10min')") eq 't'
	  or die "the chain is not in sync\n";
	return;
}

# Reinitialize the first shops of a chain, each of which first writes so many unsent lines.
sub reinitialize
{
	my ($title, $chain, $shops, $unsent) = @_;
	my ($office, @names) = ($chain->{office}, @{ $chain->{shops} }[ 0 .. $shops - 1 ]);
	my $names = "'{" . join(',', @names) . "}'::text[]";
	my $expected = q1($office, 'SELECT count(*) FROM line') + $shops * $unsent;
	q1($office, "SELECT converge.peer_pause(n) FROM unnest($names) n");
	add_lines($chain, $shops, $unsent);
	my @sellers = start_sellers($chain, 1);
	my $began = time;
	q1($office, "SELECT converge.reinitialize_branches($names)");
	q1($office, "SELECT converge.peer_resume(n) FROM unnest($names) n");
	await_branches($office);
	my $took = time - $began;
	my ($longest) = stop_sellers(@sellers);
	die "lines are missing\n" if q1($office, 'SELECT count(*) FROM line') != $expected;
	printf "| %s | %.1f | %.1f |\n", $title, $took, $longest;
	return;
}

sub time_reinitializations
{
	print "\n| reinitialized | seconds | a writer's longest wait |\n| --- | ---: | ---: |\n";
	my $chain = make_chain('branch', 2);
	add_lines($chain, 1, $LARGE * 0.9);
	settle($chain);
	reinitialize("a branch with $LARGE rows, a tenth unsent", $chain, 1, $LARGE * 0.1);
	reinitialize("a branch with $LARGE rows, none unsent", $chain, 1, 0);
	drop_chains();
	$chain = make_chain('branch', 40);
	as_app($chain->{office}, $PRICES);
	add_lines($chain, 40, 9000);
	settle($chain);
	reinitialize('40 branches with 10000 rows each, a tenth unsent', $chain, 40, 1000);
	drop_chains();
	return;
}

# Copy the files of the office's server, which is stopped meanwhile.
sub copy_office
{
	my ($chain, $from, $to) = @_;
	my $server = $chain->{server};
	ctl($server, 'stop');
	system('rm', '-rf', "$work/$to");
	system('cp', '-a', "$work/$from", "$work/$to") == 0 or die "cannot copy the office\n";
	ctl($server, '-o', "-p $port{$server}", 'start');
	return until_is($chain->{office}, 'SELECT converge.ready()', 't');
}

# Back the office up, have it run a migration, have each shop write so many lines, and restore it.
# Return the number of the sales and lines that the office had.
sub lose_work
{
	my ($chain, $migration, $lines) = @_;
	copy_office($chain, $chain->{server}, 'backup');
	as_app($chain->{office}, $migration);
	add_lines($chain, scalar @{ $chain->{shops} }, $lines);
	until_is($_, "SELECT converge.wait_for_sync('1h')", 't') for @{ $chain->{shops} };
	my $rows = sales_and_lines($chain);
	copy_office($chain, 'backup', $chain->{server});
	until_is($chain->{office}, "SELECT bool_and(state = 'ahead') FROM converge.branches", 't');
	return $rows;
}

sub sales_and_lines
{
	my ($chain) = @_;
	return q1($chain->{office}, 'SELECT (SELECT count(*) FROM sale) + count(*) FROM line');
}

# Print how long a function takes to get all branches active, while all shops sell.  The office must
# then have so many rows, and the new sales.
sub time_way
{
	my ($title, $chain, $rows, $way) = @_;
	my @sellers = start_sellers($chain, scalar @{ $chain->{shops} });
	my $began = time;
	$way->();
	await_branches($chain->{office});
	my $took = time - $began;
	my ($longest, $sales) = stop_sellers(@sellers);
	settle($chain);
	my $missing = $rows + $sales - sales_and_lines($chain);
	die "$title: $missing rows are missing\n" if $missing;
	printf "| %s | %.1f | %.1f |\n", $title, $took, $longest;
	return;
}

# Reinitialize a chain that has lost nothing.  Then recover it twice from the loss of a migration,
# in which # stands for a number: by one call, and by repeating that.
sub time_recoveries
{
	my ($title, $chain, $migration, $lines) = @_;
	my $office = $chain->{office};
	my ($first, $second) = map { $migration =~ s/#/$_/gr } 1, 2;
	my $order = sub { q1($office, 'SELECT converge.reinitialize_branches()') };
	settle($chain);
	time_way("$title: only reinitialized", $chain, sales_and_lines($chain), $order);
	time_way(
		"$title: recover_from()",
		$chain,
		lose_work($chain, $first, $lines),
		sub { q1($office, "SELECT converge.recover_from('$chain->{shops}[0]')") });
	time_way(
		"$title: migration repeated, and reinitialized",
		$chain,
		lose_work($chain, $second, $lines),
		sub { as_app($office, $second); $order->() });
	return drop_chains();
}

sub recover_many
{
	my ($size) = @_;
	my $chain = make_chain('branch', $size);
	as_app($chain->{office}, $PRICES);
	add_lines($chain, $size, 9000);
	return time_recoveries(
		"$size branches", $chain,
		'ALTER TABLE sale ADD remark# text;
		INSERT INTO price SELECT # * 10000 + i, i FROM generate_series(1, 200) i', 1000);
}

sub recover_backfill
{
	my $chain = make_chain('branch', 2);
	as_app($chain->{shops}[0], "INSERT INTO sale (shop) SELECT 1 FROM generate_series(1, $LARGE)");
	return time_recoveries(
		"$LARGE sales", $chain,
		q{ALTER TABLE sale ADD status# text; UPDATE sale SET status# = 'open';
		ALTER TABLE sale ALTER status# SET NOT NULL, ALTER status# SET DEFAULT 'new'}, 1000);
}

# Return the CPU seconds of the office's server for some statements.
sub cpu_of
{
	my ($chain, @statements) = @_;
	my $before = cpu($chain->{server});
	as_app($chain->{office}, $_) for @statements;
	return cpu($chain->{server}) - $before;
}

# Return the statements that create ten tables: two with the column, four children and four others.
sub ten_tables
{
	my ($n) = @_;
	my @columns = (
		'shop int NOT NULL',
		'shop int', (map { "parent int NOT NULL REFERENCES t${n}_$_" } 0 .. 3),
		'name text', map { "kind int REFERENCES t${n}_$_" } 6 .. 8);
	return join '', map { "CREATE TABLE t${n}_$_ (id int PRIMARY KEY, $columns[$_]);" } 0 .. 9;
}

# Restart a server with these settings.
sub configure
{
	my ($server, %settings) = @_;
	q1($server, "ALTER SYSTEM SET $_ = $settings{$_}") for sort keys %settings;
	ctl($server, '-o', "-p $port{$server}", 'restart');
	return;
}

# Return a chain, as a list, whose office has so many tables.  Its branch has yet to join.
sub office_with_tables
{
	my ($size) = @_;
	my $server = add_server('leeds');
	configure($server, max_locks_per_transaction => 512);
	add_database($server, 'office');
	q1( 'office',
		"SELECT converge.create_group('office', 'host=$work port=$port{office} dbname=office'
			' user=replicator', ddl => true)");
	q1('office', q{SELECT converge.add_branch('leeds', '{7}')});
	as_app('office', ten_tables($_)) for 1 .. $size / 10;
	q1('office', 'ANALYZE');
	return office => 'office', server => $server;
}

# Return the CPU seconds for the preview and the placing of so many tables, and for 200 migrations,
# before and after that.  Half of these create two tables, and half alter one.
sub cost_of_schema
{
	my ($size) = @_;
	my %chain = office_with_tables($size);
	my $migrations = sub {
		my ($name) = @_;
		return join '', map {
			"BEGIN; CREATE TABLE $name$_ (id int PRIMARY KEY, parent int NOT NULL REFERENCES t1_0);
			CREATE TABLE ${name}_kind$_ (id int PRIMARY KEY); COMMIT;
			BEGIN; ALTER TABLE t2_7 ADD $name$_ int; COMMIT;"
		} 1 .. 100;
	};
	my @seconds = cpu_of(\%chain, $migrations->('early'));
	as_app('office', 'DROP TABLE ' . join ', ', map { "early$_, early_kind$_" } 1 .. 100);
	push @seconds, map { cpu_of(\%chain, $_) } "$PLACE true)", "$PLACE false)",
	  $migrations->('late');
	die "tables are not placed\n"
	  if q1('office', 'SELECT count(*) FROM converge.branch_tables WHERE by_rule') != $size + 200;
	drop_chains();
	return @seconds;
}

# Return the CPU seconds of the office for a join that is refused for lack of locks, and those of
# the office and the branch for one that succeeds.  Each of so many tables has a row.
sub cost_of_join
{
	my ($size) = @_;
	my %chain = office_with_tables($size);
	as_app('office', "$PLACE false)");
	for my $n (1 .. $size / 10)
	{
		as_app('office', join '',
			map { "INSERT INTO t${n}_$_ VALUES (1, " . ($_ < 2 ? 7 : 1) . ');' } 0 .. 9);
	}
	q1('office',
		"SELECT converge.grant_peer('leeds'), converge.add_peer('leeds', 'branch user=leeds')");
	q1('office', 'ANALYZE');
	my $shop = add_server('leeds');
	add_database($shop, 'leeds');
	my $join = "SELECT converge.join_group('leeds', 'inbound user=leeds',
		'host=$work port=$port{office} dbname=office user=leeds', ddl => true)";

	configure(
		$shop,
		max_locks_per_transaction => 10,
		max_connections => 10,
		max_worker_processes => 8,
		max_wal_senders => 0);
	my $before = cpu($chain{server});
	local $ENV{JOIN} = $join;
	my $login = conninfo('leeds');
	qx{"$bin/psql" -Xq -d "$login" -c "\$JOIN" 2>&1} =~ /Set max_locks_per_transaction/
	  or die "the join was not refused: TABLES must be at least 1000\n";
	my $refused = cpu($chain{server}) - $before;

	configure($shop, max_locks_per_transaction => 4096);
	my @before = map { cpu($_) } $chain{server}, $shop;
	q1('leeds', $join);
	settle(\%chain);
	my @seconds = map { cpu($_) - shift @before } $chain{server}, $shop;
	die "rows are missing\n"
	  if q1('leeds', 'SELECT count(*) FROM t1_5, t' . $size / 10 . '_9') != 1;
	drop_chains();
	return $refused, @seconds;
}

# Print the figures of a function for some tables and for ten times as many.
sub compare_sizes
{
	my ($cost, @titles) = @_;
	my $size = $ENV{TABLES} || 5000;
	my ($small, $large) = map { [ $cost->($_) ] } $size / 10, $size;
	printf
	  "\n| CPU seconds | %d tables | %d tables | ratio |\n| --- | ---: | ---: | ---: |\n",
	  $size / 10, $size;
	row($titles[$_], '%.2f', $small->[$_], $large->[$_]) for 0 .. $#titles;
	return;
}

local $| = 1;
my @comparisons = grep { /^(?:\d+|large)$/ } @parts;
my @recoveries = grep { /^(?:recover|backfill)/ } @parts;
print "| figure | full shops | branches | ratio |\n| --- | ---: | ---: | ---: |\n" if @comparisons;
$_ eq 'large' ? compare_large() : compare_sales($_) for @comparisons;
time_reinitializations() if grep { $_ eq 'reinitialize' } @parts;
print "\n| recovery | seconds | a writer's longest wait |\n| --- | ---: | ---: |\n" if @recoveries;
/(\d+)/ ? recover_many($1) : recover_backfill() for @recoveries;
compare_sizes(\&cost_of_schema, '200 migrations, without a rule',
	'the preview', 'placing them', '200 migrations, with the rule')
  if grep { $_ eq 'schema' } @parts;
compare_sizes(
	\&cost_of_join,
	'the office, for a join that is refused',
	'the office, for a join',
	'the branch, for that join') if grep { $_ eq 'join' } @parts;
