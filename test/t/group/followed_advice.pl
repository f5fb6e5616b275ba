# Whoever follows the advice of join_group(), check() and advise() ends with a group in which every
# node takes writes and migrations.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my $table = 'CREATE TABLE customer (id serial PRIMARY KEY, email text NOT NULL UNIQUE%s)';
my $paris = $g->database('paris', 'OWNER shop');
$paris->sql(sprintf "SET ROLE shop; $table; INSERT INTO customer (email) VALUES ('first')",
	', note text');
$g->create('paris', 'ddl => true');

sub paste
{
	my ($node, $query) = @_;
	return $node->sql(join "\n", map { "$_\n;" } grep { /^[A-Z]{3,} / } split /\n/,
		$node->sql($query));
}

# The node has joined, the group works, and the node leaves again.
sub works_ok
{
	my ($node, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->works_ok($what, 'SET ROLE shop',
		'customer', 'INSERT INTO customer (email) VALUES (gen_random_uuid())');
	$node->sql('SELECT converge.leave_group()');
	return $g->count_out($node->name);
}

# --- DDL was declined at first --------------------------------------------------------------------
my $london = $g->database('london', 'OWNER shop');
like(
	$g->join('london', 'paris', 'ddl => false'),
	qr/HINT:  Call converge.join_group\(\) again, with ddl => true/,
	'a join with ddl => false says what to do');
like(
	($london->try($g->join_call('london', 'paris', 'ddl => true')))[2],
	qr/now replicates DDL/,
	'the second call turns DDL on');
paste($london, 'SELECT suggestion FROM converge.advise()');
works_ok($london, 'after the hint of join_group(), and the commands of advise()');

my $tokyo = $g->database('tokyo', 'OWNER shop');
$g->join('tokyo', 'paris', 'ddl => false');
my $differs = "FROM converge.diagnostics WHERE code = 'setting_differs'";
$tokyo->wait_for("SELECT count(*) $differs", '2');
paste($tokyo, "SELECT command $differs");
works_ok($tokyo, 'after the commands of check()');

# --- the new node has an outdated table -----------------------------------------------------------
my $columns = $paris->sql(<<'SQL');
SELECT string_agg(format('ADD %I %s', attname, atttypid::regtype), ', ' ORDER BY attnum)
FROM pg_attribute WHERE attrelid = 'customer'::regclass AND attnum > 2
SQL
for my $case ([ oslo => "ALTER TABLE customer $columns" ], [ rome => 'DROP TABLE customer' ])
{
	my ($name, $remedy) = @$case;
	my $node = $g->database($name, 'OWNER shop');
	$node->sql(sprintf "SET ROLE shop; $table", '');
	like(
		($node->try($g->join_call($name, 'paris', 'ddl => true')))[2],
		qr/Add the column/,
		"the join of $name fails on an outdated table");
	is($node->sql("SELECT '{a}'::converge.orset @> '{a}'"), 't', "$name reads while it is joining");
	$node->sql("SET ROLE shop; $remedy");
	$g->join($name, 'paris', 'ddl => true');
	works_ok($node, 'after ' . $remedy =~ s/ customer.*//r . ' and a second join');
}

done_testing();
