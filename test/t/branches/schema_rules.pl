# The rule of converge.set_schema_access() reaches other offices, follows renames, and comes back
# with a restored office.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE SCHEMA erp; CREATE TABLE erp.sale (id int PRIMARY KEY, shop int NOT NULL);
	SELECT converge.replicate_schema('erp', future => true)});
my $office = $chain->node('office');
my $owner = $office->as_owner;
my $leeds = $chain->open_branch(leeds => 7);
my $rules = 'SELECT schema, owner, future FROM converge.branch_schemas ORDER BY 1, 2';
my $role = $Converge::owner;

sub rule
{
	my ($schema, $future) = @_;
	return
	  "SELECT count(*) FROM converge.set_schema_access('$schema', 'shop', 'own', others => 'all',
		future => '$future')";
}

# Creates a table without the column, and returns what branches read of it.
sub new_table
{
	my ($node, $table) = @_;
	$node->as_owner->sql("CREATE TABLE $table (id int PRIMARY KEY)");
	return $node->sql(
		"SELECT read FROM converge.branch_tables WHERE \"table\" = '$table'::regclass");
}

# --- renames and drops --------------------------------------------------------------------------
$office->sql(rule(erp => 'all'));
is($office->sql($rules), "erp|$role|all\nerp|postgres|all", "a superuser's call covers the owner");
$owner->sql(
	q{ALTER SCHEMA erp RENAME TO app; CREATE SCHEMA erp;
	SELECT converge.replicate_schema('erp', future => true)});
is(new_table($office, 'app.a') . new_table($office, 'erp.a'),
	'allnone', 'the rule follows its schema, and not the name');
$owner->sql(rule(erp => 'all') . '; DROP SCHEMA erp CASCADE');
$owner->sql(q{CREATE SCHEMA erp; SELECT converge.replicate_schema('erp', future => true)});
is(new_table($office, 'erp.b'), 'none', 'it ends with its schema');

$_->sql('CREATE ROLE guest') for $office, $leeds;
$owner->sql('GRANT ALL ON SCHEMA erp TO guest');
$office->sql('SET ROLE guest; ' . rule(erp => 'own'));
$chain->sync;
$_->sql('ALTER ROLE guest RENAME TO visitor') for $office, $leeds;
like($office->sql($rules), qr/^erp\|visitor\|own$/m, 'it follows its role');
$owner->sql('REVOKE ALL ON SCHEMA erp FROM visitor');
$chain->sync;
$_->sql('DROP ROLE visitor; CREATE ROLE guest; CREATE ROLE visitor') for $office, $leeds;
unlike($office->sql($rules), qr/^erp/m, 'and ends with it');

# --- a restored office --------------------------------------------------------------------------
my $expected = $office->sql($rules);
$chain->dump_office;
$owner->sql(rule(app => 'own'));
$owner->sql('CREATE TABLE app.line (id int PRIMARY KEY, sale int NOT NULL REFERENCES app.sale)');
is(new_table($office, 'app.secret'), 'none', 'a later call replaces the rule');
$leeds->wait_for(q{SELECT count(*) FROM pg_class WHERE relname = 'secret'}, 1);
my $access = 'SELECT * FROM converge.branch_tables ORDER BY "table"::text';
my ($later, $tables) = map { $office->sql($_) } $rules, $access;
$leeds->sql('INSERT INTO app.sale VALUES (1, 7); INSERT INTO app.line VALUES (1, 1)');

$chain->restore_dump;
is($office->sql($rules), $expected, 'a dump has the rules');
$chain->await_finding(office => 'branch_ahead');
like(
	$office->sql(q{SELECT command FROM converge.recovery_plan('leeds')}),
	qr/set_schema_access\('app', .*future => 'own'/,
	'the plan of the recovery has the lost call');
$office->sql(q{SELECT converge.recover_from('leeds')});
$chain->await_reinitialized;
is($office->sql($rules), $later, 'which comes back');
is($office->sql($access), $tables, "the dump's rule has placed none of the lost tables");
is($office->sql('SELECT count(*) FROM app.line'), 1, 'the line is handed in');

# --- another node with all rows -----------------------------------------------------------------
my $hull = $chain->open_full_shop('hull');
is($hull->sql($rules), $later, 'a node that joins gets the rules by their present names');
$hull->as_owner->sql('CREATE TABLE app.tip (id int PRIMARY KEY, shop int NOT NULL)');
ok( $office->happens(
		q{SELECT read FROM converge.branch_tables WHERE "table"::text = 'app.tip'}, 'own'),
	'and places the tables of its own migrations');
$hull->as_owner->sql(rule(app => 'none'));
ok($office->happens($rules, qr/^app\|$role\|none/), 'its calls reach the office');

# A split changes the table's key, and so needs all nodes that can write it.
$owner->sql(rule(app => 'all'));
$chain->sync;
$hull->server->stop;
my (undef, undef, $messages) = $owner->try('ALTER TABLE app.a ADD shop int');
like($messages, qr/WARNING.*still read all rows of table app.a\n.*hull/, 'narrowing can fail');
is($office->sql('SELECT count(shop) FROM app.a'), 0, 'but the migration commits');
$hull->server->start;
$hull->wait_ready;
ok( $hull->happens(
		q{SELECT count(*) FROM pg_attribute WHERE attrelid = 'app.a'::regclass
	AND attname = 'shop'}, 1),
	'and reaches the node that was away');
$hull->as_owner->runs_ok('INSERT INTO app.a VALUES (1, 7)', 'which can write the table');

done_testing();
