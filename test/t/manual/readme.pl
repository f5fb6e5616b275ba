# The example of the README works as it is typed, with a role for the others that is no superuser.
use strict;
use warnings;
use Manual;
use Test::More;

my ($conf, $role, $hba, $pgpass, $create, $join, $sql, $counter) = Manual::blocks('README.md', 'Use');
like($hba, qr/^host /, 'there is a line for pg_hba.conf');
like($conf, qr/^listen_addresses/m, 'servers listen to others');
my $servers = Manual->new($conf, $role, $hba, $pgpass, qw(paris london));
$servers->type('paris', 'shop', $create);
$servers->type('london', 'postgres', 'CREATE ROLE shop LOGIN; CREATE DATABASE shop');
$servers->type('london', 'shop', $join);

my %node = map { $_ => $servers->node($_) } qw(paris london);
my ($insert, @selects) = map { s/--.*//r } split /^/m, $sql;
$node{paris}->sql($insert);
ok($node{london}->wait_for($selects[0], qr/^17\|tea$/m), 'a row of one node is on the other');
ok($node{paris}->wait_for($selects[1], qr/^ok\|sync\|[^\n]*$/), 'and there is nothing to be done');
is($node{paris}->sql($selects[2]), '', 'nor a conflict');
ok($node{paris}->wait_for($selects[3], qr/^london\|f\|active.*\nparis\|t\|active/), 'both nodes are listed');
is($node{paris}->sql(q{SELECT string_agg(DISTINCT usename, ' ') FROM pg_stat_activity WHERE query ~ 'converge.(stream|hello)' AND pid <> pg_backend_pid()}),
	'replicator', 'the other node is connected as its role');

my ($table, $row, $one, $two, $sum) = map { 'SET ROLE shop; ' . s/--.*//r } split /^/m, $counter;
$node{paris}->sql($_) for $table, $row;
ok($node{london}->wait_for($sum, '0'), 'a new table is on the other node');
$node{paris}->pause('london');
$node{london}->pause('paris');
$node{paris}->sql($one);
$node{london}->sql($two);
$node{paris}->resume('london');
$node{london}->resume('paris');
ok($node{$_}->wait_for($sum, '3'), "the counter adds up in $_") for sort keys %node;

done_testing();
