# A dump has the quarantined rows, unreviewed losses and guards of the tables whose rows it has, and
# the group that is created from it has them again.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Group->new(
	roles => 'CREATE ROLE shop LOGIN; CREATE ROLE reader LOGIN;
	CREATE ROLE backup LOGIN IN ROLE pg_read_all_data');
my $dir = PostgreSQL::Test::Utils::tempdir();
my $paris = $g->database('paris', 'OWNER shop');
$paris->sql(
	q{SET ROLE shop;
	CREATE TABLE orders (gone int, no int PRIMARY KEY, number int UNIQUE, item text, price numeric);
	CREATE TABLE part (id int PRIMARY KEY, note text) PARTITION BY RANGE (id);
	CREATE TABLE part_low PARTITION OF part FOR VALUES FROM (0) TO (10);
	CREATE TABLE part_rest PARTITION OF part DEFAULT;
	CREATE TABLE tag (name text UNIQUE, color text);
	CREATE TABLE users (id int PRIMARY KEY, name text CONSTRAINT users_name UNIQUE);
	CREATE TABLE parcel (id int PRIMARY KEY, label text);
	CREATE SCHEMA hr; CREATE TABLE hr.pay (id int PRIMARY KEY, grade text);
	CREATE VIEW grades AS SELECT grade FROM hr.pay;
	INSERT INTO part VALUES (1), (2); INSERT INTO hr.pay VALUES (1);
	INSERT INTO parcel VALUES (1)});
$g->create('paris');
my $london = $g->database('london', 'OWNER shop');
$g->join('london', 'paris');
$paris->sql(
	q{SELECT converge.set_voters('{paris,london}');
	SELECT converge.set_table_options('users', on_delete => 'delete_wins')});
$paris->wait_synced;
$paris->sql(q{SELECT converge.unique_everywhere('users_name')});

$paris->pause('london');
$london->pause('paris');
$paris->sql(
	q{INSERT INTO orders VALUES (0, 1, 5, 'kettle'), (0, 3, 6, 'lamp'), (0, 7, 7, 'violin');
	UPDATE part SET note = 'draft' WHERE id = 1; UPDATE part SET note = NULL WHERE id = 2;
	UPDATE hr.pay SET grade = 'junior'; INSERT INTO tag VALUES ('new', 'green')});
$london->sql(
	q{INSERT INTO orders VALUES (0, 2, 5, 'piano', 1.50), (0, 4, 6, 'harp', 2),
		(0, 7, 8, 'sofa', 3);
	UPDATE part SET note = 'final'; UPDATE hr.pay SET grade = 'senior';
	INSERT INTO tag VALUES ('new', 'purple')});
$paris->resume('london');
$london->resume('paris');
$paris->wait_synced;
$paris->sql(
	q{SET ROLE shop; ALTER TABLE orders DROP gone; ALTER TABLE orders RENAME no TO id;
	SELECT converge.erase('orders', '{"id": 4}')});
$paris->wait_synced;

# Changes that paris sets aside.
$paris->sql(
	q{SET converge.replicate_ddl = off;
	CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RAISE 'no'; END$$;
	CREATE TRIGGER refuse BEFORE INSERT OR UPDATE ON parcel FOR EACH ROW EXECUTE FUNCTION refuse();
	ALTER TABLE parcel ENABLE REPLICA TRIGGER refuse});
$london->sql(
	q{INSERT INTO parcel VALUES (2, 'fragile'); UPDATE parcel SET label = 'heavy' WHERE id = 1});
Converge::wait_until(
	'both changes are set aside',
	sub {
		$paris->try(q{SELECT converge.quarantine_stuck('london')});
		$paris->sql('SELECT count(*) FROM converge.quarantined_changes') == 2;
	});

# Dump with some options, and return the values of the dump that are in no table, and its warnings.
sub dumped
{
	my ($node, @options) = @_;
	my $path = PostgreSQL::Test::Utils::tempdir() . '/dump';
	my ($script, $err);
	IPC::Run::run([ qw(pg_dump -v -Fd -f), $path, '-d', $node->connstr, @options ], '2>', \$err)
	  or die "pg_dump @options: $err";
	IPC::Run::run([ qw(pg_restore -f -), $path ], '>', \$script) or die 'pg_restore';
	my @words = qw(draft fragile harp heavy junior piano purple violin);
	return join ' ', (grep { $script =~ /\b$_\b/ } @words), $err =~ /WARNING: +(.*)/g;
}

my $all = 'draft fragile heavy junior piano purple violin';

sub without
{
	my $words = join '|', @_;
	return join ' ', grep { !/$words/ } split ' ', $all;
}

is(dumped($paris, @$_), $all, "all but the erased row is dumped with options '@$_'")
  for [], [qw(-U shop)], [qw(-U backup -j 3)], [qw(-U shop --inserts)], ['--data-only'];
for my $jobs ([], ['--jobs=3'])
{
	is( dumped($paris, @$jobs, $_->[0]),
		without(@$_[ 1 .. $#$_ ]),
		"$_->[0] @$jobs leaves out the values of that table, and no others")
	  for [qw(--exclude-table-data=orders piano violin)], [qw(--exclude-table=ord* piano violin)],
	  [qw(--exclude-table-data=part_low draft)], [qw(--exclude-schema=hr junior)];
}
is(dumped($paris, @$_), '', "none are dumped with options '@$_'")
  for ['--schema-only'], ['--exclude-table=converge.dumped_losses'], [qw(-t users)],
  [qw(-t users -e pg_converge)], [qw(-n public)],
  [ '--exclude-table-data=public.*', '--exclude-table-data=hr.*' ];
is(dumped($paris, qw(-n hr -n converge)), 'junior', 'a schema is dumped with its own');

$paris->sql(
	q{SET converge.replicate_ddl = off; GRANT USAGE ON SCHEMA hr TO reader;
	GRANT SELECT ON ALL TABLES IN SCHEMA public, hr TO reader;
	ALTER TABLE hr.pay ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY});
is( dumped($paris, qw(-U reader --enable-row-security)),
	join(' ',
		without(qw(draft junior violin)),
		map { qq{dump lacks the losses of table "$_"} } qw(orders part)),
	'a role that may only read the tables gets the quarantined rows, but no former values');
is(dumped($paris, qw(-U shop --enable-row-security)),
	without('junior'), 'row security hides them from the owner too');
$paris->sql('SET converge.replicate_ddl = off; ALTER TABLE hr.pay DISABLE ROW LEVEL SECURITY');
my (undef, $out, $err) =
  $paris->try('SET ROLE reader; SELECT count(*) FROM converge_internal.losses_to_dump()');
like("$out $err", qr/^0 .*WARNING:  dump may lack/, 'another program gets none, and is told so');

# Return a new database into which a dump was restored, in one call for each list of options.
sub restored
{
	my ($name, $dump, @calls) = @_;
	my $node = $g->database($name, 'OWNER shop');
	$node->sql('DROP EXTENSION pg_converge; DROP SCHEMA converge');
	command_ok([ 'pg_restore', @$_, '-d', $node->connstr, $dump ], "$name: restored with '@$_'")
	  for @calls;
	return $node;
}

command_ok([ qw(pg_dump -Fc -U shop -f), "$dir/all", '-d', $paris->connstr ], 'the owner dumps');
my $tokyo =
  restored('tokyo', "$dir/all", ['--section=pre-data'], [qw(--data-only --disable-triggers)],
	['--section=post-data']);
is($tokyo->sql('SELECT count(*) FROM converge.dumped_losses'), 0, 'no values become public');
is(dumped($tokyo), '', 'a copy, in which nobody can erase them, does not pass them on');
$tokyo->sql('DROP FUNCTION refuse CASCADE');
like($g->create('tokyo'), qr/node "tokyo" is the only voter/, 'the restored node creates a group');

my $losses = q{SELECT "table", kind, key, coalesce(lost ->> 'item', lost ->> 'color', lost::text)
	FROM converge.losses WHERE NOT acknowledged ORDER BY "table"::text, key, kind};
is($tokyo->sql("SET ROLE shop; $losses"), <<'END' =~ s/\n$//r, 'it lists them all as losses');
hr.pay|overwritten|{"id": 1}|"junior"
orders|quarantined|{"id": 2}|piano
orders|overwritten|{"no": 7}|null
orders|replaced|{"no": 7}|violin
parcel|set_aside|{"id": 1}|{"id": 1, "label": "heavy"}
parcel|set_aside|{"id": 2}|{"id": 2, "label": "fragile"}
part|overwritten|{"id": 1}|"draft"
tag|quarantined||purple
END
like(
	$tokyo->sql(q{SELECT finding FROM converge.diagnostics WHERE code = 'data_lost'}),
	qr/1 row in quarantine when the dump was taken/,
	'check() reports them');
is(dumped($tokyo), $all, 'its own dump has them again');

$tokyo->sql(
	q{SET ROLE shop; SELECT converge.restore('orders', '{"id": 2}', '{"number": 9}');
	SELECT converge.restore('parcel', '{"id": 2}')});
is($tokyo->sql('SELECT * FROM orders, parcel WHERE orders.id = 2 AND parcel.id = 2'),
	'2|9|piano|1.50|2|fragile',
	'restore() inserts such rows, although the columns have other numbers');
$tokyo->sql(
	q{SET ROLE shop; SELECT converge.erase('orders', '{"id": 7}');
	SELECT converge.erase('tag', '{"color": "purple"}')});
is(dumped($tokyo), without(qw(purple violin)), 'erase() reaches restored losses');

my $oslo = $g->database('oslo', 'OWNER shop');
$g->join('oslo', 'tokyo');
is($oslo->sql('SELECT * FROM converge.voters()'), 'tokyo', 'the restored node is the only voter');
$tokyo->pause('oslo');
$oslo->sql(q{INSERT INTO users VALUES (1, 'ann')});
$tokyo->fails_ok(q{SET converge.consistency_timeout = '1s'; INSERT INTO users VALUES (2, 'ann')},
	'40001', qr/./, 'a value that another node has taken is refused');
$tokyo->resume('oslo');
$oslo->sql(q{SELECT converge.set_voters('{oslo}')});
is($tokyo->sql('SELECT * FROM converge.voters()'), 'oslo', 'others can be chosen');

my $before = $tokyo->sql($losses);
IPC::Run::run([ qw(pg_restore -a -n converge -d), $tokyo->connstr, "$dir/all" ], '2>', \$err);
is($tokyo->sql("$losses; SELECT FROM converge.restored_losses"),
	$before, 'a restore on a member doubles no losses');

$tokyo->sql(q{SELECT converge.unique_here('users_name')});
$g->count_out($_) for qw(paris london);
command_ok([ qw(pg_dump -Fc -f), "$dir/later", '-d', $tokyo->connstr ], 'the new group is dumped');
$tokyo->sql(q{SELECT converge.acknowledge()});
command_ok([ qw(pg_restore --clean --if-exists -1 --role=shop -d), $tokyo->connstr, "$dir/later" ],
	'it is set back to that dump');
is($tokyo->sql("$losses; SELECT FROM converge.restored_losses"),
	$before, 'the tables that a restore on a member creates get their losses');

my ($list) = run_command([ qw(pg_restore -l), "$dir/all" ]);
append_to_file("$dir/list", $list =~ s/^.* (orders|users) .*$//mgr);
my $rome = restored('rome', "$dir/all", [ '-L', "$dir/list" ]);
$g->create('rome', "exclude => '{tag}'");
is( $rome->sql(
		'SELECT string_agg(DISTINCT "table"::text, $$ $$) FROM converge.losses;
		SELECT (SELECT count(*) FROM converge.guards) + count(*) FROM converge.restored_losses'),
	"hr.pay parcel part\n0",
	'tables that are left out of the restore or the group leave nothing behind');

done_testing();
