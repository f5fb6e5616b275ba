# erase() finds the records that 0.8.0 has written, and the update finishes its erasures.
use strict;
use warnings;
use Converge;
use Erasures qw(apart holders holders_query);
use Release;
use Test::More;

my $built = Converge::built_release('0.8.0');
my $g = Converge->new_group(
	names => [qw(a b)],
	conf => "converge.tombstone_retention = '1d'\n",
	installs => { map { $_ => Release::copy($built) } qw(a b) });
my ($one, $two) = $g->nodes;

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
$one->sql(
	q{INSERT INTO person SELECT i, 'Elm ' || i FROM generate_series(1, 4) i;
	INSERT INTO visit VALUES (1, 'Oak 1'), (2, 'Oak 2')});
apart(
	$g,
	map {
		"UPDATE person SET street = street || $_; UPDATE visit SET street = street || $_;
		INSERT INTO twice VALUES ($_, 'x')"
	} 1,
	2);
$two->sql('DELETE FROM twice');

erase($one, 'person', 'id', 1);
$two->sql(
	q{INSERT INTO person SELECT i, 'Ash ' || i || 'x' FROM generate_series(11, 2000) i;
	DELETE FROM person WHERE id > 10});
$g->wait_converged;

# This one reaches the other node only after the upgrade.
$g->pause;
erase($one, 'person', 'id', 2);
Release::upgrade($g->nodes);
is( $two->sql(
		q{SELECT count(*) FROM converge.pending_erasures JOIN converge.notes USING (id)
		WHERE kind = 'erasure'}),
	1,
	'the update has the log cleared of earlier erasures');
$g->resume;
is(holders($g, 'Elm 1'), '', 'an erasure of 0.8.0 holds');
is(holders($g, 'Elm 2'), '', 'an unsent erasure of 0.8.0 is obeyed');
like(holders($g, 'Ash 1500x'), qr/tombstone_packs/, '0.8.0 has packed a tombstone');
erase($two, 'person', 'id', 1500);
ok($_->happens(holders_query('Ash 1500x'), ''), 'a packed tombstone is erased on ' . $_->name)
  for $g->nodes;
$g->migrate('ALTER TABLE person ALTER id TYPE int USING id + 1; ALTER TABLE person RENAME id TO k');
erase($two, 'person', 'k', 4);
is(holders($g, 'Elm 3'), '', 'old records are found after a migration');
erase($two, 'visit', 'id', 1);
is(holders($g, 'Oak 1'), '', 'old losses of a table without a key are found by their conflicts');
like(holders($g, $_), qr/loss_log.*loss_log/, "the losses of $_ stay") for 'Elm 4', 'Oak 2';
like(erase($two, 'twice', 'id', 1), qr/may be left in 1 of/, 'erase() warns of an old duplicate');

done_testing();
