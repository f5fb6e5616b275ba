# A node that joins takes no guarded value that somebody has, from its first write on.
use strict;
use warnings;
use Clock;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(paris london rome)],
	by_hand => 1,
	topology => { paris => ['london'], london => ['paris'], rome => [] });
my ($paris, $london, $rome) = $g->nodes;
my $table = 'CREATE TABLE users (id uuid PRIMARY KEY DEFAULT converge.uuid7(), name text UNIQUE)';
for my $node ($paris, $london)
{
	$node->sql($table);
	$node->sql("SELECT converge.replicate('users', on_delete => 'delete_wins')");
	$node->wait_for('SELECT count(*) FROM converge.hints', 1);
}
$paris->sql(
	"SELECT converge.set_voters('{paris,london}');
	SELECT converge.unique_everywhere('users_name_key')"
);
$paris->sql("INSERT INTO users (name) SELECT 'u' || i FROM generate_series(1, 1000) i");

$rome->sql($table);
$rome->sql("SELECT converge.replicate('users', on_delete => 'delete_wins')");
$g->set_peers('rome', 'paris', 'london');
$g->set_peers('paris', 'london', 'rome');
$g->set_peers('london', 'paris', 'rome');
$rome->wait_for("SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'", '2');
$rome->sql("SELECT converge.join('paris')");
ok($rome->wait_for("SELECT state FROM converge.stat_join", 'done'), 'rome has joined');
$rome->fails_ok("INSERT INTO users (name) VALUES ('u1000')",
	'23505', qr/users_name_key/, 'a joined node takes no guarded value that another has');
$rome->sql("INSERT INTO users (name) VALUES ('rome')");
$london->fails_ok(
	"INSERT INTO users (name) VALUES ('rome')",
	'23505',
	qr/in use on node "rome"/,
	'no other node gets a value that the joined node has taken');
$g->converged_ok('after a join with guarded values', 'users', 'converge.guards');

# The process that asks the voters lives as long as there are questions, so it must not grow with
# them.
sub asker_uses
{
	my ($prefix, $n) = @_;
	$paris->sql(
		"DO \$\$ BEGIN FOR i IN 1 .. $n LOOP INSERT INTO users (name) VALUES ('$prefix' || i);
			COMMIT; END LOOP; END \$\$"
	);
	my ($pid) = $paris->worker_pids('asker');
	my $from = -s $paris->server->logfile;
	my $top = qr/\[$pid\][^\n]*TopMemoryContext: [^\n]*; (\d+) used/;
	$paris->sql("SELECT pg_log_backend_memory_contexts($pid)");
	$paris->server->wait_for_log($top, $from);
	return (PostgreSQL::Test::Utils::slurp_file($paris->server->logfile, $from) =~ $top)[0];
}
my $before = asker_uses('a', 20);
cmp_ok(asker_uses('b', 200) - $before,
	'<', 4000, 'the asker keeps no memory for questions that are answered');

# The wait for voters ends in time, even if the clock is set back meanwhile.
Clock::restart($paris, 0);
$london->server->stop;
my ($out, $err) = ('', '');
my $insert = IPC::Run::start(
	[
		'psql', '-X',
		'-d', $paris->connstr,
		'-c', "SET converge.consistency_timeout = '2s'",
		'-c', "INSERT INTO users (name) VALUES ('late')"
	],
	'>',
	\$out,
	'2>',
	\$err,
	IPC::Run::timeout($PostgreSQL::Test::Utils::timeout_default));
$paris->wait_for(
	"SELECT count(*) > 0 FROM pg_stat_activity WHERE backend_type = 'pg_converge asker'");
Clock::set($paris, -3600);
$insert->finish;
like(
	$err,
	qr/could not reach a quorum of voters within 2000 ms/,
	'a clock that is set back does not prolong the wait for voters');

done_testing();
