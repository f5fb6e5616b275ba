# create_group() gives way to transactions that take the tables in another order.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my %transactions = (
	tables => [ 'INSERT INTO orders VALUES (1)', 'INSERT INTO account VALUES (1)' ],
	sequence => [ 'INSERT INTO orders VALUES (1)', "SELECT nextval('account_id_seq')" ],
	reader => [ 'SELECT FROM visit', 'INSERT INTO account VALUES (1)' ]);
for my $name (sort keys %transactions)
{
	my ($first, $second) = @{ $transactions{$name} };
	my $node = $g->database($name, 'OWNER shop');
	$node->sql(
		'SET ROLE shop; CREATE TABLE account (id serial PRIMARY KEY);
		CREATE TABLE orders (id int PRIMARY KEY);
		CREATE TABLE visit (page text)');
	my ($app, $admin) = map { $g->server->background_psql($name, on_error_stop => 0) } 1, 2;
	$app->query_safe("SET ROLE shop; BEGIN; $first");
	$admin->query_until(qr/started/,
		"\\echo started\n" . $g->create_call($name, 'ddl => true') . ";\n");
	ok($node->wait_for('SELECT count(*) > 0 FROM pg_locks WHERE NOT granted'),
		"$name: create_group() waits for a writer");
	$app->query("$second; COMMIT");
	is($app->{stderr}, '', 'the writer commits beside create_group()');
	$admin->query('SELECT 1');
	like($admin->{stderr}, qr/3 replicated tables/, 'the group is created after the writer');
	$_->quit for $app, $admin;
}

done_testing();
