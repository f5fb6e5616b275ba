# Nodes exchange nothing with another group, whatever its names and addresses are.
use strict;
use warnings;
use Group;
use Test::More;

my $g =
  Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "converge.max_retry_interval = '1s'\n");
my $id = 'SHOW converge.group_id';

sub install
{
	my ($name, $row) = @_;
	my $node = $g->database($name, 'OWNER shop');
	$node->sql(
		"SET ROLE shop; CREATE TABLE account (id serial PRIMARY KEY, name text);
		INSERT INTO account (name) VALUES ('$row')"
	);
	$g->create($name, 'ddl => true');
	return $node;
}

sub lose
{
	my ($name) = @_;
	$g->server->safe_psql('postgres', "DROP DATABASE $name WITH (FORCE)");
	return $g->count_out($name);
}

# As nodes are after an upgrade.
sub remove_ids
{
	my @names = @_;
	$g->take_down($_) for @names;
	$g->server->safe_psql('postgres', "ALTER DATABASE $_ RESET converge.group_id") for @names;
	$g->bring_up($_) for @names;
	return;
}

my $paris = install('paris', 'first customer');
my $london = $g->database('london', 'OWNER shop');
$london->set('converge.group_id', 'a' x 32);
$g->join('london', 'paris', 'ddl => true');
is($london->sql($id), $paris->sql($id),
	'a newcomer takes the id of the group, whatever a dump has brought');
$london->fails_ok(
	"SET converge.group_id = 'shop'",
	'22023',
	qr/32 lower-case hexadecimal digits/,
	'an id has one form');

lose('paris');
$paris = install('paris', 'seed');
my $refusal =
  "SELECT count(*) FROM converge.findings WHERE finding ~ 'belongs to a different group'";
ok($london->wait_for($refusal, '1'), 'a first node that is set up again is refused');
$london->fails_ok(
	"SELECT converge.compare('account', 'paris')",
	'55000',
	qr/different group/,
	'a comparison with another group is refused');
$paris->try(sprintf "SELECT converge.add_peer('london', '%s')", $g->address('london'));
ok($paris->wait_for($refusal, '1'), 'a node of a new group refuses its former peer');
$paris->sql("SELECT converge.remove_peer('london')");

ok($london->wait_for('SELECT node_name FROM converge.members', 'paris'), 'the member is on record');
remove_ids('london');
$london->fails_ok(
	"SELECT converge.compare('account', 'paris')",
	'55000',
	qr/different group/,
	'a group that has no id yet refuses a node of another group');
is($london->sql('SELECT name FROM account'), 'first customer', 'no row was overwritten');

lose('paris');
$paris = $g->database('paris', 'OWNER shop');
$g->join('paris', 'london', 'ddl => true');
$g->converged_ok('the node comes back by joining', 'account');

# check() has the nodes exchange their facts at once
my @ids;
for (1 .. 20)
{
	@ids = map { $_->sql("SELECT FROM converge.check() LIMIT 1; $id") =~ s/^\s+//r } $g->nodes;
	last if !grep { length != 32 } @ids;
}
like("@ids", qr/^([0-9a-f]{32}) \1$/, 'a group without an id agrees on one');
remove_ids('paris');
ok($paris->wait_for($id, $ids[0]), 'a node from an older backup gets the id of the group');

done_testing();
