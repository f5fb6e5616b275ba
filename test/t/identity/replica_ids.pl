# A node can know so many replica ids: it warns long before, and says what it is then.
# Those of the past cost nothing.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');

# Former incarnations of b, which wrote something.
sub know
{
	my ($node, $from, $n) = @_;
	$node->sql(
		"INSERT INTO converge.origins SELECT $from + i, 'b~' || $from + i, 0
			FROM generate_series(1, $n) i;
		INSERT INTO converge.progress (origin, seq, stamp, horizon, floor, own_seq)
			SELECT $from + i, 5, 1, 1, 5, 0 FROM generate_series(1, $n) i"
	);
}

sub rename_node
{
	my ($name) = @_;
	$a->set('converge.node_name', $name);
	$a->server->restart;
}

know($_, 1000, 766) for $a, $b;
$_->server->restart for $a, $b;
$_->wait_ready for $a, $b;

# The entry after the stable clock has grown names all that it has grown for.
ok( $_->wait_for(q{SELECT stable::text LIKE '%b~1766%' FROM converge.node}),
	'the stable clock covers the past replica ids on ' . $_->name) for $a, $b;
for my $i (1 .. 3)
{
	$b->sql("INSERT INTO t VALUES ($i * 2)");
	$g->converged_ok('b writes', 't');
	$a->sql("INSERT INTO t VALUES ($i * 2 + 1)");
	$g->converged_ok('a writes', 't');
}
cmp_ok(
	$a->sql(
		'SELECT octet_length(body) FROM converge.log
		WHERE origin = (SELECT origin FROM converge.node) ORDER BY seq DESC LIMIT 1'
	),
	'<',
	200,
	'an entry does not name all past replica ids');
$b->server->stop;

unlike(
	slurp_file($a->server->logfile),
	qr/available replica ids are in use/,
	'nothing is said of many replica ids');
rename_node('c');
$a->wait_ready;
like(
	slurp_file($a->server->logfile),
	qr/WARNING:  769 of the 1024 available replica ids are in use/,
	'one more replica id causes a warning');

know($a, 2000, 255);
rename_node('e');
$a->fails_ok(
	'INSERT INTO t VALUES (1)',
	'54000',
	qr/too many replica ids.*The limit is 1024.*rebuild the group/s,
	'a writer is told when no replica id is left');
rename_node('c');
$a->wait_ready;
$a->sql('INSERT INTO t VALUES (1)');
is($a->sql('SELECT count(*) FROM t'), '7', 'a writer that needs no new replica id goes on');

done_testing();
