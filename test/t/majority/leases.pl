# A lease is had by one node at a time, while a majority of the voters can be reached: whoever is
# cut off or dead then, whichever nodes vote.
use strict;
use warnings;
use Converge;
use File::Copy;
use Test::More;

my $g = Converge->new_group(names => [qw(paris london tokyo)], proxied => 1);
my ($paris, $london, $tokyo) = $g->nodes;

# Who gets it, of those who ask at the same time?
sub ask_all
{
	my ($name, $duration, @nodes) = @_;
	my @sessions = map { $_->server->background_psql($_->dbname) } @nodes;
	my @answers = map { { out => '' } } @nodes;
	for my $session (@sessions)
	{
		# all begin before anybody is waited for
		$session->{stdin} .= "SELECT converge.lease('$name', '$duration');\n\\echo done\n";
		$session->{run}->pump_nb;
	}
	my @holders;
	for my $i (0 .. $#sessions)
	{
		$sessions[$i]->{run}->pump until $sessions[$i]->{stdout} =~ /done\n/;
		push @holders, $nodes[$i]->name if $sessions[$i]->{stdout} =~ /^t$/m;
		$sessions[$i]->{stdout} = '';
		$sessions[$i]->quit;
	}
	return "@holders";
}

# --- voters -------------------------------------------------------------------------------------
$paris->fails_ok(
	"SELECT converge.lease('digest', '9 min')",
	'55000',
	qr/no voters are configured.*set_voters/s,
	'lease() fails while no voters are chosen');
$paris->fails_ok(
	"SELECT converge.set_voters('{paris,rome}')",
	'42704',
	qr/node "rome" is not a known member/,
	'a voter that is no node is refused');
$paris->fails_ok(
	"SELECT converge.set_voters('{}')",
	'22023',
	qr/list of voters must not be empty/,
	'an empty list of voters is refused');
$london->sql("SELECT converge.set_voters('{paris,london,tokyo}')");
is($tokyo->sql('SELECT string_agg(v, \',\' ORDER BY v) FROM converge.voters() v'),
	'london,paris,tokyo', 'who votes is known everywhere');

$paris->fails_ok(
	"SELECT converge.forget_peer('tokyo')",
	'55006',
	qr/is a voter.*set_voters/s,
	'a voter is not forgotten');

# --- one holder ---------------------------------------------------------------------------------
is($paris->sql("SELECT converge.lease('digest', '9 min')"),
	't', 'the first node that asks gets the lease');
is($london->sql("SELECT converge.lease('digest', '9 min')"),
	'f', 'no second node gets a held lease');
is($tokyo->sql("SELECT converge.lease('digest', '1 day')"),
	'f', 'asking for a longer time does not get a held lease');
my $fence = $paris->sql("SELECT converge.fence('digest')");
is($paris->sql("SELECT converge.lease('digest', '20 min'), converge.fence('digest')"),
	"t|$fence", 'a prolonged lease is the same lease');
is( $tokyo->sql(
		"SELECT name, node_name, fence, \"left\" BETWEEN '15 min' AND '20 min'
		FROM converge.leases()"
	),
	"digest|paris|$fence|t",
	'the holder of a lease can be seen anywhere');
$london->fails_ok(
	"SELECT converge.fence('digest')",
	'55000',
	qr/this node does not hold lease "digest"/,
	'a node without the lease has no fencing number');
is( $paris->sql(
		"BEGIN; SELECT converge.lease('other', '1 min'); ROLLBACK;
		SELECT converge.fence('other') > 0"
	),
	"t\nt",
	'a lease is no part of the transaction');

for my $i (1 .. 5)
{
	my $holder = ask_all("race $i", '1 min', $g->nodes, $g->nodes);
	like(
		$holder,
		qr/^(paris( paris)?|london( london)?|tokyo( tokyo)?)$/,
		"one node gets a lease when all ask at once, in all its sessions: $holder");
}

# --- given back, and taken away -------------------------------------------------------------------
is($london->sql("SELECT converge.end_lease('digest')"),
	'f', 'only the holder can give a lease back');
is($paris->sql("SELECT converge.end_lease('digest')"), 't', 'end_lease() gives a lease back');
is($london->sql("SELECT converge.lease('digest', '9 min'), converge.fence('digest') > $fence"),
	't|t', 'a lease that was given back is had at once, under a larger number');
is($tokyo->sql("SELECT converge.revoke_lease('digest')"),
	'london', 'revoke_lease() takes a lease away');
$london->fails_ok(
	"SELECT converge.fence('digest')",
	'55000',
	qr/The lease has expired or was revoked/,
	'the holder knows that its lease was revoked');
is($tokyo->sql("SELECT converge.revoke_lease('digest') IS NULL"), 't',
	'nobody has a revoked lease');

# --- bad input, and who may -----------------------------------------------------------------------
$paris->fails_ok(
	"SELECT converge.lease('', '9 min')",
	'22023',
	qr/invalid lease name/,
	'a lease needs a name');
$paris->fails_ok(
	"SELECT converge.lease(repeat('x', 64), '9 min')",
	'22023',
	qr/must be 1 to 63 bytes long/,
	'a name of 64 bytes is refused');
$paris->fails_ok(
	"SELECT converge.lease('x', '-1 min')",
	'22023',
	qr/between one second and one day/,
	'a negative duration is refused');
$paris->fails_ok(
	"SELECT converge.vote('\\x01')",
	'08P01',
	qr/invalid request for a vote/,
	'vote() refuses an invalid request');
is($paris->sql(q{SELECT converge.lease('it''s "ours" %s', '5 s')}),
	't', 'the name of a lease may have quotes and percent signs');
$paris->sql('CREATE ROLE worker');
is($paris->sql("SET ROLE worker; SELECT converge.lease('work', '5 min')"),
	't', 'applications take leases');
$paris->fails_ok(
	"SET ROLE worker; SELECT converge.revoke_lease('work')",
	'42501',
	qr/permission denied/,
	'applications cannot revoke leases');
$paris->fails_ok(
	"SET ROLE worker; SELECT converge.vote('\\x01')",
	'42501',
	qr/permission denied/,
	'applications cannot vote');

# --- apart ---------------------------------------------------------------------------------------
my $short = "SET converge.consistency_timeout = '2s'; ";
is($paris->sql("SELECT converge.lease('long', '1 day')"), 't', 'paris has a long lease');
is($paris->sql("SELECT converge.lease('apart', '4 s')"), 't', 'paris has a short lease');
$g->cut('paris');
is($paris->sql("SELECT converge.lease('long', '1 day')"),
	't', 'no voter is asked while more than half of a lease is left');
$paris->fails_ok(
	"$short SELECT converge.lease('apart', '1 min')",
	'40001',
	qr/could not reach a quorum of voters/,
	'a node that is cut off cannot prolong its lease');
ok($london->wait_for("SELECT converge.lease('apart', '1 min')", 't', 60),
	'the others get the lease when its time is over');
$paris->fails_ok(
	"SELECT converge.fence('apart')",
	'55000',
	qr/does not hold lease/,
	'paris has lost the lease by the time another node has it');
$g->heal('paris');
ok( $paris->wait_for("SELECT converge.lease('apart', '1 min')", 'f'),
	'paris is back, and hears that another node has the lease');

# --- killed --------------------------------------------------------------------------------------
is($london->sql("SELECT converge.lease('killed', '4 s')"), 't', 'london has a lease');
$london->kill9;
ok( $tokyo->wait_for("SELECT converge.lease('killed', '1 min')", 't', 60),
	'another node gets the lease of a dead one after its time');
$london->start;
$london->wait_ready;
ok($london->wait_for("SELECT converge.lease('killed', '1 min')", 'f'),
	'london is up again, and does not have the lease');

# --- other voters ---------------------------------------------------------------------------------
$fence = $tokyo->sql("SELECT converge.fence('killed')");
$paris->sql("SELECT converge.set_voters('{london}')");
is($paris->sql("SELECT converge.lease('killed', '1 min')"), 'f', 'new voters know of the leases');
is($tokyo->sql("SELECT converge.lease('killed', '10 min'), converge.fence('killed')"),
	"t|$fence", 'holders keep their leases under new voters');
$tokyo->sql("SELECT converge.set_voters('{tokyo,paris,london}')");
is($london->sql('SELECT count(*) FROM converge.voters()'), '3', 'all vote again');

# --- a voter that is restored from a backup -------------------------------------------------------
is($paris->sql("SELECT converge.lease('kept', '10 min')"), 't', 'paris has a lease');
my $former = $london->sql('SELECT replica_id FROM converge.node_info()');
$london->server->stop;
# another file is what tells the node that it is a copy
my $control = $london->server->data_dir . '/global/pg_control';
copy($control, "$control.copy") and rename "$control.copy", $control or die $!;
$london->start;
ok($london->wait_for('SELECT replica_id FROM converge.node_info()', qr/^london~/),
	'london has another life');
isnt($london->sql('SELECT replica_id FROM converge.node_info()'),
	$former, 'the restored voter has a new replica id');
ok( $paris->wait_for(
		"SELECT converge.lease('kept', '20 min') AND count(*) = 1 FROM converge.leases()
		WHERE name = 'kept'"
	),
	'two of three decide');
my $votes =
  q{SELECT encode(vote, 'escape') LIKE '%london~%' FROM converge.votes WHERE name = 'voters'};
ok($paris->wait_for("$votes AND converge.lease(gen_random_uuid()::text, '1 s')"),
	'the new life votes in place of the old one');
$tokyo->server->stop;
ok( $paris->wait_for("$short SELECT converge.lease('after', '1 min')"),
	'another voter can be spared once the restored one votes');
is($london->sql("SELECT converge.lease('kept', '1 min')"),
	'f', 'the restored voter knows who has a lease');
$tokyo->start;

# --- most voters are lost for good ----------------------------------------------------------------
$fence = $paris->sql("SELECT converge.fence('kept')");
$_->sql('DELETE FROM converge.votes') for $paris, $london;
$tokyo->wait_ready;
$tokyo->sql('DELETE FROM converge.votes');
$london->wait_for("SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'", '2');
$london->sql("SELECT converge.set_voters('{london}')");
is($london->sql("SELECT converge.lease('kept', '1 min'), converge.fence('kept') > $fence"),
	't|t', 'leases begin anew, and numbers go on');

# --- nothing of this holds up whoever drops a database --------------------------------------------
is($tokyo->sql("SELECT converge.lease('last', '1 min')"), 't', 'tokyo speaks with the voter');
$paris->sql(
	"SELECT converge.set_voters('{paris,london,tokyo}'); SELECT converge.lease('first', '1 min')");
my ($rc, undef, $err) = $tokyo->server->psql('template1', 'DROP DATABASE postgres');
is("$rc$err", '0', 'the connection to a voter does not hold up DROP DATABASE');

# --- two of three voters never come back: the steps of the manual ---------------------------------
$london->server->stop;
$paris->fails_ok(
	"SET converge.consistency_timeout = '1s'; SELECT converge.forget_peer('london')",
	'55006',
	qr/is a voter.*permanently lost, empty converge.votes/s,
	'forget_peer() of a lost voter says what to do');
$g->set_peers('paris');
$paris->wait_for('SELECT count(*) FROM converge.stat_peers', '0');
$paris->sql('DELETE FROM converge.votes');

# the backend that served a node learns of its end with the next heartbeat
ok($paris->wait_for("SELECT converge.forget_peer('$_')", qr/^/), "$_ is forgotten")
  for qw(london tokyo);
$paris->sql("SELECT converge.set_voters('{paris}')");
is($paris->sql("SELECT converge.lease('alone', '1 min')"), 't', 'the last node goes on');

done_testing();
