# Pagila, split by store.  PAGILA names a folder with pagila-schema.sql and pagila-data.sql of
# github.com/devrimgunduz/pagila, commit e0e35a6; later ones need PostgreSQL 18 and pgvector.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

plan skip_all => 'does not apply: PAGILA is not set' if !$ENV{PAGILA};

my $chain = Branches->new;
my $office = $chain->node('office');
my $owner = $office->as_owner;
$office->sql("SET ROLE $Converge::owner;\n" . slurp_file("$ENV{PAGILA}/pagila-schema.sql") =~
	  s/^(ALTER .* OWNER TO postgres|(GRANT|REVOKE) .* SCHEMA public .*);$//gmr);
$office->sql(
	"SET session_replication_role = replica;\n" . slurp_file("$ENV{PAGILA}/pagila-data.sql"));
my %branches = (leeds => 1, york => 2);
my ($leeds, $york) = map { $chain->open_branch($_, $branches{$_}) } sort keys %branches;

# rental and payment get the column by the recipe of docs/operations/chain.md
my $updated = $office->sql('SELECT max(last_update) FROM rental');
my %parents = (rental => 'inventory', payment => 'rental');
$owner->sql(
	"BEGIN; ALTER TABLE $_ ADD store_id int, DISABLE TRIGGER USER;
	UPDATE $_ c SET store_id = p.store_id FROM $parents{$_} p
		WHERE p.$parents{$_}_id = c.$parents{$_}_id;
	ALTER TABLE $_ ENABLE TRIGGER USER, ALTER store_id SET NOT NULL,
		ALTER store_id SET DEFAULT converge.branch_value()::int;
	COMMIT") for qw(rental payment);
is($office->sql('SELECT max(last_update) FROM rental'), $updated, 'no trigger has fired');
$owner->sql(
	q{SELECT converge.set_branch_access(t, read => 'all') FROM unnest('{actor, category, city,
		country, film, film_actor, film_category, language, staff, store}'::regclass[]) t;
	SELECT converge.set_branch_access(t, 'all', 'all')
		FROM unnest('{address, customer}'::regclass[]) t;
	SELECT converge.set_branch_access('inventory', 'all', 'own', 'store_id');
	SELECT converge.set_branch_access('rental', 'own', 'own', 'store_id');
	SELECT converge.set_branch_access('payment', 'own', 'own', 'store_id')});
$chain->sync;

# Each shop gets a customer, who rents and pays for a new copy of a film.
for my $name (sort keys %branches)
{
	my $store = $branches{$name};
	$chain->node($name)->as_owner->sql(
		"WITH c AS (INSERT INTO customer (store_id, first_name, last_name, address_id)
				VALUES ($store, 'A', '$name', 1) RETURNING customer_id),
			i AS (INSERT INTO inventory (film_id, store_id) VALUES (1, $store) RETURNING *),
			r AS (INSERT INTO rental (rental_date, inventory_id, customer_id, staff_id)
				SELECT '2022-03-01', inventory_id, customer_id, 1 FROM c, i RETURNING *)
		INSERT INTO payment (customer_id, staff_id, rental_id, amount, payment_date)
			SELECT customer_id, 1, rental_id, 2.99, '2022-03-01' FROM r;
		UPDATE rental SET return_date = now() WHERE return_date IS NULL");
}
$owner->sql(
	q{ALTER TABLE rental ADD remark text; UPDATE rental SET remark = 'YORK_ONLY' WHERE store_id = 2;
	UPDATE film SET rental_rate = rental_rate + 1; REFRESH MATERIALIZED VIEW rental_by_category});
$leeds->fails_ok('UPDATE inventory SET film_id = 2',
	'42501', qr/own rows/, "another store's copies");
$leeds->fails_ok('UPDATE film SET rental_rate = 0', '42501', qr/may not write/, 'the prices');
$chain->sync;

my @tables = split /\n/, $office->sql('SELECT "table" FROM converge.branch_tables ORDER BY 1');
is(scalar @tables, 15, 'all tables are replicated');
for my $name (sort keys %branches)
{
	for my $table (@tables)
	{
		my $digest = "SELECT count(*), sum(hashtext(t::text)) FROM $table t";
		is( $chain->node($name)->sql($digest),
			$office->sql($digest . ($parents{$table} ? " WHERE store_id = $branches{$name}" : '')),
			"$name has its subset of $table");
	}
}
is($office->sql('SELECT count(*), count(return_date) FROM rental'),
	'16046|16046', 'the office has all rentals, and all are returned');
is($_->sql(q{SELECT string_agg(finding, '; ') FROM converge.diagnostics WHERE level = 'fail'}),
	'', 'no check fails on ' . $_->name)
  for $office, $leeds;
ok(!$chain->has_in_files('leeds', 'YORK_ONLY'), "leeds has nothing of york's rentals");
ok($chain->has_in_files('york', 'YORK_ONLY'), 'that search finds rows');

done_testing();
