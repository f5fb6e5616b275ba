# A read needs new answers from the other nodes, also while the timestamps of its own node are above
# the ceiling on disk.  That is so after an idle time, and while a peer's clock is ahead.
use strict;
use warnings;
use Clock;
use Converge;
use Test::More;

my $g =
  Converge->new_group(names => [qw(a b c)], topology => { a => ['b'], b => [qw(a c)], c => ['b'] });
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
my $patient = "SET converge.consistency_timeout = '${Converge::timeout}s';";
my $impatient = "SET converge.consistency_timeout = '1s';";
my $ask_all = "SET converge.read_consistency = 'all'; SELECT count(*) FROM t";

Clock::restart($c, 30);
$c->wait_ready;

# The lock keeps the ceiling of a where it is, and the write of c takes its timestamps far above
# that.
my $holder = $a->server->background_psql($a->dbname);
$holder->query_safe('BEGIN; LOCK converge.node IN SHARE MODE');
$c->sql("$patient SET converge.write_consistency = 'all'; INSERT INTO t VALUES (1)");
$a->sql("$patient SET converge.write_consistency = 'all'; INSERT INTO t VALUES (2)");
is($a->sql("$patient $ask_all"), '2', 'a linked node and a distant one answer');

$c->server->stop;
$a->fails_ok(
	"$impatient $ask_all",
	'40001',
	qr/"c" has not answered/,
	'an earlier report of the distant node is no answer');
$b->server->stop;
$a->fails_ok(
	"$impatient $ask_all",
	'40001',
	qr/"b" has not answered/,
	'an earlier report of the linked node is no answer');
$holder->quit;

done_testing();
