# Equal keys can be spelled differently.  What is kept of a deleted or quarantined row may have one
# spelling as its key and another among its values, and a node that joins must still be able to read
# it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], local_ddl => 1, one_server => 1);
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id numeric PRIMARY KEY, u int UNIQUE, v text)');
$g->replicate('t');
$a->sql('INSERT INTO t VALUES (1.0, 1), (2.0, 2)');
$g->converged_ok('at the start', 't');

# c stays away, so that no delete is forgotten
$g->pause;
$b->sql(
	"INSERT INTO t VALUES (3.00, 3), (9, 4); DELETE FROM t WHERE id = 1;
	INSERT INTO t VALUES (1.00, 1); INSERT INTO t VALUES (4.00, 5), (5.00, 6)"
);
$a->write_after($b);
$a->sql("INSERT INTO t VALUES (3.0, 3), (4.0, 4), (5.0, 6); DELETE FROM t WHERE id IN (1, 3)");
$b->write_after($a);
$b->sql("UPDATE t SET v = 'later' WHERE id = 4; DELETE FROM t WHERE id = 5");
$a->resume('b');
$b->resume('a');
$g->converged_ok('rows with two spellings are deleted and quarantined', 't',
	{ nodes => [qw(a b)] });

for my $pair ([ $a, 'b' ], [ $b, 'a' ])
{
	my ($node, $peer) = @$pair;
	$node->sql("SELECT converge.join('$peer', false)");
	ok($node->wait_for("SELECT state IN ('catching up', 'done') FROM converge.stat_join"),
		$node->name . " takes the rows of $peer");
	$node->wait_for('SELECT state FROM converge.stat_join', 'done');
}
$g->resume;
$g->converged_ok('after joins with keys of two spellings', 't');

# --- the index of the key has been replaced, and the manager has not noted that yet ---------------
$g->all('CREATE TABLE keyless (v int)');
$g->replicate('keyless');
$b->sql('INSERT INTO keyless VALUES (1), (1)');
$g->converged_ok('one more table', 'keyless');
my $rows = $b->sql('SELECT (SELECT count(*) FROM t), (SELECT count(*) FROM keyless)');
$b->sql('CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$');
$b->sql(
	'CREATE TRIGGER not_yet BEFORE UPDATE ON converge.replicated FOR EACH ROW
		EXECUTE FUNCTION skip(); ALTER TABLE converge.replicated ENABLE ALWAYS TRIGGER not_yet'
);
$b->sql("REINDEX TABLE CONCURRENTLY $_") for qw(t keyless);
$a->sql("SELECT converge.join('b')");
is( $b->sql(
		'SELECT count(*) FROM converge.replicated
		WHERE key_index NOT IN (SELECT indexrelid FROM pg_index)'
	),
	2,
	'the peer has two indexes on record that are gone');
is($a->sql('SELECT (SELECT count(*) FROM t), (SELECT count(*) FROM keyless)'),
	$rows, 'tables whose recorded index is gone are copied');

done_testing();
