# No row of a large TRUNCATE returns from a node that was restored, and its late writes stay.
# The node has issued one of them itself.
use strict;
use warnings;
use Converge;
use File::Path qw(rmtree);
use Gaps;
use PostgreSQL::Test::RecursiveCopy;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;
my @tables = qw(quiet late parted);
my $columns = '(id int PRIMARY KEY, v text)';
my $sparse = 'WITH (fillfactor = 10)';

# The restored node takes nothing from its peer at first, since its backup has that link paused.
sub restore
{
	my $server = $b->server;
	$server->stop('immediate');
	rmtree($server->data_dir);
	PostgreSQL::Test::RecursiveCopy::copypath($server->backup_dir . '/old', $server->data_dir);
	chmod 0700, $server->data_dir;
	$b->start;
	return $b->wait_ready;
}

sub rows_ok
{
	my ($what, $late) = @_;
	$g->sync for 1 .. 2;
	$g->converged_ok($what, @tables);
	is( $_->sql(
			'SET max_parallel_workers_per_gather = 0;' . join ' UNION ALL ',
			map { "SELECT string_agg(id || left(v, 4), ' ' ORDER BY id) FROM $_" } @tables),
		"1new\n$late\n1new",
		"$what, only later writes are on " . $_->name) for $g->nodes;
	return;
}

$g->migrate(
	"CREATE TABLE quiet $columns $sparse; CREATE TABLE late $columns $sparse;
	CREATE TABLE parted $columns PARTITION BY RANGE (id);
	CREATE TABLE part PARTITION OF parted DEFAULT $sparse");
for my $table (@tables)
{
	$a->sql("INSERT INTO $table SELECT i, repeat('x', 600) FROM generate_series(1, 300) i");
	$b->sql("INSERT INTO $table SELECT i, repeat('x', 600) FROM generate_series(301, 700) i");
}
$a->sql('DELETE FROM quiet WHERE id = 1');
$g->sync;
$b->pause('a');
$b->server->stop;
$b->server->backup_fs_cold('old');
$b->start;
$b->wait_ready;
$b->resume('a');
$a->sql(q{INSERT INTO quiet VALUES (1, 'between')});
$b->sql(q{UPDATE late SET v = 'between' WHERE id = 4});
$g->sync for 1 .. 2;

$a->as_owner->sql('TRUNCATE quiet, late');
$b->as_owner->sql('TRUNCATE parted');
$g->sync;
is($a->sql('SELECT count(*) FROM converge.truncations'), 3, 'the TRUNCATE is sent as a whole')
  or die "nothing is left to test\n";
$a->sql("INSERT INTO $_ VALUES (1, 'new')") for @tables;
rows_ok('at first', '1new');

restore();
$b->sql(q{UPDATE late SET v = 'late' WHERE id = 2; INSERT INTO late VALUES (0, 'late')});
$b->sql('DELETE FROM late WHERE id = 4');

# a comparison takes the truncated rows for lost, and has them sent again
cmp_ok($b->sql("SELECT converge.repair('$_', 'a')"), '>', 600, "the rows of $_ are sent again")
  for qw(quiet parted);
$b->sql(q{UPDATE late SET v = 'late, too' WHERE id = 0});
$a->wait_for('SELECT v FROM late WHERE id = 0', 'late, too');
is($a->sql('SELECT count(*) FROM parted UNION ALL SELECT count(*) FROM quiet'),
	"1\n1", 'and do not return');
$b->resume('a');
rows_ok('after a restore', '0late 1new 2late');
is($b->sql(q{SELECT pg_relation_size('quiet') / 8192}), 1, 'the restored node has freed its disk');

# the restored node has merged a truncated write into its late tombstone
$a->sql(q{INSERT INTO late VALUES (4, 'new')});
rows_ok('after a late delete and an insert', '0late 1new 2late 4new');

cut_log($a);
restore();
$b->sql(q{UPDATE late SET v = 'more' WHERE id = 3});
$b->resume('a');
rows_ok('after a resync', '0late 1new 2late 3more 4new');
is($b->sql(resync_of('a', 'state')), 'done', 'which has taken place');

done_testing();
