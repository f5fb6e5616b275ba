# What the migrations of 1.1.0 have left holds after a direct upgrade: random values that are
# derived without a secret, also by an unsent command, and a detached partition that is local.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('1.1.0');
my $g = Converge->new_group(
	names => [qw(a b)],
	installs => { map { $_ => Release::copy($built) } qw(a b) });
my ($first, $second) = map { $_->as_owner } $g->nodes;
$g->migrate(
	'CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t SELECT generate_series(1, 9);
	CREATE TABLE p (id int PRIMARY KEY) PARTITION BY LIST (id);
	CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1); INSERT INTO p VALUES (1)');
$g->migrate('ALTER TABLE p DETACH PARTITION p1');

$g->pause;
$second->sql('INSERT INTO t VALUES (10)');
$first->sql(
	'ALTER TABLE t ADD token uuid DEFAULT gen_random_uuid(), ADD pin float8 DEFAULT random()');
my $values = 'SELECT token, pin FROM t WHERE id < 10 ORDER BY id';
my $before = $first->sql($values);
Release::upgrade($g->nodes);
$g->resume;
$g->converged_ok('a migration of 1.1.0 arrives', 't');
is($second->sql($values), $before, 'both releases derive the same values');

is($_->sql(q{SELECT count(*) FROM converge.tables WHERE "table"::text = 'p1'}),
	'0', 'the detached partition is local')
  for $g->nodes;
$_->sql(q{SELECT converge.replicate('p1')}) for $first, $second;
$second->sql('DELETE FROM p1');
$g->converged_ok('it can be replicated', 'p1');

done_testing();
