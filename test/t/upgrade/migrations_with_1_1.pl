# 1.1.0 migrates rows on any side of a split network, and gives a column no new number for a cast.
# So this release runs neither migration without it.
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
$g->resume;
$g->sync;
$new->runs_ok($_, "with all nodes: $_") for $fill, retype('numeric');
$g->sync;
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

done_testing();
