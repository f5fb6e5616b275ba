# Who has a commit when COMMIT returns: levels, the warning at the timeout, and that
# nothing that happens during the wait makes an error, or worse, of a commit.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], conf => "max_prepared_transactions = 1\n");
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');
$g->converged_ok('three nodes', 't');

# What a statement says besides its result; $@ has nothing to do with warnings.
sub notices
{
	my ($node, $sql) = @_;
	my ($rc, $out, $err) = $node->server->psql($node->dbname, "\\set VERBOSITY verbose\n$sql");
	return ($rc, $out, $err);
}

sub at
{
	my ($level) = @_;
	return "SET converge.write_consistency = '$level'; ";
}

# --- levels ---------------------------------------------------------------------------------
my $id = 0;
my %who = (
	any => 1,
	two => 2,
	three => 3,
	quorum => 2,
	all => 3,
	'LOCAL_QUORUM' => 2,
	each_quorum => 2,
	adaptive => 2);
for my $level (sort keys %who)
{
	$id++;
	# one session, so that last_write() speaks of this commit
	my ($rc, $out, $err) = notices($a,
			at($level)
		  . "INSERT INTO t VALUES ($id, 'x');\n"
		  . "SELECT asked, reached, cardinality(acknowledged) >= $who{$level}, "
		  . "cardinality(acknowledged || missing) FROM converge.last_write()");
	is($out, lc($level) . '|t|t|3', "$level: enough nodes have the commit") or diag $err;
	is($err, '', "$level: the commit gives no warning");
}
is( $a->sql(
			"INSERT INTO t VALUES (100, 'x');\n"
		  . "SELECT asked, reached, 'a' = ANY (acknowledged) FROM converge.last_write()"),
	'one|t|t',
	'level one: this node has the commit');
Psql::disconnect();
is($a->sql('SELECT seq IS NULL FROM converge.last_write()'),
	't', 'last_write() is null in a session that has written nothing');
is( $a->sql(
		"SELECT level, commits, reached, timeouts, p99_ms > 0 FROM converge.stat_consistency
		WHERE level = 'three'"
	),
	'three|1|1|0|t',
	'a commit with a level is counted');

# --- datacenters: c is far away, and does not answer ------------------------------------------
$c->pause('a', 'b');
my $topology = "SET converge.topology = 'a=eu:r1, \"b\" = eu, c=asia'; ";
my ($rc, $out, $err) =
  notices($a, $topology . at('local_quorum') . "INSERT INTO t VALUES (101, 'x')");
is("$rc$err", '0', 'a quorum of the own datacenter does not need another one');
($rc, $out, $err) = notices($a,
		$topology
	  . at('each_quorum')
	  . "SET converge.consistency_timeout = '50ms'; INSERT INTO t VALUES (102, 'x');\n"
	  . "SELECT reached, missing FROM converge.last_write()");
is($rc, 0, 'each_quorum: the commit is no error');
my $confirmations = qr/Confirmed by: "a"(, "b")?; not confirmed by: ("b", )?"c"/;
like(
	$err,
	qr/WARNING:  01C01: .*"each_quorum" within 50 ms.*DETAIL:  $confirmations/s,
	'each_quorum: a warning says which nodes have the commit');
like($out, qr/^f\|\{(b,)?c\}$/, 'last_write() says that the level was missed');
$a->fails_ok(
	"SET converge.topology = 'a=eu, a=asia'",
	'22023',
	qr/invalid list in converge.topology.*At byte 7: /s,
	'a node that is named twice among the datacenters is refused');
$a->sql('CREATE ROLE somebody');
$a->fails_ok(
	"SET ROLE somebody; SET converge.topology = 'a=eu'",
	'42501',
	qr/permission denied/,
	'datacenters are not for everybody to set');
$a->fails_ok(
	"SET converge.write_consistency = 'most'",
	'22023',
	qr/invalid value.*quorum/s,
	'an unknown level is refused');

# --- levels that cannot be had --------------------------------------------------------------------
$c->resume('a', 'b');
my $alone = Converge->new_group(names => ['x']);
my ($x) = $alone->nodes;
$x->as_owner->sql("CREATE TABLE t (id int PRIMARY KEY); SELECT converge.replicate('t')");
$x->fails_ok(
	at('two') . 'INSERT INTO t VALUES (1)',
	'55000',
	qr/not enough nodes for converge.write_consistency = 'two'.*There is 1 node\./s,
	'level two is refused on a single node');
$x->fails_ok(
	"BEGIN; INSERT INTO t VALUES (2); SET LOCAL converge.write_consistency = 'three'; COMMIT",
	'55000',
	qr/not enough nodes/,
	'level two is refused on a single node if it is set late');
is($x->sql('SELECT count(*) FROM t'), '0', 'a transaction with an impossible level writes nothing');
is($x->sql(at('quorum') . 'INSERT INTO t VALUES (3); SELECT count(*) FROM t'),
	'1', 'one node is a quorum of one');

# --- cancel, terminate, kill -9 during the wait ---------------------------------------------------
$b->pause('a', 'c');
$c->pause('a', 'b');

# waits that fail are enough to do without
($rc, $out, $err) = notices(
	$a,
	join "\n",
	"SET converge.write_consistency = 'adaptive'; SET converge.consistency_timeout = '10ms';",
	(map { "INSERT INTO t VALUES ($_, 'x');" } 301 .. 325),
	'SELECT level, failing, slow, back FROM converge.adaptive_level()');
is($out, 'one|1|0|0', 'adaptive is one while there is no quorum');
like($err, qr/01C01/, 'adaptive warns after it has waited in vain');
my $fallen_back = qr/"adaptive" has fallen back to "one" until the other nodes recover/;
like(
	PostgreSQL::Test::Utils::slurp_file($a->server->logfile),
	qr/$fallen_back.*\n.*At least 10% of the waits/,
	'the fallback of adaptive is logged');

# A session that waits in COMMIT with a row of this id; returns it and its process id.
sub waiting_session
{
	my ($row) = @_;
	my $session = $a->server->background_psql('postgres');
	my $pid = $session->query_safe('SELECT pg_backend_pid()');
	$session->query_safe(at('all'));
	$session->query_until(qr/begins/,
		"\\echo begins\nINSERT INTO t VALUES ($row, 'waits');\n\\echo done\n");
	# visible, and the locks are gone
	ok( $a->wait_for(
			"SELECT count(*) = 1 AND NOT EXISTS (SELECT FROM pg_locks WHERE pid = $pid)
			FROM t WHERE id = $row"
		),
		"a commit waits, and holds no lock");
	return ($session, $pid);
}
my ($session, $pid) = waiting_session(200);
$a->sql("UPDATE t SET v = 'free' WHERE id = 200");
$a->sql("SELECT pg_cancel_backend($pid)");
$session->query_until(qr/done/, '');
$session->query('SELECT 1');    # all that was said has come then
like(
	$session->{stderr},
	qr/WARNING:  canceling wait for replication.*committed locally and will still be replicated/s,
	'cancel ends the wait with a warning');
$session->{stderr} = '';
is($session->query_safe('SELECT v FROM t WHERE id = 200'),
	'free', 'a session goes on after its wait is canceled');
$session->quit;

($session, $pid) = waiting_session(201);
$a->sql("SELECT pg_terminate_backend($pid)");
ok($a->wait_for("SELECT count(*) FROM pg_stat_activity WHERE pid = $pid", '0'),
	'terminating a session ends its wait');
eval { $session->quit };

($session, $pid) = waiting_session(202);
$a->kill9;
eval { $session->quit };
$a->start;
$a->wait_ready;
is($a->sql('SELECT string_agg(id::text, $$,$$ ORDER BY id) FROM t WHERE id BETWEEN 200 AND 299'),
	'200,201,202', 'all transactions whose wait was interrupted are committed');
unlike(PostgreSQL::Test::Utils::slurp_file($a->server->logfile),
	qr/PANIC/, 'no interrupted wait causes a PANIC');
$b->resume('a', 'c');
$c->resume('a', 'b');
$g->converged_ok('after the interrupted waits', 't');

# --- nodes that are known to be down --------------------------------------------------------------
my $try = "SET converge.consistency_timeout = '50ms'; UPDATE t SET v = 'tried' WHERE id = 200";
$c->server->stop;
Converge::wait_until('c counts as down', sub { ($a->try(at('all') . $try))[0] != 0 });
$a->fails_ok(
	at('all') . 'INSERT INTO t VALUES (500)',
	'40001',
	qr/too few nodes are up .*"all".*reached: "c"\./s,
	'level all fails without one node');
is( $a->sql(at('quorum') . 'INSERT INTO t VALUES (501); SELECT reached FROM converge.last_write()'),
	't',
	'a quorum does without it');
$b->server->stop;
Converge::wait_until('b counts as down', sub { ($a->try(at('quorum') . $try))[0] != 0 });
$a->fails_ok(
	at('quorum') . 'INSERT INTO t VALUES (502)',
	'40001',
	qr/too few nodes are up/,
	'a commit fails while no quorum is up');
$a->runs_ok(at('adaptive') . $try, 'adaptive commits all the same');
is($a->sql('SELECT id FROM t WHERE id >= 500'), 501,
	'the commits that failed have written nothing');
$_->start for $b, $c;
$g->converged_ok('after the nodes are back', 't');
$a->runs_ok(at('all') . $try, 'level all commits again');

# --- right after a start --------------------------------------------------------------------------
# A node that has not read yet which others there are must not take itself for all of them.
# It has no other way to learn of them: they are not its peers, and do not call.
$g->set_peers('a');
$_->pause('a') for $b, $c;
$a->sql("BEGIN; LOCK TABLE converge.members; PREPARE TRANSACTION 'unread'");
$a->server->restart;
$a->wait_ready;
# for the first five seconds every use of a table waits, whatever its level
my $ready_at = $a->sql('SELECT clock_timestamp()');
$a->wait_for("SELECT clock_timestamp() > timestamptz '$ready_at' + '5 s'");
my @early = map { $a->server->background_psql('postgres') } 1, 2;
my $early = join ',', map { $_->query_safe('SELECT pg_backend_pid()') } @early;
$_->query_safe(at('all') . "SET converge.read_consistency = 'all'") for @early;
$early[0]
  ->query_until(qr/begins/, "\\echo begins\nINSERT INTO t VALUES (400, 'early');\n\\echo done\n");
$early[1]
  ->query_until(qr/begins/, "\\echo begins\nSELECT count(*) FROM t WHERE id = 202;\n\\echo done\n");
ok( $a->wait_for(
		"SELECT count(*) FROM pg_stat_activity
		WHERE pid IN ($early) AND wait_event_type = 'Extension'",
		'2'),
	'a write and a read wait until the others are known');
$a->sql("COMMIT PREPARED 'unread'");
$g->set_peers('a', 'b', 'c');
$_->resume('a') for $b, $c;
like($_->query_until(qr/done/, ''),
	qr/done/, 'a write and a read right after a start end once the others answer')
  for @early;
is($_->{stderr}, '', 'a write and a read right after a start succeed') for @early;
is($early[0]->query_safe('SELECT cardinality(acknowledged) FROM converge.last_write()'),
	'3', 'all nodes have a write from right after a start');
$_->quit for @early;

done_testing();
