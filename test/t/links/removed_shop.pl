# The role of nodes behind NAT speaks only while one of its nodes is left.
use strict;
use warnings;
use PostgreSQL::Test::Utils;
use Shops;
use Release;
use Test::More;

my %role = (bath => 'own', hull => 'shared', york => 'shared');
my @shops = sort keys %role;
my $servers = Shops->new(%role);
my ($office, $bath, $hull, $york) = map { $servers->node($_) } 'office', @shops;

$office->as_owner->sql('CREATE TABLE sale (id serial PRIMARY KEY)');
$office->sql('CREATE ROLE own LOGIN; CREATE ROLE shared LOGIN; CREATE EXTENSION pg_converge');
$servers->list_shops;
$office->wait_for('SELECT converge.ready()');
$servers->list_shops(@shops);
$servers->open_shop($_) for @shops;
$servers->await_group('office', @shops);

sub describe_as
{
	my ($role, $name) = @_;
	return
	  qq{SET ROLE $role; SELECT converge.membership('{"action": "describe", "name": "$name"}')};
}

# Returns the greeting of a server that has given itself this name, and has bath's role.
sub greet_as
{
	my ($name, $id) = @_;
	my $greeting = unpack 'H*', pack 'N (C/a)2 x17 (C/a)3', 1, $name, $id // "$name~2",
	  ("\1\0") x 2,
	  Release::today();
	return "SET ROLE own; SELECT converge.hello(decode('$greeting', 'hex'))";
}

$office->runs_ok(describe_as('own', 'bath'), 'a role speaks under the name of its shop');
$office->fails_ok(describe_as('own', 'hull'), '42501', qr/inbound peer/, 'but not as another');
$office->runs_ok(describe_as('own', 'stranger'), 'a new node may ask to join');
$office->fails_ok(greet_as($_), '42501', qr/inbound peer/, "a shop's role cannot greet as $_")
  for qw(stranger office);
$office->fails_ok(
	q{SET ROLE own; SELECT converge.own_schema('{}')},
	'08P01',
	qr/Use pg_dump/,
	'a shop cannot have the hub run pg_dump');

$office->fails_ok(
	q{SELECT converge.forget_peer('bath')}, '55006',
	qr/expel_peer\('bath'\)/, 'forget_peer() names the call for a connected shop');
$office->sql(q{SELECT converge.expel_peer('bath')});
$office->sql('INSERT INTO sale VALUES (7007)');
ok($bath->happens('SELECT bool_or(removed) FROM converge.refusals'), 'the shop hears of it');
is($bath->sql('SELECT count(*) FROM sale'), '0', 'the shop gets no later row');

$servers->list_shops(qw(hull york));
$office->wait_for(q{SELECT count(*) FROM converge.stat_peers}, '2');
$office->server->restart;
is(($office->try(q{SELECT converge.expel_peer('bath')}))[2],
	'', 'a hub that no longer lists the shop knows its role');
my @calls = split /\n/, $office->sql(
	q{SELECT format('%s converge.%s', CASE prokind WHEN 'p' THEN 'CALL' ELSE 'SELECT' END, proname)
	FROM pg_proc WHERE pronamespace = 'converge'::regnamespace AND proargnames = '{request}'
		AND proname NOT IN ('hello', 'membership') ORDER BY 1});
cmp_ok(scalar @calls, '>', 20, 'the functions of the protocol are found');
$office->fails_ok("SET ROLE own; $_('')", '28000', qr/were removed/, "$_ is refused") for @calls;
$office->fails_ok(describe_as('own', 'bath'), '55000', qr/was removed/, 'membership() is refused');
$office->fails_ok(describe_as('own', $_), '42501', qr/inbound peer/, "also as $_")
  for qw(hull office stranger);
$office->fails_ok(
	'SET ROLE own; BEGIN; LOCK sale IN ACCESS SHARE MODE',
	'42501',
	qr/permission denied/,
	'the role locks no table any more');

my (undef, undef, $warning) = $office->server->psql('shop', q{SELECT converge.expel_peer('hull')});
like($warning, qr/may still be able to read rows/, 'a shared role is not taken for shut out');
$office->fails_ok(
	describe_as('shared', 'hull'),
	'55000',
	qr/was removed/,
	'a shared role loses the name of the removed shop');
$york->sql('INSERT INTO sale DEFAULT VALUES');
ok($office->happens('SELECT count(*) FROM sale', '2'), 'the other shop of that role goes on');

my $wells = $servers->add_shop('wells', 'own');
$servers->list_shops(qw(wells york));
$servers->open_shop('wells');
is($wells->sql('SELECT count(*) FROM sale'), '2', 'a replacement joins with the old role');

$office->sql(q{SELECT converge.add_peer('ely', 'inbound user=own')});
$wells->sql(q{ALTER DATABASE shop SET converge.node_name = 'ely'});
$office->wait_for(q{SELECT state FROM converge.stat_peers WHERE name = 'ely'}, 'streaming');
$office->sql(q{SELECT converge.expel_peer('wells')});
$wells->sql('INSERT INTO sale DEFAULT VALUES');
ok($york->happens('SELECT count(*) FROM sale', '3'), 'a renamed shop keeps its role');

$york->runs_ok('SELECT converge.leave_group()', "the last shop of a role leaves, call $_") for 1, 2;

my $fetch = q{SET ROLE shared; SELECT converge.fetch('')};
my $spare = $servers->add('spare');
$spare->sql('CREATE ROLE shared LOGIN; CREATE ROLE own LOGIN; CREATE EXTENSION pg_converge');
my ($own, $hub) = ($servers->address('spare'), $servers->address('office', 'own'));

# as from the dump of a hub whose shop had the role of all nodes
$spare->sql(q{INSERT INTO converge.inbound_roles (peer, role_name) VALUES ('bath', 'replicator')});
$spare->sql("SELECT converge.join_group('spare', \$\$$own\$\$, \$\$$hub\$\$, ddl => true)");
$spare->fails_ok($fetch, '28000', qr/were removed/, 'a new node shuts the role out too');

$office->sql(describe_as('own', 'bristol'));
is($office->sql(q{SELECT count(*) FROM converge.inbound_roles WHERE peer = 'bristol'}),
	0, 'a name that a candidate has only tried does not keep the role open');

$wells->sql('SELECT converge.leave_group()');
$office->server->restart;
$office->sql('INSERT INTO sale VALUES (8008)');
ok( $spare->happens('SELECT count(*) FROM sale WHERE id = 8008', '1'),
	'an ordinary node that logs in with the role of a shop outlasts that shop');

# The replica id of a member is no secret, so it does not open the role of a removed shop.  This hub
# has only heard of the removal, as if another one had made it.
$spare->server->stop;
$office->sql(q{DELETE FROM converge.inbound_roles WHERE peer IN ('spare', '~expelled')});
$office->fails_ok(
	greet_as('spare'), '42501',
	qr/inbound peer/,
	"a removed shop cannot take a member's name");
$office->fails_ok(
	greet_as('spare', 'spare'),
	'42501',
	qr/role that the other members use/,
	"nor a stopped member's name and replica id");
$office->fails_ok(
	q{SET ROLE own; SELECT converge.fetch('')},
	'28000',
	qr/were removed/,
	'its role stays shut out');
$spare->server->start;
ok( $spare->happens(
		q{SELECT last_error ~ 'role "own"' FROM converge.stat_peers WHERE name = 'office'}),
	'the member itself is told why it is refused');
my $usual = $servers->address('office');
$spare->sql("SELECT converge.add_peer('office', \$\$$usual\$\$)");
$office->sql('INSERT INTO sale VALUES (9119)');
ok($spare->happens('SELECT count(*) FROM sale WHERE id = 9119', '1'),
	'it goes on with another role');

$office->sql(q{SELECT converge.forget_peer('bath')});
is($office->sql(q{SELECT count(*) FROM converge.inbound_roles WHERE peer = '~expelled'}),
	1, 'forget_peer() records that the role is closed, for dumps and new nodes');

my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
system_or_bail(qw(pg_dump -Fc -f), $dump, '-d', $office->connstr);
$servers->node('spare', 'postgres')->sql('CREATE DATABASE restored');
my $restored = $servers->node('spare', 'restored');
system_or_bail(qw(pg_restore -d), $restored->connstr, $dump);
$restored->fails_ok($fetch, '28000', qr/were removed/, 'so does a dump, on another server');
command_ok(
	[
		qw(pg_restore --clean --if-exists -1 --role),
		$Converge::owner, '-d', $office->connstr, $dump
	],
	'the owner can set the hub back to that dump');

done_testing();
