# If an office's rows have come without their states, its branches stop before any damage.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $terms = q{SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
	FROM unnest('{stock,refund}'::regclass[]) t};
my $chain = Branches->new(
	qq{CREATE TABLE stock (shop int PRIMARY KEY, n converge.counter);
	CREATE TABLE sale (shop int, item text);
	CREATE TABLE refund (shop int PRIMARY KEY) PARTITION BY LIST (shop);
	$terms; SELECT converge.set_branch_access('sale', 'all', 'all');
	INSERT INTO stock VALUES (7, 100); GRANT SELECT ON stock, sale, refund TO PUBLIC;
	ALTER TABLE stock ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON stock USING (true)});
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));
$office->sql(q{ALTER SYSTEM SET converge.tombstone_retention = '1h'; SELECT pg_reload_conf()});
my $dir = PostgreSQL::Test::Utils::tempdir();
my @as_reader = ('--enable-row-security', '-d', $chain->login('reader')->connstr);
my $all = q{SELECT n FROM stock; SELECT item FROM sale ORDER BY 1};

# Writes a dump to a file of this name, and returns the messages.
sub dump_to
{
	my ($name, @options) = @_;
	return (run_command([ qw(pg_dump -v -Fc -f), "$dir/$name", @options ]))[1];
}

# Restores a dump into a new database, which may be a group already.
sub restore
{
	my ($name, $extension_first) = @_;
	$chain->create_database('office');
	if ($extension_first)
	{
		$office->sql('CREATE EXTENSION pg_converge');
		$office->wait_for('SELECT converge.ready()');
	}
	run_command([ qw(pg_restore -d), $office->connstr, "$dir/$name" ]);
	$office->wait_for('SELECT converge.ready()');
	$office->sql("SELECT converge.add_branch('leeds', '{7}')") if $extension_first;
	return;
}

# Tests that the shop, which has an order, stops at the stock, and that the office says so.
sub is_refused
{
	my ($name) = @_;
	$chain->await_finding(office => 'branch_rows_without_states');
	return ok($leeds->happens('SELECT last_error FROM converge.stat_peers', qr/stock.*row states/s),
		$name);
}

$office->sql('CREATE ROLE reader LOGIN');
$leeds->sql(q{UPDATE stock SET n = n - 10; INSERT INTO sale VALUES (7, 'jam'), (7, 'wine')});
$chain->sync;
unlike(dump_to(whole => '-d', $office->connstr), qr/WARNING/,
	'a superuser dumps without a warning');
dump_to(schema => qw(-n public -d), $office->connstr);
like(dump_to(secured => @as_reader), qr/Row security applies to table public.stock/, 'a warning');
$leeds->sql('UPDATE stock SET n = n - 1');
$chain->sync;

# --- row security keeps the states out of a dump; the order is given while the shop is closed ---
$leeds->server->stop;
restore('secured');
$office->sql('SELECT converge.reinitialize_branches(ignore_commands => true)');
$leeds->start;
is_refused('a dump under row security');

# --- a restore into a group skips the states, and the terms, which here follow the order ---
restore('whole', 'extension first');
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_finding(office => 'branch_has_lost_commands');
$office->sql($terms);
$office->sql('SELECT converge.reinitialize_branches(ignore_commands => true)');
is_refused('the extension was created first');
is($office->sql('SELECT n FROM stock'), 90, 'nothing was merged');
restore('whole', 'extension first');
$office->sql($_) for $terms, 'TRUNCATE stock';
$office->sql('SELECT converge.reinitialize_branches(ignore_commands => true)');
is_refused('emptying a table is no way out');
restore('schema', 'extension first');
$office->sql($terms);
$office->sql('SELECT converge.reinitialize_branches(ignore_commands => true)');
is_refused('a dump of one schema');

# --- the way out, where a repeated migration brings new rows ---
restore('whole');
$office->as_owner->sql(
	q{CREATE TABLE refund_1 (LIKE refund); INSERT INTO refund_1 VALUES (1);
	GRANT SELECT ON refund_1 TO PUBLIC; ALTER TABLE refund ATTACH PARTITION refund_1 DEFAULT});
$chain->await_finding(office => 'branch_ahead');
ok( $leeds->happens(
		q{SELECT count(*) FROM converge.diagnostics WHERE code = 'branch_undeclared'}, 0),
	'the shop knows that it is declared again');
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
is($_->sql($all), "89\njam\nwine", 'a whole dump in a new database: ' . $_->name)
  for $office, $leeds;

# --- a policy hides a row of a table that has its states in a column; and the other way out ---
$office->as_owner->sql(
	q{ALTER TABLE sale ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON sale USING (item <> 'wine');
	ALTER TABLE stock DISABLE ROW LEVEL SECURITY});
$chain->sync;
dump_to(hidden => @as_reader);
dump_to(partial => '--exclude-table-data=stock', @as_reader);
for my $name (qw(hidden partial))
{
	restore($name);
	$office->sql('SELECT converge.reinitialize_branches()');
	$chain->await_reinitialized;
	is($_->sql($all), "89\njam\nwine", "what the dump \"$name\" lacks is back: " . $_->name)
	  for $office, $leeds;
}
$chain->is_well_ok(qw(office leeds));

# --- rows that are really new ---
restore('partial');
$office->sql('INSERT INTO stock VALUES (8, 5)');
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
is($office->sql('SELECT n FROM stock ORDER BY shop'), "89\n5", 'a row of another key is no copy');
restore('partial');
$office->sql('INSERT INTO stock VALUES (7, 5)');
$office->sql('SELECT converge.reinitialize_branches()');
is_refused('a new row of the same key looks like one');
$office->sql('SELECT converge.reinitialize_branches(ignore_states => true)');
$chain->await_reinitialized;
is($office->sql('SELECT n FROM stock'), 5, 'a person can overrule that');

# --- a lost insert that a person has repeated ---
$office->as_owner->sql(
	q{CREATE TABLE till (id int PRIMARY KEY);
	SELECT converge.set_branch_access('till', 'all', 'all')});
$chain->sync;
dump_to(earlier => '-d', $office->connstr);
my $seed = 'INSERT INTO till VALUES (1)';
$office->as_owner->sql($seed);
$chain->sync;
restore('earlier');
$office->as_owner->sql($seed);
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
is($leeds->sql('TABLE till'), 1, 'a repeated insert is no copy');

done_testing();
