# A branch that only dials out joins and leaves with the calls of any other node.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE courier LOGIN');
my $office = $g->database('office');
$office->sql("CREATE TABLE t (id serial PRIMARY KEY, v text); INSERT INTO t (v) VALUES ('old')");
$g->create('office');
$office->sql("SELECT converge.grant_peer('courier')");

sub join_call
{
	my ($own, $role) = @_;
	my $member = $office->conninfo . " user=$role";
	return "SELECT converge.join_group('branch', '$own', '$member')";
}
my $join = join_call('inbound user=courier', 'courier');

my $branch = $g->database('branch');
$branch->fails_ok(
	join_call('inbound host=x', 'courier'),
	'55000',
	qr/followed by a role/,
	'a mistyped address is explained');
$branch->fails_ok("SELECT converge.join_group('branch', 'inbound user=courier', 'inbound user=x')",
	'55000', qr/is inbound/, 'the member must accept connections');
my ($command) = ($branch->try($join))[2] =~ /run (SELECT converge.add_peer.*?;)/;
is( $command,
	"SELECT converge.add_peer('branch', 'inbound user=courier');",
	'the office has to agree');
$office->sql($command);
$branch->fails_ok(
	join_call('inbound user=replicator', 'replicator'),
	'42501',
	qr/allows only role "courier"/,
	'another role does not get the name');
is($branch->sql("SELECT to_regclass('t')"), '', 'refused joins leave the branch empty');

$branch->sql($join);
$g->count_in('branch');
is( $branch->sql(
		"SET converge.write_consistency = 'all'; INSERT INTO t (v) VALUES ('b') RETURNING id % 16"),
	'2',
	'the branch has a sequence offset');
$office->sql("INSERT INTO t (v) VALUES ('o')");
$g->converged_ok('changes travel both ways', 't');
is($office->sql('SELECT count(*) FROM t'), '3', 'the office has the rows of both nodes');
ok($_->wait_for("SELECT count(*) FROM converge.check() WHERE level = 'fail'", '0'),
	'check() on ' . $_->name . ' finds no failure')
  for $office, $branch;

my $second = $g->database('second');
$second->fails_ok($join, '42710', qr/already in use/, 'a second database does not get the name');

$branch->sql("INSERT INTO t (v) VALUES ('last')");
$branch->sql('SELECT converge.leave_group()');
is($office->sql("SELECT count(*) FROM t WHERE v = 'last'"),
	'1', 'the branch leaves without losing a write');
ok($office->wait_for('SELECT node_name FROM converge.nodes', 'office'),
	'the office forgets the branch that has left');

done_testing();
