# The steps of the README work as they are typed.
use strict;
use warnings;
use Manual;
use Test::More;

my (undef, undef, undef, $roles, $create, $join, $sql, $counter) = Manual::blocks('README.md', 'Use');
my $servers = Manual->new(qw(paris london));
$servers->type($_, 'postgres', $roles) for qw(paris london);
$servers->type('paris', 'shop', $create);
$servers->type('london', 'shop', $join);

my %node = map { $_ => $servers->node($_) } qw(paris london);
my ($set_role) = $sql =~ /\A(SET ROLE \w+;).*\n/ or die 'the example does not begin with its role';
sub statements { my ($block) = @_; return map { $set_role . s/--.*//r } grep { !/^SET ROLE/ } split /^/m, $block }

my ($cart, $insert, @selects) = statements($sql);
$node{paris}->sql($_) for $cart, $insert;
ok($node{london}->wait_for($selects[0], '1|tea'), 'a table and its row are on the other node');
ok($node{paris}->wait_for($selects[1], qr/^OK +sync: [^\n]*$/), 'and there is nothing to be done');
is($node{paris}->sql($selects[2]), '', 'nor a loss');
ok($node{paris}->wait_for($selects[3], qr/^london\|f\|active.*\nparis\|t\|active/), 'both nodes are listed');

my ($table, $strategy, $row, $one, $two, $sum) = statements($counter);
$node{paris}->sql($_) for $table, $strategy, $row;
$node{london}->wait_for($sum, '0');
$node{paris}->pause('london');
$node{london}->pause('paris');
$node{paris}->sql($one);
$node{london}->sql($two);
$node{paris}->resume('london');
$node{london}->resume('paris');
ok($node{$_}->wait_for($sum, '3'), "the counter adds up in $_") for sort keys %node;

# --- TLS ---------------------------------------------------------------------------------------
ok($node{$_}->wait_for('SELECT DISTINCT usename, ssl FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) WHERE client_addr IS NOT NULL', 'replicator|t'),
	"the other node is connected to $_ as its role, and with TLS")
  for sort keys %node;

# A server that does not know the password can only let everybody in, or ask for it.
my $hba = $node{london}->server->data_dir . '/pg_hba.conf';
for my $method (qw(trust password))
{
	unlink $hba;
	$node{london}->server->append_conf('pg_hba.conf', "local all all trust\nhostssl shop replicator 127.0.0.1/32 $method");
	$node{london}->server->reload;
	$node{paris}->pause('london');
	$node{paris}->resume('london');
	my $refusal = $method eq 'trust' ? qr/server authenticated client without channel binding/ : qr/channel binding required but not supported/;
	my $refused = Converge::wait_until("paris has tried \"$method\"", sub {
		$node{london}->sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'replicator'");
		return $node{paris}->sql('SELECT last_error FROM converge.stat_peers') =~ $refusal;
	});
	ok($refused, "a server that authenticates by \"$method\" is not taken for the peer");
}

done_testing();
