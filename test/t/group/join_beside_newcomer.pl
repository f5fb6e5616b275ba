# A node gets its sequence offset although another is admitted between the answers of two members.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new;
my ($paris, $rome, $early, $late) = map { $g->database($_) } qw(paris rome early late);
$paris->sql('CREATE TABLE t (id serial PRIMARY KEY)');
$g->create('paris', "accept_peers => 'caller'");
$g->join('rome', 'paris');

# A member can get the report of a newcomer before its row of the roster.  Here that row is late.
$rome->sql(
	q{CREATE FUNCTION pass_over() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
	CREATE TRIGGER late BEFORE INSERT ON converge.roster
	FOR EACH ROW WHEN (NEW.node_name = 'late') EXECUTE FUNCTION pass_over();
	ALTER TABLE converge.roster ENABLE ALWAYS TRIGGER late});

# Members are asked in the order of their names.  Stop the process that is to answer for the second.
my $holder = $g->server->background_psql('rome');
$holder->query_safe('BEGIN; LOCK converge.roster');
my $finish = $g->start_call('early', $g->join_call('early', 'paris'));
my $asked = "FROM pg_stat_activity WHERE datname = 'rome' AND wait_event_type = 'Lock'
	AND application_name = 'pg_converge membership'";
$paris->wait_for("SELECT count(*) $asked", '1') or die 'the second member is not asked';
my $answerer = $paris->sql("SELECT pid $asked");
kill 'STOP', $answerer;
END { kill 'CONT', $answerer if $answerer }
$holder->quit;

$late->fails_ok(
	$g->join_call('late', 'paris', 'id_share => 99'),
	'22023',
	qr/"id_share" must be between/,
	'another node is admitted, and gets no further');
ok( $rome->wait_for(
		"SELECT count(*) FROM converge.stat_get_members() WHERE node_name = 'late'", '1'),
	'the second member hears of it');
$g->take_down('late');
kill 'CONT', $answerer;
like($finish->(), qr/sequence offset 3 of 16.*has joined/s, 'the first newcomer joins');

$rome->sql('DROP FUNCTION pass_over CASCADE');
$g->server->safe_psql('postgres', 'ALTER DATABASE late ALLOW_CONNECTIONS true');
like($g->join('late', 'paris'), qr/sequence offset 4 of 16.*has joined/s, 'and so does the other');
$g->count_in('early');
$_->sql('INSERT INTO t DEFAULT VALUES') for $g->nodes;
$g->converged_ok('after both joins', 't');
is($paris->sql('SELECT count(*) FROM t'), '4', 'all nodes generate different ids');

done_testing();
