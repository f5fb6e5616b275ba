# Rows move from the default partition to a new one.  The node that attaches it has forgotten their
# tombstones by then, and the others have not.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($a, $b, $c) = $g->nodes;
$_->sql(q{ALTER SYSTEM SET converge.tombstone_retention = '1d'; SELECT pg_reload_conf()})
  for $b, $c;
$g->migrate(
	'CREATE TABLE stock (id int PRIMARY KEY, n converge.counter) PARTITION BY RANGE (id);
	CREATE TABLE rest PARTITION OF stock DEFAULT; CREATE TABLE low (LIKE stock INCLUDING ALL)');
$a->as_owner->sql('INSERT INTO stock VALUES (1, 5); INSERT INTO low TABLE rest; DELETE FROM rest');
$g->sync;
$a->wait_for(
	'SELECT NOT EXISTS (TABLE converge.tombstones) AND NOT EXISTS (TABLE converge.tombstone_packs)'
);
is(join(' ', map { $_->tombstones('stock') } $g->nodes), '0 1 1', 'only a has forgotten');

$a->as_owner->sql('ALTER TABLE stock ATTACH PARTITION low FOR VALUES FROM (0) TO (10)');
$g->sync for 1, 2;
is(join(' ', map { $_->sql('SELECT n FROM stock') } $g->nodes), '5 5 5', 'the row counts once');
$g->converged_ok('the nodes are equal', 'stock');

done_testing();
