#!/usr/bin/perl
# What a label costs the writer of children, beside a plain split in which they have the column.
# Started by branches.sh.  The two take turns in one session, whose CPU time the kernel counts.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin;
use Servers;

my $ROUNDS = 7;
my $SALES = 1000;
my $LINES = $ENV{ROWS} || 100_000;
my $CPU = q{SELECT split_part(pg_read_file('/proc/self/schedstat'), ' ', 1);};

my $SCHEMA = q{
	CREATE SCHEMA plain CREATE TABLE sale (id bigserial PRIMARY KEY, shop int NOT NULL);
	SELECT converge.set_branch_access('plain.sale', 'own', 'own', by => 'shop');
	CREATE TABLE plain.line (id bigserial PRIMARY KEY, sale bigint NOT NULL, item int, cents int,
		shop int NOT NULL DEFAULT 1, FOREIGN KEY (shop, sale) REFERENCES plain.sale (shop, id));
	SELECT converge.set_branch_access('plain.line', 'own', 'own', by => 'shop');
	CREATE SCHEMA label CREATE TABLE sale (id bigserial PRIMARY KEY, shop int NOT NULL)
		CREATE TABLE line (id bigserial PRIMARY KEY, sale bigint NOT NULL REFERENCES sale,
			item int, cents int);
	SELECT converge.set_branch_access('label.sale', 'own', 'own', by => 'shop');
	SELECT converge.set_branch_access('label.line', 'own', 'own', through => 'sale')};

my $insert = 'INSERT INTO line (sale, item, cents)';
my $sale = "BEGIN; EXECUTE sale \\gset\n";

# Returns the statements that insert sales, and those that load so many lines for each.
sub bulk
{
	my ($each, $to_file) = @_;
	my $lines = "SELECT id, n, n FROM new, generate_series(1, $each) n ORDER BY 1";
	return (
		"CREATE TEMP TABLE new AS WITH s AS (INSERT INTO sale (shop)
			SELECT 1 FROM generate_series(1, $LINES / $each) RETURNING id) TABLE s;
		COPY ($lines) TO '$work/lines';",
		$to_file ? "COPY line (sale, item, cents) FROM '$work/lines';" : "$insert $lines;");
}

# Each load has a name, statements that prepare it, and those that are measured.
my @loads = (
	[
		'a sale, with a statement for each of ten lines',
		'', join '', ($sale . "EXECUTE line(:id);\n" x 10 . "COMMIT;\n") x $SALES
	],
	[ 'a sale, with one for all ten', '', "${sale}EXECUTE lines(:id); COMMIT;\n" x $SALES ],
	[ 'a bulk INSERT, ten lines to a sale', bulk(10) ],
	[ 'a bulk INSERT, one line to a sale', bulk(1) ],
	[ 'COPY, ten lines to a sale', bulk(10, 1) ]);

# Returns the CPU seconds of a load in a schema.
sub measure
{
	my ($schema, $before, $load) = @_;
	my $file = script(
		load => "SET search_path = $schema; $before
		PREPARE sale AS INSERT INTO sale (shop) VALUES (1) RETURNING id;
		PREPARE line AS $insert VALUES (\$1, 1, 1);
		PREPARE lines AS $insert SELECT \$1::bigint, n, n FROM generate_series(1, 10) n;
		$CPU\n$load\n$CPU");
	my ($start, $end) = split ' ', q1('office', "\\i $file");
	return ($end - $start) / 1e9;
}

END
{
	local $?;
	system("$bin/pg_ctl", '-s', '-D', "$work/model", '-m', 'immediate', 'stop');
}

$port{model} = $port{office} = 100;
$database{office} = 'office';
ctl('model', '-o', '-p 100 -c synchronous_commit=off', 'start');
q1('model', 'CREATE DATABASE office OWNER app');
q1('office', 'CREATE EXTENSION pg_converge');
q1( 'office',
	"SELECT converge.create_group('office', 'host=$work port=100 dbname=office user=replicator',
		ddl => true)");
as_app('office', $SCHEMA);
q1('office', q{SELECT converge.add_branch('leeds', '{1}')});

local $| = 1;
print "| the writer's CPU seconds | plain split | label | ratio |\n| --- | ---: | ---: | ---: |\n";
for my $load (@loads)
{
	my ($name, @statements) = @$load;
	my @rounds = map {
		[ map { measure($_, @statements) } qw(plain label) ]
	} 1 .. $ROUNDS;
	printf "| %s | %.3f | %.3f | %.2f |\n", $name, median(map { $_->[0] } @rounds),
	  median(map { $_->[1] } @rounds), median(map { $_->[1] / $_->[0] } @rounds);
}
