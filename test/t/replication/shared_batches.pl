# The inserts of small entries that follow each other are written together.  If such a batch fails,
# the result is the same as row by row, and an error is blamed on the entry that has caused it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], exclude => ['veto'], one_server => 1);
my ($a, $b) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, u int UNIQUE, v text);
	CREATE TABLE other (id int PRIMARY KEY)'
);
$g->wait_converged;

# Have a commit one transaction for each id, and b get all of them in one answer.  "more" runs in
# each.
sub backlog
{
	my ($first, $last, $more, $on_b) = @_;
	$g->pause;
	$a->sql(
		"DO \$\$ BEGIN FOR i IN $first .. $last LOOP INSERT INTO t VALUES (i, i, 'a'); COMMIT;
			$more COMMIT; END LOOP; END \$\$"
	);
	$b->sql($on_b) if $on_b;
	$g->resume;
	return;
}

backlog(1, 100, '');
$g->converged_ok('small inserts arrive', 't');
cmp_ok($b->sql('SELECT count(DISTINCT (xmin::text, cmin::text)) FROM t'),
	'<', 30, 'small inserts are written in a few commands');

backlog(101, 200,
		"IF i % 7 = 0 THEN UPDATE t SET v = 'changed' WHERE id = i - 1; "
	  . 'ELSIF i % 11 = 0 THEN DELETE FROM t WHERE id = i; '
	  . 'ELSIF i % 13 = 0 THEN INSERT INTO other VALUES (i); END IF;');
$g->converged_ok('other changes in between find the rows of the batch', 't', 'other');
is($b->counted('fetches') + $b->counted('conflicts'),
	0, 'changes between batches need no fetch and cause no conflict');

backlog(201, 250, '', "INSERT INTO t VALUES (220, 220, 'b'), (-1, 230, 'b')");
$g->converged_ok('a batch meets rows with one of its keys and one of its unique values', 't');
is( $b->sql("SELECT count(*) FROM converge.conflict_log WHERE conflict_type = 'insert_exists'") > 0,
	1,
	'the conflict of a batch is recorded');

$b->sql(<<'SQL');
CREATE TABLE veto (id int);
INSERT INTO veto VALUES (1);
CREATE FUNCTION allowed(id int) RETURNS bool LANGUAGE plpgsql AS $$ BEGIN
	IF id = 1020 AND EXISTS (SELECT FROM public.veto) THEN
		RAISE 'vetoed' USING ERRCODE = '55000'; END IF;
	RETURN true; END $$;
ALTER TABLE other ADD CHECK (allowed(id));
GRANT SELECT ON veto TO PUBLIC;
SQL
$g->pause;
my $seq = $a->sql('SELECT last_seq FROM converge.node_info()');
$a->sql(
	'DO $$ BEGIN FOR i IN 1001 .. 1050 LOOP INSERT INTO other VALUES (i); COMMIT; END LOOP; END $$'
);
$g->resume;
ok($b->wait_for("SELECT seq - $seq FROM converge.stuck_entries", '20'),
	'an error names the entry of the row');
$b->sql('DELETE FROM veto');
$g->converged_ok('after the cause of the error is gone', 'other');

done_testing();
