# A backup lacks terms, and the order is given before they are repeated.  The shops wait for them.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (shop int, id int, PRIMARY KEY (shop, id));
	CREATE TABLE card (id int PRIMARY KEY, shop int NOT NULL);
	CREATE TABLE memo (id int PRIMARY KEY); CREATE TABLE stock (id int PRIMARY KEY, n int);
	SELECT converge.make_local('stock'); INSERT INTO stock VALUES (1, 100), (2, 100), (3, 100);
	SELECT converge.set_branch_access('card', 'all', 'all')});
my $office = $chain->node('office');
my ($leeds, $hull) = ($chain->open_branch(leeds => 7), $chain->open_branch(hull => 8));
my @terms = map { "SELECT converge.$_" } (
	q{set_branch_access('public.sale', 'own', 'own', 'shop', true)},
	q{set_branch_access('public.card', 'own', 'own', 'shop', true)},
	q{set_branch_access('public.memo', 'all', 'all', NULL, false)},
	q{add_branch('leeds', '{7,9}')});
my $replicate = q{SELECT converge.replicate('stock');
	SELECT converge.set_branch_access('stock', 'all', 'all', deletes => true)};
my $all = join ';', map { "TABLE $_ ORDER BY 1" } qw(sale card memo stock);

# Returns the calls that leeds lists for terms, once there are that many.
sub listed_terms
{
	my ($count) = @_;
	my @calls;
	Converge::wait_until(
		"$count lost terms",
		sub {
			@calls = $chain->await_finding(leeds => 'branch_has_lost_commands') =~
			  /\n-- (SELECT converge.(?:set_branch_access|add_branch).*)/g;
			return @calls == $count;
		});
	return \@calls;
}

# --- a base backup, with one shop closed throughout and the other during the order ---
$chain->sync;
$chain->back_up('office');
for my $call (@terms, $replicate)
{
	$office->sql($call);
	$chain->sync;
}
$leeds->wait_for('SELECT count(*) FROM stock', 3);
$leeds->as_owner->sql(
	q{INSERT INTO sale VALUES (7, 1), (9, 1); INSERT INTO card VALUES (1, 7);
	INSERT INTO memo VALUES (1); UPDATE stock SET n = 90 WHERE id = 1;
	DELETE FROM stock WHERE id = 2});
$hull->as_owner->sql('INSERT INTO card VALUES (2, 8)');
$chain->sync;
my $rows = $office->sql($all);
$_->server->stop for $leeds, $hull;
$chain->restore('office');
$office->wait_for('SELECT converge.ready()');
$office->sql('SELECT converge.reinitialize_branches()');
$leeds->start;
is_deeply(listed_terms(4), \@terms, 'the shop lists the lost terms as calls');
$office->sql($_) for 'TRUNCATE stock', $replicate, @terms[ 0 .. 2 ];
is_deeply(listed_terms(1), [ $terms[3] ], 'keys change, and it still waits for its values');
$office->sql($terms[3]);
ok($office->happens('SELECT count(*) FROM sale', 2), 'a closed shop holds up no other');
$hull->start;
$chain->await_reinitialized;
is($office->sql($all), $rows, 'the office has all rows again');
is($_->sql('SELECT count(*) FROM converge.losses'), 0, 'no loss at ' . $_->name) for $leeds, $hull;

# --- a dump has later terms than a closed shop, and lacks one that the other shop has ---
$hull->server->stop;
$office->sql(
	q{SELECT converge.add_branch('hull', '{8,10}');
	SELECT converge.set_branch_access('memo', 'all', 'all', deletes => true)});
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
system_or_bail(qw(pg_dump -Fc -f), $dump, '-d', $office->connstr);
my @later = map { "SELECT converge.$_" }
  (q{add_branch('leeds', '{7}')}, q{set_branch_access('public.stock', 'all', 'none', NULL, false)});
$office->sql($_) for @later;
$leeds->wait_for(
	q{SELECT write = 'none' FROM converge.branch_tables WHERE "table"::text = 'stock'});
$chain->create_database('office');
system_or_bail(qw(pg_restore -d), $office->connstr, $dump);
$office->wait_for('SELECT converge.ready()');
$office->sql('SELECT converge.reinitialize_branches()');
$hull->start;
is_deeply(listed_terms(1), [ $later[0] ], 'a shop waits for its values, but not to write less');
ok($office->happens(q{SELECT state FROM converge.branches WHERE node_name = 'hull'}, 'active'),
	'a shop with earlier terms does not wait');
$office->sql('SELECT converge.reinitialize_branches(ARRAY[$$leeds$$], ignore_commands => true)');
$chain->await_reinitialized;
is($office->sql($all), $rows, 'a person can keep the terms of the dump');
is($leeds->sql('SELECT count(*) FROM sale'), 2, 'and the shop takes them');
$chain->is_well_ok(qw(office leeds hull));

done_testing();
