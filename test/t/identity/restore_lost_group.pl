# All nodes are lost.  Each tool restores the dump of one node on the server of the other, which has
# its three settings already.
use strict;
use warnings;
use Restores;
use Test::More;

my $drill = Restores->new;
$drill->take_dumps('paris');

for my $tool (@Restores::tools)
{
	$drill->create_database('london');
	$drill->rebuild_empty('paris');
	$drill->restore_anew($tool, 'london');
	$drill->group_ok($drill->dumped, "$tool after the loss of all nodes");
}
for my $tool (grep { Restores::creates_database($_) } @Restores::tools)
{
	$drill->create_database('paris');
	$drill->rebuild_empty('london');
	$drill->restore($tool, 'london', 'superuser');
	$drill->rebuild_empty('paris');
	$drill->group_ok($drill->dumped, "$tool over a database that has the extension");
}
for my $role (qw(owner superuser))
{
	$drill->create_database('paris');
	$drill->rebuild_empty('london');
	is($drill->restore('pg_restore --section=pre-data', 'london', $role),
		'', "a waiting database takes tables from the $role");
	$drill->rebuild_empty('paris');
	$drill->finding('london', qr/waiting for the restore/);
	is($drill->restore('pg_restore --section=data', 'london', $role), '', 'it takes the rows');
	$drill->finding('london', qr/waiting for the rest of a dump/) if $role eq 'superuser';
	is($drill->restore('pg_restore --section=post-data', 'london', $role), '', 'it takes the keys');
	$drill->group_ok($drill->dumped, "a restore in sections by the $role");
}

$drill->create_database('london');
$drill->rebuild_empty($_) for @Restores::names;
$drill->group(@Restores::names);
like($drill->restore('pg_restore', 'london', 'superuser'),
	qr/--role/, 'a group that has formed empty asks for the owner');
is($drill->restore("pg_restore --role=$Converge::owner", 'london', 'superuser'),
	'', 'that hint works');
$drill->group_ok($drill->dumped, 'a restore into an empty group');

done_testing();
