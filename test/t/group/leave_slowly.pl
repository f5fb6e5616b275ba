# Leaving takes time: a witness has missed a change of the voters, or a row arrives in the last
# moment.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Group->new(conf => "converge.max_retry_interval = '1s'\n");
my ($lost, $leaver, $slow, $witness, $gate) =
  map { $g->database($_) } qw(lost leaver slow witness gate);
$lost->sql(join ';', map { "CREATE TABLE $_ (id int PRIMARY KEY)" } qw(early late));
$g->create('lost');
$g->join($_, 'lost') for qw(leaver slow);

# --- a witness that has missed a change of the voters
$g->join($_, 'lost', 'witness => true') for qw(witness gate);
$g->take_down('witness');
ok($lost->wait_for("SELECT converge.set_voters('{slow}')", ''),
	'the other voters choose a single voter');
$g->bring_up('witness');
ok($witness->wait_for("SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'", '4'),
	'the witness is linked to all');
$witness->fails_ok(
	"SELECT converge.forget_peer('leaver')",
	'55006',
	qr/is connected/,
	'the witness does not take a former voter for one');
$witness->runs_ok('SELECT converge.leave_group()', 'the witness leaves');
is($witness->sql('SELECT witness FROM converge.nodes WHERE is_local'),
	't', 'a witness that has left does not become a node that wants rows');
ok($_->wait_for('SELECT count(*) FROM converge.nodes', '4'), $_->name . ' forgets the witness')
  for $lost, $leaver, $slow;

# --- the node that leaves gets a row when the others had everything, and then has the only copy
$leaver->sql('INSERT INTO early VALUES (0)');
$g->converged_ok('all nodes know the origin of the last row', 'early');
my %lock = map { $_ => $g->server->background_psql('slow') } qw(early late);
$lock{$_}->query_safe("BEGIN; LOCK $_ IN SHARE MODE") for keys %lock;
$leaver->sql('INSERT INTO early VALUES (1)');
my $call = $g->server->background_psql('leaver');
my $says = sub { pump_until($call->{run}, $call->{timeout}, \$call->{stderr}, $_[0]) };
$call->query_until(qr/started/, "\\echo started\nSELECT converge.leave_group();\n");
ok($says->(qr/to catch up: "slow"/), 'a node that leaves waits for a slow one');

# after that wait, it asks all nodes whether it may leave, and one of them is slow to answer
$lock{gate} = $g->server->background_psql('gate');
$lock{gate}->query_safe('BEGIN; LOCK converge.roster');
$lock{early}->quit;
ok( $gate->wait_for(
		q{SELECT count(*) FROM pg_stat_activity
		WHERE wait_event_type = 'Lock' AND application_name = 'pg_converge membership'},
		'1'),
	'the slow node gets all that there was');
$lost->sql('INSERT INTO late VALUES (1)');
$leaver->wait_for('TABLE late', '1');
$g->take_down('lost');
$call->{stderr} = '';
$lock{gate}->quit;
$says->(qr/to catch up|has left/);

# it names "lost" too, if that has had no time for a last report
like($call->{stderr}, qr/to catch up: .*"slow"/, 'the node stays for the row that has come since');

my $links = "SELECT state FROM converge.stat_peers WHERE name = 'slow'";
ok($leaver->wait_for($links, 'paused'), 'a leaving node pauses its links');
ok($leaver->wait_for($links, 'streaming'), 'a leaving node resumes its links after a while');

$lock{late}->quit;
ok($says->(qr/has left its group/), 'the node leaves once its last row is handed on');
is($slow->sql('TABLE late'), '1', 'the row has outlived both nodes');
$call->quit;

done_testing();
