# The states of a database, sessions that ask for a member, and a read-only node.
use strict;
use warnings;
use Configured;
use Converge;
use IPC::Run ();
use PostgreSQL::Test::Utils;
use Test::More;

my $servers = Configured->new(qw(paris london));
my ($paris, $london) = map { $servers->node($_) } qw(paris london);
my $ask = "options='-c converge.require_membership=on'";
my $state = 'SELECT converge.node_state()';
my $ended = qr/FATAL:  57P03: terminating connection because this database is not a member/;
my @psql = qw(psql -XqAt -v VERBOSITY=verbose -d);

# Returns all that one session prints for these statements.
sub output
{
	my ($conninfo, @statements) = @_;
	return join '', run_command([ @psql, $conninfo, map { ('-c', $_) } @statements ]);
}

# Opens a session on paris that asks.  Returns a function that runs its last statements.
sub open_session
{
	my ($sql) = @_;
	my ($in, $out) = ("$sql;\n\\echo open\n", '');
	my $session = IPC::Run::start([ @psql, $paris->conninfo . " $ask" ], '<', \$in, '>&', \$out);
	$session->pump until $out =~ s/open\n//;
	return sub { $in = "$_[0];\n\\q\n"; $session->finish; return $out };
}

# Returns the state of a node, whether it is ready, and whether a session that asks is read-only.
sub service
{
	my ($node) = @_;
	return output($node->conninfo . " $ask",
		"$state, converge.ready(), current_setting('transaction_read_only')");
}

sub chosen
{
	my $hosts = sprintf 'host=%s,%s port=%d,%d', map({ $_->server->host } $paris, $london),
	  map { $_->server->port } $paris, $london;
	return output("$hosts dbname=shop target_session_attrs=read-write $ask",
		'SHOW converge.node_name');
}

$london->sql(
	"CREATE EXTENSION pg_converge; SET ROLE $Converge::owner; CREATE TABLE t (id int PRIMARY KEY);
	CREATE TABLE gate (id int PRIMARY KEY CHECK (pg_advisory_xact_lock_shared(id)::text = ''));
	INSERT INTO gate VALUES (1)");
is($london->sql($state), 'no node', 'a database without settings is no node');
$servers->configure('london', ['london']);
$servers->await_group('london');

# --- before a join ---
$servers->node('paris', 'postgres')->sql('DROP DATABASE shop');
is(chosen(), 'london', 'libpq passes over a server without the database');
$servers->create_database('paris');
is(chosen(), 'london', 'libpq passes over a database without the extension');
is(output($paris->conninfo . " $ask", 'DISCARD ALL', 'SHOW transaction_read_only'),
	'on', 'a session stays read-only there after DISCARD ALL');
like(output($paris->conninfo, 'SET converge.require_membership = on'),
	$ended, 'the SET of a pooler ends its connection');
my $early = open_session('');
like(output($paris->conninfo . " $ask", 'BEGIN', 'CREATE TABLE u ()', 'COMMIT'),
	$ended, 'a transaction block cannot commit a write there');

# The first statements after the join of sessions from before it, and what they print.
my $write = 'DELETE FROM t WHERE false';
my $refused = qr/^ERROR:  25006/;
my @firsts = map { [ @$_, open_session('') ] } (
	[ "BEGIN; SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; $write; COMMIT", qr/\A\z/ ],
	[ "BEGIN; SAVEPOINT s; $write; RELEASE s; $write; COMMIT", qr/\A\z/ ],
	[ "$write \\; $write", qr/\A\z/ ],
	[ "BEGIN READ ONLY; $write", $refused ],
	[ "BEGIN READ ONLY \\; $write", $refused ],
	[ "SET default_transaction_read_only = on; BEGIN; $write", $refused ]);
my $reloaded = open_session('');

# --- who is exempt from a setting of the database ---
$paris->sql(
	"CREATE TABLE u (); GRANT SELECT ON u TO PUBLIC;
	CREATE FUNCTION f() RETURNS bigint SECURITY DEFINER RETURN (SELECT count(*) FROM u);
	ALTER DATABASE shop SET converge.require_membership = on");
is(output($paris->conninfo, "SET ROLE $Converge::owner", 'SELECT count(*) FROM u'),
	'0', 'a superuser stays exempt under another role');
like(output($paris->conninfo . " user=$Converge::owner", 'SELECT f()'),
	$ended, 'the function of a superuser exempts nobody');
$paris->sql('DROP FUNCTION f; DROP TABLE u; ALTER DATABASE shop RESET converge.require_membership');

# --- a join through a read-only node, with a setting that must spare the peers ---
$london->sql(
	"ALTER ROLE $Converge::owner IN DATABASE shop SET default_transaction_read_only = on;
	ALTER DATABASE shop SET default_transaction_read_only = on");
$paris->sql('CREATE EXTENSION pg_converge');
my $lock = open_session('SELECT pg_advisory_lock(1)');
$servers->configure('paris', [qw(paris london)], require_membership => 'on');
ok($paris->wait_for($state, 'joining'), 'a node is joining while its copy waits for a lock');
is(service($paris), 'joining|f|on', 'it is not ready, and read-only for those who ask');
$lock->('');
$servers->await_group(qw(paris london));
is(chosen(), 'paris', 'libpq takes the new member, which has not become read-only');
is(output($paris->conninfo . " user=$Converge::owner", 'SHOW transaction_read_only'),
	'on', 'a read-only role is copied');
is($early->('INSERT INTO t VALUES (1) RETURNING id'), "1\n", 'a session from before can now write');
like($_->[2]->($_->[0]), $_->[1], "a session from before: $_->[0]") for @firsts;
ok($london->wait_for('TABLE t', '1'), 'the read-only node applies changes');
unlike($paris->sql('SELECT converge.check()'),
	qr/read_only/, 'check() does not compare the setting');
$london->sql(
	'SET default_transaction_read_only = off;
	ALTER DATABASE shop RESET default_transaction_read_only');

$paris->server->append_conf('postgresql.conf', 'default_transaction_read_only = on');
$servers->configure('paris', [qw(paris london)]);
like($reloaded->($write), $refused, 'a session from before follows a reload');
$paris->server->append_conf('postgresql.conf', 'default_transaction_read_only = off');
$servers->configure('paris', [qw(paris london)]);

# --- a leave that waits for a writer, and is canceled ---
my $slow = open_session('BEGIN; INSERT INTO t VALUES (5)');
my $call = 'SELECT converge.leave_group()';
my $leave = IPC::Run::start([ @psql, $paris->conninfo, '-c', $call ], '>&', \my $notices);
ok($paris->wait_for($state, 'leaving'), 'a node is leaving while it waits for a writer');
is(service($paris), 'leaving|f|on', 'it is out of service');
is(chosen(), 'london', 'libpq passes over the leaving node');
$paris->sql("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE query = '$call'");
$leave->finish;
ok($paris->wait_for($state, 'member'), 'after a cancel it is a member again');
$slow->('ROLLBACK');

# --- a copy beside its original ---
$paris->server->append_conf('postgresql.conf', "wal_level = replica\nmax_wal_senders = 4");
$paris->server->restart;
$servers->await_group(qw(paris london));
$paris->server->backup('copy');
my $copy = Converge::Node->new('paris', PostgreSQL::Test::Cluster->new('copy'), 'shop');
$copy->server->init_from_backup($paris->server, 'copy');
$copy->start;
ok($copy->wait_for($state, 'duplicate'), 'a copy learns that it is a duplicate');
is(service($copy), 'duplicate|f|on', 'it is out of service too');
is(chosen(), 'paris', 'the original stays in service');
$copy->server->stop;

# --- a removal ---
$servers->configure(
	'paris', [qw(paris london)],
	require_membership => 'off',
	exchange => 'off',
	max_absence => '14d');
my $writer = open_session('BEGIN ISOLATION LEVEL REPEATABLE READ; INSERT INTO t VALUES (2)');
my $reader = open_session('DISCARD ALL');
$london->wait_for(q{SELECT true FROM converge.forget_peer('paris')});
$servers->configure('paris', [qw(paris london)], exchange => 'on');
ok($paris->wait_for($state, 'removed'), 'a node learns of its removal');
like($writer->('COMMIT'), $ended, 'an open transaction cannot commit');
like($reader->('TABLE t'), $ended, 'an open session cannot read');
like(output($paris->conninfo . " $ask", 'COPY t TO STDOUT'), $ended, 'nor can COPY');
is(chosen(), 'london', 'libpq passes over the removed node');

$london->server->stop;
$paris->server->restart;
is($paris->sql("$state, code FROM converge.diagnostics LIMIT 1"),
	'removed|node_removed', 'after a restart its first finding says so, with nobody to ask');
my @errors = output($paris->conninfo, map { "INSERT INTO t VALUES ($_)" } 3, 4) =~
  /ERROR:  55000: cannot write on node "paris" because it was removed/g;
is(scalar @errors, 2, 'a session that does not ask gets errors');
like(
	output($paris->conninfo, "SET ROLE $Converge::owner", 'CREATE TABLE copy AS TABLE t'),
	qr/ERROR: .* because it was removed/,
	'so does a migration that writes rows');
is($paris->sql('SELECT array_agg(id ORDER BY id), converge.ready() FROM t'),
	'{1}|f', 'the node has taken no write, and is not ready');
like(
	output($paris->conninfo, q{BEGIN; SELECT converge.forget_peer('london'); ROLLBACK}),
	qr/WARNING: .* was itself removed/,
	'it is warned before it makes a group of its own');
$london->server->start;
$paris->fails_ok(
	'SELECT converge.leave_group()',
	'55000',
	qr/was removed/,
	'leave_group() does not wait for members that refuse its writes');

$paris->server->set_standby_mode;
$paris->server->restart;
is($paris->sql("$state, level, code FROM converge.diagnostics"),
	'removed|fail|node_removed', 'a standby reports the removal too');
done_testing();
