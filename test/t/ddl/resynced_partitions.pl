# A node learns by a resync that a partition was detached, after its late inserts have been sent.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;
my @tables = qw(dropped kept);
$g->migrate(
	"CREATE TABLE $_ (id int PRIMARY KEY) PARTITION BY RANGE (id);
	CREATE TABLE ${_}_1 PARTITION OF $_ DEFAULT; INSERT INTO $_ VALUES (1)") for @tables;
$g->sync;
$g->pause;
$b->sql("INSERT INTO $_ VALUES (2)") for @tables;
$a->as_owner->sql(
	"BEGIN; ALTER TABLE $_ DETACH PARTITION ${_}_1; CREATE TABLE ${_}_2 PARTITION OF $_ DEFAULT;
	COMMIT") for @tables;
$a->as_owner->sql('DROP TABLE dropped_1');
$a->resume('b');
$a->wait_for('SELECT id FROM kept', '2');
cut_log($a);
$g->resume;
$g->sync for 1 .. 2;
is($b->sql(resync_of('a', 'state')), 'done', 'the node has caught up by a resync');
is($_->sql('TABLE dropped; TABLE kept; TABLE kept_1; SELECT count(*) FROM converge.losses'),
	"2\n2\n1\n0", 'late inserts stay with the partitioned table, and are no losses on ' . $_->name)
  for $g->nodes;

done_testing();
