# A joining node accepts connections, but does not answer on them.  A change of a key has to ask
# that node, and holds the table's writers meanwhile.  So it gives up at its lock_timeout.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my $first = $g->database('first', 'OWNER shop');
$g->create('first', 'ddl => true');
$first->sql(
	q{SET ROLE shop; CREATE TABLE item (id int PRIMARY KEY, token text NOT NULL);
	INSERT INTO item VALUES (1, 'a')}
);
my $second = $g->database('second', 'OWNER shop');
my $change = 'SET ROLE shop; ALTER TABLE item DROP CONSTRAINT item_pkey, ADD PRIMARY KEY (token)';

# One attempt to connect would outlast the statement's time limit.
my $limits =
	"SET converge.connect_timeout = '1h'; SET statement_timeout = '${Converge::timeout}s'; "
  . "SET lock_timeout = '100ms';";

my $meanwhile = sub {
	my ($holder) = @_;
	my $said;
	$holder->query_safe('LOCK pg_proc');    # no new session can be set up

	# until that node counts as unreachable, the migration gives up at an earlier step
	Converge::wait_until(
		'the migration gets to the key',
		sub {
			(undef, undef, $said) = $first->try("$limits $change");
			return $said !~ /to catch up/;
		});
	like(
		$said,
		qr/due to lock timeout.*key or options was waiting for node "second"/s,
		'the change of the key gives up');
	is($first->sql("$limits UPDATE item SET token = 'b' RETURNING id"),
		'1', 'a change of a key that has given up holds no writer');
	$holder->query_safe('COMMIT');
};
like(
	$g->join_stopped_at('converge.copying', $meanwhile, 'second', 'first', 'ddl => true'),
	qr/has joined the group/,
	'the join ends after the node has hung');

$g->converged_ok('after a join that has hung', 'item');
$first->sql($change);
ok( $second->wait_for(
		q{SELECT pg_get_indexdef(key, 1, true) FROM converge.tables
		WHERE "table" = 'item'::regclass},
		'token'),
	'the key can change after the join');

done_testing();
