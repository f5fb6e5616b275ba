# A partition is attached when some nodes have forgotten the tombstones of its keys, and others have
# not.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($a, $b, $c) = $g->nodes;
retain('1d', $b, $c);

# Rows move from the default partition to a new one, and the issuer has forgotten their tombstones.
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

# Lets a node take all that a peer has, and stay in contact.
sub hear
{
	my ($node, $peer) = @_;
	my $has = $peer->sql('SELECT progress FROM converge.node_info()');
	$node->resume($peer->name);
	return $node->wait_for("SELECT converge.vclock_le('$has', progress) FROM converge.node_info()");
}

sub retain
{
	my ($interval, @nodes) = @_;
	$_->sql("ALTER SYSTEM SET converge.tombstone_retention = '$interval'; SELECT pg_reload_conf()")
	  for @nodes;
	return;
}

sub await_forgetting
{
	my ($table, @nodes) = @_;
	for my $node (@nodes)
	{
		Converge::wait_until($node->name . ' has forgotten', sub { !$node->tombstones($table) });
	}
	return;
}

sub ends_with
{
	my ($table, $rows, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->resume;
	$g->sync for 1, 2;
	$_->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0') for $g->nodes;
	$g->sync;
	is_deeply(
		[
			map { $_->sql("SELECT string_agg(concat(id, v, n), ' ' ORDER BY id) FROM $table") }
			  $g->nodes
		],
		[ ($rows) x 3 ],
		$what);
	return $g->converged_ok("$table: the nodes are equal", $table);
}

my $low = 'FOR VALUES FROM (0) TO (100)';

# Makes a table whose partition is detached, with another in its place.  Then b, on its own, inserts
# and deletes a key that the detached table has too.
sub detached
{
	my ($table) = @_;
	$a->as_owner->sql(
		"CREATE TABLE $table (id int PRIMARY KEY, v text, n converge.counter DEFAULT 0)
			PARTITION BY RANGE (id);
		CREATE TABLE ${table}_old PARTITION OF $table $low;
		INSERT INTO $table VALUES (1, 'old', 100), (2, 'old', 100);
		ALTER TABLE $table DETACH PARTITION ${table}_old;
		CREATE TABLE ${table}_new PARTITION OF $table $low");
	$g->sync;
	$g->pause;
	return $b->as_owner->sql("INSERT INTO $table VALUES (2, 'new'); DELETE FROM $table");
}

sub attach
{
	my ($table) = @_;
	return $a->as_owner->sql(
		"DROP TABLE ${table}_new; ALTER TABLE $table ATTACH PARTITION ${table}_old $low");
}

sub update_old { return $b->as_owner->sql("UPDATE $_[0]_old SET n = n + 5") }

# Lets a and c hear all nodes, until they have forgotten b's delete.  b hears nothing.
sub forget_without_b
{
	my ($table) = @_;
	hear(@$_) for [ $a, $b ], [ $c, $b ], [ $c, $a ], [ $a, $c ];
	return await_forgetting($table, $a, $c);
}

retain(0, $c);
detached('kept_out');
update_old('kept_out');
attach('kept_out');
forget_without_b('kept_out');
ends_with('kept_out', '1old105',
	'a row that a tombstone keeps out is not sent to those who forgot');

detached('revived');
attach('revived');
forget_without_b('revived');
update_old('revived');
hear($a, $b);
ends_with('revived', '1old105 2old105',
	'a write that comes after that brings it back on all nodes');

detached('forgotten');
forget_without_b('forgotten');
$a->pause;
update_old('forgotten');
attach('forgotten');
ends_with(
	'forgotten',
	'1old105 2old105',
	'a tombstone that the issuer had forgotten keeps no row out');

# Only b detaches the partition, and is the last to have the tombstone when it attaches it again.
$g->migrate(
	"CREATE TABLE alone (id int PRIMARY KEY, v text, n int) PARTITION BY RANGE (id);
	CREATE TABLE alone_1 PARTITION OF alone $low");
$a->as_owner->sql(q{INSERT INTO alone VALUES (1, 'old', 0), (2, 'old', 0)});
$g->sync;
$b->sql('SET converge.replicate_ddl = off; ALTER TABLE alone DETACH PARTITION alone_1');
$a->as_owner->sql('DELETE FROM alone WHERE id = 2');
$g->sync;
await_forgetting('alone', $a, $c);
is($b->tombstones('alone'), 1, 'b still has the tombstone');
$b->sql("SET converge.replicate_ddl = off; ALTER TABLE alone ATTACH PARTITION alone_1 $low");
ends_with('alone', '1old0', 'a row that was deleted meanwhile stays deleted on all nodes');

done_testing();
