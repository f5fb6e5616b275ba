# What erase() cannot remove at once goes later: packed tombstones of a busy table, what a resync or
# a change that was set aside brings, and the entries of the change log.
use strict;
use warnings;
use Converge;
use Erasures qw(apart holders holders_query);
use Gaps;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	conf => "converge.tombstone_retention = '1d'\n");
my ($first, $second) = $g->nodes;
my ($one, $two) = map { $_->as_owner } $g->nodes;

sub goes_ok
{
	my ($text, $name) = @_;
	$g->wait_converged;
	my $query = holders_query($text);
	return ok($first->happens($query, '') && $second->happens($query, ''), $name);
}

sub erase
{
	my ($node, $id) = @_;
	my ($status, $result, $said) =
	  $node->try("DELETE FROM person WHERE id = $id; SELECT converge.erase('person', '$id')");
	return $status ? BAIL_OUT($said) : "$result $said";
}

# --- packs ----------------------------------------------------------------------------------------
$one->sql(
	q{CREATE TABLE person (id int PRIMARY KEY, street text);
	INSERT INTO person SELECT i, 'Elm ' || i || 'x' FROM generate_series(1, 2000) i;
	DELETE FROM person WHERE id > 10; INSERT INTO person VALUES (1501, 'other')});
like(holders($g, 'Elm 1500x'), qr/packs.*packs/, 'the tombstones of a large delete are packed');
erase($one, $_) for 1500, 1501;
goes_ok('Elm 1500x', 'a packed tombstone is erased');
goes_ok('Elm 1501x', 'so is one whose key was used again');

my $writer = $first->server->background_psql($first->dbname);
$writer->query_safe('BEGIN; LOCK TABLE person IN ROW EXCLUSIVE MODE');
like(erase($one, 1502), qr/in the background/, 'erase() does not wait for a writer');
$writer->quit;
goes_ok('Elm 1502x', 'the pack is erased when the writer has ended');

my $job = $first->server->background_psql($first->dbname);
$job->query_safe(
	q{SET client_min_messages = error; BEGIN; SELECT converge.erase('person', '1504')});
is(($one->try(q{SET lock_timeout = '5s'; UPDATE person SET street = street WHERE id = 9}))[0],
	0, 'no writer waits for the transaction of erase()');
$job->query_safe('COMMIT');
$job->quit;
goes_ok('Elm 1504x', 'the pack is erased after that transaction');
is($_->tombstones('person'), 1990, 'all tombstones stay on ' . $_->name) for $g->nodes;
$two->sql(q{SELECT converge.restore('person', '{"id": 1503}')});
is($two->sql('SELECT street FROM person WHERE id = 1503'),
	'Elm 1503x', 'the other rows of the pack keep their values');

# --- a change that was set aside ------------------------------------------------------------------
$second->sql(
	q{SET converge.replicate_ddl = off;
	CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no''; END';
	CREATE TRIGGER refuse AFTER UPDATE OR DELETE ON person FOR EACH ROW EXECUTE FUNCTION refuse();
	ALTER TABLE person ENABLE REPLICA TRIGGER refuse});
$one->sql(q{UPDATE person SET street = street || ' b' WHERE id = 1});
$second->wait_for('SELECT count(*) FROM converge.stuck_entries', '1');
$second->sql(q{SELECT converge.quarantine_stuck('a')});
erase($one, 1);
$second->wait_for('SELECT count(*) FROM converge.pending_erasures WHERE unfinished', '1');
like(erase($two, 2), qr/WARNING: .*set aside/, 'erase() warns of changes that were set aside');
$second->sql(
	'SET converge.replicate_ddl = off; DROP FUNCTION refuse CASCADE;
	SELECT converge.retry_quarantined()');
goes_ok('Elm 1x', 'a row is erased once its delete has been applied');

# --- a resync -------------------------------------------------------------------------------------
$g->pause;
$two->sql(q{UPDATE person SET street = street || ' b' WHERE id = 4});
erase($one, $_) for 3, 4;
Gaps::cut_log($first);
$g->resume;
$second->wait_for('SELECT count(ended_at) FROM converge.stat_resync', '1');
goes_ok('Elm 3x', 'a node that resyncs erases the row');
goes_ok('Elm 4x', 'all nodes erase a row that it had written to');

# --- strategies -----------------------------------------------------------------------------------
like(
	(   $one->try(
			q{CREATE TABLE tally (id int PRIMARY KEY, n converge.counter);
			INSERT INTO tally VALUES (1, 1); UPDATE tally SET n = n + 1; DELETE FROM tally;
			SELECT converge.erase('tally', '1')}))[2],
	qr/strategy has merged stay/,
	'erase() says that a tombstone keeps merged values');

# --- former keys outlive their tombstones ---------------------------------------------------------
apart($g, map { "UPDATE person SET street = street || $_ WHERE id = 5" } 1, 2);
$one->sql('UPDATE person SET id = id + 10000 WHERE id % 10000 IN (5, 6)') for 1, 2;
$first->sql('DELETE FROM converge.conflict_log; DELETE FROM converge.loss_log');
$_->set('converge.tombstone_retention' => '0') for $g->nodes;
$first->set('converge.conflict_retention' => '1s');
$_->wait_for('SELECT count(*) FROM converge.tombstones', '0') for $g->nodes;
like(holders($g, 'Elm 5x'), qr/^b: .*loss_log/, 'only the other node has a loss of a former key');
like(erase($two, 20005), qr/or a further 24 h passed/, 'erase() says how long the log may take');
goes_ok('Elm 5x', 'that loss is erased');
$first->set('converge.conflict_limit' => '0');
$first->wait_for('SELECT count(key) FROM converge.key_updates', '0');
like(erase($one, 20006), qr/may be left/, 'erase() warns if the limit has cost a former key');
$one->sql('INSERT INTO person VALUES (12)');
unlike(erase($one, 12), qr/may be left/, 'it does not warn for a later row');

# --- the change log -------------------------------------------------------------------------------
my $logged = q{SELECT count(*) > 0 FROM converge.log l WHERE l::text ~ encode('Oak', 'hex')};
$one->sql(q{INSERT INTO person VALUES (11, 'Oak')});
erase($one, 11);
$g->wait_converged for 1, 2;
is($_->sql($logged), 't', 'the log keeps its recent entries on ' . $_->name) for $g->nodes;
$second->server->restart;
$_->set('converge.max_hint_age' => '1min') for $g->nodes;

for my $node ($g->nodes)
{
	$node->wait_for('SELECT count(*) FROM converge.pending_erasures', '0');
	is($node->sql($logged), 'f', 'the log of a quiet group loses the value on ' . $node->name);
}
$first->server->restart;
$_->sql(q{UPDATE person SET street = 'Ash'}) for $one, $two;
$g->converged_ok('after the logs were emptied', 'person');

done_testing();
