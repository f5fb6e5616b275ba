# What the password of the peers' role is good for, and whom a node serves: see
# docs/start/security.md.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop');
my $paris = $g->database('paris', 'OWNER shop');
my $table = 'SET ROLE shop; CREATE TABLE pay (id serial PRIMARY KEY)';
$paris->sql(
	"$table; INSERT INTO pay DEFAULT VALUES;
	ALTER TABLE pay ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
	CREATE TABLE notes (id int PRIMARY KEY); INSERT INTO notes VALUES (1)");
$g->create('paris', "accept_peers => '', exclude => '{notes}'");

# A node that does without join_group().
sub by_hand
{
	my ($name) = @_;
	my $node = $g->database($name, 'OWNER shop');
	$node->sql("$table; CREATE TABLE notes (id int PRIMARY KEY)");
	$node->set('converge.node_name', $name);
	$node->set('converge.peers', 'paris=' . $g->address('paris'));
	$node->wait_ready;
	return $node;
}

# --- a node that is not admitted ---------------------------------------------------------------
my $lisbon = by_hand('lisbon');
my $refusal = qr/node "paris" has not admitted node "lisbon"/;
my $members = "SELECT string_agg(node_name, ' ' ORDER BY node_name) FROM converge.nodes";
for my $accepted ('', '.example.com, 10.0.0.0/8')
{
	$paris->set('converge.accept_peers', $accepted);
	$lisbon->fails_ok(
		"SELECT converge.join('paris')", '28000',
		qr/$refusal.*add_peer/s, "a stranger cannot join with accept_peers = '$accepted'");
}
ok($lisbon->wait_for('SELECT last_error FROM converge.stat_peers', $refusal),
	'the link of a stranger is refused');
is($lisbon->sql('SELECT count(*) FROM pay'), '0', 'a stranger gets no rows');
is($paris->sql($members), 'paris', 'a stranger is no member');
is($paris->sql('SELECT count(*) FROM converge.roster'), '1', 'a stranger has no sequence offset');

$paris->sql(sprintf "SELECT converge.add_peer('lisbon', '%s')", $g->address('lisbon'));
$lisbon->sql("SELECT converge.grant_peer('replicator')");
$lisbon->wait_for('SELECT last_error FROM converge.stat_peers', qr/is not replicated on this node/);
$lisbon->sql("SELECT converge.join('paris')");
is($lisbon->sql('SELECT count(*) FROM pay'),
	'1', 'add_peer() admits a node, which reads past forced row security');
is($lisbon->sql('SELECT count(*) FROM notes'), '0', 'an admitted node gets no local table');

# --- one member admits a node for all ------------------------------------------------------------
$paris->set('converge.accept_peers', 'caller');
my $london = $g->database('london', 'OWNER shop');
$g->join('london', 'paris', "accept_peers => ''");
is( $paris->sql($members),
	'lisbon london paris',
	'by default the password is enough to become a member');
my $rome = $g->database('rome', 'OWNER shop');
$rome->sql($g->join_call('rome', 'paris') =~ s/dbname=rome/dbname=rome sslmode=disable/r);
like(
	$paris->sql('SHOW converge.peers'),
	qr/rome=(?!.*sslmode).*dbname=rome/,
	'a newcomer does not choose how others log in to it');
ok( $rome->wait_for("SELECT state FROM converge.stat_peers WHERE name = 'london'", 'streaming'),
	'a node that admits nobody serves those that another member has admitted');
is($london->sql("SELECT count(*) FROM converge.stat_peers WHERE name = 'rome'"),
	'0', 'a node does not connect to those that another member has admitted');

# --- functions ---------------------------------------------------------------------------------
my $ours =
  "FROM pg_proc p WHERE pronamespace = ANY ('{converge,converge_internal}'::regnamespace[])";
is( $paris->sql(
		"SELECT proname, pronargs, 'search_path=pg_catalog, pg_temp' = ANY (proconfig) $ours
		AND prosecdef ORDER BY 1"
	),
	join(
		"\n",
		map { "$_|t" }
		  qw(awaited_nodes|0 commands_to_dump|0 note_shard_columns|1 note_shard_place|2
		  outdated_routers|0 scarce_sequences|0 shard_next_id|1 survey_shards|0
		  tables_filled_twice|0 undumped_differences|0)),
	'only the known functions run with the rights of their owner');
my @calls = split /\n/, $paris->sql(<<"SQL");
SELECT format('%s converge.%I(%L::bytea)', CASE prokind
	WHEN 'p' THEN 'CALL' ELSE 'SELECT' END, proname, 'x')
$ours AND obj_description(oid, 'pg_proc') ~ '^(for peers|peer protocol|internal: tells a peer)'
	ORDER BY 1
SQL
cmp_ok(scalar @calls, '>=', 20, 'the functions of the peer protocol are found');
$paris->fails_ok(
	"SET ROLE shop; $_",
	'42501',
	qr/permission denied for function/,
	"$_ is not for the owner of the database") for @calls;

$paris->sql("SELECT converge.revoke_peer('replicator')");
$paris->fails_ok(
	"SET ROLE replicator; $_",
	'42501',
	qr/permission denied for function/,
	"revoke_peer() takes $_ away") for @calls;

done_testing();
