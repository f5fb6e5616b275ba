# A restored office and a shop that differ by a migration: either may be the one that lacks it.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id serial, shop int NOT NULL, item text, PRIMARY KEY (shop, id));
	CREATE TABLE customer (id serial PRIMARY KEY, points int NOT NULL DEFAULT 0);
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop');
	SELECT converge.set_branch_access('customer', 'all', 'all');
	INSERT INTO customer DEFAULT VALUES;}
	  . join '',
	map {
		"CREATE TABLE $_ (id serial PRIMARY KEY, shop int NOT NULL, item text);
		SELECT converge.set_branch_access('$_', 'all', '@{[ /memo/ ? 'all' : 'none' ]}');"
	} qw(memo memo2 promo ticket));
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));

sub write_item { return $leeds->sql("INSERT INTO $_[0] (shop, item) VALUES (7, '$_[1]')") }

sub items_are
{
	my ($table, $items, $title) = @_;
	is($_->sql("SELECT string_agg(item, ' ' ORDER BY item) FROM $table"),
		$items, "$title, on " . $_->name)
	  for $office, $leeds;
	return;
}

sub split_table
{
	return $office->as_owner->sql(
		"SELECT converge.set_branch_access('$_[0]', 'own', 'own', 'shop')");
}

# --- the backup lacks the split of a table that the shop could write before ---
write_item(memo => 'a');
$chain->sync;
$chain->back_up('office');
$chain->sync;
split_table('memo');
$chain->sync;
write_item(memo => 'b');
$chain->sync;
$chain->restore('office');
$chain->await_finding(office => 'branch_ahead');
split_table('memo');
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
items_are(memo => 'a b', 'a change of key does not wait for a branch that is ahead');

# --- the shop was closed during migrations that the dump has ---
$office->pause('leeds');
write_item($_ => 'unsent') for qw(sale memo2);
$leeds->server->stop;
$office->as_owner->sql($_)
  for 'ALTER TABLE sale ADD paid bool DEFAULT true', 'ALTER TABLE sale RENAME TO receipt',
  q{CREATE VIEW paid AS SELECT item FROM receipt WHERE paid AND item <> 'secret'},
  'DROP TABLE promo',
  q{CREATE TABLE promo (item text PRIMARY KEY); INSERT INTO promo VALUES ('p');
	SELECT converge.set_branch_access('promo', 'all')};
split_table('ticket');
$office->sql('CREATE ROLE stranger LOGIN');
is( $chain->login('stranger')->sql(
		q{SELECT count(*) > 0, count(*) FILTER (WHERE fields::text ~ 'secret')
		FROM converge_internal.commands_to_dump()}),
	't|0',
	'a role dumps no command that it may not read');
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
system_or_bail(qw(pg_dump -Fc -f), $dump, '-d', $office->connstr);
$chain->create_database('office');
system_or_bail(qw(pg_restore -d), $office->connstr, $dump);
$office->wait_for('SELECT converge.ready()');
split_table('memo2');
$office->sql('SELECT converge.reinitialize_branches()');
$leeds->start;
$chain->await_reinitialized;
items_are(paid => 'unsent', 'the shop has the migrations, and the office the sale');
items_are(promo => 'p', 'a table that was created again has its rows');
items_are(memo2 => 'unsent', 'a change of key does not wait for a branch that is expected');
write_item(ticket => 't');
$office->as_owner->sql('DROP VIEW paid; ALTER TABLE receipt DROP paid');
$chain->sync;
items_are(ticket => 't', 'the shop has followed a change of key');
$chain->is_well_ok('office', 'leeds');
is($leeds->sql('TABLE converge.conflicts; TABLE converge.losses'), '', 'nothing was in conflict');

# --- the lost migration has added a column by mistake ---
$chain->back_up('office');
$office->as_owner->sql('ALTER TABLE customer ADD oops int');
$chain->sync;
write_item(receipt => 'lost');
$leeds->sql('UPDATE customer SET points = 1');
$chain->sync;
$chain->restore('office');
like(
	$chain->await_finding(office => 'branch_has_lost_commands'),
	qr/ignore_commands.*missing column, add it.*only when/,
	'check() has the steps');
$office->sql('SELECT converge.reinitialize_branches(ignore_commands => true)');
$office->wait_for(q{SELECT count(*) FROM converge.stuck_entries s WHERE s::text ~ 'oops'}, 1);
ok( !$office->happens('SELECT state FROM converge.branches', 'active', 2),
	'a branch is not active while the office lacks its rows');
$office->as_owner->sql('ALTER TABLE customer ADD oops int');
$office->wait_for('SELECT state FROM converge.branches', 'active');
is($office->sql(q{SELECT string_agg(item, ' ' ORDER BY item) FROM receipt}),
	'lost unsent', 'with the column, they arrive');

done_testing();
