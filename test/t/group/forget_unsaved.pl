# forget_peer() goes by what the node knows now, not by what its manager has saved of that.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], by_hand => 1);
my ($a, $b) = $g->nodes;
ok($a->wait_for(q{SELECT replica_id FROM converge.members WHERE node_name = 'b'}, 'b'),
	'a has saved its first member');

# A node that pulls from a.
sub new_node
{
	my ($name) = @_;
	my $node = Converge::Node->new($name, Converge::new_server($name), 'postgres');
	$node->server->start;
	$node->set('converge.node_name', $name);
	$node->set('converge.peers', 'a=' . $a->conninfo . " application_name=$name");
	$node->sql('CREATE EXTENSION pg_converge');
	$node->wait_ready;
	return $node;
}

# A node greets a and stops.  a forgets it in a transaction that has kept the manager from saving
# anything.
sub comes_and_goes
{
	my ($start, $what) = @_;
	my $session = $a->server->background_psql($a->dbname, on_error_stop => 0);
	$session->query_safe('BEGIN; LOCK converge.members IN SHARE MODE');
	my $node = $start->();
	my ($name, $id) = ($node->name, $node->sql('SELECT replica_id FROM converge.node_info()'));
	my $hint = "FROM converge.hints WHERE node_name = '$name'";
	ok($a->wait_for("SELECT replica_id $hint", $id), "a has heard of $what");
	$node->server->stop;
	ok( $a->wait_for(
			"SELECT count(*) FROM pg_stat_activity
			WHERE application_name IN ('$name', 'pg_converge receiver $name')",
			'0'),
		'the unsaved member disconnects');
	$session->query("SELECT converge.forget_peer('$name'); COMMIT");
	my $warning = qr/\S+ WARNING:  discarding any transactions.*\nDETAIL: .*\n?/;
	is($session->{stderr} =~ s/$warning//r, '', 'an unsaved member can be forgotten at once');
	$session->quit;
	ok($a->wait_for("SELECT forgotten $hint", 't', 30),
		'forgetting an unsaved member takes effect');
	is($a->sql("SELECT replica_id, forgotten FROM converge.members WHERE node_name = '$name'"),
		"$id|t", 'the forgotten member is saved');
	return;
}

# The manager saves all the same while the table is being analyzed.
my $analyzer = $a->server->background_psql($a->dbname);
$analyzer->query_safe('BEGIN; ANALYZE converge.members');
my $d = new_node('d');
ok($a->wait_for(q{SELECT count(*) FROM converge.members WHERE node_name = 'd'}, 1),
	'ANALYZE does not hold up the manager');
$analyzer->quit;
$d->server->stop;

comes_and_goes(sub { new_node('c') }, 'a new node');

comes_and_goes(
	sub {
		$b->server->stop;
		my $moved = $b->on_copy('b_moved', 'b');
		$moved->wait_ready;
		like($moved->sql('SELECT replica_id FROM converge.node_info()'),
			qr/^b~/, 'b has another replica id on a copy');
		return $moved;
	},
	'a new replica id');

done_testing();
