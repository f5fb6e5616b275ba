# Setting terms: refusals and defaults, the key of a split table, and how the access reaches all
# nodes.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id bigserial PRIMARY KEY, shop int NOT NULL, item text, day date NOT NULL
		DEFAULT '2020-01-01', twice int NOT NULL GENERATED ALWAYS AS (shop * 2) STORED);
	INSERT INTO sale (shop, item) VALUES (7, 'tea'), (8, 'rum');
	CREATE TABLE price (item text PRIMARY KEY); CREATE TABLE heap (shop int NOT NULL);
	CREATE TABLE stock (id int PRIMARY KEY, shop text NOT NULL) PARTITION BY RANGE (id);
	CREATE TABLE stock_1 PARTITION OF stock DEFAULT});
my $office = $chain->node('office');
my $owner = $office->as_owner;
my $bath = $chain->open_full_shop('bath');
my $terms = q{SELECT string_agg(b::text, ' ' ORDER BY b."table"::text)
	FROM (SELECT "table", read, write, by, deletes, is_set FROM converge.branch_tables) b};
my $keys = q{SELECT string_agg(concat_ws(' ', "table", key, on_delete), ', ' ORDER BY "table"::text)
	FROM converge.tables WHERE "table"::text IN ('sale', 'stock')};

# Returns the SQLSTATE with which a statement fails, or 00000.
sub state_of
{
	my ($node, $sql) = @_;
	my (undef, undef, $error) = $node->try("\\set VERBOSITY verbose\n$sql");
	note $error;
	return $error =~ /ERROR: +(\w{5}):/ ? $1 : '00000';
}

# Returns the statement that calls set_branch_access().
sub access { return "SELECT converge.set_branch_access($_[0])" }

for (
	[ q{'sale', 'some'}, '22023' ],
	[ q{'sale', 'own', 'all', 'shop'}, '22023' ],
	[ q{'sale', 'own'}, '22023' ],
	[ q{'sale', 'all', by => 'shop'}, '22023' ],
	[ q{'sale', 'all', deletes => true}, '22023' ],
	[ q{'sale', 'own', by => 'nil'}, '42703' ],
	[ q{'sale', 'own', by => 'item'}, '42P16' ],
	[ q{'sale', 'own', by => 'day'}, '42P16' ],
	[ q{'sale', 'own', by => 'twice'}, '42P16' ],
	[ q{'heap', 'own', by => 'shop'}, '42P16' ])
{
	is(state_of($owner, access($_->[0])), $_->[1], "set_branch_access($_->[0]) is refused");
}
is(state_of($office, 'SET converge.replicate_ddl = off; ' . access(q{'price', 'all'})),
	'55000', 'terms need replicated DDL');
is(state_of($office, "SELECT converge.add_branch($_->[0])"), $_->[1], "add_branch($_->[0]) too")
  for [ q{'office', '{1}'}, '55000' ], [ q{'a b', '{1}'}, '22023' ],
  [ q{'hull', '{NULL}'}, '22004' ];
is(state_of($owner, q{SELECT converge.add_branch('hull', '{1}')}), '42501', 'it is for superusers');
is(state_of($owner, 'SELECT converge.branch_value()'), '55000', 'an office has no value');

my $calls = join ';', map { access($_) } q{'sale', 'OWN', 'Own', 'shop'}, q{'price', 'all'},
  q{'stock', 'all', 'own', 'shop', false};
$owner->sql($calls);
$chain->sync;
my $set = '(heap,none,none,,f,f) (price,all,none,,f,t) (sale,own,own,shop,t,t) '
  . '(stock,all,own,shop,f,t)';
my $split = $office->sql($keys);
is($_->sql($terms), $set, 'a member has the access') for $office, $bath;
like($split, qr/^sale \S*shop\S* delete_wins, stock \S*shop\S* delete_wins$/, 'tables are split');
is($bath->sql($keys), $split, 'on all nodes');

my $leeds = $chain->open_branch(leeds => 7);
is($leeds->sql("$terms; $keys"), "$set\n$split", 'a node that joins has both');
is($leeds->sql('SELECT converge.branch_value(), item FROM sale'), '7|tea', 'and its own rows');
is(state_of($leeds, $_), '42501', "a branch cannot $_")
  for access(q{'price', 'all', 'all'}), q{SELECT converge.add_branch('leeds', '{8}')},
  q{SELECT converge.make_local('sale')}, q{SELECT converge.set_table_options('price', 'row')};

my $sent = q{SELECT (SELECT count(*) FROM converge.notes), _converge FROM converge.branch_values};
my $before = $office->sql($sent);
$owner->sql($calls);
$office->sql(q{SELECT converge.add_branch('leeds', '{7}')});
is($office->sql($sent), $before, 'repeated calls send nothing');
like(
	$office->sql(q{SELECT finding FROM converge.diagnostics WHERE code = 'branch_table_unset'}),
	qr/no rows of public.heap,/,
	'check() names the table without access');

# concurrent calls at two offices, one of which has renamed the table and its column
$bath->pause('office');
$office->pause('bath');
$bath->as_owner->sql(access(q{'sale', 'all', 'own', 'shop'}));
$bath->as_owner->sql('ALTER TABLE sale RENAME shop TO store; ALTER TABLE sale RENAME TO sales');
$owner->sql(access(q{'sale', 'own', 'own', 'shop', false}));
$bath->resume('office');
$office->resume('bath');
$office->wait_for(q{SELECT to_regclass('sales') IS NOT NULL});
$chain->sync;
like($_->sql($terms), qr/\(sales,own,own,store,f,t\)/, 'the later call wins')
  for $office, $bath, $leeds;

$owner->sql(q{DROP TABLE price; CREATE TABLE price (item text PRIMARY KEY)});
$chain->sync;
like($_->sql($terms), qr/\(price,none,none,,f,f\)/, 'a new table has no access')
  for $office, $leeds;
is($office->sql('SELECT count(*) FROM converge.branch_access'), 2, 'the dropped one has left none');

done_testing();
