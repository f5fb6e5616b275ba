# Shards compare themselves with each other: tables, strategies, sequences, and after a restore
# their maps.
use strict;
use warnings;
use Converge;
use File::Path qw(rmtree);
use PostgreSQL::Test::RecursiveCopy;
use Shards;
use Test::More;

my $shards = Shards->new([ east => 'paris' ], [ west => 'boston' ]);
my ($paris, $boston) = $shards->nodes;
$shards->migrate('CREATE TABLE purchase (id bigserial PRIMARY KEY, customer int NOT NULL, n int)');
$paris->sql('INSERT INTO purchase SELECT g, 1 + g % 2 FROM generate_series(1, 100) g');
$shards->declare(purchase => 'customer');

my $found = q{SELECT string_agg(level || ' ' || code, ', ' ORDER BY code) FROM converge.diagnostics
	WHERE code ~ 'shard|bucket|router|move'};

sub move
{
	my ($key, $to) = @_;
	return "SELECT converge.move_buckets(ARRAY[converge.bucket_of($key)], '$to')";
}

sub back_up
{
	my ($node) = @_;
	$node->server->stop;
	$node->server->backup_fs_cold('old');
	$node->start;
	return $node->wait_ready;
}

sub restore
{
	my ($node) = @_;
	my $server = $node->server;
	$server->stop;
	rmtree($server->data_dir);
	PostgreSQL::Test::RecursiveCopy::copypath($server->backup_dir . '/old', $server->data_dir);
	chmod 0700, $server->data_dir;
	$node->start;
	return $node->wait_ready;
}

# --- sequences ---
is($paris->sql($found), '', 'check() finds nothing between equal shards');
cmp_ok($boston->sql(q{SELECT nextval('purchase_id_seq')}),
	'>', 100, 'a new shard starts above the ids of the first');
$paris->sql('INSERT INTO purchase VALUES (1605, 2)');
is($paris->sql($found), 'fail shard_ids_collide', 'check() sees an id that will recur');
$paris->sql($paris->sql(q{SELECT command FROM converge.diagnostics WHERE code ~ 'ids_collide'}));
is($paris->sql($found), '', 'the command of check() moves the sequence');

# --- definitions ---
for my $case (
	[ strategies => map { "SELECT converge.set_strategy('purchase', 'n', '$_')" } qw(counter lww) ],
	[ policies => map { "ALTER TABLE purchase $_ ROW LEVEL SECURITY" } qw(ENABLE DISABLE) ],
	[
		constraints => map { "ALTER TABLE purchase $_" } 'ADD CONSTRAINT c CHECK (n > 0)',
		'DROP CONSTRAINT c'
	])
{
	my ($kind, $change, $undo) = @$case;
	$paris->as_owner->sql($change);
	is( $boston->as_owner->sql(q{SELECT finding FROM converge.diagnostics WHERE code ~ 'shard'}),
		qq{shard "east" differs from this one in: $kind},
		"check() sees other $kind");
	$paris->fails_ok(move(1, 'west'), '42P16', qr/in its $kind/, "other $kind stop a move");
	$paris->as_owner->sql($undo);
}
$paris->as_owner->sql('ALTER TABLE purchase ALTER n SET DEFAULT 1');
is($boston->sql($found), 'warn shard_table_differs', 'check() warns of other defaults');
$boston->as_owner->sql('ALTER TABLE purchase ALTER n SET DEFAULT 1');
$paris->sql('DROP USER MAPPING FOR PUBLIC SERVER converge_west');
$paris->fails_ok(move(1, 'west'), '55000', qr/has no login/, 'a move needs logins for its target');
$shards->declare;

# --- a shard is down ---
back_up($_) for $paris, $boston;
$boston->server->stop;
is($paris->sql($found), 'fail shard_unreachable', 'check() reports a shard that is down');
is( $paris->as_owner->sql(q{SELECT finding FROM converge.diagnostics WHERE code ~ 'shard'}),
	'no node of the shard answers',
	'an ordinary role does not see the error of a connection');
is($paris->sql(q{SELECT count(*) FROM converge.findings WHERE subject ~ 'shard'}),
	0, 'the view "findings" contacts no shard');
$boston->start;
$boston->wait_ready;

# --- the source of a move is restored ---
my $count = 'SELECT count(*) FROM router.purchase WHERE customer = 1';
$paris->sql(move(1, 'west') . '; INSERT INTO router.purchase (customer) VALUES (1)');
restore($paris);
$paris->wait_for('SELECT step FROM converge_internal.current_shard_map()', 'disputed');
$paris->fails_ok($_, '55000', qr/disagree on the owner/, "a restored source refuses: $_")
  for 'INSERT INTO purchase (customer) VALUES (1)', $count, 'SELECT converge.lock_shard_key(1)';
$paris->runs_ok('INSERT INTO purchase (customer) VALUES (2)',
	'the other buckets of a restored source go on');
is($boston->sql($count), 51, 'the target goes on with the moved bucket');
is($_->sql($found), 'fail buckets_disputed', $_->name . ' reports the dispute') for $paris, $boston;
$boston->fails_ok($_, '55000', qr/disagrees with the others/, "a dispute stops: $_")
  for 'SELECT converge.finish_move()', move(2, 'west');
$boston->fails_ok(
	'SELECT converge.reconcile_shards()',
	'55000',
	qr/more than one shard has rows/,
	'reconciling hides no rows');
$paris->sql(
	'DELETE FROM purchase WHERE converge.bucket_of(customer) IN
	(SELECT unnest(moving_buckets) FROM converge.shards)');
is($paris->sql('SELECT converge.reconcile_shards()'), 1, 'a bucket goes where its rows are');
is($_->sql("$count; $found"), "51\n", $_->name . ' has the rows of the target') for $paris, $boston;

# --- the target is restored ---
restore($boston);
is($paris->sql($found), 'fail buckets_disputed', 'check() reports a restored target');
$paris->fails_ok(
	$count, '40001',
	qr/belongs to shard/,
	'the router does not show a lost bucket as empty');
$paris->fails_ok(
	'SELECT converge.finish_move()',
	'55000',
	qr/disagrees with the others/,
	'finish_move() does not make a lost bucket look empty');
like(
	($paris->try('SELECT converge.reconcile_shards()'))[2],
	qr/rows of buckets \{\d+\} may be missing/,
	'reconciling warns of the lost rows');
is($paris->sql("INSERT INTO router.purchase (customer) VALUES (1); $count; $found"),
	"1\n", 'the rows can be inserted again');

done_testing();
