# Keys, options and tables change while a branch has an order, and it has sales under the old ones.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my @tables = qw(keyed optioned split);
my $chain = Branches->new(
	join '',
	map({
			"CREATE TABLE $_ (id int, shop int, n converge.counter, code int NOT NULL UNIQUE,
			PRIMARY KEY (id, shop)); INSERT INTO $_ VALUES (0, 7, 100, 0);
			SELECT converge.set_branch_access('$_', 'all', 'all');"
	} @tables),
	q{CREATE TABLE cart (id int PRIMARY KEY); SELECT converge.make_local('cart');
	CREATE TABLE visit (id int PRIMARY KEY) PARTITION BY RANGE (id);
	CREATE TABLE old_visit PARTITION OF visit DEFAULT});
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));
my $order = 'SELECT converge.reinitialize_branches()';
my $sold = 0;

sub call { $office->as_owner->sql("SELECT converge.$_") for @_; return }

sub sell
{
	$sold++;
	$leeds->as_owner->sql(
		"UPDATE $_ SET n = n - 1 WHERE id = 0; INSERT INTO $_ VALUES ($sold, 7, 0, $sold)")
	  for @tables;
	return;
}

sub has_all_ok
{
	my ($title) = @_;
	$chain->await_reinitialized;
	$chain->sync;
	is( $_->sql(join ';', map { "SELECT count(*) - 1, max(n::int8) FROM $_" } @tables),
		join("\n", ("$sold|" . (100 - $sold)) x @tables),
		"$title: " . $_->name) for $office, $leeds;
	return;
}

# --- a base backup lacks the calls, and the shop is closed ---
my @calls = (
	q{change_key('keyed', 'keyed_code_key')},
	q{set_table_options('optioned', on_delete => 'update_wins')},
	q{set_branch_access('split', 'own', 'own', 'shop')});
$chain->sync;
$chain->back_up('office');
sell();
$chain->sync;
call(@calls);
$chain->sync;
sell();
$chain->sync;
$leeds->server->stop;
$chain->restore('office');
$office->wait_for('SELECT converge.ready()');
$office->sql($order);
call(@calls);
$leeds->start;
has_all_ok('sales from before and after the lost calls');

# --- nothing is lost, but the closed shop has unsent sales ---
$office->server->stop;
sell();
$leeds->server->stop;
$office->start;
$office->wait_for('SELECT converge.ready()');
$office->sql($order);
call(q{change_key('keyed', 'keyed_pkey')}, q{set_table_options('optioned', on_delete => 'lww')});
$leeds->start;
has_all_ok('unsent sales');

# --- the shop sells throughout ---
for my $sales (0 .. 3)
{
	$office->sql($order);
	sell() for 1 .. $sales;
	call(sprintf q{change_key('keyed', 'keyed_%s')}, $sales % 2 ? 'pkey' : 'code_key');
	sell() for 1 .. 3;
	$chain->await_reinitialized;
}
has_all_ok('a shop that is open');

# --- the office skips a shop's sales, and an order overtakes its request for them ---
$leeds->pause('office');
$office->pause('leeds');
sell();

# the right ends for a moment, so the key changes without the shop
call(
	q{set_branch_access('keyed', 'all')},
	q{change_key('keyed', 'keyed_code_key')},
	q{set_branch_access('keyed', 'all', 'all')});
$leeds->resume('office');
$leeds->wait_for(
	q{SELECT key_index = 'keyed_code_key'::regclass FROM converge.replicated
	WHERE relid = 'keyed'::regclass});
$leeds->pause('office');
$office->resume('leeds');
$office->wait_for("SELECT max(id) = $sold FROM split");
is($office->sql('SELECT max(id) FROM keyed'), $sold - 1, 'a sale under the former key is skipped');
$leeds->server->stop;
$office->sql($order);
$leeds->start;
$leeds->resume('office');
has_all_ok('skipped sales');

# --- the repetition of a call replaces no later value ---
$office->as_owner->sql(
	q{CREATE TABLE bill (id int PRIMARY KEY, shop int NOT NULL, state text);
	INSERT INTO bill VALUES (1, 7), (2, 7); UPDATE bill SET state = 'open';
	SELECT converge.set_branch_access('bill', 'all', 'all', deletes => true)});
$chain->sync;
$chain->back_up('office');
$chain->sync;
call(q{set_table_options('bill', 'row')});
$chain->sync;
$leeds->as_owner->sql(q{UPDATE bill SET state = 'paid' WHERE id = 1});
$chain->sync;
$chain->restore('office');
$office->wait_for('SELECT converge.ready()');
$office->sql($order);
call(q{set_table_options('bill', 'row')});
has_all_ok('a repeated granularity');
is($_->sql('SELECT state FROM bill ORDER BY id'), "paid\nopen", 'a bill stays paid: ' . $_->name)
  for $office, $leeds;

# --- a dump lacks a new key, a delete under it, and that two more tables are replicated ---
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
system_or_bail(qw(pg_dump -Fc -f), $dump, '-d', $office->connstr);
my $migrate = sub {
	$office->as_owner->sql('ALTER TABLE visit DETACH PARTITION old_visit');
	$office->as_owner->sql(
		'ALTER TABLE bill DROP CONSTRAINT bill_pkey, ADD PRIMARY KEY (id, shop)');
	call("replicate('$_')", "set_branch_access('$_', 'all', 'all')") for qw(cart old_visit);
};
$migrate->();
$chain->sync;
$leeds->as_owner->sql(
	'INSERT INTO cart VALUES (1); INSERT INTO old_visit VALUES (2); DELETE FROM bill WHERE id = 2');
$chain->sync;
$chain->create_database('office');
system_or_bail(qw(pg_restore -d), $office->connstr, $dump);
$office->wait_for('SELECT converge.ready()');
$migrate->();
$office->sql($order);
has_all_ok('repeated calls of replicate() count');
is($_->sql('TABLE cart; TABLE old_visit'), "1\n2", 'and their tables have the rows: ' . $_->name)
  for $office, $leeds;
is($office->sql('SELECT id FROM bill'), 1, 'a delete under a repeated key holds');
$chain->is_well_ok(qw(office leeds));

done_testing();
