# The example of the README works as it is typed, with a role for the others that is no superuser.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my ($use) = slurp_file("$ENV{TESTDIR}/README.md") =~ /^## Use$(.*?)^## /ms;
my ($conf, $setup, $hba, $pgpass, $sql) = $use =~ /^```\w*\n(.*?)^```/gms;
like($hba, qr/^host /, 'there is a line for pg_hba.conf');

# Both servers are on this machine, and reached by sockets.
like($conf, qr/^listen_addresses/m, 'servers listen to others');
$conf =~ s/^listen_addresses.*\n//m;
my $passfile = PostgreSQL::Test::Utils::tempdir() . '/pgpass';
append_to_file($passfile, $pgpass);
chmod 0600, $passfile;
$hba =~ s/^host (.*) samenet/local $1/;
local $ENV{PGPASSFILE} = $passfile;
my %server = map { $_ => PostgreSQL::Test::Cluster->new($_) } qw(paris london);
for (values %server)
{
	$_->init;
	$_->append_conf('postgresql.conf', "fsync = on\n$conf");
	my $rest = slurp_file($_->data_dir . '/pg_hba.conf');
	unlink $_->data_dir . '/pg_hba.conf';
	append_to_file($_->data_dir . '/pg_hba.conf', "$hba$rest");
	$_->start;
}
for ([ 'paris', 'london' ], [ 'london', 'paris' ])
{
	my ($name, $other) = @$_;
	my $typed = $setup =~ s/\b(paris|london)\b/$1 eq 'paris' ? $name : $other/egr;
	$typed =~ s/host=\S+/'host=' . $server{$other}->host . ' port=' . $server{$other}->port/e;
	$server{$name}->safe_psql('postgres', $typed);
}
my %node = map { $_ => Converge::Node->new($_, $server{$_}, 'shop') } qw(paris london);
my ($insert, @selects) = split /^/m, $sql;
$node{paris}->sql($insert);
ok($node{london}->wait_for($selects[0] =~ s/--.*//r, qr/^1\|tea/), 'a row of one node is on the other');
ok($node{paris}->wait_for($selects[1] =~ s/--.*//r, qr/^ok\|sync\|[^\n]*$/), 'and there is nothing to be done');
is($node{paris}->sql($selects[2]), '', 'nor a conflict');
is($node{paris}->sql(q{SELECT string_agg(DISTINCT usename, ' ') FROM pg_stat_activity WHERE query ~ 'converge.(follow|pull|hello)'}), 'replicator', 'the other node is connected as its role');

done_testing();
