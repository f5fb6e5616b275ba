# A restored office and a shop that differ by a call that travels as a note, not as a command.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $chain = Branches->new(
	join '',
	map {
		"CREATE TABLE $_ (id int PRIMARY KEY, item text NOT NULL UNIQUE, said text);
		SELECT converge.set_branch_access('$_', 'all', 'all');"
	} qw(sale memo cart basket undone));
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));
my $tables = q{SELECT "table", key, granularity, on_delete FROM converge.tables
	ORDER BY "table"::text};
my $id = 0;

sub call { return $office->as_owner->sql("SELECT converge.$_[0]") }

sub write_item
{
	my ($item, @tables) = @_;
	$id++;
	$leeds->as_owner->sql("INSERT INTO $_ (id, item) VALUES ($id, '$item')") for @tables;
	return;
}

sub items_are
{
	my ($table, $items, @nodes) = @_;
	is($_->sql("SELECT string_agg(item, ' ' ORDER BY id) FROM $table"),
		$items, "$table has its rows on " . $_->name)
	  for @nodes;
	return;
}

# --- the backup lacks the calls ---
my @calls = (
	q{set_table_options('public.sale', 'row', 'update_wins')},
	q{change_key('memo', 'memo_item_key')},
	q{make_local('public.cart')},
	q{make_local('basket')},
	q{replicate('basket')},
	q{set_branch_access('basket', 'all', 'all')});
$chain->back_up('office');
$chain->sync;
for my $call (@calls, map { "set_table_options('undone', '$_')" } qw(row column))
{
	call($call);
	$chain->sync;
}
write_item(lost => qw(sale memo cart basket undone));
$chain->sync;
$chain->restore('office');
$chain->await_finding(office => 'branch_ahead');
call($calls[$_]) for 3 .. 5;
$office->sql('SELECT converge.reinitialize_branches()');
$leeds->wait_for(
	q{SELECT what_to_do !~ 'basket' FROM converge.diagnostics
	WHERE code = 'branch_has_lost_commands'});
like(
	$chain->await_finding(office => 'branch_has_lost_commands'),
	qr/recover_from\('leeds'\).*key and options/s,
	'the office says how the branch can go on');
is_deeply(
	[
		$chain->await_finding(leeds => 'branch_has_lost_commands') =~ s/.*The commands are//sr =~
		  /\n-- (.*)/g
	],
	[
		"SELECT converge.$calls[0]",
		"the change_key() or set_branch_access() that gave 'public.memo' the key (item)",
		"SELECT converge.$calls[2]"
	],
	'the branch lists the calls that still make a difference');
$_->fails_ok(
	q{SELECT converge.unreplicate('sale')},
	'42501',
	qr/at a branch/,
	'a branch cannot stop replicating a table') for $leeds, $leeds->as_owner;
call($calls[$_]) for 0 .. 2;
$chain->await_reinitialized;
items_are($_ => 'lost', $office, $leeds) for qw(sale memo basket undone);
items_are(cart => 'lost', $leeds);
is($leeds->sql($tables), $office->sql($tables), 'both have the same tables');

# --- the shop was closed during calls that the dump has ---
write_item(erased => 'undone');
$chain->sync;
$office->pause('leeds');
$_->sql(
	q{UPDATE undone SET said = 'private ' || current_setting('converge.node_name') WHERE id = 2})
  for $leeds, $office;
$office->resume('leeds');
$chain->sync;
my $copies = q{SELECT count(*) > 0 FROM converge.conflicts c WHERE c::text ~ 'private'};
is($leeds->sql($copies), 't', 'the shop has a conflict with private values');
$office->pause('leeds');
write_item(unsent => qw(sale memo basket));
$leeds->server->stop;
$office->sql('DELETE FROM undone WHERE id = 2');
call($_) for q{erase('undone', '{"id": 2}')}, q{make_local('memo')}, @calls[ 3 .. 5 ];
my $erasures = q{SELECT count(*) FROM converge_internal.commands_to_dump()
	WHERE fields ->> 'kind' = 'row_erasure'};
is($office->as_owner->sql($erasures), 0, 'not every role gets the hashes of erased rows');
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
system_or_bail(qw(pg_dump -Fc -f), $dump, '-d', $office->connstr);
$chain->create_database('office');
system_or_bail(qw(pg_restore -d), $office->connstr, $dump);
$office->wait_for('SELECT converge.ready()');
$office->sql('SELECT converge.reinitialize_branches()');
$leeds->start;
$chain->await_reinitialized;
is($leeds->sql($tables), $office->sql($tables), 'the shop has made the table local');
write_item(later => qw(memo basket));
$chain->sync;
items_are(memo => 'lost unsent later', $leeds);
items_are(sale => 'lost unsent', $office, $leeds);
items_are(basket => 'lost unsent later', $office, $leeds);
items_are(undone => 'lost', $office, $leeds);
is($leeds->sql($copies), 'f', 'the shop has obeyed the erasure');
is($leeds->sql(q{SELECT finding FROM converge.diagnostics WHERE code = 'erasure_incomplete'}),
	'', 'and has left nothing');
$chain->is_well_ok('office', 'leeds');

# --- a superuser can still remove the extension, and no hint then gives the rows up ---
$leeds->sql(
	q{SET converge.replicate_ddl = off; SELECT converge.unreplicate('sale');
	CREATE TABLE mine (id int PRIMARY KEY)});
like(
	$chain->await_finding(leeds => 'table_local'),
	qr/^A branch cannot begin/,
	'a branch is not told to replicate its own table');
like(
	$chain->await_finding(leeds => 'table_missing_here'),
	qr/^Keep the rows/,
	'a branch is not told to empty or replicate a table');
like(
	$chain->await_finding(office => 'table_missing_on_peer'),
	qr/^See converge.check\(\) at that branch/,
	'nor does the office tell it to');

done_testing();
