# Many tables and many values: the work for them is not repeated.  It is counted, and never timed.
use strict;
use warnings;
use Branches;
use Test::More;

my $TABLES = 100;
my $chain = Branches->new(
	q{CREATE TABLE sale (id int, shop int, PRIMARY KEY (id, shop));
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop')});
my $office = $chain->node('office');

# Gives the branch so many values that they are stored out of line.
sub give_values
{
	my ($first, $last) = @_;
	return $office->sql(
		"SELECT converge.add_branch('leeds',
		ARRAY(SELECT generate_series($first, $last)::text))");
}

# Returns by how much a counter of the session grows while it runs some statements.
sub growth
{
	my ($session, $counter, $statements) = @_;
	my $before = $session->query_safe("BEGIN; SELECT $counter");
	$session->query_safe($statements);
	return $session->query_safe("SELECT $counter; COMMIT") - $before;
}

# --- many values ----------------------------------------------------------------------------------
my $leeds = $chain->open_branch(leeds => 10001);
give_values(10001, 13000);
$chain->sync;
my $till = $leeds->server->background_psql($leeds->dbname, on_error_stop => 0);
my $blocks = q{pg_stat_get_xact_blocks_fetched(reltoastrelid) FROM pg_class
	WHERE oid = 'converge.branch_values'::regclass};
$till->query_safe('INSERT INTO sale VALUES (1, 10001)');
is(growth($till, $blocks, 'CREATE TEMP TABLE basket (); INSERT INTO sale VALUES (2, 10001)'),
	0, 'a sale that creates a temporary table does not read the values again');

give_values(10002, 13001);
$chain->sync;
cmp_ok(growth($till, $blocks, 'INSERT INTO sale VALUES (3, 13001)'),
	'>', 0, 'new values are read, also if they are as many as before');
$till->query('INSERT INTO sale VALUES (4, 10001)');
like(
	$till->{stderr},
	qr/permission denied for table sale at this branch/,
	'the session cannot use the value that the branch has lost');
$till->quit;
$office->sql('INSERT INTO sale VALUES (5, 10001), (6, 13001)');
$chain->sync;
is($leeds->sql('SELECT id FROM sale ORDER BY 1'), "3\n6", 'the office sends by the new values');
$leeds->server->stop;

# --- many tables ----------------------------------------------------------------------------------
$office->as_owner->sql(
	join '',
	map { "CREATE TABLE t$_ (id int PRIMARY KEY, n int); CREATE UNIQUE INDEX ON t$_ (n);" }
	  1 .. $TABLES);
$office->sql('ANALYZE');
my $session = $office->server->background_psql($office->dbname);
my $constraints = q{seq_tup_read + idx_tup_fetch FROM pg_stat_xact_sys_tables
	WHERE relname = 'pg_constraint'};
cmp_ok(
	growth($session, $constraints, 'SELECT length(converge_internal.definitions()::text)'),
	'<',
	20 * $TABLES,
	'the definitions of all tables take a few reads of constraints for each');
$session->quit;

$office->sql(q{CREATE ROLE york LOGIN; SELECT converge.add_branch('york', '{8}')});
$chain->list_shops(york => 'branch');
$office->sql(q{ALTER ROLE york SET track_functions = 'all'});
my $york = $chain->add('york');
$york->sql('CREATE ROLE york LOGIN; CREATE EXTENSION pg_converge');
$york->server->append_conf('postgresql.conf',
	"max_locks_per_transaction = 10\nmax_connections = 10\nmax_worker_processes = 8");
$york->server->restart;
my $join = sprintf q{SELECT converge.join_group('york', 'inbound user=york', '%s')},
  $chain->address('office', 'york');
like(($york->try($join))[2], qr/Set max_locks_per_transaction/, 'a join is refused');
$office->wait_for(q{SELECT count(*) = 0 FROM pg_stat_activity WHERE usename = 'york'});
is( $office->sql(
		q{SELECT funcname FROM pg_stat_user_functions
		WHERE funcname IN ('definitions', 'membership', 'own_schema')}),
	'membership',
	'for which the office neither hashes nor dumps its schema');

done_testing();
