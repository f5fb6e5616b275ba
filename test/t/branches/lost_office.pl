# An office that has lost data gets the shops' sales back, however it was restored.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $schema = q{
	CREATE TABLE sale (id serial PRIMARY KEY, shop int NOT NULL, item text);
	CREATE TABLE customer (id serial PRIMARY KEY, name text, points int NOT NULL DEFAULT 0);
	CREATE TABLE remark (said text);
	CREATE TABLE price (id int PRIMARY KEY, cents int);
	SELECT converge.set_strategy('customer', 'points', 'counter');
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop');
	SELECT converge.set_branch_access('customer', 'all', 'all');
	SELECT converge.set_branch_access('remark', 'all', 'all');
	SELECT converge.set_branch_access('price', 'all');};
my $chain = Branches->new(
	"$schema INSERT INTO customer (name) VALUES ('ann'); INSERT INTO price VALUES (1, 100)");
my $office = $chain->node('office');
my %shop = (leeds => 7, york => 8);
my ($leeds, $york) = map { $chain->open_branch($_ => $shop{$_}) } qw(leeds york);
my (@sold, $round);

# Deletes survive a restore only while their tombstones do.
$_->set('converge.tombstone_retention', '1d') for $office, $leeds, $york;

# Each shop sells, and counts that for the one customer.
sub sell
{
	my (@names) = @_;
	for my $name (@names ? @names : qw(leeds york))
	{
		push @sold, my $item = "$name-" . ++$round;
		$chain->node($name)->sql(
			"BEGIN; INSERT INTO sale (shop, item) VALUES ($shop{$name}, '$item');
			UPDATE customer SET points = points + 1 WHERE name = 'ann';
			INSERT INTO remark VALUES ('$item'); COMMIT");
	}
	return;
}

sub has_all_ok
{
	my ($title) = @_;
	sell();
	$chain->sync;
	$chain->sync;
	my $list = q{SELECT string_agg(%s, ' ' ORDER BY %1$s COLLATE "C") FROM %s};
	is($office->sql(sprintf $list, qw(item sale)), "@{[ sort @sold ]}", "$title: each sale once");
	is( $leeds->sql(sprintf $list, qw(item sale)),
		"@{[ sort grep { /leeds/ } @sold ]}",
		'a shop has its own');
	ok( $_->happens(
			"SELECT points FROM customer WHERE name = 'ann';" . sprintf($list, qw(said remark)),
			@sold . "\n@{[ sort @sold ]}"),
		'counted once, also without a key, on ' . $_->name) for $office, $leeds, $york;
	$chain->is_well_ok('office', 'leeds');
	return;
}

sub reinitialize
{
	my ($arguments) = @_;
	my (undef, undef, $said) =
	  $office->try('SELECT converge.reinitialize_branches(' . ($arguments // '') . ')');
	unlike($said, qr/ERROR/, 'the order is given');
	return $said;
}

# --- a base backup, from before a migration and new terms ---
sell();
$leeds->sql(q{INSERT INTO sale (shop, item) VALUES (7, 'void')});
$chain->sync;
$chain->back_up('office');
$office->as_owner->sql($_)
  for 'ALTER TABLE sale ADD paid bool DEFAULT true', 'UPDATE price SET cents = 200',
  q{INSERT INTO customer (name) VALUES ('bob')},
  q{SELECT converge.set_branch_access('price', 'none')};
sell();
$leeds->sql(q{DELETE FROM sale WHERE item = 'void'});
$chain->sync;
$chain->restore('office');
sell();
like(
	$chain->await_finding($_, 'branch_ahead'),
	qr/SELECT converge\.recover_from\('leeds'\);/,
	"check() has the call on $_") for qw(office leeds);
like(
	$chain->await_finding(leeds => 'branch_has_lost_commands'),
	qr/ALTER TABLE sale ADD paid/,
	'a branch shows the lost command');
unlike($chain->await_finding(office => 'branch_has_lost_commands'),
	qr/ALTER/, 'the office prints no command of a branch');
like(
	reinitialize(),
	qr/2 branches will be.*\b10\d\d of the group's 1024/s,
	'the call counts the ids');
$leeds->wait_for(q{SELECT last_error ~ 'has run commands' FROM converge.stat_peers});
is($leeds->sql('SELECT replica_id FROM converge.node_info()'),
	'leeds', 'a shop waits for the command');
sell();
$office->as_owner->sql('alter table SALE add column paid bool default TRUE');
$chain->await_reinitialized;
has_all_ok('base backup');
$office->set('converge.tombstone_retention', '0');
is($office->sql(q{SELECT count(*) FROM customer WHERE name = 'bob'}),
	1, 'a row of the office is back');
is($leeds->sql('SELECT cents FROM price'), 100, 'the terms and the other rows are the office\'s');
$office->as_owner->sql('ALTER TABLE sale DROP paid');
has_all_ok('a later migration');

# --- a dump, from before a migration, in which a removed shop and deleted rows stay so ---
$chain->open_branch(bath => 9)->server->stop;
$leeds->sql(q{INSERT INTO sale (shop, item) VALUES (7, 'void')});
$office->sql(q{INSERT INTO sale (shop, item) VALUES (7, 'void too')});
$chain->sync;
$leeds->server->stop;
$office->sql(q{SELECT converge.expel_peer('bath')});
$office->sql(q{DELETE FROM sale WHERE item ~ 'void'});
$york->wait_synced;
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
system_or_bail(qw(pg_dump -Fc -f), $dump, '-d', $office->connstr);
$office->as_owner->sql('ALTER TABLE customer ADD town text');
$office->sql(q{INSERT INTO customer (name) VALUES ('cat')});
sell('york');
$chain->sync;
$chain->create_database('office');
$leeds->start;
system_or_bail(qw(pg_restore -d), $office->connstr, $dump);
$office->wait_for('SELECT converge.ready()');
is($office->sql('SELECT node_name FROM converge.branches ORDER BY 1'),
	"leeds\nyork", 'a dump has no removed branch');
$chain->list_shops(bath => undef);
$chain->await_finding($_, 'branch_has_lost_commands') for qw(office york);
sell();
$office->as_owner->sql($_)
  for 'ALTER TABLE customer ADD town text', 'ALTER TABLE sale ADD note text';
reinitialize();
$chain->await_reinitialized;
has_all_ok('dump');
$office->sql(q{INSERT INTO customer (name) VALUES ('dan')});
$office->as_owner->sql('ALTER TABLE customer DROP town, ALTER name TYPE varchar');
has_all_ok('a migration of what the dump has brought');
is( $york->sql(q{SELECT string_agg(name, ' ' ORDER BY name) FROM customer}),
	'ann bob cat dan',
	'the office repeats no id that has come back');
is($office->sql('SELECT count(DISTINCT id_share) FROM converge.nodes'), 3, 'it knows the offsets');

# --- a snapshot of the machine, which the office does not notice ---
$chain->back_up('office');
$office->sql(q{INSERT INTO customer (name) VALUES ('eve')});
sell();
$chain->sync;
my $id = $office->sql('SELECT replica_id FROM converge.node_info()');
$chain->restore('office', 'unnoticed');
$office->sql("UPDATE price SET cents = $_") for 1 .. 5;
$office->wait_for(q{SELECT bool_and(state = 'ahead') FROM converge.branches});
is($office->sql('SELECT replica_id FROM converge.node_info()'), $id, 'a branch is not believed');
reinitialize();
isnt($office->sql('SELECT replica_id FROM converge.node_info()'), $id, 'until a person calls');
$chain->await_reinitialized;
has_all_ok('snapshot');
is($office->sql(q{SELECT count(*) FROM customer WHERE name = 'eve'}), 1, 'its own row is back');

# --- an empty database, which wipes nothing, and a migration that was a mistake ---
$office->as_owner->sql('CREATE TABLE mistake (id int PRIMARY KEY)');
$chain->sync;
$chain->create_database('office');
$office->sql('CREATE EXTENSION pg_converge');
$office->wait_for('SELECT converge.ready()');
$office->as_owner->sql("$schema ALTER TABLE sale ADD note text");
$office->sql("SELECT converge.add_branch('$_', '{$shop{$_}}')") for sort keys %shop;
$office->wait_for(q{SELECT bool_and(state = 'ahead') FROM converge.branches});
is($leeds->sql('SELECT count(*) FROM price'), 1, 'an empty office wipes nothing unasked');
reinitialize('ignore_commands => true');
$office->wait_for('SELECT count(*) FROM sale', scalar @sold);
is($office->sql(q{SELECT points FROM customer WHERE name = 'ann'}),
	scalar @sold, 'and gets the sales');

done_testing();
