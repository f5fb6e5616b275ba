# Writes that cross a move of a labeled row.  Each office reports a late child, whichever it gets
# first.  If only the reader has changed, the office that did that repeats the owner's write, once.
use strict;
use warnings;
use Chains;
use Test::More;

my $chain = Chains->new('late');
$chain->do_found(qw(office depot));
$chain->migrate('office', $_) for q{
	CREATE TABLE transfer (id int PRIMARY KEY, shop int NOT NULL, to_shop int, note text,
		changed timestamptz, n converge.counter DEFAULT 0, small int2 DEFAULT 0,
		price int REFERENCES price, twice int GENERATED ALWAYS AS (id * 2) STORED);
	CREATE TABLE part (id int PRIMARY KEY, transfer int NOT NULL REFERENCES transfer);
	CREATE TABLE memo (id int PRIMARY KEY, shop int NOT NULL, to_shop int, a text, b text, c text);
	CREATE TABLE scan (part int REFERENCES part);
	SELECT converge.set_strategy('transfer', 'small', 'counter')}, q{
	SELECT converge.set_branch_access('transfer', 'own', 'own', 'shop', also_read_by => 'to_shop');
	SELECT converge.set_branch_access('part', 'own', 'own', through => 'transfer');
	SELECT converge.set_branch_access('scan', 'own', 'own', through => 'part');
	INSERT INTO transfer (id, shop, note) SELECT i, 7, 'new' FROM generate_series(1, 11) i;
	SELECT converge.set_branch_access('memo', 'own', 'own', 'shop', also_read_by => 'to_shop');
	INSERT INTO memo VALUES (1, 7); INSERT INTO part VALUES (1, 1), (9, 9)};
$chain->do_open(leeds => 7, york => 8);
$chain->keep_tombstones('1d');
my ($office, $depot, $leeds, $york) =
  map { $chain->node($_)->as_owner } qw(office depot leeds york);
$office->sql(q{UPDATE transfer SET _branch = '{}' WHERE id = 10});
$chain->do_sync;

# The depot gets the late writes before the moves, and the office after them.
$chain->do_part;
$chain->do_cut($_, 'office') for qw(leeds york);
$office->sql($_)
  for 'UPDATE transfer SET shop = 8 WHERE id IN (1, 9)',
  'UPDATE transfer SET to_shop = 8, n = n + 10, changed = now() WHERE id BETWEEN 2 AND 7',
  q{UPDATE transfer SET to_shop = 9, note = 'theirs' WHERE id = 4},
  'UPDATE transfer SET small = 30000 WHERE id = 7; UPDATE memo SET to_shop = 8',
  q{UPDATE part SET _branch = '{}' WHERE id = 9},
  'UPDATE transfer SET _branch = NULL WHERE id = 10';
$leeds->sql($_)
  for 'INSERT INTO part VALUES (2, 1), (3, 2), (4, 8); INSERT INTO scan VALUES (1), (2), (4)',
  q{UPDATE transfer SET note = 'first', n = n + 1, changed = now() WHERE id IN (1, 2, 4)},
  q{UPDATE transfer SET note = 'second', n = n + 2 WHERE id = 2},
  q{DELETE FROM transfer WHERE id = 3; UPDATE memo SET a = 'a', b = 'b', c = 'c'},
  'UPDATE transfer SET price = 1 WHERE id = 5',
  'UPDATE transfer SET small = 30000 WHERE id = 7';
$depot->sql('INSERT INTO part VALUES (5, 10); UPDATE transfer SET n = n + 5 WHERE id = 6');
$depot->wait_for('SELECT small FROM transfer WHERE id = 7', 30000);
$chain->do_sync for 1, 2;

my $transfers = q{SELECT string_agg(concat_ws(':', id, note, n), ' ' ORDER BY id) FROM transfer
	WHERE id BETWEEN 2 AND 6};
is($_->sql($transfers), '2:second:13 4:theirs:10 5:new:10 6:new:15', $_->name . ' has the writes')
  for $office, $depot, $leeds;
is($york->sql($transfers), '2:second:13 5:new:10 6:new:15', 'so has the reader');
is( $office->sql(
		q{SELECT string_agg(DISTINCT key ->> 'id', ' ') FROM converge.losses
		WHERE "table" = 'transfer'::regclass AND NOT acknowledged}),
	'1 4 5 7',
	'another owner, a contested column, a reference and an overflow are left to a person');
is($york->sql('SELECT a || b || c FROM memo'), 'abc', 'likewise in a table that merges nothing');
my $open = q{SELECT count(*) FROM converge.losses WHERE NOT acknowledged AND "table" = };
ok($_->happens("$open 'memo'::regclass", 0), $_->name . ' takes that for mended')
  for $depot, $leeds;
isnt($depot->sql("$open 'transfer'::regclass AND key ->> 'id' = '1'"), 0, 'but no other loss');
my $choices = q{SELECT string_agg(DISTINCT concat(subject::jsonb ->> 'id', choice), ' ')
	FROM converge.choices('transfer') WHERE subject ~ '"id": [1246],' AND choice ~ 'repeat|office'};
is($office->sql($choices), '1repeat 4repeat', 'the office offers to repeat those');
like($depot->sql($choices), qr/^1repeat (2office )?4office/, 'another one only for a new owner');

my $late = q{SELECT string_agg(concat("table", ':', key ->> 'id', kept ->> '_branch',
		lost ->> '_branch'), ' ' ORDER BY "table"::text, key ->> 'id')
	FROM converge.losses WHERE kind = 'moved' AND "table"::text IN ('part', 'scan')};
my $reports = 'part:2{7}{8} part:3{7}{7,8} part:5{}{7} scan:{7}{8}';
ok($_->happens($late, $reports), $_->name . ' reports the late children') || diag $_->sql($late)
  for $office, $depot;
like(
	$office->sql(q{SELECT what_to_do FROM converge.check() WHERE subject ~ 'part'}),
	qr/UPDATE public.part SET _branch = NULL WHERE/,
	'check() prints the repair');
is($york->sql('SELECT id FROM part'), 1, 'no late child has followed by itself');
is( $office->sql(
		q{BEGIN; UPDATE transfer SET _branch = '{}' WHERE id = 1;
		UPDATE transfer SET _branch = NULL WHERE id = 1;
		SELECT id || _branch FROM part WHERE transfer = 1 ORDER BY id; ROLLBACK}),
	"1{8}\n2{7}",
	'nor when its parent is taken from the shop and given back');

my $repairs = q{SELECT string_agg(command, ' ') FROM unnest('{part,scan}'::regclass[]) t,
	converge.choices(t) WHERE choice = 'follow'};
$office->sql($office->sql($repairs));
$chain->do_sync for 1, 2;
is($york->sql('SELECT id FROM part ORDER BY 1; SELECT part FROM scan ORDER BY 1'),
	"1\n2\n3\n1\n2", 'the repairs move them, with their children');
is($office->sql("$repairs; $late"), "\n$reports", 'nothing is offered or reported again');
$office->sql(q{SELECT converge.acknowledge('part')});
ok($depot->happens("$open 'part'::regclass", 0), 'a review at one office counts at both');

# Without a tombstone, a search finds the child.
$chain->keep_tombstones(0);
$chain->do_cut('leeds');
$office->sql('UPDATE transfer SET shop = 8 WHERE id = 11');
$leeds->sql('INSERT INTO part VALUES (6, 11)');
$chain->node('office')->sql(q{UPDATE converge.orphan_searches SET probe_after = now() + '1 hour'});
$chain->do_sync;
ok($office->happens($late, qr/part:6\{7\}\{8\}/), 'the removal of the tombstone brings a report');

done_testing();
