# converge.auto_join makes a group from the servers' settings: who waits for whom, who founds it,
# and how nodes are added, rebuilt and moved.
use strict;
use warnings;
use Configured;
use PostgreSQL::Test::Utils;
use Test::More;

my $servers = Configured->new(qw(paris london));
my ($paris, $london) = map { $servers->node($_) } qw(paris london);
my @both = qw(paris london);
my $headline = 'SELECT code, finding, what_to_do FROM converge.diagnostics LIMIT 1';
my $problems = q{SELECT string_agg(code, ' ') FROM converge.diagnostics
	WHERE level <> 'ok' AND code <> 'durability_off'};

# --- settings that do not fit ---------------------------------------------------------------------
$paris->sql('CREATE EXTENSION pg_converge');
$servers->configure('paris', ['london']);
ok($paris->happens($headline, qr/^not_running.*has no item for its own node "paris"/),
	'check() says that the own item is missing');
$servers->configure('paris', [ 'paris=host=/nowhere dbname=other user=replicator', 'london' ]);
ok($paris->happens($headline, qr/^not_running.*concerns only database "other"/),
	'check() says which database the own item names');
for (
	[ 'id_shares=0', qr/must be between 1 and/ ],
	[ 'exclude=a, b', qr/no option "b"/ ],
	[ 'exclude={a', qr/is not closed/ ],
	[ 'id_share', qr/needs a value/ ],
	[ 'witness=perhaps', qr/must be on or off/ ])
{
	$paris->fails_ok("ALTER SYSTEM SET converge.auto_join_options = '$_->[0]'",
		'22023', $_->[1], "the options \"$_->[0]\" are refused");
}

# --- waiting --------------------------------------------------------------------------------------
$london->as_owner->sql(
	q{CREATE TABLE orders (id serial PRIMARY KEY, who text); CREATE TABLE cache (k int PRIMARY KEY);
	INSERT INTO orders (who) VALUES ('Ann'); INSERT INTO cache VALUES (1)});
$servers->configure('paris', \@both);
ok( $paris->happens(
		$headline,
		qr/^group_awaited\|waiting for node "london" to answer.*does not have extension/s),
	'check() says for whom a node waits, and why');
like(
	$paris->as_owner->sql($headline),
	qr/"london".*Only members of pg_read_all_stats/s,
	'an ordinary role does not see the error of the connection');
is($paris->sql('SELECT converge.ready()'), 'f', 'a node that waits is not ready');
$paris->as_owner->fails_ok(
	$_, '55000',
	qr/before this database has joined.*"london"/s,
	"an empty database that waits refuses $_"
) for 'CREATE TABLE t (id int)', 'SELECT 1 AS id INTO t', "CREATE TYPE mood AS ENUM ('ok')";
$paris->as_owner->runs_ok('CREATE TEMP TABLE t (id int)', 'it takes a temporary table');

$servers->create_database('paris');
$paris->as_owner->sql('CREATE TABLE mine (id int)');
$paris->sql('CREATE EXTENSION pg_converge');
$paris->wait_for($headline, qr/waiting for node "london"/);
$paris->as_owner->runs_ok(
	'INSERT INTO mine VALUES (1); CREATE TABLE more (id int)',
	'a database with tables is writable while it waits');

# each lists itself first, and the extension comes after the settings
$servers->configure(
	'london',
	[ reverse @both ],
	auto_join_options => 'ID_SHARES = 8, id_share => 3 exclude={cache, later}');
$london->sql('CREATE EXTENSION pg_converge');
for my $node ($paris, $london)
{
	ok( $node->happens($headline, qr/"\w+" and "\w+" all have tables\|Choose the node/),
		'nothing happens in ' . $node->name . ' while both have tables');
}

# --- the node with tables founds the group --------------------------------------------------------
$paris->as_owner->sql('DROP TABLE mine, more');
ok($servers->await_group(@both), 'the group forms when only one has tables');
$_->as_owner->sql("INSERT INTO orders (who) VALUES ('${\ $_->name }')") for $paris, $london;
my $orders = q{SELECT string_agg(who, ',' ORDER BY who COLLATE "C") FROM orders};
ok($paris->happens($orders, 'Ann,london,paris'), 'the nodes generate different ids');
is($paris->sql(q{SELECT id_share, id_shares FROM converge.nodes WHERE node_name = 'london'}),
	'3|8', 'the founder has the sequence offset of its options');
$paris->as_owner->sql(
	q{ALTER TABLE orders ADD note text; CREATE TABLE later (k int PRIMARY KEY);
	INSERT INTO later VALUES (1); INSERT INTO orders VALUES (1000, 'Bob', 'new')});
ok( $london->happens('SELECT * FROM orders WHERE id = 1000', '1000|Bob|new'),
	'a migration is replicated, and tables have no extra column');
is($paris->sql('SELECT count(*) FROM cache') . $london->sql('SELECT count(*) FROM later'),
	'00', 'excluded tables stay local, also one that was created later');
ok($_->happens($problems, ''), 'check() finds nothing in ' . $_->name) for $paris, $london;

# --- other databases are ordinary -----------------------------------------------------------------
my $admin = $servers->node('paris', 'postgres');
$servers->node('paris', 'template1')->sql('CREATE EXTENSION pg_converge');
$admin->sql('CREATE DATABASE test; CREATE DATABASE staging TEMPLATE template0');
my $dump = $paris->server->basedir . '/dump.sql';
system_or_bail('pg_dump', '-f', $dump, '-d', $paris->connstr);
$servers->node('paris', 'staging')->sql(slurp_file($dump));
is( $servers->node('paris', 'staging')
	  ->sql(q{UPDATE orders SET who = 'x'; SHOW converge.node_name}),
	'',
	'a restored dump beside the node takes writes, and has no node name');
$admin->sql("CREATE DATABASE clone TEMPLATE shop OWNER $Converge::owner");
is_deeply(
	[
		$servers->node('paris', 'clone')->as_owner->try(
			q{UPDATE orders SET who = 'x'; INSERT INTO orders (who) VALUES ('y');
			DELETE FROM orders WHERE id = 1000; ALTER TABLE orders ADD more int;
			CREATE TABLE t (id serial PRIMARY KEY); TRUNCATE orders; DROP TABLE orders})
	],
	[ 0, '', '' ],
	'a database with the node as its template is an ordinary one');
my $test = $servers->node('paris', 'test');
$test->runs_ok('CREATE TABLE t (id int PRIMARY KEY)', 'a test database takes tables');
$test->sql("SELECT converge.create_group('test', '${\ $test->conninfo } user=replicator')");
is($test->sql('SELECT count(*) FROM converge.stat_peers'),
	'0', 'a group in another database does not get the peers of the server');
$servers->node('paris', 'template1')->sql('DROP EXTENSION pg_converge; DROP SCHEMA converge');

# --- a new node lists one member ------------------------------------------------------------------
my $oslo = $servers->add('oslo');
$servers->configure('oslo', [qw(oslo london)]);
$london->as_owner->sql(
	q{CREATE FUNCTION gate(int) RETURNS int IMMUTABLE LANGUAGE plpgsql
		AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(7); RETURN $1; END';
	CREATE INDEX ON orders (gate(id))});
my $gate = $oslo->server->background_psql('shop');
$gate->query_safe('SELECT pg_advisory_lock(7)');
my $blocker = $london->server->background_psql('shop');
$blocker->query_safe('SET converge.replicate_ddl = off; BEGIN; LOCK TABLE orders');
$oslo->sql('CREATE EXTENSION pg_converge');
ok($oslo->happens($headline, qr/joining the group through node "london"/),
	'check() says through which node a join runs');
$blocker->quit;
ok($oslo->happens($headline, qr/"london"; \d+ rows .* are copied/),
	'check() says how far the copy is');
$gate->quit;
ok($servers->await_group(@both, 'oslo'), 'a node joins that no member lists');
is($oslo->sql($orders), 'Ann,Bob,london,paris', 'the new node has the rows when it is ready');

# --- a node is rebuilt with its old file ----------------------------------------------------------
my $group = $london->sql('SHOW converge.group_id');
$_->server->stop for $paris, $oslo;
$servers->create_database('london');
$london->sql('CREATE EXTENSION pg_converge');
ok( $london->happens($headline, qr/waiting for node "paris"/),
	'the rebuilt founder creates no group while its peer is down');
$_->start for $paris, $oslo;
$servers->await_group(@both, 'oslo');
is($london->sql('SHOW converge.group_id'), $group, 'the rebuilt founder is in its old group');
$london->as_owner->sql(q{INSERT INTO orders (who) VALUES ('again')});
ok($oslo->happens($orders, 'Ann,Bob,again,london,paris'), 'its new ids replace no row');

# --- the file changes -----------------------------------------------------------------------------
my $moved = $servers->address('london') . ' options=-cwork_mem=5MB';
$servers->configure('paris', [ 'paris', "london=$moved" ]);
ok( $paris->happens('SHOW converge.peers', qr/\Q$moved\E.*oslo=/),
	'a changed address takes effect at a reload, and the other peers stay');
$paris->fails_ok(
	"SELECT converge.add_peer('london', '${\ $servers->address('london') }')",
	'55000',
	qr/set in the server's configuration/,
	'add_peer() does not contradict the file');
$servers->configure('paris', ['paris']);
ok( $paris->happens($problems, 'auto_join_lists_no_member'),
	'check() warns of a file that would not find the group again');
$paris->server->restart;
ok($paris->happens(q{SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'}, '2'),
	'a name that is taken out of the file stays a member and a peer');
$servers->configure('paris', [ @both, 'oslo' ]);
$oslo->sql('SELECT converge.leave_group()');
$servers->await_group(@both);
$_->server->restart for $paris, $oslo;
$servers->await_group(@both);
ok($paris->happens($problems, ''), 'a node that has left stays out, although the file lists it');

# --- a copy of a server gets another name ---------------------------------------------------------
$london->server->stop;
$london->server->backup_fs_cold('copy');
$london->start;
my $copy = $servers->{tokyo} = PostgreSQL::Test::Cluster->new('tokyo');
$copy->init_from_backup($london->server, 'copy');
$servers->configure('tokyo', [qw(tokyo paris)], auto_join_options => '');
$copy->start;
ok($servers->await_group(@both, 'tokyo'), 'a copy of the files with a new name joins under that');

done_testing();
