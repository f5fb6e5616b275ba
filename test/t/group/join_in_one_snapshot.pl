# A join through converge.snapshot(), as with a node before 0.5.0 on either side.  If its connection
# breaks, it starts over.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(proxied => 1);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, noise bytea)');
$g->replicate('t');
$a->sql(
	'SET converge.replicate_ddl = off; ALTER FUNCTION converge.copy_start RENAME TO not_there_yet');

# 2 MB that cannot be compressed
$a->sql(
	"INSERT INTO t SELECT i, (SELECT string_agg(sha512((i || '.' || j)::bytea), '')
	FROM generate_series(1, 16) j) FROM generate_series(1, 2000) i");
$g->wait_converged('t');

my $before = $g->fault('count', 'b', 'a');
$g->fault('truncate', 'b', 'a', 1_000_000);
$b->sql("SELECT converge.join('a', false)");
ok($b->happens('SELECT state FROM converge.stat_join', 'done'), 'a join ends after a break');
cmp_ok($g->fault('count', 'b', 'a') - $before, '>', 2_900_000, 'the join has started over');
$g->converged_ok('after the join', 't');

is($a->sql(q{SELECT encode(converge.transfer(''), 'escape')}),
	'n', 'transfer() answers that it has no worker');
$a->fails_ok(
	"CREATE ROLE nobody; GRANT USAGE ON SCHEMA converge TO nobody; SET ROLE nobody;
	SELECT converge.transfer('')", '42501', qr/permission denied/,
	'transfer() refuses another role');

done_testing();
