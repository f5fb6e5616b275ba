# Which node a client gets: converge.ready(), and the ways in which HAProxy, libpq and
# pgbouncer lead to it.
use strict;
use warnings;
use Converge;
use IPC::Run ();
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], proxied => 1);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');
$a->sql("INSERT INTO t VALUES (1, 'x')");
$g->converged_ok('two nodes', 't');
my $ready = 'SELECT converge.ready()';

ok($_->wait_for($ready), $_->name . ' is ready') for $a, $b;
$a->fails_ok(
	"SELECT converge.ready('-1 s')",
	'22023',
	qr/"max_lag" must not be negative/,
	'a lag is not negative');

# --- HAProxy ------------------------------------------------------------------------------------
my $dir = PostgreSQL::Test::Utils::tempdir_short();
my $user = getpwuid $<;
my ($check) = run_command([ 'bash', "$ENV{TESTDIR}/examples/haproxy.sh", 'postgres', $user ]);
my ($proxy, $haproxy);
sub socket_of { my ($node) = @_; return $node->server->host . '/.s.PGSQL.' . $node->server->port }

sub through
{
	my ($conn) = @_;
	$conn //= "host=$dir port=6000 dbname=postgres user=$user";
	my ($out) = run_command([ 'psql', '-XqAt', '-d', $conn, '-c', 'SHOW converge.node_name' ]);
	return $out;
}

# until this is what clients get
sub leads_to
{
	my ($want, $conn) = @_;
	my $deadline = time + $Converge::timeout;
	my %got;
	while (time < $deadline)
	{
		%got = map { through($conn) => 1 } 1 .. 4;
		return 1 if join(' ', sort keys %got) eq $want;
		select undef, undef, undef, 0.1;
	}
	diag 'it leads to ' . join ' ', sort keys %got;
	return 0;
}

($haproxy) = grep { -x } map { "$_/haproxy" } split(/:/, $ENV{PATH}), '/usr/sbin';
SKIP:
{
	skip 'there is no haproxy', 15 unless $haproxy;
	my $servers = join "\n",
	  map { sprintf '    server %s unix@%s check', $_->name, socket_of($_) } $a, $b;
	my $backups = join "\n", map {
		sprintf '    server %s_alone unix@%s track there/%s backup', $_->name, socket_of($_),
		  $_->name
	} $a, $b;
	append_to_file("$dir/cfg", <<"CFG");
defaults
    mode tcp
    timeout connect 5s
    timeout client 1m
    timeout server 1m
    timeout check 5s
    default-server inter 200ms fall 2 rise 1
listen shop
    bind unix@"$dir/.s.PGSQL.6000"
    balance roundrobin
    option allbackups
$check
$servers
$backups
backend there
    option pgsql-check user $user
$servers
CFG
	$proxy = IPC::Run::start([ $haproxy, '-db', '-f', "$dir/cfg" ],
		'<', \undef, '>', "$PostgreSQL::Test::Utils::log_path/haproxy.log", '2>&1');
	ok(leads_to('a b'), 'HAProxy gives clients both nodes');
	$a->set('converge.ready', 'off');
	is($a->sql($ready), 'f', 'converge.ready = off makes a node not ready');
	like(
		$a->sql('SELECT * FROM converge.check()'),
		qr/warn\|setting converge.ready\|.*RESET converge.ready/,
		'check() reminds of converge.ready = off');
	ok(leads_to('b'), 'HAProxy leads past a node that is not ready');
	$a->sql('ALTER DATABASE postgres RESET converge.ready');
	ok(leads_to('a b'), 'HAProxy takes the node again when the setting is reset');

	# one that takes nothing more: what is lacking makes it too old
	$a->pause('b');
	$b->sql("INSERT INTO t VALUES (2, 'x')");
	ok($a->wait_for("SELECT converge.ready('1 s')", 'f'), 'a node that lags behind is not ready');
	is($a->sql('SELECT converge.ready(NULL)'), 't', 'ready(NULL) ignores the lag');
	$a->resume('b');
	ok($a->wait_for("SELECT converge.ready('5 s')"), 'a node is ready when it has caught up');

	$g->cut('a', 'b');
	ok($_->wait_for($ready, 'f'), $_->name . ' is alone') for $a, $b;
	ok(leads_to('a b'), 'when no node is in touch with another, clients get those that are there');
	$g->heal('a', 'b');
	ok($_->wait_for($ready), $_->name . ' is back') for $a, $b;

	# pgbouncer before it keeps its sessions until it is told to make others
	if (grep { -x "$_/pgbouncer" } split(/:/, $ENV{PATH}), '/usr/sbin')
	{
		local $ENV{PATH} = "$ENV{PATH}:/usr/sbin";
		my ($pooler, $at) =
		  $g->start_pooler("shop = host=$dir port=6000 dbname=postgres user=$user");
		my $node = through("$at dbname=shop");
		my ($other) = grep { $_ ne $node } qw(a b);
		$g->node($node)->set('converge.ready', 'off');
		ok(leads_to($other), 'HAProxy leads to the other node');
		is(through("$at dbname=shop"), $node, 'pgbouncer goes on where it was');
		run_command(
			[
				'psql', '-XqAt', '-d', "$at dbname=pgbouncer user=pgbouncer", '-c',
				'RECONNECT shop'
			]);
		ok(leads_to($other, "$at dbname=shop"), 'pgbouncer follows after RECONNECT');
		$g->node($node)->sql('ALTER DATABASE postgres RESET converge.ready');
		$pooler->signal('TERM');
		$pooler->finish;
	}
	$proxy->signal('TERM');
	$proxy->finish;
}

# --- libpq ----------------------------------------------------------------------------------------
my $hosts = sprintf 'host=%s,%s port=%d,%d dbname=postgres target_session_attrs=read-write',
  map({ $_->server->host } $a, $b), map { $_->server->port } $a, $b;
my @psql = ('psql', '-XqAt', '-d', $hosts, '-c');
is((run_command([ @psql, 'SHOW converge.node_name' ]))[0], 'a', 'libpq takes the first node');
my ($token) = run_command(
	[
		@psql,
		"SET converge.session_guarantees = 'causal'; INSERT INTO t VALUES (3, 'mine'); "
		  . "SHOW converge.session_token"
	]);
$b->pause('a');
$a->sql("UPDATE t SET v = 'late' WHERE id = 3");
$a->sql('ALTER DATABASE postgres SET default_transaction_read_only = on');
is((run_command([ @psql, 'SHOW converge.node_name' ]))[0],
	'b', 'libpq takes the next node when the first is read-only for clients');
$b->resume('a');
is( (   run_command(
			[
				@psql,
				"SET converge.session_guarantees = 'causal'; "
				  . "SET converge.session_token = '$token'; SELECT count(*) FROM t WHERE id = 3"
			]))[0],
	'1',
	'a session that brings its token sees there what it wrote');
$b->sql("INSERT INTO t VALUES (4, 'x')");
$a->sql(
	'SET default_transaction_read_only = off;
	ALTER DATABASE postgres RESET default_transaction_read_only'
);
$g->converged_ok('changes of others are applied meanwhile', 't');
done_testing();
