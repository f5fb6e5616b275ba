# A quarantined row that could not be shown anyway keeps no other row out, whatever it claims.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], local_ddl => 1, one_server => 1);
my ($a, $b, $c) = $g->nodes;

# With two constraints, all rows that want the same are decided together.
$g->all('CREATE TABLE t (id int PRIMARY KEY, x int UNIQUE, y int UNIQUE, v text)');
$g->replicate('t');
$b->sql('ALTER TABLE t ALTER v TYPE varchar(5)');

# Only b hears of the others.
$a->pause($_) for qw(b c);
$c->pause($_) for qw(a b);
$b->sql("INSERT INTO t VALUES (1, 0, 1, 'one')");
$a->sql("INSERT INTO t VALUES (2, 0, 2, 'two')");
$c->sql("INSERT INTO t VALUES (3, 0, 3, 'three')");
my $reasons = "SELECT string_agg(reason, ' ' ORDER BY reason) FROM converge.quarantine";
ok($b->wait_for($reasons, 'unique unique'), 'two rows wait for the value of a third');
$a->sql("UPDATE t SET v = 'too long'");
ok($b->wait_for($reasons, 'unique value'),
	'the earlier waiting row gets a value that does not fit');
is($b->sql('BEGIN; DELETE FROM t RETURNING id; ROLLBACK'), 1, 'that makes no delete fail');
$b->sql('UPDATE t SET x = NULL; DELETE FROM t WHERE id = 1');
ok($b->wait_for('SELECT id FROM t', '3'), 'the later row comes in before one that does not fit');

$b->sql('ALTER TABLE t ALTER v TYPE text');
ok($b->wait_for('SELECT id FROM t', '2'), 'the earlier row comes in once it fits');
$a->resume($_) for qw(b c);
$c->resume($_) for qw(a b);
$g->converged_ok('at the end', 't');

done_testing();
