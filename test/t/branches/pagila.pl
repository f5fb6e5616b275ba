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

my $call =
  q{converge.set_schema_access('public', by => 'store_id', write => 'own', others => 'all'};
my $preview = "SELECT reason FROM $call, preview => true) WHERE \"table\" =";
like(
	$owner->sql("$preview 'rental'::regclass"),
	qr/\d{4} of its rows would refer to another shop's row of public.inventory/,
	'the preview shows that customers rent from both stores');
like($owner->sql("$preview 'staff'::regclass"), qr/its column "password"/,
	'and names the password');

# Only some partitions of payment have foreign keys.
like($owner->sql("$preview 'payment'::regclass"), qr/^undecided/, 'payment is left to a person');
my $updated = $office->sql('SELECT max(last_update) FROM rental');
$owner->sql(
	qq{SELECT converge.set_branch_access(t, 'all') FROM unnest('{staff, store}'::regclass[]) t;
	SELECT converge.set_branch_access(t, 'all', 'all')
		FROM unnest('{address, customer}'::regclass[]) t;
	SELECT count(*) FROM $call);
	SELECT converge.set_branch_access('payment', 'own', 'own', through => 'rental')});
is($office->sql('SELECT max(last_update) FROM rental'), $updated, 'no trigger has fired');

# The rows of a store, by the keys and not by the labels.
my %own = (inventory => 'store_id = STORE');
$own{rental} = "inventory_id IN (SELECT inventory_id FROM inventory WHERE $own{inventory})";
$own{payment} = "rental_id IN (SELECT rental_id FROM rental WHERE $own{rental})";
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
	q{ALTER TABLE rental ADD remark text; UPDATE rental SET remark = 'YORK_ONLY'
		WHERE inventory_id IN (SELECT inventory_id FROM inventory WHERE store_id = 2);
	UPDATE film SET rental_rate = rental_rate + 1; REFRESH MATERIALIZED VIEW rental_by_category});
$leeds->fails_ok('INSERT INTO inventory (film_id, store_id) VALUES (1, 2)',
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
			$office->sql(
				$digest . ($own{$table} ? " WHERE $own{$table}" =~ s/STORE/$branches{$name}/r : '')
			),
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
