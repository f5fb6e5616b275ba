# Names, addresses and lists as people type them: they work, or a message names the cause.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my ($paris, $london) = map { $g->database($_, 'OWNER shop') } qw(paris london spare);
my ($to_paris, $to_london, $to_spare) = map { $g->address($_) } qw(paris london spare);
my $nowhere = $to_paris =~ s/dbname=paris/dbname=missing/r;
$paris->sql(
	'SET ROLE shop; CREATE SCHEMA "Billing"; ' . join '',
	map { "CREATE TABLE $_ (id int PRIMARY KEY);" } qw(t "Cache" log "Billing".log "Billing".draft)
);

sub said { my ($node, $call) = @_; return ($node->try("SELECT converge.$call"))[2] }

# --- create_group() ---
$paris->fails_ok(
	$g->create_call('paris', "accept_peers => 'caller, $_'"),
	'55000',
	qr/Item "\Q$_\E" of accept_peers/,
	"accept_peers refuses $_"
) for qw(* *.localhost 127.0.0.1/33 127.0.1 localhost:5432 [::1] samenet);
like(
	($london->try("ALTER DATABASE spare SET converge.accept_peers = '*'"))[2],
	qr/WARNING.*invalid item/,
	'setting accept_peers warns of an invalid item');
my $said = said(
	$paris,
	qq{create_group(' paris ', '$nowhere', ddl => true,
	accept_peers => '{127.0.0.0/8,::1,"caller"}',
	schemas => ARRAY[' PUBLIC', '"Billing"'],
	exclude => ARRAY['"Cache"', 'public."Cache"', 'log ', '"Billing".Draft'])}
);
like($said, qr/node "paris" and 1 replicated table/, 'names may be quoted, padded and repeated');
like(
	$said,
	qr/WARNING.*excludes several tables.*"Billing".log, public.log/s,
	'a name that fits several tables gets a message');
like(
	$said,
	qr/WARNING.*at its own address.*"missing" does not exist/s,
	'create_group() tries the address of its own node');
like(
	said($paris, "add_peer('paris', '$to_spare')"),
	qr/leads to a different database/,
	'add_peer() tries the address of its own node');
is(said($paris, "add_peer('paris', '$to_paris')"),
	'', 'add_peer() corrects the address of its own node');

# --- join_group() ---
like(
	said($london, "join_group('london', '$to_paris', '$to_london')"),
	qr/leads to this database.*own address first/,
	'join_group() points out swapped addresses');
like(
	said($london, "join_group('PARIS', '$to_london', '$to_paris')"),
	qr/differs only in case/,
	'join_group() points out the name of a member in another case');
my ($own, $member) = map { 'postgresql://?' . tr/ /&/r } $to_london, $to_paris;
like(
	said($london, "join_group('london\n', ' $own', '$member\r\n', ddl => true)"),
	qr/"london" has joined/,
	'join_group() takes URIs with white space');

# --- add_peer() ---
my $peers = $paris->sql('SHOW converge.peers');
$paris->fails_ok(
	"SELECT converge.add_peer('london', '$_->[0]')",
	'08001',
	qr/cannot replace the working address.*$_->[1]/s,
	"a working link is kept: $_->[1]")
  for [ "$to_london,", 'role "replicator," does not exist' ],
  [ $to_paris, 'leads to this database' ],
  [ $to_spare, 'not a node yet' ], [ "$to_london user=shop", 'needs converge.grant_peer' ],
  [ 'inbound user=nobody', 'Role "nobody" must exist' ];
is($paris->sql('SHOW converge.peers'),
	$peers, 'refused addresses leave the list of peers as it was');
is(said($paris, "add_peer('london', ' $own ')"), '', 'another address that works is taken');
like(
	said($paris, "add_peer('London', '$to_london')"),
	qr/WARNING.*leads to node "london"/s,
	'a wrong name is pointed out');
like(
	said($paris, "add_peer('tokyo', '$nowhere')"),
	qr/WARNING.*does not work yet/,
	'a peer that is not up yet gets a warning');
like($paris->sql('SHOW converge.peers'), qr/tokyo=/, 'a peer that is not up yet is stored');

done_testing();
