# Labels survive dumps, restores on a member, and an office that has lost the calls that made them.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

# "line" comes before its parent in a dump
my $chain = Branches->new(
	q{CREATE SCHEMA pos;
	CREATE TABLE pos.sale (id int PRIMARY KEY, shop int, to_shop int);
	CREATE TABLE pos.line (id int PRIMARY KEY, sale int NOT NULL REFERENCES pos.sale);
	CREATE TABLE pos.log (what text);
	CREATE TABLE pos.price (id int PRIMARY KEY);
	INSERT INTO pos.sale VALUES (1, 7, NULL), (2, 8, 7), (3, NULL, NULL),
		(4, 8, NULL), (5, 7, NULL);
	INSERT INTO pos.line SELECT id, id FROM pos.sale});
my $office = $chain->node('office');
my $owner = $office->as_owner;
my ($leeds, $york) = map { $chain->open_branch(@$_) } [ leeds => 7 ], [ york => 8 ];
my @calls = map { "SELECT converge.set_branch_access($_)" } (
	q{'pos.log', 'own', 'own', '_branch', false, nulls => 'own'},
	q{'pos.sale', 'own', 'own', 'shop', true, nulls => 'read', also_read_by => 'to_shop'},
	q{'pos.line', 'own', 'own', NULL, true, through => 'pos.sale'});
my $terms = q{SELECT b, t.key, t.on_delete FROM converge.branch_tables b
	JOIN converge.tables t USING ("table") ORDER BY "table"::text};
my $rows = q{SELECT string_agg(id || _branch, ' ' ORDER BY id) FROM pos.sale;
	SELECT string_agg(id || _branch, ' ' ORDER BY id) FROM pos.line;
	SELECT string_agg(what || _branch, ' ' ORDER BY what) FROM pos.log};

# Returns the terms, and the rows of all nodes.
sub everything
{
	$chain->sync;
	return join "\n", $office->sql($terms), map { $_->sql($rows) } $office, $leeds, $york;
}

# --- the office loses the calls ---
$chain->sync;
$chain->back_up('office');
$owner->sql($_) for @calls[ 1, 2, 0, 1 ];
$chain->sync;
$_->as_owner->sql("INSERT INTO pos.log VALUES ('${\ $_->name }')") for $leeds, $york;
$leeds->as_owner->sql('INSERT INTO pos.sale VALUES (6, 7, 8); INSERT INTO pos.line VALUES (6, 6)');
my $had = everything();
$chain->restore('office');
my $plan;
Converge::wait_until(
	'the plan has the calls',
	sub {
		($plan = ($office->try(q{SELECT p::text FROM converge.recovery_plan('leeds') p}))[1]) =~
		  /pos.log/;
	});
like($plan, qr/\Q$_\E/, "the plan has $_") for @calls;
$office->sql(q{SELECT converge.recover_from('leeds', 'york')});
Converge::wait_until(
	'the recovery ends',
	sub {
		$office->sql($_)
		  for $office->sql('SELECT what_to_do FROM converge.diagnostics') =~
		  /(SELECT converge.settle_migration.*?;)/g;
		return $office->sql(q{SELECT bool_and(state = 'active') FROM converge.branches}) eq 't';
	});
is($office->sql('SELECT count(*) FROM pos.line'), 6, 'no row is in the quarantine by then');
is(everything(), $had, 'a recovery brings back the labels and the rows');
$chain->is_well_ok(qw(leeds york));

# --- a restore on a member ---
$owner->sql(
	q{SELECT converge_internal.set_access_by_rule('pos.price', 'all');
	UPDATE pos.sale SET _branch = '{}' WHERE id = 5});
$had = everything();
my $dump = PostgreSQL::Test::Utils::tempdir() . '/pos';
system_or_bail(qw(pg_dump -Fc -n pos -f), $dump, '-d', $office->connstr);
my @restore = (qw(pg_restore --clean --if-exists -1 -d), $owner->connstr, $dump);
is((run_command(\@restore))[1], '', 'a schema is restored on a member');
is(everything(), $had, 'with its terms and labels');

$owner->sql($calls[1] =~ s/'read'/'none'/r);
my $less = everything();
system_or_bail(qw(pg_dump -Fc -n pos -f), "$dump.less", '-d', $office->connstr);
system_or_bail(@restore);
is(everything(), $less, 'it gives back no rows without a value');
$owner->sql($calls[1]);
like(
	(run_command([ @restore[ 0 .. $#restore - 1 ], '-v', "$dump.less" ]))[1],
	qr/branches read less of table pos.sale.*\Q$calls[1]\E/s,
	'nor does it open those of an older dump');
is(everything(), $less, 'which stay at the office');

# --- the office's dump in an empty database ---
$chain->dump_office;
$chain->restore_dump;
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
is(everything(), $less, 'a whole dump has the terms and labels');
$leeds->as_owner->sql('INSERT INTO pos.line VALUES (7, 6)');
$chain->sync;
is($york->sql('SELECT _branch FROM pos.line WHERE id = 7'), '{7,8}', 'and the sources');

done_testing();
