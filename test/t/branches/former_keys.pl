# A branch has written under a key or options that the table has since given up.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE stock (id int, shop int, n int, PRIMARY KEY (id, shop));
	CREATE TABLE card (id int PRIMARY KEY, shop int NOT NULL); INSERT INTO card VALUES (1, 8);
	CREATE TABLE visit (LIKE card INCLUDING ALL); INSERT INTO stock VALUES (1, 7, 0), (1, 8, 0);
	SELECT converge.set_branch_access('stock', 'own', 'own', 'shop');
	SELECT converge.set_branch_access(t, 'all', 'all') FROM unnest('{card,visit}'::regclass[]) t});
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));
my $owner = $office->as_owner;
my $hull = $chain->open_full_shop('hull');

# The branch is restored from a backup that is older than the changes.
$chain->sync;
$leeds->server->stop;
$leeds->server->backup_fs_cold('old');
$leeds->start;
$leeds->wait_ready;
$chain->sync;
$owner->sql(
	q{SELECT converge.set_table_options('stock', 'row');
	SELECT converge.set_branch_access('card', 'own', 'own', 'shop')});
$chain->sync;
$_->server->stop for $leeds, $office;
$chain->{leeds} = PostgreSQL::Test::Cluster->new('restored');
$chain->{leeds}->init_from_backup($leeds->server, 'old');
$chain->{leeds}->start;
$leeds = $chain->node('leeds');
$leeds->wait_ready;
$leeds->sql('UPDATE stock SET n = 5; INSERT INTO card VALUES (2, 7)');
$office->start;
my $own = 'SELECT n, c.id FROM stock JOIN card c USING (shop) WHERE shop = 7';
ok($_->happens($own, '5|2'), $_->name . ' gets the writes of a restored branch') for $office, $hull;
$chain->sync;
is($leeds->sql("$own; SELECT count(*) FROM card"), "5|2\n1", 'which keeps them');

# The right ends for a moment, so the barrier does not wait for the branch.
$leeds->pause('office');
$office->pause('leeds');
$leeds->sql('INSERT INTO visit VALUES (1, 7); INSERT INTO visit VALUES (2, 8)');
$owner->sql(
	q{SELECT converge.set_branch_access('visit', 'all');
	SELECT converge.set_branch_access('visit', 'own', 'own', 'shop')});
$leeds->resume('office');
$office->resume('leeds');
ok( $office->happens(
		q{SELECT count(*) FROM converge.stuck_entries WHERE error LIKE '%only its own rows%'}, 1),
	'the row of another shop is refused under a former key too');
is($leeds->sql('SELECT count(*) FROM visit'), 2, 'and the branch keeps its unsent rows');

done_testing();
