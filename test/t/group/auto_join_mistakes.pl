# converge.auto_join with rejected settings, lists that lack a member, and a renamed node.
use strict;
use warnings;
use Configured;
use Converge;
use Test::More;

my @both = qw(paris london);
my $servers = Configured->new(@both, 'tokyo');
my ($paris, $london, $tokyo) = map { $servers->node($_) } @both, 'tokyo';
my $findings = q{SELECT string_agg(concat_ws(' ', finding, what_to_do), ' ') FROM converge.check()};
$paris->as_owner->sql(
	q{CREATE TABLE t (id serial PRIMARY KEY); INSERT INTO t DEFAULT VALUES;
	CREATE TABLE patient AS SELECT 1 AS id});
$_->sql('CREATE EXTENSION pg_converge') for $paris, $london, $tokyo;

# --- lines that are not in effect -----------------------------------------------------------------
sub last_line
{
	my ($node, $line) = @_;
	my $file = $node->server->data_dir . '/postgresql.auto.conf';
	unlink $file;
	return $node->server->append_conf('postgresql.auto.conf', $line);
}

last_line($paris, q{converge.auto_join_options = 'excludes={patient}'});
$servers->configure($_, \@both) for @both;
ok($paris->happens($findings, qr/not looking for a group while .* no option "excludes"/),
	'a misspelled option keeps a node from creating a group');
ok($london->happens($findings, qr/"paris": A line of its configuration/), 'the other node waits');
$london->server->stop;
my $item = 'paris=' . $servers->address('paris');
for my $case (
	[ "converge.peers = '$item password=tulip'", qr/contains a password/ ],
	[ "converge.peers = '$item london=host=tulip'", qr/comma is missing/ ],
	[ q{converge.node_name = 'tulip '}, qr/node_name in line 1 .* invalid value/ ],
	[ 'converge.autojoin = tulip', qr/autojoin .* not the name of a setting/ ],
	[ 'pg_converge.auto_join_options = tulip', qr/pg_converge\.auto.* not the name of/ ],
	[ 'auto_join_options = tulip', qr/auto_join_options .* not the name of/ ],
	[ 'converge.auto_join_options = exclude={tulip}', qr/line 1 .* cannot be read/ ])
{
	my ($line, $reason) = @$case;
	last_line($paris, $line);
	my $found = $paris->as_owner->sql($findings);
	like($found, $reason, "check() gives the reason $reason");
	unlike($found, qr/tulip/, "the reason $reason does not show the value");
}
last_line($paris, q{converge.auto_join_options = 'exclude={patient}'});
$servers->configure('london', \@both, auto_join_options => 'exclude=t,patient id_shares=4');
$london->start;
$servers->await_group(@both);
is($london->sql('SELECT count(*) FROM patient'), 0, 'the excluded table has stayed local');
is( $london->sql(
		q{SELECT finding FROM converge.diagnostics
		WHERE code = 'auto_join_option_unmet' ORDER BY 1}),
	"option exclude has no effect: table public.t is replicated\n"
	  . 'option id_shares has no effect: the group has 16 sequence offsets',
	'options without an effect are named');
last_line($paris, '');

# --- a member that the others do not list ---------------------------------------------------------
$servers->configure('tokyo', [qw(tokyo paris)]);
$servers->await_group(@both, 'tokyo');

sub rebuild_without_tokyo
{
	my ($options) = @_;
	$tokyo->server->stop;
	$servers->create_database($_) for @both;
	$servers->configure($_, \@both, auto_join_options => $options) for @both;
	$_->sql('CREATE EXTENSION pg_converge') for $paris, $london;
	return;
}

rebuild_without_tokyo('');
$servers->await_group(@both);
$tokyo->start;
ok($paris->happens($findings, qr/"tokyo" calls this node .* different group, which is older/),
	'a second group knows of the first');
is($paris->sql('SELECT converge.ready()'), 'f', 'an empty second group is not ready');
ok($tokyo->happens($findings, qr/different group/), 'the first group knows of the second');

rebuild_without_tokyo('join_only');
ok($paris->happens($findings, qr/has the option join_only/), 'join_only creates no group');
$servers->configure($_, \@both, accept_peers => 'nowhere.invalid') for @both;
$tokyo->start;
ok($paris->happens($findings, qr/"tokyo" calls it/), 'a caller counts that may not be asked');
$servers->configure($_, \@both, accept_peers => '', auto_join_options => '') for @both;
$servers->group(@both, 'tokyo');
is($paris->sql('SELECT count(*) FROM t'), 1, 'rebuilt nodes join the member that calls them');

# --- a new name, of which no list knows -----------------------------------------------------------
my $offset = $london->sql('SELECT id_share FROM converge.nodes WHERE is_local');
my $session = $london->server->background_psql('shop');
$session->query_safe('INSERT INTO t DEFAULT VALUES');
$london->set('converge.node_name', 'berlin');
ok($_->happens(q{SELECT state FROM converge.stat_peers WHERE name = 'berlin'}, 'streaming'),
	$_->name . ' links to a renamed node')
  for $paris, $tokyo;
$paris->sql(q{SELECT converge.forget_peer('london')});
$paris->as_owner->sql('CREATE TABLE u (id serial PRIMARY KEY)');
$london->wait_for(q{SELECT to_regclass('u')}, 'u');
$session->query_safe('INSERT INTO u DEFAULT VALUES; INSERT INTO t DEFAULT VALUES');
$session->quit;
ok($paris->happens('SELECT id % 16 FROM u', $offset), 'a renamed node keeps its sequence offset');
is($paris->sql("SELECT count(*) FROM t WHERE id > 1 AND id % 16 = $offset"),
	2, 'its old sequences go on');
$servers->{berlin} = $london->server;
$servers->configure('berlin', [qw(paris berlin)]);
ok( $london->happens(
		q{SELECT string_agg(finding, '') FROM converge.check() WHERE level = 'fail'}, ''),
	'a renamed node has no failure');

done_testing();
