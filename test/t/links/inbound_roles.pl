# Both nodes have to agree before one of them is an inbound peer, and either can take that back.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(office branch)],
	by_hand => 1,
	topology => { office => [], branch => [] },
	one_server => 1,
	conf => "converge.heartbeat_interval = '100ms'\n");
my ($office, $branch) = $g->nodes;
my $server = $office->server;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
$office->sql(
	"CREATE ROLE courier LOGIN; CREATE ROLE other LOGIN; CREATE ROLE nobody;
	SELECT converge.grant_peer('courier'), converge.grant_peer('other');
	GRANT USAGE ON SCHEMA converge TO nobody");
$branch->sql('INSERT INTO t VALUES (1)');

for my $entry ('inbound', 'inbound user=', 'inbound host=x user=courier', 'inbound courier')
{
	$office->fails_ok(
		"ALTER DATABASE db_office SET converge.peers = 'branch=$entry'",
		'22023',
		qr/Write branch=inbound user=ROLE/,
		"\"$entry\" is refused as an inbound peer");
}

# Do something, and wait until the server's log says this.
sub logs_ok
{
	my ($action, $pattern, $what) = @_;
	my $offset = -s $server->logfile;
	$action->();
	return ok(eval { $server->wait_for_log($pattern, $offset); 1 }, $what);
}

sub dial_as { $branch->set('converge.peers', 'office=' . $office->conninfo . " user=$_[0]") }

$office->set('converge.peers', "branch = INBOUND\n user = 'courier'");
logs_ok(
	sub { dial_as('courier') },
	qr/permission denied to send changes to peer "office".*grant_peer\('courier'\)/s,
	'the branch serves only a role that is a peer there');
$branch->sql("SELECT converge.grant_peer('other')");
logs_ok(
	sub { dial_as('other') },
	qr/peer "office": permission denied to connect as inbound peer "branch".*only role "courier"/s,
	'the office accepts only the role that it has named');
is($office->sql('SELECT count(*) FROM t'), 0, 'no row arrives before both nodes agree');
$branch->sql("SELECT converge.grant_peer('courier')");
dial_as('courier');
$g->converged_ok('once both nodes agree', 't');

$branch->sql("SELECT converge.revoke_peer('courier')");
ok($office->wait_for("SELECT state FROM converge.stat_peers", 'failed'),
	'revoke_peer() on the branch ends the link');
$branch->sql("SELECT converge.grant_peer('courier'); INSERT INTO t VALUES (2)");
$g->converged_ok('after the role is a peer on the branch again', 't');

my $relays = "SELECT count(*) FROM pg_stat_activity WHERE query LIKE 'CALL converge.relay%'";
$office->sql("SELECT converge.revoke_peer('courier')");
ok($office->wait_for($relays, 0), 'revoke_peer() at the office ends the link');
$office->sql("SELECT converge.grant_peer('courier')");
$branch->sql('INSERT INTO t VALUES (3)');
$g->converged_ok('after the role is a peer at the office again', 't');

logs_ok(
	sub { $office->set('converge.peers', '') },
	qr/peer "office": node "branch" is not an inbound peer of node "office"/,
	'the branch hears that it is not wanted any more');
ok($office->wait_for($relays, 0), 'the connections of an unwanted branch are gone');
$office->set('converge.peers', 'branch=inbound user=courier');
$branch->sql('INSERT INTO t VALUES (4)');
$g->converged_ok('after the branch is wanted again', 't');

# --- calls that no node makes ------------------------------------------------------------------
my $call = q{CALL converge.relay('\x0106'::bytea || 'branch'::bytea)};
$office->fails_ok(
	"SET ROLE nobody; $call",
	'42501',
	qr/permission denied for function relay/,
	'a role that is no peer cannot offer a connection');
$office->fails_ok(
	"SET ROLE courier; BEGIN; $call",
	'25001',
	qr/outside a transaction/,
	'relay() is refused in a transaction');
$office->fails_ok(
	"CALL converge.relay($_)",
	'08P01',
	qr/invalid request for a relay/,
	"relay() refuses the request $_") for 'NULL', q{'\x0109'};

is($office->server->psql('postgres', 'DROP DATABASE db_branch'),
	0, 'the senders make way for DROP DATABASE');
done_testing();
