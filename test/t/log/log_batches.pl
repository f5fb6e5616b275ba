# Entries that a node applies together share rows of its log, and are handed on from there like any
# others.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], topology => 'chain');
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');
$g->converged_ok('all know one another', 't');
my $of_a =
	"FROM converge.log l JOIN converge.origins o ON o.id = l.origin "
  . "WHERE o.replica_id = 'a' AND part = 0";

# Small ones, with some between them that are larger than a page, and one in parts.
sub write_many
{
	my ($from) = @_;
	return $a->sql(
		"DO \$\$ BEGIN FOR i IN $from .. $from + 499 LOOP INSERT INTO t
			SELECT i, string_agg(md5((i * k)::text), '') FROM generate_series(1, CASE
			WHEN i % 500 = 250 THEN 50000 WHEN i % 100 = 0 THEN 300 ELSE 1 END) k;
			COMMIT; END LOOP; END \$\$");
}

$g->pause;
write_many(1);
$b->resume('a');
ok($b->wait_for('SELECT count(*) FROM t', 500), 'b has applied a backlog');
cmp_ok($b->sql("SELECT count(*) $of_a"), '<', 100, 'a backlog takes few rows of the log');
cmp_ok($b->sql("SELECT sum(greatest(-spill, 1)) $of_a"),
	'>=', 500, 'the shared rows hold all entries');

# In small answers, so that most requests begin in the middle of a batch.
$a->server->stop;
$b->server->restart;
$c->set('converge.pull_size', '16kB');
$c->resume('b');
ok($c->wait_for('SELECT count(*) FROM t', 500), 'c gets batched entries from b while a is down');
$a->start;
$a->wait_ready;
$g->resume;
$g->converged_ok('after batches were handed on', 't');

# --- entries one by one: the row of progress is found wherever it is, and its table stays small
my $id = 5000;

sub one_by_one
{
	my ($n) = @_;
	$a->sql("SET converge.write_consistency = quorum; INSERT INTO t VALUES (${\ $id++ }, 'one')")
	  for 1 .. $n;
	return $a->sql('RESET converge.write_consistency');
}
my $errors = "SELECT errors + retries FROM converge.stat_peers WHERE name = 'a'";
my $before = $b->sql($errors);
$b->sql('VACUUM FULL converge.progress');
one_by_one(300);
cmp_ok($b->sql("SELECT pg_relation_size('converge.progress') / 8192"),
	'<=', 2, 'old versions of progress are pruned');
for my $moves (
	'DO $$ BEGIN FOR i IN 1 .. 500 LOOP UPDATE converge.progress SET seq = seq; END LOOP; END $$',
	'VACUUM FULL converge.progress',
	'UPDATE converge.progress SET seq = seq',
	'VACUUM converge.progress')
{
	$b->sql($moves);
	one_by_one(3);
}
is($b->sql($errors), $before, 'no transaction fails when the row has moved');
$a->sql('DELETE FROM t WHERE id >= 5000');
$g->converged_ok('after the row of progress has moved', 't');

# --- damage ---------------------------------------------------------------------------------------
$g->pause;
write_many(1001);
$b->resume('a');
ok($b->wait_for('SELECT count(*) FROM t', 1000), 'b has applied another backlog');
my $last = "seq = (SELECT max(seq) $of_a AND spill < 0) AND spill < 0";
$b->sql("UPDATE converge.log SET body = body || '\\x00'::bytea WHERE $last");
$c->resume('b');
ok( $c->wait_for(
		"SELECT last_error LIKE '%row of the change log is damaged%' FROM converge.stat_peers
		WHERE name = 'b'",
		't'),
	'a damaged batch is not sent');
$b->sql("UPDATE converge.log SET body = substr(body, 1, length(body) - 1) WHERE $last");
$g->resume;
$g->converged_ok('after the damaged batch is mended', 't');

done_testing();
