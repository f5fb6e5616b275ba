# What a branch cannot see: the explicit ids of other shops, and the duplicates of its rows.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id bigserial, shop int, PRIMARY KEY (id, shop));
	CREATE TABLE card (id int, shop int, code text UNIQUE, PRIMARY KEY (id, shop));
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop') FROM unnest('{sale,card}'::regclass[]) t}
);
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));
my $floors = q{SELECT count(*) FROM converge.sequence_marks WHERE kind = 'floor'};

$office->sql('INSERT INTO sale (shop) SELECT 8 FROM generate_series(1, 50)');
is($office->sql($floors), 0, 'generated ids need no floor');

# This id is behind the office's sequence.
my @ids = map { $leeds->sql(q{SELECT nextval('sale_id_seq')}) } 1, 2;
my $next = 2 * $ids[1] - $ids[0];
$office->sql("INSERT INTO sale VALUES ($next, 8)");
$chain->sync;
cmp_ok($leeds->sql('INSERT INTO sale (shop) VALUES (7) RETURNING id'),
	'>', $next, 'a branch skips the imported id of another shop');

my $before = $office->sql($floors);
$leeds->sql(q{SELECT setval('sale_id_seq', 50000)});
cmp_ok($leeds->sql('INSERT INTO sale (shop) VALUES (7) RETURNING id'),
	'>', 50000, 'setval() moves the sequence of a branch');
$leeds->runs_ok(q{SELECT setval('sale_id_seq', 40000)}, 'a lower value is no error');
$leeds->sql('INSERT INTO sale VALUES (70000, 7)');
$chain->sync;
is($office->sql($floors), $before, 'a branch writes no floors');
cmp_ok($office->sql(q{SELECT nextval('sale_id_seq')}), '<', 40000, 'and moves no other sequence');

$_->as_owner->sql(q{SELECT converge.unite_always('card'), converge.discard_after('card', '0s')})
  for $office, $leeds;
$leeds->pause('office');
$office->sql(q{INSERT INTO card VALUES (1, 8, 'other'), (2, 7, 'same')});
$leeds->sql(q{INSERT INTO card VALUES (3, 7, 'other'), (4, 7, 'same')});
$leeds->resume('office');
$chain->sync;
my $quarantined = q{SELECT string_agg(key->>'id', ',') FROM converge.quarantined_rows};
$office->wait_for($quarantined, 3);
is($office->sql('SELECT converge.end_quarantined()'), 0, 'rules leave a pair of two shops alone');
$office->as_owner->sql(q{SELECT converge.discard_after('card', NULL)});
$chain->sync;
is($leeds->sql('SELECT id FROM card ORDER BY id'), "2\n3", 'the branch shows its own row');

# A quarantined row is copied like any other.
my $york = $chain->open_branch(york => 8);
is($york->sql('SELECT id FROM card; SELECT count(*) FROM converge.quarantine'),
	"1\n0", 'another branch does not get the quarantined row');
$leeds->sql(q{SELECT converge.join('office')});
$leeds->wait_joined;
$chain->sync;
is($leeds->sql('SELECT id FROM card ORDER BY id'), "2\n3", 'its own branch does, in a second join');

$office->as_owner->sql(q{SELECT converge.discard('card', '{"id": 3}')});
$chain->sync;
is($leeds->sql('SELECT id FROM card'), 2, 'a discard removes a row that the branch shows');

done_testing();
