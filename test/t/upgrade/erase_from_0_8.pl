# erase() works while nodes are upgraded from 0.8.0, and finds the records that it has written.
use strict;
use warnings;
use Converge;
use Erasures qw(apart holders holders_query);
use Release;
use Test::More;

my $built = Converge::built_release('0.8.0');
my $g = Converge->new_group(
	names => [qw(old new)],
	conf => "converge.tombstone_retention = '1d'\n",
	installs => { map { $_ => Release::copy($built) } qw(old new) });
my ($old, $new) = $g->nodes;

sub install_library
{
	my ($node) = @_;
	$node->server->stop;
	Release::update($node);
	$node->start;
	$node->wait_ready;
	return $g->wait_converged;
}

sub erase
{
	my ($node, $table, $column, $id) = @_;
	return (
		$node->try(
			qq{DELETE FROM $table WHERE $column = $id;
			SELECT converge.erase('$table', '{"$column": $id}')}))[2];
}

$g->migrate(
	'CREATE TABLE person (id int PRIMARY KEY, street text);
	CREATE TABLE visit (id int, street text);
	CREATE TABLE twice (id int PRIMARY KEY, mail text UNIQUE)');
$old->sql(
	q{INSERT INTO person SELECT i, 'Elm ' || i FROM generate_series(1, 4) i;
	INSERT INTO visit VALUES (1, 'Oak 1'), (2, 'Oak 2')});
apart(
	$g,
	map {
		"UPDATE person SET street = street || $_; UPDATE visit SET street = street || $_;
		INSERT INTO twice VALUES ($_, 'x')"
	} 1,
	2);
$new->sql('DELETE FROM twice');

install_library($new);
erase($old, 'person', 'id', 1);
is(holders($g, 'Elm 1'), '', 'the new library obeys an old node, with the old SQL objects');
$new->sql('ALTER EXTENSION pg_converge UPDATE');
is( $new->sql(
		q{SELECT count(*) FROM converge.pending_erasures JOIN converge.notes USING (id)
		WHERE kind = 'erasure'}),
	1,
	'the update has the log cleared of earlier erasures');
like(erase($new, 'person', 'id', 2), qr/may be left on node "old"/, 'erase() warns of an old node');
$new->sql(
	q{INSERT INTO person SELECT i, 'Ash ' || i || 'x' FROM generate_series(11, 2000) i;
	DELETE FROM person WHERE id > 10});
erase($new, 'person', 'id', 1500);
$g->converged_ok('an old node survives the erasure of a packed tombstone', 'person');

install_library($old);
$old->sql('ALTER EXTENSION pg_converge UPDATE');
ok($old->happens(holders_query($_), ''), "it erases $_ after its upgrade") for 'Elm 2', 'Ash 1500x';
$g->migrate('ALTER TABLE person ALTER id TYPE int USING id + 1; ALTER TABLE person RENAME id TO k');
erase($new, 'person', 'k', 4);
is(holders($g, 'Elm 3'), '', 'old records are found after a migration');
erase($new, 'visit', 'id', 1);
is(holders($g, 'Oak 1'), '', 'old losses of a table without a key are found by their conflicts');
like(holders($g, $_), qr/loss_log.*loss_log/, "the losses of $_ stay") for 'Elm 4', 'Oak 2';
like(erase($new, 'twice', 'id', 1), qr/may be left in 1 of/, 'erase() warns of an old duplicate');

done_testing();
