# The lead when nodes are copied, renamed, leave or are removed.
use strict;
use warnings;
use Asking;
use Converge;
use Test::More;

my $g =
  Converge->new_group(names => [qw(paris berlin london tokyo)], init => { allows_streaming => 1 });
my ($paris, $berlin, $london, $tokyo) = $g->nodes;
$g->migrate('CREATE TABLE job (id serial PRIMARY KEY, note text)');
$paris->sql("INSERT INTO job (note) VALUES ('kept')");
$g->sync;

# --- dumps and copies ---------------------------------------------------------------------------
{
	local $ENV{PGOPTIONS} = '-c converge.require_leader=on';
	my ($dump) = PostgreSQL::Test::Utils::run_command([ 'pg_dump', $london->connstr ]);
	like($dump, qr/^1\tkept$/m, 'pg_dump works on a node that does not lead');
	unlike($dump, qr/"term"/, 'a dump has no appointment');
	my $file = PostgreSQL::Test::Utils::tempdir() . '/dump.sql';
	PostgreSQL::Test::Utils::append_to_file($file, $dump);
	$tokyo->sql('CREATE DATABASE restored TEMPLATE template0');
	$tokyo->server->command_ok(
		[ qw(psql -Xq -v ON_ERROR_STOP=1 -d restored -f), $file ],
		'a dump is restored although the setting is on');
}
$paris->server->backup('base');
my $server = PostgreSQL::Test::Cluster->new('standby');
$server->init_from_backup($paris->server, 'base', has_streaming => 1);
$server->append_conf('postgresql.conf', 'converge.exchange = off');
$server->start;
my $copy = Converge::Node->new('paris', $server, $paris->dbname);
is($copy->sql('SELECT converge.leader(), converge.is_leader()'),
	'paris|f', 'the standby of the leader knows it, and does not serve');
$server->promote;
$copy->sql('SELECT converge.detach_copy()');
is($copy->sql("SELECT converge.leader(), count(*) FROM converge.notes WHERE kind = 'leader'"),
	'|0', 'detach_copy() drops the appointment');
$server->stop;

# --- leaving ------------------------------------------------------------------------------------
like(
	Asking->session($paris)->run('SELECT converge.leave_group()'),
	qr/node "berlin" is now the leader.*has left its group/s,
	'a leader that leaves hands over first');
is(Asking::serving($g->nodes), 'berlin', 'the successor serves');
for my $node ($london, $tokyo)
{
	$node->sql('ALTER SYSTEM SET converge.ready = off; SELECT pg_reload_conf()');
	$node->wait_for('SELECT converge.ready()', 'f');
}
$berlin->runs_ok('SELECT converge.leave_group()', 'a leader can leave although nobody is ready');
ok($london->happens('SELECT converge.is_leader()', 't'), 'it has appointed another node anyway');

# --- a rename -----------------------------------------------------------------------------------
$london->set('converge.node_name', 'leeds');
ok($london->happens('SELECT converge.leader(), converge.is_leader()', 'leeds|t'),
	'a rename keeps the lead');
ok($tokyo->happens('SELECT converge.leader()', 'leeds'), 'the others learn the new name');

# --- a leader that is lost ----------------------------------------------------------------------
$london->server->stop('immediate');
$tokyo->wait_for("SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'", '0');
$tokyo->sql("BEGIN; SELECT converge.forget_peer('leeds'); ROLLBACK");
is($tokyo->sql('SELECT converge.leader()'), 'leeds', 'a removal that is rolled back moves nothing');
$tokyo->sql("SELECT converge.forget_peer('leeds')");
ok( $tokyo->happens('SELECT converge.is_leader()', 't'),
	'whoever removes the leader takes its place');

done_testing();
