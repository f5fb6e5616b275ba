# A node is down while tables are created, and get a serial key.  When it catches up, it has their
# rows before that change.  Its writers wait.  If the link breaks in between they go on, and take no
# number from another row.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = $g->nodes;
my $table = 'CREATE TABLE T (id int PRIMARY KEY, word text)';
my $filled = "$table; INSERT INTO T SELECT generate_series(1, 3)";
my $drop = 'ALTER TABLE T DROP CONSTRAINT T_pkey';
my $serial = "$drop, ADD nr serial PRIMARY KEY";
my $identity = "$drop, ADD nr int2 PRIMARY KEY GENERATED ALWAYS AS IDENTITY";
my $insert = 'INSERT INTO T VALUES (7), (8), (9)';
my $update = q{UPDATE T SET word = 'late' WHERE id = 1};
my $delete = 'DELETE FROM T WHERE id = 1';

# The table, its new key, the writes of the returning node, and the ids that are left of all that.
my %cases = (
	inserted => [ $filled, $serial, $insert, '1,2,3,7,8,9' ],
	was_empty => [ $table, $serial, $insert, '7,8,9' ],
	one_row => [ $table, $serial, 'INSERT INTO T VALUES (7)', '7' ],
	keyless =>
	  [ "$filled; $drop", 'ALTER TABLE T ADD nr serial PRIMARY KEY', $insert, '1,2,3,7,8,9' ],
	wide_steps => [ $filled, "$identity (START 100 INCREMENT 10)", $insert, '1,2,3,7,8,9' ],
	descending => [ $filled, "$identity (INCREMENT -1)", $insert, '1,2,3,7,8,9' ],
	few_values => [ $filled, "$identity (MAXVALUE 20)", $insert, '1,2,3,7,8,9' ],
	also_deleted => [ $filled, $serial, "$delete; $insert", '2,3,7,8,9' ],
	updated => [ $filled, $serial, $update, '1,2,3' ],
	revived => [ $filled, "$delete; $serial", $update, '1,2,3' ],
	update_wins => [
		"$filled; SELECT converge.set_table_options('T', on_delete => 'update_wins')",
		"$delete; $serial",
		$update, '1,2,3'
	]);
my @tables = sort keys %cases;
my @roomy = grep { $_ ne 'few_values' } @tables;

sub run_step
{
	my ($session, $step) = @_;
	$session->sql($cases{$_}[$step] =~ s/\bT(?=\b|_)/$_/gr) for @tables;
	return;
}

$one->as_owner->sql(
	'CREATE TABLE older (id int PRIMARY KEY);
	CREATE TABLE parted (id int PRIMARY KEY) PARTITION BY LIST (id);
	CREATE TABLE gate (id int PRIMARY KEY)');
$g->wait_converged('gate');
$two->sql(q{SELECT converge.peer_pause('a')});
$two->server->stop;
$one->wait_for('SELECT last_error IS NOT NULL FROM converge.stat_peers', 't');
run_step($one->as_owner, 0);
$one->as_owner->sql('CREATE TABLE part PARTITION OF parted DEFAULT');
$one->as_owner->sql('CREATE TABLE early (id int NOT NULL); CREATE TABLE draft (id int NOT NULL)');
$one->as_owner->sql('ALTER TABLE early ADD PRIMARY KEY (id)');
$one->as_owner->sql('CREATE TABLE last (id int PRIMARY KEY); INSERT INTO gate VALUES (1)');
run_step($one->as_owner, 1);
$one->as_owner->sql('ALTER TABLE draft RENAME TO renamed');
$one->as_owner->sql('ALTER TABLE renamed ADD PRIMARY KEY (id)');
$one->sql("INSERT INTO $_ SELECT generate_series(11, 13)") for @roomy;
my $numbers = 'SELECT id, nr FROM inserted WHERE id NOT BETWEEN 7 AND 9 ORDER BY id';
my $before = $one->sql($numbers);

$two->start;
my $gate = $two->server->background_psql($two->dbname);
$gate->query_safe('BEGIN; LOCK TABLE gate');
$two->sql(q{SELECT converge.peer_resume('a')});
$two->wait_for(q{SELECT to_regclass('last')}, 'last');
$two->fails_ok(
	q{SET lock_timeout = '200ms'; INSERT INTO inserted VALUES (6)},
	'55P03',
	qr/lock timeout/,
	'writers wait while the backlog is coming');
$two->fails_ok(
	q{SET lock_timeout = '200ms'; INSERT INTO draft VALUES (1)},
	'55P03',
	qr/lock timeout/,
	'also if the table gets its key under another name');
my $blocker = $gate->query_safe('SELECT pg_backend_pid()');
ok( $two->happens(
		q{SELECT substring(d::text FROM 'SELECT .*;') FROM converge.diagnostics d
		WHERE code = 'key_awaited' AND subject ~ 'inserted'},
		"SELECT pg_terminate_backend($blocker);"),
	'check() names what holds them up');
is($two->sql('SELECT count(*) FROM inserted'), '3', 'readers do not wait');
$two->runs_ok(
	q{SET lock_timeout = '200ms'; INSERT INTO last VALUES (1)},
	'nor do the writers of a new table that keeps its key');
$two->runs_ok(q{SET lock_timeout = '200ms'; INSERT INTO early VALUES (1)},
	'or whose new key has arrived');
$two->runs_ok('INSERT INTO older VALUES (1)', 'nor do the writers of an older table');
$two->runs_ok('INSERT INTO parted VALUES (1)', 'or of its new partition');
$two->sql(q{SELECT converge.peer_pause('a')});
run_step($two, 2);
$gate->quit;
$two->sql(q{SELECT converge.peer_resume('a')});
$two->wait_for('SELECT count(*) FROM was_empty WHERE id > 10', '3');
$g->converged_ok('both nodes number the rows alike', @tables);
is($two->sql($numbers), $before, 'the numbers that were in use stay');

is($one->sql('SELECT count(*) FROM few_values'), '6', 'a short sequence is enough for all rows');

for my $name (@roomy)
{
	$_->sql("INSERT INTO $name VALUES (20)") for $g->nodes;
	$g->wait_converged($name);
	is( $one->sql("SELECT string_agg(id::text, ',' ORDER BY id) FROM $name"),
		"$cases{$name}[3],11,12,13,20,20",
		"$name: each row is there once");
}
ok($two->happens('SELECT count(*) FROM converge.key_holds WHERE stamp < 0', '0'),
	'no hold is left');

done_testing();
