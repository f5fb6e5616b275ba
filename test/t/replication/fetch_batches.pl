# Rows that apply has to fetch come in batches.  Round trips are counted in the server's log.
use strict;
use warnings;
use Converge;
use List::Util qw(max sum);
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], proxied => 1);
my ($a, $b) = $g->nodes;
$b->sql("ALTER SYSTEM SET log_min_messages = 'debug1'");
$b->sql('SELECT pg_reload_conf()');
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, n int, pad text); CREATE TABLE keyless (id int, n int);
	CREATE TABLE intact (id int PRIMARY KEY, n int)');
$g->replicate($_) for qw(t keyless intact);
$a->sql(
	"INSERT INTO t SELECT i, 0, 'row ' || i FROM generate_series(1, 300) i;
	INSERT INTO keyless SELECT id, 0 FROM t; INSERT INTO intact SELECT id, 0 FROM t");
$g->wait_converged;
$g->fault('delay', 'b', 'a', 50);

# b loses the rows of a table, and a updates them.  Returns the size of each batch.
sub batches
{
	my ($table, $sql) = @_;
	$g->wait_converged;
	$b->pause('a');
	$b->sql(
		"SET converge.always_capture = off; SET session_replication_role = replica;
		DELETE FROM $table"
	);
	my $offset = -s $b->server->logfile;
	$a->sql($sql);
	$b->resume('a');
	$g->converged_ok("all rows of $table are back", $table);
	my @sizes =
	  slurp_file($b->server->logfile, $offset) =~ /fetched (\d+) rows from peer "a" in one/g;
	note "batches: @sizes";
	return @sizes;
}
sub one_by_one { return "DO \$\$ BEGIN FOR i IN 1 .. 300 LOOP $_[0]; COMMIT; END LOOP; END \$\$" }

my @sizes =
  batches('t', one_by_one('UPDATE t SET n = 1 WHERE id = i; UPDATE intact SET n = 1 WHERE id = i'));
cmp_ok(scalar @sizes, '<=', 10, '300 transactions need a few round trips');
is($sizes[0], 1, 'the first row comes alone');
is(sum(@sizes), 300, 'no row comes twice, and none of a table that lacks nothing');

@sizes = batches('t', 'UPDATE t SET n = 2; UPDATE t SET n = 3');
cmp_ok(scalar @sizes, '<=', 10, 'one large transaction needs a few round trips');

@sizes = batches('keyless', one_by_one('UPDATE keyless SET n = 1 WHERE id = i'));
cmp_ok(scalar @sizes, '<=', 10, 'a table without a key needs a few round trips');

# The last batch is still in memory, and has this row as it was.
$b->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM keyless WHERE id = 300'
);
$a->sql('UPDATE keyless SET id = 301 WHERE id = 300');
$g->converged_ok('a later entry gets its row anew', 'keyless');

$a->sql("DELETE FROM t WHERE id > 60; UPDATE t SET pad = repeat('p', 300000)");
@sizes = batches('t', 'UPDATE t SET n = 4');
cmp_ok(max(@sizes), '<=', 15, 'large rows come in small batches');
done_testing();
