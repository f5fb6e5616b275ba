#!/usr/bin/perl
# How the cost of a transaction grows with nodes, tables, columns and rows.
# Started by growth.sh with the servers "plain" and "a" up.  The nodes are databases
# of "a".  Figures are user and system time of all processes of a server, and
# beside ours is what the same costs without us.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin;
use Pair;
use Results;
use Servers;

my $seconds = $ENV{SECONDS_EACH} || 5;

# What grows, and to which sizes; ONLY="nodes rows=10000000" picks some.
my %sizes = (
	nodes => [ 2, 4, 8, 16 ],
	tables => [ 1, 100, 1000 ],
	columns => [ 10, 100, 1000 ],
	rows => [ 100_000, 1_000_000, 10_000_000 ]);
if (my @only = split ' ', $ENV{ONLY} // '')
{
	my %all = %sizes;
	%sizes = ();
	for (@only)
	{
		my ($what, $size) = /^(\w+)(?:=(\d+))?$/
		  or die "ONLY may have names and sizes: nodes rows=100000\n";
		push @{ $sizes{$what} }, $size
		  // @{ $all{$what} // die "ONLY may name nodes, tables, columns and rows, not $what\n" };
	}
}
sub sizes { my ($what) = @_; return @{ $sizes{$what} // [] } }

my @head = ('what grows', 'size', 'plain, us', 'pg_converge, us', 'ratio');
my $results = Results->new(options => $seconds);

# A group of the databases n1 to nK, with what this SQL makes.
sub make_mesh
{
	my ($n, $sql) = @_;
	my @names = map { "n$_" } 1 .. $n;
	@port{@names} = ($port{a}) x @names;
	@database{@names} = @names;
	q1('a', "CREATE DATABASE $_") for @names;
	Pair::Converge::set_up_nodes(@names);
	as_app($names[0], $sql);
	return @names;
}

sub drop_mesh
{
	my (@names) = @_;
	q1('a', "DROP DATABASE $_ WITH (FORCE)") for @names;
	return;
}

# Until all have what the first one has written.
sub synced { my ($first) = @_; return q1($first, "SELECT converge.wait_for_sync('600s')") }

# Microseconds of a transaction, with all that follows from it on other nodes.
sub cost
{
	my ($server, $database, @args) = @_;
	my $settle = sub { synced($database) if $server eq 'a' };
	pgbench($database, '-c', 2, '-T', 1, @args);
	$settle->();
	my $before = cpu($server);
	my (undef, $n) = pgbench($database, '-c', 2, '-T', $seconds, @args);
	$settle->();
	return (cpu($server) - $before) / $n * 1e6;
}

sub line
{
	my ($what, $size, $plain, $ours) = @_;
	return $results->add_row(
		$what, $size,
		(map { sprintf '%.0f', $_ } $plain, $ours),
		sprintf '%.2f',
		$ours / $plain);
}

# The same in two nodes and in a database without us.
sub compare
{
	my ($what, $size, $make, $fill, @args) = @_;
	return if !$results->begin("$what $size");
	my @names = make_mesh(2, $make);
	q1($names[0], $fill);
	synced($names[0]);
	q1('plain', "CREATE DATABASE p");
	@port{p} = $port{plain};
	$database{p} = 'p';
	q1('p', "$make; $fill");
	q1($_, 'VACUUM ANALYZE') for 'p', @names;
	q1($_, 'CHECKPOINT') for 'plain', 'a';
	line($what, $size, cost('plain', 'p', @args), cost('a', $names[0], @args));
	q1('plain', 'DROP DATABASE p WITH (FORCE)');
	drop_mesh(@names);
	return;
}

Results::print_row(\@head);

my $update = script('update', "\\set i random(1, 10000)\nUPDATE t SET v = v + 1 WHERE id = :i;\n");
my $rows = 'INSERT INTO t SELECT i, 0 FROM generate_series(1, 10000) i';
q1('plain', "CREATE TABLE t (id int PRIMARY KEY, v int); $rows");
for my $n (sizes('nodes'))
{
	next if !$results->begin("nodes $n");
	my $plain = cost('plain', 'plain', '-f', $update);
	my @names = make_mesh($n, 'CREATE TABLE t (id int PRIMARY KEY, v int)');
	q1($names[0], $rows);
	synced($names[0]);
	line('nodes, each a peer of all others', $n, $plain, cost('a', $names[0], '-f', $update));
	drop_mesh(@names);
}

# Statements name the table, so they are not prepared, here and there.
for my $n (sizes('tables'))
{
	my $text =
	  "\\set i random(1, $n)\n\\set k random(1, 100)\nUPDATE t:i SET v = v + 1 WHERE id = :k;\n";
	my $each = sub {
		my ($sql) = @_;
		return "DO \$\$ BEGIN FOR i IN 1 .. $n LOOP EXECUTE format(\$q\$$sql\$q\$, i); "
		  . "END LOOP; END \$\$";
	};
	compare(
		'tables',
		$n,
		$each->('CREATE TABLE t%1$s (id int PRIMARY KEY, v int)'),
		$each->('INSERT INTO t%1$s SELECT g, 0 FROM generate_series(1, 100) g'),
		'-M',
		'simple',
		'-f',
		script("tables$n", $text));
}

for my $n (sizes('columns'))
{
	my $columns = join ', ', map { "c$_ int" } 2 .. $n;
	compare(
		'columns, of which one is written',
		$n,
		"CREATE TABLE t (id int PRIMARY KEY, v int, $columns)",
		'INSERT INTO t (id, v) SELECT i, 0 FROM generate_series(1, 10000) i',
		'-f', $update);
}

for my $n (sizes('rows'))
{
	compare(
		'rows',
		$n,
		'CREATE TABLE t (id int PRIMARY KEY, v int)',
		"INSERT INTO t SELECT i, 0 FROM generate_series(1, $n) i",
		'-f',
		script("rows$n", "\\set i random(1, $n)\nUPDATE t SET v = v + 1 WHERE id = :i;\n"));
}
$results->finish;
