# A node of 0.8.0 cannot read passive updates.  While it is a member, the others move rights only
# where that cannot undo a delete, or after a sale has failed.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('0.8.0');
my @names = qw(a leaver old);
my $g =
  Converge->new_group(names => \@names, installs => { map { $_ => Release::copy($built) } @names });
my ($new, $leaver, $old) = $g->nodes;
$g->migrate("CREATE TABLE $_ (id int PRIMARY KEY, n converge.bcounter)") for qw(seat stock safe);
$g->migrate(q{SELECT converge.set_table_options('safe', on_delete => 'delete_wins')});

sub upgrade
{
	my ($node) = @_;
	$node->server->stop;
	Release::update($node);
	$node->start;
	$node->wait_ready;
	return $node->sql('ALTER EXTENSION pg_converge UPDATE');
}

# A query for the rights that a node holds in each row.
sub held
{
	my ($table, $name) = @_;
	return "SELECT string_agg(id || ':' || amount, ' ' ORDER BY id)
		FROM $table, converge.rights(n) WHERE replica = '$name' AND amount > 0";
}

sub sells
{
	my ($node, $table) = @_;
	return Converge::wait_until('the sale succeeds',
		sub { !($node->try("UPDATE $table SET n = n - 1 WHERE id = 1"))[0] });
}

upgrade($new);
$leaver->sql("INSERT INTO $_ VALUES (1, 100), (2, 100), (3, 100)") for qw(seat safe);
$g->wait_converged;
my $deleter = $old->server->background_psql($old->dbname);
$deleter->query_safe('BEGIN; DELETE FROM seat WHERE id = 3');
$leaver->sql('SELECT converge.leave_group()');
ok($new->happens(held('safe', 'a'), '1:100 2:100 3:100'), 'under delete_wins the heir inherits');
like(
	$new->sql(q{SELECT what_to_do FROM converge.diagnostics WHERE code = 'rights_stranded'}),
	qr/only after a subtraction has failed/,
	'check() says why other rights wait');
ok(sells($new, 'seat'), 'the heir inherits what it tries to sell');
$deleter->query_safe('COMMIT');
$deleter->quit;
ok($new->happens('SELECT count(*) FROM seat', 2), 'a row that was deleted meanwhile stays so');

$new->sql(q{SELECT converge.set_strategy('stock', 'n', 'balanced')});
$new->sql('INSERT INTO stock VALUES (1, 100), (2, 100)');
$old->wait_for('SELECT count(*) FROM stock', 2);
sells($old, 'stock');
is($old->sql(held('stock', 'old')), '1:49', 'the old node gets a share of what it asks for');

upgrade($old);
ok($old->happens(held('seat', 'a'), '1:99 2:100'), 'after the last upgrade, all is inherited');
ok($old->happens(held('stock', 'old'), '1:49 2:50'), 'after it, all rows are balanced');

done_testing();
