# A peer with several addresses is reached through whichever of them works, by every process, and a
# host that hangs delays nobody but those who try it.
use strict;
use warnings;
use Converge;
use IO::Socket::UNIX;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	one_server => 1,
	proxied => 1,
	init => { allows_streaming => 1 },
	conf => "converge.connect_timeout = '10min'\n");
my ($a, $b, $c) = $g->nodes;
my ($host, $port) = ($a->server->host, $a->server->port);
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
$a->sql("SELECT converge.set_voters('{a,b,c}')");

# A server that hangs: the kernel accepts connections, and nobody answers.
my $dir = PostgreSQL::Test::Utils::tempdir_short();
my $hung = IO::Socket::UNIX->new(Local => "$dir/.s.PGSQL.1", Listen => 100) or die;
$hung->blocking(0);
my @accepted;

# How many connections it has had so far.
sub attempts
{
	while (my $socket = $hung->accept) { push @accepted, $socket }
	return scalar @accepted;
}

sub peer_b
{
	my ($conninfo) = @_;
	$a->set('converge.peers', qq(b="$conninfo", c=) . $g->conninfo('a', 'c'));
}

my $id = 0;

sub arrives_ok
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$b->sql('INSERT INTO t VALUES (' . ++$id . ')');
	ok( $a->wait_for(
			"SELECT count(*) = $id AND (SELECT state = 'streaming' FROM converge.stat_peers
			WHERE name = 'b') FROM t"
		),
		$what);
}

sub end_workers
{
	my ($kind) = @_;
	$a->sql(
		"SELECT pg_terminate_backend(pid, 100000) FROM pg_stat_activity
		WHERE datname = current_database() AND backend_type = 'pg_converge $kind'");
}

my $error = "SELECT last_error FROM converge.stat_peers WHERE name = 'b'";

# --- a voter that hangs, with ten minutes to connect ----------------------------------------------
peer_b("host=$dir port=1 dbname=db_b");
$a->wait_for("SELECT state FROM converge.stat_peers WHERE name = 'b'", 'connecting');
end_workers('asker');
is($a->sql("SELECT converge.lease('job', '1 min')"), 't', 'the other voters grant a lease');
is($a->sql('SELECT name FROM converge.leases()'), 'job', 'leases() works while a voter hangs');

# --- the first of two hosts hangs -----------------------------------------------------------------
$g->cut('a', 'c');
peer_b(
	"host=$dir,$host port=1,$port dbname=db_b target_session_attrs=read-write connect_timeout=2");
arrives_ok('the receiver goes on to the second host, after the connect_timeout of the string');
my $before = attempts();
end_workers('asker');
is($a->sql("SELECT converge.lease('other', '1 min')"), 't', 'lease() goes on to the second host');
is($a->sql('SELECT count(*) FROM converge.leases()'), '2', 'leases() uses the second host');
is($a->sql("SELECT count(*) FROM converge.compare('t', 'b')"),
	'0', 'compare() uses the second host');
end_workers('receiver');
arrives_ok('the next receiver uses the second host');
is(attempts(), $before, 'no process has tried the first host again');

# --- other ways to write the list -----------------------------------------------------------------
$a->set('converge.connect_timeout', '1s');
(my $encoded = "$dir:1,$host:$port") =~ s{/}{%2F}g;
for my $conninfo ("postgresql://$encoded/db_b",
	"host=/nowhere,$dir,$host port=2,1,$port dbname=db_b application_name='it\\'s \\\\ us'")
{
	peer_b("host=/nowhere dbname=db_b");
	$a->wait_for($error, qr{/nowhere});
	peer_b($conninfo);
	arrives_ok('rows arrive with hosts as in '
		  . ($conninfo =~ /^host/ ? 'a list with quoted options' : 'a URI'));
}
is( $b->sql(
		q{SELECT count(*) > 0 FROM pg_stat_activity
		WHERE application_name = 'it''s ' || chr(92) || ' us'}
	),
	't',
	'quotes and backslashes arrive as they were meant');
peer_b("host=/nowhere,$dir port=2,1 dbname=db_b");
my $no_response = qr/No response was received within \d+ ms/;
ok( $a->wait_for(
		$error, qr{could not connect to peer "b".*/nowhere.*$no_response from "\Q$dir\E", port 1}s),
	'if no host works, the error names each');
peer_b("host=$dir,$host port=1,2,3 dbname=db_b");
ok( $a->wait_for($error, qr/could not match 3 port numbers to 2 hosts/),
	'lists of hosts and ports that do not match are reported');

# --- a standby is listed first, without target_session_attrs --------------------------------------
$a->server->stop;
$a->server->backup_fs_cold('standby');
$a->server->start;
my $standby = PostgreSQL::Test::Cluster->new('standby');
$standby->init_from_backup($a->server, 'standby');
$standby->append_conf('postgresql.conf', 'hot_standby = on');
$standby->set_standby_mode;
$standby->start;
$_->wait_ready for $g->nodes;
peer_b(sprintf 'host=%s,%s port=%d,%d dbname=db_b', $standby->host, $host, $standby->port, $port);
arrives_ok('a standby is passed over');

done_testing();
