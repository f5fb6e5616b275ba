# What our processes do to the server around them, and its settings to them:
# VACUUM, a smart shutdown, timeouts for those who take too long.
use strict;
use warnings;
use Converge;
use Test::More;
use PostgreSQL::Test::Utils;

my $g = Converge->new_group(local_ddl => 1);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');

# --- timeouts of the server, for clients that take too long ----------------------------
# those of this test do without; a server must not be started with that in its environment
my @timeouts =
  qw(statement_timeout lock_timeout idle_in_transaction_session_timeout idle_session_timeout);
push @timeouts, 'transaction_timeout' if $a->sql('SHOW server_version_num') >= 170000;
$ENV{PGOPTIONS} = join ' ', map { "-c $_=0" } @timeouts;
for my $node ($g->nodes)
{
	$node->server->append_conf('postgresql.conf', join '', map { "$_ = 300\n" } @timeouts);
	$node->server->reload;
}
$a->pause('b');
$a->resume('b');
$b->pause('a');
$b->resume('a');

# a new session may be too slow for them until it has switched them off: it is tried again
ok($_->wait_for("SELECT state FROM converge.stat_peers", 'streaming'), $_->name . ' is connected')
  for $g->nodes;
my @receivers = map { $_->worker_pids('receiver') } $g->nodes;

# the receiver needs longer than any of them for one transaction
$b->sql(<<'SQL');
CREATE FUNCTION gate() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 AS $$
BEGIN
	PERFORM pg_advisory_xact_lock_shared(1);
	RETURN NEW;
END $$;
CREATE TRIGGER gate BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION gate();
ALTER TABLE t ENABLE ALWAYS TRIGGER gate;
SQL
my $lock = $b->server->background_psql('postgres');
$lock->query_safe('SELECT pg_advisory_lock(1)');
$a->sql("INSERT INTO t VALUES (1, 'x')");
ok( $b->wait_for(
		"SELECT clock_timestamp() - xact_start > '1s' FROM pg_stat_activity
		WHERE backend_type = 'pg_converge receiver'"
	),
	'a transaction of the receiver outlives all timeouts');
is_deeply([ map { $_->worker_pids('receiver') } $g->nodes ],
	\@receivers, 'no timeout has hit a connection');
$b->sql("SELECT pg_cancel_backend($receivers[1])");
ok( $b->wait_for(
		'SELECT last_error FROM converge.stat_peers',
		qr/canceling statement due to user request/),
	'a transaction of the receiver can be canceled');
$lock->query_safe('SELECT pg_advisory_unlock(1)');
$g->converged_ok('the attempt after the cancel commits', 't');

# --- VACUUM ------------------------------------------------------------------------------
ok( $a->wait_for(
		"SELECT bool_or(backend_xmin IS NULL) FROM pg_stat_activity
		WHERE query LIKE '%converge.stream(%' AND state = 'active'
		AND wait_event_type = 'Extension'"),
	'a peer that waits for news has no snapshot');

# somebody waits for a peer that is stopped by a lock
$lock->query_safe("BEGIN; UPDATE t SET v = 'local' WHERE id = 1");
$a->sql("UPDATE t SET v = 'remote' WHERE id = 1");
my @waiting = (
	[ "SELECT converge.wait_for_sync('600s')", 'IS NULL' ],
	[ "SELECT converge.wait_for_sync('600s'), count(*) FROM t", 'IS NOT NULL' ]);
for (@waiting)
{
	my ($query, $xmin) = @$_;
	my $out = '';
	my $h =
	  IPC::Run::start([ 'psql', '-XAtq', '-d', $a->connstr, '-c', $query ], '>', \$out, '2>&1');
	push @$_, $h, \$out;
	ok( $a->wait_for(
			"SELECT bool_and(backend_xmin $xmin) FROM pg_stat_activity
			WHERE query = \$q\$$query\$q\$ AND wait_event_type = 'Extension'"),
		"backend_xmin $xmin: $query");
}
$a->sql("INSERT INTO t VALUES (2, 'meanwhile')");
$lock->query_safe('COMMIT');
$lock->quit;
$_->[2]->finish for @waiting;
is(${ $waiting[0][3] }, "t\n", 'a waiting call returns when the peer has all');
is(${ $waiting[1][3] }, "t|1\n", 'a waiting query that reads a table sees it as it was');

# --- a smart shutdown, while one client is still at work -----------------------------------
my $last = $a->server->background_psql('postgres');
$last->query_safe('SELECT 1');
command_ok([ 'pg_ctl', '-D', $a->server->data_dir, '-m', 'smart', '-W', 'stop' ],
	'a smart shutdown begins');
ok(wait_refused($a), 'no more clients are let in');
$last->query_safe("INSERT INTO t VALUES (3, 'last words')");
ok( $b->wait_for('SELECT v FROM t WHERE id = 3', 'last words'),
	'what the last client writes still reaches the peer');
$last->quit;
ok(wait_stopped($a), 'the server does not wait for its peers');
{
	local $ENV{PGOPTIONS} = '';
	$a->server->_update_pid(0);
	$a->start;
}
$a->wait_ready;
$b->sql("INSERT INTO t VALUES (4, 'welcome')");
$g->converged_ok('after the smart shutdown and a start', 't');

# connections are refused with "the database system is shutting down"
sub wait_refused
{
	my ($node) = @_;
	return Converge::wait_until('connections are refused',
		sub { ($node->_psql('SELECT 1'))[2] =~ /shutting down/ });
}

sub wait_stopped
{
	my ($node) = @_;
	return Converge::wait_until('the server stops',
		sub { !-e $node->server->data_dir . '/postmaster.pid' });
}

done_testing();
