# 1.1.0 derives the random values of an added column without a secret.  Those values stay what they
# are, and this release adds no such column until all nodes can use a secret.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('1.1.0');
my $g = Converge->new_group(
	names => [qw(old new)],
	installs => { map { $_ => Release::copy($built) } qw(old new) });
my ($old, $new) = $g->nodes;
my $random = 'uuid DEFAULT gen_random_uuid()';
$g->migrate(
	'CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t SELECT generate_series(1, 9);
	CREATE TABLE login (name text); INSERT INTO login VALUES ($$ann$$), ($$bob$$);
	CREATE TABLE empty (id int PRIMARY KEY)');
Release::upgrade($new);
$g->sync;

$g->pause;
$new->sql('INSERT INTO t VALUES (10)');
$old->as_owner->sql(
	"INSERT INTO t VALUES (11); ALTER TABLE t ADD token $random, ADD pin float8 DEFAULT random()");
$g->resume;
$g->converged_ok('both releases derive the same values for a migration of 1.1.0', 't');

$new->as_owner->fails_ok(
	"ALTER TABLE t ADD secret $random",
	'0A000',
	qr/predictable values.*node "old" has not been upgraded.*UPDATE/s,
	'random values are refused while a node could not use a secret');
$new->as_owner->runs_ok("ALTER TABLE $_", "$_ is not refused")
  for "empty ADD secret $random", 't ADD ordered uuid DEFAULT converge.uuid7()',
  "login ADD id $random PRIMARY KEY";
$g->converged_ok('the values without a secret are equal', qw(t login));

Release::upgrade($old);
$new->wait_for(q{SELECT converge_internal.all_have('secret_defaults')}, 't');
$new->as_owner->runs_ok("ALTER TABLE t ADD secret $random", 'the upgraded group takes the column');
$g->converged_ok('after the upgrade', 't');

done_testing();
