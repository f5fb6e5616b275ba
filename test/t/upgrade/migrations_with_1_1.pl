# 1.1.0 migrates rows on any side of a split network, and gives a column no new number for a cast.
# It makes a detached partition local.  So this release runs none of these migrations without it.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('1.1.0');
my $g = Converge->new_group(
	names => [qw(new old)],
	installs => { map { $_ => Release::copy($built) } qw(new old) });
my ($new, $old) = map { $_->as_owner } $g->nodes;
$g->migrate('CREATE TABLE t (id int PRIMARY KEY, v numeric); INSERT INTO t VALUES (1, 1)');
$g->migrate('CREATE TABLE p (id int PRIMARY KEY) PARTITION BY LIST (id);'
	  . join('', map { "CREATE TABLE p$_ PARTITION OF p FOR VALUES IN ($_);" } 1, 2)
	  . 'INSERT INTO p VALUES (1), (2)');
Release::upgrade($g->node('new'));
$g->sync;

my $fill = 'BEGIN; ALTER TABLE t ADD w int; UPDATE t SET w = id; COMMIT';
sub retype { return "ALTER TABLE t ALTER v TYPE $_[0]" }

$g->pause;
$old->sql('INSERT INTO t VALUES (2, 2.75)');
$new->fails_ok(
	$fill, '55000',
	qr/without node "old".*earlier release/s,
	'rows are not migrated without a node that would do the same');
$new->runs_ok(retype('int'), 'a first change of type needs no other node');
$new->fails_ok(retype($_), '55000', qr/without node "old".*earlier release/s, "a change to $_ does")
  for 'numeric', 'numeric(5,1)';
$new->fails_ok(
	'ALTER TABLE p DETACH PARTITION p1',
	'55000',
	qr/"old" has not been upgraded/,
	'and so does detaching a partition');
$g->resume;
$g->sync;
$new->runs_ok($_, "with all nodes: $_") for $fill, retype('numeric');
$g->sync;
$new->runs_ok('ALTER TABLE p DETACH PARTITION p1', 'with all nodes, a partition is detached');
$g->sync;
$old->runs_ok('ALTER TABLE p DETACH PARTITION p2', 'also by the old node');
$g->sync;
is($_->sql(q{SELECT count(*) FROM converge.tables WHERE "table"::text IN ('p1', 'p2')}),
	'0', 'both are local')
  for $g->nodes;
$old->runs_ok(retype('numeric(5,1)'), 'the old node rounds the column');
$_->sql('INSERT INTO t SELECT max(id) + 1, 1.25 FROM t'), $g->sync for $old, $new;
$g->converged_ok('both releases number the column alike', 't');

Release::upgrade($g->node('old'));
$g->node('new')->wait_for(q{SELECT converge_internal.all_have('hidden_casts')}, 't');
$g->pause;
$old->sql('UPDATE t SET v = 7.5');
$new->sql(join ';', map { retype($_) } 'int', 'numeric(5,1)');
$g->resume;
$g->converged_ok('after the upgrade', 't');
is($new->sql('SELECT DISTINCT v FROM t'), '8.0', 'late values are converted twice');

$_->sql(q{SELECT converge.replicate('p1')}) for $new, $old;
$old->sql('DELETE FROM p1');
$g->converged_ok('a partition that was detached before can be replicated', 'p1');

done_testing();
