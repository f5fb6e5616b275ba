# An erased row stays away after a recovery, whatever lost commands have done to its table later.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE rekeyed (id int PRIMARY KEY, name text NOT NULL);
	CREATE TABLE hidden (id int PRIMARY KEY, shop int NOT NULL, name text);
	CREATE TABLE sale (id int, shop int, year int, name text, PRIMARY KEY (id, shop, year))
		PARTITION BY LIST (year);
	CREATE TABLE old_sale PARTITION OF sale FOR VALUES IN (1);
	CREATE TABLE new_sale (LIKE sale INCLUDING ALL);
	CREATE TABLE reused (id int PRIMARY KEY, name text);
	CREATE TABLE strict (LIKE reused INCLUDING ALL);
	CREATE TABLE dropped (LIKE reused INCLUDING ALL);
	CREATE TABLE address (id int PRIMARY KEY, person int REFERENCES reused);
	CREATE TABLE subscriber (name text PRIMARY KEY);
	SELECT converge.set_table_options('strict', on_delete => 'delete_wins');
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
	FROM unnest('{sale,new_sale}'::regclass[]) t;
	SELECT converge.set_branch_access(t, 'all')
	FROM unnest('{rekeyed,reused,strict,dropped,address,subscriber}'::regclass[]) t});
my $office = $chain->node('office');
my $app = $office->as_owner;
my $leeds = $chain->open_branch(leeds => 7);
$_->set('converge.tombstone_retention', '1h') for $office, $leeds;
$app->sql("INSERT INTO $_ VALUES (1, 'secret'), (2, 'kept')") for qw(rekeyed reused strict dropped);
$app->sql(
	q{INSERT INTO hidden VALUES (1, 7, 'secret'), (2, 7, 'kept');
	INSERT INTO sale VALUES (1, 0, 1, 'secret'), (2, 0, 1, 'kept');
	INSERT INTO new_sale VALUES (1, 0, 2, 'secret'), (2, 0, 2, 'kept');
	INSERT INTO address VALUES (1, 1), (2, 2);
	INSERT INTO subscriber VALUES ('secret'), ('kept')});
$chain->sync;

# Delete and erase the row that has the name "secret".
sub erasure
{
	my ($table, $key) = @_;
	$key //= '"id": 1';
	return "DELETE FROM $table WHERE name = 'secret'", "SELECT converge.erase('$table', '{$key}')";
}

$chain->back_up('office');
$app->sql($_)
  for 'DELETE FROM address WHERE id = 1',
  (map { (erasure($_), "INSERT INTO $_ VALUES (1, 'later')") } qw(reused strict)),
  erasure('rekeyed'), 'ALTER TABLE rekeyed DROP CONSTRAINT rekeyed_pkey, ADD PRIMARY KEY (name)',
  erasure(sale => '"id": 1, "shop": 0, "year": 1'),
  erasure(new_sale => '"id": 1, "shop": 0, "year": 2'),
  'ALTER TABLE sale DETACH PARTITION old_sale',
  'ALTER TABLE sale ATTACH PARTITION new_sale FOR VALUES IN (2)',
  erasure('dropped'), 'DROP TABLE dropped',
  erasure('hidden'), q{SELECT converge.set_branch_access('hidden', 'own', 'own', 'shop')},
  erasure(subscriber => '"name": "secret"');
$chain->sync;
$chain->restore('office');
$office->sql(q{SELECT converge.recover_from('leeds')});
my $stop = q{SELECT substring(c::text, 'settle_migration\(''([^'']*)') FROM converge.check() c
	WHERE c::text ~ 'settle_migration' AND c::text ~ 'hidden'};
$office->wait_for("SELECT EXISTS ($stop)");
is($office->sql('SELECT name FROM hidden'), 'kept', 'an erased row is gone before its table opens');
$office->sql("SELECT converge.settle_migration(($stop))");
$chain->await_reinitialized;
$chain->sync;

is($office->sql("SELECT name FROM $_"), 'kept', "the erased row is not in $_")
  for qw(old_sale new_sale);
for my $node ($office, $leeds)
{
	my $name = $node->name;
	is($node->sql("SELECT name FROM $_"), 'kept', "the erased row is not in $_ on $name")
	  for qw(rekeyed hidden subscriber);
	is($node->sql("TABLE $_ ORDER BY id"), "1|later\n2|kept", "a later row stays in $_ on $name")
	  for qw(reused strict);
	is($node->sql('TABLE address'), '2|2', "the other person keeps an address on $name");
	is( $node->sql(
			q{SELECT l::text FROM converge.losses l WHERE l::text ~ 'secret'
			UNION ALL SELECT c::text FROM converge.conflicts c WHERE c::text ~ 'secret'}),
		'',
		"no record has an erased value on $name");
	is( $node->sql(
			q{SELECT count(*) FROM converge.tombstones t WHERE t::text ~ encode('secret', 'hex')}),
		1,
		"only the tombstone with such a key has one on $name");
}
is($leeds->sql('SELECT count(*) FROM converge.losses'), 0, 'the named shop has lost nothing');
$chain->is_well_ok(qw(office leeds));

done_testing();
