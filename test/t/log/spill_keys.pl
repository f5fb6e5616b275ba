# The parts of a large transaction are in the log under a key that no other transaction can have.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');

# Two that begin at the same instant have the same lower bound of their stamps.  No test can choose
# that instant, so this one shows that the key does not depend on the beginning: the transaction
# that begins first and commits last has the larger key, drawn between the two commits.
my @sessions = map { $a->server->background_psql($a->dbname) } 0, 1;
$sessions[$_]->query_safe("BEGIN; INSERT INTO t VALUES ($_, repeat('$_', 1100000))") for 0, 1;
$sessions[$_]->query_safe('COMMIT') for 1, 0;
$_->quit for @sessions;
is( $a->sql(
		'SELECT spill > lag(stamp) OVER (ORDER BY seq) AND spill < stamp FROM converge.log
		WHERE spill > 0 ORDER BY seq DESC LIMIT 1'
	),
	't',
	'the key is a stamp that was drawn at the commit');
$g->converged_ok('after two large transactions', 't');

done_testing();
