# Conflicts that lose nothing are soon only counted, and at converge.conflict_limit the records that
# a repair or a finding needs go last.
use strict;
use warnings;
use Converge;
use Erasures qw(apart);
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	one_server => 1,
	conf => "converge.conflict_limit = 100\nconverge.tombstone_retention = '1s'\n");
my ($one, $two) = $g->nodes;

$g->migrate(<<'SQL');
CREATE TABLE page (id int PRIMARY KEY, hits converge.counter, status text);
CREATE TABLE customer (id int PRIMARY KEY, name text);
CREATE TABLE orders (id int PRIMARY KEY, customer int REFERENCES customer, note text);
SQL
$g->replicate(qw(page customer orders)) if $g->{by_hand};
$one->sql(
	q{INSERT INTO page SELECT generate_series(1, 300), 0; INSERT INTO customer VALUES (1, 'Ann')});

my $HIT = 'UPDATE page SET hits = hits + 1 WHERE id = 1;';
apart(
	$g,
	$HIT x 50 . q{UPDATE page SET status = 'a' WHERE id = 1},
	$HIT . q{UPDATE page SET status = 'b' WHERE id = 1});
is($two->sql('SELECT count(*) FROM converge.conflicts'),
	11, 'ten harmless conflicts of a row are recorded, and one with a loss');
ok($two->happens('SELECT count(*) < 5 FROM converge.conflict_counts'), 'the others are added up');
is($two->sql('SELECT sum(count) FROM converge.stat_conflicts'), 51, 'all are counted');

apart(
	$g,
	q{DELETE FROM customer; INSERT INTO orders SELECT generate_series(2, 71), NULL, 'a'},
	q{INSERT INTO orders VALUES (1, 1); INSERT INTO orders SELECT generate_series(2, 71), NULL, 'b'}
);
$one->wait_for(q{SELECT count(*) FROM converge.losses WHERE kind = 'deleted'}, 1);
apart($g, map { "UPDATE page SET status = '$_'" } qw(idle busy));
apart($g, ('UPDATE page SET hits = hits + 1') x 2);
ok( $one->happens(
		'SELECT kind, count(*) FROM converge.losses GROUP BY 1 ORDER BY 1',
		"deleted|1\noverwritten|29\nreplaced|70"),
	'a hot column pushes out no row that can be restored');
ok( $one->happens(
		q{SELECT conflict_type, count(*), bool_or(is_harmless) FROM converge.conflict_log
		GROUP BY 1 ORDER BY 1},
		"insert_exists|70|f\nupdate_origin_differs|20|f"),
	'harmless conflicts go first, and those of inserts last');
$one->sql(q{SELECT converge.restore('customer', '{"id": 1}')});
is($one->sql('SELECT name FROM customer'), 'Ann', 'the parent of an orphan can still be restored');

my $dropped = q{SELECT subject, finding FROM converge.diagnostics WHERE code = 'losses_dropped'};
my $count = qr/^table page\|272 unreviewed losses were deleted at .*limit \(status\)$/;
like($one->sql($dropped), $count, 'check() says how many unreviewed losses were dropped');
ok($two->happens("SELECT count(*) FROM ($dropped) d", 1), 'each node counts its own');
$one->sql(q{SELECT FROM converge.acknowledge('orders')});
like($one->sql($dropped), $count, 'the count outlasts the review of another table');
$one->as_owner->sql(q{SELECT FROM converge.acknowledge('page')});
is($one->sql($dropped), '', 'acknowledge() ends it');
ok($two->happens($dropped, ''), 'and does so on the peer');

done_testing();
