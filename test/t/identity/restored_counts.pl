# A dump that has doubled seeds: its copy can be dumped again, and count_once() corrects its rows.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($first) = $g->nodes;
my @nodes = map { $_->as_owner } $g->nodes;
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';

$nodes[0]->sql('CREATE TABLE stock (id int PRIMARY KEY, n converge.counter)');
$g->sync;
$g->pause;
$_->sql('INSERT INTO stock VALUES (1, 10), (2, 10)') for @nodes;
$g->resume;
$g->wait_converged('stock');
$nodes[0]->sql('UPDATE stock SET n = 7 WHERE id = 2');
command_ok([ qw(pg_dump -Fc -f), $dump, '-d', $first->connstr ], 'the node is dumped');

my $owner = $nodes[0]->sql('SELECT current_user');
command_ok([ qw(pg_restore --clean --if-exists -1), "--role=$owner", '-d', $first->connstr, $dump ],
	'the group is set back to the dump');
is( $nodes[0]->sql(
		"SELECT converge.count_once('stock'); SELECT n FROM stock ORDER BY id;
		SELECT key FROM converge.losses WHERE kind = 'counted_twice' AND NOT acknowledged"),
	qq{1\n10\n7\n{"id": 2}},
	'count_once() corrects the row that still has the sum, and the other stays reported');

my $spare = Converge::new_server('spare');
$spare->start;
Converge::create_roles($spare);
$spare->command_ok(
	[ qw(pg_restore --create -d postgres), $dump ],
	"the dump is restored with the node's settings");
is( $spare->safe_psql(
		$first->dbname,
		'BEGIN; SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SELECT sum(n) FROM stock'),
	'27',
	'a transaction in the copy can set its isolation level');
$spare->command_like([ 'pg_dump', $first->dbname ], qr/^1\t20$/m, 'the copy can be dumped');

done_testing();
