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
use Time::HiRes qw(sleep);

my $seconds = $ENV{SECONDS_EACH} || 20;
my $SALES_A_SECOND = 80;    # in the whole chain
my $LARGE = 1_000_000;
my @parts = split ' ', $ENV{ONLY} || '10 40 large';
die "ONLY may have numbers of shops from 2 to 60, and \"large\"\n"
  if grep { $_ ne 'large' && !(/^\d+$/ && $_ >= 2 && $_ <= 60) } @parts;

my $SCHEMA = q{
	CREATE TABLE sale (id bigserial, shop int, at timestamptz DEFAULT now(), card uuid,
		PRIMARY KEY (id, shop));
	CREATE TABLE line (sale bigint, shop int, n int, item int, cents int,
		PRIMARY KEY (sale, shop, n));
	CREATE TABLE stock (shop int, item int, amount int, PRIMARY KEY (shop, item))};
my $TERMS = q{SELECT converge.set_branch_access(t, read => 'own', write => 'own', by => 'shop')
	FROM unnest('{sale, line, stock}'::regclass[]) t};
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
	my $server;
	for my $n (1 .. $size)
	{
		my $shop = $shops[ $n - 1 ];
		$server = add_server(@shops) if $n % 10 == 1;
		add_database($server, $shop);
		q1($office, "SELECT converge.add_branch('$shop', '{$n}')") if $word eq 'branch';
		q1($office,
			"SELECT converge.grant_peer('$shop'), converge.add_peer('$shop', '$word user=$shop')");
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

# All shops sell at once.  Return the differences of the readings for each sale of the chain.
sub sell
{
	my ($chain) = @_;
	my @shops = @{ $chain->{shops} };
	my @before = readings($chain);
	my @clients = map {
		start_pgbench(
			$shops[ $_ - 1 ], '-f', $sale, '-D',
			"shop=$_", '-R', $SALES_A_SECOND / @shops, '-T',
			$seconds)
	} 1 .. @shops;
	my $sales = sum(map { (finish_pgbench($_))[1] } @clients);
	settle($chain);
	my @after = readings($chain);
	die "sales are missing\n" if q1($chain->{office}, 'SELECT count(*) FROM sale') != $sales;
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
		$figures{$word} = [ sell(make_chain($word, $size)) ];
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

local $| = 1;
print "| figure | full shops | branches | ratio |\n| --- | ---: | ---: | ---: |\n";
$_ eq 'large' ? compare_large() : compare_sales($_) for @parts;
