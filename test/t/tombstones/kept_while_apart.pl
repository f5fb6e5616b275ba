# A tombstone does not expire while a member is away, so that inserts over it on both sides of a
# partition are merged.  It does expire afterwards, also in an idle group.
use strict;
use warnings;
use Converge;
use Test::More;

# more than the two minutes for which an idle member is not missed
my $retention = 135;
my $g = Converge->new_group(
	names => [qw(a b)],
	one_server => 1,
	conf => "converge.tombstone_retention = $retention");
my ($p, $q) = $g->nodes;
$g->migrate('CREATE TABLE page (id int PRIMARY KEY, hits converge.counter)');
$p->sql('INSERT INTO page VALUES (1, 10), (2, 10)');
$p->sql('DELETE FROM page');
$g->wait_converged;

# so that both nodes know that the other has the delete
for my $id (3 .. 5)
{
	$p->sql("INSERT INTO page VALUES ($id, 0)");
	$g->wait_converged;
	$_->wait_synced for $p, $q;
}
$g->pause;
my $count = 'INSERT INTO page VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET hits = page.hits + 1';
$p->sql($count);
my $since = $q->sql('SELECT now()');
$q->wait_for("SELECT now() > '$since'::timestamptz + $retention * interval '1s' + '5s'",
	't', 2 * $retention);
is($q->sql('SELECT count(*) FROM converge.tombstones'), '2',
	'the tombstones outlast the retention');
$q->sql($count);
$g->resume;
$g->converged_ok('after the partition', 'page');
is($q->sql('SELECT hits FROM page WHERE id = 1'), '2', 'both inserts count');
ok($_->wait_for('SELECT count(*) FROM converge.tombstones', '0'), 'then it expires on ' . $_->name)
  for $p, $q;

done_testing();
