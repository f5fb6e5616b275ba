# A script in a kept session of test/perl/Psql.pm has the effect that it has in a new one.
use strict;
use warnings;
use Converge;
use Test::More;

my $server = Converge::new_server('plain');
$server->start;
Converge::create_roles($server);
my $node = Converge::Node->new('plain', $server, 'postgres');
$node->sql('CREATE TABLE t (id serial)');

$node->sql("INSERT INTO t DEFAULT VALUES$_") for ' -- a remark', " -- one more;\n", "; -- a third";
is($node->sql('SELECT count(*) FROM t'), 3, 'a script may end in a comment');

$node->sql('SET work_mem = 77; CREATE TEMP TABLE scratch (); BEGIN; DELETE FROM t');
is( $node->sql(
		q{SELECT count(*), current_setting('work_mem') = '77kB', to_regclass('scratch') FROM t}),
	'3|f|',
	'transactions, settings and temporary tables end with a script');

$node->as_owner->sql('SELECT');
$node->sql("alter role $Converge::owner connection limit 0");
like(
	($node->as_owner->try('SELECT'))[2],
	qr/too many connections/,
	'a role that may not log in is refused');

done_testing();
