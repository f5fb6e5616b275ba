# check() reports the rings that concurrent moves have closed in a table that refers to itself, and
# not those that somebody has made on purpose.
use strict;
use warnings;
use Converge;
use Erasures qw(apart);
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], one_server => 1);
my ($one, $two, $three) = map { $_->as_owner } $g->nodes;

# The table "unit" has more than 16 MB, nearly all of it free space.
$g->migrate(<<'SQL');
CREATE TABLE folder (id int PRIMARY KEY, parent int REFERENCES folder DEFERRABLE, name text);
ALTER TABLE folder ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY low ON folder USING (id < 1000);
CREATE TABLE unit (shop text, id int, up int, pad text DEFAULT repeat('x', 700),
	PRIMARY KEY (shop, id), FOREIGN KEY (shop, up) REFERENCES unit) PARTITION BY RANGE (id);
CREATE TABLE unit_1 PARTITION OF unit FOR VALUES FROM (0) TO (2);
CREATE TABLE unit_2 PARTITION OF unit DEFAULT WITH (fillfactor = 10);
CREATE TABLE loose (code int UNIQUE, next int REFERENCES loose (code));
SQL
$g->replicate(qw(folder unit loose)) if $g->{by_hand};
$one->sql(<<'SQL');
INSERT INTO folder SELECT i, 1 FROM generate_series(1, 20) i;
INSERT INTO unit SELECT 'a''%', i FROM generate_series(1, 2200) i;
INSERT INTO loose VALUES (1), (2);
SQL

my $reported = q{SELECT string_agg(substring(subject FROM '\w+$'), ' ' ORDER BY subject)
	FROM converge.diagnostics WHERE code = 'rows_in_ring'};

sub move { my ($id, $to) = @_; return "UPDATE folder SET parent = $to WHERE id = $id;" }

sub reported_is
{
	my ($expected, $name) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->wait_converged;
	return is(join('|', map { $_->sql($reported) } $g->nodes), join('|', ($expected) x 3), $name);
}

# Waits until each node has searched all that is written, and has settled its moves.  A manager
# looks for work only if something is written.
sub settle
{
	$g->wait_converged;
	for my $node ($g->nodes)
	{
		my $now = $node->sql('SELECT clock_timestamp()');
		$node->wait_for(
			qq{UPDATE converge.orphan_searches SET search_after = '2000-01-01',
				doubted_at = '$now' WHERE searched_at <= '$now' OR can_probe;
			UPDATE folder SET name = random() WHERE id = 20;
			SELECT bool_and(searched_at > '$now' AND NOT can_probe)
			FROM converge.orphan_searches s JOIN pg_trigger t ON t.oid = s.foreign_key});
	}
	return;
}

# --- rings that are the user's --------------------------------------------------------------------
apart($g, move(2, 3) . move(3, 2), move(4, 2) . move(5, 5));
reported_is('', "one node's ring is not reported, even if another moves rows into it");
$two->sql('INSERT INTO folder VALUES (21, 6)');
$g->wait_converged;
$one->sql(move(6, 21));
reported_is('', 'nor is one through the insert of another node');
$one->sql(move(7, 8));
settle();
$two->sql(move(8, 7));
reported_is('', 'nor one whose last move has seen the others');

# --- concurrent moves -----------------------------------------------------------------------------
apart($g, move(10, 11) . move(12, 13), move(11, 10) . move(13, 14), move(14, 12));
reported_is('folder', 'each node reports concurrent moves at once');
settle();
$three->sql(q{UPDATE folder SET name = 'later'});
settle();
reported_is('folder', 'and still after searches, and writes to other columns');
my $command = $one->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'rows_in_ring'});
is( $g->node('a')->sql(
		"SELECT string_agg(concat(key -> 'id', '>', parent_key -> 'id', left(moved_by, 1)), ' '
			ORDER BY key), bool_and(moved_at BETWEEN now() - interval '1h' AND now())
		FROM (" . $command =~ s/;$//r . ') r GROUP BY ring ORDER BY 1'),
	"10>11a 11>10b|t\n12>13a 13>14b 14>12c|t",
	'the printed query lists their rows, and who has moved them');
$one->sql(move(10, 1));
reported_is('folder', 'the finding stays while a ring is left');
$two->sql(move(12, 1));
reported_is('', 'and ends with the last');

apart(
	$g, move(15, 16) . 'UPDATE loose SET next = 2 WHERE code = 1',
	'BEGIN; DELETE FROM folder WHERE id = 16; INSERT INTO folder VALUES (16, 15); COMMIT;
	UPDATE loose SET next = 1 WHERE code = 2');
reported_is('folder loose', 'a delete and insert is a move, and a table needs no key');
$one->sql(move(15, 1) . 'UPDATE loose SET next = NULL');

# --- a large table --------------------------------------------------------------------------------
apart($g, map { "UPDATE unit SET up = $_->[1] WHERE id = $_->[0]" } [ 1, 2000 ], [ 2000, 1 ]);
ok($three->happens($reported, 'unit'), 'the worker finds a ring across the partitions of one');
is($three->sql(q{SELECT count(*) FROM converge.rings('unit')}), 2, 'which rings() lists');
my $holder = $three->server->background_psql($three->dbname);
$holder->query_safe('BEGIN; LOCK unit_2, folder');
$g->node('c')
  ->runs_ok(q{SET statement_timeout = '1min'; SELECT converge_internal.tables_with_rings()},
	'the search of check() waits for no lock');
$holder->quit;
$three->sql('UPDATE unit SET up = NULL WHERE id = 2000');
is($three->sql($reported), '', 'the finding ends as soon as the ring is opened');

$g->node('a')->sql('CREATE ROLE stranger');
$g->node('a')->fails_ok(
	q{SET ROLE stranger; SELECT converge.rings('folder')}, '42501',
	qr/owner/, 'only the owner may list the rows');

done_testing();
