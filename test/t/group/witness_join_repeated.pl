# The join of a witness is interrupted after its database has become a node, and is repeated.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(conf => "converge.max_retry_interval = '1s'\n");
my $server = $g->server;
my $a = $g->database('a');
$g->create('a');
$g->database('b');
$g->join('b', 'a');

# End the call when it waits for this table of the member.
sub interrupt
{
	my ($name, $table) = @_;
	my $node = $g->database($name);
	my ($holder, $caller) = map { $server->background_psql($_, on_error_stop => 0) } 'a', $name;
	my $waiting = "FROM pg_locks WHERE relation = '$table'::regclass AND NOT granted";
	$holder->query_safe("BEGIN; LOCK $table IN SHARE MODE");
	$caller->query_until(qr/started/,
		"\\echo started\n" . $g->join_call($name, 'a', 'witness => true') . ";\n");
	$a->wait_for("SELECT count(*) > 0 $waiting", 't');
	$node->sql(
		"SELECT pg_cancel_backend(pid) FROM pg_stat_activity
		WHERE query LIKE 'SELECT converge.join_group%' AND state = 'active'");
	$caller->query('SELECT 1');
	like($caller->{stderr}, qr/canceling statement/, "the join of $name is interrupted");
	$a->sql("SELECT pg_terminate_backend(pid, 60000) $waiting");
	$_->quit for $holder, $caller;
	return $node;
}

my $voters = "SELECT string_agg(v, ' ' ORDER BY v) FROM converge.voters() v";

my $early = interrupt('early', 'converge.roster');
is($early->sql('SELECT node_name, witness FROM converge.nodes'),
	'early|t', 'the member has not admitted the interrupted witness');
like(
	$g->join('early', 'a', 'witness => true'),
	qr/has joined the group as a witness/,
	'the next call goes on');
ok($a->wait_for($voters, 'a b early'), 'the witness votes after the second call');

my $late = interrupt('late', 'converge.votes');
is($late->sql('SELECT count(*) FROM converge.nodes'),
	'4', 'a witness that is interrupted late knows all members');
$g->join('late', 'a', 'witness => true');
ok($a->wait_for($voters, 'a b early late'),
	'a witness that was interrupted late votes after the next call');
like(
	($late->try($g->join_call('late', 'a', 'witness => true')))[2],
	qr/already joined, skipping/,
	'one more call does nothing');

$g->database('other');
$g->create('other');
$late->fails_ok(
	$g->join_call('late', 'other', 'witness => true'),
	'55000',
	qr/belongs to a different group/,
	'a witness cannot join another group');

done_testing();
