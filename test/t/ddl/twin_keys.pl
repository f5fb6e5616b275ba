# Two nodes that are apart each create a table, fill it, and give it a random key.  They draw
# different secrets, and still each row ends with one key.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;
my $uid = 'uid uuid DEFAULT gen_random_uuid()';
my %cases = (
	keyless => [ 'id int', "ADD $uid PRIMARY KEY" ],
	keyed => [ 'id int PRIMARY KEY', "DROP CONSTRAINT keyed_pkey, ADD $uid PRIMARY KEY" ],
	in_steps => [ 'id int', "ADD $uid; ALTER TABLE in_steps ADD PRIMARY KEY (uid)" ]);
my @tables = sort keys %cases;

sub migrate_alone
{
	my ($node, $other, $first) = @_;
	$other->server->stop;
	$node->start if $node == $b;
	$node->wait_for('SELECT last_error IS NOT NULL FROM converge.stat_peers', 't');
	for my $table (@tables)
	{
		my ($id, $change) = @{ $cases{$table} };
		$node->as_owner->sql($_)
		  for "CREATE TABLE $table ($id, v text)",
		  "INSERT INTO $table VALUES ($first), ($first + 1), ($first + 2)",
		  "ALTER TABLE $table $change", "UPDATE $table SET v = 'x' WHERE id = $first",
		  "DELETE FROM $table WHERE id = $first + 1";
	}
	return;
}

migrate_alone($a, $b, 10);
migrate_alone($b, $a, 20);
$a->start;
$g->converged_ok('both nodes have added the key', @tables);
is( $a->sql("SELECT string_agg(concat(id, v), ' ' ORDER BY id) FROM $_"),
	'10x 12 20x 22',
	"table $_ has each row once") for @tables;
$a->sql("UPDATE $_ SET v = 'a' WHERE id > 11") for @tables;
$g->converged_ok('the rows are found by their keys', @tables);

done_testing();
